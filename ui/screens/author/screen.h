// Where a person makes a lesson of a run: acts in it, captures moments, says and asks something at each. The
// run is the App's; what is pressed here becomes commands for it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/story/prediction.h"
#include "lesson/draft.h"
#include "ui/chrome/topbar.h"
#include "ui/kit/view.h"
#include "ui/screens/author/edit_history.h"
#include "ui/screens/lesson/look.h"
#include "ui/screens/player/lesson_story.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

/// Whether the draft is in My work. It need not be while it is still as it was opened.
enum class Saving : uint8_t { not_needed, done, failed };

class AuthorScreen {
 public:
  /// What this run tells already becomes cards.
  void begin(Run& run);
  void begin(Draft draft);
  /// Shows an earlier or later version of the draft, with the same side panel.
  void restore(Draft draft);
  void end() { draft_.reset(); }
  bool started() const { return draft_.has_value(); }
  const Draft& draft() const { return *draft_; }

  /// What a press leads to outside of it.
  enum class Wish : uint8_t { none, try_it, add_step, redo, leave };
  Wish draw(Context& context, const Rect& view, const Run& run, TopBarView& bar, Saving saving,
            const EditHistory& history);
  /// Makes the run's present moment a step, and gives its title the keyboard.
  void capture(const Run& run);
  /// Unmarks the correct answers that an action after `event` may have made wrong. An action after the last
  /// step changes nothing that students see, so it affects only that step's own question.
  void unmark_answers(uint64_t event);

 private:
  struct Parts {
    Rect bar, words, stage, logs, question, transport, cards, timeline;
  };
  Parts lay_out(const Rect& view, size_t servers) const;
  void look_at(const Run& run);
  Wish draw_bar(Context& context, const Rect& bar, TopBarView& top, Saving saving);
  void draw_words(Context& context, const Rect& area);
  void draw_picture(Context& context, const Parts& parts);
  /// Draws a lesson that was not made from a story. Returns what the user has picked.
  std::optional<Item> draw_own_picture(Context& context, const Parts& parts);
  void draw_question(Context& context, const Rect& area, const Run& run);
  /// Draws the fields for the lesson's summary and for the text of its solved task.
  void draw_ending(Context& context, const Rect& area);
  void draw_answer(Context& context, const Rect& row, size_t number);
  /// Draws an answer's condition, and what the run makes of it.
  void draw_condition(Context& context, const Rect& row, size_t number, bool right);
  void draw_meanings(Context& context, const Rect& view);
  /// Returns whether Redo was pressed.
  bool draw_transport(Context& context, const Rect& row, const EditHistory& history);
  /// Returns whether "Add a step" was pressed.
  bool draw_cards(Context& context, const Rect& row, const Run& run);
  void draw_card(Context& context, const Rect& place, size_t number, const Run& run);
  void judge(const Run& run);
  /// Offers a question that is made from what happens next in the run, if there is one.
  void draw_prediction(Context& context, const Rect& row, const Run& run);

  enum class CardField : uint8_t { none, title, text, question, answer };
  void focus(CardField field, size_t answer = 0);

  std::optional<Draft> draft_;
  CardField field_to_focus_ = CardField::none;
  CardField focused_now_ = CardField::none;  ///< The field that takes the keyboard in this frame.
  size_t answer_to_focus_ = 0;
  bool edits_ending_ = false;  ///< The side panel shows draw_ending() instead of the question.
  std::vector<std::string>
      summary_lines_;              ///< As typed. The draft receives only the lines that are not blank.
  std::optional<size_t> present_;  ///< the card of the present moment
  size_t latest_ = 0;  ///< The last card that is not after it. The row of cards keeps it in sight.
  Observation seen_;
  uint64_t seen_hash_ = 0;
  std::unique_ptr<LessonStory> story_;                      ///< Null unless the lesson was made from a story.
  std::optional<std::vector<JournalEntry>> story_journal_;  ///< The actions that `story_` is for.
  ActionPicker picker_;
  std::string refusal_;  ///< Why the picker has refused the last target, or empty.
  struct Menu {
    size_t answer;
    ImVec2 at;
  };
  std::optional<Menu> menu_;   ///< of what an answer may mean
  std::vector<size_t> right_;  ///< answers of the present card
  std::optional<Prediction> prediction_;
  std::optional<std::pair<uint64_t, uint64_t>>
      predicted_;       ///< The event and the state's hash that it is for.
  std::string judged_;  ///< what they were judged for
};

}  // namespace paxoscope::ui
