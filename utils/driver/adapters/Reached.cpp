//===- Reached.cpp - Reachable external symbols ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/adapters/Reached.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/Object/ObjectFile.h"
#include <vector>

using namespace llvm;
using namespace llvm::object;

namespace transver {
namespace {

class Walk {
public:
  explicit Walk(const ObjectFile &O) : O(O) {}

  Expected<std::set<std::string>> run() {
    if (Error E = readUses())
      return std::move(E);
    for (const SymbolRef &Symbol : O.symbols()) {
      Expected<StringRef> Name = Symbol.getName();
      if (!Name)
        return Name.takeError();
      if (Name->size() >= 4 && Name->substr(Name->size() - 4) == "main")
        if (Error E = reach(Symbol))
          return std::move(E);
    }
    for (const SectionRef &Section : O.sections()) {
      Expected<StringRef> Name = Section.getName();
      if (!Name)
        return Name.takeError();
      // Constructors and destructors run without being called from main, so
      // start from them as well.
      if (Name->contains("_array") || Name->contains("tors"))
        reachSection(Section.getIndex());
    }
    while (!Work.empty())
      for (const SymbolRef &Symbol : UsedBy[Work.pop_back_val()])
        if (Error E = reach(Symbol))
          return std::move(E);
    return Outside;
  }

private:
  Error readUses() {
    for (const SectionRef &Section : O.sections()) {
      Expected<section_iterator> Of = Section.getRelocatedSection();
      if (!Of)
        return Of.takeError();
      if (*Of == O.section_end())
        continue;
      for (const RelocationRef &Use : Section.relocations())
        if (Use.getSymbol() != O.symbol_end())
          UsedBy[(*Of)->getIndex()].push_back(*Use.getSymbol());
    }
    return Error::success();
  }

  Error reach(const SymbolRef &Symbol) {
    Expected<uint32_t> Flags = Symbol.getFlags();
    if (!Flags)
      return Flags.takeError();
    Expected<StringRef> Name = Symbol.getName();
    if (!Name)
      return Name.takeError();
    // The hang detector's support code is not part of the program.
    if (Name->contains("__transver_tick"))
      return Error::success();
    if (*Flags & SymbolRef::SF_Undefined) {
      if (!Name->empty())
        Outside.insert(Name->str());
      return Error::success();
    }
    Expected<section_iterator> Section = Symbol.getSection();
    if (!Section)
      return Section.takeError();
    if (*Section != O.section_end())
      reachSection((*Section)->getIndex());
    return Error::success();
  }

  void reachSection(uint64_t Index) {
    if (Reached.insert(Index).second)
      Work.push_back(Index);
  }

  const ObjectFile &O;
  /// The symbols that each section refers to, by section index.
  DenseMap<uint64_t, std::vector<SymbolRef>> UsedBy;
  DenseSet<uint64_t> Reached;
  SmallVector<uint64_t, 32> Work;
  std::set<std::string> Outside;
};

} // namespace

Expected<std::set<std::string>> findReachableExternals(StringRef Path) {
  Expected<OwningBinary<ObjectFile>> Object =
      ObjectFile::createObjectFile(Path);
  if (!Object)
    return Object.takeError();
  return Walk(*Object->getBinary()).run();
}

} // namespace transver
