#include "trace/line_decoder.h"

#include <algorithm>

#include "base/address.h"
#include "base/text.h"
#include "kinds/kinds.h"

namespace paxoscope::traces {
namespace {

/// Returns the position of `name`, or the number of names.
size_t position_among(std::span<const std::string_view> names, std::string_view name) {
  return static_cast<size_t>(std::find(names.begin(), names.end(), name) - names.begin());
}

LineKind kind_named(std::string_view name) {
  return static_cast<LineKind>(position_among(kLineKindNames, name));
}

std::string_view without_line_break(std::string_view line) {
  return line.ends_with('\n') ? line.substr(0, line.size() - 1) : line;
}

template <class Decoded>
Result<Decoded> read_alone(std::string_view line, TextPool& texts,
                           Result<Decoded> (LineDecoder::*decode)(const JsonValue&)) {
  JsonParser parser;
  const auto json = parser.parse_line(without_line_break(line));
  if (!json) return fail(json.error().text);
  UnknownNames unknown;
  LineDecoder decoder(texts, unknown);
  return (decoder.*decode)(**json);
}

bool needs_server(LineKind kind) {
  constexpr LineKind kWithoutServer[] = {LineKind::gap,       LineKind::note,   LineKind::drop,
                                         LineKind::action,    LineKind::event,  LineKind::late_send,
                                         LineKind::print,     LineKind::hold,   LineKind::story,
                                         LineKind::violation, LineKind::passed, LineKind::other};
  return std::find(std::begin(kWithoutServer), std::end(kWithoutServer), kind) == std::end(kWithoutServer);
}

bool may_happen_at_client(LineKind kind) {
  constexpr LineKind kAtClient[] = {LineKind::send,   LineKind::receive, LineKind::drop,
                                    LineKind::timer,  LineKind::note,    LineKind::action,
                                    LineKind::answer, LineKind::ask,     LineKind::event};
  return std::find(std::begin(kAtClient), std::end(kAtClient), kind) != std::end(kAtClient);
}

bool is_server_name(std::string_view name) {
  return !name.empty() && name.size() <= kMaxServerNameBytes &&
         std::all_of(name.begin(), name.end(),
                     [](char c) { return c > ' ' && c <= '~' && c != '*' && c != '`'; });
}

/// `terms` is what the header says, if anything. A protocol that is not ours is taken for Raft only if the
/// header says so or its name does, since the Paxos family would be accused wrongly by Raft's rules.
TraceRules rules_of(const ProtocolInfo* protocol, std::string name, std::optional<bool> terms) {
  if (protocol != nullptr) {
    const bool raft = protocol->traits.leader_per_number && terms.value_or(true);
    const bool complete_leaders = terms.value_or(raft) && !leaders_may_lack_entries(*protocol);
    return {.one_vote = raft, .complete_leaders = complete_leaders, .raft_log = raft};
  }
  for (char& c : name) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  const bool raft = terms.value_or(name.find("raft") != std::string::npos);
  return {.one_vote = terms.value_or(true), .complete_leaders = raft, .raft_log = raft};
}

}  // namespace

TextId intern_json(TextPool& texts, const JsonValue& value) {
  return value.given() ? texts.intern(value.text) : 0;
}

MessageFamily guess_family(std::string_view name) {
  const auto has_any = [name](std::initializer_list<std::string_view> words) {
    return std::any_of(words.begin(), words.end(),
                       [name](std::string_view word) { return name.find(word) != std::string_view::npos; });
  };
  if (has_any({"eartbeat"})) return MessageFamily::heartbeat;
  if (has_any({"Refus", "Reject", "NotAccepted", "Nack"})) return MessageFamily::refusal;
  if (has_any({"eply", "Resp", "response", "Answer", "Promise", "Accepted", "Ack", "Ok"}))
    return MessageFamily::reply;
  if (has_any({"Decide", "Commit"})) return MessageFamily::decision;
  return has_any({"Snapshot"}) ? MessageFamily::transfer : MessageFamily::request;
}

LineKind read_kind(std::string_view line) {
  JsonParser parser;
  const auto json = parser.parse_line(without_line_break(line));
  return json ? kind_named((**json)["k"].text) : LineKind::other;
}

Result<TraceLine> read_event(std::string_view line, TextPool& texts) {
  return read_alone(line, texts, &LineDecoder::decode_line);
}

Result<TraceHeader> read_header(std::string_view line, TextPool& texts) {
  return read_alone(line, texts, &LineDecoder::decode_header);
}

Result<TraceHeader> LineDecoder::decode_header(const JsonValue& json) {
  error_.clear();
  const uint64_t version = json["trace"].whole_number().value_or(0);
  if (version < kFormatVersion || version > kAcceptedFormatVersion)
    return fail(concat("trace format ", quote(json["trace"].text),
                       " is not supported; this program reads versions ", kFormatVersion, " to ",
                       kAcceptedFormatVersion));
  TraceHeader header;
  header.version = version;
  header.protocol = text(json["protocol"]);
  header.title = text(json["title"]);
  header.clock = text(json["clock"]);
  header.server = server(json["server"]);
  header.servers = server_bit(header.server);
  for (const JsonValue& listed : list(json["servers"])) {
    const ServerId id = server(listed.type == JsonType::object ? listed["id"] : listed);
    require(id != 0, "each of \"servers\" needs an id from 1 to 64");
    header.servers |= server_bit(id);
    if (const TextId address = text(listed["at"]); address != 0) header.addresses.emplace_back(id, address);
  }
  header.incarnation = number(json["incarnation"]).value_or(0);
  header.utc_us = time(json["utc_us"]);
  header.time_us = time(json["t"]);
  header.complete = flag(json["complete"]);
  header.repeats_ids = flag(json["repeats_ids"]);
  const std::string& name = texts_.raw(header.protocol);
  const ProtocolInfo* protocol = find_protocol_ != nullptr ? find_protocol_(name) : nullptr;
  header.states_terms = json["terms"].given();
  header.terms =
      header.states_terms ? flag(json["terms"]) : protocol != nullptr && protocol->traits.leader_per_number;
  header.rules = rules_of(protocol, name, header.states_terms ? std::optional(header.terms) : std::nullopt);
  header.directory = text(json["directory"]);
  list(json["test"], JsonType::object);  // It decides whether the trace is checked.
  if (!error_.empty()) return fail(error_);
  decode_test_header(json, header);
  unknown_.add_unread_keys(json);
  own_server_ = header.server;
  terms_ = header.terms;
  version_ = version;
  time_us_ = header.time_us.value_or(0);
  step_ = 0;
  counts_ = {};
  return header;
}

Result<TraceLine> LineDecoder::decode_line(const JsonValue& json) {
  error_.clear();
  const JsonValue& kind = json["k"];
  if (kind.type != JsonType::string) return fail("an event needs \"k\", its kind, as a string");
  TraceLine line;
  line.kind = kind_named(kind.text);
  if (line.kind == LineKind::byzantine && version_ < kByzantineFormatVersion) line.kind = LineKind::other;
  line.server = json["s"].given() ? participant(json["s"], may_happen_at_client(line.kind)) : own_server_;
  line.time_us = time(json["t"]).value_or(time_us_);
  line.title = display_text(json["title"]);
  require(line.server != 0 || !needs_server(line.kind), "this event needs \"s\", a server id from 1 to 64");
  const auto step = number(json["e"]), count = number(json["n"]);
  decode_details(json, line);
  if (!error_.empty()) return fail(error_);
  decode_test_details(json, line);
  if (line.kind != LineKind::other)
    unknown_.add_unread_keys(json);
  else
    unknown_.add(UnknownNames::Category::kind, kind.text);

  time_us_ = line.time_us;
  line.same_step = step && step == step_;
  step_ = step;
  if (count && line.server != 0) {
    const bool first = *count <= 1 && (counts_[line.server] == 0 || line.kind == LineKind::start);
    line.after_gap = !first && *count != counts_[line.server] + 1;
    counts_[line.server] = *count;
  }
  return line;
}

void LineDecoder::decode_details(const JsonValue& json, TraceLine& line) {
  switch (line.kind) {
    case LineKind::start:
      line.text = text(json["at"]);
      break;
    case LineKind::stop:
      line.why = static_cast<StopReason>(choice(json["why"], kStopReasonNames).value_or(0));
      break;
    case LineKind::state:
      line.state = decode_state(json);
      line.state->inferred = flag(json["inferred"]);  // It decides whether the state is checked.
      break;
    case LineKind::send:
    case LineKind::late_send:
    case LineKind::receive:
    case LineKind::drop:
      decode_message(json, line);
      break;
    case LineKind::link:
      line.peer = participant(json["to"], false);
      line.up = flag(json["up"]);
      require(line.peer != 0 && json["up"].given(), R"(a link event needs "to" and "up")");
      break;
    case LineKind::write:
    case LineKind::durable:
      line.number = number(json["write"]).value_or(0);
      break;
    case LineKind::timer:
      line.name = text(json["name"]);
      break;
    case LineKind::step:
      line.number = number(json["applied"]).value_or(0);
      break;
    case LineKind::ask:
    case LineKind::answer:
      decode_operation(json, line);
      break;
    case LineKind::note:
      line.name = text(json["rule"]);
      line.text = display_text(json["text"]);
      line.reasons = flag(json["reasons"]);
      break;
    case LineKind::other:
      line.name = text(json["k"]);
      break;
    case LineKind::resume:
    case LineKind::gap:
    case LineKind::action:
    case LineKind::event:
    case LineKind::print:
    case LineKind::hold:
    case LineKind::story:
    case LineKind::violation:
    case LineKind::passed:
    case LineKind::byzantine:
      break;
  }
}

void LineDecoder::decode_test_header(const JsonValue& json, TraceHeader& header) {
  lenient_ = true;
  for (const JsonValue& listed : json["servers"]) {
    const JsonValue& name = listed["name"];
    if (const TextId id = text(name); is_server_name(texts_.raw(id)))
      header.names.emplace_back(server(listed["id"]), id);
    else if (name.given())
      reject(name, {});
  }
  if (const JsonValue& test = json["test"]; test.type == JsonType::object) {
    header.test = {text(test["program"]), text(test["seed"]), text(test["replay"]), text(test["provenance"])};
    unknown_.add_unread_keys(test);
  }
  lenient_ = false;
}

void LineDecoder::decode_test_details(const JsonValue& json, TraceLine& line) {
  lenient_ = true;
  switch (line.kind) {
    case LineKind::state:
      line.state->removed = number(json["removed"], kMaxTraceIndex).value_or(0);
      break;
    case LineKind::send:
    case LineKind::late_send:
      line.message = decode_contents(json);
      break;
    case LineKind::step:
      line.text = display_text(json["label"]);
      break;
    case LineKind::stop:
    case LineKind::print:
    case LineKind::passed:
      line.text = display_text(json["text"]);
      break;
    case LineKind::hold:
      line.id = display_text(json["m"]);
      break;
    case LineKind::story:
      line.id = display_text(json["m"]);
      line.text = display_text(json["text"]);
      break;
    case LineKind::violation:
      line.name = text(json["check"]);
      line.id = display_text(json["m"]);
      line.text = text(json["text"]);
      line.failure = decode_failure(json);
      break;
    default:
      break;
  }
  lenient_ = false;
}

/// Returns null if the line says nothing about the message's contents.
std::unique_ptr<MessageReport> LineDecoder::decode_contents(const JsonValue& json) {
  MessageReport message{.method = display_text(json["method"]), .reply_to = display_text(json["reply_to"])};
  message.first = number(json["first"], kMaxTraceIndex).value_or(0);
  message.previous = epoch(json["previous"]).value_or(Epoch{});
  const JsonValue &fields = list(json["fields"], JsonType::object), &entries = list(json["entries"]);
  if (!keeps_display_texts_) return nullptr;
  for (const JsonValue& field : fields)
    if (fields.type == JsonType::object && message.fields.size() < kMaxMessageParts)
      message.fields.emplace_back(texts_.intern(field.key), text(field));
  for (const JsonValue& entry : entries)
    if (entries.type == JsonType::array && message.entries.size() < kMaxMessageParts)
      message.entries.push_back(decode_entry(entry));
  return message == MessageReport{} ? nullptr : std::make_unique<MessageReport>(std::move(message));
}

std::unique_ptr<FailureReport> LineDecoder::decode_failure(const JsonValue& json) {
  auto failure = std::make_unique<FailureReport>();
  failure->type = static_cast<FailureType>(choice(json["type"], kFailureTypeNames).value_or(0));
  failure->check_name = text(json["name"]);
  failure->rule = display_text(json["rule"]);
  failure->advice = display_text(json["advice"]);
  failure->location = display_text(json["location"]);
  failure->stack = display_text(json["stack"]);
  failure->lesson = display_text(json["lesson"]);
  failure->switch_id = display_text(json["switch"]);
  for (const JsonValue& remark : list(json["remarks"])) {
    const FailureReport::Remark read{display_text(remark["field"]), display_text(remark["text"]),
                                     flag(remark["offending"])};
    if (failure->remarks.size() < kMaxMessageParts) failure->remarks.push_back(read);
  }
  for (const JsonValue& row : list(json["states"])) {
    if (failure->states.size() == kMaxMessageParts) break;
    std::array<TextId, 3>& cells = failure->states.emplace_back();
    size_t column = 0;
    for (const JsonValue& cell : list(row))
      if (column < cells.size()) cells[column++] = display_text(cell);
  }
  return failure;
}

void LineDecoder::decode_message(const JsonValue& json, TraceLine& line) {
  const bool sends = is_send(line.kind);
  line.peer = participant(json[sends ? "to" : "from"], true);
  require(line.peer != 0 || line.kind != LineKind::send,
          "a send event needs \"to\", a server id from 1 to 64");
  line.id = display_text(json["m"]);
  line.name = text(json["name"]);
  line.text = display_text(json["value"]);
  line.epoch = epoch(json["epoch"]).value_or(Epoch{});
  const auto family = choice(json["family"], kFamilyNames);
  line.states_family = family.has_value();
  line.family = family ? static_cast<MessageFamily>(*family) : guess_family(texts_.raw(line.name));
  if (!sends) return;
  const PersistenceClaim claim{epoch(json["promises"]).value_or(Epoch{}), number(json["acks"]).value_or(0),
                               number(json["write"]).value_or(0)};
  if (claim.promises || claim.acks != 0 || claim.write != 0)
    line.claim = std::make_unique<PersistenceClaim>(claim);
}

void LineDecoder::decode_operation(const JsonValue& json, TraceLine& line) {
  line.id = text(json["op"]);
  require(line.id != 0, "ask and answer events need \"op\", which identifies the operation");
  line.name = text(json["f"]);
  line.text = text(json["value"]);
  line.operation = std::make_unique<OperationReport>();
  OperationReport& operation = *line.operation;
  const size_t type = position_among(kOperationTypeNames, json["f"].text);
  const bool is_known = type < std::size(kOperationTypeNames);
  operation.type = is_known ? static_cast<OperationType>(type) : OperationType::other;
  if (!is_known && line.kind == LineKind::ask)
    unknown_.add(UnknownNames::Category::operation, json["f"].text);
  const auto end = choice(json["result"], std::span(kOperationEndNames).subspan(1));
  operation.end = static_cast<OperationEnd>(end.value_or(0) + 1);
  operation.client = static_cast<uint32_t>(number(json["client"], UINT32_MAX).value_or(0));
  operation.key = text(json["key"]);
  operation.expected = text(json["expected"]);
  operation.label = text(json["label"]);
  operation.has_value = json["value"].present();
  operation.key_missing = json["value"].type == JsonType::null;
  operation.cut = flag(json["cut"]);
}

std::unique_ptr<StateReport> LineDecoder::decode_state(const JsonValue& json) {
  auto state = std::make_unique<StateReport>();
  if (const auto role = choice(json["role"], kRoleNames)) state->role = static_cast<Role>(*role);
  if (json["role_text"].present()) state->role_text = text(json["role_text"]);
  if (json["activity"].present()) state->activity = display_text(json["activity"]);
  state->promised = epoch(json["promised"]);
  state->leads = epoch(json["leads"]);
  state->voted_for = server(json["voted_for"]);
  state->disk_promised = epoch(json["disk_promised"]);
  state->length = number(json["length"], kMaxTraceIndex);
  state->decided = number(json["decided"], kMaxTraceIndex);
  state->snapshot = number(json["snapshot"], kMaxTraceIndex);
  state->trimmed = number(json["trimmed"], kMaxTraceIndex);
  if (!state->trimmed) state->trimmed = state->snapshot;
  state->disk_length = number(json["disk_length"], kMaxTraceIndex);
  state->first = number(json["first"], kMaxTraceIndex).value_or(1);
  require(state->first != 0, "\"first\" must be at least 1, because the log begins at index 1");
  for (const JsonValue& entry : list(json["entries"])) state->entries.push_back(decode_entry(entry));
  if (!state->length && json["entries"].given()) state->length = state->first + state->entries.size() - 1;
  for (const JsonValue& cell : list(json["registers"]))
    state->registers.emplace_back(text(cell["key"]),
                                  cell["label"].given() ? decode_entry(cell) : ReportedEntry{});
  for (const JsonValue& field : list(json["fields"], JsonType::object))
    state->fields.emplace_back(texts_.intern(field.key), display_text(field));
  if (version_ >= kDetailedFormatVersion) state->details = decode_detail_report(json);
  return state;
}

std::shared_ptr<const DetailReport> LineDecoder::decode_detail_report(const JsonValue& json) {
  auto details = std::make_shared<DetailReport>();
  if (version_ >= kAcceptedFormatVersion) details->accepted = epoch(json["accepted"]);
  if (const JsonValue& part = list(json["membership"], JsonType::object); part.given())
    decode_membership(part, details->membership.emplace());
  if (const JsonValue& part = list(json["election"], JsonType::object); part.given())
    decode_election(part, details->election.emplace());
  if (const JsonValue& part = list(json["shadow_log"], JsonType::object); part.given()) {
    ShadowLogView& shadow_log = details->shadow_log.emplace();
    shadow_log.synchronized = flag(part["synchronized"]);
    for (const JsonValue& mark : short_list(part["marks"])) {
      const AttemptName name = attempt(mark);
      shadow_log.marks.push_back({name.proposer, name.incarnation, name.counter});
    }
    unknown_.add_unread_keys(part);
  }
  for (const JsonValue& one : list(json["futures"])) {
    const FutureReport future{
        index(one["future"]), attempt(one["shadow"]),
        ballot(one["epoch"]), static_cast<FutureState>(choice(one["state"], kFutureStateNames).value_or(0)),
        index(one["index"]),  display_text(one["label"]),
        ballot(one["by"]),    text(one["rule"]),
        flag(one["retried"])};
    const bool is_in_log = future.state == FutureState::accepted || future.state == FutureState::resolved;
    require(
        future.number != 0 && future.attempt.proposer != 0 && is_in_log == (future.index != 0),
        R"(a future needs "future" and "shadow", and has an "index" exactly if it is accepted or resolved)");
    details->futures.push_back(future);
    unknown_.add_unread_keys(one);
  }
  return details->empty() ? nullptr : std::move(details);
}

void LineDecoder::decode_membership(const JsonValue& json, MembershipReport& membership) {
  membership.runs = count(json["runs"]);
  membership.joins = count(json["joins"]);
  membership.quorum = count(json["quorum"]);
  if (version_ >= kAcceptedFormatVersion) membership.next = server_set(json["next"]);
  for (const JsonValue& one : short_list(json["configurations"])) {
    membership.configurations.push_back({count(one["id"]), server_set(one["members"]),
                                         server_set(one["outgoing"]), server_set(one["learners"]),
                                         index(one["after"]), flag(one["committed"])});
    require(one["id"].given() && one["members"].given(), R"(a configuration needs "id" and "members")");
    unknown_.add_unread_keys(one);
  }
  for (const JsonValue& piece : short_list(json["fetching"])) {
    const LogIndex first = index(piece["first"]);
    membership.fetching.push_back(
        {first, first + index(piece["count"]), server(piece["from"]), flag(piece["done"])});
    unknown_.add_unread_keys(piece);
  }
  unknown_.add_unread_keys(json);
}

void LineDecoder::decode_election(const JsonValue& json, ElectionView& election) {
  election.round = count(json["round"]);
  election.quorum = count(json["quorum"]);
  election.peers = server_set(json["peers"]);
  election.ballot = ballot(json["ballot"]);
  election.quorum_connected = flag(json["connected"]);
  election.elected = ballot(json["elected"]);
  election.hand_over = static_cast<HandOver>(choice(json["phase"], kHandOverNames).value_or(0));
  for (const bool is_open : {false, true})
    for (const JsonValue& reply : short_list(json[is_open ? "open_round" : "last_round"])) {
      (is_open ? election.open_round : election.last_round)
          .push_back({server(reply["from"]), ballot(reply["ballot"]), flag(reply["connected"])});
      unknown_.add_unread_keys(reply);
    }
  unknown_.add_unread_keys(json);
}

ReportedEntry LineDecoder::decode_entry(const JsonValue& json) {
  ReportedEntry entry;
  entry.kind = json.given() ? ReportedEntry::Kind::entry : ReportedEntry::Kind::hole;
  entry.label = text(json.type == JsonType::object ? json["label"] : json);
  entry.id = text(json["id"]);
  entry.epoch = epoch(json["epoch"]).value_or(Epoch{});
  entry.stop_sign = flag(json["stop_sign"]);
  entry.decided = flag(json["decided"]);
  // Stored traces from before 0.4.0 label a stop-sign as a no-op.
  if (entry.stop_sign && texts_.raw(entry.label) == kEmptyEntry) entry.label = texts_.intern(kStopSignLabel);
  if (version_ < kDetailedFormatVersion) return entry;
  entry.shadow = attempt(json["shadow"]);
  entry.low_water_mark = index(json["mark"]);
  return entry;
}

AttemptName LineDecoder::attempt(const JsonValue& value) {
  if (value.type == JsonType::array && value.size == 4) {
    const JsonValue* parts = &*value.begin();
    return {server(parts[0]), count(parts[1]), index(parts[2])};
  }
  if (value.given()) reject(value, "[proposer, incarnation, counter]");
  return {};
}

ServerSet LineDecoder::server_set(const JsonValue& value) {
  ServerSet servers = 0;
  for (const JsonValue& id : list(value)) servers |= server_bit(server(id));
  return servers;
}

const JsonValue& LineDecoder::short_list(const JsonValue& value) {
  size_t items = 0;
  for ([[maybe_unused]] const JsonValue& item : list(value)) ++items;
  if (items > kMaxDetailItems) reject(value, concat("an array of at most ", kMaxDetailItems, " elements"));
  return value;
}

std::optional<uint64_t> LineDecoder::number(const JsonValue& value, uint64_t max) {
  if (!value.given()) return {};
  if (const auto whole = value.whole_number(); whole && *whole <= max) return whole;
  reject(value, concat("a whole number from 0 to ", max));
  return {};
}

std::optional<TimeUs> LineDecoder::time(const JsonValue& value) {
  if (!value.given()) return {};
  const auto time_us = value.scaled(1, kMaxTraceTimeUs);
  if (!time_us) reject(value, "a number of microseconds below 2^53");
  return time_us;
}

std::optional<Epoch> LineDecoder::epoch(const JsonValue& value) {
  if (!value.present()) return {};
  constexpr std::array<uint64_t, 4> kLimits = {INT64_MAX, kMaxServerId, UINT32_MAX, UINT32_MAX};
  std::array<uint64_t, 4> parts = {0, 0, 1, 0};
  const bool is_ballot = value.type == JsonType::array;
  if (is_ballot) {
    size_t count = 0;
    for (const JsonValue& part : value) {
      const auto whole = part.whole_number();
      if (count == parts.size() || !whole || *whole > kLimits[count]) {
        reject(value, "a number, [number, owner] or [number, owner, configuration, priority]");
        return {};
      }
      parts[count++] = *whole;
    }
  } else {
    parts[0] = number(value, kLimits[0]).value_or(0);
  }
  Epoch result{static_cast<ConfigurationId>(parts[2]), parts[0], static_cast<uint32_t>(parts[3]),
               static_cast<ServerId>(parts[1])};
  result.is_term = result && (terms_ || !is_ballot);
  return result;
}

std::optional<size_t> LineDecoder::choice(const JsonValue& value, std::span<const std::string_view> names) {
  if (!value.given()) return {};
  if (const size_t position = position_among(names, value.text); position < names.size()) return position;
  std::string expected = "one of";
  for (const std::string_view& name : names) expected += concat(&name == names.data() ? " " : ", ", name);
  reject(value, expected);
  return {};
}

ServerId LineDecoder::server(const JsonValue& value) {
  if (!value.given()) return 0;
  if (const auto id = value.whole_number(); id && *id <= kMaxServerId) return static_cast<ServerId>(*id);
  reject(value, "a server id from 1 to 64");
  return 0;
}

ServerId LineDecoder::participant(const JsonValue& value, bool allows_client) {
  const auto number = version_ >= kByzantineFormatVersion ? value.whole_number() : std::nullopt;
  const auto address = static_cast<ServerId>(number && *number <= kMaxTraceAddress ? *number : 0);
  return is_twin(address) || (allows_client && is_client(address)) ? address : server(value);
}

TextId LineDecoder::text(const JsonValue& value) {
  if (value.type >= JsonType::array) reject(value, "a string or a number");
  return intern_json(texts_, value);
}

TextId LineDecoder::display_text(const JsonValue& value) {
  return keeps_display_texts_ || value.type >= JsonType::array ? text(value) : 0;
}

bool LineDecoder::flag(const JsonValue& value) {
  if (value.given() && value.type != JsonType::boolean) reject(value, "true or false");
  return value.is_true();
}

const JsonValue& LineDecoder::list(const JsonValue& value, JsonType type) {
  if (value.given() && value.type != type) reject(value, type == JsonType::array ? "an array" : "an object");
  return value;
}

void LineDecoder::reject(const JsonValue& value, std::string_view expected) {
  if (lenient_) return unknown_.add(UnknownNames::Category::value, value.key);
  if (!error_.empty()) return;
  const std::string subject = value.key.empty() ? "an array element" : quote(value.key);
  error_ = concat(subject, " must be ", expected,
                  value.type >= JsonType::array ? "" : ", not " + quote(value.text));
}

void LineDecoder::require(bool condition, std::string_view message) {
  if (!condition && error_.empty()) error_ = message;
}

}  // namespace paxoscope::traces
