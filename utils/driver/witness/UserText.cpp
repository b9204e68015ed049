//===- UserText.cpp - Positions in the user's source ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/witness/UserText.h"
#include "driver/support/CompileCache.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"
#include <set>

using namespace llvm;

namespace transver {

void forEachWord(StringRef Text, function_ref<void(StringRef)> On) {
  auto IsPart = [](char C) { return isAlnum(C) || C == '_'; };
  while (!Text.empty()) {
    StringRef Word = Text.take_while(IsPart);
    if (!Word.empty() && !isDigit(Word[0]))
      On(Word);
    Text = Text.drop_front(std::max<size_t>(1, Word.size()));
  }
}

bool isOneOf(StringRef Word, std::initializer_list<StringRef> Words) {
  return is_contained(Words, Word);
}

bool hasEffects(StringRef Expression) {
  return Regex("[A-Za-z0-9_] *\\(|\\+\\+|--|[^=!<>]=[^=]|<<=|>>=")
      .match(Expression);
}

UserText::UserText(Compilation Given) : Source(std::move(Given)) {
  for (const std::string &Input : Source.Files)
    forEachWord(readTrustedFile(Input), [&](StringRef W) { Words.insert(W); });
}

const SourceMap &UserText::map() const {
  if (Whole)
    return *Whole;
  Whole.emplace();
  for (const std::string &File : Source.Files) {
    Compilation Unit = Source;
    Unit.Files = {File};
    TemporaryDirectory Dir;
    if (Dir.create() ||
        !analyzeCached(Unit, {"dump-cfa=positions"}, Dir.file("map"), after(60))
             .Succeeded)
      continue;
    SourceMap Own = deserialize<SourceMap>(readTrustedFile(Dir.file("map")))
                        .value_or(SourceMap());
    const int Offset = Whole->Nodes.size();
    for (SourceNode &N : Own.Nodes) {
      N.Parent += N.Parent < 0 ? 0 : Offset;
      Whole->Nodes.push_back(std::move(N));
    }
    append_range(Whole->AddressTaken, Own.AddressTaken);
    Whole->HasGoto |= Own.HasGoto;
  }
  // Several units may include one header.
  std::set<std::tuple<StringRef, SourceNode::Position, int>> Known;
  for (const SourceNode &N : Whole->Nodes)
    if (Known.emplace(N.File, N.Begin, N.K).second)
      for (const unsigned Line : std::set{N.Begin.first, N.End.first})
        ByLine[{N.File, Line}].push_back(&N);
  return *Whole;
}

ArrayRef<const SourceNode *> UserText::nodesOn(StringRef File,
                                               unsigned Line) const {
  map();
  const auto It = ByLine.find({File, Line});
  if (It == ByLine.end())
    return {};
  return It->second;
}

bool UserText::isAddressTaken(StringRef Function) const {
  return is_contained(map().AddressTaken, Function);
}

unsigned UserText::loopAt(StringRef File, unsigned Line) const {
  unsigned Column = 0, Count = 0;
  for (const SourceNode *N : nodesOn(File, Line))
    if (N->isLoop() && N->Begin.first == Line) {
      ++Count;
      Column = N->Begin.second;
    }
  return Count == 1 ? Column : 0;
}

unsigned UserText::loopBefore(const SourceLine &Where, unsigned Column) const {
  for (const SourceNode &N : map().Nodes)
    if ((N.K == SourceNode::While || N.K == SourceNode::For) &&
        N.File == Where.File && N.Body.first == Where.Line &&
        (Column ? N.Body.second == Column : N.Begin.first < Where.Line))
      return N.Begin.first;
  return 0;
}

const SourceNode *UserText::branchAt(const SourceLine &Where,
                                     unsigned Column) const {
  for (const SourceNode *N : nodesOn(Where.File, Where.Line)) {
    // The end of an earlier branch or loop is only its brace.
    if (N->Begin.first != Where.Line && N->K < SourceNode::Statement)
      continue;
    const bool IsBranch = N->K != SourceNode::Switch &&
                          N->K != SourceNode::Do && !N->Text.empty();
    return IsBranch && (!Column || N->Begin.second == Column) ? N : nullptr;
  }
  return nullptr;
}

const SourceNode *UserText::statementAt(const SourceLine &Where,
                                        unsigned Column) const {
  for (const SourceNode *N : nodesOn(Where.File, Where.Line))
    if (!Column && N->Begin.first == Where.Line)
      Column = N->Begin.second;
    else if (!Column && N->K >= SourceNode::Statement)
      Column = N->End.second;
  const SourceNode::Position At = {Where.Line, Column};
  for (const SourceNode &N : reverse(map().Nodes))
    if (N.K != SourceNode::Call && N.File == Where.File && N.Begin <= At &&
        At <= N.End)
      return &N;
  return nullptr;
}

std::vector<const SourceNode *>
UserText::inputCallsOn(const SourceLine &Where) const {
  std::vector<const SourceNode *> Calls;
  for (const SourceNode *N : nodesOn(Where.File, Where.Line))
    if (N->K == SourceNode::Call && N->End.first == Where.Line &&
        StringRef(N->Name).contains("nondet"))
      Calls.push_back(N);
  return Calls;
}

bool UserText::moveIntoCycle(SourceLine &Where, unsigned &Column) const {
  const ArrayRef<SourceNode> Nodes = map().Nodes;
  const SourceNode *N = statementAt(Where, Column);
  if (!N)
    return false;
  const auto Move = [&](SourceNode::Position To, bool IsLoop) {
    std::tie(Where.Line, Column) = To;
    return IsLoop;
  };
  // A loop without operations is reported at its keyword, and a recursion at the
  // name of its function.
  if (N->K == SourceNode::For && N->Text.empty())
    return Move(N->Begin, true);
  if (N->K == SourceNode::Function)
    return Move(N->Body, false);
  if (N->K <= SourceNode::Statement)
    return Move(N->Begin, false);
  const SourceNode &Head = Nodes[N->Parent];
  if (!Head.isLoop() || N->K == SourceNode::Initializer)
    return Move(Head.Begin, false);
  // A branch waypoint applies the first time that its location is reached, so no
  // earlier loop may have run. CPAchecker takes the wrong branch of a loop whose
  // body is empty.
  const SourceNode *Earlier = &Head - 1;
  while (Earlier > Nodes.begin() && !Earlier->isLoop() &&
         Earlier->K != SourceNode::Function)
    --Earlier;
  const bool IsFirst = Earlier->K == SourceNode::Function &&
                       Earlier->Name == "main" && !map().HasGoto &&
                       Head.K != SourceNode::Do && !Head.HasEmptyBody;
  return Move(IsFirst ? Head.Begin : Head.Body, IsFirst);
}

StringRef UserText::inputNamed(StringRef File) const {
  StringRef Found;
  for (const std::string &Name : Source.Files) {
    if (Name == File)
      return Name;
    if (sys::path::filename(Name) == sys::path::filename(File))
      Found = Found.empty() ? StringRef(Name) : StringRef("?");
  }
  return Found == "?" ? StringRef() : Found;
}

bool UserText::usesOnlySourceNames(StringRef Expression) const {
  bool Known = true;
  forEachWord(Expression, [&](StringRef Word) {
    constexpr const char *CWords[] = {"int",      "char",   "short",   "long",
                                      "unsigned", "signed", "float",   "double",
                                      "_Bool",    "sizeof", "__int128"};
    Known &= Words.count(Word) || is_contained(CWords, Word) ||
             isOneOf(Word, {"at", "AnyPrev"});
    // Reject names introduced by the transformation or by an engine.
    Known &= !Word.contains("__transver") && !Word.contains("__VERIFIER") &&
             !Word.contains("__CPAchecker");
  });
  return Known && Expression.count('\\') == Expression.count("\\at(") &&
         !Expression.contains('@');
}

} // namespace transver
