#include "trace/etcd_events.h"

#include <algorithm>
#include <charconv>
#include <ctime>

#include "base/sort_items.h"
#include "base/text.h"
#include "trace/line_decoder.h"

namespace paxoscope::traces {
namespace {

/// Bounds the entries that are inferred, because a short line can claim any number of them.
constexpr uint64_t kMaxInferredEntries = 2'000'000;
/// Of several equal messages in flight, one that is this much older than the newest is taken to be lost.
constexpr TimeUs kEtcdLossUs = 100'000;

constexpr std::string_view kEtcdNodeKey = "\"nid\"";

/// Names what etcd/raft's state_trace.go does not write. The keys around `event` belong to the logger.
void add_unknown_etcd_names(const JsonValue& body, UnknownNames& unknown) {
  constexpr std::string_view kLocalEvents[] = {"InitState",    "BecomeCandidate", "BecomeFollower",
                                               "BecomeLeader", "Commit",          "Replicate",
                                               "ChangeConf",   "ApplyConfChange", "Ready"};
  const JsonValue& message = body["msg"];
  const std::string_view name = body["name"].text;
  const bool is_message = message.given() && (name.starts_with("Send") || name.starts_with("Receive"));
  if (!is_message &&
      std::find(std::begin(kLocalEvents), std::end(kLocalEvents), name) == std::end(kLocalEvents))
    unknown.add(UnknownNames::Category::etcd_event, name);
  // No check needs these keys. Looking them up marks them as understood.
  for (const char* key : {"conf", "prop"}) body[key];
  for (const char* key : {"vote", "rejectHint"}) message[key];
  for (const JsonValue* object : {&body, &body["state"], &message}) unknown.add_unread_keys(*object);
}

Epoch etcd_term(uint64_t term) {
  return {.number = term, .is_term = term != 0};
}

/// Reads zap's `ts`: seconds since 1970, or ISO 8601 text such as 2024-04-05T15:08:49.602+02:00.
std::optional<TimeUs> zap_time(const JsonValue& value) {
  if (const auto number = value.scaled(1e6, kMaxTraceTimeUs)) return number;
  const std::string_view text = value.text;
  const auto digits = [](std::string_view part) {
    int number = 0;
    return std::from_chars(part.data(), part.data() + part.size(), number).ptr == part.data() + part.size()
               ? number
               : -1;
  };
  if (text.size() < 20 || text[10] != 'T') return {};
  std::tm time = {};
  time.tm_year = digits(text.substr(0, 4)) - 1900;
  time.tm_mon = digits(text.substr(5, 2)) - 1;
  time.tm_mday = digits(text.substr(8, 2));
  time.tm_hour = digits(text.substr(11, 2));
  time.tm_min = digits(text.substr(14, 2));
  time.tm_sec = digits(text.substr(17, 2));
  const size_t zone = text.find_first_of("Z+-", 19);
  if (zone == std::string_view::npos || time.tm_year < 70 || time.tm_year > 300) return {};
  const int micros =
      digits((std::string(text.substr(19, zone - 19)) + (zone == 19 ? ".000000" : "000000")).substr(1, 6));
  const int zone_minutes =
      text[zone] == 'Z' ? 0 : digits(text.substr(zone + 1, 2)) * 60 + digits(text.substr(text.size() - 2));
  if (std::min({time.tm_mon, time.tm_mday, time.tm_hour, time.tm_min, time.tm_sec, micros, zone_minutes}) < 0)
    return {};
  const TimeUs seconds = TimeUs{::timegm(&time)} + TimeUs{text[zone] == '-' ? 60 : -60} * zone_minutes;
  return seconds * 1'000'000 + micros;
}

class EtcdConverter {
 public:
  EtcdConverter(std::map<uint64_t, ServerId> ids, TextPool& texts) : ids_(std::move(ids)), texts_(texts) {}

  void convert(const EtcdEvent& event) {
    const std::string& name = texts_.raw(event.name);
    const bool has_message = event.message.from != 0 && event.message.to != 0;
    const LineKind kind = name == "InitState"                          ? LineKind::start
                          : has_message && name.starts_with("Send")    ? LineKind::send
                          : has_message && name.starts_with("Receive") ? LineKind::receive
                                                                       : LineKind::other;
    TraceLine line = line_of(event, kind);
    line.name = event.name;
    line.quiet = kind == LineKind::other;
    Node& node = nodes_[line.server];
    if (kind == LineKind::start) node = Node();

    // etcd repeats the state on every line; only its changes are passed on.
    TraceLine state = line_of(event, LineKind::state);
    state.state = report_changes(event, kind, node);
    if (kind == LineKind::send || kind == LineKind::receive) describe_message(event, node, line);
    if (state.state == nullptr) return lines_.push_back(std::move(line));
    if (kind == LineKind::other) return lines_.push_back(std::move(state));
    state.same_step = true;
    lines_.push_back(std::move(line));
    lines_.push_back(std::move(state));
  }

  std::vector<TraceLine> take_lines() { return std::move(lines_); }

 private:
  struct Flight {
    TextId id = 0;
    TimeUs sent_us = 0;
    std::vector<uint64_t> terms;  ///< The term of each entry, 0 if it is unknown; empty if none is known.
  };
  struct Node {
    std::optional<EtcdEvent::State> state;
    std::map<LogIndex, uint64_t> terms;
    std::optional<EtcdEvent::Message> append;  ///< A received message with entries that has no response yet.
    std::vector<uint64_t> append_terms;
    bool log_in_doubt = false;  ///< It may have taken entries that are not accounted for.
  };

  TraceLine line_of(const EtcdEvent& event, LineKind kind) {
    TraceLine line;
    line.kind = kind;
    line.server = ids_[event.node];
    line.file = event.file;
    line.file_line = event.file_line;
    line.time_us = event.time_us;
    return line;
  }

  bool can_infer(uint64_t count) {
    if (count > kMaxInferredEntries - inferred_) return false;
    inferred_ += count;
    return true;
  }

  /// Returns null if nothing has changed.
  std::unique_ptr<StateReport> report_changes(const EtcdEvent& event, LineKind kind, Node& node) {
    const EtcdEvent::State& now = event.state;
    const EtcdEvent::State before = node.state.value_or(now);
    auto report = std::make_unique<StateReport>();
    std::vector<uint64_t> terms;
    const bool responds = kind == LineKind::send && node.append && event.message.to == node.append->from &&
                          texts_.raw(event.message.type) == "MsgAppResp";
    if (responds && !event.message.reject) {
      const bool took_all = event.message.index == node.append->index + node.append->entries;
      if (took_all && !node.append_terms.empty())
        terms = std::move(node.append_terms);
      else
        node.log_in_doubt = true;
      report->first = node.append->index + 1;
    } else if (before.role == Role::leader && now.role == Role::leader && before.term == now.term &&
               now.length > before.length && can_infer(now.length - before.length)) {
      terms.assign(now.length - before.length, now.term);
      report->first = before.length + 1;
    } else if (!responds && node.append && (now.commit != before.commit || now.length != before.length)) {
      node.log_in_doubt = true;
    }
    if (responds) node.append.reset();
    report->forgets_undecided = std::exchange(node.log_in_doubt, false);
    if (node.state == now && terms.empty() && !report->forgets_undecided) return nullptr;

    const LogIndex kept = report->forgets_undecided ? std::min(before.commit, now.length) : now.length;
    node.terms.erase(node.terms.upper_bound(kept), node.terms.end());
    for (const uint64_t term : terms) {
      node.terms[report->first + report->entries.size()] = term;
      ReportedEntry& entry = report->entries.emplace_back();
      if (term == 0) continue;
      entry.kind = ReportedEntry::Kind::entry;
      entry.label = texts_.intern(concat("t", term));
      entry.epoch = etcd_term(term);
    }
    node.state = now;
    report->role = now.role;
    report->promised = etcd_term(now.term);
    report->length = now.length;
    report->decided = now.commit;
    const auto vote = ids_.find(now.vote);
    report->voted_for = vote == ids_.end() ? 0 : vote->second;
    report->fields.emplace_back(texts_.intern("Voted for"), texts_.intern(server_label(report->voted_for)));
    return report;
  }

  void describe_message(const EtcdEvent& event, Node& node, TraceLine& line) {
    const EtcdEvent::Message& message = event.message;
    const std::string& type = texts_.raw(message.type);
    const bool is_append = type == "MsgApp";
    line.peer = ids_[line.kind == LineKind::send ? message.to : message.from];
    line.name = message.type;
    line.epoch = etcd_term(message.term);
    line.family = message.reject ? MessageFamily::refusal : guess_family(type);
    if (is_append && message.entries != 0)
      line.text = texts_.intern(std::to_string(message.index + message.entries));
    if (type == "MsgAppResp") line.text = texts_.intern(std::to_string(message.index));
    // etcd logs a vote before it is on disk, and sends it afterwards. So only its arrival binds the voter.
    if (type == "MsgVoteResp" && line.kind == LineKind::receive)
      line.claim = std::make_unique<PersistenceClaim>(PersistenceClaim{.promises = line.epoch});

    std::deque<Flight>& flights = flights_[message];
    Flight flight;
    if (line.kind == LineKind::send) {
      flight.id = line.id = texts_.intern(concat("etcd ", ++sent_));
      flight.sent_us = event.time_us;
      if (is_append && can_infer(message.entries))
        for (LogIndex index = message.index + 1; index <= message.index + message.entries; ++index) {
          const auto known = node.terms.find(index);
          flight.terms.push_back(known == node.terms.end() ? 0 : known->second);
        }
      return flights.push_back(std::move(flight));
    }
    while (flights.size() > 1 && flights.front().sent_us < flights.back().sent_us - kEtcdLossUs)
      flights.pop_front();
    if (!flights.empty()) {
      flight = std::move(flights.front());
      flights.pop_front();
    }
    if (flights.empty()) flights_.erase(message);
    line.id = flight.id;
    if (!(is_append && message.entries != 0) && type != "MsgSnap") return;
    if (message.term < event.state.term) return;  // A stale leader's entries are ignored.
    node.log_in_doubt = node.append.has_value();
    node.append = message;
    node.append_terms = std::move(flight.terms);
  }

  std::map<uint64_t, ServerId> ids_;
  TextPool& texts_;
  std::map<ServerId, Node> nodes_;
  std::map<EtcdEvent::Message, std::deque<Flight>> flights_;
  std::vector<TraceLine> lines_;
  uint64_t sent_ = 0, inferred_ = 0;
};

}  // namespace

Result<const JsonValue*> find_etcd_event(std::string_view line, JsonParser& parser) {
  constexpr int kMaxPrefixBraces = 8;
  const size_t event_key = line.find("\"event\"");
  if (line.find(kEtcdNodeKey, event_key) == std::string_view::npos) return nullptr;
  const size_t first = line.find('{'), last = line.rfind('}');
  size_t start = first;
  for (int tries = 0; start < event_key && last != std::string_view::npos && tries <= kMaxPrefixBraces;
       ++tries) {
    if (const auto json = parser.parse_line(line.substr(start, last + 1 - start)))
      return (**json)["event"]["nid"].given() ? *json : nullptr;
    start = line.find('{', start + 1);
  }
  // Skipping a damaged event could make the other events prove something that never happened.
  if (first < event_key) return parser.parse_line(line.substr(first));
  return nullptr;
}

bool has_etcd_event(std::string_view text) {
  JsonParser parser;
  for (size_t key = text.find(kEtcdNodeKey); key != std::string_view::npos;) {
    const size_t start = text.rfind('\n', key) + 1, end = text.find('\n', key);
    if (const auto event = find_etcd_event(text.substr(start, end - start), parser);
        event && *event != nullptr)
      return true;
    key = text.find(kEtcdNodeKey, end);
  }
  return false;
}

Result<EtcdEvent> decode_etcd_event(const JsonValue& json, TimeUs earliest_us, TextPool& texts,
                                    UnknownNames& unknown) {
  std::string_view wrong_key;
  const auto number = [&wrong_key](const JsonValue& value, uint64_t max = kMaxTraceIndex) -> uint64_t {
    const auto whole = value.whole_number();
    if (whole && *whole <= max) return *whole;
    if (value.given()) wrong_key = value.key;
    return 0;
  };
  const JsonValue &body = json["event"], &state = body["state"], &message = body["msg"];
  const std::string_view role = body["role"].text;
  EtcdEvent event;
  const auto utc_us = zap_time(json["ts"]);
  if (json["ts"].given() && !utc_us)
    return fail("'ts' must be seconds since 1970 or an ISO 8601 time, not " + quote(json["ts"].text));
  event.is_utc = utc_us.has_value();
  event.time_us =
      std::max(earliest_us, utc_us.value_or(static_cast<TimeUs>(number(json["time_us"], kMaxTraceTimeUs))));
  event.name = intern_json(texts, body["name"]);
  event.node = number(body["nid"], UINT64_MAX);
  event.state = {role == "StateLeader"         ? Role::leader
                 : role.ends_with("Candidate") ? Role::candidate
                                               : Role::follower,
                 number(state["term"]), number(state["vote"], UINT64_MAX), number(state["commit"]),
                 number(body["log"])};
  event.message = {intern_json(texts, message["type"]),
                   number(message["from"], UINT64_MAX),
                   number(message["to"], UINT64_MAX),
                   number(message["term"]),
                   number(message["entries"]),
                   number(message["logTerm"]),
                   number(message["index"]),
                   number(message["commit"]),
                   message["reject"].is_true()};
  if (!wrong_key.empty())
    return fail(concat(quote(wrong_key), " of an etcd event is not a whole number in range"));
  if (event.node == 0 || !state["term"].given())
    return fail(R"(an etcd event needs a "nid" above 0 and a "state" with a "term")");
  add_unknown_etcd_names(body, unknown);
  return event;
}

Result<TracePart> convert_etcd_events(std::vector<EtcdEvent> events, TextPool& texts) {
  sort_items(events, [](const EtcdEvent& a, const EtcdEvent& b) { return a.time_us < b.time_us; });
  std::map<uint64_t, ServerId> ids;
  for (const EtcdEvent& event : events)
    for (const uint64_t node : {event.node, event.message.from, event.message.to})
      if (node != 0) ids[node] = 0;
  if (ids.size() > kMaxServers)
    return fail(concat("the trace has ", ids.size(), " servers, but at most ", kMaxServers, " can be shown"));

  TracePart part;
  part.header.protocol = texts.intern("raft");
  part.header.title = texts.intern("etcd/raft trace");
  part.header.terms = true;
  part.header.rules = {.one_vote = true, .complete_leaders = true, .raft_log = true};
  if (events.front().is_utc) part.header.utc_us = events.front().time_us;
  // A real cluster's ids are hashes, which are numbered in order and shown as addresses.
  const bool renumbered = ids.rbegin()->first > kMaxServerId;
  ServerId count = 0;
  for (auto& [node, id] : ids) {
    id = renumbered ? ++count : static_cast<ServerId>(node);
    if (renumbered) part.header.addresses.emplace_back(id, texts.intern(concat("node ", node)));
  }
  EtcdConverter converter(std::move(ids), texts);
  for (const EtcdEvent& event : events) converter.convert(event);
  part.lines = converter.take_lines();
  return part;
}

}  // namespace paxoscope::traces
