//===- ModelCode.h - What is no code of the user's --------------*- C++ -*-===//
//
// Bodies of library functions that joined the program (link/Models.h) are code
// like any other, but what they compute is not for a property to judge.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_MODELCODE_H
#define TRANSVER_SUPPORT_MODELCODE_H

#include "clang/AST/Decl.h"
#include <string>

namespace transver {

/// What stands before the names of the world's files in line markers.
constexpr char ModelPrefix[] = "<models>/";

/// What stands behind the name of a function there whose body is a guess, and of one
/// whose body does what the user says in a word.
constexpr char StubSuffix[] = "()", DeclaredStubSuffix[] = "(*)";

/// What the program's own main is called if the world has one that calls it.
constexpr char RenamedMain[] = "main_of_program";

/// What stands before the names of functions that return their argument, after signals
/// may have come (link/Signals.h).
constexpr char SignalPointPrefix[] = "__world_then_";

/// Text as the user wrote it, without calls of these.
std::string stripSignalPoints(std::string Text);

/// Whether F has such a body: what it does by itself is no fault of the program.
bool isGeneratedStub(const clang::FunctionDecl &F);

/// What a function is called whose body the world has in the program's place.
std::string nameInModel(const clang::FunctionDecl &F);

/// Whether F is a body of the world, or the program's own text of a verifier's
/// assumption.
bool isModelCode(const clang::FunctionDecl &F);
/// The files of utils/models/contracts.
inline const llvm::StringRef ContractFiles[] = {"streams.c", "strings.c",
                                                "tools.c"};
/// Whether F is defined in one of them.
bool isContract(const clang::FunctionDecl &F);
/// Whether the world defines V.
bool isModelCode(const clang::VarDecl &V);

/// Whether F has a body, and it is the program's own.
bool hasOwnBody(const clang::FunctionDecl &F);

/// The name that F has in its unit: where several units have a function of their own by
/// one name, all but one get a number when they are joined (link/Link.h).
llvm::StringRef nameInUnit(const clang::FunctionDecl &F);

/// Functions of the world (utils/models/memory.c) that stand for what is known of
/// memory without its place in a text.
inline const llvm::StringRef OpaqueNames[] = {
    "__world_block",   "__world_pages",  "__world_keeps",
    "__world_release", "__world_resize", "__world_reads_text"};

/// Whether F stands for functions of which no more is known than that they hand out
/// memory, or keep it: automata see calls of it, and do not look inside.
bool isOpaque(const clang::FunctionDecl &F);

} // namespace transver

#endif
