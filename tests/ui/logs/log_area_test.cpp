// The lab's log column, drawn by itself over real runs.
#include "ui/views/log_column/log_area.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <random>
#include <string>
#include <vector>

#include "engine/run/properties/log_conflicts.h"
#include "tests/text.h"
#include "tests/ui/layout/layout_check.h"
#include "tests/ui/shown.h"
#include "ui/kit/widgets.h"
#include "ui/views/timeline/timeline.h"
#include "view/difference.h"

namespace paxoscope::ui::log_area_test {
namespace {

constexpr char kFiveLogs[] = "logs = ['A: 1 1 3', 'B: 1 1 3 3', 'C: 1 1 2 2 2', 'D: 1 1 2', 'E: 1']\n";

class LogColumn {
 public:
  /// `cluster` continues the scenario's [cluster] table.
  LogColumn(const std::string& protocol, int servers, const std::string& cluster) {
    const auto scenario = load_scenario(concat("title = 'Logs'\nprotocols = ['", protocol,
                                               "']\nduration = '1min'\n[network]\nlatency = '10ms'\n"
                                               "[cluster]\nservers = ",
                                               servers, "\n", cluster),
                                        "logs");
    REQUIRE_MESSAGE(scenario.has_value(), scenario.error().text);
    run = std::move(*Run::create(*scenario, {}));
    use_theme(ThemeName::dark);
    draw();
  }
  ~LogColumn() { use_phone(false); }
  LogColumn(const LogColumn&) = delete;
  LogColumn& operator=(const LogColumn&) = delete;

  /// Returns false if the action does not apply, such as a crash of a server that is down.
  bool act(const std::string& action) { return run->perform(parse_action(action).value()).has_value(); }
  void wait(TimeUs duration_us) { run->run_until(run->now_us() + duration_us); }
  /// Steps until `holds`, and draws every event on the way.
  template <class Condition>
  void step_until(const Condition& holds) {
    for (int events = 0; !holds(); ++events) {
      REQUIRE(events < 400);
      REQUIRE(run->step(StepUnit::change));
      draw();
    }
  }

  /// Draws frames until the column asks for no more.
  void draw() {
    use_phone(size.x == 390);
    const std::vector<LogIndex> differing = differing_log_indexes(run->world());
    seen = run->observe({1, 0});
    for (int frames = 0;; ++frames) {
      REQUIRE(frames < 5);
      seen = run->observe(log_area_window(memory, seen));
      Frame frame{{run->scenario(), lesson_}, seen, run->timeline()};
      frame.reduced_motion = true;
      frame.differing_indexes = &differing;
      bool animating = false;
      Context context{frame, selection, timeline_view_, memory, semantics_, commands, animating};
      ImGui::NewFrame();
      begin_pointer_frame();
      semantics_.begin_frame();
      const LayoutRecorder recorder;
      draw_log_area(context, {{0, 0}, size});
      semantics_.end_frame();
      ImGui::EndFrame();
      boxes_ = recorder.boxes;
      if (!animating) return;
    }
  }

  /// Returns the first item whose label begins with `start`.
  [[nodiscard]] const SemanticItem* find(const std::string& start) const {
    for (const SemanticItem& item : semantics_.items())
      if (label_of(semantics_, item).starts_with(start)) return &item;
    return nullptr;
  }
  [[nodiscard]] std::string value(const std::string& start) const {
    const SemanticItem* item = find(start);
    return item == nullptr ? "nothing" : semantics_.text().substr(item->value_at, item->value_length);
  }
  void press(const std::string& start) {
    REQUIRE_MESSAGE(find(start) != nullptr, start);
    semantics_.activate(find(start)->id);
    draw();
  }
  /// Counts the drawn texts that equal `words`.
  [[nodiscard]] long drawn(const std::string& words) const {
    return std::count_if(boxes_.begin(), boxes_.end(), [&](const LayoutBox& box) {
      return box.kind == LayoutBox::Kind::text && box.name == words;
    });
  }
  [[nodiscard]] std::string all_text() const {
    std::string all;
    for (const LayoutBox& box : boxes_)
      if (box.kind == LayoutBox::Kind::text) all += box.name + "|";
    return all;
  }
  /// Returns what overlaps, is cut off, or lies outside the column.
  [[nodiscard]] std::string faults() const {
    std::string faults = layout_faults(boxes_, semantics_, {});
    for (const LayoutBox& box : boxes_)
      if (!box.on_overlay && !inside(box.rect, grown({{0, 0}, size}, 1)))
        faults += "outside: " + box.name + "\n";
    return faults;
  }

  Screen screen;
  std::unique_ptr<Run> run;
  ImVec2 size{504, 480};
  Observation seen;
  Selection selection;
  Memory memory;
  std::vector<Command> commands;

 private:
  std::vector<LessonStep> lesson_;
  TimelineView timeline_view_;
  Semantics semantics_;
  std::vector<LayoutBox> boxes_;
};

void propose_many(LogColumn& logs, int count) {
  for (int i = 0; i < count; ++i) REQUIRE(logs.act(concat("propose A x=", i)));
  logs.wait(300'000);
  logs.draw();
}

/// Counts the indexes in a range at which the logs are not all equal.
uint64_t differences_in(const Observation& whole, LogIndex first, LogIndex last) {
  uint64_t count = 0;
  for (LogIndex index = first; index <= last; ++index) {
    const LogCell* model = cell_at(whole.servers.front(), index);
    const auto differs = [&](const ServerView& server) {
      const LogCell* cell = cell_at(server, index);
      return cell == nullptr || model == nullptr || entries_differ(*cell, *model);
    };
    count += std::any_of(whole.servers.begin(), whole.servers.end(), differs) ? 1 : 0;
  }
  return count;
}

/// Checks what the column says about the indexes without a column against the whole logs. Returns how many of
/// those differ.
uint64_t check_hidden_indexes(const LogColumn& logs) {
  const std::string in_view = logs.value("Indexes in view");
  if (in_view == "none") return 0;
  const LogIndex first = std::stoull(in_view), last = std::stoull(in_view.substr(in_view.find("to ") + 3));
  const LogIndex longest = std::stoull(in_view.substr(in_view.find("of ") + 3));
  const Observation whole = logs.run->observe({1, static_cast<uint32_t>(longest)});
  const uint64_t before = differences_in(whole, 1, first - 1),
                 after = differences_in(whole, last + 1, longest);
  if (logs.find("Show the folded entries") != nullptr) CHECK(before == 0);
  const std::string text = logs.all_text();
  if (before > 0)
    CHECK_MESSAGE(includes(text, concat(" ", before, before == 1 ? " differs|" : " differ|")), text);
  if (after > 0) CHECK_MESSAGE(includes(text, concat(after, after == 1 ? " differs →" : " differ →")), text);
  return before + after;
}

}  // namespace

TEST_CASE("log column: typed logs show their terms, no commands, and every index") {
  LogColumn logs("raft", 5, kFiveLogs);
  for (const float width : {504.0f, 424.0f, 390.0f, 320.0f}) {
    logs.size.x = width;
    logs.draw();
    CHECK(logs.value("Indexes in view") == "1 to 5 of 5");
    CHECK(logs.drawn("3") == 3 + 1);  // The heading of index 3 is the fourth.
    CHECK(logs.drawn("2") == 4 + 1);
    CHECK_FALSE(includes(logs.all_text(), "|e1|"));
    CHECK(logs.find("A's log: 1 term 1, 2 term 1, 3 term 3;") != nullptr);
    CHECK(logs.faults() == "");
  }
}

TEST_CASE("log column: nextIndex and matchIndex are marked, with the old value when one changes") {
  LogColumn logs("raft", 5, kFiveLogs);
  CHECK(logs.find("C's progress") == nullptr);
  REQUIRE(logs.act("fire C election"));
  logs.step_until([&] { return logs.find("C's progress for B") != nullptr; });
  CHECK(logs.drawn("match 0") == 4);
  CHECK(includes(logs.value("Legend of the logs"), "leader C lacks it"));
  CHECK(includes(logs.value("Legend of the logs"), "C's nextIndex"));
  logs.step_until([&] { return includes(logs.value("C's progress for B"), ", was "); });
  CHECK(logs.value("C's progress for B") == "nextIndex 3, was 6; matchIndex 0");
  CHECK(logs.drawn("next 3") == 1 + (includes(logs.value("C's progress for A"), "nextIndex 3") ? 1 : 0));
  CHECK(logs.drawn("was 6") == 1);
  CHECK(logs.faults() == "");
  logs.wait(500'000);
  logs.draw();
  CHECK(logs.drawn("match 6") == 4);
  CHECK(logs.drawn("next 7") == 4);
  CHECK_FALSE(includes(logs.value("Legend of the logs"), "leader C lacks it"));
}

TEST_CASE("log column: a committed entry that the leader lacks is in danger, not hatched") {
  LogColumn logs("raft", 3, "first_leader = 'A'\nelection_timeout = '1s'\n");
  logs.run = std::move(*Run::create(logs.run->scenario(), {.protocol = "", .switches_off = {"R2.uptodate"}}));
  logs.wait(1'500'000);
  for (const char* action : {"isolate C", "propose A x=1"}) REQUIRE(logs.act(action));
  logs.wait(400'000);
  for (const char* action : {"heal B-C", "fire C election"}) REQUIRE(logs.act(action));
  logs.wait(100'000);
  logs.draw();
  REQUIRE(logs.find("C's progress") != nullptr);
  CHECK(includes(logs.value("Legend of the logs"), "believed to be committed"));
  CHECK(includes(logs.value("Legend of the logs"), "committed, but leader C lacks it"));
  CHECK_FALSE(includes(logs.value("Legend of the logs"), "; leader C lacks it"));
}

TEST_CASE("log column: Raft's logs have neither stop-signs nor futures") {
  LogColumn logs("raft", 3, "first_leader = 'A'\n");
  logs.wait(500'000);
  propose_many(logs, 1);
  REQUIRE(logs.act("reconfigure A,B"));
  logs.wait(300'000);
  logs.draw();
  CHECK(includes(logs.value("Legend of the logs"), "configuration"));
  CHECK_FALSE(includes(logs.value("Legend of the logs"), "future"));
  CHECK(logs.find("A's log: 1 no-op, 2 x=0, 3 c2") != nullptr);
  // A stop-sign would stand in the place of the term. Index 1 has a heading too.
  long entries = 0;
  for (const ServerView& server : logs.seen.servers) entries += std::ssize(server.cells);
  CHECK(logs.drawn("1") == entries + 1);
}

/// Returns the first number that follows "index " in `sentence`, or 0.
LogIndex index_named_in(const std::string& sentence) {
  const size_t at = sentence.find("index ");
  return at == std::string::npos ? 0 : std::strtoull(sentence.c_str() + at + 6, nullptr, 10);
}

TEST_CASE("log column: the index that the headline names is in view") {
  for (const char* candidate : {"A", "D", "E"}) {
    LogColumn logs(
        "raft", 7,
        "election_timeout = '2s'\nlogs = ['A: 1 1 1 4 4 5 5 6 6 6', 'B: 1 1 1 4 4 5 5 6 6', 'C: 1 1 1 4', "
        "'D: 1 1 1 4 4 5 5 6 6 6 6', 'E: 1 1 1 4 4 5 5 6 6 6 7 7', 'F: 1 1 1 4 4 4 4', "
        "'G: 1 1 1 2 2 2 3 3 3 3 3']\n[options]\ntextbook = true\n");
    logs.size.x = 424;
    REQUIRE(logs.act(concat("fire ", candidate, " election")));
    int named = 0;
    for (int step = 0; step < 110 && logs.run->step(StepUnit::change); ++step) {
      if (step == 20) REQUIRE(logs.act(concat("propose ", candidate, " x=8")));
      logs.draw();
      const LogIndex index = index_named_in(logs.seen.event.title);
      if (index == 0) continue;
      ++named;
      const std::string range = logs.value("Indexes in view");
      const bool in_view =
          std::stoull(range) <= index && index <= std::stoull(range.substr(range.find("to ") + 3));
      CHECK_MESSAGE(in_view, logs.seen.event.title, " In view: ", range);
    }
    CHECK(named > 10);
  }
}

TEST_CASE("log column: the certificates are those of the index that the step is about") {
  LogColumn logs("pbft", 4, "election_timeout = '2s'\n");
  REQUIRE(logs.act("propose A x=1"));
  logs.wait(200'000);
  for (const char* action : {"crash A", "propose B y=2"}) REQUIRE(logs.act(action));
  bool saw_new_view = false;
  for (int step = 0; step < 400 && logs.seen.servers[3].decided_index < 2; ++step) {
    REQUIRE(logs.run->step(StepUnit::change));
    logs.draw();
    const EventView& event = logs.seen.event;
    const bool new_view = includes(event.title, "sends NewView");
    saw_new_view |= new_view;
    const LogIndex index = index_named_in(new_view ? event.reasons : event.title);
    if (index != 0 && includes(logs.value("In view"), "certificates"))
      CHECK_MESSAGE(logs.value("In view") == concat("the certificates for index ", index), event.title);
    if (new_view) CHECK(logs.drawn("index 1") == 1);
  }
  CHECK(saw_new_view);
}

TEST_CASE("log column: the fold says what it holds, opens on a click, and the end is followed again") {
  LogColumn logs("raft", 3, "first_leader = 'A'\n");
  logs.wait(500'000);
  propose_many(logs, 59);
  const std::string at_end = logs.value("Indexes in view");
  CHECK(at_end.ends_with(" to 60 of 60"));
  CHECK(includes(logs.value("Show the folded entries"), "committed and equal in all logs"));
  logs.size = {390, 220};
  logs.draw();
  CHECK(includes(logs.all_text(), " entries|"));
  CHECK_FALSE(includes(logs.all_text(), "…"));
  logs.size = {504, 480};
  for (int page = 0; page < 30 && logs.find("Show the folded entries") != nullptr; ++page)
    logs.press("Show the folded entries");
  if (logs.find("Show earlier entries") != nullptr) logs.press("Show earlier entries");
  CHECK(logs.value("Indexes in view").starts_with("1 to "));
  CHECK(logs.drawn("no-op") == 3);
  for (int page = 0; page < 30 && logs.find("Show later entries") != nullptr; ++page)
    logs.press("Show later entries");
  propose_many(logs, 10);
  CHECK(logs.value("Indexes in view").ends_with(" to 70 of 70"));
}

TEST_CASE("log column: a scrolling grid follows a change far from the end, and counts what it hides") {
  LogColumn logs("raft", 3, "first_leader = 'A'\nmessage_entries = 4\n");
  logs.wait(500'000);
  REQUIRE(logs.act("crash C"));
  propose_many(logs, 80);
  logs.wait(1'000'000);
  logs.draw();
  CHECK(logs.value("Indexes in view").ends_with(" to 81 of 81"));
  CHECK(check_hidden_indexes(logs) > 60);
  REQUIRE(logs.act("restart C"));
  logs.step_until([&] { return logs.seen.servers[2].log_length > 1; });
  const std::string in_view = logs.value("Indexes in view");
  CHECK(std::stoull(in_view) <= logs.seen.servers[2].log_length);
  CHECK(includes(logs.value("Show later entries"), " differ"));
  CHECK(check_hidden_indexes(logs) > 60);
}

TEST_CASE("log column: the View menu chooses the contents of cells") {
  LogColumn logs("multipaxos", 3, "first_leader = 'A'\n");
  logs.wait(1'000'000);
  propose_many(logs, 1);
  for (const char* label : {"View", "Ballot only"}) logs.press(label);
  CHECK(logs.drawn("x=0") == 0);
  CHECK(logs.drawn("1·A") == 3);
  for (const char* label : {"View", "Command only"}) logs.press(label);
  CHECK(logs.drawn("x=0") == 3);
  CHECK(logs.drawn("1·A") == 0);
}

TEST_CASE(
    "log column: an OmniPaxos log has its ballots in front, and the View menu hides its shadow entries") {
  LogColumn logs("omnipaxos", 3, "first_leader = 'A'\n");
  logs.wait(1'000'000);
  propose_many(logs, 1);
  CHECK(logs.drawn("x=0") == 3);
  CHECK(logs.drawn("A#1 · 1·A") == 3 + 1);  // The legend has the fourth.
  logs.press("A#1 at index 1 on B");
  CHECK(command_if<cmd::ShowPanel>(logs.commands.back()) != nullptr);
  CHECK(logs.selection.chosen.number == logs.seen.lives.front().attempt_id);

  const auto choose = [&](const char* entry) {
    logs.press("View");
    logs.press(entry);
  };
  choose("Shadow entries");
  CHECK_FALSE(shows_shadow_entries(logs.memory, logs.seen));
  CHECK(logs.drawn("A#1 · 1·A") == 0);
  CHECK(logs.drawn("1·A") == 6);  // Each log's promised and accepted ballot, and none in an entry.
  CHECK(logs.drawn("x=0") == 3);
  choose("Only what A knows");
  CHECK(logs.selection.eyes == 1);
  choose("Show chosen values");
  CHECK(is_command<cmd::ToggleChosen>(logs.commands.back()));
  choose("Filter messages");
  CHECK(is_command<cmd::OpenMessageFilter>(logs.commands.back()));
}

TEST_CASE("log column: pending entries stand beside the log, and take no room otherwise") {
  LogColumn logs("omnipaxos", 3, "first_leader = 'A'\n");
  logs.wait(1'000'000);
  logs.draw();
  CHECK(logs.drawn("Not in the log") == 0);
  for (int i = 0; i < 5; ++i) REQUIRE(logs.act(concat("propose B y=", i)));
  logs.draw();
  CHECK(logs.drawn("Not in the log") == 1);
  CHECK(logs.value("Pending shadow entry B#5").starts_with("y=4, forwarded"));
  CHECK(logs.find("3 more pending at B") != nullptr);
  CHECK(logs.drawn("+3") == 1);
  CHECK(logs.faults() == "");
}

TEST_CASE("log column: from eight servers on, only the selected future's shadow entries are drawn") {
  LogColumn logs("omnipaxos", 8, "first_leader = 'A'\n");
  logs.wait(1'000'000);
  propose_many(logs, 2);
  CHECK(logs.drawn("A#2") == 8);
  CHECK(logs.drawn("A#1") == 0);
}

TEST_CASE("log column: a replacement shows the stop-sign and the migration") {
  LogColumn logs("omnipaxos", 4, "members = ['A', 'B', 'C']\nfirst_leader = 'A'\n");
  logs.size = {424, 480};
  logs.wait(1'000'000);
  propose_many(logs, 4);
  REQUIRE(logs.act("reconfigure A,B,D"));
  logs.step_until([&] { return includes(logs.value("Legend of the logs"), "stop-sign"); });
  logs.step_until([&] { return includes(logs.value("Legend of the logs"), "fetched from"); });
  CHECK(includes(logs.value("Legend of the logs"), "D has "));
  CHECK(logs.value("Indexes in view") == "1 to 5 of 5");
  CHECK(logs.drawn("←A") + logs.drawn("←B") + logs.drawn("←C") > 1);  // The legend has one.
  CHECK(logs.find("config 2 begins after index 5") != nullptr);
  CHECK(logs.faults() == "");
}

TEST_CASE("log column: in random runs all rows are in view, and no difference is folded or goes uncounted") {
  const ImVec2 sizes[] = {{504, 480}, {424, 480}, {470, 400}, {320, 320}, {390, 250}};
  std::mt19937 random(7);
  uint64_t hidden = 0, folds = 0;
  for (const char* protocol : {"raft", "omnipaxos", "multipaxos", "vr"}) {
    for (const int servers : {3, 7, 16}) {
      LogColumn logs(protocol, servers, "");
      const auto anyone = [&] { return server_label(static_cast<ServerId>(1 + random() % servers)); };
      logs.wait(800'000);
      for (int round = 0; round < (servers == 16 ? 5 : 15); ++round) {
        const std::string fault[] = {"crash " + anyone(), "restart " + anyone(), "isolate " + anyone(),
                                     "heal all"};
        if (round > 1) logs.act(fault[random() % 4]);
        for (auto count = random() % 9; count > 0; --count)
          logs.act(concat("propose ", anyone(), " x=", round));
        logs.wait(static_cast<TimeUs>(random() % 2 == 0 ? random() % 40'000 : random() % 600'000));
        logs.size = sizes[round % 5];
        logs.selection.nobody_knows = random() % 4 == 0;
        logs.draw();
        INFO(std::string(protocol), " with ", servers, " servers, round ", round);
        CHECK(logs.faults() == "");
        for (const ServerView& server : logs.seen.servers) {
          const SemanticItem* row = logs.find(server_label(server.id) + "'s log");
          REQUIRE(row != nullptr);
          CHECK(row->height >= 15);
          CHECK(static_cast<float>(row->y + row->height) <= logs.size.y);
        }
        hidden += check_hidden_indexes(logs) > 0 ? 1 : 0;
        folds += logs.find("Show the folded entries") != nullptr ? 1 : 0;
      }
    }
  }
  CHECK(hidden > 10);
  CHECK(folds > 10);
}

}  // namespace paxoscope::ui::log_area_test
