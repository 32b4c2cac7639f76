#include "ui/views/common/fields.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "base/words.h"
#include "ui/kit/field_window.h"
#include "ui/kit/fonts.h"
#include "ui/kit/values.h"

namespace paxoscope::ui {
namespace {

constexpr float kFieldGap = 8, kCaptionHeight = 20;
constexpr size_t kMaxNumberBytes = 12, kMaxLineBytes = 200, kMaxLinesBytes = 32768;

float field_height() {
  return px(phone() ? 44 : 28);
}

}  // namespace

Result<int64_t> parse_decimal(std::string_view typed, const NumberFormat& format) {
  const size_t first = typed.find_first_not_of(' ');
  if (first == std::string_view::npos && format.unset != nullptr) return kUnsetNumber;
  if (first != std::string_view::npos) typed = typed.substr(first, typed.find_last_not_of(' ') + 1 - first);
  int64_t value = 0, place = format.scale;
  bool in_fraction = false, has_digit = false, valid = true;
  for (const char character : typed) {
    if (character == '.' && !std::exchange(in_fraction, true)) continue;
    if (in_fraction) place /= 10;
    valid = character >= '0' && character <= '9' && (place > 0 || character == '0') && value <= format.max;
    if (!valid) break;
    has_digit = true;
    value = (in_fraction ? value : value * 10) + (character - '0') * place;
  }
  if (valid && has_digit && value >= format.min && value <= format.max) return value;
  return fail(concat(
      "must be a ", format.scale == 1 ? "whole " : "", "number from ",
      format_decimal(format.min, format.scale), " to ", format_decimal(format.max, format.scale),
      *format.unit == 0 || *format.unit == '%' ? "" : " ", format.unit,
      place == 0 && format.scale > 1 ? concat(", in steps of ", format_decimal(1, format.scale)) : ""));
}

Fields::Fields(Context& context, FieldState& state, const Rect& area, float css_max_width)
    : context_(context), state_(state), area_(area), left_(area.min.x + px(16)) {
  right_ = std::min(area.max.x - px(16), left_ + px(css_max_width));
  state_.scroll.begin(context, area);
  within_.emplace(context, area_);  // Within keeps a pointer, and `area` may be a temporary.
  bottom_ = state_.scroll.top();
}

void Fields::finish() {
  within_.reset();
  state_.scroll.end(bottom_ + px(kFieldGap) - state_.scroll.top());
  state_.invalid = std::move(still_invalid_);
  if (menu_entries_.empty()) return;
  const int chosen = popup_menu(context_, "setup menu", menu_corner_, {{0, 0}, ImGui::GetIO().DisplaySize},
                                "", menu_entries_);
  if (chosen == kMenuOpen) return;
  context_.animating = true;
  if (chosen == kMenuClosed)
    state_.open_menu.clear();
  else
    state_.menu_choice = static_cast<size_t>(chosen);
}

bool Fields::keep_visible(const Rect& rect) {
  const Rect part{rect.min, {rect.max.x, std::min(rect.max.y, rect.min.y + area_.height() - px(4))}};
  if (!inside(part, area_)) state_.scroll.reveal(context_, part.min.y - px(1), part.max.y + px(1));
  return part.max.y == rect.max.y;
}

Rect Fields::row(float height) {
  const float top = bottom_;
  bottom_ += height + px(6);
  return {{left_, top}, {right_, top + height}};
}

void Fields::section(std::string_view title, std::string_view hint) {
  if (std::exchange(has_section_, true)) {
    bottom_ += px(6);
    hairline(canvas(), {area_.min.x, bottom_}, {area_.max.x, bottom_}, ink.line);
  }
  const float middle = bottom_ + px(19);
  const float used = text({left_, middle}, Font::semibold, 14, ink.text, title);
  if (used + px(12) + text_width(Font::regular, 12, hint) <= width())
    text(canvas(), {right_, middle}, Align::right, Font::regular, 12, ink.text2, hint);
  context_.semantics.add(concat("setup section ", title), SemanticRole::heading, title, hint,
                         {left_, middle - px(10)}, {right_, middle + px(10)});
  bottom_ += px(32);
}

void Fields::columns(int count) {
  cell_ = row(px(kCaptionHeight) + field_height());
  cell_.max.x = left_ + std::floor((width() + px(kFieldGap)) / static_cast<float>(count)) - px(kFieldGap);
}

float Fields::columns_height(int rows) {
  return static_cast<float>(rows) * (px(kCaptionHeight) + field_height() + px(6)) + px(kFieldGap);
}

Rect Fields::next_field(std::string_view caption) {
  elided_text({cell_.min.x, cell_.min.y + px(8)}, Font::regular, 12, ink.text2, caption, cell_.width());
  const Rect box{{cell_.min.x, cell_.min.y + px(kCaptionHeight)}, cell_.max};
  const float pitch = cell_.width() + px(kFieldGap);
  cell_.min.x += pitch;
  cell_.max.x += pitch;
  return box;
}

void Fields::draw_frame(const std::string& name, const Rect& box) const {
  const ImU32 stroke = state_.invalid.contains(name)                        ? ink.danger
                       : state_.editing == name || state_.open_menu == name ? ink.accent
                                                                            : ink.line2;
  rounded_rect(canvas(), box, px(6), ink.bg0, stroke, px(1));
}

bool Fields::press(const std::string& name, const Rect& rect, std::string_view value, SemanticRole role,
                   bool selected) {
  const std::string key = "setup " + name;
  const bool pressed = hot_area(context_, key, rect, name, value, role, selected ? 1 : 0);
  const bool gained_focus = context_.semantics.focused(key) && std::exchange(state_.focused, key) != key;
  if (pressed || gained_focus)
    state_.scroll.reveal(context_, rect.min.y - px(kCaptionHeight), rect.max.y + px(6));
  if (!pressed || state_.editing == name) return false;
  state_.editing.clear();
  context_.animating = true;
  return true;
}

/// Begins to edit `typed` when the field is pressed. `value` is what a screen reader says.
void Fields::offer_edit(const std::string& name, const Rect& box, std::string_view value, std::string typed) {
  constexpr int kFocusFrames = 5;
  const bool pressed = press(name, box, value);
  context_.semantics.mark_starts_typing();
  if (!pressed) return;
  state_.editing = name;
  state_.typed = std::move(typed);
  state_.frames_to_focus = kFocusFrames;
}

/// Runs ImGui's text input on `state_.typed`, and returns true if the text has changed. Only the field that
/// has the keyboard gets one, because ImGui's windows lie above the canvas and its menus.
bool Fields::run_input(const Rect& box, bool multiline, size_t max_bytes) {
  Rect shown = state_.scroll.clipped(box);
  // A long error or a change in the cluster's size can push the text box out of view for the one frame before
  // it is scrolled back. It must keep the keyboard meanwhile, or the rest of the text would act as shortcuts.
  if (const float top = area_.max.y - px(40); multiline && shown.height() < px(40))
    shown = {{box.min.x, top}, {box.max.x, area_.max.y}};
  const bool starting = state_.frames_to_focus > 0;
  std::vector<char> buffer(std::max(max_bytes, state_.typed.size()) + 1);
  std::copy(state_.typed.begin(), state_.typed.end(), buffer.begin());
  bool active = false;
  if (shown.height() >= px(20)) {
    const float padding = multiline ? lines_padding() : std::floor((box.height() - line_height()) / 2);
    if (const FieldWindow window("##setup field", shown, {px(10), padding}); window.visible()) {
      const std::string id = "##" + state_.editing;
      ImGui::PushFont(font(Font::mono, 13));
      if (starting) focus_next_field();
      if (multiline) {
        // Pasted tabs separate a spreadsheet's cells.
        const ImGuiInputTextFlags flags =
            (starting ? ImGuiInputTextFlags_CallbackAlways : 0) | pasted_tabs_flag();
        ImGui::InputTextMultiline(id.c_str(), buffer.data(), buffer.size(), {shown.width(), shown.height()},
                                  flags, move_cursor_to_end);
      } else {
        ImGui::SetNextItemWidth(shown.width());
        ImGui::InputText(id.c_str(), buffer.data(), buffer.size(), ImGuiInputTextFlags_AutoSelectAll);
      }
      active = ImGui::IsAnyItemActive();
      ImGui::PopFont();
    }
  }
  state_.frames_to_focus = active ? 0 : std::max(state_.frames_to_focus - 1, 0);
  if (!active && state_.frames_to_focus == 0) state_.editing.clear();
  const bool changed = state_.typed != buffer.data();
  state_.typed = buffer.data();
  use_letters(state_.typed);
  context_.animating |= starting || !active || changed;
  return changed;
}

std::optional<int64_t> Fields::edit_number(const std::string& name, const Rect& box, int64_t value,
                                           const NumberFormat& format, Align align) {
  std::string shown = value == kUnsetNumber ? "" : format_decimal(value, format.scale);
  if (const auto invalid = state_.invalid.find(name); invalid != state_.invalid.end()) {
    shown = invalid->second.typed;
    still_invalid_.insert(*invalid);
  }
  const bool is_unset = shown.empty() && format.unset != nullptr;
  offer_edit(name, box, is_unset ? format.unset : concat(shown, *format.unit == 0 ? "" : " ", format.unit),
             shown);
  if (state_.editing != name) {
    const ImVec2 at{align == Align::centre ? box.middle().x : box.min.x + px(10), box.middle().y};
    elided_text(at, is_unset ? Font::regular : Font::mono, 13, is_unset ? ink.text2 : ink.text,
                is_unset ? format.unset : shown, box.width() - px(10), align);
    return std::nullopt;
  }
  if (!run_input(box, false, kMaxNumberBytes)) return std::nullopt;
  const Result<int64_t> parsed = parse_decimal(state_.typed, format);
  still_invalid_.erase(name);
  if (parsed) return *parsed;
  still_invalid_[name] = {state_.typed, concat(name, " ", parsed.error().text, ".")};
  return std::nullopt;
}

std::optional<int64_t> Fields::number(const std::string& name, int64_t value, const NumberFormat& format,
                                      std::string_view caption) {
  Rect box = next_field(caption.empty() ? name : caption);
  draw_frame(name, box);
  box.max.x -= px(10) + text(canvas(), {box.max.x - px(8), box.middle().y}, Align::right, Font::regular, 12,
                             ink.text2, format.unit);
  return edit_number(name, box, value, format, Align::left);
}

std::optional<int64_t> Fields::stepper(const std::string& name, std::string_view noun, int64_t value,
                                       const NumberFormat& format) {
  const Rect box = next_field(name);
  draw_frame(name, box);
  const float side = px(phone() ? 44 : 32);
  std::optional<int64_t> result;
  const auto step = [&](const Rect& rect, const char* verb, const char* shape, int64_t next) {
    const bool enabled = next >= format.min && next <= format.max;
    text(canvas(), rect.middle(), Align::centre, Font::icon, 12, enabled ? ink.text : ink.text3, shape);
    if (press(concat(verb, " a ", noun), rect) && enabled) result = next;
  };
  step({box.min, {box.min.x + side, box.max.y}}, "Remove", icon::minus, value - 1);
  const std::optional<int64_t> typed = edit_number(
      name, {{box.min.x + side, box.min.y}, {box.max.x - side, box.max.y}}, value, format, Align::centre);
  step({{box.max.x - side, box.min.y}, box.max}, "Add", icon::plus, value + 1);
  if (result) still_invalid_.erase(name);
  return result ? result : typed;
}

bool Fields::line(const std::string& name, std::string& value, std::string_view example, bool is_valid) {
  const Rect box = next_field(name);
  draw_frame(name, box);
  if (!is_valid) rounded_rect(canvas(), box, px(6), 0, ink.danger, px(1));
  offer_edit(name, box, value, value);
  if (state_.editing != name) {
    elided_text({box.min.x + px(10), box.middle().y}, value.empty() ? Font::regular : Font::mono, 13,
                value.empty() ? ink.text2 : ink.text, value.empty() ? example : value, box.width() - px(16));
    return false;
  }
  if (!run_input(box, false, kMaxLineBytes)) return false;
  value = state_.typed;
  return true;
}

std::optional<size_t> Fields::select(const std::string& name, const std::vector<std::string>& options,
                                     size_t current, std::string_view caption) {
  const Rect box = next_field(caption.empty() ? name : caption);
  draw_frame(name, box);
  const std::string shown = current < options.size() ? options[current] : "Various";
  elided_text({box.min.x + px(10), box.middle().y}, Font::semibold, 13, ink.text, shown,
              box.width() - px(32));
  text(canvas(), {box.max.x - px(14), box.middle().y}, Align::centre, Font::icon, 11, ink.text2,
       icon::chevron_down);
  if (state_.open_menu == name && state_.menu_choice) {
    state_.open_menu.clear();
    context_.animating = true;
    const std::optional<size_t> chosen = std::exchange(state_.menu_choice, std::nullopt);
    if (chosen < options.size()) return chosen;
  }
  if (state_.open_menu == name) {
    menu_corner_ = {box.min.x, box.max.y + px(4)};
    for (size_t i = 0; i < options.size(); ++i)
      menu_entries_.push_back({.label = options[i], .checked = i == current});
  }
  // The menu appears in the next frame, so that the click that opens it does not close it.
  if (press(concat(name, ": ", shown), box)) state_.open_menu = name;
  return std::nullopt;
}

void Fields::unavailable(const std::string& name, std::string_view reason, std::string_view caption) {
  const Rect box = next_field(caption.empty() ? name : caption);
  rounded_rect(canvas(), box, px(6), 0, ink.line, px(1));
  elided_text({box.min.x + px(10), box.middle().y}, Font::regular, 12, ink.text2, reason,
              box.width() - px(14));
  context_.semantics.add("setup " + name, SemanticRole::text, name, reason, box);
}

float Fields::line_height() {
  return font(Font::mono, 13)->FontSize;
}

bool Fields::lines(const std::string& name, const Rect& box, std::string& value, std::string_view example) {
  offer_edit(name, box, value, value);
  const bool editing = state_.editing == name;
  const bool changed = editing && run_input(box, true, kMaxLinesBytes);
  if (changed) value = state_.typed;
  if (editing && !value.empty()) return changed;
  std::string_view rest = value.empty() ? example : value;
  const float step = line_height();
  for (ImVec2 at{box.min.x + px(10), box.min.y + lines_padding() + step / 2};
       !rest.empty() && at.y < box.max.y - step / 2; at.y += step) {
    elided_text(at, Font::mono, 13, value.empty() ? ink.text3 : ink.text, take_until(rest, '\n'),
                box.width() - px(12));
  }
  return changed;
}

}  // namespace paxoscope::ui
