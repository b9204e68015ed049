//===- Names.h - Fresh names and renaming -----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Generated names start with `__transver_` and differ from every identifier of
// the unit. The input's own error functions and `ERROR` labels are renamed, so
// that a verifier cannot mistake them for a violation of the woven property.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_NAMES_H
#define TRANSVER_WEAVE_UNIT_NAMES_H

#include "support/options/Options.h"
#include "support/source/Edits.h"
#include "support/source/TokenBuffer.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"
#include <string>
#include <vector>

namespace transver {

/// Generates fresh identifiers and records which input identifiers are renamed.
class Names {
public:
  explicit Names(const TokenBuffer &Tokens) : Tokens(Tokens) {}

  /// Returns `__transver_` followed by \p Stem, with a numeric suffix if the
  /// unit or an earlier call already uses that name.
  std::string fresh(llvm::StringRef Stem);

  /// Returns a new name for a local variable: `__transver_` followed by \p
  /// Stem, with a numeric suffix if needed. Unlike fresh(), it may return the
  /// same name again, for use in another function.
  std::string local(llvm::StringRef Stem);

  /// Returns true if \p Name occurs in the unit or has been generated.
  bool isUsed(llvm::StringRef Name) const;

  /// Gives the unnamed struct, union or enum \p Tag a generated tag name by
  /// editing its definition, and returns that name. Returns an empty string if
  /// the definition cannot be edited.
  std::string nameTag(const clang::TagDecl &Tag, EditSet &Edits);

  /// Returns true if the declarations of \p Name have been renamed.
  bool isRenamed(llvm::StringRef Name) const {
    return RenamedIdentifiers.count(Name);
  }
  bool isRenamed(TokenIndex At) const { return Renamed.count(At); }
  /// Records that the identifier at token \p At is spelled \p To in the output.
  void rename(TokenIndex At, llvm::StringRef To);
  /// Returns the spelling of \p Range with all renamings applied.
  std::string text(TokenRange Range) const;
  /// Applies the renamings to a string printed by Clang, such as a type.
  std::string renamed(std::string Text) const;

private:
  const TokenBuffer &Tokens;
  /// Generated holds all generated names, and Locals those that local()
  /// returned.
  llvm::StringSet<> Generated, Locals;
  /// For each stem passed to fresh(), the last numeric suffix that was tried.
  llvm::StringMap<unsigned> LastNumbers;
  llvm::DenseMap<TokenIndex, std::string> Renamed;
  llvm::StringMap<std::string> RenamedIdentifiers;
  llvm::DenseMap<const clang::TagDecl *, std::string> Tags;
};

/// Renames the input's own error functions (`reach_error`, `__VERIFIER_error`,
/// and those that implement `assert`) and its `ERROR` labels. A renamed
/// function without a body gets one in \p Epilogue that aborts.
///
/// \param KeepLibrary Keep the C library's assertion functions, whose messages
/// are useful in the native profile. Static functions that would hide a library
/// function used by the runtime are renamed instead.
/// \param IsPart The unit is compiled separately, and other units choose the
/// same new names.
/// \param KeepAssertions Keep the C library's assertion functions in any case.
/// \param Kept If not empty, an error function that keeps its name because the
/// property is that it is never called.
/// \param KeepUnused Keep the assertion functions that a system header declares but the unit does not use.
void renameOwnErrors(clang::ASTContext &Context, const TokenBuffer &Tokens,
                     Names &Fresh, bool KeepLibrary, bool IsPart,
                     bool KeepAssertions, llvm::StringRef Kept, EditSet &Edits,
                     std::vector<std::string> &Epilogue, bool KeepUnused);

/// Returns true if \p Name is a function that only system headers declare.
bool isSystemFunction(llvm::StringRef Name, const clang::ASTContext &Context);

/// Renames types that are keywords in other front ends. For example, system
/// headers define `_Float32` as a typedef for Clang, which GCC-compatible
/// verifiers reject. Also replaces `_Complex __float128`, which they reject
/// too.
void renameForeignKeywords(clang::ASTContext &Context,
                           const TokenBuffer &Tokens, Names &Fresh,
                           EditSet &Edits);

/// Returns `extern ReturnType Name(Parameter);` for the top of the output. If
/// the input declares \p Name with another type or linkage, the result is
/// compatible with that declaration instead.
std::string prototype(llvm::StringRef Name, clang::QualType ReturnType,
                      clang::QualType Parameter, const Names &Fresh,
                      const clang::ASTContext &Context);

/// Returns a definition of \p Name with the type of \p F. The parameters are
/// named `__transver_p0`, `__transver_p1`, ..., and \p Body need not use them.
/// \p IfNone is the parameter list to use if \p F has no parameters.
Code defineAsDeclared(const clang::FunctionDecl &F, llvm::StringRef Name,
                      const Code &Body, const Code &IfNone = "void");

} // namespace transver

#endif
