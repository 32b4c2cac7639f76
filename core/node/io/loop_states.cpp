// States in place of entries: the state is written to a file while everything else goes on, then the entries up to there go. A
// message that names such a state is delivered once the file has been fetched from its sender.
#include "node/io/loop.h"

#include <boost/asio/post.hpp>

#include <algorithm>

#include "node/platform/clock.h"
#include "node/files/records.h"

namespace paxoscope::native {

namespace {

constexpr uint64_t kStateEvery = 24u << 20;  ///< bytes of changes
constexpr uint64_t kStaying = 8u << 20;      ///< of newer changes, whose entries slow followers may still need
constexpr uint32_t kSnapshotFormat = 2, kExtendedSnapshotFormat = 3;
constexpr int64_t kFetchPatienceMs = 2'000;  ///< for a part

/// "Part `number` of the state after entry `position`", which may be replaced by a newer one.
struct PartRequest {
  LogIndex position = 0;
  uint64_t number = 0;
};
template <class A>
void fields(A& a, PartRequest& m) {
  a(m.position, m.number);
}
struct PartAnswer {
  PartRequest to;
  bool known = false;  ///< false: begin again
  std::string part;    ///< empty: that was all
};
template <class A>
void fields(A& a, PartAnswer& m) {
  a(m.to, m.known, m.part);
}

}  // namespace

std::string write_snapshot_header(const HostPart& host, const AppliedWrites& writes) {
  ByteWriter out;
  out.value(host);
  if (host.learners != 0 || host.has_sessions)
    out(kExtendedSnapshotFormat, writes, host.learners, host.has_sessions);
  else if (!writes.newest.empty())
    out(kSnapshotFormat, writes);
  return out.take();
}

bool read_snapshot_header(std::string_view bytes, HostPart& host, AppliedWrites& writes) {
  Reader in(bytes);
  in.value(host);
  writes = {};
  uint32_t format = kSnapshotFormat;
  if (!in.done()) in(format, writes);
  host.learners = 0;
  host.has_sessions = false;
  if (format == kExtendedSnapshotFormat) in(host.learners, host.has_sessions);
  return in.done() && (format == kSnapshotFormat || format == kExtendedSnapshotFormat);
}

// --- the own ones

void Loop::look_at_states() {
  if (!own_state_ && !fetched_ && brought_.empty() && grown_bytes_ >= kStateEvery && last_entry_ > newest_state_ && protocol_->info().traits.compacts)
    begin_state();
  if (newest_state_ == compacted_ || grown_bytes_ < kStaying || !replica_->compact(newest_state_, Compaction::here)) return;
  compacted_ = newest_state_;
  wake();
}

void Loop::save_state(Done done) {
  if (finished_) return post([done = std::move(done)] { done({Kind::never, kStops}); });
  // The newest file is only named again if it is still there and intact.
  const bool saved = last_entry_ != 0 && last_entry_ == newest_state_ && storage_->read_state(newest_state_);
  if (saved || last_entry_ == 0 || own_state_ || fetched_) {
    if (saved)
      ends_.push_back({std::move(done), {Kind::done, storage_->path_of_state(newest_state_)}});
    else
      ends_.push_back({std::move(done), {Kind::never, last_entry_ == 0 ? "nothing has been written yet" : "another snapshot is in progress"}});
    return wake();
  }
  begin_state();
  own_state_->done = std::move(done);
}

void Loop::begin_state() {
  own_state_ = OwnState{last_entry_, machine_.snapshot(), {}};
  if (!sessions_.empty()) own_state_->parts = sessions_.snapshot_before(std::move(own_state_->parts));
  grown_bytes_ = 0;
  write_state(write_snapshot_header({applied_, identity_.positions_from, identity_.wanted, identity_.servers, wanted_learners_, !sessions_.empty()},
                                    applied_writes_));
}

void Loop::write_state(std::string part) {
  const bool last = part.empty();
  storage_->write_state(own_state_->position, std::move(part), [this, last](const Result<void, StorageError>& how) {
    boost::asio::post(context_, [this, last, how] { state_written(last, how); });
  });
}

void Loop::state_written(bool last, const Result<void, StorageError>& how) {
  if (finished_) return;
  if (how && !last) return write_state(own_state_->parts->next());
  if (!how && !how.error().full) return stop_with({how.error().text, true});
  const OwnState written = std::move(*own_state_);
  own_state_.reset();
  if (how) states_.insert(newest_state_ = written.position);
  if (how) ++metrics_.snapshots;
  if (!how) options_.tell("snapshot postponed: " + how.error().text);
  if (written.done && how) written.done({Kind::done, storage_->path_of_state(written.position)});
  if (written.done && !how) written.done({Kind::full, how.error().text});
  wake();
}

/// The log on the disk rests on this one now.
void Loop::drop_older_states() {
  const auto rests_on = kept_->snapshot();
  if (rests_on.state == nullptr || states_.empty()) return;
  std::erase_if(sent_states_, [&](const auto& sent) { return !peers_->connected(sent.first); });
  LogIndex needed = rests_on.state->position;
  for (const auto& [to, sent] : sent_states_)
    if (sent.parts) needed = std::min(needed, sent.file);
  if (*states_.begin() >= needed) return;
  states_.erase(states_.begin(), states_.lower_bound(needed));
  storage_->drop_states_before(needed);
}

/// It may be ahead of what is known to be decided here: then the next entries are in it already.
Result<void, NodeFailure> Loop::restore_state(LogIndex position) {
  auto parts = storage_->read_state(position);
  if (!parts) return tl::unexpected<NodeFailure>({parts.error().text, true});
  HostPart first;
  sessions_ = {};
  const bool has_header = read_snapshot_header((*parts)->next(), first, applied_writes_) && (!first.has_sessions || sessions_.restore(**parts));
  const Result<void> restored = has_header ? machine_.restore(**parts) : fail("its header has an unknown format");
  if (!restored || (*parts)->broke_off())
    return tl::unexpected<NodeFailure>({"cannot read the snapshot at index " + std::to_string(position) + ": " +
                                            (restored ? "it is incomplete" : restored.error().text), true});
  states_.insert(position);
  newest_state_ = compacted_ = std::max(newest_state_, position);
  applied_ = std::max(applied_, first.position);
  last_entry_ = std::max(last_entry_, position);
  identity_.wanted = first.wanted;
  wanted_learners_ = first.learners;
  identity_.positions_from = first.positions_from;
  machine_used_ = true;
  if (!applied_writes_.newest.empty() || first.learners != 0 || first.has_sessions) mark_upgraded();
  for (const Identity::Server& server : first.servers) know(server);
  return {};
}

// --- between servers

/// False: the message waits for a state, or is dropped because another one does.
bool Loop::holds_state_of(const Envelope& message, uint64_t number) {
  const StateName* named = protocol_->state_in(message);
  if (named == nullptr || named->position == 0 || states_.count(named->position) != 0) return true;
  if (fetched_ || own_state_) return false;
  options_.tell("fetching a snapshot from server " + std::to_string(message.from) + ", which has compacted entries that this server lacks");
  fetched_ = FetchedState{message, number, named->position, 0, 0};
  ask_for_part();
  return false;
}

void Loop::ask_for_part() {
  fetched_->asked_ms = now_ms();
  ByteWriter request;
  request.value(PartRequest{fetched_->position, fetched_->number});
  peers_->send_apart(fetched_->message.from, RecordKind::ask, request.bytes());
}

/// An older server abandons the snapshot that it is sending when it gets a probe, so its parts count as answers instead.
void Loop::send_probe(ServerId to, uint64_t number) {
  if (fetched_ && fetched_->message.from == to) return;
  ByteWriter request;
  request.value(PartRequest{kProbePosition, number});
  peers_->send_apart(to, RecordKind::ask, request.bytes());
}

/// A part that is late is asked for again: on a busy machine one always is, and a state that began anew each time would never come
/// whole. Whoever is gone has to name its state anew.
void Loop::look_at_fetched_state() {
  if (!fetched_ || fetched_->asked_ms == 0 || now_ms() < fetched_->asked_ms + kFetchPatienceMs) return;
  if (peers_->connected(fetched_->message.from)) return ask_for_part();
  fetched_.reset();
  storage_->give_up_state();
}

void Loop::hear_apart(ServerId from, RecordKind kind, std::string_view bytes) {
  Reader in(bytes);
  if (kind == RecordKind::ask) {
    PartRequest request;
    in.value(request);
    if (!in.done()) return;
    if (request.position != kProbePosition) return send_part(from, request.position, request.number);
    ByteWriter reply;
    reply.value(PartAnswer{request, false, {}});
    // A server that is paused by a full disk cannot be part of a quorum.
    if (full_ms_ == 0) peers_->send_apart(from, RecordKind::answer, reply.bytes());
    return;
  }
  PartAnswer answer;
  in.value(answer);
  for (auto& [number, change] : probed_changes_) {
    if (!in.done() || (answer.to.position == kProbePosition && answer.to.number != number)) continue;
    change.probe.record_answer(from);
    wake();
  }
  const bool expected = in.done() && fetched_ && fetched_->message.from == from && fetched_->position == answer.to.position &&
                        fetched_->number == answer.to.number && fetched_->asked_ms != 0;
  if (!expected) return;
  if (!answer.known) {
    fetched_.reset();
    return storage_->give_up_state();
  }
  fetched_->asked_ms = 0;
  const bool last = answer.part.empty();
  storage_->write_state(answer.to.position, std::move(answer.part), [this, last](const Result<void, StorageError>& how) {
    boost::asio::post(context_, [this, last, how] { part_written(last, how); });
  });
}

void Loop::part_written(bool last, const Result<void, StorageError>& how) {
  if (finished_) return;
  if (!how && !how.error().full) return stop_with({how.error().text, true});
  if (how && !last) {
    ++fetched_->number;
    return ask_for_part();
  }
  if (how) {
    states_.insert(fetched_->position);
    received_.push_back({fetched_->message, fetched_->message_number});
  }
  fetched_.reset();
  wake();
}

/// Parts are read one after the other, each as it is asked for. The newest one may be asked for again.
void Loop::send_part(ServerId to, LogIndex position, uint64_t number) {
  SentState& sent = sent_states_[to];
  if (number == 0) {
    const LogIndex file = states_.count(position) != 0 || states_.empty() ? position : *states_.rbegin();
    auto parts = storage_->read_state(file);
    sent = parts ? SentState{position, file, 0, std::move(*parts), {}} : SentState{};
  }
  if (sent.parts && sent.position == position && sent.number == number) {
    sent.part = sent.parts->next();
    ++sent.number;
    // A file that cannot be read to its end must not arrive as a shorter, complete snapshot.
    if (sent.part.empty() && sent.parts->broke_off()) sent = {};
    if (sent.part.empty()) sent.parts = nullptr;
  }
  const bool known = sent.position == position && sent.number == number + 1;
  const PartAnswer answer{{position, number}, known, known ? sent.part : ""};
  ByteWriter bytes;
  bytes.value(answer);
  peers_->send_apart(to, RecordKind::answer, bytes.bytes());
  if (!known) sent_states_.erase(to);
}

}  // namespace paxoscope::native
