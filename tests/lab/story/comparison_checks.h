// Judges the closing sentences of a comparison by each side's global state, and by the Metrics tool.
#pragma once

#include <map>

#include "analysis/story/comparison_claims.h"
#include "tests/lab/story/claim_judge.h"

namespace paxoscope::story_test {

struct SideWitness : Witness {
  TimeUs now_us;  ///< The comparison's, which may be later than the side's last event.
  const RunMetrics& metrics;

  [[nodiscard]] bool has_gaps(const StoryClaim& c) const { return fits_gaps(*this, c, 0, now_us); }
  [[nodiscard]] bool is_in_gap() const {
    return std::any_of(record.gaps.begin(), record.gaps.end(), [&](const GlobalRecord::Gap& gap) {
      return gap.from_us <= now_us && gap.to_us > now_us;
    });
  }
  /// Returns the servers that have taken over from another.
  [[nodiscard]] std::vector<ServerId> successors(TimeUs until_us = INT64_MAX) const {
    std::map<uint64_t, ServerId> takeovers;
    for (const auto& [id, states] : record.states)
      for (size_t i = 1; i < states.size(); ++i)
        if (states[i].facts.leads && states[i].facts.leads != states[i - 1].facts.leads &&
            record.times_us[states[i].event] <= std::min(metrics.end_us, until_us))
          takeovers[states[i].event] = id;
    std::vector<ServerId> found;
    ServerId leader = 0;
    for (const auto& [at, id] : takeovers)
      if (const ServerId previous = std::exchange(leader, id); previous != 0 && previous != id)
        found.push_back(id);
    return found;
  }
  /// Returns whether `sender` has reached enough servers without a log to have brought them that many
  /// entries.
  [[nodiscard]] bool has_sent(ServerId sender, uint64_t entries) const {
    const ServerSet added = where(PAXO_SERVER(
        record.at(id, 0).status == ServerStatus::down ||
        record.ever(id, record.actions.begin()->first + 1, event, PAXO_STATE(s.facts.length == 0))));
    uint64_t most = 0;
    for (const ServerId id : servers_in(added))
      if (contains(heard(id, PAXO_MESSAGE(m.label.family != MessageFamily::heartbeat)), sender))
        most += record.last_world().host(sender)->storage().facts().length;
    return entries > 0 && entries <= most;
  }
};

inline bool is_shown_as(TimeUs one_us, TimeUs other_us) {
  return format_metric(MetricDefinition::Unit::duration, one_us) ==
         format_metric(MetricDefinition::Unit::duration, other_us);
}

/// Returns nothing for a kind that a comparison is not known to use.
inline std::optional<bool> is_true_of_side(const SideWitness& w, const StoryClaim& c) {
  using namespace claims;
  const auto is = [&](auto&... kinds) { return ((c.kind == &kinds) || ...); };
  const RunOutcome outcome = w.metrics.outcome;
  if (is(kNoGap, kSeveralGaps)) return w.has_gaps(c) && (c.count == 0) == is(kNoGap);
  if (is(kOneGap, kOpenGap)) return w.has_gaps(c) && c.count == 1 && w.is_in_gap() == is(kOpenGap);
  if (is(kRecovered, kRecoveredOften))
    return w.has_gaps(c) && !w.is_in_gap() && outcome == RunOutcome::recovers;
  if (is(kStillStarting)) return w.record.actions.empty() && w.deciders() == 0;
  if (is(kWhileReconfiguring)) return w.configuration(first_of(w.deciders())).id > 1;
  if (is(kLeadsQuorum)) return contains(w.deciders(), c.server);
  if (is(kNoServerHasQuorum)) return w.where(PAXO_SERVER(w.is_up(id) && w.can_accept(id, w.peers(id)))) == 0;
  if (is(kStallRule)) return outcome != RunOutcome::recovers && is_blamed_rule(w, c);
  if (is(kEndsDown, kIsDownForClients)) return outcome == RunOutcome::stuck;
  if (is(kIsDown)) return outcome == RunOutcome::stuck && w.is_in_gap();
  if (is(kSlowRequest)) return is_shown_as(w.metrics.total.max_us, c.time_us);
  if (is(kRequestWaits, kClientDowntime)) return is_shown_as(w.metrics.downtime_us, c.time_us);
  if (is(kKeepsLeader)) return w.successors().empty();
  if (is(kTakesOver)) return w.successors() == std::vector{c.server};
  if (is(kChangesLeader, kChangesLeaderOnce)) return w.successors().size() == c.count;
  if (is(kLater)) return w.successors(w.now_us - 1).empty();
  if (is(kKeepsChangingLeader)) return outcome == RunOutcome::unstable;
  if (is(kSendsAlone, kSends, kSendsToo)) return w.has_sent(c.server, c.count);
  if (is(kTransferTakes))
    return std::any_of(w.record.actions.begin(), w.record.actions.end(), [&](const auto& one) {
      return one.second.kind == ActionKind::reconfigure &&
             w.record.any_message(
                 PAXO_MESSAGE(m.arrived_event <= w.event && w.record.times_us[m.arrived_event] ==
                                                                w.record.times_us[one.first] + c.time_us));
    });
  return std::nullopt;
}

/// The claims are about the sides in `about`, a bit for each, until one of them names others.
inline std::vector<std::string> objections(const std::array<SideWitness, 2>& sides,
                                           const std::array<std::string, 2>& names, const Sentences& said,
                                           std::string_view text, unsigned about = 0) {
  using namespace claims;
  return objections(
      {sides[0].run.names(), {}}, said, text, [&](const StoryClaim& claim) -> std::optional<bool> {
        if (claim.kind == &kSide || claim.kind == &kInSide) {
          about = 1U << claim.count;
          return claim.text == names[claim.count];
        }
        if (claim.kind == &kBothSides || claim.kind == &kLogsTransferred) {
          about = 3;
          return &claim != &said.claims().back();
        }
        for (const size_t side : {0U, 1U})
          if ((about >> side & 1U) != 0)
            if (const std::optional<bool> verdict = is_true_of_side(sides[side], claim); verdict != true)
              return verdict;
        return about != 0;
      });
}

}  // namespace paxoscope::story_test
