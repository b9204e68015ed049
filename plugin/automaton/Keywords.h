//===- Keywords.h - The spellings of enumerators ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The parser and the printers share these tables. Each list of words is in the
// order of its enumeration in Automaton.h.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_KEYWORDS_H
#define TRANSVER_AUTOMATON_KEYWORDS_H

#include "automaton/Automaton.h"
#include "llvm/ADT/StringRef.h"

namespace transver {

/// Automaton::Kind. As in CPAchecker, a header may also start with AUTOMATON.
inline constexpr llvm::StringRef FileWords[] = {
    "OBSERVER", "CONTROL", "INSTRUMENTATION", "CONDITION", "AUTOMATON"};
/// Automaton::Each, whose first enumerator has no word.
inline constexpr llvm::StringRef EachWords[] = {"LOOP", "FUNCTION",
                                                "ALLOCATION"};
inline constexpr llvm::StringRef AtWords[] = {
    "TRUE",           "FALSE",         "LOOP_HEAD", "INIT",
    "FUNCTION_ENTRY", "FUNCTION_EXIT", "EXIT"};
inline constexpr llvm::StringRef TargetWords[] = {"GOTO", "ERROR", "STOP",
                                                  "BREAK", "GOAL"};
inline constexpr llvm::StringRef TestWords[] = {
#define TEST(WORD, KIND) #WORD,
#include "automaton/TypeTests.def"
};

/// The triggers that consist of MATCH and a fixed text.
inline constexpr std::pair<llvm::StringRef, Trigger::Kind> PlainMatches[] = {
    {"ENTRY", Trigger::Kind::Entry},
    {"EXIT", Trigger::Kind::Exit},
    {"FUNCTION_ENTRY", Trigger::Kind::FunctionEntry},
    {"FUNCTION_EXIT", Trigger::Kind::FunctionExit},
    {"cond", Trigger::Kind::Cond},
    {"!cond", Trigger::Kind::NotCond},
    {"BRANCH", Trigger::Kind::Branch},
    {"STATEMENT", Trigger::Kind::Statement},
    {".*", Trigger::Kind::AnyText},
    {"true", Trigger::Kind::True},
    {"OTHERWISE", Trigger::Kind::True},
    {"ASSERT", Trigger::Kind::False}};

} // namespace transver

#endif
