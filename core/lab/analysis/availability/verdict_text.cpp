#include "analysis/availability/verdict_text.h"

#include <algorithm>
#include <initializer_list>

#include "base/quantity.h"
#include "base/text.h"
#include "replica/protocol_kind.h"
#include "view/named_text.h"

namespace paxoscope {
namespace {

std::string joined_sentences(std::initializer_list<std::string> sentences) {
  std::string text;
  for (const std::string& sentence : sentences)
    if (!sentence.empty()) append_item(text, " ", sentence);
  return text;
}

class VerdictWriter {
 public:
  VerdictWriter(const Simulation& simulation, const ProgressReport& report)
      : state_(simulation.state()),
        world_(state_.world),
        words_(world_.protocol().info().words),
        report_(report),
        idle_(report.idle) {}

  [[nodiscard]] std::string headline() const {
    if (report_.verdict == ProgressVerdict::stuck) return stall_headline();
    if (has_chosen_value()) return "A value has been chosen.";
    if (idle_.is_unstable && !world_.kind().elects_leaders)
      return "The proposers keep preempting each other.";
    if (report_.verdict == ProgressVerdict::unstable)
      return concat("The ", words_.leader, " keeps changing.");
    if (report_.verdict == ProgressVerdict::available) return "Requests are answered.";
    return report_.now.is_prompt ? concat("The ", words_.leader, " is still changing, but will settle.")
                                 : "Requests must wait, but the cluster can recover.";
  }

  [[nodiscard]] std::string history() const {
    const Progress& progress = state_.progress;
    const TimeUs since_us = std::max<TimeUs>(progress.last_disturbance_us(), 0);
    if (since_us == world_.now_us())
      return progress.is_disturbed() ? "Nothing has happened since the last fault."
                                     : "The run has only just begun.";
    const std::string elections =
        !world_.kind().elects_leaders      ? ""
        : progress.recent_elections() == 0 ? "nobody has been elected, and "
        : progress.recent_elections() == 1
            ? concat(name(progress.leader()), " has been elected, and ")
            : concat("there have been ", progress.recent_elections(), " elections, and ");
    return concat("In the ", rounded_seconds(world_.now_us() - since_us), " since ",
                  progress.is_disturbed() ? "the last fault, " : "the start, ", elections,
                  answers_since(since_us), ".");
  }

  [[nodiscard]] std::string forecast() const {
    const std::string span = concat("the next ", rounded_seconds(idle_.length_us));
    if (!world_.kind().elects_leaders)
      return idle_.is_unstable ? concat("If nobody acts, no value is chosen in ", span, ".") : "";
    if (idle_.is_unstable)
      return concat("If nobody acts, ", span, " bring ", idle_.elections, " more elections.");
    if (idle_.elections == 0 && idle_.leader == 0)
      return concat("If nobody acts, no new ", words_.leader, " is elected in ", span, ".");
    // Lost messages can depose any leader, so then nothing is claimed beyond the trial.
    const bool is_bounded = idle_.is_unreliable || idle_.has_reached_limit;
    if (idle_.elections == 0)
      return concat("If nobody acts, ", name(idle_.leader), " remains the ", words_.leader,
                    is_bounded ? " for " + span : "", ".");
    const std::string takeover = concat(
        "If nobody acts, ", name(idle_.last_elected), " is elected in ",
        rounded_seconds(idle_.last_election_us),
        idle_.elections > 1 ? concat(", after ", quantity(idle_.elections - 1, "other election")) : "");
    if (idle_.leader != idle_.last_elected) return takeover + ", but does not keep a quorum.";
    if (!is_bounded) return concat(takeover, ", and remains the ", words_.leader, ".");
    return concat(takeover, ", and is still the ", words_.leader, " in ", rounded_seconds(idle_.length_us),
                  ".");
  }

  [[nodiscard]] std::string requests() const {
    const RequestOutlook& now = report_.now;
    if (report_.verdict == ProgressVerdict::stuck && !now.has_answers()) return silence();
    const std::string later = later_requests();
    return joined_sentences({present_requests(!later.empty()), doubts(now), later});
  }

  [[nodiscard]] std::string caveat() const {
    if (report_.is_certain)
      return "This is certain for as long as the links and the servers stay as they are.";
    if (report_.is_inconclusive)
      return "This is inconclusive, because a trial run reached its limit of events.";
    return report_.verdict == ProgressVerdict::stuck ? "That is an observation, not a proof." : "";
  }

 private:
  [[nodiscard]] std::string name(ServerId id) const { return server_name(world_.config().names, id); }
  [[nodiscard]] std::string list(ServerSet servers) const {
    return listed_names(world_.config().names, servers);
  }
  [[nodiscard]] bool has_chosen_value() const {
    return has_one_winner(world_.kind()) && state_.progress.decided_index() > 0;
  }

  [[nodiscard]] std::string stall_headline() const {
    if (world_.kind().has_fixed_coordinator)
      return report_.is_certain ? "No new transaction can commit." : "No transaction commits.";
    if (report_.now.has_answers()) return "Requests will soon go unanswered.";
    if (!report_.is_certain) return "Requests go unanswered.";
    if (has_chosen_value()) return "A value has been chosen, but no new proposal can learn it.";
    return world_.traits().has_log ? concat("No new request can be ", words_.final, ".")
                                   : "No new write can complete.";
  }

  [[nodiscard]] std::string answers_since(TimeUs since_us) const {
    const History& history = world_.history();
    if (history.full()) return "answers are no longer recorded";
    uint64_t answers = 0, reads = 0;
    TimeUs newest_us = 0;
    for (uint64_t at = history.length(); at > 0 && history.at(at).time_us >= since_us; --at) {
      if (history.at(at).kind != HistoryEventKind::ok) continue;
      if (++answers == 1) newest_us = history.at(at).time_us;
      reads += is_read(history.at(at).command) ? 1 : 0;
    }
    const bool has_requests = (history.length() > 0 && history.at(history.length()).time_us >= since_us) ||
                              std::any_of(world_.hosts().begin(), world_.hosts().end(),
                                          [](const World::Host& host) { return !host.futures.empty(); });
    if (answers == 0) return has_requests ? "no request has completed" : "nobody has sent a request";
    return concat(
        // Reads need no new entry, so they alone do not show that writes work.
        reads == answers ? quantity(answers, "read has", "reads have")
                         : quantity(answers, "request has", "requests have"),
        " completed", answers > 1 ? ", the last one " : ", ",
        newest_us == world_.now_us() ? "just now" : rounded_seconds(world_.now_us() - newest_us) + " ago");
  }

  [[nodiscard]] std::string silence() const {
    if (report_.now.silence_us == 0) return {};  // No server is running.
    // A coordinator may still answer, with an abort.
    return concat("In trial runs with one request each, no server ",
                  world_.kind().has_fixed_coordinator ? "committed" : "answered", " it within ",
                  rounded_seconds(report_.now.silence_us), ".");
  }

  /// Returns "at A and B, but not at C".
  [[nodiscard]] std::string places(const RequestOutlook& outlook) const {
    if (outlook.answered == 0)
      return (outlook.sometimes | outlook.unknown) == 0 ? "at no server" : "at no server for certain";
    // Such a client sends its request to all servers if the first is silent.
    if (world_.signing_clients() != nullptr && outlook.unanswered == 0) return "through any running server";
    if ((outlook.sometimes | outlook.unanswered | outlook.unknown) == 0) return "at every running server";
    return concat("at ", list(outlook.answered),
                  outlook.unanswered != 0 ? ", but not at " + list(outlook.unanswered) : "");
  }

  /// If the outlook changes, it matters when a request is sent, so the text says that.
  [[nodiscard]] std::string present_requests(bool outlook_changes) const {
    const RequestOutlook& now = report_.now;
    const std::string answer = concat("would get an answer ", places(now), ".");
    const char* client = outlook_changes ? "A request that is sent now " : "A client ";
    if (!now.has_answers()) return client + answer;
    const bool has_laggard = now.last_answer_us > now.first_answer_us + world_.config().election_timeout_us;
    const std::string delay = concat(
        " In a trial run, that took ", rounded_seconds(now.first_answer_us),
        has_laggard ? concat(" at best, but ", rounded_seconds(now.last_answer_us), " at ", name(now.slowest))
                    : "",
        ".");
    if (now.is_prompt || now.elected_first == 0 || outlook_changes) return concat(client, answer, delay);
    if (idle_.elections == 0)
      return concat("A request would itself start an election. After that, the client ", answer, delay);
    // A request shifts the random latencies, and so may change who wins a race.
    const bool is_same = now.elected_first == idle_.last_elected;
    return concat("After ", is_same ? name(now.elected_first) : concat("a new ", words_.leader),
                  " takes over, a client ", answer, delay);
  }

  [[nodiscard]] std::string doubts(const RequestOutlook& outlook) const {
    std::string text;
    for (const ServerId id : servers_in(outlook.sometimes))
      append_item(text, ", ", uint32_t{outlook.samples[id].answered}, " of ",
                  uint32_t{outlook.samples[id].played}, text.empty() ? " trial runs got one at " : " at ",
                  name(id));
    return joined_sentences({text.empty() ? "" : concat("An answer can depend on timing: ", text, "."),
                             outlook.unknown == 0 ? ""
                                                  : concat("For ", list(outlook.unknown),
                                                           ", the trial run reached its limit of events.")});
  }

  [[nodiscard]] std::string later_requests() const {
    const RequestOutlook &now = report_.now, &later = report_.lasting();
    const ServerSet known = ~(now.unknown | later.unknown);
    if ((((later.answered ^ now.answered) | (later.unanswered ^ now.unanswered)) & known) == 0) return {};
    const std::string change = idle_.is_unstable ? "After those elections"
                               : idle_.leader != 0 && idle_.elections > 0
                                   ? concat("Once ", name(idle_.leader), " has taken over")
                                   : concat("In ", rounded_seconds(idle_.length_us));
    return joined_sentences(
        {concat(change, ", a new request would get an answer ", places(later), "."), doubts(later)});
  }

  const RunState& state_;
  const World& world_;
  const ProtocolWords& words_;
  const ProgressReport& report_;
  const TrialOutcome& idle_;
};

}  // namespace

std::string VerdictText::text() const {
  return joined_sentences({headline, history, forecast, requests, caveat});
}

const char* verdict_word(const Simulation& simulation, const ProgressReport& report) {
  constexpr const char* kWords[] = {"Available", "Recovering", "Unstable", "Stuck"};
  const RunState& state = simulation.state();
  const bool is_first_election =
      state.world.kind().elects_leaders && state.progress.leader() == 0 && !state.progress.faulted();
  return report.verdict == ProgressVerdict::recovering && is_first_election
             ? "Starting"
             : kWords[static_cast<size_t>(report.verdict)];
}

std::string summarize_verdict(const Simulation& simulation, const ProgressReport& report) {
  const VerdictWriter writer(simulation, report);
  return joined_sentences({writer.headline(), writer.requests(), writer.caveat()});
}

VerdictText describe_verdict(const Simulation& simulation, const ProgressReport& report) {
  const VerdictWriter writer(simulation, report);
  return {writer.headline(), writer.history(), writer.forecast(), writer.requests(), writer.caveat()};
}

std::string rounded_seconds(TimeUs time_us) {
  if (time_us < 9'500) return concat((time_us + 500) / 1000, " ms");
  const TimeUs hundredths = (time_us + 5'000) / 10'000;
  return concat(hundredths / 100, ".", hundredths / 10 % 10, hundredths % 10, " s");
}

}  // namespace paxoscope
