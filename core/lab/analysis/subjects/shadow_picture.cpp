#include "analysis/subjects/shadow_picture.h"

#include <algorithm>

#include "base/address.h"
#include "base/text.h"
#include "engine/run/properties/log_ballots.h"
#include "view/describe_text.h"
#include "view/lookup.h"
#include "view/named_text.h"
#include "world/describe_lives.h"

namespace paxoscope {
namespace {

using FutureOutcome = ShadowColumn::Future;

FutureOutcome outcome_of(const FutureLife& life, const LifeAttempt& attempt) {
  const LifeStageKind kind = attempt.last_stage().kind;
  if (kind == LifeStageKind::resolved) return FutureOutcome::resolved;
  if (kind == LifeStageKind::lost) return FutureOutcome::unknown;
  if (kind != LifeStageKind::cancelled) return FutureOutcome::pending;
  return &attempt == &life.attempts.back() ? FutureOutcome::cancelled : FutureOutcome::retried;
}

/// Returns the attempt that a violation is about, which was accepted at its index. Otherwise it returns the
/// latest, unless that has only just taken the place of a cancelled one.
const LifeAttempt& focused_attempt(const Observation& seen, const FutureLife& life) {
  const CheckView* violation = violation_in_log(seen);
  if (violation == nullptr || violation->attempt_id != life.attempt_id) {
    const bool is_retried_now =
        life.attempts.size() > 1 && life.attempts.back().stages.front().event == seen.event.number;
    return *(life.attempts.end() - (is_retried_now ? 2 : 1));
  }
  for (const LifeAttempt& attempt : life.attempts)
    for (const LifeStage& stage : attempt.stages)
      if (stage.kind == LifeStageKind::accepted && stage.index == violation->index) return attempt;
  return life.attempts.front();
}

std::vector<ShadowColumn> columns_of(const ServerView& server) {
  std::vector<ShadowColumn> columns;
  for (const LogCell& cell : server.cells)
    if (cell.index <= server.log_length) columns.push_back({cell, cell.index <= server.decided_index});
  return columns;
}

class ShadowDescriber {
  using Tone = PictureSpan::Tone;

 public:
  ShadowDescriber(const Observation& seen, const ShadowRequest& request, const FutureLife& life)
      : seen_(seen),
        request_(request),
        life_(life),
        attempt_(focused_attempt(seen, life)),
        proposer_(*server_of(seen, life.server)),
        name_(server_name(seen, life.server)) {}

  SubjectPicture describe() {
    shadow_.proposer = proposer_.id;
    shadow_.log = columns_of(proposer_);
    add_heading();
    add_mark();
    for (const FutureLife& life : seen_.lives)
      if (life.server == proposer_.id)
        for (const LifeAttempt& attempt : life.attempts) place_attempt(life, attempt);
    std::sort(shadow_.outside.begin(), shadow_.outside.end(),
              [](const ShadowColumn& a, const ShadowColumn& b) {
                return std::pair(a.cell.shadow.incarnation, a.cell.shadow.counter) <
                       std::pair(b.cell.shadow.incarnation, b.cell.shadow.counter);
              });
    if (request_.other_logs != ShadowRequest::OtherLogs::none) add_other_logs();
    list_futures();
    SubjectPicture picture;
    if (request_.explains)
      picture.conclusion = request_.is_about_mark && shadow_.mark != 0 ? mark_comparison() : comparison();
    picture.shadow = std::move(shadow_);
    return picture;
  }

 private:
  [[nodiscard]] PictureLine state_of(const ServerView& server) const {
    const Epoch* accepted = accepted_ballot(server);
    const bool is_down = server.status == ServerStatus::down;
    if (accepted == nullptr || !*accepted)
      return is_down ? PictureLine{{"Down", Tone::faint}} : PictureLine();
    return {{is_down ? "Down. Accepted in" : "Accepted in", Tone::faint}, epoch_span(seen_, *accepted)};
  }

  void add_heading() {
    PictureLine& line = shadow_.heading = state_of(proposer_);
    line.insert(line.begin(), servers_span(seen_, server_bit(proposer_.id)));
    // Only an entry of an older ballot depends on what has become of the newer one.
    if (proposer_.status == ServerStatus::down || !attempt_.entry.ballot ||
        proposer_.epoch <= attempt_.entry.ballot || outcome_of(life_, attempt_) == FutureOutcome::resolved)
      return;
    if (!proposer_.shadow_log.synchronized)
      line.insert(line.end(), {{"Promised", Tone::faint}, epoch_span(seen_, proposer_.epoch)});
    else if (proposer_.shadow_log.sync_decided)
      line.push_back({"✓ Accepted by a quorum", Tone::good});
    else
      line.push_back({"No quorum is known yet", Tone::faint});
  }

  void add_mark() {
    const uint32_t incarnation = life_.attempts.back().entry.incarnation;
    for (const LowWaterMark& mark : proposer_.shadow_log.marks)
      if (mark.proposer == proposer_.id && mark.incarnation == incarnation && mark.counter > 1)
        shadow_.mark = mark.counter;
    shadow_.is_mark_decided = shadow_.mark >= request_.sent_mark;
    shadow_.mark = std::max(shadow_.mark, request_.sent_mark);
    shadow_.mark_index = proposer_.log_length + 1;
    for (auto column = shadow_.log.rbegin(); column != shadow_.log.rend(); ++column) {
      const ShadowEntry& entry = column->cell.shadow;
      if (entry.proposer == proposer_.id && entry.incarnation == incarnation && entry.counter >= shadow_.mark)
        shadow_.mark_index = column->cell.index;
    }
  }

  /// Ties the attempt's future to its entry in the log, or else puts the entry beside the log.
  void place_attempt(const FutureLife& life, const LifeAttempt& attempt) {
    const LifeStage& stage = attempt.last_stage();
    const FutureOutcome outcome = outcome_of(life, attempt);
    const bool is_focused = &attempt == &attempt_;
    for (ShadowColumn& column : shadow_.log) {
      const bool is_its_entry = column.cell.shadow
                                    ? column.cell.shadow.same_attempt(attempt.entry)
                                    : outcome == FutureOutcome::resolved && column.cell.index == stage.index;
      if (!is_its_entry) continue;
      column.future = outcome;
      column.is_focused = is_focused;
      return;
    }
    // Such an entry is in a part of the log that is not shown, or nobody knows where it is.
    if (stage.kind == LifeStageKind::accepted ||
        (outcome == FutureOutcome::resolved && stage.index <= proposer_.log_length))
      return;
    const bool is_history = outcome != FutureOutcome::pending && &life != &life_ &&
                            (attempt.entry.counter < shadow_.mark || outcome != FutureOutcome::cancelled);
    if (is_history) return;
    ShadowColumn column{
        {.label = life.command, .epoch = {}, .attempt_id = life.attempt_id, .shadow = attempt.entry},
        false,
        outcome,
        0,
        is_focused};
    for (const LifeStage& earlier : attempt.stages)
      if (earlier.kind == LifeStageKind::overwritten) column.lost_index = earlier.index;
    shadow_.outside.push_back(std::move(column));
  }

  void add_other_logs() {
    const auto is_same_entry = [](const ShadowColumn& a, const ShadowColumn& b) {
      return a.cell.attempt_id == b.cell.attempt_id && a.is_decided == b.is_decided &&
             a.cell.cleaned_up == b.cell.cleaned_up;
    };
    for (const ServerView& server : seen_.servers) {
      if (server.id == proposer_.id || is_twin(server.id)) continue;
      ShadowPicture::OtherLog log{server_bit(server.id), state_of(server), columns_of(server)};
      const auto equal = std::find_if(
          shadow_.other_logs.begin(), shadow_.other_logs.end(), [&](const ShadowPicture::OtherLog& other) {
            return other.state == log.state &&
                   std::equal(log.entries.begin(), log.entries.end(), other.entries.begin(),
                              other.entries.end(), is_same_entry);
          });
      if (request_.other_logs == ShadowRequest::OtherLogs::merged && equal != shadow_.other_logs.end())
        equal->servers |= log.servers;
      else
        shadow_.other_logs.push_back(std::move(log));
    }
  }

  void list_futures() {
    // The other servers' logs already show what has become of their settled futures.
    const size_t recent = shadow_.other_logs.empty() ? 2 : 0;
    for (const FutureLife& life : seen_.lives) {
      const bool is_recent = static_cast<size_t>(&life - seen_.lives.data()) + recent >= seen_.lives.size();
      if (!life.waiting() && &life != &life_ && (!is_recent || life.server == proposer_.id)) continue;
      const FutureOutcome outcome = outcome_of(life, life.attempts.back());
      const PictureSpan state =
          outcome == FutureOutcome::resolved
              ? PictureSpan{concat("✓ Resolved at index ", life.last_stage().index), Tone::good}
          : outcome == FutureOutcome::cancelled ? PictureSpan{"✗ Cancelled", Tone::bad}
                                                : PictureSpan{future_title(outcome), Tone::faint};
      shadow_.futures.push_back(
          {life.attempt_id, {servers_span(seen_, server_bit(life.server)), {life.command}, state}});
    }
  }

  [[nodiscard]] PictureLine mark_comparison() const {
    if (shadow_.mark == 1) return {{"No counter is below mark 1, so nothing can be cleaned up."}};
    ShadowEntry last = life_.attempts.back().entry;
    last.counter = shadow_.mark - 1;
    return {{concat(shadow_entry_name(seen_.names, last), " has counter ", last.counter)},
            {"<", Tone::strong},
            {concat("mark ", shadow_.mark, ", so ",
                    shadow_.is_mark_decided ? "it is cleaned up, like all before it."
                                            : "it is cleaned up wherever that mark is decided.")}};
  }

  [[nodiscard]] PictureLine comparison() const {
    const std::string entry = shadow_entry_name(seen_.names, attempt_.entry);
    const Epoch& ballot = attempt_.entry.ballot;
    const LifeStage& stage = attempt_.last_stage();
    const auto compare_ballots = [&](const Epoch& other, std::string consequence) -> PictureLine {
      return {{entry + " was sent in"},
              epoch_span(seen_, ballot),
              {ballot == other  ? "="
               : ballot < other ? "<"
                                : ">",
               Tone::strong},
              epoch_span(seen_, other),
              {std::move(consequence)}};
    };
    const auto compare_indexes = [&](const char* sign, const std::string& consequence) -> PictureLine {
      return {{concat(entry, " is at index ", stage.index)},
              {sign, Tone::strong},
              {concat(name_, "'s decided index ", proposer_.decided_index, ", so ", consequence, ".")}};
    };
    const CheckView* violation = violation_in_log(seen_);
    switch (stage.kind) {
      case LifeStageKind::accepted:
        return compare_indexes(">", "its future stays pending");
      case LifeStageKind::resolved:
        if (stage.index > proposer_.decided_index) break;
        return compare_indexes("≤", "its future is resolved");
      case LifeStageKind::cancelled:
        if (violation != nullptr && violation->attempt_id == life_.attempt_id)
          return {{concat("Cancelling ", entry, " was wrong:"), Tone::bad}, {violation->text + "."}};
        if (proof_of(stage) == CancellationProof::higher_log_accepted)
          return compare_ballots(stage.ballot,
                                 "and that ballot's log lacks it. No later leader can append or adopt it.");
        if (proof_of(stage) == CancellationProof::later_proposal_decided)
          return compare_ballots(
              stage.ballot, concat("in which a later proposal of ", name_, "'s was decided without it."));
        break;
      case LifeStageKind::lost:
        return {{concat("Nobody learns what becomes of ", entry, ": ", stage.detail, ".")}};
      case LifeStageKind::pending:
      case LifeStageKind::overwritten:
        if (!ballot) return {{entry + " has no ballot yet. It gets one when it is sent to a leader."}};
        if (proposer_.epoch <= ballot)
          return {{entry + " was sent in"},
                  epoch_span(seen_, ballot),
                  {concat("and ", name_, " has promised no higher ballot, so it may still be appended.")}};
        return compare_ballots(
            proposer_.epoch,
            proposer_.shadow_log.synchronized
                ? concat("and that ballot's log lacks it. But ", name_,
                         " does not know that a quorum has that log.")
                : concat("and ", name_, " has not seen that ballot's log. It may contain ", entry, "."));
    }
    return {{concat(entry, ": ", stage.title, ", ", stage.detail, ".")}};
  }

  const Observation& seen_;
  const ShadowRequest& request_;
  const FutureLife& life_;
  const LifeAttempt& attempt_;
  const ServerView& proposer_;
  std::string name_;
  ShadowPicture shadow_;
};

}  // namespace

const FutureLife* latest_future(const Observation& seen) {
  const CheckView* violation = violation_in_log(seen);
  const FutureLife* latest = nullptr;
  for (const FutureLife& life : seen.lives) {
    if (violation != nullptr && violation->attempt_id == life.attempt_id) return &life;
    if (latest == nullptr ||
        life.attempts.back().stages.back().event >= latest->attempts.back().stages.back().event)
      latest = &life;
  }
  return latest;
}

SubjectPicture shadow_picture(const Observation& seen, const ShadowRequest& request) {
  const FutureLife* life = request.life != nullptr ? request.life : latest_future(seen);
  return life != nullptr ? ShadowDescriber(seen, request, *life).describe() : SubjectPicture();
}

const char* future_title(ShadowColumn::Future future) {
  constexpr const char* kTitles[] = {"", "Pending", "Resolved", "Cancelled", "Retried", "Unknown"};
  return kTitles[static_cast<size_t>(future)];
}

}  // namespace paxoscope
