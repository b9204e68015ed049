//===- Types.h - The names of types in generated code -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SUPPORT_TYPES_H
#define TRANSVER_SUPPORT_TYPES_H

#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"
#include <string>

namespace transver {

/// The canonical name of a scalar type, as C text that is valid everywhere in
/// the unit.
std::string typeName(clang::QualType Type, const clang::ASTContext &Context);

/// Returns a declaration of Name for a value of Type: `int t1`, `struct s t2`,
/// `T t3`, `void (*t4)(int)`. Typedefs are kept, since their struct may have no
/// tag. Qualifiers are dropped, so that the variable can be assigned.
std::string declare(clang::QualType Type, llvm::StringRef Name,
                    const clang::ASTContext &Context);

/// Returns the struct, union, enum or typedef that Type names after stripping
/// pointers and arrays, or null.
const clang::TypeDecl *namedBy(clang::QualType Type);

/// Returns true if an `extern` declaration of V with its canonical type is valid
/// at the start of the unit, and does not change what V means.
bool canDeclareEarlier(const clang::VarDecl &V);

/// Returns the unnamed struct, union or enum that prevents Type from being
/// spelled, or null.
const clang::TagDecl *tagless(clang::QualType Type);

/// Returns true if Type can be spelled where an expression of that type occurs.
bool isNameable(clang::QualType Type);

/// Returns the location of the definition of namedBy(Type), or an invalid one.
clang::SourceLocation definitionOf(clang::QualType Type);

/// Returns true if Type can be spelled at file scope.
bool isVisibleAtFileScope(clang::QualType Type);

/// Returns true if Type can be spelled at file scope, possibly after giving its
/// unnamed struct a tag.
bool isKnown(clang::QualType Type);

/// Returns an identifier fragment for Type, such as `unsigned_long` or `ptr`.
std::string typeSuffix(clang::QualType Type, const clang::ASTContext &Context);

/// Returns \p Type, the type of the argument \p E, unless the parameter is a
/// transparent union, as in `accept(s, 0, 0)`. Clang then wraps the argument in
/// an implicit compound literal, and the result is its type as written.
clang::QualType writtenType(const clang::Expr *E, clang::QualType Type);

/// Returns true if E is an unparenthesized comma expression.
bool isComma(const clang::Expr &E);

/// Returns T without typedefs, qualifiers and `_Atomic`. An enum is replaced by
/// its underlying type.
clang::QualType bare(clang::QualType T, const clang::ASTContext &Context);

/// The function that is declared with this name at file scope, or null.
const clang::FunctionDecl *functionNamed(llvm::StringRef Name,
                                         const clang::ASTContext &Context);

/// Returns true if T or any part of it is volatile or atomic.
bool containsVolatile(clang::QualType T, const clang::ASTContext &Context);

/// Returns true if T or any part of it is an array.
bool containsArray(clang::QualType T);

/// Returns the number of scalars in an object of type T, with all members of a union.
uint64_t countScalars(clang::QualType T, const clang::ASTContext &Context);

/// Returns true if an object of type T may contain a pointer.
bool holdsPointer(clang::QualType T, const clang::ASTContext &Context);

/// Whether the program refers to a file-scope declaration called \p Name.
bool isReferencedIn(const clang::ASTContext &Context, llvm::StringRef Name);

/// Returns the declarations of Name at file scope.
clang::DeclContextLookupResult lookupGlobal(llvm::StringRef Name,
                                            const clang::ASTContext &Context);
bool definesFunction(const clang::ASTContext &Context, llvm::StringRef Name);

} // namespace transver

#endif
