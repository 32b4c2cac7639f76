// Applies a MachineDriver's decided entries to the application's StateMachine, gives their proposers the
// replies, and takes the snapshots.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "library/append_future.h"
#include "library/encoding.h"
#include "library/machine_entry.h"
#include "library/machine_replies.h"
#include "library/paxos.h"
#include "node/host/state/session_table.h"
#include "node/node.h"

namespace paxoscope::omnipaxos::detail {

/// It belongs to the driver's thread.
template <class T>
class MachineRunner {
 public:
  MachineRunner(StateMachine<T>& machine, ServerId own_id, uint64_t snapshot_after_bytes)
      : machine_(machine), own_id_(own_id), snapshot_after_bytes_(snapshot_after_bytes) {}

  Result<void> apply(const Decided<MachineEntry>& entry) {
    if (const auto* normal = std::get_if<decided::Normal<MachineEntry>>(&entry))
      return apply(normal->index, normal->data);
    const auto* snapshot = std::get_if<decided::Snapshot<MachineEntry>>(&entry);
    if (snapshot == nullptr) return {};
    if (const auto& image = snapshot->state->image; image && image->index > applied_)
      if (Result<void> restored = restore(*image); !restored) return restored;
    for (const IndexedMachineEntry& later : snapshot->state->later)
      if (later.index > applied_)
        if (Result<void> applied = apply(later.index, later.entry); !applied) return applied;
    applied_ = snapshot->index;
    return {};
  }

  /// Takes an image once the entries since the last one are as large as that, so the work for images stays in
  /// proportion to that for entries. The log is compacted only up to the image before: a server that is a
  /// little behind then gets the entries instead of the whole state.
  Result<void> compact_if_due(Paxos<MachineEntry>& replica) {
    if (log_bytes_ == 0 || log_bytes_ < std::max(snapshot_after_bytes_, image_bytes_)) return {};
    if (latest_ && !compact_to_latest(replica)) return {};
    // A restart forgets the latest image, so a server that restarts often would otherwise never compact. That
    // is the one compaction that keeps no entries.
    const bool is_overdue = std::exchange(is_first_image_, false) && !latest_ &&
                            log_bytes_ / 3 >= std::max(snapshot_after_bytes_, image_bytes_);
    const auto image = std::make_shared<MachineImage>(MachineImage{applied_, {}, !sessions_.empty()});
    std::unique_ptr<Parts> parts = machine_.snapshot();
    if (image->has_sessions) parts = sessions_.snapshot_before(std::move(parts));
    for (std::string part = parts->next(); !part.empty(); part = parts->next())
      image->parts.push_back(std::move(part));
    if (parts->broke_off()) return fail("the state machine's snapshot has broken off");
    image->parts.emplace_back();
    image->parts.push_back(kept_.encode());
    note_image(*image);
    latest_ = image;
    if (is_overdue && compact_to_latest(replica)) latest_.reset();
    return {};
  }

  /// Returns the entry for a command, which takes effect once if it has an `id`. Unless this fails, the
  /// proposal must end with one call of add_reply().
  Result<MachineEntry> entry_for(const T& command, const std::optional<CommandId>& id) {
    if (!machine_.is_well_formed(command)) return fail("the state machine does not accept this command");
    if (id && id->sequence == 0) return fail("sequence numbers start at 1");
    MachineEntry entry = begin_proposal(id ? Kind::session_command : Kind::command);
    entry.command = to_bytes(command);
    entry.id = id.value_or(CommandId());
    return entry;
  }
  /// The same for opening a session.
  MachineEntry entry_for_new_session() { return begin_proposal(Kind::new_session); }

  /// Ends a proposal, whose entry must have been delivered if it has resolved. `result` stays resolved only
  /// if it gets a reply. `health` is the driver's, which applies nothing after a failure.
  void add_reply(AppendResult& result, const Result<void>& health) {
    const bool is_resolved = result.state == FutureState::resolved;
    auto found = own_replies_.extract(is_resolved ? result.index : 0);
    if (--expected_replies_ == 0) own_replies_.clear();  // The others were proposed before a restart.
    if (!is_resolved) return;
    if (!found) {
      result.state = FutureState::unknown;
      result.refusal = health ? "the command is decided, but this server has skipped it by a snapshot that "
                                "lacks its reply"
                              : health.error().text;
    } else if (Reply& reply = found.mapped(); reply.is_refusal()) {
      const bool is_stale = reply.check == native::SequenceCheck::stale;
      result = {
          .state = FutureState::refused,
          .refusal = std::move(reply.text),
          .cause = is_stale ? AppendResult::Cause::stale_sequence : AppendResult::Cause::session_expired};
    } else {
      result.reply = std::move(reply.text);
    }
  }

 private:
  using Kind = MachineEntry::Kind;
  using Reply = KeptReplies::Reply;

  /// Reads an image up to its empty part, if it has one.
  class ImageParts final : public Parts {
   public:
    explicit ImageParts(const MachineImage& image)
        : next_(image.parts.begin()), end_(std::find(next_, image.parts.end(), "")) {}
    std::string next() override { return next_ != end_ ? *next_++ : ""; }

   private:
    std::vector<std::string>::const_iterator next_, end_;
  };

  MachineEntry begin_proposal(Kind kind) {
    ++expected_replies_;
    return {own_id_, {}, kind, static_cast<uint32_t>(applied_ & MachineEntry::kAcknowledgedMask)};
  }

  Result<void> apply(LogIndex index, const MachineEntry& entry) {
    applied_ = index;
    log_bytes_ += sizeof(MachineEntry) + entry.command.size();
    if (entry.proposer == 0) return {};
    Result<Reply> reply = execute(index, entry);
    if (!reply) return fail(concat("the entry at index ", index, " cannot be applied: ", reply.error().text));
    if (entry.proposer == own_id_ && expected_replies_ > 0) own_replies_.emplace(index, *reply);
    if (entry.kind != Kind::untracked) kept_.add(index, entry, std::move(*reply));
    return {};
  }

  Result<Reply> execute(LogIndex index, const MachineEntry& entry) {
    if (entry.kind == Kind::new_session) {
      sessions_.put({index, 0, {}});
      return Reply{.text = std::to_string(index)};
    }
    const auto apply_command = [&] {
      return from_bytes<T>(entry.command).and_then([&](const T& command) {
        return machine_.try_apply(index, command);
      });
    };
    if (entry.kind == Kind::session_command)
      return sessions_.apply_once(entry.id.session, entry.id.sequence, apply_command);
    return apply_command().map([](std::string text) { return Reply{.text = std::move(text)}; });
  }

  /// Returns false while the replica is joining, or has those entries only from a relay.
  bool compact_to_latest(Paxos<MachineEntry>& replica) const {
    if (!replica.snapshot(std::max(latest_->index, replica.storage().log.trimmed_to() + 1))) return false;
    // The replica's new snapshot lists the commands. Nothing has written or sent it yet.
    const auto snapshot = std::make_shared<Snapshot<MachineEntry>>(*replica.storage().snapshot);
    MachineState& state = snapshot->state;
    if (state.image && state.image->index >= latest_->index) return true;
    state.image = latest_;
    std::erase_if(state.later,
                  [&](const IndexedMachineEntry& later) { return later.index <= latest_->index; });
    replica.storage().snapshot = snapshot;
    return true;
  }

  Result<void> load(const MachineImage& image) {
    const bool has_replies = image.parts.size() >= 2 && image.parts[image.parts.size() - 2].empty();
    Result<KeptReplies> kept = has_replies ? KeptReplies::decode(image.parts.back()) : KeptReplies();
    if (!kept) return tl::unexpected<Error>(kept.error());
    kept_ = std::move(*kept);
    ImageParts parts(image);
    sessions_ = {};
    if (image.has_sessions && !sessions_.restore(parts)) return fail("its sessions are corrupt");
    return machine_.restore(parts);
  }

  Result<void> restore(const MachineImage& image) {
    if (const Result<void> loaded = load(image); !loaded)
      return fail(
          concat("the snapshot at index ", image.index, " cannot be restored: ", loaded.error().text));
    if (expected_replies_ > 0) own_replies_.merge(kept_.of(own_id_));
    applied_ = image.index;
    latest_.reset();
    note_image(image);
    return {};
  }

  void note_image(const MachineImage& image) {
    log_bytes_ = image_bytes_ = 0;
    for (const std::string& part : image.parts) image_bytes_ += part.size();
  }

  StateMachine<T>& machine_;
  ServerId own_id_;
  uint64_t snapshot_after_bytes_;
  LogIndex applied_ = 0;
  bool is_first_image_ = true;
  std::shared_ptr<const MachineImage> latest_;  ///< Null unless it is newer than the replica's snapshot.
  uint64_t log_bytes_ = 0;                      ///< Of the entries since the latest image.
  uint64_t image_bytes_ = 0;
  uint64_t expected_replies_ = 0;
  KeptReplies::RepliesByIndex own_replies_;  ///< For this server's futures, whatever `kept_` drops.
  KeptReplies kept_;
  native::SessionTable sessions_;
};

}  // namespace paxoscope::omnipaxos::detail
