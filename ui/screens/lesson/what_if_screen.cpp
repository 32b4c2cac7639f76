#include "ui/screens/lesson/what_if_screen.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

#include "base/text.h"
#include "ui/chrome/action_keys.h"
#include "ui/chrome/layout.h"
#include "ui/chrome/lms_package.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/run_picture.h"
#include "ui/views/cluster/shop_view.h"
#include "ui/views/common/verdict_chip.h"
#include "view/describe_text.h"
#include "view/spoken.h"

namespace paxoscope::ui {
namespace {

constexpr double kSecondsPerEvent = 2;
constexpr uint64_t kWhatIfLookahead = 20'000;  ///< How far a story looks ahead after each move.
constexpr char kNothingMore[] = "Nothing more happens until you change something.";

struct WhatIfButton {
  const char* word;
  const char* icon;
  PickableAction action = PickableAction::none;
  const char* key_hint = nullptr;  ///< Null for an action, whose keys are those of the lab.
};
/// Indexed by WhatIfScreen::Control.
constexpr WhatIfButton kWhatIfButtons[] = {{"Propose", icon::plus, PickableAction::propose},
                                           {"Crash", icon::bolt, PickableAction::crash},
                                           {"Restart", icon::again, PickableAction::restart},
                                           {"Partition", icon::scissors, PickableAction::partition},
                                           {"Heal", icon::link},
                                           {"Time out", icon::clock, PickableAction::time_out},
                                           {"Step", icon::step_forward, {}, "Keys: Space, → or N"},
                                           {"Play", icon::play, {}, "Key: G"},
                                           {"Back to the lesson", icon::reply, {}, "Keys: Esc or W"}};

/// Converts pixels of a 1280×720 slide to device pixels.
float slide_px(float length) {
  return px(length * kLecture);
}

/// Returns "crash B", "heal" or "cut off A and B".
std::string change_text(const Action& action, const Observation& seen) {
  const std::string server = server_name(seen, action.a);
  if (action.kind == ActionKind::heal_all) return "heal";
  if (action.kind == ActionKind::propose) return concat("propose ", action.text, " at ", server);
  if (action.kind == ActionKind::fire) return concat("time out ", server);
  if (action.kind != ActionKind::partition)
    return concat(action.kind == ActionKind::crash ? "crash " : "restart ", server);
  const InstanceSet side{action.groups[0], action.twin_groups.empty() ? 0 : action.twin_groups[0]};
  std::vector<std::string> names;
  for (const ServerView& one : seen.servers)
    if (side.has(one.id)) names.push_back(server_name(seen, one.id));
  return concat("cut off ", list_in_words(names));
}

/// Returns what the script has left in force although no button here can end it, or "".
std::string lasting_faults(const Observation& seen) {
  std::vector<std::string> traitors;
  for (const ServerView& server : seen.servers) {
    const char* habit = nullptr;
    for (const StandingLie& standing : seen.byzantine.standing_lies)
      if (standing.from == server.id)
        habit = standing.lie.kind == LieKind::none ? "withholding messages" : "lying";
    if (habit != nullptr) traitors.push_back(concat("**", server_name(seen, server.id), "** keeps ", habit));
  }
  if (!traitors.empty()) return concat(" As in the script, ", list_in_words(traitors), ".");
  for (const LinkView& link : seen.links)
    if (link.slow) return " Links that the script has slowed down stay slow.";
  return {};
}

/// The two buttons balance the badge at the other end of the headline.
void draw_keep_buttons(Context& context, ImVec2 top_right) {
  for (const bool as_link : {false, true}) {
    const float right = top_right.x - slide_px(as_link ? 0 : 72);
    const Rect rect{{right - slide_px(66), top_right.y}, {right, top_right.y + slide_px(42)}};
    const char *word = as_link ? "Link" : "Keep", *label = as_link ? "Copy a link" : "Keep in My work";
    if (hovered(rect)) tooltip(concat(label, ". Key: ", as_link ? "Shift S" : "S"));
    if (big_button(context, rect, {.key = label, .word = word, .css_size = 16, .label = label}))
      ask(context, cmd::KeepWhatIf{as_link});
  }
}

}  // namespace

WhatIfScreen::WhatIfScreen(const Run& run, PausedLesson lesson)
    : what_if_(run), lesson_(std::move(lesson)), first_event_(run.event()) {
  for (size_t side = 0; side < what_if_.sides() && !lesson_.hides; ++side)
    progress_.emplace_back(what_if_.run(side).simulation());
  for (size_t side = 0; side < what_if_.sides() && lesson_.subject; ++side) {
    stories_.push_back(std::make_unique<StoryView>(what_if_.run(side), StepChoice()));
    subjects_[side] = *lesson_.subject;
  }
  refresh();
}

// --- Acting

void WhatIfScreen::refresh() {
  title_ = "The script is paused";
  reasons_ = "Choose an action below, and click a server. Then press **Step** to see what happens next.";
  has_down_server_ = has_cut_link_ = false;
  for (size_t side = 0; side < what_if_.sides(); ++side) {
    Observation& seen = seen_[side] = observe_log_end(what_if_.run(side));
    for (const LinkView& link : seen.links) has_cut_link_ |= !link.up;
    for (ServerView& server : seen.servers) {
      has_down_server_ |= server.status == ServerStatus::down;
      // No step's text names the terms here, so the servers' labels do.
      if (server.support.empty() && server.epoch && server.status != ServerStatus::down && !one_value(seen))
        server.support = concat(seen.words.epoch, " ", epoch_name(seen, server.epoch));
    }
    if (side == 0) {
      picker_.set_write(next_write(seen));  // Before the older requests are erased.
      reasons_ += lasting_faults(seen);
    }
    // Requests that ended during the script would crowd the picture. A comparison shows only the latest
    // anyway, and a history and the shop need them all.
    if (what_if_.sides() == 1 && !seen.byzantine.is_signed && !shows_history(lesson_.focus.view) &&
        !uses_shop_view(*lesson_.scenario, seen))
      std::erase_if(seen.operations, [&](const OperationView& operation) {
        return operation.end != OperationEnd::open && operation.returned_event <= first_event_;
      });
    if (!stories_.empty()) {
      StoryView& story = *stories_[side];
      story.player().advance(kWhatIfLookahead);
      if (what_if_.has_news(side)) story.follow_step();
      describe_scene(side);
      seen.event.title = story.told().headline;
      seen.event.reasons = story.told().reason;
    }
    if (!what_if_.has_news(side)) continue;
    const EventView& event = seen.event;
    if (side == 0 || !what_if_.has_news(0)) {
      title_ = concat(what_if_.sides() == 1 ? "" : side == 0 ? "Left: " : "Right: ", event.title);
      reasons_ = event.reasons;
    } else if (event.title == seen_[0].event.title) {
      title_ = event.title;
    } else {
      reasons_ = concat("**Right: ", event.title, "** ", event.reasons);
    }
  }
  changes_.clear();
  for (const Action& action : what_if_.changes()) changes_.push_back(change_text(action, seen_[0]));
  status_.clear();
  if (title_.ends_with('.')) title_.pop_back();
  announcement_ = spoken(concat(title_, ". ", reasons_));
}

void WhatIfScreen::describe_scene(size_t side) {
  StoryView& story = *stories_[side];
  // The lesson's view is one of the left side's.
  if (find_subject(story.player().story().catalogue(), subjects_[side]) == nullptr)
    subjects_[side] = Subject::logs;
  story.refresh({.subject = subjects_[side],
                 .names = {lesson_.side_names[side]},
                 .table_height = table_height_,
                 .has_motion = false});
  subjects_[side] = story.subject();
}

void WhatIfScreen::set_status(std::string status, bool is_refusal) {
  announcement_ = status_ = std::move(status);
  is_refusal_ = is_refusal;
}

void WhatIfScreen::act(Action action) {
  if (action.kind == ActionKind::fire) action.text.clear();  // Each side of a comparison has its own timers.
  const Result<void> done = what_if_.act(action);
  refresh();
  if (!done) set_status(concat("That is not possible: ", done.error().text, "."), true);
}

bool WhatIfScreen::disarm() {
  status_.clear();
  return picker_.cancel();
}

void WhatIfScreen::press(Control control) {
  if (control == kPartition && picker_.can_apply(seen_[0])) return act(picker_.apply(seen_[0]));
  picker_.toggle(kWhatIfButtons[control].action);
  status_.clear();
  playing_ = control == kPlay && !playing_;
  next_step_s_ = 0;
  if (control == kStep) {
    if (step()) return refresh();
    set_status(kNothingMore, false);
  } else if (control == kHeal) {
    if (has_cut_link_) return act({.kind = ActionKind::heal_all});
    set_status("There is nothing to heal: no link is cut.", true);
  } else if (picker_.waits()) {
    set_status(picker_.prompt(seen_[0]), false);
  }
}

void WhatIfScreen::pick(ServerId id) {
  const auto picked = picker_.pick({Item::Kind::server, id}, seen_[0]);
  if (!picked) return set_status(concat("That is not possible: ", picked.error().text, "."), true);
  if (const std::optional<Action>& action = *picked) return act(*action);
  set_status(picker_.prompt(seen_[0]), false);
}

bool WhatIfScreen::step() {
  if (stories_.empty()) return what_if_.step();
  return what_if_.step([&](size_t side) {
    StoryPlayer& player = stories_[side]->player();
    player.advance(kWhatIfLookahead);
    const std::optional<StoryPlayer::Stop> stop = player.next_stop();
    if (!stop || player.is_at_rest()) return false;
    player.go_forward(*stop, subjects_[side], std::bind_front(seek_moment, std::ref(what_if_.run(side))));
    return true;
  });
}

void WhatIfScreen::step_back() {
  disarm();
  playing_ = false;
  if (what_if_.back()) refresh();
}

void WhatIfScreen::take_keys() {
  if (is_apply_key_pressed(picker_, seen_[0])) press(kPartition);
  if (key_pressed(ImGuiKey_PageDown) || key_pressed(ImGuiKey_RightArrow) || key_pressed(ImGuiKey_DownArrow))
    press(kStep);
  if (key_pressed(ImGuiKey_PageUp) || key_pressed(ImGuiKey_LeftArrow) || key_pressed(ImGuiKey_UpArrow) ||
      (shortcut_held() && key_pressed(ImGuiKey_Z)))
    step_back();
}

bool WhatIfScreen::take_character(unsigned character, bool letters) {
  if (character == ' ') return press(kStep), true;
  if (!letters) return false;
  if (const std::optional<ServerId> server = typed_server(picker_, seen_[0], character))
    return pick(*server), true;
  if (const ActionKey* typed = typed_action(character))
    for (uint8_t control = 0; control < kStep; ++control)
      if (kWhatIfButtons[control].action == typed->action) return press(static_cast<Control>(control)), true;
  const unsigned key = key_cap(character);
  if (key == 'N') return press(kStep), true;
  if (key == 'P') return step_back(), true;
  if (key == 'G') return press(kPlay), true;
  if (key == 'S' && !in_lms_package()) return typed_request_ = cmd::KeepWhatIf{ImGui::GetIO().KeyShift}, true;
  return false;
}

// --- Drawing

LessonLook WhatIfScreen::look_of(size_t side) const {
  const Observation& seen = seen_[side];
  const bool alone = what_if_.sides() == 1;
  // The look is still, which puts each message in the middle of its link, where it can be read.
  LessonLook look{seen,
                  what_if_.run(side).timeline(),
                  what_if_.now_us(),
                  true,
                  LessonForm::lecture,
                  sizes_of(LessonForm::lecture, seen.servers.size()),
                  alone ? EntryInQuestion() : entry_in_question(seen)};
  look.heartbeats = look.waits = look.news = true;
  look.timers = !picker_.waits();  // Their rings would hide those of the servers that can be clicked.
  // Clients would crowd the narrow cluster beside a view, so they stay only where that does not show a
  // write's result.
  look.clients = !has_focus_view(seen, lesson_.focus) || lesson_.focus.view == StepView::election ||
                 lesson_.focus.view == StepView::suspicions;
  look.ballots = !alone && lesson_.shows_ballots;  // The labels of a single cluster have them.
  look.hides = lesson_.hides;
  look.aim = picker_.aim();
  look.side = picker_.side();
  return look;
}

void WhatIfScreen::draw_head(Context& context, const Rect& area) const {
  const LessonSizes& sizes = sizes_of(LessonForm::lecture);
  const Rect badge{{area.min.x, area.min.y + slide_px(8)},
                   {area.min.x + slide_px(136), area.min.y + slide_px(50)}};
  rounded_rect(canvas(), badge, badge.height() / 2, mix(ink.bg0, ink.accent, 0.12f), 0, 0);
  text(canvas(), badge.middle(), Align::centre, Font::semibold, 20, ink.accent, "What if…");

  const float left = badge.max.x + slide_px(12), width = area.width() - 2 * (left - area.min.x);
  const SentenceStyle title =
      fitted({sizes.title, sizes.title_line, ink.text, true}, width, px(sizes.title_line) + 1, title_);
  const float spare = px(sizes.title_line) - sentence(nullptr, {}, width, title, title_);
  float top = area.min.y + std::max(spare / 2, -slide_px(8));
  top += sentence(&canvas(), {left, top}, width, title, title_);
  context.semantics.add("lesson title", SemanticRole::heading, title_, "", area.min, {area.max.x, top});

  // The reasons come in order of importance, so those at the end give way to a legible size.
  const Rect room{{area.min.x, std::max(top, badge.max.y) + slide_px(6)}, area.max};
  const SentenceStyle smallest{sizes.text * 0.83f, sizes.text_line * 0.83f, ink.text2};
  std::string_view reasons = reasons_;
  for (size_t end = 0; sentence(nullptr, {}, room.width(), smallest, reasons) > room.height() &&
                       (end = reasons.rfind(". ")) != std::string_view::npos;)
    reasons = reasons.substr(0, end + 1);
  sentence(&canvas(), room.min, room.width(),
           fitted({sizes.text, sizes.text_line, ink.text2}, room.width(), room.height(), reasons), reasons);
  context.semantics.add("lesson text", SemanticRole::text, spoken(reasons_), "", room);
}

ServerId WhatIfScreen::draw_picture(Context& context, const Rect& view, float head) {
  LessonLook look = look_of(0);
  LessonLayout layout = lay_out_lesson(look.form, view, head, look.seen.servers.size(), 0);
  RunPicture picture{.scenario = *lesson_.scenario, .fits_shop = view.width() > view.height()};
  if (const bool is_story = !stories_.empty(); is_story || what_if_.sides() == 2) {
    layout.stage = wide_picture_area(view, head, layout, look.form, is_story);
    table_height_ = lay_out_scene(layout.stage, phone()).table.height() / scale();
    layout.stage.max.y = is_story ? layout.legend.min.y : layout.stage.max.y - lecture_option_row(false);
    for (size_t side = 0; side < stories_.size(); ++side) {
      describe_scene(side);
      picture.scene.push_back(stories_[side]->sides().data());
    }
    if (!is_story) picture.sides = {look.form, lesson_.side_names, {look, look_of(1)}};
  } else {
    picture.focus =
        with_picture({.focus = lesson_.focus, .hides = look.hides}, what_if_.run(0), look.seen, nullptr);
  }
  Context own{context.frame,     context.selection, context.timeline_view, memory_,
              context.semantics, context.commands,  context.animating};
  Rect room = view;
  // The shop's caption reaches down to the foot, where the changes stand here.
  if (picture.kind(look.seen) == RunPicture::Kind::shop && shop_contradicts_itself(look.seen))
    room.max.y -= layout.legend.height();
  draw_run_picture(own, room, head, layout, picture, look);
  scrolling_ = look.scrolling;
  return look.picked ? look.picked->a : 0;
}

void WhatIfScreen::draw_changes(Context& context, const Rect& row) const {
  ImVec2 at{row.min.x + slide_px(12), row.middle().y};
  at.x += text(at, Font::semibold, 18, ink.accent, "Your changes") + slide_px(16);
  // The oldest changes give way to the newest.
  const float room = row.max.x - at.x;
  const auto list_from = [&](size_t first) {
    std::string list = first == 0 ? "" : "…";
    for (size_t i = first; i < changes_.size(); ++i) append_item(list, ", ", changes_[i]);
    return list.empty() ? "None yet" : capital(list);
  };
  size_t first = 0;
  while (first + 1 < changes_.size() && text_width(Font::regular, 20, list_from(first)) > room) ++first;
  elided_text(at, Font::regular, 20, ink.text, list_from(first), room);
  context.semantics.add("what if changes", SemanticRole::text, "Your changes", list_from(0), row);
}

Rect WhatIfScreen::draw_verdicts(Context& context, Rect row) {
  const float width = slide_px(row.width() < slide_px(900) ? 40 : 150), half = slide_px(17);
  for (size_t side = 0; side < progress_.size(); ++side) {
    ProgressWatch& progress = progress_[side];
    context.animating |= progress.update(false, false);
    const float left = side == 0 ? row.min.x : row.max.x - width;
    const Rect chip{{left, row.middle().y - half}, {left + width, row.middle().y + half}};
    draw_verdict_chip(progress, chip, 18, false);
    std::string explanation = progress.summary();
    if (progress.report() != nullptr && progress.report()->needs_repair())
      append_item(explanation, " ", progress.text().network.headline, " ",
                  progress.text().causes.front().text());
    if (hovered(chip)) tooltip(explanation);
    context.semantics.add(concat("what if progress ", side), SemanticRole::text,
                          progress_.size() == 1 ? "Verdict on progress"
                          : side == 0           ? "Left verdict on progress"
                                                : "Right verdict on progress",
                          concat(progress.word(), ". ", explanation), chip);
    side == 0 ? row.min.x = chip.max.x + slide_px(10) : row.max.x = chip.min.x - slide_px(10);
  }
  return row;
}

void WhatIfScreen::draw_status(Context& context, const Rect& row) const {
  const bool is_paused_text = status_.empty();
  std::string lead = !is_paused_text   ? status_
                     : lesson_.at_step ? concat("Script paused at step ", lesson_.progress.step + 1, ": ")
                                       : "Script paused: ";
  std::string_view rest = is_paused_text ? std::string_view(lesson_.sentence) : std::string_view();
  // Once the lecturer has changed something, the reason for a stall matters more than the paused step.
  const ProgressReport* report = progress_.size() == 1 ? progress_.front().report() : nullptr;
  if (is_paused_text && !changes_.empty() && report != nullptr && report->needs_repair()) {
    lead = progress_.front().text().network.headline + " ";
    rest = progress_.front().text().causes.front().headline;
  }
  const float size = fitting_size(Font::semibold, is_paused_text ? 18 : 22, 14, lead, row.width());
  const float width = text_width(Font::semibold, size, lead) + text_width(Font::regular, size, rest);
  ImVec2 at{std::round(row.min.x + std::max(0.0f, row.width() - width) / 2), row.middle().y};
  at.x += elided_text(at, Font::semibold, size, is_refusal_ && !is_paused_text ? ink.danger : ink.accent,
                      lead, row.width());
  if (!rest.empty()) elided_text(at, Font::regular, size, ink.text2, rest, row.max.x - at.x);
  context.semantics.add("what if status", SemanticRole::text, concat(lead, rest), "", row);
}

/// The buttons from `first` to `last` share the row's width.
WhatIfScreen::Control WhatIfScreen::draw_controls(Context& context, const Rect& row, Control first,
                                                  Control last) const {
  const std::string back = concat("Back to step ", lesson_.progress.step + 1);
  const float gap = slide_px(8);
  std::array<BigButton, kNone> buttons;
  float spare = row.width() + gap;
  for (uint8_t i = first; i <= last; ++i) {
    const WhatIfButton& button = kWhatIfButtons[i];
    buttons[i] = {button.word,
                  i == kReturn && lesson_.at_step ? std::string_view(back) : button.word,
                  button.icon,
                  18,
                  i == kReturn || (picker_.waits() && button.action == picker_.action()),
                  (i != kHeal || has_cut_link_) && (i != kRestart || has_down_server_)};
    spare -= width_of(buttons[i], 0) + gap;
  }
  Control pressed = kNone;
  float left = row.min.x;
  for (uint8_t i = first; i <= last; ++i) {
    BigButton& button = buttons[i];
    const float width = width_of(button, 0) + spare / static_cast<float>(last - first + 1);
    const Rect rect{{std::round(left), row.min.y}, {std::round(left + width), row.max.y}};
    left += width + gap;
    if (i == kPartition && picker_.can_apply(seen_[0])) {
      button.word = "Apply";
      button.label = "Apply the partition";
      button.shape = icon::check;
    }
    if (i == kPlay && playing_) {
      button.word = "Pause";
      button.shape = icon::pause;
    }
    if (i < kStep && button.enabled) rounded_rect(canvas(), rect, px(8), mix(ink.bg0, ink.text, 0.07f), 0, 0);
    if (const WhatIfButton& row_entry = kWhatIfButtons[i]; hovered(rect))
      tooltip(row_entry.key_hint != nullptr ? row_entry.key_hint : action_key_hint(row_entry.action));
    if (big_button(context, rect, button)) pressed = static_cast<Control>(i);
  }
  return pressed;
}

bool WhatIfScreen::draw(Context& context, const Rect& view) {
  if (playing_ && context.frame.now_s >= next_step_s_) {
    playing_ = step();
    playing_ ? refresh() : set_status(kNothingMore, false);
    next_step_s_ = context.frame.now_s + kSecondsPerEvent;
  }
  const bool narrow = view.width() < std::max(view.height(), slide_px(1200));
  const float left = view.min.x + slide_px(16), right = view.max.x - slide_px(16);
  const float row = slide_px(narrow ? 108 : 48), gap = slide_px(8);
  const Rect last_row{{left, view.max.y - gap - row}, {right, view.max.y - gap}};
  const float foot = last_row.min.y - (narrow ? row + gap : 0) - slide_px(12), status = foot - slide_px(38);
  // The picture begins where the lesson's does, and its foot is as high, so that the servers stay in place.
  const float head =
      view.min.y +
      (narrow ? slide_px(300) : std::clamp(px(lesson_.head_height), slide_px(150), slide_px(195)));
  const LessonSizes& sizes = sizes_of(LessonForm::lecture);

  draw_head(context, {{left, view.min.y + slide_px(14)}, {right, head}});
  const ServerId picked = draw_picture(context, {view.min, {view.max.x, foot + px(sizes.foot)}}, head);
  draw_changes(context, {{left, foot - px(sizes.legend_row)}, {right, status}});
  const Rect status_row{{left, status}, {right, foot}};
  draw_status(context, status_.empty() ? draw_verdicts(context, status_row) : status_row);
  draw_progress({{view.min.x, foot}, view.max}, look_of(0), lesson_.progress);
  const Rect upper_row{{left, last_row.min.y - gap - row}, {right, last_row.min.y - gap}};
  const Control above = narrow ? draw_controls(context, upper_row, kPropose, kTimeOut) : kNone;
  const Control pressed =
      std::min(above, draw_controls(context, last_row, narrow ? kStep : kPropose, kReturn));

  if (!in_lms_package()) draw_keep_buttons(context, {right, view.min.y + slide_px(22)});

  // These change what the frame was drawn from, so they come last.
  if (picked != 0 && picker_.waits()) pick(picked);
  if (const auto request = std::exchange(typed_request_, {})) ask(context, *request);
  if (pressed < kReturn) press(pressed);
  context.animating |= playing_ || !announcement_.empty();
  if (!announcement_.empty()) context.semantics.say(std::exchange(announcement_, {}));
  return pressed == kReturn;
}

}  // namespace paxoscope::ui
