//===- Process.cpp - A read-only view of the examined process -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/machine/Process.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include <sys/stat.h>
#include <unistd.h>

using namespace llvm;

namespace transver::hangs {

bool isListed(StringRef Name, StringRef Patterns) {
  for (const char *At = Patterns.begin(), *End; At < Patterns.end();
       At = End + 1) {
    End = std::find(At, Patterns.end(), ' ');
    if (StringRef Pattern(At, End - At);
        !Name.empty() && *At == Name[0] &&
        (Pattern.consume_back("*") ? hasPrefix(Name, Pattern)
                                   : Name == Pattern))
      return true;
  }
  return false;
}

std::string readText(const Twine &Path) {
  const auto Buffer = MemoryBuffer::getFileAsStream(Path);
  return Buffer ? (*Buffer)->getBuffer().str() : "";
}

/// Returns the number after \p Key in \p Text, or 0.
static uint64_t numberAfter(StringRef Key, StringRef Text) {
  uint64_t Value = 0;
  Text.split(Key).second.ltrim().consumeInteger(0, Value);
  return Value;
}

static std::vector<std::string> listDirectory(const Twine &Path) {
  std::vector<std::string> Entries;
  std::error_code Error;
  for (sys::fs::directory_iterator It(Path, Error, false), End;
       It != End && !Error; It.increment(Error))
    if (isDigit(sys::path::filename(It->path())[0]))
      Entries.push_back(It->path());
  return Entries;
}

static std::vector<Mapping> parseMappings(StringRef Text) {
  std::vector<Mapping> Mappings;
  for (const StringRef Line : split(Text, "\n")) {
    SmallVector<StringRef, 6> Fields;
    Line.split(Fields, ' ', 5);
    if (Fields.size() < 5)
      continue;
    Mapping &M = Mappings.emplace_back();
    Fields[0].split('-').first.getAsInteger(16, M.Begin);
    Fields[0].split('-').second.getAsInteger(16, M.End);
    M.IsReadable = Fields[1].contains('r');
    M.IsWritable = Fields[1].contains('w');
    M.IsShared = Fields[1].contains('s');
    Fields[4].getAsInteger(10, M.Inode);
    M.Path = Fields.size() > 5 ? Fields[5].trim().str() : "";
    M.IsSystem = isListed(sys::path::filename(M.Path),
                          "libc.so* libc-2* libm.so* libm-2* libpthread* ld-*");
  }
  return Mappings;
}

bool receive(int Pipe, void *Into, size_t Size) {
  for (ssize_t Count; Size && (Count = read(Pipe, Into, Size)) > 0;
       Size -= Count)
    Into = static_cast<char *>(Into) + Count;
  return !Size;
}

Process::Process(const HangRequest &Request, int Input)
    : Request(Request), Input(Input),
      Id(numberAfter("PPid:", readText("status"))), Owner("../" + itostr(Id)) {
  SmallString<0> Text;
  consumeError(sys::fs::readNativeFileToEOF(Request.Maps, Text));
  Mappings = parseMappings(Text);
}

bool Process::read(uint64_t Address, void *Into, size_t Size) const {
  if (Request.Memory >= 0)
    return pread(Request.Memory, Into, Size, Address) == ssize_t(Size);
  // A program that has dropped its privileges may not open its own memory.
  return call(HangReadsMemory, {int64_t(Address), {Into, Size}}) ==
         int64_t(Size);
}

int64_t Process::call(int64_t Number, ArrayRef<Argument> Arguments) const {
  static struct {
    HangQuery Query;
    char Data[HangMaxQueryData];
  } Message;
  HangQuery &Query = Message.Query = {Number, 0, {}};
  for (const auto [A, Passed] :
       zip(Arguments, MutableArrayRef<uint64_t>(Query.Arguments))) {
    Passed = A.Size ? Request.QueryData + Query.Size : A.Bits;
    if (A.Size)
      // NOLINTNEXTLINE(performance-no-int-to-ptr)
      memcpy(Message.Data + Query.Size, reinterpret_cast<void *>(A.Bits),
             A.Size);
    Query.Size += A.Size;
  }
  const size_t Size = sizeof Query + Query.Size;
  if (write(Request.Output, &Message, Size) != ssize_t(Size) ||
      !receive(Input, &Message, Size))
    _Exit(EXIT_FAILURE);
  for (const auto [A, Passed] :
       zip(Arguments, MutableArrayRef<uint64_t>(Query.Arguments)))
    if (A.Size)
      // NOLINTNEXTLINE(performance-no-int-to-ptr)
      memcpy(reinterpret_cast<void *>(A.Bits),
             Message.Data + (Passed - Request.QueryData), A.Size);
  return Query.Number;
}

const Mapping *Process::mappingAt(uint64_t Address) const {
  const auto Found = partition_point(
      Mappings, [&](const Mapping &M) { return M.End <= Address; });
  return Found != Mappings.end() && Found->Begin <= Address ? &*Found : nullptr;
}

const Module *Process::moduleAt(uint64_t Address) {
  const Mapping *M = mappingAt(Address);
  if (!M || !M->Inode)
    return nullptr;
  const auto [Entry, IsNew] = Modules.try_emplace(M->Path);
  Module &Found = Entry->second;
  if (IsNew)
    if (auto File =
            expectedToOptional(object::ObjectFile::createObjectFile(M->Path));
        File && File->getBinary()->isELF()) {
      for (const Mapping &First : Mappings)
        if (!Found.Bias && First.Inode == M->Inode &&
            cast<object::ELFObjectFileBase>(File->getBinary())->getEType() ==
                ELF::ET_DYN)
          Found.Bias = First.Begin;
      Found.File = std::move(*File);
    }
  return Found.File.getBinary() ? &Found : nullptr;
}

/// Calls \p Visit with the name, value and size of each symbol that \p Object
/// defines. The generic interface of ObjectFile is several times slower.
template <class ELFT, class Visitor>
static void visitSymbols(const object::ELFObjectFile<ELFT> &Object,
                         uint64_t Bias, Visitor Visit) {
  const auto &File = Object.getELFFile();
  const typename ELFT::Shdr *Table = nullptr;
  if (const auto Sections = expectedToOptional(File.sections()))
    for (const auto &Section : *Sections)
      if (Section.sh_type == ELF::SHT_SYMTAB ||
          (Section.sh_type == ELF::SHT_DYNSYM && !Table))
        Table = &Section;
  if (!Table)
    return;
  const auto Names = expectedToOptional(File.getStringTableForSymtab(*Table));
  const auto Symbols = expectedToOptional(File.symbols(Table));
  if (Names && Symbols)
    for (const auto &S : *Symbols)
      if (S.isDefined() && S.st_size && S.st_name < Names->size() &&
          S.getType() != ELF::STT_TLS)
        Visit(Names->data() + S.st_name,
              Symbol{S.st_value + Bias, S.getType() == ELF::STT_GNU_IFUNC},
              S.st_size);
}

template <class Visitor> static void visitSymbols(const Module *M, Visitor V) {
  const object::ObjectFile *File = M ? M->File.getBinary() : nullptr;
  if (const auto *Wide = dyn_cast_or_null<object::ELF64LEObjectFile>(File))
    visitSymbols(*Wide, M->Bias, V);
  else if (const auto *Narrow =
               dyn_cast_or_null<object::ELF32LEObjectFile>(File))
    visitSymbols(*Narrow, M->Bias, V);
}

void Process::forEachSymbol(function_ref<void(StringRef, Symbol, bool)> Visit) {
  DenseSet<uint64_t> Seen;
  for (const StringRef Names :
       {"", "libclang_rt* libasan* libtransver* libjemalloc* libtcmalloc*",
        "libc.so* libc-2* libm.so* libm-2* libpthread*"})
    for (const Mapping &M : Mappings)
      if ((M.Path == Request.Executable ||
           isListed(sys::path::filename(M.Path), Names)) &&
          Seen.insert(M.Inode).second)
        visitSymbols(moduleAt(M.Begin), [&](StringRef Name, Symbol S, size_t) {
          Visit(Name, S, M.IsSystem);
        });
}

StringRef Process::nameAt(uint64_t Address) {
  StringRef Found;
  visitSymbols(moduleAt(Address), [&](const char *Name, Symbol S, size_t Size) {
    if (Address - S.Address < Size)
      Found = Name;
  });
  return Found;
}

unsigned Process::countActiveThreads() const {
  const std::vector<std::string> Tasks = listDirectory(Owner + "/task");
  if (Tasks.size() == 1)
    return 0;
  // pthread_join() waits, without a timeout, while a futex holds a thread's ID.
  const auto IsJoining = [&](const std::string &Task) {
    unsigned long Operation, Value, Timeout;
    // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion)
    return sscanf(readText(Task + "/syscall").c_str(), "202 %*x %lx %lx %lx",
                  &Operation, &Value, &Timeout) == 3 &&
           (Operation == 0 || Operation == 0x109) && !Timeout &&
           is_contained(Tasks, Owner + "/task/" + utostr(Value));
  };
  // The count is large if the directory cannot be read.
  return Tasks.size() - 1 - count_if(Tasks, IsJoining);
}

bool Process::hasTimer(int Signal) const {
  return Request.Expected >> (Signal - 1) & 1 ||
         StringRef(readText(Owner + "/timers"))
             .contains("signal: " + itostr(Signal) + "/");
}

bool Process::hasArgument(StringRef Argument) const {
  return StringRef(readText("cmdline")).contains(Argument);
}

bool Process::isWorker() const {
  const uint64_t Parent = numberAfter("PPid:", readText(Owner + "/status"));
  const std::string Loaded = readText(Owner + "/auxv");
  return !Loaded.empty() &&
         Loaded == readText("../" + utostr(Parent) + "/auxv");
}

std::map<int, bool> Process::children() const {
  const uint64_t Helper = numberAfter("\nPid:", readText("status"));
  std::map<int, bool> Children;
  for (const std::string &Other : listDirectory(".."))
    if (const std::string Status = readText(Other + "/status");
        numberAfter("PPid:", Status) == uint64_t(Id))
      Children[numberAfter("\nPid:", Status)] =
          StringRef(Status).contains("(zombie)");
  Children.erase(Helper);
  return Children;
}

bool Process::hasWriter(const DenseSet<uint64_t> &Inodes) const {
  const std::string Helper =
      "../" + utostr(numberAfter("\nPid:", readText("status")));
  return any_of(listDirectory(".."), [&](const std::string &Other) {
    const std::string Parent =
        "../" + utostr(numberAfter("PPid:", readText(Other + "/status")));
    if (Other == Owner || Other == Helper || Parent == Helper)
      return false;
    // The mode of a descriptor's link is its access mode.
    const auto IsWritten = [&](const std::string &Link) {
      struct stat Status;
      return !lstat(Link.c_str(), &Status) && Status.st_mode & S_IWUSR &&
             !stat(Link.c_str(), &Status) && S_ISREG(Status.st_mode) &&
             Inodes.count(Status.st_ino);
    };
    // A sanitizer keeps its symbolizer running.
    return (Parent == Owner &&
            !hasPrefix(readText(Other + "/comm"), "llvm-symbolizer")) ||
           any_of(listDirectory(Other + "/fd"), IsWritten) ||
           any_of(parseMappings(readText(Other + "/maps")),
                  [&](const Mapping &M) {
                    return M.IsShared && M.IsWritable && Inodes.count(M.Inode);
                  });
  });
}

} // namespace transver::hangs
