//===- Unknown.cpp - Bodies for functions that nobody knows ---------------===//

#include "Unknown.h"
#include "Compat.h"
#include "product/Match.h"
#include "shared/Beyond.h"
#include "support/Inputs.h"
#include "support/Library.h"
#include "support/OfWorld.h"
#include "support/Types.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

constexpr char InputPrefix[] = "__VERIFIER_nondet_";

/// Whether F gives an input under a name that not every engine knows, as
/// `__VERIFIER_nondet_u32` or `nondet_int`, but of a type that has one which all
/// know, an address, or a structure.
bool isInputByAnotherName(const FunctionDecl &F) {
  StringRef Name = F.getName();
  const bool IsShort = !Name.consume_front(InputPrefix);
  if ((IsShort && !Name.consume_front("nondet_")) || F.getNumParams() ||
      F.hasBody())
    return false;
  if (F.getReturnType()->isPointerType() || F.getReturnType()->isRecordType())
    return true;
  StringRef Usual = inputName(F.getReturnType());
  return !Usual.empty() && (IsShort || Usual != Name);
}

/// How the definition of F begins, under the name Name.
std::string heading(const FunctionDecl &F, const std::string &Name,
                    QualType Result) {
  const ASTContext &Context = F.getASTContext();
  std::string Head = Name + "(";
  for (unsigned I = 0; I < F.getNumParams(); ++I)
    Head += (I ? ", " : "") + declare(F.getParamDecl(I)->getType(),
                                      "p" + std::to_string(I), Context);
  if (F.isVariadic())
    Head += ", ...";
  Head += F.hasPrototype() && !F.getNumParams() ? "void)" : ")";
  PrintingPolicy Policy = Context.getPrintingPolicy();
  Policy.Bool = false;
  Result.getAsStringInternal(Head, Policy);
  return Head;
}

/// Whether somebody who wants To may be given From: they point to the same, or one of
/// them to anything.
bool isGoodFor(QualType To, QualType From, const ASTContext &Context) {
  if (!To->isPointerType() || !From->isPointerType() ||
      From->isFunctionPointerType())
    return false;
  return To->isVoidPointerType() || From->isVoidPointerType() ||
         Context.hasSameUnqualifiedType(To->getPointeeType(),
                                        From->getPointeeType());
}

/// Writes the body of a function from its type. What it is given is followed for
/// MostDepth pointers. What it gives is made for Reach pointers, and has any bytes from
/// there on: who follows those is not proved.
class Body {
public:
  Body(const FunctionDecl &F, const PointerUses &Uses, unsigned Reach,
       bool HasBounds)
      : F(F), Context(F.getASTContext()), Uses(Uses), Reach(Reach),
        HasBounds(HasBounds), IsTold(isToldByUser(F.getName())),
        IsGuess(!IsTold && !isInputByAnotherName(F)),
        Wanted(IsGuess && sizeArgument() < 0 ? Uses.wantedOf(F) : QualType()) {}

  static constexpr unsigned MostReach = 3;
  /// Whether write() wanted more objects than engines can take.
  bool isTooLarge() const { return Objects > MostObjects; }
  /// Whether the body returns `void *` for the `int` of a function that is not declared.
  bool isRetyped() const { return !Wanted.isNull() && isOnlyUsed(F); }

  std::string write() {
    std::string Text;
    const External Effect = externalOf(F);
    const int Freed = freedArgument(F);
    const bool Changes = !IsTold || (Effect == External::Stateful && Freed < 0);
    const QualType Result = isRetyped() ? Context.VoidPtrTy : F.getReturnType();
    std::string Given;
    for (unsigned I = 0; Changes && I < F.getNumParams(); ++I) {
      const QualType T = F.getParamDecl(I)->getType();
      // That it was given something shall be seen. (A result is seen anyway.)
      if (T->isPointerType() && !Result->isPointerType())
        Given = " " + any() + ";";
      else if (T->isPointerType() && !T->getPointeeType().isConstQualified())
        Given += " if (" + parameter(I) + ") " + any() + ";";
      if (isHandedOut(I))
        continue;
      if (T->isFunctionPointerType())
        callBack(T, parameter(I), Text);
      else if (T->isPointerType() || T->isRecordType())
        see(T.withConst(), parameter(I), 0, Text, Uses.Extent.objectAt(F, I));
    }
    if (Changes && Uses.Extent.hasFurther(F))
      Text += beyond(BeyondPrefix +
                     "pointers_for_which_an_unknown_function_has_no_parameter");
    std::string New;
    for (unsigned I = 0; I < F.getNumParams(); ++I)
      if (isHandedOut(I))
        handOut(F.getParamDecl(I)->getType(), parameter(I), New);
    if (!New.empty())
      Text += " const _Bool fails = " + any() + ";" + New;
    Text = Given + Text;
    if (unsigned(Freed) < F.getNumParams()) {
      declareOnce("extern void __world_release(void *);\n");
      Text += " __world_release((void *)" + parameter(Freed) + ");";
    }
    if ((Effect == External::Allocates || Effect == External::Resizes) &&
        Result->isPointerType()) {
      Text += " " + declare(Result, "result", Context) + ";";
      allocate(Result, "result",
               Effect == External::Resizes ? "__world_resize((void *)p0, "
                                           : "malloc(",
               Text);
      Text += " return result;";
    } else if (!New.empty() && Result->isIntegerType()) {
      // Most say by 0 that there is something to free; nobody has to after an error.
      Text += " " + declare(Result.getUnqualifiedType(), "result", Context) +
              " = 0; if (fails) {";
      number(Result.getUnqualifiedType(), "result", Text);
      Text += " } return result;";
    } else if (!Result->isVoidType()) {
      giveResult(Result.getUnqualifiedType(), Text);
    }
    if (Fails)
      return "";
    const std::string Name = F.getNameAsString(),
                      Own = marker(Name + (IsGuess ? Guessed
                                           : IsTold && !isInputByAnotherName(F)
                                               ? GuessedAsTold
                                               : ""));
    if (IsGuess && GivesPointers)
      Text = "\n" + marker("+" + Name) + "(void)0;\n" + Own + Text;
    return Own + Declarations + heading(F, Name, Result) + " {\n " + Text +
           "\n}\n";
  }

private:
  static constexpr unsigned MostDepth = 2, MostElements = 64, MostObjects = 32;

  static std::string marker(const std::string &File) {
    return "# 1 \"" + (WorldPrefix + File) + "\" 3\n";
  }
  /// Who returns any memory, and is told a size, allocates. Which argument that is; -1: none.
  int sizeArgument() const {
    for (unsigned I = 0;
         F.getReturnType()->isVoidPointerType() && I < F.getNumParams(); ++I)
      if (Context.hasSameUnqualifiedType(F.getParamDecl(I)->getType(),
                                         Context.getSizeType()))
        return I;
    return -1;
  }

  /// Whether a new block is put where parameter I points to.
  bool isHandedOut(unsigned I) const {
    return I < 4 &&
           has(F, static_cast<Trait>(unsigned(Trait::AllocatesAt1) + I)) &&
           F.getParamDecl(I)->getType()->isPointerType() &&
           F.getParamDecl(I)->getType()->getPointeeType()->isPointerType();
  }
  static std::string parameter(unsigned I) { return "p" + std::to_string(I); }

  void declareOnce(const std::string &Line) {
    if (Declarations.find(Line) == std::string::npos)
      Declarations += Line;
  }
  std::string ask(const std::string &Name, const std::string &Type) {
    declareOnce("extern " + Type + " " + InputPrefix + Name + "(void);\n");
    return InputPrefix + Name + "()";
  }
  /// A choice.
  std::string any() { return ask("bool", "_Bool"); }
  /// A call of a function of the world (utils/world/memory.c) that returns memory.
  std::string memory(const std::string &Name, const std::string &Size) {
    declareOnce("extern void *" + Name + "(" +
                typeName(Context.getSizeType(), Context) + ");\n");
    return Name + "(" + Size + ")";
  }
  std::string cast(QualType T, const std::string &Value) const {
    return "(" + declare(T.getUnqualifiedType(), "", Context) + ")" + Value;
  }

  /// Gives all bytes of LValue any value.
  std::string bytesOf(const std::string &LValue) {
    declareOnce("extern void __VERIFIER_nondet_memory(void *, " +
                typeName(Context.getSizeType(), Context) + ");\n");
    return " __VERIFIER_nondet_memory((void *)&" + LValue + ", sizeof " +
           LValue + ");";
  }

  /// Appends what gives the number LValue, of type T, any value.
  void number(QualType T, const std::string &LValue, std::string &Text) {
    if (const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl()))
      T = Enum->getIntegerType();
    StringRef Name = T.isNull() ? StringRef() : inputName(T);
    Text += Name.empty() ? bytesOf(LValue)
                         : " " + LValue + " = " +
                               ask(Name.str(),
                                   typeName(T.getUnqualifiedType(), Context)) +
                               ";";
  }

  /// Calls Each for the parts of LValue, of type T, which is no number or pointer; also
  /// with whether the program may read them.
  template <typename Function>
  void forParts(QualType T, const std::string &LValue, Function Each) {
    if (const ConstantArrayType *Array = Context.getAsConstantArrayType(T)) {
      const uint64_t Size = Array->getSize().getLimitedValue();
      Fails |= Size > MostElements;
      for (uint64_t I = 0; I < Size && I < MostElements; ++I)
        Each(Array->getElementType(), LValue + "[" + std::to_string(I) + "]",
             true);
    } else if (const RecordDecl *Record = T->getAsRecordDecl()) {
      for (const FieldDecl *Field : Record->fields()) {
        const QualType Part = Field->getType().withCVRQualifiers(
            Field->getType().getCVRQualifiers() | T.getCVRQualifiers());
        if (Field->getIdentifier())
          Each(Part, LValue + "." + Field->getNameAsString(),
               Uses.mayRead(*Field));
        else if (Field->isAnonymousStructOrUnion())
          forParts(Part, LValue, Each);
      }
    }
  }

  /// F may do more here than the body does: that is a bound (shared/Beyond.h). With an input
  /// that no tester can exhaust, so that no runs are all runs either.
  std::string beyond(const llvm::Twine &Name, const std::string &Pointer = "") {
    if (!MayBeLinked)
      return "";
    const std::string Input = " (void)" + ask("int", "int") + ";";
    if (!HasBounds)
      return Input;
    declareOnce(("extern void " + Name +
                 (Pointer.empty() ? "(void)" : "(void *)") +
                 " __attribute__((weak));\n")
                    .str());
    return (Input + " " + Name + "(" + Pointer + ");").str();
  }

  /// F can see more at Pointer than one object of type To.
  std::string seeAround(QualType To, const std::string &Pointer) {
    const Surroundings::More Is = Uses.Extent.of(To);
    if (Is == Surroundings::More::Pointers)
      return beyond(
          BeyondPrefix +
          "pointers_that_lie_around_the_argument_of_an_unknown_function");
    return Is == Surroundings::More::Nothing || To.isConstQualified()
               ? ""
               : beyond(BeyondOneObject, "(void *)" + Pointer);
  }

  /// F can see the object LValue, of type T: it may change all of it that is not
  /// constant, and what it leads to. Whole: the type of that, if it is known.
  void see(QualType T, const std::string &LValue, unsigned Depth,
           std::string &Text, QualType Whole = {}) {
    if (T->isIncompleteType())
      return;
    if (T->isPointerType()) {
      const QualType To = T->getPointeeType();
      if (To->isFunctionType()) {
        if (const std::string Call =
                beyond(BeyondPrefix +
                       "calls_of_what_an_unknown_function_finds_in_memory");
            !Call.empty())
          Text += " if (" + LValue + ") {" + Call + " }";
        return;
      }
      std::string Inner;
      if (!To.isConstQualified() && !IsTold) {
        declareOnce("extern void __world_keeps(const void *);\n");
        Text += " __world_keeps(" + LValue + ");";
      }
      if (!Whole.isNull() && Whole != To) {
        see(Whole, "(*" + cast(Context.getPointerType(Whole), LValue) + ")",
            Depth + 1, Inner);
      } else if (Depth <= MostDepth) {
        see(To, "(*" + LValue + ")", Depth + 1, Inner);
        Inner += !Whole.isNull() ? "" : seeAround(To, LValue);
      } else if (!To.isConstQualified() || To->isRecordType()) {
        Inner =
            beyond(BeyondPrefix + "more_than_three_pointers_from_an_argument");
      }
      if (!Inner.empty())
        Text += " if (" + LValue + " && " + any() + ") {" + Inner + " }";
      if (Depth && Depth <= MostDepth && !T.isConstQualified()) {
        Text += " if (" + any() + ") {";
        make(T, LValue, Depth, Text);
        Text += " }";
      }
      return;
    }
    const bool IsNumber = T->isArithmeticType() || T->isEnumeralType();
    if (const clang::ArrayType *Array = Context.getAsArrayType(T);
        Array && Context.getBaseElementType(T)->isArithmeticType()) {
      if (!Context.getBaseElementType(T).isConstQualified() &&
          !T.isConstQualified())
        Text += bytesOf(LValue);
    } else if (!IsNumber && !T->isRecordType() && !T->isArrayType()) {
      // An atomic object, a vector.
      Text += T.isConstQualified() ? "" : bytesOf(LValue);
      if (T->isAtomicType() &&
          !T.getAtomicUnqualifiedType()->isArithmeticType())
        Text += beyond(BeyondPrefix +
                       "what_an_unknown_function_finds_in_an_atomic_object");
    } else if (!IsNumber) {
      forParts(T, LValue,
               [&](QualType Part, const std::string &Name, bool IsRead) {
                 const bool Was = MayBeLinked;
                 MayBeLinked &= IsRead;
                 see(Part, Name, Depth, Text);
                 MayBeLinked = Was;
               });
    } else if (!T.isConstQualified()) {
      number(T, LValue, Text);
    }
  }

  /// Gives LValue, of type T, which has no value yet, any one.
  void fill(QualType T, const std::string &LValue, unsigned Depth,
            std::string &Text) {
    T = T.getUnqualifiedType();
    if (T->isPointerType()) {
      Text += " " + LValue + " = 0; if (" + any() + ") {";
      make(T, LValue, Depth, Text);
      Text += " }";
    } else if (Context.getBaseElementType(T)->isArithmeticType() &&
               T->isArrayType()) {
      Text += bytesOf(LValue);
    } else if (T->isArithmeticType() || T->isEnumeralType()) {
      number(T, LValue, Text);
    } else {
      forParts(T, LValue,
               [&](QualType Part, const std::string &Name, bool IsRead) {
                 if (Part.isConstQualified())
                   Fails = true;
                 if (Part->isPointerType() && !IsRead)
                   Text += " " + Name + " = 0;";
                 else
                   fill(Part, Name, Depth, Text);
               });
    }
  }

  /// Lets the pointer LValue, of type T, lead to something new, or nowhere.
  void make(QualType T, const std::string &LValue, unsigned Depth,
            std::string &Text) {
    const QualType To = T->getPointeeType().getUnqualifiedType();
    if (To->isFunctionType() || ++Objects > MostObjects) {
      Text += bytesOf(LValue);
      return;
    }
    GivesPointers = true;
    if (To->isIncompleteType() && !To->isVoidType()) {
      // Who has a pointer to what nobody can look into has a name for it.
      Text += " { static char names[256]; " + LValue + " = " +
              cast(T, "&names[" + ask("uchar", "unsigned char") + "]") + "; }";
      return;
    }
    if (To->isVoidType() || To->isArithmeticType()) {
      Text += " " + LValue + " = " +
              cast(T, memory("__world_object",
                             To->isVoidType() ? "1" : "sizeof *" + LValue)) +
              ";";
      return;
    }
    Text += " " + LValue + " = " +
            cast(T, memory("__world_block", "sizeof *" + LValue)) + "; if (" +
            LValue + ") {";
    const std::string Object =
        "(*" + cast(Context.getPointerType(To), LValue) + ")";
    if (Depth >= Reach)
      Text += bytesOf(Object);
    else
      fill(To,
           T->getPointeeType().isConstQualified() ? Object
                                                  : "(*" + LValue + ")",
           Depth + 1, Text);
    Text += " }";
  }

  /// The argument that tells how many bytes are wanted; else those of what T points
  /// to.
  std::string sizeFor(QualType T, const std::string &LValue) const {
    if (has(F, Trait::SizedBy1) || has(F, Trait::SizedBy2))
      return parameter(has(F, Trait::SizedBy2));
    std::string Size;
    for (unsigned I = 0; I < F.getNumParams(); ++I)
      if (Context.hasSameUnqualifiedType(F.getParamDecl(I)->getType(),
                                         Context.getSizeType()))
        Size += (Size.empty() ? "" : " * ") + parameter(I);
    return !Size.empty()                             ? Size
           : T->getPointeeType()->isIncompleteType() ? "1"
                                                     : "sizeof *" + LValue;
  }

  /// Lets LValue, of type T, lead to a new block of any content, or to none; Call: the
  /// beginning of the call that makes it.
  void allocate(QualType T, const std::string &LValue, StringRef Call,
                std::string &Text) {
    const std::string Type = typeName(Context.getSizeType(), Context),
                      Size = sizeFor(T, LValue);
    const StringRef Name = Call.take_until([](char C) { return C == '('; });
    const bool IsNew = Call.size() == Name.size() + 1;
    declareOnce(
        ("extern void *" + Name + (IsNew ? "(" : "(void *, ") + Type + ");\n")
            .str());
    Text += " " + LValue + " = " + cast(T, Call.str() + Size + ")") + ";";
    if (!IsNew)
      return;
    const QualType To = T->getPointeeType().getUnqualifiedType();
    Text += " if (" + LValue + ") {";
    if (To->isRecordType() && !To->isIncompleteType()) {
      // Its pointers lead somewhere.
      fill(To, "(*" + cast(Context.getPointerType(To), LValue) + ")", 1, Text);
    } else {
      declareOnce("extern void __VERIFIER_nondet_memory(void *, " + Type +
                  ");\n");
      Text +=
          " __VERIFIER_nondet_memory((void *)" + LValue + ", " + Size + ");";
    }
    Text += " }";
  }

  /// The parameter Name, of type T, points to where a new block is put.
  void handOut(QualType T, const std::string &Name, std::string &Text) {
    Text += " if (" + Name + ") {";
    allocate(T->getPointeeType(), "(*" + Name + ")", "malloc(", Text);
    declareOnce("extern void __world_keeps(const void *);\n");
    Text += " if (fails) __world_keeps(*" + Name + "); }";
  }

  /// Appends the choice of one of F's arguments for LValue, of type T.
  void chooseArgument(QualType T, const std::string &LValue,
                      std::string &Text) {
    for (unsigned I = 0; I < F.getNumParams(); ++I)
      if (isGoodFor(T, F.getParamDecl(I)->getType(), Context))
        Text += " if (" + any() + ") " + LValue + " = " +
                cast(T, parameter(I)) + ";";
  }

  /// F may call the function that Callee, of type T, leads to, any number of times.
  void callBack(QualType T, const std::string &Callee, std::string &Text) {
    const auto *Type = T->getPointeeType()->getAs<FunctionProtoType>();
    if (!Type) {
      Fails = true;
      return;
    }
    std::string Call, List;
    for (unsigned I = 0; I < Type->getNumParams(); ++I) {
      const QualType Each = Type->getParamType(I).getUnqualifiedType();
      const std::string Name = "a" + std::to_string(I);
      Call += " " + declare(Each, Name, Context) + ";";
      if (Each->isPointerType()) {
        make(Each, Name, MostDepth, Call);
        chooseArgument(Each, Name, Call);
      } else {
        fill(Each, Name, MostDepth, Call);
      }
      List += (I ? ", " : "") + Name;
    }
    Call = " (" + Callee + " && " + any() + ") {" + Call + " " + Callee + "(" +
           List + "); }";
    Text +=
        " if" + Call + (Uses.Extent.handsOnEffects(F) ? " while" + Call : "");
  }

  /// Appends the return of any result.
  void giveResult(QualType T, std::string &Text) {
    if (T->isPointerType() && isInputByAnotherName(F)) {
      Text += " return " + cast(T, ask("ulong", "unsigned long")) + ";";
      return;
    }
    Fails |= T->isFunctionPointerType();
    const QualType Made = Wanted.isNull() ? T : Wanted;
    Text += " " + declare(Made, "result", Context) + ";";
    if (!T->isPointerType()) {
      fill(T, "result", 0, Text);
      Text += " return result;";
      return;
    }
    declareOnce(
        "extern void __world_makes(void), __world_hands(const void *);\n");
    Text += " __world_makes();";
    fill(Made, "result", 0, Text);
    if (const int Size = sizeArgument(); Size >= 0) {
      declareOnce("extern void __VERIFIER_nondet_memory(void *, " +
                  typeName(Context.getSizeType(), Context) + ");\n");
      Text += " if (result) { result = " +
              memory("__world_block", parameter(Size)) +
              "; if (result) __VERIFIER_nondet_memory((void *)result, " +
              parameter(Size) +
              "); }"
              " __world_hands((void *)result);";
    } else {
      Text += " void *const made = (void *)result;";
      chooseArgument(Made, "result", Text);
      Text += " __world_hands(result == made ? made : (void *)0);";
    }
    Text += " return " + cast(T, "result") + ";";
  }

  const FunctionDecl &F;
  const ASTContext &Context;
  const PointerUses &Uses;
  const unsigned Reach;
  const bool HasBounds;
  const bool IsTold;  ///< the user says what it does
  const bool IsGuess; ///< nobody does
  const QualType
      Wanted; ///< what its result is made as, if not as its type says
  bool GivesPointers = false;
  bool MayBeLinked =
      true; ///< the program may have made the way to where see() is
  std::string Declarations;
  unsigned Objects = 0;
  bool Fails = false; ///< it would have to change more than it can
};

} // namespace

bool isAssumed(const FunctionDecl &F) {
  if (isInputByAnotherName(F))
    return true;
  const bool IsTold = F.getIdentifier() && isToldByUser(F.getName());
  if ((!isUnknown(F) && !IsTold) || F.hasBody() || F.getBuiltinID() ||
      F.isNoReturn() || compat::startsWith(F.getName(), "__") ||
      F.getName() == "reach_error")
    return false;
  for (Trait T : {Trait::StartsOthers, Trait::ReturnsAnywhere,
                  Trait::EndsProgram, Trait::Aborts, Trait::RunsExitHandlers,
                  Trait::RegistersExitHandler, Trait::StartsThreads})
    if (has(F, T))
      return false;
  // What a header of the system declares does more than this.
  return IsTold || !F.getASTContext().getSourceManager().isInSystemHeader(
                       F.getLocation());
}

void addAssumedBody(const FunctionDecl &F, const PointerUses &Uses,
                    bool HasBounds, std::string &Before, std::string &Behind) {
  for (unsigned Reach = Body::MostReach;; --Reach) {
    Body Attempt(F, Uses, Reach, HasBounds);
    const std::string Text = Attempt.write();
    if (Attempt.isTooLarge() && Reach > 1)
      continue;
    // The types that it makes are the program's.
    if (Attempt.isRetyped() && !Text.empty())
      Before += StringRef(Text).split('\n').first.str() + "\nvoid *" +
                F.getNameAsString() + "();\n";
    (isOnlyUsed(F) && !Attempt.isRetyped() ? Before : Behind) += Text;
    return;
  }
}

std::string wordBody(const FunctionDecl &F) {
  const std::string Name = nameInWorld(F);
  const FunctionDecl &Last = *F.getMostRecentDecl();
  const QualType Result = Last.getReturnType();
  std::string Head;
  if (isOnlyUsed(F))
    Head = "void " + Name + "(_Bool p0, ...)";
  else if (Last.getNumParams())
    Head = heading(Last, Name, Result);
  else
    Head = declare(Result, Name + "(int p0)", F.getASTContext());
  std::string Text =
      has(F, Trait::Asserts)
          ? "extern void __assert_fail(const char *, const char *, unsigned "
            "int, const char *) __attribute__((noreturn));\n" +
                Head +
                " {\n  if (!p0)\n    __assert_fail(\"its argument\", "
                "\"\", 0, \"" +
                F.getNameAsString() + "\");\n"
          : "extern void __VERIFIER_assume(int);\n" + Head +
                " {\n  __VERIFIER_assume(!!p0);\n";
  if (!isOnlyUsed(F) && !Result->isVoidType())
    Text += "  return 0;\n";
  return "# 1 \"" + (WorldPrefix + F.getNameAsString()) + "\" 3\n" + Text +
         "}\n";
}

bool isOnlyUsed(const FunctionDecl &F) {
  return F.getFirstDecl()->isImplicit();
}

} // namespace transver
