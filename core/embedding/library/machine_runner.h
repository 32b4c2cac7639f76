// Applies a MachineDriver's decided entries to the application's StateMachine, and takes its snapshots.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "library/encoding.h"
#include "library/machine_entry.h"
#include "library/paxos.h"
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
  /// little behind must get the entries, or its proposals would have no replies.
  Result<void> compact_if_due(Paxos<MachineEntry>& replica) {
    if (log_bytes_ == 0 || log_bytes_ < std::max(snapshot_after_bytes_, image_bytes_)) return {};
    if (latest_ && !compact_to_latest(replica)) return {};
    // A restart forgets the latest image, so a server that restarts often would otherwise never compact. That
    // is the one compaction that keeps no entries.
    const bool is_overdue = std::exchange(is_first_image_, false) && !latest_ &&
                            log_bytes_ / 3 >= std::max(snapshot_after_bytes_, image_bytes_);
    const auto image = std::make_shared<MachineImage>(MachineImage{applied_});
    const std::unique_ptr<Parts> parts = machine_.snapshot();
    for (std::string part = parts->next(); !part.empty(); part = parts->next())
      image->parts.push_back(std::move(part));
    if (parts->broke_off()) return fail("the state machine's snapshot has broken off");
    note_image(*image);
    latest_ = image;
    if (is_overdue && compact_to_latest(replica)) latest_.reset();
    return {};
  }

  [[nodiscard]] bool is_well_formed(const T& command) const { return machine_.is_well_formed(command); }

  /// Announces a proposal of this server, which must end with one call of take_reply().
  void expect_reply() { ++expected_replies_; }
  /// `index` is 0 if the proposal was not decided.
  std::optional<std::string> take_reply(LogIndex index) {
    auto reply = replies_.extract(index);
    if (--expected_replies_ == 0) replies_.clear();  // The others were proposed before a restart.
    return reply ? std::optional(std::move(reply.mapped())) : std::nullopt;
  }

 private:
  class ImageParts final : public Parts {
   public:
    explicit ImageParts(const MachineImage& image) : image_(image) {}
    std::string next() override { return next_ < image_.parts.size() ? image_.parts[next_++] : ""; }

   private:
    const MachineImage& image_;
    size_t next_ = 0;
  };

  Result<void> apply(LogIndex index, const MachineEntry& entry) {
    applied_ = index;
    log_bytes_ += sizeof(MachineEntry) + entry.command.size();
    if (entry.proposer == 0) return {};
    Result<std::string> reply = from_bytes<T>(entry.command).and_then([&](const T& command) {
      return machine_.try_apply(index, command);
    });
    if (!reply) return fail(concat("the entry at index ", index, " cannot be applied: ", reply.error().text));
    if (entry.proposer == own_id_ && expected_replies_ > 0) replies_.emplace(index, std::move(*reply));
    return {};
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

  Result<void> restore(const MachineImage& image) {
    ImageParts parts(image);
    if (const Result<void> restored = machine_.restore(parts); !restored)
      return fail(
          concat("the snapshot at index ", image.index, " cannot be restored: ", restored.error().text));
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
  std::map<LogIndex, std::string> replies_;
};

}  // namespace paxoscope::omnipaxos::detail
