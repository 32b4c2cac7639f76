// Whatever the trace writer writes, the reader reads back unchanged and without a warning.
#include <doctest/doctest.h>

#include <set>

#include "protocols.h"
#include "trace/description_diff.h"
#include "trace/events.h"
#include "trace/trace_reader.h"
#include "trace/trace_writer.h"

namespace paxoscope::traces::round_trip_test {

constexpr Epoch kTerm{.number = 7, .is_term = true};
constexpr Epoch kBallot{.configuration = 2, .number = 5, .priority = 9, .owner = 3};
constexpr const char* kAwkwardText = "a \"quoted\" \\ line\nwith \x1b[2J, \u2028 and \U0001F600";

template <class Part>
bool same_part(const std::unique_ptr<Part>& a, const std::unique_ptr<Part>& b) {
  return a && b ? *a == *b : !a && !b;
}

void check_same(const TraceLine& read, const TraceLine& written) {
  CHECK(read.kind == written.kind);
  CHECK(read.server == written.server);
  CHECK(read.peer == written.peer);
  CHECK(read.time_us == written.time_us);
  CHECK(read.why == written.why);
  CHECK(bool{read.up} == bool{written.up});
  CHECK(bool{read.states_family} == bool{written.states_family});
  if (written.states_family) CHECK(read.family == written.family);
  CHECK(bool{read.reasons} == bool{written.reasons});
  CHECK(read.title == written.title);
  CHECK(read.id == written.id);
  CHECK(read.name == written.name);
  CHECK(read.text == written.text);
  CHECK(read.number == written.number);
  CHECK(read.epoch == written.epoch);
  CHECK(same_part(read.state, written.state));
  CHECK(same_part(read.claim, written.claim));
  CHECK(same_part(read.operation, written.operation));
  CHECK(same_part(read.message, written.message));
  CHECK(same_part(read.failure, written.failure));
}

StateReport full_state(TextPool& texts) {
  const ReportedEntry entry{.kind = ReportedEntry::Kind::entry,
                            .stop_sign = true,
                            .decided = true,
                            .label = texts.intern(kAwkwardText),
                            .id = texts.intern("18446744073709551615"),
                            .epoch = kBallot};
  StateReport state;
  state.role = Role::old_leader;
  state.role_text = texts.intern("Primary");
  state.activity = 0;
  state.promised = kTerm;
  state.leads = Epoch{};
  state.disk_promised = kBallot;
  state.voted_for = 3;
  state.length = 12;
  state.decided = 0;
  state.snapshot = 6;
  state.trimmed = 4;
  state.disk_length = kMaxTraceIndex;
  state.first = 9;
  state.entries = {entry, kHole, {.kind = ReportedEntry::Kind::entry}};
  state.registers = {{texts.intern("x"), entry}, {texts.intern("removed"), {}}};
  state.fields = {{texts.intern(kAwkwardText), texts.intern("B")}, {texts.intern("Removed"), 0}};
  return state;
}

/// Returns events of every known kind, which together use every key.
std::vector<TraceLine> examples(TextPool& texts) {
  std::vector<TraceLine> events;
  const auto add = [&events](TraceLine event) -> TraceLine& { return events.emplace_back(std::move(event)); };
  for (const LineKind kind : {LineKind::start, LineKind::resume, LineKind::durable, LineKind::timer,
                              LineKind::step, LineKind::gap, LineKind::action, LineKind::event})
    add(plain_event(kind));
  add(plain_event(LineKind::start)).text = texts.intern("[::1]:7101");
  add(plain_event(LineKind::timer)).name = texts.intern("election");
  add(plain_event(LineKind::event)).title = texts.intern(kAwkwardText);
  for (const LineKind kind : {LineKind::write, LineKind::durable, LineKind::step})
    add(plain_event(kind)).number = UINT64_MAX;
  for (size_t why = 0; why < std::size(kStopReasonNames); ++why)
    add(stop_event(static_cast<StopReason>(why)));
  for (const bool up : {false, true}) {
    TraceLine& link = add(plain_event(LineKind::link));
    link.peer = 2;
    link.up = up;
  }
  add(*state_event(full_state(texts)));
  add(reasons_event("Its log is longer.", texts));
  add(note_event("R2", kAwkwardText, texts));

  for (const char* id : {"12", "012", "1.1.5", "18446744073709551615"}) {
    add(receive_event({id, 2, 1, "Prepare", kBallot}, texts));
    add(plain_event(LineKind::drop)).id = texts.intern(id);
  }
  for (size_t family = 0; family < std::size(kFamilyNames); ++family)
    for (const LineKind kind : {LineKind::send, LineKind::late_send}) {
      TraceLine& send = add(send_event({"1.1.6", 1, 2, "Vote", kTerm}, texts));
      send.kind = kind;
      add_description(static_cast<MessageFamily>(family), "3–5", send, texts);
      send.claim = std::make_unique<PersistenceClaim>(PersistenceClaim{kTerm, 5, 8});
    }

  for (size_t type = 0; type < std::size(kOperationTypeNames); ++type)
    add(ask_event("k1#2", {.client = UINT32_MAX, .type = static_cast<OperationType>(type), .key = "x"},
                  texts));
  add(ask_event("1", {1, OperationType::cas, "x", "", "old", "a label"}, texts)).operation->cut = true;
  for (const OperationEnd end : {OperationEnd::ok, OperationEnd::failed, OperationEnd::unknown})
    add(answer_event("1", {.end = end}, texts));
  add(answer_event("1", {.value = kAwkwardText}, texts));
  add(answer_event("1", {.value = ""}, texts));
  add(answer_event("1", {.key_missing = true}, texts));

  const TextId awkward = texts.intern(kAwkwardText), twelve = texts.intern("12");
  for (const LineKind kind : {LineKind::print, LineKind::passed, LineKind::stop, LineKind::step})
    add(plain_event(kind)).text = awkward;
  add(plain_event(LineKind::byzantine));
  add(plain_event(LineKind::hold)).id = twelve;
  TraceLine& story = add(plain_event(LineKind::story));
  story.id = twelve;
  story.title = story.text = awkward;
  TraceLine& inferred = add(*state_event(full_state(texts)));
  inferred.state->inferred = true;
  inferred.state->removed = 9;
  add(send_event({"13", 1, 2, "AppendEntries", kTerm}, texts)).message = std::make_unique<MessageReport>(
      MessageReport{texts.intern("Raft.AppendEntries"),
                    twelve,
                    {{awkward, awkward}, {texts.intern("Entries"), 0}},
                    7,
                    kTerm,
                    {{.kind = ReportedEntry::Kind::entry, .label = awkward, .epoch = kTerm}}});
  for (size_t type = 0; type < std::size(kFailureTypeNames); ++type) {
    TraceLine& violation = add(plain_event(LineKind::violation));
    violation.name = texts.intern("ack-kept");
    violation.id = twelve;
    violation.text = awkward;
    violation.failure =
        std::make_unique<FailureReport>(FailureReport{static_cast<FailureType>(type),
                                                      texts.intern("name"),
                                                      texts.intern("rule"),
                                                      texts.intern("advice"),
                                                      texts.intern("raft.go:1"),
                                                      awkward,
                                                      texts.intern("lesson"),
                                                      texts.intern("R3.conflict"),
                                                      {{twelve, awkward, true}, {awkward, twelve, false}},
                                                      {{0, twelve, awkward}, {awkward, 0, twelve}}});
  }

  TimeUs time_us = -3;
  for (TraceLine& event : events) {
    event.server = 1;
    event.time_us = ++time_us;
  }
  return events;
}

TEST_CASE("trace: every kind of event is read as it was written") {
  TextPool texts;
  const std::vector<TraceLine> events = examples(texts);
  std::set<LineKind> kinds;
  const TraceHeader header;
  std::string text = header_line(header, texts);
  uint64_t count = 0;
  for (const TraceLine& event : events) {
    kinds.insert(event.kind);
    text += event_line(event, texts, ++count);
  }
  CHECK(kinds.size() == std::size(kLineKindNames));

  TraceReader reader(texts);
  const NamedText files[] = {{"written.jsonl", text}};
  const auto parts = reader.read_files(files);
  REQUIRE(parts);
  CHECK(reader.warnings() == std::vector<std::string>());
  const std::vector<TraceLine>& read = parts->front().lines;
  REQUIRE(read.size() == events.size());
  for (size_t i = 0; i < events.size(); ++i) {
    const std::string line = event_line(events[i], texts);
    CAPTURE(line);
    check_same(read[i], events[i]);
    CHECK(!read[i].after_gap);
    CHECK(read_kind(line) == events[i].kind);
  }
}

TEST_CASE("trace: unknown kinds and operations keep their names") {
  for (const std::string line : {R"({"s":1,"t":5,"k":"checkpoint"})",
                                 R"({"s":1,"t":5,"k":"ask","op":"1","client":2,"f":"incr","key":"x"})"}) {
    TextPool texts;
    const Result<TraceLine> event = read_event(line, texts);
    REQUIRE(event);
    CHECK(event_line(*event, texts) == line + "\n");
  }
}

TEST_CASE("trace: steps and counts tell a reader which lines belong together and which are missing") {
  TextPool texts;
  const TraceLine timer = plain_event(LineKind::timer, 1);
  const NamedText files[] = {{"steps.jsonl", header_line({}, texts) + event_line(timer, texts, 1, 4) +
                                                 event_line(timer, texts, 2, 4) +
                                                 event_line(timer, texts, 4, 5)}};
  const auto parts = TraceReader(texts).read_files(files);
  REQUIRE(parts);
  const std::vector<TraceLine>& read = parts->front().lines;
  REQUIRE(read.size() == 3);
  CHECK((!read[0].same_step && read[1].same_step && !read[2].same_step));
  CHECK((!read[0].after_gap && !read[1].after_gap && read[2].after_gap));
}

TEST_CASE("trace: a header is read as it was written") {
  TextPool texts;
  TraceHeader header = header_for(find_protocol("vr")->info(), texts);
  header.title = texts.intern(kAwkwardText);
  header.clock = texts.intern("boot");
  header.directory = texts.intern("00ff");
  header.servers = server_bit(1) | server_bit(kMaxServerId);
  header.addresses = {{kMaxServerId, texts.intern("host:7101")}};
  header.server = 1;
  header.incarnation = 3;
  header.utc_us = kMaxTraceTimeUs;
  header.time_us = 0;
  header.complete = true;
  const auto members = [](const TraceHeader& one) {
    return std::tie(one.protocol, one.title, one.clock, one.directory, one.servers, one.addresses, one.server,
                    one.incarnation, one.utc_us, one.time_us, one.terms, one.states_terms, one.complete);
  };
  const Result<TraceHeader> read = read_header(header_line(header, texts), texts);
  REQUIRE(read);
  CHECK(read->terms);
  CHECK((members(*read) == members(header)));
}

TEST_CASE("trace: a description is reported once, and then only what changes in it") {
  TextPool texts;
  DescriptionDiff diff;
  const auto changes = [&](const ServerView& view) {
    StateReport state;
    diff.add_changes(view, state, texts);
    const auto event = state_event(std::move(state));
    return event ? event_members(*event, texts) : "";
  };
  ServerView view;
  view.role_text = "Server";
  view.activity = "Waiting";
  view.show("Leader", server_value(2));
  view.registers = {{"x", "1", {.number = 1, .owner = 2}}, {"y", "", {}}};
  CHECK(changes(view) ==
        R"("k":"state","role":"follower","role_text":"Server","activity":"Waiting",)"
        R"("registers":[{"key":"x","label":"1","epoch":[1,2]},{"key":"y","label":"","epoch":null}],)"
        R"("fields":{"Leader":"B"})");
  CHECK(changes(view) == "");
  view.fields.clear();
  view.registers = {{"x", "1", {.number = 2, .owner = 2}}};
  CHECK(
      changes(view) ==
      R"("k":"state","registers":[{"key":"x","label":"1","epoch":[2,2]},{"key":"y"}],"fields":{"Leader":null})");
  view.activity.clear();
  CHECK(changes(view) == R"("k":"state","role":"follower","role_text":"Server","activity":"")");
  diff.forget_role();
  CHECK(changes(view) == R"("k":"state","role":"follower","role_text":"Server")");
}

}  // namespace paxoscope::traces::round_trip_test
