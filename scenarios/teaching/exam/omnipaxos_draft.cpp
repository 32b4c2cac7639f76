#include "scenarios/teaching/exam/omnipaxos_draft.h"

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

}  // namespace paxoscope::exam
