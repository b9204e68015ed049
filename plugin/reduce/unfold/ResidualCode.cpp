//===- ResidualCode.cpp - Syntax tree of a specialized function -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/unfold/ResidualCode.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

namespace transver {
namespace {

using Labels = llvm::DenseSet<CodeLabel>;

/// Prints a CodeList as C in two passes. The first pass produces no output and
/// only determines which labels are used.
class Writer {
public:
  explicit Writer(llvm::StringRef Stem) : Stem(Stem) {}

  Code run(const CodeList &List) {
    Counting = true;
    list(List, {}, {});
    Counting = false;
    Compound = nullptr;
    list(List, {}, {});
    return c::paste(Out);
  }

private:
  /// The labels that `continue` and `break` would jump to in the innermost
  /// enclosing loop. Is is false outside loops.
  struct Loop {
    bool Is = false;
    CodeLabel Continue = 0;
    Labels Break;
  };

  /// Prints one line, attributed to the source line \p Line unless that is
  /// empty.
  void line(const Code &Text, const Code &Line = {}) {
    if (!Counting)
      Out.append({Line, std::string(2 * Depth, ' '), Text, c::endOfLine()});
  }
  void open(const Code &Head, const Code &Line) {
    line(c::quote("$0 {", Head), Line);
  }

  /// Returns the labels that directly follow item \p I of \p List.
  static Labels labelsAfter(const CodeList &List, size_t I,
                            const Labels &Follow) {
    Labels Next;
    for (++I; I < List.size(); ++I) {
      if (List[I].K != ResidualCode::Kind::Label)
        return Next;
      Next.insert(List[I].Target);
    }
    Next.insert(Follow.begin(), Follow.end());
    return Next;
  }

  void jump(const ResidualCode &C, const Labels &Next, const Loop &In) {
    if (Next.count(C.Target))
      return;
    if (In.Is && C.Target == In.Continue)
      return line("continue;");
    if (In.Is && In.Break.count(C.Target))
      return line("break;");
    Used.insert(C.Target);
    line(c::statements("goto $0$1;", Stem, C.Target));
  }

  /// Returns true if \p List prints nothing.
  bool isEmpty(const CodeList &List, const Labels &Next) const {
    for (size_t I = 0; I < List.size(); ++I) {
      if (List[I].K == ResidualCode::Kind::Label && !Used.count(List[I].Target))
        continue;
      if (List[I].K == ResidualCode::Kind::Goto &&
          labelsAfter(List, I, Next).count(List[I].Target))
        continue;
      return false;
    }
    return true;
  }

  void braces(const CodeList &List, const Labels &Next, const Loop &In) {
    const void *Outer = Compound;
    Compound = nullptr;
    ++Depth;
    list(List, Next, In);
    --Depth;
    Compound = Outer;
  }

  void list(const CodeList &List, const Labels &Follow, const Loop &In) {
    for (size_t I = 0; I < List.size(); ++I) {
      const ResidualCode &C = List[I];
      Labels Next = labelsAfter(List, I, Follow);
      switch (C.K) {
      case ResidualCode::Kind::Text:
      case ResidualCode::Kind::Ends:
        line(C.Head, C.Line);
        break;
      case ResidualCode::Kind::Label:
        if (Used.count(C.Target))
          line(c::statements("$0$1: ;", Stem, C.Target));
        break;
      case ResidualCode::Kind::Goto:
        jump(C, Next, In);
        break;
      case ResidualCode::Kind::If:
        branch(C, Next, In);
        break;
      case ResidualCode::Kind::While:
      case ResidualCode::Kind::Do: {
        if (C.K == ResidualCode::Kind::While)
          open(C.Head, C.Line);
        else
          line("do {");
        braces(C.First, {C.Target}, {true, C.Target, Next});
        line("}");
        if (C.K == ResidualCode::Kind::Do)
          line(C.Head, C.Line);
        break;
      }
      case ResidualCode::Kind::Switch: {
        open(C.Head, C.Line);
        // Within a switch, `break` no longer leaves the loop.
        Loop Own = In;
        Own.Break.clear();
        for (const auto &[Case, Then] : C.Cases) {
          line(c::quote("$0:", Case));
          braces(Then, {}, Own);
        }
        line("}");
        break;
      }
      case ResidualCode::Kind::Block: {
        // Omit the braces around the block's declaration if that cannot hide
        // another variable of the same name: the block is the last code in the
        // enclosing braces, and those contain no declarations from a different
        // source block.
        bool IsLast = true;
        for (size_t J = I + 1; J < List.size(); ++J)
          IsLast &= List[J].K == ResidualCode::Kind::Label &&
                    !Used.count(List[J].Target);
        if (IsLast && (!Compound || Compound == C.Compound)) {
          Compound = C.Compound;
          list(C.First, Next, In);
          break;
        }
        line("{");
        braces(C.First, Next, In);
        line("}");
        break;
      }
      }
    }
  }

  void branch(const ResidualCode &C, const Labels &Next, const Loop &In) {
    bool NoFirst = isEmpty(C.First, Next), NoSecond = isEmpty(C.Second, Next);
    open(NoFirst && !NoSecond ? C.Negated : C.Head, C.Line);
    braces(NoFirst && !NoSecond ? C.Second : C.First, Next, In);
    if (!NoFirst && !NoSecond) {
      line("} else {");
      braces(C.Second, Next, In);
    }
    line("}");
  }

  llvm::StringRef Stem;
  Codes Out;
  Labels Used;
  bool Counting = false;
  unsigned Depth = 1;
  /// The compound statement of the original program whose declarations have
  /// been printed within the current braces, or null.
  const void *Compound = nullptr;
};

} // namespace

bool mentions(const CodeList &List, CodeLabel L) {
  return llvm::any_of(List, [&](const ResidualCode &C) {
    return (C.K == ResidualCode::Kind::Goto && C.Target == L) ||
           mentions(C.First, L) || mentions(C.Second, L) ||
           llvm::any_of(C.Cases, [&](const auto &Case) {
             return mentions(Case.second, L);
           });
  });
}

bool mayFallOff(const CodeList &List) {
  for (const ResidualCode &C : llvm::reverse(List)) {
    switch (C.K) {
    case ResidualCode::Kind::Label:
      continue;
    case ResidualCode::Kind::Ends:
      return C.IsCut;
    case ResidualCode::Kind::Goto:
      return false;
    case ResidualCode::Kind::If:
      return mayFallOff(C.First) || mayFallOff(C.Second);
    case ResidualCode::Kind::Block:
      return mayFallOff(C.First);
    default:
      return true;
    }
  }
  return true;
}

void append(CodeList &To, CodeList From) {
  To.insert(To.end(), std::make_move_iterator(From.begin()),
            std::make_move_iterator(From.end()));
}

Code writeCode(const CodeList &List, llvm::StringRef LabelStem) {
  return Writer(LabelStem).run(List);
}

} // namespace transver
