#include "engine/recording/promise_check.h"

#include "base/text.h"
#include "engine/recording/proof.h"

namespace paxoscope::traces {
namespace {

/// Terms are ordered by their number alone.
bool is_lower(const Epoch& one, const Epoch& other) {
  return one.is_term || other.is_term ? one.number < other.number : one < other;
}

Epoch without_vote(Epoch epoch) {
  if (epoch.is_term) epoch.owner = 0;
  return epoch;
}

}  // namespace

std::optional<Violation> PromiseCheck::add(uint64_t event, const TraceLine& line, const KnownState& state,
                                           bool replies_bind) {
  Promise& promise = promises_[line.server];
  if (line.kind == LineKind::start) promise.has_restarted = static_cast<bool>(promise.epoch);
  if (line.state) {
    std::optional<Violation> violation;
    if (line.state->promised && line.state->promised->owner != 0) reports_owners_ |= server_bit(line.server);
    if (promise.has_restarted && line.state->promised) violation = compare(event, line.server, *line.state);
    if (line.state->disk_promised) bind(event, line.server, *line.state->disk_promised);
    return violation;
  }
  const Epoch promised = state.promised();
  if (!is_send(line.kind) || !promised || is_lower(line.epoch, promised) || is_lower(promised, line.epoch))
    return {};
  // A vote counts only if the trace reports votes as the owner of `promised`, or its absence would prove
  // nothing.
  if (line.claim && line.claim->promises)
    bind(event, line.server,
         line.claim->acks == 0 && promised.owner == line.peer ? promised : without_vote(promised));
  else if (replies_bind && line.family == MessageFamily::reply)
    bind(event, line.server, without_vote(promised));
  return {};
}

void PromiseCheck::bind(uint64_t event, ServerId server, const Epoch& epoch) {
  Promise& promise = promises_[server];
  const bool adds_vote = !is_lower(epoch, promise.epoch) && promise.epoch.owner == 0 && epoch.owner != 0;
  if (epoch && (!promise.epoch || is_lower(promise.epoch, epoch) || adds_vote)) promise = {epoch, event};
}

std::optional<Violation> PromiseCheck::compare(uint64_t event, ServerId server, const StateReport& report) {
  Promise& promise = promises_[server];
  const Epoch now = *report.promised;  // NOLINT(bugprone-unchecked-optional-access): add() has checked it.
  const Epoch& before = promise.epoch;
  // A retired server has no promise left, and shows its stop-sign's ballot instead.
  if ((!now || report.role == Role::retired) && !before.is_term) {
    // Ballots begin again in each configuration, so only the role and the membership can tell.
    if (!report.role) return {};
    const bool has_membership = report.details && report.details->membership;
    if (has_membership ? report.details->membership->runs > before.configuration ||
                             (report.details->membership->runs == 0 &&
                              report.details->membership->configurations.size() > before.configuration)
                       : *report.role >= Role::learner) {
      promise = {};
      return {};
    }
  }
  promise.has_restarted = false;
  ++restarts_;
  const std::string subject = "Server " + names_.of(server);
  if (is_lower(now, before) || (!now && !before.is_term))
    return Violation{
        kPromiseKept,
        concat(subject, " had ", words_.joined, " ", words_.epoch, " ", epoch_label(before),
               ", but restarted with ", now ? concat(words_.epoch, " ", epoch_label(now)) : "none", "."),
        proof(promise.event, event)};
  // A trace may report the vote only on disk, or in a key of its own.
  const Epoch on_disk = report.disk_promised.value_or(Epoch{});
  const bool reports_no_vote = now.owner == 0 && report.voted_for == 0 && on_disk.owner == 0 &&
                               (report.disk_promised || contains(reports_owners_, server));
  const bool reports_other_vote = now.owner != 0 && now.owner != before.owner;
  if (!before.is_term || before.owner == 0 || now.number != before.number ||
      !(reports_no_vote || reports_other_vote))
    return {};
  return Violation{kPromiseKept,
                   concat(subject, " had voted for ", names_.of(before.owner), " in ", words_.epoch, " ",
                          before.number, ", but restarted without that vote."),
                   proof(promise.event, event)};
}

}  // namespace paxoscope::traces
