//===- Entry.cpp - Verification harness for one function ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/entry/Entry.h"
#include "automaton/DiagnosticSink.h"
#include "passes/entry/Conditions.h"
#include "passes/entry/HarnessSource.h"
#include "passes/entry/InputUsage.h"
#include "shared/ModelLimits.h"
#include "support/Compat.h"
#include "support/Inputs.h"
#include "support/ModelSource.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

/// Limits on the input data that the harness builds: the length of a chain of
/// pointers, the number of objects, and the number of array elements that are
/// initialized individually.
constexpr unsigned MaxDepth = 3, MaxObjects = 24, MaxElements = 2;
/// The maximum number of previously initialized pointer inputs of the same type
/// that the harness lets a pointer input alias.
constexpr unsigned MaxShared = 3;
/// The number of statements after which an entry point takes no further function.
constexpr size_t MaxEntryPointSize = 30000;

/// Returns the type of \p P after array-to-pointer decay.
QualType typeOf(const ParmVarDecl &P) {
  const auto *Decayed = dyn_cast<DecayedType>(P.getType());
  return Decayed ? Decayed->getDecayedType() : P.getType();
}

class Main {
public:
  Main(const FunctionDecl &F, const Entry &E, const InputUsage &Usage)
      : E(E), Context(F.getASTContext()), Usage(Usage), Out(F) {
    Inputs.Lengths = Usage.Lengths;
    Inputs.Extents = Usage.Extents;
    for (const VarDecl *V : Usage.MutableGlobals)
      addVariable(*V);
  }

  /// Emits arbitrary arguments for \p F, in variables that start with \p Prefix.
  Codes makeArguments(const FunctionDecl &F, const std::string &Prefix) {
    Codes Given;
    for (unsigned I = 0; I < F.getNumParams(); ++I) {
      const ParmVarDecl &P = *F.getParamDecl(I);
      const std::string Name = Prefix + std::to_string(I + 1);
      std::string Text = P.getNameAsString();
      if (Text.empty())
        Text = "argument " + std::to_string(I + 1);
      // Let a `void *` parameter point to an object of the type that the
      // function casts the parameter to.
      const QualType CastPointee = Usage.getCastPointee(P);
      const QualType Type = CastPointee.isNull()
                                ? typeOf(P).getUnqualifiedType()
                                : Context.getPointerType(CastPointee);
      Given.push_back(Name);
      ParameterNames.push_back(Text);
      if (Context.hasSameType(P.getOriginalType(),
                              Context.getBuiltinVaListType())) {
        Out.variable(c::quote("__builtin_va_list $0", Name));
        Out.markIncomplete("the va_list '" + Text + "' cannot be initialized");
        Out.assume("0");
        continue;
      }
      Out.variable(declare(Type, Name, Context));
      Out.attributeInputsTo("");
      initialize(Type, {Name, Text}, isNeverNull(F, I));
    }
    return Given;
  }

  /// \p Attribute precedes the definitions of those that the unit only declares.
  void havocGlobals(StringRef Attribute) {
    for (const VarDecl *V : Usage.MutableGlobals) {
      const std::string Name = V->getNameAsString();
      if (!V->hasDefinition() && V->isFileVarDecl() &&
          !V->getType()->isIncompleteType())
        Out.Before.add(c::list(
            {Attribute, c::statement(declare(V->getType(), Name, Context))},
            " "));
      Out.attributeInputsTo("");
      initialize(V->getType(), {Name, Name});
    }
  }

  Code writeChoice(StringRef Name, std::vector<const FunctionDecl *> &Functions,
                   ArrayRef<const FunctionDecl *> LastCalls) {
    havocGlobals("__attribute__((weak))");
    const auto OfGlobals = ByType;
    const unsigned GlobalObjects = Objects;
    for (size_t I = 0; I < Functions.size(); ++I) {
      if (I && Out.size() > MaxEntryPointSize) {
        Functions.resize(I);
        break;
      }
      const FunctionDecl &F = *Functions[I];
      ByType = OfGlobals;
      ObjectLimit =
          Objects + MaxObjects - std::min(GlobalObjects, MaxObjects / 2);
      Out.add("if ($0) {",
              I + 1 < Functions.size() ? Out.Before.choice() : "1");
      Code Call = c::call(
          F.getName(), makeArguments(F, "__entry_" + std::to_string(I) + "_"));
      if (llvm::is_contained(LastCalls, &F))
        Call = c::quote(F.getReturnType()->isPointerType() ? "if (!$0) $1$2()"
                                                           : "$0; $1$2()",
                        Call, AfterLastCall, F.getName());
      Out.line(Call);
      Out.line("return 0; }");
    }
    if (Inputs.MayAlias)
      Out.variable("_Bool __entry_shares = 0");
    return Out.text(Name);
  }

  Code write(const FunctionDecl &F) {
    const Codes Given = makeArguments(F, "__entry_");
    havocGlobals("");
    if (Usage.Errno)
      Out.addInitialization("errno",
                            c::quote("*$0() = $1", Usage.Errno->getName(),
                                     Out.Before.input("int", "int")));
    for (Pointer &P : Inputs.Pointers)
      if ((P.MayBeEmpty =
               !P.Count.empty() && llvm::is_contained(E.Bounded, P.S.Text)))
        Out.add("if ($0 && $1) { $0 += $2; $2 = 0; }", P.S.LValue,
                Out.Before.choice(), P.Count);
    if (Usage.MutableStaticLocal)
      Out.markIncomplete(
          "only the initial value of '" +
          Usage.MutableStaticLocal->getNameAsString() + "' in '" +
          cast<FunctionDecl>(Usage.MutableStaticLocal->getDeclContext())
              ->getNameAsString() +
          "' is checked");
    if (Usage.LibraryVariable)
      Out.markIncomplete("only the initial value of '" +
                         Usage.LibraryVariable->getNameAsString() +
                         "' is checked");
    if (Usage.UsesFreedGlobal)
      Out.require(LiveGlobals);
    if (Usage.UsesFloats)
      Out.require(DefaultRounding);
    if (F.isVariadic())
      Out.markIncomplete("the harness passes no variadic arguments");

    if (Sizes)
      Out.require(BoundedArguments);
    if (Usage.HasMutableLiteral)
      Out.markIncomplete(
          "only the initial value of a compound literal is checked");
    if (Usage.ComparesAddress ||
        (Usage.NoticesOverlap && mayViewAnotherType(F)))
      Out.require(DisjointArguments);
    if (E.ChecksLeaks && Usage.MayDropPointer &&
        (!StoredPointees.empty() || Usage.MayFree))
      Out.require(SharedBlocks);

    Out.mark("entry");
    for (const Requirement &R : E.Stated)
      if (const Code Holds = conditionOnInputs(R, F, Inputs); !Holds.empty())
        Out.line(Out.assumption(Holds));
    emitPreconditions(F);
    QualType Result = F.getReturnType();
    Code Call = c::call(F.getName(), Given);
    if (!Result->isVoidType() && isVisibleAtFileScope(Result)) {
      // Store the result in a static variable so that it does not count as
      // leaked.
      Out.Before.add(c::statements("static $0;",
                                   declare(Result, "__entry_result", Context)));
      Call = c::assign("__entry_result", Call);
    }
    if (!E.OmitsCall)
      Out.line(Call);
    if (E.ChecksExit && Usage.MayFree && !Blocks.empty()) {
      // The caller must free the input allocations that the function did not
      // free, but the harness does not know which those are.
      Out.markIncomplete("the state after the function returns is not checked");
      Out.assume("0");
    }
    for (const Code &Block : Blocks)
      if (!Usage.MayFree)
        Out.line(c::call("free", Block));
    if (!Blocks.empty())
      Out.Before.add("extern void free(void *);");
    return Out.text("main");
  }

private:
  //===- Values ------------------------------------------------------------===//

  Code as(QualType T, const Code &Value) const {
    return c::cast(declare(T, "", Context), Value);
  }
  /// Returns \p Pointer, which points to \p To, with const cast away.
  Code writable(QualType To, const Code &Pointer) const {
    return To.isConstQualified()
               ? c::parens(as(Context.getPointerType(To.getUnqualifiedType()),
                              Pointer))
               : Pointer;
  }

  /// Returns true if an input may point into one of another type, which the harness
  /// does not try.
  bool mayViewAnotherType(const FunctionDecl &F) const {
    const auto MayView = [&](QualType View) {
      // An opaque object is not accessed, but its address can be compared.
      const auto IsOpaque = [&](QualType T) {
        return T->isIncompleteType() &&
               !(T->isVoidType() && Usage.isIndexed(T));
      };
      return llvm::any_of(ByType, [&](const auto &Each) {
        const QualType Whole(Each.first, 0);
        return !Each.second.empty() && !Whole->isFunctionType() &&
               !Context.hasSameUnqualifiedType(View, Whole) &&
               (IsOpaque(View) || Whole->isIncompleteType()
                    ? Usage.ComparesPointers
                    : Usage.canView(View, Whole, Context));
      });
    };
    return llvm::any_of(StoredPointees, MayView) ||
           llvm::any_of(F.parameters(), [&](const ParmVarDecl *P) {
             const QualType View = typeOf(*P)->getPointeeType();
             return !View.isNull() && !View->isFunctionType() &&
                    !P->getType().isRestrictQualified() &&
                    Usage.getCastPointee(*P).isNull() && MayView(View);
           });
  }

  static bool isNeverNull(const FunctionDecl &F, unsigned I) {
    const ParmVarDecl &P = *F.getParamDecl(I);
    if (P.hasAttr<NonNullAttr>())
      return true;
    for (const auto *All : F.specific_attrs<NonNullAttr>())
      if (All->isNonNull(I))
        return true;
    const auto *Array = dyn_cast<ArrayType>(P.getOriginalType());
    return Array && compat::isStaticArray(*Array);
  }

  /// Whether an object of type \p T can be initialized with arbitrary bytes.
  bool isBytes(QualType T) const {
    T = Context.getBaseElementType(T);
    if (const auto *Record = T->getAs<RecordType>())
      return Record->getDecl()->getDefinition() &&
             llvm::all_of(Record->getDecl()->getDefinition()->fields(),
                          [&](const FieldDecl *Member) {
                            return isBytes(Member->getType()) ||
                                   (!Usage.usesMember(Member) &&
                                    Member->getIdentifier());
                          });
    return T->isArithmeticType() && !T->isBooleanType();
  }

  /// Emits code that fills the object \p S with arbitrary bytes.
  void bytes(const InputPath &S, bool IsArray = false) {
    Out.addInitialization(
        S.Text,
        Out.Before.anyBytes(IsArray ? S.LValue : c::quote("&$0", S.LValue),
                            c::quote("sizeof $0", S.LValue)));
  }

  /// Makes the global \p V a possible target of pointer inputs.
  void addVariable(const VarDecl &V) {
    const ConstantArrayType *Array =
        Context.getAsConstantArrayType(V.getType());
    const QualType T = Array ? Array->getElementType() : V.getType();
    const Code Address = c::quote(Array ? "$0" : "&$0", V.getName());
    ByType[T.getCanonicalType().getTypePtr()].push_back(
        {{c::parens(Address), Address.str()},
         c::quote("$0ul", Array ? Array->getSize().getLimitedValue() : 1),
         T});
  }

  /// Initializes \p S with an arbitrary value of type \p T.
  void initialize(QualType T, InputPath S, bool IsNeverNull = false) {
    if (const auto *Atomic = T->getAs<AtomicType>())
      T = Atomic->getValueType();
    if (T.isConstQualified() && !T->isArrayType()) {
      S.Through = writable(T, c::quote("&$0", S.LValue));
      S.ThroughText.clear();
      S.LValue = c::quote("(*$0)", S.Through);
    }
    if (T->isPointerType())
      return initializePointer(T, S, IsNeverNull);
    if (const auto *Record = T->getAs<RecordType>())
      return initializeStruct(*Record->getDecl(), S);
    if (const ConstantArrayType *Array = Context.getAsConstantArrayType(T)) {
      if (isBytes(T))
        return bytes(S, /*IsArray=*/true);
      const uint64_t Size = Array->getSize().getLimitedValue();
      for (unsigned I = 0; I < Size && I < MaxElements; ++I)
        initialize(Array->getElementType(), S.element(I));
      if (Size > MaxElements)
        Out.markIncomplete("only the first elements of '" + S.Text +
                           "' are initialized");
      return;
    }
    if (!T->isArithmeticType() && !T->isEnumeralType())
      return Out.markIncomplete("'" + S.Text + "' is not initialized");
    QualType Number = T;
    if (const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl()))
      Number = Enum->getIntegerType();
    StringRef Name = Number.isNull() ? StringRef() : inputName(Number);
    if (Name.empty())
      return bytes(S);
    Out.addInitialization(
        S.Text,
        c::assign(S.LValue, Out.Before.input(Name, typeName(Number, Context))));
    if (S.Depth < 2 && Number->isIntegerType() && !Number->isBooleanType())
      Inputs.Numbers.push_back({S, Number});
  }

  void initializeStruct(const RecordDecl &Any, const InputPath &S) {
    const RecordDecl *R = Any.getDefinition();
    if (!R)
      return Out.markIncomplete("'" + S.Text + "' is not initialized");
    if (isBytes(compat::typeOf(*R, Context)) &&
        (Usage.isIndexed(compat::typeOf(*R, Context)) || R->isUnion()))
      return bytes(S);
    for (const FieldDecl *Member : R->fields()) {
      if (!Member->getIdentifier()) {
        // The members of an anonymous struct belong to the enclosing one.
        if (const auto *Inner = Member->getType()->getAs<RecordType>())
          initializeStruct(*Inner->getDecl(), S);
        continue;
      }
      if (!Usage.usesMember(Member))
        continue;
      initialize(Member->getType(), S.member(Member->getName()));
      if (R->isUnion())
        return Out.markIncomplete("only one member of the union '" + S.Text +
                                  "' is initialized: '" +
                                  Member->getNameAsString() + "'");
    }
  }

  void initializePointer(QualType T, const InputPath &S, bool IsNeverNull) {
    const QualType To = T->getPointeeType();
    Out.add("$0 = 0;", S.LValue);
    if (!To->isFunctionType() && !llvm::is_contained(ParameterNames, S.Text))
      StoredPointees.push_back(To);
    if (S.Depth < 2)
      Inputs.Pointers.push_back({S, "", To});
    if (S.Depth >= MaxDepth || Objects >= ObjectLimit)
      return Out.markIncomplete("the harness only covers the case that '" +
                                S.Text + "' is null");
    const bool IsCounted =
        (Usage.isIndexed(To) && !To->isFunctionType()) ||
        (To->isArithmeticType() && llvm::is_contained(E.Bounded, S.Text));
    Code Count;
    if (IsCounted) {
      Count = c::quote("__entry_size_$0", ++Sizes);
      Out.variable(c::quote("unsigned long $0 = 0", Count));
      Movable.insert(Count.str());
      if (S.Depth < 2)
        Inputs.Pointers.back().Count = Count;
    }
    if (!IsNeverNull)
      Out.add("if (!$0) {", Out.Before.choice());
    const Type *Key = To.getCanonicalType().getTypePtr();
    std::vector<Pointer> Others;
    if (!T.isRestrictQualified() && !To->isFunctionType())
      Others = ByType[Key];
    if (Others.size() > MaxShared) {
      Out.markIncomplete("'" + S.Text +
                         "' aliases only some of the other pointers");
      Others.erase(Others.begin(), Others.end() - MaxShared);
    }
    for (const auto &[Other, OtherCount, OtherTo, OtherAhead, MayBeEmpty] :
         Others) {
      Out.add("if ($0 && $1) { $2 = $3;", Other.isNonNull(),
              Out.Before.choice(), S.LValue, as(T, Other.LValue));
      if (IsCounted) {
        chooseCount(Count, OtherCount);
        // Either pointer may be the one that lies further on.
        if (Movable.count(OtherCount.str()))
          Out.add("if ($0) { unsigned long __entry_all = $1; $2 += $1 - $3; $1 "
                  "= $3; $3 = __entry_all; } else",
                  Out.Before.choice(), OtherCount, Other.LValue, Count);
        Out.add("$0 += $1 - $2;", S.LValue, OtherCount, Count);
      } else if (!OtherCount.empty() && OtherCount.str() != "1ul") {
        Out.add("unsigned long __entry_at = $0;", Out.Before.count());
        Out.assume(c::quote("__entry_at < $0", OtherCount));
        Out.add("$0 += __entry_at;", S.LValue);
      }
      Out.add("__entry_shares = 1; } else");
    }
    if (!Others.empty()) {
      Out.add("{");
      Inputs.MayAlias = true;
    }
    ByType[Key].push_back({S, Count, To});
    makeObject(T, S, Count);
    if (!Others.empty())
      Out.add("}");
    if (!IsNeverNull)
      Out.add("}");
  }

  void chooseCount(const Code &Count, const Code &Most) {
    Out.add("$0 = $1;", Count, Out.Before.count());
    Out.assume(c::quote("$0 >= 1 && $0 <= $1", Count, Most));
  }

  /// Makes the pointer \p S of type \p T point to a new object. If \p Count is
  /// not empty, the object is an array, and \p Count is the harness variable
  /// for its number of elements.
  void makeObject(QualType T, const InputPath &S, const Code &Count) {
    const QualType To = T->getPointeeType();
    ++Objects;
    if (const auto *Function = To->getAs<FunctionType>())
      return makeCallback(*Function, S);
    // An opaque object needs heap storage only if it may be indexed or freed.
    if (To->isIncompleteType() &&
        !(To->isVoidType() && (!Count.empty() || Usage.MayFree))) {
      Out.variable(c::quote("static char __entry_opaque_$0", Objects));
      return Out.add("$0 = $1;", S.LValue,
                     as(T, c::quote("&__entry_opaque_$0", Objects)));
    }
    const Code Size = To->isVoidType() ? "1" : c::quote("sizeof *$0", S.LValue);
    const InputPath Object = S.pointee(writable(To, S.LValue));
    if (Count.empty() && !Usage.MayFree && isVisibleAtFileScope(To)) {
      const std::string Name = "__entry_object_" + std::to_string(Objects);
      Out.variable(declare(To, c::assign(Name, "{0}").str(), Context));
      Out.add("$0 = &$1;", S.LValue, Name);
      return initialize(To.getUnqualifiedType(), Object);
    }
    const bool IsBytes = To->isVoidType() || isBytes(To);
    if (!Count.empty())
      chooseCount(Count, !IsBytes ? Code(MaxElements)
                         : E.HasPreconditionSwitches
                             // Small arrays suffice to find calls that cause a
                             // violation.
                             ? Code(64)
                             : c::quote("(1ul << 30) / $0", Size));
    const Code Block = c::quote("__entry_block_$0", Objects);
    Out.Before.add(c::statements("static void *$0;", Block));
    Blocks.push_back(Block);
    Out.Before.add(
        c::statements("extern void *calloc($0, $0);", Out.Before.Size));
    // If the function may index backward, allocate elements before the pointer.
    Code Ahead;
    if (IsBytes && !Count.empty() && Usage.isIndexedBackward(To)) {
      Ahead = c::quote("__entry_ahead_$0", Objects);
      Out.variable(c::quote("unsigned long $0 = 0", Ahead));
      for (Pointer &Known : Inputs.Pointers)
        if (Known.Count.isSame(Count))
          Known.Ahead = Ahead;
      Out.add("$0 = $1;", Ahead, Out.Before.count());
      Out.assume(c::quote("$0 <= 64", Ahead));
    }
    const Code All = c::list(
        {Ahead.empty() ? Count : c::quote("($0 + $1)", Ahead, Count), Size},
        " * ");
    // Zero the allocation, because another pointer input may alias the memory
    // before the harness has initialized it.
    Out.add("$0 = calloc(1, $1);", Block, All);
    Out.assume(c::quote("$0 != 0", Block));
    Out.add("$0 = $1;", S.LValue, as(T, Block));
    if (IsBytes && !Count.empty()) {
      Out.addInitialization(Object.Text, Out.Before.anyBytes(S.LValue, All));
      if (!Ahead.empty())
        Out.add("$0 += $1;", S.LValue, Ahead);
      return;
    }
    if (To->isVoidType())
      return;
    if (Count.empty())
      return initialize(To.getUnqualifiedType(), Object);
    for (unsigned I = 0; I < MaxElements; ++I) {
      const Code IsThere = c::quote("$0 > $1", Count, I);
      const InputPath Array{Object.Through, S.Text,
                            c::list({Object.If, IsThere}, " && "),
                            Object.Depth};
      Out.add("if ($0) {", IsThere);
      initialize(To.getUnqualifiedType(), Array.element(I));
      Out.add("}");
    }
    Out.markIncomplete("'" + S.Text + "' points to at most " +
                       std::to_string(MaxElements) + " elements");
  }

  /// Makes the pointer \p S point to a function that returns an arbitrary
  /// value.
  void makeCallback(const FunctionType &Type, const InputPath &S) {
    const std::string Name = "__entry_callback_" + std::to_string(Objects);
    const QualType Result = Type.getReturnType();
    const bool IsVoid = Result->isVoidType();
    StringRef Input = IsVoid ? StringRef() : inputName(Result);
    const auto *Prototype = dyn_cast<FunctionProtoType>(&Type);
    // A callback that takes a size_t and returns `void *` is treated as an
    // allocator.
    Code Size;
    if (Prototype && Result->isVoidPointerType())
      for (unsigned I = 0; I < Prototype->getNumParams(); ++I)
        if (Context.hasSameUnqualifiedType(Prototype->getParamType(I),
                                           Context.getSizeType()))
          Size = c::quote("p$0", I);
    if (!Prototype || (!IsVoid && Input.empty() && Size.empty()))
      return Out.markIncomplete("the harness only covers the case that '" +
                                S.Text + "' is null");
    if (Usage.MayLendMemory &&
        llvm::any_of(Prototype->param_types(), [](QualType T) {
          return T->isObjectPointerType() &&
                 !T->getPointeeType().isConstQualified();
        }))
      Out.markIncomplete("the harness's '" + S.Text +
                         "' does not write through its arguments");
    Codes Parameters;
    for (unsigned I = 0; I < Prototype->getNumParams(); ++I)
      Parameters.push_back(declare(Prototype->getParamType(I),
                                   "p" + std::to_string(I), Context));
    Parameters.push_back(Prototype->isVariadic() ? "..."
                         : Parameters.empty()    ? "void"
                                                 : "");
    const Code Value =
        IsVoid
            ? Code()
            : c::quote("return $0",
                       !Size.empty() ? Out.Before.memory("malloc", Size)
                                     : Out.Before.input(
                                           Input, typeName(Result, Context)));
    Out.Before.add(
        c::statements("$0static $1 $2\n$3", modelLineMarker(S.Text + "()"),
                      declare(Result, c::call(Name, Parameters).str(), Context),
                      c::braces(Value), modelLineMarker("entry")));
    Out.add("$0 = $1;", S.LValue, Name);
  }

  //===- Conditions that callers can keep ----------------------------------===//

  void emitPreconditions(const FunctionDecl &F) {
    if (Inputs.MayAlias)
      Out.variable("_Bool __entry_shares = 0");
    std::vector<Precondition> All = instantiateTemplates(Inputs, Context);
    for (Precondition &C : collectOperandConditions(F, "__entry_"))
      if (llvm::none_of(
              All, [&](const Precondition &O) { return O.Text == C.Text; }))
        All.push_back(std::move(C));
    for (size_t I = 0; I < All.size(); ++I) {
      const Precondition &C = All[I];
      const bool IsAssumed = llvm::is_contained(E.Preconditions, C.Text);
      if (E.HasPreconditionSwitches) {
        const std::string Name = PreconditionSwitch + std::to_string(I);
        Out.Before.add(
            c::statements("enum { $0 = $1 };", Name, int(IsAssumed)));
        Out.line(Out.assumption(c::quote("!$0 || $1", Name, C.Holds)));
      } else if (IsAssumed) {
        Out.line(Out.assumption(C.Holds));
      } else if (E.LogsPreconditions) {
        Out.Before.add(
            "extern void __transver_need(int, const char *, int, int) "
            "__attribute__((weak));");
        Out.line(
            c::quote("if (__transver_need) __transver_need($0, $1, $2, $3)",
                     C.Cost, c::literal(C.Text), C.ExpressionLength, C.Holds));
      }
    }
  }

  const Entry &E;
  const ASTContext &Context;
  const InputUsage &Usage;
  HarnessSource Out;
  unsigned Objects = 0, Sizes = 0, ObjectLimit = MaxObjects;
  Codes Blocks;
  std::vector<std::string> ParameterNames;
  /// The counts of the pointers that the harness has set.
  llvm::StringSet<> Movable;
  /// The types that inputs other than parameters point to.
  std::vector<QualType> StoredPointees;
  Arguments Inputs;
  /// The pointer inputs created so far, by canonical pointee type.
  llvm::DenseMap<const Type *, std::vector<Pointer>> ByType;
};

} // namespace

const FunctionDecl *findEntry(const ASTContext &Unit, StringRef Name,
                              std::string &Nearest) {
  std::vector<StringRef> Others;
  for (const Decl *D : Unit.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (!F || !F->getIdentifier() || !F->doesThisDeclarationHaveABody())
      continue;
    if (F->getName() == Name)
      return F;
    Others.push_back(F->getName());
  }
  Nearest = nearestWord(Name, Others).str();
  return nullptr;
}

std::string emitHarness(const FunctionDecl &F, const Entry &E,
                        std::string &Error) {
  for (const ParmVarDecl *P : F.parameters())
    if (!isVisibleAtFileScope(typeOf(*P))) {
      Error = "cannot generate a call: the type of '" + P->getNameAsString() +
              "' is not visible at file scope";
      return "";
    }
  return Main(F, E, usageWithConditions(F, E.Stated)).write(F).str();
}

std::string emitEntryPoint(StringRef Name,
                           std::vector<const FunctionDecl *> &Functions,
                           const InputUsage &Usage,
                           ArrayRef<const FunctionDecl *> LastCalls) {
  llvm::erase_if(Functions, [](const FunctionDecl *F) {
    return llvm::any_of(F->parameters(), [](const ParmVarDecl *P) {
      return !isVisibleAtFileScope(typeOf(*P));
    });
  });
  return Functions.empty() ? ""
                           : Main(*Functions[0], Entry(), Usage)
                                 .writeChoice(Name, Functions, LastCalls)
                                 .str();
}

bool readsArguments(const FunctionDecl &Main) {
  return Main.getNumParams() >= 1 && Main.getNumParams() <= 3 &&
         llvm::any_of(Main.parameters(), [](const ParmVarDecl *P) {
           return P->isReferenced() || P->isUsed();
         });
}

bool readsEnvironment(const FunctionDecl &Main) {
  return Main.getNumParams() > 2 && Main.getParamDecl(2)->isReferenced();
}

std::string emitMainWithArguments(const FunctionDecl &Main, StringRef Name,
                                  StringRef Callee) {
  const Code Values[] = {"count", "__model_words",
                         readsEnvironment(Main) ? "__model_variables()" : "0"};
  Codes Given;
  for (unsigned I = 0; I < Main.getNumParams(); ++I)
    Given.push_back(
        c::cast(declare(typeOf(*Main.getParamDecl(I)).getUnqualifiedType(), "",
                        Main.getASTContext()),
                Values[I]));
  return c::statements(
             "$0extern int __model_arguments(void);\n"
             "extern char *__model_words[];\n"
             "$1int $3(void) { int count = __model_arguments(); $2 }\n",
             modelLineMarker("main.c"),
             readsEnvironment(Main) ? "extern char **__model_variables(void);\n"
                                    : "",
             c::statements(Main.getReturnType()->isVoidType() ? "$0; return 0;"
                                                              : "return $0;",
                           c::call(Callee, Given)),
             Name)
      .str();
}

} // namespace transver
