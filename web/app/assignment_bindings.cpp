// Bindings through which the page opens an assignment, keeps it in the URL and reports it to an LMS.
#include <emscripten/bind.h>

#include "web/app/screen.h"

namespace paxoscope::web {
namespace {

/// Returns an error message, or "" if the assignment is shown.
std::string open_assignment_link(const std::string& text, const std::string& code) {
  const auto opened = Screen::instance().app().open_assignment(text, code);
  return opened ? "" : opened.error().text;
}

/// Returns {path, code, handedIn, reached}, or null unless a student's assignment is shown.
emscripten::val shown_assignment() {
  const ui::AssignmentScreen* screen = Screen::instance().app().shown_assignment();
  if (screen == nullptr || screen->mode() != ui::AssignmentMode::student) return emscripten::val::null();
  emscripten::val value = emscripten::val::object();
  value.set("path", screen->link_path());
  value.set("code", screen->attempt() != nullptr ? screen->attempt()->code() : std::string());
  value.set("handedIn", screen->handed_in().code);
  value.set("reached", screen->handed_in().reached);
  return value;
}

/// Returns the title of an assignment as the teacher wrote it, or "" if `text` is not valid.
std::string assignment_title(const std::string& text) {
  const auto task = assignment::parse_assignment(text);
  if (!task) return "";
  const auto variant = assignment::make_variant(*task, 0);
  return variant ? variant->title : "";
}

bool is_assignment_name(const std::string& name) {
  return ui::names_assignment(name);
}

void set_lms_student(const std::string& name, const std::string& number) {
  Screen::instance().app().set_lms_student({name, number});
}

}  // namespace

EMSCRIPTEN_BINDINGS(paxoscope_assignments) {
  emscripten::function("namesAssignment", &is_assignment_name);
  emscripten::function("openAssignment", &open_assignment_link);
  emscripten::function("assignment", &shown_assignment);
  emscripten::function("assignmentTitle", &assignment_title);
  emscripten::function("setLmsStudent", &set_lms_student);
}

}  // namespace paxoscope::web
