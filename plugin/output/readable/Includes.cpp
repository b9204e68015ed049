//===- Includes.cpp - The directives of the readable output ---------------===//
// SPDX-License-Identifier: Apache-2.0
//
// The output is one file, often in another directory than the input. A header
// with changes is therefore copied into it, together with the headers that lead
// to it, and other includes get a path that works from the new place.
//
//===----------------------------------------------------------------------===//

#include "output/readable/Changes.h"
#include "support/Compat.h"
#include "clang/Lex/PreprocessorOptions.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace clang;

namespace transver {

namespace {

/// Returns a directive that includes \p File from \p Directory.
std::string includeFrom(StringRef Directory, StringRef File) {
  namespace path = llvm::sys::path;
  // The file itself may be a link, whose includes are relative to the link.
  SmallString<128> From, To(File);
  (void)llvm::sys::fs::make_absolute(To);
  (void)llvm::sys::fs::real_path(path::parent_path(To).str(), To);
  (void)llvm::sys::fs::real_path(Directory, From);
  path::append(To, path::filename(File));
  std::string Up;
  for (StringRef Common = From; path::has_parent_path(Common);
       Common = path::parent_path(Common), Up += "../")
    if (StringRef Rest = To;
        Rest.consume_front(Common) && Rest.consume_front("/"))
      return ("#include \"" + Up + Rest + "\"").str();
  return ("#include \"" + To + "\"").str();
}

class DirectiveChanger {
public:
  DirectiveChanger(const CompilerInstance &CI, const SourceRecord &Record,
                   StringRef Directory, SourceChanges &Changes)
      : CI(CI), PP(CI.getPreprocessor()), SM(CI.getSourceManager()),
        Record(Record), Directory(Directory), Changes(Changes) {}

  void run() {
    findCopiedFiles();
    std::list<SourceChange> &Main = Changes.ByFile[SM.getMainFileID()];
    const bool HasPrologue = !Main.empty() &&
                             Main.front().K == SourceChange::Kind::Lines &&
                             Main.front().New.Begin == 0;
    const auto AfterPrologue = std::next(Main.begin(), HasPrologue);
    std::string Top = commandLineMacros();
    for (const auto &[Old, New] : Changes.Renamings)
      Top += ("#define " + Old + " " + New + "\n").str();
    for (const SourceLocation Hash : Record.HeaderPragmas)
      replaceDirective(Hash);
    for (const SourceRecord::CompilerTest &Test : Record.CompilerTests)
      if (Copied.count(SM.getFileID(Test.Keyword)))
        pinCondition(Test);
    for (const SourceRecord::Inclusion &Each : Record.Inclusions)
      if (const FileID Includer = SM.getFileID(Each.Name);
          Includer == PP.getPredefinesFileID())
        Main.insert(
            AfterPrologue,
            {forcedInclusion(Each),
             {SourceChange::Kind::Text, Changes.Top, Changes.Top, {}, "\n"}});
      else if (Copied.count(Includer))
        changeInclusion(Each);
    Main.push_front(
        {SourceChange::Kind::Text, Changes.Top, Changes.Top, {}, Top});
    for (auto &File : Changes.ByFile)
      File.second.sort([](const SourceChange &A, const SourceChange &B) {
        return A.Begin < B.Begin;
      });
  }

private:
  SourceChange forcedInclusion(const SourceRecord::Inclusion &Each) const {
    const bool IsCopied = Copied.count(Each.Entered);
    return {IsCopied ? SourceChange::Kind::Header : SourceChange::Kind::Text,
            Changes.Top,
            Changes.Top,
            {},
            IsCopied ? "" : includeFrom(Directory, Each.File.getName()),
            Each.Entered};
  }

  void copyWithIncluders(FileID File) {
    while (File.isValid() && Copied.insert(File).second)
      File = SM.getFileID(SM.getExpansionLoc(SM.getIncludeLoc(File)));
  }

  /// Returns true if a `#pragma once` has skipped \p Each, but will not do so
  /// in the output.
  bool wouldBeRepeated(const SourceRecord::Inclusion &Each) const {
    return Each.Entered.isInvalid() &&
           CopiedOnce.count(&Each.File.getFileEntry());
  }

  void findCopiedFiles() {
    Copied.insert(SM.getMainFileID());
    for (const auto &[File, Own] : Changes.ByFile)
      if (llvm::any_of(Own, [](const SourceChange &C) {
            return C.K != SourceChange::Kind::LineNumber &&
                   C.K != SourceChange::Kind::Comment;
          }))
        copyWithIncluders(File);
    for (size_t Count = 0;
         std::exchange(Count, Copied.size()) != Copied.size();) {
      for (const SourceLocation Hash : Record.HeaderPragmas)
        if (const FileID File = SM.getFileID(Hash); Copied.count(File))
          CopiedOnce.insert(SM.getFileEntryForID(File));
      for (const SourceRecord::Inclusion &Each : Record.Inclusions)
        if (wouldBeRepeated(Each))
          copyWithIncluders(SM.getFileID(Each.Name));
    }
  }

  /// Omits the macros that the unit does not use.
  std::string commandLineMacros() const {
    std::string Text;
    for (const auto &[Flag, IsUndef] : CI.getPreprocessorOpts().Macros) {
      const auto [Head, Body] = StringRef(Flag).split('=');
      bool IsUsed = false;
      for (const MacroDirective *D = PP.getLocalMacroDirectiveHistory(
               PP.getIdentifierInfo(Head.split('(').first));
           D; D = D->getPrevious())
        IsUsed |= D->getMacroInfo() && (IsUndef || D->getMacroInfo()->isUsed());
      if (IsUsed)
        Text += IsUndef ? "#undef " + Flag + "\n"
                        : ("#define " + Head + " " +
                           (Head == Flag ? "1" : Body.split('\n').first) + "\n")
                              .str();
    }
    return Text;
  }

  SourceChange &replaceDirective(SourceLocation Hash) {
    const auto [File, Begin] = SM.getDecomposedLoc(Hash);
    return Changes.ByFile[File].emplace_back(
        SourceChange{SourceChange::Kind::Text, Begin,
                     Begin + unsigned(directiveAt(Hash, PP).size())});
  }

  /// Returns true if `#include "Name"` in the output finds \p File.
  bool isFoundAs(StringRef Name, StringRef File) const {
    // A header beside the source needs no -I flag, and the user may not know of
    // one that the build system has added.
    SmallString<128> Beside(llvm::sys::path::parent_path(
        SM.getFilename(SM.getLocForStartOfFile(SM.getMainFileID()))));
    llvm::sys::path::append(Beside, Name);
    if (llvm::sys::path::is_relative(Name) &&
        llvm::sys::fs::equivalent(Beside, File))
      return llvm::sys::fs::equivalent(Directory + "/" + Name, File);
    SmallVector<StringRef> Directories = {Directory};
    for (const HeaderSearchOptions::Entry &Entry :
         CI.getHeaderSearchOpts().UserEntries)
      Directories.push_back(Entry.Path);
    for (const StringRef Each : Directories)
      if (llvm::sys::fs::exists(Each + "/" + Name))
        return llvm::sys::fs::equivalent(Each + "/" + Name, File);
    return llvm::sys::path::is_absolute(Name);
  }

  /// Returns the start of the directive that contains \p Loc, or an invalid location.
  SourceLocation findHash(SourceLocation Loc) const {
    const auto [File, Offset] = SM.getDecomposedLoc(Loc);
    const size_t Begin = SM.getBufferData(File).find_last_of("#%", Offset);
    return Begin == StringRef::npos ? SourceLocation()
                                    : SM.getComposedLoc(File, Begin);
  }

  void pinCondition(const SourceRecord::CompilerTest &Test) {
    if (const SourceLocation Hash = findHash(Test.Keyword); Hash.isValid())
      replaceDirective(Hash).Text =
          std::string(Test.IsElif ? "#elif " : "#if ") +
          (Test.IsTaken ? "1" : "0") + " /* as with Clang */";
  }

  void changeInclusion(const SourceRecord::Inclusion &Each) {
    const SourceLocation Hash = findHash(Each.Name);
    if (Hash.isInvalid())
      return;
    const StringRef Text = directiveAt(Hash, PP), Path = Each.File.getName();
    if (Copied.count(Each.Entered)) {
      SourceChange &Change = replaceDirective(Hash);
      Change.K = SourceChange::Kind::Header;
      Change.Header = Each.Entered;
    } else if (wouldBeRepeated(Each)) {
      replaceDirective(Hash);
    } else if (Text.contains("include_next") ||
               (Text.back() != '>' &&
                !isFoundAs(Text.back() == '"'
                               ? Text.drop_back().rsplit('"').second
                               : llvm::sys::path::filename(Path),
                           Path))) {
      replaceDirective(Hash).Text = includeFrom(Directory, Path);
    }
  }

  const CompilerInstance &CI;
  const Preprocessor &PP;
  const SourceManager &SM;
  const SourceRecord &Record;
  const StringRef Directory;
  SourceChanges &Changes;
  std::set<FileID> Copied;
  llvm::DenseSet<const FileEntry *> CopiedOnce;
};

} // namespace

void changeDirectives(const CompilerInstance &CI, const SourceRecord &Record,
                      StringRef Directory, SourceChanges &Changes) {
  DirectiveChanger(CI, Record, Directory, Changes).run();
}

} // namespace transver
