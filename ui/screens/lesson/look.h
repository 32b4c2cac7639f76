// How a lesson looks: the size of its parts, where they stand, and what they show of a run. Sizes are CSS pixels, places
// device pixels. A lecture is drawn so large that 720 rows of its design fill the height.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ui/kit/draw.h"
#include "ui/kit/view.h"
#include "ui/views/cluster/cluster_view.h"
#include "ui/views/common/question.h"
#include "ui/views/common/sentence.h"
#include "ui/views/logs/entry_focus.h"
#include "ui/views/logs/legend/legend.h"
#include "ui/views/logs/log_view.h"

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
  float radius, words;  ///< a server; what stands at servers
  float cell_height;    ///< of logs
  ImVec2 pitch;
  float cell_words, badge, header, count;
  float legend, legend_row;
  float option, option_pitch, option_words;
  float foot, next_height, next_words;
};
const LessonSizes& sizes_of(LessonForm form, size_t servers = 3);
/// Returns the sizes for LessonLook::is_compact.
const LessonSizes& compact_sizes(LessonForm form);
LessonForm form_of(float css_width, float css_height, bool lecture);
/// A lecture is designed in pixels of a 1280 × 720 picture. Its title of 44 is drawn with the type that a lesson has for
/// its title of 36, so that one atlas serves both.
inline constexpr float kLecture = 36.0f / 44;
/// Device pixels per CSS pixel with which a lecture fills such a view.
float lecture_scale(float width, float height);

struct LessonLayout {
  Rect bar, stage, logs, side, legend, foot;  ///< width 0: not shown
};
/// `head`: where title and text end. `rows`: servers. `side`: height of what stands beside the picture, 0: nothing does.
LessonLayout lay_out_lesson(LessonForm form, const Rect& view, float head, size_t rows, float side);
/// Where the title begins, and the width of title and text.
Rect head_of(LessonForm form, const Rect& view);

/// One frame of a lesson, as plain values.
struct LessonLook {
  const Observation& seen;
  const Timeline& timeline;
  TimeUs shown_us;
  bool still;             ///< nothing moves: messages stand in the middle of their links
  LessonForm form;
  const LessonSizes& sizes;
  EntryInQuestion entry;
  bool heartbeats = false, clients = false, waits = false, timers = false;  ///< the lesson draws them…
  bool news = false;      ///< …and how servers learn what is final
  bool rests = true;      ///< the run does not move
  bool hides = false;     ///< a question is open: nothing from outside that would answer it
  Aim aim = Aim::nothing;
  InstanceSet side = {};  ///< ActionPicker::side()
  bool no_stage = false;  ///< the rows of the logs stand for the servers
  bool links = false;     ///< those that work are drawn, also where nothing is on them, and no others
  SymbolSet drawn = {};   ///< in this frame, for the legend
  std::optional<Item> picked = {};  ///< what the tool was used on in this frame
  Rect scrolling = {};              ///< The part of this frame that the wheel scrolls, if any.
  bool ballots = false;                ///< Each server's ballot or term is written on it.
  const Emphasis* emphasis = nullptr;  ///< See LessonPlay::emphasis().
  bool client_status = true;           ///< A comparison shows the outcome of the last request.
  /// The picture is two clusters that need the space, so the text and the options make do with less.
  bool is_compact = false;
  std::vector<LegendItem> foot_legend = {};  ///< A lecture's foot shows these items in place of its note.

  /// A question's options are drawn in the lesson's sizes.
  operator OptionStyle() const {
    return {sizes.option_words, sizes.option, sizes.option_pitch, form == LessonForm::phone ? 16.0f : 0.0f,
            form == LessonForm::lecture};
  }
};

/// Returns the frame from which the views draw this look.
Frame frame_of(const Context& context, const LessonLook& look);
ClusterStyle cluster_style_of(const LessonLook& look);
/// Draws the cluster view, and notes in `look` what was drawn and picked.
void draw_lesson_cluster(Context& context, const Rect& area, const ClusterStyle& style, LessonLook& look);
/// The same in the look's own style.
void draw_lesson_stage(Context& context, const Rect& area, LessonLook& look);
/// Draws what the servers hold: their logs, or their one value.
void draw_lesson_logs(Context& context, const Rect& area, LessonLook& look);
/// The same where a task is about disks: each log twice, as the server knows it and as its disk has it.
void draw_memory_and_disk(Context& context, const Rect& area, LessonLook& look);
void draw_acceptors(Context& context, const Rect& area, LessonLook& look);
/// What a majority has accepted, whether anybody knows it or not.
void draw_chosen_value(Context& context, const Rect& area, const LessonLook& look);
void draw_lesson_legend(Context& context, const Rect& row, const LessonLook& look);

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
