#include "ui/screens/lab/step_text.h"

#include <algorithm>

namespace paxoscope::ui {
namespace {

constexpr TextStyle kHeadlineStyles[] = {{Font::semibold, 20, 25},
                                         {Font::semibold, 18, 22},
                                         {Font::semibold, 16, 20},
                                         {Font::semibold, 14, 18},
                                         {Font::semibold, 12, 15}};
constexpr TextStyle kReasonsStyles[] = {
    {Font::regular, 15, 19}, {Font::regular, 14, 18}, {Font::regular, 13, 16}};

/// Returns `content` without its last sentence; empty if it has only one.
std::string_view without_last_sentence(std::string_view content) {
  for (size_t end = content.size(); end-- > 1;)
    if (content[end] == ' ' && std::string_view(".?!").find(content[end - 1]) != std::string_view::npos)
      return content.substr(0, end);
  return {};
}

/// Returns the whole sentences at the beginning of `content` that fit.
std::string_view fitting_sentences(std::string_view content, const TextStyle& style, float width,
                                   float height) {
  while (!content.empty() && wrapped_text(nullptr, {}, width, style, content) > height)
    content = without_last_sentence(content);
  return content;
}

}  // namespace

StepText fit_step_text(std::string_view headline, std::string_view reasons, const StepTextBox& box,
                       float max_size) {
  StepText fitted;
  for (const TextStyle& style : kHeadlineStyles) {
    if (style.size > max_size) continue;
    fitted.headline_style = style;
    fitted.headline = fitting_sentences(headline, style, box.headline_width, box.height);
    fitted.headline_height = wrapped_text(nullptr, {}, box.headline_width, style, fitted.headline);
    // Smaller type is better than a headline that leaves no line for the reasons.
    const bool leaves_a_line = reasons.empty() || fitted.headline_height + px(19) <= box.height;
    if (fitted.headline == headline && (leaves_a_line || style.size <= 14)) break;
  }
  fitted.complete = fitted.headline == headline;
  if (!fitted.complete) return fitted;

  const float room = box.height - std::max(fitted.headline_height, box.min_headline_height);
  for (const TextStyle& style : kReasonsStyles) {
    if (style.size >= fitted.headline_style.size) continue;
    const std::string_view sentences = fitting_sentences(reasons, style, box.width, room);
    if (sentences.size() <= fitted.reasons.size()) continue;
    fitted.reasons = sentences;
    fitted.reasons_style = style;
    if (sentences == reasons) break;
  }
  fitted.complete = fitted.reasons == reasons;
  return fitted;
}

}  // namespace paxoscope::ui
