//===- ExternalStubs.cpp - Stubs for undefined functions ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/entry/ExternalStubs.h"
#include "product/Match.h"
#include "shared/ModelLimits.h"
#include "support/Compat.h"
#include "support/Inputs.h"
#include "support/Library.h"
#include "support/ModelSource.h"
#include "clang/AST/ASTContext.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace clang;

namespace transver {
namespace {

constexpr char InputPrefix[] = "__VERIFIER_nondet_";

/// Whether \p F returns a nondeterministic input but has a name that not all
/// verification engines recognize, such as `__VERIFIER_nondet_u32` or
/// `nondet_int`. Its result must be a pointer, a struct, or of a type for which
/// a standard `__VERIFIER_nondet_*` function exists.
bool isNonstandardInput(const FunctionDecl &F) {
  StringRef Name = F.getName();
  const bool IsShort = !Name.consume_front(InputPrefix);
  if ((IsShort && !Name.consume_front("nondet_")) || F.getNumParams() ||
      F.hasBody())
    return false;
  // normalizeDialect() declares these with their conventional types.
  const StringRef Conventional[] = {
#define NONDET(NAME, TYPE) NAME,
#include "shared/Nondet.def"
  };
  if (!IsShort && F.getMostRecentDecl()->isImplicit() &&
      llvm::is_contained(Conventional, Name))
    return false;
  if (F.getReturnType()->isPointerType() || F.getReturnType()->isRecordType())
    return true;
  StringRef Usual = inputName(F.getReturnType());
  return !Usual.empty() && (IsShort || Usual != Name);
}

std::string parameter(unsigned I) { return "p" + std::to_string(I); }

/// Returns the signature for a definition of \p F with the given name and
/// result type.
Code signature(const FunctionDecl &F, StringRef Name, QualType Result) {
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

/// Whether a pointer of type \p From can be passed as type \p To: both types
/// have the same pointee type, or one of them is `void *`.
bool isCompatiblePointer(QualType To, QualType From,
                         const ASTContext &Context) {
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
/// Returns the lvalue `*(T *)Pointer`.
Code objectAs(QualType T, const Code &Pointer, const ASTContext &Context) {
  return c::quote("(*$0)",
                  converted(Context.getPointerType(T), Pointer, Context));
}

/// Generates C code that creates arbitrary values. Pointers in such a value
/// point to new objects, up to a chain of Reach pointers. Pointers beyond that
/// depth are filled with arbitrary bytes, so dereferencing them cannot be
/// proved safe.
class ValueMaker {
public:
  ValueMaker(const ASTContext &Context, const PointerUses &Uses, unsigned Reach)
      : Before(Context), Context(Context), Uses(Uses), Reach(Reach) {}

  static constexpr unsigned MaxReach = 3;
  /// Whether the generated code allocates more objects than the verification
  /// engines can handle.
  bool isTooLarge() const { return Objects > MaxObjects; }
  /// Whether the generated code is incomplete because it grew too long.
  bool isTruncated() const { return Parts > MaxParts; }

  /// Havocs the bytes of \p LValue.
  Code bytesOf(const Code &LValue) {
    return Before.anyBytes(c::quote("&$0", LValue),
                           c::quote("sizeof $0", LValue));
  }

  /// Havocs \p LValue, which has the arithmetic or enum type \p T.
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

  /// Calls \p Each for every element or member of the aggregate \p LValue of
  /// type \p T, and concatenates the resulting code. \p Each receives the type
  /// of the part, its lvalue, and whether the program may read it.
  Code forParts(QualType T, const Code &LValue,
                llvm::function_ref<Code(QualType, const Code &, bool)> Each) {
    if (isTruncated())
      return {};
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
    Parts += Steps.size();
    return c::sequence(Steps);
  }

  /// Initializes the uninitialized \p LValue with an arbitrary value of type
  /// \p T.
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

  /// Sets the pointer \p LValue of type \p T to a new object or to null.
  Code make(QualType T, const Code &LValue, unsigned Depth) {
    const QualType To = T->getPointeeType().getUnqualifiedType();
    if (To->isFunctionType() || ++Objects > MaxObjects)
      return bytesOf(LValue);
    CreatesPointers = true;
    const auto Set = [&](const Code &Value) {
      return c::assign(LValue, converted(T, Value, Context));
    };
    // The program cannot dereference a pointer to an incomplete type, so an
    // arbitrary address within a static array suffices.
    if (To->isIncompleteType() && !To->isVoidType())
      return c::statements(
          "{ static char names[256]; $0; }",
          Set(c::quote("&names[$0]", Before.input("uchar", "unsigned char"))));
    // These helpers are defined in utils/models/memory.c.
    const Code Size = To->isVoidType() ? "1" : c::quote("sizeof *$0", LValue);
    if (To->isVoidType() || To->isArithmeticType())
      return Set(Before.memory("__model_object", Size));
    const Code Block = Set(Before.memory("__model_block", Size)),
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
  /// Returns code that nondeterministically either runs the code from make() or
  /// leaves the pointer \p LValue unchanged.
  Code mayMake(QualType T, const Code &LValue, unsigned Depth) {
    const Code Choice = Before.choice();
    return c::ifThen(Choice, make(T, LValue, Depth));
  }

  ModelDeclarations Before;
  bool CreatesPointers = false;
  /// True if a value of an unsupported type was requested, in which case no
  /// stub can be generated.
  bool Fails = false;

private:
  static constexpr unsigned MaxElements = 64, MaxObjects = 32, MaxParts = 1500;
  const ASTContext &Context;
  const PointerUses &Uses;
  const unsigned Reach;
  unsigned Objects = 0, Parts = 0;
};

/// Generates code that havocs the memory reachable from a function's arguments,
/// through at most MaxDepth further pointers.
class HavocEmitter {
public:
  /// \p IsDescribed is true if the user's library file describes the function.
  HavocEmitter(const ASTContext &Context, const PointerUses &Uses,
               ValueMaker &Any, bool HasBounds, bool IsDescribed)
      : Context(Context), Uses(Uses), Any(Any), HasBounds(HasBounds),
        IsDescribed(IsDescribed) {}

  static constexpr unsigned MaxDepth = 2;

  /// Returns code that marks a point at which the real function may do more
  /// than the stub. No proof is claimed if that point is reachable
  /// (shared/ModelLimits.h). The marker is a call of the function named
  /// \p Bound. The code also reads an int input, so that a test generator
  /// cannot conclude that it has explored all executions.
  Code modelLimit(const llvm::Twine &Bound, const Code &Pointer = {}) {
    if (!MayBeLinked)
      return {};
    Code Input = c::cast("void", Any.Before.input("int", "int")),
         Name = Bound.str();
    if (!HasBounds)
      return Input;
    Any.Before.add(c::statements("extern void $0($1) __attribute__((weak));",
                                 Name, Pointer.empty() ? "void" : "void *"));
    return c::sequence({Input, c::call(Name, Pointer)});
  }

  /// Lets \p Pointer escape, so that its allocation does not count as leaked.
  Code escape(const Code &Pointer) {
    Any.Before.add("extern void __model_keeps(const void *);");
    return c::call("__model_keeps", Pointer);
  }

  /// Havocs the non-const parts of \p LValue and the memory reachable from it.
  /// If \p LValue is a pointer, \p Whole is the type of the complete object
  /// that it points to, or null if that is unknown.
  Code havoc(QualType T, const Code &LValue, unsigned Depth,
             QualType Whole = {}) {
    if (T->isIncompleteType())
      return {};
    if (T->isPointerType())
      return havocPointer(T, LValue, Depth, Whole);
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
                            return havoc(Part, Name, Depth);
                          });
    // The remaining types are atomic and vector types.
    Codes Steps = {IsConstant ? Code() : Any.bytesOf(LValue)};
    if (T->isAtomicType() && !T.getAtomicUnqualifiedType()->isArithmeticType())
      Steps.push_back(
          modelLimit(ModelLimitPrefix +
                     "what_an_unknown_function_finds_in_an_atomic_object"));
    return c::sequence(Steps);
  }

private:
  /// \p Pointer points to an object of type \p To, which may be part of a
  /// larger object. Returns code that marks a model limit (see modelLimit()) if
  /// the real function could modify the rest of the larger object or follow
  /// pointers in it.
  Code havocEnclosingObject(QualType To, const Code &Pointer) {
    const ArgumentFootprint::Content Is =
        Uses.Footprint.getEnclosingContent(To);
    if (Is == ArgumentFootprint::Content::Pointers)
      return modelLimit(
          ModelLimitPrefix +
          "pointers_that_lie_around_the_argument_of_an_unknown_function");
    return Is == ArgumentFootprint::Content::Nothing || To.isConstQualified()
               ? Code()
               : modelLimit(HavocObjectLimit, c::cast("void *", Pointer));
  }

  /// Implements havoc() for an \p LValue of pointer type.
  Code havocPointer(QualType T, const Code &LValue, unsigned Depth,
                    QualType Whole) {
    const QualType To = T->getPointeeType();
    if (To->isFunctionType()) {
      const Code Call =
          modelLimit(ModelLimitPrefix +
                     "calls_of_what_an_unknown_function_finds_in_memory");
      return Call.empty() ? Code() : c::ifThen(LValue, Call);
    }
    Codes Steps;
    if (!To.isConstQualified() && !IsDescribed)
      Steps.push_back(escape(LValue));
    Code Inner;
    if (!Whole.isNull() && Whole != To)
      Inner = havoc(Whole, objectAs(Whole, LValue, Context), Depth + 1);
    else if (Depth <= MaxDepth)
      Inner = c::sequence(
          {havoc(To, c::quote("(*$0)", LValue), Depth + 1),
           Whole.isNull() ? havocEnclosingObject(To, LValue) : Code()});
    else if (!To.isConstQualified() || To->isRecordType())
      Inner = modelLimit(ModelLimitPrefix +
                         "more_than_three_pointers_from_an_argument");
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
  const bool HasBounds, IsDescribed;
  /// Whether the program may have stored pointers in the struct members through
  /// which the current object is reached. This is false inside a member that
  /// the program never accesses.
  bool MayBeLinked = true;
};

/// Generates a stub from the function's type and the user's description of it.
class Body {
public:
  Body(const FunctionDecl &F, const PointerUses &Uses, ValueMaker &Any,
       bool HasBounds)
      : F(F), Context(F.getASTContext()), Uses(Uses), Any(Any),
        IsDescribed(isUserSpecified(F.getName())),
        IsGuess(!IsDescribed && !isNonstandardInput(F)),
        Wanted(IsGuess && sizeArgument() < 0 ? Uses.getCastResultType(F)
                                             : QualType()),
        Havoc(Context, Uses, Any, HasBounds, IsDescribed) {}

  /// Whether the stub of an implicitly declared function returns `void *`
  /// instead of `int`.
  bool isRetyped() const { return !Wanted.isNull() && isImplicitlyDeclared(F); }
  /// Returns the line marker for the stub. It contains the function's name and
  /// a suffix that indicates whether the behavior is guessed or user-described.
  Code marker() const {
    return modelLineMarker(F.getName() +
                           (IsGuess ? StubSuffix
                            : IsDescribed && !isNonstandardInput(F)
                                ? DeclaredStubSuffix
                                : ""));
  }

  /// Returns the C definition of the stub, or empty code if the function uses
  /// an unsupported type. If \p IsBrief, a model limit replaces the effects on
  /// the arguments.
  Code write(bool IsBrief) {
    const External Effect = externalOf(F);
    const int Freed = freedArgument(F);
    const QualType Result = isRetyped() ? Context.VoidPtrTy : F.getReturnType();
    Codes Steps, New;
    if (!IsDescribed || (Effect == External::Stateful && Freed < 0))
      Steps.push_back(
          IsBrief ? Havoc.modelLimit(
                        ModelLimitPrefix +
                        "large_structures_that_an_unknown_function_may_change")
                  : havocArguments(Result));
    for (unsigned I = 0; I < F.getNumParams(); ++I)
      if (allocatesThrough(I))
        New.push_back(
            allocateThrough(F.getParamDecl(I)->getType(), parameter(I)));
    if (!New.empty())
      Steps.append({c::assign("const _Bool fails", Any.Before.choice()),
                    c::sequence(New)});
    if (unsigned(Freed) < F.getNumParams()) {
      Any.Before.add("extern void __model_release(void *);");
      Steps.push_back(
          c::quote("__model_release((void *)$0)", parameter(Freed)));
    }
    const QualType Plain = Result.getUnqualifiedType();
    if ((Effect == External::Allocates || Effect == External::Resizes) &&
        Result->isPointerType())
      Steps.append({declare(Result, "result", Context),
                    allocate(Result, "result", Effect == External::Resizes),
                    "return result"});
    else if (!New.empty() && Result->isIntegerType())
      // By convention, a result of 0 means success, and the caller must then
      // free the allocation stored through a parameter. After an error result,
      // the caller need not free it.
      Steps.push_back(c::statements("$0 = 0; if (fails) { $1; } return result;",
                                    declare(Plain, "result", Context),
                                    Any.number(Plain, "result")));
    else if (!Result->isVoidType())
      Steps.push_back(returnAnyValue(Plain));
    if (Any.Fails || Any.isTruncated())
      return {};
    const Code Guesses =
        IsGuess && Any.CreatesPointers
            ? c::statements("\n$0(void)0;\n$1",
                            modelLineMarker("+" + F.getName()), marker())
            : Code();
    return c::statements("$0$1$2 {\n $3 $4\n}\n", marker(), Any.Before.text(),
                         signature(F, F.getName(), Result), Guesses,
                         c::statement(c::sequence(Steps)));
  }

private:
  /// Returns the index of the size parameter if the function looks like an
  /// allocator, that is, takes a size_t and returns `void *`. Returns -1
  /// otherwise.
  int sizeArgument() const {
    for (unsigned I = 0;
         F.getReturnType()->isVoidPointerType() && I < F.getNumParams(); ++I)
      if (Context.hasSameUnqualifiedType(F.getParamDecl(I)->getType(),
                                         Context.getSizeType()))
        return I;
    return -1;
  }

  /// Whether the function stores a new allocation through parameter \p I.
  bool allocatesThrough(unsigned I) const {
    return I < 4 &&
           has(F, static_cast<Trait>(unsigned(Trait::AllocatesAt1) + I)) &&
           F.getParamDecl(I)->getType()->isPointerType() &&
           F.getParamDecl(I)->getType()->getPointeeType()->isPointerType();
  }

  Code havocArguments(QualType Result) {
    Codes Given, Steps;
    for (unsigned I = 0; I < F.getNumParams(); ++I) {
      const QualType T = F.getParamDecl(I)->getType();
      // Read a nondeterministic input, so that the replay of a counterexample
      // records that the stub was passed a pointer. A stub that returns a
      // pointer reads inputs for its result anyway.
      if (T->isPointerType() && !Result->isPointerType())
        Given = {Any.Before.choice()};
      else if (T->isPointerType() && !T->getPointeeType().isConstQualified())
        Given.push_back(
            c::statements("if ($0) $1;", parameter(I), Any.Before.choice()));
      if (allocatesThrough(I))
        continue;
      if (T->isFunctionPointerType())
        Steps.push_back(callBack(T, parameter(I)));
      else if (T->isPointerType() || T->isRecordType())
        Steps.push_back(Havoc.havoc(T.withConst(), parameter(I), 0,
                                    Uses.Footprint.objectAt(F, I)));
    }
    if (Uses.Footprint.hasUntypedAddresses(F))
      Steps.push_back(Havoc.modelLimit(
          ModelLimitPrefix +
          "pointers_for_which_an_unknown_function_has_no_parameter"));
    return c::sequence({c::sequence(Given), c::sequence(Steps)});
  }

  /// Returns the C expression for the size of the allocation that the stub
  /// stores in the pointer \p LValue of type \p T. The size is computed from
  /// the function's size arguments or, if there are none, is the size of the
  /// pointee.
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

  /// Sets \p LValue to null or to a new allocation with arbitrary contents. If
  /// \p Resizes is true, the first argument is reallocated instead.
  Code allocate(QualType T, const Code &LValue, bool Resizes = false) {
    const Code Size = sizeFor(T, LValue);
    if (Resizes) {
      Any.Before.add(c::statements("extern void *__model_resize(void *, $0);",
                                   Any.Before.Size));
      return c::assign(
          LValue, converted(T, c::quote("__model_resize((void *)p0, $0)", Size),
                            Context));
    }
    const Code Block =
        converted(T, Any.Before.memory("__model_allocate", Size), Context);
    const QualType To = T->getPointeeType().getUnqualifiedType();
    // Give the pointers in a struct valid targets.
    return c::sequence(
        {c::assign(LValue, Block),
         c::ifThen(LValue, To->isRecordType() && !To->isIncompleteType()
                               ? Any.fill(To, objectAs(To, LValue, Context), 1)
                               : Any.Before.anyBytes(LValue, Size))});
  }

  /// Stores a new allocation through the parameter \p Name of type \p T.
  Code allocateThrough(QualType T, const Code &Name) {
    return c::ifThen(
        Name,
        c::sequence({allocate(T->getPointeeType(), c::quote("(*$0)", Name)),
                     c::statements("if (fails) $0;",
                                   Havoc.escape(c::quote("*$0", Name)))}));
  }

  /// Nondeterministically assigns a compatible pointer argument to \p LValue.
  Code chooseArgument(QualType T, const Code &LValue) {
    Codes Steps;
    for (unsigned I = 0; I < F.getNumParams(); ++I)
      if (isCompatiblePointer(T, F.getParamDecl(I)->getType(), Context))
        Steps.push_back(c::statements("if ($0) $1 = $2;", Any.Before.choice(),
                                      LValue,
                                      converted(T, parameter(I), Context)));
    return c::sequence(Steps);
  }

  /// Returns code with which the stub calls the callback \p Callee, a function
  /// pointer of type \p T, any number of times with arbitrary arguments.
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
        Steps.append({Any.make(Each, Name, HavocEmitter::MaxDepth),
                      chooseArgument(Each, Name)});
      else
        Steps.push_back(Any.fill(Each, Name, HavocEmitter::MaxDepth));
      Arguments.push_back(Name);
    }
    Steps.push_back(c::call(Callee, Arguments));
    return c::statements(Uses.Footprint.hasCallbackWithEffects(F)
                             ? "if ($0 && $1) $2 while ($0 && $1) $2"
                             : "if ($0 && $1) $2",
                         Callee, Any.Before.choice(),
                         c::braces(c::sequence(Steps)));
  }

  /// Returns the statements with which the stub returns an arbitrary value of
  /// type \p T.
  Code returnAnyValue(QualType T) {
    if (T->isPointerType() && isNonstandardInput(F))
      return c::quote("return $0", converted(T, Any.Before.count(), Context));
    Any.Fails |= T->isFunctionPointerType();
    const QualType Made = Wanted.isNull() ? T : Wanted;
    const Code Declaration = declare(Made, "result", Context);
    if (!T->isPointerType())
      return c::sequence(
          {Declaration, Any.fill(T, "result", 0), "return result"});
    Any.Before.add(
        "extern void __model_makes(void), __model_hands(const void *);");
    Codes Steps = {Declaration, "__model_makes()", Any.fill(Made, "result", 0)};
    if (const int Size = sizeArgument(); Size >= 0) {
      const Code Bytes = Any.Before.anyBytes("result", parameter(Size));
      Steps.push_back(c::statements(
          "if (result) { result = $0; if (result) $1; } __model_hands((void "
          "*)result);",
          Any.Before.memory("__model_block", parameter(Size)), Bytes));
    } else {
      Steps.append({"void *const made = (void *)result",
                    chooseArgument(Made, "result"),
                    "__model_hands(result == made ? made : (void *)0)"});
    }
    Steps.push_back(c::quote("return $0", converted(T, "result", Context)));
    return c::sequence(Steps);
  }

  const FunctionDecl &F;
  const ASTContext &Context;
  const PointerUses &Uses;
  ValueMaker &Any;
  /// True if the user's library file describes the function.
  const bool IsDescribed;
  /// True if nothing is known about the function, so its behavior is guessed.
  const bool IsGuess;
  /// The pointer type to which the program casts the function's result; the
  /// stub creates a value of this type. Null if the declared result type is
  /// used.
  const QualType Wanted;
  HavocEmitter Havoc;
};

} // namespace

bool needsStub(const FunctionDecl &F) {
  if (isNonstandardInput(F))
    return true;
  const bool IsDescribed = F.getIdentifier() && isUserSpecified(F.getName());
  if ((!isUnknown(F) && !IsDescribed) || F.hasBody() || F.getBuiltinID() ||
      F.isNoReturn() || compat::startsWith(F.getName(), "__") ||
      F.getName() == "reach_error")
    return false;
  for (Trait T : {Trait::StartsAsyncCode, Trait::ReturnsTwice, Trait::Exits,
                  Trait::Aborts, Trait::RunsExitHandlers,
                  Trait::RegistersExitHandler, Trait::StartsThreads})
    if (has(F, T))
      return false;
  // A system function may have effects that a stub does not cover.
  return IsDescribed || !F.getASTContext().getSourceManager().isInSystemHeader(
                            F.getLocation());
}

void emitStub(const FunctionDecl &F, const PointerUses &Uses, bool HasBounds,
              std::string &Before, std::string &After) {
  for (unsigned Reach = ValueMaker::MaxReach;; --Reach) {
    ValueMaker Any(F.getASTContext(), Uses, Reach);
    Body Attempt(F, Uses, Any, HasBounds);
    const Code Text = Attempt.write(/*IsBrief=*/Reach == 0);
    if ((Any.isTooLarge() && Reach > 1) || (Any.isTruncated() && Reach > 0))
      continue;
    // The stub's definition uses the program's types and must therefore come
    // after the translation unit. Declare the function before the unit, so that
    // calls see the new result type.
    if (Attempt.isRetyped() && !Text.empty())
      Before +=
          c::statements("$0void *$1();\n", Attempt.marker(), F.getName()).str();
    (isImplicitlyDeclared(F) && !Attempt.isRetyped() ? Before : After) +=
        Text.str();
    return;
  }
}

std::string emitVerifierBuiltin(const FunctionDecl &F) {
  const std::string Name = nameInModel(F);
  const FunctionDecl &Last = *F.getMostRecentDecl();
  const QualType Result = Last.getReturnType();
  const Code Head = isImplicitlyDeclared(F)
                        ? c::quote("void $0(_Bool p0, ...)", Name)
                    : Last.getNumParams()
                        ? signature(Last, Name, Result)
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
                       isImplicitlyDeclared(F) || Result->isVoidType()
                           ? ""
                           : "  return 0;\n",
                       F.getName())
      .str();
}

bool isImplicitlyDeclared(const FunctionDecl &F) {
  return F.getFirstDecl()->isImplicit();
}

} // namespace transver
