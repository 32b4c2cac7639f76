#include "node/host/common/local_replica.h"

#include <string_view>
#include <utility>

namespace paxoscope::native {

LocalReplica::LocalReplica(std::unique_ptr<Replica<Payload>> replica, const Identity& identity,
                           HostContext& context)
    : context_(context),
      self_(identity.id),
      founders_(identity.first),
      replica_(std::move(replica)),
      clock_(context.options.election_ms, context.network, context.paths) {}

void LocalReplica::step(int64_t now_ms) {
  output_.clear();
  replica_->take(output_);
  facts_ = replica_->facts();
  if (clock_.paused_for() != 0 && clock_.paused_for() != leader_epoch().owner) clock_.resume(now_ms);
}

void LocalReplica::start_clock(int64_t now_ms) {
  if (!std::exchange(clock_runs_, true)) clock_.start(now_ms);
}

void LocalReplica::advance_clock(int64_t now_ms) {
  if (!clock_runs_) return;
  if (const uint32_t ticks = clock_.take_ticks(now_ms); ticks != 0) replica_->tick(ticks);
}

void LocalReplica::fire_election_timeout() {
  constexpr std::string_view kElectionTimer = "election";  // One of ProtocolInfo::timers.
  replica_->fire(kElectionTimer);
}

void LocalReplica::fragment_arrived(ServerId from, int64_t now_ms) {
  if (from == leader_epoch().owner) clock_.pause_for(from, now_ms);
}

void LocalReplica::record_arrived(ServerId from) {
  if (from == clock_.paused_for()) clock_.resume(context_.runtime.now_ms());
}

Epoch LocalReplica::leader_epoch() const {
  const Epoch leads = replica_->facts().leads;
  return leads ? leads : replica_->aims().follows;
}

/// A server that has elected itself is only a candidate until a quorum has promised, and again once it has
/// stepped down.
Epoch LocalReplica::shown_leader() const {
  if (facts_.leads) return facts_.leads;
  const Epoch follows = replica_->aims().follows;
  return follows.owner != self_ ? follows : Epoch{};
}

ServerSet LocalReplica::members() const {
  return context_.traits.has_log ? replica_->durable().facts().members : founders_;
}

}  // namespace paxoscope::native
