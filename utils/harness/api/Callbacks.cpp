//===- Callbacks.cpp - Functions that a harness passes to a library -------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/api/Callbacks.h"
#include "harness/api/Names.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver::api {

namespace {

bool isAllocatorCallback(const Variable &V) {
  return pointsTo(V.Ty, TypeKind::Function) &&
         pointee(V.Ty).Parts[0].Kind == TypeKind::Pointer &&
         mentions(V.Name + " " + V.Ty.Name, "*alloc*");
}

/// Returns true if the allocator among \p Siblings takes a context first.
bool hasLeadingContext(ArrayRef<Variable> Siblings) {
  return any_of(Siblings, [](const Variable &V) {
    const std::vector<Type> &Parts = pointee(V.Ty).Parts;
    const size_t Position =
        mentions(V.Name + " " + V.Ty.Name, "*realloc*") ? 2 : 1;
    return isAllocatorCallback(V) && Parts.size() > Position &&
           Parts[Position].Kind == TypeKind::Pointer;
  });
}

const char CallbackStatus[] =
    R"(static int callback_countdown; /* If this is N, callbacks fail from the N-th call on. */
static int callback_status(void) { return callback_countdown > 1 ? callback_countdown--, 0 : callback_countdown; }
)";

const char CallbackInput[] =
    R"(static const char *callback_input, *callback_input_end;
static void callback_feed(const char *data, size_t size) { callback_input_end = (callback_input = data) + size; }
static size_t callback_consume(void *to, size_t size) {
  if (size > (size_t)(callback_input_end - callback_input))
    size = callback_input_end - callback_input;
  memcpy(to, callback_input, size);
  callback_input += size;
  return size;
}
)";

/// Returns the body of a callback like read() or getc(), or an empty string.
std::string implementReader(ArrayRef<Type> Parts) {
  if (Parts.size() <= 2 && Parts[0].Kind == TypeKind::Integer)
    return "({ unsigned char c; callback_consume(&c, 1) ? c : -1; })";
  for (size_t I = 1; I + 1 < Parts.size(); ++I) {
    if (Parts[I].Kind != TypeKind::Pointer || pointee(Parts[I]).IsConst ||
        pointee(Parts[I]).Bytes > 1 || Parts[I + 1].Kind != TypeKind::Integer ||
        pointsTo(Parts[I], TypeKind::Record))
      continue;
    const Type Last = I + 2 < Parts.size() ? Parts[I + 2] : Type();
    const char *Body = Last.Kind == TypeKind::Integer
                           ? "$1 ? callback_consume($0, $1 * $2) / $1 : 0"
                       : pointsTo(Last, TypeKind::Integer)
                           ? "*$2 = callback_consume($0, $1), callback_status()"
                       : Parts[0].Kind == TypeKind::Bool
                           ? "callback_consume($0, $1) == $1"
                           : "callback_consume($0, $1)";
    // With a second buffer, it is unclear which one to fill.
    if (I > 1 || !pointsTo(Last, TypeKind::Void) ||
        !pointsTo(Parts[I], TypeKind::Void))
      return replaceIdentifiers(Body, [&](StringRef Name) {
        return Name.consume_front("$") ? "p" + utostr(I + Name[0] - '0')
                                       : Name.str();
      });
  }
  return "";
}

/// Returns true if a callback with these \p Parts gets a mutable struct other than
/// one of \p Siblings. Only the documentation says who must free that.
bool receivesObject(ArrayRef<Type> Parts, ArrayRef<Variable> Siblings) {
  return any_of(drop_begin(Parts), [&](const Type &T) {
    return pointsTo(T, TypeKind::Record) && !pointee(T).IsConst &&
           none_of(Siblings, [&](const Variable &V) {
             return pointee(V.Ty).Name == pointee(T).Name;
           });
  });
}

/// Returns the purpose and the expression of a callback that reports success or failure.
/// Its caller may then read its outputs, so numbers become zero and strings empty. It only
/// pretends to provide any other object.
std::pair<StringRef, std::string> implementStatus(ArrayRef<Type> Parts) {
  StringRef Purpose = "succeed";
  std::string Code;
  for (size_t I = 1; I < Parts.size(); ++I) {
    const Type &Output = pointee(Parts[I]);
    const bool IsText = pointsTo(Output, TypeKind::Integer) &&
                        pointee(Output).Bytes == 1,
               IsOwned = IsText && !pointee(Output).IsConst;
    // A count before an array makes it an input, as `argc` does.
    if (Output.IsConst ||
        (I > 1 && IsOwned && Parts[I - 1].Kind == TypeKind::Integer &&
         Parts[I - 1].Name.empty()))
      continue;
    if (IsText || Output.Kind == TypeKind::Bool ||
        (Output.Kind == TypeKind::Integer && Output.Bytes > 1))
      Code += formatv("p{0} ? *p{0} = {1} : 0, ", I,
                      IsOwned  ? "calloc(1, 1)"
                      : IsText ? "(const void *)\"\""
                               : "0");
    else if (Output.Kind == TypeKind::Pointer)
      Purpose = "pretend";
    if (IsOwned && Purpose == "succeed")
      Purpose = "provide";
  }
  return {Purpose,
          Code + (Parts[0].Kind == TypeKind::Bool ? "!callback_status()"
                                                  : "callback_status()")};
}

/// Returns the purpose of \p Callback and an expression that implements it. The
/// parameters are named p1, p2 and so on.
std::pair<StringRef, std::string>
implementCallback(const Variable &Callback, ArrayRef<Variable> Siblings) {
  const std::vector<Type> &Parts = pointee(Callback.Ty).Parts;
  const auto IsNamed = [&](StringRef Patterns) {
    return mentions(Callback.Name + " " + Callback.Ty.Name, Patterns);
  };
  std::vector<std::string> Pointers, Constants, Integers;
  for (size_t I = 1; I < Parts.size(); ++I) {
    if (Parts[I].Kind == TypeKind::Pointer ||
        Parts[I].Kind == TypeKind::Integer)
      (Parts[I].Kind == TypeKind::Pointer ? Pointers : Integers)
          .push_back("p" + utostr(I));
    if (pointee(Parts[I]).IsConst)
      Constants.push_back("p" + utostr(I));
  }
  const size_t Block = hasLeadingContext(Siblings);
  if (isAllocatorCallback(Callback) && !Integers.empty()) {
    if (Block < Pointers.size() &&
        (IsNamed("*realloc*") || Pointers.size() > 1))
      return {"realloc", formatv("{1} ? realloc({0}, {1}) : (free({0}), NULL)",
                                 Pointers[Block], Integers.back())};
    const bool IsProduct = Integers.size() == 2 &&
                           Parts[1 + Block].Bytes == Parts[2 + Block].Bytes;
    return {"alloc", "calloc(" + Integers[0] + ", " +
                         (IsProduct ? Integers[1] : "1") + ")"};
  }
  if (IsNamed("*free* dealloc*") && !IsNamed("el* item* key* val*") &&
      Block < Pointers.size() && any_of(Siblings, isAllocatorCallback))
    return {"free", "free(" + Pointers[Block] + ")"};
  if (Parts[0].Kind == TypeKind::Void)
    return {receivesObject(Parts, Siblings) ? "receive" : "visit", ""};
  if (Parts[0].Kind == TypeKind::Record)
    return {"zero", "(" + declare(Parts[0].Spelling, "") + "){0}"};
  const std::vector<std::string> &Elements =
      Constants.empty() ? Pointers : Constants;
  const auto Key = [&](size_t I) {
    const std::string IsValid =
        Elements[I] +
        (Integers.empty()
             ? ""
             : " && " + Integers[std::min(I, Integers.size() - 1)]);
    return "(" + IsValid + " ? *(const unsigned char *)" + Elements[I] +
           " : 0)";
  };
  if (Parts[0].Kind == TypeKind::Pointer)
    return {"copy", IsNamed("cp *copy* *dup* clone") && !Elements.empty()
                        ? "(void *)" + Elements.back()
                        : "NULL"};
  if (IsNamed("*read reader *getc getchar recv") &&
      !implementReader(Parts).empty())
    return {"take", implementReader(Parts)};
  if (Elements.size() >= 2 && IsNamed("*cmp* *comp* eq* *equal* match less lt"))
    return {"compare", Key(0) +
                           (IsNamed("less lt") ? " < "
                            : IsNamed("eq* *equal* match") ||
                                    Parts[0].Kind == TypeKind::Bool
                                ? " == "
                                : " - ") +
                           Key(1)};
  if (!Elements.empty() && IsNamed("*hash*"))
    return {"hash", Key(0) + " / 2"}; // Neighboring keys collide.
  if (!Elements.empty() && IsNamed("pred* filter"))
    return {"predicate", Key(0) + " % 2"};
  if (!Integers.empty() && !Constants.empty() &&
      matchesAny(Parts[0].Name, "*size_t"))
    return {"write", Integers.back()};
  if (Parts.size() > 1 && Parts[0].Spelling == Parts[1].Spelling &&
      !Parts[0].Name.empty())
    return {"identity", "p1"};
  return implementStatus(Parts);
}

/// Returns statements that read the end of each buffer that a callback gets, so
/// that a sanitizer checks its length.
std::string touchBuffers(ArrayRef<Type> Parts) {
  std::string Code;
  for (size_t I = 1; I + 1 < Parts.size(); ++I)
    if (pointee(Parts[I]).IsConst && pointee(Parts[I]).Bytes == 1 &&
        Parts[I + 1].Kind == TypeKind::Integer &&
        mentions(Parts[I + 1].Name, "size"))
      Code += formatv(
          " if (p{0} && p{1}) (void)((const volatile char *)p{0})[p{1} - 1];",
          I, I + 1);
  return Code;
}

} // namespace

std::string defineCallback(const Variable &Callback,
                           ArrayRef<Variable> Siblings, Harness &H) {
  const Type &Signature = pointee(Callback.Ty);
  const auto [Purpose, Expression] = implementCallback(Callback, Siblings);
  const std::string Body =
      touchBuffers(Signature.Parts) +
      (Expression.empty()
           ? ""
           : (Signature.Parts[0].Kind == TypeKind::Void ? " " : " return ") +
                 Expression + "; ");
  return addCallback(Signature, Purpose, Body, H);
}

std::string addCallback(const Type &Signature, StringRef Purpose,
                        StringRef Body, Harness &H) {
  std::vector<std::string> Parameters;
  for (const Type &T : drop_begin(Signature.Parts))
    Parameters.push_back(
        declare(T.Spelling, "p" + utostr(Parameters.size() + 1)));
  if (Parameters.empty() || Signature.IsVariadic)
    Parameters.push_back(Parameters.empty() ? "void" : "...");
  // These keys sort before the callbacks that need the definitions.
  if (readsInput(Body))
    H.Callbacks["callback_feed"] = CallbackInput;
  if (Body.contains("callback_status"))
    H.Callbacks["callback_"] = CallbackStatus;
  for (unsigned Number = 1;; ++Number) {
    std::string Name =
        "callback_" + Purpose.str() + (Number > 1 ? utostr(Number) : "");
    const std::string Definition =
        "static " +
        declare(Signature.Parts[0].Spelling,
                Name + "(" + join(Parameters, ", ") + ")") +
        " {" + Body.str() + "}\n";
    if (H.Callbacks.insert({Name, Definition}).first->second == Definition)
      return Name;
  }
}

} // namespace transver::api
