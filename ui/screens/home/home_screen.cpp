#include "ui/screens/home/home_screen.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>

#include "base/text.h"
#include "scenarios/builtin.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/navigation.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/screens/course/topic_cards.h"
#include "ui/screens/home/topic_pictures.h"

namespace paxoscope::ui {
namespace {

constexpr char kIntroductoryLesson[] = "what-is-consensus";
constexpr float kHomeGap = 16;

struct EntryCard {
  std::optional<Section> section;  ///< None for the teachers' page and for a link.
  const char* title;
  const char* description;
  const char* icon;
  const char* link = nullptr;
};
constexpr EntryCard kEntryCards[] = {
    {Section::course, "Course", "Short lessons, one idea per screen", icon::book},
    {Section::lab, "Lab", "Build a cluster and inject faults", icon::flask},
    {Section::practice, "Practice", "Exam-style questions with solutions", icon::checked_box},
    {Section::solve, "Solve", "Type an exam question, see its answer", icon::lightbulb},
    {std::nullopt, "For teachers", "Lecture mode, figures and homework", icon::graduate},
    {std::nullopt, "Debug your own Raft", "Step through a sample failure", icon::bolt, kSampleFailureLink},
};

struct HomeTopic {
  const char* title;
  const char* question;
  const char* lesson;
  TopicPicture* picture;
};
constexpr HomeTopic kHomeTopics[] = {
    {"Raft", "How does a leader replicate its log, and when is an entry committed?", "raft-one-entry",
     draw_logs_picture},
    {"Paxos", "How do servers choose one value without a leader?", "paxos-one-value", draw_ballots_picture},
    {"PBFT", "How can servers agree when one of them lies?", "byzantine-equivocation", draw_traitor_picture},
    {"OmniPaxos", "Who takes over when the leader crashes or is cut off?", "omni-silence",
     draw_leader_change_picture},
    {"Futures", "How does a server learn whether its proposal was decided?", "omni-shadow-log",
     draw_futures_picture},
    {"Reconfiguration", "How do you replace a server while the cluster keeps running?", "members-replace",
     draw_reconfiguration_picture},
};

/// Equal columns with gaps between them.
struct CardGrid {
  ImVec2 origin;
  float width;
  size_t columns;

  [[nodiscard]] float card_width() const {
    return std::floor((width + px(kHomeGap)) / static_cast<float>(columns)) - px(kHomeGap);
  }
  [[nodiscard]] Rect card(size_t index, float height) const {
    const size_t row = index / columns, column = index % columns;
    const ImVec2 min{origin.x + static_cast<float>(column) * (card_width() + px(kHomeGap)),
                     origin.y + static_cast<float>(row) * (height + px(kHomeGap))};
    return {min, {min.x + card_width(), min.y + height}};
  }
};

void open_entry(Context& context, const EntryCard& entry) {
  if (entry.link != nullptr) return ask(context, cmd::LoadScenario{entry.link});
  entry.section ? navigate(context, *entry.section) : open_teachers_page(context);
}

void draw_home_card(const Rect& card) {
  const bool hot = hovered(card);
  rounded_rect(canvas(), card, px(8), hot ? ink.bg2 : ink.bg1, hot ? ink.line2 : ink.line, px(1));
}

}  // namespace

void HomeScreen::apply(const Command& command) {
  if (is_command<cmd::Share>(command)) return PageScreen::apply(command);
  demo_.apply(command, shell_);
}

// The page's style sheet places its own copy of the headline by the same rules, to show it while the app
// loads.
void HomeScreen::draw_page(Context& context, const Rect& area) {
  const float css_width = shell_.view.width() / scale(), css_height = shell_.view.height() / scale();
  const bool side_by_side = css_width >= 1120, large = css_width >= 1400 && css_height >= 860;
  const float width = std::min(area.width() - px(phone() ? 32 : side_by_side ? 128 : 64), px(1312));
  const float left = std::round(area.middle().x - width / 2);
  const float headline = phone() ? std::min(28.0f, (css_width - 32) / 11) : large ? 48 : 40;

  const Within within(context, area);
  scroll_.begin(context, area);
  const float top = scroll_.top(), introduction = side_by_side ? std::round(width * 0.47f) : width;
  float y = draw_introduction(context,
                              {left, top + px(phone()         ? 24
                                              : !side_by_side ? 32
                                              : large         ? 56
                                                              : 36)},
                              introduction, headline);
  const float card_top = side_by_side ? top + px(large ? 32 : 24) : y + px(24);
  const Rect card{{side_by_side ? left + introduction + px(24) : left, card_top},
                  {left + width, card_top + px(phone() || large ? 392 : 336)}};
  if (scroll_.visible(card.min.y, card.max.y)) context.animating |= demo_.advance(shell_);
  demo_.draw(context, card, shell_);
  scroll_.follow_focus(context, "demo play", card);
  y = std::max(y, card.max.y) + px(large ? 24 : 16);
  y = draw_entry_cards(context, {left, y}, width, !large) + px(large ? 24 : 16);
  y = draw_topics(context, {left, y}, width);
  scroll_.end(y + px(24) - top);
  scroll_.handle_keys(context);
}

float HomeScreen::draw_introduction(Context& context, ImVec2 at, float width, float headline_size) {
  const float line = px(phone() ? 34 : headline_size > 40 ? 56 : 47);
  float y = at.y;
  for (const char* words : {"See how consensus", "algorithms work,", "one message at a time"}) {
    text({at.x, y + line / 2}, Font::semibold, headline_size, ink.text, words);
    y += line;
  }
  context.semantics.add("headline", SemanticRole::heading,
                        "See how consensus algorithms work, one message at a time", "", at,
                        {at.x + width, y});
  constexpr char kSummary[] =
      "An interactive course and simulator for Raft, Paxos, OmniPaxos and PBFT. Crash servers, partition the "
      "network and see why the servers still agree on one log.";
  const bool large = headline_size > 40;
  const float summary_top = y + px(large ? 20 : 12);
  y = summary_top + wrapped_text(&canvas(), {at.x, summary_top}, std::min(width, px(576)),
                                 {Font::regular, large ? 18.0f : 16.0f, large ? 28.0f : 24.0f, ink.text2},
                                 kSummary);
  context.semantics.add("home summary", SemanticRole::text, kSummary, "", {at.x, summary_top},
                        {at.x + width, y});
  return draw_start_button(context, {at.x, y + px(large ? 28 : 20)}, width);
}

float HomeScreen::draw_start_button(Context& context, ImVec2 at, float width) {
  const Progress& progress = shell_.progress;
  const BuiltinScenario* next =
      progress.done.empty() && progress.left.empty() ? nullptr : current_lesson(progress);
  const BuiltinScenario* lesson = next != nullptr ? next : find_builtin(kIntroductoryLesson);
  if (lesson == nullptr) lesson = &all_builtins().front();
  const std::string label = concat(next != nullptr ? "Continue: " : "Start: ", lesson->title);
  const std::string note =
      progress.left == lesson->id
          ? concat("Step ", progress.step + 1, " of ", progress.steps)
          : concat(lesson->minutes, " minutes", next != nullptr ? "" : ", no background needed");

  const TextStyle style{Font::semibold, phone() ? 16.0f : 18.0f, 24, ink.on_accent};
  const float padding = px(72),
              wanted = std::ceil(text_width(style.face, style.size, label)) + padding + px(2);
  const float button_width = phone() ? width : std::min(wanted, width);
  const float label_height = wrapped_text(nullptr, {}, button_width - padding, style, label);
  const Rect rect{at, {at.x + button_width, at.y + label_height + px(28)}};
  if (button(context, "start", rect, ButtonStyle::primary, label, "", nullptr))
    context.commands.push_back(continue_lesson(lesson->id, progress));
  const float middle = rect.middle().y;
  text(canvas(), {at.x + px(30), middle}, Align::centre, Font::icon, 14, ink.on_accent, icon::play);
  wrapped_text(&canvas(), {at.x + px(48), middle - label_height / 2}, button_width - padding, style, label);
  scroll_.follow_focus(context, "start", rect);

  const bool beside = button_width + px(20) + text_width(Font::regular, 14, note) <= width;
  const ImVec2 note_at = beside ? ImVec2{rect.max.x + px(20), middle} : ImVec2{at.x, rect.max.y + px(18)};
  const float note_width = text(note_at, Font::regular, 14, ink.text2, note);
  context.semantics.add("start note", SemanticRole::text, note, "", {note_at.x, note_at.y - px(10)},
                        {note_at.x + note_width, note_at.y + px(10)});
  return rect.max.y + px(beside ? 0 : 28);
}

float HomeScreen::draw_entry_cards(Context& context, ImVec2 at, float width, bool low) {
  const CardGrid grid{at, width, width >= px(1144) ? std::size(kEntryCards) : width >= px(720) ? 3 : 2};
  // In a narrow card, the description moves from beside the icon to below it.
  const bool stacked = grid.card_width() < px(224);
  const float indent = px(stacked ? 12 : low ? 56 : 64), text_room = grid.card_width() - indent - px(8);
  const TextStyle style{Font::regular, text_room >= px(236) ? 13.0f : 12.0f, 18, ink.text2};
  float description = 0;
  for (const EntryCard& entry : kEntryCards)
    description = std::max(description, wrapped_text(nullptr, {}, text_room, style, entry.description));
  const float padding = px(stacked ? 10 : low ? 8 : 16), title = px(stacked ? 28 : 22);
  Rect card;
  for (size_t i = 0; i < std::size(kEntryCards); ++i) {
    const EntryCard& entry = kEntryCards[i];
    card = grid.card(i, 2 * padding + title + description);
    draw_home_card(card);
    const float title_middle = card.min.y + padding + px(10);
    const ImVec2 badge = stacked ? ImVec2{card.min.x + px(21), title_middle}
                                 : ImVec2{card.min.x + indent / 2, card.middle().y};
    if (!stacked) rounded_rect(canvas(), around(badge, px(20), px(20)), px(8), ink.bg3, 0, 0);
    text(canvas(), badge, Align::centre, Font::icon, 16, ink.accent, entry.icon);
    const float title_left = card.min.x + (stacked ? px(38) : indent),
                title_room = card.max.x - px(6) - title_left;
    const float size = text_width(Font::semibold, 16, entry.title) <= title_room   ? 16
                       : text_width(Font::semibold, 14, entry.title) <= title_room ? 14
                                                                                   : 13;
    const float title_width = text({title_left, title_middle}, Font::semibold, size, ink.text, entry.title);
    if (!stacked && title_width + px(18) <= title_room)
      text(canvas(), {card.max.x - px(18), title_middle}, Align::centre, Font::icon, 16, ink.text2,
           icon::angle_right);
    wrapped_text(&canvas(), {card.min.x + indent, card.min.y + padding + title}, text_room, style,
                 entry.description);
    const std::string key = concat("entry ", entry.title);
    if (hot_area(context, key, card, concat("Open: ", entry.title), entry.description, SemanticRole::button,
                 0, 8))
      open_entry(context, entry);
    scroll_.follow_focus(context, key, card);
  }
  return card.max.y;
}

float HomeScreen::draw_topics(Context& context, ImVec2 at, float width) {
  text({at.x, at.y + px(16)}, Font::semibold, 20, ink.text, "Explore by topic");
  context.semantics.add("topics", SemanticRole::heading, "Explore by topic", "", at,
                        {at.x + width, at.y + px(32)});
  // The two buttons get a row of their own where the heading leaves no room.
  const bool is_narrow = width < px(500);
  if (is_narrow) at.y += px(46);
  const float button_width = is_narrow ? std::floor(width / 2) - px(4) : px(156);
  const auto offer_page = [&](const char* name, const char* shape, float right, const cmd::Share& page) {
    const Rect rect{{right - button_width, at.y + px(16) - control_height() / 2},
                    {right, at.y + px(16) + control_height() / 2}};
    if (button(context, name, rect, ButtonStyle::outline, name, name, shape)) ask(context, page);
    scroll_.follow_focus(context, name, rect);
  };
  offer_page("Partition atlas", icon::map, at.x + width - button_width - px(8),
             {ShareKind::connectivity_table});
  offer_page("Read the book", icon::book, at.x + width, {ShareKind::book, "index"});
  const auto fitting = static_cast<size_t>((width + px(kHomeGap)) / px(kTopicPictureWidth + 8 + kHomeGap));
  const CardGrid grid{
      {at.x, at.y + px(44)},
      width,
      fitting >= std::size(kHomeTopics) ? std::size(kHomeTopics) : std::clamp<size_t>(fitting, 1, 3)};
  const TextStyle style{Font::regular, 13, 20, ink.text2};
  const float text_room = grid.card_width() - px(28), picture = px(kTopicPictureHeight + 12);
  float question = 0;
  for (const HomeTopic& topic : kHomeTopics)
    question = std::max(question, wrapped_text(nullptr, {}, text_room, style, topic.question));
  Rect card;
  for (size_t i = 0; i < std::size(kHomeTopics); ++i) {
    const HomeTopic& topic = kHomeTopics[i];
    const std::string key = concat("home topic ", topic.title);
    card = grid.card(i, picture + question + px(60));
    draw_home_card(card);
    const float inset = std::min(px(8), std::floor((card.width() - px(kTopicPictureWidth)) / 2));
    const Rect frame{{card.min.x + inset, card.min.y + px(38)},
                     {card.max.x - inset, card.min.y + px(38) + picture}};
    rounded_rect(canvas(), frame, px(6), ink.bg0, 0, 0);
    const float progress = picture_progress(context, i, hovered(card) || context.semantics.focused(key));
    topic.picture({std::round(frame.middle().x), std::round(frame.middle().y)}, progress);
    text({card.min.x + px(14), card.min.y + px(20)}, Font::semibold, 16, ink.text, topic.title);
    wrapped_text(&canvas(), {card.min.x + px(14), frame.max.y + px(10)}, text_room, style, topic.question);
    if (hot_area(context, key, card, concat("Topic: ", topic.title), topic.question, SemanticRole::button, 0,
                 8))
      context.commands.push_back(continue_lesson(topic.lesson, shell_.progress));
    scroll_.follow_focus(context, key, card);
  }
  return card.max.y;
}

float HomeScreen::picture_progress(Context& context, size_t index, bool hot) {
  constexpr double kAnimationSeconds = 1.4;
  if (!hot && hot_topic_ == index) hot_topic_ = SIZE_MAX;
  if (!hot || shell_.reduced_motion) return 1;
  if (hot_topic_ == SIZE_MAX) {
    hot_topic_ = index;
    hot_since_s_ = shell_.now_s;
  }
  if (hot_topic_ != index) return 1;
  const double progress = (shell_.now_s - hot_since_s_) / kAnimationSeconds;
  context.animating |= progress < 1;
  return static_cast<float>(std::min(progress, 1.0));
}

}  // namespace paxoscope::ui
