// The answers to the questions on the two generals and three-phase commit, worked out from their text alone.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "exam/exam.h"

namespace paxoscope::exam::commit_answers {

/// Returns the first group of `pattern` in the question's detail, or nothing.
inline std::string stated(const Question& question, const std::string& pattern) {
  std::smatch match;
  return std::regex_search(question.detail, match, std::regex(pattern)) ? match.str(1) : "";
}

/// B receives the odd messages and A the even ones, and neither knows of any after the last that it received.
inline std::set<std::string> two_generals(const Question& question) {
  const int arrived = std::stoi(stated(question, "to arrive is message (.)"));
  const int other = std::stoi("0" + stated(question, "the other, it is message (.)"));
  if (other != 0) return {other > arrived + 1 ? "Both" : other % 2 == 0 ? "Only A" : "Only B"};
  const bool asks_about_a = question.text.find("**A**") != std::string::npos;
  const int known = asks_about_a == (arrived % 2 == 0) ? arrived : arrived - 1;
  return {known == 0 ? "None" : "Message " + std::to_string(known)};
}

/// Each side commits exactly if one of its servers got PreCommit and has not crashed since.
inline std::set<std::string> termination(const Question& question) {
  const std::string pre_committed = stated(question, "PreCommit to ([^.]+)"),
                    down = stated(question, "([^.]+) down too"),
                    restarted = stated(question, "([^.]+) since crashed"),
                    cut_off = stated(question, "([^.]+) partitioned");
  const char last = stated(question, "B to (.)").at(0);
  std::set<bool> sides, committing_sides;
  for (char server = 'B'; server <= last; ++server) {
    const auto is_in = [server](const std::string& list) { return list.find(server) != std::string::npos; };
    if (is_in(down) || is_in(restarted)) continue;
    sides.insert(is_in(cut_off));
    if (is_in(pre_committed)) committing_sides.insert(is_in(cut_off));
  }
  if (sides.empty()) return {"They all block"};
  if (committing_sides.empty()) return {"They all abort"};
  return {committing_sides == sides ? "They all commit" : "Some commit and others abort"};
}

}  // namespace paxoscope::exam::commit_answers
