#include "ui/screens/author/screen.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "engine/run/experiment_file.h"
#include "ui/chrome/navigation.h"
#include "ui/kit/widgets.h"
#include "ui/screens/author/field.h"
#include "ui/screens/author/moments.h"
#include "ui/screens/author/server_line.h"
#include "ui/screens/lesson/parts.h"
#include "ui/screens/lesson/state_picture.h"
#include "ui/screens/player/scene_painter.h"
#include "ui/views/cluster/links.h"
#include "ui/views/logs/certificates/certificate_view.h"

namespace paxoscope::ui {
namespace {

constexpr float kWires = 30;           ///< between cards and timeline
constexpr float kServerLine = 20;      ///< The height of the line below the text.
constexpr LogIndex kMostEntries = 24;  ///< of each log that are looked at: the last ones

struct Tool {
  PickableAction action;
  const char *name, *shape;
};
constexpr Tool kTools[] = {
    {PickableAction::propose, "Propose", icon::user},
    {PickableAction::crash, "Crash", icon::power},
    {PickableAction::cut, "Cut a link", icon::scissors},
    {PickableAction::time_out, "Time out", icon::hourglass},
    {PickableAction::drop, "Drop a message", icon::bin},
};

/// "9 of 35 words" and a line that fills with them; beyond the limit it says how many are too many.
void draw_count(const Rect& line, float middle, const std::string& words, size_t most) {
  const size_t count = count_draft_words(words);
  const bool over = count > most;
  const float share = std::min(1.0f, static_cast<float>(count) / static_cast<float>(most));
  canvas().AddRectFilled(line.min, line.max, ink.line);
  canvas().AddRectFilled(line.min, {line.min.x + line.width() * share, line.max.y},
                         over ? ink.danger : ink.accent);
  text(canvas(), {line.max.x, middle}, Align::right, Font::regular, 12, over ? ink.danger : ink.text2,
       over ? concat(count - most, " too many") : concat(count, " of ", most, " words"));
}

}  // namespace

void AuthorScreen::begin(Run& run) {
  begin(Draft::of(run));
  if (draft_->cards.empty() && run.scenario().topic != kOwnTopic) draft_->title = "My lesson";
}

void AuthorScreen::begin(Draft draft) {
  edits_ending_ = false;
  restore(std::move(draft));
}

void AuthorScreen::restore(Draft draft) {
  draft_ = std::move(draft);
  summary_lines_ = draft_->summary;
  field_to_focus_ = CardField::none;
  seen_hash_ = 0;
  story_journal_.reset();
  picker_.cancel();
  menu_.reset();
  judged_.clear();
  predicted_.reset();
}

void AuthorScreen::look_at(const Run& run) {
  if (const uint64_t hash = run.state_hash(); hash != seen_hash_ || seen_.event.number != run.event()) {
    seen_hash_ = hash;
    LogIndex longest = 0;
    for (const ServerView& server : run.observe({1, 0}).servers)
      longest = std::max(longest, server.log_length);
    seen_ = run.observe({longest > kMostEntries ? longest - kMostEntries + 1 : 1, kMostEntries});
    show_registers(seen_);
    if (std::exchange(story_journal_, run.journal()) != run.journal()) story_ = LessonStory::of(run);
    if (story_) story_->follow(run);
  }
  present_.reset();
  latest_ = 0;
  for (size_t i = 0; i < draft_->cards.size(); ++i) {
    if (draft_->cards[i].event == run.event() && Draft::comes(draft_->cards[i], run)) present_ = i;
    if (draft_->cards[i].event <= run.event()) latest_ = i;
  }
}

void AuthorScreen::capture(const Run& run) {
  present_ = draft_->capture(run);
  judged_.clear();
  if (draft_->cards[*present_].title.empty()) focus(CardField::title);
}

void AuthorScreen::unmark_answers(uint64_t event) {
  for (DraftCard& card : draft_->cards)
    if (event < draft_->cards.back().event || &card == &draft_->cards.back())
      for (DraftAnswer& answer : card.answers) answer.marked = false;
  predicted_.reset();
}

void AuthorScreen::focus(CardField field, size_t answer) {
  field_to_focus_ = field;
  answer_to_focus_ = answer;
}

AuthorScreen::Parts AuthorScreen::lay_out(const Rect& view, size_t servers) const {
  Parts parts;
  const float height = view.height() / scale(), width = view.width() / scale();
  const float lanes =
      std::min(26 + 26 * static_cast<float>(std::min<size_t>(servers, 5)), height < 760 ? 96.0f : 140.0f);
  const float cards = height < 760 ? 84.0f : 112.0f;
  const float right = view.max.x, bottom = view.max.y;
  parts.bar = {view.min, {right, view.min.y + px(48)}};
  parts.timeline = {{view.min.x, bottom - px(lanes)}, view.max};
  parts.cards = {{view.min.x + px(24), parts.timeline.min.y - px(cards + kWires)},
                 {right - px(24), parts.timeline.min.y - px(kWires)}};
  parts.transport = {{view.min.x, parts.cards.min.y - px(56)}, {right, parts.cards.min.y - px(8)}};
  const float split = right - px(width < 1100 ? 360 : 456), top = parts.bar.max.y,
              floor = parts.transport.min.y;
  parts.question = {{split, top}, {right, floor}};
  parts.words = {{view.min.x + px(24), top + px(12)},
                 {split - px(24), top + px(12 + 56 + 8 + 68 + kServerLine)}};
  const Rect picture{{view.min.x, parts.words.max.y + px(4)}, {split, floor}};
  const float middle =
      picture.width() / scale() < 700 ? picture.max.x : picture.min.x + std::round(picture.width() * 0.54f);
  parts.stage = {picture.min, {middle, picture.max.y}};
  if (middle < picture.max.x)
    parts.logs = {{middle, picture.min.y + px(8)}, {picture.max.x - px(24), picture.max.y}};
  return parts;
}

AuthorScreen::Wish AuthorScreen::draw(Context& context, const Rect& view, const Run& run, TopBarView& bar,
                                      Saving saving, const EditHistory& history) {
  look_at(run);
  if (const auto dragged = dragged_card(context)) present_ = dragged;
  show_whole_run(context, *draft_, run);
  focused_now_ = std::exchange(field_to_focus_, CardField::none);
  bool adds_step = key_pressed(ImGuiKey_Enter) && !shortcut_held() && bar.menu == TopMenu::none && !menu_;
  if (key_pressed(ImGuiKey_Escape)) picker_.cancel();
  const Parts parts = lay_out(view, seen_.servers.size());
  canvas().AddRectFilled(view.min, view.max, ink.bg0);
  draw_words(context, parts.words);
  draw_picture(context, parts);
  canvas().AddRectFilled(parts.question.min, parts.question.max, ink.bg1);
  hairline(canvas(), parts.question.min, {parts.question.min.x, parts.question.max.y}, ink.line);
  edits_ending_ ? draw_ending(context, parts.question) : draw_question(context, parts.question, run);
  canvas().AddRectFilled({view.min.x, parts.transport.min.y}, view.max, ink.bg1);
  hairline(canvas(), {view.min.x, parts.transport.min.y}, {view.max.x, parts.transport.min.y}, ink.line);
  const bool redoes = draw_transport(context, parts.transport, history);
  adds_step |= draw_cards(context, parts.cards, run);
  draw_timeline(context, parts.timeline);
  draw_moments(context, CardRow(parts.cards, draft_->cards.size(), present_.value_or(latest_)),
               parts.timeline, *draft_, present_, run);
  const Wish wish = draw_bar(context, parts.bar, bar, saving);
  draw_meanings(context, view);
  return adds_step ? Wish::add_step : redoes ? Wish::redo : wish;
}

AuthorScreen::Wish AuthorScreen::draw_bar(Context& context, const Rect& bar, TopBarView& top, Saving saving) {
  NavigationBar navigation(context, bar, top, px(860));
  const auto place = [&](float css_width) { return navigation.take(css_width); };
  Wish wish = Wish::none;
  const bool ready = std::any_of(draft_->cards.begin(), draft_->cards.end(),
                                 [](const DraftCard& card) { return !card.title.empty(); });
  navigation.add_help_and_theme();
  navigation.add_search_button();
  if (button(context, "leave author", place(120), ButtonStyle::outline, "Back to the lab", "Back to the lab",
             nullptr))
    wish = Wish::leave;
  if (button(context, "share lesson", place(84), ButtonStyle::primary, "Share the lesson", "Share",
             icon::share, ready))
    top.toggle(TopMenu::share);
  const Rect try_it = place(80);
  if (button(context, "try lesson", try_it, ButtonStyle::outline, "Try it", "Try it", icon::play, ready))
    wish = Wish::try_it;
  if (!ready && hovered(try_it)) tooltip("Add a step and give it a title first.");
  if (button(context, "lesson ending", place(88), ButtonStyle::outline, "Edit the summary", "Summary",
             nullptr, true, edits_ending_))
    edits_ending_ = !edits_ending_;
  const bool is_saved = saving == Saving::done;
  if (saving != Saving::not_needed && navigation.remaining().width() >= px(260) &&
      button(context, "my work", place(is_saved ? 80 : 104), ButtonStyle::plain,
             is_saved ? "Saved in My work" : "Not saved: see My work", is_saved ? "Saved" : "Not saved",
             is_saved ? icon::check : icon::times))
    navigate(context, Section::work);
  Rect name = navigation.remaining();
  name.max.x = std::min(name.min.x + px(368), name.max.x);
  rounded_rect(canvas(), name, px(6), ink.bg0, ink.line2, px(1));
  text(canvas(), {name.min.x + px(16), name.min.y + px(16)}, Align::centre, Font::icon, 12, ink.text2,
       icon::pencil);
  text_field(context, "lesson name",
             {{name.min.x + px(28), name.min.y + px(2)}, {name.max.x - px(4), name.max.y}}, "Lesson title",
             draft_->title, {Font::semibold, 13, "Lesson title"});
  return wish;
}

/// Title and sentence, where students will read them.
void AuthorScreen::draw_words(Context& context, const Rect& area) {
  if (!present_) {
    const bool is_first = draft_->cards.empty();
    text({area.min.x + px(8), area.min.y + px(30)}, Font::semibold, 24, ink.text2,
         is_first ? "What should students see?" : "This moment is not a step");
    text({area.min.x + px(8), area.min.y + px(66)}, Font::regular, 14, ink.text2,
         is_first ? "Play the run or act on it with the buttons below. At each moment that matters, choose "
                    "Add a step."
                  : "Choose Add a step to make it one. To edit an earlier step, click its card below.",
         area.width() - px(8));
    return;
  }
  DraftCard& card = draft_->cards[*present_];
  const std::string number = concat(*present_ + 1);
  const float count = px(104);
  const bool entered =
      text_field(context, concat("title ", card.event), {area.min, {area.max.x - count, area.min.y + px(54)}},
                 concat("Title of step ", number), card.title,
                 {.face = Font::semibold,
                  .css_size = card.title.size() > 36 ? 22.0f : 36.0f,
                  .hint = "Type a title",
                  .takes_focus = focused_now_ == CardField::title});
  if (entered && !shortcut_held()) focus(CardField::text);
  const bool has_limits = !tells_story(context.frame.scenario);
  if (has_limits)
    draw_count({{area.min.x, area.min.y + px(56)}, {area.max.x, area.min.y + px(57)}}, area.min.y + px(32),
               card.title, kMostDraftTitleWords);
  const Rect box{{area.min.x, area.min.y + px(64)}, {area.max.x, area.max.y - px(kServerLine)}};
  rounded_rect(canvas(), box, px(6), ink.bg2, 0, 0);
  const bool left =
      text_field(context, concat("text ", card.event), {box.min, {box.max.x - count, box.max.y}},
                 concat("Text of step ", number), card.text,
                 {Font::regular, card.text.size() > 200 ? 14.0f : 16.0f,
                  "Describe what happens in a sentence or two", 600, true, focused_now_ == CardField::text});
  if (left && ImGui::IsKeyDown(ImGuiKey_Tab)) focus(CardField::question);
  if (has_limits)
    draw_count({{box.min.x, box.max.y - px(2)}, box.max}, box.min.y + px(18), card.text, kMostDraftWords);
  const std::string servers = server_line(card);
  if (servers.empty()) return;
  const Rect line{{box.min.x + px(4), box.max.y + px(2)}, area.max};
  text({line.min.x, line.middle().y}, Font::regular, 12, ink.text2, servers, line.width());
  context.semantics.add("server words", SemanticRole::text, "Words that are servers", servers, line);
}

/// As students see it, and where tools are used.
void AuthorScreen::draw_picture(Context& context, const Parts& parts) {
  const Rect whole{parts.stage.min, {parts.question.min.x, parts.stage.max.y}};
  const std::optional<Item> item =
      story_ ? draw_scene(context, whole, story_->sides(), {.aim = picker_.aim(), .tells_sides = false})
             : draw_own_picture(context, parts);
  if (!item || !picker_.waits()) return;
  const auto picked = picker_.pick(*item, seen_);
  refusal_ = picked ? "" : concat("That is not possible: ", picked.error().text, ".");
  if (!picked) context.semantics.say(refusal_);
  if (picked && *picked) perform(context, **picked);
}

std::optional<Item> AuthorScreen::draw_own_picture(Context& context, const Parts& parts) {
  const LessonForm form =
      parts.stage.width() < px(480) || parts.stage.height() < px(300) ? LessonForm::small : LessonForm::low;
  LessonLook look{seen_,
                  context.frame.timeline,
                  context.frame.shown_us,
                  context.frame.reduced_motion,
                  form,
                  sizes_of(form, seen_.servers.size()),
                  entry_in_question(seen_)};
  look.rests = !context.frame.playing;
  look.clients = true;
  look.aim = picker_.aim();
  draw_lesson_stage(context, parts.stage, look);
  if (parts.logs.width() > 0 && has_certificates(seen_)) {
    const Frame frame = frame_of(context, look);
    Context of_look = context.with(frame);
    draw_certificates(of_look, parts.logs);
  } else if (parts.logs.width() > 0) {
    draw_lesson_state(context, parts.logs, look);
  }
  return look.picked;
}

bool AuthorScreen::draw_transport(Context& context, const Rect& row, const EditHistory& history) {
  const float top = row.min.y + px(12), middle = top + px(16);
  const bool tight = row.width() < px(1200);
  float x = row.min.x + px(24);
  const auto place = [&](float width) {
    const Rect rect{{x, top}, {x + width, top + px(32)}};
    x = rect.max.x + px(8);
    return rect;
  };
  const auto press = [&](const char* key, const char* label, const char* shape, const Command& command,
                         bool enabled = true) {
    const Rect rect = place(px(32));
    if (hovered(rect)) tooltip(label);
    if (button(context, key, rect, ButtonStyle::outline, label, "", shape, enabled)) ask(context, command);
  };
  press("to start", "Jump to start", icon::fast_back, cmd::ToStart{});
  press("step back", "Step back", icon::step_back, cmd::StepBack{});
  const bool playing = context.frame.playing;
  press("play", playing ? "Pause" : "Play", playing ? icon::pause : icon::play, play_or_pause(playing));
  press("step", "Step", icon::step_forward, cmd::Step{});
  press("next entry", concat("Run to the next ", seen_.words.final, " entry").c_str(), icon::fast_forward,
        cmd::Step{StepUnit::decided}, seen_.has_log);
  press("next leader", "Run to the next leader", icon::flag, cmd::Step{StepUnit::leader}, seen_.has_log);
  press("undo", "Undo the last change", icon::undo, cmd::Undo{}, history.can_undo(*context.frame.run));
  const bool redoes = history.can_redo() && button(context, "redo", place(px(56)), ButtonStyle::outline,
                                                   "Redo the last change", "Redo", nullptr);
  x += px(8);
  x += text({x, middle}, Font::mono, 13, ink.text, time_label(context.frame.shown_us)) + px(24);
  std::string note;
  const auto wide = [&](const char* name) {
    return tight ? px(32) : std::ceil(text_width(Font::semibold, 13, name)) + px(44);
  };
  for (const Tool& tool : kTools) {
    const bool held = picker_.action() == tool.action;
    if (held) note = refusal_.empty() ? picker_.prompt(seen_) : refusal_;
    if (button(context, concat("tool ", tool.name), place(wide(tool.name)), ButtonStyle::outline, tool.name,
               tight ? "" : tool.name, tool.shape, true, held)) {
      refusal_.clear();
      picker_.toggle(tool.action);
    }
  }
  // What is broken can be mended at once.
  if (has_link_to_heal(seen_) &&
      button(context, "join links", place(wide("Heal all links")), ButtonStyle::outline, "Heal all links",
             tight ? "" : "Heal all links", icon::link))
    perform(context, Action{});
  for (const ServerView& server : seen_.servers) {
    const std::string name = concat("Restart ", server_name(seen_, server.id));
    if (server.status != ServerStatus::down || x + wide(name.c_str()) > row.max.x) continue;
    if (button(context, name, place(wide(name.c_str())), ButtonStyle::outline, name,
               tight ? server_name(seen_, server.id) : name, tight ? nullptr : icon::again))
      perform(context, {.kind = ActionKind::restart, .a = server.id});
  }
  if (x + text_width(Font::regular, 13, note) < row.max.x - px(24))
    text(canvas(), {row.max.x - px(24), middle}, Align::right, Font::regular, 13, ink.accent, note);
  return redoes;
}

}  // namespace paxoscope::ui
