#include "analysis/story/demonstrations.h"

#include <algorithm>

#include "analysis/facts/simulated_facts.h"
#include "analysis/story/cluster_standing.h"
#include "base/text.h"
#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "engine/run/experiment_file.h"
#include "protocols.h"
#include "view/named_text.h"

namespace paxoscope {
namespace {

using DemonstrationScript = Demonstration::Script;

/// Returns a step of a script. An empty action is left out.
std::string script_step(const char* time, std::initializer_list<std::string> actions) {
  std::string list;
  for (const std::string& action : actions)
    if (!action.empty()) append_item(list, ", ", "\"", action, "\"");
  return concat("\n[[step]]\nat = \"", time, "\"\ndo = [", list, "]\n");
}

/// Returns the servers from `first` to `last`.
ServerSet server_range(ServerId first, ServerId last) {
  ServerSet servers = 0;
  for (ServerId id = first; id <= last; ++id) servers |= server_bit(id);
  return servers;
}

DemonstrationScript settled_start(uint32_t /*servers*/) {
  return {"", "Choose something to try. Or click a server to crash it, or a link to cut it."};
}

DemonstrationScript replicate_write(uint32_t servers) {
  return {script_step("1003ms", {concat("propose ", server_label(std::min(servers, 2U)), " z=3")})};
}

DemonstrationScript isolate_leader(uint32_t /*servers*/) {
  return {script_step("1003ms", {"isolate A"})};
}

DemonstrationScript crash_leader(uint32_t servers) {
  std::string links;
  for (const ServerId id : servers_in(server_range(3, servers)))
    append_item(links, ",", "A-", server_label(id));
  const std::string steps = script_step("1003ms", {links.empty() ? "" : "cut " + links, "propose A z=3"}) +
                            script_step("1018ms", {"heal all", "crash A"});
  if (servers < 3) return {steps};
  return {
      steps,
      "A was the leader. Its last write, z=3, had reached only B, because its other links had failed for a "
      "moment. Will z=3 survive?",
      script_step("3s", {"propose C w=4"})};
}

/// Returns the action that separates the first `minority` servers from the others.
std::string partition_off(uint32_t minority, uint32_t servers) {
  return concat("partition ", name_list({}, server_range(1, minority), ","), "|",
                name_list({}, server_range(minority + 1, servers), ","));
}

DemonstrationScript lose_longer_log(uint32_t servers) {
  if (servers < 3) return crash_leader(servers);
  const uint32_t minority = (servers - 1) / 2, quorum = servers / 2 + 1;
  std::string steps =
      script_step("700ms", {partition_off(minority, servers), "propose A z=3", "propose A u=4"}) +
      script_step("2500ms", {concat("propose ", server_label(minority + 1), " w=5")});
  for (const ServerId id : servers_in(server_range(minority + 1, servers)))
    steps += script_step("3003ms",
                         {"crash " + server_label(id), id <= quorum ? "restart " + server_label(id) : ""});
  return {steps + script_step("3003ms", {"heal all"}),
          concat("While A was cut off, it appended z=3 and u=4. The majority elected another leader and "
                 "decided w=5. Then they all crashed, and only ",
                 listed_names({}, server_range(minority + 1, quorum)), " came back. Whose log will win?"),
          script_step("6s", {concat("propose ", server_label(minority + 1), " v=6")})};
}

DemonstrationScript clean_up(uint32_t /*servers*/) {
  return {script_step("1003ms", {"propose A z=3"}),
          "A has resolved its future for y=2, but every server still keeps that shadow entry. The new "
          "proposal will tell them that it can go."};
}

DemonstrationScript cut_off_write(uint32_t servers) {
  if (servers < 3) return replicate_write(servers);
  const uint32_t minority = (servers - 1) / 2;
  return {
      script_step("1003ms", {partition_off(minority, servers), "propose A z=3"}) +
          script_step("2500ms", {concat("propose ", server_label(minority + 2), " w=4")}) +
          script_step("2700ms", {"heal all"}),
      concat(listed_names({}, server_range(1, minority)), minority == 1 ? " is" : " are",
             " cut off from the majority. A returns a future for the write, which will say whether z=3 is "
             "decided.")};
}

DemonstrationScript replace_server(uint32_t servers) {
  const ServerId leaving = std::min(servers, 3U), joining = servers + 1;
  if (joining > kMaxServers)
    return {script_step("1003ms", {"reconfigure " +
                                   name_list({}, server_range(1, servers) & ~server_bit(leaving), ",")}),
            "The cluster has no room for another server, so C leaves without a replacement."};
  const std::string members = name_list({}, server_range(1, joining) & ~server_bit(leaving), ",");
  return {script_step("1003ms", {"spare " + server_label(joining), "reconfigure " + members}),
          concat(server_label(joining), " is a new server with an empty log. It is to take ",
                 server_label(leaving), "'s place, while the cluster keeps running.")};
}

// No timer fires at these odd times, so each demonstration opens at its own action.
constexpr Demonstration kDemonstrations[] = {
    {"Your cluster", "", Subject::logs, kDemonstrationStartUs, settled_start},
    {"Replicate a write", "See one entry travel from a client to every log.", Subject::logs, 1'003'000,
     replicate_write},
    {"Isolate the leader", "See how the others notice, and whom they elect.", Subject::election, 1'003'000,
     isolate_leader},
    {"Crash the leader", "See who takes over, and whose log survives.", Subject::leader_change, 1'018'000,
     crash_leader},
    {"A longer log loses", "See a newer leader's log beat a longer one.", Subject::leader_change, 3'003'000,
     lose_longer_log, 3'003'000},
    {"Cut off the leader while it has a write", "See one future cancelled and another resolved.",
     Subject::futures, 1'003'000, cut_off_write},
    {"Clean up the shadow log", "See what a low-water mark releases.", Subject::futures, 1'003'000, clean_up},
    {"Replace a server", "See a new member get the log.", Subject::reconfiguration, 1'003'000,
     replace_server},
};

DemonstrationScript choose_value(uint32_t /*servers*/) {
  return {script_step("1003ms", {"propose A x=1"})};
}

/// Returns the steps in which A's phase 2 of `command` reaches only B before A crashes.
std::string interrupt_phase_two(const char* command, uint32_t servers) {
  return script_step("1003ms", {concat("propose A ", command)}) +
         script_step("1028ms", {partition_off(2, servers)}) + script_step("1038ms", {"crash A", "heal all"});
}

DemonstrationScript adopt_value(uint32_t servers) {
  if (servers < 3) return choose_value(servers);
  return {interrupt_phase_two("x=1", servers) + script_step("1103ms", {"propose C y=2"}),
          "A has proposed x=1 and crashed. Its Accept had reached only B. Now C wants y=2 to be chosen. "
          "Which value will it propose?"};
}

DemonstrationScript rival_proposers(uint32_t servers) {
  return {script_step("1003ms", {"propose A x=1", servers > 1 ? "propose B y=2" : ""})};
}

DemonstrationScript write_and_read(uint32_t servers) {
  return {script_step("1003ms", {"propose A x=2"}) +
          script_step("1103ms", {concat("propose ", server_label(servers), " get x")})};
}

DemonstrationScript half_finished_write(uint32_t servers) {
  if (servers < 3) return write_and_read(servers);
  return {
      interrupt_phase_two("x=2", servers) + script_step("1103ms", {"propose C get x"}),
      "A has crashed in the middle of the write x=2, which had reached only B. Now C reads x. Which value "
      "will it return?"};
}

DemonstrationScript read_in_isolation(uint32_t servers) {
  if (servers < 3) return write_and_read(servers);
  const std::string reader = server_label(servers);
  return {script_step("1003ms", {"isolate " + reader, "propose A x=2"}) +
              script_step("1103ms", {concat("propose ", reader, " get x")}) +
              script_step("1603ms", {"heal all"}),
          concat(reader, " is cut off, and has missed the write x=2. Now it is asked for x.")};
}

constexpr Storyline kOneValue = Storyline::one_value, kRegisters = Storyline::registers;

constexpr Demonstration kOneValueDemonstrations[] = {
    {"Your cluster", "", Subject::logs, kDemonstrationStartUs, settled_start, kDemonstrationStartUs,
     kOneValue},
    {"Choose a value", "See one ballot go through both phases.", Subject::logs, 1'003'000, choose_value,
     kDemonstrationStartUs, kOneValue},
    {"Adopt a value", "See why a proposer gives up its own.", Subject::logs, 1'103'000, adopt_value,
     1'103'000, kOneValue},
    {"Propose two values at once", "See one ballot refused, and what its client is told.", Subject::logs,
     1'003'000, rival_proposers, kDemonstrationStartUs, kOneValue},
};

constexpr Demonstration kRegisterDemonstrations[] = {
    {"Your cluster", "", Subject::logs, kDemonstrationStartUs, settled_start, kDemonstrationStartUs,
     kRegisters},
    {"Write and read", "See the two phases of each.", Subject::logs, 1'003'000, write_and_read,
     kDemonstrationStartUs, kRegisters},
    {"Read a half-finished write", "See what a read does with a value that few servers have.", Subject::logs,
     1'103'000, half_finished_write, 1'103'000, kRegisters},
    {"Read without a quorum", "See whether a server that is cut off answers.", Subject::logs, 1'103'000,
     read_in_isolation, 1'103'000, kRegisters},
};

Scenario scenario_with_steps(const Demonstration& demonstration, uint32_t servers, const std::string& steps) {
  struct Setup {
    const char* protocols;
    const char* cluster;
    const char* options;
    size_t writes;
  };
  // In the order of Storyline. Only one value is ever chosen, so that start leaves the choice to the user.
  constexpr Setup kSetups[] = {
      {R"("omnipaxos", "raft", "multipaxos", "vr")", "first_leader = \"A\"\nelection_timeout = \"400ms\"\n",
       "resubmit = false\n", 2},
      {R"("paxos")", "", "", 0},
      {R"("register", "register-local")", "", "", 1}};
  const Setup& setup = kSetups[static_cast<size_t>(demonstration.storyline)];
  return *load_edited_scenario(
      concat("title = \"", demonstration.title, "\"\ntopic = \"", kDemonstrationTopic, "\"\nprotocols = [",
             setup.protocols, "]\nduration = \"1min\"\n\n[cluster]\nservers = ", servers, "\n", setup.cluster,
             "\n[network]\nlatency = \"10ms\"\n\n[options]\n", setup.options, "textbook = true\n",
             setup.writes > 0 ? script_step("500ms", {"propose A x=1"}) : "",
             setup.writes > 1 ? script_step("600ms", {"propose A y=2"}) : "", steps),
      kEmptyLab);
}

Storyline storyline_of(std::string_view protocol) {
  const Protocol<paxoscope::Command>* known = find_protocol(protocol);
  return known != nullptr && known->info().subjects != nullptr ? known->info().subjects->storyline
                                                               : Storyline::led_log;
}

}  // namespace

std::span<const Demonstration> demonstrations(Storyline storyline) {
  if (storyline == Storyline::led_log) return kDemonstrations;
  return storyline == kOneValue ? std::span(kOneValueDemonstrations) : kRegisterDemonstrations;
}

std::span<const ReadyMadeComparison> ready_made_comparisons() {
  static constexpr ReadyMadeComparison kComparisons[] = {
      {"compare-quorum-loss", "Quorum loss", "Compares OmniPaxos with Raft."},
      {"compare-constrained-election", "Constrained election", "Compares OmniPaxos with Raft."},
      {"compare-chained", "Chained servers", "Compares OmniPaxos with Multi-Paxos."},
      {"compare-calm-takeover", "Flapping link", "Compares OmniPaxos with and without calm takeover."},
      {"compare-three-to-five", "From 3 to 5 servers", "Compares OmniPaxos with Raft."}};
  return kComparisons;
}

bool is_ready_made_comparison(const Run& run) {
  const std::span<const ReadyMadeComparison> all = ready_made_comparisons();
  const Scenario& scenario = run.scenario();
  return run.beside() != nullptr && run.journal().empty() && !scenario.steps.empty() &&
         scenario.steps[0].author == StepAuthor::none && scenario.right &&
         run.options().protocol == scenario.protocols.front() &&
         run.beside()->options().protocol == scenario.right->protocol &&
         std::any_of(all.begin(), all.end(),
                     [&](const ReadyMadeComparison& one) { return scenario.id == one.id; });
}

const Demonstration* find_demonstration(const Scenario& scenario) {
  if (scenario.topic != kDemonstrationTopic) return nullptr;
  const auto servers = static_cast<uint32_t>(scenario.world.servers.size());
  // A link or My work keeps only the scenario's contents. Any title that is not listed stands for the start.
  const std::span<const Demonstration> all = demonstrations(storyline_of(scenario.protocols.front()));
  const Demonstration* demonstration = all.data();
  for (const Demonstration& listed : all)
    if (scenario.title == listed.title) demonstration = &listed;
  Scenario retitled = scenario;
  retitled.title = demonstration->title;
  const std::string contents = write_scenario(retitled).value_or("");
  const DemonstrationScript script = demonstration->script(servers);
  for (const std::string& steps : {script.steps, script.steps + script.follow_up})
    if (contents == *write_scenario(scenario_with_steps(*demonstration, servers, steps)))
      return demonstration;
  return nullptr;
}

Scenario demonstration_scenario(const Demonstration& demonstration, const RunOptions& options) {
  constexpr TimeUs kSettlingUs = 2'000'000;
  if (!options.protocol.empty() && storyline_of(options.protocol) != demonstration.storyline)
    return demonstration_scenario(demonstrations(storyline_of(options.protocol)).front(), options);
  const uint32_t servers = options.servers != 0 ? options.servers : 5;
  const DemonstrationScript script = demonstration.script(servers);
  Scenario scenario = scenario_with_steps(demonstration, servers, script.steps);
  if (script.follow_up.empty()) return scenario;
  const auto trial = Run::create(scenario, {options.protocol, options.seed, options.switches_off});
  if (!trial) return scenario;
  (*trial)->run_until(demonstration.opens_us + kSettlingUs);
  const bool is_open = !ClusterStanding(SimulatedFacts((*trial)->world())).waiting.empty();
  return is_open ? scenario_with_steps(demonstration, servers, script.steps + script.follow_up) : scenario;
}

TimeUs story_start_us(const Scenario& scenario, const Demonstration* demonstration) {
  if (demonstration != nullptr) return demonstration->story_begins_us;
  if (stage_end_us(scenario) != 0) return std::min(stage_end_us(scenario), kDemonstrationStartUs);
  const bool is_comparison = scenario.topic == kComparisonTopic && !scenario.steps.empty();
  return is_comparison ? std::max<TimeUs>(scenario.steps.front().at_us, 0) : 0;
}

std::unique_ptr<Run> start_demonstration(const Demonstration& demonstration, RunOptions options) {
  const Scenario scenario = demonstration_scenario(demonstration, options);
  options.servers = 0;
  std::unique_ptr<Run> run = std::move(*Run::create(scenario, options));
  run->seek_time(demonstration.opens_us);
  return run;
}

}  // namespace paxoscope
