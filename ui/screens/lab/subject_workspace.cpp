#include "ui/screens/lab/subject_workspace.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "engine/run/experiment_file.h"
#include "ui/chrome/control_bar.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/magnified.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lab/step_bar.h"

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

/// Returns whether the start can offer the ready-made comparisons where a story has its strip.
bool has_room_for_comparisons(const Layout& layout) {
  return layout.scrubber.width() >= px(1000);
}

void draw_comparison_offers(Context& context, const Rect& row, const std::vector<Invitation>& offers) {
  const float left = row.min.x + px(22);
  const float used = text({left, row.middle().y}, Font::regular, 16, ink.text2, "Compare protocols:");
  std::vector<ChoiceCard> cards;
  cards.reserve(offers.size());
  for (const Invitation& offer : offers) cards.push_back(offer.card);
  const Rect area{{left + used + px(12), row.min.y + px(6)}, {row.max.x - px(22), row.max.y - px(6)}};
  if (const std::optional<size_t> chosen =
          draw_choice_cards(context, "comparison", area, cards, cards.size()))
    ask(context, offers[*chosen].command);
}

/// A view's texts describe our protocols, so a trace of the user's own Raft has none. A story without a
/// leader needs more than a trace reports.
const SubjectCatalogue* recorded_subjects(const Recording& recording) {
  const ProtocolInfo* protocol = ObservedRun(recording).protocol();
  if (protocol == nullptr || protocol->subjects == nullptr) return nullptr;
  return recording.is_from_our_servers() && protocol->subjects->has_leader() ? protocol->subjects : nullptr;
}

}  // namespace

void SubjectWorkspace::open(std::optional<Subject> subject) {
  subject_ = has_subjects() ? subject : std::nullopt;
  sheet_ = PhoneSheet::none;
  followed_event_.reset();
  arrival_.reset();
  scene_.finish_motion();
  pace_.stop();
  if (!subject_) vote_.close();
  if (cursor_) cursor_->forget_moves();
  if (subject_ && !has(*subject_)) subject_ = catalogue_->subjects.front().subject;
}

void SubjectWorkspace::open_likeliest() {
  if (!has_subjects()) return;
  for (const JournalEntry& entry : run_->journal()) {
    const ActionKind kind = entry.action.kind;
    if (kind == ActionKind::add_spare || kind == ActionKind::reconfigure)
      return open(Subject::reconfiguration);
    if (kind == ActionKind::crash || kind == ActionKind::partition || kind == ActionKind::isolate)
      return open(Subject::leader_change);
  }
  open(demonstration_ != nullptr ? demonstration_->subject : Subject::logs);
}

void SubjectWorkspace::attach(const RunSource* source) {
  run_ = source != nullptr ? source->simulator() : nullptr;
  recording_ = source != nullptr ? source->recording() : nullptr;
  catalogue_ = recording_ != nullptr ? recorded_subjects(*recording_) : subjects_of(run_);
  demonstration_ = run_ != nullptr ? find_demonstration(run_->scenario()) : nullptr;
  // An old link may hold a demonstration with a protocol that it was not written for.
  if (demonstration_ != nullptr && demonstration_->storyline != demonstrations().front().storyline)
    demonstration_ = nullptr;
  cursor_.reset();
  described_.reset();
  comparison_.reset();
  vote_.close_all();
  if (run_ != nullptr && run_->beside() != nullptr && has_subjects())
    comparison_.emplace(*source->simulator(), choice().first_us);
  open(subject_);
  // A demonstration keeps to its own subject until the user takes part.
  follows_ = demonstration_ == nullptr || demonstration_ == &demonstrations().front() ||
             !run_->journal().empty() || comparison_;
}

StepChoice SubjectWorkspace::choice() const {
  StepChoice choice{.subject = only_subject(),
                    .is_brief = run_ != nullptr && follows_ && is_ready_made_comparison(*run_)};
  if (demonstration_ != nullptr)
    choice.first_us = demonstration_->story_begins_us;
  else if (run_ != nullptr && run_->scenario().topic == kDemonstrationTopic)
    choice.first_us = kDemonstrationStartUs;
  else if (run_ != nullptr && run_->scenario().topic == kComparisonTopic && !run_->scenario().steps.empty())
    choice.first_us = run_->scenario().steps.front().at_us;
  return choice;
}

StoryCursor& SubjectWorkspace::cursor() {
  return cursor_ ? *cursor_ : cursor_.emplace(observed(), *catalogue_, choice().first_us);
}

bool SubjectWorkspace::work(bool is_playing) {
  // The verdict on progress plays as many events in a frame.
  constexpr uint64_t kEventsWhilePaused = 1000, kEventsWhilePlaying = 400;
  const uint64_t events = is_playing ? kEventsWhilePlaying : kEventsWhilePaused;
  return subject_ && (comparison_ ? comparison_->work(events / 2) : !cursor().advance(events));
}

bool SubjectWorkspace::invites() const {
  const Demonstration& start = demonstrations().front();
  if (comparison_ || demonstration_ != &start || subject_ != start.subject || !run_->journal().empty())
    return false;
  const World& world = run_->world();
  if (world.futures().made() < run_->scenario().steps.size()) return false;
  return std::all_of(world.hosts().begin(), world.hosts().end(), [&](const World::Host& host) {
    return host.facts.waiting == 0 && host.facts.decided == host.facts.length;
  });
}

size_t SubjectWorkspace::due_demonstration(const Selection& selection) const {
  const std::span<const Demonstration> all = demonstrations();
  // Once the user has acted, or is about to, it is their own experiment.
  if (comparison_ || demonstration_ == nullptr || !run_->journal().empty() || selection.picker.waits() ||
      (demonstration_ == &all.front() ? !invites() : stage_ != Stage::rest))
    return 0;
  for (auto i = static_cast<size_t>(demonstration_ - all.data()) + 1; i < all.size(); ++i)
    if (has(all[i].subject)) return i;
  return 0;
}

void SubjectWorkspace::follow_to(uint64_t event) {
  followed_event_ = event;
  resting_pointer_ = ImGui::GetIO().MousePos;
  sheet_ = PhoneSheet::none;  // It covers the step's picture.
}

void SubjectWorkspace::go_forward(const StoryCursor::Place& place) {
  cursor().go_forward(place, *subject_);
  follow_to(place.moment.event);
  arrival_ = Arrival{observed().event(), place.moment.event, true};
  described_.reset();
}

bool SubjectWorkspace::finish_motion() {
  if (comparison_) return comparison_->finish_motion();
  const bool was_moving = scene_.is_moving() && arrival_ && arrival_->is_by_next;
  scene_.finish_motion();
  return was_moving;
}

bool SubjectWorkspace::start_telling() {
  if (!subject_ || is_at_rest()) return false;
  const std::optional<StoryCursor::Place> place = comparison_ ? std::nullopt : next_place();
  if (place && place->moment.event == observed().event() && !invites() && strip_.steps_ahead == 0)
    return false;
  pace_.start();
  return true;
}

bool SubjectWorkspace::wants_next(double now_s, float speed) {
  if (is_at_rest()) pace_.stop();
  return pace_.is_on() && pace_.advance(now_s, speed) && !is_moving();
}

ClassVote::Place SubjectWorkspace::vote_place() const {
  return {observed().event(), comparison_ ? run_->beside()->event() : 0, is_at_rest()};
}

void SubjectWorkspace::toggle_vote() {
  const std::optional<Prediction>& offered = prediction();
  if (!offers_vote() || !offered) return vote_.close();
  pace_.stop();
  vote_.begin(*offered, vote_place());
  vote_revision_ = observed().revision();
  vote_actions_ = run_ != nullptr ? run_->journal().size() : 0;
}

uint64_t SubjectWorkspace::go_back() {
  arrival_.reset();
  resting_pointer_ = ImGui::GetIO().MousePos;
  const StoryCursor::Place place = cursor().go_back(only_subject());
  followed_event_.reset();
  if (!place.has_view)
    follow_to(place.moment.event);
  else if (follows_)
    subject_ = place.view;
  return place.moment.event;
}

void SubjectWorkspace::refresh(RunPlayer& player, const ProgressReport* progress, const Repair* repair,
                               BesideLab& beside, const Layout& layout, const Shell& shell) {
  if (!subject_) return;
  if (!comparison_) {
    refresh_run(player, progress, repair, layout, shell);
  } else if (comparison_->refresh({choice(),
                                   beside.names(),
                                   {progress, beside.analysis().report()},
                                   !shell.reduced_motion,
                                   shell.now_s})) {
    const ToldStep& told = comparison_->told();
    if (follows_ && told.subject && has(*told.subject)) subject_ = told.subject;
    pace_.begin_reading(told.headline.size() + told.reason.size() + told.remark.size());
    is_at_opening_ = false;
  }
  // An action changes the future that the class has voted on.
  if (vote_revision_ != observed().revision() || (run_ != nullptr && vote_actions_ != run_->journal().size()))
    vote_.close_all();
  layout.is_lecture ? vote_.follow(vote_place()) : vote_.close();
}

void SubjectWorkspace::refresh_run(RunPlayer& player, const ProgressReport* progress, const Repair* repair,
                                   const Layout& layout, const Shell& shell) {
  const ObservedRun run = observed();
  cursor().advance(0);
  const StoryStep* step = invites() ? nullptr : cursor().current();
  if (followed_event_ != run.event()) followed_event_.reset();
  if (followed_event_ && step != nullptr) {
    followed_event_.reset();
    const std::optional<Subject> shown = tell_step(cursor().story(), *step, {player.observation()}).subject;
    // The user's own action leaves them in a view that has something to say about it.
    const Milestone& leading = leading_milestone(*catalogue_, *step, subject_);
    const bool stays = kind_of(*step) == StepKind::action && belongs_to(*catalogue_, leading, *subject_);
    if (follows_ && shown && !stays) subject_ = shown;
  }
  if (arrival_ && (arrival_->to != run.event() || player.playback().playing())) arrival_.reset();
  const size_t max_rows = layout.run.step.width() > 0
                              ? rows_that_fit(layout.stage.height() / scale() / layout.zoom, *subject_)
                              : SIZE_MAX;
  const Moment moment{run.revision(),
                      cursor().story().revision(),
                      run.event(),
                      step,
                      *subject_,
                      follows_,
                      player.window().first,
                      player.window().count,
                      player.playback().playing(),
                      max_rows};
  if (std::exchange(described_, moment) != moment || (told_.wants_progress && progress != nullptr) ||
      (told_.wants_repair && repair != nullptr)) {
    is_at_opening_ = demonstration_ != nullptr && run_->journal().empty() &&
                     run_->now_us() <= demonstration_->opens_us &&
                     run_->simulation().situation().world.next_event_us() > demonstration_->opens_us;
    const std::string headline = told_.headline;
    tell(player, step, progress, repair);
    describe_scene(player, step, max_rows);
    list_steps();
    prediction_ = is_at_rest() || player.playback().playing()
                      ? std::nullopt
                      : predict(cursor().story(), player.observation(), *subject_);
    if (headline != told_.headline || (arrival_ && !arrival_->has_begun))
      pace_.begin_reading(told_.headline.size() + told_.reason.size() + told_.remark.size());
  }
  if (!arrival_ || shell.reduced_motion) scene_.finish_motion();
  if (arrival_ && !std::exchange(arrival_->has_begun, true) && !shell.reduced_motion) scene_.start_motion();
  scene_.advance(shell.now_s, player.observation());
  strip_.read_share = pace_.is_on() && !shell.reduced_motion ? pace_.share() : 1;
}

void SubjectWorkspace::tell(RunPlayer& player, const StoryStep* step, const ProgressReport* progress,
                            const Repair* repair) {
  const ObservedRun run = observed();
  const Observation& seen = player.observation();
  const Milestone* leading = step != nullptr ? &leading_milestone(*catalogue_, *step, subject_) : nullptr;
  stage_ = leading != nullptr ? std::optional(leading->stage) : std::nullopt;
  // A heartbeat's sentence is not worth reading while the run plays, or where the user has only stopped to
  // act.
  const std::vector<OriginRecord>& origins = run.timeline().origins;
  const bool is_idle =
      seen.event.title.empty() || (!catalogue_->has_leader() && invites()) ||
      (seen.event.heartbeat &&
       (player.playback().playing() || is_at_opening_ ||
        (run.event() + 1 < origins.size() && origins[run.event() + 1].kind == EventKind::action)));
  tells_heartbeat_ = step == nullptr && seen.event.heartbeat && !is_idle;
  if (step != nullptr)
    told_ = tell_step(cursor().story(), *step, {seen, player.narration(), subject_, progress, repair});
  else if (is_idle)
    told_ = {state_headline(seen)};
  else
    told_ = {seen.event.title, seen.event.reasons.empty() ? seen.event.subtitle : seen.event.reasons};
  if (demonstration_ == &demonstrations().front() ? invites() && is_idle
                                                  : is_at_opening_ && has(demonstration_->subject))
    if (std::string introduction =
            demonstration_->script(static_cast<uint32_t>(run_->scenario().world.servers.size())).introduction;
        !introduction.empty())
      told_.reason = std::move(introduction);
}

std::optional<uint64_t> SubjectWorkspace::previous_event(const StoryStep* step) {
  if (arrival_) return arrival_->from;
  if (step == nullptr || step->event == 0) return std::nullopt;
  const std::vector<const StoryStep*> passed = cursor().passed(only_subject());
  const auto earlier =
      std::find_if(passed.rbegin(), passed.rend(), [&](const StoryStep* other) { return other != step; });
  return earlier != passed.rend() && kind_of(*step) != StepKind::action ? (*earlier)->event : step->event - 1;
}

void SubjectWorkspace::describe_scene(const RunPlayer& player, const StoryStep* step, size_t max_rows) {
  const ObservedRun run = observed();
  const Observation& seen = player.observation();
  const bool is_rest = stage_ == Stage::rest;
  std::vector<ServerSet> mergeable;
  if (invites())
    mergeable = {~ServerSet{0}};
  else if (seen.servers.size() > max_rows)
    mergeable = cursor().alike_servers();
  const bool is_told = step != nullptr && !is_rest && !player.playback().playing();
  scene_.describe({run, *catalogue_, seen, *subject_,
                   is_told ? &leading_milestone(*catalogue_, *step, subject_) : nullptr, mergeable},
                  player.window(), player.playback().playing() ? std::nullopt : previous_event(step));
  suggestions_.clear();
  if (!is_rest || run_ == nullptr) return;
  const std::unique_ptr<ClusterFacts> facts = run.facts_at(run.event());
  const ClusterStanding standing(*facts);
  add_standing_notes(phrases_of(run), standing, scene_.picture().servers);
  suggestions_ = suggest_actions(phrases_of(run), *facts, standing, next_write(seen));
}

void SubjectWorkspace::list_steps() {
  strip_ = {};
  if (invites()) return;
  const Story& story = cursor().story();
  strip_.steps_ahead = story.is_complete() ? cursor().count_ahead(only_subject()) : 0;
  const std::vector<const StoryStep*> passed = cursor().passed(only_subject());
  const size_t count = std::min(passed.size(), StoryStrip::kMaxItems - (stage_ == Stage::rest ? 0 : 1));
  for (const StoryStep* step : std::span(passed).last(count)) {
    const Milestone& first = step->milestones.front();
    const bool is_action = kind_of(*step) == StepKind::action;
    const std::optional<Subject> subject =
        subject_of(*catalogue_, leading_milestone(*catalogue_, *step, only_subject()));
    const char* caption = is_action  ? (!first.is_scripted() ? "You"
                                        : run_ != nullptr    ? "Script"
                                                             : "")
                          : !subject ? ""
                                     : find_subject(*catalogue_, follows_ ? *subject : *subject_)->name;
    strip_.passed.push_back({caption, step_label(story, *step, only_subject()),
                             first.stage == Stage::rest ? observed().event() : step->event, is_action});
  }
}

Layout SubjectWorkspace::layout(const Rect& view, bool is_lecture) const {
  const float decisions = view.width() < px(600) ? 62 : 80;
  return lay_out_subject(view.width(), view.height(),
                         {sheet_ == PhoneSheet::actions, is_lecture, comparison_.has_value(),
                          vote_.is_shown() ? kClassVoteHeight
                          : comparison_    ? decisions
                                           : 0});
}

void SubjectWorkspace::draw_tabs(Context& context, const Rect& row, bool offers_lesson) const {
  canvas().AddRectFilled(row.min, row.max, ink.bg0);
  hairline(canvas(), {row.min.x, row.max.y - px(1)}, {row.max.x, row.max.y - px(1)}, ink.line);
  const float half = px(phone() ? 22 : 14);
  const Rect buttons{{row.min.x, row.middle().y - half},
                     {row.max.x - px(phone() ? 4 : 16), row.middle().y + half}};
  // The verdicts are those of the left side alone.
  float right = subject_ && !comparison_ ? draw_verdict_buttons(context, buttons) : buttons.max.x;
  const BarButton lesson{
      .word = "Make a lesson", .icon = icon::pencil, .label = "Make a lesson of this story"};
  if (subject_ && run_ != nullptr && offers_lesson && !invites() && row.width() >= px(1200)) {
    const Rect rect{{right - bar_button_width(lesson) - px(8), buttons.min.y},
                    {right - px(8), buttons.max.y}};
    if (bar_button(context, "story lesson", rect, lesson)) ask(context, cmd::MakeLesson{});
    right = rect.min.x;
  }
  draw_subject_tabs(context, {row.min, {right, row.max.y}}, {*catalogue_, subject_, follows_});
}

void SubjectWorkspace::draw_tab_menu(Context& context, const Rect& view) const {
  draw_subject_menu(context, view, {*catalogue_, subject_, follows_});
}

std::vector<Invitation> SubjectWorkspace::invitations(bool of_comparisons) const {
  std::vector<Invitation> offered;
  if (!invites()) return offered;
  if (of_comparisons) {
    for (const ReadyMadeComparison& one : ready_made_comparisons())
      offered.push_back({{one.title, one.invitation}, cmd::LoadScenario{one.id}});
    return offered;
  }
  for (size_t i = 1; i < demonstrations().size(); ++i)
    if (const Demonstration& one = demonstrations()[i]; has(one.subject))
      offered.push_back({{one.title, one.invitation}, cmd::Demonstrate{i}});
  return offered;
}

void SubjectWorkspace::draw(Context& context, const Layout& layout, const Observation& cluster,
                            BesideLab& beside, RunMenu& menu) {
  if (!layout.phone) sheet_ = PhoneSheet::none;
  if (resting_pointer_ &&
      (distance(*resting_pointer_, ImGui::GetIO().MousePos) > 0 || ImGui::IsAnyMouseDown()))
    resting_pointer_.reset();
  if (comparison_) {
    const Magnified magnified(layout.zoom);
    comparison_->draw(context, layout.stage, beside, resting_pointer_.has_value());
  } else {
    draw_run(context, layout, cluster);
  }
  if (sheet_ == PhoneSheet::actions)
    draw_subject_act_sheet(context, layout.actions);
  else if (layout.scrubber.width() > 0)
    draw_strip(context, layout);
  NextButton next{.is_at_rest = is_at_rest()};
  if (const size_t due = due_demonstration(context.selection); due != 0)
    next = invites() ? NextButton{"First demonstration", "First demo", demonstrations()[due].title}
                     : NextButton{"Next demonstration", "Next demo", demonstrations()[due].title};
  next.is_automatic = pace_.is_on();
  const bool toggles_sheet =
      draw_subject_controls(context, layout.controls, menu, sheet_ == PhoneSheet::actions, next);
  if (toggles_sheet) sheet_ = sheet_ == PhoneSheet::none ? PhoneSheet::actions : PhoneSheet::none;
  if (comparison_) beside.draw_right_menus(context);
  context.animating |= toggles_sheet || is_moving() || pace_.is_on();
}

void SubjectWorkspace::draw_run(Context& context, const Layout& layout, const Observation& cluster) {
  const Magnified magnified(layout.zoom);
  const Rect& head = layout.run.step;
  const float margin = px(phone() ? 12 : 22);
  if (head.width() > 0)
    draw_step_headline(
        context,
        {{head.min.x + margin, head.min.y + px(phone() ? 4 : 10)}, {head.max.x - margin, head.max.y}}, told_,
        layout.is_lecture);
  const Frame frame = context.frame.with(cluster, context.frame.timeline);
  Context lagging = context.with(frame);
  scene_.draw_cluster(lagging, layout.run.cluster,
                      {.shows_election = subject_ == Subject::election, .tells_heartbeat = tells_heartbeat_},
                      resting_pointer_.has_value());
  std::vector<Invitation> offered = invitations(false);
  if (!has_room_for_comparisons(layout))
    for (Invitation& one : invitations(true)) offered.push_back(std::move(one));
  if (sheet_ == PhoneSheet::none)
    draw_story_column(context, layout.stage,
                      {told_, scene_.picture(), scene_.change(), suggestions_, offered,
                       head.width() > 0 ? nullptr : &strip_});
}

void SubjectWorkspace::draw_strip(Context& context, const Layout& layout) {
  const Rect& row = layout.scrubber;
  if (invites() && has_room_for_comparisons(layout))
    return draw_comparison_offers(context, row, invitations(true));
  if (!vote_.is_shown() && !comparison_) return draw_story_strip(context, row, strip_);
  const Magnified magnified(layout.zoom);
  if (vote_.is_shown()) return vote_.draw(context, row);
  hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
  const float margin = px(phone() ? 10 : 20);
  if (comparison_)
    comparison_->draw_strip(
        context, {{row.min.x + margin, row.min.y + px(4)}, {row.max.x - margin, row.max.y - px(2)}});
}

}  // namespace paxoscope::ui
