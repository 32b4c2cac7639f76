#include "node/host/peers/message_exchange.h"

#include <algorithm>
#include <span>
#include <utility>

namespace paxoscope::native {

namespace {

constexpr size_t kMessageNumberBytes = 8;

}  // namespace

MessageExchange::MessageExchange(const Protocol<Payload>& protocol, const Roster& roster,
                                 SnapshotManager& snapshots, PeerNetwork& network, PathCounters& paths)
    : protocol_(protocol),
      traits_(protocol.info().traits),
      roster_(roster),
      snapshots_(snapshots),
      network_(network),
      paths_(paths),
      number_(uint64_t{roster.identity().incarnation} << 40) {}

Result<void> MessageExchange::receive(ServerId from, std::string_view bytes) {
  uint64_t number = 0;
  Reader(bytes.substr(0, kMessageNumberBytes)).value(number);
  Result<Envelope> message =
      protocol_.read_message(bytes.substr(std::min(bytes.size(), kMessageNumberBytes)));
  if (!message) return fail("sent a message that cannot be decoded: " + message.error().text);
  if (message->from != from || message->to != roster_.self())
    return fail("sent a message with the wrong sender or recipient");
  inbox_.push_back({std::move(*message), number});
  return {};
}

void MessageExchange::deliver(Replica<Payload>& replica, ServerId busy_leader, HostObserver& observer) {
  if (auto released = snapshots_.take_released_message()) inbox_.insert(inbox_.begin(), std::move(*released));
  const bool can_be_disrupted = traits_.removed_must_stop && !traits_.pre_votes;
  const size_t ready = put_leader_first(can_be_disrupted ? busy_leader : 0);
  for (const ReceivedMessage& received : std::span(inbox_).first(ready)) {
    const StateName* snapshot = protocol_.state_in(received.message);
    if (snapshot != nullptr && !snapshots_.is_available(snapshot->position, received)) continue;
    if (snapshot != nullptr) snapshots_.delivered(snapshot->position, replica.only_relays(received.message));
    observer.received(received.message, received.number);
    replica.deliver(received.message);
    if (traits_.seals_logs && snapshot == nullptr)
      early_.keep_if_early(received.message, protocol_.label(received.message).epoch);
  }
  inbox_.erase(inbox_.begin(), inbox_.begin() + static_cast<ptrdiff_t>(ready));
}

/// Returns how many messages may be delivered. Without PreVote, a removed server keeps campaigning until a
/// leader that has committed its log tells it to exit. A follower that took the new term at once would refuse
/// the entries that are arriving, and would do so again in every later term (Raft dissertation §4.2.3).
size_t MessageExchange::put_leader_first(ServerId busy_leader) {
  const ServerId leader = busy_leader != 0 ? busy_leader : deferred_for_;
  deferred_for_ = 0;
  if (leader == 0) return inbox_.size();
  // Clang 14 cannot compile std::ranges::stable_partition.
  const auto others = std::stable_partition(
      inbox_.begin(), inbox_.end(),
      [leader](const ReceivedMessage& received) { return received.message.from == leader; });
  if (busy_leader == 0 || others == inbox_.end()) return inbox_.size();
  deferred_for_ = leader;
  return static_cast<size_t>(others - inbox_.begin());
}

void MessageExchange::discard() {
  inbox_.clear();
  deferred_for_ = 0;
  snapshots_.take_released_message();
}

void MessageExchange::send(const std::vector<Envelope>& messages, HostObserver& observer) {
  for (auto& [peer, filter] : repeat_filters_)
    if (!filter.empty()) filter.update(network_.traffic(peer));
  for (const Envelope& message : messages) send_to_peer(message, observer);
  observer.flush();
  network_.flush();
}

void MessageExchange::send_to_peer(const Envelope& message, HostObserver& observer) {
  // Without a log, the same value goes into the replies to different requests.
  const Payload* entry = traits_.has_log ? protocol_.first_entry_in(message) : nullptr;
  RepeatFilter& filter = repeat_filters_[message.to];
  const auto is_repeat = [&](size_t size) {
    return entry != nullptr && filter.is_repeat(message.kind, *entry, size);
  };
  // The repeat of a long original is dropped whatever its size, and is too costly to encode.
  if (is_repeat(SIZE_MAX)) return paths_.count(HostPath::repeat_dropped);
  const std::string bytes = protocol_.bytes(message);
  if (is_repeat(bytes.size())) return paths_.count(HostPath::repeat_dropped);
  if (const StateName* snapshot = protocol_.state_in(message))
    snapshots_.lagging_peers().offered(message.to, snapshot->position);
  ByteWriter number;
  number.number(++number_, kMessageNumberBytes);
  const uint64_t sent_before = entry != nullptr ? network_.traffic(message.to).sent : 0;
  network_.send(message.to, buffer_.assign(number.bytes()).append(bytes));
  observer.sent(message, number_);
  if (entry == nullptr) return;
  const PeerTraffic link = network_.traffic(message.to);
  if (link.sent != sent_before) filter.record(message.kind, *entry, bytes.size(), link);
}

}  // namespace paxoscope::native
