// Reads and writes the memory of a stopped thread.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>

namespace paxoscope::testing::supervisor {

/// An address in a node. Nodes may pass any value, so every access can fail.
using Address = uint64_t;

class TraceeMemory {
 public:
  explicit TraceeMemory(pid_t thread) : thread_(thread) {}

  bool read_bytes(Address address, void* bytes, size_t size) const;
  bool write_bytes(Address address, const void* bytes, size_t size) const;
  /// Writes even to read-only code, in the process's private copy of the page.
  bool patch_code(Address address, const void* bytes, size_t size) const;

  template <class T>
  [[nodiscard]] std::optional<T> read(Address address) const {
    static_assert(std::is_trivially_copyable_v<T>);
    T value = {};
    if (!read_bytes(address, &value, sizeof value)) return std::nullopt;
    return value;
  }

  template <class T>
  bool write(Address address, const T& value) const {
    static_assert(std::is_trivially_copyable_v<T>);
    return write_bytes(address, &value, sizeof value);
  }

 private:
  pid_t thread_;
};

/// Borrows a few bytes of a thread's stack for the argument of an injected call, and then restores them.
class ScratchMemory {
 public:
  ScratchMemory(TraceeMemory memory, Address stack_pointer, const void* bytes, size_t size);
  ScratchMemory(const ScratchMemory&) = delete;
  ScratchMemory& operator=(const ScratchMemory&) = delete;
  ~ScratchMemory() { memory_.write_bytes(address_, saved_.data(), saved_.size()); }

  [[nodiscard]] Address address() const { return address_; }

 private:
  TraceeMemory memory_;
  Address address_;
  std::string saved_;
};

}  // namespace paxoscope::testing::supervisor
