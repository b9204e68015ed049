//===- DescribeInterface.cpp - A unit's functions as plain data -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/DescribeInterface.h"
#include "harness/BodyFacts.h"
#include "harness/api/Names.h"
#include "shared/Wildcards.h"
#include "support/Compat.h"
#include "support/ast/Children.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace clang;

namespace transver {

namespace {

class InterfaceDescriber {
public:
  explicit InterfaceDescriber(ASTContext &Context)
      : Context(Context), SM(Context.getSourceManager()) {
    llvm::DenseMap<FileID, SourceLocation> LastPrototype;
    for (const FunctionDecl *F : fileScopeDecls<FunctionDecl>(Context)) {
      if (!F->isExternallyVisible() || F->isInlined())
        continue;
      const SourceLocation At = SM.getExpansionLoc(F->getLocation());
      const FileID File = SM.getFileID(At);
      if (!F->doesThisDeclarationHaveABody())
        LastPrototype[File] = At;
      else if (LastPrototype.count(File))
        EndOfInterface.insert({File, LastPrototype[File]});
    }
  }

  api::Function describe(const FunctionDecl &Definition) {
    // The definition may spell its types with private typedefs.
    const FunctionDecl *Public = Definition.getFirstDecl();
    if (Public->isImplicit() ||
        Public->getNumParams() != Definition.getNumParams())
      Public = &Definition;
    api::Function F;
    F.Name = Definition.getNameAsString();
    F.File = pathOf(SM.getExpansionLoc(Definition.getLocation()));
    F.Headers = headersOf(*Definition.getFirstDecl());
    F.IsStatic = !Definition.isExternallyVisible();
    const auto *Visibility = Definition.getAttr<VisibilityAttr>();
    F.IsExported =
        Visibility && Visibility->getVisibility() == VisibilityAttr::Default;
    std::string Comment = commentBefore(*Public).lower();
    llvm::erase_if(Comment, llvm::isSpace);
    F.IsHidden = (Visibility && !F.IsExported) ||
                 matchesAny(Comment, "*@internal* *\\internal* forinternaluse* "
                                     "*internaluseonly*");
    F.IsDeprecated =
        Definition.isDeprecated() ||
        matchesAny(
            Comment,
            "*@deprecated* *\\deprecated* deprecated* *functionisdeprecated*");
    F.IsVariadic = Definition.isVariadic();
    F.Result = describe(Public->getReturnType());
    std::vector<std::string> Declarations;
    for (unsigned I = 0; I < Definition.getNumParams(); ++I) {
      api::Variable &P = F.Parameters.emplace_back();
      P.Name = Definition.getParamDecl(I)->getNameAsString();
      P.Ty = describe(Public->getParamDecl(I)->getType());
      P.Ty.Length = describe(Public->getParamDecl(I)->getOriginalType()).Length;
      P.IsDeclaredAsArray =
          Public->getParamDecl(I)->getOriginalType()->isArrayType();
      if (llvm::any_of(Definition.specific_attrs<NonNullAttr>(),
                       [&](const NonNullAttr *A) { return A->isNonNull(I); }))
        P.Uses.emplace_back(); // A later test for null then does not count.
      Declarations.push_back(api::declare(P.Ty.Spelling, P.Name));
    }
    if (F.IsVariadic || Declarations.empty())
      Declarations.push_back(F.IsVariadic ? "..." : "void");
    F.Prototype = api::declare(F.Result.Spelling,
                               F.Name + "(" +
                                   (Public->hasWrittenPrototype()
                                        ? llvm::join(Declarations, ", ")
                                        : "") +
                                   ")");
    collectBodyFacts(Definition, F);
    return F;
  }

  /// Describes the records that earlier descriptions refer to.
  std::vector<api::Record> describeRecords() {
    std::vector<api::Record> All;
    for (size_t I = 0; I < Records.size(); ++I) {
      const RecordDecl &D = *Records[I];
      api::Record &R = All.emplace_back();
      R.Name = recordName(D);
      R.Spelling =
          (D.getIdentifier() ? D.getKindName().str() + " " : "") + R.Name;
      R.Headers = headersOf(D);
      R.IsSystem = SM.isInSystemHeader(D.getLocation());
      R.IsUnion = D.isUnion();
      for (const FieldDecl *Field : D.fields())
        R.Members.push_back(
            {Field->getName().str(), describe(Field->getType())});
    }
    return All;
  }

  /// Returns the #include lines and type declarations of the main file.
  std::vector<std::string> declarations(const TokenBuffer &Tokens) const {
    std::vector<std::string> Lines;
    TokenRange Last = {0, 0};
    for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
      SourceLocation At = SM.getExpansionLoc(D->getLocation()), Header;
      while (At.isValid() && SM.getFileID(At) != SM.getMainFileID())
        At = SM.getIncludeLoc(SM.getFileID(Header = At));
      if (At.isInvalid())
        continue;
      if (Header.isValid()) {
        const StringRef Text =
            SM.getBufferData(SM.getMainFileID()).substr(SM.getFileOffset(At));
        const std::string Line =
            "#include " + (Text.take_front() == "<"
                               ? Text.split('>').first.str() + ">"
                               : '"' + pathOf(Header) + '"');
        if (matchesAny(Line, "*.h> *.h\"") && !llvm::is_contained(Lines, Line))
          Lines.push_back(Line);
        continue;
      }
      TokenRange Range = Tokens.rangeOf(D->getSourceRange());
      const auto *Tag = dyn_cast<TagDecl>(D);
      if (!isa<TypeDecl>(D) || Range.empty())
        continue;
      // The source range omits trailing attributes.
      while ((!Tag || Tag->isFreeStanding()) && Range.End < Tokens.size() &&
             StringRef(Tokens.text({Range.End, Range.End + 1})).trim() != ";")
        ++Range.End;
      if (Range.Begin < Last.End)
        Lines.pop_back();
      Lines.push_back(llvm::json::fixUTF8(Tokens.text(Last = Range)) + ";");
    }
    return Lines;
  }

private:
  mutable llvm::StringMap<std::string> RealPaths;

  std::string pathOf(SourceLocation At) const {
    const StringRef Name = SM.getFilename(At);
    const auto [Known, IsNew] = RealPaths.try_emplace(Name);
    if (SmallString<128> Path; IsNew)
      Known->second =
          (llvm::sys::fs::real_path(Name, Path) ? Name : Path.str()).str();
    return Known->second;
  }

  /// Returns the text of the block comment directly before \p D, or of the last line comment.
  StringRef commentBefore(const Decl &D) const {
    const auto [File, Offset] = SM.getDecomposedExpansionLoc(D.getBeginLoc());
    // The declaration's line may begin with a macro that expands to nothing.
    StringRef Text = SM.getBufferData(File).take_front(Offset);
    if (Text.substr(Text.rfind('\n') + 1).contains(';'))
      return "";
    Text = Text.take_front(Text.rfind('\n') + 1).drop_back(Text.contains('\n'));
    StringRef Line = Text.substr(Text.rfind('\n') + 1).trim();
    if (Line.consume_front("//"))
      return Line.ltrim("/! ");
    // A comment after another declaration belongs to that one.
    if (!compat::endsWith(Line, "*/") || Line.split("/*").first.contains(';'))
      return "";
    return Text.rsplit("/*").second.ltrim("*! \t\r\n");
  }

  std::vector<std::string> headersOf(const Decl &D) const {
    SourceLocation At = SM.getExpansionLoc(D.getLocation());
    if (const SourceLocation End = EndOfInterface.lookup(SM.getFileID(At));
        End.isValid() && End < At)
      return {};
    std::vector<std::string> Headers;
    for (; At.isValid() && compat::endsWith(SM.getFilename(At), ".h");
         At = SM.getIncludeLoc(SM.getFileID(At)))
      Headers.push_back(pathOf(At));
    return Headers;
  }

  api::Type describe(QualType T) {
    api::Type Result;
    Result.Spelling = "@";
    T.getUnqualifiedType().getAsStringInternal(Result.Spelling,
                                               Context.getPrintingPolicy());
    if (Result.Spelling == "struct __va_list_tag *@")
      Result.Spelling = "__builtin_va_list @";
    if (matchesAny(Result.Spelling, "*(unnamed* *(anonymous* *va_list*") ||
        T->isVariablyModifiedType())
      return Result;
    // This integer is really a pointer, which a caller cannot make up.
    for (const auto *Typedef = T->getAs<TypedefType>(); Typedef;
         Typedef = Typedef->desugar()->getAs<TypedefType>())
      if (matchesAny(Typedef->getDecl()->getName(), "pthread_t thrd_t"))
        return Result;
    if (const auto *Typedef = T->getAs<TypedefType>())
      Result.Name = Typedef->getDecl()->getNameAsString();
    if (!T->isIncompleteType() && !T->isFunctionType())
      Result.Bytes = Context.getTypeSizeInChars(T).getQuantity();
    Result.IsSigned = T->isSignedIntegerType();
    Result.IsConst = T.isConstQualified();
    Result.IsPlainChar = Context.hasSameUnqualifiedType(T, Context.CharTy);
    Result.Kind = describeParts(T, Result);
    return Result;
  }

  api::TypeKind describeParts(QualType T, api::Type &Result) {
    using Kind = api::TypeKind;
    if (T->isPointerType()) {
      Result.Parts = {describe(T->getPointeeType())};
      return Kind::Pointer;
    }
    if (const ArrayType *Array = Context.getAsArrayType(T)) {
      Result.Parts = {describe(Array->getElementType())};
      Result.Length =
          Result.Bytes / std::max<int64_t>(1, Result.Parts[0].Bytes);
      return Kind::Array;
    }
    if (const auto *Signature = T->getAs<FunctionType>()) {
      Result.Parts = {describe(Signature->getReturnType())};
      if (const auto *Prototype = dyn_cast<FunctionProtoType>(Signature)) {
        for (const QualType Parameter : Prototype->param_types())
          Result.Parts.push_back(describe(Parameter));
        Result.IsVariadic = Prototype->isVariadic();
      }
      return Kind::Function;
    }
    if (const RecordDecl *Record = T->getAsRecordDecl()) {
      if (Result.Name == "FILE")
        return Kind::Stream;
      Result.Name = recordName(*Record);
      if (Record->getDefinition())
        Records.insert(Record->getDefinition());
      return Kind::Record;
    }
    if (const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl())) {
      unsigned Bits = 0, Others = 0;
      for (const EnumConstantDecl *Constant : Enum->enumerators()) {
        Result.Enumerators.push_back(Constant->getNameAsString());
        Bits += Constant->getInitVal().isPowerOf2() && Constant->getInitExpr();
        Others +=
            !Constant->getInitVal().isPowerOf2() && Constant->getInitVal() != 0;
      }
      Result.IsBitMask = Bits >= 3 + 2 * Others;
      return Result.Enumerators.empty() ? Kind::Other : Kind::Enum;
    }
    return T->isVoidType()           ? Kind::Void
           : T->isBooleanType()      ? Kind::Bool
           : T->isIntegerType()      ? Kind::Integer
           : T->isRealFloatingType() ? Kind::Real
                                     : Kind::Other;
  }

  ASTContext &Context;
  const SourceManager &SM;
  /// For a header that also holds the implementation, its last public
  /// prototype.
  llvm::DenseMap<FileID, SourceLocation> EndOfInterface;
  llvm::SetVector<const RecordDecl *> Records;
};

} // namespace

api::Interface describeInterface(ASTContext &Context, const TokenBuffer &Tokens,
                                 ArrayRef<StatedPrecondition> Preconditions) {
  llvm::StringMap<std::vector<std::string>> Stated;
  for (const StatedPrecondition &Each : Preconditions) {
    const FunctionDecl *F = declarationFor(Each, Context);
    if (!F || !F->getDefinition() ||
        F->getNumParams() != F->getDefinition()->getNumParams())
      continue;
    Stated[F->getName()].push_back(
        api::replaceIdentifiers(Each.Condition, [&](StringRef Name) {
          for (unsigned I = 0; I < F->getNumParams(); ++I)
            if (F->getParamDecl(I)->getName() == Name)
              return F->getDefinition()->getParamDecl(I)->getNameAsString();
          return Name.str();
        }));
  }
  InterfaceDescriber Describer(Context);
  api::Interface Unit;
  for (const FunctionDecl *F : definedFunctions(Context))
    if (!Context.getSourceManager().isInSystemHeader(F->getLocation()))
      Unit.Functions.emplace_back(Describer.describe(*F)).Preconditions =
          Stated.lookup(F->getName());
  Unit.Records = Describer.describeRecords();
  Unit.Declarations = Describer.declarations(Tokens);
  return Unit;
}

} // namespace transver
