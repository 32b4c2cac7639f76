#include "analysis/story/ballot_folding.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace paxoscope {
namespace {

/// Folds the milestones from one action to the next.
class BallotFolder {
 public:
  BallotFolder(std::span<Milestone> episode, TimeUs period_us) : episode_(episode), period_us_(period_us) {
    constexpr size_t kToldRetriesOfDuel = 2;
    std::vector<uint32_t> successes;
    for (const Milestone& milestone : episode)
      if (milestone.stage == Stage::value_chosen || milestone.stage == Stage::value_learned ||
          milestone.stage == Stage::proposal_ended)
        successes.push_back(milestone.as<BallotDetail>().attempt);
    ServerSet proposers = 0;
    for (const Milestone& milestone : episode) {
      if (milestone.stage != Stage::ballot_started) continue;
      const auto& detail = milestone.as<BallotDetail>();
      if ((detail.cause == BallotDetail::Cause::request && !detail.is_routine) ||
          has(successes, detail.attempt) || milestone.event == episode.front().event)
        continue;
      folded_.push_back(detail.attempt);
      proposers |= server_bit(milestone.server);
    }
    const size_t told = count_of(proposers) > 1 ? kToldRetriesOfDuel : 0;
    // A single ballot is no series.
    folded_.erase(folded_.begin(), folded_.size() < told + 2
                                       ? folded_.end()
                                       : folded_.begin() + static_cast<std::ptrdiff_t>(told));
  }

  /// Appends the milestones that are told. Returns the position of the series among them, if there is one.
  std::optional<size_t> append_to(Milestones& told) {
    std::optional<size_t> series;
    const size_t first = told.size();
    for (Milestone& milestone : episode_) {
      const BallotDetail* detail = milestone.find<BallotDetail>();
      if (detail != nullptr && has(folded_, detail->attempt)) {
        if (milestone.stage == Stage::ballot_refused && detail->rival.owner != milestone.server && series)
          std::get<BallotDetail>(told[*series].detail).preempted |= server_bit(milestone.server);
        if (milestone.stage != Stage::ballot_started) continue;
        last_folded_us_[milestone.server] = milestone.time_us;
        const ServerSet proposer = server_bit(milestone.server);
        if (!series) {
          series = told.size();
          milestone.stage = Stage::ballots_repeat;
          milestone.servers = 0;
          told.push_back(std::move(milestone));
        }
        told[*series].servers |= proposer;
      } else if (series && milestone.stage == Stage::ballot_refused) {
        continue;  // It ends a ballot from before the series.
      } else if (detail == nullptr ||
                 admit(milestone, *detail, told.size() > first ? &told.back() : nullptr)) {
        if (std::exchange(replaces_previous_, false)) told.pop_back();
        told.push_back(std::move(milestone));
      }
    }
    return series;
  }

  /// Returns those of `proposers` whose latest folded ballot has begun after `time_us`.
  [[nodiscard]] ServerSet active_after(ServerSet proposers, TimeUs time_us) const {
    ServerSet active = 0;
    for (const ServerId id : servers_in(proposers))
      if (last_folded_us_[id] > time_us) active |= server_bit(id);
    return active;
  }

 private:
  static bool has(const std::vector<uint32_t>& attempts, uint32_t attempt) {
    return std::find(attempts.begin(), attempts.end(), attempt) != attempts.end();
  }

  /// Returns whether the milestone is told. If it also says all that `previous` does, it replaces that.
  bool admit(Milestone& milestone, const BallotDetail& detail, const Milestone* previous) {
    const bool continues = previous != nullptr && previous->stage == milestone.stage;
    if (milestone.stage == Stage::ballot_promised) {
      // The step is the moment at which the quorum is reached. A retry's promises are told with its value.
      replaces_previous_ =
          continues && previous->epoch == milestone.epoch && previous->time_us == milestone.time_us;
      return replaces_previous_ ||
             (detail.cause == BallotDetail::Cause::request && detail.reports.size() == detail.needed);
    }
    if (milestone.stage == Stage::value_learned && continues &&
        milestone.time_us - previous->time_us < period_us_ &&
        previous->as<BallotDetail>().value == detail.value &&
        previous->as<BallotDetail>().is_chosen == detail.is_chosen) {
      milestone.servers |= previous->servers;
      replaces_previous_ = true;
    }
    return true;
  }

  std::span<Milestone> episode_;
  TimeUs period_us_;
  std::vector<uint32_t> folded_;                             ///< The attempts that are left out.
  std::array<TimeUs, kMaxServers + 1> last_folded_us_ = {};  ///< By proposer.
  bool replaces_previous_ = false;
};

}  // namespace

ServerSet fold_ballots(Milestones& milestones, StoryEnd& end) {
  Milestones told;
  ServerSet endless = 0;
  Milestone* const last = milestones.data() + milestones.size();
  for (Milestone* first = milestones.data(); first != last;) {
    Milestone* const next =
        std::find_if(first + 1, last, [](const Milestone& one) { return one.stage == Stage::action; });
    BallotFolder folder({first, next}, end.period_us);
    const std::optional<size_t> series = folder.append_to(told);
    first = next;
    if (!series || next != last || end.kind != StoryEnd::Kind::restless) continue;
    endless = folder.active_after(told[*series].servers, end.now.time_us - end.calm_us);
    if (endless != 0) end.settled = {told.back().event, told.back().time_us};
  }
  milestones = std::move(told);
  return endless;
}

}  // namespace paxoscope
