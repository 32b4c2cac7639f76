#include "ui/screens/lab/subject_workspace.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "engine/file/lesson_text.h"
#include "engine/run/experiment_file.h"
#include "ui/chrome/control_bar.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/magnified.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lab/experiment/experiment_panel.h"
#include "ui/screens/lab/step_bar.h"
#include "ui/screens/player/scene_painter.h"

namespace paxoscope::ui {
namespace {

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
  pace_.stop();
  if (!subject_) vote_.close();
  if (!subject_ || run_ == nullptr) experiment_.close();
  if (subject_ && !has(*subject_)) subject_ = catalogue_->subjects.front().subject;
  if (!view_) return;
  view_->stand_still();
  view_->player().forget_moves();
  view_->player().choose(choice());
}

void SubjectWorkspace::show_experiment(const cmd::ShowExperiment& command) {
  sheet_ = PhoneSheet::none;
  command.is_shown&& subject_&& run_ != nullptr ? experiment_.open(command.event) : experiment_.close();
}

void SubjectWorkspace::set_follows(bool follows) {
  follows_ = follows;
  if (view_) view_->player().choose(choice());
}

void SubjectWorkspace::open_likeliest() {
  if (!has_subjects()) return;
  for (const Action& action : user_actions(*run_)) {
    const ActionKind kind = action.kind;
    if (kind == ActionKind::add_spare || kind == ActionKind::reconfigure)
      return open(Subject::reconfiguration);
    if (kind == ActionKind::crash || kind == ActionKind::partition || kind == ActionKind::isolate)
      return open(Subject::leader_change);
  }
  open(demonstration_ != nullptr ? demonstration_->subject : Subject::logs);
}

void SubjectWorkspace::attach(const RunSource* source) {
  Run* run = source != nullptr ? source->simulator() : nullptr;
  const Recording* recording = source != nullptr ? source->recording() : nullptr;
  run_ = run;
  catalogue_ = recording != nullptr ? recorded_subjects(*recording) : subjects_of(run_);
  demonstration_ = run_ != nullptr ? find_demonstration(run_->scenario()) : nullptr;
  // An old link may hold a demonstration with a protocol that it was not written for.
  if (demonstration_ != nullptr && demonstration_->storyline != demonstrations().front().storyline)
    demonstration_ = nullptr;
  view_ = !has_subjects()  ? nullptr
          : run != nullptr ? std::make_unique<StoryView>(*run, StepChoice())
                           : std::make_unique<StoryView>(*recording, *catalogue_);
  decisions_ = {};
  vote_.close_all();
  experiment_.detach();
  follows_ = follows_by_default();
  open(subject_);
}

bool SubjectWorkspace::follows_by_default() const {
  // A demonstration keeps to its own subject until the user takes part.
  return demonstration_ == nullptr || demonstration_ == &demonstrations().front() ||
         !run_->journal().empty() || run_->beside() != nullptr;
}

std::optional<bool> SubjectWorkspace::chosen_following() const {
  return follows_ == follows_by_default() ? std::nullopt : std::optional(follows_);
}

StepChoice SubjectWorkspace::choice() const {
  return {.first_us = run_ != nullptr ? story_start_us(run_->scenario(), demonstration_) : 0,
          .subject = only_subject(),
          .is_brief = run_ != nullptr && follows_ && is_ready_made_comparison(*run_)};
}

bool SubjectWorkspace::work(bool is_playing) {
  // The verdict on progress plays as many events in a frame.
  constexpr uint64_t kEventsWhilePaused = 1000, kEventsWhilePlaying = 400;
  return subject_ && view_->work(is_playing ? kEventsWhilePlaying : kEventsWhilePaused);
}

bool SubjectWorkspace::invites() const {
  const Demonstration& start = demonstrations().front();
  if (demonstration_ != &start || subject_ != start.subject || compares() || !run_->journal().empty())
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
  if (compares() || demonstration_ == nullptr || !run_->journal().empty() || selection.picker.waits() ||
      (demonstration_ == &all.front() ? !invites() : !view_->is_at_rest()))
    return 0;
  for (auto i = static_cast<size_t>(demonstration_ - all.data()) + 1; i < all.size(); ++i)
    if (has(all[i].subject)) return i;
  return 0;
}

void SubjectWorkspace::follow_step() {
  if (!subject_) return;
  view_->follow_step();
  resting_pointer_ = ImGui::GetIO().MousePos;
  sheet_ = PhoneSheet::none;  // It covers the step's picture.
}

void SubjectWorkspace::show_action() {
  set_follows(true);
  follow_step();
  if (subject_) view_->arrive_at_action();
}

void SubjectWorkspace::go_forward(const StoryPlayer::Stop& stop, const StoryPlayer::Seek& seek) {
  const StoryPlayer::Events from = view_->player().events();
  view_->player().go_forward(stop, *subject_, seek);
  view_->arrive(from);
  follow_step();
  read_headline_.clear();
}

void SubjectWorkspace::go_back(const StoryPlayer::Seek& seek) {
  view_->player().advance(0);
  const std::optional<Subject> left = view_->player().go_back(seek);
  follow_step();
  if (!left) return;
  view_->stand_still();
  if (follows_) subject_ = left;
}

bool SubjectWorkspace::start_telling() {
  if (!subject_ || view_->is_at_rest()) return false;
  const std::optional<StoryPlayer::Stop> next = view_->player().next_stop();
  if (next && next->is_rest && next->moment.events[0] == view_->player().events()[0] && !invites() &&
      next->steps[0]->event < view_->player().events()[0])
    return false;
  pace_.start();
  return true;
}

bool SubjectWorkspace::wants_next(double now_s, float speed) {
  // The view describes a move only in the next frame.
  if (!subject_ || (view_->is_at_rest() && view_->player().is_at_rest())) pace_.stop();
  return pace_.is_on() && !view_->is_at_rest() && pace_.advance(now_s, speed) && !view_->is_moving();
}

ClassVote::Place SubjectWorkspace::vote_place() const {
  const StoryPlayer::Events events = view_->player().events();
  return {events[0], events[1], view_->is_at_rest()};
}

void SubjectWorkspace::toggle_vote() {
  if (!offers_vote() || !prediction_) return vote_.close();
  pace_.stop();
  vote_.begin(*prediction_, vote_place());
  vote_revision_ = view_->player().story().run().revision();
  vote_actions_ = run_ != nullptr ? run_->journal().size() : 0;
}

void SubjectWorkspace::refresh(RunPlayer& player, const ProgressReport* progress, const Repair* repair,
                               BesideLab& beside, const Layout& layout, const Shell& shell) {
  if (!subject_) return;
  view_->player().choose(choice());
  const bool is_playing = player.playback().playing();
  is_at_opening_ = demonstration_ != nullptr && !compares() && run_->journal().empty() &&
                   run_->now_us() <= demonstration_->opens_us &&
                   run_->simulation().situation().world.next_event_us() > demonstration_->opens_us;
  const bool is_new = view_->refresh(
      {.subject = *subject_,
       .names = compares() ? beside.names() : SideNames(),
       .reports = {progress, beside.analysis().report()},
       .repair = repair,
       .narration = player.narration(),
       .table_height = layout.run.step.width() > 0 ? layout.stage.height() / scale() / layout.zoom : 0,
       .is_playing = is_playing,
       .is_start = invites(),
       .is_opening = is_at_opening_,
       .has_motion = !shell.reduced_motion,
       .now_s = shell.now_s});
  subject_ = view_->subject();
  if (is_new) describe(beside.names(), is_playing);
  experiment_.refresh(view_->player(), beside.names());
  strip_.read_share = pace_.is_on() && !shell.reduced_motion ? pace_.share() : 1;
  // An action changes the future that the class has voted on.
  if (vote_revision_ != view_->player().story().run().revision() ||
      (run_ != nullptr && vote_actions_ != run_->journal().size()))
    vote_.close_all();
  layout.is_lecture ? vote_.follow(vote_place()) : vote_.close();
}

void SubjectWorkspace::describe(const SideNames& names, bool is_playing) {
  const StoryPlayer& player = view_->player();
  const Observation& seen = view_->sides()[0].seen;
  ToldStep& told = view_->told();
  suggestions_.clear();
  if (compares()) {
    if (player.passed().size() <= 1 && is_ready_made_comparison(*run_))
      told.remark = without_marks(run_->named_scenario().summary);
    decisions_ = describe_decisions(player, names, decisions_);
  } else {
    // The start is introduced while only heartbeats are exchanged, which have no reason of their own.
    if (demonstration_ == &demonstrations().front() ? invites() && told.reason.empty()
                                                    : is_at_opening_ && has(demonstration_->subject))
      if (std::string introduction =
              demonstration_->script(static_cast<uint32_t>(run_->scenario().world.servers.size()))
                  .introduction;
          !introduction.empty())
        told.reason = std::move(introduction);
    list_steps();
    if (view_->is_at_rest() && run_ != nullptr) {
      const ObservedRun& run = player.story().run();
      const std::unique_ptr<ClusterFacts> facts = run.facts_at(run.event());
      suggestions_ = suggest_actions(phrases_of(run), *facts, ClusterStanding(*facts), next_write(seen));
    }
  }
  prediction_ = is_playing ? std::nullopt : view_->prediction();
  if (std::exchange(read_headline_, told.headline) != told.headline)
    pace_.begin_reading(told.headline.size() + told.reason.size() + told.remark.size());
}

void SubjectWorkspace::list_steps() {
  strip_ = {};
  if (invites()) return;
  const StoryPlayer& player = view_->player();
  const std::span<const StoryPlayer::Stop> passed = player.passed();
  strip_.steps_ahead = player.is_complete() ? player.stops().size() - passed.size() : 0;
  const size_t count = std::min(passed.size(), StoryStrip::kMaxItems - (player.is_at_rest() ? 0 : 1));
  for (const StoryPlayer::Stop& stop : passed.last(count)) {
    const StoryStep& step = *stop.steps[0];
    const bool is_action = kind_of(step) == StepKind::action;
    const std::optional<Subject> subject =
        subject_of(*catalogue_, leading_milestone(*catalogue_, step, only_subject()));
    const char* caption = is_action  ? (!step.milestones.front().is_scripted() ? "You"
                                        : run_ != nullptr                      ? "Script"
                                                                               : "")
                          : !subject ? ""
                                     : find_subject(*catalogue_, follows_ ? *subject : *subject_)->name;
    strip_.passed.push_back({caption, step_label(player.story(), step, only_subject()),
                             stop.is_rest ? player.events()[0] : step.event, is_action,
                             run_ != nullptr && is_action && !step.milestones.front().is_scripted()});
  }
}

Layout SubjectWorkspace::layout(const Rect& view, bool is_lecture) const {
  const float decisions = view.width() < px(600) ? 62 : 80;
  return lay_out_subject(view.width(), view.height(),
                         {sheet_ == PhoneSheet::actions, is_lecture, compares(),
                          vote_.is_shown() ? kClassVoteHeight
                          : compares()     ? decisions
                                           : 0});
}

void SubjectWorkspace::draw_tabs(Context& context, const Rect& row, bool offers_lesson) const {
  canvas().AddRectFilled(row.min, row.max, ink.bg0);
  if (is_calm()) return;
  hairline(canvas(), {row.min.x, row.max.y - px(1)}, {row.max.x, row.max.y - px(1)}, ink.line);
  const float half = px(phone() ? 22 : 14);
  const Rect buttons{{row.min.x, row.middle().y - half},
                     {row.max.x - px(phone() ? 4 : 16), row.middle().y + half}};
  // The verdicts are those of the left side alone.
  float right = subject_ && !compares() ? draw_verdict_buttons(context, buttons) : buttons.max.x;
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
  constexpr size_t kFirstOffers = 3;
  std::vector<Invitation> offered;
  if (!invites() || (of_comparisons && is_calm())) return offered;
  if (of_comparisons) {
    for (const ReadyMadeComparison& one : ready_made_comparisons())
      offered.push_back({{one.title, one.invitation}, cmd::LoadScenario{one.id}});
    return offered;
  }
  for (size_t i = 1; i < demonstrations().size(); ++i)
    if (const Demonstration& one = demonstrations()[i];
        has(one.subject) && (!is_calm() || offered.size() < kFirstOffers))
      offered.push_back({{one.title, one.invitation}, cmd::Demonstrate{i}});
  if (is_calm())
    offered.push_back(
        {{"More to try", "Other faults, comparisons of protocols, and all controls."}, cmd::ShowMoreToTry{}});
  return offered;
}

void SubjectWorkspace::draw(Context& context, const Layout& layout, const Observation& cluster,
                            BesideLab& beside, RunMenu& menu) {
  if (!layout.phone) sheet_ = PhoneSheet::none;
  if (resting_pointer_ &&
      (distance(*resting_pointer_, ImGui::GetIO().MousePos) > 0 || ImGui::IsAnyMouseDown()))
    resting_pointer_.reset();
  const Rect list = experiment_area(context, layout);
  if (!compares()) {
    draw_run(context, layout, cluster);
  } else if (list.width() <= 0) {
    const Magnified magnified(layout.zoom);
    draw_scene(context, layout.stage, view_->sides(),
               {.on_side = std::bind_front(&BesideLab::on_side, &beside),
                .ignores_pointer = resting_pointer_.has_value(),
                .remark = view_->told().remark,
                .remark_label = view_->is_at_rest() ? "How the sides end" : "The script says"});
  }
  if (list.width() > 0) {
    const Magnified magnified(layout.zoom);
    Context own{context.frame,     context.selection, context.timeline_view, experiment_memory_,
                context.semantics, context.commands,  context.animating};
    draw_experiment_panel(own, list, experiment_);
  }
  if (sheet_ == PhoneSheet::actions)
    draw_subject_act_sheet(context, layout.actions, menu);
  else if (layout.scrubber.width() > 0)
    draw_strip(context, layout);
  NextButton next{.is_at_rest = view_->is_at_rest()};
  if (const size_t due = due_demonstration(context.selection); due != 0)
    next = invites() ? NextButton{"First experiment", "First run", demonstrations()[due].title}
                     : NextButton{"Next experiment", "Next run", demonstrations()[due].title};
  next.is_automatic = pace_.is_on();
  next.shows_experiment = experiment_.is_open();
  next.is_calm = is_calm();
  const bool toggles_sheet =
      draw_subject_controls(context, layout.controls, menu, sheet_ == PhoneSheet::actions, next);
  if (toggles_sheet) sheet_ = sheet_ == PhoneSheet::none ? PhoneSheet::actions : PhoneSheet::none;
  if (compares()) beside.draw_right_menus(context);
  context.animating |= toggles_sheet || view_->is_moving() || pace_.is_on();
}

Rect SubjectWorkspace::experiment_area(const Context& context, const Layout& layout) const {
  if (!experiment_.is_open()) return {};
  if (!layout.phone && !compares()) return layout.stage;
  // Here it hides the clusters, so it gives way while the user chooses an action.
  if (experiment_.is_replacing() || context.selection.picker.waits() || sheet_ != PhoneSheet::none) return {};
  return {compares() ? layout.stage.min : layout.run.cluster.min, layout.stage.max};
}

void SubjectWorkspace::draw_run(Context& context, const Layout& layout, const Observation& cluster) {
  const Magnified magnified(layout.zoom);
  const Rect& head = layout.run.step;
  const float margin = px(phone() ? 12 : 22);
  if (head.width() > 0)
    draw_step_headline(
        context,
        {{head.min.x + margin, head.min.y + px(phone() ? 4 : 10)}, {head.max.x - margin, head.max.y}}, told(),
        layout.is_lecture);
  const Rect list = experiment_area(context, layout);
  if (list.width() > 0 && layout.phone) return;
  std::vector<Invitation> offered = invitations(false);
  if (!has_room_for_comparisons(layout))
    for (Invitation& one : invitations(true)) offered.push_back(std::move(one));
  const StepScene& scene = view_->sides()[0].scene;
  const StoryColumn column{view_->told(), scene.picture(), scene.change(),
                           suggestions_,  offered,         head.width() > 0 ? nullptr : &strip_};
  const Frame frame = context.frame.with(cluster, context.frame.timeline);
  Context lagging = context.with(frame);
  draw_scene(lagging, {}, view_->sides(),
             {.on_side = [](Context& own, size_t /*side*/, const SceneStyle::DrawSide& draw) { draw(own); },
              .ignores_pointer = resting_pointer_.has_value(),
              .places = SceneLayout{layout.run.cluster,
                                    sheet_ == PhoneSheet::none && list.width() <= 0 ? layout.stage : Rect()},
              .column = &column});
}

void SubjectWorkspace::draw_strip(Context& context, const Layout& layout) {
  const Rect& row = layout.scrubber;
  if (is_calm()) return;
  if (invites() && has_room_for_comparisons(layout))
    return draw_comparison_offers(context, row, invitations(true));
  if (!vote_.is_shown() && !compares()) return draw_story_strip(context, row, strip_);
  const Magnified magnified(layout.zoom);
  if (vote_.is_shown()) return vote_.draw(context, row);
  hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
  const float margin = px(phone() ? 10 : 20);
  draw_decision_strip(context,
                      {{row.min.x + margin, row.min.y + px(4)}, {row.max.x - margin, row.max.y - px(2)}},
                      decisions_);
}

}  // namespace paxoscope::ui
