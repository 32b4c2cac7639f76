// Paxos as a proposer: ballots, and which value they carry.
#include <algorithm>

#include "paxos/paxos.h"

namespace paxoscope::paxos {

/// S1: above all that it has heard of, and never used before.
void Paxos::begin_ballot() {
  ballot_ = {++seen_, 0, on(Switch::S1_server) ? config_.id : 0};
  if (on(Switch::S1_restart)) edit().number = seen_;
  phase_ = Phase::preparing;
  answered_ = 0;
  highest_ = {};
  bound_ = false;
  note(Rule::S1, "{s} sends Prepare for ballot {0}, which is higher than any ballot it has seen", {note_ballot("ballot", ballot_)});
  send_phase();
}

/// To all acceptors that have not answered in this phase.
void Paxos::send_phase() {
  due_at_ = now_ + config_.resend_ticks;
  for (ServerId to : servers_in(config_.acceptors() & ~answered_)) {
    if (phase_ == Phase::preparing)
      send_durable(to, Prepare{ballot_}, Switch::S1_restart);
    else
      send(to, Accept{ballot_, value_});
  }
}

void Paxos::handle_promise(ServerId from, const Promise& promise) {
  if (phase_ != Phase::preparing || promise.ballot != ballot_) return;
  answered_ |= server_bit(from);
  hear_of(promise);
  if (count_of(answered_) >= (on(Switch::S3_quorum) ? config_.promises : 1)) bind_value();
}

void Paxos::hear_of(const Promise& promise) {
  const bool newer = promise.accepted > highest_ && (!bound_ || on(Switch::S3_highest));
  if (!promise.accepted || !newer) return;
  highest_ = promise.accepted;
  value_ = promise.value;
  bound_ = true;
}

/// S3: from here on the ballot has one value, for good.
void Paxos::bind_value() {
  const auto own = std::find_if(requests_.begin(), requests_.end(), [](const Request& request) { return !request.reads; });
  if (!on(Switch::S3_own) && own != requests_.end()) bound_ = false;
  if (!bound_ && own == requests_.end()) {  // nothing was chosen below this ballot, and nothing will be
    phase_ = Phase::idle;
    for (const Request& read : std::exchange(requests_, {})) settled_.push_back({.number = read.number, .fate = Fate::readable});
    return;
  }
  if (bound_) {
    note(Rule::S3, "{s} must propose the value accepted in ballot {0}: that value may already be chosen",
         {note_ballot("accepted ballot", highest_), note_count("promises", count_of(answered_))});
    if (!on(Switch::S7_read) && requests_.front().reads) return decide(value_);
  } else {
    value_ = own->value;
    note(Rule::S3, "{s} may propose its own value in ballot {0}: none of the {1} promises reports an accepted value",
         {note_ballot("ballot", ballot_), note_count("promises", count_of(answered_))});
  }
  phase_ = Phase::accepting;
  answered_ = 0;
  send_phase();
}

/// S6: two that try again at once would overtake each other for ever.
void Paxos::handle_refused(const Refused& refused) {
  const bool running = phase_ == Phase::preparing || phase_ == Phase::accepting;
  if (!running || refused.ballot != ballot_) return;
  seen_ = std::max(seen_, refused.promised.n);
  note(Rule::S6, "{s} abandons ballot {0}: an acceptor has promised the higher ballot {1}",
       {note_ballot("ballot", ballot_), note_ballot("promised", refused.promised)});
  if (!on(Switch::S6_backoff)) return begin_ballot();
  const uint64_t longest = static_cast<uint64_t>(config_.retry_ticks) << std::min(refusals_++, 6u);
  phase_ = Phase::refused;
  due_at_ = now_ + 1 + rng_.below(longest);
}

}  // namespace paxoscope::paxos
