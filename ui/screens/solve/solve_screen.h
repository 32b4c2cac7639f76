// The Solve screen: the user types an exam question, sees it drawn, and reveals its answers.
#pragma once

#include <array>
#include <memory>
#include <string>
#include <string_view>

#include "base/result.h"
#include "ui/chrome/search/page_scroll.h"
#include "ui/screens/common/page_screen.h"
#include "ui/screens/solve/question_state.h"

namespace paxoscope {
class Run;
}

namespace paxoscope::ui {

class Form;

class SolveScreen final : public PageScreen {
 public:
  using PageScreen::PageScreen;

  /// Switches to the question's kind. Without text, it keeps that kind's present question.
  void open(const solve::Question& question);
  /// Replaces the text, as when the user types.
  void set_text(std::string text);
  [[nodiscard]] const solve::Question& question() const { return tab().state.question(); }
  /// Returns the text that the user has typed in all tabs, for recall(). It is empty if there is none.
  [[nodiscard]] std::string memo() const;
  /// Restores the tabs after a reload. A damaged memo changes nothing.
  void recall(std::string_view memo);
  /// Returns an offered run at its last move. If there is none, it returns null and the screen says why.
  std::unique_ptr<Run> start_run(std::string_view claim);

  [[nodiscard]] Section section() const override { return Section::solve; }

 private:
  enum class Stamps : uint8_t { lamport, vector, both };

  struct Tab {
    QuestionState state;
    bool was_opened = false;
    solve::Question displaced;  ///< The user's question, while an example or a link has taken its place.
  };

  void draw_page(Context& context, const Rect& area) override;
  [[nodiscard]] HelpWords help(const Frame& frame) const override;

  Tab& tab() { return tabs_[static_cast<size_t>(kind_)]; }
  [[nodiscard]] const Tab& tab() const { return tabs_[static_cast<size_t>(kind_)]; }
  void replace_question(std::string text, std::string protocol, bool is_stored = false);
  /// Keeps the present question for "Back to my text", unless it is an example or that place is taken.
  void set_question_aside();
  void draw_tabs(Context& context, Form& form);
  void draw_editor(Context& context, Form& form, size_t lines);
  void draw_examples(Context& context, Form& form);
  void draw_solution(Context& context, Form& form, float diagram_height);
  void draw_pan_controls(Form& form, const Rect& diagram, float overflow);

  std::array<Tab, 4> tabs_;
  solve::QuestionKind kind_ = solve::QuestionKind::logs;
  Stamps stamps_ = Stamps::both;
  float pan_ = 0;
  std::string run_failure_;
  PageScroll editor_scroll_;
  PageScroll solution_scroll_;
};

}  // namespace paxoscope::ui
