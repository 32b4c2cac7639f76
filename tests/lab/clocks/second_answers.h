// Answers the practice questions on clocks and failure detectors without the code that generates them.
#pragma once

#include <doctest/doctest.h>

#include <set>
#include <string>

#include "base/text.h"
#include "exam/exam.h"
#include "tests/lab/clocks/event_graph.h"

namespace paxoscope::clock_tests {

/// A Lamport timestamp is the length of the longest path to an event, and a vector counts the event's past.
inline std::set<std::string> clock_answer(const exam::Question& question, const Run& run) {
  World world = run.simulation().state_at(0).world;
  EventGraph graph(world, run.scenario().separate_events);
  for (const JournalEntry& entry : question.at.journal)
    REQUIRE(world.perform(entry.action, EventKind::action, &graph));
  std::vector<std::string> names;
  std::vector<size_t> asked, depths;
  std::map<ServerId, int> counts;
  for (const EventGraph::Node& node : graph.nodes) {
    names.push_back(concat(server_label(node.process), ++counts[node.process]));
    if (question.text.find(names.back()) != std::string::npos) asked.push_back(depths.size());
    depths.push_back(1);
    for (const size_t before : node.predecessors) depths.back() = std::max(depths.back(), depths[before] + 1);
  }
  REQUIRE(!asked.empty());
  const std::vector<bool> past = graph.past_of(asked.back());
  if (asked.size() == 2)
    return {past[asked[0]] ? concat(names[asked[0]], " happened before ", names[asked[1]])
                           : "They are concurrent"};
  if (question.text.find("Lamport") != std::string::npos) return {concat("Timestamp ", depths[asked[0]])};
  std::string vector;
  for (const World::Host& host : world.hosts()) {
    int count = 0;
    for (size_t i = 0; i < past.size(); ++i) count += past[i] && graph.nodes[i].process == host.id ? 1 : 0;
    vector += concat(vector.empty() ? "[" : ",", count);
  }
  return {vector + "]"};
}

/// Applies the definitions to the heartbeat replies that the Election tool shows.
inline std::set<std::string> detector_answer(const exam::Question& question, const Run& run) {
  const Observation seen = run.observe({1, 1});
  std::map<std::string, bool> holds = {{"strong completeness", true},
                                       {"weak completeness", true},
                                       {"strong accuracy", true},
                                       {"weak accuracy", false}};
  for (const ServerView& target : seen.servers) {
    bool by_all = true, by_some = false;
    for (const ServerView& observer : seen.servers) {
      if (!observer.election || observer.id == target.id) continue;
      const auto& replies = observer.election->last_round;
      const bool suspects =
          std::none_of(replies.begin(), replies.end(),
                       [&](const HeartbeatReplyView& reply) { return reply.from == target.id; });
      by_all &= suspects;
      by_some |= suspects;
    }
    if (target.status == ServerStatus::down) {
      holds["strong completeness"] &= by_all;
      holds["weak completeness"] &= by_some;
    } else {
      holds["strong accuracy"] &= !by_some;
      holds["weak accuracy"] |= !by_some;
    }
  }
  std::erase_if(holds, [&](const auto& one) {
    return !one.second || question.text.find(one.first) == std::string::npos;
  });
  return {holds.empty() ? "Neither" : holds.size() == 2 ? "Both" : "Only " + holds.begin()->first};
}

}  // namespace paxoscope::clock_tests
