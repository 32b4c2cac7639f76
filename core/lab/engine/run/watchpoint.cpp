#include "engine/run/watchpoint.h"

#include <algorithm>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/file/compound_condition.h"
#include "view/fields.h"
#include "view/named_text.h"
#include "view/variables.h"
#include "world/optimizations.h"

namespace paxoscope {
namespace {

/// A backward search replays this many events at a time.
constexpr uint64_t kWatchedStretch = 4096;
constexpr LogIndex kWatchedDecidedEntries = 128;

ServerView watched_server(const World::Host& host, const LogWindow& window,
                          const std::vector<std::string>& names) {
  ServerView view;
  view.id = host.id;
  view.names = names;
  host.server ? host.server->describe(window, view) : host.storage().describe(window, view);
  if (host.server) set_applied_index(view, host.applied);
  return view;
}

/// Describes the server's newest future for the operation.
std::string watched_future(const FutureTable& futures, ServerId server, const Claim& operation,
                           const std::vector<std::string>& names) {
  constexpr const char* kStates[] = {"pending", "accepted", "resolved", "cancelled", "unknown"};
  for (uint64_t number = futures.made(); number >= futures.first(); --number) {
    const FutureRecord& record = futures.at(number);
    if (record.command.number != operation.number || record.command.client != operation.client ||
        record.server != server)
      continue;
    const bool is_accepted = record.state == FutureState::pending && record.index != 0;
    return concat(kStates[is_accepted ? 1 : static_cast<size_t>(record.state)],
                  record.index != 0 ? concat(" at index ", record.index) : "",
                  record.epoch ? concat(" (", ballot_name(names, record.epoch), ")") : "",
                  record.again != 0 ? " after " + quantity(record.again, "cancellation") : "");
  }
  return "";
}

uint64_t count_retries(const FutureTable& futures, const Claim& operation) {
  uint64_t retries = 0;
  for (uint64_t number = futures.first(); number <= futures.made(); ++number)
    if (const FutureRecord& record = futures.at(number);
        record.command.number == operation.number && record.command.client == operation.client)
      retries += record.again;
  return retries;
}

/// Hashes the entries that the log holds in (after, last].
uint64_t hash_entries(const Durable<Command>& log, LogIndex after, LogIndex last) {
  const DiskFacts facts = log.facts();
  Hasher hasher;
  for (LogIndex index = std::min(last, facts.length); index > std::max(after, facts.gone); --index)
    hasher.add(log.identity(index));
  return hasher.value();
}

}  // namespace

std::optional<WatchTarget> parse_watch_target(std::string_view text) {
  if (take_prefix(text, "entry ")) {
    const LogIndex index = read_number(text, UINT32_MAX).value_or(0);
    return index != 0 ? std::optional(WatchTarget{.kind = WatchTarget::Kind::entry, .index = index})
                      : std::nullopt;
  }
  if (const size_t open = text.find('[');
      open != std::string_view::npos &&
      (!text.ends_with(']') || !parse_server(text.substr(open + 1, text.size() - open - 2))))
    return std::nullopt;
  if (!text.starts_with("future ")) return WatchTarget{.field = std::string(text)};
  const Result<Condition> named = parse_condition(concat(text, " settled"));
  return named ? std::optional(WatchTarget{.kind = WatchTarget::Kind::future, .future = named->claim})
               : std::nullopt;
}

std::string watch_name(const Field& field) {
  const std::string& name =
      field.variable.empty() || field.id == field_id::kLog ? id_of(field) : field.variable;
  return field.peer == 0 ? name : concat(name, "[", server_label(field.peer), "]");
}

std::optional<Field> low_water_marks_field(const ServerView& server, const std::vector<std::string>& names) {
  std::string marks;
  for (const LowWaterMark& mark : server.shadow_log.marks)
    append_item(marks, ", ", shadow_entry_name(names, {mark.proposer, mark.incarnation, mark.counter, {}}));
  if (marks.empty()) return std::nullopt;
  return Field{.name = "Low-water marks", .value = text_value(marks), .id = "marks"};
}

std::vector<Field> watchable_fields(const World::Host& host, const std::vector<std::string>& names) {
  ServerView view = watched_server(host, {1, 0}, names);
  for (Field& detail : view.details) view.fields.push_back(std::move(detail));
  if (std::optional<Field> marks = low_water_marks_field(view, names))
    view.fields.push_back(std::move(*marks));
  return std::move(view.fields);
}

std::string watched_entry(const ServerView& view, LogIndex index, const std::vector<std::string>& names) {
  if (view.cells.empty() || view.cells.front().index != index) return "";
  if (index <= view.trimmed_to) return "compacted";
  const LogCell& cell = view.cells.front();
  constexpr const char* kPhases[] = {"", ", pre-prepared", ", prepared", ""};
  constexpr const char* kVotes[] = {"", ", voted Yes", ", voted No"};
  constexpr const char* kOutcomes[] = {"", ", committed", ", aborted"};
  std::string text = concat(cell.label, " (", ballot_name(names, cell.epoch));
  if (cell.shadow) text += ", " + shadow_entry_name(names, cell.shadow);
  for (const char* detail :
       {kPhases[static_cast<size_t>(cell.phase)], kVotes[static_cast<size_t>(cell.vote)],
        cell.pre_committed ? ", pre-committed" : "", kOutcomes[static_cast<size_t>(cell.outcome)],
        index <= view.decided_index || cell.state == CellState::decided ? ", decided" : "",
        cell.cleaned_up ? ", cleaned up" : ""})
    text += detail;
  return text + ")";
}

std::string watched_log(LogIndex length, std::string_view last_label, LogIndex compacted) {
  return concat("length ", length, last_label.empty() ? "" : concat(", ending in ", last_label),
                compacted != 0 ? concat(", compacted up to ", compacted) : "");
}

std::string watched_value(const World& world, ServerId server, const WatchTarget& target,
                          const std::vector<std::string>& names) {
  const World::Host* host = world.host(server);
  if (host == nullptr) return "";
  if (target.kind == WatchTarget::Kind::entry)
    return watched_entry(watched_server(*host, {target.index, 1}, names), target.index, names);
  if (target.kind == WatchTarget::Kind::future)
    return watched_future(world.futures(), server, target.future, names);
  if (target.field == field_id::kLog) {
    const DiskFacts log = host->storage().facts();
    const Command* last = host->storage().at(log.length);
    return watched_log(log.length, last != nullptr ? last->label() : "", log.gone);
  }
  const bool forgets_decided = !host->server && runs_without(world.config(), world.protocol().info(),
                                                             optimization_id::kStoredCommitIndex);
  for (const Field& field : watchable_fields(*host, names))
    if (watch_name(field) == target.field)
      return forgets_decided && field.id == field_id::kDecidedIndex ? "" : field.value.text;
  return "";
}

Watchpoint::Watchpoint(const Simulation& simulation, const Stop& stop)
    : simulation_(simulation), stop_(stop) {
  if (stop.unit == StepUnit::watch)
    target_ = parse_watch_target(stop.message).value_or(WatchTarget());
  else
    condition_ = *parse_condition(stop.unit == StepUnit::condition ? stop.message : stop.guard);
}

bool Watchpoint::is_hit_at(uint64_t event) {
  if (event == 0) return false;
  if (!copy_ || revision_ != simulation_.revision() || event > first_ + hits_.size() + kWatchedStretch)
    start_at(event - 1);
  else if (event <= first_)
    start_at(event - std::min(event, kWatchedStretch));
  while (first_ + hits_.size() < event) {
    simulation_.replay(*copy_);
    // Only an action can change a server other than the one at which it happens.
    const EventKind kind = simulation_.timeline().origins[copy_->world.event()].kind;
    const bool is_relevant = stop_.unit != StepUnit::watch || copy_->world.touched() == stop_.server ||
                             kind == EventKind::action || kind == EventKind::script;
    hits_.push_back(is_relevant && observe() ? 1 : 0);
  }
  return hits_[event - first_ - 1] != 0;
}

void Watchpoint::start_at(uint64_t event) {
  revision_ = simulation_.revision();
  copy_.emplace(simulation_.state_at(event)).director.also_watch(&condition_);
  first_ = event;
  hits_.clear();
  observe();
}

bool Watchpoint::observe_condition() {
  const World& world = copy_->world;
  MetConditions met = copy_->director.take_watched_events();
  const std::vector<const Condition*> simple = simple_conditions(condition_);
  retries_.resize(simple.size());
  for (size_t i = 0; i < simple.size(); ++i) {
    // A future that is retried at once is never in the state "cancelled".
    const Claim& claim = simple[i]->claim;
    if (!claim.of_future || claim.states != 1U << static_cast<unsigned>(FutureState::cancelled)) continue;
    const uint64_t before = std::exchange(retries_[i], count_retries(world.futures(), claim));
    met |= MetConditions{retries_[i] > before} << i;
  }
  if (stop_.unit != StepUnit::condition) return holds_at_event(condition_, *copy_, met, world.actor());
  uint64_t position =
      std::min(std::exchange(history_length_, world.history().length()), world.history().length());
  const bool held = std::exchange(holds_, holds_in_state(condition_, *copy_, position));
  if (holds_ && !held) return true;
  return met != 0 && (simple.size() == 1 || (!holds_ && holds_at_event(condition_, *copy_, met)));
}

bool Watchpoint::observe() {
  if (stop_.unit != StepUnit::watch) return observe_condition();
  const World& world = copy_->world;
  const std::string before = std::exchange(value_, watched_value(world, stop_.server, target_));
  // The simulator forgets old futures, which does not change them.
  if (target_.kind == WatchTarget::Kind::future && value_.empty()) return false;
  const bool is_entry = target_.kind == WatchTarget::Kind::entry;
  if ((!is_entry && target_.field != field_id::kLog) || value_.empty()) return value_ != before;
  const Durable<Command>& log = world.host(stop_.server)->storage();
  const LogIndex last = is_entry ? target_.index : UINT64_MAX;
  const bool is_rewritten = hash_entries(log, hashed_after_, last) != entries_hash_;
  // Hashing a long log at every event would be slow, so only its latest decided entries count.
  const LogIndex decided = log.facts().decided;
  hashed_after_ = is_entry ? last - 1 : decided - std::min(decided, kWatchedDecidedEntries);
  entries_hash_ = hash_entries(log, hashed_after_, last);
  return is_rewritten || value_ != before;
}

}  // namespace paxoscope
