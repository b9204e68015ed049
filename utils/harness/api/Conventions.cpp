//===- Conventions.cpp - What a function expects of its arguments ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/api/Conventions.h"
#include "harness/api/Names.h"
#include "harness/api/Parameters.h"

using namespace llvm;

namespace transver::api {

void Convention::set(StringRef Flag, bool Value) {
  erase_if(Flags, [&](StringRef Each) { return Each == Flag; });
  if (Value)
    Flags.push_back(Flag);
}

bool isSize(const Variable &V) {
  const Type &T = V.Ty.Kind == TypeKind::Pointer ? pointee(V.Ty) : V.Ty;
  return T.Kind == TypeKind::Integer && !T.IsPlainChar &&
         (T.Bytes > 1 || &T == &V.Ty) && !suggestsIndex(V.Name) &&
         suggestsLength(V.Name, T.Name) != Hint::None;
}

namespace {

constexpr StringLiteral OutputNames =
    "out* *out dst* dest* result res ret err* to";

bool isScalar(const Type &T) {
  return T.Kind == TypeKind::Integer || T.Kind == TypeKind::Real ||
         T.Kind == TypeKind::Bool || T.Kind == TypeKind::Enum;
}

/// Returns true if \p P points to a position in the input, which is advanced.
bool isCursor(const Variable &P) {
  const Type &Byte = pointee(pointee(P.Ty));
  return Byte.IsConst && Byte.Bytes == 1 &&
         (P.Summary & (Read | Written | WrittenFirst | Indexed)) ==
             (Read | Written);
}

class ConventionGuesser {
public:
  ConventionGuesser(const Function &F, const PublicInterface &API)
      : F(F), API(API) {}

  CallConvention run() {
    for (const Variable &P : F.Parameters)
      All.push_back({&P});
    pairExtents();
    for (Convention &C : All) {
      if (C.R == Role::Extent)
        continue;
      C.R = roleOf(C);
      if (C.R == Role::Unsupported && C.Extent && !(C.Var->Summary & Freed) &&
          All[*C.Extent].Var->Ty.Kind == TypeKind::Integer)
        C.R = Role::Empty;
      // Of an array of objects, the harness has only one element.
      if (const Convention *Array = &C == All.data() ? nullptr : &C - 1;
          Array && Array->R == Role::Object &&
          pointsTo(Array->Var->Ty, TypeKind::Record) &&
          (Array->Var->Summary & Indexed ||
           matchesAny(Array->Var->Name, "*s")) &&
          Array != All.data() && C.R == Role::Number && isSize(*C.Var))
        C.Text = "0, 1";
      C.set("TV_NULLABLE", C.Var->Summary & NullTested);
    }
    relateObjects();
    inheritKindTests();
    copy_if(F.Assertions, std::back_inserter(Result.Guards),
            [&](StringRef Condition) { return isPublicPredicate(Condition); });
    Result.Success = F.Success;
    // A lazily created singleton looks like any other new object.
    Result.IsResultBorrowed =
        F.Effects & StoresGlobalPointers && !isConstructorName(F.Name) &&
        mentions(F.Name, "get* instance global shared current find lookup");
    if (F.IsVariadic && (All.empty() || All.back().R != Role::String ||
                         !mentions(F.Name, "*printf *fmt format")))
      Result.SkipReason = "its variadic arguments are unknown";
    if (mentions(F.Name, "set* init* use register") &&
        (F.Effects & WritesGlobals || !isConstructorName(F.Name)) &&
        mentions(F.Name, "hook* *alloc* mem memory memutil free") &&
        any_of(All,
               [&](const Convention &C) {
                 return C.R == Role::Callback ||
                        (C.R == Role::Object && F.Effects & WritesGlobals);
               }) &&
        F.Result.Kind != TypeKind::Pointer)
      Result.SkipReason = "it replaces the allocator of existing objects";
    if (F.Effects & WritesGlobals && All.empty() && isDestructorName(F.Name))
      Result.SkipReason = "it shuts the library down";
    if (F.IsDeprecated)
      Result.SkipReason = "it is deprecated";
    return std::move(Result);
  }

private:
  /// Returns true if a caller can evaluate \p Condition, and it calls a public
  /// function, as `is_array(item)` does.
  bool isPublicPredicate(StringRef Condition) const {
    bool HasCall = false,
         IsVisible = Condition.find_first_of(".,\"") == StringRef::npos &&
                     !Condition.contains("->");
    replaceIdentifiers(Condition, [&](StringRef Name) {
      const bool IsCall = any_of(
          API.Functions, [&](const Function *G) { return G->Name == Name; });
      HasCall |= IsCall;
      IsVisible &= IsCall || Name == Name.upper() ||
                   any_of(F.Parameters,
                          [&](const Variable &P) { return P.Name == Name; });
      return "";
    });
    return HasCall && IsVisible;
  }

  /// If `array_size(a)` asserts `is_array(a)`, requires the same for the other
  /// functions named `array_*`.
  void inheritKindTests() {
    if (All.empty() || All[0].R != Role::Object || !F.Assertions.empty())
      return;
    for (const Function *G : API.Functions) {
      if (G->Assertions.empty() || G->Parameters.empty() ||
          API.objectName(G->Parameters[0].Ty) != API.objectName(All[0].Var->Ty))
        continue;
      StringRef Test = G->Assertions[0];
      if (!Test.consume_back("(" + G->Parameters[0].Name + ")"))
        continue;
      const StringRef Family = StringRef(G->Name).rsplit('_').first;
      const std::string Guard = (Test + "(" + All[0].Var->Name + ")").str();
      if (matchesAny(F.Name, Family.str() + "_*") &&
          mentions(Family, Test.rsplit('_').second) && isPublicPredicate(Guard))
        return Result.Guards.push_back(Guard);
    }
  }

  bool isVersionString(const Variable &P) const {
    return pointee(P.Ty).IsPlainChar && pointee(P.Ty).IsConst &&
           mentions(P.Name, "version ver") && mentions(F.Name, "init* create*");
  }

  /// Returns true if \p P may point to several elements.
  bool mayBeArray(const Variable &P) const {
    const Type &Element = pointee(P.Ty);
    if (P.Name == "argv" || (P.IsDeclaredAsArray && !Element.IsConst &&
                             API.findRecord(Element.Name)))
      return true;
    if (Element.Kind == TypeKind::Record)
      return API.findRecord(Element.Name) &&
             !API.hasConstructor(Element.Name) &&
             !API.hasInitializer(Element.Name) && P.Summary & Indexed &&
             API.initializedBy(F) != &P &&
             (&P != F.Parameters.data() || matchesAny(P.Name, "*s") ||
              Element.IsConst);
    if (!API.objectName(P.Ty).empty() || P.Summary & UsedAsPath ||
        (Element.IsConst && mentions(P.Name, "*filename")))
      return false;
    if (Element.Kind == TypeKind::Pointer)
      return P.Summary & Indexed || isCursor(P);
    if (Element.Kind == TypeKind::Void)
      return !mentions(P.Name, ContextNames);
    return isScalar(Element) &&
           (Element.Bytes == 1 || (Element.IsConst && !(P.Summary & Read)) ||
            P.Summary & (Indexed | Stored) || F.Name.empty());
  }

  bool isExtentOf(const Variable &Extent, const Variable &Array) const {
    if (Extent.Ty.Kind != TypeKind::Pointer)
      return isSize(Extent);
    if (isSize(Extent))
      return Extent.Summary & Read &&
             !(Extent.Summary & (WrittenFirst | Indexed));
    return !(Extent.Summary & UsedAsString) &&
           pointee(Extent.Ty).Spelling ==
               pointee(isCursor(Array) ? pointee(Array.Ty) : Array.Ty)
                   .Spelling &&
           suggestsEnd(Extent.Name) != Hint::None;
  }

  void pairExtents() {
    const auto Pair = [&](size_t Array, size_t Extent) {
      if (Extent >= All.size() || Extent == Array || All[Array].Extent ||
          All[Array].R == Role::Extent || All[Extent].R == Role::Extent ||
          All[Extent].Extent || !mayBeArray(*All[Array].Var) ||
          !isExtentOf(*All[Extent].Var, *All[Array].Var))
        return;
      All[Array].Extent = Extent;
      All[Extent].R = Role::Extent;
    };
    for (size_t I = 0; I < All.size(); ++I)
      for (size_t J = 0; J < All.size(); ++J)
        if (const std::string &Name = All[I].Var->Name;
            Name.size() > 1 &&
            matchesAny(All[J].Var->Name, Name + "* *_" + Name))
          Pair(I, J);
    // In `encode(in, out, length)`, the length is that of the input.
    for (size_t I = 0; I + 2 < All.size(); ++I)
      if (const Variable &In = *All[I].Var;
          pointee(In.Ty).IsConst && !(In.Summary & Scanned) &&
          In.Summary & Indexed && All[I + 1].Var->Summary & Written &&
          !isSize(*All[I + 1].Var) &&
          matchesAny(All[I + 2].Var->Name, "n len length count"))
        Pair(I, I + 2);
    // In the ABI check `init(s, version, size)`, the size is that of a struct.
    for (const int Distance : {1, -1})
      for (size_t I = 0; I < All.size(); ++I)
        if (!isVersionString(*All[I].Var) &&
            (Distance > 0 || I == 1 || F.Name.empty() ||
             !pointee(All[I].Var->Ty).IsPlainChar))
          Pair(I, I + Distance);
    // In `format(out, value, capacity)`, numbers stand between the two.
    for (size_t I = 0; I < All.size(); ++I)
      if (pointee(All[I].Var->Ty).Bytes == 1 &&
          All[I].Var->Summary & WrittenFirst)
        for (size_t J = I + 1; J < All.size() && isScalar(All[J].Var->Ty); ++J)
          if (mentions(All[J].Var->Name,
                       "cap capacity *size max* avail* buflen"))
            Pair(I, J);
  }

  /// Returns true if a parameter other than its extent may bound the array \p
  /// C.
  bool hasOtherSize(const Convention &C) const {
    return any_of(All, [&](const Convention &Other) {
      if (Other.Var->Ty.Kind != TypeKind::Integer)
        return false;
      if (C.Extent)
        return Other.R != Role::Extent && isSize(*Other.Var) &&
               (&Other == &All[*C.Extent] + 1 ||
                mentions(Other.Var->Name, "width height"));
      return Other.R == Role::Extent
                 ? &Other == &C + 2
                 : isSize(*Other.Var) || Other.Var->Summary & Subscript;
    });
  }

  Role roleOf(Convention &C) const {
    const Variable &P = *C.Var;
    const Type &Element = pointee(P.Ty);
    if (isScalar(P.Ty))
      return mentions(P.Name, "fd fildes") ||
                     (mentions(F.Name, "*fd") &&
                      matchesAny(P.Name, "in out input output"))
                 ? Role::Descriptor
                 : Role::Number;
    if (!API.objectName(P.Ty).empty() && !C.Extent)
      return isConstructed(P) ? Role::NewObject : Role::Object;
    switch (Element.Kind) {
    case TypeKind::Other:
      return Role::Unsupported;
    case TypeKind::Function:
      return Role::Callback;
    case TypeKind::Stream:
      C.set("TV_FREED", P.Summary & (Freed | Stored));
      return Role::Stream;
    case TypeKind::Pointer:
      return roleOfIndirect(C);
    case TypeKind::Record:
      if (!API.findRecord(Element.Name))
        return Role::Unsupported;
      if (P.Summary & Written || (P.IsDeclaredAsArray && !Element.IsConst))
        return Role::Output;
      return all_of(API.findRecord(Element.Name)->Members,
                    [](const Variable &M) { return isScalar(M.Ty); })
                 ? Role::Input
                 : Role::Unsupported;
    default:
      return roleOfBuffer(C);
    }
  }

  /// Returns true if \p P receives the result of a parser. The writes may be
  /// invisible, because they go through the parser's own state.
  bool isParseResult(const Variable &P, const Record &R) const {
    return mentions(F.Name, "parse") && pointsTo(P.Ty, TypeKind::Record) &&
           !pointee(P.Ty).IsConst && !API.hasConstructor(R.Name) &&
           !API.hasInitializer(R.Name) &&
           !mentions(
               R.Name,
               "*parser lexer reader state ctx context conf* opt* setting*") &&
           any_of(F.Parameters,
                  [](const Variable &Other) {
                    return pointsTo(Other.Ty, TypeKind::Integer) &&
                           pointee(Other.Ty).IsConst;
                  }) &&
           any_of(R.Members,
                  [&](const Variable &M) { return API.isState(R, M); }) &&
           none_of(R.Members, [&](const Variable &M) {
             // The caller has to provide what the library never assigns.
             return pointsTo(M.Ty, TypeKind::Function) ||
                    (pointsTo(M.Ty, TypeKind::Record) && !API.isState(R, M));
           });
  }

  bool isConstructed(const Variable &P) const {
    const std::string Name = API.objectName(P.Ty);
    if (API.initializedBy(F) == &P)
      return true;
    if (const Record *R = API.findRecord(Name); R && isParseResult(P, *R))
      return true;
    if (!API.findRecord(Name) || !(P.Summary & WrittenFirst) ||
        P.Summary & Freed || isDestructorName(F.Name))
      return false;
    return (!API.hasConstructor(Name) && !API.hasInitializer(Name) &&
            !mentions(F.Name, "set*")) ||
           (P.Summary & Cleared && !mentions(F.Name, "*reset *clear"));
  }

  Role roleOfIndirect(Convention &C) const {
    const Variable &P = *C.Var;
    const Type &Element = pointee(P.Ty);
    const bool IsInput =
        Element.IsConst ||
        ((P.Summary & Read || P.Name == "argv") && !(P.Summary & WrittenFirst));
    if (P.Summary & Freed)
      return Role::Unsupported;
    if (C.Extent && isCursor(P))
      return Role::Cursor;
    if (C.Extent && !IsInput)
      return Role::Output;
    if (!API.objectName(Element).empty()) {
      if (P.Summary & Indexed)
        return Role::Unsupported;
      return IsInput && !isConstructorName(F.Name) ? Role::ObjectInOut
                                                   : Role::ObjectOut;
    }
    if (!IsInput || mentions(P.Name, OutputNames))
      return C.Extent ? Role::Output : Role::Scratch;
    // A cursor with a separate limit cannot be built from one string.
    const bool HasLimit = !C.Extent && any_of(All, [](const Convention &Other) {
      return Other.R != Role::Extent &&
             (isSize(*Other.Var) || mentions(Other.Var->Name, "*end limit"));
    });
    return pointee(Element).IsPlainChar && !HasLimit ? Role::Strings
                                                     : Role::Unsupported;
  }

  Role roleOfBuffer(Convention &C) const {
    const Variable &P = *C.Var;
    const Type &Element = pointee(P.Ty);
    const bool IsVoid = Element.Kind == TypeKind::Void;
    if (IsVoid && !C.Extent && P.Summary & Structured)
      return Role::Object;
    if (P.Summary & Freed && !(P.Summary & Stored))
      return Role::Unsupported;
    if (P.Summary & UsedAsPath ||
        (!C.Extent && mentions(F.Name, "file") &&
         mentions(F.Name, "parse load read open write save") &&
         mentions(P.Name, "*path filename fname")))
      return Role::Path;
    const bool IsOutput =
        !Element.IsConst &&
        (P.Summary & WrittenFirst || mentions(P.Name, OutputNames) ||
         (P.Summary & Written && !(P.Summary & Read)));
    if (C.Extent) {
      const Variable &Extent = *All[*C.Extent].Var;
      C.set(
          "TV_GUESSED",
          hasOtherSize(C) ||
              mentions(Extent.Name, "bit* nbits charlen nchars") ||
              (IsVoid && mentions(Extent.Name, "count n nmemb nelem* nitems")));
      C.set("TV_TERMINATED",
            P.Summary & UsedAsString ||
                (P.Summary & Stored && !Element.IsConst &&
                 mentions(P.Name, "str string")) ||
                ((mentions(Extent.Name, "max*") || Extent.Uses.empty() ||
                  (IsVoid && mentions(F.Name, "str string"))) &&
                 P.Summary & Scanned));
      return IsOutput ? Role::Output : Role::Input;
    }
    if (mentions(P.Name, "*end limit") && Element.IsConst &&
        !(P.Summary & UsedAsString))
      return Role::Unsupported;
    if (Element.IsConst && Element.Bytes <= 1 && !P.Ty.Length &&
        mentions(P.Name, "str string text") && !hasOtherSize(C))
      return Role::String;
    if (IsVoid && !IsOutput && !(P.Summary & Scanned))
      return Role::Element;
    const bool IsText =
        Element.Bytes <= 1 && !P.Ty.Length &&
        (P.Summary & Scanned ||
         (Element.IsPlainChar &&
          (Element.IsConst || !mentions(P.Name, "*buf buffer"))));
    if (IsText && !IsOutput) {
      const bool MayGrow = P.Summary & Written &&
                           mentions(F.Name, "*cat append insert prepend pad");
      C.set("TV_GUESSED",
            MayGrow || (!(P.Summary & Scanned) &&
                        (hasOtherSize(C) || P.Summary & Written)));
      return Role::String;
    }
    C.set("TV_GUESSED");
    // An array of lengths describes other arguments, so it stays zero.
    return Element.IsConst && !isSize(P) ? Role::Input : Role::Scratch;
  }

  /// Returns true if the function is a destructor of its only object, rather
  /// than one that deletes a part of it.
  bool destroys(const Convention &C) const {
    if (All.size() == 1 && F.Effects & Deallocates &&
        matchesAny(F.Name, "*_end *End *_stop *Stop *_drop *_exit *_unload"))
      return true;
    if (!isDestructorName(F.Name) || mentions(F.Name, "is get set has remove"))
      return false;
    if (C.Var->Summary & Freed || C.R == Role::ObjectInOut)
      return API.objectName(F.Result).empty();
    return !mentions(F.Name, "first last front back head tail min max top") &&
           all_of(All, [&](const Convention &Other) {
             return &Other == &C || Other.R == Role::Callback;
           });
  }

  bool isLinkedList(const Type &T) const {
    const std::string Name = API.objectName(T);
    return !API.hasConstructor(Name) && !API.hasInitializer(Name) &&
           mentions(Name, "*list node entry link");
  }

  void relateObjects() {
    Convention *Subject = nullptr;
    for (Convention &C : All) {
      if (C.R != Role::Object && C.R != Role::ObjectInOut)
        continue;
      const int64_t Uses = C.Var->Summary;
      const bool IsConst = pointee(C.Var->Ty).IsConst;
      C.set("TV_MODIFIED",
            !IsConst && (F.Effects & ModifiesObjects || Uses & Written));
      C.set("TV_FREED", Uses & Freed || C.R == Role::ObjectInOut);
      // The function may expect an array, such as one that ends with a sentinel.
      C.set("TV_GUESSED", Uses & Indexed && !(Uses & Cleared));
      // A function that frees nothing may leave that to the real destructor.
      const bool IsLast = F.Effects & Deallocates &&
                          (isDefiniteDestructorName(F.Name) ||
                           !API.hasDestructor(API.objectName(C.Var->Ty)));
      C.set(IsLast || C.has("TV_FREED") ? "TV_DESTROYED" : "TV_FINISHED",
            destroys(C));
      C.set("TV_COPIED", C.Var->Ty.Kind == TypeKind::Record);
      // In `s = grow(s)`, the result takes over the memory of the argument.
      const bool IsMoved = C.Var->Ty.Kind == TypeKind::Record &&
                           C.Var->Ty.Name == F.Result.Name &&
                           F.Effects & ModifiesObjects;
      C.set("TV_ESCAPES",
            (IsMoved || Uses & StoredGlobally) && !C.has("TV_DESTROYED"));
      if (C.has("TV_DESTROYED") || C.R == Role::ObjectInOut)
        C.set("TV_NULLABLE", false);
      // A list without a constructor starts as a null pointer.
      if (C.R == Role::ObjectInOut && Uses & Written &&
          isLinkedList(pointee(C.Var->Ty))) {
        C.set("TV_NULLABLE",
              mentions(F.Name, "add append prepend insert push"));
        C.set("TV_ESCAPES", !C.has("TV_DESTROYED"));
      }
      if (!Subject) {
        Subject = &C;
        if (!IsConst && mentions(F.Name, "final finalize finish"))
          C.set("TV_FINISHED");
        continue;
      }
      const bool IsPart =
          !IsConst && !C.has("TV_DESTROYED") && &C == Subject + 1 &&
          (mentions(F.Name, "remove del delete detach erase unlink") ||
           (All.size() > 2 && All.back().R == Role::Object &&
            mentions(F.Name, "replace")) ||
           mentions(F.Name, "before after"));
      // A callee may link two objects through members that no summary tracks.
      C.set(IsPart ? "TV_PART" : "TV_STORED",
            IsPart || Uses & Stored ||
                mentions(F.Name,
                         "add* append* insert* push* put set attach link"));
    }
  }

  const Function &F;
  const PublicInterface &API;
  CallConvention Result;
  std::vector<Convention> &All = Result.Parameters;
};

} // namespace

CallConvention guessConvention(const Function &F, const PublicInterface &API) {
  return ConventionGuesser(F, API).run();
}

} // namespace transver::api
