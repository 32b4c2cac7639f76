#include "ui/screens/lecture/lecture_editor.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "analysis/story/demonstrations.h"
#include "base/plain_line.h"
#include "base/text.h"
#include "ui/kit/checkbox.h"
#include "ui/screens/lecture/lecture_parts.h"
#include "ui/screens/lecture/part_row.h"
#include "ui/screens/work/work_card.h"

namespace paxoscope::ui {
namespace {

/// Returns whether the text has changed.
bool edit_lecture_line(Form& form, std::string_view label, std::string& value, size_t max_bytes) {
  const Rect caption = form.row(px(20));
  text({caption.min.x, caption.min.y + px(8)}, Font::regular, 13, ink.text2, label);
  std::string typed = value;
  form.text_box(label, typed, {.max_bytes = max_bytes});
  if (typed == value) return false;
  typed = plain_line(typed);
  if (typed.size() <= max_bytes) value = std::move(typed);
  return true;
}

bool toggle_lecture_flag(Context& context, Form& form, std::string_view label, bool& flag) {
  const Rect row = form.row(px(phone() ? 44 : 32));
  const Rect box{row.min, {std::min(row.min.x + checkbox_width(label), row.max.x), row.max.y}};
  form.follow_focus(label, box);
  if (!checkbox(context, label, box, label, flag)) return false;
  flag = !flag;
  return true;
}

}  // namespace

void LectureEditor::draw(Context& context, Form& form, OpenLecture& open, Shell& shell) {
  Lecture lecture = open.lecture();
  has_edit_ = edit_lecture_line(form, "Title of the lecture", lecture.title, kMaxLectureTitleBytes);
  has_edit_ |= toggle_lecture_flag(context, form, "Show futures and the shadow log", lecture.shows_futures);
  form.space(6);
  for (size_t i = 0; i < lecture.parts.size(); ++i) draw_part(context, form, lecture, i);
  if (removed_ && form.action("Put the removed part back")) {
    selected_ = std::min(removed_->first, lecture.parts.size());
    lecture.parts.insert(lecture.parts.begin() + static_cast<ptrdiff_t>(*selected_),
                         std::move(removed_->second));
    removed_.reset();
    has_edit_ = true;
  }
  form.heading(selected_ ? concat("Add after part ", *selected_ + 1) : "Add a part");
  if (const std::optional<Result<LecturePart>> added = draw_shelf(form, shell.work); added && !*added) {
    shell.notice.show_error(concat("That cannot be a part: ", added->error().text, "."));
  } else if (added) {
    selected_ = selected_ ? *selected_ + 1 : lecture.parts.size();
    lecture.parts.insert(lecture.parts.begin() + static_cast<ptrdiff_t>(*selected_), **added);
    shelf_ = Shelf::none;
    has_edit_ = true;
  }
  if (!has_edit_) return;
  context.animating = true;
  if (const Result<void> saved = open.edit(std::move(lecture), shell.work, shell.now_ms()); !saved) {
    shell.notice.show_error(saved.error().text);
    selected_.reset();
  }
}

void LectureEditor::draw_part(Context& context, Form& form, Lecture& lecture, size_t position) {
  const float side = px(phone() ? 44 : 32);
  const Rect row = form.row(part_row_height());
  const Rect card{row.min, {row.max.x - 2 * side - px(4), row.max.y}};
  if (draw_part_row(context, form, card, lecture.parts[position], position, selected_ == position)) {
    selected_ = selected_ == position ? std::nullopt : std::optional(position);
    context.animating = true;
  }
  for (const bool is_up : {true, false}) {
    const float left = row.max.x - side * (is_up ? 2 : 1);
    const size_t other = is_up ? position - 1 : position + 1;
    const std::string label = concat("Move part ", position + 1, is_up ? " up" : " down");
    form.follow_focus(label, row);
    if (!button(context, label, {{left, row.min.y}, {left + side, row.max.y - px(4)}}, ButtonStyle::plain,
                label, "", is_up ? icon::chevron_up : icon::chevron_down, other < lecture.parts.size()))
      continue;
    std::swap(lecture.parts[position], lecture.parts[other]);
    if (selected_ == position || selected_ == other) selected_ = position + other - *selected_;
    has_edit_ = true;
  }
  if (selected_ == position) draw_details(context, form, lecture, position);
}

void LectureEditor::draw_details(Context& context, Form& form, Lecture& lecture, size_t position) {
  using Kind = LecturePart::Kind;
  LecturePart& part = lecture.parts[position];
  const BuiltinScenario* builtin = find_builtin(part.inputs.name);
  const bool is_story = part.kind == Kind::run || (builtin != nullptr && builtin->minutes == 0);
  has_edit_ |= edit_lecture_line(form, "Title of this part", part.title, kMaxLectureTitleBytes);
  if (part.kind != Kind::builtin || is_story)
    has_edit_ |= edit_lecture_line(form, part.kind == Kind::slide ? "Text" : "Remark at its first step",
                                   part.remark, kMaxRemarkBytes);
  if (is_story)
    has_edit_ |= toggle_lecture_flag(context, form, "Let the class vote on what happens", part.has_vote);
  if (form.action(phone() ? "Show this part" : "Present from here"))
    ask(context,
        cmd::UseLecture{phone() ? cmd::UseLecture::Kind::show : cmd::UseLecture::Kind::present, position});
  if ((part.kind == Kind::run || (part.kind == Kind::lesson && !phone())) &&
      form.action(part.kind == Kind::run ? "Change it in the lab" : "Change it in the lesson editor"))
    ask(context, cmd::UseLecture{cmd::UseLecture::Kind::edit, position});
  if (form.action("Remove")) {
    removed_ = {position, std::move(part)};
    lecture.parts.erase(lecture.parts.begin() + static_cast<ptrdiff_t>(position));
    selected_.reset();
    has_edit_ = true;
  }
  form.space(10);
}

std::optional<Result<LecturePart>> LectureEditor::draw_shelf(Form& form, const WorkLibrary& library) {
  std::optional<Result<LecturePart>> added;
  if (form.action("Title slide")) added = LecturePart{.title = "Title"};
  constexpr std::pair<const char*, Shelf> kShelves[] = {{"From My work", Shelf::work},
                                                        {"Lesson", Shelf::lessons},
                                                        {"Ready-made experiment", Shelf::demonstrations},
                                                        {"Comparison", Shelf::comparisons}};
  for (const auto& [name, shelf] : kShelves)
    if (form.choice("Add", name, shelf_ == shelf)) shelf_ = shelf_ == shelf ? Shelf::none : shelf;
  form.space(4);
  // A long title would not fit a phone.
  const auto offers = [&](const std::string& title) {
    return form.action(shortened(Font::regular, 13, title, form.width() - px(40)), ButtonStyle::filled);
  };
  if (shelf_ == Shelf::work)
    form.paragraph("Whatever you do in the lab is saved in My work, and is then listed here.", ink.text2);
  if (shelf_ == Shelf::work)
    for (const WorkLibrary::Entry* entry : library.list())
      if (entry->summary && can_be_part(entry->summary->kind) && offers(work_name(*entry)))
        added = library.read(entry->key).and_then(item_part);
  if (shelf_ == Shelf::demonstrations)
    for (const Demonstration& one : demonstrations().subspan(1))
      if (offers(one.title)) added = run_part(*start_demonstration(one, {}));
  std::string_view track;
  for (const BuiltinScenario& builtin : all_builtins()) {
    const bool is_comparison = std::string_view(builtin.topic) == kComparisonTopic;
    if (shelf_ == Shelf::lessons ? builtin.minutes == 0 : shelf_ != Shelf::comparisons || !is_comparison)
      continue;
    if (shelf_ == Shelf::lessons && std::exchange(track, builtin.topic) != builtin.topic)
      form.paragraph(track, ink.text2);
    if (offers(builtin.title)) added = builtin_part(builtin);
  }
  return added;
}

}  // namespace paxoscope::ui
