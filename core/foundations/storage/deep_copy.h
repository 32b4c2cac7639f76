// Copies of a log that share no memory with the original, and can therefore move to another thread.
#pragma once

#include "storage/memory_sequence.h"

namespace paxoscope {

/// Copies every entry. It only reads `log`: not even a reference count changes.
template <class T>
MemorySequence<T> deep_copy(const MemorySequence<T>& log) {
  MemorySequence<T> copy;
  copy.reset_to(log.trimmed_to());
  for (LogIndex index = log.trimmed_to() + 1; index <= log.length(); ++index) copy.append(log.at(index));
  return copy;
}

}  // namespace paxoscope
