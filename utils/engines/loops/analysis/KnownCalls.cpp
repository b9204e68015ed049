//===- KnownCalls.cpp - What loops need to know about library calls ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/KnownCalls.h"
#include "llvm/Analysis/ValueTracking.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver::loops {

static StringMap<LibraryModel> makeModels() {
  using M = LibraryModel;
  constexpr InputUse None = InputUse::None, Consumes = InputUse::Consumes;
  const std::pair<StringRef, M> Groups[] = {
      {"getc fgetc getchar getc_unlocked fgetc_unlocked getchar_unlocked "
       "_IO_getc",
       {M::Character, 0, Consumes}},
      {"read recv recvfrom gzread fread fread_unlocked",
       {M::Count, 2, Consumes}},
      {"fgets fgetws gzgets getline getdelim scanf fscanf readdir readdir64 "
       "fts_read getpwent getgrent getservent getprotoent getmntent strtok "
       "xmlTextReaderRead",
       {M::Anything, 0, Consumes}},
      {"open open64 openat openat64 fopen fopen64 fmemopen popen opendir "
       "fdopendir accept gzopen",
       {M::Anything, 0, InputUse::Opens}},
      {"fseek fseeko fseeko64 fsetpos lseek lseek64 rewind ungetc ungetwc "
       "gzungetc fsetpos64 rewinddir seekdir freopen freopen64 dup2 dup3 "
       "gzseek gzrewind setpwent setgrent setservent setprotoent setmntent "
       "endpwent endgrent endservent endprotoent getservbyname getservbyport "
       "getprotobyname getprotobynumber fts_set",
       {M::Anything, 0, InputUse::Rewinds}},
      {"inflate deflate lzma_code", {M::Status}},
      {"getrandom", {M::Written, 1}},
      {"strspn", {M::Span, 1, None, true}},
      {"strcspn", {M::ComplementSpan, 1, None, true}},
      {"strlen", {M::ComplementSpan, 0, None, true}},
      {"strchr strrchr memchr", {M::Occurrence, 0, None, true}},
      {"ntohs ntohl htons htonl llvm.bswap.i16 llvm.bswap.i32 llvm.bswap.i64",
       {M::Pure, 0, None, true}},
      {"llvm.ctlz.i32 llvm.ctlz.i64 llvm.cttz.i32 llvm.cttz.i64 llvm.ctpop.i32 "
       "llvm.ctpop.i64",
       {M::BitCount, 0, None, true}},
      {"write pwrite pwrite64 send sendto", {M::Written, 2}},
      {"getopt getopt_long getopt_long_only __posix_getopt",
       {M::Option, 0, Consumes}},
      {"isalnum isalpha isblank isdigit isgraph islower isprint ispunct "
       "isspace isupper isxdigit iswspace iswdigit iswalpha iswalnum",
       {M::Class, 0, None, true}},
      {"fwrite pread pread64 mbrtowc mbtowc", {M::Count, 2}},
      {"strnlen wcslen wcsspn wcscspn", {M::Length, 0, None, true}},
      {"strstr strcasestr strpbrk memmem wcschr wcsrchr "
       "wmemchr",
       {M::Position, 0, None, true}},
      {"llvm.expect.i64 llvm.expect.i32", {M::Identity, 0, None, true}},
      {"__errno_location __errno __error", {M::Errno, 0, None, true}},
      {"malloc calloc realloc free strdup strndup printf fprintf puts fputs "
       "putc fputc putchar abort __assert_fail iscntrl tolower toupper",
       {M::Anything, 0, None, true}},
      {"pause sigsuspend sigwait pthread_cond_wait pthread_barrier_wait "
       "sem_wait cnd_wait setcontext",
       {M::Anything, 0, None, false, true}}};
  StringMap<M> Models;
  for (const auto &[Names, Model] : Groups)
    for (const StringRef Name : split(Names, ' '))
      Models[Name] = Model;
  return Models;
}

LibraryModel modelOf(const CallBase &Call, const Program &P) {
  static const StringMap<LibraryModel> Models = makeModels();
  LibraryModel Model;
  if (const Function *Callee = P.targetOf(Call)) {
    StringRef Name = Callee->getName();
    (void)(Name.consume_front("__isoc99_") || Name.consume_front("__isoc23_"));
    // Flags can make it keep the data, or return more than the buffer holds.
    if (Name.take_front(4) == "recv" &&
        !(Call.arg_size() > 3 && isa<ConstantInt>(Call.getArgOperand(3)) &&
          cast<ConstantInt>(Call.getArgOperand(3))->isZero()))
      return Model;
    if (StringRef Format;
        (Name == "printf" || Name == "fprintf") && Call.arg_size() > 1 &&
        (!getConstantStringInfo(Call.getArgOperand(Name == "fprintf"),
                                Format) ||
         Regex("%[0-9$hljzt]*n").match(Format)))
      return Model;
    if (!Callee->isDeclaration())
      return Model;
    Model = Models.lookup(Name);
    if (Model.Input != InputUse::Consumes || Call.arg_empty())
      return Model;
    static const Regex EndsWithStream("^(fread|fgetw?s|getline|getdelim)");
    Model.Stream = Call.getArgOperand(
        EndsWithStream.match(Name) ? Call.arg_size() - 1 : 0);
    if (Name == "strtok" && !isa<ConstantPointerNull>(Model.Stream))
      Model.Input = InputUse::Rewinds;
    return Model;
  }
  const std::string Text =
      StringRef(P.spell(*Call.getCalledOperand()).Text).lower();
  const StringRef Name = StringRef(Text).substr(Text.find_last_of(">.") + 1);
  Model.IsAllocatorHook = Name.contains("free") || Name.contains("alloc");
  if (Name.contains("seek") || Name.contains("rewind") || Name.contains("open"))
    Model.Input = InputUse::Rewinds;
  return Model;
}

SmallVector<const Value *, 2> accessesOf(const Instruction &I,
                                         const Program &P) {
  if (const Value *Pointer = getLoadStorePointerOperand(&I))
    return {Pointer};
  const auto *Call = dyn_cast<CallBase>(&I);
  const Function *Callee = Call ? P.targetOf(*Call) : nullptr;
  static const Regex Accessing(
      "^((llvm.)?mem(cpy|move|set|cmp)(\\..*)?|(str|wcs)(len|r?chr|n?(case)?"
      "cmp|coll|c?spn|pbrk|str))$");
  if (!Callee || !Callee->isDeclaration() ||
      !Accessing.match(Callee->getName()))
    return {};
  if (Call->arg_size() > 2)
    if (const auto *Size = dyn_cast<ConstantInt>(Call->getArgOperand(2));
        !Size || Size->isZero())
      return {};
  SmallVector<const Value *, 2> Pointers;
  copy_if(Call->args(), std::back_inserter(Pointers),
          [](const Value *Each) { return Each->getType()->isPointerTy(); });
  return Pointers;
}

bool isErrno(const Value &Pointer, const Program &P) {
  const auto *Call = dyn_cast<CallBase>(skipCopies(&Pointer));
  return Call && modelOf(*Call, P).Result == LibraryModel::Errno;
}

} // namespace transver::loops
