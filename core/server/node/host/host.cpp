#include "node/host/host.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "node/host/common/deadline.h"
#include "node/host/peers/peer_notices.h"
#include "node/host/state/log_entries.h"
#include "node/host/storage/snapshot_messages.h"

namespace paxoscope::native {

namespace {

NodeFailure outdated_directory(const NodeOptions& options) {
  return {
      concat("the data directory ", options.data,
             " is an older copy, which lacks writes that the other servers rely on; start this server with "
             "its current directory. If that is lost, keep this one, and replace the server or restore a "
             "backup into a new cluster. While the others are stopped, it still starts for SNAPSHOT LOCAL"),
      true};
}

Start replica_start(const InitialHostState& initial, uint64_t seed) {
  const NodeOptions& options = initial.options;
  const Identity& identity = initial.stored.metadata.identity;
  Start start;
  start.id = identity.id;
  start.members = identity.first;
  start.seed = seed;
  start.synchronous = false;
  start.explain = options.explain || !options.trace.empty();
  start.options.tick_us = Host::kTickMs * 1'000;
  start.options.election_ticks = std::max<uint32_t>(options.election_ms / Host::kTickMs, 5);
  start.options.resend_ticks = start.options.election_ticks;
  start.options.reads = options.reads;
  start.options.read_quorum = initial.quorums.sizes().read;
  start.options.write_quorum = initial.quorums.sizes().write;
  start.options.resubmit =
      false;  // The host retries proposals itself, in order and only until they time out.
  return start;
}

}  // namespace

// --- Starting and stopping

Result<std::unique_ptr<Host>, NodeFailure> Host::start(Startup startup, const HostPorts& ports,
                                                       const HostLimits& limits) {
  Result<InitialHostState, NodeFailure> initial = std::move(startup).finish();
  if (!initial) return tl::unexpected<NodeFailure>(initial.error());
  RecoveredState& stored = initial->stored;
  const std::unique_ptr<Durable<Payload>> durable =
      stored.durable ? std::move(stored.durable) : stored.protocol->empty();
  auto replica = stored.protocol->start(replica_start(*initial, ports.runtime.random()), *durable);
  if (!replica) return tl::unexpected<NodeFailure>({replica.error().text, false});

  std::unique_ptr<Host> host(new Host(std::move(*initial), std::move(*replica), ports, limits));
  if (const auto loaded = host->storage_.load(*durable); !loaded)
    return tl::unexpected<NodeFailure>(loaded.error());
  host->restore_gate_.observe_log();
  // Loading a large snapshot takes time, which must not count against the replica's timeouts.
  // A waiting founder's timeouts begin with its cluster, unless it has nobody to wait for.
  if (!host->founding_gate_.is_closed() || count_of(host->identity().first) == 1)
    host->replica_.start_clock(ports.runtime.now_ms());
  host->context_.scheduler.wake();
  return host;
}

Host::Host(InitialHostState initial, std::unique_ptr<Replica<Payload>> replica, const HostPorts& ports,
           const HostLimits& limits)
    : context_{.options = std::move(initial.options),
               .protocol = *initial.stored.protocol,
               .traits = initial.stored.protocol->info().traits,
               .runtime = ports.runtime,
               .network = ports.network,
               .observer = &no_observer_,
               .scheduler = RoundScheduler(ports.runtime, [this] { round(); })},
      roster_(initial.stored.metadata.identity, context_.paths),
      state_(ports.machine, roster_, context_.paths),
      founding_gate_(initial.stored.metadata.founding.status),
      restore_gate_(initial.stored.metadata.restore, state_.backup()),
      replica_(std::move(replica), identity(), context_),
      storage_(context_, ports, limits, replica_, state_,
               {.wal_written = [this](int64_t now_ms) { peers_.start_dialing(now_ms); },
                .failed =
                    [this](const StorageError& error) {
                      fail_with({error.text, true});
                    }}),
      requests_(context_, ports.machine, limits, replica_, roster_, state_, founding_gate_, restore_gate_,
                storage_),
      peers_(context_,
             {initial.uses_tls, initial.quorums,
              AddressBook(address(), initial.moved, initial.stored.metadata.contacts),
              initial.stored.metadata.founding.positions},
             replica_, roster_, state_, founding_gate_, restore_gate_, storage_.snapshots()),
      membership_(context_, limits, replica_, roster_, state_, storage_.wal(), requests_, peers_.dialer()) {}

void Host::stop() {
  if (!std::exchange(context_.running, false)) return;
  context_.network.close();
  requests_.shut_down();
  storage_.shut_down();
  // An outcome can move a membership change or a restore to its next step, which then has to be ended too.
  // The passes are limited, because a client may answer every outcome with a new request.
  constexpr int kPasses = 3;
  for (int pass = 0; pass < kPasses; ++pass) {
    membership_.shut_down();
    requests_.shut_down_restore();
    context_.replies.deliver();
  }
  context_.scheduler.wake();
  context_.runtime.stopped();
}

void Host::leave() {
  context_.paths.count(HostPath::left_when_refused);
  membership_.confirm_own_removal();
  context_.options.tell("this server was removed from the cluster; exiting");
  stop();
}

void Host::fail_with(NodeFailure failure) {
  PAXO_ASSERT(running());
  failure_ = std::move(failure);
  stop();
}

// --- A round

void Host::round() {
  if (!running()) return context_.replies.deliver();
  const int64_t now_ms = context_.runtime.now_ms();
  if (peers_.is_outdated()) return stop_as_outdated(now_ms);
  if (peers_.advance_founding(now_ms)) take_part(now_ms);
  if (storage_.wal().paused()) {
    // To the protocol, a server with a full disk is paused: it gets no time and no messages.
    peers_.discard_messages();
    requests_.reject_for_full_disk();
  } else if (founding_gate_.is_closed()) {
    // To the protocol, a waiting founder is cut off: its messages are lost, and it gets no requests.
    peers_.discard_messages();
    requests_.reject_if_restore_awaited();
    step_replica(now_ms);
  } else {
    requests_.reject_if_restore_awaited();
    step_replica(now_ms);
    peers_.send_messages();
    const Result<ServerId, NodeFailure> next_leader = requests_.apply_committed_entries();
    if (!next_leader) return fail_with(next_leader.error());
    if (*next_leader != 0) membership_.hand_over_to(*next_leader);
    requests_.settle();
  }
  peers_.maintain(now_ms);
  write_wal(now_ms);
  if (!founding_gate_.is_closed() && membership_.announce_leader()) requests_.leader_changed();
  membership_.maintain(now_ms);
  if (!running()) return;
  storage_.maintain_snapshots(now_ms);
  requests_.maintain(now_ms);
  context_.replies.deliver();
  context_.scheduler.wake_at(next_deadline_ms());
  context_.observer->flush();
}

/// The finding is stored first, because the peers might not notice the copy at its next start.
void Host::stop_as_outdated(int64_t now_ms) {
  if (!std::exchange(is_stopping_as_outdated_, true)) storage_.metadata_changed();
  if (is_metadata_durable() || storage_.wal().paused())
    return fail_with(outdated_directory(context_.options));
  write_wal(now_ms);
}

void Host::take_part(int64_t now_ms) {
  replica_.start_clock(now_ms);
  for (const ServerId peer : servers_in(roster_.wanted()))
    if (context_.network.connected(peer)) peer_connected(peer);
}

void Host::step_replica(int64_t now_ms) {
  // Time comes first: a leader whose lease ran out during a pause must know that before it answers a read.
  replica_.advance_clock(now_ms);
  peers_.deliver_messages();
  membership_.take_over_if_asked();
  requests_.submit(now_ms);
  replica_.step(now_ms);
  peers_.redeliver_early_messages(now_ms);
  requests_.release_held_writes();
  context_.observer->stepped(replica_.last_output());
}

void Host::write_wal(int64_t now_ms) {
  if (roster_.take_changed()) storage_.metadata_changed();
  if (peers_.take_quorums_changed()) storage_.metadata_changed();
  if (restore_gate_.take_changed()) storage_.metadata_changed();
  if (founding_gate_.take_changed()) storage_.metadata_changed();
  if (is_metadata_durable()) peers_.report_stored(*stored_state(), now_ms);
  // Only between writes, and after the report: on a slow disk, the metadata would otherwise never be durable.
  if (stored_state() != nullptr && peers_.take_positions_changed(now_ms)) storage_.metadata_changed();
  storage_.write_wal([this] { return metadata(); }, now_ms);
}

ServerMetadata Host::metadata() const {
  ServerMetadata metadata = {
      .identity = identity(), .restore = restore_gate_.record(), .founding = {founding_gate_.record()}};
  peers_.record(metadata);
  return metadata;
}

int64_t Host::next_deadline_ms() const {
  return std::min({storage_.wal().paused() ? kNoDeadline : replica_.deadline_ms(),
                   context_.replies.empty() ? kNoDeadline : kImmediately, storage_.deadline_ms(),
                   requests_.deadline_ms(), peers_.deadline_ms(), membership_.deadline_ms()});
}

// --- From the network

std::string Host::admit(const Hello& hello) {
  std::string refusal = peers_.admit(hello, membership_.removed());
  if (refusal.empty()) membership_.peer_admitted(hello.id);
  return refusal;
}

void Host::peer_connected(ServerId peer) {
  if (!running()) return;
  replica_->reconnected(peer);
  requests_.peer_connected(peer);
  peers_.peer_connected(peer);
  context_.scheduler.wake();
}

void Host::peer_refused(ServerId peer, const std::string& reason) {
  if (!running()) return;
  // A server that is catching up passes through old configurations that lack it, so its own log cannot prove
  // that it was removed. Only this refusal does (removal_notifier.h).
  if (reason == PeerAdmission::kRemoved) return leave();
  peers_.record_refusal(peer, reason);
}

void Host::receive_fragment(ServerId from) {
  if (!running()) return;
  const int64_t now_ms = context_.runtime.now_ms();
  replica_.fragment_arrived(from, now_ms);
  membership_.fragment_arrived(from, now_ms);
}

void Host::receive_message(ServerId from, std::string_view bytes) {
  if (!running() || membership_.must_ignore(from)) return;
  membership_.message_arrived(from);
  replica_.record_arrived(from);
  peers_.receive_message(from, bytes);
}

void Host::receive_apart(ServerId from, RecordKind kind, std::string_view payload) {
  if (!running()) return;
  replica_.record_arrived(from);
  if (PartRequest request; kind == RecordKind::ask && decode_exactly(payload, request)) {
    // A waiting founder cannot be part of a quorum, so it answers no probe.
    if (!founding_gate_.is_closed()) storage_.answer(from, request);
  } else if (PartAnswer answer; kind == RecordKind::answer && decode_exactly(payload, answer)) {
    receive_answer(from, answer);
  }
}

void Host::receive_answer(ServerId from, const PartAnswer& answer) {
  if (peers_.receive_notice(from, answer)) return;
  if (is_notice(answer)) return membership_.receive_notice(from, answer);
  if (LogIndex progress = 0; answer.to.position == kProbeIndex && decode_exactly(answer.part, progress)) {
    membership_.probe_answered(from, answer.to.number, progress);
    storage_.peer_progressed(from, progress);
  }
  storage_.receive_answer(from, answer);
  if (membership_.is_busy()) context_.scheduler.wake();
}

void Host::receive_gossip(std::string_view message) {
  if (!running() || !peers_.receive_gossip(message)) return;
  storage_.metadata_changed();
  context_.scheduler.wake();
}

// --- Queries

NodeStatus Host::status() const {
  const Facts& facts = replica_.last_facts();
  NodeStatus status;
  status.id = roster_.self();
  status.own = address();
  status.incarnation = identity().incarnation;
  status.epoch = facts.leads ? facts.leads : replica_->aims().follows;
  status.leader = founding_gate_.is_closed() ? 0 : replica_.shown_leader().owner;
  status.applied = state_.applied();
  status.length = facts.length;
  status.begins = replica_->durable().facts().gone;
  status.waiting = requests_.open();
  status.ids_left = roster_.ids_left();
  status.protocol = identity().protocol;
  status.restored = identity().positions_from != 0;
  const ServerSet voters = replica_.members(), learners = roster_.learners() & replica_->learners();
  for (const Identity::Server& server : identity().servers) {
    if (contains(voters, server.address.id)) status.members.push_back(peers_.status_of(server.address));
    if (contains(learners, server.address.id)) status.learners.push_back(peers_.status_of(server.address));
  }
  return status;
}

NodeMetrics Host::metrics() const {
  NodeMetrics metrics;
  metrics.requests = context_.replies.counts();
  storage_.report(metrics);
  peers_.report(metrics);
  membership_.report(metrics);
  return metrics;
}

}  // namespace paxoscope::native
