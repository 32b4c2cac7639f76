// Every state change in a randomized run is accounted for by an executed line and by Why.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/lab/fixture.h"
#include "view/assignments.h"
#include "view/notes.h"
#include "view/variables.h"
#include "world/optimizations.h"
#include "world/placement.h"
#include "world/state_changes.h"

namespace paxoscope::state_changes_test {

/// A row of the inspector that is computed from a variable of the pseudo-code, and is none itself.
struct DerivedValue {
  std::string_view family;
  std::string_view row;
  std::vector<std::string_view> sources;  ///< A line must write one of these.
};

const DerivedValue kDerivedValues[] = {
    {"vr", "role", {"status", "view-number"}},
    {"vr", "primary", {"view-number"}},
    {"pbft", "role", {"view", "entered"}},
    {"pbft", "next", {"log"}},
    {"omnipaxos", "Entries to fetch", {"first", "segments"}},
    {"omnipaxos", "Entries fetched", {"first", "segments"}},
    {"omnipaxos", "Donors", {"donors", "donor", "segments"}},
    {"paxos", "role", {"phase"}},
    {"register", "role", {"operations"}},
    {"register", "op ", {"op"}},
    {"register", ": value, ts", {"ts"}},
};

/// Returns the variables of the pseudo-code that a changed row of the inspector stands for.
std::vector<std::string_view> sources_of(std::string_view protocol, const std::string& variable) {
  for (const DerivedValue& derived : kDerivedValues)
    if (protocol.substr(0, protocol.find('-')) == derived.family &&
        (variable.starts_with(derived.row) || variable.ends_with(derived.row)))
      return derived.sources;
  return {variable};
}

/// Replays the fuzzer's runs with tracing on, and collects the changes that nothing accounts for.
class Audit final : public Recorder {
 public:
  explicit Audit(const Protocol<Command>& protocol) : protocol_(protocol) {}

  void replay(uint64_t seed, const char* profile, uint64_t max_events) {
    auto drawn = draw_case(seed, profile, draw_options(protocol_.info()));
    REQUIRE(drawn.has_value());
    drawn->liveness = false;
    code_ = pseudo_code_of(protocol_.info(), server_code_features(drawn->world),
                           optimization_set(drawn->world, protocol_.info()));
    const SwarmResult played = play_case(protocol_, *drawn, {});
    World world(protocol_, drawn->world, {}, drawn->world_seed, true);
    world.trace_lines(&recorder_);
    run_name_ = concat("seed ", seed, " of ", profile);
    states_.clear();
    for (const World::Host& host : world.hosts()) states_[host.id] = inspect_server(host);
    auto next = played.actions.begin();
    while (world.event() < std::min(played.events, max_events)) {
      const TimeUs due = world.next_event_us();
      if (next != played.actions.end() && (due < 0 || next->at_us <= due)) {
        world.advance_to(std::max(next->at_us, world.now_us()));
        (void)world.perform((next++)->action, EventKind::script, this);
      } else if (!world.step(this)) {
        break;
      }
      check_event(world);
    }
  }

  /// By kind of gap: its first occurrence.
  const std::map<std::string, std::string>& gaps() const { return gaps_; }
  size_t changes() const { return changes_; }

 private:
  void noted(const std::vector<Note>& notes) override {
    for (const Note& note : notes) notes_.push_back(render_note(note, protocol_.info().rules));
  }

  void check_event(const World& world) {
    std::vector<ExecutedLine> reported = recorder_.take();
    std::vector<NoteView> why = std::exchange(notes_, {});
    const World::Host* host = world.host(world.touched());
    if (host == nullptr) return;
    const std::optional<ServerView> before = std::exchange(states_[host->id], std::nullopt);
    if (!host->server) return;
    const ServerView& after = states_[host->id].emplace(inspect_server(*host));
    const std::vector<Field> changed = before ? changed_fields(*before, after) : std::vector<Field>();
    if (changed.empty()) return;

    const std::vector<ExecutedLine> lines = locate_lines(code_, std::move(reported));
    for (NoteView& note : explain_changes(*before, after, {code_, protocol_.info().rules, lines, why}))
      why.push_back(std::move(note));
    const auto report = [&](const Field& field, const char* what) {
      std::string& example = gaps_[concat(field.variable.empty() ? field.name : field.variable, " ", what,
                                          ", in ", lines.empty() ? "no handler" : lines.front().id)];
      if (!example.empty()) return;
      example = concat(run_name_, ", event ", world.event(), ": ", field.old ? field.old->text : "(new)",
                       " → ", field.value.text, " after");
      for (const ExecutedLine& line : lines) example += " " + line.id;
    };
    if (lines.empty()) return report(changed.front(), "changes without an executed line");
    if (why.empty()) return report(changed.front(), "changes without a note");
    for (const NoteView& note : why)
      if (!protocol_.info().has_rule(note.rule)) report(changed.front(), "has a note without a rule");

    for (const Field& field : changed) {
      // Rows come and go with the role, which is checked itself.
      if (field.variable.empty() || !field.old || field.value == FieldValue()) continue;
      ++changes_;
      const ExecutedLine* line = nullptr;
      for (const std::string_view source : sources_of(protocol_.info().id, field.variable))
        if (line == nullptr) line = find_assignment(code_, lines, host->id, source);
      if (line == nullptr) {
        report(field, "is written by no executed line");
        continue;
      }
      const std::string_view rule = rule_of_line(code_, *line);
      const bool derived = line != find_assignment(code_, lines, host->id, field.variable);
      const auto cites_rule = [&](const NoteView& note) { return note.rule == rule; };
      if (!derived && !rule.empty() && std::none_of(why.begin(), why.end(), cites_rule))
        report(field, "has no note of its line's rule");
    }
  }

  const Protocol<Command>& protocol_;
  PseudoCode code_;
  LineRecorder recorder_;
  std::vector<NoteView> notes_;
  std::string run_name_;
  std::map<ServerId, std::optional<ServerView>> states_;  ///< Empty while the server is down.
  std::map<std::string, std::string> gaps_;
  size_t changes_ = 0;
};

TEST_CASE("state changes: in randomized runs, each has an executed line and a note") {
  const std::vector<SwarmProfile> profiles = swarm_profiles();
  for (const auto* protocol : protocols()) {
    const std::string id = protocol->info().id;
    SUBCASE(id.c_str()) {
      Audit audit(*protocol);
      for (uint64_t seed = 1; seed <= effort(120, 12, 8); ++seed) {
        const SwarmProfile& profile = profiles[seed % profiles.size()];
        audit.replay(seed, profile.sound ? profile.id : "default", effort(4000, 2000, 2000));
      }
      if (has_textbook_mode(protocol->info()))
        for (uint64_t seed = 1; seed <= effort(40, 6, 2); ++seed) audit.replay(seed, "optimizations", 2000);
      CHECK(audit.changes() > 100);
      for (const auto& gap : audit.gaps()) FAIL_CHECK(concat(id, ": ", gap.first, " (", gap.second, ")"));
    }
  }
}

TEST_CASE("state changes: a line writes the variables that it assigns or mutates") {
  const auto code = parse_pseudo_code(R"(
== Handler
a ← b[i] ← c              @ chain
e.ballot ← n; send x      @ member
append e to log           @ verb
become follower
send Prepare(n,           @ send
    log) to all
if n > top: top ← n       @ guard
)");
  REQUIRE(code.has_value());
  using Names = std::vector<std::string>;
  const auto written = [&](const char* id, std::optional<bool> condition = {}) {
    ExecutedLine line;
    line.condition = condition;
    REQUIRE(code->find(id, &line.position) != nullptr);
    return variables_written(*code, line);
  };
  CHECK(written("chain") == Names{"a", "b"});
  CHECK(written("member") == Names{"e"});
  CHECK(written("verb") == Names{"append", "e", "to", "log", "role"});
  CHECK(written("send").empty());
  CHECK(written("guard", true) == Names{"top"});
  CHECK(written("guard", false).empty());
}

/// Returns the sentences of Why at the next event that executes a line.
std::string why_at(Run& run, const std::string& line) {
  REQUIRE(run.step(Stop(StepUnit::line, line)));
  std::string why;
  for (const NoteView& note : run.observe({}).event.notes)
    why += concat(note.rule, ": ", note.sentence, "\n");
  return why;
}

TEST_CASE("state changes: Why names the entries that a joining server fetches") {
  const auto run = test::start(test::load_file("replace-one"));
  const std::string why = why_at(*run, "segment.keep");
  CHECK_MESSAGE(why.starts_with("C4: D fetches entr"), why);
}

TEST_CASE("state changes: Why gives the old and new value, the line and its rule") {
  const auto run = test::start(test::load_file("raft-one-entry"));
  const std::string why = why_at(*run, "ack.match");
  CHECK_MESSAGE(why.find("R4: A changes ") != std::string::npos, why);
  CHECK_MESSAGE(why.find("matchIndex[B] from 0 to 1") != std::string::npos, why);
  CHECK_MESSAGE(why.find("(AppendEntries reply handler, line ") != std::string::npos, why);
}

}  // namespace paxoscope::state_changes_test
