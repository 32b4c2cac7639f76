// A replica's variables under the names of the paper's Figure 2. Rules and reports read them as `own`.
#pragma once

#include <cstdint>

#include "vr/config.h"
#include "vr/messages.h"

namespace paxoscope::vr {

enum class Status : uint8_t { normal, changing, recovering };

namespace detail {

/// Nobody is elected: the members take turns, in the order of their IDs. Returns 0 for view 0.
inline ServerId primary_among(ServerSet members, View view) {
  if (view == 0 || members == 0) return 0;
  uint32_t turn = (view - 1) % count_of(members);
  for (ServerId id = 1;; ++id)
    if (contains(members, id) && turn-- == 0) return id;
}

struct ReplicaState {
  Config config;
  Storage storage;
  Status status = Status::normal;

  const Values& values() const { return storage.state.values(); }
  const Log& log() const { return storage.log; }
  View view() const { return values().view; }
  /// Returns the latest view in which the status was normal, which is the view that the log is from.
  View last_normal_view() const { return values().last_normal; }
  LogIndex op_number() const { return log().length(); }
  LogIndex commit_number() const { return values().commit; }
  /// Returns how often this replica has started. It is also the nonce of its recovery.
  uint32_t incarnation() const { return values().starts; }

  /// Returns a majority, which is the paper's f + 1 if there are 2f + 1 replicas.
  uint32_t majority() const { return count_of(config.members) / 2 + 1; }
  ServerId primary_of(View number) const { return primary_among(config.members, number); }
  bool is_primary() const { return status == Status::normal && primary_of(view()) == config.id; }
  bool is_normal_in(View number) const { return status == Status::normal && view() == number; }
  bool is_changing_to(View number) const { return status == Status::changing && view() == number; }
};

}  // namespace detail
}  // namespace paxoscope::vr
