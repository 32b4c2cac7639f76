#include "node/host/state/replicated_state.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "node/host/state/log_entries.h"
#include "node/host/state/restored_positions.h"
#include "node/host/state/snapshot_header.h"

namespace paxoscope::native {

namespace {

/// The first byte of the reply to a session entry tells a reply from the two refusals.
constexpr char kSessionReply = '+', kSessionExpired = '-', kSequenceStale = '<';

}  // namespace

Ending decode_session_outcome(Ending ending) {
  if (ending.kind != Ending::Kind::done) return ending;
  if (!ending.text.starts_with(kSessionReply)) ending.kind = Ending::Kind::refused;
  if (ending.text.starts_with(kSessionExpired)) ending.cause = Ending::Cause::session_expired;
  if (ending.text.starts_with(kSequenceStale)) ending.cause = Ending::Cause::stale_sequence;
  ending.text.erase(0, 1);
  return ending;
}

Result<AppliedEntry> ReplicatedState::apply_next(std::string_view entry) {
  ++applied_;
  AppliedEntry applied;
  if (entry.empty()) return applied;
  last_entry_ = applied_;
  if (entry.front() == kNumberedEntry) {
    WriteHeader header;
    if (entry.size() <= 1 + kWriteHeaderBytes || !decode_exactly(entry.substr(1, kWriteHeaderBytes), header))
      return fail(concat("log entry ", applied_, " is corrupt"));
    if (!writes_.admit(header)) {
      paths_.count(is_conditional(header) ? HostPath::change_superseded : HostPath::write_skipped);
      return is_conditional(header) ? AppliedEntry{true, kRosterChanged} : applied;
    }
    applied.write = header.id;
    entry.remove_prefix(1 + kWriteHeaderBytes);
  }
  if (const Result<void> done = apply_content(entry, applied); !done)
    return fail(concat("cannot apply log entry ", applied_, ": ", done.error().text));
  applied.has_reply = true;
  return applied;
}

Result<void> ReplicatedState::apply_content(std::string_view entry, AppliedEntry& applied) {
  const char kind = entry.front();
  const std::string_view content = entry.substr(1);
  if (kind == kHostEntry || kind == kSessionEntry) {
    Result<std::string> reply = kind == kHostEntry ? apply_to_machine(content) : apply_in_session(content);
    if (!reply) return tl::unexpected<Error>(reply.error());
    applied.reply = std::move(*reply);
  } else if (kind == kNewSession) {
    // A session's ID is the position of its entry, so no ID is used twice, even after a restore.
    sessions_.put({position(), 0, {}});
    applied.reply = kSessionReply + std::to_string(position());
  } else if (kind == kBrought) {
    applied.reply = apply_backup_part(content);
  } else {
    apply_membership_entry(kind, content, applied);
  }
  return {};
}

Result<std::string> ReplicatedState::apply_to_machine(std::string_view command) {
  backup_.close();
  return machine_.try_apply(position(), command);
}

Result<std::string> ReplicatedState::apply_in_session(std::string_view content) {
  CommandId id;
  std::string_view command;
  if (!decode_exactly(content, id, command)) id = {};  // No session has the ID 0.
  const Result<SessionTable::Outcome> outcome =
      sessions_.apply_once(id.session, id.sequence, [&] { return apply_to_machine(command); });
  if (!outcome) return tl::unexpected<Error>(outcome.error());
  if (outcome->check == SequenceCheck::no_session) {
    paths_.count(HostPath::session_unknown);
    return kSessionExpired + outcome->text;
  }
  if (outcome->check == SequenceCheck::stale) {
    paths_.count(HostPath::session_stale);
    return kSequenceStale + outcome->text;
  }
  if (outcome->check == SequenceCheck::repeat) paths_.count(HostPath::session_duplicate);
  return kSessionReply + outcome->text;
}

/// Returns an empty string, or why the part is refused.
std::string ReplicatedState::apply_backup_part(std::string_view content) {
  const Result<std::optional<HostPart>> restored = backup_.apply(content, machine_);
  if (!restored) {
    paths_.count(HostPath::restore_refused);
    return restored.error().text;
  }
  if (!restored->has_value()) return {};
  const HostPart& header = **restored;
  paths_.count(HostPath::restore_completed);
  // A session that was opened before the restore has a low ID, which a client of the old cluster may hold
  // too. Restores by older releases have no gap and kept such sessions, so replaying one must keep them.
  if (header.positions_from >= kMinRestoreGap) sessions_ = {};
  roster_.apply_restore(header.positions_from + header.position);
  return {};
}

/// An entry that cannot be decoded has no effect.
void ReplicatedState::apply_membership_entry(char kind, std::string_view content, AppliedEntry& applied) {
  if (Wish wish; kind == kWish && decode_exactly(content, wish)) {
    if (wish.leader == 0) roster_.apply_members(wish.members);
    applied.next_leader = wish.leader;
  } else if (LearnerChange change; kind == kLearnerChange && decode_exactly(content, change)) {
    roster_.apply_learner_change(change);
  } else if (Newcomer newcomer;
             (kind == kNewcomer || kind == kNewLearner) && decode_exactly(content, newcomer)) {
    roster_.apply_join(newcomer.server, kind == kNewLearner);
  }
}

SnapshotContents ReplicatedState::snapshot() {
  PAXO_ASSERT(last_entry_ != 0 && last_entry_ <= applied_);
  const Identity& identity = roster_.identity();
  const HostPart header{applied_,           identity.positions_from, identity.wanted,        identity.servers,
                        roster_.learners(), !sessions_.empty(),      backup_.restored_from()};
  std::unique_ptr<Parts> parts = machine_.snapshot();
  if (header.has_sessions) parts = sessions_.snapshot_before(std::move(parts));
  return {last_entry_, write_snapshot_header(header, writes_), std::move(parts)};
}

Result<void> ReplicatedState::load(Parts& parts, LogIndex index, LogIndex log_index) {
  PAXO_ASSERT(log_index > applied_);
  HostPart header;
  sessions_ = {};
  if (!read_snapshot_header(parts.next(), header, writes_) ||
      (header.has_sessions && !sessions_.restore(parts)))
    return fail("its header has an unknown format");
  if (header.position < index) return fail(concat("it ends at index ", header.position));
  if (Result<void> restored = machine_.restore(parts); !restored) return restored;
  if (parts.broke_off()) return fail("it is incomplete");

  if (header.position > log_index) paths_.count(HostPath::snapshot_ahead_of_log);
  applied_ = std::max(header.position, log_index);
  last_entry_ = std::max(last_entry_, index);
  backup_.close(header.restored_from);
  roster_.install(header);
  PAXO_ASSERT(last_entry_ <= applied_);
  return {};
}

}  // namespace paxoscope::native
