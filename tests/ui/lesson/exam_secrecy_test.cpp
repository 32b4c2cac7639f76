// The exam screen gives no answer away before it should.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "base/text.h"
#include "tests/ui/shown.h"
#include "ui/chrome/lms_package.h"

namespace paxoscope::ui {
namespace {

/// Makes the app behave as in a SCORM package for the rest of the scope.
struct LmsPackageScope {
  LmsPackageScope() { use_lms_package(true); }
  ~LmsPackageScope() { use_lms_package(false); }
  LmsPackageScope(const LmsPackageScope&) = delete;
  LmsPackageScope& operator=(const LmsPackageScope&) = delete;
};

TEST_CASE("an exam in an LMS package reveals its score and nothing else") {
  const LmsPackageScope package;
  Shown shown("quorum-loss", 0, 1440);
  REQUIRE(shown.app.open_exam("exam-9-1-2"));
  shown.settle();
  for (const char* button : {"Submit", "Finish"}) {
    CHECK(shown.find("Share") == nullptr);
    shown.press("Answer: These quorums are unsafe");
    shown.press(button);
  }
  CHECK(shown.find("1 of 2 correct") != nullptr);
  CHECK(shown.count("1: ") == 0);
  CHECK(shown.find("Share") == nullptr);
  CHECK(shown.find("Open the lab") == nullptr);
  CHECK(shown.drawn(ink.ok) == 0);
  CHECK(shown.drawn(ink.danger) == 0);
}

TEST_CASE("practice in an LMS package still explains each answer") {
  const LmsPackageScope package;
  Shown shown("quorum-loss", 0, 1440);
  REQUIRE(shown.app.open_exam("practice-9-1-1"));
  shown.settle();
  shown.press("Answer: These quorums are unsafe");
  shown.press("Check");
  CHECK(shown.find("See it happen") != nullptr);
}

TEST_CASE("no part of the screen is given a hidden log until the question is answered") {
  Shown shown("quorum-loss", 0, 1440);
  REQUIRE(shown.app.open_exam("practice-7-1-1"));
  shown.settle();
  const exam::Question question = exam::make_question(7, 1);
  const auto hidden = [&] { return shown.app.exam_screen().seen().servers[question.hidden - 1]; };
  CHECK(hidden().cells.empty());
  CHECK(hidden().log_length == 0);
  CHECK(hidden().decided_index == 0);
  shown.press("Answer: " + question.options.front().words);
  shown.press("Check");
  CHECK_FALSE(hidden().cells.empty());
}

}  // namespace
}  // namespace paxoscope::ui
