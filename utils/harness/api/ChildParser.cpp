//===- ChildParser.cpp - A callback that feeds a child parser -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/api/ChildParser.h"
#include "harness/api/Callbacks.h"
#include "harness/api/Conventions.h"
#include "harness/api/Names.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver::api {

namespace {

/// A format with the child's declaration and its three calls, the statement that
/// leaves early, the result's assignment and return, and the size of a terminator.
constexpr char ChildParserBody[] = R"(
  const char *start = callback_input;
  const size_t size = callback_input_end - start;
  {0} = size ? {1} : NULL;
  if (!child)
    {4};
  char *data = memcpy(calloc(1, size + {7}), start, size);
  callback_input += size;
  {5}{2};
  callback_input = start;
  {3};
  free(data);
{6})";

class ChildParserBuilder {
public:
  enum Stage { Create, Feed, Destroy };

  ChildParserBuilder(const Type &Signature, size_t Parent,
                     const PublicInterface &API)
      : Signature(Signature), Parent(Parent), API(API),
        Object(API.objectName(Signature.Parts[Parent])) {
    for (const Function *F : API.Functions)
      ByName[F->Name] = F;
  }

  /// Returns the body of the callback, if \p Calls has the three stages. With
  /// \p IsOrdered, they must be in order.
  std::string build(ArrayRef<CallSite> Calls, bool IsOrdered) {
    std::string Code[Destroy + 1];
    const Function *Functions[Destroy + 1] = {};
    for (const Stage S : {Create, Feed, Destroy}) {
      const auto Found = find_if(Calls, [&](const CallSite &Call) {
        const Function *F = Functions[S] = ByName.lookup(Call.Callee);
        return F && fits(*F, S, IsOrdered) &&
               !(Code[S] = spellCall(*F, Call, S)).empty();
      });
      if (Found == Calls.end())
        return "";
      if (IsOrdered)
        Calls = Calls.drop_front(Found - Calls.begin());
    }
    const bool IsVoid = Signature.Parts[0].Kind == TypeKind::Void,
               HasStatus = !IsVoid && isStatus(Functions[Feed]->Result);
    return formatv(ChildParserBody,
                   declare(Functions[Create]->Result.Spelling, "child"),
                   Code[Create], Code[Feed], Code[Destroy],
                   IsVoid ? "return" : "return callback_status()",
                   HasStatus ? "const int status = " : "",
                   IsVoid      ? ""
                   : HasStatus ? "  return status;\n"
                               : "  return callback_status();\n",
                   int(IsTerminated));
  }

  static bool isStatus(const Type &T) {
    return T.Kind == TypeKind::Integer || T.Kind == TypeKind::Bool ||
           T.Kind == TypeKind::Enum;
  }

private:
  bool fits(const Function &F, Stage S, bool IsShown) const {
    if (F.IsDeprecated || F.IsVariadic || F.Parameters.empty() ||
        API.objectName(F.Parameters[0].Ty) != Object)
      return false;
    if (S == Create)
      return isConstructorName(F.Name) && API.objectName(F.Result) == Object;
    if (S == Destroy)
      return F.Parameters.size() == 1 && isDefiniteDestructorName(F.Name);
    return mentions(F.Name,
                    IsShown ? "parse feed push chunk load read" : "parse feed");
  }

  /// Returns an empty string if an argument cannot be made.
  std::string spellCall(const Function &F, const CallSite &Shown, Stage S) {
    const CallConvention Call = guessConvention(F, API);
    std::vector<std::string> Arguments = {S == Create ? "p" + utostr(Parent)
                                                      : "child"};
    bool HasData = false;
    for (const Convention &C : drop_begin(Call.Parameters)) {
      const size_t I = Arguments.size();
      const bool IsData = C.R == Role::Input || C.R == Role::String;
      const auto Received =
          find_if(drop_begin(Signature.Parts), [&](const Type &T) {
            return pointee(T).IsPlainChar && pointee(T).IsConst;
          });
      if (S == Feed && IsData && pointee(C.Var->Ty).Bytes <= 1 &&
          !C.has("TV_GUESSED") && !std::exchange(HasData, true)) {
        Arguments.push_back("(void *)data");
        IsTerminated = C.R == Role::String || C.has("TV_TERMINATED");
      } else if (S == Feed && C.R == Role::Extent && isStatus(C.Var->Ty)) {
        Arguments.push_back("size");
      } else if (int64_t Constant; I < Shown.Arguments.size() &&
                                   to_integer(Shown.Arguments[I], Constant)) {
        Arguments.push_back(Shown.Arguments[I]);
      } else if (S == Create && IsData && Received != Signature.Parts.end() &&
                 !std::exchange(HasData, true)) {
        // The parent describes its state to the child, as expat's context does.
        Arguments.push_back("p" + utostr(Received - Signature.Parts.begin()));
      } else if (C.R == Role::Number || C.has("TV_NULLABLE")) {
        Arguments.push_back(mentions(C.Var->Name, "final last done") ? "1"
                                                                     : "0");
      } else {
        return "";
      }
    }
    return S == Feed && !HasData ? ""
                                 : F.Name + "(" + join(Arguments, ", ") + ")";
  }

  const Type &Signature;
  const size_t
      Parent; ///< The index of the parent among the parts of Signature.
  const PublicInterface &API;
  const std::string Object;
  StringMap<const Function *> ByName;
  bool IsTerminated = false;
};

} // namespace

std::string defineChildParser(const Function &F, const Variable &Callback,
                              const PublicInterface &API, const Usage &Clients,
                              Harness &H) {
  const Type &Signature = pointee(Callback.Ty);
  const auto Parent = find_if(drop_begin(Signature.Parts), [&](const Type &T) {
    return T.Kind == TypeKind::Pointer && !pointee(T).IsConst &&
           !API.objectName(T).empty() && API.hasConstructor(API.objectName(T));
  });
  if (Parent == Signature.Parts.end() ||
      (Signature.Parts[0].Kind != TypeKind::Void &&
       !ChildParserBuilder::isStatus(Signature.Parts[0])))
    return "";
  std::vector<Usage::Sequence> Shown = Clients.callbacksOf(F.Name);
  const bool IsShown = !Shown.empty();
  if (!IsShown)
    transform(API.Functions, std::back_inserter(Shown.emplace_back()),
              [](const Function *Each) { return CallSite{Each->Name, {}}; });
  ChildParserBuilder Builder(Signature, Parent - Signature.Parts.begin(), API);
  for (const Usage::Sequence &Calls : Shown)
    if (const std::string Body = Builder.build(Calls, IsShown); !Body.empty())
      return addCallback(Signature, "subparser", Body, H);
  return "";
}

} // namespace transver::api
