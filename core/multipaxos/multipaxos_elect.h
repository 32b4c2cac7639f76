// Multi-Paxos: who leads (M1, M2, M5). Part of multipaxos.h.
#pragma once

#include "multipaxos/multipaxos.h"

namespace paxoscope::multipaxos {

/// A sign of life. Nobody asks whether its sender has a quorum.
template <class T>
void MultiPaxos<T>::hear(const Ballot& ballot) {
  if (ballot.server == config_.id) return;
  PAXO_LINE(lines_, "hear.on", "{}", ballot);
  if (PAXO_IF(lines_, "hear.lower", ballot < heard_, "{} < {}", ballot, heard_)) return;
  const bool follows = PAXO_IF(lines_, "hear.follow", role_ == Role::follower || ballot > ballot_,
                               "{}, {} > {}", role_name(), ballot, ballot_);
  PAXO_LINE(lines_, "hear.leader", "{} → {}", heard_, ballot);
  if (follows)
    follow(ballot);
  else
    heard_ = ballot;
}

/// Its owner may lead, until there is silence.
template <class T>
void MultiPaxos<T>::follow(const Ballot& ballot) {
  const ServerId before = leader();
  if (role_ != Role::follower) {
    role_ = Role::follower;
    beat_at_ = kNever;
    answers_.clear();
    queue_.clear();
    readers_.clear();
  }
  if (ballot != heard_) {
    backoff_.interrupt_stability();
    overtaken_at_ = kNever;
    decided_before_ballot_ = decided();
    // Even the same server may have dropped forwarded proposals between two of its ballots.
    give_up([](const Request&) { return true; });
  }
  heard_ = ballot;
  wait_for_silence();
  if (leader() != before) offer_all();
}

/// The server behind the last leader waits least, so that mostly one campaigns. The last in line hears of that before its own time
/// is up: all steps and a heartbeat's time are less than half a timeout.
template <class T>
void MultiPaxos<T>::wait_for_silence() {
  const uint32_t places = std::max<uint32_t>(count_of(config_.members), 5) - 2;
  const uint32_t step = std::max<uint32_t>(config_.election_ticks * 24 / 100 / places, 1);
  backoff_.record_heartbeat(now_);
  election_at_ = now_ + timeout_ticks() + uint64_t{rank()} * step * backoff_.heartbeat_factor();
}

/// M5, when the election timeout expires. If suspected leaders keep turning out to be alive, or promises arrive after
/// their ballot was preempted, the timeout is too short.
template <class T>
void MultiPaxos<T>::suspect_leader() {
  suspected_ = heard_;
  suspected_at_ = now_;
  decided_before_ballot_ = decided();
  campaign();
  if (!backoff_.record_failure(on(Switch::M5_backoff))) return;
  if (!PAXO_STEP(lines_, "campaign.backoff", on(Switch::M5_backoff), true, "\n× {}", backoff_.factor())) return;
  note(Rule::M5, "{s} lengthens its election timeout: messages keep arriving after their ballot was abandoned",
       {note_count("timeout factor", backoff_.factor())});
}

/// M5, at each heartbeat. A quiet candidate that lacks a quorum never announces its ballot, and an idle leader sends nothing
/// that an acceptor could refuse. The old ballot's heartbeats would then keep this server from campaigning for ever.
template <class T>
void MultiPaxos<T>::abandon_if_overtaken() {
  constexpr uint64_t kTimeoutsToWait = 3;  // A candidate that has a quorum wins sooner.
  const Ballot followed = leads() ? ballot_ : heard_, promised = values().promised;
  if (config_.candidates_beat || role_ == Role::candidate || followed >= promised) return;
  overtaken_at_ = std::min(overtaken_at_, now_);
  if (now_ < overtaken_at_ + kTimeoutsToWait * backoff_.timeout_ticks()) return;
  if (!PAXO_STEP(lines_, "beat.overtaken", on(Switch::M5_overtaken), true, "{}\n{}", followed, promised)) return;
  note(Rule::M5, "{s} abandons ballot {0}: it has promised the higher ballot {1}",
       {note_ballot("ballot", followed), note_ballot("promised", promised)});
  follow(std::max(heard_, promised));
}

/// Places behind the last leader, round the members; the first one has 0 where nobody has led.
template <class T>
uint32_t MultiPaxos<T>::rank() const {
  const uint32_t count = count_of(config_.members);
  const uint32_t first = heard_.server == 0 ? 0 : place_in(config_.members, heard_.server) + 1;
  return (place_in(config_.members, config_.id) + count - first) % count;
}

/// S1: above all that it has heard of, and never used before.
template <class T>
void MultiPaxos<T>::campaign() {
  ballot_ = {std::max({values().number, values().promised.n, heard_.n}) + 1, 0, config_.id};
  edit().number = ballot_.n;
  PAXO_LINE(lines_, "campaign.on", "", heard_);
  PAXO_LINE(lines_, "campaign.ballot", "{}", ballot_);
  PAXO_LINE(lines_, "campaign.persist", "");
  PAXO_LINE(lines_, "campaign.role", "");
  ballot_write_ = this_write();
  role_ = Role::candidate;
  overtaken_at_ = kNever;
  if (config_.candidates_beat) heard_ = ballot_;
  promised_by_ = 0;
  found_from_ = decided() + 1;
  found_.clear();
  answers_.clear();
  readers_.clear();
  note(Rule::M5, "{s} starts phase 1 with ballot {0}: its election timeout expired, so it sends Prepare", {note_ballot("ballot", ballot_)});
  prepare();
  beat();
}

/// To all that have not promised yet.
template <class T>
void MultiPaxos<T>::prepare() {
  election_at_ = now_ + config_.election_ticks;
  PAXO_LINE(lines_, "campaign.prepare", "{}, {}\n{}", ballot_, found_from_,
            line_servers(config_.members & ~promised_by_));
  send_to(config_.members & ~promised_by_, Prepare{ballot_, found_from_}, ballot_write_);
}

template <class T>
void MultiPaxos<T>::beat() {
  const bool heard = leads() || (role_ == Role::candidate && config_.candidates_beat);
  beat_at_ = heard ? now_ + heartbeat_ticks() : kNever;
  if (!heard) return;
  const uint64_t round = readers_.empty() ? 0 : round_;
  PAXO_LINE(lines_, "beat.send", "{}, {}, {}", ballot_, decided(), round);
  send_to(others(), Heartbeat{ballot_, decided(), round}, ballot_write_);
}

template <class T>
void MultiPaxos<T>::handle_promise(ServerId from, const Promise<T>& promise) {
  PAXO_LINE(lines_, "promise.on", "{}, length {}", promise.ballot, promise.report.slots.size());
  if (promise.ballot > led_ && (role_ != Role::candidate || promise.ballot != ballot_)) backoff_.record_late_reply();
  if (PAXO_IF(lines_, "promise.stale", role_ != Role::candidate || promise.ballot != ballot_, "{}, {} ≠ {}",
              role_name(), promise.ballot, ballot_))
    return;
  PAXO_LINE(lines_, "promise.adopt", "");
  const Report<T>& told = promise.report;
  adopt(told);
  for (uint32_t i = 0; i < told.slots.size(); ++i) {
    if (told.from + i < found_from_ || told.from + i > decided() + kWindow) continue;
    const size_t at = told.from + i - found_from_;
    if (found_.size() <= at) found_.resize(at + 1);
    PAXO_LINE(lines_, "promise.each", "{}, {}, {}", told.slots[i].ballot, told.slots[i].value, told.from + i);
    if (PAXO_IF(lines_, "promise.highest", told.slots[i].ballot > found_[at].ballot, "{} > {}",
                told.slots[i].ballot, found_[at].ballot))
      found_[at] = told.slots[i];
  }
  promised_by_ |= server_bit(from);
  PAXO_LINE(lines_, "promise.count", "{}", line_servers(promised_by_));
  if (!PAXO_IF(lines_, "promise.quorum", count_of(promised_by_) < config_.promises, "{} < {}",
               count_of(promised_by_), config_.promises))
    lead();
}

/// S3, M2: whatever may be chosen is proposed again. Where nobody knows of anything, nothing is chosen.
template <class T>
void MultiPaxos<T>::lead() {
  role_ = Role::leader;
  led_ = ballot_;
  election_at_ = kNever;
  taken_over_ = std::max(decided(), found_from_ + found_.size() - 1);
  PAXO_LINE(lines_, "lead.role", "");
  PAXO_LINE(lines_, "lead.inherited", "{}", taken_over_);
  note(Rule::M2, "{s} becomes leader with ballot {0}: it has {1} promises, and re-proposes the entries that they report for undecided slots",
       {note_ballot("ballot", ballot_), note_count("promises", count_of(promised_by_)), note_index("first undecided slot", decided() + 1),
        note_index("last reported slot", taken_over_)});
  for (LogIndex slot = decided() + 1; slot <= taken_over_; ++slot) {
    const Slot<T> found = found_[slot - found_from_];
    PAXO_LINE(lines_, "lead.each", "{}", slot);
    if (PAXO_IF(lines_, "lead.found", bool(found), "") ||
        PAXO_STEP(lines_, "lead.gap", on(Switch::M2_gaps), true, "{}", slot))
      propose_in(slot, found.origin, found.value);
    else
      answers_.emplace_back();
  }
  found_.clear();
  beat();
  for (const Forward<T>& forward : std::exchange(queue_, {})) handle_forward(forward);
  offer_all();
}

template <class T>
void MultiPaxos<T>::handle_refused(const Refused& refused) {
  PAXO_LINE(lines_, "refused.on", "{}, {}", refused.ballot, refused.promised);
  if (PAXO_IF(lines_, "refused.stale", role_ == Role::follower || refused.ballot != ballot_, "{}, {} ≠ {}",
              role_name(), refused.ballot, ballot_) ||
      refused.promised <= ballot_)
    return;
  PAXO_LINE(lines_, "refused.follow", "\n{} → {}", heard_, std::max(heard_, refused.promised));
  note(Rule::M5, "{s} abandons ballot {0}: an acceptor has promised the higher ballot {1}",
       {note_ballot("ballot", ballot_), note_ballot("promised", refused.promised)});
  follow(std::max(heard_, refused.promised));
}

}  // namespace paxoscope::multipaxos
