//===- CopyOnWrite.h - A copy-on-write pointer ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_ENGINES_SHAPES_DOMAIN_COPYONWRITE_H
#define TRANSVER_ENGINES_SHAPES_DOMAIN_COPYONWRITE_H

#include <utility>

namespace transver::shape {

/// Holds a T or nothing. Copies share the value until edit() is called.
///
/// Not thread-safe. With the atomic reference counts of std::shared_ptr,
/// copying states takes a sixth of the analysis time.
template <typename T> class CopyOnWrite {
public:
  CopyOnWrite() = default;
  explicit CopyOnWrite(T Value) : Ptr(new Counted{std::move(Value)}) {}
  CopyOnWrite(const CopyOnWrite &Other) : Ptr(Other.Ptr) {
    if (Ptr)
      ++Ptr->RefCount;
  }
  CopyOnWrite(CopyOnWrite &&Other) noexcept
      : Ptr(std::exchange(Other.Ptr, nullptr)) {}
  CopyOnWrite &operator=(CopyOnWrite Other) noexcept {
    std::swap(Ptr, Other.Ptr);
    return *this;
  }
  ~CopyOnWrite() {
    if (Ptr && !--Ptr->RefCount)
      delete Ptr;
  }

  explicit operator bool() const { return Ptr; }
  const T &operator*() const { return Ptr->Value; }
  const T *operator->() const { return &Ptr->Value; }
  T &edit() {
    if (Ptr->RefCount > 1)
      *this = CopyOnWrite(Ptr->Value);
    return Ptr->Value;
  }

private:
  struct Counted {
    T Value;
    unsigned RefCount = 1;
  };
  Counted *Ptr = nullptr;
};

} // namespace transver::shape

#endif
