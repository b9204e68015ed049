//===- Candidate.cpp - From a failing execution to a reproducer -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/Candidate.h"
#include "driver/execution/LibFuzzer.h"
#include "harness/api/Names.h"
#include "harness/api/PublicInterface.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver {

namespace {

/// The functions and variables that a reproducer may use, by name.
const std::pair<StringRef, StringRef> ReproducerHelpers[] = {
    {"exact_block", R"(
/* Returns a block of exactly SIZE bytes that starts with DATA. */
static void *exact_block(size_t size, const char *data, size_t length) { return memcpy(calloc(1, size), data, length); }
)"},
    {"empty_block", R"(
/* Returns the end of a block. That is not leaked. */
static void *empty_block(void) { static char *block; return (block ? block : (block = malloc(16))) + 16; }
)"},
    {"repeated_block", R"(
/* Returns a block of SIZE bytes that starts with HEAD, COUNT times PART, and TAIL. */
#define repeated_block(size, head, count, part, tail) ({ \
  char *block = calloc(1, size), *at = (char *)memcpy(block, head, sizeof head - 1) + sizeof head - 1; \
  for (size_t i = 0; i < count; i++, at += sizeof part - 1) \
    memcpy(at, part, sizeof part - 1); \
  memcpy(at, tail, sizeof tail - 1); \
  (void *)block; })
)"},
    {"file_with", R"(
static FILE *file_with(void *data, size_t size) {
  FILE *file = tmpfile();
  fwrite(data, 1, size, file);
  rewind(file);
  free(data);
  return file;
}
)"},
    {"path_of", R"(
static char *path_of(FILE *file) {
  char *path = malloc(32);
  snprintf(path, 32, "/proc/self/fd/%d", fileno(file));
  return path;
}
)"},
    {"failing_allocation", R"(
/* If this is N, then the N-th next allocation fails, not counting those inside the C library. */
static int failing_allocation;
extern char __executable_start[], __etext[];
#define REPLACE(type, name, parameters, arguments, size) \
  type __interceptor_##name parameters; \
  __attribute__((no_sanitize("address"))) type name parameters { \
    char *caller = __builtin_return_address(0); \
    if (failing_allocation && size && __executable_start <= caller && caller < __etext && !--failing_allocation) \
      return NULL; \
    return __interceptor_##name arguments; \
  }
REPLACE(void *, malloc, (size_t size), (size), size)
REPLACE(void *, calloc, (size_t count, size_t size), (count, size), count && size)
REPLACE(void *, realloc, (void *old, size_t size), (old, size), size)
REPLACE(void *, aligned_alloc, (size_t alignment, size_t size), (alignment, size), size)
REPLACE(char *, strdup, (const char *text), (text), 1)
REPLACE(char *, strndup, (const char *text, size_t size), (text, size), 1)
)"}};

/// The C library has a list of all streams, so LeakSanitizer finds each one reachable.
constexpr char UnlistStreams[] = R"(
/* Lets LeakSanitizer report a stream that is not closed. */
FILE *__interceptor_fopen(const char *, const char *);
void _IO_un_link(FILE *);
FILE *open_unlisted(const char *, const char *) __asm__("fopen");
FILE *open_unlisted(const char *path, const char *mode) {
  FILE *file = __interceptor_fopen(path, mode);
  if (file)
    _IO_un_link(file);
  return file;
}
FILE *open_unlisted64(const char *, const char *) __asm__("fopen64") __attribute__((alias("fopen")));
const char *__asan_default_options(void) { return "fast_unwind_on_malloc=0"; }
)";

std::string stringLiteral(StringRef Bytes) {
  std::string Text;
  raw_string_ostream OS(Text);
  (OS << '"').write_escaped(Bytes) << '"';
  return OS.str();
}

/// Returns true if \p Constructor prepares an object for the opposite of what
/// \p Function does.
bool areOpposite(StringRef Constructor, StringRef Function) {
  const std::pair<StringRef, StringRef> Opposites[] = {
      {"inflate", "deflate"},
      {"reader", "writer"},
      {"decode*", "encode*"},
      {"decompress*", "compress*"}};
  const auto Differ = [&](StringRef A, StringRef B) {
    return api::mentions(Constructor, A) && !api::mentions(Function, A) &&
           api::mentions(Function, B);
  };
  return api::isConstructorName(Constructor) &&
         any_of(Opposites, [&](const auto &Pair) {
           return Differ(Pair.first, Pair.second) ||
                  Differ(Pair.second, Pair.first);
         });
}

/// Returns the name of the constructor \p S without its verb: `db_` for `db_new`,
/// and `db` for `dbInit2`. Returns an empty string for other steps.
StringRef classOf(const api::Step &S) {
  StringRef Name = StringRef(S.Name).rtrim("_0123456789");
  for (const StringRef Verb : {"new", "create", "alloc", "init"})
    if (!S.Products.empty() && api::mentions(Name, Verb) &&
        Name.consume_back_insensitive(Verb))
      return Name;
  return "";
}

/// Returns true if \p Producer makes one of several classes that share a C type,
/// as `db_reader_new` does beside `db_writer_new`, and \p Function is not named
/// after that class.
bool isOfOtherClass(const api::Harness &H, const api::Step *Producer,
                    StringRef Function) {
  if (!Producer || classOf(*Producer).empty())
    return false;
  StringRef Required;
  StringSet<> WithDestructor;
  for (const api::Step &S : H.Steps) {
    const StringRef Class = classOf(S);
    if (Class.empty() || S.Products[0].Type != Producer->Products[0].Type)
      continue;
    for (const char *Verb : {"free", "destroy", "delete", "end", "Free",
                             "Destroy", "Delete", "End"})
      if (H.findStep(Class.str() + Verb))
        WithDestructor.insert(Class);
    if (Class.size() > Required.size() &&
        StringRef(Function.str() + "_").take_front(Class.size()) == Class)
      Required = Class;
  }
  return WithDestructor.size() > 1 && Required != classOf(*Producer);
}

bool hasGuessedSize(const api::Draw &D) {
  return matchesAny(
      D.Initializer,
      "tv_input(*TV_GUESSED* tv_output(*TV_GUESSED* tv_zeroed(*TV_GUESSED*");
}

bool isParserInput(const api::Step &S, const api::Draw &D) {
  // Bytes without a length may have a fixed size that only a comment states.
  const bool MayHaveFixedSize =
      hasGuessedSize(D) ||
      (StringRef(D.Initializer).contains("tv_string") &&
       !StringRef(D.Spelling).contains_insensitive("char"));
  return (S.IsParser || S.Function.empty() ||
          api::mentions(S.Function, "parse* decode load read scan from")) &&
         D.Field == 'd' && !MayHaveFixedSize &&
         !api::mentions(D.Name, "version ver");
}

class TraceReader {
public:
  TraceReader(StringRef Trace, const api::Harness &H) : Rest(Trace), H(H) {
    Result.Trace = Trace.str();
  }

  std::optional<FaultCandidate> run() {
    if (!take("fault", 3))
      return std::nullopt;
    const std::optional<FaultKind> Kind = faultNamed(Words[1]);
    if (!Kind)
      return std::nullopt;
    Result.Kind = *Kind;
    Result.Site = Words[2].str();
    const int64_t Choice = number(3);
    while (take("step", 1)) {
      const api::Step *S = H.findStep(Words[1]);
      if (!S)
        return std::nullopt;
      readStep(*S);
    }
    if (take("causes", 3)) {
      Result.DependsOnData = number(1);
      Result.DependsOnNumber = number(2);
      if (const api::Step *Cure = H.findStep(Words[3]))
        Result.Cure = Cure->Name;
    }
    Result.PassesMember = !PassedMember.empty();
    if (take("stream", 0) && Result.Kind == LeakFault)
      Globals += UnlistStreams;
    if (take("caller", 1))
      Result.CallAddress = number(1);
    Result.ReachesChange = take("changed", 1);
    Result.IsInChange = Result.ReachesChange && number(1);
    if (!take("end", 0))
      return std::nullopt;
    if (Result.Doubt.empty())
      Result.Doubt = DoubtOfLastCall;
    if (Result.Kind == LeakFault && Result.FailedAllocation.empty() &&
        StringRef(Body).contains("callback_receive"))
      Result.Doubt = "the callback may have to free its argument";
    if (StringRef(Body).contains(Result.Kind == LeakFault
                                     ? "callback_provide"
                                     : "callback_pretend") &&
        Result.FailedAllocation.empty())
      Result.Doubt = "the harness guessed what its callback must hand over";
    // The pointer may be an input, such as the index of a visited element.
    for (const auto &[Name, Definition] : H.Callbacks)
      if (Result.Kind == HangFault && StringRef(Definition).contains("? *p") &&
          StringRef(Body).contains(Name))
        Result.Doubt = "the harness guessed what its callback must hand over";
    Result.Source = printSource(Choice);
    return Result;
  }

private:
  /// The C expression for a value, and a shorter form for messages.
  struct Spelled {
    std::string Code, Brief;
  };

  /// Consumes the next line if it has \p Keyword and \p Count more words.
  bool take(StringRef Keyword, size_t Count) {
    const auto [Line, Next] = Rest.split('\n');
    Words.clear();
    Line.split(Words, ' ');
    if (Words[0] != Keyword || Words.size() != Count + 1)
      return false;
    Rest = Next;
    return true;
  }

  int64_t number(size_t Index) const {
    int64_t Value = 0;
    return Words[Index].getAsInteger(10, Value) ? 0 : Value;
  }

  std::string substitute(StringRef Text,
                         std::string Spelled::*Form = &Spelled::Code) {
    return api::replaceIdentifiers(Text, [&](StringRef Name) {
      return Name.consume_front("$") ? Values[Name].*Form : Name.str();
    });
  }

  /// Emits a variable and returns its name.
  std::string define(StringRef Spelling, StringRef Stem,
                     const std::string &Value) {
    std::string Name =
        Stem.rtrim('_').str() + "_" + utostr(++Counters[Stem.rtrim('_')]);
    // What the caller still holds is not leaked.
    if (Result.Kind == LeakFault)
      Globals += "static " + api::declare(Spelling, "volatile " + Name) + ";\n";
    Body += "  " +
            (Result.Kind == LeakFault ? Name : api::declare(Spelling, Name)) +
            " = " + Value + ";\n";
    return Name;
  }

  Spelled readBuffer(const api::Draw &D) {
    const int64_t Size = number(1);
    Result.HasGuessedBuffer |=
        D.Initializer == "tv_element()" && Previous->Products.empty() &&
        !api::mentions(D.Name, "key* el* item* entry") &&
        !Previous->takesData() && !api::mentions(D.Name, api::ContextNames) &&
        !api::mentions(Previous->Function,
                       "add* push* put insert* append prepend enqueue");
    std::string Value = Size ? formatv("calloc(1, {0})", Size).str()
                             : "empty_block()",
                Brief = D.Field == 'd' ? "\"\"" : "";
    if (std::string Data; take("data", 4) && tryGetFromHex(Words[4], Data)) {
      const StringRef Bytes = Data;
      const std::string Head = stringLiteral(Bytes.take_front(number(1))),
                        Tail = stringLiteral(Bytes.substr(number(1))),
                        Part =
                            stringLiteral(Bytes.substr(number(1), number(2)));
      Brief = number(3) ? formatv("{0} + {1} * {2} + {3}", Head, number(3),
                                  Part, Tail)
                              .str()
                        : stringLiteral(Bytes);
      Value = number(3) ? formatv("repeated_block({0}, {1}, {2}, {3}, {4})",
                                  Size, Head, number(3), Part, Tail)
                              .str()
                        : formatv("exact_block({0}, {1}, {2})", Size, Brief,
                                  Bytes.size())
                              .str();
      if (D.Field == 'd') {
        Result.HasData = true;
        Result.Readers.insert(Result.LastReader = Previous->Name);
      }
      if (isParserInput(*Previous, D))
        Result.ParsedBytes =
            std::max<size_t>(Result.ParsedBytes, Bytes.size() + number(3));
      if (!Result.Entry.empty() && &D == Previous->Draws.data()) {
        Result.Input = Bytes.take_front(number(1)).str();
        for (int64_t I = 0; I < std::min<int64_t>(number(3), 1 << 22) &&
                            Result.Input.size() < 1 << 23;
             ++I)
          Result.Input += Bytes.substr(number(1), number(2));
        Result.Input += Bytes.substr(number(1));
      }
    }
    if (Brief.size() > 64)
      Brief = Brief.substr(0, 60) + "...";
    if (D.K != api::Draw::Kind::Buffer) {
      const bool IsPath = D.K == api::Draw::Kind::Path;
      Value = formatv(IsPath ? "path_of(file_with({0}, {1}))"
                             : "file_with({0}, {1})",
                      Value, Size - 1);
      if (Result.Entry.empty())
        Brief = formatv(IsPath ? "path_of(file_with({0}))" : "file_with({0})",
                        Brief);
    }
    const std::string Name = define(D.Spelling, D.Name, Value);
    return {Name, Brief.empty() ? Name : Brief};
  }

  std::string readInteger(const api::Step &S, const api::Draw &D) {
    const int64_t Value = number(1);
    if (D.Parameter != SIZE_MAX && D.Choices.empty()) {
      std::vector<std::string> &Arguments = Result.CallSites.back().Arguments;
      Arguments.resize(std::max(Arguments.size(), D.Parameter + 1));
      Arguments[D.Parameter] = itostr(Value);
    }
    if (Result.ExtremeArgument.empty() && D.Field &&
        (Value < 0 || Value > 1 << 16))
      Result.ExtremeArgument = S.Name + " " + D.Name;
    if (Result.Kind != LeakFault &&
        (D.IsDoubtful == api::Draw::Doubt::Always ||
         (D.IsDoubtful == api::Draw::Doubt::IfNonzero && Value)))
      (Value ? Result.Doubt : DoubtOfLastCall) = formatv(
          "{0} may require a valid '{1}'",
          S.Function.empty() ? "the library" : S.Function + "()", D.Name);
    // The fuzzer discards overflows of a buffer of guessed size, but a stride
    // can lead too far away for it to identify the buffer.
    if (Result.Kind == MemoryFault && (Value < 0 || Value > 1) &&
        api::mentions(D.Name, "*stride *pitch rowbytes linesize") &&
        any_of(S.Draws, hasGuessedSize))
      Result.Doubt = "'" + D.Name + "' may have to describe another argument";
    return D.Choices.empty() ? Value == INT64_MIN ? "INT64_MIN" : itostr(Value)
                             : D.Choices[size_t(Value) % D.Choices.size()];
  }

  std::string readObject(const api::Step &S, const api::Draw &D) {
    const Handle &Object = Handles[number(1)];
    if (areOpposite(Object.Producer, S.Function))
      Result.Doubt = "the object may only work in the other direction";
    if (isOfOtherClass(H, H.findStep(Object.Producer), S.Function))
      Result.Doubt =
          "the object may be of another class than the function expects";
    // Nothing in a signature tells a copy constructor from an assignment.
    if (Result.Kind == LeakFault && Object.IsInPlace &&
        api::mentions(S.Function, "*copy clone dup* move") &&
        api::mentions(D.Name, "dest* dst* to out* target copy new*"))
      Result.Doubt = S.Function + "() may require an object that is not in use";
    return Object.Code;
  }

  Spelled readDraw(const api::Step &S, const api::Draw &D) {
    if (take("buffer", 1))
      return readBuffer(D);
    std::string Text = "NULL";
    if (take("integer", 1))
      Text = readInteger(S, D);
    else if (take("real", 1))
      Text = Words[1]
                 .take_while([](char C) {
                   return isDigit(C) || StringRef("+-.e").contains(C);
                 })
                 .str();
    else if (take("object", 1))
      Text = readObject(S, D);
    else if (take("alias", 0))
      Text = PassedMember = substitute(D.Alias);
    else
      take("null", 0);
    return {Text, Text};
  }

  void readStep(const api::Step &S) {
    if (!Rest.split("step ").first.contains("call\n")) {
      while (!Rest.empty() && !matchesAny(Rest.take_front(4), "step caus end*"))
        Rest = Rest.split('\n').second;
      return;
    }
    DoubtOfLastCall.clear();
    if (Previous && !Previous->Needs.empty() &&
        (Previous->Function.empty() ||
         (!Previous->Products.empty() &&
          !api::isConstructorName(Previous->Function))))
      Result.Derivation = Previous->Name;
    if (HasFailedSetup)
      Result.Doubt = "the library may be unusable after its set-up has failed";
    Previous = &S;
    Result.CallSites.push_back({S.Name, {}});
    if (S.Entry != api::EntryKind::None)
      Result.Entry = S.Name;
    if (S.Entry == api::EntryKind::Program)
      Result.LinkFlags = {"-Wl,--wrap=main"};
    if (!PassedMember.empty())
      Result.Doubt =
          "a member that is passed back may have to outlive the call";
    for (const api::Draw &D : S.Draws) {
      Spelled Value = readDraw(S, D);
      Values[D.Name] = std::move(Value);
    }
    if (S.NeedsPosition && !HasAdvanced)
      Result.Doubt = "the iterator may have to be advanced first";
    HasAdvanced &= !S.NeedsPosition || !S.ModifiesObjects;
    HasAdvanced |=
        api::mentions(S.Function, "next prev* advance first find seek");
    if (!S.Doubt.empty())
      Result.Doubt = S.Doubt;
    if (api::mentions(S.Function, "fatal *panic abort die oom") &&
        StringRef(substitute(S.Call)).contains("callback_"))
      Result.Doubt = "the callback may not be allowed to return";
    for (const std::string &Statement : S.Setup) {
      Body += "  " + substitute(Statement) + ";\n";
      if (S.Call.empty() || matchesAny(Statement, "callback_feed*"))
        Result.Calls.push_back(substitute(Statement, &Spelled::Brief));
    }
    take("call", 0);
    if (!S.Call.empty())
      emitCall(S, take("failed", 2) ? number(2) : 0);
    while (take("free", 1))
      Body += "  free(" + Handles[number(1)].Code + ");\n";
    for (const api::Product &P : S.Products)
      if (take("result", 1))
        Handles[number(1)] = {
            P.Expression[0] == '*' ? "(" + substitute(P.Expression) + ")"
                                   : substitute(P.Expression),
            S.Function, StringRef(P.Flags).contains("TV_IN_PLACE")};
  }

  void emitCall(const api::Step &S, int64_t FailingAllocation) {
    std::string Brief = substitute(S.Call, &Spelled::Brief);
    if (S.Entry == api::EntryKind::FuzzTarget)
      Brief = S.Function + ": " + Brief;
    if (S.Entry == api::EntryKind::Program) {
      StringRef Line = Values["arguments"].Brief;
      if (!Line.contains("\" + "))
        Line = Line.trim('"');
      Brief = formatv("{0} {1}{2}, where @@ holds {3}", S.Function, Line,
                      Line.contains("@@") ? "" : " < @@", Values["file"].Brief);
    }
    if (FailingAllocation) {
      Result.FailedAllocation = Words[1].str();
      HasFailedSetup = S.IsSetup || (S.Needs.empty() && S.Products.empty() &&
                                     api::mentions(S.Function, "use enable"));
      Body += "  failing_allocation = " + itostr(FailingAllocation) + ";\n";
      Brief += ", whose allocation " + itostr(FailingAllocation) + " fails";
    }
    const bool IsObject =
        !S.Products.empty() && S.Products[0].Expression == "$result";
    if (IsObject || S.KeepsResult) {
      const std::string Name =
          define(S.ResultSpelling, "result", substitute(S.Call));
      Values["result"] = {Name, Name};
      Brief = IsObject ? Name + " = " + Brief : Brief;
    } else {
      Body += "  " + substitute(S.Call) + ";\n";
    }
    Result.Calls.push_back(std::move(Brief));
  }

  std::string printSource(int64_t Choice) const {
    std::string Text =
        "#include <stdint.h>\n#include <stdio.h>\n#include "
        "<stdlib.h>\n#include <string.h>\n" +
        (Result.Entry.empty() ? api::printLibraryDeclarations(H) : "");
    // A macro of the same name may need the type of its argument.
    for (const api::CallSite &Call : Result.CallSites)
      if (StringRef(Body).contains(Call.Callee + "(NULL"))
        Text += "#undef " + Call.Callee + "\n";
    const bool IsProgram = !Result.LinkFlags.empty();
    if (!Result.Entry.empty())
      Text += IsProgram
                  ? "int __real_main(int, char **, char **);\n"
                  : "int LLVMFuzzerTestOneInput(const uint8_t *, size_t);\n";
    for (const auto &[Name, Definition] : H.Callbacks)
      if (StringRef(Body).contains(Name))
        Text += Definition;
    for (const auto &[Name, Definition] : ReproducerHelpers)
      if (StringRef(Body).contains(Name))
        Text += Definition;
    std::string Prologue;
    if (Result.Kind == MemoryFault)
      Text += H.Interceptors;
    if (Result.Kind == AutomatonFault)
      Text += "\nint __transver_choose(void) { static int count; return "
              "++count == " +
              itostr(Choice) + "; }\n";
    if (Result.Kind == HangFault)
      Prologue = "  unsigned alarm(unsigned);\n  alarm(10);\n";
    if (!Result.Entry.empty() && !IsProgram)
      Prologue += "  __attribute__((weak)) int LLVMFuzzerInitialize(int *, "
                  "char ***);\n  if (LLVMFuzzerInitialize)\n"
                  "    LLVMFuzzerInitialize(&(int){1}, &(char **){(char "
                  "*[]){\"test\", NULL}});\n";
    // The reproducer frees nothing, but must succeed once the bug is fixed.
    Text += Result.Kind == LeakFault
                ? "\nconst char *__lsan_default_options(void) { return "
                  "\"use_stacks=0:use_registers=0\"; }\n"
                : "\nint __lsan_is_turned_off(void) { return 1; }\n";
    return Text + Globals +
           (IsProgram ? "\nint __wrap_main(void) {\n"
                      : "\nint main(void) {\n") +
           Prologue + Body + "  return 0;\n}\n";
  }

  StringRef Rest;
  const api::Harness &H;
  SmallVector<StringRef> Words;
  FaultCandidate Result;
  std::string Globals, Body, DoubtOfLastCall, PassedMember;
  const api::Step *Previous = nullptr;
  bool HasAdvanced = false, HasFailedSetup = false;
  StringMap<Spelled> Values;
  StringMap<unsigned> Counters;
  struct Handle {
    std::string Code, Producer;
    bool IsInPlace = false;
  };
  std::map<int64_t, Handle> Handles;
};

} // namespace

std::optional<FaultCandidate> readCandidate(StringRef Trace,
                                            const api::Harness &H) {
  return TraceReader(Trace, H).run();
}

} // namespace transver
