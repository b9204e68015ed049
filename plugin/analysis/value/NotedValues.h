//===- NotedValues.h - Bounds, widened and written down ---------*- C++ -*-===//

#ifndef TRANSVER_ANALYSIS_VALUE_NOTEDVALUES_H
#define TRANSVER_ANALYSIS_VALUE_NOTEDVALUES_H

#include "analysis/value/BufferBounds.h"
#include "analysis/value/IntervalTransfer.h"

namespace transver {

/// Notes what E is, if it is a variable or a call, for the operation of Where. Sizes may
/// be null.
void noteValue(const clang::Expr *E, const Edge &Where, const Valuation &Values,
               const ValueState &S, const Extents *Sizes, bool InModel,
               KnownValues &Known);

/// The same for each variable that the operation of E has for an operand.
void noteOperands(const Edge &E, const Valuation &Values, const ValueState &S,
                  const Extents *Sizes, bool InModel, KnownValues &Known);

/// The next of Steps beyond Bound.
Wide widened(llvm::ArrayRef<Wide> Steps, Wide Bound, bool Up);

/// The numbers to which bounds are widened, in order.
std::vector<Wide> stepsOf(llvm::ArrayRef<Wide> Constants);

} // namespace transver

#endif
