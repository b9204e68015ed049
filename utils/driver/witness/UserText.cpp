//===- UserText.cpp - Lexical queries on the user's source ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/witness/UserText.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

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

std::string codeOf(StringRef Text) {
  std::string Code = Text.str();
  auto Blank = [&](size_t From, size_t To) {
    for (size_t I = From; I < To && I < Code.size(); ++I)
      if (Code[I] != '\n')
        Code[I] = ' ';
    return To;
  };
  for (size_t I = 0; I < Code.size();) {
    const char C = Code[I];
    if (Text.substr(I, 2) == "/*") {
      size_t End = Text.find("*/", I + 2);
      I = Blank(I, End == StringRef::npos ? Code.size() : End + 2);
    } else if (Text.substr(I, 2) == "//" ||
               (C == '#' &&
                Text.take_front(I).rsplit('\n').second.trim().empty())) {
      I = Blank(I, std::min(Text.find('\n', I), Code.size()));
    } else if (C == '"' || C == '\'') {
      size_t End = I + 1;
      while (End < Code.size() && Text[End] != C && Text[End] != '\n')
        End += Text[End] == '\\' ? 2 : 1;
      // Keep the opening quote, since a statement can start with a literal.
      Blank(I + 1, End + 1);
      I = End + 1;
    } else {
      ++I;
    }
  }
  return Code;
}

std::string codeFrom(StringRef File, unsigned Line) {
  auto Read = MemoryBuffer::getFile(File);
  StringRef Rest = Read ? (*Read)->getBuffer() : "";
  for (; Line > 1 && !Rest.empty(); --Line)
    Rest = Rest.split('\n').second;
  return Rest.str();
}

unsigned loopAt(StringRef File, unsigned Line) {
  const std::string Code = codeOf(codeFrom(File, Line));
  const StringRef Here = StringRef(Code).split('\n').first;
  unsigned Column = 0, Count = 0;
  forEachWord(Here, [&](StringRef Word) {
    if (!isOneOf(Word, {"while", "for", "do"}))
      return;
    ++Count;
    Column = Word.data() - Here.data() + 1;
  });
  return Count == 1 ? Column : 0;
}

/// Returns the word that precedes \p End, ignoring whitespace.
static StringRef wordBefore(StringRef Code, size_t End) {
  const StringRef Text = Code.take_front(End).rtrim();
  size_t Begin = Text.size();
  while (Begin && (isAlnum(Text[Begin - 1]) || Text[Begin - 1] == '_'))
    --Begin;
  return Text.drop_front(Begin);
}

/// Returns the offset of the innermost unclosed parenthesis at \p At, or npos.
static size_t openAt(StringRef Code, size_t At) {
  for (size_t Depth = 0; At-- && Code[At] != '{' && Code[At] != '}';)
    if (Code[At] == ')')
      ++Depth;
    else if (Code[At] == '(' && !Depth--)
      return At;
  return StringRef::npos;
}

/// Returns the start of the innermost statement or full expression that
/// contains \p At. Validators accept no other locations.
static size_t beginOfStatement(StringRef Code, size_t At) {
  auto FirstFrom = [&](size_t I) {
    while (I < At && isSpace(Code[I]))
      ++I;
    // Skip labels: the target is the labeled statement.
    SmallVector<StringRef, 2> Label;
    while (Regex("^(case[^:?]*|[A-Za-z_0-9]+ *):[[:space:]]*")
               .match(Code.slice(I, At), &Label))
      I += Label[0].size();
    return I;
  };
  for (size_t I = At; I > 0; --I) {
    const char C = Code[I - 1];
    if (C == ';' || C == '{' || C == '}')
      return FirstFrom(I);
    if (C == '(' &&
        isOneOf(wordBefore(Code, I - 1), {"if", "while", "for", "switch"}))
      return FirstFrom(I);
    StringRef Word = wordBefore(Code, I);
    if (isSpace(Code[I]) && isOneOf(Word, {"else", "do"}))
      return FirstFrom(I);
    if (C != ')')
      continue;
    size_t Depth = 1, Open = I - 1;
    while (Open > 0 && Depth)
      if (char D = Code[--Open]; D == ')' || D == '(')
        Depth += D == ')' ? 1 : -1;
    if (isOneOf(wordBefore(Code, Open), {"if", "while", "for", "switch"}))
      return FirstFrom(I);
    I = Open + 1;
  }
  return FirstFrom(0);
}

/// Converts a location to an offset. Column 0 means the line's first token.
static size_t offsetOf(StringRef Code, unsigned Line, unsigned Column) {
  size_t At = 0;
  for (; Line > 1; --Line)
    At = Code.find('\n', At) + 1;
  return Column ? At + Column - 1 : Code.find_first_not_of(" \t{}", At);
}

static void moveTo(StringRef Code, size_t At, SourceLine &Where,
                   unsigned &Column) {
  const StringRef Before = Code.take_front(At);
  Where.Line = Before.count('\n') + 1;
  Column = Before.size() - Before.rfind('\n');
}

void moveToStatement(SourceLine &Where, unsigned &Column) {
  const std::string Code = codeOf(codeFrom(Where.File, 1));
  if (const size_t At = offsetOf(Code, Where.Line, Column); At < Code.size())
    moveTo(Code, beginOfStatement(Code, At), Where, Column);
}

bool isInCondition(const SourceLine &Where, unsigned Column) {
  const std::string Text = codeOf(codeFrom(Where.File, 1));
  const StringRef Code = Text;
  const size_t At = offsetOf(Code, Where.Line, Column);
  if (At >= Code.size())
    return false;
  const size_t Begin = beginOfStatement(Code, At), Open = openAt(Code, Begin);
  return Open != StringRef::npos && Code.slice(Open, Begin).count(';') ==
                                        (wordBefore(Code, Open) == "for");
}

/// Returns the offset of the first statement in the body of a loop or function.
/// \p Open is the offset of the opening parenthesis that precedes the body.
static size_t bodyAfter(StringRef Code, size_t Open) {
  size_t At = Open;
  for (size_t Depth = 0; At < Code.size(); ++At)
    if (Depth += Code[At] == '('; Code[At] == ')' && !--Depth)
      break;
  const size_t Body = Code.find_first_not_of(" \t\r\n", At + 1),
               First = Code.find_first_not_of(" \t\r\n{", At + 1);
  return Code.substr(First, 1) == "}" ? Body : First;
}

bool moveIntoCycle(SourceLine &Where, unsigned &Column) {
  const std::string Text = codeOf(codeFrom(Where.File, 1));
  const StringRef Code = Text;
  const size_t At = offsetOf(Code, Where.Line, Column);
  if (At >= Code.size())
    return false;
  const auto Move = [&](size_t To, bool IsLoop) {
    moveTo(Code, To, Where, Column);
    return IsLoop;
  };
  const StringRef Before = Code.take_front(At);
  // A loop without operations is reported at its keyword.
  if (Regex("^for[[:space:]]*\\([^;]*;[[:space:]]*;").match(Code.substr(At)))
    return true;
  // A location outside all braces denotes a recursive function, not a loop.
  if (Before.count('{') == Before.count('}'))
    return Move(bodyAfter(Code, Code.find('(', At)), false);
  for (size_t Open = At; (Open = openAt(Code, Open)) != StringRef::npos;) {
    const StringRef Word = wordBefore(Code, Open);
    const size_t Begin = Word.data() - Code.data();
    if (Word != "while" &&
        (Word != "for" || !Code.slice(Open, At).contains(';'))) {
      if (isOneOf(Word, {"if", "switch", "for"}))
        return Move(Begin, false);
      continue;
    }
    // A branch waypoint applies the first time that its location is reached, so
    // check that no earlier loop may have run.
    bool IsFirst = false;
    forEachWord(Code.take_front(Begin), [&](StringRef Earlier) {
      IsFirst = Earlier == "main" ||
                (IsFirst && !isOneOf(Earlier, {"while", "for", "do"}));
    });
    IsFirst &= !Code.contains("goto") &&
               StringRef(Where.Function).take_front(4) == "main";
    // CPAchecker takes the wrong branch of a loop whose body is empty.
    const size_t Body = bodyAfter(Code, Open);
    IsFirst &= Code.substr(Body, 1).find_first_of("{;") == StringRef::npos;
    return Move(IsFirst ? Begin : Body, IsFirst);
  }
  return Move(beginOfStatement(Code, At), false);
}

unsigned loopBefore(const SourceLine &Where, unsigned Column) {
  const std::string Text = codeOf(codeFrom(Where.File, 1));
  const StringRef Head = StringRef(Text)
                             .take_front(offsetOf(Text, Where.Line, Column))
                             .rtrim(" \t\r\n{");
  const size_t Open =
      Head.take_back() == ")" ? openAt(Head, Head.size() - 1) : StringRef::npos;
  if (Open == StringRef::npos ||
      !isOneOf(wordBefore(Head, Open), {"while", "for"}))
    return 0;
  return Head.take_front(Open).count('\n') + 1;
}

std::string conditionAt(StringRef Code, unsigned Line, unsigned Column) {
  const size_t Begin = std::min(offsetOf(Code, Line, Column), Code.size());
  SmallVector<StringRef, 2> Head;
  if (!Regex("^(if|while|for)[[:space:]]*\\(")
           .match(Code.substr(Begin, 80), &Head))
    return "";
  const size_t Open = Begin + Head[0].size() - 1, Body = bodyAfter(Code, Open);
  StringRef Condition =
      Code.slice(Open + 1, Body).rtrim(" \t\r\n{").drop_back();
  if (Head[1] == "for")
    Condition = Condition.split(';').second.split(';').first;
  // Accept only the conditions that `check --validate` supports: those that
  // come first on their line and have no side effects.
  const StringRef Before = Code.slice(Begin + 1 - Column, Begin).trim(" \t{}");
  return (Before.empty() || Before == "else") && !hasEffects(Condition)
             ? Condition.str()
             : "";
}

bool passesFunction(StringRef Code, const StringSet<> &Functions) {
  bool Does = false;
  forEachWord(Code, [&](StringRef Word) {
    Does |= Functions.count(Word) &&
            Code.substr(Word.end() - Code.begin()).ltrim().take_front() != "(";
  });
  return Does;
}

bool hasEffects(StringRef Expression) {
  return Regex("[A-Za-z0-9_] *\\(|\\+\\+|--|[^=!<>]=[^=]|<<=|>>=")
      .match(Expression);
}

UserText::UserText(ArrayRef<std::string> Inputs) : Files(Inputs.vec()) {
  for (const std::string &Input : Inputs)
    forEachWord(codeFrom(Input, 1), [&](StringRef W) { Words.insert(W); });
}

StringRef UserText::inputNamed(StringRef File) const {
  StringRef Found;
  for (const std::string &Name : Files) {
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
