// Judges every claim of a step by the simulator's global state.
#pragma once

#include <cctype>
#include <string>
#include <vector>

#include "analysis/availability/progress_check.h"
#include "analysis/story/step_text.h"
#include "engine/file/lesson_text.h"
#include "tests/lab/story/leaderless_checks.h"
#include "tests/lab/story/stage_checks.h"

namespace paxoscope::story_test {

/// Returns whether `text` could be said of any run: it names no server and no number, and refers to none.
inline bool is_general(std::string_view text) {
  for (const std::string_view start :
       {"It ", "Its ", "They ", "Their ", "A is ", "A has ", "A was ", "A can ", "A cannot ", "A and "})
    if (text.starts_with(start)) return false;
  for (size_t i = 0; i < text.size(); ++i) {
    const auto is_letter = [&](size_t at) { return at < text.size() && std::isalpha(text[at]) != 0; };
    const bool is_article = text.substr(i, 2) == "A " && (i == 0 || text.substr(i - 2, 2) == ". ");
    const bool is_name = std::isupper(text[i]) != 0 && !is_letter(i - 1) && !is_letter(i + 1) && !is_article;
    const bool is_number = std::isdigit(text[i]) != 0 && !text.substr(0, i).ends_with("f + ");
    if (is_name || is_number || text[i] == '{') return false;
  }
  return true;
}

/// A protocol's rule is false if it may be disabled, or if it counts on majorities in a run without them.
inline bool is_true_rule(const Witness& w, const StoryClaim& c) {
  const auto says = [&](const char* words) { return c.text.find(words) != std::string::npos; };
  return is_general(c.text) && w.world.switches() == SwitchSet() && w.world.marked() == 0 &&
         (!says("majorit") || w.world.config().write_quorum == 0) &&
         (!says("only if a majority would vote") || w.world.traits().pre_votes) &&
         (!says("quorum-connected") || w.world.traits().has_ballot_election);
}

inline bool is_blamed_rule(const Witness& w, const StoryClaim& c) {
  const ProgressReport report = check_progress(w.world);
  return is_general(c.text) && !report.diagnosis.causes.empty() &&
         c.text.substr(1) == report.diagnosis.causes.front().rule->text + 1;
}

inline bool is_reported(const Witness& w, const StoryClaim& c) {
  return c.text == w.seen.event.title || w.seen.event.reasons.starts_with(c.text) ||
         c.text == state_headline(w.seen);
}

inline bool is_scripted(const Witness& w, const StoryClaim& c) {
  const std::vector<LessonStep> steps = w.run.lesson();
  return std::any_of(steps.begin(), steps.end(), [&](const LessonStep& step) {
    return step.event == w.event &&
           (c.text == without_marks(step.title) || c.text == without_marks(step.text));
  });
}

inline bool is_true_milestone(const Witness& w, const StoryClaim& c) {
  const Milestone& one = *c.milestone;
  return is_borne_out(one, one.index() == 0 ? w.seen : w.run.observe({one.index(), 1}), w.world) &&
         fits_history(w, c);
}

/// Returns null if the claim is of a kind, or is a sentence of a stage, that nobody has said how to check.
inline ClaimCheck check_of(const StoryClaim& claim) {
  static const KindChecks kChecks = [] {
    KindChecks checks = {{&claims::kMilestone, is_true_milestone},
                         {&claims::kRule, is_true_rule},
                         {&claims::kModelRule, PAXO_CHECK_THAT(is_general(c.text))},
                         {&claims::kStallRule, is_blamed_rule},
                         {&claims::kReport, is_reported},
                         {&claims::kScript, is_scripted}};
    add_cluster_checks(checks);
    add_election_checks(checks);
    add_entry_checks(checks);
    add_request_checks(checks);
    add_rest_checks(checks);
    add_leaderless_checks(checks);
    checks[&claims::kSafetyRule] = PAXO_CHECK_THAT(is_general(c.text) && keeps_safety(w));
    return checks;
  }();
  if (claim.kind == &claims::kConsequence) return consequence_check(claim.text);
  const auto found = kChecks.find(claim.kind);
  return found != kChecks.end() ? found->second : nullptr;
}

/// Returns whether the wording says whose belief it is.
inline bool is_worded_as_belief(std::string_view wording) {
  for (const char* word : {"believe", "know", "heard", "told", "learned", "reports", "tell"})
    if (wording.find(word) != std::string_view::npos) return true;
  return false;
}

/// Returns an objection to each claim that is false or cannot be checked, and to any of `text` that no claim
/// accounts for. `is_true` returns nothing for a claim that it cannot check.
template <class Judge>
std::vector<std::string> objections(const Phrases& phrases, const Sentences& said, std::string_view text,
                                    const Judge& is_true) {
  std::vector<std::string> found;
  const auto skip_join = [&](size_t length) {
    std::string between(text.substr(0, length));
    std::erase_if(between,
                  [](char c) { return std::string_view(" .,:;()").find(c) != std::string_view::npos; });
    for (const char* join : {"", "and", "but", "But", "although", "because", "so"})
      if (between == join) return;
    found.push_back(concat("has no claim: ", text.substr(0, length)));
  };
  for (const StoryClaim& claim : said.claims()) {
    const std::string words = claim_text(phrases, claim, claim.join == Join::sentence);
    const std::string_view wording =
        *claim.kind->wording != 0 ? std::string_view(claim.kind->wording) : claim.text;
    if (const std::optional<bool> verdict = is_true(claim); verdict != true)
      found.push_back(concat(verdict ? "is false: " : "has no check: ", wording, " | ", words));
    if (claim.kind->sort == ClaimSort::belief && !is_worded_as_belief(wording))
      found.push_back(concat("is a belief, but is worded as a fact: ", wording));
    const size_t position = text.find(words);
    if (position == std::string_view::npos) {
      found.push_back(concat("is not in the text: ", words));
      continue;
    }
    skip_join(position);
    text.remove_prefix(position + words.size());
  }
  skip_join(text.size());
  return found;
}

inline std::vector<std::string> objections(const Witness& witness, const Phrases& phrases,
                                           const Sentences& said, std::string_view text) {
  return objections(phrases, said, text, [&](const StoryClaim& claim) {
    const ClaimCheck check = check_of(claim);
    return check != nullptr ? std::optional(check(witness, claim)) : std::nullopt;
  });
}

}  // namespace paxoscope::story_test
