//===- BindNames.cpp - The program's names in automata --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/bind/BindNames.h"
#include "automaton/Check.h"
#include "automaton/Headers.h"
#include "automaton/Sets.h"
#include "automaton/print/Print.h"
#include "output/Object.h"
#include "product/Access.h"
#include "product/Match.h"
#include "product/Nodes.h"
#include "product/bind/ExpandMacros.h"
#include "clang/Frontend/TextDiagnosticBuffer.h"
#include "llvm/ADT/StringExtras.h"
#include <optional>

using namespace llvm;

namespace transver {
namespace {

/// The prefix that hides a name or a capture's number from the preprocessor. On
/// its own, it stands for `$?`.
const char Hidden[] = "__transver_hidden_";
/// Suffixes for a capture that is an argument of a macro, and for the `$?` that
/// stands for its variadic arguments.
const char AsArgument[] = "__argument", AsRest[] = "__rest";
/// Precedes a typedef name, so that CParser recognizes it as a type.
const char TypeMarker[] = "__extension__ ";

/// A piece of C in an automaton: an expression, or text such as a type.
struct Fragment {
  std::unique_ptr<CExpr> *Expr = nullptr;
  std::string *Text = nullptr;
  ExprRole Role = ExprRole::Action;
  TextRange Range;
  /// The program may execute the fragment, so its names must be defined.
  bool IsNeeded = true;
  /// The first macro, enumerator or typedef name in Expr.
  std::string Subject = {};
  /// Expr is a whole pattern, so it must be an operation.
  bool IsOperation = false;

  bool isPattern() const { return Role == ExprRole::Pattern; }
};

/// Returns the name that \p E calls, or null.
CExpr *calledName(const CExpr &E) {
  return E.K == CExpr::Kind::Call && E.Operands[0]->K == CExpr::Kind::Name
             ? E.Operands[0].get()
             : nullptr;
}

/// Returns the identifiers and numbers of \p Text.
SmallVector<StringRef> wordsOf(StringRef Text) {
  SmallVector<StringRef> Words;
  SplitString(Text, Words, " ()[]{}*&|^~!+-/%<>=?:,.");
  return Words;
}

bool isTagKeyword(StringRef Word) {
  return Word == "struct" || Word == "union" || Word == "enum";
}

/// Removes the casts to `void` and to pointers from the pattern \p E. Returns
/// true if what remains can match an edge of a CFA.
bool reduceToOperation(std::unique_ptr<CExpr> &E) {
  while (E->K == CExpr::Kind::Cast &&
         (E->Text == "void" || E->Text.back() == '*'))
    E = std::move(E->Operands[0]);
  return !E->Operands.empty() && E->K != CExpr::Kind::Cast && E->Text != "," &&
         E->Text != "." && E->Text != "sizeof";
}

/// Binds the names of one automaton.
class NameBinder {
public:
  NameBinder(Automaton &A, const ProgramNames &Names, bool IsPart,
             DiagnosticSink &Diags)
      : A(A), Names(Names), IsPart(IsPart), Diags(Diags) {}

  void run(clang::CompilerInstance &CI) {
    // The expanded patterns determine which actions are needed.
    for (State &S : A.States)
      for (Transition &T : S.Transitions)
        addPatterns(*T.When);
    bindFragments(CI);
    for (Local &V : A.Locals)
      for (std::string *Text : {&V.Prefix, &V.Suffix, &V.Init})
        Fragments.push_back({nullptr, Text, ExprRole::Action, V.Range});
    for (State &S : A.States)
      for (Transition &T : S.Transitions) {
        const bool IsNeeded = isNeeded(*T.When);
        addTests(*T.When, IsNeeded);
        for (Action &Act : T.Actions) {
          add(Act.Expr,
              // assume() has already turned assertions into assumptions.
              Act.K == Action::Kind::Assert || Act.K == Action::Kind::Assume
                  ? ExprRole::Assertion
                  : ExprRole::Action,
              IsNeeded);
          if (Act.Body)
            addStatement(*Act.Body, IsNeeded);
        }
      }
    bindFragments(CI);
  }

private:
  void add(std::unique_ptr<CExpr> &E, ExprRole Role, bool IsNeeded = true) {
    if (E)
      Fragments.push_back({&E, nullptr, Role, E->Range, IsNeeded});
  }

  void addPatterns(Trigger &T) {
    if (T.Pattern.K == CPattern::Kind::Declaration)
      Fragments.push_back(
          {nullptr, &T.Pattern.Text, ExprRole::Pattern, T.Pattern.Range});
    add(T.Pattern.Expr, ExprRole::Pattern);
    if (T.Pattern.Expr)
      Fragments.back().IsOperation = T.Pattern.K == CPattern::Kind::Expression;
    add(T.Pattern.Init, ExprRole::Pattern);
    for (const auto &Part : T.Operands)
      addPatterns(*Part);
  }

  void addTests(Trigger &T, bool IsNeeded) {
    add(T.Expr, ExprRole::Test, IsNeeded);
    for (const auto &Part : T.Operands)
      addTests(*Part, IsNeeded);
  }

  void addStatement(CStmt &S, bool IsNeeded) {
    add(S.Expr, ExprRole::Action, IsNeeded);
    for (const auto &Child : S.Children)
      addStatement(*Child, IsNeeded);
  }

  /// Returns true if the program evidently has a use for \p Pattern, which is
  /// null for other triggers. If not, but the trigger matches anyway, weaving
  /// reports the undefined names of its actions.
  bool isNeeded(CExpr *Pattern) const {
    std::optional<bool> IsCalled;
    if (Pattern)
      forEachNode(*Pattern, [&](CExpr &E) {
        if (calledName(E) && !isBuiltIn(E, /*IsPattern=*/true))
          IsCalled = IsCalled.value_or(true) &&
                     Names.Functions.lookup(calledName(E)->Text);
      });
    return IsCalled.value_or(!IsPart && Names.Functions.count("main"));
  }

  bool isNeeded(const Trigger &T) const {
    if (T.K == Trigger::Kind::Or)
      return any_of(T.Operands, [&](auto &Part) { return isNeeded(*Part); });
    if (T.K == Trigger::Kind::And)
      return all_of(T.Operands,
                    [&](auto &Part) { return Part->Expr || isNeeded(*Part); });
    return isNeeded(T.Pattern.Expr.get());
  }

  /// Returns true if the automaton declares \p Name.
  bool isOwn(StringRef Name) const {
    const auto IsNamed = [&](const auto &Each) { return Each.Name == Name; };
    return any_of(A.Locals, IsNamed) || any_of(A.Shadows, IsNamed) ||
           any_of(A.BlockSets, IsNamed) || any_of(A.ElementSets, IsNamed);
  }

  /// Returns true if \p Call calls a word of the automata language.
  static bool isBuiltIn(const CExpr &Call, bool IsPattern) {
    return IsPattern
               ? namesClass(*calledName(Call)) || isAccessPattern(Call) ||
                     conversionPattern(Call) != ConversionPattern::None
               : is_contained(buildingBlockNames(), calledName(Call)->Text);
  }

  /// Returns the first word of \p Text that may need to be replaced, or "".
  StringRef findDefined(StringRef Text) const {
    for (StringRef Word : wordsOf(Text))
      if (Word == "enum" || Names.Macros.count(Word) ||
          Names.Enumerators.count(Word) || Names.Typedefs.count(Word))
        return Word;
    return "";
  }

  /// Prints \p Root for the preprocessor, and sets the subject of \p F.
  void print(raw_ostream &OS, const CExpr &Root, Fragment &F) const {
    printExprAsWritten(OS, Root, [&](const CExpr &E) {
      if (E.K == CExpr::Kind::Any) {
        OS << Hidden;
      } else if (E.K == CExpr::Kind::Capture) {
        OS << Hidden << E.Number;
      } else if (calledName(E) && !calledName(E)->Parenthesized) {
        printCall(OS, E, F);
      } else {
        if (E.K != CExpr::Kind::Cast && E.K != CExpr::Kind::SizeofType &&
            !F.isPattern() && isOwn(E.Text))
          OS << Hidden;
        else if (E.K != CExpr::Kind::String)
          noteSubject(E, F);
        return false;
      }
      return true;
    });
  }

  void printCall(raw_ostream &OS, const CExpr &Call, Fragment &F) const {
    const std::string &Name = calledName(Call)->Text;
    // A function takes precedence over a macro that wraps it.
    const bool IsHidden = isBuiltIn(Call, F.isPattern()) ||
                          (F.isPattern() && Names.Functions.count(Name));
    if (!IsHidden)
      noteSubject(*calledName(Call), F);
    else if (const auto Macro = Names.Macros.lookup(Name);
             Macro.IsUsed && !isBuiltIn(Call, F.isPattern()) &&
             !is_contained(wordsOf(Macro.Text), Name))
      Diags.error(calledName(Call)->Range,
                  "the pattern matches the function '" + Name +
                      "', but the program uses a macro of that name");
    OS << (IsHidden ? Hidden : "") << Name << '(';
    interleaveComma(drop_begin(Call.Operands), OS, [&](const auto &Argument) {
      print(OS << (Argument->Parenthesized ? "(" : ""), *Argument, F);
      if (F.isPattern() && (Argument->K == CExpr::Kind::Any ||
                            Argument->K == CExpr::Kind::Capture))
        OS << AsArgument;
      OS << (Argument->Parenthesized ? ")" : "");
    });
    // A final `$?` stands for all remaining arguments.
    if (!IsHidden && Call.Operands.back()->K == CExpr::Kind::Any) {
      for (size_t I = Call.Operands.size();
           I <= Names.Macros.lookup(Name).NumParameters; ++I)
        OS << ", " << Hidden << AsArgument;
      if (StringRef(Names.Macros.lookup(Name).Text)
              .split(')')
              .first.contains("..."))
        OS << AsRest;
    }
    OS << ')';
  }

  void noteSubject(const CExpr &E, Fragment &F) const {
    if (!F.Subject.empty())
      return;
    F.Subject =
        findDefined(E.K == CExpr::Kind::Member ? E.MemberName : E.Text).str();
    if (!F.Subject.empty())
      F.Range = E.Range;
  }

  /// Returns the replacement for the typedef name \p Word, which stands between
  /// the tokens \p Before and \p After.
  std::string spellType(StringRef Before, StringRef Word,
                        StringRef After) const {
    const ProgramNames::Definition Type = Names.Typedefs.lookup(Word);
    const StringRef Text = Type.Text;
    if (Text.empty())
      return Type.IsFallback && After == "*" ? "void" : Word.str();
    const bool IsCompound =
        Text.find_first_of(isTypeQualifier(Before) ? "([*" : "([") != Text.npos;
    return IsCompound ? "__typeof__(" + Type.Text + ")" : Type.Text;
  }

  /// Returns the text for the token \p I of \p In, or sets its error.
  std::string spellToken(MacroExpansion &In, size_t I,
                         const Fragment &F) const {
    StringRef Word = In.Tokens[I];
    const StringRef Before = I ? StringRef(In.Tokens[I - 1]) : "",
                    After = I + 1 < In.Tokens.size()
                                ? StringRef(In.Tokens[I + 1])
                                : "";
    if (Word.back() == '"' && Word.contains(Hidden))
      Word = Hidden;
    // In these places, the form of the expansion depends on the arguments.
    if (Word.contains(Hidden) && Word.consume_back(AsRest) && After != ")")
      In.Error = "the macro passes further arguments after its variadic ones";
    if (Word.contains(Hidden) && Word.consume_back(AsArgument) &&
        !(StringRef("( [ , =").contains(Before) &&
          StringRef(") ] , ; =").contains(After)))
      In.Error = "the macro uses a parameter as an operand without parentheses";
    if (Word == Hidden && !F.isPattern())
      In.Error = "the macro depends on the location or the text of its use";
    if (Word.consume_front(Hidden))
      return Word.empty() ? "$?" : (isDigit(Word[0]) ? "$" : "") + Word.str();
    if (Word.contains(Hidden))
      In.Error = "a macro cannot paste a capture or an automaton variable";
    if (Word == "__extension__" || (Word == ";" && After.empty()))
      return "";
    if (!F.isPattern() && (Word == "enum" || Before == "enum"))
      if (const auto Tag = Names.EnumTags.lookup(Word == "enum" ? After : Word);
          !Tag.Text.empty() && !Tag.IsAmbiguous)
        return Word == "enum" ? "" : Tag.Text;
    if (Before == "." || Before == "->" || isTagKeyword(Before))
      return Word.str();
    const bool IsType = Names.Typedefs.count(Word);
    if ((F.Expr && Names.Variables.count(Word)) ||
        (!IsType && !Names.Enumerators.count(Word))) {
      if (F.Expr && !F.isPattern() && isOwn(Word))
        In.Error = "the macro refers to '" + Word.str() +
                   "', which an automaton variable hides";
      return Word.str();
    }
    const ProgramNames::Definition Found =
        (IsType ? Names.Typedefs : Names.Enumerators).lookup(Word);
    if (Found.IsAmbiguous)
      In.Error = describeAmbiguity(Word);
    return (IsType && F.Expr ? TypeMarker : "") +
           (F.isPattern() ? Word.str()
            : IsType      ? spellType(Before, Word, After)
                          : Found.Text);
  }

  /// Replaces the expression of \p F by \p Text. Returns the syntax error, if
  /// any.
  std::string reparse(const Fragment &F, StringRef Text) const {
    SourceText Source;
    Source.Buffers.push_back(MemoryBuffer::getMemBufferCopy(Text));
    std::vector<AutomatonDiagnostic> Errors;
    DiagnosticSink Sink(Errors);
    Lexer L(Source, Sink, {0, 0, unsigned(Text.size())});
    std::unique_ptr<CExpr> New =
        CParser(L, Sink,
                F.isPattern() ? CParser::Mode::Pattern
                              : CParser::Mode::Operation)
            .parseWholeExpression();
    if (!New)
      return "'" + F.Subject + "' does not yield a supported expression" +
             (Errors.empty() ? "" : ": " + Errors[0].Message);
    if (F.IsOperation &&
        (calledName(**F.Expr) || (*F.Expr)->Operands.empty()) &&
        !reduceToOperation(New))
      return "'" + F.Subject + "' expands to '" + Text.str() +
             "', which is not a single operation";
    StringMap<TextRange> Written;
    forEachNode(**F.Expr, [&](CExpr &E) {
      if (E.K == CExpr::Kind::Name)
        Written.try_emplace(E.Text, E.Range);
    });
    forEachNode(*New, [&](CExpr &E) {
      E.Range = Written.try_emplace(E.Text, F.Range).first->second;
      if (E.K != CExpr::Kind::String)
        for (size_t At; (At = E.Text.find(TypeMarker)) != E.Text.npos;)
          E.Text.erase(At, StringRef(TypeMarker).size());
    });
    *F.Expr = std::move(New);
    return "";
  }

  /// Replaces \p F by its expansion. Returns false after reporting an error.
  bool replace(const Fragment &F, MacroExpansion &Expansion) {
    std::string Text;
    for (size_t I = 0; I < Expansion.Tokens.size(); ++I)
      Text += (I ? " " : "") + spellToken(Expansion, I, F);
    if (Expansion.Error.empty() && F.Text) {
      *F.Text = Text + (F.Text->back() == ' ' ? " " : "");
    } else if (Expansion.Error.empty()) {
      Expansion.Error = reparse(F, Text);
      // CPAchecker's specifications are meant for preprocessed programs, and
      // list `assert($?)` next to the function that the macro calls.
      if (F.isPattern() && A.usesCPAcheckerSemantics() && F.Subject == "assert")
        return true;
    }
    if (!Expansion.Error.empty())
      Diags.error(F.Range, Expansion.Error);
    return Expansion.Error.empty();
  }

  void reportUndefined(StringRef Name, TextRange Range, bool IsError = true) {
    std::vector<StringRef> Known = buildingBlockNames();
    for (const auto *Kind :
         {&Names.Macros, &Names.Enumerators, &Names.Typedefs})
      for (const auto &Each : *Kind)
        Known.push_back(Each.first());
    for (const Local &V : A.Locals)
      Known.push_back(V.Name);
    llvm::sort(Known);
    const std::string Message =
        "'" + Name.str() + "' is not defined in " +
        (IsPart ? "this translation unit" : "the program") +
        didYouMean(nearestWord(Name, Known));
    if (IsError)
      Diags.error(Range, Message);
    else
      Diags.warning(Range, Message);
    Diags.note(Range, "if a header defines it, add '#include <header>' to the "
                      "automaton's file");
  }

  /// Reports the first undefined name in \p Text, a type or an initializer.
  void checkText(StringRef Text, TextRange Range) {
    // Literals and attributes contain words that are not names.
    if (Text.find_first_of("\"'") != Text.npos || Text.contains("__attribute"))
      return;
    StringRef Before;
    for (StringRef Word : wordsOf(Text)) {
      const bool IsMember =
          Text.take_front(Word.data() - Text.data()).rtrim().take_back() == ".";
      if (isAlpha(Word[0]) && !IsMember && !isTagKeyword(Before) &&
          !isTypeKeyword(Word) && Word != "sizeof" && !Names.has(Word))
        return reportUndefined(Word, Range);
      Before = Word;
    }
  }

  /// Reports the constants in a pattern that the program does not define, since
  /// the pattern would silently never match.
  void checkPattern(const CExpr &E) {
    if (E.K == CExpr::Kind::Name && E.Text == StringRef(E.Text).upper() &&
        !Names.has(E.Text))
      reportUndefined(E.Text, E.Range,
                      /*IsError=*/!IsPart && !A.usesCPAcheckerSemantics());
    for (const auto &Operand : E.Operands)
      if (Operand.get() != calledName(E))
        checkPattern(*Operand);
  }

  /// Returns false if \p E, a part of \p F, has names that may be missing
  /// macros, and reports them if F is needed.
  bool checkDefined(CExpr &E, const Fragment &F) {
    const CExpr *Callee = calledName(E);
    if (Callee && !isBuiltIn(E, /*IsPattern=*/false) &&
        !Names.has(Callee->Text)) {
      // Weaving expects every callee to be a building block.
      CExpr Name = std::move(*E.Operands[0]);
      E = std::move(Name);
    }
    if (E.K == CExpr::Kind::Name && !isOwn(E.Text) && !Names.has(E.Text)) {
      if (F.IsNeeded &&
          (Callee || looksLikeMacro(E.Text) || F.Role == ExprRole::Test))
        reportUndefined(E.Text, E.Range);
      return false;
    }
    if (F.IsNeeded &&
        (E.K == CExpr::Kind::Cast || E.K == CExpr::Kind::SizeofType))
      checkText(E.Text, E.Range);
    bool AreDefined = true;
    for (const auto &Operand : E.Operands)
      if (Operand.get() != Callee)
        AreDefined &= checkDefined(*Operand, F);
    return AreDefined;
  }

  void check(const Fragment &F) {
    if (F.isPattern()) {
      if (F.Expr && isNeeded(F.Expr->get()))
        checkPattern(**F.Expr);
      return;
    }
    if (F.Text)
      return checkText(*F.Text, F.Range);
    const bool AreDefined = checkDefined(**F.Expr, F);
    const unsigned Errors = Diags.mark().Errors;
    checkExpanded(A, **F.Expr,
                  !AreDefined && F.Role == ExprRole::Test ? ExprRole::Action
                                                          : F.Role,
                  Diags);
    if (Diags.mark().Errors != Errors && !F.Subject.empty())
      Diags.note(F.Range,
                 "the expression expands to '" + exprText(**F.Expr) + "'");
  }

  /// Expands, checks and removes all elements of Fragments.
  void bindFragments(clang::CompilerInstance &CI) {
    std::vector<const Fragment *> Changing;
    std::vector<std::string> Texts;
    for (Fragment &F : Fragments) {
      std::string Text = F.Text ? *F.Text : "";
      raw_string_ostream OS(Text);
      if (F.Expr)
        print(OS, **F.Expr, F);
      if (F.Expr ? F.Subject.empty() : findDefined(Text).empty())
        continue;
      Changing.push_back(&F);
      Texts.push_back(OS.str());
    }
    SmallPtrSet<const Fragment *, 4> Failed;
    if (!Texts.empty()) {
      std::vector<MacroExpansion> Expansions =
          expandMacros(CI, Names, Texts, Hidden);
      for (size_t I = 0; I < Texts.size(); ++I)
        if (!replace(*Changing[I], Expansions[I]))
          Failed.insert(Changing[I]);
      resolveSets(A, Diags);
    }
    for (const Fragment &F : Fragments)
      if (!Failed.count(&F))
        check(F);
    Fragments.clear();
  }

  Automaton &A;
  const ProgramNames &Names;
  const bool IsPart;
  DiagnosticSink &Diags;
  std::vector<Fragment> Fragments;
};

/// Adds the names from the headers that \p Text includes to \p Names. Returns
/// false after reporting an error.
bool addHeaders(clang::CompilerInstance &CI, const SourceText &Text,
                ProgramNames &Names, DiagnosticSink &Diags) {
  const std::vector<TextRange> Directives = findHeaderDirectives(Text);
  if (Directives.empty())
    return true;
  ProgramNames Headers;
  // Parses the first Count headers and returns the first error.
  const auto Parse = [&](size_t Count) -> std::string {
    std::string Source;
    for (const TextRange &R : ArrayRef<TextRange>(Directives).take_front(Count))
      Source +=
          Text.Buffers[R.Buffer]->getBuffer().slice(R.Begin, R.End).str() +
          "\n";
    clang::TextDiagnosticBuffer Log;
    parseSource(
        CI, Source, "<headers>",
        [&](clang::CompilerInstance &Nested) {
          return createNameCollector(Nested.getPreprocessor(), Headers);
        },
        Log);
    return Log.err_begin() == Log.err_end() ? "" : Log.err_begin()->second;
  };
  const std::string Error = Parse(Directives.size());
  if (Error.empty()) {
    Names.addFallbacks(Headers);
    return true;
  }
  size_t Count = 1;
  while (Count < Directives.size() && Parse(Count).empty())
    ++Count;
  Diags.error(Directives[Count - 1], "cannot compile the header: " + Error);
  return false;
}

} // namespace

void bindNames(clang::CompilerInstance &CI, ProgramNames Names, bool IsPart,
               const SourceText &Text, ParsedAutomata &Parsed) {
  Parsed.Diagnostics.clear();
  DiagnosticSink Diags(Parsed.Diagnostics);
  if (addHeaders(CI, Text, Names, Diags))
    for (Automaton &A : Parsed.Automata)
      NameBinder(A, Names, IsPart, Diags).run(CI);
}

} // namespace transver
