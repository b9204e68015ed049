//===- UnitCache.cpp - Parsed and linked units, shared by runs ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/UnitCache.h"
#include "shared/OutputFiles.h"
#include "llvm/Support/CRC.h"
#include "llvm/Support/CachePruning.h"
#include "llvm/Support/MD5.h"
#include "llvm/Support/Path.h"
#include <dlfcn.h>

using llvm::StringRef;

namespace transver {
namespace {

// The structured bindings do not compile if a field is forgotten.

template <typename Archive> void mapFields(Archive &Map, UnitText::Entity &Of) {
  auto &[IsTag, Name, Declaration, IsStatic, IsType, IsDefined, IsFixed,
         IsForeign, NewName] = Of;
  Map.all(IsTag, Name, Declaration, IsStatic, IsType, IsDefined, IsFixed,
          IsForeign, NewName);
}

template <typename Archive> void mapFields(Archive &Map, UnitText::Use &Of) {
  auto &[Entity, Spelling, IsQuoted] = Of;
  Map.all(Entity, Spelling, IsQuoted);
}

template <typename Archive> void mapFields(Archive &Map, UnitText::Member &Of) {
  auto &[Key, Spelling] = Of;
  Map.all(Key, Spelling);
}

template <typename Archive>
void mapFields(Archive &Map, UnitText::Declaration &Of) {
  auto &[IsMergeable, IsUnusedPrototype, Layout, Type, Entities, Declared,
         Defined, Named, Used, Introduced, IsDropped, IsRoot, File, FirstLine,
         LastLine] = Of;
  Map.all(IsMergeable, IsUnusedPrototype, Layout, Type, Entities, Declared,
          Defined, Named, Used, Introduced, IsDropped, IsRoot, File, FirstLine,
          LastLine);
}

template <typename Archive> void mapFields(Archive &Map, UnitText::Part &Of) {
  auto &[Function, Replacement] = Of;
  Map.all(Function, Replacement);
}

template <typename Archive> void mapFields(Archive &Map, UnitText &Of) {
  auto &[File, Text, IsWhole, ChangesRounding, RenamedMain, EntryFunction,
         AddedInitializers, Redirects, Passed, Rewritten, VerifierBuiltins,
         Entities, Uses, Members, Declarations, Parts, Overridden, IsPartial,
         External, Identifiers, Parameters, Undefinitions] = Of;
  // The others are set only for the program.
  Map.all(File, Text, Entities, Uses, Members, Declarations, Parts, Overridden,
          IsPartial, External, Identifiers, Parameters, Undefinitions);
}

struct EntryWriter {
  template <typename... Types> void all(Types &...Fields) {
    (map(Fields), ...);
  }
  void number(uint32_t N) {
    Out.append(reinterpret_cast<const char *>(&N), sizeof N);
  }
  void text(StringRef Text) {
    number(Text.size());
    Out += Text;
  }

  template <typename T> void map(std::vector<T> &List) {
    number(List.size());
    for (T &Each : List)
      map(Each);
  }
  void map(llvm::StringSet<> &Set) {
    number(Set.size());
    for (const StringRef Each : Set.keys())
      text(Each);
  }
  template <typename T> void map(T &Value) {
    if constexpr (std::is_integral_v<T>)
      number(Value);
    else if constexpr (std::is_convertible_v<T, StringRef>)
      text(Value);
    else
      mapFields(*this, Value);
  }

  std::string Out;
};

/// Reads the output of an EntryWriter, which must be intact.
struct EntryReader {
  template <typename... Types> void all(Types &...Fields) {
    (map(Fields), ...);
  }
  StringRef take(size_t Size) {
    return std::exchange(In, In.drop_front(Size)).take_front(Size);
  }
  uint32_t number() {
    uint32_t N;
    std::memcpy(&N, take(sizeof N).data(), sizeof N);
    return N;
  }
  StringRef text() { return take(number()); }

  template <typename T> void map(std::vector<T> &List) {
    List.resize(number());
    for (T &Each : List)
      map(Each);
  }
  void map(llvm::StringSet<> &Set) {
    for (uint32_t Left = number(); Left; --Left)
      Set.insert(text());
  }
  void map(std::string &Text) { Text = text(); }
  void map(const char *&Literal) {
    static llvm::StringSet<> Literals;
    Literal = Literals.insert(text()).first->getKeyData();
  }
  template <typename T> void map(T &Value) {
    if constexpr (std::is_integral_v<T>)
      Value = number();
    else
      mapFields(*this, Value);
  }

  StringRef In;
};

/// Returns the first line of the cache entry for \p Key that holds \p Data.
std::string checksumOf(StringRef Key, StringRef Data) {
  return llvm::utostr(llvm::crc32(llvm::crc32(llvm::arrayRefFromStringRef(Key)),
                                  llvm::arrayRefFromStringRef(Data)));
}

/// Returns a string that changes with any of \p Files.
std::string stampOf(llvm::ArrayRef<std::string> Files) {
  std::string Stamp;
  for (const std::string &File : Files)
    if (llvm::sys::fs::file_status Status; !llvm::sys::fs::status(File, Status))
      Stamp +=
          llvm::utostr(Status.getSize()) + "," +
          llvm::itostr(
              Status.getLastModificationTime().time_since_epoch().count()) +
          " ";
  return Stamp;
}

/// \p IsNew is set if an entry has been added to \p Directory.
std::unique_ptr<UnitText>
lookUp(const llvm::Twine &Directory, StringRef Key,
       llvm::function_ref<std::unique_ptr<UnitText>(std::vector<std::string> &)>
           Parse,
       bool &IsNew) {
  // pruneCache() removes only files with this prefix.
  const std::string Path =
      (Directory + "/llvmcache-" +
       llvm::toHex(llvm::MD5::hash(llvm::arrayRefFromStringRef(Key))))
          .str();
  std::vector<std::string> Read;
  std::string Stamp;
  if (const auto Entry = llvm::MemoryBuffer::getFile(Path))
    if (const auto [Checksum, Data] = (*Entry)->getBuffer().split('\n');
        Checksum == checksumOf(Key, Data)) {
      EntryReader Reader{Data};
      Reader.all(Read, Stamp);
      if (Stamp == stampOf(Read)) {
        auto Unit = std::make_unique<UnitText>();
        Reader.map(*Unit);
        return Unit;
      }
    }
  std::unique_ptr<UnitText> Unit = Parse(Read);
  if (!Unit)
    return nullptr;
  Stamp = stampOf(Read);
  EntryWriter Writer;
  Writer.all(Read, Stamp, *Unit);
  const std::string Entry = checksumOf(Key, Writer.Out) + '\n' + Writer.Out;
  IsNew = !llvm::sys::fs::create_directories(Directory, true,
                                             llvm::sys::fs::owner_all) &&
          !writeWholeFile(Path, Entry);
  return Unit;
}

} // namespace

std::unique_ptr<UnitText>
getCachedUnit(StringRef Key,
              llvm::function_ref<std::unique_ptr<UnitText>()> Parse) {
  const char *Directory = std::getenv("TRANSVER_UNIT_CACHE");
  bool IsNew = false;
  return Directory && *Directory
             ? lookUp(
                   Directory, Key, [&](auto &) { return Parse(); }, IsNew)
             : Parse();
}

std::unique_ptr<UnitText> getCachedModel(
    StringRef Key,
    llvm::function_ref<std::unique_ptr<UnitText>(std::vector<std::string> &)>
        Parse) {
  llvm::SmallString<128> Directory;
  Dl_info Self;
  if (llvm::sys::path::cache_directory(Directory))
    Directory += "/transver/models";
  if (std::vector<std::string> Read;
      Directory.empty() || !dladdr(reinterpret_cast<void *>(&stampOf), &Self))
    return Parse(Read);
  bool IsNew = false;
  std::unique_ptr<UnitText> Unit =
      lookUp(Directory, stampOf({std::string(Self.dli_fname)}) + Key.str(),
             Parse, IsNew);
  if (IsNew) {
    llvm::CachePruningPolicy Policy;
    Policy.MaxSizeBytes = 256 << 20;
    llvm::pruneCache(Directory, Policy);
  }
  return Unit;
}

} // namespace transver
