//===- CopyOnWrite.h - A copy-on-write pointer ------------------*- C++ -*-===//

#ifndef TRANSVER_ANALYSIS_SHAPE_DOMAIN_COPYONWRITE_H
#define TRANSVER_ANALYSIS_SHAPE_DOMAIN_COPYONWRITE_H

#include <utility>

namespace transver::shape {

/// Holds a T or nothing. Copies share the value until edit() is called.
///
/// Not thread-safe. With the atomic reference counts of std::shared_ptr,
/// copying states takes a sixth of the analysis time.
template <typename T> class Shared {
public:
  Shared() = default;
  explicit Shared(T Value) : Own(new Counted{std::move(Value)}) {}
  Shared(const Shared &Other) : Own(Other.Own) {
    if (Own)
      ++Own->Users;
  }
  Shared(Shared &&Other) noexcept : Own(std::exchange(Other.Own, nullptr)) {}
  Shared &operator=(Shared Other) noexcept {
    std::swap(Own, Other.Own);
    return *this;
  }
  ~Shared() {
    if (Own && !--Own->Users)
      delete Own;
  }

  explicit operator bool() const { return Own; }
  const T &operator*() const { return Own->Value; }
  const T *operator->() const { return &Own->Value; }
  T &edit() {
    if (Own->Users > 1)
      *this = Shared(Own->Value);
    return Own->Value;
  }

private:
  struct Counted {
    T Value;
    unsigned Users = 1;
  };
  Counted *Own = nullptr;
};

} // namespace transver::shape

#endif
