// Every textbook listing fits a slide, defines its names, and is highlighted by hooks that really run.
#include <doctest/doctest.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/debug/listings.h"
#include "protocols.h"
#include "replica/textbook.h"
#include "tests/lab/fixture.h"
#include "tests/text.h"

namespace paxoscope::listings_test {

std::vector<const ProtocolInfo*> protocols_with_listing() {
  std::vector<const ProtocolInfo*> found;
  for (const auto* protocol : protocols())
    if (const TextbookInfo* textbook = protocol->info().textbook;
        textbook != nullptr && *textbook->pseudo_code != 0)
      found.push_back(&protocol->info());
  return found;
}

/// Returns the sets to try: every optimization off, each one alone, and all of them.
std::vector<SwitchSet> optimization_sets(const ProtocolInfo& protocol) {
  std::vector<SwitchSet> sets = {no_optimizations(), SwitchSet()};
  const size_t count = protocol.textbook->optimizations.size();
  for (size_t alone = 0; alone < count; ++alone) {
    SwitchSet& set = sets.emplace_back();
    for (size_t other = 0; other < count; ++other)
      if (other != alone) set.turn_off(static_cast<uint8_t>(other));
  }
  return sets;
}

/// Returns the names in `text` that prose would not contain, such as "nextIndex", without member names.
std::vector<std::string> camel_case_names(std::string_view text) {
  std::vector<std::string> names;
  for (size_t from = 0, to = 0; from < text.size(); from = std::max(to, from + 1)) {
    bool has_capital = false;
    for (to = from; to < text.size() && std::isalpha(static_cast<unsigned char>(text[to])) != 0; ++to)
      has_capital = has_capital || std::isupper(static_cast<unsigned char>(text[to])) != 0;
    if (has_capital && std::islower(static_cast<unsigned char>(text[from])) != 0 &&
        (from == 0 || text[from - 1] != '.'))
      names.emplace_back(text.substr(from, to - from));
  }
  return names;
}

/// Returns the names that a listing defines: in a State handler, as a handler or a parameter, or by "←".
std::set<std::string> defined_names(const PseudoCode& code) {
  std::set<std::string> names;
  const auto define = [&names](std::string_view text) {
    for (std::string& name : camel_case_names(text)) names.insert(std::move(name));
  };
  for (const CodeHandler& handler : code.handlers) {
    define(handler.title);
    bool in_heading = false;
    for (const CodeLine& line : handler.lines) {
      if (line.kind == CodeLineKind::statement)
        in_heading = line.indent == 0 && (line.number == 1 || line.text.starts_with("on ") ||
                                          line.text.starts_with("upon ") || line.text.ends_with("):"));
      if (in_heading || declares_state(handler) || line.kind == CodeLineKind::comment)
        define(line.text);
      else if (const size_t arrow = line.text.find("←"); arrow != std::string::npos)
        define(std::string_view(line.text).substr(0, arrow));
    }
  }
  return names;
}

/// Returns the source of the protocols and the simulator, in which a hook's ID is a string literal.
std::string core_source() {
  std::string text;
  for (const char* group : {"core/protocols", "core/simulator"})
    for (const auto& entry : std::filesystem::recursive_directory_iterator(source_path(group))) {
      if (entry.path().extension() != ".h" && entry.path().extension() != ".cpp") continue;
      std::ifstream file(entry.path());
      for (std::string line; std::getline(file, line);)
        if (line.find('"') != std::string::npos) text += line;
    }
  return text;
}

ExecutedLine reported(const char* id, std::optional<bool> condition = {}) {
  ExecutedLine line;
  line.id = id;
  line.condition = condition;
  return line;
}

/// Returns "handler.line" for each located line, with "+" or "-" for a condition.
std::string places(const PseudoCode& code, std::vector<ExecutedLine> lines) {
  std::string text;
  for (const ExecutedLine& line : locate_lines(code, std::move(lines)))
    text += concat(line.position.handler, ".", code.at(line.position).number,
                   line.condition ? (*line.condition ? "+ " : "- ") : " ");
  return text;
}

constexpr const char* kListing = R"(
== Elections / Vote reply
on Vote reply:        @ tally.on|tally.pre
if term is newer:     @ term.newer
  step down           @ then
== Replication / Append reply
on Append reply:      @ ack.on
if term is newer:     @ term.newer
  step down           @ then
else if success:      @ !ack.rejected
  advance             @ then
else: go back         @ else
  as far as the hint  ?hint ?!slow
)";

TEST_CASE("listings: phases, and several features on one line") {
  const auto plain = parse_pseudo_code(kListing);
  REQUIRE_MESSAGE(plain.has_value(), plain.error().text);
  CHECK(plain->handlers[1].phase == "Replication");
  CHECK(plain->handlers[1].title == "Append reply");
  CHECK(plain->handlers[1].lines.size() == 6);
  CHECK(parse_pseudo_code(kListing, "hint")->handlers[1].lines.size() == 7);
  CHECK(parse_pseudo_code(kListing, "hint slow")->handlers[1].lines.size() == 6);
  CHECK_FALSE(parse_pseudo_code("== H\nx @ a|b\ny @ !b").has_value());
}

TEST_CASE("listings: alternative, negated and shared hooks") {
  const PseudoCode code = *parse_pseudo_code(kListing);
  CHECK(places(code, {reported("tally.pre"), reported("term.newer", true)}) == "0.1 0.2+ 0.3 ");
  CHECK(places(code, {reported("term.newer", true), reported("ack.on")}) == "1.2+ 1.3 1.1 ");
  CHECK(places(code, {reported("beat.on"), reported("term.newer", true)}).empty());
  CHECK(places(code, {reported("ack.rejected", false)}) == "1.4+ 1.5 ");
  CHECK(places(code, {reported("ack.rejected", true)}) == "1.4- 1.6 ");
}

TEST_CASE("listings: optimizations select lines, and textbook lines inherit their switches") {
  static constexpr OptimizationInfo kOptimizations[] = {{"no_op", "No-op", "", "", ""}};
  const TextbookInfo textbook{
      "a paper", kOptimizations, {}, "== H\nif old: @ stale\n  refuse @ then\npad @ pad ?no_op"};
  ProtocolInfo protocol = protocols().front()->info();
  protocol.pseudo_code = "== H\nif old: @ stale R1.check \"would have refused\"\npad @ pad R2 ?no_op";
  protocol.textbook = &textbook;
  CHECK(pseudo_code_of(protocol).find("pad") != nullptr);
  CHECK(pseudo_code_of(protocol, "", no_optimizations()).find("pad") == nullptr);
  CHECK(textbook_code_of(protocol, "", SwitchSet()).find("pad")->rule == "R2");
  const PseudoCode code = textbook_code_of(protocol);
  CHECK(code.find("pad") == nullptr);
  CHECK(code.find("stale")->checkbox);
  CHECK(code.find("stale")->effect == "would have refused");
  CHECK(code.find("stale.then")->switch_id == "R1.check");
}

TEST_CASE("listings: every textbook handler fits a slide and defines its names") {
  for (const ProtocolInfo* protocol : protocols_with_listing()) {
    const std::string id = protocol->id;
    CAPTURE(id);
    const auto parsed = parse_pseudo_code(protocol->textbook->pseudo_code, protocol->code_features);
    REQUIRE_MESSAGE(parsed.has_value(), parsed.error().text);
    CHECK(declares_state(parsed->handlers.at(0)));
    std::set<std::string> problems;
    for (const SwitchSet optimizations : optimization_sets(*protocol)) {
      const PseudoCode code = textbook_code_of(*protocol, "", optimizations);
      const std::set<std::string> defined = defined_names(code);
      for (const CodeHandler& handler : code.handlers) {
        if (optimizations == no_optimizations() && handler.lines.size() > kMaxTextbookLines)
          problems.insert("too many lines: " + handler.title);
        for (const CodeLine& line : handler.lines) {
          if (line.indent + character_count(line.text) >
              (line.kind == CodeLineKind::comment ? 52 : kMaxTextbookColumns))
            problems.insert("too wide: " + line.text);
          if (line.checkbox && !protocol->has_switch(line.switch_id))
            problems.insert("no such switch: " + line.switch_id);
          for (const std::string& name : camel_case_names(line.text))
            if (defined.count(name) == 0) problems.insert("not defined: " + name);
        }
      }
      for (const CodeHandler& handler : pseudo_code_of(*protocol, "", optimizations).handlers)
        for (const CodeLine& line : handler.lines)
          if (line.kind != CodeLineKind::comment &&
              line.indent + character_count(line.text) > kMaxCodeColumns)
            problems.insert("too wide: " + line.text);
    }
    for (const std::string& problem : problems) FAIL_CHECK(problem);
  }
}

/// Returns the lines of one handler of a textbook listing, each with its ID.
std::string handler_text(const char* protocol, std::string_view title) {
  std::string text;
  for (const CodeHandler& handler : textbook_code_of(find_protocol(protocol)->info()).handlers)
    for (const CodeLine& line : handler.lines)
      if (handler.title == title) text += concat(line.text, " @ ", line.id, "\n");
  return text;
}

TEST_CASE("listings: they have the steps without which their papers' algorithms are unsafe") {
  const auto check = [](const char* protocol, const char* title, std::initializer_list<const char*> steps) {
    const std::string text = handler_text(protocol, title);
    for (const char* step : steps)
      CHECK_MESSAGE(includes(text, step), concat(protocol, ", ", title, " lacks ", step));
  };
  check("pbft", "Pre-prepare",
        {"verify.forged", "view.left", "proposal.early", "proposal.low", "proposal.high"});
  check("pbft", "Prepare and commit", {"verify.forged", "view.left", "vote.outside"});
  check("pbft", "NewView", {"verify.forged", "new-view.stale", "new-view.primary", "new-view.invalid"});
  check("pbft", "ViewChange", {"verify.forged"});
  check("pbft", "Checkpoint", {"verify.forged"});
  check("pbft", "Client", {"reply.forged"});
  check("omnipaxos", "Leader event", {"reset accepted[]"});
  check("omnipaxos", "Adopting a log", {"stop-sign @ adopt.append", "accepted[self] ← |log|"});
  check("omnipaxos", "Proposal", {"accepted[self] ← |log|"});
  check("raft", "Terms and restarts", {"persist(currentTerm, votedFor) @ vote.adopt"});
  check("raft", "AppendEntries", {"persist(currentTerm, votedFor, log)"});
}

TEST_CASE("listings: every textbook line names real hooks") {
  const std::string source = core_source();
  for (const ProtocolInfo* protocol : protocols_with_listing()) {
    std::set<std::string> hooks;
    for (const SwitchSet optimizations : optimization_sets(*protocol))
      for (const CodeHandler& handler : textbook_code_of(*protocol, "", optimizations).handlers)
        for (const CodeLine& line : handler.lines)
          for (const std::string_view hook : line.hooks())
            if (!declares_state(handler)) hooks.emplace(hook);
    for (const std::string& hook : hooks)
      CHECK_MESSAGE(source.find(concat("\"", hook, "\"")) != std::string::npos,
                    concat(protocol->id, " has no hook ", hook));
  }
}

TEST_CASE("listings: in textbook mode, some scenario executes every textbook line") {
  // Variants that share a listing share its coverage.
  std::map<std::string_view, std::set<std::string>> unseen;
  const auto key = [](const CodeHandler& handler, const CodeLine& line) {
    return handler.title + ": " + line.id;
  };
  for (const ProtocolInfo* protocol : protocols_with_listing())
    for (const CodeHandler& handler : textbook_code_of(*protocol).handlers)
      for (const CodeLine& line : handler.lines)
        if (line.kind == CodeLineKind::statement && !declares_state(handler))
          unseen[protocol->textbook->pseudo_code].insert(key(handler, line));
  for (const char* directory : {"lines/", "broken/", ""}) {
    for (const std::string& id : test::scenario_ids(directory)) {
      Scenario scenario = test::load_file(id);
      scenario.switches_off.clear();
      scenario.right.reset();
      scenario.world.textbook = true;
      for (const std::string& protocol : scenario.protocols) {
        const TextbookInfo* textbook = find_protocol(protocol)->info().textbook;
        if (textbook == nullptr || unseen[textbook->pseudo_code].empty()) continue;
        std::set<std::string>& lines = unseen[textbook->pseudo_code];
        const auto run = test::start(scenario, 1, {}, protocol);
        const PseudoCode& code = run->code().pseudo_code(Listing::textbook);
        constexpr uint64_t kMaxEvents = 1'500;
        for (uint64_t event = 1; !lines.empty() && event < kMaxEvents && run->seek(event); ++event)
          for (const ExecutedLine& line : run->code().executed_lines(Listing::textbook))
            lines.erase(key(code.handlers[line.position.handler], code.at(line.position)));
      }
    }
  }
  for (const auto& listing : unseen)
    for (const std::string& line : listing.second) FAIL_CHECK(concat("no scenario executes ", line));
}

}  // namespace paxoscope::listings_test
