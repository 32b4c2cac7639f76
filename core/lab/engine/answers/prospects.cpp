#include "engine/answers/prospects.h"

#include <algorithm>

#include "base/sort_items.h"

namespace paxoscope {
namespace {

class ProspectFinder {
 public:
  ProspectFinder(const World& world, const Holdings& holdings) : holdings_(holdings), start_(world) {
    for (const World::Flight* flight : world.flights())
      if (world.protocol().label(flight->message).family != MessageFamily::heartbeat)
        flights_.push_back(flight->info);
    found_.complete = flights_.size() <= kMaxFlights;
    flights_.resize(std::min(flights_.size(), kMaxFlights));
    for (const ServerLog& log : holdings.logs) {
      highest_ = std::max(highest_, order_of(log.promised));
      longest_ = std::max(longest_, log.rank.length);
    }
    start_.remove_faults();
  }

  Prospects find() {
    for (const ServerId id : servers_in(holdings_.voters)) {
      try_arrivals(id);
      const SimDisk& disk = start_.world().host(id)->disk;
      if (!disk.queue().empty() || disk.owes()) try_change({.server = id, .crashes = true});
    }
    for (const World::Host& host : start_.world().hosts()) {
      const Epoch ballot = host.facts.leads ? host.facts.leads : host.server->aims().stands;
      if (ballot && order_of(ballot) < highest_) try_deposed(host);
    }
    return std::move(found_);
  }

 private:
  static constexpr size_t kMaxFlights = 200;
  /// Every subset of this many replies to a candidate is tried.
  static constexpr size_t kMaxReplies = 5;

  /// A term's owner is only a vote, which must not affect the order.
  [[nodiscard]] Epoch order_of(Epoch epoch) const {
    if (holdings_.rule == RecoveryRule::by_votes) epoch.owner = 0;
    return epoch;
  }

  [[nodiscard]] std::vector<uint64_t> messages_to(ServerId id) const {
    std::vector<uint64_t> messages;
    for (const FlightInfo& flight : flights_)
      if (flight.to == id) messages.push_back(flight.id);
    return messages;
  }

  /// Tries each message alone, and after all the earlier ones.
  void try_arrivals(ServerId id) {
    const std::vector<uint64_t> messages = messages_to(id);
    if (messages.empty()) return;
    TrialRun in_order = start_;
    PendingChange earlier{.server = id};
    for (const uint64_t message : messages) {
      if (!earlier.messages.empty()) try_change({.server = id, .messages = {message}});
      earlier.messages.push_back(message);
      in_order.act({.kind = ActionKind::deliver, .message_id = message});
      record(earlier, in_order);
    }
  }

  void try_deposed(const World::Host& sender) {
    if (sender.facts.leads) return try_replication({.sender = sender.id});
    // A candidate's replies may be older than the logs of their senders. Where they are not, a new election
    // could do all that this one can.
    const Epoch ballot = order_of(sender.server->aims().stands);
    const auto has_moved_on = [&](const ServerLog& log) {
      const auto is_later = [&](const HeldEntry& entry) { return entry.accepted_in > ballot; };
      return holdings_.rule == RecoveryRule::by_votes
                 ? log.promised.number > ballot.number
                 : log.rank.epoch > ballot || std::any_of(log.entries.begin(), log.entries.end(), is_later);
    };
    if (std::none_of(holdings_.logs.begin(), holdings_.logs.end(), has_moved_on)) return;
    PendingChange change{.sender = sender.id};
    for (const ServerLog& log : holdings_.logs)
      if (order_of(log.promised) <= ballot) change.supporters.push_back(log.id);
    sort_items(change.supporters, [&](ServerId a, ServerId b) {
      return holdings_.rank(holdings_.of(a), longest_) < holdings_.rank(holdings_.of(b), longest_);
    });
    const std::vector<uint64_t> replies = messages_to(sender.id);
    found_.complete = found_.complete && replies.size() <= kMaxReplies;
    const size_t count = std::min(replies.size(), kMaxReplies);
    for (uint32_t subset = 0; subset < 1U << count; ++subset) {
      change.messages.clear();
      for (size_t i = 0; i < count; ++i)
        if ((subset >> i & 1U) != 0) change.messages.push_back(replies[i]);
      try_replication(change);
    }
  }

  void try_replication(PendingChange change) {
    const World::Host& sender = *start_.world().host(change.sender);
    const Epoch ballot = order_of(sender.facts.leads ? sender.facts.leads : sender.server->aims().stands);
    // One new entry raises a log's rank. With slots, each slot needs its own.
    constexpr LogIndex kMaxProposals = 64;
    const LogIndex missing = longest_ - std::min(longest_, sender.facts.length);
    const auto proposals =
        static_cast<uint32_t>(holdings_.rule == RecoveryRule::by_votes   ? 1
                              : holdings_.rule == RecoveryRule::per_slot ? std::min(missing, kMaxProposals)
                                                                         : 0);
    for (const ServerLog& log : holdings_.logs) {
      if (order_of(log.promised) > ballot) continue;
      change.server = log.id;
      change.proposals = 0;
      change.stops_early = true;
      try_change(change);
      change.proposals = proposals;
      change.stops_early = false;
      try_change(change);
    }
  }

  void try_change(const PendingChange& change) {
    TrialRun trial = start_;
    play_change(trial, holdings_, change);
    record(change, trial);
  }

  void record(const PendingChange& change, const TrialRun& trial) {
    ServerLog log = holdings_.read(trial.world(), change.server);
    const auto is_known = [&](const Prospect& other) {
      return other.log.id == log.id && other.log.has_same_entries(log);
    };
    if (!log.has_same_entries(holdings_.of(log.id)) &&
        std::none_of(found_.all.begin(), found_.all.end(), is_known))
      found_.all.push_back({change, std::move(log)});
  }

  const Holdings& holdings_;
  TrialRun start_;
  std::vector<FlightInfo> flights_;
  Epoch highest_;
  LogIndex longest_ = 0;
  Prospects found_;
};

}  // namespace

Prospects find_prospects(const World& world, const Holdings& holdings) {
  return ProspectFinder(world, holdings).find();
}

void play_change(TrialRun& trial, const Holdings& holdings, const PendingChange& change) {
  for (const uint64_t message : change.messages)
    trial.act({.kind = ActionKind::deliver, .message_id = message});
  if (change.crashes) trial.reboot(change.server);
  if (change.sender == 0) return;
  for (const ServerId supporter : change.supporters)
    trial.insist(change.sender, server_bit(supporter), [&] { return trial.leads(change.sender); });
  for (uint32_t i = 0; i < change.proposals && trial.leads(change.sender); ++i) trial.propose(change.sender);
  trial.insist(change.sender, server_bit(change.server), [&] {
    return change.stops_early &&
           !holdings.read(trial.world(), change.server).has_same_entries(holdings.of(change.server));
  });
}

}  // namespace paxoscope
