//===- SourceRecord.cpp - What depends on the place of the source ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/readable/SourceRecord.h"
#include "support/Compat.h"

using namespace clang;

namespace transver {

StringRef directiveAt(SourceLocation Hash, const Preprocessor &PP) {
  const SourceManager &SM = PP.getSourceManager();
  const StringRef File = SM.getBufferData(SM.getFileID(Hash));
  const char *Begin = SM.getCharacterData(Hash), *End;
  Lexer Raw(SourceLocation(), PP.getLangOpts(), File.begin(), Begin,
            File.end());
  Token Tok;
  Raw.LexFromRawLexer(Tok);
  do {
    End = Raw.getBufferLocation();
    Raw.LexFromRawLexer(Tok);
  } while (Tok.isNot(tok::eof) && !Tok.isAtStartOfLine());
  return StringRef(Begin, End - Begin);
}

namespace {

class SourceRecorder : public PPCallbacks {
public:
  SourceRecorder(const Preprocessor &PP, SourceRecord &Record)
      : PP(PP), SM(PP.getSourceManager()), Record(Record) {}

  void FileChanged(SourceLocation Loc, FileChangeReason Reason,
                   SrcMgr::CharacteristicKind, FileID) override {
    const auto [ID, Offset] = SM.getDecomposedLoc(Loc);
    const auto File = SM.getFileEntryRefForID(ID);
    // A line marker also enters a file, but not at its start.
    constexpr unsigned ByteOrderMark = 3;
    if (Reason == EnterFile && Offset <= ByteOrderMark && File &&
        SM.getIncludeLoc(ID).isValid())
      Record.Inclusions.push_back(
          {SM.getExpansionLoc(SM.getIncludeLoc(ID)), *File, ID});
  }

  void FileSkipped(const FileEntryRef &File, const Token &Name,
                   SrcMgr::CharacteristicKind) override {
    Record.Inclusions.push_back(
        {SM.getExpansionLoc(Name.getLocation()), File, FileID()});
  }

  void PragmaDirective(SourceLocation Loc,
                       PragmaIntroducerKind Introducer) override {
    if (Introducer != PIK_HashPragma || SM.isWrittenInMainFile(Loc))
      return;
    const StringRef Text = directiveAt(Loc, PP).split("pragma").second.ltrim();
    if (Text == "once" || compat::endsWith(Text, " system_header"))
      Record.HeaderPragmas.push_back(Loc);
  }

  void MacroExpands(const Token &Name, const MacroDefinition &Macro,
                    SourceRange, const MacroArgs *) override {
    if (PP.isParsingIfOrElifDirective())
      TestsCompiler |=
          isClangMacro(Name) ||
          compat::startsWith(Name.getIdentifierInfo()->getName(), "__GNUC_");
    if (!Macro.getMacroInfo()->isBuiltinMacro())
      return;
    const StringRef Word = Name.getIdentifierInfo()->getName();
    const SourceLocation At = SM.getExpansionLoc(Name.getLocation());
    if (Word == "__LINE__" || compat::startsWith(Word, "__FILE_"))
      Record.LineUses.insert(At);
    else if (Word == "__COUNTER__" || Word == "__BASE_FILE__" ||
             Word == "__INCLUDE_LEVEL__" || Word == "__DATE__" ||
             compat::startsWith(Word, "__TIME"))
      Record.VaryingUses.insert(At);
  }

  void Defined(const Token &Name, const MacroDefinition &Macro,
               SourceRange) override {
    noteTest(Name, Macro);
  }
  void If(SourceLocation Loc, SourceRange, ConditionValueKind Value) override {
    endCondition({Loc, false, Value == CVK_True});
  }
  void Elif(SourceLocation Loc, SourceRange, ConditionValueKind Value,
            SourceLocation) override {
    endCondition({Loc, true, Value == CVK_True});
  }
  void Ifdef(SourceLocation Loc, const Token &Name,
             const MacroDefinition &Macro) override {
    noteTest(Name, Macro);
    endCondition({Loc, false, bool(Macro)});
  }
  void Ifndef(SourceLocation Loc, const Token &Name,
              const MacroDefinition &Macro) override {
    noteTest(Name, Macro);
    endCondition({Loc, false, !Macro});
  }

private:
  static bool isClangMacro(const Token &Name) {
    const StringRef Word = Name.getIdentifierInfo()->getName();
    return compat::startsWith(Word, "__clang_") || Word == "__llvm__";
  }

  void noteTest(const Token &Name, const MacroDefinition &Macro) {
    TestsCompiler |= isClangMacro(Name);
    if (!Macro && Name.getIdentifierInfo()->isStr("__CPROVER__"))
      Record.VerifierTests.push_back(Name.getLocation());
  }

  void endCondition(const SourceRecord::CompilerTest &Test) {
    if (std::exchange(TestsCompiler, false) &&
        !SM.isInSystemHeader(Test.Keyword))
      Record.CompilerTests.push_back(Test);
  }

  bool TestsCompiler = false; ///< Of the condition that is being evaluated.
  const Preprocessor &PP;
  const SourceManager &SM;
  SourceRecord &Record;
};

} // namespace

void SourceRecord::attach(Preprocessor &PP) {
  PP.addPPCallbacks(std::make_unique<SourceRecorder>(PP, *this));
}

} // namespace transver
