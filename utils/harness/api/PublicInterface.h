//===- PublicInterface.h - What a library's users can see -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A function is public if a public header declares it. Headers are judged by
// their paths: those that the build installs or that are under `include/` if
// there are any, and never those that are named like `*_internal.h`. Without a
// header, every function with external linkage is public.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_PUBLICINTERFACE_H
#define TRANSVER_HARNESS_API_PUBLICINTERFACE_H

#include "harness/api/Interface.h"

namespace transver::api {

/// The public functions and types of a library, which must outlive this object.
class PublicInterface {
public:
  /// If \p HeaderPatterns is not empty, it selects the public headers.
  PublicInterface(const Interface &Library, llvm::StringRef HeaderPatterns);

  std::vector<const Function *> Functions;
  std::vector<std::string> Headers;

  /// Returns the definition of a record that callers can see, or null.
  const Record *findRecord(llvm::StringRef Name) const {
    return Records.lookup(Name);
  }
  /// Returns the name of the kind of object that \p T is or points to, or an
  /// empty string. Objects are records, and pointer typedefs with a destructor.
  std::string objectName(const Type &T) const;
  /// Returns true if a public function returns such an object, which callers
  /// therefore should not make up.
  bool hasConstructor(llvm::StringRef Object) const {
    return Constructed.count(Object);
  }
  /// Returns true if a public function prepares such an object in place.
  bool hasInitializer(llvm::StringRef Object) const {
    return Initialized.count(Object);
  }
  /// Returns true if a public function destroys such an object in place.
  bool hasDestructor(llvm::StringRef Object) const {
    return Destroyed.count(Object);
  }
  /// Returns the parameter that \p F prepares in place, or null.
  const Variable *initializedBy(const Function &F) const;
  /// Returns true if a function other than an initializer assigns the member.
  bool isState(const Record &R, const Variable &Member) const {
    return State.count(R.Name + "." + Member.Name);
  }

private:
  void selectFunctions(const Interface &Library,
                       llvm::StringRef HeaderPatterns);

  llvm::StringMap<const Record *> Records;
  llvm::StringSet<> Handles, Constructed, Destroyed, State;
  /// The value tells whether one of the initializers is named like one.
  llvm::StringMap<bool> Initialized;
};

bool isConstructorName(llvm::StringRef Name);
bool isDestructorName(llvm::StringRef Name);
/// Excludes names like `close`, which may only precede the destructor.
bool isDefiniteDestructorName(llvm::StringRef Name);

} // namespace transver::api

#endif
