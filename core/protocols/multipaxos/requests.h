// The proposals and reads that clients have sent to this server, until each has a result.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "base/result.h"
#include "base/shared.h"
#include "multipaxos/server_state.h"
#include "replica/replica.h"

namespace paxoscope::multipaxos {

/// Names an entry by its slot, because a proposal that was forwarded twice may be in two.
inline AttemptName attempt_in(LogIndex slot) {
  return {1, 0, slot};
}

template <class T>
struct PendingRequest {
  uint64_t number = 0;
  bool reads = false;
  T value = {};
  uint64_t sent_at = 0;
  ServerId offered_to = 0;
  std::optional<LogIndex> readable = {};  ///< A read is answered once this slot is decided.

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(number, reads, value, sent_at, offered_to, readable));
  }
};

namespace detail {

/// Offers each request to the leader, which may be this server. That message may be lost or arrive twice.
template <class T>
class Requests {
 public:
  using Request = PendingRequest<T>;

  [[nodiscard]] const std::vector<Request>& pending() const { return *pending_; }
  void move_results_to(std::vector<News<T>>& out) {
    for (News<T>& result : std::exchange(results_, {})) out.push_back(std::move(result));
  }

  Result<uint64_t> add(ServerState<T>& server, bool reads, const T& value) {
    if (pending_->size() >= kMaxRequests)
      return fail("too many proposals are pending at this server; try again later");
    server.observer.report(RequestReceived<T>{reads ? nullptr : &value, next_number_});
    offer(server, pending_.own().emplace_back(Request{next_number_, reads, value}));
    return next_number_++;
  }

  void offer_to_new_leader(ServerState<T>& server) {
    give_up(server, [&](const Request& request) { return request.offered_to != server.leader(); });
    for (Request& request : pending_.own()) offer(server, request);
  }

  void resend_overdue(ServerState<T>& server) {
    const uint64_t patience = kResendsToGiveUp * server.config.resend_ticks;
    give_up(server, [&](const Request& request) {
      return request.offered_to != server.config.id && server.is_overdue(request.sent_at + patience);
    });
    for (Request& request : pending_.own()) {
      if (!server.is_overdue(request.sent_at)) continue;
      server.observer.report(RequestResent{request.number});
      offer(server, request);
    }
    if (!server.config.offers_again) ask_about_overdue(server);
  }

  /// Ends the proposals that `may_be_lost` selects with an unknown outcome, unless they can be offered again.
  template <class Predicate>
  void give_up(const ServerState<T>& server, const Predicate& may_be_lost) {
    if (server.config.offers_again) return;
    std::erase_if(pending_.own(), [&](const Request& request) {
      if (request.reads || request.offered_to == 0 || !may_be_lost(request)) return false;
      results_.push_back({.number = request.number, .reason = "the leader changed or could not be reached"});
      return true;
    });
  }

  /// Ends the request, if any, whose entry is in the slot that was just decided.
  void finish(const ServerState<T>& server, const Origin& origin) {
    std::vector<Request>& pending = pending_.own();
    const auto own = std::find_if(pending.begin(), pending.end(), [&](const Request& request) {
      return origin_of(server, request) == origin;
    });
    if (own == pending.end()) return;
    const LogIndex slot = server.decided();
    if (own->reads)
      results_.push_back({.number = own->number, .fate = Fate::readable, .index = slot});
    else
      results_.push_back(
          {.number = own->number, .fate = Fate::decided, .index = slot, .attempt = attempt_in(slot)});
    pending.erase(own);
  }

  void handle_read_answer(ServerState<T>& server, const ReadAnswer& answer) {
    server.observer.report(ReadIndexReceived{answer.index, server.decided()});
    bool answers_read = false;
    for (Request& request : pending_.own()) {
      if (!request.reads || answer.name != origin_of(server, request)) continue;
      request.readable = answer.index;
      answers_read = true;
    }
    if (!answers_read) give_up_if_lost(server, answer);
    finish_reads(server.decided());
  }

  void finish_reads(LogIndex decided) {
    std::erase_if(pending_.own(), [&](const Request& request) {
      if (!request.readable || *request.readable > decided) return false;
      results_.push_back({.number = request.number, .fate = Fate::readable, .index = decided});
      return true;
    });
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(next_number_), skip(pending_, results_));
    hasher.add(*pending_);
  }

 private:
  static constexpr uint32_t kResendsToGiveUp = 20;
  /// This write makes the incarnation durable, so that no later start of this server can repeat an Origin.
  static constexpr uint64_t kIncarnationWrite = 1;

  static Origin origin_of(const ServerState<T>& server, const Request& request) {
    return {server.config.id, server.stable().incarnation, request.number};
  }

  /// A proposal that may not be offered again is either lost, or only slow. A Read follows it on the same
  /// connection, so the leader answers that only after it has sent the proposal's Accept, if it ever does.
  void ask_about_overdue(ServerState<T>& server) const {
    const auto newest = std::find_if(pending_->rbegin(), pending_->rend(), [&](const Request& request) {
      return !request.reads && request.offered_to != 0 && request.offered_to != server.config.id &&
             server.is_overdue(request.sent_at) && !has_slot(server, request);
    });
    if (newest != pending_->rend())
      server.send(newest->offered_to, Read{origin_of(server, *newest)}, kIncarnationWrite);
  }

  void give_up_if_lost(const ServerState<T>& server, const ReadAnswer& answer) {
    // With a full window, the leader queues proposals. And a slot that this server has missed may hold one.
    if (server.storage.open.size() >= kMaxOpenSlots || server.decided() < answer.index) return;
    const auto asked = std::find_if(pending_->begin(), pending_->end(), [&](const Request& request) {
      return origin_of(server, request) == answer.name;
    });
    if (asked == pending_->end()) return;
    give_up(server, [&, last = asked->number](const Request& request) {
      return request.number <= last && !has_slot(server, request);
    });
  }

  static bool has_slot(const ServerState<T>& server, const Request& request) {
    const std::vector<Slot<T>>& open = server.storage.open;
    return std::any_of(open.begin(), open.end(),
                       [&](const Slot<T>& slot) { return slot.origin == origin_of(server, request); });
  }

  static void offer(ServerState<T>& server, Request& request) {
    if (!server.config.offers_again && !request.reads && request.offered_to != 0) return;
    request.sent_at = server.now;
    server.start_resend_timer();
    const ServerId leader = server.leader();
    const bool bypasses_log = request.reads && !server.config.reads_in_log;
    server.observer.report(RequestOffered{leader, bypasses_log});
    if (leader == 0) return;

    request.offered_to = leader;
    if (bypasses_log)
      server.send(leader, Read{origin_of(server, request)}, kIncarnationWrite);
    else
      server.send(leader, Forward<T>{origin_of(server, request), request.value}, kIncarnationWrite);
  }

  uint64_t next_number_ = 1;
  /// In the order of their numbers. A trace copies the server at each event, and most events leave this
  /// alone.
  Shared<std::vector<Request>> pending_;
  std::vector<News<T>> results_;
};

}  // namespace detail
}  // namespace paxoscope::multipaxos
