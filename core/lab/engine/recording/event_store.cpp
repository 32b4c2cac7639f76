#include "engine/recording/event_store.h"

#include "base/address.h"
#include "base/ascii.h"
#include "base/text.h"
#include "engine/recording/line_titles.h"
#include "engine/recording/recorded_watch.h"
#include "protocols.h"

namespace paxoscope::traces {
namespace {

EventKind event_kind_of(LineKind kind) {
  switch (kind) {
    case LineKind::receive:
      return EventKind::delivery;
    case LineKind::timer:
      return EventKind::timer;
    case LineKind::ask:
    case LineKind::answer:
      return EventKind::client;
    case LineKind::write:
    case LineKind::durable:
      return EventKind::disk;
    default:
      return EventKind::script;
  }
}

uint16_t unit_bit(StepUnit unit) {
  return static_cast<uint16_t>(1U << static_cast<unsigned>(unit));
}

}  // namespace

EventStore::EventStore(const TextPool& texts)
    : texts_(texts), events_(1), searched_text_("The recording starts\n") {}

void EventStore::add_header(const TraceHeader& header) {
  for (const ServerId server : servers_in(header.servers)) servers_.try_emplace(server);
  for (const auto& [server, address] : header.addresses) addresses_[server] = address;
  checks_.add_header(header);
  test_.add_header(header);
  if (const auto* known = find_protocol(protocol())) timeline_.set_protocol(known->info());
}

void EventStore::add_line(const TraceLine& line, size_t part, TimeUs time_us, std::optional<uint64_t> order) {
  if (!line.same_step) begin_event(line, time_us);
  for (const ServerId address : {line.server, line.peer}) {
    if (is_client(address))
      clients_ = std::max(clients_, client_number(address));
    else if (address != 0)
      for (const ServerId server : {identity_of(address), address}) servers_.try_emplace(server);
  }
  if (line.kind == LineKind::start || (line.kind == LineKind::stop && line.why <= StopReason::exit))
    futures_.end_all(last_event(), timeline_.timeline().last_time_us, line.server,
                     line.kind == LineKind::stop ? line.why : StopReason::crash);
  const bool was_heard = contains(heard_, line.server);
  notice_discontinuity(line, part);
  const bool restarts = line.kind == LineKind::start && was_heard;
  const std::string headline = apply(line, order);
  events_.back().is_action |= restarts || line.kind == LineKind::stop || line.kind == LineKind::action ||
                              line.kind == LineKind::link || line.kind == LineKind::story;
  has_steps_ |= line.same_step;
  if (!has_steps_ && line.server != 0) link_to_step(line);
  if (line.title != 0) searched_text_.append(texts_.shown(line.title)) += '\n';
  searched_text_.append(headline) += '\n';
  if (line.kind == LineKind::note && line.name != 0) searched_text_.append(texts_.shown(line.name)) += '\n';
  if (line.state)
    for (const ReportedEntry& entry : line.state->entries)
      searched_text_.append(texts_.shown(entry.label)) += '\n';
  for (Violation& violation : checks_.add(last_event(), line, part)) add_violation(std::move(violation));
}

void EventStore::begin_event(const TraceLine& line, TimeUs time_us) {
  events_.push_back({searched_text_.size(), static_cast<uint32_t>(notes_.size()), line.file, line.file_line});
  timeline_.begin_event(std::max(time_us, timeline_.timeline().last_time_us),
                        {event_kind_of(line.kind), line.server});
}

/// Handles lines that are missing before this one.
void EventStore::notice_discontinuity(const TraceLine& line, size_t part) {
  if (line.server == 0 || is_client(line.server)) return;
  const bool heard = contains(heard_, line.server);
  const bool other_part = std::exchange(parts_[line.server], part) != part && heard;
  heard_ |= server_bit(line.server);
  const bool announced = contains(in_gap_, line.server) || line.kind == LineKind::gap;
  in_gap_ &= ~server_bit(line.server);
  if (line.after_gap && heard && !other_part && !announced) ++gaps_;
  if (line.server <= kMaxServerId) {
    std::vector<std::pair<TimeUs, TimeUs>>& covered = covered_[line.server];
    const TimeUs now_us = timeline_.timeline().last_time_us;
    const bool was_down = !covered.empty() && covered.back().second == INT64_MAX;
    if (covered.empty() || (!was_down && (line.after_gap || other_part || announced)))
      covered.emplace_back(now_us, 0);
    covered.back().second = line.kind == LineKind::stop && line.why == StopReason::crash ? INT64_MAX : now_us;
  }
  if (line.after_gap || other_part) forget(line.server);
  // Only a running server does these. Within a step, a state line may describe what a crash has left on disk.
  const bool acts = line.kind == LineKind::send || line.kind == LineKind::receive ||
                    line.kind == LineKind::timer || line.kind == LineKind::state;
  if (other_part || (acts && !line.same_step)) set_stopped(line.server, {});
}

std::string EventStore::apply(const TraceLine& line, std::optional<uint64_t> order) {
  switch (line.kind) {
    case LineKind::state:
      return apply_state(line);
    case LineKind::send:
    case LineKind::receive:
    case LineKind::drop:
      return apply_message(line);
    case LineKind::print:
    case LineKind::hold:
    case LineKind::story:
    case LineKind::violation:
    case LineKind::passed:
      return apply_test_line(line);
    case LineKind::step:
      if (test_.from_test()) servers_[line.server].set_applied(last_event(), line.number);
      break;
    case LineKind::ask:
    case LineKind::answer:
      stops_here(StepUnit::change);
      if (line.kind == LineKind::answer) stops_here(StepUnit::settled);
      return operation_title(line,
                             operations_.add(last_event(), timeline_.timeline().last_time_us, order, line),
                             texts_, names());
    case LineKind::start:
      set_stopped(line.server, StopReason::exit);  // Its role did not survive, even if no stop was reported.
      forget(line.server);
      set_stopped(line.server, {});
      if (line.text != 0) addresses_[line.server] = line.text;
      break;
    case LineKind::stop:
      set_stopped(line.server, line.why);
      if (line.why == StopReason::unreachable) forget(line.server);
      timeline_.mark(MarkKind::action, last_event(), line.server, plain_title(line, texts_, names()));
      break;
    case LineKind::resume:
      set_stopped(line.server, {});
      break;
    case LineKind::byzantine:
      byzantine_.set(last_event(), byzantine_.latest() | server_bit(line.server));
      timeline_.mark(MarkKind::action, last_event(), line.server, plain_title(line, texts_, names()));
      break;
    case LineKind::link:
      timeline_.change_link(line.server, line.peer, line.up);
      break;
    case LineKind::note:
      notes_.push_back({line.server, line.name, line.text, line.reasons});
      if (line.reasons) return plain_title(line, texts_, names());  // Even a heartbeat may have them.
      break;
    case LineKind::gap:
      ++gaps_;
      in_gap_ |= line.server != 0 ? server_bit(line.server) : heard_;
      for (const auto& [server, history] : servers_)
        if (line.server == 0 || line.server == server) forget(server);
      break;
    default:
      break;
  }
  if (!line.quiet && line.kind != LineKind::timer && line.kind != LineKind::write &&
      line.kind != LineKind::step)
    stops_here(StepUnit::change);
  return plain_title(line, texts_, names());
}

std::string EventStore::apply_state(const TraceLine& line) {
  const uint64_t now = last_event();
  const StateReport& report = *line.state;
  ServerHistory& server = servers_[line.server];
  const ServerState before = server.state().latest();
  server.report(now, timeline_.timeline().last_time_us, report);
  const ServerState after = server.state().latest();
  timeline_.change_state(line.server, before, after);
  for (const ReportedEntry& entry : report.entries) timeline_.add_epoch(entry.epoch);
  for (const auto& [key, value] : report.registers) timeline_.add_epoch(value.epoch);

  if (wins_election(before, after)) stops_here(StepUnit::leader);
  if (after.decided > highest_decided_ && !contains(byzantine_.latest(), line.server)) {
    highest_decided_ = after.decided;
    stops_here(StepUnit::decided);
    timeline_.mark(MarkKind::decided, now, line.server, std::to_string(after.decided));
  }
  if (after.role != before.role || after.promised != before.promised || after.leads != before.leads ||
      after.length != before.length || after.decided != before.decided || after.trimmed != before.trimmed ||
      after.membership != before.membership || !report.entries.empty() || !report.registers.empty())
    stops_here(StepUnit::change);
  const std::string name = names().of(line.server), futures = report.details ? apply_futures(line) : "";
  if (futures.empty()) return state_title(name, before, after, words());
  const std::string change = state_change(name, before, after, words());
  return concat(change.empty() ? name + ": " : change + "; ", futures);
}

void EventStore::link_to_step(const TraceLine& line) {
  const uint64_t now = last_event();
  const StepLink link =
      links_.add(now, timeline_.timeline().last_time_us, line, meets(StepUnit::change, now));
  if (link.cause != 0) timeline_.set_cause(link.cause);
  if (line.kind == LineKind::send) events_.back().explained_by = static_cast<uint32_t>(link.cause);
  if (link.first_note == 0) return;
  if (link.cause != 0) events_[link.cause].explained_by = static_cast<uint32_t>(now);
  for (size_t i = events_[link.first_note].first_note, end = notes_.size(); i < end; ++i)
    if (const RecordedNote note = notes_[i]; note.server == line.server) notes_.push_back(note);
}

void EventStore::settle_messages(TimeUs until_us) {
  if (has_steps_) return;
  timeline_.settle(until_us, [this](const ArrowRecord& message, TimeUs by_us) {
    return would_show_arrival(message, by_us) ? MessageFate::lost : MessageFate::unknown;
  });
}

bool EventStore::would_show_arrival(const ArrowRecord& message, TimeUs by_us) const {
  if (message.to > kMaxServerId) return false;
  const std::vector<std::pair<TimeUs, TimeUs>>& covered = covered_[message.to];
  const auto later = std::partition_point(covered.begin(), covered.end(),
                                          [&](const auto& span) { return span.first <= message.sent_us; });
  return later != covered.begin() && (later - 1)->second >= by_us;
}

std::string EventStore::apply_futures(const TraceLine& line) {
  std::string headline;
  FutureState gravest = FutureState::pending;
  for (const FutureReport& future : line.state->details->futures) {
    const std::string label =
        futures_.add(last_event(), timeline_.timeline().last_time_us, line.server, future);
    stops_here(StepUnit::change);
    if (future.state >= FutureState::resolved) stops_here(StepUnit::settled);
    if (future.state < gravest) continue;
    gravest = future.state;
    headline = concat("the future of ", label.empty() ? "an entry" : label, " is ",
                      kFutureStateNames[static_cast<size_t>(gravest)]);
  }
  servers_[line.server].set_open_futures(last_event(), futures_.count_open(line.server));
  return headline;
}

std::string EventStore::apply_message(const TraceLine& line) {
  const ArrowRecord* arrow = timeline_.add_message(line, words());
  if (line.kind == LineKind::receive) {
    stops_here(StepUnit::delivery);
    if (arrow != nullptr && !line.same_step) timeline_.set_delivered(arrow->message_id);
  }
  const bool heartbeat = (arrow != nullptr ? arrow->family : line.family) == MessageFamily::heartbeat;
  if (!heartbeat && !line.quiet) stops_here(StepUnit::change);
  return message_title(line, arrow, texts_, names());
}

/// Stepping by changes skips prints, because a program may print at every heartbeat.
std::string EventStore::apply_test_line(const TraceLine& line) {
  if (line.kind != LineKind::print) stops_here(StepUnit::change);
  if (line.kind == LineKind::hold) return message_title(line, timeline_.hold(line.id), texts_, names());
  test_.add(last_event(), line, timeline_.message_id(line.id));
  if (line.kind == LineKind::violation || line.kind == LineKind::passed) timeline_.extend_held();
  return plain_title(line, texts_, names());
}

void EventStore::set_stopped(ServerId server, std::optional<StopReason> reason) {
  ServerHistory& history = servers_[server];
  const ServerState before = history.state().latest();
  if (before.stopped == reason) return;
  history.set_stopped(last_event(), reason);
  timeline_.change_state(server, before, history.state().latest());
}

void EventStore::forget(ServerId server) {
  servers_[server].forget_uncertain(last_event());
  futures_.end_all(last_event(), timeline_.timeline().last_time_us, server, StopReason::unreachable);
}

void EventStore::stop_at(StepUnit unit, uint64_t event) {
  events_[event].units |= unit_bit(unit);
}

void EventStore::add_violation(std::optional<Violation> violation) {
  if (!violation) return;
  const uint64_t event = violation->events.back();
  stop_at(StepUnit::violation, event);
  stop_at(StepUnit::change, event);
  timeline_.mark(MarkKind::violation, event, timeline_.timeline().origins[event].server, violation->text);
  const auto later = std::find_if(violations_.begin(), violations_.end(),
                                  [event](const Violation& other) { return other.events.back() > event; });
  violations_.insert(later, std::move(*violation));
}

void EventStore::check_clients(const Result<uint64_t>& horizon) {
  auto [verdict, violation] = operations_.check(horizon);
  client_verdict_ = std::move(verdict);
  add_violation(std::move(violation));
}

bool EventStore::meets(const Stop& stop, uint64_t event) const {
  if (!stop.guard.empty()) return false;
  if (stop.unit == StepUnit::watch) return has_watched_change(*this, stop, event);
  if (stop.server != 0 && timeline_.timeline().origins[event].server != stop.server) return false;
  if (stop.unit == StepUnit::event) return true;
  if (stop.unit == StepUnit::number) return stop.message == concat(event);
  if (stop.unit == StepUnit::violation && !stop.message.empty())
    return std::any_of(violations_.begin(), violations_.end(), [&](const Violation& violation) {
      return violation.check == stop.message && violation.events.back() == event;
    });
  if (stop.unit != StepUnit::message) return (events_[event].units & unit_bit(stop.unit)) != 0;
  const std::vector<ArrowRecord>& arrows = timeline_.timeline().arrows;
  auto arrow = std::partition_point(arrows.begin(), arrows.end(),
                                    [event](const ArrowRecord& one) { return one.sent_event < event; });
  for (; arrow != arrows.end() && arrow->sent_event == event; ++arrow)
    if (type_of(*arrow) == stop.message) return true;
  return false;
}

std::string EventStore::title(uint64_t event) const {
  if (const StoryEvent* step = test_.run() != nullptr ? test_.run()->story_at(event) : nullptr;
      step != nullptr && !step->title.empty())
    return step->title;
  const size_t offset = events_[event].text_offset;
  return searched_text_.substr(offset, searched_text_.find('\n', offset) - offset);
}

std::vector<uint64_t> EventStore::find(std::string_view query, size_t max_results) const {
  std::vector<uint64_t> found;
  const auto same_letter = [](char a, char b) { return ascii_lower(a) == ascii_lower(b); };
  for (auto from = searched_text_.begin(); !query.empty() && found.size() < max_results;) {
    const auto match = std::search(from, searched_text_.end(), query.begin(), query.end(), same_letter);
    if (match == searched_text_.end()) break;
    const auto offset = static_cast<size_t>(match - searched_text_.begin());
    const auto next =
        std::partition_point(events_.begin(), events_.end(),
                             [offset](const RecordedEvent& one) { return one.text_offset <= offset; });
    found.push_back(static_cast<uint64_t>(next - events_.begin()) - 1);
    if (next == events_.end()) break;
    from = searched_text_.begin() + static_cast<std::ptrdiff_t>(next->text_offset);
  }
  return found;
}

std::span<const RecordedNote> EventStore::notes(uint64_t event) const {
  const size_t first = events_[event].first_note;
  return std::span(notes_).subspan(
      first, (event == last_event() ? notes_.size() : events_[event + 1].first_note) - first);
}

std::vector<TraceVerdict> EventStore::verdicts(uint64_t event) const {
  return checks_.verdicts(client_verdict_, violations_, event);
}

}  // namespace paxoscope::traces
