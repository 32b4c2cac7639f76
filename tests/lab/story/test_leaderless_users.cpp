// Random users and the known counterexamples try Paxos and the register. Every claim of their stories is
// compared with the simulator's global state.
#include <doctest/doctest.h>

#include <set>
#include <string>

#include "analysis/story/suggestions.h"
#include "analysis/subjects/describe_subject.h"
#include "tests/effort.h"
#include "tests/lab/fixture.h"
#include "tests/lab/story/claim_judge.h"
#include "tests/lab/story/random_user.h"
#include "tests/lab/story/story_reader.h"

namespace paxoscope::story_test {

std::string random_leaderless_scenario(const std::string& protocol, Rng& rng) {
  const auto servers = rng.below(8) == 0 ? 2 : 3 + rng.below(5);
  const bool has_roles = protocol == "paxos" && servers > 3 && rng.below(3) == 0;
  const bool duels = protocol == "paxos" && rng.below(6) == 0;
  const auto acceptors = has_roles ? servers - 1 : servers;
  return concat("title = \"t\"\nprotocols = [\"", protocol, "\"]\nduration = \"1s\"\n",
                duels ? "without = [\"S6.backoff\"]\n" : "", "[cluster]\nservers = ", servers,
                has_roles ? concat("\nproposers = [\"A\", \"B\"]\nlearners = [\"C\"]\nacceptors = [\"",
                                   name_list({}, (server_bit(servers) << 1) - server_bit(2), "\", \""), "\"]")
                          : "",
                rng.below(4) == 0 ? concat("\nwrite_quorum = ", 1 + rng.below(acceptors)) : "",
                "\n[network]\nlatency = ", rng.below(2) == 0 ? "\"10ms\"" : "[\"2ms\", \"20ms\"]",
                rng.below(5) == 0 ? "\n[disk]\nlatency = \"3ms\"" : "",
                "\n[options]\ntextbook = ", rng.below(2) == 0 ? "true" : "false",
                duels ? "\n[[step]]\nat = \"0s\"\ndo = \"delay Accept 40ms\"\n" : "\n");
}

/// Proposals are more likely than with a leader, because nothing happens without them.
std::vector<std::string> random_leaderless_actions(const Run& run, Rng& rng, int number) {
  const std::string server = server_label(1 + rng.below(run.world().hosts().size()));
  const std::vector<MessageView> messages = run.observe({}).messages;
  const uint64_t choice = rng.below(10);
  if (number == 1 || choice < 2) return {concat("propose ", server, " x=", number)};
  if (choice == 2) return {concat("propose ", server, " get x")};
  if (choice == 3 && !messages.empty())
    return {concat(rng.below(2) == 0 ? "duplicate " : "drop ", messages[rng.below(messages.size())].id)};
  return random_actions(run, rng, number);
}

/// Checks every step, and returns the last one's reason.
std::string check_leaderless_story(Run& run, const Story& story, std::set<Stage>& stages) {
  const GlobalRecord record(run.simulation(), story.account().finder().now().time_us);
  const Phrases phrases = phrases_of(story.run());
  ToldStep told;
  for (const StoryStep& step : story.steps()) {
    while (step.time_us > run.end_us()) REQUIRE(run.extend());
    run.seek(step.event);
    const Observation seen = run.observe(StoryReader::kWindow);
    const std::vector<LessonStep> narration = run.lesson();
    StepSetting setting{seen, narration};
    Witness witness(run, record, seen);
    std::optional<Repair> repair;
    if (tell_step(story, step, setting).wants_repair)
      witness.repair = setting.repair = &repair.emplace(find_repair(run.world()));
    const StepClaims said = claims_of_step(story, step, setting);
    told = tell_step(story, step, setting);
    for (const auto& [claims, text] : {std::pair(&said.headline, told.headline), {&said.reason, told.reason}})
      for (const std::string& objection : objections(witness, phrases, *claims, text))
        FAIL_CHECK(objection, "\n  event ", step.event, ": ", told.headline, " ", told.reason);
    CHECK(step_label(story, step).find('{') == std::string::npos);
    const PictureTable table = describe_subject({story.run(), story.catalogue(), seen, Subject::logs,
                                                 &leading_milestone(story.catalogue(), step)})
                                   .servers;
    CHECK(table.rows.size() == seen.servers.size());
    for (const PictureTable::Row& row : table.rows) CHECK(row.cells.size() == table.columns.size());
    for (const Milestone& milestone : step.milestones) stages.insert(milestone.stage);
  }
  return told.reason;
}

/// Every request of the user's gets an ending or is named at rest, and none ends after rest.
void check_requests_are_told(Run& run, const Story& story, const std::string& rest_reason) {
  constexpr size_t kMaxNamedAtRest = 3;
  const uint64_t rest_event = story.steps().back().event;
  std::set<uint32_t> ended;
  for (const StoryStep& step : story.steps()) {
    for (const Milestone& one : step.milestones) {
      const HistoryEvent* answer = one.find<BallotDetail>() != nullptr ? &one.as<BallotDetail>().answer
                                   : one.find<OperationDetail>() != nullptr
                                       ? &one.as<OperationDetail>().answer
                                       : nullptr;
      if (answer != nullptr && answer->ends() && answer->command.client == 0)
        ended.insert(answer->command.number);
    }
  }
  const TimeUs until_us = run.now_us() + 2'000'000;
  while (until_us > run.end_us()) REQUIRE(run.extend());
  run.run_until(until_us);
  size_t waiting = 0;
  for (uint64_t at = 1; at <= run.world().history().length(); ++at) {
    const History& history = run.world().history();
    const HistoryEvent& one = history.at(at);
    if (one.command.client != 0) continue;
    // A request that is refused at once ends in the step of its action.
    if (!one.ends() && at < history.length() && history.at(at + 1).kind == HistoryEventKind::failed &&
        history.at(at + 1).event == one.event)
      ended.insert(one.command.number);
    CAPTURE(one.command.label());
    if (one.ends()) CHECK((one.event <= rest_event && ended.contains(one.command.number)));
    waiting += !one.ends() && !ended.contains(one.command.number) ? 1 : 0;
  }
  size_t named = 0;
  for (size_t at = 0; (at = rest_reason.find(" waits at ", at + 1)) != std::string::npos;) ++named;
  CHECK(named == std::min(waiting, kMaxNamedAtRest));
}

void play_leaderless_user(uint64_t seed, std::set<Stage>& stages) {
  constexpr const char* kProtocols[] = {"paxos", "register", "paxos", "register-local"};
  constexpr size_t kMaxStepsPerAction = 12;
  Rng rng(seed);
  const char* protocol = kProtocols[seed % std::size(kProtocols)];
  const std::string toml = random_leaderless_scenario(protocol, rng);
  StoryReader reader(required(Run::create(required(load_scenario(toml, "test")), {protocol, seed, {}})));
  Run& run = reader.run();
  std::string done;
  INFO("seed ", seed, ": ", toml, done);
  const int actions = 2 + static_cast<int>(rng.below(7));
  for (int number = 1; number <= actions; ++number) {
    for (const std::string& action : random_leaderless_actions(run, rng, number))
      if (reader.try_action(action)) done += concat(" ", run.event() - 1, " ", action, ";");
    for (uint64_t presses = rng.below(3) != 0 ? rng.below(3) : rng.below(8); presses > 0; --presses)
      reader.next();
  }
  while (!reader.is_at_rest()) reader.next();
  Story story(run.simulation(), reader.story().catalogue());
  story.advance();
  REQUIRE(story.steps().size() == reader.story().steps().size());
  CHECK(story.steps().size() <= kMaxStepsPerAction * static_cast<size_t>(actions));
  const std::string rest_reason = check_leaderless_story(run, story, stages);
  const SimulatedFacts facts(run.world());
  for (const Suggestion& suggestion :
       suggest_actions(phrases_of(story.run()), facts, ClusterStanding(facts), "w=9")) {
    World world = run.world();
    for (const Action& action : suggestion.actions) CHECK_MESSAGE(world.perform(action), suggestion.title);
  }
  check_requests_are_told(run, story, rest_reason);
}

TEST_CASE("story: random users of Paxos and the register read only what is true") {
  std::set<Stage> stages;
  const auto [first, last] = seed_range(effort(5000, 300, 150));
  for (uint64_t seed = first; seed <= last; ++seed) play_leaderless_user(seed, stages);
  for (auto stage = static_cast<int>(Stage::ballot_started);
       stage <= static_cast<int>(Stage::operation_ended); ++stage)
    CHECK_MESSAGE(stages.contains(static_cast<Stage>(stage)), stage);
}

TEST_CASE("story: what Paxos and the register say is true also with a rule disabled") {
  std::set<Stage> stages;
  for (const std::string& id : test::scenario_ids("broken/")) {
    const Scenario scenario = test::load_file(id);
    const SubjectCatalogue* catalogue = find_protocol(scenario.protocols.front())->info().subjects;
    if (catalogue == nullptr || catalogue->has_leader()) continue;
    CAPTURE(id);
    const std::unique_ptr<Run> run = test::start(scenario);
    Story story(run->simulation(), *catalogue);
    story.advance();
    check_leaderless_story(*run, story, stages);
  }
  CHECK(stages.contains(Stage::violation));
}

}  // namespace paxoscope::story_test
