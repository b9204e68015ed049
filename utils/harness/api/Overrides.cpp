//===- Overrides.cpp - The user's corrections to conventions --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/api/Overrides.h"
#include "harness/api/Names.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace transver::api {

static Convention *findParameter(CallConvention &Call, StringRef Name) {
  const auto It = find_if(Call.Parameters, [&](const Convention &C) {
    return C.Var->Name == Name;
  });
  return It == Call.Parameters.end() ? nullptr : &*It;
}

/// Gives \p C a new role, and dissolves the pair that it may belong to.
static void reassign(CallConvention &Call, Convention &C, Role R) {
  for (Convention &Array : Call.Parameters)
    if (Array.Extent &&
        (&Array == &C || &Call.Parameters[*Array.Extent] == &C)) {
      Convention &Extent = Call.Parameters[*Array.Extent];
      Extent.R = Extent.Var->Ty.Kind == TypeKind::Pointer ? Role::Scratch
                                                          : Role::Number;
      Array.Extent.reset();
      Array.set("TV_GUESSED");
    }
  C = {C.Var, R};
}

/// Returns false if \p Text is not a role that \p C can have.
static bool assignRole(CallConvention &Call, Convention &C, StringRef Text) {
  const auto [Word, Rest] = Text.split(' ');
  if (Word == "=" && !Rest.empty()) {
    reassign(Call, C, Role::Constant);
    C.Text = Rest.str();
    return true;
  }
  if (C.Var->Ty.Kind != TypeKind::Pointer) {
    const auto [Least, Most] = Text.split("..");
    reassign(Call, C, Role::Number);
    C.Text = (Least + ", " + Most).str();
    return !Least.empty() && !Most.empty();
  }
  const StringRef Flag = StringSwitch<StringRef>(Text)
                             .Case("nullable", "TV_NULLABLE")
                             .Case("nonnull", "TV_NULLABLE")
                             .Case("terminated", "TV_TERMINATED")
                             .Case("padded", "TV_GUESSED")
                             .Case("destroyed", "TV_DESTROYED")
                             .Case("stored", "TV_STORED")
                             .Case("part", "TV_PART")
                             .Default("");
  if (!Flag.empty()) {
    C.set(Flag, Text != "nonnull");
    return true;
  }
  reassign(Call, C,
           StringSwitch<Role>(Word)
               .Case("string", Role::String)
               .Case("path", Role::Path)
               .Case("input", Role::Input)
               .Case("output", Role::Output)
               .Case("new", Role::NewObject)
               .Case("object", Role::Object)
               .Default(Role::Unsupported));
  if (C.R != Role::Input && C.R != Role::Output)
    return C.R != Role::Unsupported && Rest.empty();
  Convention *Extent = findParameter(Call, Rest);
  if (!Extent || Extent == &C)
    return false;
  reassign(Call, *Extent, Role::Extent);
  C.Extent = Extent - Call.Parameters.data();
  return true;
}

std::string headerPatterns(ArrayRef<std::string> Rules) {
  std::vector<std::string> Patterns;
  for (StringRef Rule : Rules)
    if (Rule.consume_front("header "))
      Patterns.push_back("*/" + Rule.trim().str());
  return join(Patterns, " ");
}

Expected<bool> applyRule(StringRef Rule, const Function &F,
                         CallConvention &Call) {
  SmallVector<StringRef> Words;
  SplitString(Rule, Words);
  if (Words.size() == 2 && Words[0] == "header")
    return true;
  if (Words.size() == 2 && Words[0] == "skip") {
    if (matchesAny(F.Name, Words[1]))
      Call.SkipReason = "a rule skips it";
    return matchesAny(F.Name, Words[1]);
  }
  const auto Malformed = [&](const Twine &Why) {
    return createStringError(inconvertibleErrorCode(),
                             "in the rule 'harness " + Rule + "': " + Why);
  };
  if (Words.size() < 4 || Words[2] != (Words[1] == "succeeds" ? "if" : "is"))
    return Malformed("expected 'header FILE', 'skip FUNCTION', 'FUNCTION "
                     "PARAMETER is ROLE' or 'FUNCTION succeeds if COMPARISON'");
  if (!matchesAny(F.Name, Words[0]))
    return false;
  const std::string Text = join(drop_begin(Words, 3), " ");
  if (Words[1] == "succeeds")
    Call.Success = Text;
  else if (Words[1] == "result" && Text == "borrowed")
    Call.IsResultBorrowed = true;
  else if (Convention *C = findParameter(Call, Words[1]); !C)
    return false;
  else if (!assignRole(Call, *C, Text))
    return Malformed("'" + Text + "' is not a role for '" +
                     declare(C->Var->Ty.Spelling, Words[1]) + "'");
  return true;
}

void applyStatedPreconditions(const Function &F, CallConvention &Call) {
  for (const StringRef Condition : F.Preconditions) {
    const auto [Holds, If] = Condition.split(" if ");
    auto [Phrase, Name] = Holds.split(" at ");
    if (Name.empty()) {
      Call.Guards.push_back(If.empty()
                                ? Holds.str()
                                : ("!(" + If + ") || (" + Holds + ")").str());
      continue;
    }
    Convention *C = findParameter(Call, Name);
    std::string Wanted;
    if (Phrase == "a string")
      Wanted = C && C->Extent ? "terminated" : "string";
    else if (Phrase.consume_back(" <= the number of elements"))
      Wanted = "input " + Phrase.str();
    else if (Phrase.contains(" or more ") && C &&
             (C->R == Role::Input || C->R == Role::String ||
              C->R == Role::Scratch))
      Wanted = "padded";
    if (!C || !assignRole(Call, *C, Wanted))
      Call.SkipReason =
          ("the harness cannot establish '" + Condition + "'").str();
  }
}

} // namespace transver::api
