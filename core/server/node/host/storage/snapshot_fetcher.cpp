#include "node/host/storage/snapshot_fetcher.h"

#include <bit>
#include <utility>

#include "base/assert.h"

namespace paxoscope::native {

void SnapshotFetcher::begin(ReceivedMessage message, LogIndex index) {
  PAXO_ASSERT(state_ == State::idle && index != kProbeIndex);
  paths_.count(HostPath::fetch_started);
  held_ = std::move(message);
  next_.position = index;
  start_over();
}

/// Each request for part 0 lets the source choose its newest snapshot, and the other parts do not say which
/// one they belong to. So no answer to an earlier transfer may be left. Records arrive in order or not at
/// all, so the answer to a probe proves that.
void SnapshotFetcher::start_over() {
  next_.number = 0;
  header_.clear();
  timeouts_ = 0;
  unanswered_headers_ = 0;
  probe_number_ = draw_probe_number(runtime_);
  request_part();
}

void SnapshotFetcher::request_part() {
  state_ = State::awaiting_part;
  timeout_ms_ = runtime_.now_ms() + part_timeout_ms_;
  if (probe_number_ != 0) return send_part_request(network_, source(), {kProbeIndex, probe_number_});
  if (next_.number == 0) ++unanswered_headers_;
  send_part_request(network_, source(), next_);
}

void SnapshotFetcher::receive(ServerId from, const PartAnswer& answer) {
  if (from != source()) return;
  if (probe_number_ != 0) {
    if (answer.to.position != kProbeIndex || answer.to.number != probe_number_) return;
    probe_number_ = 0;
    timeouts_ = 0;
    return request_part();
  }
  if (answer.to.position != next_.position) return;
  if (answer.to.number == 0 && unanswered_headers_ != 0) --unanswered_headers_;
  if (has_header() && answer.to.number == 0 && answer.part != header_)
    return abandon(HostPath::fetch_restarted);
  if (state_ != State::awaiting_part || answer.to.number != next_.number) return;
  // An answer that was lost may have been the header of a newer snapshot, to which this part belongs.
  if (next_.number != 0 && unanswered_headers_ != 0) {
    paths_.count(HostPath::fetch_restarted);
    disk_.abandon_snapshot();
    return start_over();
  }
  // Every snapshot has a header.
  if (!answer.known || (next_.number == 0 && answer.part.empty())) return abandon(HostPath::fetch_restarted);
  if (next_.number == 0) header_ = answer.part;
  ++next_.number;
  timeouts_ = 0;
  state_ = State::writing_part;
  disk_.write_snapshot_part(
      next_.position, std::string(answer.part),
      [this, last = answer.part.empty()](const StorageError* full) { part_written(last, full != nullptr); });
}

bool SnapshotFetcher::has_header() const {
  return (state_ == State::awaiting_part || state_ == State::writing_part) && next_.number >= 1;
}

/// A frozen source stays connected, and the others may need this server for a quorum. The wait doubles each
/// time, so that a transfer from a slow source finishes in the end.
void SnapshotFetcher::give_way_if_silent() {
  if (state_ != State::awaiting_part || timeouts_ < timeouts_until_silent_) return;
  timeouts_until_silent_ *= 2;
  abandon(HostPath::fetch_source_lost);
}

void SnapshotFetcher::part_written(bool last, bool disk_full) {
  PAXO_ASSERT(state_ == State::writing_part || state_ == State::abandoning);
  if (disk_full || state_ == State::abandoning) {
    if (disk_full) paths_.count(HostPath::fetch_disk_full);
    if (!disk_full) disk_.abandon_snapshot();
    state_ = State::idle;
    held_.reset();
  } else if (last) {
    state_ = State::complete;
  } else {
    request_part();
  }
}

/// On a busy machine some part is always late, so a transfer that started over each time would never finish.
void SnapshotFetcher::check_timeout(int64_t now_ms) {
  if (now_ms < deadline_ms()) return;
  if (!network_.connected(source())) return abandon(HostPath::fetch_source_lost);
  ++timeouts_;
  timeout_ms_ = now_ms + part_timeout_ms_;
  // Each repeat brings another copy of the part, so a fixed interval would fill a slow link with copies.
  constexpr uint64_t kMaxTimeoutsBetweenRepeats = 8;
  if (!std::has_single_bit(timeouts_) && timeouts_ % kMaxTimeoutsBetweenRepeats != 0) return;
  paths_.count(HostPath::fetch_part_repeated);
  request_part();
}

/// The protocol repeats its message, which begins a new transfer.
void SnapshotFetcher::abandon(HostPath reason) {
  PAXO_ASSERT(state_ == State::awaiting_part || state_ == State::writing_part);
  paths_.count(reason);
  if (state_ == State::writing_part) {
    state_ = State::abandoning;
    return;
  }
  disk_.abandon_snapshot();
  state_ = State::idle;
  held_.reset();
}

ReceivedMessage SnapshotFetcher::take_message() {
  PAXO_ASSERT(state_ == State::complete);
  state_ = State::idle;
  timeouts_until_silent_ = 1;
  return *std::exchange(held_, std::nullopt);
}

}  // namespace paxoscope::native
