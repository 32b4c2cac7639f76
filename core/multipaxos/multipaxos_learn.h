// Multi-Paxos: what is decided (M3, M4, M6). Part of multipaxos.h.
#pragma once

#include "multipaxos/multipaxos.h"

namespace paxoscope::multipaxos {

/// M4: `from` says so, in its ballot. An entry of an older one may not be what was chosen. A leader believes nobody: it says of
/// its own slots that they are decided, and must not learn of another entry that a later ballot put there.
template <class T>
void MultiPaxos<T>::believe(ServerId from, const Ballot& ballot, LogIndex decided) {
  if (leads()) return;
  PAXO_LINE(lines_, "learn.on", "{}, {}", ballot, decided);
  while (this->decided() < decided && !storage_.open.empty()) {
    const Slot<T> next = storage_.open.front();
    if (!next) break;
    PAXO_LINE(lines_, "learn.each", "{}", this->decided() + 1);
    if (PAXO_RULE(lines_, "learn.ballot", on(Switch::M4_ballot), next.ballot != ballot, "{} ≠ {}",
                  next.ballot, ballot))
      break;
    PAXO_LINE(lines_, "learn.decide", "{} → {}", this->decided(), this->decided() + 1);
    decide(next);
  }
  settle_reads();
  if (!PAXO_IF(lines_, "learn.missing", this->decided() < decided && now_ >= learn_at_, "{} < {}\n{}",
               this->decided(), decided, now_ >= learn_at_))
    return;
  note(Rule::M4, "{s} requests slots {1} to {2} from {0}: they are decided, but it has not accepted them in ballot {3}",
       {note_server("leader", from), note_index("first", this->decided() + 1), note_index("last", decided),
        note_ballot("ballot", ballot)});
  request_decided(from);
}

template <class T>
void MultiPaxos<T>::request_decided(ServerId from) {
  learn_at_ = now_ + config_.resend_ticks;
  send(from, Learn{decided() + 1});
}

/// Returns where the answer to a Learn ends. A fixed number of small entries would be less than a busy leader decides in a round trip.
template <class T>
LogIndex MultiPaxos<T>::last_slot_to_serve(LogIndex first) const {
  if constexpr (kSizedEntries) {
    // A snapshot goes alone, because the request is repeated for as long as its transfer takes.
    if (first <= storage_.decided.trimmed_to()) return storage_.decided.trimmed_to();
    LogIndex last = first - 1;
    for (size_t bytes = 0; last < decided() && bytes < kMaxLearntBytes;)
      bytes += sizeof(Ballot) + sizeof(Origin) + storage_.decided.at(++last).value.bytes().size();
    return last;
  } else {
    return std::min(decided(), first + kMostLearnt - 1);
  }
}

/// What others know to be decided; again not for a leader.
template <class T>
void MultiPaxos<T>::adopt(const Report<T>& report) {
  if (leads()) return;
  const LogIndex before = decided();
  PAXO_LINE(lines_, "adopt.on", "");
  if (PAXO_IF(lines_, "adopt.snapshot", report.snapshot && report.snapshot->index > decided(), "{} > {}",
              report.snapshot ? report.snapshot->index : 0, decided())) {
    const LogIndex index = report.snapshot->index;
    const auto passed = [&](size_t size) { return static_cast<std::ptrdiff_t>(std::min<uint64_t>(size, index - before)); };
    storage_.open.erase(storage_.open.begin(), storage_.open.begin() + passed(storage_.open.size()));
    while (!storage_.open.empty() && !storage_.open.back()) storage_.open.pop_back();
    answers_.erase(answers_.begin(), answers_.begin() + passed(answers_.size()));
    storage_.decided.reset_to(index);
    storage_.snapshot = report.snapshot;
    dirty_ = true;
    note(Rule::M6, "{s} installs a snapshot of the slots up to {0}", {note_index("index", index)});
  }
  while (decided() < report.decided && decided() + 1 >= report.from && decided() + 1 < report.from + report.slots.size())
    decide(report.slots[static_cast<uint32_t>(decided() + 1 - report.from)]);
  PAXO_LINE(lines_, "adopt.slots", "{} → {}", before, decided());
  if (decided() != before) learn_at_ = now_;  // there may be more
  settle_reads();
}

/// The next slot is decided, for good.
template <class T>
void MultiPaxos<T>::decide(const Slot<T>& entry) {
  dirty_ = true;
  storage_.decided.append(entry);
  if (!storage_.open.empty()) storage_.open.erase(storage_.open.begin());
  if (!answers_.empty()) answers_.erase(answers_.begin());
  const auto own = std::find_if(requests_.begin(), requests_.end(),
                                [&](const Request& request) { return name_of(request) == entry.origin; });
  if (own == requests_.end()) return;
  if (own->reads)
    settled_.push_back({.number = own->number, .fate = Fate::readable, .index = decided()});
  else
    settled_.push_back({.number = own->number, .fate = Fate::decided, .index = decided(), .attempt = attempt_in(decided())});
  requests_.erase(own);
}

template <class T>
void MultiPaxos<T>::settle_reads() {
  std::erase_if(requests_, [&](const Request& request) {
    if (!request.readable || *request.readable > decided()) return false;
    settled_.push_back({.number = request.number, .fate = Fate::readable, .index = decided()});
    return true;
  });
}

/// M6.
template <class T>
Result<void> MultiPaxos<T>::compact(LogIndex index) {
  if (index == 0) index = decided();
  if (index > decided()) return fail("a snapshot can cover only decided slots");
  const LogIndex gone = storage_.decided.trimmed_to();
  if (index <= gone) return fail("nothing has been decided since the last snapshot");
  auto snapshot = storage_.snapshot ? std::make_shared<Snapshot<T>>(*storage_.snapshot) : std::make_shared<Snapshot<T>>();
  for (LogIndex slot = gone + 1; slot <= index; ++slot) StateOf<T>::apply(snapshot->state, slot, storage_.decided.at(slot).value);
  PAXO_LINE(lines_, "compact.on", "{}", index);
  PAXO_LINE(lines_, "compact.state", "");
  PAXO_LINE(lines_, "compact.drop", "{}..{}", gone + 1, index);
  snapshot->index = index;
  storage_.snapshot = std::move(snapshot);
  storage_.decided.trim(index);
  dirty_ = true;
  note(Rule::M6, "{s} compacts the slots up to {0} into a snapshot", {note_index("index", index)});
  return {};
}

}  // namespace paxoscope::multipaxos
