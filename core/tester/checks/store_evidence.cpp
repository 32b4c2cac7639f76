#include "checks/store_evidence.h"

#include <algorithm>

#include "checks/store_failure.h"

namespace paxoscope::testing::checks {
namespace {

/// Returns whether a Get that began after the event `since` shows the Append just once.
bool is_shown_once(const Transcript& transcript, const ClerkOperation& write, EventIndex since) {
  return write.action == ClerkAction::append &&
         std::ranges::any_of(transcript.clerk_operations, [&](const ClerkOperation& read) {
           return read.invoked > since && times_shown(read, write) == 1;
         });
}

}  // namespace

size_t times_shown(const ClerkOperation& read, const ClerkOperation& write) {
  if (read.writes() || !write.writes() || read.outcome() != ClerkOperation::Outcome::ok) return 0;
  const std::string& text = read.result.value;
  size_t count = 0;
  for (size_t at = text.find(write.value); at != std::string::npos; at = text.find(write.value, at + 1))
    ++count;
  return count;
}

StoreEvidence::StoreEvidence(const Moment& now) : transcript_(now.transcript), end_(now.index) {
  for (EventIndex i = 0; i < end_; ++i)
    if (const Event& event = transcript_.events[i];
        event.type == EventType::applied && entries_.try_emplace(event.index, i).second)
      shows_values_ = shows_values_ || write_in(transcript_, event.text) != nullptr;
}

std::vector<const ClerkCall*> StoreEvidence::calls_of(const ClerkOperation& operation) const {
  std::vector<const ClerkCall*> calls;
  for (const ClerkCall& call : transcript_.clerk_calls)
    if (&transcript_.clerk_operations[call.operation] == &operation) calls.push_back(&call);
  return calls;
}

const ClerkCall* StoreEvidence::last_call(const ClerkOperation& operation) const {
  const ClerkCall* last = nullptr;
  for (const ClerkCall* call : calls_of(operation))
    if (call->ended && !call->failed && call->ended < operation.returned &&
        (last == nullptr || call->ended > last->ended))
      last = call;
  return last;
}

bool StoreEvidence::was_never_served(const ClerkOperation& operation) const {
  return std::ranges::all_of(calls_of(operation), [&](const ClerkCall* call) {
    return !call->ended || call->failed || call->ended > operation.returned || call->was_refused();
  });
}

StoreEvidence::Entries StoreEvidence::entries_of(const ClerkOperation& operation) const {
  Entries found;
  for (const auto& [index, delivery] : entries_) {
    const std::string& text = transcript_.events[delivery].text;
    if (delivery > operation.invoked &&
        (operation.writes() ? text.find(operation.value) != std::string::npos
                            : has_word(text, operation.key) && write_in(transcript_, text) == nullptr))
      found[index] = delivery;
  }
  return found;
}

size_t StoreEvidence::writers_of(const ClerkOperation& write) const {
  return std::ranges::count(transcript_.clerk_operations, write.value, &ClerkOperation::value);
}

const ClerkOperation* StoreEvidence::base_of(const ClerkOperation& read) const {
  for (const ClerkOperation& put : transcript_.clerk_operations)
    if (put.action == ClerkAction::put && put.key == read.key && read.result.value.starts_with(put.value))
      return &put;
  return nullptr;
}

bool StoreEvidence::logs_gets() const {
  return std::ranges::any_of(transcript_.clerk_operations, [this](const ClerkOperation& operation) {
    return !operation.writes() && !entries_of(operation).empty();
  });
}

bool StoreEvidence::has_appended_once() const {
  return std::ranges::any_of(transcript_.clerk_operations, [this](const ClerkOperation& write) {
    return is_shown_once(transcript_, write, 0);
  });
}

bool StoreEvidence::has_dropped_duplicate() const {
  return std::ranges::any_of(transcript_.clerk_operations, [this](const ClerkOperation& write) {
    const Entries entries = write.writes() ? entries_of(write) : Entries();
    const ClerkCall* answer = last_call(write);
    if (entries.empty() || answer == nullptr || writers_of(write) > 1) return false;
    const auto [first, first_delivery] = *entries.begin();
    if (entries.size() == 1 && answer->delivered < first_delivery) return false;
    // A Put between the copies would have erased the first.
    for (const ClerkOperation& put : transcript_.clerk_operations) {
      if (put.action != ClerkAction::put || put.key != write.key) continue;
      for (const auto& [index, delivery] : entries_of(put))
        if (index > first && index < entries.rbegin()->first) return false;
    }
    return is_shown_once(transcript_, write,
                         std::max(entries.rbegin()->second, write.returned.value_or(kNever)));
  });
}

std::optional<EventIndex> StoreEvidence::entry_during(const ClerkCall& call) const {
  for (EventIndex i = call.answered.value_or(0); i-- > call.delivered.value_or(0);)
    if (transcript_.events[i].type == EventType::applied && transcript_.events[i].server == call.server)
      return i;
  return std::nullopt;
}

bool StoreEvidence::was_deposed_during(const ClerkCall& call) const {
  // A state is reported only at the end of its instant, which may be after the answer.
  for (EventIndex i = call.delivered.value_or(0); i < end_; ++i) {
    const Event& event = transcript_.events[i];
    if (event.time_us > transcript_.events[call.answered.value_or(0)].time_us) break;
    if (event.type == EventType::state && event.server == call.server && event.state->leads == false)
      return true;
  }
  return false;
}

int64_t StoreEvidence::index_at_answer(const ClerkCall& call) const {
  int64_t reached = 0, saved = 0;
  for (EventIndex i = 0; i < call.answered; ++i) {
    const Event& event = transcript_.events[i];
    if (event.server != call.server) continue;
    if (event.type == EventType::snapshot_taken || event.type == EventType::snapshot_restored)
      saved = std::max(saved, event.index);
    if (event.type == EventType::started) reached = 0;
    if (event.type == EventType::applied) reached = std::max(reached, event.index);
  }
  return std::max(reached, saved);
}

bool StoreEvidence::has_entry_before_answer(const ClerkOperation& operation) const {
  const ClerkCall* answer = last_call(operation);
  const Entries own = entries_of(operation);
  return answer != nullptr && !own.empty() && own.begin()->first <= index_at_answer(*answer);
}

std::optional<StoreEvidence::Restoration> StoreEvidence::restoration(ServerId server, int64_t first,
                                                                     int64_t last) const {
  int64_t saved = 0;
  for (EventIndex i = 0; i < end_; ++i) {
    const Event& event = transcript_.events[i];
    if (event.server != server) continue;
    if (event.type == EventType::snapshot_taken || event.type == EventType::snapshot_restored)
      saved = std::max(saved, event.index);
    if ((event.type == EventType::started || event.type == EventType::snapshot_restored) && saved >= first &&
        saved <= last)
      return Restoration{i, saved};
  }
  return std::nullopt;
}

}  // namespace paxoscope::testing::checks
