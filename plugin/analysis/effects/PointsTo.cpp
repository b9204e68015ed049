//===- PointsTo.cpp - Inclusion-based points-to analysis ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/PointsTo.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/ExprCXX.h"

using namespace clang;

namespace transver {

External externalEffectOf(const FunctionDecl &F) {
  if (!F.getIdentifier())
    return External::Stateful;
  StringRef Name = F.getName();
  Name.consume_front("__builtin_");
  return hasExactly(Name, Trait::AllocatesOnStack) ? External::Allocates
                                                   : externalOf(F);
}

//===----------------------------------------------------------------------===//
// Solving the inclusion constraints
//===----------------------------------------------------------------------===//

Inclusions::Inclusions() {
  newNode(); // The first node always has an empty points-to set.
  newObject(nullptr);
  Node Escaped = ContentOf[Unknown];
  Sets[Escaped].set(Unknown);
  // Code outside the program may load from and store into every escaped object,
  // so whatever such an object points to escapes too.
  StoresOf[Escaped].push_back(Escaped);
  LoadsInto[Escaped].push_back(Escaped);
}

Inclusions::Node Inclusions::newNode() {
  Sets.emplace_back();
  Into.emplace_back();
  LoadsInto.emplace_back();
  StoresOf.emplace_back();
  IsAddressOf.push_back(0);
  return Sets.size() - 1;
}

Inclusions::Object Inclusions::newObject(const VarDecl *V) {
  Object O = Variables.size();
  Variables.push_back(V);
  AddressOf.push_back(newNode());
  ContentOf.push_back(newNode());
  Sets[AddressOf[O]].set(O);
  IsAddressOf[AddressOf[O]] = O + 1;
  return O;
}

Inclusions::Object Inclusions::objectOf(const VarDecl *V) {
  V = V->getCanonicalDecl();
  auto [Found, New] = Known.try_emplace(V, 0);
  if (New) {
    Found->second = newObject(V);
    // A variable that another unit defines may point to anything that has
    // escaped.
    if (V->hasExternalStorage() && !V->getDefinition())
      include(ContentOf[Unknown], ContentOf[Found->second]);
  }
  return Found->second;
}

Inclusions::Object Inclusions::objectOf(const Stmt *Site) {
  auto [Found, New] = Known.try_emplace(Site, 0);
  if (New)
    Found->second = newObject(nullptr);
  return Found->second;
}

void Inclusions::include(Node From, Node To) {
  if (From != Nothing && To != Nothing && From != To)
    Into[From].push_back(To);
}

Inclusions::Node Inclusions::join(Node A, Node B) {
  if (A == Nothing || A == B)
    return B;
  if (B == Nothing)
    return A;
  Node N = newNode();
  include(A, N);
  include(B, N);
  return N;
}

Inclusions::Node Inclusions::load(Node Address) {
  if (Address == Nothing)
    return Nothing;
  if (Object O = IsAddressOf[Address])
    return ContentOf[O - 1];
  if (!LoadsInto[Address].empty())
    return LoadsInto[Address].front();
  Node N = newNode();
  LoadsInto[Address].push_back(N);
  return N;
}

void Inclusions::store(Node Address, Node Value) {
  if (Address == Nothing || Value == Nothing)
    return;
  if (Object O = IsAddressOf[Address])
    include(Value, ContentOf[O - 1]);
  else
    StoresOf[Address].push_back(Value);
}

bool Inclusions::solve() {
  // For each node, the part of its points-to set that has been propagated.
  std::vector<Objects> Done(Sets.size());
  std::deque<Node> Work;
  llvm::BitVector Queued(Sets.size());
  Same.resize(Sets.size());
  for (Node N = 0; N < Sets.size(); ++N)
    Same[N] = N;
  const Node Escaped = ContentOf[Unknown];
  auto Enqueue = [&](Node N) {
    if (!Queued.test(N) && N != Escaped)
      Work.push_back(N);
    Queued.set(N);
  };
  for (Node N = 0; N < Sets.size(); ++N)
    if (!Sets[N].empty())
      Enqueue(N);
  auto Flow = [&](const Objects &Pointees, Node To) {
    To = sameAs(To);
    if ((Sets[To] |= Pointees))
      Enqueue(To);
  };
  // All escaped objects point to each other, so their contents share one set.
  auto Escape = [&](Object O) {
    const Node N = sameAs(ContentOf[O]);
    if (N == Escaped)
      return;
    Same[N] = Escaped;
    Sets[Escaped] |= Sets[N];
    Done[Escaped] &= Done[N];
    for (auto *List : {&Into, &LoadsInto, &StoresOf}) {
      (*List)[Escaped].append((*List)[N].begin(), (*List)[N].end());
      (*List)[N].clear();
    }
    Sets[N].clear();
    Done[N].clear();
    Enqueue(Escaped);
  };
  // Give up on programs that take too long.
  for (uint64_t Steps = 0; !Work.empty() || Queued.test(Escaped); ++Steps) {
    if (Steps > 20000000)
      return false;
    // The set of escaped objects has many successors, so process it last.
    const Node N = Work.empty() ? Escaped : Work.front();
    if (!Work.empty())
      Work.pop_front();
    Queued.reset(N);
    if (sameAs(N) != N)
      continue;
    Objects New = Sets[N];
    New.intersectWithComplement(Done[N]);
    if (New.empty())
      continue;
    Done[N] |= New;
    if (N == Escaped)
      for (Object O : New)
        Escape(O);
    if (!LoadsInto[N].empty() || !StoresOf[N].empty())
      for (Object O : New) {
        const Node Content = sameAs(ContentOf[O]);
        for (Node To : LoadsInto[N])
          if (sameAs(To) != Content) {
            Into[Content].push_back(To);
            Flow(Sets[Content], To);
          }
        for (Node From : StoresOf[N])
          if (sameAs(From) != Content) {
            Into[sameAs(From)].push_back(Content);
            Flow(Sets[sameAs(From)], Content);
          }
      }
    for (size_t I = 0; I < Into[N].size(); ++I)
      if (sameAs(Into[N][I]) != N)
        Flow(New, Into[N][I]);
  }
  return true;
}

//===----------------------------------------------------------------------===//
// Generating the constraints of a program
//===----------------------------------------------------------------------===//

static constexpr Inclusions::Node NoObjects = Inclusions::Nothing;

void PointsTo::problem(const char *Description, SourceLocation At) {
  if (!Problem.empty())
    return;
  Problem = Description;
  ProblemAt = At;
}

PointsTo::Node PointsTo::value(const Expr *E) {
  if (!E)
    return NoObjects;
  auto Found = Values.find(E);
  if (Found != Values.end())
    return Found->second;
  Node N = computeValue(E);
  Values[E] = N;
  return N;
}

PointsTo::Node PointsTo::computeValue(const Expr *E) {
  if (E->isLValue())
    return Sets.load(place(E));
  if (E != E->IgnoreParens())
    return value(E->IgnoreParens());
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    const Expr *Sub = Cast->getSubExpr();
    switch (Cast->getCastKind()) {
    case CK_ArrayToPointerDecay:
      return place(Sub);
    case CK_FunctionToPointerDecay:
    case CK_BuiltinFnToFnPtr:
      value(Sub);
      return NoObjects; // The call graph tracks function pointers.
    default:
      return value(Sub);
    }
  }
  if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    if (B->isAssignmentOp()) {
      Node Right = value(B->getRHS()), At = place(B->getLHS());
      if (B->isCompoundAssignmentOp())
        Right = Sets.join(Right, Sets.load(At));
      Sets.store(At, Right);
      return Right;
    }
    Node Left = value(B->getLHS()), Right = value(B->getRHS());
    return B->getOpcode() == BO_Comma                ? Right
           : B->isComparisonOp() || B->isLogicalOp() ? NoObjects
                                                     : Sets.join(Left, Right);
  }
  if (const auto *U = dyn_cast<UnaryOperator>(E)) {
    if (U->getOpcode() == UO_AddrOf)
      return place(U->getSubExpr());
    Node Sub = value(U->getSubExpr());
    return U->getOpcode() == UO_LNot ? NoObjects : Sub;
  }
  if (const auto *C = dyn_cast<ConditionalOperator>(E)) {
    value(C->getCond());
    return Sets.join(value(C->getTrueExpr()), value(C->getFalseExpr()));
  }
  if (const auto *C = dyn_cast<BinaryConditionalOperator>(E))
    return Sets.join(value(C->getCommon()), value(C->getFalseExpr()));
  if (const auto *O = dyn_cast<OpaqueValueExpr>(E))
    return value(O->getSourceExpr());
  if (const auto *Call = dyn_cast<CallExpr>(E))
    return call(Call);
  if (const auto *M = dyn_cast<MemberExpr>(E)) // A member of a struct rvalue.
    return value(M->getBase());
  if (const auto *F = dyn_cast<FullExpr>(E))
    return value(F->getSubExpr());
  if (const auto *S = dyn_cast<StmtExpr>(E)) {
    walk(S->getSubStmt());
    return value(dyn_cast_or_null<Expr>(S->getSubStmt()->body_back()));
  }
  // The literal that wraps a transparent union's argument is not an object.
  if (const auto *L = dyn_cast<CompoundLiteralExpr>(E))
    return value(L->getInitializer());
  if (isa<VAArgExpr>(E)) {
    value(cast<VAArgExpr>(E)->getSubExpr());
    return Sets.join(Variadic, Sets.ContentOf[Unknown]);
  }
  if (const auto *List = dyn_cast<InitListExpr>(E)) {
    if (const InitListExpr *Semantic = List->getSemanticForm())
      List = Semantic;
    Node All = NoObjects;
    for (const Expr *Init : List->inits())
      All = Sets.join(All, value(Init));
    return All;
  }
  if (isa<OffsetOfExpr>(E) && !E->isEvaluatable(Unit.Context))
    problem("an offsetof with a variable index", E->getExprLoc());
  // A string literal is an rvalue only where it initializes an array.
  if (isa<UnaryExprOrTypeTraitExpr, IntegerLiteral, CharacterLiteral,
          FloatingLiteral, ImaginaryLiteral, OffsetOfExpr,
          ImplicitValueInitExpr, GNUNullExpr, CXXNullPtrLiteralExpr,
          CXXBoolLiteralExpr, NoInitExpr, DeclRefExpr, TypeTraitExpr,
          StringLiteral>(E))
    return NoObjects;
  problem("unsupported expression", E->getExprLoc());
  return NoObjects;
}

PointsTo::Node PointsTo::place(const Expr *E) {
  auto Found = Places.find(E);
  if (Found != Places.end())
    return Found->second;
  Node N = computePlace(E);
  Places[E] = N;
  return N;
}

PointsTo::Node PointsTo::computePlace(const Expr *E) {
  E = E->IgnoreParens();
  if (const auto *Ref = dyn_cast<DeclRefExpr>(E)) {
    const auto *V = dyn_cast<VarDecl>(Ref->getDecl());
    return V ? Sets.AddressOf[objectOf(V)] : NoObjects;
  }
  // The index may hold the address, as in `((char *)0)[(uintptr_t)p]`.
  if (const auto *S = dyn_cast<ArraySubscriptExpr>(E);
      S && S->getBase()->getType()->isPointerType())
    return Sets.join(value(S->getLHS()), value(S->getRHS()));
  // Loop abstraction cannot havoc a selection of lanes.
  if (const Selection Part = selectionOf(E);
      Part && !isa<ExtVectorElementExpr>(E)) {
    if (Part.Index)
      value(Part.Index);
    if (Part.Pointer)
      return value(Part.Pointer);
    if (Part.Whole->isLValue())
      return place(Part.Whole);
    // An array member of an rvalue has a temporary address.
    return temporary(E, Part.Whole);
  }
  if (isa<StringLiteral, PredefinedExpr>(E))
    return Sets.AddressOf[Sets.objectOf(E)];
  if (const auto *L = dyn_cast<CompoundLiteralExpr>(E))
    return temporary(E, L->getInitializer());
  if (const auto *Cast = dyn_cast<CastExpr>(E))
    return place(Cast->getSubExpr());
  if (!E->isLValue()) // An rvalue whose array member is accessed.
    return temporary(E, E);
  problem("unsupported lvalue", E->getExprLoc());
  return NoObjects;
}

PointsTo::Node PointsTo::temporary(const Expr *Site, const Expr *Value) {
  const Object O = Sets.objectOf(Site);
  Sets.include(value(Value), Sets.ContentOf[O]);
  return Sets.AddressOf[O];
}

PointsTo::Node PointsTo::call(const CallExpr *Call) {
  if (const Expr *Object = addressedBy(*Call))
    return place(Object);
  llvm::SmallVector<Node, 8> Arguments;
  for (const Expr *Argument : Call->arguments())
    Arguments.push_back(value(Argument));
  const FunctionDecl *Direct = Call->getDirectCallee();
  if (!Direct)
    value(Call->getCallee());
  Node Result = NoObjects;
  const CallGraph::Node Callee = Graph.nodeOf(*Call);
  // The result of a thread reaches the thread that joins it as if by escaping.
  if (Direct && !Direct->hasBody() && Direct->getIdentifier()) {
    const Node Escaped = Sets.ContentOf[Unknown];
    if (has(*Direct, Trait::CreatesPthread) && Arguments.size() == 4) {
      const auto *Routine = dyn_cast_or_null<FunctionDecl>(
          Call->getArg(2)->IgnoreParenCasts()->getReferencedDeclOfCallee());
      for (unsigned I : Routine ? Graph.definitionsOf(Graph.nodeOf(*Routine))
                                : Calls.calledBack().vec()) {
        Reached.push(I);
        for (const ParmVarDecl *P : Unit.Functions[I].Decl->parameters())
          Sets.include(Arguments[3], Sets.ContentOf[objectOf(P)]);
        Sets.include(Results[I], Escaped);
      }
      if (Routine ? Routine->hasBody() : Calls.takenExternals().empty())
        return NoObjects;
    } else if (has(*Direct, Trait::JoinsPthread) && Arguments.size() == 2) {
      Sets.store(Arguments[1], Escaped);
    } else if (has(*Direct, Trait::ExitsThread) && !Arguments.empty()) {
      Sets.include(Arguments[0], Escaped);
    } else if (compat::startsWith(Direct->getName(), "__VERIFIER_atomic_") &&
               Arguments.empty() && Call->getType()->isVoidType()) {
      return NoObjects;
    }
  }
  // The external callee may call back into the program, so mark the callbacks
  // as reachable. callOutside() adds the constraints for their parameters.
  if (Callee == Graph.externalNode())
    for (unsigned I : Graph.callees(Callee))
      Reached.push(I);
  for (unsigned I : Graph.definitionsOf(Callee)) {
    const FunctionDecl *F = Unit.Functions[I].Decl;
    Reached.push(I);
    for (unsigned A = 0; A < Arguments.size(); ++A)
      Sets.include(Arguments[A],
                   A < F->getNumParams()
                       ? Sets.ContentOf[objectOf(F->getParamDecl(A))]
                       : Variadic);
    Result = Sets.join(Result, Results[I]);
  }
  // The model's result would merge the arguments of all its calls.
  if (Direct && !Arguments.empty() && !hasOwnBody(*Direct) &&
      has(*Direct, Trait::SearchesString))
    return Arguments[0];
  // In a whole program, a pointer can hold only functions whose address the
  // program takes.
  if (Direct ? Direct->hasBody()
             : Unit.isWholeProgram() && Calls.takenExternals().empty())
    return Result;
  return Sets.join(Result, callOutside(Call, Direct, Arguments));
}

PointsTo::Node PointsTo::callOutside(const CallExpr *Call,
                                     const FunctionDecl *F,
                                     llvm::ArrayRef<Node> Arguments) {
  Node All = NoObjects;
  for (Node A : Arguments)
    All = Sets.join(All, A);
  const bool IsInput = F && F->getIdentifier() &&
                       compat::startsWith(F->getName(), "__VERIFIER_nondet_");
  switch (IsInput ? External::Fresh
          : F     ? externalEffectOf(*F)
                  : External::Stateful) {
  case External::NoReturn:
  case External::Frees:
  case External::Output:
    return NoObjects;
  case External::Pure:
    return All;
  case External::Allocates:
    return Sets.AddressOf[Sets.objectOf(Call)];
  case External::Resizes: {
    Object O = Sets.objectOf(Call);
    Sets.include(Sets.load(All), Sets.ContentOf[O]);
    return Sets.join(Sets.AddressOf[O], All);
  }
  case External::Fills:
  case External::CopiesString:
    if (Arguments.size() > 1)
      Sets.store(Arguments[0], Sets.load(Arguments[1]));
    return Arguments.empty() ? NoObjects : Arguments[0];
  case External::Fresh:
    return Sets.ContentOf[Unknown];
  case External::Jumps:
    problem("a call of setjmp or longjmp", Call->getExprLoc());
    return NoObjects;
  case External::Stateful:
    break;
  }
  if (F && has(*F, Trait::NoCapture)) {
    Sets.store(All, Sets.load(All));
    return Sets.join(All, Sets.ContentOf[Unknown]);
  }
  // The callee may retain the arguments and access everything they reach.
  Sets.include(All, Sets.ContentOf[Unknown]);
  if (!F || CallTargets::mayCallBack(*F))
    for (unsigned I : Calls.calledBack())
      for (const ParmVarDecl *P : Unit.Functions[I].Decl->parameters())
        Sets.include(Sets.ContentOf[Unknown], Sets.ContentOf[objectOf(P)]);
  return Sets.ContentOf[Unknown];
}

void PointsTo::declare(const VarDecl *V) {
  if (const Expr *Init = V->getInit())
    Sets.include(value(Init), Sets.ContentOf[objectOf(V)]);
  for (QualType T = V->getType();
       const ArrayType *A = T->getAsArrayTypeUnsafe(); T = A->getElementType())
    if (const auto *Variable = dyn_cast<VariableArrayType>(A))
      if (const Expr *Size = Variable->getSizeExpr();
          Size && Size->HasSideEffects(Unit.Context))
        problem("an array bound has side effects", Size->getExprLoc());
}

void PointsTo::walk(const Stmt *S) {
  if (!S)
    return;
  if (const auto *E = dyn_cast<Expr>(S)) {
    value(E);
    return;
  }
  if (isa<AsmStmt>(S))
    problem("assembly code", S->getBeginLoc());
  if (isa<DeclStmt>(S)) {
    for (const VarDecl *V : variablesDeclaredBy(S))
      declare(V);
    return;
  }
  if (const auto *R = dyn_cast<ReturnStmt>(S))
    Sets.include(value(R->getRetValue()), Results[Current]);
  forAllChildren(S, [&](const Stmt *Child) { walk(Child); });
}

bool PointsTo::addReachable(Object O, Objects &Into) const {
  if (!Into.test_and_set(O))
    return false;
  for (SmallVector<Object, 16> Work = {O}; !Work.empty();)
    for (Object Held : held(Work.pop_back_val()))
      if (Into.test_and_set(Held))
        Work.push_back(Held);
  return true;
}

const PointsTo::Objects &PointsTo::returned(const FunctionDecl *F) {
  return Sets.setOf(Results[Unit.indexOf(*F)]);
}

PointsTo::PointsTo(UnitCFAs &Unit)
    : Calls(Unit.calls()), Graph(CallGraph::get(Unit)), Unit(Unit),
      Reached(Unit.Functions.size()) {
  Variadic = Sets.newNode();
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    Results.push_back(Sets.newNode());
  for (const VarDecl *V : fileScopeDecls<VarDecl>(Unit.Context))
    declare(V);
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const FunctionDecl *F = Unit.Functions[I].Decl;
    if (!F->isMain())
      continue;
    for (const ParmVarDecl *P : F->parameters())
      Sets.include(Sets.ContentOf[Unknown], Sets.ContentOf[objectOf(P)]);
    Reached.push(I);
  }
  while (!Reached.empty()) {
    Current = Reached.pop();
    walk(Unit.Functions[Current].Decl->getBody());
  }
  if (!Sets.solve())
    problem("the program is too large", SourceLocation());
}

} // namespace transver
