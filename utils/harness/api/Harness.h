//===- Harness.h - A test harness for a library -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A harness calls a library as its users do: it constructs objects, operates on
// them and destroys them. It consists of steps, usually one per public
// function:
//
//   static void step_queue_put(void) {
//     struct queue *q = tv_object(TYPE_queue, TV_MODIFIED);   // a Draw
//     ...
//     int job = tv_integer(INT32_MIN, INT32_MAX);             // a Draw
//     int result = queue_put(q, job);                         // the Call
//   }
//
// A fuzzer or verifier chooses the order of the steps and the value of each
// draw (runtime/fuzz/harness/harness-api.h). The steps are kept as data, so
// that substituting the values of a failing execution for the draws yields a
// stand-alone reproducer. In all code fragments, `$name` refers to a draw or to
// `$result`.
//
// The approach follows Hopper (Chen et al., CCS 2023), but generates C instead
// of interpreting, and reads conventions from the source instead of from
// crashes.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_HARNESS_H
#define TRANSVER_HARNESS_API_HARNESS_H

#include "harness/api/Interface.h"
#include "llvm/Support/Error.h"
#include <map>

namespace transver::api {

/// A nondeterministic value.
struct Draw {
  enum class Kind { Object, Number, Buffer, Stream, Path };
  Kind K;
  std::string Name, Spelling, Initializer;
  /// The letter for its field in the fuzzer's input, or 0 if it has none.
  char Field = 0;
  /// If not empty, the drawn number selects one of these expressions.
  std::vector<std::string> Choices = {};
  /// The member of another argument that may be passed instead of a string.
  std::string Alias = {};
  /// When a memory error may be the caller's fault, since the function does not
  /// validate this value.
  enum class Doubt { Never, IfNonzero, Always } IsDoubtful = Doubt::Never;
  size_t Parameter = SIZE_MAX; ///< The position at which it is passed, if any.
};

/// An object that a step makes available to later steps.
struct Product {
  unsigned Type;
  std::string Expression, Condition, Flags;
};

/// Code that the project has written to process one input.
enum class EntryKind { None, FuzzTarget, Program };

struct Step {
  EntryKind Entry = EntryKind::None;
  std::string Name, Comment;
  /// The public function that it calls; empty if it only fills in a struct.
  std::string Function;
  std::vector<Draw> Draws;
  std::vector<std::string> Setup; ///< Statements before the call.
  std::vector<std::string>
      Guards; ///< Conditions without which there is no call.
  std::string Call;
  std::string ResultSpelling; ///< Empty if the result is ignored.
  bool KeepsResult = false; ///< The result is a pointer, but not to an object.
  std::vector<Product> Products;
  std::vector<unsigned> Needs; ///< The types of the objects that it draws.
  unsigned DestroyedType = 0; ///< Of the object whose lifetime it ends, if any.
  bool IsSetup = false, IsStateful = false, StoresGlobalPointers = false;
  bool ModifiesObjects = false;
  /// If it takes data, the number of functions that this data may reach.
  size_t DataReach = 0;
  bool IsParser = false; ///< It takes data and reaches much of the library.
  /// It uses the current element of an iterator, which may have none yet.
  bool NeedsPosition = false;
  /// If not empty, why the step may break a rule that the library relies on.
  std::string Doubt;

  bool takesData() const {
    return llvm::any_of(Draws, [](const Draw &D) { return D.Field == 'd'; });
  }
  /// Returns true if it needs no earlier step, and prepares later ones.
  bool startsAfresh() const {
    return IsSetup || (Needs.empty() && !Products.empty());
  }
};

struct ObjectType {
  std::string Name, Spelling;
  /// The steps that destroy an object that the library, or the caller, has
  /// allocated. Either may be empty.
  std::string Destructor = {}, InPlaceDestructor = {};
};

struct Harness {
  /// The macros of the library's own build, which its headers must not see here.
  std::vector<std::string> PrivateMacros;
  std::vector<std::string> Headers;
  std::vector<std::string> Declarations; ///< Stand in for a missing header.
  std::map<std::string, std::string> Callbacks; ///< Definitions by name.
  /// Replacements for functions of the C library whose reads sanitizers miss.
  std::string Interceptors;
  std::vector<ObjectType> Types = {{"none", ""}};
  std::vector<Step> Steps; ///< Sorted by name.
  /// The public functions without a step, each with the reason.
  std::map<std::string, std::string> Skipped;
  bool FailsAllocations = false;

  /// Adds a step that runs the fuzz target or program \p Name, and returns the
  /// step's name. That name and `_` must be put before the symbols `main` and
  /// `LLVMFuzzer*` of its code, so that one executable can hold many.
  std::string addEntryPoint(EntryKind Kind, llvm::StringRef Name);
  const Step *findStep(llvm::StringRef Name) const;
  /// Removes the steps for which \p Reason returns a nonempty string, and those
  /// that then lack an object.
  void removeSteps(llvm::function_ref<std::string(const Step &)> Reason);
  /// Returns a short sequence that constructs the objects of \p Last and ends
  /// with it.
  std::vector<const Step *> sequenceFor(const Step &Last) const;
};

/// The public functions that a harness calls.
enum class CalledFunctions {
  None,
  Harmless, ///< Those that seem to leave files, processes and the network alone.
  All       ///< For a harness that runs only in the sandbox.
};

class Usage;

/// Plans a harness for the linked \p Library, which \p Clients use. Fails if one of the user's
/// conventions is invalid. The result may have no steps.
llvm::Expected<Harness>
planHarness(const Interface &Library, const Usage &Clients,
            CalledFunctions Called = CalledFunctions::Harmless);

/// Returns the error message for a harness without steps.
std::string explainEmptyHarness(const Harness &H);

/// Returns the code that declares the library's public functions.
std::string printLibraryDeclarations(const Harness &H);

/// Returns \p H as a self-contained C file. It must have a step.
std::string printHarness(const Harness &H);

} // namespace transver::api

#endif
