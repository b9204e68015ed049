//===- CallGraphTest.cpp - Tests for the call graph -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/CallGraph.h"
#include "clang/Frontend/ASTUnit.h"
#include "clang/Tooling/Tooling.h"
#include "gtest/gtest.h"
#include <set>

namespace transver {
namespace {

class CallGraphTest : public testing::Test {
protected:
  using Node = CallGraph::Node;

  void parse(const std::string &Source) {
    Unit.reset();
    AST = clang::tooling::buildASTFromCodeWithArgs(
        Source, {"-w", "--target=x86_64-linux-gnu"}, "input.c");
    ASSERT_FALSE(AST->getDiagnostics().hasErrorOccurred());
    Unit = std::make_unique<UnitCFAs>(AST->getASTContext());
  }

  const CallGraph &graph() { return CallGraph::get(*Unit); }

  Node node(llvm::StringRef Name) {
    for (unsigned I = 0; I < Unit->Functions.size(); ++I)
      if (Unit->Functions[I].Decl->getName() == Name)
        return I;
    ADD_FAILURE() << "no function " << Name.str();
    return 0;
  }

  /// Returns the names of the functions in Nodes, in source order.
  std::string names(const llvm::BitVector &Nodes) {
    std::string Result;
    for (Node N : Nodes.set_bits())
      if (N < Unit->Functions.size())
        Result += (Result.empty() ? "" : " ") +
                  Unit->Functions[N].Decl->getNameAsString();
    return Result;
  }

  std::string reachedBy(llvm::StringRef Name) {
    return names(graph().reachableFrom(graph().callees(node(Name))));
  }

  std::unique_ptr<clang::ASTUnit> AST;
  std::unique_ptr<UnitCFAs> Unit;
};

TEST_F(CallGraphTest, IsBuiltOncePerUnit) {
  parse("");
  EXPECT_EQ(&graph(), &graph());
}

TEST_F(CallGraphTest, SearchesInBothDirections) {
  parse("void c(void) {} void b(void) { c(); c(); } void d(void) {}"
        "int main(void) { b(); d(); }");
  EXPECT_EQ(reachedBy("main"), "c b d");
  EXPECT_EQ(names(graph().reaching(node("c"))), "c b main");
  EXPECT_EQ(graph().callees(node("b")).size(), 1u);
  llvm::BitVector Barriers(graph().size());
  Barriers.set(node("b"));
  EXPECT_EQ(names(graph().reachableFrom(node("main"), Barriers)), "d main");
}

TEST_F(CallGraphTest, PointersReachTakenFunctionsOfTheirArity) {
  parse(
      "void one(int x) {} void two(int x, int y) {} void hidden(int x) {}"
      "void any(int x, ...) {} void *table[] = {one, two, any};"
      "void call(void (*p)(int)) { p(1); }"
      "void many(void (*p)()) { p(1, 2, 3, 4, 5, 6); }"
      "void cast(void) { ((void (*)(int, int))one)(1, 2); } int main(void) {}");
  EXPECT_EQ(reachedBy("call"), "one any");
  EXPECT_EQ(reachedBy("many"), "any");
  EXPECT_EQ(reachedBy("cast"), "one");
}

TEST_F(CallGraphTest, OnlyUnknownAndHigherOrderFunctionsCallBack) {
  parse("void unknown(void); _Noreturn void die(void); int abs(int);"
        "unsigned htonl(unsigned);"
        "void qsort(void *, long, long, int (*)(const void *, const void *));"
        "void taken(void) {} void *p = taken; void visible(void) {}"
        "void a(void) { unknown(); } void b(void) { die(); }"
        "void c(void) { qsort(0, 0, 0, 0); } void d(void) { abs(htonl(1)); }"
        "int main(void) {}");
  EXPECT_EQ(reachedBy("a"), "taken");
  EXPECT_EQ(reachedBy("b"), "taken");
  EXPECT_EQ(reachedBy("c"), "taken");
  EXPECT_EQ(reachedBy("d"), "");
}

TEST_F(CallGraphTest, OtherUnitsCallVisibleFunctionsAndAliases) {
  parse("static void hidden(void) {} static void aliased(void) {}"
        "void name(void) __attribute__((alias(\"aliased\")));"
        "void visible(void) {} static void call(void (*p)(int)) { p(1); }");
  EXPECT_EQ(reachedBy("call"), "aliased visible");
}

TEST_F(CallGraphTest, ResolvesAliasesAndAsmLabels) {
  parse("void f(void) {} void first(void) __attribute__((alias(\"f\")));"
        "void second(void) __attribute__((alias(\"first\")));"
        "void label(void) __asm__(\"f\"); void (*p)(void) = first;"
        "void a(void) { second(); } void b(void) { label(); }"
        "void c(void) { p(); } int main(void) {}");
  EXPECT_EQ(reachedBy("a"), "f");
  EXPECT_EQ(reachedBy("b"), "f");
  EXPECT_EQ(reachedBy("c"), "f");
}

TEST_F(CallGraphTest, AnInlineWrapperDoesNotCallItself) {
  parse("int real(int) __asm__(\"wrapped\");"
        "extern inline __attribute__((gnu_inline))"
        "int wrapped(int x) { return real(x); } int main(void) {}");
  EXPECT_FALSE(graph().isRecursive(node("wrapped")));
}

TEST_F(CallGraphTest, AnIFuncReachesWhatItsResolverReturns) {
  parse("void fast(void) {} void *resolve(void) { return fast; }"
        "void f(void) __attribute__((ifunc(\"resolve\")));"
        "int main(void) { f(); }");
  EXPECT_EQ(reachedBy("main"), "fast");
}

TEST_F(CallGraphTest, CleanupAttributesAndAssemblyCall) {
  parse("void done(int *p) {} void named(void) {}"
        "void a(void) { int x __attribute__((cleanup(done))); }"
        "void b(void) { __asm__(\"call\\tnamed\"); }"
        "void c(void) { __asm__(\"\" ::: \"memory\"); } int main(void) {}");
  EXPECT_EQ(reachedBy("a"), "done");
  EXPECT_EQ(reachedBy("b"), "done named");
  EXPECT_EQ(reachedBy("c"), "");
}

TEST_F(CallGraphTest, FileScopeAssemblyMayCallEverything) {
  parse("static void f(void) {} __asm__(\"g: jmp f\"); void g(void);"
        "int main(void) { g(); }");
  EXPECT_EQ(reachedBy("main"), "f main");
}

TEST_F(CallGraphTest, AThreadIsNotSuspendedInCallbacks) {
  parse("void unknown(void); void f(void) { unknown(); } void g(int x) {}"
        "void *table[] = {f, g}; void call(void (*p)(int)) { p(1); }");
  const CallGraph Thread(*Unit, Unit->Functions[node("f")].Decl);
  EXPECT_EQ(names(Thread.reachableFrom(node("call"))), "f call");
  EXPECT_FALSE(Thread.isRecursive(node("f")));
  EXPECT_TRUE(graph().isRecursive(node("f")));
}

TEST_F(CallGraphTest, ComponentsAndSummariesAgreeWithReachability) {
  struct NodeSet {
    std::set<Node> Nodes;
    void join(const NodeSet &Other) {
      Nodes.insert(Other.Nodes.begin(), Other.Nodes.end());
    }
  };
  parse("void a(void), b(void), c(void); void leaf(void) {}"
        "void self(void) { self(); leaf(); } void a(void) { b(); }"
        "void b(void) { c(); self(); } void (*p)(void) = a;"
        "void c(void) { p(); } int main(void) { b(); }");
  const CallGraph &G = graph();
  std::vector<NodeSet> Own;
  for (Node N = 0; N < G.size(); ++N)
    Own.push_back({{N}});
  const std::vector<NodeSet> Summaries = G.summarize(Own);
  for (Node N = 0; N < G.size(); ++N) {
    const llvm::BitVector Reached = G.reachableFrom(N);
    EXPECT_EQ(G.isRecursive(N), G.reachableFrom(G.callees(N)).test(N));
    for (Node M = 0; M < G.size(); ++M) {
      EXPECT_EQ(Summaries[G.componentOf(N)].Nodes.count(M) != 0, Reached[M]);
      EXPECT_EQ(G.componentOf(N) == G.componentOf(M),
                Reached[M] && G.reachableFrom(M).test(N));
      EXPECT_TRUE(!Reached[M] || G.componentOf(M) <= G.componentOf(N));
    }
  }
  EXPECT_EQ(G.componentOf(node("a")), G.componentOf(node("c")));
}

} // namespace
} // namespace transver
