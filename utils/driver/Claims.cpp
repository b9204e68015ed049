//===- Claims.cpp - What a transformation claims --------------------------===//

#include "Claims.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

/// Whether the entry A of a report is that of the automaton Name; empty: any.
static bool isAbout(const json::Value &A, StringRef Name) {
  const json::Object *Object = A.getAsObject();
  if (Name.empty() || !Object)
    return true;
  auto Its = Object->getString("name");
  return Its && *Its == Name;
}

Claim readClaim(const json::Value &Report, StringRef Name, StringRef Of) {
  Claim Result;
  auto Broken = [&] {
    Result = {"the report of the transformation cannot be read"};
    return Result;
  };
  const json::Object *Root = Report.getAsObject();
  const json::Array *Automata = Root ? Root->getArray("automata") : nullptr;
  if (!Automata)
    return Broken();
  for (const json::Value &A : *Automata) {
    const json::Object *Object = A.getAsObject();
    if (!isAbout(A, Of))
      continue;
    const json::Object *Claims = Object ? Object->getObject("claims") : nullptr;
    const json::Object *C = Claims ? Claims->getObject(Name) : nullptr;
    if (!C)
      return Broken();
    auto Holds = C->getBoolean("holds");
    if (Holds && *Holds)
      continue;
    auto Reason = C->getString("reason");
    auto If = C->getString("if");
    bool Unbounded = If && *If == "unbounded-memory";
    bool Log = If && *If == "log-suffices";
    bool Ends = Log || (If && *If == "runs-end");
    // The first reason that is none on this condition says most.
    if (Result.WhyNot.empty()) {
      Result = {Reason ? Reason->str() : "no reason is given", Unbounded, Log,
                Ends};
    } else {
      if (Result.IfRunsEnd && !Ends && Reason)
        Result.WhyNot = Reason->str();
      Result.IfUnboundedMemory &= Unbounded;
      Result.IfLogSuffices &= Log;
      Result.IfRunsEnd &= Ends;
    }
  }
  return Result;
}

bool hasNothingWoven(const json::Value &Report, StringRef Name) {
  const json::Object *Root = Report.getAsObject();
  const json::Array *Automata = Root ? Root->getArray("automata") : nullptr;
  return Automata && all_of(*Automata, [&](const json::Value &A) {
           const json::Object *Object = A.getAsObject();
           const auto IsNone = [&](StringRef Key) {
             auto Count = Object->getInteger(Key);
             return Count && *Count == 0;
           };
           return !isAbout(A, Name) ||
                  (Object && IsNone("skipped") &&
                   (IsNone("woven") || Object->getBoolean("harmless")));
         });
}

bool isInviolable(const json::Value &Report, StringRef Name) {
  return hasNothingWoven(Report, Name) &&
         !Report.getAsObject()->get("beyond") &&
         readClaim(Report, "silenceIsProof", Name).WhyNot.empty();
}

std::vector<std::string> whyLoopsEnd(const json::Value &Report) {
  std::vector<std::string> Lines;
  if (const json::Array *All = Report.getAsObject()->getArray("ending"))
    for (const json::Value &Each : *All) {
      const json::Object &Loop = *Each.getAsObject();
      Lines.push_back(("ends: " + *Loop.getString("falls") +
                       " falls in each round (" +
                       sys::path::filename(*Loop.getString("file")) + ":" +
                       Twine(*Loop.getInteger("line")) + ")")
                          .str());
    }
  return Lines;
}

unsigned countIgnored(const json::Value &Report) {
  unsigned Count = 0;
  const json::Object *Root = Report.getAsObject();
  if (const json::Array *All = Root ? Root->getArray("automata") : nullptr)
    for (const json::Value &A : *All)
      if (const json::Object *Object = A.getAsObject())
        if (auto Ignored = Object->getInteger("ignored"))
          Count += unsigned(*Ignored);
  return Count;
}

bool readClaims(StringRef Path, Claim &Alarm, Claim &Silence,
                std::string &Why) {
  auto Buffer = MemoryBuffer::getFile(Path);
  if (!Buffer) {
    Why = "the report cannot be read: " + Buffer.getError().message();
    return false;
  }
  Expected<json::Value> Parsed = json::parse((*Buffer)->getBuffer());
  if (!Parsed) {
    Why = "the report is broken: " + toString(Parsed.takeError());
    return false;
  }
  Alarm = readClaim(*Parsed, "alarmIsReal");
  Silence = readClaim(*Parsed, "silenceIsProof");
  return true;
}

} // namespace transver
