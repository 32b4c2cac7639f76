#include "exam/omnipaxos_draft.h"

#include <algorithm>

#include "base/text.h"
#include "view/fields.h"

namespace paxoscope::exam {

namespace {

/// Long enough for a heartbeat exchange and a whole leader change, at 10 ms per message.
constexpr TimeUs kRoundUs = 60'000;
/// A server whose first ballot is too low is refused, and needs further rounds to raise it.
constexpr int kMaxTakeOverRounds = 5;

void end_round(Draft& run, ServerSet servers) {
  for (const ServerId id : servers_in(servers)) run.act(concat("fire ", server_label(id), " election"));
}

}  // namespace

Draft start_omnipaxos(const Question& question, const char* title, uint32_t servers, ServerId leader) {
  Draft run(
      in_mode_of(question,
                 {title, "omnipaxos", servers, concat("first_leader = \"", server_label(leader), "\"\n"), "",
                  "30s", question.textbook ? "resubmit = false\n" : "resubmit = false\nrelay = false\n"}),
      1);
  // A first round without replies would make every server raise its ballot, and the highest would take over.
  if (question.textbook) run.settle();
  for (int round = 0; round < 2; ++round) run_heartbeat_round(run, all_servers(servers));
  PAXO_ASSERT(run.host(leader).facts.leads);
  return run;
}

void run_heartbeat_round(Draft& run, ServerSet servers) {
  end_round(run, servers);
  run.pass(kRoundUs);
}

void connect_star(Draft& run, ServerId centre, ServerSet group) {
  const ServerSet others = all_servers(static_cast<uint32_t>(run.world().hosts().size())) & ~group;
  run.act("heal all");
  run.act("only " + server_label(centre));
  for (const ServerId id : servers_in(others & ~server_bit(centre))) run.act("isolate " + server_label(id));
}

std::optional<Draft> take_over(Draft& run, ServerId leader, ServerSet group) {
  connect_star(run, leader, group);
  std::optional<Draft> preparing;
  Epoch ballot = run.host(leader).facts.promised;
  const auto note_new_ballot = [&] {
    if (run.host(leader).facts.promised == ballot) return;
    ballot = run.host(leader).facts.promised;
    preparing = run;
  };
  // In the paper, a raised ballot is elected one round later.
  for (int round = 0; round < kMaxTakeOverRounds * (run.textbook() ? 2 : 1); ++round) {
    end_round(run, group);
    note_new_ballot();
    const TimeUs end_us = run.world().now_us() + kRoundUs;
    while (run.step(end_us)) {
      note_new_ballot();
      if (preparing && run.host(leader).facts.leads == ballot) return preparing;
    }
  }
  return std::nullopt;
}

Epoch accepted_ballot(const Draft& run, ServerId server) {
  ServerView view;
  run.host(server).server->describe({1, 1}, view);
  const Field* accepted = find_field(view, field_id::kAcceptedBallot);
  return accepted != nullptr ? accepted->value.epoch : Epoch{};
}

void append_to_some(Rng& rng, Draft& run, ServerId leader, ServerSet group, uint32_t& value) {
  for (uint64_t entries = rng.between(1, 3); entries > 0; --entries) {
    const ServerSet followers = group & ~server_bit(leader);
    group = server_bit(leader) | pick_set(rng, followers, rng.below(count_of(followers) + 1));
    connect_star(run, leader, group);
    run.act(concat("propose ", server_label(leader), " x=", ++value));
    run.settle();
  }
}

ServerSet majority_with(Rng& rng, uint32_t servers, ServerId member) {
  return server_bit(member) | pick_set(rng, all_servers(servers) & ~server_bit(member), servers / 2);
}

std::vector<std::string> commands_in_log(const Draft& run, ServerId server) {
  const Durable<Command>& disk = run.host(server).storage();
  std::vector<std::string> commands;
  for (LogIndex index = 1; index <= disk.facts().length; ++index)
    commands.emplace_back(disk.at(index)->label());
  return commands;
}

void propose_to_minority(Draft& run, ServerId proposer, ServerId leader, ServerSet holders) {
  const LogIndex length = run.host(leader).facts.length;
  run.act(concat("propose ", server_label(proposer), " x=1"));
  while (run.host(leader).facts.length == length && run.step()) continue;
  connect_star(run, leader, holders);
  run.settle();
}

ServerSet holders_of(const Draft& run, const std::string& command) {
  ServerSet holders = 0;
  for (const World::Host& host : run.world().hosts()) {
    const std::vector<std::string> log = commands_in_log(run, host.id);
    if (std::find(log.begin(), log.end(), command) != log.end()) holders |= server_bit(host.id);
  }
  return holders;
}

bool is_known_decided(const Draft& run, const std::string& command) {
  for (const World::Host& host : run.world().hosts())
    for (LogIndex index = 1; index <= host.facts.decided; ++index)
      if (host.storage().at(index)->label() == command) return true;
  return false;
}

std::optional<AdoptionTrials> try_every_majority(const Draft& run, ServerId leader,
                                                 const std::string& command) {
  const auto servers = static_cast<uint32_t>(run.world().hosts().size());
  AdoptionTrials trials;
  for (ServerSet majority = 1; majority <= all_servers(servers); ++majority) {
    if (count_of(majority) != servers / 2 + 1) continue;
    // The adopted log does not depend on who leads, but a deposed leader may never notice that it is deposed.
    bool is_elected = false;
    for (const ServerId successor : servers_in(majority & ~server_bit(leader))) {
      Draft trial = run;
      if (!take_over(trial, successor, majority)) continue;
      trial.settle();
      std::optional<Adoption>& outcome =
          contains(holders_of(trial, command), successor) ? trials.kept : trials.dropped;
      if (!outcome) outcome = Adoption{majority, std::move(trial)};
      is_elected = true;
      break;
    }
    if (!is_elected) return std::nullopt;
    if (trials.kept && trials.dropped) break;
  }
  return trials;
}

}  // namespace paxoscope::exam
