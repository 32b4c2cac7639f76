// Kind 11: which server does ballot leader election pick on a given connectivity graph?
#include <array>

#include "base/text.h"
#include "exam/kinds.h"
#include "exam/omnipaxos_draft.h"

namespace paxoscope::exam {

namespace {

/// The situations that a question can be about.
enum class Connectivity : uint8_t { leader_stays, quorum_loss, chained, no_quorum, contested };

/// The links that work, in both directions.
struct ConnectivityGraph {
  uint32_t servers = 0;
  std::array<ServerSet, kMaxServers + 1> reached = {};  ///< By server ID. Each server reaches itself.

  bool quorum_connected(ServerId id) const { return count_of(reached[id]) > servers / 2; }
};

ConnectivityGraph random_graph(Rng& rng, uint32_t servers) {
  ConnectivityGraph graph{servers};
  const uint64_t percent_up = rng.between(30, 60);
  for (ServerId a = 1; a <= servers; ++a) {
    graph.reached[a] |= server_bit(a);
    for (ServerId b = 1; b < a; ++b) {
      if (rng.below(100) >= percent_up) continue;
      graph.reached[a] |= server_bit(b);
      graph.reached[b] |= server_bit(a);
    }
  }
  return graph;
}

/// With two or more servers that would take over, the outcome depends on whose round ends first.
Connectivity classify(const ConnectivityGraph& graph, ServerId leader) {
  const bool has_quorum = graph.quorum_connected(leader);
  uint32_t challengers = 0;
  for (ServerId id = 1; id <= graph.servers; ++id)
    if (graph.quorum_connected(id) && !(has_quorum && contains(graph.reached[id], leader))) ++challengers;
  if (challengers > 1) return Connectivity::contested;
  if (challengers == 1) return has_quorum ? Connectivity::chained : Connectivity::quorum_loss;
  return has_quorum ? Connectivity::leader_stays : Connectivity::no_quorum;
}

/// Returns the cut links as an action names them: "A-B,C-E".
std::string cut_links(const ConnectivityGraph& graph) {
  std::string links;
  for (ServerId a = 1; a <= graph.servers; ++a)
    for (ServerId b = a + 1; b <= graph.servers; ++b)
      if (!contains(graph.reached[a], b)) append_item(links, ",", server_label(a), "-", server_label(b));
  return links;
}

/// Sends a write to every server that considers itself the leader. Returns the one that decides it, or 0.
ServerId deciding_leader(const Draft& run) {
  for (const World::Host& host : run.world().hosts()) {
    if (!host.facts.leads) continue;
    Draft trial = run;
    trial.act(concat("propose ", server_label(host.id), " x=1"));
    trial.settle();
    const Facts& after = trial.host(host.id).facts;
    if (after.leads && after.decided > host.facts.decided) return host.id;
  }
  return 0;
}

std::string election_answer(Connectivity situation, const std::string& leader, const std::string& winner) {
  if (situation == Connectivity::leader_stays) return concat("**", leader, "** stays the leader.");
  if (situation == Connectivity::no_quorum) return "None: no server is quorum-connected.";
  return concat(
      "**", winner, "** takes over, because ",
      situation == Connectivity::chained ? "it cannot reach " + leader : leader + " has lost its quorum",
      ".");
}

/// Explains why `id` does not end up leading.
std::string why_not_elected(const ConnectivityGraph& graph, ServerId id, ServerId leader) {
  const std::string name = server_label(id);
  if (!graph.quorum_connected(id))
    return concat(name, " reaches only ", in_words(count_of(graph.reached[id])), " of ",
                  in_words(graph.servers), ", counting itself.");
  return id == leader ? concat(name, "'s ballot is superseded.")
                      : concat(name, " still hears from the leader.");
}

}  // namespace

bool draw_ballot_election(Rng& rng, Level level, Question& question) {
  const auto situation = static_cast<Connectivity>(wanted(question, 4));
  const uint32_t servers = by_level(level, 4, 5, 7);
  const ServerSet all = all_servers(servers);
  const ServerId leader = pick(rng, all);
  const ConnectivityGraph graph = random_graph(rng, servers);
  const std::string cut = cut_links(graph);
  if (classify(graph, leader) != situation || cut.empty() || graph.reached[leader] == server_bit(leader))
    return false;

  Draft run = start_omnipaxos(question, "Who is elected?", servers, leader);
  run.act("cut " + cut);
  question.at = run.moment();
  for (int round = 0; round < (question.textbook ? 8 : 4); ++round) run_heartbeat_round(run, all);
  const ServerId winner = deciding_leader(run);

  ServerSet offered = server_bit(leader) | server_bit(winner);
  offered |= pick_set(rng, all & ~offered, 3 - count_of(offered));
  for (const ServerId id : servers_in(offered))
    question.options.push_back({server_label(id) + (id == leader ? " stays the leader" : " takes over"),
                                id == winner, 0, 0, id == winner ? "" : why_not_elected(graph, id, leader)});
  question.options.push_back({"No server", winner == 0});
  question.text = "Which server ends up leading a majority in OmniPaxos?";
  question.detail =
      concat("**", server_label(leader), "** was the leader of all ", in_words(servers),
             " servers. Only the links shown still work. Assume the paper's ballot leader election.");
  question.answer = election_answer(situation, server_label(leader), server_label(winner));
  question.rule =
      "A quorum-connected server raises its ballot unless it hears directly from a quorum-connected leader.";
  question.proofs = {{"The heartbeat rounds", run.moment()}};
  return true;
}

}  // namespace paxoscope::exam
