//===- Sequentialize.h - Sequentialization of threads -----------*- C++ -*-===//

#ifndef TRANSVER_THREADS_SEQUENTIALIZE_H
#define TRANSVER_THREADS_SEQUENTIALIZE_H

#include "lower/Pass.h"

namespace transver {

/// Translates a multithreaded program into a sequential one that simulates the
/// threads.
void sequentializeThreads(LoweredUnit &Unit);

} // namespace transver

#endif
