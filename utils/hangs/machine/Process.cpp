//===- Process.cpp - A read-only view of the examined process -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/machine/Process.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include <fcntl.h>
#include <linux/magic.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/vfs.h>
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

static std::string readText(const Twine &Path) {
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

static std::vector<Mapping> readMappings(const Twine &Path) {
  std::vector<Mapping> Mappings;
  const std::string Text = readText(Path);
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

Process::Process(const HangRequest &Request, int Memory)
    : Request(Request), Memory(Memory),
      Owner("../" + utostr(numberAfter("PPid:", readText("status")))),
      Mappings(readMappings("maps")) {}

bool Process::read(uint64_t Address, void *Into, size_t Size) const {
  return pread(Memory, Into, Size, Address) == ssize_t(Size);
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
  SmallString<128> Executable;
  sys::fs::real_path("exe", Executable);
  DenseSet<uint64_t> Seen;
  for (const StringRef Names :
       {"", "libclang_rt* libasan* libtransver* libjemalloc* libtcmalloc*",
        "libc.so* libc-2* libm.so* libm-2* libpthread*"})
    for (const Mapping &M : Mappings)
      if ((M.Path == Executable ||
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

const OpenFile &Process::file(int Descriptor) {
  const auto [Entry, IsNew] = Files.try_emplace(Descriptor);
  OpenFile &F = Entry->second;
  if (!IsNew)
    return F;
  const std::string Path = "fd/" + itostr(Descriptor);
  struct stat Status;
  struct statfs System;
  if (stat(Path.c_str(), &Status) || statfs(Path.c_str(), &System))
    return F;
  const std::string Info = readText("fdinfo/" + itostr(Descriptor));
  const uint64_t Flags = numberAfter("flags:", Info);
  F.Index = Files.size() - 1;
  F.Position = numberAfter("pos:", Info);
  F.Size = Status.st_size;
  F.Inode = Status.st_ino;
  F.IsReadable = (Flags & O_ACCMODE) != O_WRONLY;
  F.IsWritable = (Flags & O_ACCMODE) != O_RDONLY;
  if (S_ISCHR(Status.st_mode)) {
    F.K = Status.st_rdev == makedev(1, 3) ? OpenFile::Null
          : Flags & O_NONBLOCK            ? OpenFile::Other
                                          : OpenFile::Terminal;
  } else if (S_ISFIFO(Status.st_mode) && F.IsWritable) {
    F.K = Flags & O_NONBLOCK ? OpenFile::Other : OpenFile::Pipe;
  } else if (System.f_type == PIPEFS_MAGIC) {
    pollfd Pipe = {open(Path.c_str(), O_RDONLY | O_NONBLOCK), POLLIN, 0};
    if (poll(&Pipe, 1, 0) == 1 && Pipe.revents == POLLHUP)
      F.K = OpenFile::Null;
  } else if (S_ISREG(Status.st_mode) &&
             // The kernel generates the files of a file system without blocks.
             (System.f_blocks || System.f_type == TMPFS_MAGIC)) {
    F.K = OpenFile::Regular;
    F.Copy = F.IsReadable ? open(Path.c_str(), O_RDONLY) : -1;
  }
  return F;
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
           any_of(readMappings(Other + "/maps"), [&](const Mapping &M) {
             return M.IsShared && M.IsWritable && Inodes.count(M.Inode);
           });
  });
}

} // namespace transver::hangs
