//===- PublicInterface.cpp - What a library's users can see ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/api/PublicInterface.h"
#include "harness/api/Names.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver::api {

bool isDestructorName(StringRef Name) {
  return mentions(
      Name,
      "*free *destroy destruct* delete del release *close deinit* uninit* fini "
      "cleanup dispose unref decref dealloc* term terminate shutdown done");
}

bool isDefiniteDestructorName(StringRef Name) {
  return isDestructorName(Name) &&
         !mentions(Name, "*close shutdown done term*");
}

bool isConstructorName(StringRef Name) {
  return !isDestructorName(Name) && !mentions(Name, "reinit*") &&
         mentions(Name, "*init initiali*e *new *create *open setup make "
                        "construct alloc default defaults");
}

void PublicInterface::selectFunctions(const Interface &Library,
                                      StringRef HeaderPatterns) {
  const auto AnyExternal = [&](auto Holds) {
    return any_of(Library.Functions,
                  [&](const Function &F) { return !F.IsStatic && Holds(F); });
  };
  const auto IsInstalled = [&](StringRef Path) {
    return matchesAny(Path, Library.InstalledHeaders) ||
           (matchesAny(Path, "*/include/*") && !matchesAny(Path, "/usr/*"));
  };
  const bool HasInstalled = AnyExternal(
      [&](const Function &F) { return any_of(F.Headers, IsInstalled); });
  const bool HasExports =
      AnyExternal([](const Function &F) { return F.IsExported; });
  const bool HasHeaders =
      AnyExternal([](const Function &F) { return !F.Headers.empty(); }) ||
      !AnyExternal([](const Function &) { return true; });
  const auto IsPublic = [&](StringRef Path) {
    if (!HeaderPatterns.empty())
      return matchesAny(Path, HeaderPatterns);
    const StringRef Private = "*intern* priv *private impl detail";
    return (!HasInstalled || IsInstalled(Path)) &&
           !mentions(sys::path::stem(Path), Private) &&
           !matchesAny(sys::path::filename(sys::path::parent_path(Path)),
                       Private);
  };
  StringSet<> Seen;
  for (const Function &F : Library.Functions) {
    if (F.IsHidden || matchesAny(F.Name, "_* *__* main LLVMFuzzer*") ||
        mentions(F.Name, "internal impl unsafe unchecked") ||
        (HasExports && !F.IsExported && !F.IsStatic) ||
        (HasHeaders ? F.Headers.empty() || !IsPublic(F.Headers[0])
                    : F.IsStatic))
      continue;
    // A header that only defines inline helpers belongs to the implementation,
    // unless the library consists of such headers.
    if (F.IsStatic && AnyExternal([](const Function &) { return true; }) &&
        !AnyExternal([&](const Function &G) {
          return is_contained(G.Headers, F.Headers[0]);
        }))
      continue;
    if (!Seen.insert(F.Name).second)
      continue;
    Functions.push_back(&F);
    // Prefer an umbrella header.
    const auto Header = find_if(reverse(F.Headers), IsPublic);
    if (Header != F.Headers.rend() && !is_contained(Headers, *Header))
      Headers.push_back(*Header);
  }
}

PublicInterface::PublicInterface(const Interface &Library,
                                 StringRef HeaderPatterns) {
  selectFunctions(Library, HeaderPatterns);
  for (const Record &R : Library.Records)
    if (!R.Name.empty() && (Headers.empty() || R.IsSystem ||
                            any_of(R.Headers, [&](const std::string &H) {
                              return is_contained(Headers, H);
                            })))
      Records[R.Name] = &R;
  for (const Function *F : Functions)
    if (F->Parameters.size() == 1 && isDestructorName(F->Name))
      if (const Type &T = F->Parameters[0].Ty;
          T.Kind == TypeKind::Pointer && !T.Name.empty())
        Handles.insert(T.Name);
  for (const Function *F : Functions) {
    const auto NoteResult = [&](const Type &T) {
      const std::string Name = objectName(T);
      if (none_of(F->Parameters, [&](const Variable &P) {
            return objectName(P.Ty) == Name ||
                   (objectName(pointee(P.Ty)) == Name && P.Summary & Read &&
                    !(P.Summary & WrittenFirst));
          }))
        Constructed.insert(Name);
    };
    NoteResult(F->Result);
    if (F->Parameters.size() == 1 && isDefiniteDestructorName(F->Name) &&
        F->Effects & Deallocates && !(F->Parameters[0].Summary & Freed))
      Destroyed.insert(objectName(F->Parameters[0].Ty));
    for (const Variable &P : F->Parameters)
      if (pointsTo(P.Ty, TypeKind::Pointer) && P.Summary & WrittenFirst)
        NoteResult(pointee(P.Ty));
  }
  for (const Function *F : Functions)
    if (const Variable *P = initializedBy(*F))
      Initialized[objectName(P->Ty)] |= isConstructorName(F->Name);
  for (const Function &F : Library.Functions)
    if (!isConstructorName(F.Name))
      for (const std::string &Member : F.WrittenMembers)
        State.insert(Member);
}

std::string PublicInterface::objectName(const Type &T) const {
  if (pointsTo(T, TypeKind::Record))
    return pointee(T).Name;
  return T.Kind == TypeKind::Record || Handles.count(T.Name) ? T.Name : "";
}

const Variable *PublicInterface::initializedBy(const Function &F) const {
  if (!isConstructorName(F.Name)) {
    // Whatever its name, a function may assign most members without reading any.
    if (F.Parameters.empty() || isDestructorName(F.Name) ||
        mentions(F.Name, "*reset *clear set*"))
      return nullptr;
    const Variable &P = F.Parameters[0];
    const Record *R = findRecord(pointee(P.Ty).Name);
    const size_t Assigned = count_if(F.WrittenMembers, [&](StringRef Member) {
      return R && Member.split('.').first == R->Name;
    });
    return Assigned > 2 && 2 * Assigned > R->Members.size() &&
                   !hasConstructor(R->Name) && P.Summary & WrittenFirst &&
                   (!(P.Summary & Read) ||
                    mentions(F.Name, "start begin iterate")) &&
                   !Initialized.lookup(R->Name)
               ? &P
               : nullptr;
  }
  const bool HasOneObject =
      count_if(F.Parameters, [](const Variable &P) {
        return pointsTo(P.Ty, TypeKind::Record) && !pointee(P.Ty).IsConst;
      }) == 1;
  for (const Variable &P : F.Parameters) {
    const std::string Name = objectName(P.Ty), Result = objectName(F.Result);
    if (!pointsTo(P.Ty, TypeKind::Record) || pointee(P.Ty).IsConst ||
        !findRecord(Name) || (!Result.empty() && Result != Name))
      continue;
    if (P.Summary & Cleared ||
        (P.Summary & WrittenFirst &&
         (!hasConstructor(Name) || mentions(F.Name, "*init*"))) ||
        (P.Summary & Written && HasOneObject && !hasConstructor(Name) &&
         matchesAny(wordsOf(F.Name).back(), "*init initiali*e")))
      return &P;
  }
  return nullptr;
}

} // namespace transver::api
