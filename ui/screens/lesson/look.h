// How a lesson looks: the size of its parts, where they stand, and what they show of a run. Sizes are CSS pixels, places
// device pixels. A lecture is drawn so large that 720 rows of its design fill the height.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ui/kit/draw.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

enum class LessonForm : uint8_t {
  wide,     ///< logs below the stage
  low,      ///< logs beside it
  small,    ///< no room for logs: the cells at the servers remain
  phone,
  lecture,  ///< a projector's full screen
};

struct LessonSizes {
  float title, title_line, text, text_line;
  float radius, words, capsule;    ///< a server; what stands at servers and links; height of messages
  ImVec2 held;                     ///< the cell at a server
  float beside;                    ///< from the server to it
  ImVec2 cell, pitch;              ///< of logs
  float cell_words, badge, header, count;
  float legend, legend_row;
  float option, option_pitch, option_words;
  float foot, next_height, next_words;
};
const LessonSizes& sizes_of(LessonForm form, size_t servers = 3);
LessonForm form_of(float css_width, float css_height, bool lecture);
/// Device pixels per CSS pixel with which a lecture fills such a view.
float lecture_scale(float width, float height);

struct LessonLayout {
  Rect bar, stage, logs, side, legend, foot;  ///< width 0: not shown
};
/// `head`: where title and text end. `rows`: servers. `side`: height of what stands beside the picture, 0: nothing does.
LessonLayout lay_out_lesson(LessonForm form, const Rect& view, float head, size_t rows, float side);
/// Where the title begins, and the width of title and text.
Rect head_of(LessonForm form, const Rect& view, bool with_text);

/// The entry that the picture is about: the first that not every server knows to be final, else the last.
struct EntryInQuestion {
  LogIndex index = 0;     ///< 0: there is none
  uint64_t attempt = 0;   ///< 0: servers hold different entries there
  uint32_t held = 0;      ///< by so many servers
};
EntryInQuestion entry_in_question(const Observation& seen);
/// The one that these words name, "What becomes of y=1?"; index 0: none, or several.
EntryInQuestion entry_named(const Observation& seen, std::string_view words);
/// Two servers hold different entries in one place: a question is then about logs.
bool logs_differ(const Observation& seen);

/// What is drawn in this frame, for the legend.
struct Drawn {
  bool leader, request, answer, final, stored, missing, cut, down, boundary, term, replaced, target;
  /// The label of a request and of a reply whose capsules had no room for it; empty if there is none.
  std::string unlabelled_request = {}, unlabelled_reply = {};
};

/// What a tool in the hand can be used on.
enum class Aim : uint8_t { nothing, server, running_server, down_server, link, message };

/// One frame of a lesson, as plain values.
struct LessonLook {
  const Observation& seen;
  const Timeline& timeline;
  TimeUs shown_us;
  bool still;             ///< nothing moves: messages stand in the middle of their links
  LessonForm form;
  const LessonSizes& sizes;
  EntryInQuestion entry;
  bool heartbeats = false, clients = false, waits = false, timers = false;  ///< the words speak of them…
  bool news = false;      ///< …and of how servers learn what is final
  bool rests = true;      ///< the run does not move
  bool hides = false;     ///< a question is open: nothing from outside that would answer it
  Aim aim = Aim::nothing;
  bool no_stage = false;  ///< the rows of the logs stand for the servers
  bool links = false;     ///< those that work are drawn, also where nothing is on them, and no others
  Drawn drawn = {};
  std::optional<Item> picked = {};  ///< what the tool was used on in this frame
};

/// Wrapped words with **bold** and `code`, in lines of even length.
struct SentenceStyle {
  float css_size, css_line;
  ImU32 colour;
  bool title = false;  ///< all bold; code is a log cell, framed in `frame`
  ImU32 frame = 0;
  Align align = Align::centre;
  bool stale = false;  ///< the run moves on from where they were true
};
/// Where a word of a sentence stands: its letters, without what follows them.
struct WordSpot {
  std::string word;  ///< in lower case
  Rect rect;
};
/// Returns the height used. `list` may be null to measure; then `spots` stays as it is.
float sentence(Canvas* list, ImVec2 top_left, float width, const SentenceStyle& style, std::string_view words,
               std::vector<WordSpot>* spots = nullptr);
/// Returns `style`, made smaller if necessary (by at most a third) so that `words` are at most `max_height` high.
SentenceStyle fitted(SentenceStyle style, float width, float max_height, std::string_view words);
/// What readers hear: the words without their marks.
std::string spoken(std::string_view words);

void draw_lesson_stage(Context& context, const Rect& area, LessonLook& look);
/// What readers hear of a server, and where the tool in the hand can be used on it.
void offer_server(Context& context, const ServerView& server, ImVec2 centre, float radius, LessonLook& look);
/// One log cell in these colours: filled and underlined when it is final, else outlined.
void draw_entry(const Rect& rect, const LogCell& cell, bool final, const LessonLook& look, bool with_term);
void draw_lesson_logs(Context& context, const Rect& area, LessonLook& look);
/// The same where a task is about disks: each log twice, as the server knows it and as its disk has it.
void draw_memory_and_disk(Context& context, const Rect& area, LessonLook& look);
/// "leader", "candidate"; where nobody is elected "primary" and "next primary"; otherwise nothing.
std::string role_word(const ServerView& server);
/// Servers keep one value instead of a log.
bool one_value(const Observation& seen);
/// Registers as cells, so that the stage shows them as it shows entries.
void show_registers(Observation& seen);
void draw_acceptors(Context& context, const Rect& area, LessonLook& look);
/// What a majority has accepted, whether anybody knows it or not.
void draw_chosen_value(Context& context, const Rect& area, const LessonLook& look);
void draw_lesson_legend(const Rect& row, const LessonLook& look);

/// Words that the glossary explains. One that is pointed at, has the keyboard or was pressed says its sentence in place.
struct Terms {
  std::vector<WordSpot> spots;     ///< of the sentence that is shown
  std::string met;                 ///< all that was told before, in lower case: what is new since is marked
  std::vector<std::string> tells;  ///< phrases that nothing may say now
  std::string open = {};           ///< the word that was pressed
  ImVec2 resting = {-1, -1};       ///< where the pointer was when the sentence came: it asks nothing until it moves
};
void draw_terms(Context& context, const Rect& view, const LessonLook& look, Terms& terms);

}  // namespace paxoscope::ui
