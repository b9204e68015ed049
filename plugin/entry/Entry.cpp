//===- Entry.cpp - A program around one function --------------------------===//

#include "entry/Entry.h"
#include "Compat.h"
#include "automaton/DiagnosticSink.h"
#include "entry/Conditions.h"
#include "entry/Demands.h"
#include "entry/Reach.h"
#include "support/Inputs.h"
#include "support/OfWorld.h"
#include "support/Types.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

/// How far main follows pointers, how many objects it makes, and how many elements
/// an array has whose elements are made one by one.
constexpr unsigned MostDepth = 3, MostObjects = 24, MostElements = 2;
/// Of the pointers to the same type, with how many one may share its object.
constexpr unsigned MostShared = 3;

std::string quoted(StringRef Text) {
  std::string Result;
  llvm::raw_string_ostream(Result).write_escaped(Text);
  return Result;
}

/// The type of a parameter; `int a[n]` is a pointer.
QualType typeOf(const ParmVarDecl &P) {
  const auto *Decayed = dyn_cast<DecayedType>(P.getType());
  return Decayed ? Decayed->getDecayedType() : P.getType();
}

class Main {
public:
  Main(const FunctionDecl &F, const Entry &E)
      : F(F), E(E), Context(F.getASTContext()), Can(F) {
    Made.Lengths = Can.Lengths;
  }

  std::string write() {
    PresumedLoc Place =
        Context.getSourceManager().getPresumedLoc(F.getLocation());
    File = Place.isValid() ? Place.getFilename() : "";
    Line = Place.isValid() ? Place.getLine() : 1;

    for (const VarDecl *V : Can.Changing)
      addVariable(*V);
    std::string Call = F.getNameAsString() + "(";
    for (unsigned I = 0; I < F.getNumParams(); ++I) {
      const ParmVarDecl &P = *F.getParamDecl(I);
      const std::string Name = "__entry_" + std::to_string(I + 1);
      std::string Text = P.getNameAsString();
      if (Text.empty())
        Text = "argument " + std::to_string(I + 1);
      // What code takes a `void *` for is what it is given.
      const QualType Meant = Can.meantBy(P);
      const QualType Type = Meant.isNull() ? typeOf(P).getUnqualifiedType()
                                           : Context.getPointerType(Meant);
      Call += (I ? ", " : "") + Name;
      if (Context.hasSameType(P.getOriginalType(),
                              Context.getBuiltinVaListType())) {
        Variables += "  __builtin_va_list " + Name + ";\n";
        cut("'" + Text + "' has no arguments");
        assume("0");
        continue;
      }
      variable(Type, Name);
      asksFor("");
      give(Type, {Name, Text}, isNeverNull(P, I));
    }
    for (const VarDecl *V : Can.Changing) {
      const std::string Name = V->getNameAsString();
      if (!V->hasDefinition() && V->isFileVarDecl() &&
          !V->getType()->isIncompleteType())
        Before += transver::declare(V->getType(), Name, Context) + ";\n";
      asksFor("");
      give(V->getType(), {Name, Name});
    }
    if (Can.Hidden)
      cut("'" + Can.Hidden->getNameAsString() + "' of '" +
          cast<FunctionDecl>(Can.Hidden->getDeclContext())->getNameAsString() +
          "' has its first value");
    if (F.isVariadic())
      cut("no more arguments are passed than have names");

    mark("entry", 1);
    writeNeeds();
    QualType Result = F.getReturnType();
    Call += ")";
    if (!Result->isVoidType() && isVisibleAtFileScope(Result)) {
      // What it returns is in the hands of its caller.
      Before += "static " +
                transver::declare(Result, "__entry_result", Context) + ";\n";
      Call = "__entry_result = " + Call;
    }
    if (!E.LeavesOutCall)
      Body += "  " + Call + ";\n";
    if (E.AsksEnd && Can.MayFree && !Blocks.empty()) {
      // What it was given and left alone is its caller's to release.
      cut("what it leaves behind is not looked at");
      assume("0");
    }
    for (const std::string &Block : Blocks)
      if (!Can.MayFree)
        Body += "  free(" + Block + ");\n";
    if (!Blocks.empty())
      Before += "extern void free(void *);\n";
    return "# 1 \"" + std::string(WorldPrefix) + "entry\" 3\n" + Before +
           "int main(void) {\n" + Variables + Body + "  return 0;\n}\n";
  }

private:
  //===- What stands where -------------------------------------------------===//

  void mark(const std::string &Name, unsigned At) {
    if (!Body.empty() && Body.back() != '\n')
      Body += '\n';
    Body += "# " + std::to_string(At) + " \"" + WorldPrefix + quoted(Name) +
            "\" 3\n";
  }
  /// What is asked for now is the value of Text; if that is empty, a choice of
  /// main's own.
  void asksFor(const std::string &Text) { mark(":" + Text + "@" + File, Line); }
  /// Something is left out from here on.
  void cut(const std::string &Why) {
    mark("!" + Why, 1);
    Body += "  ;\n";
    asksFor("");
  }
  void variable(QualType T, const std::string &Name) {
    Variables += "  " + transver::declare(T, Name, Context) + ";\n";
  }
  void declareOnce(const std::string &Text) {
    if (Before.find(Text) == std::string::npos)
      Before += Text;
  }
  std::string ask(const std::string &Function, const std::string &Type) {
    declareOnce("extern " + Type + " " + Function + "(void);\n");
    return Function + "()";
  }
  std::string maybe() { return ask("__VERIFIER_nondet_bool", "_Bool"); }
  void assume(const std::string &Condition) {
    declareOnce("extern void __VERIFIER_assume(int);\n");
    Body += "__VERIFIER_assume(" + Condition + "); ";
  }

  //===- Values ------------------------------------------------------------===//

  /// The pointer S, of type T, as one to what can be written.
  std::string writable(QualType T, const Spot &S) const {
    const QualType To = T->getPointeeType();
    return To.isConstQualified()
               ? "((" +
                     transver::declare(
                         Context.getPointerType(To.getUnqualifiedType()), "",
                         Context) +
                     ")" + S.Code + ")"
               : S.Code;
  }

  bool isNeverNull(const ParmVarDecl &P, unsigned I) const {
    if (P.hasAttr<NonNullAttr>())
      return true;
    for (const auto *All : F.specific_attrs<NonNullAttr>())
      if (All->isNonNull(I))
        return true;
    const auto *Array = dyn_cast<ArrayType>(P.getOriginalType());
    return Array && compat::isStaticArray(*Array);
  }

  /// Whether values of T are given by their bytes alone.
  bool isBytes(QualType T) const {
    T = Context.getBaseElementType(T);
    if (const auto *Record = T->getAs<RecordType>())
      return Record->getDecl()->getDefinition() &&
             llvm::all_of(Record->getDecl()->getDefinition()->fields(),
                          [&](const FieldDecl *Member) {
                            return isBytes(Member->getType()) ||
                                   (!Can.sees(Member) &&
                                    Member->getIdentifier());
                          });
    return T->isArithmeticType() && !T->isBooleanType();
  }

  /// Gives Size bytes At a place, which are Text, any value.
  void bytes(const std::string &At, const std::string &Size,
             const std::string &Text) {
    declareOnce("extern void __VERIFIER_nondet_memory(void *, " +
                typeName(Context.getSizeType(), Context) + ");\n");
    asksFor(Text);
    Body += "__VERIFIER_nondet_memory((void *)" + At + ", " + Size + "); ";
    asksFor("");
  }

  /// Pointers may lead to V, a variable of the program.
  void addVariable(const VarDecl &V) {
    const std::string Name = V.getNameAsString();
    QualType T = V.getType();
    std::string Code = "&" + Name, Count = "1ul";
    if (const ConstantArrayType *Array = Context.getAsConstantArrayType(T)) {
      T = Array->getElementType();
      Code = Name;
      Count = std::to_string(Array->getSize().getLimitedValue()) + "ul";
    }
    ByType[T.getCanonicalType().getTypePtr()].push_back(
        {{"(" + Code + ")", Code}, Count, T});
  }

  /// Gives the object S, of type T, any value that it can have.
  void give(QualType T, Spot S, bool IsNeverNull = false) {
    if (const auto *Atomic = T->getAs<AtomicType>())
      T = Atomic->getValueType();
    if (T.isConstQualified() && !T->isArrayType()) {
      S.CodeOf =
          "((" +
          transver::declare(Context.getPointerType(T.getUnqualifiedType()), "",
                            Context) +
          ")&" + S.Code + ")";
      S.TextOf.clear();
      S.Code = "(*" + S.CodeOf + ")";
    }
    if (T->isPointerType())
      return givePointer(T, S, IsNeverNull);
    if (const auto *Record = T->getAs<RecordType>())
      return giveRecord(*Record->getDecl(), S);
    if (const ConstantArrayType *Array = Context.getAsConstantArrayType(T)) {
      if (isBytes(T))
        return bytes(S.Code, "sizeof " + S.Code, S.Text);
      const uint64_t Size = Array->getSize().getLimitedValue();
      for (unsigned I = 0; I < Size && I < MostElements; ++I)
        give(Array->getElementType(), S.element(I));
      if (Size > MostElements)
        cut("of '" + S.Text + "' only the first elements have a value");
      return;
    }
    if (!T->isArithmeticType() && !T->isEnumeralType())
      return cut("'" + S.Text + "' has no value");
    QualType Number = T;
    if (const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl()))
      Number = Enum->getIntegerType();
    StringRef Name = Number.isNull() ? StringRef() : inputName(Number);
    if (Name.empty())
      return bytes("&" + S.Code, "sizeof " + S.Code, S.Text);
    asksFor(S.Text);
    Body += S.Code + " = " +
            ask("__VERIFIER_nondet_" + Name.str(), typeName(Number, Context)) +
            "; ";
    asksFor("");
    if (S.Depth < 2 && Number->isIntegerType() && !Number->isBooleanType())
      Made.Numbers.push_back({S, Number});
  }

  void giveRecord(const RecordDecl &Any, const Spot &S) {
    const RecordDecl *R = Any.getDefinition();
    if (!R)
      return cut("'" + S.Text + "' has no value");
    if (isBytes(compat::typeOf(*R, Context)) &&
        (Can.countsOn(compat::typeOf(*R, Context)) || R->isUnion()))
      return bytes("&" + S.Code, "sizeof " + S.Code, S.Text);
    for (const FieldDecl *Member : R->fields()) {
      if (!Member->getIdentifier()) {
        // Its members are those of the whole.
        if (const auto *Inner = Member->getType()->getAs<RecordType>())
          giveRecord(*Inner->getDecl(), S);
        continue;
      }
      if (!Can.sees(Member))
        continue;
      give(Member->getType(), S.member(Member->getName()));
      if (R->isUnion())
        return cut("'" + S.Text + "' always holds '" +
                   Member->getNameAsString() + "'");
    }
  }

  void givePointer(QualType T, const Spot &S, bool IsNeverNull) {
    const QualType To = T->getPointeeType();
    Body += S.Code + " = 0; ";
    if (S.Depth < 2)
      Made.Pointers.push_back({S, "", To});
    if (S.Depth >= MostDepth || Objects >= MostObjects)
      return cut("'" + S.Text + "' is null");
    const bool IsCounted = Can.countsOn(To) && !To->isFunctionType();
    std::string Count;
    if (IsCounted) {
      Count = "__entry_size_" + std::to_string(++Sizes);
      Variables += "  unsigned long " + Count + " = 0;\n";
      if (S.Depth < 2)
        Made.Pointers.back().Count = Count;
    }
    if (!IsNeverNull)
      Body += "if (!" + maybe() + ") { ";
    const Type *Key = To.getCanonicalType().getTypePtr();
    std::vector<Pointer> Others;
    if (!T.isRestrictQualified() && !To->isFunctionType())
      Others = ByType[Key];
    if (Others.size() > MostShared) {
      cut("'" + S.Text + "' leads to an object of few others");
      Others.erase(Others.begin(), Others.end() - MostShared);
    }
    for (const auto &[Other, OtherCount, OtherTo, OtherAhead] : Others) {
      Body += "if (" +
              (Other.If.empty() ? Other.Code : Other.If + " && " + Other.Code) +
              " && " + maybe() + ") { " + S.Code + " = (" +
              transver::declare(T, "", Context) + ")" + Other.Code + "; ";
      if (IsCounted) {
        Body += Count + " = " +
                ask("__VERIFIER_nondet_ulong", "unsigned long") + "; ";
        assume(Count + " >= 1 && " + Count + " <= " + OtherCount);
        Body += S.Code + " += " + OtherCount + " - " + Count + "; ";
      }
      Body += "__entry_shares = 1; } else ";
    }
    if (!Others.empty()) {
      Body += "{ ";
      Made.Shares = true;
    }
    ByType[Key].push_back({S, Count, To});
    makeObject(T, S, Count);
    if (!Others.empty())
      Body += "} ";
    if (!IsNeverNull)
      Body += "} ";
  }

  /// Lets the pointer S, of type T, lead to an object of its own; to one of Count
  /// that follow each other, if that is not empty.
  void makeObject(QualType T, const Spot &S, const std::string &Count) {
    const QualType To = T->getPointeeType();
    ++Objects;
    if (const auto *Function = To->getAs<FunctionType>())
      return callBack(*Function, S);
    // (What is released has to be a block.)
    if (To->isIncompleteType() &&
        !(To->isVoidType() && (!Count.empty() || Can.MayFree))) {
      const std::string Name = "__entry_opaque_" + std::to_string(Objects);
      Variables += "  static char " + Name + ";\n";
      Body += S.Code + " = (" + transver::declare(T, "", Context) + ")&" +
              Name + "; ";
      return;
    }
    const std::string Size = To->isVoidType() ? "1" : "sizeof *" + S.Code;
    if (Count.empty() && !Can.MayFree && isVisibleAtFileScope(To)) {
      const std::string Name = "__entry_object_" + std::to_string(Objects);
      variable(To, Name + " = {0}");
      Body += S.Code + " = &" + Name + "; ";
      return give(To.getUnqualifiedType(), S.pointee(writable(T, S)));
    }
    const bool IsBytes = To->isVoidType() || isBytes(To);
    if (!Count.empty()) {
      Body += Count + " = " + ask("__VERIFIER_nondet_ulong", "unsigned long") +
              "; ";
      assume(Count + " >= 1 && " + Count + " <= " +
             (!IsBytes            ? std::to_string(MostElements)
              : E.NeedsAreChoices ? "64" // what is wrong is wrong with few, too
                                  : "(1ul << 30) / " + Size));
    }
    const std::string Block = "__entry_block_" + std::to_string(Objects);
    Before += "static void *" + Block + ";\n";
    Blocks.push_back(Block);
    const std::string SizeType = typeName(Context.getSizeType(), Context);
    declareOnce("extern void *calloc(" + SizeType + ", " + SizeType + ");\n");
    // Who looks before it is given something that begins there.
    std::string Ahead;
    if (IsBytes && !Count.empty() && Can.countsBack(To)) {
      Ahead = "__entry_ahead_" + std::to_string(Objects);
      Variables += "  unsigned long " + Ahead + " = 0;\n";
      for (Pointer &Known : Made.Pointers)
        if (Known.Count == Count)
          Known.Ahead = Ahead;
      Body += Ahead + " = " + ask("__VERIFIER_nondet_ulong", "unsigned long") +
              "; ";
      assume(Ahead + " <= 64");
    }
    const std::string All = Count.empty() ? Size
                            : Ahead.empty()
                                ? Count + " * " + Size
                                : "(" + Ahead + " + " + Count + ") * " + Size;
    // What has no value yet may be led to already.
    Body += Block + " = calloc(1, " + All + "); ";
    assume(Block + " != 0");
    Body += S.Code + " = (" + transver::declare(T, "", Context) + ")" + Block +
            "; ";
    if (IsBytes && !Count.empty()) {
      bytes(S.Code, All, "*" + S.Text);
      if (!Ahead.empty())
        Body += S.Code + " += " + Ahead + "; ";
      return;
    }
    if (To->isVoidType())
      return;
    if (Count.empty())
      return give(To.getUnqualifiedType(), S.pointee(writable(T, S)));
    for (unsigned I = 0; I < MostElements; ++I) {
      Body += "if (" + Count + " > " + std::to_string(I) + ") { ";
      Spot Element = S.pointee(writable(T, S));
      const std::string Index = "[" + std::to_string(I) + "]";
      Element.Code = Element.CodeOf + Index;
      Element.Text = S.Text + Index;
      Element.CodeOf.clear();
      Element.TextOf.clear();
      Element.If += " && " + Count + " > " + std::to_string(I);
      give(To.getUnqualifiedType(), Element);
      Body += "} ";
    }
    cut("'" + S.Text + "' leads to at most " + std::to_string(MostElements) +
        " elements");
  }

  /// Lets the pointer S lead to a function that returns anything.
  void callBack(const FunctionType &Type, const Spot &S) {
    const std::string Name = "__entry_callback_" + std::to_string(Objects);
    const QualType Result = Type.getReturnType();
    const bool IsVoid = Result->isVoidType();
    StringRef Input = IsVoid ? StringRef() : inputName(Result);
    if (!isa<FunctionProtoType>(Type))
      return cut("'" + S.Text + "' is null");
    std::string Head = Name + "(";
    const auto &Prototype = cast<FunctionProtoType>(Type);
    // Who returns any memory, and is told a size, allocates.
    const std::string SizeType = typeName(Context.getSizeType(), Context);
    std::string Size;
    if (Result->isVoidPointerType())
      for (unsigned I = 0; I < Prototype.getNumParams(); ++I)
        if (Context.hasSameUnqualifiedType(Prototype.getParamType(I),
                                           Context.getSizeType()))
          Size = "p" + std::to_string(I);
    if (!IsVoid && Input.empty() && Size.empty())
      return cut("'" + S.Text + "' is null");
    for (unsigned I = 0; I < Prototype.getNumParams(); ++I)
      Head +=
          (I ? ", " : "") + transver::declare(Prototype.getParamType(I),
                                              "p" + std::to_string(I), Context);
    Head += Prototype.isVariadic()      ? ", ...)"
            : !Prototype.getNumParams() ? "void)"
                                        : ")";
    if (!Size.empty())
      declareOnce("extern void *malloc(" + SizeType + ");\n");
    const std::string Value = IsVoid ? ""
                              : !Size.empty()
                                  ? "return malloc(" + Size + "); "
                                  : "return " +
                                        ask("__VERIFIER_nondet_" + Input.str(),
                                            typeName(Result, Context)) +
                                        "; ";
    Before += "# 1 \"" + std::string(WorldPrefix) + quoted(S.Text) +
              "()\" 3\nstatic " + transver::declare(Result, Head, Context) +
              " { " + Value + "}\n# 1 \"" + WorldPrefix + "entry\" 3\n";
    Body += S.Code + " = " + Name + "; ";
  }

  //===- Conditions that callers can keep ----------------------------------===//

  void need(const Precondition &C) {
    if (llvm::is_contained(E.Needs, C.Text)) {
      Body += "  ";
      assume(C.Code);
      Body += "\n";
    } else if (E.TellsNeeds) {
      declareOnce("extern void __transver_need(int, const char *, int) "
                  "__attribute__((weak));\n");
      Body += "  if (__transver_need) __transver_need(" +
              std::to_string(C.Cost) + ", \"" + quoted(C.Text) + "\", " +
              C.Code + ");\n";
    }
  }

  void writeNeeds() {
    if (Made.Shares)
      Variables += "  _Bool __entry_shares = 0;\n";
    std::vector<Precondition> All = conditionsOn(Made, Context);
    for (Precondition &C : demandsOf(F, "__entry_"))
      if (llvm::none_of(
              All, [&](const Precondition &O) { return O.Text == C.Text; }))
        All.push_back(std::move(C));
    if (!E.NeedsAreChoices) {
      for (const Precondition &C : All)
        need(C);
      return;
    }
    for (size_t I = 0; I < All.size(); ++I) {
      const std::string Name = NeedChoice + std::to_string(I);
      Before += "enum { " + Name +
                (llvm::is_contained(E.Needs, All[I].Text) ? " = 1" : " = 0") +
                " };\n";
      Body += "  ";
      assume("!" + Name + " || " + All[I].Code);
      Body += "\n";
    }
  }

  const FunctionDecl &F;
  const Entry &E;
  const ASTContext &Context;
  const Reach Can;
  std::string File;
  unsigned Line = 1;
  std::string Before, Variables, Body;
  unsigned Objects = 0, Sizes = 0;
  std::vector<std::string> Blocks;
  Arguments Made;
  /// The pointers to a type so far.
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

std::string entryMain(const FunctionDecl &F, const Entry &E,
                      std::string &Error) {
  for (const ParmVarDecl *P : F.parameters())
    if (!isVisibleAtFileScope(typeOf(*P))) {
      Error = "nobody can call it: the type of '" + P->getNameAsString() +
              "' has no name outside";
      return "";
    }
  return Main(F, E).write();
}

bool readsArguments(const FunctionDecl &Main) {
  return Main.getNumParams() >= 1 && Main.getNumParams() <= 3 &&
         llvm::any_of(Main.parameters(), [](const ParmVarDecl *P) {
           return P->isReferenced() || P->isUsed();
         });
}

bool readsVariables(const FunctionDecl &Main) {
  return Main.getNumParams() > 2 && Main.getParamDecl(2)->isReferenced();
}

std::string mainWithArguments(const FunctionDecl &Main) {
  const std::string Values[] = {"count", "__world_words",
                                readsVariables(Main) ? "__world_variables()"
                                                     : "0"};
  std::string List;
  for (unsigned I = 0; I < Main.getNumParams(); ++I)
    List +=
        (I ? ", (" : "(") +
        transver::declare(typeOf(*Main.getParamDecl(I)).getUnqualifiedType(),
                          "", Main.getASTContext()) +
        ")" + Values[I];
  return "# 1 \"" + std::string(WorldPrefix) +
         "main.c\" 3\nextern int __world_arguments(void);\n"
         "extern char *__world_words[];\n" +
         (readsVariables(Main) ? "extern char **__world_variables(void);\n"
                               : "") +
         "int main(void) { int count = __world_arguments(); " +
         (Main.getReturnType()->isVoidType() ? "" : "return ") + OwnMain + "(" +
         List + ");" +
         (Main.getReturnType()->isVoidType() ? " return 0;" : "") + " }\n";
}

} // namespace transver
