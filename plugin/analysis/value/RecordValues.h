//===- RecordValues.h - Recording of operand values -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_ANALYSIS_VALUE_RECORDVALUES_H
#define TRANSVER_ANALYSIS_VALUE_RECORDVALUES_H

#include "analysis/value/IntervalTransfer.h"

namespace transver {

/// Joins into \p Known the values, in the state \p S, of the variables and
/// calls that are operands of \p E. \p InModel means
/// that \p E belongs to a library model.
void recordOperands(const Edge &E, const IntervalTransfer &Values,
                    const ValueState &S, bool InModel, KnownValues &Known);

} // namespace transver

#endif
