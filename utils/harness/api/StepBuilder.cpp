//===- StepBuilder.cpp - From conventions to C code -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/api/StepBuilder.h"
#include "harness/api/Callbacks.h"
#include "harness/api/Names.h"
#include "harness/api/Parameters.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver::api {

static std::string flagsOf(const Convention &C) {
  return C.Flags.empty() ? "0" : join(C.Flags, " | ");
}

/// Returns the spelling of a pointer to the object that \p T is or points to.
static std::string pointerSpelling(const Type &T) {
  return T.Kind == TypeKind::Pointer ? T.Spelling : declare(T.Spelling, "*@");
}

/// The size of a buffer for which nothing says how much the function writes.
static constexpr int64_t GenerousBytes = 4096;

StepBuilder::StepBuilder(const Function &F, const CallConvention &Call,
                         const PublicInterface &API, Harness &H)
    : F(F), Call(Call), API(API), H(H), Arguments(Call.Parameters.size()) {
  std::string Reserved = "result fileno " + F.Name + " " + F.Result.Spelling;
  for (const Variable &P : F.Parameters)
    Reserved += P.Ty.Spelling;
  replaceIdentifiers(Reserved, [&](StringRef Name) {
    return Taken.insert(Name).first->getKey().str();
  });
  for (const bool IsObject : {true, false})
    for (size_t I = 0; I < Arguments.size(); ++I)
      if (const Convention &C = Call.Parameters[I];
          C.R != Role::Extent &&
          (C.R == Role::Object || C.R == Role::ObjectInOut) == IsObject) {
        const size_t First = S.Draws.size();
        Arguments[I] = drawArgument(C);
        if (First < S.Draws.size())
          S.Draws[First].Parameter = I;
      }
}

std::string StepBuilder::draw(Draw::Kind K, std::string Name,
                              std::string Spelling, std::string Initializer,
                              char Field) {
  while (Name.empty() || !Taken.insert(Name).second)
    Name += '_';
  S.Draws.push_back(
      {K, Name, std::move(Spelling), std::move(Initializer), Field});
  return "$" + Name;
}

std::string StepBuilder::drawChoice(const Variable &V,
                                    std::vector<std::string> Choices) {
  std::string Name =
      draw(Draw::Kind::Number, V.Name, V.Ty.Spelling,
           "tv_integer(0, " + utostr(Choices.size() - 1) + ")", 'i');
  S.Draws.back().Choices = std::move(Choices);
  return Name;
}

std::string StepBuilder::drawZeroed(const Variable &V, int64_t Bytes,
                                    bool IsNullable) {
  std::string Name = draw(Draw::Kind::Buffer, V.Name, pointerSpelling(V.Ty), "",
                          IsNullable ? 'o' : 0);
  const Record *R = API.findRecord(API.objectName(V.Ty));
  const bool IsExact = R && !R->Members.empty() &&
                       (R->Members.back().Ty.Kind != TypeKind::Array ||
                        R->Members.back().Ty.Length > 1) &&
                       !(V.Summary & Indexed && !(V.Summary & Cleared));
  S.Draws.back().Initializer =
      "tv_zeroed(" + (Bytes ? itostr(Bytes) : "sizeof *" + Name) + ", " +
      (IsNullable ? "TV_NULLABLE | " : "") + (IsExact ? "0)" : "TV_GUESSED)");
  return Name;
}

unsigned StepBuilder::typeIndex(const Type &T) {
  std::string Name = API.objectName(T);
  if (Name.empty())
    Name = "void";
  const size_t Index =
      find_if(H.Types,
              [&](const ObjectType &Each) { return Each.Name == Name; }) -
      H.Types.begin();
  if (Index == H.Types.size())
    H.Types.push_back(
        {Name, pointerSpelling(pointee(T).IsConst ? pointee(T) : T)});
  return Index;
}

void StepBuilder::addProduct(const Type &T, std::string Expression,
                             std::string Condition, bool IsInPlace) {
  Convention Result = {nullptr};
  Result.set("TV_READ_ONLY", pointee(T).IsConst);
  Result.set("TV_BORROWED", pointee(T).IsConst || Call.IsResultBorrowed);
  Result.set("TV_IN_PLACE", IsInPlace);
  Result.set("TV_VIEW", IsInPlace && !F.Name.empty() &&
                            !isConstructorName(F.Name) &&
                            !mentions(F.Name + " " + API.objectName(T),
                                      "iter* begin start"));
  S.Products.push_back({typeIndex(T), std::move(Expression),
                        std::move(Condition), flagsOf(Result)});
}

std::string StepBuilder::drawObject(const Convention &C) {
  const Type &T = C.R == Role::Object ? C.Var->Ty : pointee(C.Var->Ty);
  const unsigned Index = typeIndex(T);
  // An optional object is still requested if the library can make one.
  if (const std::string &Name = H.Types[Index].Name;
      !C.has("TV_NULLABLE") ||
      (!F.Name.empty() && C.R == Role::Object &&
       (API.hasConstructor(Name) || API.findRecord(Name))))
    S.Needs.push_back(Index);
  S.ModifiesObjects |= C.has("TV_MODIFIED") || C.has("TV_DESTROYED");
  if (C.has("TV_DESTROYED"))
    S.DestroyedType = Index;
  std::string Object = draw(
      Draw::Kind::Object, C.Var->Name, pointerSpelling(T),
      "tv_object(TYPE_" + H.Types[Index].Name + ", " + flagsOf(C) + ")", 'o');
  if (C.R == Role::Object)
    return T.Kind == TypeKind::Pointer ? Object : "*" + Object;
  std::string Cell = drawZeroed(*C.Var, 0);
  S.Setup.push_back("*" + Cell + " = " + Object);
  if (!C.has("TV_DESTROYED"))
    addProduct(T, "*" + Cell, "", /*IsInPlace=*/false);
  return Cell;
}

std::string StepBuilder::drawArray(const Convention &C) {
  const bool IsInput = C.R == Role::Input,
             IsBytes = pointee(C.Var->Ty).Bytes <= 1;
  std::string Array = draw(Draw::Kind::Buffer, C.Var->Name, C.Var->Ty.Spelling,
                           "", IsInput ? 'd' : 'i');
  S.Draws.back().Initializer = (IsInput ? "tv_input(" : "tv_output(") +
                               (IsBytes ? "1" : "sizeof *" + Array) + ", " +
                               flagsOf(C) + ")";
  if (IsInput && !IsBytes &&
      mentions(C.Var->Name, "sizes lens lengths offsets strides indices"))
    S.Doubt = "'" + C.Var->Name + "' may have to describe another argument";
  if (!C.Extent)
    return Array;
  const Variable &Extent = *Call.Parameters[*C.Extent].Var;
  const bool IsDirect = Extent.Ty.Kind != TypeKind::Pointer;
  const std::string Count =
      draw(Draw::Kind::Number, IsDirect ? Extent.Name : "count", "size_t @",
           "tv_count()");
  std::string &Argument = Arguments[*C.Extent];
  if (C.Var->Summary & OptionalString && !C.has("TV_TERMINATED"))
    S.Guards.push_back(Count + " > 0");
  if (IsDirect) {
    Argument = Count;
    if (Extent.Ty.Bytes < 4)
      S.Guards.push_back(
          Count + " < " +
          utostr(1 << (8 * Extent.Ty.Bytes - Extent.Ty.IsSigned)));
  } else if (isSize(Extent)) {
    Argument = drawZeroed(Extent, 0);
    S.Setup.push_back("*" + Argument + " = " + Count);
  } else {
    Argument = Array + " + " + Count;
  }
  return Array;
}

std::string StepBuilder::drawString(const Convention &C) {
  std::string Name = draw(Draw::Kind::Buffer, C.Var->Name, C.Var->Ty.Spelling,
                          "tv_string(" + flagsOf(C) + ")", 'd');
  if (!F.IsVariadic && mentions(C.Var->Name, "fmt format") &&
      any_of(F.Callees, [](StringRef Callee) {
        return matchesAny(Callee, "*printf *scanf");
      }))
    S.Doubt = F.Name + "() may require a valid '" + C.Var->Name + "'";
  if (API.Headers.empty() || !pointee(C.Var->Ty).IsConst || C.has("TV_GUESSED"))
    return Name;
  // Callers pass a public member back to the library, as in `put(map,
  // item->key, item)`.
  for (size_t I = 0; I < Arguments.size(); ++I) {
    const Convention &Other = Call.Parameters[I];
    const Record *R = API.findRecord(pointee(Other.Var->Ty).Name);
    if (Other.R != Role::Object || !R || R->IsUnion)
      continue;
    for (const Variable &Member : R->Members)
      if (pointee(Member.Ty).IsPlainChar && Member.Name == C.Var->Name) {
        Draw &D = S.Draws.back();
        D.Alias = Arguments[I] + "->" + Member.Name;
        D.Initializer = "tv_string_or(" + Arguments[I] + " ? " + D.Alias +
                        " : NULL, " + flagsOf(C) + ")";
      }
  }
  return Name;
}

std::string StepBuilder::drawStrings(const Convention &C) {
  const unsigned Count = C.Var->Summary & Indexed ? 3 : 1;
  std::string Array = drawZeroed(*C.Var, (Count + 1) * C.Var->Ty.Bytes);
  for (unsigned I = 0; I < Count; ++I)
    S.Setup.push_back(
        "((char **)" + Array + ")[" + utostr(I) + "] = " +
        draw(Draw::Kind::Buffer, "string", "char *@", "tv_string(0)", 'd'));
  if (C.Extent) {
    const Variable &Extent = *Call.Parameters[*C.Extent].Var;
    Arguments[*C.Extent] =
        drawChoice(Extent, {"1", "2", "3", Extent.Name == "argc" ? "1" : "0"});
    S.Setup.push_back("((char **)" + Array + ")[" + Arguments[*C.Extent] +
                      "] = NULL");
  }
  return Array;
}

std::string StepBuilder::drawNumber(const Convention &C) {
  const Variable &V = *C.Var;
  const Type &T = V.Ty;
  const auto Number = [&](const std::string &Initializer) {
    return draw(Draw::Kind::Number, V.Name, T.Spelling, Initializer, 'i');
  };
  if (!C.Text.empty())
    return Number("tv_integer(" + C.Text + ")");
  if (T.Kind == TypeKind::Real)
    return F.Name.empty() ? drawChoice(V, {"1", "0.5", "2", "0"})
                          : Number("tv_real()");
  if (T.Kind == TypeKind::Bool || mentions(T.Name, "bool*"))
    return Number("tv_integer(0, 1)");
  if (std::vector<std::string> Names = T.Enumerators; !Names.empty()) {
    if (Names.size() > 1 &&
        mentions(Names.back(), "count cnt max last num end"))
      Names.pop_back();
    if (!T.IsBitMask)
      return drawChoice(V, std::move(Names));
    // Such a flag is a promise about another argument.
    erase_if(Names, [](StringRef Name) {
      return mentions(Name, "*term *terminated insitu unsafe nocheck trusted");
    });
    return Number("tv_flags(" + (Names.empty() ? "0" : join(Names, " | ")) +
                  ")");
  }
  if (isSize(V) && isConstructorName(F.Name) &&
      (mentions(
           V.Name,
           "el elsize elem* elt item itemsize memb* obj* type key value val") &&
       mentions(V.Name, "*size *sz")))
    return drawChoice(V, {"8", "1", "4", "24"});
  const std::string Limit =
      (T.IsSigned ? "INT" : "UINT") + itostr(8 * std::min<int64_t>(T.Bytes, 8));
  const bool IsQuantity =
      isSize(V) || suggestsIndex(V.Name) || V.Summary & AllocationSize;
  const bool IsValidated = V.Summary & Validated;
  std::string Name;
  if (!IsQuantity || (IsValidated && suggestsIndex(V.Name) &&
                      (!T.IsSigned || V.Summary & SignTested)))
    Name = Number(T.Bytes >= 8 ? "tv_integer(INT64_MIN, INT64_MAX)"
                               : "tv_integer(" +
                                     (T.IsSigned ? Limit + "_MIN, " : "0, ") +
                                     Limit + "_MAX)");
  else if (V.Summary & AllocationSize && H.FailsAllocations)
    Name = Number("tv_size(" + Limit + "_MAX)");
  else
    Name = Number(T.Bytes == 1 ? "tv_integer(0, " + Limit + "_MAX)"
                               : "tv_integer(0, 1024)");
  // A function that overwrites a length can break the object's invariant.
  if (isSize(V) && !IsValidated && !(V.Summary & AllocationSize) &&
      S.ModifiesObjects && F.Parameters.size() == 2 &&
      mentions(F.Name, "*set*") && V.Summary & Stored)
    S.Doubt = F.Name + "() may require a valid '" + V.Name + "'";
  if (isSize(V) && isDefiniteDestructorName(F.Name) &&
      F.Parameters[0].Summary & Freed)
    S.Doubt = F.Name + "() may require the original '" + V.Name + "'";
  // A size that is passed to an allocator describes no existing memory.
  if (suggestsIndex(V.Name) && !IsValidated)
    S.Draws.back().IsDoubtful = Draw::Doubt::Always;
  else if (!(V.Summary & AllocationSize) && (!IsValidated || isSize(V)) &&
           (IsQuantity || V.Summary & (Subscript | Stored) || F.Name.empty()))
    S.Draws.back().IsDoubtful = Draw::Doubt::IfNonzero;
  return Name;
}

std::string StepBuilder::drawCallback(const Convention &C) {
  std::string Name =
      C.Text.empty() ? defineCallback(*C.Var, F.Parameters, H) : C.Text;
  const StringRef Definition = H.Callbacks[Name];
  if (Definition.contains("callback_status") &&
      Taken.insert("callback_status").second)
    S.Setup.push_back("callback_countdown = " + draw(Draw::Kind::Number,
                                                     "failing_call", "int @",
                                                     "tv_integer(0, 15)", 'i'));
  if (readsInput(Definition) && Taken.insert("callback_input").second) {
    const std::string Data =
        draw(Draw::Kind::Buffer, "stream", "char *@", "tv_input(1, 0)", 'd');
    S.Setup.push_back(
        "callback_feed(" + Data + ", " +
        draw(Draw::Kind::Number, "stream_size", "size_t @", "tv_count()") +
        ")");
  }
  return C.has("TV_NULLABLE") ? drawChoice(*C.Var, {Name, "NULL"}) : Name;
}

std::string StepBuilder::drawArgument(const Convention &C) {
  const Variable &V = *C.Var;
  const std::string Success =
      Call.Success.empty() ? "" : "$result " + Call.Success;
  switch (C.R) {
  case Role::Object:
  case Role::ObjectInOut:
    return drawObject(C);
  case Role::NewObject:
  case Role::ObjectOut: {
    const bool IsInPlace = C.R == Role::NewObject;
    std::string Name = drawZeroed(V, 0);
    addProduct(IsInPlace ? V.Ty : pointee(V.Ty), IsInPlace ? Name : "*" + Name,
               Success, IsInPlace);
    return Name;
  }
  case Role::Input:
  case Role::Output:
    return drawArray(C);
  case Role::Cursor: {
    const Variable Data = {"data", pointee(V.Ty)};
    const std::string Begin = drawArray({&Data, Role::Input, {}, C.Extent});
    std::string Cell = drawZeroed(V, 0);
    S.Setup.push_back("*" + Cell + " = " + Begin);
    return Cell;
  }
  case Role::Empty:
    Arguments[*C.Extent] = "0";
    return drawZeroed(V, 0);
  case Role::Scratch:
    return drawZeroed(V,
                      V.Summary & Indexed || pointee(V.Ty).Bytes <= 1
                          ? GenerousBytes + V.Ty.Length * pointee(V.Ty).Bytes
                          : 0,
                      C.has("TV_NULLABLE"));
  case Role::String:
    return drawString(C);
  case Role::Strings:
    return drawStrings(C);
  case Role::Element:
    return draw(Draw::Kind::Buffer, V.Name, V.Ty.Spelling, "tv_element()", 'i');
  case Role::Stream:
    return draw(Draw::Kind::Stream, V.Name, "FILE *@",
                "tv_stream(" + flagsOf(C) + ")", 'd');
  case Role::Descriptor:
    return (C.Text.empty() ? "fileno(" : C.Text + "(fileno(") +
           draw(Draw::Kind::Stream, V.Name, "FILE *@", "tv_stream(0)", 'd') +
           (C.Text.empty() ? ")" : "))");
  case Role::Path:
    return draw(Draw::Kind::Path, V.Name, "char *@", "tv_path()", 'd');
  case Role::Callback:
    return drawCallback(C);
  case Role::Number:
    return drawNumber(C);
  case Role::Constant:
    return C.Choices.empty() ? C.Text : drawChoice(V, C.Choices);
  case Role::Extent:
  case Role::Unsupported:
    break;
  }
  llvm_unreachable("the role has no draw of its own");
}

Step StepBuilder::buildCall() && {
  S.Name = S.Function = F.Name;
  S.Comment = F.Prototype;
  S.NeedsPosition =
      !S.Needs.empty() &&
      mentions(H.Types[S.Needs[0]].Name, "*iter *iterator cursor") &&
      !mentions(F.Name, "next prev* advance seek walk init");
  S.IsStateful = F.Effects & WritesGlobals;
  S.StoresGlobalPointers =
      F.Effects & StoresGlobalPointers ||
      any_of(F.Parameters, [](const Variable &P) {
        return P.Ty.Kind == TypeKind::Pointer && P.Summary & StoredGlobally;
      });
  for (const std::string &Guard : Call.Guards)
    S.Guards.push_back(replaceIdentifiers(Guard, [&](StringRef Name) {
      const size_t I =
          find_if(F.Parameters,
                  [&](const Variable &P) { return P.Name == Name; }) -
          F.Parameters.begin();
      return I < Arguments.size() ? "(" + Arguments[I] + ")" : Name.str();
    }));
  if (F.IsVariadic)
    Arguments.insert(Arguments.end() - 1, "\"%s\"");
  S.Call = F.Name + "(" + join(Arguments, ", ") + ")";
  const bool IsPointer = F.Result.Kind == TypeKind::Pointer &&
                         !pointsTo(F.Result, TypeKind::Function);
  if (F.Result.Kind == TypeKind::Record) {
    const std::string Result = drawZeroed({"value", F.Result}, 0);
    S.Call = "*" + Result + " = " + S.Call;
    addProduct(F.Result, Result, "", /*IsInPlace=*/true);
  } else if (any_of(Call.Parameters, [](const Convention &C) {
               return C.R == Role::ObjectInOut && C.has("TV_ESCAPES");
             })) {
    // The result may be a node of the list that has just been replaced.
    S.KeepsResult = IsPointer;
  } else if (!API.objectName(F.Result).empty() ||
             (pointsTo(F.Result, TypeKind::Void) &&
              mentions(F.Name, "new create open init"))) {
    addProduct(F.Result, "$result", "", /*IsInPlace=*/false);
    std::swap(S.Products.front(), S.Products.back());
  } else {
    S.KeepsResult = IsPointer;
  }
  if (IsPointer ||
      any_of(S.Products, [](const Product &P) { return !P.Condition.empty(); }))
    S.ResultSpelling = F.Result.Spelling;
  if (!S.Products.empty() && isConstructorName(F.Name) &&
      mentions(F.Name, "reference"))
    S.Doubt = "a reference may not support every operation";
  if (S.Products.empty() && S.Needs.size() == 1 && S.ModifiesObjects &&
      matchesAny(F.Name, "*_init *Init"))
    S.Doubt = F.Name + "() may require an object that is not in use";
  S.IsSetup = S.IsStateful && S.Needs.empty() && S.Products.empty() &&
              mentions(F.Name, "init initiali*e setup startup");
  return std::move(S);
}

Step StepBuilder::buildAssignment(const Record &R, bool IsNew) && {
  const Type Struct = {TypeKind::Record, R.Spelling + " @", R.Name};
  Variable Target = {"object", {TypeKind::Pointer, pointerSpelling(Struct)}};
  Target.Ty.Parts = {Struct};
  const std::string Object =
      IsNew ? drawZeroed(Target, 0)
            : drawObject({&Target, Role::Object, {"TV_MODIFIED", "TV_STORED"}});
  for (size_t I = 0; I < Arguments.size(); ++I)
    if (Arguments[I] != "0")
      S.Setup.push_back(Object + "->" + F.Parameters[I].Name + " = " +
                        Arguments[I]);
  if (IsNew)
    addProduct(Struct, Object, "", /*IsInPlace=*/true);
  S.Name =
      IsNew ? "make__" + R.Name : "set__" + R.Name + "_" + F.Parameters[0].Name;
  S.Comment = (IsNew ? "Fills in a " : "Assigns to a ") + R.Spelling + ".";
  return std::move(S);
}

} // namespace transver::api
