// Refuses a storage that no correct backend can hold. A server that started from it could break agreement.
#pragma once

#include "base/result.h"
#include "omnipaxos/config/config.h"
#include "omnipaxos/log/storage.h"

namespace paxoscope::omnipaxos {

namespace detail {

/// What the check needs of a storage, whatever its entry type.
struct StoredLog {
  LogIndex trimmed_to = 0;
  LogIndex length = 0;
  LogIndex snapshot_index = 0;  ///< 0 without a snapshot.
  const AttemptLog& shadow_log;
};

Result<void> validate_storage(const StoredLog& log, const PaxosValues& values, const Config& config);

}  // namespace detail

/// Fails with a message that names the contradiction, and the part of the storage that was probably lost.
template <class T, class State>
Result<void> validate(const Storage<T, State>& storage, const Config& config) {
  const LogIndex snapshot_index = storage.snapshot ? storage.snapshot->index : 0;
  return detail::validate_storage(
      {storage.log.trimmed_to(), storage.log.length(), snapshot_index, storage.attempts},
      storage.state.values(), config);
}

}  // namespace paxoscope::omnipaxos
