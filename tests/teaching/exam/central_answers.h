// Second answers to the questions on adoption, cancellation and reconfiguration, from the papers' rules and
// what a student sees.
#pragma once

#include <algorithm>
#include <regex>
#include <set>
#include <string>

#include "engine/run/properties/log_ballots.h"
#include "exam/exam.h"

namespace paxoscope::exam::central_answers {

/// Returns the servers that are named in the first group of `pattern`.
inline ServerSet named_in(const std::string& text, const char* pattern) {
  std::smatch match;
  if (!std::regex_search(text, match, std::regex(pattern))) return 0;
  ServerSet named = 0;
  for (const char letter : match.str(1))
    if (letter >= 'A' && letter <= 'I') named |= server_bit(static_cast<ServerId>(letter - 'A' + 1));
  return named;
}

inline bool is_majority(ServerSet group, ServerSet members) {
  return 2 * count_of(group & members) > count_of(members);
}

/// Omni-Paxos §4.1: returns, for each majority, whether its best log contains `command`.
inline std::set<bool> adoptions(const Run& run, const std::string& command) {
  const Observation seen = run.observe({1, 64});
  const auto rank = [](const ServerView& server) {
    return std::pair(*accepted_ballot(server), server.log_length);
  };
  const ServerSet all = server_bit(static_cast<ServerId>(seen.servers.size() + 1)) - 1;
  std::set<bool> outcomes;
  for (ServerSet group = 1; group <= all; ++group) {
    if (!is_majority(group, all)) continue;
    const ServerView* best = &seen.servers[first_of(group) - 1];
    for (const ServerId id : servers_in(group))
      if (rank(*best) < rank(seen.servers[id - 1])) best = &seen.servers[id - 1];
    outcomes.insert(std::any_of(best->cells.begin(), best->cells.end(),
                                [&](const LogCell& cell) { return cell.label == command; }));
  }
  return outcomes;
}

inline std::set<std::string> surviving_entry(const Question& question, const Run& run) {
  const size_t start = question.text.find('`') + 1;
  const std::set<bool> outcomes =
      adoptions(run, question.text.substr(start, question.text.rfind('`') - start));
  if (outcomes.size() == 2) return {"Only with some majorities"};
  return {outcomes.contains(true) ? "Yes, with any majority" : "No, not with any majority"};
}

inline std::set<std::string> cancellation(const Question& question, const Run& run) {
  if (adoptions(run, "x=1").contains(true)) return {"No, x=1 can still be decided"};
  const bool has_proof = question.detail.find("a Decide") != std::string::npos;
  return {has_proof ? "Yes, it has proof" : "No, x=1 is lost, but it cannot know"};
}

/// Omni-Paxos §6: the old members decide the stop-sign, and a majority of the new members fetches their log.
inline std::set<std::string> stop_sign(const Question& question) {
  const std::string& text = question.detail;
  const ServerSet old_members = named_in(text, "from (.*?) to "),
                  new_members = named_in(text, "from .*? to (.*?)\\.");
  const ServerSet running = ~named_in(text, "(?:it|reply), ([A-I, and]*) crashed");
  if (text.find("had decided it") == std::string::npos && !is_majority(running, old_members))
    return {"Neither"};
  if (text.find("Before any other") != std::string::npos && (named_in(text, "Leader (.*?) ") & running) == 0)
    return {"The old configuration"};
  return {is_majority(running, new_members) && (running & old_members) != 0 ? "The new configuration"
                                                                            : "Neither"};
}

/// Raft §6: agreement needs separate majorities of the old and the new configuration.
inline std::set<std::string> joint_configuration(const Question& question) {
  std::set<std::string> right;
  for (const Option& option : question.options) {
    const ServerSet group = named_in(option.words, "(.*)");
    if (is_majority(group, named_in(question.detail, "from (.*?) to ")) &&
        is_majority(group, named_in(question.detail, "from .*? to (.*?)\\.")))
      right.insert(option.words);
  }
  return right;
}

}  // namespace paxoscope::exam::central_answers
