// Kind 18: are the suspicions in a run complete, and are they accurate?
#include "base/text.h"
#include "engine/run/properties/failure_detection.h"
#include "exam/omnipaxos_draft.h"
#include "exam/timeline_questions.h"

namespace paxoscope::exam {
namespace {

struct DetectorVerdict {
  bool holds = false;
  std::string reason;
};

DetectorVerdict judge_completeness(const FailureDetection& detection, bool strong) {
  for (const ServerId id : servers_in(detection.crashed())) {
    const ServerSet unaware = detection.running() & ~detection.suspected_by(id);
    if (unaware == detection.running())
      return {false, concat("Nobody suspects ", server_label(id), ", which has crashed.")};
    if (strong && unaware != 0)
      return {false, concat("Server ", server_label(id), " has crashed, but is not suspected by ",
                            listed_servers(unaware), ".")};
  }
  return {true,
          concat("Every crashed server is suspected by ", strong ? "every" : "some", " correct server.")};
}

DetectorVerdict judge_accuracy(const FailureDetection& detection, bool strong) {
  for (const ServerId id : servers_in(detection.running())) {
    const ServerSet observers = detection.suspected_by(id);
    if (strong && observers != 0)
      return {false, concat("Server ", server_label(id), " is correct, but is suspected by ",
                            listed_servers(observers), ".")};
    if (!strong && observers == 0)
      return {true, concat("One correct server, ", server_label(id), ", is never suspected.")};
  }
  return {strong,
          strong ? "No correct server is suspected." : "Every correct server is suspected by another."};
}

/// Crashes servers and cuts links. Only the servers whose next heartbeat round ends come to notice it.
Draft run_with_suspicions(Rng& rng, const Question& question, uint32_t servers, uint64_t cuts,
                          bool all_notice) {
  const ServerSet all = all_servers(servers);
  const std::string leader = concat("first_leader = \"", server_label(pick(rng, all)), "\"\n");
  Draft run(in_mode_of(question, {"Failure detectors", "omnipaxos", servers, leader, "", "30s"}), 1);
  run.pass(60'000);  // If the first round ended before its replies arrived, everybody would be suspected.
  const auto crashes = static_cast<uint32_t>(rng.between(1, servers - 3));
  for (const ServerId id : servers_in(pick_set(rng, all, crashes))) run.act("crash " + server_label(id));
  const ServerSet running = run.running();
  for (; cuts > 0; --cuts) {
    const ServerId a = pick(rng, running), b = pick(rng, running & ~server_bit(a));
    run.act(concat("cut ", server_label(a), "-", server_label(b)));
  }
  run_heartbeat_round(run, running);
  const auto noticing = static_cast<uint32_t>(rng.between(1, count_of(running)));
  run_heartbeat_round(run, all_notice ? running : pick_set(rng, running, noticing));
  // A server that crashes this late is suspected by nobody.
  if (count_of(running) > 3 && rng.below(3) == 0) run.act("crash " + server_label(pick(rng, running)));
  return run;
}

}  // namespace

bool draw_failure_detectors(Rng& rng, Level level, Question& question) {
  const uint64_t variant = wanted(question, by_level(level, 4, 8, 16));
  const bool complete = (variant & 1) != 0, accurate = (variant & 2) != 0;
  const bool strong_accuracy = (variant & 4) == 0, strong_completeness = (variant & 8) == 0;
  const uint64_t cuts = (accurate ? 0 : 1) + (strong_accuracy ? 0 : rng.between(1, 3));
  question.at =
      run_with_suspicions(rng, question, by_level(level, 4, 5, 6), cuts, complete && strong_completeness)
          .moment();
  const FailureDetection detection(open(question.at)->timeline(), question.at.event);
  // The table must show every false suspicion that the run has had.
  uint32_t shown = 0;
  for (const ServerId id : servers_in(detection.running())) shown += count_of(detection.suspected_by(id));
  const DetectorVerdict completeness = judge_completeness(detection, strong_completeness);
  const DetectorVerdict accuracy = judge_accuracy(detection, strong_accuracy);
  if (completeness.holds != complete || accuracy.holds != accurate || shown != detection.false_suspicions())
    return false;

  const std::string first = strong_completeness ? "strong completeness" : "weak completeness";
  const std::string second = strong_accuracy ? "strong accuracy" : "weak accuracy";
  question.text = concat("Do ", first, " and ", second, " hold in this OmniPaxos run?");
  question.detail =
      "Suppose that the table never changes again. Nothing that happened earlier violated either property.";
  question.options = {{"Both", complete && accurate},
                      {"Only " + first, complete && !accurate},
                      {"Only " + second, !complete && accurate},
                      {"Neither", !complete && !accurate}};
  question.answer = complete != accurate ? concat("Only ", complete ? first : second, " holds.")
                    : complete           ? "Both hold."
                                         : "Neither holds.";
  question.rule = concat(completeness.reason, " ", accuracy.reason);
  question.proofs = {{"The heartbeat rounds", question.at}};
  return true;
}

std::string detector_question_html(const Question& question) {
  const FailureDetection detection(open(question.at)->timeline(), question.at.event);
  std::string html = "<table><tr><th>Server</th><th>Suspects</th></tr>";
  for (const ServerId id : servers_in(detection.running() | detection.crashed())) {
    const bool crashed = contains(detection.crashed(), id);
    const std::string suspects =
        crashed || detection.suspects(id) != 0 ? listed_servers(detection.suspects(id)) : "nobody";
    html += concat("<tr><th>", server_label(id), crashed ? " (crashed)" : "", "</th><td>", suspects,
                   "</td></tr>");
  }
  return html + "</table>";
}

}  // namespace paxoscope::exam
