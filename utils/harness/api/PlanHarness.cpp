//===- PlanHarness.cpp - Choosing the steps of a harness ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/api/ChildParser.h"
#include "harness/api/Names.h"
#include "harness/api/Overrides.h"
#include "harness/api/StepBuilder.h"
#include "shared/LibraryTable.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include <set>

using namespace llvm;

namespace transver::api {

namespace {

/// The limits of runtime/fuzz/harness/harness-api.h and harness-input.h.
constexpr int MaxObjectArguments = 4, MaxFields = 24;

/// A format with the function's name, and a call that fills `ends`.
constexpr char ClosedChannel[] = R"(
#include <sys/socket.h>
#include <unistd.h>
/* Replaces FILE by a channel on which a peer has sent the start of the file, and has hung up. */
static int {0}(int file) {{
  char data[4096];
  int ends[2];
  const long size = read(file, data, sizeof data);
  if (size < 0 || {1})
    return file;
  if (write(ends[1], data, size) == size)
    dup2(ends[0], file);
  close(ends[0]);
  close(ends[1]);
  return file;
}
)";

/// Returns the value of Harness::Interceptors.
std::string defineInterceptors(const Interface &Library) {
  const std::pair<StringRef, StringRef> Parsers[] = {
      {"strtoul", "unsigned long"},
      {"strtoull", "unsigned long long"},
      {"strtod", "double"},
      {"strtof", "float"}};
  std::string Text;
  for (const auto &Parser : Parsers) {
    const bool HasBase = Parser.second.contains("long");
    if (any_of(Library.Functions, [&](const Function &F) {
          return is_contained(F.Callees, Parser.first);
        }))
      Text += formatv(R"(
/* Shows the sanitizer the last byte that {0}() reads. */
{1} __{0}_internal(const char *, char **{2}, int);
{1} {0}(const char *text, char **end{2}) {{
  char *stop = (char *)text;
  {1} value = __{0}_internal(text, &stop{3}, 0);
  (void)*(volatile char *)stop;
  return end ? *end = stop, value : value;
}
)",
                      Parser.first, Parser.second, HasBase ? ", int base" : "",
                      HasBase ? ", base" : "");
  }
  return Text;
}

class HarnessPlanner {
public:
  HarnessPlanner(const Interface &Library, const Usage &Clients,
                 CalledFunctions Called)
      : Library(Library), Clients(Clients), Called(Called),
        API(Library, headerPatterns(Library.Conventions)), Graph(Library) {}

  Expected<Harness> run() {
    H.Interceptors = defineInterceptors(Library);
    if (Called == CalledFunctions::None)
      return std::move(H);
    int64_t Balance = 0;
    for (const Function &F : Library.Functions)
      Balance += F.CheckedAllocations - F.UncheckedAllocations;
    H.FailsAllocations = Balance > 0;
    H.Headers = API.Headers;
    if (H.Headers.empty())
      H.Declarations = Library.Declarations;
    for (const Function *F : API.Functions)
      if (Error E = addCall(*F))
        return E;
    for (const std::string &Rule : Library.Conventions)
      if (!AppliedRules.count(Rule))
        return createStringError(
            inconvertibleErrorCode(),
            "the rule 'harness " + Twine(Rule) +
                "' matches no public function or parameter");
    for (unsigned Type = 1; Type < H.Types.size(); ++Type)
      if (const Record *R = API.findRecord(H.Types[Type].Name))
        addAssignments(*R, Type);
    markParsers();
    llvm::sort(H.Steps,
               [](const Step &A, const Step &B) { return A.Name < B.Name; });
    H.removeSteps([](const Step &S) {
      return count_if(S.Draws,
                      [](const Draw &D) { return D.K == Draw::Kind::Object; }) >
                         MaxObjectArguments ||
                     count_if(S.Draws, [](const Draw &D) { return D.Field; }) >
                         MaxFields
                 ? "it has too many parameters"
                 : "";
    });
    return std::move(H);
  }

private:
  void markParsers() {
    // A parser that is a state machine keeps its next function in a pointer. Guessed
    // targets only add parsers; they do not raise the threshold for the others.
    const CallGraph DataFlow(Library, /*FollowsData=*/true);
    const auto TakesBuffer = [](const Step &S) {
      return any_of(S.Draws, [](const Draw &D) {
        return D.Field == 'd' && D.K == Draw::Kind::Buffer;
      });
    };
    size_t Most = 0;
    for (Step &S : H.Steps) {
      if (S.takesData())
        S.DataReach = DataFlow.reachableFrom(S.Function).size();
      if (TakesBuffer(S))
        Most = std::max<size_t>(Most, Graph.reachableFrom(S.Function).size());
    }
    for (Step &S : H.Steps)
      S.IsParser =
          TakesBuffer(S) &&
          S.DataReach > std::max(Most / 2, Library.Functions.size() / 16);
  }

  Error addCall(const Function &F) {
    CallConvention Call = guessConvention(F, API);
    for (Convention &C : Call.Parameters)
      useClientTables(F, C);
    applyStatedPreconditions(F, Call);
    for (const std::string &Rule : Library.Conventions) {
      Expected<bool> Applies = applyRule(Rule, F, Call);
      if (!Applies)
        return Applies.takeError();
      if (*Applies)
        AppliedRules.insert(Rule);
    }
    if (std::string Reason = skipReason(F, Call); !Reason.empty()) {
      H.Skipped[F.Name] = std::move(Reason);
      return Error::success();
    }
    if (H.Headers.empty())
      H.Declarations.push_back(F.Prototype + ";");
    for (Convention &C : Call.Parameters)
      if (C.R == Role::Descriptor)
        C.Text = defineChannelFor(F);
      else if (C.R == Role::Callback)
        C.Text = defineChildParser(F, *C.Var, API, Clients, H);
    H.Steps.push_back(StepBuilder(F, Call, API, H).buildCall());
    for (const Convention &C : Call.Parameters)
      if (C.has("TV_DESTROYED"))
        considerDestructor(F, C);
    return Error::success();
  }

  /// A constructor may take a schema, whose rules only the clients know. Lets \p C be one of
  /// the largest tables that they pass there.
  void useClientTables(const Function &F, Convention &C) {
    constexpr size_t MaxTables = 24;
    const Type &Element = pointee(C.Var->Ty);
    if (Element.Kind != TypeKind::Record || C.Extent ||
        !isConstructorName(F.Name) || API.initializedBy(F) == C.Var)
      return;
    std::set<std::pair<int64_t, std::string>> Bodies;
    for (const ClientTable &T : Clients.tablesFor(F.Name))
      if (is_contained(split(Element.Spelling, ' '), T.ElementType))
        Bodies.emplace(-T.Definition.size(),
                       T.Definition + " return " + T.Name + ";");
    for (const std::string &Body : make_second_range(Bodies)) {
      if (C.Choices.size() == MaxTables)
        break;
      const std::string Name = "client_table_" + utostr(++TableCount) + "_";
      H.Callbacks[Name] = "static " +
                          declare(C.Var->Ty.Spelling, Name + "(void)") + " { " +
                          Body + " }\n";
      C.Choices.push_back(Name + "()");
      C.R = Role::Constant;
      C.Flags.clear();
    }
  }

  /// A file is always ready and is no socket. Returns the function that makes
  /// the descriptors of \p F something else, if it needs that.
  std::string defineChannelFor(const Function &F) {
    const auto Callees = Graph.reachableFrom(F.Name);
    const auto Calls = [&](StringRef Patterns,
                           std::initializer_list<Trait> Traits = {}) {
      return any_of(Callees.keys(), [&](StringRef Name) {
        return !Graph.isDefined(Name) &&
               (matchesAny(Name, Patterns) ||
                (Traits.size() &&
                 all_of(Traits, [&](Trait T) { return has(Name, T); })));
      });
    };
    const auto Define = [&](const char *Name, const char *Creation) {
      H.Callbacks[Name] = formatv(ClosedChannel, Name, Creation);
      return Name;
    };
    if (Calls("fstat* mmap*", {Trait::RewindsInput}))
      return "";
    if (Calls("recv*"))
      return Define("hung_up_socket",
                    "socketpair(AF_UNIX, SOCK_STREAM, 0, ends)");
    // A function that waits to write must not get the end for reading.
    if (Calls("", {Trait::Waits, Trait::EnablesSelfDeadlock}) &&
        !Calls("write writev send*") &&
        (Calls("", {Trait::EndOfFileIsZero}) ||
         mentions(F.Name, "read readable input")))
      return Define("hung_up_pipe", "pipe(ends)");
    return "";
  }

  std::string skipReason(const Function &F, const CallConvention &Call) const {
    if (!Call.SkipReason.empty())
      return Call.SkipReason;
    for (const Convention &C : Call.Parameters)
      if (C.R == Role::Unsupported)
        return "no convention fits '" +
               declare(C.Var->Ty.Spelling, C.Var->Name) + "'";
    if (Called == CalledFunctions::All)
      return "";
    if (F.Effects & CreatesFiles &&
        none_of(Call.Parameters,
                [](const Convention &C) { return C.R == Role::Path; }))
      return "it writes to a file whose name the harness cannot choose";
    for (const auto &Callee : Graph.reachableFrom(F.Name))
      if (const StringRef Name = Callee.getKey();
          !Graph.isDefined(Name) && has(Name, Trait::IsUnsafeToFuzz))
        return "it may call " + Name.str() + "()";
    return "";
  }

  /// Makes \p F the destructor of the type of \p C, unless the clients
  /// prefer another, or it has a simpler one.
  void considerDestructor(const Function &F, const Convention &C) {
    const std::string Name =
        API.objectName(C.R == Role::Object ? C.Var->Ty : pointee(C.Var->Ty));
    const bool Frees = C.has("TV_FREED");
    const auto Improve = [&](std::string &Best) {
      Ranks[F.Name] = {!Clients.calls(F.Name), !Frees, F.Parameters.size(),
                       wordsOf(F.Name).size()};
      if (Best.empty() || Ranks[F.Name] < Ranks[Best])
        Best = F.Name;
    };
    for (ObjectType &T : H.Types) {
      if (T.Name != (Name.empty() ? "void" : Name))
        continue;
      Improve(T.Destructor);
      if (!Frees)
        Improve(T.InPlaceDestructor);
    }
  }

  /// Adds the steps in which the caller writes to members of \p R itself.
  void addAssignments(const Record &R, unsigned Type) {
    const bool IsProduced =
        API.hasConstructor(R.Name) || API.hasInitializer(R.Name) ||
        any_of(H.Steps, [&](const Step &S) {
          return !is_contained(S.Needs, Type) &&
                 any_of(S.Products,
                        [&](const Product &P) { return P.Type == Type; });
        });
    if (!IsProduced)
      return addBuilder(R);
    addStreamBuffers(R);
    if (!mentions(R.Name, "conf config* cfg opt opts option* setting* param*"))
      return;
    for (const Variable &Member : R.Members) {
      Function Setter;
      Setter.Parameters = {{Member.Name, Member.Ty}};
      const CallConvention Call = guessConvention(Setter, API);
      if ((Call.Parameters[0].R == Role::Number ||
           (Call.Parameters[0].R == Role::Callback &&
            mentions(Member.Name, "on cb callback *cmp compar*"))) &&
          isSetByCaller(R, Member))
        H.Steps.push_back(StepBuilder(Setter, Call, API, H)
                              .buildAssignment(R, /*IsNew=*/false));
    }
  }

  /// Adds a step that gives new buffers to a stream like that of zlib.
  void addStreamBuffers(const Record &R) {
    Function Setter;
    for (const StringRef Name :
         {"next_in", "avail_in", "next_out", "avail_out"})
      copy_if(R.Members, std::back_inserter(Setter.Parameters),
              [&](const Variable &M) { return M.Name == Name; });
    if (Setter.Parameters.size() != 4)
      return;
    const Variable *Members = Setter.Parameters.data();
    CallConvention Call;
    Call.Parameters = {{Members, Role::Input, {}, 1},
                       {Members + 1, Role::Extent},
                       {Members + 2, Role::Output, {}, 3},
                       {Members + 3, Role::Extent}};
    H.Steps.push_back(
        StepBuilder(Setter, Call, API, H).buildAssignment(R, /*IsNew=*/false));
  }

  bool isSetByCaller(const Record &R, const Variable &Member) const {
    // A nested struct matters only if it has callbacks or data to provide.
    if (const Record *Nested = API.findRecord(Member.Ty.Name);
        Member.Ty.Kind == TypeKind::Record && Nested &&
        all_of(Nested->Members, [](const Variable &M) {
          return M.Ty.Kind != TypeKind::Pointer;
        }))
      return false;
    return !R.IsUnion && !Member.Name.empty() && !Member.Ty.IsConst &&
           !API.isState(R, Member) && Member.Name[0] != '_' &&
           !mentions(Member.Name, "version reserved magic");
  }

  /// Adds a step that builds an \p R. The members are treated like the
  /// parameters of a function, except that those that the library maintains
  /// start as zero.
  void addBuilder(const Record &R) {
    Function Builder;
    copy_if(R.Members, std::back_inserter(Builder.Parameters),
            [&](const Variable &M) { return isSetByCaller(R, M); });
    CallConvention Call = guessConvention(Builder, API);
    bool IsGuess = R.IsUnion || any_of(R.Members, [&](const Variable &M) {
                     return M.Ty.Kind == TypeKind::Pointer && API.isState(R, M);
                   });
    for (Convention &C : Call.Parameters) {
      // The library's default is better than a guess at an optional member.
      if (C.Var->Summary & NullTested &&
          (C.R == Role::Scratch || C.R == Role::Unsupported ||
           (C.R == Role::Callback &&
            mentions(C.Var->Name, "*alloc* *free* read release"))))
        C = {C.Var, Role::Constant, {}, {}, "0"};
      const bool IsLink =
          C.R == Role::Object && API.objectName(C.Var->Ty) == R.Name;
      IsGuess |=
          (C.R == Role::Number && isSize(*C.Var)) || C.R == Role::Scratch ||
          C.R == Role::ObjectOut ||
          (C.R == Role::Unsupported && C.Var->Ty.Kind != TypeKind::Array) ||
          (IsLink && !mentions(C.Var->Name, "next")) ||
          (C.R == Role::Callback &&
           pointsTo(pointee(C.Var->Ty).Parts[0], TypeKind::Record));
      if (C.R == Role::Unsupported || C.R == Role::ObjectOut)
        C = {C.Var, Role::Constant, {}, {}, "0"};
      const bool IsOptional =
          IsLink || (C.R == Role::Object && C.Var->Summary & NullTested);
      if (C.R == Role::Object)
        C.Flags = {"TV_STORED"};
      C.set("TV_NULLABLE", IsOptional);
    }
    H.Steps.push_back(
        StepBuilder(Builder, Call, API, H).buildAssignment(R, /*IsNew=*/true));
    if (IsGuess)
      H.Steps.back().Doubt =
          "the harness guessed how to fill in a " + R.Spelling;
  }

  const Interface &Library;
  const Usage &Clients;
  const CalledFunctions Called;
  const PublicInterface API;
  const CallGraph Graph;
  Harness H;
  unsigned TableCount = 0;
  StringSet<> AppliedRules;
  /// Orders the destructors of a type; the least is preferred.
  StringMap<std::tuple<bool, bool, size_t, size_t>> Ranks;
};

} // namespace

Expected<Harness> planHarness(const Interface &Library, const Usage &Clients,
                              CalledFunctions Called) {
  return HarnessPlanner(Library, Clients, Called).run();
}

} // namespace transver::api
