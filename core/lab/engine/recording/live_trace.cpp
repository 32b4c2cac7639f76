#include "engine/recording/live_trace.h"

#include <algorithm>
#include <iterator>

#include "base/text.h"
#include "trace/events.h"
#include "trace/trace_writer.h"
#include "world/describe.h"

namespace paxoscope {
namespace {

/// Decided entries do not change, so only this many before the commit index are compared again.
constexpr LogIndex kRecheckedEntries = 8;
/// While a log only grows, this many of its undecided entries are compared again, because a disabled rule may
/// replace one and keep those after it.
constexpr LogIndex kRecheckedOpenEntries = 32;

traces::OperationType traced_type(OperationKind kind) {
  switch (kind) {
    case OperationKind::put:
      return traces::OperationType::put;
    case OperationKind::get:
      return traces::OperationType::get;
    case OperationKind::del:
      return traces::OperationType::del;
    case OperationKind::append:
      return traces::OperationType::append;
    case OperationKind::cas:
      return traces::OperationType::cas;
    case OperationKind::none:
      break;
  }
  return traces::OperationType::none;
}

traces::TraceLine traced_operation(const HistoryEvent& event, traces::TextPool& texts) {
  const Command& command = event.command;
  const Operation operation = parse_operation(command.label());
  const std::string id = operation_id(command.client, command.number);
  if (event.kind == HistoryEventKind::invoked) {
    traces::ClientRequest request{.client = command.client,
                                  .type = traced_type(operation.kind),
                                  .key = operation.key,
                                  .expected = operation.expected};
    if (!operation.value.empty()) request.value = operation.value;
    if (operation.kind == OperationKind::none) request.label = command.label();
    return traces::ask_event(id, request, texts);
  }
  traces::ClientResponse response;
  if (event.kind != HistoryEventKind::ok) {
    response.end = event.kind == HistoryEventKind::failed ? OperationEnd::failed : OperationEnd::unknown;
  } else if (has_result(operation.kind)) {
    response.value = event.text.view();
    response.key_missing = event.text.view().empty();
  }
  return traces::answer_event(id, response, texts);
}

/// Returns whether the script or the user has an action of this kind.
bool has_action_of_kind(const Run& run, ActionKind kind) {
  for (const ScenarioStep& step : run.scenario().steps)
    for (const Action& action : step.actions)
      if (action.kind == kind) return true;
  return std::any_of(run.journal().begin(), run.journal().end(),
                     [&](const JournalEntry& entry) { return entry.action.kind == kind; });
}

}  // namespace

void write_live_trace(Run& run, const std::function<void(const std::string&)>& write, uint64_t first) {
  LiveTraceWriter writer;
  for (uint64_t event = first, last = run.event(); event <= last; ++event) {
    run.seek(event);
    write(writer.lines(run));
  }
}

std::string latest_live_trace(Run& run) {
  std::string text;
  write_live_trace(
      run, [&text](const std::string& lines) { text += lines; },
      run.event() - std::min(run.event(), kMaxExportedEvents));
  return text;
}

std::string LiveTraceWriter::lines(const Run& run) {
  const World& world = run.world();
  if (!first_event_) begin(run, world);
  step_ = run.event() - *first_event_;
  time_us_ = world.now_us();
  const EventView event = explain_ ? run.describe_event({}) : EventView();  // A trace has letters.
  title_ = event.title;
  write_cause(run);
  const OriginRecord& origin = run.timeline().origins[run.event()];
  const bool may_affect_all =
      step_ == 0 || origin.kind == EventKind::action || origin.kind == EventKind::script;
  if (may_affect_all) {
    write_marks(world);
    write_links(world);
  }
  for (const World::Host& host : world.hosts())
    if (may_affect_all || host.id == world.touched()) write_server(world, host);
  for (const NoteView& note : event.notes)
    write(note.server, traces::note_event(note.rule, note.sentence, texts_));
  write_messages(run, world);
  write_operations(world.history());
  if (text_.empty()) write(origin.server, traces::plain_event(traces::LineKind::event));
  if (!event.reasons.empty()) write(origin.server, traces::reasons_event(event.reasons, texts_));
  return std::exchange(text_, {});
}

/// Writes the header. A trace that begins later than the run lacks the earlier client operations.
void LiveTraceWriter::begin(const Run& run, const World& world) {
  first_event_ = run.event();
  traces::TraceHeader header = traces::header_for(world.protocol().info(), texts_);
  header.title = texts_.intern(run.scenario().title);
  for (const World::Host& host : world.hosts()) header.servers |= server_bit(host.id);
  has_details_ = world.traits().has_shadow_log || has_action_of_kind(run, ActionKind::reconfigure);
  // check_output_kind() tells a simulated trace from a recording by this name.
  header.clock = texts_.intern("Paxoscope simulation");
  header.complete = run.event() == 0;
  text_ = traces::header_line(header, texts_);
  if (!header.complete) history_written_ = world.history().length();
}

/// Writes the line that says what kind of event this is.
void LiveTraceWriter::write_cause(const Run& run) {
  const OriginRecord& origin = run.timeline().origins[run.event()];
  if (origin.kind == EventKind::timer) write(origin.server, traces::plain_event(traces::LineKind::timer));
  if (origin.kind == EventKind::disk) write(origin.server, traces::plain_event(traces::LineKind::durable));
  if (origin.kind == EventKind::action || origin.kind == EventKind::script)
    write(origin.server, traces::plain_event(traces::LineKind::action));
  std::erase_if(flying_, [&](size_t position) {
    const ArrowRecord& arrow = run.timeline().arrows[position];
    if (arrow.fate == MessageFate::flying || arrow.end_event != run.event()) return false;
    if (arrow.fate == MessageFate::delivered)
      write(arrow.to,
            traces::receive_event(
                {concat(arrow.message_id), arrow.from, arrow.to, type_of(arrow), arrow.epoch}, texts_));
    else
      write_drop(arrow);
    return true;
  });
}

void LiveTraceWriter::write_marks(const World& world) {
  for (const ServerId server : servers_in(world.marked() & ~byzantine_))
    write(server, traces::plain_event(traces::LineKind::byzantine));
  byzantine_ = world.marked();
}

void LiveTraceWriter::write_links(const World& world) {
  for (const World::Host& from : world.hosts())
    for (const World::Host& to : world.hosts()) {
      if (from.id == to.id) continue;
      const bool up = world.link(from.id, to.id).up;
      const std::pair link(from.id, to.id);
      if (up ? cut_links_.erase(link) == 0 : !cut_links_.insert(link).second) continue;
      traces::TraceLine event = traces::plain_event(traces::LineKind::link);
      event.peer = to.id;
      event.up = up;
      write(from.id, std::move(event));
    }
}

void LiveTraceWriter::write_server(const World& world, const World::Host& host) {
  bool all = !servers_.contains(host.id);
  Reported& reported = servers_[host.id];
  if (host.status != reported.view.status) {
    const bool restarts = reported.view.status == ServerStatus::down;
    if (restarts) write(host.id, traces::plain_event(traces::LineKind::start));
    if (host.status == ServerStatus::up && !restarts)
      write(host.id, traces::plain_event(traces::LineKind::resume));
    if (host.status != ServerStatus::up)
      write(host.id, traces::stop_event(host.status == ServerStatus::paused ? traces::StopReason::pause
                                                                            : traces::StopReason::crash));
    all = true;
  }
  if (all) {
    reported.description.forget_role();
    reported.entries.clear();
    reported.disk.reset();
    reported.details = {};
  }

  const LogIndex unchanged = unchanged_entries(world, host, reported);
  const LogWindow window{all ? 1 : unchanged + 1, UINT32_MAX};
  ServerView view;
  view.id = host.id;
  view.status = host.status;
  view.state_lost = host.state_lost;
  if (host.server)
    host.server->describe(window, view);
  else
    host.disk.content().describe(window, view);
  if (!explain_) {
    view.activity.clear();
    view.fields.clear();
  }

  const ServerView& old = reported.view;
  traces::StateReport state;
  reported.description.add_changes(view, state, texts_);
  if (state.role) state.leads = view.leads;
  if (all || view.epoch != old.epoch) state.promised = view.epoch;
  add_changed_entries(view, window.first, reported, state);
  if (all || !state.entries.empty() || view.log_length != old.log_length) state.length = view.log_length;
  if (all || view.decided_index != old.decided_index) state.decided = view.decided_index;
  if (view.trimmed_to != old.trimmed_to || view.snapshot_to != old.snapshot_to) {
    state.snapshot = view.snapshot_to;
    state.trimmed = view.trimmed_to;
  }
  if (world.traits().keeps_disks && world.traits().has_log) {
    const DiskFacts disk = world.disk_of(host).facts();
    if (const std::pair on_disk(disk.promised, disk.length);
        std::exchange(reported.disk, on_disk) != on_disk) {
      state.disk_promised = disk.promised;
      state.disk_length = disk.length;
    }
  }
  if (has_details_ && host.server) add_details(world, host, view, reported.details);
  reported.details.take(state);
  if (auto event = traces::state_event(std::move(state))) write(host.id, std::move(*event));
  reported.view = std::move(view);
}

LogIndex LiveTraceWriter::unchanged_entries(const World& world, const World::Host& host, Reported& reported) {
  const Durable<Command>& storage = host.storage();
  const DiskFacts stored = storage.facts();
  const LogEnd end{stored.length, storage.identity(stored.length), storage.accepted().ballot, stored.decided,
                   host.scheduled_write};
  const LogEnd old = std::exchange(reported.end, end);
  const LogIndex settled = std::min({reported.view.decided_index, stored.decided, stored.length});
  const LogIndex decided = settled - std::min(settled, kRecheckedEntries);
  // Without a quorum, the undecided entries pile up. Unless the log has gaps, the last one vouches for them.
  const bool has_only_grown =
      end.ballot == old.ballot && end.decided == old.decided && end.length >= old.length &&
      (world.traits().has_gaps ? end.write == old.write : storage.identity(old.length) == old.identity);
  return has_only_grown ? std::max(decided, old.length - std::min(old.length, kRecheckedOpenEntries))
                        : decided;
}

void LiveTraceWriter::add_details(const World& world, const World::Host& host, const ServerView& view,
                                  traces::DetailDiff& details) {
  details.add_server(view, *host.server, texts_);
  std::vector<News<Command>> open;
  if (is_twin(host.id) || !host.server->open_attempts(open)) return;
  for (const World::Told& told : world.told())
    if (told.server == host.id) details.add_outcome(told.news, texts_);
  details.add_open(
      open, [](const News<Command>& news) { return news.value->label(); }, texts_);
}

/// Adds the entries from the first to the last changed one at or after `first`.
void LiveTraceWriter::add_changed_entries(const ServerView& view, LogIndex first, Reported& reported,
                                          traces::StateReport& state) {
  const auto entry_at = [&view](LogIndex index, traces::TextPool& texts) {
    const auto cell = std::partition_point(view.cells.begin(), view.cells.end(),
                                           [index](const LogCell& one) { return one.index < index; });
    if (cell == view.cells.end() || cell->index != index) return traces::kHole;
    return traces::entry_of(*cell, concat(cell->attempt_id), view.decided_index, texts);
  };
  std::map<LogIndex, traces::ReportedEntry>& entries = reported.entries;
  entries.erase(entries.upper_bound(view.log_length), entries.end());
  entries.erase(entries.begin(), entries.upper_bound(view.trimmed_to));
  LogIndex first_changed = 0, last_changed = 0;
  for (LogIndex index = std::max(first, view.trimmed_to + 1); index <= view.log_length; ++index) {
    const traces::ReportedEntry entry = entry_at(index, entry_texts_);
    if (std::exchange(entries[index], entry) == entry) continue;
    if (first_changed == 0) first_changed = index;
    last_changed = index;
  }
  if (first_changed == 0) return;
  state.first = first_changed;
  for (LogIndex index = first_changed; index <= last_changed; ++index)
    state.entries.push_back(entry_at(index, texts_));
}

void LiveTraceWriter::write_messages(const Run& run, const World& world) {
  const std::vector<ArrowRecord>& arrows = run.timeline().arrows;
  std::vector<size_t> unsent;
  const auto is_released = [&](size_t position) { return arrows[position].released_event == run.event(); };
  // Only an action releases a message, and a standing lie may have withheld thousands.
  if (const EventKind kind = run.timeline().origins[run.event()].kind;
      kind == EventKind::action || kind == EventKind::script) {
    std::copy_if(in_tray_.begin(), in_tray_.end(), std::back_inserter(unsent), is_released);
    std::erase_if(in_tray_, is_released);
  }
  for (; arrows_written_ < arrows.size() && arrows[arrows_written_].sent_event <= run.event();
       ++arrows_written_) {
    const ArrowRecord& arrow = arrows[arrows_written_];
    const bool ended = arrow.fate != MessageFate::flying && arrow.end_event <= run.event();
    if (!ended || arrow.sent_event == run.event())
      unsent.push_back(arrows_written_);  // Else it precedes the trace.
  }
  if (unsent.empty()) return;
  const std::vector<const World::Flight*> flights = world.flights();
  for (const size_t position : unsent) write_send(run, position, flights);
}

void LiveTraceWriter::write_send(const Run& run, size_t position,
                                 std::span<const World::Flight* const> flights) {
  const World& world = run.world();
  const ArrowRecord& arrow = run.timeline().arrows[position];
  const bool ended = arrow.fate != MessageFate::flying && arrow.end_event <= run.event();
  const auto flight =
      std::partition_point(flights.begin(), flights.end(),
                           [&arrow](const World::Flight* one) { return one->info.id < arrow.message_id; });
  const bool is_flying = flight != flights.end() && (*flight)->info.id == arrow.message_id;
  if (arrow.tray == TrayState::waiting || arrow.tray == TrayState::withheld || (!is_flying && !ended))
    return in_tray_.push_back(position);
  MessageView message;
  if (is_flying) message = describe(world.protocol(), (*flight)->info, (*flight)->message);
  traces::TraceLine event = traces::send_event(
      {concat(arrow.message_id), arrow.from, arrow.to, type_of(arrow), arrow.epoch}, texts_);
  traces::add_description(arrow.family, message.value, event, texts_);
  traces::add_fields(message.fields, event, texts_);
  // A copy that an action makes of a message in flight was not sent by the server.
  const bool by_server = arrow.sent_event == run.event() && world.touched() == arrow.from;
  if (by_server && world.traits().keeps_disks)
    traces::add_persistence_claim(arrow.traits.persisted, message.acknowledged, event);
  write(arrow.from, std::move(event));
  if (ended)
    write_drop(arrow);
  else
    flying_.push_back(position);
}

void LiveTraceWriter::write_drop(const ArrowRecord& arrow) {
  traces::TraceLine event = traces::plain_event(traces::LineKind::drop);
  event.id = texts_.intern(concat(arrow.message_id));
  write(arrow.to, std::move(event));
}

void LiveTraceWriter::write_operations(const History& history) {
  while (history_written_ < history.length()) {
    const HistoryEvent& event = history.at(++history_written_);
    if (event.kind == HistoryEventKind::asked) continue;
    write(event.server != 0 ? event.server : servers_.begin()->first, traced_operation(event, texts_));
  }
  if (history.full() && !std::exchange(history_ended_, true) && step_ != 0) {
    write(0, traces::plain_event(traces::LineKind::gap));
    servers_.clear();
  }
}

void LiveTraceWriter::write(ServerId server, traces::TraceLine event) {
  event.server = server;
  event.time_us = time_us_;
  event.title = texts_.intern(std::exchange(title_, {}));
  text_ += traces::event_line(event, texts_, 0, step_);
  texts_.clear();
}

}  // namespace paxoscope
