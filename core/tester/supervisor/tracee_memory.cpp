#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <sys/ptrace.h>
#include <sys/uio.h>

#include <algorithm>
#include <cstring>

#include "supervisor/tracee_memory.h"

namespace paxoscope::testing::supervisor {
namespace {

iovec remote_range(Address address, size_t size) {
  return {reinterpret_cast<void*>(address), size};  // NOLINT(performance-no-int-to-ptr): never dereferenced
}

}  // namespace

bool TraceeMemory::read_bytes(Address address, void* bytes, size_t size) const {
  if (size == 0) return true;
  const iovec local = {bytes, size}, remote = remote_range(address, size);
  return address != 0 && process_vm_readv(thread_, &local, 1, &remote, 1, 0) == static_cast<ssize_t>(size);
}

bool TraceeMemory::write_bytes(Address address, const void* bytes, size_t size) const {
  if (size == 0) return true;
  const iovec local = {const_cast<void*>(bytes), size}, remote = remote_range(address, size);
  return address != 0 && process_vm_writev(thread_, &local, 1, &remote, 1, 0) == static_cast<ssize_t>(size);
}

bool TraceeMemory::patch_code(Address address, const void* bytes, size_t size) const {
  for (size_t done = 0; done < size; done += sizeof(uint64_t)) {
    uint64_t word = 0;
    if (!read_bytes(address + done, &word, sizeof word)) return false;
    std::memcpy(&word, static_cast<const char*>(bytes) + done, std::min(sizeof word, size - done));
    if (ptrace(PTRACE_POKETEXT, thread_, address + done, word) != 0) return false;
  }
  return true;
}

ScratchMemory::ScratchMemory(TraceeMemory memory, Address stack_pointer, const void* bytes, size_t size)
    : memory_(memory), saved_(size, '\0') {
  // Below the red zone, it cannot overlap the call's own arguments. That page may not be mapped yet, though.
  constexpr Address kRedZoneBytes = 128;
  address_ = (stack_pointer - kRedZoneBytes - size) & ~Address{7};
  if (!memory_.read_bytes(address_, saved_.data(), size)) {
    address_ = stack_pointer;
    memory_.read_bytes(address_, saved_.data(), size);
  }
  memory_.write_bytes(address_, bytes, size);
}

}  // namespace paxoscope::testing::supervisor

#endif
