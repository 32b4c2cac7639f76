#include "node/live/state_reporter.h"

#include <unistd.h>

#include <algorithm>
#include <array>

#include "base/text.h"
#include "node/clock.h"
#include "node/live/json_text.h"
#include "node/loop.h"

namespace paxoscope::native {

namespace {

/// Removes the node's own envelopes from a log entry that is not empty, and describes what is inside.
std::string label_of_entry(std::string_view entry, const StateReporter::EntryLabeller& labeller) {
  constexpr size_t kWriteHeaderBytes = sizeof(ServerId) + sizeof(uint32_t) + 2 * sizeof(uint64_t);
  if (entry.front() == kNumberedEntry && entry.size() > 1 + kWriteHeaderBytes)
    entry.remove_prefix(1 + kWriteHeaderBytes);
  switch (entry.front()) {
    case kHostEntry:
      return labeller ? labeller(entry.substr(1)) : "entry";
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

std::string description_json(const ServerView& view) {
  constexpr std::array kRoles = {"follower",  "leader",     "old_leader", "candidate",
                                 "preparing", "recovering", "learner",    "retired"};
  std::string json = concat(R"(,"role":")", kRoles.at(static_cast<size_t>(view.role)), R"(","role_text":)",
                            json_string(view.role_text), R"(,"activity":)", json_string(view.activity),
                            R"(,"fields":{"Process":")", ::getpid(), "\"");
  // The other fields change with nearly every event.
  for (const Field& field : view.fields)
    if (field.value.kind == FieldKind::server)
      json += concat(",", json_string(field.name), ":", json_string(field.value.text));
  json += "}";
  if (view.registers.empty()) return json;
  json += R"(,"registers":[)";
  for (const RegisterCell& cell : view.registers)
    json += concat(R"({"key":)", json_string(fingerprinted(cell.key)), R"(,"label":)",
                   json_string(abbreviated(cell.value)), R"(,"epoch":)", json_epoch(cell.stamp), "},");
  json.back() = ']';
  return json;
}

}  // namespace

bool StateReporter::EntryMark::operator==(const EntryMark& other) const {
  if (!payload || !other.payload) return !payload && !other.payload;
  return payload->bytes().data() == other.payload->bytes().data() && no_op == other.no_op &&
         accepted == other.accepted;
}

void StateReporter::report() {
  constexpr LogIndex kEntriesPerLine = 512;
  const Facts facts = replica_.facts();
  const LogIndex gone = replica_.durable().facts().gone;
  const bool is_first = !std::exchange(started_, true);
  if (is_first) {
    settled_ = facts.decided - std::min(facts.decided, kRecentEntries);
    trace_.forget_state();
  }
  const bool stays_leader = !is_first && facts.leads == leads_;
  const std::string description = changed_description(facts);
  std::string more;
  if (std::exchange(gone_, gone) != gone) more += concat(R"(,"snapshot":)", gone);
  // Each line must be consistent in itself, so none commits an entry that a later one reports, and only
  // the one with the whole log announces a new leader.
  LogIndex first = first_changed_entry(facts, gone);
  do {
    Facts so_far = facts;
    so_far.length = std::min(facts.length, first + kEntriesPerLine - 1);
    so_far.decided = std::min(facts.decided, so_far.length);
    if (so_far.length == facts.length)
      more += description;
    else if (!stays_leader)
      so_far.leads = {};
    if (first <= so_far.length) more += entries_json(first, so_far.length);
    trace_.state(so_far, std::exchange(more, {}));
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

std::string StateReporter::entries_json(LogIndex first, LogIndex last) const {
  const Durable<Payload>& log = replica_.durable();
  ServerView view;
  replica_.describe({first, static_cast<uint32_t>(last - first + 1)}, view);
  std::string json = concat(R"(,"first":)", first, R"(,"entries":[)");
  auto cell = view.cells.begin();
  for (LogIndex index = first; index <= last; ++index) {
    while (cell != view.cells.end() && cell->index < index) ++cell;
    const Payload* entry = log.at(index);
    if (entry == nullptr || cell == view.cells.end() || cell->index != index) {
      json += "null,";
      continue;
    }
    const std::string label =
        entry->bytes().empty() ? cell->label : label_of_entry(entry->bytes(), labeller_);
    json += concat(R"({"label":)", json_string(label.empty() ? kEmptyEntry : label), R"(,"epoch":)",
                   json_epoch(cell->epoch));
    // Labels are shortened, so different entries can share one.
    if (!entry->bytes().empty()) json += concat(R"(,"id":")", hex16(entry->identity()), "\"");
    json += cell->state == CellState::stop_sign ? R"(,"stop_sign":true},)" : "},";
  }
  json.back() = ']';
  return json;
}

/// Describing a replica is slow, so it happens in every round only while its ballots change or it has no log.
std::string StateReporter::changed_description(const Facts& facts) {
  constexpr int64_t kIntervalUs = 10'000;
  const Epoch stands = replica_.aims().stands;
  const int64_t now = now_us();
  const bool same_ballots = facts.promised == promised_ && facts.leads == leads_ && stands == stands_;
  if (facts.length != 0 && same_ballots && now < described_us_ + kIntervalUs) return {};
  promised_ = facts.promised;
  leads_ = facts.leads;
  stands_ = stands;
  described_us_ = now;
  ServerView view;
  replica_.describe({1, 0}, view);
  std::string json = description_json(view);
  if (json == description_) return {};
  return description_ = std::move(json);
}

}  // namespace paxoscope::native
