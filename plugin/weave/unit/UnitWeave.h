//===- UnitWeave.h - What all parts of the weave share ----------*- C++ -*-===//
//
// The weave has four jobs, and a folder for each: whether a site needs code at all
// (decide), where it may stand (place), what is written there (write), and what must
// be kept up to date for it (upkeep), with the C that comes along (runtime). This
// folder has what they all use: the unit and its edits, names that are free, the
// definitions at file scope, and the words of whoever reads the text.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_UNITWEAVE_H
#define TRANSVER_WEAVE_UNIT_UNITWEAVE_H

#include "Options.h"
#include "output/Report.h"
#include "product/Product.h"
#include "source/Edits.h"
#include "source/Ranges.h"
#include "support/Fits.h"
#include "support/Types.h"
#include "weave/unit/Ghosts.h"
#include "weave/unit/Helpers.h"
#include "weave/unit/UsedCaptures.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include <vector>

namespace transver {

class AssignedFlags;
class Blocks;
class ElementSets;
class Shadows;

/// What a verifier is asked to reach.
constexpr const char *ReachError = "reach_error";
/// What answers NONDET() in the native profile: a monitor's schedule, and not
/// the program's input.
constexpr const char *ChooseFunction = "__transver_choose";

/// How woven code tells its reader of a violation, asks it to choose, and ends
/// a path; and which of these it has done, so that they are declared.
class Reader {
public:
  explicit Reader(Profile Prof) : IsRun(Prof == Profile::Native) {}

  /// Where, a string, is for a program that is run only.
  Code error(const Code &Where) const;
  Code choice() const;
  Code stop() const;
  /// Call ends paths, instead of an assumption.
  void stopBy(const Code &Call) { Stop = Call; }

  /// What, a set of c::Use, is in the text.
  void need(unsigned What) { Needed |= What; }
  bool needs(c::Use What) const { return Needed & What; }

private:
  bool IsRun;
  Code Stop;
  unsigned Needed = 0;
};

/// The goals of a unit, which are numbered from 1.
struct Goals {
  unsigned Count = 0;
  llvm::BitVector Defined; ///< those whose functions are
};

/// How the end of the program is seen.
struct ProgramEnd {
  Code MainDepth;          ///< the ghost that counts main's activations
  bool CountsMain = false; ///< it is needed
  /// The functions of the library with which the end is registered.
  std::vector<std::string> Registers;
};

/// What all functions of a unit share.
struct UnitWeave {
  clang::ASTContext &Context;
  const TokenBuffer &Tokens;
  EditSet &Edits;
  const Options &Opts;
  const std::vector<const Automaton *> &Automata;
  std::vector<std::string> Names; ///< by automaton, as the user knows it
  std::vector<Ghosts> GhostsOf;   ///< by automaton
  class Names &Fresh;
  Helpers &Shared;
  Ranges &RangeOf;
  ReportBuilder &Report;
  /// An unsigned integer type that holds any address.
  const Code AddressType = typeName(Context.getUIntPtrType(), Context);
  Reader Says{Opts.Prof};
  bool Failed = false; ///< an error was reported
  // What is kept up to date (weave/upkeep); null if no automaton asks for it.
  Shadows *Shadow = nullptr;
  Blocks *BlockSets = nullptr;
  ElementSets *Elements = nullptr;
  AssignedFlags *Flags = nullptr;
  const KnownValues *Known = nullptr; ///< of variables, if they are followed
  const llvm::DenseSet<const clang::Stmt *> *Ending = nullptr; ///< with Known
  Goals AllGoals = {};
  ProgramEnd End = {};
  llvm::DenseMap<const Transition *, UsedCaptures> Captures{};

  /// Whether the text is compiled and run.
  bool isNative() const { return Opts.Prof == Profile::Native; }

  /// Whether the reader of the text knows of each pointer whether it leads to
  /// valid memory: then nothing of that has to be kept.
  bool knowsValid() const {
    return Opts.AsksValid || tableRow(Opts.Prof).Says.Valid != nullptr;
  }

  /// capturesOf, which is asked for each site.
  const UsedCaptures &capturesOf(const Transition &T) {
    auto [Known, IsNew] = Captures.try_emplace(&T);
    if (IsNew)
      Known->second = transver::capturesOf(T);
    return Known->second;
  }

  /// getArith under the options of this run.
  bool arithOf(const clang::Expr *E, Arith &A) const {
    A.ShiftIsValue = Opts.ShiftIsValue;
    return getArith(E, Context, A);
  }

  /// The report's entry for a site of F: where it is and what it says.
  ReportBuilder::Operation describe(const Site &S, const clang::FunctionDecl &F,
                                    const char *Outcome) const;
};

/// The first token of the external declaration that contains token At.
TokenIndex externalStart(const TokenBuffer &Tokens, TokenIndex At);

/// The declaration of Name with the type of a value, as a line of a block; a
/// tagless structure gets a tag. Empty if the type cannot be written.
std::string declareValue(clang::QualType Type, llvm::StringRef Name,
                         UnitWeave &Unit);

/// `static RESULT STEM(const CHAR *s)`, which counts the characters at s and adds Extra.
Code lengthFunction(UnitWeave &Unit, llvm::StringRef Stem,
                    const Code &Character, const Code &Extra = {});

} // namespace transver

#endif
