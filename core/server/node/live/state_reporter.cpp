#include "node/live/state_reporter.h"

#include <unistd.h>

#include <algorithm>

#include "base/text.h"
#include "node/host/state/log_entries.h"
#include "node/live/abbreviation.h"
#include "trace/description_diff.h"
#include "trace/detail_diff.h"
#include "trace/events.h"

namespace paxoscope::native {

namespace {

/// Removes the node's own envelopes from a log entry that is not empty, and describes what is inside.
std::string label_of_entry(std::string_view entry, const StateReporter::EntryLabeller& labeller) {
  constexpr size_t kSessionPrefixBytes = 1 + 2 * sizeof(uint64_t);  // The kind and the CommandId.
  if (entry.front() == kNumberedEntry && entry.size() > 1 + kWriteHeaderBytes)
    entry.remove_prefix(1 + kWriteHeaderBytes);
  switch (entry.front()) {
    case kHostEntry:
      return labeller ? labeller(entry.substr(1)) : "entry";
    case kSessionEntry:
      return labeller && entry.size() > kSessionPrefixBytes ? labeller(entry.substr(kSessionPrefixBytes))
                                                            : "entry";
    case kReadMark:
      return "read";
    case kWish:
    case kLearnerChange:
      return "members";
    case kNewcomer:
    case kNewLearner:
      return "join";
    case kBrought:
      return "restore";
    case kNewSession:
      return "session";
    default:
      return "entry";
  }
}

/// Reduces a server's description to what its trace reports.
void shorten_description(ServerView& view, bool has_process) {
  // The other fields change with nearly every event.
  std::erase_if(view.fields, [](const Field& field) { return field.value.kind != FieldKind::server; });
  if (has_process) view.fields.insert(view.fields.begin(), {"Process", text_value(concat(::getpid()))});
  for (RegisterCell& cell : view.registers) {
    cell.key = fingerprinted(cell.key);
    cell.value = abbreviated(cell.value);
  }
}

}  // namespace

StateReporter::StateReporter(const Replica<Payload>& replica, const EntryLabeller& labeller, Trace& trace)
    : replica_(replica),
      labeller_(labeller),
      trace_(trace),
      description_(std::make_unique<traces::DescriptionDiff>()) {}
StateReporter::StateReporter(StateReporter&&) noexcept = default;
StateReporter::~StateReporter() = default;

bool StateReporter::EntryMark::operator==(const EntryMark& other) const {
  if (!payload || !other.payload) return !payload && !other.payload;
  return payload->bytes().data() == other.payload->bytes().data() && no_op == other.no_op &&
         accepted == other.accepted;
}

void StateReporter::report_step(const ProtocolInfo& protocol, const std::vector<News<Payload>>& news) {
  if (!details_ && traces::has_details(protocol)) details_ = std::make_unique<traces::DetailDiff>();
  report_changes(news);
}

void StateReporter::report_changes(const std::vector<News<Payload>>& news) {
  constexpr LogIndex kEntriesPerLine = 512;
  const Facts facts = replica_.facts();
  const LogIndex gone = replica_.durable().facts().gone;
  const bool is_first = !std::exchange(started_, true);
  if (is_first) {
    settled_ = facts.decided - std::min(facts.decided, kRecentEntries);
    trace_.forget_state();
  }
  const bool stays_leader = !is_first && facts.leads == leads_;
  traces::StateReport state;
  if (std::exchange(gone_, gone) != gone) state.snapshot = state.trimmed = gone;
  // Each line must be consistent in itself, so none commits an entry that a later one reports, and only
  // the one with the whole log announces a new leader.
  LogIndex first = first_changed_entry(facts, gone);
  do {
    Facts so_far = facts;
    so_far.length = std::min(facts.length, first + kEntriesPerLine - 1);
    so_far.decided = std::min(facts.decided, so_far.length);
    if (so_far.length == facts.length)
      add_description(facts, state);
    else if (!stays_leader)
      so_far.leads = {};
    if (first <= so_far.length) add_entries(first, so_far.length, facts.decided, state);
    if (details_ && so_far.length == facts.length) add_details(news, state);
    trace_.report_state(so_far, std::exchange(state, {}));
    first = so_far.length + 1;
  } while (first <= facts.length);
}

StateReporter::EntryMark StateReporter::mark_of(LogIndex index) const {
  const Durable<Payload>& log = replica_.durable();
  const Payload* entry = log.at(index);
  if (entry == nullptr) return {};
  return {*entry, entry->bytes().empty() ? log.identity(index) : 0, log.accepted_in(index)};
}

LogIndex StateReporter::first_changed_entry(const Facts& facts, LogIndex gone) {
  const auto settle = [this](LogIndex up_to) {
    if (up_to <= settled_) return;
    const auto count = std::min<LogIndex>(up_to - settled_, marks_.size());
    marks_.erase(marks_.begin(), marks_.begin() + static_cast<std::ptrdiff_t>(count));
    settled_ = up_to;
  };
  settle(gone);
  size_t same = 0;
  while (same < marks_.size() && settled_ + same < facts.length &&
         marks_[same] == mark_of(settled_ + same + 1))
    ++same;
  marks_.resize(same);
  const LogIndex first = settled_ + same + 1;
  settle(facts.decided);
  for (LogIndex index = settled_ + marks_.size() + 1; index <= facts.length; ++index)
    marks_.push_back(mark_of(index));
  return first;
}

void StateReporter::add_entries(LogIndex first, LogIndex last, LogIndex commit_index,
                                traces::StateReport& state) const {
  const Durable<Payload>& log = replica_.durable();
  ServerView view;
  replica_.describe({first, static_cast<uint32_t>(last - first + 1)}, view);
  state.first = first;
  state.entries.assign(last - first + 1, traces::kHole);
  for (LogCell& cell : view.cells) {
    const Payload* entry = cell.index >= first && cell.index <= last ? log.at(cell.index) : nullptr;
    if (entry == nullptr) continue;
    const bool has_bytes = !entry->bytes().empty();
    if (has_bytes) cell.label = label_of_entry(entry->bytes(), labeller_);
    // Labels are shortened, so different entries can share one.
    state.entries[cell.index - first] =
        traces::entry_of(cell, has_bytes ? hex16(entry->identity()) : "", commit_index, trace_.texts());
  }
}

void StateReporter::add_details(const std::vector<News<Payload>>& news, traces::StateReport& state) {
  if (std::vector<News<Payload>> open; replica_.open_attempts(open)) {
    // The host's only empty proposal is a stop-sign.
    const auto label = [this](const News<Payload>& one) {
      return one.value->bytes().empty() ? traces::kStopSignLabel
                                        : label_of_entry(one.value->bytes(), labeller_);
    };
    for (const News<Payload>& one : news) details_->add_outcome(one, trace_.texts());
    details_->add_open(open, label, trace_.texts());
  }
  details_->take(state);
}

/// Describing a replica is slow, so it happens in every round only while its ballots change or it has no log.
void StateReporter::add_description(const Facts& facts, traces::StateReport& state) {
  constexpr int64_t kIntervalUs = 10'000;
  const Epoch stands = replica_.aims().stands;
  const int64_t now = trace_.time_us();
  const bool same_ballots = facts.promised == promised_ && facts.leads == leads_ && stands == stands_;
  const std::tuple log(replica_.durable().accepted().ballot, facts.runs, replica_.durable().facts().next);
  if (std::exchange(log_, log) == log && facts.length != 0 && same_ballots &&
      now < described_us_ + kIntervalUs)
    return;
  promised_ = facts.promised;
  leads_ = facts.leads;
  stands_ = stands;
  described_us_ = now;
  ServerView view;
  replica_.describe({1, 0}, view);
  if (details_) details_->add_server(view, replica_, trace_.texts());
  shorten_description(view, !trace_.simulated_clock);
  description_->add_changes(view, state, trace_.texts());
}

}  // namespace paxoscope::native
