//===- Prologue.cpp - The output's types and helpers ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Printer.h"
#include "llvm/Support/FormatVariadic.h"

using namespace clang;

namespace transver::modular {
namespace {

constexpr char SearchInterface[] = R"(
void assumed(unsigned, _Bool), checked(unsigned, _Bool), entered(unsigned), repeated(unsigned);
void measured(_Bool, unsigned long long, unsigned long long);
#define ASSUME(condition) assumed(0, condition)
#define STOP() __builtin_unreachable()
#define static static __attribute__((always_inline))
)";

constexpr char MacroInterface[] = R"(
#ifdef __CPROVER__
#define CHECK(condition, claim) __CPROVER_assert(condition, claim)
#define ASSUME(condition) __CPROVER_assume(condition)
#else
void abort(void), __assert_fail(const char *, const char *, unsigned, const char *);
__attribute__((weak)) void reach_error(void) { __assert_fail("0", __FILE__, __LINE__, "reach_error"); }
#define CHECK(condition, claim) ((condition) ? (void)0 : reach_error())
#define ASSUME(condition) ((condition) ? (void)0 : abort())
#endif
#define STOP() ASSUME(0)
)";

constexpr char FunctionInterface[] = R"(
void abort(void), reach_error(void);
static void CHECK(_Bool condition, const char *claim) { if (!condition) reach_error(); }
static void ASSUME(_Bool condition) { if (!condition) abort(); }
static void STOP(void) { abort(); }
)";

constexpr char FailingError[] =
    R"(void __assert_fail(const char *, const char *, unsigned, const char *);
void reach_error(void) { __assert_fail("0", "", 0, "reach_error"); }
)";

/// The operators whose result is arbitrary where C leaves it undefined. In a body, {0} is the
/// type, {1} its greatest value and {2} its width.
struct Helper {
  const char *Name, *ForSigned, *ForUnsigned;
};
constexpr Helper Helpers[] = {
    {"add", "(b < 0 ? a >= -{1} - 1 - b : a <= {1} - b) ? a + b", nullptr},
    {"sub", "(b < 0 ? a <= {1} + b : a >= -{1} - 1 + b) ? a - b", nullptr},
    {"mul",
     "a == (i32)a && b == (i32)b && (i64)a * b == ({0})((i64)a * b) ? a * b",
     nullptr},
    {"div", "b != 0 && (b != -1 || a >= -{1}) ? a / b", "b != 0 ? a / b"},
    {"rem", "b != 0 && (b != -1 || a >= -{1}) ? a % b", "b != 0 ? a % b"},
    {"shl", "b < {2} ? ({0})((u{2})a << (u32)b)", "b < {2} ? a << (u32)b"},
    {"shr", "b < {2} ? a >> (u32)b", "b < {2} ? a >> (u32)b"}};

struct TypeName {
  const char *Name, *Spelling, *Input;
};
constexpr TypeName Types[] = {{"truth", "_Bool", "bool"},
                              {"i8", "signed char", "uchar"},
                              {"u8", "unsigned char", "uchar"},
                              {"i16", "short", "short"},
                              {"u16", "unsigned short", "ushort"},
                              {"i32", "int", "int"},
                              {"u32", "unsigned", "uint"},
                              {"i64", "long long", "longlong"},
                              {"u64", "unsigned long long", "ulonglong"}};

std::string writeOperators(StringRef Text) {
  std::string Defined;
  for (const Scalar Type : {Int, Scalar{32}, Wide, Scalar{64}})
    for (const Helper &H : Helpers) {
      const std::string Name = (H.Name + ("_" + Type.name())).str();
      if (!Text.contains(Name + "("))
        continue;
      std::string Body = Type.IsSigned ? H.ForSigned : H.ForUnsigned;
      const std::string Values[] = {Type.name().str(),
                                    Type.Bits == 32 ? "0x7fffffff"
                                                    : "0x7fffffffffffffff",
                                    std::to_string(Type.Bits)};
      for (size_t At; (At = Body.find('{')) != Body.npos;)
        Body.replace(At, 3, Values[Body[At + 1] - '0']);
      Defined += llvm::formatv(
          "static {0} {1}({0} a, {2} b) {{ return {3} : any_{0}(); }\n",
          Type.name(), Name, H.Name[1] == 'h' ? "u64" : Type.name(), Body);
    }
  if (!Defined.empty())
    Defined.insert(
        0, "/* Where C leaves a result undefined, it is arbitrary. */\n");
  if (Text.contains("above("))
    Defined += "/* For a ranking function: all negative values count as the "
               "least. */\n"
               "static u64 above(i64 n) { return n < 0 ? 0 : (u64)n + 1; }\n";
  if (Text.contains("between("))
    Defined += "static i64 between(i64 low, i64 high) { i64 n = any_i64(); "
               "ASSUME(low <= n && n <= high); return n; }\n";
  return Defined;
}

} // namespace

std::string writePrologue(const Program &P, StringRef Text, Reader For) {
  const std::string Operators = writeOperators(Text);
  const auto Uses = [&](const Twine &Name) {
    return Text.contains(Name.str()) ||
           StringRef(Operators).contains(Name.str());
  };
  std::string Prologue = For == Reader::Search ? SearchInterface
                         : For == Reader::Any  ? MacroInterface
                                               : FunctionInterface;
  if (For == Reader::Plain)
    Prologue += FailingError;
  const TypeName &Word = Types[P.Pointer.Bits == 64 ? 8 : 6];
  SmallVector<TypeName> All(std::begin(Types), std::end(Types));
  All.push_back({"address", Word.Spelling, Word.Input});
  llvm::StringSet<> Declared;
  for (const TypeName &T : All)
    if (Uses(T.Name))
      Prologue += llvm::formatv("typedef {0} {1};\n", T.Spelling, T.Name);
  for (const TypeName &T : All) {
    if (!Uses("any_" + Twine(T.Name) + "("))
      continue;
    if (Declared.insert(T.Input).second)
      Prologue += llvm::formatv(
          "{0} __VERIFIER_nondet_{1}(void);\n",
          StringRef(T.Name) == "i8" ? "unsigned char" : T.Spelling, T.Input);
    Prologue += llvm::formatv(
        "static {0} any_{0}(void) {{ return __VERIFIER_nondet_{1}(); }\n",
        T.Name, T.Input);
  }
  for (const auto &[Name, Value] :
       {std::pair("MAX_SIZE", P.maxSize()), {"MAX_ADDRESS", P.maxAddress()}})
    if (Uses(Name))
      Prologue += llvm::formatv(For >= Reader::Plain
                                    ? "static const long long {0} = {1:x}ll;\n"
                                    : "#define {0} {1:x}ll\n",
                                Name, Value);
  return Prologue + Operators;
}

} // namespace transver::modular
