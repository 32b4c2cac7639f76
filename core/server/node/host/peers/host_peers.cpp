#include "node/host/peers/host_peers.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "node/host/peers/peer_notices.h"

namespace paxoscope::native {

HostPeers::HostPeers(HostContext& context, Setup setup, LocalReplica& replica, Roster& roster,
                     const ReplicatedState& state, FoundingGate& founding_gate, RestoreGate& restore_gate,
                     SnapshotManager& snapshots)
    : context_(context),
      replica_(replica),
      roster_(roster),
      state_(state),
      restore_gate_(restore_gate),
      uses_tls_(setup.uses_tls),
      messages_(context.protocol, roster, snapshots, context.network, context.paths),
      quorums_(setup.quorums),
      dialer_(roster, context.options, uses_tls_, context.network),
      admission_(roster, founding_gate, quorums_, dialer_, context.network, context.traits.reconfigures,
                 context.options.tell, context.paths),
      founding_(context, roster, founding_gate, restore_gate),
      rollback_guard_(context, roster.identity(), replica, setup.positions),
      gossip_(std::move(setup.addresses), roster, dialer_, context.network, context.options.tell,
              context.paths) {}

// --- Connections

void HostPeers::start_dialing(int64_t now_ms) {
  if (dialer_.state() != PeerDialer::State::silent) return;
  dialer_.start();
  gossip_.start(now_ms);
}

std::string HostPeers::admit(const Hello& hello, ServerSet removed) {
  std::string refusal = admission_.admit(hello, removed, state_.applied() != 0);
  if (refusal.empty() && context_.traits.has_log && hello.awaits_restore()) restore_gate_.expect_restore();
  refusal.empty() ? founding_.peer_admitted(hello) : founding_.peer_refused(hello);
  return refusal;
}

void HostPeers::update_hello(Hello& hello) const {
  admission_.update_hello(hello, state_.applied() != 0);
  if (restore_gate_.record().awaited) hello.incarnation |= Hello::kAwaitsRestore;
}

std::string HostPeers::certificate_host(const Hello& hello) const {
  const Identity::Server* known = roster_.find(hello.id);
  return known != nullptr ? known->address.host : hello.address.host;
}

// --- From the network

void HostPeers::receive_message(ServerId from, std::string_view bytes) {
  if (const Result<void> received = messages_.receive(from, bytes); !received)
    return context_.options.tell(concat("server ", from, " ", received.error().text));
  context_.scheduler.wake();
}

void HostPeers::peer_connected(ServerId peer) {
  rollback_guard_.peer_connected(peer);
  founding_.peer_connected(peer);
}

bool HostPeers::receive_notice(ServerId from, const PartAnswer& notice) {
  DirectoryProgress progress;
  if (FoundingReport report; read_notice(notice, PeerNotice::founding, report)) {
    // A founder drops the replica's messages while it waits.
    if (!report.record.pending) replica_->reconnected(from);
    founding_.receive(from, std::move(report));
  } else if (read_notice(notice, PeerNotice::progress, progress)) {
    rollback_guard_.receive_progress(from, progress);
  } else if (read_notice(notice, PeerNotice::reminder, progress)) {
    rollback_guard_.receive_reminder(progress);
    context_.scheduler.wake();
  } else {
    return false;
  }
  return true;
}

// --- In a round

void HostPeers::deliver_messages() {
  messages_.deliver(*replica_, replica_.clock().paused_for(), *context_.observer);
}

void HostPeers::redeliver_early_messages(int64_t now_ms) {
  if (messages_.redeliver_early(*replica_, replica_.last_facts(), now_ms)) context_.scheduler.wake();
}

void HostPeers::maintain(int64_t now_ms) {
  if (now_ms >= gossip_.deadline_ms()) {
    gossip_.exchange(replica_.members(), now_ms);
    if (now_ms >= next_silence_check_ms_) replace_silent_connections(now_ms);
  }
  if (roster_.take_servers_changed()) dialer_.roster_changed();
}

void HostPeers::replace_silent_connections(int64_t now_ms) {
  next_silence_check_ms_ = now_ms + PeerNetwork::kSilenceCheckMs;
  for (const ServerId id : servers_in(context_.network.replace_silent())) {
    context_.paths.count(HostPath::silent_connection_replaced);
    if (contains(roster_.wanted(), id))
      context_.options.tell(concat("server ", id, " has stopped acknowledging data; reconnecting"));
  }
}

void HostPeers::report_stored(const Durable<Payload>& stored, int64_t now_ms) {
  founding_.report(now_ms);
  rollback_guard_.announce(stored.facts().decided, now_ms);
}

int64_t HostPeers::deadline_ms() const {
  return std::min({gossip_.deadline_ms(), founding_.deadline_ms(),
                   messages_.has_deferred() ? replica_.clock().resumes_ms() : kNoDeadline});
}

// --- Queries

void HostPeers::record(ServerMetadata& metadata) const {
  metadata.used_tls = uses_tls_;
  metadata.contacts = gossip_.contacts();
  metadata.quorums = quorums_.recorded();
  metadata.founding.positions = rollback_guard_.record();
}

void HostPeers::report(NodeMetrics& metrics) const {
  for (const ServerId id : servers_in(roster_.wanted() & ~server_bit(roster_.self())))
    metrics.peers[id] = context_.network.traffic(id);
}

}  // namespace paxoscope::native
