//===- Library.cpp - What loops need to know about library calls ----------===//

#include "engines/precond/loops/Library.h"
#include "llvm/Analysis/ValueTracking.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver::precond {

static StringMap<LibraryModel> makeModels() {
  using M = LibraryModel;
  constexpr InputUse None = InputUse::None, Consumes = InputUse::Consumes;
  const std::pair<StringRef, M> Groups[] = {
      {"getc fgetc getchar getc_unlocked fgetc_unlocked getchar_unlocked "
       "_IO_getc",
       {M::Character, 0, Consumes}},
      {"read recv recvfrom fread fread_unlocked gzread",
       {M::Count, 2, Consumes}},
      {"fgets fgetws gzgets getline getdelim scanf fscanf readdir readdir64 "
       "fts_read getpwent getgrent getservent getprotoent getmntent",
       {M::Anything, 0, Consumes}},
      {"fseek fseeko fseeko64 fsetpos lseek lseek64 rewind ungetc ungetwc "
       "gzungetc fsetpos64 rewinddir seekdir open open64 openat openat64 fopen "
       "fopen64 freopen freopen64 fmemopen popen opendir fdopendir accept "
       "gzopen gzseek gzrewind setpwent setgrent setservent setprotoent "
       "setmntent",
       {M::Anything, 0, InputUse::Rewinds}},
      {"write pwrite pwrite64 send sendto", {M::Written, 2}},
      {"getopt getopt_long getopt_long_only __posix_getopt",
       {M::Option, 0, Consumes}},
      {"isalnum isalpha isblank isdigit isgraph islower isprint ispunct "
       "isspace isupper isxdigit iswspace iswdigit iswalpha iswalnum",
       {M::Class, 0, None, true}},
      {"fwrite pread pread64 mbrtowc mbtowc", {M::Count, 2}},
      {"strlen strnlen wcslen strspn strcspn", {M::Length, 0, None, true}},
      {"strchr strrchr memchr strstr strcasestr strpbrk memmem wcschr wcsrchr "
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
    return Callee->isDeclaration() ? Models.lookup(Name) : Model;
  }
  const std::string Text =
      StringRef(P.spell(*Call.getCalledOperand()).Text).lower();
  const StringRef Name = StringRef(Text).substr(Text.find_last_of(">.") + 1);
  Model.IsAllocatorHook = Name.contains("free") || Name.contains("alloc");
  if (Name.contains("seek") || Name.contains("rewind") || Name.contains("open"))
    Model.Input = InputUse::Rewinds;
  else if (Name.take_front(4) == "read" && Call.arg_size() == 3 &&
           Call.getArgOperand(1)->getType()->isPointerTy() &&
           Call.getArgOperand(2)->getType()->isIntegerTy() &&
           Call.getType()->getScalarSizeInBits() >= 32)
    Model.Input = InputUse::Consumes;
  return Model;
}

bool isErrno(const Value &Pointer, const Program &P) {
  const auto *Call = dyn_cast<CallBase>(skipCopies(&Pointer));
  return Call && modelOf(*Call, P).Result == LibraryModel::Errno;
}

} // namespace transver::precond
