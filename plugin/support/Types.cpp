//===- Types.cpp - The names of types in generated code -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Types.h"
#include "clang/AST/Attr.h"
#include "clang/AST/Decl.h"
#include "clang/AST/PrettyPrinter.h"

using namespace clang;

namespace transver {
namespace {

PrintingPolicy policy(const ASTContext &Context) {
  PrintingPolicy Policy = Context.getPrintingPolicy();
  Policy.SuppressTagKeyword = false;
  Policy.AnonymousTagLocations = false;
  Policy.Bool = false;
  return Policy;
}

/// Returns true if the spelling of Type is valid only at its original location,
/// as with `typeof (p->next)` or an attribute from a macro.
bool hasLocalSpelling(QualType Type, const ASTContext &Context) {
  for (;;) {
    if (isa<TypedefType>(Type))
      return false;
    if (isa<TypeOfExprType, TypeOfType, MacroQualifiedType, AttributedType>(
            Type))
      return true;
    QualType Next = Type.getSingleStepDesugaredType(Context);
    if (Next != Type)
      Type = Next;
    else if (const auto *Pointer = dyn_cast<PointerType>(Type))
      Type = Pointer->getPointeeType();
    else if (const auto *Array = dyn_cast<ArrayType>(Type))
      Type = Array->getElementType();
    else
      return false;
  }
}

} // namespace

static bool mayMentionTag(const Type *T) {
  if (T != T->getPointeeOrArrayElementType())
    return mayMentionTag(T->getPointeeOrArrayElementType());
  const auto In = [](QualType Part) {
    return mayMentionTag(Part.getTypePtr());
  };
  if (const auto *F = T->getAs<FunctionProtoType>())
    return In(F->getReturnType()) || llvm::any_of(F->param_types(), In);
  return !QualType(T, 0).getAtomicUnqualifiedType()->isBuiltinType() &&
         !T->isAnyComplexType();
}

bool canDeclareEarlier(const VarDecl &V) {
  const QualType T = V.getType().getCanonicalType();
  return V.isFileVarDecl() && V.isExternallyVisible() && !V.getTLSKind() &&
         !T.hasQualifiers() && !mayMentionTag(T.getTypePtr()) &&
         llvm::all_of(V.getMostRecentDecl()->attrs(), [](const Attr *A) {
           return isa<UsedAttr, UnusedAttr, AlignedAttr>(A);
         });
}

const TypeDecl *namedBy(QualType Type) {
  for (;;) {
    if (const auto *Typedef = Type->getAs<TypedefType>())
      return Typedef->getDecl();
    if (const TagDecl *Tag = Type->getAsTagDecl())
      return Tag;
    if (const auto *Pointer = Type->getAs<PointerType>())
      Type = Pointer->getPointeeType();
    else if (const ArrayType *Array = Type->getAsArrayTypeUnsafe())
      Type = Array->getElementType();
    else
      return nullptr;
  }
}

const TagDecl *tagless(QualType Type) {
  const auto *Tag = dyn_cast_or_null<TagDecl>(namedBy(Type));
  return Tag && !Tag->getIdentifier() && !Tag->getTypedefNameForAnonDecl()
             ? Tag
             : nullptr;
}

SourceLocation definitionOf(QualType Type) {
  const TypeDecl *Named = namedBy(Type);
  if (const auto *Tag = dyn_cast_or_null<TagDecl>(Named))
    if (Tag->getDefinition())
      Named = Tag->getDefinition();
  return Named ? Named->getLocation() : SourceLocation();
}

std::string typeName(QualType Type, const ASTContext &Context) {
  QualType Canonical = Context.getCanonicalType(Type);
  // Fast path: Clang's type printer is slow even for `int`.
  if (const auto *Builtin = dyn_cast<BuiltinType>(Canonical))
    return Builtin->getName(policy(Context)).str();
  return Canonical.getUnqualifiedType().getAsString(policy(Context));
}

std::string declare(QualType Type, StringRef Name, const ASTContext &Context) {
  bool IsScalar = Type->isArithmeticType() && !Type->isEnumeralType();
  if (IsScalar || hasLocalSpelling(Type, Context))
    Type = Context.getCanonicalType(Type);
  Type = Type.getUnqualifiedType();
  if (const auto *Atomic = Type->getAs<AtomicType>())
    Type = Atomic->getValueType().getUnqualifiedType();
  std::string Text = Name.str();
  Type.getAsStringInternal(Text, policy(Context));
  return Text;
}

bool isNameable(QualType Type) {
  return !Type->isVariablyModifiedType() && !tagless(Type);
}

bool isVisibleAtFileScope(QualType Type) {
  const TypeDecl *Named = namedBy(Type);
  return isNameable(Type) &&
         (!Named ||
          Named->getDeclContext()->getRedeclContext()->isTranslationUnit());
}

bool isKnown(QualType T) {
  if (isVisibleAtFileScope(T))
    return true;
  const TagDecl *Tag = tagless(T);
  return Tag && Tag->getDeclContext()->isTranslationUnit();
}

std::string typeSuffix(QualType Type, const ASTContext &Context) {
  if (Type->isPointerType())
    return "ptr";
  std::string Suffix;
  for (char C : typeName(Type, Context))
    if (isalnum(static_cast<unsigned char>(C)))
      Suffix += C;
    else if (!Suffix.empty() && Suffix.back() != '_')
      Suffix += '_';
  while (!Suffix.empty() && Suffix.back() == '_')
    Suffix.pop_back();
  return Suffix;
}

QualType writtenType(const Expr *E, QualType Type) {
  const auto *L = dyn_cast<CompoundLiteralExpr>(E);
  const auto *List = L && L->getLParenLoc().isInvalid()
                         ? dyn_cast<InitListExpr>(L->getInitializer())
                         : nullptr;
  return List && List->getNumInits() == 1
             ? List->getInit(0)->getType().getUnqualifiedType()
             : Type;
}

bool isComma(const Expr &E) {
  const auto *B = dyn_cast<BinaryOperator>(E.IgnoreImpCasts());
  return B && B->getOpcode() == BO_Comma;
}

QualType bare(QualType T, const ASTContext &Context) {
  T = Context.getCanonicalType(T).getUnqualifiedType();
  if (const auto *Atomic = T->getAs<AtomicType>())
    T = Context.getCanonicalType(Atomic->getValueType());
  if (const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl()))
    T = Context.getCanonicalType(Enum->getIntegerType());
  return T.getUnqualifiedType();
}

DeclContextLookupResult lookupGlobal(StringRef Name,
                                     const ASTContext &Context) {
  return Context.getTranslationUnitDecl()->lookup(&Context.Idents.get(Name));
}

bool definesFunction(const ASTContext &Context, StringRef Name) {
  return llvm::any_of(lookupGlobal(Name, Context),
                      [](const NamedDecl *D) { return D->hasBody(); });
}

const FunctionDecl *functionNamed(StringRef Name, const ASTContext &Context) {
  return lookupGlobal(Name, Context).find_first<FunctionDecl>();
}

bool containsVolatile(QualType T, const ASTContext &Context) {
  T = Context.getBaseElementType(T);
  if (T.isVolatileQualified() || T->isAtomicType())
    return true;
  if (const RecordDecl *R = T->getAsRecordDecl())
    if (const RecordDecl *D = R->getDefinition())
      for (const FieldDecl *F : D->fields())
        if (containsVolatile(F->getType(), Context))
          return true;
  return false;
}

bool containsArray(QualType T) {
  const RecordDecl *R = T->getAsRecordDecl();
  return T->isArrayType() ||
         (R && llvm::any_of(R->fields(), [](const FieldDecl *F) {
            return containsArray(F->getType());
          }));
}

uint64_t countScalars(QualType T, const ASTContext &Context) {
  if (const auto *Array = Context.getAsConstantArrayType(T))
    return llvm::SaturatingMultiply(
        Array->getSize().getLimitedValue(),
        countScalars(Array->getElementType(), Context));
  const RecordDecl *R = T->getAsRecordDecl();
  if (!R)
    return 1;
  uint64_t Count = 0;
  for (const FieldDecl *F : R->fields())
    Count = llvm::SaturatingAdd(Count, countScalars(F->getType(), Context));
  return Count;
}

bool holdsPointer(QualType T, const ASTContext &Context) {
  T = bare(Context.getBaseElementType(T), Context);
  const RecordDecl *Record = T->getAsRecordDecl();
  if (!Record)
    return T->isPointerType();
  return !Record->getDefinition() ||
         llvm::any_of(Record->getDefinition()->fields(),
                      [&](const FieldDecl *F) {
                        return holdsPointer(F->getType(), Context);
                      });
}

bool isReferencedIn(const ASTContext &Context, StringRef Name) {
  return llvm::any_of(lookupGlobal(Name, Context), [](const Decl *D) {
    return D->isReferenced() || D->isUsed();
  });
}

} // namespace transver
