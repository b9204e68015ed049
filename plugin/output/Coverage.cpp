//===- Coverage.cpp - Source coverage of instrumented programs ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/Coverage.h"
#include "support/Compat.h"
#include "support/ast/Children.h"
#include "support/source/Printer.h"
#include "llvm/IR/Constants.h"
#include "llvm/IR/Module.h"
#include "llvm/Passes/PassBuilder.h"
#include "llvm/ProfileData/Coverage/CoverageMappingReader.h"
#include "llvm/ProfileData/Coverage/CoverageMappingWriter.h"
#include "llvm/Support/MD5.h"
#include "llvm/Support/Path.h"
#include <set>

using namespace clang;
namespace cov = llvm::coverage;

namespace transver {
namespace {

/// The original locations of the tokens of the program's functions.
struct Origins {
  /// A source position: the line and the column in bytes, both counted from 1.
  using Place = std::pair<unsigned, unsigned>;
  struct Token {
    Place Printed; ///< The position in the instrumented program.
    /// The range in the original file. For a token from a macro, this is the
    /// whole macro use.
    Place Begin, End;
    unsigned File; ///< index into Files
    /// True if this is the first, or last, token with this original location.
    bool IsFirst, IsLast;
  };
  std::vector<Token> Tokens; ///< In the order of the instrumented program.
  std::vector<std::string> Files;
};

using Region = cov::CounterMappingRegion;
using TokenOrigin = Origins::Token;

/// Returns the range in File that produced the token at Loc: the token itself,
/// a macro use or an `#include`. The range is invalid if there is none.
SourceRange getOriginRange(SourceLocation Loc, FileID File,
                           const ASTContext &Context) {
  const SourceManager &SM = Context.getSourceManager();
  while (Loc.isValid()) {
    const CharSourceRange Use = SM.getExpansionRange(Loc);
    if (SM.getFileID(Use.getBegin()) == File)
      return {Use.getBegin(), Lexer::getLocForEndOfToken(
                                  Use.getEnd(), 0, SM, Context.getLangOpts())};
    Loc = SM.getIncludeLoc(SM.getFileID(Use.getBegin()));
  }
  return {};
}

/// Returns the tokens printed in [Begin, End).
ArrayRef<TokenOrigin> printedIn(ArrayRef<TokenOrigin> All, Origins::Place Begin,
                                Origins::Place End) {
  const auto From = [&](Origins::Place At) {
    return llvm::partition_point(
        All, [&](const TokenOrigin &T) { return T.Printed < At; });
  };
  return {From(Begin), From(std::max(Begin, End))};
}

void place(Region &R, Origins::Place Begin, Origins::Place End) {
  std::tie(R.LineStart, R.ColumnStart) = Begin;
  std::tie(R.LineEnd, R.ColumnEnd) = End;
  // LLVM's coverage reader recognizes a gap region by the top bit of the end
  // column, but LLVM's writer does not set that bit.
  if (R.Kind == Region::GapRegion)
    R.ColumnEnd |= 1u << 31;
}

/// Moves R to the original range of the tokens Own. Returns false if they are
/// only part of a macro expansion.
bool placeAt(Region &R, ArrayRef<TokenOrigin> Own) {
  // Weaving may have reordered operands.
  Origins::Place Begin = {~0u, 0}, End;
  bool IsClosed = false;
  for (const TokenOrigin &T : Own) {
    Begin = T.IsFirst ? std::min(Begin, T.Begin) : Begin;
    End = std::max(End, T.End);
  }
  for (const TokenOrigin &T : Own)
    IsClosed |= T.IsLast && T.Begin >= Begin;
  place(R, Begin, End);
  return IsClosed;
}

/// Adds to \p Into a skipped coverage region for each run of source lines that
/// contains none of the function's tokens \p Own.
void skipEmptyLines(ArrayRef<TokenOrigin> Own, std::vector<Region> &Into) {
  std::set<std::pair<unsigned, unsigned>> Lines;
  for (const TokenOrigin &T : Own)
    Lines.emplace(T.Begin.first, T.End.first);
  unsigned Last = Lines.begin()->second;
  for (auto [Begin, End] : Lines) {
    if (Begin > Last + 1)
      Into.push_back(Region::makeSkipped(0, Last + 1, 1, Begin - 1, 2));
    Last = std::max(Last, End);
  }
}

/// Maps Woven, a function's coverage regions in the instrumented program, back
/// to the original source. Own are the function's tokens.
std::vector<Region> moved(ArrayRef<Region> Woven, ArrayRef<TokenOrigin> Own) {
  std::vector<Region> Kept;
  std::set<std::tuple<Origins::Place, Origins::Place, unsigned>> Taken;
  // Counts of identical regions would be summed, so keep only the first, which
  // is the outermost.
  const auto Keep = [&](const Region &R) {
    if (Taken.emplace(R.startLoc(), R.endLoc(), R.Kind).second)
      Kept.push_back(R);
  };
  /// Maps the start of each region to its position in the original source.
  std::map<Origins::Place, Origins::Place> Begins;
  for (Region R : Woven) {
    const Origins::Place Was = R.startLoc();
    if (R.Kind == Region::SkippedRegion || R.Kind == Region::GapRegion ||
        !placeAt(R, printedIn(Own, Was, R.endLoc())))
      continue;
    Begins.emplace(Was, R.startLoc());
    Keep(R);
  }
  // A gap region extends a region's count to the text before it (white space,
  // an `else`), or marks the body of a `switch` as entered only through its
  // labels.
  for (Region R : Woven) {
    const ArrayRef<TokenOrigin> Before = printedIn(Own, {}, R.startLoc());
    if (R.Kind != Region::GapRegion || Before.empty())
      continue;
    const auto Next = Begins.find(R.endLoc());
    const Origins::Place End = Next != Begins.end()
                                   ? Next->second
                                   : printedIn(Own, {}, R.endLoc()).back().End;
    if (Before.back().End >= End)
      continue;
    place(R, Before.back().End, End);
    Keep(R);
  }
  if (!Kept.empty())
    skipEmptyLines(Own, Kept);
  return Kept;
}

/// Replaces the struct variable V with one that consists of Members.
void replaceMembers(llvm::GlobalVariable &V,
                    ArrayRef<llvm::Constant *> Members) {
  llvm::Constant *Value = llvm::ConstantStruct::getAnon(
      Members, cast<llvm::StructType>(V.getValueType())->isPacked());
  auto *New = new llvm::GlobalVariable(*V.getParent(), Value->getType(), true,
                                       V.getLinkage(), Value, "", &V);
  New->copyAttributesFrom(&V);
  New->setComdat(V.getComdat());
  New->takeName(&V);
  V.replaceAllUsesWith(llvm::ConstantExpr::getPointerCast(New, V.getType()));
  V.eraseFromParent();
}

/// Rewrites the records of LLVM's "Code Coverage Mapping Format", version 6 on.
class MoveRegions : public llvm::PassInfoMixin<MoveRegions> {
public:
  explicit MoveRegions(std::shared_ptr<const Origins> From)
      : From(std::move(From)) {}
  static bool isRequired() { return true; }

  llvm::PreservedAnalyses run(llvm::Module &M, llvm::ModuleAnalysisManager &) {
    llvm::GlobalVariable *Unit =
        M.getNamedGlobal(llvm::getCoverageMappingVarName());
    if (!Unit)
      return llvm::PreservedAnalyses::all();
    const std::string Names = readNames(*Unit);
    const uint64_t NamesHash = llvm::MD5Hash(Names);
    for (llvm::GlobalVariable &V : llvm::make_early_inc_range(M.globals()))
      if (compat::startsWith(V.getName(), "__covrec_") &&
          !moveFunction(V, NamesHash)) {
        // The remaining use is in llvm.used, which allows duplicates.
        V.replaceAllUsesWith(
            llvm::ConstantExpr::getPointerCast(Unit, V.getType()));
        V.eraseFromParent();
      }
    llvm::Constant *Header = member(*Unit, 0);
    llvm::Constant *None = Header->getAggregateElement(0u);
    Header = llvm::ConstantStruct::getAnon(
        {None, llvm::ConstantInt::get(None->getType(), Names.size()), None,
         Header->getAggregateElement(3)});
    replaceMembers(*Unit, {Header, bytes(*Unit, Names)});
    return llvm::PreservedAnalyses::none();
  }

private:
  static llvm::Constant *member(llvm::GlobalVariable &V, unsigned I) {
    return V.getInitializer()->getAggregateElement(I);
  }
  static StringRef bytesOf(llvm::GlobalVariable &V, unsigned I) {
    return cast<llvm::ConstantDataArray>(member(V, I))->getAsString();
  }
  static llvm::Constant *bytes(llvm::GlobalVariable &V, StringRef Text) {
    return llvm::ConstantDataArray::getString(V.getContext(), Text, false);
  }

  /// Reads the file names of Unit, and returns the user's file names in the
  /// same encoding.
  std::string readNames(llvm::GlobalVariable &Unit) {
    llvm::cantFail(cov::RawCoverageFilenamesReader(bytesOf(Unit, 1), Woven)
                       .read(cov::CovMapVersion::CurrentVersion));
    // The first entry is the compilation directory.
    std::vector<std::string> Names = {Woven.front()};
    llvm::append_range(Names, From->Files);
    std::string Data;
    llvm::raw_string_ostream OS(Data);
    cov::CoverageFilenamesSectionWriter(Names).write(OS);
    return Data;
  }

  /// Remaps one function record. Returns false if it is not a user function.
  bool moveFunction(llvm::GlobalVariable &Record, uint64_t NamesHash) {
    enum { Name, Size, Hash, Names, Mapping };
    ArrayRef<std::string> OfUnit = Woven;
    std::vector<StringRef> Files;
    std::vector<cov::CounterExpression> Sums;
    std::vector<Region> Regions;
    llvm::cantFail(cov::RawCoverageMappingReader(bytesOf(Record, Mapping),
                                                 OfUnit, Files, Sums, Regions)
                       .read());
    const ArrayRef<TokenOrigin> Own = printedIn(
        From->Tokens, Regions.front().startLoc(), Regions.front().endLoc());
    Regions = moved(Regions, Own);
    if (Regions.empty())
      return false;
    std::string Data;
    llvm::raw_string_ostream OS(Data);
    cov::CoverageMappingWriter(Own.front().File + 1, Sums, Regions).write(OS);
    const auto Number = [&](unsigned I, uint64_t Value) {
      return llvm::ConstantInt::get(member(Record, I)->getType(), Value);
    };
    replaceMembers(Record, {member(Record, Name), Number(Size, Data.size()),
                            member(Record, Hash), Number(Names, NamesHash),
                            bytes(Record, Data)});
    return true;
  }

  std::shared_ptr<const Origins> From;
  std::vector<std::string> Woven; ///< the files that the records name
};

/// The original token locations, stored here until the pass pipeline is built.
/// This is a global because older versions of Clang accept only a plain
/// function as the pipeline callback.
std::shared_ptr<Origins> PendingOrigins;

} // namespace

void addCoveragePass(llvm::PassBuilder &Passes) {
  Passes.registerPipelineStartEPCallback(
      [](llvm::ModulePassManager &Manager, llvm::OptimizationLevel) {
        if (PendingOrigins)
          Manager.addPass(MoveRegions(std::exchange(PendingOrigins, nullptr)));
      });
}

void recordTokenOrigins(ASTContext &Context, const TokenBuffer &Tokens,
                        StringRef Text, ArrayRef<size_t> Offsets) {
  const SourceManager &SM = Context.getSourceManager();
  std::vector<size_t> Lines = {0};
  for (size_t At = 0; (At = Text.find('\n', At)) != StringRef::npos;)
    Lines.push_back(++At);
  const auto Written = [&](SourceLocation Loc) -> Origins::Place {
    return {SM.getSpellingLineNumber(Loc), SM.getSpellingColumnNumber(Loc)};
  };
  Origins Found;
  llvm::StringMap<unsigned> Numbers;
  for (const FunctionDecl *F : definedFunctions(Context)) {
    const TokenRange Body = Tokens.rangeOf(F->getBody()->getSourceRange());
    const SourceLocation Begin =
        SM.getExpansionLoc(F->getBody()->getBeginLoc());
    const auto [File, IsNew] =
        Numbers.try_emplace(SM.getFilename(Begin), Numbers.size());
    if (IsNew)
      Found.Files.push_back(File->getKey().str());
    const auto Of = [&](TokenIndex I) {
      return I >= Body.End ? SourceRange()
                           : getOriginRange(Tokens[I].getLocation(),
                                            SM.getFileID(Begin), Context);
    };
    SourceRange Here, Next = Of(Body.Begin);
    for (TokenIndex I = Body.Begin; I < Body.End; ++I) {
      const SourceRange Last =
          std::exchange(Here, std::exchange(Next, Of(I + 1)));
      if (Offsets[I] == NotPrinted || Here.isInvalid())
        continue;
      const auto NextLine = llvm::upper_bound(Lines, Offsets[I]);
      Found.Tokens.push_back(
          {{NextLine - Lines.begin(), Offsets[I] - NextLine[-1] + 1},
           Written(Here.getBegin()),
           Written(Here.getEnd()),
           File->second,
           Last.getBegin() != Here.getBegin(),
           Next.getBegin() != Here.getBegin()});
    }
  }
  llvm::sort(Found.Tokens, [](const TokenOrigin &A, const TokenOrigin &B) {
    return A.Printed < B.Printed;
  });
  PendingOrigins = std::make_shared<Origins>(std::move(Found));
}

void remapCoverageRegions(CompilerInstance &CI) {
  if (!PendingOrigins)
    return;
  for (std::string &File : PendingOrigins->Files) {
    SmallString<128> Path(File);
    llvm::sys::path::remove_dots(Path, /*remove_dot_dot=*/true);
    for (const auto &[Old, New] :
         llvm::reverse(CI.getCodeGenOpts().CoveragePrefixMap))
      if (llvm::sys::path::replace_path_prefix(Path, Old, New))
        break;
    File = Path.str().str();
  }
}

} // namespace transver
