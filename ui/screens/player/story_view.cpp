#include "ui/screens/player/story_view.h"

#include <algorithm>
#include <utility>

#include "analysis/availability/verdict_text.h"
#include "analysis/story/cluster_standing.h"
#include "analysis/story/told_story.h"
#include "base/text.h"
#include "engine/run/place_text.h"
#include "ui/screens/player/story_column.h"

namespace paxoscope::ui {
namespace {

/// Says in the last column of a table of logs who answers clients, and who is cut off from that server.
void add_standing_notes(const Phrases& phrases, const ClusterStanding& standing, PictureTable& table) {
  if (standing.leader == 0 || table.columns.empty() || !table.columns.back().heading.empty()) return;
  const ServerSet cut_off =
      standing.members & standing.network.running() & ~standing.network.peers_of(standing.leader);
  for (PictureTable::Row& row : table.rows) {
    const ServerSet servers = row.cells.front().front().servers;
    if (servers == server_bit(standing.leader))
      row.cells.back() = {{"Answers clients", PictureSpan::Tone::good}};
    else if ((servers & ~cut_off) == 0)
      row.cells.back() = {{"Cut off from " + phrases.name(standing.leader), PictureSpan::Tone::faint}};
  }
}

/// Says which action a side has not performed by now, if there is one.
std::string skipped_action_text(const Run& run, const SideNames& names) {
  for (size_t side = 0; side < (run.beside() != nullptr ? 2U : 1U); ++side)
    if (const std::vector<SkippedAction> skipped = run.skipped_actions(side == 1); !skipped.empty())
      return concat(names[side], names[side].empty() ? "" : ": ",
                    failure_sentence(skipped.front().action, skipped.front().reason, run.names()));
  return {};
}

bool precedes_action(const ObservedRun& run) {
  const std::vector<OriginRecord>& origins = run.timeline().origins;
  return run.event() + 1 < origins.size() && origins[run.event() + 1].kind == EventKind::action;
}

}  // namespace

bool StoryView::work(uint64_t max_events) {
  max_events /= player_.sides();
  if (!player_.advance(max_events)) {
    outcome_.reset();
    return true;
  }
  if (player_.sides() == 1) return false;
  const std::pair inputs = outcome_inputs();
  if (std::exchange(measured_, inputs) != inputs || !outcome_) outcome_.emplace(player_);
  return !outcome_->advance(max_events);
}

// --- Motion

void StoryView::arrive(const StoryPlayer::Events& from) {
  arrival_ = Arrival{from, player_.events(), true};
  described_.reset();
}

void StoryView::arrive_at_action() {
  const StoryPlayer::Events now = player_.events();
  if (const EventView& read = sides_[0].seen.event; read.number + 1 == now[0])
    before_actions_[{read.number, read.title}] = told_;
  arrival_ = Arrival{{now[0] - 1, std::max<uint64_t>(now[1], 1) - 1}, now};
}

void StoryView::stand_still() {
  followed_.reset();
  arrival_.reset();
}

bool StoryView::finish_motion() {
  const bool was_moving = is_moving() && arrival_ && arrival_->is_by_next;
  for (Side& side : sides_) side.scene.finish_motion();
  return was_moving;
}

// --- Describing

bool StoryView::refresh(const Setting& setting) {
  player_.advance(0);
  const StoryPlayer::Events events = player_.events();
  if (followed_ != events || player_.choice().subject) followed_.reset();
  if (arrival_ && (arrival_->to != events || setting.is_playing)) arrival_.reset();
  is_at_rest_ = player_.is_at_rest() && !setting.is_start;
  subject_ = setting.subject;
  if (player_.sides() == 1) sides_[0].name = setting.names[0];
  const auto max_rows = [&] {
    return setting.table_height > 0 ? rows_that_fit(setting.table_height, subject_) : SIZE_MAX;
  };
  const auto moment = [&] {
    return Moment{player_.story().run().revision(),
                  player_.revision(),
                  events,
                  is_at_rest_,
                  subject_,
                  max_rows(),
                  setting.is_playing,
                  setting.is_start,
                  knows_outcome()};
  };
  const bool has_verdict = player_.sides() == 1 ? (told_.wants_progress && setting.reports[0] != nullptr) ||
                                                      (told_.wants_repair && setting.repair != nullptr)
                                                : told_.wants_progress && setting.reports[0] != nullptr &&
                                                      setting.reports[1] != nullptr;
  const bool is_followed = followed_ && !setting.is_start && player_.current() != nullptr;
  const bool is_new = described_ != moment() || has_verdict || is_followed;
  if (is_new && player_.sides() == 1) {
    if (is_followed) {
      const StoryStep& step = *player_.current();
      observe(0, &step);
      subject_ = view_at_step(player_.story().catalogue(), step,
                              tell_step(player_.story(), step, {sides_[0].seen}).subject, subject_);
    }
    describe_run(setting, max_rows());
  } else if (is_new) {
    told_ = {};
    for (const size_t side : {0U, 1U}) describe_side(side, setting);
    if (!player_.choice().subject && told_.subject &&
        find_subject(player_.story().catalogue(), *told_.subject) != nullptr)
      subject_ = *told_.subject;
    if (is_at_rest_ && knows_outcome()) {
      told_.remark = compare_outcomes(*run_, *outcome_, setting.names, setting.reports);
      told_.wants_progress = setting.reports[0] == nullptr || setting.reports[1] == nullptr;
    }
  }
  if (is_new && is_at_rest_ && run_ != nullptr)
    if (const std::string skipped = skipped_action_text(*run_, setting.names); !skipped.empty())
      told_.remark = concat(skipped, player_.sides() == 2 ? " So the sides cannot be ranked." : "");
  if (is_followed) followed_.reset();
  described_ = moment();

  const bool begins_motion = arrival_ && !std::exchange(arrival_->has_begun, true);
  for (Side& side : sides_) {
    if (begins_motion) side.scene.start_motion();
    if (!arrival_ || !setting.has_motion) side.scene.finish_motion();
    side.scene.advance(setting.now_s, side.seen);
  }
  return is_new;
}

LogWindow StoryView::observe(size_t side, const StoryStep* step) {
  const uint32_t count = player_.sides() == 1 && sides_[0].name.empty() ? 24 : 8;
  const ObservedRun& run = player_.story(side).run();
  const std::unique_ptr<ClusterFacts> facts = run.facts_at(run.event());
  LogIndex last = 0;
  for (const ServerId id : servers_in(facts->servers())) last = std::max(last, facts->server(id).disk.length);
  // The entry that the step is about may be far from the end of a long log.
  if (const LogIndex index = step != nullptr ? step->milestones.front().index() : 0; index != 0)
    last = std::min(last, index + count / 2);
  const LogWindow window{last - std::min<LogIndex>(last, count) + 1, count};
  sides_[side].seen =
      run_ != nullptr ? side_of(*run_, side).observe(window) : run.observe_at(run.event(), window);
  sides_[side].timeline = &run.timeline();
  return window;
}

void StoryView::describe_run(const Setting& setting, size_t max_rows) {
  const StoryStep* step = setting.is_start ? nullptr : player_.current();
  const LogWindow window = observe(0, step);
  Side& side = sides_[0];
  told_ = side.told =
      step != nullptr
          ? tell_step(player_.story(), *step,
                      {side.seen, setting.narration, subject_, setting.reports[0], setting.repair})
          : tell_event(setting);
  describe_scene(0, step, subject_, window, max_rows, setting);
  side.stage.tells_heartbeat = side.seen.event.heartbeat && told_.headline == side.seen.event.title;
  if (!is_at_rest_ || run_ == nullptr) return;
  const ObservedRun& run = player_.story().run();
  add_standing_notes(phrases_of(run), ClusterStanding(*run.facts_at(run.event())),
                     side.scene.picture().servers);
}

ToldStep StoryView::tell_event(const Setting& setting) const {
  const ObservedRun& run = player_.story().run();
  const Observation& seen = sides_[0].seen;
  const bool precedes_own_action =
      run_ != nullptr &&
      std::any_of(run_->journal().begin(), run_->journal().end(),
                  [&](const JournalEntry& entry) { return entry.after_event == run.event(); });
  const auto read = before_actions_.find({run.event(), seen.event.title});
  if (read != before_actions_.end() && precedes_own_action)
    return {read->second.headline, read->second.reason};
  // An event's sentence is not worth reading where the user has only stopped to act, and nor is a heartbeat's
  // while the run plays or before the script acts.
  const bool is_idle =
      seen.event.title.empty() || precedes_own_action ||
      (!player_.story().catalogue().has_leader() && setting.is_start) ||
      (seen.event.heartbeat && (setting.is_playing || setting.is_opening || precedes_action(run)));
  if (is_idle) return {state_headline(seen)};
  return {seen.event.title, seen.event.reasons.empty() ? seen.event.subtitle : seen.event.reasons};
}

ToldStep StoryView::tell_side(size_t side, const StoryStep& step) {
  const ComparedMoment present{0, {run_->event(), run_->beside()->event()}};
  ComparedMoment then = present;
  if (step.find(Stage::rest) == nullptr) then.events[side] = step.event;
  run_->seek_sides(then);
  ToldStep told = tell_step_of(side_of(*run_, side), player_.story(side), step, player_.choice().subject);
  run_->seek_sides(present);
  return told;
}

void StoryView::describe_side(size_t side, const Setting& setting) {
  constexpr size_t kMaxRows = 6;
  const StoryStep *step = player_.latest(side), *present = is_at_rest_ ? nullptr : player_.current(side);
  const LogWindow window = observe(side, present);
  Side& shown = sides_[side];
  shown.name = setting.names[side];
  ToldStep& told = shown.told =
      step != nullptr ? tell_side(side, *step) : ToldStep{state_headline(shown.seen)};
  if (is_at_rest_ && knows_outcome() && !player_.story(side).has_violation() &&
      step->find(Stage::rest)->rest() != Rest::run_ends)
    told.headline = outcome_headline(*outcome_, side, run_->now_us()).value_or(told.headline);
  shown.note.clear();
  if (step != nullptr && !is_at_rest_ && (present == nullptr || player_.passed().back().steps[side] != step))
    shown.note = step->time_us < run_->now_us() ? rounded_seconds(run_->now_us() - step->time_us) + " ago"
                                                : "just before";
  if (shown.note.empty()) {
    if (!told_.headline.ends_with(told.headline))
      append_item(told_.headline, " ", shown.name, ": ", told.headline);
    if (told_.reason.empty()) told_.reason = told.reason;
    if (side == 0) told_.remark = told.remark;
    if (!told_.subject) told_.subject = told.subject;
  }
  Subject subject = player_.choice().subject.value_or(told.subject.value_or(Subject::logs));
  // Half a screen has no room for a shadow log.
  if (subject == Subject::futures || find_subject(player_.story(side).catalogue(), subject) == nullptr)
    subject = Subject::logs;
  describe_scene(side, present, subject, window, kMaxRows, setting);
}

void StoryView::describe_scene(size_t side, const StoryStep* step, Subject subject, const LogWindow& window,
                               size_t max_rows, const Setting& setting) {
  const Story& story = player_.story(side);
  Side& shown = sides_[side];
  const bool is_compared = player_.sides() == 2 || !shown.name.empty();
  std::vector<ServerSet> mergeable;
  if (setting.is_start)
    mergeable = {~ServerSet{0}};
  else if (shown.seen.servers.size() > max_rows)
    mergeable = player_.alike_servers(side);
  std::optional<uint64_t> since;
  if (step != nullptr) since = player_.event_before(side, *step);
  if (arrival_ && (step != nullptr || !is_compared)) since = arrival_->from[side];
  if (setting.is_playing || !shown.note.empty()) since.reset();
  const bool is_told = step != nullptr && !is_at_rest_ && !setting.is_playing;
  shown.scene.describe(
      {story.run(), story.catalogue(), shown.seen, subject,
       is_told ? &leading_milestone(story.catalogue(), *step, subject) : nullptr, mergeable, is_compared},
      window, since);
  shown.stage = {.has_heading = !is_compared, .shows_election = subject == Subject::election};
}

std::optional<Prediction> StoryView::prediction() const {
  if (is_at_rest_) return std::nullopt;
  if (player_.sides() == 1) return predict(player_.story(), sides_[0].seen, subject_);
  return knows_outcome() ? predict(player_, *outcome_, {sides_[0].name, sides_[1].name}) : std::nullopt;
}

}  // namespace paxoscope::ui
