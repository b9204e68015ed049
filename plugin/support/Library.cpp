//===- Library.cpp - What functions outside the unit do -------------------===//

#include "support/Library.h"
#include "Compat.h"
#include "automaton/DiagnosticSink.h"
#include "automaton/Embedded.h"
#include "shared/ModelLimits.h"
#include "support/Inputs.h"
#include "support/ModelCode.h"
#include "support/Visitor.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"
#include <optional>

using namespace clang;

namespace transver {
namespace {

struct Table {
  llvm::StringMap<External> EffectOf;
  /// The words for them, by their numbers. Behind the plugin's own come those that
  /// only automata ask for: a line of the first text makes one.
  std::vector<StringRef> Traits{std::begin(TraitWords), std::end(TraitWords)};
  llvm::StringMap<llvm::SmallVector<Trait, 4>> TraitsOf;
  std::vector<std::string> ByEffect[std::size(EffectWords)];
  std::vector<std::vector<std::string>> ByTrait{Traits.size()};
  std::vector<std::string> ProgramEnds; ///< empty until they are asked for
  llvm::StringSet<> OfUser;             ///< that more than the first text names

  Table() {
    add(EmbeddedLibrary, /*IsFirst=*/true);
    OfUser.clear();
  }

  void setEffect(StringRef Name, External E) {
    auto [Found, New] = EffectOf.try_emplace(Name, E);
    if (!New && Found->second == E)
      return;
    if (!New)
      llvm::erase_if(ByEffect[unsigned(Found->second)],
                     [&](const std::string &N) { return N == Name; });
    Found->second = E;
    ByEffect[unsigned(E)].push_back(Name.str());
  }

  LibraryError add(StringRef Text, bool IsFirst = false) {
    std::optional<External> Effect;
    std::optional<Trait> Which;
    ProgramEnds.clear();
    size_t Next = 0;
    for (size_t Begin = 0; Begin < Text.size(); Begin = Next) {
      Next = std::min(Text.find('\n', Begin), Text.size() - 1) + 1;
      StringRef Line = Text.slice(Begin, Next).split('#').first.rtrim();
      auto Error = [&](StringRef Word, std::string Message) {
        unsigned At = Word.data() - Text.data();
        return LibraryError{At, At + unsigned(Word.size()), std::move(Message)};
      };
      if (Line.empty())
        continue;
      StringRef Names = Line;
      if (!isspace(static_cast<unsigned char>(Line[0]))) {
        size_t Colon = Line.find(':');
        StringRef Word = Line.take_front(Colon).rtrim();
        if (Colon == StringRef::npos)
          return Error(Word, "expected 'CLASS: NAME...'");
        Names = Line.drop_front(Colon + 1);
        Effect.reset();
        Which.reset();
        std::vector<StringRef> Known;
        for (StringRef Name : EffectWords) {
          if (Name == Word)
            Effect = External(Known.size());
          Known.push_back(Name);
        }
        if (IsFirst && !Effect && !llvm::is_contained(Traits, Word)) {
          Traits.push_back(Word);
          ByTrait.emplace_back();
        }
        llvm::append_range(Known, Traits);
        if (auto Found = llvm::find(Traits, Word); Found != Traits.end())
          Which = Trait(Found - Traits.begin());
        if (!Effect && !Which)
          return Error(Word, "unknown class '" + Word.str() + "'" +
                                 didYouMean(nearestWord(Word, Known)));
      }
      llvm::SmallVector<StringRef, 16> Words;
      llvm::SplitString(Names, Words, " \t,\r");
      for (StringRef Word : Words) {
        if (!llvm::all_of(Word, [](unsigned char C) {
              return isalnum(C) || C == '_' || C == '$';
            }))
          return Error(Word, "'" + Word.str() + "' is no name of a function");
        if (!Effect && !Which)
          return Error(Word, "expected 'CLASS: NAME...'");
        OfUser.insert(Word);
        if (Effect) {
          setEffect(Word, *Effect);
          continue;
        }
        if (auto &Its = TraitsOf[Word]; !llvm::is_contained(Its, *Which)) {
          Its.push_back(*Which);
          ByTrait[unsigned(*Which)].push_back(Word.str());
        }
      }
    }
    return {};
  }
};

Table &table() {
  static Table T;
  return T;
}

/// The name in the table: without what the headers or the compiler make of it,
/// as `__builtin___memcpy_chk` (_FORTIFY_SOURCE) and `__isoc99_scanf`, and what
/// the world (utils/models) calls the library's own.
StringRef withoutBuiltin(StringRef Name) {
  Name.consume_front("__builtin_");
  StringRef Plain = Name;
  if (compat::startsWith(Name, BeyondPrefix))
    return BeyondPrefix.drop_back();
  if (Plain.consume_front(ByFormat))
    return Plain.rtrim("0123456789").rtrim('_');
  if (Plain.consume_front("__world_real_") ||
      Plain.consume_front("__isoc99_") || Plain.consume_front("__isoc23_") ||
      (Plain.consume_front("__") && Plain.consume_back("_chk")))
    return Plain;
  // Each file of the world has its own helpers, by names with a number.
  if (StringRef Stem = Name.rtrim("0123456789");
      compat::startsWith(Name, "__world_") && Stem.consume_back("__"))
    return Stem;
  return Name;
}

llvm::ArrayRef<Trait> traitsOf(StringRef Name) {
  const auto Found = table().TraitsOf.find(withoutBuiltin(Name));
  if (Found == table().TraitsOf.end())
    return {};
  return Found->second;
}

} // namespace

LibraryError addLibrary(StringRef Text) { return table().add(Text); }

External externalOf(const FunctionDecl &F) {
  if (!F.getIdentifier())
    return External::Stateful;
  StringRef Name = F.getName();
  if (compat::startsWith(Name, "__VERIFIER_nondet")) {
    auto Said = table().EffectOf.find("__VERIFIER_nondet");
    return Said != table().EffectOf.end()    ? Said->second
           : F.getReturnType()->isVoidType() ? External::Stateful
                                             : External::Fresh;
  }
  auto Found = table().EffectOf.find(withoutBuiltin(Name));
  if (Found != table().EffectOf.end())
    return Found->second;
  return F.isNoReturn() ? External::Ends : External::Stateful;
}

llvm::ArrayRef<std::string> functionsOf(External E) {
  return table().ByEffect[unsigned(E)];
}

llvm::ArrayRef<std::string> functionsOf(Trait T) {
  return table().ByTrait[unsigned(T)];
}

bool has(StringRef Name, External E) {
  auto Found = table().EffectOf.find(withoutBuiltin(Name));
  return Found != table().EffectOf.end() && Found->second == E;
}

bool isKnown(StringRef Name) {
  return table().EffectOf.count(withoutBuiltin(Name));
}

bool isNamed(StringRef Name) {
  return isKnown(Name) || llvm::any_of(traitsOf(Name), [](Trait T) {
           return unsigned(T) < std::size(TraitWords);
         });
}

bool isToldByUser(StringRef Name) { return table().OfUser.count(Name); }

bool has(StringRef Name, Trait T) {
  return llvm::any_of(traitsOf(Name), [&](Trait Its) {
    return Its == T || (T == Trait::Forgets && Its == Trait::Computes);
  });
}

bool has(const FunctionDecl &F, Trait T) {
  if (T == Trait::ReturnsAnywhere && F.hasAttr<ReturnsTwiceAttr>())
    return true;
  // (The world's bodies for signals hide nothing, see link/Signals.h.)
  if (const FunctionDecl *Body = nullptr;
      T == Trait::StartsOthers && F.hasBody(Body) && isModelCode(*Body))
    return false;
  // (What these say of arguments is said by their places.)
  if ((T == Trait::AtMostThird || T == Trait::ReadsLine ||
       T == Trait::WritesText) &&
      F.getIdentifier() && compat::endsWith(F.getName(), "_chk") &&
      has(F.getName(), Trait::ShiftedIfChecked))
    return false;
  return F.getIdentifier() && has(F.getName(), T);
}

bool namesAny(ASTContext &Unit, Trait T) {
  struct Finder : Visitor {
    explicit Finder(Trait T) : T(T) {}
    bool TraverseFunctionDecl(FunctionDecl *F) override {
      return isModelCode(*F) || Visitor::TraverseFunctionDecl(F);
    }
    bool VisitDeclRefExpr(DeclRefExpr *E) override {
      const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
      IsFound |= F && !hasOwnBody(*F) && has(*F, T);
      return !IsFound;
    }
    const Trait T;
    bool IsFound = false;
  } Find(T);
  Find.TraverseDecl(Unit.getTranslationUnitDecl());
  return Find.IsFound;
}

bool isVerifiersWord(const FunctionDecl &F) {
  return !F.hasBody() && (has(F, Trait::Assumes) || has(F, Trait::Asserts));
}

llvm::ArrayRef<std::string> programEnds() {
  std::vector<std::string> &All = table().ProgramEnds;
  if (All.empty())
    for (Trait T : {Trait::EndsProgram, Trait::Aborts})
      llvm::append_range(All, table().ByTrait[unsigned(T)]);
  return All;
}

std::optional<Trait> traitNamed(StringRef Word) {
  const auto IsSame = [](char Told, char Here) {
    return Here == (Told == '-' ? '_' : llvm::toUpper(Told));
  };
  if (Word.contains('_') && Word[0] >= 'A' && Word[0] <= 'Z')
    for (const StringRef &Name : table().Traits)
      if (std::equal(Name.begin(), Name.end(), Word.begin(), Word.end(),
                     IsSame))
        return Trait(&Name - table().Traits.data());
  return std::nullopt;
}

int freedArgument(const FunctionDecl &F) {
  return has(F, Trait::Frees3)              ? 2
         : has(F, Trait::Frees2)            ? 1
         : externalOf(F) == External::Frees ? 0
                                            : -1;
}

} // namespace transver
