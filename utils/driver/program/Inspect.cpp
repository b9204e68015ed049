//===- Inspect.cpp - What engines want to know of a program ---------------===//

#include "driver/program/Inspect.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"
#include <climits>
#include <cstring>

using namespace llvm;

namespace transver {

/// Whether all assembly code of Line is glibc's name for a function, as `__isoc99_scanf` or
/// `open64`. (Files without line markers do not say that this is a header's.)
static bool onlyRenames(StringRef Line) {
  static const Regex Renames(
      R"re(__asm__ *\("" *"(__[a-z0-9_]+|[a-z_]+64)"\))re");
  return Renames.match(Line) && Line.count("asm") == 1;
}
namespace {

/// Calls Do with each line of Text that is the user's and not of the headers of
/// the system.
void forOwnLines(StringRef Text, function_ref<void(StringRef)> Do) {
  SmallVector<StringRef, 0> Lines;
  Text.split(Lines, '\n');
  bool InHeader = false;
  for (StringRef Line : Lines) {
    if (Line.consume_front("# "))
      // Of a line marker: the flag 3 behind the name of the file.
      InHeader = Line.rsplit('"').second.contains('3');
    else if (!InHeader)
      Do(Line);
  }
}

/// Adds the integers of Text's lines that have woven code, or of those that
/// have none; system headers are left out.
void findConstants(StringRef Text, bool InWoven, Task &T) {
  forOwnLines(Text, [&](StringRef Line) {
    if (Line.contains("__transver_") != InWoven)
      return;
    for (size_t I = 0; I < Line.size() && T.Constants.size() < 40;) {
      if (!isDigit(Line[I])) {
        // A word may contain digits.
        bool IsWord = isAlpha(Line[I]) || Line[I] == '_';
        ++I;
        while (IsWord && I < Line.size() &&
               (isAlnum(Line[I]) || Line[I] == '_'))
          ++I;
        continue;
      }
      size_t End = I;
      while (End < Line.size() && isAlnum(Line[End]))
        ++End;
      long long Value;
      if (!Line.slice(I, End).rtrim("uUlL").getAsInteger(0, Value))
        for (uint64_t Bits : {uint64_t(Value), uint64_t(Value) + 1,
                              uint64_t(Value) - 1, -uint64_t(Value)}) {
          auto Near = static_cast<long long>(Bits);
          if (std::string Word = std::to_string(Near);
              (Near < -1 || Near > 2) && !is_contained(T.Constants, Word))
            T.Constants.push_back(Word);
        }
      I = End;
    }
  });
}

/// What of a program's text brings in something new in each run.
void findWhatVaries(StringRef Text, Task &T) {
  auto HasWord = [](StringRef Line, StringRef Word) {
    for (size_t At = Line.find(Word); At != StringRef::npos;
         At = Line.find(Word, At + 1)) {
      auto IsPart = [&](size_t I) {
        return I < Line.size() && (isAlnum(Line[I]) || Line[I] == '_');
      };
      if ((At == 0 || !IsPart(At - 1)) && !IsPart(At + Word.size()))
        return true;
    }
    return false;
  };
  SmallVector<StringRef, 3> Parameters;
  size_t Mains = 0;
  T.TimeIsSeed = true;
  // Many a function has a label `cleanup`, or calls a destructor: attributes are
  // meant, which may go on for lines.
  int Open = 0;
  const auto HasAttribute = [&](StringRef Line) {
    const size_t Begin = std::min(Line.find("__attribute"), Line.find("[["));
    if (!Open && Begin == StringRef::npos)
      return false;
    StringRef Rest = Open ? Line : Line.substr(Begin);
    Open +=
        Rest.count('(') + Rest.count('[') - Rest.count(')') - Rest.count(']');
    Open = std::max(Open, 0);
    return true;
  };
  forOwnLines(Text, [&](StringRef Line) {
    const bool MayHave = HasAttribute(Line);
    T.TimeIsSeed &= !HasWord(Line, "time") || HasWord(Line, "srand");
    T.HasAssumptions |= Line.contains("assume") && !Line.contains("extern ");
    for (const char *Word :
         {"sem_wait", "sem_trywait", "sem_timedwait", "pthread_barrier_wait"})
      if (T.Waiting.empty() && HasWord(Line, Word))
        T.Waiting = Word;
    for (const char *Word : {"asm", "__asm__", "__asm"})
      T.HasAssembly |= HasWord(Line, Word) && !onlyRenames(Line);
    for (const char *Word :
         {"constructor", "__constructor__", "destructor", "__destructor__"})
      T.RunsAroundMain |= MayHave && HasWord(Line, Word);
    for (const char *Word : {"free", "realloc", "reallocarray"})
      T.Frees |= HasWord(Line, Word);
    for (const char *Word : {"cleanup", "__cleanup__"})
      T.HasCleanups |= MayHave && HasWord(Line, Word);
    for (const char *Word : {"volatile", "__volatile__", "__volatile"}) {
      // (What is woven takes pointers to whatever there is.)
      if (!HasWord(Line, Word) || Line.contains("const volatile void *"))
        continue;
      T.HasVolatile = true;
      if (T.Varies.empty())
        T.Varies = std::string("it has a '") + Word + "'";
    }
    if (T.Varies.empty() && HasWord(Line, "__builtin_va_arg"))
      T.Varies = "it may ask for an argument that is not there";
    // Parameters of main that nobody uses are none.
    for (StringRef Name : Parameters)
      if (T.Varies.empty() && HasWord(Line, Name))
        T.Varies = "main has parameters";
    if (HasWord(Line, "main")) {
      Mains += Line.count("main");
      T.MayCallMain = Mains > 1;
      StringRef Behind =
          Line.substr(Line.find("main") + strlen("main")).ltrim();
      if (!Behind.consume_front("("))
        return;
      SmallVector<StringRef, 3> Each;
      auto [Declared, Body] = Behind.split(')');
      Declared.split(Each, ',', -1, false);
      bool IsUsed = !Behind.contains(')'); // or who knows
      for (StringRef Parameter : Each) {
        StringRef Name = Parameter.substr(0, Parameter.find('[')).trim();
        Name = Name.substr(Name.find_last_of(" *\t") + 1);
        if (Name.empty() || Name == "void")
          continue;
        Parameters.push_back(Name);
        IsUsed |= HasWord(Body, Name);
      }
      if (IsUsed && T.Varies.empty())
        T.Varies = "main has parameters";
    }
  });
}

/// Adds the literals of the user's lines.
void findWords(StringRef Text, Task &T) {
  forOwnLines(Text, [&](StringRef Line) {
    for (size_t I = 0; I < Line.size() && T.Words.size() < 200; ++I) {
      char Quote = Line[I];
      if (Quote != '"' && Quote != '\'')
        continue;
      size_t End = I + 1;
      while (End < Line.size() && Line[End] != Quote)
        End += Line[End] == '\\' ? 2 : 1;
      if (End >= Line.size())
        return;
      StringRef Literal = Line.slice(I, End + 1);
      std::string Word =
          Quote == '"' ? Literal.str() : "(char[]){" + Literal.str() + ", 0}";
      if (Literal.size() > 2 && Literal.size() < 80 &&
          !Literal.contains("transver") && !is_contained(T.Words, Word))
        T.Words.push_back(std::move(Word));
      I = End;
    }
  });
}

void findNondet(StringRef Text, Task &T) {
  const StringRef Prefix = "__VERIFIER_nondet_";
  for (size_t At = Text.find(Prefix); At != StringRef::npos;
       At = Text.find(Prefix, At + 1)) {
    StringRef Name = Text.substr(At + Prefix.size()).take_while([](char C) {
      return isAlnum(C) || C == '_';
    });
    if (!Name.empty() && !is_contained(T.Nondet, Name))
      T.Nondet.push_back(Name.str());
  }
}

} // namespace

void inspect(StringRef Text, Task &T) {
  findNondet(Text, T);
  findWhatVaries(Text, T);
  findWords(Text, T);
  // The user's lines come first, but an operation that is woven stays on its.
  findConstants(Text, /*InWoven=*/false, T);
  findConstants(Text, /*InWoven=*/true, T);
  for (StringRef Name : {"mutex_lock", "spin_lock", "cond_wait", "barrier_wait",
                         "rwlock_rdlock", "rwlock_wrlock", "join"})
    T.MayLock |= Text.contains(("pthread_" + Name).str());
  T.HasThreads = startsThreads(Text);
  T.HasKindsOfMutexes = StringRef(Text).count("pthread_mutexattr_settype") >
                        StringRef(Text).count("int pthread_mutexattr_settype");
}

bool startsThreads(StringRef Text) {
  // (A header only declares it.)
  return Text.count("pthread_create") > Text.count("int pthread_create");
}

} // namespace transver
