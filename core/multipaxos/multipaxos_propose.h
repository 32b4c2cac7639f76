// Multi-Paxos: a leader's slots, and what others want of it (M3, M7). Part of multipaxos.h.
#pragma once

#include "multipaxos/multipaxos.h"

namespace paxoscope::multipaxos {

template <class T>
Result<uint64_t> MultiPaxos<T>::request(bool reads, const T& value) {
  if (requests_.size() >= kMostRequests) return fail("too many proposals are pending at this server; try again later");
  reads ? PAXO_LINE(lines_, "request.on", "read") : PAXO_LINE(lines_, "request.on", "{}", value);
  PAXO_LINE(lines_, "request.keep", "{}", next_request_);
  requests_.push_back({next_request_, reads, value});
  offer(requests_.back());
  return next_request_++;
}

/// M7: to whoever leads, perhaps itself. It may get lost, or arrive twice.
template <class T>
void MultiPaxos<T>::offer(Request& request) {
  const bool once = !config_.offers_again && !request.reads;
  if (once && request.offered_to != 0) return;
  request.sent_at = now_;
  expect_answers();
  if (PAXO_IF(lines_, "offer.leaderless", leader() == 0, "{}", line_server(leader()))) return;
  request.offered_to = leader();
  const Origin name = name_of(request);
  constexpr uint64_t kFirst = 1;  // the write that makes this start's number durable, so that no later one uses the name
  if (PAXO_IF(lines_, "offer.read", request.reads && !config_.reads_in_log, ""))
    send(leader(), Read{name}, kFirst);
  else
    send(leader(), Forward<T>{name, request.value}, kFirst);
}

/// Of proposals that are offered once alone.
template <class T>
template <class Lost>
void MultiPaxos<T>::give_up(const Lost& lost) {
  if (config_.offers_again) return;
  std::erase_if(requests_, [&](const Request& request) {
    if (request.reads || request.offered_to == 0 || !lost(request)) return false;
    settled_.push_back({.number = request.number, .reason = "the leader changed or could not be reached"});
    return true;
  });
}

template <class T>
void MultiPaxos<T>::offer_all() {
  give_up([&](const Request& request) { return request.offered_to != leader(); });
  for (Request& request : requests_) offer(request);
}

template <class T>
void MultiPaxos<T>::handle_forward(const Forward<T>& forward) {
  const auto same = [&](const auto& other) { return other.origin == forward.origin; };
  PAXO_LINE(lines_, "forward.on", "{}.{}, {}", line_server(forward.origin.server), forward.origin.number,
            forward.value);
  if (PAXO_IF(lines_, "forward.follower", role_ == Role::follower, "")) return;
  const bool known = std::any_of(queue_.begin(), queue_.end(), same) ||
                     (leads() && std::any_of(storage_.open.begin(), storage_.open.end(), same));
  if (PAXO_IF(lines_, "forward.repeat", known, "")) return;
  if (PAXO_IF(lines_, "forward.wait", !leads() || answers_.size() >= kWindow || !queue_.empty(), "")) {
    // A server has at most kMostRequests pending, so if that many of its requests wait here, it has given up the oldest.
    // Dropping the new one instead would leave it pending at that server, where it takes the place of a later one.
    const auto same_server = [&](const Forward<T>& other) { return other.origin.server == forward.origin.server; };
    if (static_cast<size_t>(std::count_if(queue_.begin(), queue_.end(), same_server)) >= kMostRequests)
      queue_.erase(std::find_if(queue_.begin(), queue_.end(), same_server));
    return queue_.push_back(forward);
  }
  PAXO_LINE(lines_, "forward.propose", "");
  propose_in(decided() + answers_.size() + 1, forward.origin, forward.value);
}

template <class T>
void MultiPaxos<T>::propose_in(LogIndex slot, const Origin& origin, const T& value) {
  PAXO_ASSERT(slot == decided() + answers_.size() + 1);
  answers_.push_back({0, now_});
  expect_answers();
  const Accept<T> accept{{ballot_, origin, value}, slot, decided()};
  PAXO_LINE(lines_, "propose.on", "{}, {}", slot, value);
  PAXO_LINE(lines_, "propose.reset", "");
  PAXO_LINE(lines_, "propose.accept", "{}, {}, {}, {}", ballot_, slot, value, decided());
  handle_accept(config_.id, accept);
  send_to(others(), accept);
}

/// To all that have not accepted it yet.
template <class T>
void MultiPaxos<T>::send_accept(LogIndex slot) {
  Answers& answers = answers_[slot - decided() - 1];
  const Slot<T>* entry = storage_.at(slot);
  if (entry == nullptr || entry->ballot != ballot_) return;
  answers.sent_at = now_;
  PAXO_LINE(lines_, "resend.accept", "slot {}\n{}", slot, line_servers(config_.members & ~answers.by));
  send_to(config_.members & ~answers.by, Accept<T>{*entry, slot, decided()});
}

/// S5, M3: chosen in any order, decided in order.
template <class T>
void MultiPaxos<T>::handle_accepted(ServerId from, const Accepted& accepted) {
  PAXO_LINE(lines_, "accepted.on", "{}, {}", accepted.ballot, accepted.slot);
  if (PAXO_IF(lines_, "accepted.stale", !leads() || accepted.ballot != ballot_ || accepted.slot <= decided(),
              "{}, {} ≠ {}\n{} ≤ {}", role_name(), accepted.ballot, ballot_, accepted.slot, decided()))
    return;
  if (accepted.slot > decided() + answers_.size()) return;
  answers_[accepted.slot - decided() - 1].by |= server_bit(from);
  PAXO_LINE(lines_, "accepted.count", "{}", line_servers(accepted_by(accepted.slot)));
  const LogIndex before = decided();
  const auto& open = storage_.open;
  while (!answers_.empty() && !open.empty() && open.front().ballot == ballot_ &&
         PAXO_IF(lines_, "accepted.quorum", count_of(answers_.front().by) >= config_.accepts, "\n{} ≥ {}",
                 count_of(answers_.front().by), config_.accepts)) {
    PAXO_LINE(lines_, "accepted.decide", "{} → {}", decided(), decided() + 1);
    decide(Slot<T>(open.front()));
  }
  if (!PAXO_IF(lines_, "accepted.grown", decided() != before, "")) return;
  note(Rule::S5, "{s} decides the slots up to {0}: {1} acceptors have accepted each of them in ballot {2}",
       {note_index("decided", decided()), note_count("servers", config_.accepts), note_ballot("ballot", ballot_)});
  send_to(others(), Decide{ballot_, decided()});
  while (!queue_.empty() && answers_.size() < kWindow) {
    const Forward<T> next = queue_.front();
    queue_.erase(queue_.begin());
    propose_in(decided() + answers_.size() + 1, next.origin, next.value);
  }
  answer_readers();
}

/// M7. What was decided before it led is among what it took over; a round of heartbeats tells whether it still leads.
template <class T>
void MultiPaxos<T>::handle_read(ServerId from, const Read& read) {
  const auto asked = [&](const Reader& reader) { return reader.name == read.name; };
  PAXO_LINE(lines_, "read.on", "{}.{}", line_server(read.name.server), read.name.number);
  if (PAXO_IF(lines_, "read.follower", !leads() || std::any_of(readers_.begin(), readers_.end(), asked), ""))
    return;
  if (readers_.size() >= kMostRequests) return;
  LogIndex index = decided();
  PAXO_LINE(lines_, "read.index", "{}", index);
  if (PAXO_STEP(lines_, "read.inherited", on(Switch::M7_read), taken_over_ > index, "{}, {}", index,
                taken_over_))
    index = std::max(index, taken_over_);
  PAXO_LINE(lines_, "read.round", "{} → {}", round_, round_ + 1);
  readers_.push_back({from, read.name, index, ++round_});
  beat();
  answer_readers();
}

template <class T>
void MultiPaxos<T>::handle_heartbeat_answer(ServerId from, const HeartbeatAnswer& answer) {
  if (!leads() || answer.ballot != ballot_) return;
  PAXO_LINE(lines_, "confirm.on", "{}, {}\n{}", answer.ballot, answer.round, line_server(from));
  uint64_t& heard_in = heard_in_[place_in(config_.members, from)];
  heard_in = std::max(heard_in, answer.round);
  answer_readers();
}

/// So many as make an entry chosen: one of them would have promised any newer leader.
template <class T>
void MultiPaxos<T>::answer_readers() {
  if (!leads()) return;
  heard_in_[place_in(config_.members, config_.id)] = values().promised == ballot_ ? round_ : 0;
  std::erase_if(readers_, [&](const Reader& reader) {
    const auto follows = std::count_if(heard_in_.begin(), heard_in_.end(), [&](uint64_t round) { return round >= reader.round; });
    if (reader.index > decided() || static_cast<uint32_t>(follows) < config_.accepts) return false;
    PAXO_LINE(lines_, "read.reply", "{} ≥ {}\n{} ≤ {}", follows, config_.accepts, reader.index, decided());
    send(reader.from, ReadAnswer{reader.name, reader.index});
    return true;
  });
}

}  // namespace paxoscope::multipaxos
