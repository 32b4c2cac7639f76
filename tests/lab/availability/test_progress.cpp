// The verdict on progress, its explanation and its repair, checked against longer runs with real clients.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <map>

#include "analysis/atlas/atlas.h"
#include "analysis/availability/progress_text.h"
#include "kinds/kinds.h"
#include "tests/lab/availability/faulty_runs.h"

namespace paxoscope::test_progress {

using faulty_runs::after;
using faulty_runs::cluster;

/// What real clients got in the second half of a 20 s run.
struct Service {
  ServerSet answering = 0;
  uint32_t elections = 0;

  [[nodiscard]] std::string verdict() const {
    return answering == 0 ? "stuck" : elections > 2 ? "unstable" : "works";
  }
};

Service serve_clients(World world) {
  const TimeUs half_us = world.now_us() + 10'000'000, end_us = half_us + 10'000'000;
  for (const ServerId id : std::vector(world.config().servers))
    (void)world.perform(test::action(concat("client add ", server_label(id), " closed 100ms put 1")));
  Service service;
  std::map<ServerId, Epoch> leads;
  while (world.next_event_us() >= 0 && world.next_event_us() < end_us) {
    world.step();
    const World::Host* host = world.host(world.touched());
    if (host == nullptr || !host->server ||
        std::exchange(leads[host->id], host->facts.leads) == host->facts.leads)
      continue;
    if (host->facts.leads && world.now_us() > half_us) ++service.elections;
  }
  for (uint64_t at = 1; at <= world.history().length(); ++at)
    if (const HistoryEvent& event = world.history().at(at);
        event.kind == HistoryEventKind::ok && event.time_us > half_us)
      service.answering |= server_bit(event.server);
  return service;
}

World repaired(World world, const Repair& repair) {
  for (const Action& action : repair.actions) REQUIRE(world.perform(action));
  return world;
}

/// Returns a `cut` action for each way to cut links among five servers, up to a renaming that keeps A.
std::vector<std::string> networks_of_five() {
  std::vector<std::string> cuts;
  for (const atlas::Case& network : atlas::all_cases())
    if (network.servers == 5 && std::string_view(network.family) == "two-way" && !network.fault.empty())
      cuts.push_back(network.fault);
  return cuts;
}

ProgressText explained(const Run& run) {
  return explain_progress(run.simulation(), check_progress(run.world()));
}

TEST_CASE("progress: an idle cluster of every protocol is available, and the trial leaves the run as it is") {
  for (const Protocol<Command>* protocol : protocols()) {
    CAPTURE(std::string(protocol->info().id));
    const auto run = after(protocol->info().id, {});
    const uint64_t hash = run->state_hash();
    const ProgressReport report = check_progress(run->world());
    CHECK(report.verdict == ProgressVerdict::available);
    CHECK(report.now.answered == 0b11111);
    CHECK(run->state_hash() == hash);
    CHECK_FALSE(protocol->info().stall_rules.empty());
    for (const StallRule& rule : protocol->info().stall_rules) CHECK(protocol->info().has_rule(rule.rule));
  }
}

TEST_CASE("progress: a cluster whose leader has crashed is recovering, and says who would take over") {
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr", "pbft"}) {
    CAPTURE(std::string(protocol));
    const ProgressReport report = check_progress(after(protocol, {"crash A"})->world());
    CHECK(report.verdict == ProgressVerdict::recovering);
    CHECK(report.now.elected_first > 1);
    CHECK(report.now.answered == 0b11110);
  }
}

TEST_CASE("progress: only the majority side of a partition answers clients") {
  CHECK(check_progress(after("raft", {"partition A,B,C|D,E"})->world()).now.answered == 0b00111);
}

TEST_CASE("progress: each protocol names its own rule for the network with one hub") {
  const auto rule_of = [](const char* protocol) {
    const ProgressText text = explained(*after(protocol, {"only E"}));
    CHECK(text.network.headline == "Only E reaches a quorum.");
    return text.causes.empty() ? "" : text.causes.front().rule;
  };
  CHECK(rule_of("omnipaxos").empty());
  CHECK(rule_of("raft-prevote") == "R9");
  CHECK(rule_of("multipaxos") == "M5");
  CHECK(rule_of("vr") == "V3");
  CHECK(rule_of("pbft") == "Z4");
  const ProgressText text =
      explained(*after("raft-both", {"cut A-E", "propose A y=2", "+50ms", "crash A", "only E"}));
  CHECK(text.causes.at(0).rule == "R2");
  CHECK(text.causes.at(0).detail ==
        "In the trial run, E could not win, because it needed a vote from a server with a more up-to-date "
        "log: B, C "
        "and D.");
}

TEST_CASE("progress: without a quorum the stall is certain, and the repair restores just enough servers") {
  const auto run = after("raft", {"crash B", "crash C", "crash D", "pause E"});
  CHECK(check_progress(run->world()).is_certain);
  CHECK(explained(*run).network.detail ==
        "A quorum is 3 of 5 servers. A reaches no other server. B, C and D are down. E is paused.");
  CHECK(find_repair(run->world()).actions.size() == 2);
  CHECK_FALSE(check_progress(after("multipaxos", {"only E"})->world()).is_certain);
}

TEST_CASE("progress: an outage counts while it lasts, and a repair must outlast it") {
  CHECK(explained(*after("omnipaxos", {"flap A-E,B-E,C-E,D-E 2s", "+1s"})).network.headline ==
        "Only A, B, C and D reach a quorum.");
  CHECK_FALSE(explained(*after("raft", {"flap A-B,A-C,A-D,A-E 2s"})).causes.at(0).rule.empty());
  const auto run = after("raft", {"crash C", "crash D", "crash E", "flap A-B 60s"});
  CHECK(find_repair(run->world()).actions.size() > 1);
}

TEST_CASE("progress: a finished reconfiguration, aborts and a missing proposer are called what they are") {
  CHECK(explained(*after("raft", {"reconfigure C,D,E", "+4s"}))
            .network.detail.starts_with("A quorum is 2 of 3"));
  CHECK(explained(*after("2pc", {"latency A-B 300ms"})).verdict.headline == "No transaction commits.");
  const auto run =
      test::start(test::load(concat(faulty_runs::kFiveServers, "proposers = ['A']\n")), 1, {}, "paxos");
  faulty_runs::play(*run, {"crash A"});
  CHECK(explained(*run).network.headline == "No proposer is running.");
}

TEST_CASE("progress: the setup's loss is mentioned only while a working link has it") {
  const auto run = test::start(test::load(concat(faulty_runs::kFiveServers, "[network]\nloss = '30%'\n")));
  faulty_runs::play(*run, {"crash A", "crash B", "crash C"});
  CHECK(explained(*run).network.detail.find("30% loss") != std::string::npos);
  faulty_runs::play(*run, {"loss D-E 0%"});
  CHECK(explained(*run).network.detail.find("% loss") == std::string::npos);
}

TEST_CASE("progress: a repair never restarts a server that has lost its disk") {
  const auto run = after("raft", {"wipe A", "crash B", "crash C"});
  CHECK(describe_repair(find_repair(run->world()), {}).headline == "Restart B");
}

TEST_CASE("progress: neither a slow link off the path nor a client that is cut off makes a stall") {
  const ProgressReport report = check_progress(after("raft", {"latency D-E 5s", "crash A"})->world());
  CHECK(report.verdict == ProgressVerdict::recovering);
  CHECK(report.now.first_answer_us < 500'000);
  for (const char* wait : {"+1ms", "+200ms"})
    CHECK_FALSE(check_progress(after("pbft", {"propose A y=2", wait, "isolate k1"})->world()).needs_repair());
}

TEST_CASE("progress: a stall is blamed on elections only if they fail, and on the quorum that is missing") {
  CHECK(explained(*after("raft", {"delay AppendEntries 50s"})).causes.at(0).text() ==
        "The cause is not known. Some messages are delayed for a long time.");
  const auto run =
      test::start(test::load(concat(faulty_runs::kFiveServers, "read_quorum = 4\nwrite_quorum = 2\n")), 1, {},
                  "multipaxos");
  faulty_runs::play(*run, {"+500ms", "crash A", "crash B"});
  CHECK(explained(*run).network.headline == "No server reaches the read quorum of 4 servers.");
  CHECK(explained(*run).causes.at(0).rule == "S3");
  CHECK_FALSE(
      check_progress(after("omnipaxos", {"crash D", "crash E", "reconfigure C,D,E"})->world()).is_certain);
}

TEST_CASE("progress: a read quorum is blamed only where it applies, and a delay hides no other cause") {
  const auto hub = test::start(
      test::load(concat(faulty_runs::kFiveServers, "read_quorum = 5\nwrite_quorum = 2\n")), 1, {}, "vr");
  faulty_runs::play(*hub, {"+500ms", "crash A", "only E"});
  CHECK(explained(*hub).network.headline == "Only E reaches a quorum.");
  const auto halved = test::start(
      test::load(
          "title = 'Four'\nduration = '9s'\n[cluster]\nservers = 4\nfirst_leader = 'A'\nwrite_quorum = 2\n"),
      1, {}, "multipaxos");
  faulty_runs::play(*halved, {"+500ms", "crash A", "crash B"});
  CHECK(explained(*halved).network.headline == "No server reaches the read quorum of 3 servers.");
  CHECK(explained(*after("multipaxos", {"only E", "delay Forward 5s"})).causes.at(0).rule == "M5");
}

TEST_CASE("progress: a run that has no room for another client still gets a verdict") {
  for (const char* protocol : {"raft", "pbft"}) {
    const auto run = after(protocol, {});
    while (run->perform(test::action("client add A")))
      faulty_runs::play(*run, {concat("client remove k", run->world().clients().size())});
    CHECK(check_progress(run->world()).now.answered == 0b11111);
  }
}

TEST_CASE("progress: a two-phase commit is blocked while its coordinator is down") {
  const auto run = after("2pc", {"propose A y=2", "+15ms", "crash A"});
  const ProgressText text = explained(*run);
  CHECK(text.network.headline == "The coordinator, A, is not running.");
  CHECK(text.beliefs.headline == "B, C, D and E have voted Yes, and do not know the outcome.");
  CHECK(text.causes.at(0).rule == "T4");
  CHECK(describe_repair(find_repair(run->world()), {}).headline == "Restart A");
  // Three-phase commit ends the transaction, but only its first server starts new ones.
  CHECK(explained(*after("3pc", {"propose A y=2", "+15ms", "crash A"})).causes.at(0).rule == "N1");
}

TEST_CASE("progress: a Paxos duel is blamed on its proposers, although a third one could end it") {
  const auto run = test::start(test::load_file("broken/S6.backoff"));
  CHECK(check_progress(run->world()).verdict == ProgressVerdict::available);
  run->seek_time(1'000'000);
  const ProgressText text = explained(*run);
  CHECK(text.verdict.forecast == "If nobody acts, no value is chosen in the next 3.00 s.");
  CHECK(text.causes.at(0).rule == "S4");
  CHECK(
      text.causes.at(0).detail.starts_with("In the trial run, A and C kept preempting each other with higher "
                                           "ballots. Rule S6.backoff is disabled"));
}

TEST_CASE("progress: a cause that is not known is not guessed") {
  const auto run = test::start(test::load(faulty_runs::kFiveServers), 1, {"B3.raise"}, "omnipaxos");
  faulty_runs::play(*run, {"+500ms", "crash A"});
  const ProgressPart cause = explained(*run).causes.at(0);
  CHECK(cause.headline == "The cause is not known.");
  CHECK(cause.rule.empty());
  CHECK(cause.detail.starts_with("Rule B3.raise is disabled"));
}

TEST_CASE("progress: a repair that works only with lucky timing is not offered") {
  const auto run = after("multipaxos", {"cut A-B,A-C,A-D,A-E,B-C,B-D,C-E,D-E"});
  CHECK(serve_clients(repaired(run->world(), find_repair(run->world()))).verdict() == "works");
}

TEST_CASE("progress: on a lossy network, a repair leaves the links of stopped servers alone") {
  for (uint64_t seed = 1; seed <= 3; ++seed) {
    const auto run = test::start(test::load(concat(faulty_runs::kFiveServers, "[network]\nloss = '10%'\n")),
                                 seed, {}, "omnipaxos");
    faulty_runs::play(*run, {"+650ms", "crash A", "crash B", "crash C"});
    const Repair repair = find_repair(run->world());
    REQUIRE_FALSE(repair.actions.empty());
    const Connectivity network(repaired(run->world(), repair));
    for (const Action& action : repair.actions)
      CHECK((action.b == 0 || (network.is_running(action.a) && network.is_running(action.b))));
  }
}

TEST_CASE("progress: PBFT keeps changing views if too few servers can send Commit") {
  CHECK(explained(*after("pbft", {"cut A-C,A-E,D-E", "client add B", "client add C"})).causes.at(0).rule ==
        "Z4");
}

bool has(const std::string& text, const char* part) {
  return text.find(part) != std::string::npos;
}

TEST_CASE("progress: elections that a request would end are still reported") {
  const auto run = cluster("raft", "servers = 3\n[options]\ntextbook = true\n", {"cut A-C", "+5s"});
  const VerdictText text = explained(*run).verdict;
  CHECK(text.headline == "The leader keeps changing.");
  CHECK(text.history.ends_with(concat("since the last fault, there have been ",
                                      run->simulation().state().progress.elected_leader_changes(),
                                      " elections, and nobody has sent a request.")));
  CHECK(text.forecast.ends_with(" more elections."));
}

TEST_CASE("progress: an answer that a coming takeover ends is reported with that takeover") {
  const auto run = cluster("omnipaxos", "servers = 5\n[options]\ntextbook = true\n", {"cut A-D,A-E,B-D,B-E"});
  const std::string requests = explained(*run).verdict.requests;
  CHECK(requests.starts_with("A request that is sent now would get an answer at every running server."));
  CHECK(requests.ends_with(
      "Once E has taken over, a new request would get an answer at C, D and E, but not at A and B."));
  const auto partitioned = after("raft", {"partition A,B|C,D,E"});
  const VerdictText text = explained(*partitioned).verdict;
  CHECK(text.requests.starts_with("After "));
  CHECK(has(text.requests, " takes over, a client would get an answer at C, D and E, but not at A and B."));
}

TEST_CASE("progress: a slow server is waited for, and does not use up the others' events") {
  CHECK(check_progress(cluster("raft-both", "servers = 3\n", {"latency A-C,B-C 300ms", "+2s"})->world())
            .now.answered == 0b111);
  CHECK(explained(*after("omnipaxos", {"disk E slow 2s"})).verdict.requests.ends_with(" s at E."));
  const auto run = after("omnipaxos", {"disk E slow 20s", "crash A", "crash B", "crash C"});
  CHECK_FALSE(find_repair(run->world()).actions.empty());
  const ProgressReport report = check_progress(after("raft", {"latency A-E,B-E,C-E,D-E 1000s"})->world());
  CHECK(report.verdict == ProgressVerdict::available);
  CHECK(report.now.answered == 0b01111);
  CHECK(report.now.unknown == 0b10000);
}

TEST_CASE("progress: a trial run that its events cut short is inconclusive, unless busy clients are served") {
  CHECK(explained(*after("multipaxos", {"flap all 10s"})).verdict.caveat.starts_with("This is inconclusive"));
  const auto busy =
      after("raft", {"client add A open 1ms put 1", "client add A open 1ms put 1", "latency all 1ms"});
  CHECK(check_progress(busy->world()).idle.has_reached_limit);
  CHECK(explained(*busy).verdict.caveat.empty());
  faulty_runs::play(*busy, {"client add B open 200us put 1", "crash C", "crash D", "crash E"});
  CHECK(find_repair(busy->world()).actions.size() == 1);
}

TEST_CASE("progress: a repair does not restart a removed server only to stop it again") {
  const auto run =
      cluster("raft", "servers = 3\n",
              {"isolate C", "reconfigure A,B", "+1s", "heal all", "crash A", "crash B", "crash C"});
  CHECK(describe_repair(find_repair(run->world()), {}).headline == "Restart A and restart B");
}

TEST_CASE("progress: learners, removed servers and later quorum sizes count as in the protocol") {
  const auto learner = cluster("raft-both", "servers = 4\n[[server]]\nname = 'D'\nlearner = true\n",
                               {"crash B", "crash C", "+1s"});
  CHECK(check_progress(learner->world()).is_certain);
  CHECK_FALSE(has(explained(*learner).beliefs.text(), "waiting for the log"));

  const auto shrunk = cluster("raft-both", "servers = 4\n", {"cut B-D", "+300ms", "reconfigure B,D", "+2s"});
  CHECK(check_progress(shrunk->world()).is_certain);
  // C still acts on the first configuration, in which it does reach one.
  CHECK(explained(*shrunk).network.headline ==
        "No server that takes part in the newest configuration reaches a quorum.");

  const auto grown =
      cluster("omnipaxos", "servers = 5\nmembers = ['A', 'B', 'C']\n",
              {"reconfigure A,B,C,D,E lead A read 4 write 2", "+1s", "crash A", "crash B", "+1s"});
  CHECK(explained(*grown).network.headline == "No server reaches the read quorum of 4 servers.");
}

TEST_CASE("progress: a stalled reconfiguration names its configuration and its entry") {
  const auto network_of = [](const char* protocol, const char* members) {
    return explained(*after(protocol, {"crash C", "spare F", "partition D,E,F|A,B,C",
                                       concat("reconfigure ", members), "+50ms"}))
        .network.detail;
  };
  CHECK(network_of("omnipaxos", "A,B,D,E,F")
            .starts_with("A quorum is 3 of 5 servers in configuration 1 (A, B, C, D and E). The "
                         "reconfiguration to A, B, D, E and F "
                         "waits for the stop-sign entry at index 2, which is not decided yet."));
  CHECK(has(network_of("raft", "A,D,E"),
            "waits for the configuration entry at index 3, which is not committed yet."));
}

TEST_CASE("progress: a removed server that deposes leaders is named, and the repair stops it") {
  const auto run = after("raft", {"isolate E", "reconfigure A,B,C", "+1s", "crash D", "heal all", "+1s"});
  CHECK(has(explained(*run).causes.at(0).detail,
            "E kept starting elections, although it is no longer a member"));
  CHECK(describe_repair(find_repair(run->world()), {}).headline == "Stop the removed server E");
}

TEST_CASE("progress: a search that gives up says so, and still heals a large partition") {
  const Repair repair =
      find_repair(cluster("vr", "servers = 9\n", {"partition A,B,C|D,E,F|G,H,I", "+1s"})->world());
  CHECK(describe_repair(repair, {}).headline == "Heal all links");
  CHECK(describe_repair(repair, {}).detail.ends_with("so a smaller change may also work."));
}

TEST_CASE("progress: under loss, several seeds confirm a repair") {
  const auto run = after("omnipaxos", {"loss all 5%", "+1s"});
  const Repair repair = find_repair(run->world());
  CHECK(repair.samples == RepairCheck::kSamples);
  CHECK(serve_clients(repaired(run->world(), repair)).verdict() == "works");
}

TEST_CASE("progress: on every network of five, a stall has a cause, and a repair that works") {
  const std::vector<std::string> networks = networks_of_five();
  REQUIRE(networks.size() + 1 == 90);
  size_t number = 0;
  for (const Protocol<Command>* protocol : protocols()) {
    if (!kind_of(protocol->info()).elects_leaders) continue;
    for (const std::string& cut : networks) {
      if (number++ % effort(1, 7, 13) != 0) continue;
      CAPTURE(concat(protocol->info().id, ": ", cut));
      const auto run = after(protocol->info().id, {cut});
      const ProgressReport report = check_progress(run->world());
      if (!report.needs_repair()) continue;
      CHECK((!report.diagnosis.causes.empty() && report.diagnosis.unexplained == 0));
      const Repair repair = find_repair(run->world());
      REQUIRE_FALSE(repair.actions.empty());
      CHECK(serve_clients(repaired(run->world(), repair)).verdict() == "works");
    }
  }
}

TEST_CASE("progress: what is said after random faults is true") {
  size_t stalls = 0, named = 0;
  for (const Protocol<Command>* protocol : protocols())
    for (uint64_t seed = 1; seed <= effort(60, 10, 3); ++seed) {
      CAPTURE(concat(protocol->info().id, ", seed ", seed));
      const auto run = faulty_runs::random_run(protocol->info(), seed);
      const Observation seen = run->observe({1, 0});
      const Connectivity network(run->world());
      const auto works = [&](ServerId from, ServerId to) {
        return std::any_of(seen.links.begin(), seen.links.end(), [&](const LinkView& link) {
          return link.from == from && link.to == to && link.up && link.loss_permille < 1000;
        });
      };
      for (const ServerView& one : seen.servers)
        for (const ServerView& other : seen.servers)
          CHECK(contains(network.peers_of(one.id), other.id) ==
                (one.status == ServerStatus::up && other.status == ServerStatus::up &&
                 (one.id == other.id || (works(one.id, other.id) && works(other.id, one.id)))));

      const ProgressReport report = check_progress(run->world());
      const ProgressText text = explain_progress(run->simulation(), report);
      CHECK(text.causes.empty() != report.needs_repair());
      if (report.verdict != ProgressVerdict::stuck) continue;
      ++stalls;
      named += report.diagnosis.causes.empty() ? 0 : 1;
      // A proposal after the one value has been chosen is refused, which real clients do not count as
      // success.
      if (protocol->info().traits.decides_one_value) continue;
      if (const Repair repair = find_repair(run->world()); !repair.actions.empty())
        CHECK(serve_clients(repaired(run->world(), repair)).answering != 0);
    }
  CHECK(stalls > 0);
  CHECK(named * 10 >= stalls * 9);
}

}  // namespace paxoscope::test_progress
