//===- ExternalStubs.cpp - Bodies for functions that nobody knows ---------===//

#include "harness/ExternalStubs.h"
#include "Compat.h"
#include "product/Match.h"
#include "shared/ModelLimits.h"
#include "support/Inputs.h"
#include "support/Library.h"
#include "support/ModelSource.h"
#include "clang/AST/ASTContext.h"
#include "llvm/Support/SaveAndRestore.h"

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

std::string parameter(unsigned I) { return "p" + std::to_string(I); }

/// How the definition of F begins, under the name Name.
Code heading(const FunctionDecl &F, StringRef Name, QualType Result) {
  const ASTContext &Context = F.getASTContext();
  Codes Parameters;
  for (unsigned I = 0; I < F.getNumParams(); ++I)
    Parameters.push_back(
        declare(F.getParamDecl(I)->getType(), parameter(I), Context));
  Parameters.push_back(F.isVariadic()                        ? "..."
                       : F.hasPrototype() && F.param_empty() ? "void"
                                                             : "");
  std::string Head = c::call(Name, Parameters).str();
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

Code converted(QualType T, const Code &Value, const ASTContext &Context) {
  return c::cast(declare(T.getUnqualifiedType(), "", Context), Value);
}
/// The object of type T that Pointer, of whatever type, leads to.
Code objectAs(QualType T, const Code &Pointer, const ASTContext &Context) {
  return c::quote("(*$0)",
                  converted(Context.getPointerType(T), Pointer, Context));
}

/// Writes what gives objects any value of their types. What pointers lead to is made for
/// Reach of them, and has any bytes from there on: who follows those is not proved.
class ValueMaker {
public:
  ValueMaker(const ASTContext &Context, const PointerUses &Uses, unsigned Reach)
      : Before(Context), Context(Context), Uses(Uses), Reach(Reach) {}

  static constexpr unsigned MaxReach = 3;
  /// Whether more objects were wanted than engines can take.
  bool isTooLarge() const { return Objects > MaxObjects; }

  /// Gives all bytes of LValue any value.
  Code bytesOf(const Code &LValue) {
    return Before.anyBytes(c::quote("&$0", LValue),
                           c::quote("sizeof $0", LValue));
  }

  /// Gives the number LValue, of type T, any value.
  Code number(QualType T, const Code &LValue) {
    if (const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl()))
      T = Enum->getIntegerType();
    StringRef Name = T.isNull() ? StringRef() : inputName(T);
    return Name.empty()
               ? bytesOf(LValue)
               : c::assign(LValue,
                           Before.input(Name, typeName(T.getUnqualifiedType(),
                                                       Context)));
  }

  /// What Each makes of the parts of LValue, of type T, which is no number or pointer. It
  /// is told whether the program may read them.
  Code forParts(QualType T, const Code &LValue,
                llvm::function_ref<Code(QualType, const Code &, bool)> Each) {
    Codes Steps;
    if (const ConstantArrayType *Array = Context.getAsConstantArrayType(T)) {
      const uint64_t Size = Array->getSize().getLimitedValue();
      Fails |= Size > MaxElements;
      for (uint64_t I = 0; I < Size && I < MaxElements; ++I)
        Steps.push_back(
            Each(Array->getElementType(), c::quote("$0[$1]", LValue, I), true));
    } else if (const RecordDecl *Record = T->getAsRecordDecl()) {
      for (const FieldDecl *Field : Record->fields()) {
        const QualType Part = Field->getType().withCVRQualifiers(
            Field->getType().getCVRQualifiers() | T.getCVRQualifiers());
        if (Field->getIdentifier())
          Steps.push_back(Each(Part,
                               c::quote("$0.$1", LValue, Field->getName()),
                               Uses.mayRead(*Field)));
        else if (Field->isAnonymousStructOrUnion())
          Steps.push_back(forParts(Part, LValue, Each));
      }
    }
    return c::sequence(Steps);
  }

  /// Gives LValue, of type T, which has no value yet, any one.
  Code fill(QualType T, const Code &LValue, unsigned Depth) {
    T = T.getUnqualifiedType();
    if (T->isPointerType())
      return c::sequence({c::assign(LValue, 0), mayMake(T, LValue, Depth)});
    if (Context.getBaseElementType(T)->isArithmeticType() && T->isArrayType())
      return bytesOf(LValue);
    if (T->isArithmeticType() || T->isEnumeralType())
      return number(T, LValue);
    return forParts(
        T, LValue, [&](QualType Part, const Code &Name, bool IsRead) {
          Fails |= Part.isConstQualified();
          return Part->isPointerType() && !IsRead ? c::assign(Name, 0)
                                                  : fill(Part, Name, Depth);
        });
  }

  /// Lets the pointer LValue, of type T, lead to something new, or nowhere.
  Code make(QualType T, const Code &LValue, unsigned Depth) {
    const QualType To = T->getPointeeType().getUnqualifiedType();
    if (To->isFunctionType() || ++Objects > MaxObjects)
      return bytesOf(LValue);
    GivesPointers = true;
    const auto Set = [&](const Code &Value) {
      return c::assign(LValue, converted(T, Value, Context));
    };
    // Who has a pointer to what nobody can look into has a name for it.
    if (To->isIncompleteType() && !To->isVoidType())
      return c::statements(
          "{ static char names[256]; $0; }",
          Set(c::quote("&names[$0]", Before.input("uchar", "unsigned char"))));
    // (The functions of the world are in utils/models/memory.c.)
    const Code Size = To->isVoidType() ? "1" : c::quote("sizeof *$0", LValue);
    if (To->isVoidType() || To->isArithmeticType())
      return Set(Before.memory("__world_object", Size));
    const Code Block = Set(Before.memory("__world_block", Size)),
               Object = objectAs(To, LValue, Context);
    return c::sequence(
        {Block,
         c::ifThen(LValue, Depth >= Reach
                               ? bytesOf(Object)
                               : fill(To,
                                      T->getPointeeType().isConstQualified()
                                          ? Object
                                          : c::quote("(*$0)", LValue),
                                      Depth + 1))});
  }
  /// The same, or nothing.
  Code mayMake(QualType T, const Code &LValue, unsigned Depth) {
    const Code Choice = Before.choice();
    return c::ifThen(Choice, make(T, LValue, Depth));
  }

  ModelDeclarations Before;
  bool GivesPointers = false;
  bool Fails = false; ///< it would have to change more than it can

private:
  static constexpr unsigned MaxElements = 64, MaxObjects = 32;
  const ASTContext &Context;
  const PointerUses &Uses;
  const unsigned Reach;
  unsigned Objects = 0;
};

/// Writes what a function may do to all that it can see, for MaxDepth pointers from its
/// arguments.
class Changer {
public:
  /// IsTold: the user says what the function does.
  Changer(const ASTContext &Context, const PointerUses &Uses, ValueMaker &Any,
          bool HasBounds, bool IsTold)
      : Context(Context), Uses(Uses), Any(Any), HasBounds(HasBounds),
        IsTold(IsTold) {}

  static constexpr unsigned MaxDepth = 2;

  /// It may do more here than the body does: that is a bound (shared/ModelLimits.h). With an
  /// input that no tester can exhaust, so that no runs are all runs either.
  Code beyond(const llvm::Twine &Bound, const Code &Pointer = {}) {
    if (!MayBeLinked)
      return {};
    const Code Input = c::cast("void", Any.Before.input("int", "int")),
               Name = Bound.str();
    if (!HasBounds)
      return Input;
    Any.Before.add(c::statements("extern void $0($1) __attribute__((weak));",
                                 Name, Pointer.empty() ? "void" : "void *"));
    return c::sequence({Input, c::call(Name, Pointer)});
  }

  /// The world shall know that it may keep Pointer.
  Code keep(const Code &Pointer) {
    Any.Before.add("extern void __world_keeps(const void *);");
    return c::call("__world_keeps", Pointer);
  }

  /// It can see the object LValue, of type T: it may change all of it that is not
  /// constant, and what it leads to. Whole: the type of that, if it is known.
  Code see(QualType T, const Code &LValue, unsigned Depth,
           QualType Whole = {}) {
    if (T->isIncompleteType())
      return {};
    if (T->isPointerType())
      return follow(T, LValue, Depth, Whole);
    const bool IsConstant = T.isConstQualified();
    if (const QualType Element = Context.getBaseElementType(T);
        T->isArrayType() && Element->isArithmeticType())
      return IsConstant || Element.isConstQualified() ? Code()
                                                      : Any.bytesOf(LValue);
    if (T->isArithmeticType() || T->isEnumeralType())
      return IsConstant ? Code() : Any.number(T, LValue);
    if (T->isRecordType() || T->isArrayType())
      return Any.forParts(T, LValue,
                          [&](QualType Part, const Code &Name, bool IsRead) {
                            const llvm::SaveAndRestore<bool> Was(
                                MayBeLinked, MayBeLinked && IsRead);
                            return see(Part, Name, Depth);
                          });
    // An atomic object, a vector.
    Codes Steps = {IsConstant ? Code() : Any.bytesOf(LValue)};
    if (T->isAtomicType() && !T.getAtomicUnqualifiedType()->isArithmeticType())
      Steps.push_back(beyond(
          ModelLimitPrefix + "what_an_unknown_function_finds_in_an_atomic_object"));
    return c::sequence(Steps);
  }

private:
  /// It can see more at Pointer than one object of type To.
  Code seeAround(QualType To, const Code &Pointer) {
    const Surroundings::More Is = Uses.Extent.of(To);
    if (Is == Surroundings::More::Pointers)
      return beyond(
          ModelLimitPrefix +
          "pointers_that_lie_around_the_argument_of_an_unknown_function");
    return Is == Surroundings::More::Nothing || To.isConstQualified()
               ? Code()
               : beyond(HavocObjectLimit, c::cast("void *", Pointer));
  }

  /// see(), of a pointer.
  Code follow(QualType T, const Code &LValue, unsigned Depth, QualType Whole) {
    const QualType To = T->getPointeeType();
    if (To->isFunctionType()) {
      const Code Call = beyond(
          ModelLimitPrefix + "calls_of_what_an_unknown_function_finds_in_memory");
      return Call.empty() ? Code() : c::ifThen(LValue, Call);
    }
    Codes Steps;
    if (!To.isConstQualified() && !IsTold)
      Steps.push_back(keep(LValue));
    Code Inner;
    if (!Whole.isNull() && Whole != To)
      Inner = see(Whole, objectAs(Whole, LValue, Context), Depth + 1);
    else if (Depth <= MaxDepth)
      Inner = c::sequence({see(To, c::quote("(*$0)", LValue), Depth + 1),
                           Whole.isNull() ? seeAround(To, LValue) : Code()});
    else if (!To.isConstQualified() || To->isRecordType())
      Inner =
          beyond(ModelLimitPrefix + "more_than_three_pointers_from_an_argument");
    if (!Inner.empty())
      Steps.push_back(
          c::ifThen(c::quote("$0 && $1", LValue, Any.Before.choice()), Inner));
    if (Depth && Depth <= MaxDepth && !T.isConstQualified())
      Steps.push_back(Any.mayMake(T, LValue, Depth));
    return c::sequence(Steps);
  }

  const ASTContext &Context;
  const PointerUses &Uses;
  ValueMaker &Any;
  const bool HasBounds, IsTold;
  bool MayBeLinked =
      true; ///< the program may have made the way to where see() is
};

/// Writes the body of a function from its type, and from what the user tells of it.
class Body {
public:
  Body(const FunctionDecl &F, const PointerUses &Uses, ValueMaker &Any,
       bool HasBounds)
      : F(F), Context(F.getASTContext()), Uses(Uses), Any(Any),
        IsTold(isToldByUser(F.getName())),
        IsGuess(!IsTold && !isInputByAnotherName(F)),
        Wanted(IsGuess && sizeArgument() < 0 ? Uses.wantedOf(F) : QualType()),
        Change(Context, Uses, Any, HasBounds, IsTold) {}

  /// Whether the body returns `void *` for the `int` of a function that is not declared.
  bool isRetyped() const { return !Wanted.isNull() && isOnlyUsed(F); }
  /// Says whose body follows, and how much of it is guessed.
  Code marker() const {
    return modelLineMarker(F.getName() + (IsGuess ? StubSuffix
                                      : IsTold && !isInputByAnotherName(F)
                                          ? DeclaredStubSuffix
                                          : ""));
  }

  /// Nothing if it cannot be written.
  Code write() {
    const External Effect = externalOf(F);
    const int Freed = freedArgument(F);
    const QualType Result = isRetyped() ? Context.VoidPtrTy : F.getReturnType();
    Codes Steps, New;
    if (!IsTold || (Effect == External::Stateful && Freed < 0))
      Steps.push_back(changeArguments(Result));
    for (unsigned I = 0; I < F.getNumParams(); ++I)
      if (isHandedOut(I))
        New.push_back(handOut(F.getParamDecl(I)->getType(), parameter(I)));
    if (!New.empty())
      Steps.append({c::assign("const _Bool fails", Any.Before.choice()),
                    c::sequence(New)});
    if (unsigned(Freed) < F.getNumParams()) {
      Any.Before.add("extern void __world_release(void *);");
      Steps.push_back(
          c::quote("__world_release((void *)$0)", parameter(Freed)));
    }
    const QualType Plain = Result.getUnqualifiedType();
    if ((Effect == External::Allocates || Effect == External::Resizes) &&
        Result->isPointerType())
      Steps.append({declare(Result, "result", Context),
                    allocate(Result, "result", Effect == External::Resizes),
                    "return result"});
    else if (!New.empty() && Result->isIntegerType())
      // Most say by 0 that there is something to free; nobody has to after an error.
      Steps.push_back(c::statements("$0 = 0; if (fails) { $1; } return result;",
                                    declare(Plain, "result", Context),
                                    Any.number(Plain, "result")));
    else if (!Result->isVoidType())
      Steps.push_back(giveResult(Plain));
    if (Any.Fails)
      return {};
    const Code Guesses =
        IsGuess && Any.GivesPointers
            ? c::statements("\n$0(void)0;\n$1", modelLineMarker("+" + F.getName()),
                            marker())
            : Code();
    return c::statements("$0$1$2 {\n $3 $4\n}\n", marker(), Any.Before.text(),
                         heading(F, F.getName(), Result), Guesses,
                         c::statement(c::sequence(Steps)));
  }

private:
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

  Code changeArguments(QualType Result) {
    Codes Given, Steps;
    for (unsigned I = 0; I < F.getNumParams(); ++I) {
      const QualType T = F.getParamDecl(I)->getType();
      // That it was given something shall be seen. (A result is seen anyway.)
      if (T->isPointerType() && !Result->isPointerType())
        Given = {Any.Before.choice()};
      else if (T->isPointerType() && !T->getPointeeType().isConstQualified())
        Given.push_back(
            c::statements("if ($0) $1;", parameter(I), Any.Before.choice()));
      if (isHandedOut(I))
        continue;
      if (T->isFunctionPointerType())
        Steps.push_back(callBack(T, parameter(I)));
      else if (T->isPointerType() || T->isRecordType())
        Steps.push_back(Change.see(T.withConst(), parameter(I), 0,
                                   Uses.Extent.objectAt(F, I)));
    }
    if (Uses.Extent.hasFurther(F))
      Steps.push_back(Change.beyond(
          ModelLimitPrefix +
          "pointers_for_which_an_unknown_function_has_no_parameter"));
    return c::sequence({c::sequence(Given), c::sequence(Steps)});
  }

  /// The argument that tells how many bytes are wanted; else those of what T points
  /// to.
  Code sizeFor(QualType T, const Code &LValue) const {
    if (has(F, Trait::SizedBy1) || has(F, Trait::SizedBy2))
      return parameter(has(F, Trait::SizedBy2));
    Codes Factors;
    for (unsigned I = 0; I < F.getNumParams(); ++I)
      if (Context.hasSameUnqualifiedType(F.getParamDecl(I)->getType(),
                                         Context.getSizeType()))
        Factors.push_back(parameter(I));
    return !Factors.empty() ? c::list(Factors, " * ")
           : T->getPointeeType()->isIncompleteType()
               ? "1"
               : c::quote("sizeof *$0", LValue);
  }

  /// Lets LValue, of type T, lead to a new block of any content, or to none. Resizes: to
  /// what becomes of the first argument.
  Code allocate(QualType T, const Code &LValue, bool Resizes = false) {
    const Code Size = sizeFor(T, LValue);
    if (Resizes) {
      Any.Before.add(c::statements("extern void *__world_resize(void *, $0);",
                                   Any.Before.Size));
      return c::assign(
          LValue, converted(T, c::quote("__world_resize((void *)p0, $0)", Size),
                            Context));
    }
    const Code Block = converted(T, Any.Before.memory("malloc", Size), Context);
    const QualType To = T->getPointeeType().getUnqualifiedType();
    // The pointers of a structure lead somewhere.
    return c::sequence(
        {c::assign(LValue, Block),
         c::ifThen(LValue, To->isRecordType() && !To->isIncompleteType()
                               ? Any.fill(To, objectAs(To, LValue, Context), 1)
                               : Any.Before.anyBytes(LValue, Size))});
  }

  /// The parameter Name, of type T, points to where a new block is put.
  Code handOut(QualType T, const Code &Name) {
    return c::ifThen(
        Name,
        c::sequence({allocate(T->getPointeeType(), c::quote("(*$0)", Name)),
                     c::statements("if (fails) $0;",
                                   Change.keep(c::quote("*$0", Name)))}));
  }

  /// The choice of one of F's arguments for LValue, of type T.
  Code chooseArgument(QualType T, const Code &LValue) {
    Codes Steps;
    for (unsigned I = 0; I < F.getNumParams(); ++I)
      if (isGoodFor(T, F.getParamDecl(I)->getType(), Context))
        Steps.push_back(c::statements("if ($0) $1 = $2;", Any.Before.choice(),
                                      LValue,
                                      converted(T, parameter(I), Context)));
    return c::sequence(Steps);
  }

  /// F may call the function that Callee, of type T, leads to, any number of times.
  Code callBack(QualType T, const Code &Callee) {
    const auto *Type = T->getPointeeType()->getAs<FunctionProtoType>();
    Any.Fails |= !Type;
    if (!Type)
      return {};
    Codes Steps, Arguments;
    for (unsigned I = 0; I < Type->getNumParams(); ++I) {
      const QualType Each = Type->getParamType(I).getUnqualifiedType();
      const std::string Name = "a" + std::to_string(I);
      Steps.push_back(declare(Each, Name, Context));
      if (Each->isPointerType())
        Steps.append({Any.make(Each, Name, Changer::MaxDepth),
                      chooseArgument(Each, Name)});
      else
        Steps.push_back(Any.fill(Each, Name, Changer::MaxDepth));
      Arguments.push_back(Name);
    }
    Steps.push_back(c::call(Callee, Arguments));
    return c::statements(
        Uses.Extent.handsOnEffects(F) ? "if ($0 && $1) $2 while ($0 && $1) $2"
                                      : "if ($0 && $1) $2",
        Callee, Any.Before.choice(), c::braces(c::sequence(Steps)));
  }

  /// The return of any result.
  Code giveResult(QualType T) {
    if (T->isPointerType() && isInputByAnotherName(F))
      return c::quote("return $0", converted(T, Any.Before.count(), Context));
    Any.Fails |= T->isFunctionPointerType();
    const QualType Made = Wanted.isNull() ? T : Wanted;
    const Code Declaration = declare(Made, "result", Context);
    if (!T->isPointerType())
      return c::sequence(
          {Declaration, Any.fill(T, "result", 0), "return result"});
    Any.Before.add(
        "extern void __world_makes(void), __world_hands(const void *);");
    Codes Steps = {Declaration, "__world_makes()", Any.fill(Made, "result", 0)};
    if (const int Size = sizeArgument(); Size >= 0) {
      const Code Bytes = Any.Before.anyBytes("result", parameter(Size));
      Steps.push_back(c::statements(
          "if (result) { result = $0; if (result) $1; } __world_hands((void "
          "*)result);",
          Any.Before.memory("__world_block", parameter(Size)), Bytes));
    } else {
      Steps.append({"void *const made = (void *)result",
                    chooseArgument(Made, "result"),
                    "__world_hands(result == made ? made : (void *)0)"});
    }
    Steps.push_back(c::quote("return $0", converted(T, "result", Context)));
    return c::sequence(Steps);
  }

  const FunctionDecl &F;
  const ASTContext &Context;
  const PointerUses &Uses;
  ValueMaker &Any;
  const bool IsTold;  ///< the user says what it does
  const bool IsGuess; ///< nobody does
  /// What its result is made as, if not as its type says.
  const QualType Wanted;
  Changer Change;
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
  for (unsigned Reach = ValueMaker::MaxReach;; --Reach) {
    ValueMaker Any(F.getASTContext(), Uses, Reach);
    Body Attempt(F, Uses, Any, HasBounds);
    const Code Text = Attempt.write();
    if (Any.isTooLarge() && Reach > 1)
      continue;
    // The types that it makes are the program's.
    if (Attempt.isRetyped() && !Text.empty())
      Before +=
          c::statements("$0void *$1();\n", Attempt.marker(), F.getName()).str();
    (isOnlyUsed(F) && !Attempt.isRetyped() ? Before : Behind) += Text.str();
    return;
  }
}

std::string wordBody(const FunctionDecl &F) {
  const std::string Name = nameInModel(F);
  const FunctionDecl &Last = *F.getMostRecentDecl();
  const QualType Result = Last.getReturnType();
  const Code Head = isOnlyUsed(F) ? c::quote("void $0(_Bool p0, ...)", Name)
                    : Last.getNumParams()
                        ? heading(Last, Name, Result)
                        : declare(Result, c::call(Name, Code("int p0")).str(),
                                  F.getASTContext());
  const char *Form =
      has(F, Trait::Asserts)
          ? "$0extern void __assert_fail(const char *, const char *, unsigned "
            "int, const char *) __attribute__((noreturn));\n"
            "$1 {\n  if (!p0)\n    __assert_fail(\"its argument\", \"\", 0, "
            "\"$3\");\n$2}\n"
          : "$0extern void __VERIFIER_assume(int);\n"
            "$1 {\n  __VERIFIER_assume(!!p0);\n$2}\n";
  return c::statements(Form, modelLineMarker(F.getName()), Head,
                       isOnlyUsed(F) || Result->isVoidType() ? ""
                                                             : "  return 0;\n",
                       F.getName())
      .str();
}

bool isOnlyUsed(const FunctionDecl &F) {
  return F.getFirstDecl()->isImplicit();
}

} // namespace transver
