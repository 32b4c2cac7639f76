#include "analysis/benchmarks/survival.h"

#include <utility>

#include "base/text.h"
#include "base/words.h"
#include "view/observation.h"

namespace paxoscope {

namespace {

constexpr TimeUs kBeginUs = 5 * kSurvivalTimeoutUs;   // a leader is there, and clients are served
constexpr TimeUs kLengthUs = 20 * kSurvivalTimeoutUs;

constexpr SurvivalScript kScripts[] = {
    {"quorum-loss", "Only A stays connected to every server. The old leader C can reach only A.", 'C', "only A", {5, 7, 9}},
    {"constrained", "The link between A and the leader C fails, then C is isolated. Only A reaches all remaining servers, but its log is out of date.",
     'C', "cut C-A\npropose C x=1\n+50ms\nisolate C\nonly A", {5, 7, 9}},
    {"chained", "The link between C and the leader B fails. Both can still reach A.", 'B', "cut B-C", {3}},
    {"isolated leader", "The leader C is partitioned from all other servers.", 'C', "isolate C", {5, 7, 9}},
    {"half-deaf leader", "The leader C can send messages but receives none.", 'C', "{cut X>C}", {5, 7, 9}},
    {"mute leader", "The leader C receives messages but cannot send any.", 'C', "{cut C>X}", {5, 7, 9}},
    {"rejoin", "Follower B is partitioned from the cluster and rejoins after one second.", 'C', "isolate B\n+1s\nheal all", {5, 7, 9}},
    {"line of five", "The servers form the chain A–B–C–D–E, and each can reach only its neighbours.", 'A', "cut A-C,A-D,A-E,B-D,B-E,C-E", {5}},
    {"flapping link", "The link between A and the leader C goes down for 50 ms in every 100 ms.", 'C',
     "cut C-A\n+50ms\nheal C-A\n+50ms\ncut C-A\n+50ms\nheal C-A\n+50ms\ncut C-A\n+50ms\nheal C-A\n+50ms\ncut C-A\n+50ms\nheal C-A\n"
     "+50ms\ncut C-A\n+50ms\nheal C-A\n+50ms\ncut C-A\n+50ms\nheal C-A", {5, 7, 9}},
};

/// "{cut X>C}" is "cut A>C,B>C,D>C".
std::string for_all(std::string_view line, uint32_t servers) {
  if (line.front() != '{') return std::string(line);
  const std::string link(line.substr(5, 3));  // after "{cut "
  std::string text;
  for (ServerId id = 1; id <= servers; ++id) {
    std::string one = link;
    one[link.find('X')] = server_label(id)[0];
    if (one[0] != one[2]) text += (text.empty() ? "cut " : ",") + one;
  }
  return text;
}

std::string step_text(const SurvivalScript& script, uint32_t servers) {
  std::string text = concat("\n[[step]]\nat = \"", kBeginUs / 1000, "ms\"\nsay = \"Links fail\"\ntext = \"", script.text, "\"\n");
  std::string actions;
  const auto close = [&] {
    if (!actions.empty()) text += "do = [" + std::exchange(actions, {}) + "]\n";
  };
  std::string_view rest = script.steps;
  while (!rest.empty()) {
    const std::string_view line = take_until(rest, '\n');
    if (line.front() == '+') {
      close();
      text += concat("\n[[step]]\nafter = \"", line.substr(1), "\"\n");
    } else {
      actions += concat(actions.empty() ? "\"" : ", \"", for_all(line, servers), "\"");
    }
  }
  close();
  return text;
}

struct Row {
  std::string_view protocol, script;
  Published said;
};
// Ng, Haridi, Carbone: Omni-Paxos (EuroSys 2023), table 1.
constexpr Row kPublished[] = {
    {"omnipaxos", "quorum-loss", {true}},
    {"omnipaxos", "constrained", {true}},
    {"omnipaxos", "chained", {true}},
    {"raft", "quorum-loss", {false, "Election timeouts are randomized, so the hub eventually times out first and wins the election."}},
    {"raft", "constrained", {false}},
    {"raft", "chained", {false, "Election timeouts are randomized, so the middle server eventually becomes leader, and it can reach both other servers."}},
    {"raft-both", "quorum-loss", {true}},
    {"raft-both", "constrained", {false}},
    {"raft-both", "chained", {true}},
    {"multipaxos", "quorum-loss", {false}},
    {"multipaxos", "constrained", {true}},
    {"multipaxos", "chained", {false, "Leadership alternates between the two ends indefinitely, but entries are decided between the changes."}},
    {"vr", "quorum-loss", {false}},
    {"vr", "constrained", {false}},
    {"vr", "chained", {false, "The view changes until the middle server is the primary, and it can reach both other servers."}},
};

}  // namespace

const Published* published(std::string_view protocol, std::string_view script) {
  for (const Row& row : kPublished)
    if (row.protocol == protocol && row.script == script) return &row.said;
  return nullptr;
}

std::span<const SurvivalScript> survival_scripts() { return kScripts; }

std::string survival_text(const SurvivalScript& script, uint32_t servers) {
  std::string text = concat("title = \"Partial connectivity: ", script.id, "\"\nsummary = \"", script.text, "\"\nduration = \"",
                            (kBeginUs + kLengthUs) / 1000, "ms\"\n\n[cluster]\nservers = ", servers, "\nfirst_leader = \"");
  text += script.leader;
  text += concat("\"\nelection_timeout = \"", kSurvivalTimeoutUs / 1000, "ms\"\n\n[network]\nlatency = [\"800us\", \"1200us\"]\n");
  for (const char* client : {"A", "B", "C"})
    text += concat("\n[[client]]\nserver = \"", client, "\"\nthink = \"40ms\"\nstay = true\ntimeout = \"", kSurvivalTimeoutUs / 1000, "ms\"\n");
  return text + step_text(script, servers);
}

}  // namespace paxoscope
