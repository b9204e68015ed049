//===- Sequentialize.h - Sequentialization of threads -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PASSES_THREADS_SEQUENTIALIZE_H
#define TRANSVER_PASSES_THREADS_SEQUENTIALIZE_H

#include "passes/lower/Pass.h"

namespace transver {

/// Translates a multithreaded program into a sequential one that simulates the
/// threads.
void sequentializeThreads(LoweredUnit &Unit);

} // namespace transver

#endif
