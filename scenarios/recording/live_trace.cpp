#include "scenarios/recording/live_trace.h"

#include <algorithm>
#include <span>

#include "base/text.h"
#include "scenarios/export/plain_line.h"
#include "scenarios/trace/trace_line.h"
#include "world/describe.h"

namespace paxoscope {
namespace {

/// Decided entries do not change, so only this many before the commit index are compared again.
constexpr LogIndex kRecheckedEntries = 8;

template <class Enum>
std::string enum_json(std::span<const std::string_view> names, Enum value) {
  return concat("\"", names[static_cast<size_t>(value)], "\"");
}

std::string epoch_json(const Epoch& epoch) {
  if (!epoch) return "null";
  if (epoch.configuration != 1 || epoch.priority != 0)
    return concat("[", epoch.number, ",", epoch.owner, ",", epoch.configuration, ",", epoch.priority, "]");
  return epoch.is_term && epoch.owner == 0 ? std::to_string(epoch.number)
                                           : concat("[", epoch.number, ",", epoch.owner, "]");
}

/// Returns the keys `promises` and `acks` for the replies that a protocol sends only after a disk write.
std::string persistence_claim(const MessageView& message, const ProtocolTraits& traits) {
  if (message.family != MessageFamily::reply || !message.epoch) return {};
  const std::string& name = message.name;
  if (name == "RequestVote reply" || name == "Promise") return ",\"promises\":" + epoch_json(message.epoch);
  if (name == "Yes")
    return concat(",\"acks\":", message.epoch.number);  // A transaction's number is its index.
  if (name == "Accepted" && traits.decides_one_value) return ",\"acks\":1";
  if (name != "AppendEntries reply" && name != "Accepted" && name != "PrepareOk") return {};
  const bool is_index =
      !message.value.empty() && message.value.find_first_not_of("0123456789") == std::string::npos;
  return is_index ? ",\"acks\":" + message.value : "";
}

/// Brings `reported` up to date with `now`. Returns the changes as `write` formats them; a removed value is
/// empty.
template <class Write>
std::string changed_items(std::map<std::string, std::string>& reported,
                          const std::vector<std::pair<std::string, std::string>>& now, const Write& write) {
  std::string changes;
  std::map<std::string, std::string> before = std::exchange(reported, {});
  for (const auto& [key, value] : now) {
    if (before[key] != value) changes += concat(changes.empty() ? "" : ",", write(key, value));
    before.erase(key);
    reported[key] = value;
  }
  for (const auto& [key, value] : before) changes += concat(changes.empty() ? "" : ",", write(key, ""));
  return changes;
}

}  // namespace

void write_live_trace(Run& run, const std::function<void(const std::string&)>& write) {
  LiveTraceWriter writer;
  for (uint64_t event = 0, last = run.event(); event <= last; ++event) {
    run.seek(event);
    write(writer.lines(run));
  }
}

std::string LiveTraceWriter::lines(const Run& run) {
  const World world = run.situation().world;
  if (run.event() == 0) write_header(run, world);
  line_start_ = concat("{\"e\":", run.event(), ",\"t\":", world.now_us());
  const EventView event = explain_ ? run.observe({1, 0}).event : EventView();
  title_ = event.title;
  write_cause(run);
  const EventKind kind = run.timeline().origins[run.event()].kind;
  const bool may_affect_all = run.event() == 0 || kind == EventKind::action || kind == EventKind::script;
  if (may_affect_all) write_links(world);
  for (const World::Host& host : world.hosts())
    if (may_affect_all || host.id == world.touched()) write_server(world, host);
  for (const NoteView& note : event.notes)
    write_line(note.server, "note",
               concat(",\"rule\":", json_string_literal(note.rule),
                      ",\"text\":", json_string_literal(note.sentence)));
  write_messages(run, world);
  write_operations(world.history());
  if (text_.empty()) write_line(run.timeline().origins[run.event()].server, "event");
  return std::exchange(text_, {});
}

void LiveTraceWriter::write_header(const Run& run, const World& world) {
  std::string servers;
  for (const World::Host& host : world.hosts()) servers += concat(servers.empty() ? "" : ",", host.id);
  const std::string_view id = world.protocol().info().id;
  const bool terms = world.traits().leader_per_number || id.starts_with("vr") || id == "2pc";
  text_ = concat(R"({"trace":1,"protocol":)", json_string_literal(id),
                 ",\"title\":", json_string_literal(run.scenario().title), ",\"servers\":[", servers,
                 "],\"terms\":", terms ? "true" : "false", ",\"complete\":true}\n");
}

/// Writes the line that says what kind of event this is.
void LiveTraceWriter::write_cause(const Run& run) {
  const OriginRecord& origin = run.timeline().origins[run.event()];
  if (origin.kind == EventKind::timer) write_line(origin.server, "timer");
  if (origin.kind == EventKind::disk) write_line(origin.server, "durable");
  if (origin.kind == EventKind::action || origin.kind == EventKind::script)
    write_line(origin.server, "action");
  std::erase_if(flying_, [&](size_t position) {
    const ArrowRecord& arrow = run.timeline().arrows[position];
    if (arrow.fate == MessageFate::flying || arrow.end_event != run.event()) return false;
    write_line(arrow.to, arrow.fate == MessageFate::delivered ? "receive" : "drop",
               concat(",\"m\":", arrow.message_id));
    return true;
  });
}

void LiveTraceWriter::write_links(const World& world) {
  for (const World::Host& from : world.hosts())
    for (const World::Host& to : world.hosts()) {
      if (from.id == to.id) continue;
      const bool up = world.link(from.id, to.id).up;
      if (up != contains(cut_links_[from.id], to.id)) continue;
      cut_links_[from.id] ^= server_bit(to.id);
      write_line(from.id, "link", concat(",\"to\":", to.id, ",\"up\":", up ? "true" : "false"));
    }
}

void LiveTraceWriter::write_server(const World& world, const World::Host& host) {
  bool all = !servers_.contains(host.id);
  Reported& reported = servers_[host.id];
  if (host.status != reported.view.status) {
    const bool restarts = reported.view.status == ServerStatus::down;
    if (restarts) write_line(host.id, "start");
    if (host.status == ServerStatus::up && !restarts) write_line(host.id, "resume");
    if (host.status != ServerStatus::up)
      write_line(host.id, "stop", host.status == ServerStatus::paused ? R"(,"why":"pause")" : "");
    all = true;
  }
  if (all) {
    reported.entries.clear();
    reported.disk.clear();
  }

  const DiskFacts stored = host.storage().facts();
  const LogIndex settled = all ? 0 : std::min({reported.view.decided_index, stored.decided, stored.length});
  const LogWindow window{settled - std::min(settled, kRecheckedEntries) + 1, UINT32_MAX};
  ServerView view;
  view.id = host.id;
  view.status = host.status;
  view.state_lost = host.state_lost;
  if (host.server)
    host.server->describe(window, view);
  else
    host.disk.content().describe(window, view);

  const ServerView& old = reported.view;
  std::string changes;
  if (all || view.role != old.role || view.leads != old.leads || view.role_text != old.role_text ||
      (explain_ && view.activity != old.activity)) {
    changes +=
        concat(",\"role\":", enum_json(traces::kRoleNames, view.role),
               ",\"role_text\":", json_string_literal(view.role_text), ",\"leads\":", epoch_json(view.leads));
    if (explain_) changes += ",\"activity\":" + json_string_literal(view.activity);
  }
  if (all || view.epoch != old.epoch) changes += ",\"promised\":" + epoch_json(view.epoch);
  const std::string entries = changed_entries(view, window.first, reported);
  if (all || !entries.empty() || view.log_length != old.log_length)
    changes += concat(entries, ",\"length\":", view.log_length);
  if (all || view.decided_index != old.decided_index) changes += concat(",\"decided\":", view.decided_index);
  if (view.trimmed_to != old.trimmed_to || view.snapshot_to != old.snapshot_to)
    changes += concat(",\"snapshot\":", view.snapshot_to, ",\"trimmed\":", view.trimmed_to);
  if (world.traits().keeps_disks && world.traits().has_log) {
    const DiskFacts disk = world.disk_of(host).facts();
    const std::string on_disk =
        concat(",\"disk_promised\":", epoch_json(disk.promised), ",\"disk_length\":", disk.length);
    if (std::exchange(reported.disk, on_disk) != on_disk) changes += on_disk;
  }

  std::vector<std::pair<std::string, std::string>> registers, fields;
  for (const RegisterCell& cell : view.registers)
    registers.emplace_back(cell.key, concat(",\"label\":", json_string_literal(cell.value),
                                            ",\"epoch\":", epoch_json(cell.stamp)));
  for (const Field& field : view.fields)
    if (explain_) fields.emplace_back(field.name, field.value.text);
  const std::string register_changes =
      changed_items(reported.registers, registers, [](const std::string& key, const std::string& rest) {
        return concat("{\"key\":", json_string_literal(key), rest, "}");
      });
  const std::string field_changes =
      changed_items(reported.fields, fields, [](const std::string& name, const std::string& value) {
        return concat(json_string_literal(name), ":", json_string_literal(value));
      });
  if (!register_changes.empty()) changes += concat(",\"registers\":[", register_changes, "]");
  if (!field_changes.empty()) changes += concat(",\"fields\":{", field_changes, "}");
  if (!changes.empty()) write_line(host.id, "state", changes);
  reported.view = std::move(view);
}

/// Returns the keys `first` and `entries`, from the first to the last changed entry at or after `first`.
std::string LiveTraceWriter::changed_entries(const ServerView& view, LogIndex first, Reported& reported) {
  std::map<LogIndex, std::string>& entries = reported.entries;
  entries.erase(entries.upper_bound(view.log_length), entries.end());
  entries.erase(entries.begin(), entries.upper_bound(view.trimmed_to));
  LogIndex first_changed = 0, last_changed = 0;
  auto cell = view.cells.begin();
  for (LogIndex index = std::max(first, view.trimmed_to + 1); index <= view.log_length; ++index) {
    while (cell != view.cells.end() && cell->index < index) ++cell;
    std::string json = "null";
    if (cell != view.cells.end() && cell->index == index)
      json = concat(
          "{\"label\":", json_string_literal(cell->label), ",\"epoch\":", epoch_json(cell->epoch),
          ",\"id\":\"", cell->attempt_id, "\"",
          cell->state == CellState::stop_sign ? ",\"stop_sign\":true" : "",
          cell->state == CellState::decided && index > view.decided_index ? ",\"decided\":true" : "", "}");
    if (std::exchange(entries[index], json) == json) continue;
    if (first_changed == 0) first_changed = index;
    last_changed = index;
  }
  if (first_changed == 0) return {};
  std::string text = concat(",\"first\":", first_changed, ",\"entries\":[");
  for (LogIndex index = first_changed; index <= last_changed; ++index)
    text += concat(entries[index], index < last_changed ? "," : "]");
  return text;
}

void LiveTraceWriter::write_messages(const Run& run, const World& world) {
  const std::vector<ArrowRecord>& arrows = run.timeline().arrows;
  std::vector<const World::Flight*> flights;
  for (; arrows_written_ < arrows.size() && arrows[arrows_written_].sent_event <= run.event();
       ++arrows_written_) {
    const ArrowRecord& arrow = arrows[arrows_written_];
    std::string rest = concat(",\"to\":", arrow.to, ",\"m\":", arrow.message_id,
                              ",\"name\":", json_string_literal(arrow.name),
                              ",\"family\":", enum_json(traces::kFamilyNames, arrow.family));
    if (arrow.epoch) rest += ",\"epoch\":" + epoch_json(arrow.epoch);
    if (arrow.family != MessageFamily::heartbeat) {
      if (flights.empty()) flights = world.flights();
      const auto flight = std::find_if(flights.rbegin(), flights.rend(), [&arrow](const World::Flight* one) {
        return one->info.id == arrow.message_id;
      });
      const MessageView message = flight == flights.rend()
                                      ? MessageView()
                                      : describe(world.protocol(), (*flight)->info, (*flight)->message);
      if (!message.value.empty()) rest += ",\"value\":" + json_string_literal(message.value);
      // A copy that an action makes of a message in flight was not sent by the server.
      const bool by_server = world.touched() == arrow.from;
      if (by_server && world.traits().keeps_disks) rest += persistence_claim(message, world.traits());
    }
    const bool lost = arrow.fate != MessageFate::flying && arrow.end_event == run.event();
    write_line(arrow.from, "send", rest);
    if (lost)
      write_line(arrow.to, "drop", concat(",\"m\":", arrow.message_id));
    else
      flying_.push_back(arrows_written_);
  }
}

void LiveTraceWriter::write_operations(const History& history) {
  while (history_written_ < history.length()) {
    const HistoryEvent& event = history.at(++history_written_);
    if (event.kind == HistoryEventKind::asked) continue;
    const Command& command = event.command;
    const Operation operation = parse_operation(command.label());
    std::string rest = ",\"op\":" + json_string_literal(operation_id(command.client, command.number));
    if (event.kind == HistoryEventKind::invoked) {
      static_assert(static_cast<size_t>(OperationKind::none) == 5);
      static constexpr std::string_view kTypes[] = {"put", "get", "del", "append", "cas", "none"};
      rest += concat(",\"client\":", command.client, ",\"f\":", enum_json(kTypes, operation.kind),
                     ",\"key\":", json_string_literal(operation.key));
      if (!operation.value.empty()) rest += ",\"value\":" + json_string_literal(operation.value);
      if (operation.kind == OperationKind::cas)
        rest += ",\"expected\":" + json_string_literal(operation.expected);
      if (operation.kind == OperationKind::none) rest += ",\"label\":" + json_string_literal(command.label());
    } else if (event.kind != HistoryEventKind::ok) {
      rest += event.kind == HistoryEventKind::failed ? R"(,"result":"failed")" : R"(,"result":"unknown")";
    } else if (has_result(operation.kind)) {
      rest += ",\"value\":" + json_string_literal(event.text.view());
    }
    write_line(event.server != 0 ? event.server : servers_.begin()->first, event.ends() ? "answer" : "ask",
               rest);
  }
  if (history.full() && !std::exchange(history_ended_, true)) {
    write_line(0, "gap");
    servers_.clear();
  }
}

void LiveTraceWriter::write_line(ServerId server, std::string_view kind, const std::string& rest) {
  text_ += concat(line_start_, ",\"s\":", server, ",\"k\":\"", kind, "\"", rest);
  if (!title_.empty()) text_ += ",\"title\":" + json_string_literal(std::exchange(title_, {}));
  text_ += "}\n";
}

}  // namespace paxoscope
