//===- RecordValues.h - Bounds, widened and written down --------*- C++ -*-===//

#ifndef TRANSVER_ANALYSIS_VALUE_RECORDVALUES_H
#define TRANSVER_ANALYSIS_VALUE_RECORDVALUES_H

#include "analysis/value/BufferBounds.h"
#include "analysis/value/IntervalTransfer.h"

namespace transver {

/// The same for each variable that the operation of E has for an operand.
void recordOperands(const Edge &E, const IntervalTransfer &Values,
                    const ValueState &S, const BufferBounds *Buffers,
                    bool InModel, KnownValues &Known);

} // namespace transver

#endif
