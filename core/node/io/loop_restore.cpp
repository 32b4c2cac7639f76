// A new cluster begins with a state that another one has saved: it goes through the log, part by part, so that all servers have it.
#include "node/io/loop.h"

#include "base/text.h"
#include "node/host/restored_positions.h"

namespace paxoscope::native {

namespace {

/// An entry of the log. Those that come twice, or out of turn, change nothing.
struct BroughtPart {
  uint64_t number = 0;
  std::string_view bytes;  ///< empty: that was all
};
template <class A>
void fields(A& a, BroughtPart& m) {
  a(m.number, m.bytes);
}

class ListedParts final : public Parts {
 public:
  explicit ListedParts(std::vector<std::string> parts) : parts_(std::move(parts)) {}
  std::string next() override { return at_ < parts_.size() ? std::move(parts_[at_++]) : std::string(); }

 private:
  std::vector<std::string> parts_;
  size_t at_ = 0;
};

}  // namespace

void Loop::bring_state(std::shared_ptr<Parts> parts, Done done) {
  if (protocol_->info().traits.has_log) return bring_part(std::move(parts), 0, std::move(done));
  post([this, done = std::move(done)] { done({Kind::refused, identity_.protocol + " has no log, so it cannot restore a snapshot"}); });
}

void Loop::bring_part(std::shared_ptr<Parts> parts, uint64_t number, Done done) {
  std::string bytes = parts->next();
  if (parts->broke_off()) return done({Ending::Kind::never, "the snapshot is incomplete"});
  if (bytes.size() > kMaxEntryBytes) return done({Ending::Kind::refused, "a part of the snapshot exceeds the limit of 8 MiB"});
  // The old cluster's write numbers, learners and sessions mean nothing here, and without them every release can read the header.
  HostPart host;
  AppliedWrites writes;
  if (number == 0 && read_snapshot_header(bytes, host, writes)) {
    if (host.has_sessions && !SessionTable().restore(*parts)) return done({Ending::Kind::never, "the snapshot is incomplete"});
    // The gap travels in the header, so servers of every release continue at the same position.
    host.positions_from += restore_gap(host.positions_from + host.position, draw_seed());
    bytes = write_snapshot_header({host.position, host.positions_from, host.wanted, host.servers}, {});
  }
  ByteWriter entry;
  entry.value(BroughtPart{number, bytes});
  propose_part(kBrought + entry.bytes(), [this, parts, number, last = bytes.empty(), done = std::move(done)](Ending ending) {
    if (ending.kind == Ending::Kind::done && !ending.text.empty()) ending.kind = Ending::Kind::refused;
    if (ending.kind != Ending::Kind::done || last) return done(std::move(ending));
    bring_part(parts, number + 1, done);
  });
}

/// Whatever became of it: the same once more does no harm.
void Loop::propose_part(const std::string& entry, Done done) {
  call(entry, [this, entry, done = std::move(done)](Ending ending) {
    const bool again = ending.kind != Ending::Kind::done && !finished_;
    again ? propose_part(entry, done) : done(std::move(ending));
  });
}

/// The answer is empty, or says why not.
std::string Loop::take_brought_part(std::string_view entry) {
  BroughtPart part;
  Reader in(entry);
  in.value(part);
  if (!in.done()) return "it was sent by an incompatible version";
  if (part.bytes.empty() && part.number != 0 && part.number == brought_count_) return "";  // it has taken effect before
  if (machine_used_) return "the cluster already holds data; restore into a new cluster with empty data directories";
  if (part.number == 0) brought_.clear();
  if (part.number < brought_.size() && part.bytes == brought_[part.number]) return "";  // a duplicate
  if (part.number != brought_.size()) return "the transfer was interrupted; make sure that only one server restores, and try again";
  if (!part.bytes.empty()) {
    brought_.emplace_back(part.bytes);
    return "";
  }
  HostPart first;
  Reader head(brought_.empty() ? std::string_view() : brought_.front());
  head.value(first);
  if (!head.done()) return "it is not a snapshot";
  brought_.erase(brought_.begin());
  ListedParts parts(std::exchange(brought_, {}));
  if (const Result<void> restored = machine_.restore(parts); !restored)
    return concat("the state machine rejected it: ", restored.error().text);
  brought_count_ = part.number;
  machine_used_ = true;
  // A session that was opened before the restore has a low ID, which a client of the old cluster may hold, too. Restores by
  // older releases have no gap and kept such sessions, so replaying one must keep them.
  if (first.positions_from >= kMinRestoreGap) sessions_ = {};
  identity_.positions_from = first.positions_from + first.position;
  identity_changed_ = true;
  return "";
}

}  // namespace paxoscope::native
