#include "ui/screens/lesson/bare_comparison.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/sides.h"

namespace paxoscope::ui {
namespace {

/// Returns `style` in the largest size down to `min_size` at which `words` are at most `max_height` high.
SentenceStyle shrunk_to_fit(SentenceStyle style, float min_size, float width, float max_height,
                            std::string_view words) {
  const float line_share = style.css_line / style.css_size;
  while (style.css_size > min_size && sentence(nullptr, {0, 0}, width, style, words) > max_height) {
    style.css_size = std::max(min_size, style.css_size - 1);
    style.css_line = style.css_size * line_share;
  }
  return style;
}

/// Draws a block of text from the top of `box`, and registers it for screen readers. Returns where it ends.
float draw_block(Context& context, const char* key, const Rect& box, const SentenceStyle& style,
                 const std::string& words, std::vector<WordSpot>* spots = nullptr) {
  if (words.empty()) return box.min.y;
  const float bottom =
      box.min.y + sentence(&canvas(), box.min, box.width(), style, words, style.stale ? nullptr : spots);
  context.semantics.add(key, style.title ? SemanticRole::heading : SemanticRole::text, spoken(words), "",
                        box.min, {box.max.x, bottom});
  return bottom;
}

const Asked* open_question(const BareComparison& shown) {
  return shown.asked != nullptr && shown.asked->open ? shown.asked : nullptr;
}

void draw_lecture_legend(Context& context, const Rect& row, const BareComparison& shown, bool with_clock) {
  const LessonLook& look = *shown.looks[0];
  SymbolSet symbols = look.drawn;
  const SymbolSet& right = shown.looks[1]->drawn;
  symbols.bits |= right.bits;
  if (symbols.unlabelled_requests.empty()) symbols.unlabelled_requests = right.unlabelled_requests;
  if (symbols.unlabelled_replies.empty()) symbols.unlabelled_replies = right.unlabelled_replies;
  // Labels in the picture explain these, and the two protocols have different words for the states of
  // entries.
  for (const Symbol symbol : {Symbol::leader, Symbol::down, Symbol::decided, Symbol::accepted})
    symbols.remove(symbol);
  if (symbols.unlabelled_requests.empty()) symbols.remove(Symbol::request);
  if (symbols.unlabelled_replies.empty()) symbols.remove(Symbol::reply);
  const Frame frame = frame_of(context, look);
  std::vector<LegendItem> items = legend_items(symbols, frame, true);
  if (with_clock) {
    const auto draw_face = [](const Context& /*context*/, const Rect& rect) {
      clock_symbol(canvas(), rect.middle(), rect.width() / 2, ink.text2);
    };
    items.insert(items.begin(), {seconds(look.shown_us), 0.9f, draw_face});
    context.semantics.add("clock", SemanticRole::text, "Simulated time", seconds(look.shown_us), row);
  }
  draw_legend_row(context.with(frame), row, std::move(items), look.sizes.legend, Align::centre);
}

/// A lecture is laid out on a slide of 1280×720, which is centred in the view. Its clusters are in the same
/// place in every step, so that they neither move nor shrink when the answer is revealed.
BarePress draw_lecture_slide(Context& context, const Rect& view, const BareComparison& shown, Terms& terms) {
  const float unit = kLecture * scale();
  const ImVec2 origin{view.middle().x - 640 * unit, view.middle().y - 360 * unit};
  const auto box = [&](float left, float top, float right, float bottom) {
    return Rect{{std::round(origin.x + left * unit), std::round(origin.y + top * unit)},
                {std::round(origin.x + right * unit), std::round(origin.y + bottom * unit)}};
  };
  const LessonLook& look = *shown.looks[0];
  const bool moving = !look.rests;

  Rect head = box(32, 8, 1248, 150);
  const SentenceStyle title = shrunk_to_fit({36, 42, ink.text, true, ink.line2, Align::centre, moving}, 22,
                                            head.width(), px(43), shown.title);
  const float title_height = sentence(nullptr, head.min, head.width(), title, shown.title);
  const float room = head.height() - title_height;
  const SentenceStyle body = shrunk_to_fit({22, 27, ink.text2, false, 0, Align::centre, moving}, 18,
                                           head.width(), room, shown.caption);
  const float caption_height = sentence(nullptr, head.min, head.width(), body, shown.caption);
  const bool caption_fits = caption_height <= room;
  const float gap = std::floor((room - (caption_fits ? caption_height : 0)) / 3);
  head.min.y += gap;
  head.min.y = draw_block(context, "lesson title", head, title, shown.title) + gap / 2;
  if (caption_fits) {
    draw_block(context, "lesson text", head, body, shown.caption, &terms.spots);
  } else {
    context.semantics.add("lesson text", SemanticRole::text, spoken(shown.caption), "", head);
  }

  const Rect divider = box(640, 156, 640, 570);
  hairline(canvas(), divider.min, divider.max, ink.line);
  const bool with_status = draw_bare_sides(context, {box(16, 152, 636, 580), box(652, 152, 1272, 580)},
                                           shown.names, shown.looks, open_question(shown));

  BarePress press;
  Rect between;
  const Rect controls = shown.asked != nullptr ? box(32, 582, 1248, 618) : box(32, 640, 1248, 684);
  press.foot = draw_lecture_buttons(context, controls, shown.foot, 18, between);
  draw_lecture_legend(context, between, shown, with_status);
  context.semantics.add("lesson count", SemanticRole::text, shown.foot.note, "", box(0, 706, 1280, 716));
  if (shown.asked != nullptr)
    press.option = draw_option_row(context, box(32, 626, 1248, 694), look, *shown.asked);
  draw_progress(box(0, 708, 1280, 720), look, shown.foot);
  return press;
}

BarePress draw_phone_stack(Context& context, const Rect& view, const BareComparison& shown, Terms& terms) {
  constexpr float kMinCluster = 220;
  const LessonLook& look = *shown.looks[0];
  const bool moving = !look.rests;
  BarePress press;
  press.bar = {view.min, {view.max.x, view.min.y + px(56)}};
  const Rect foot{{view.min.x, view.max.y - px(look.sizes.foot)}, view.max};
  const size_t option_rows = shown.asked != nullptr ? (shown.asked->options.size() + 1) / 2 : 0;
  const float options_top =
      foot.min.y - px(look.sizes.option_pitch) * static_cast<float>(option_rows) - px(4);

  Rect head{{view.min.x + px(16), press.bar.max.y + px(8)},
            {view.max.x - px(16), options_top - px(2 * kMinCluster + 6)}};
  const SentenceStyle title = shrunk_to_fit({22, 27, ink.text, true, ink.line2, Align::left, moving}, 16,
                                            head.width(), px(46), shown.title);
  head.min.y = draw_block(context, "lesson title", head, title, shown.title) + px(2);
  const float verdict_height = shown.verdict ? px(34) : 0;
  const SentenceStyle body =
      shrunk_to_fit({16, 21, ink.body, false, 0, Align::left, moving}, 12, head.width(),
                    head.height() - verdict_height - (shown.because.empty() ? 0 : px(16)),
                    concat(shown.because, " ", shown.caption));
  head.min.y = draw_block(context, "lesson text", head, body, shown.caption, &terms.spots);
  head.min.y = draw_block(context, "lesson because", head, body, shown.because);
  if (shown.verdict) shown.verdict({head.min.x, head.min.y + px(18)});

  const float top = head.min.y + verdict_height + px(6);
  const float middle = std::round((top + options_top) / 2);
  hairline(canvas(), {head.min.x, middle}, {head.max.x, middle}, ink.line);
  draw_bare_sides(
      context,
      {Rect{{view.min.x, top}, {view.max.x, middle}}, Rect{{view.min.x, middle}, {view.max.x, options_top}}},
      shown.names, shown.looks, open_question(shown));
  if (shown.asked != nullptr) {
    // The question is the title here, so the options come without it.
    Asked options = *shown.asked;
    options.words.clear();
    press.option = draw_options(
        context, {{view.min.x, options_top + px(2)}, {view.max.x, foot.min.y - px(8)}}, look, options);
  }
  press.foot = draw_foot(context, foot, look, shown.foot);
  return press;
}

}  // namespace

const LessonSizes& bare_comparison_sizes(LessonForm form) {
  static const LessonSizes lecture = [] {
    LessonSizes sizes = sizes_of(LessonForm::lecture);
    sizes.option_words = 26 * kLecture;
    return sizes;
  }();
  static const LessonSizes phone = [] {
    LessonSizes sizes = sizes_of(LessonForm::phone);
    sizes.option = 44;
    sizes.option_pitch = 50;
    sizes.option_words = 14;
    sizes.foot = 68;
    sizes.next_height = 48;
    return sizes;
  }();
  return form == LessonForm::lecture ? lecture : phone;
}

BarePress draw_bare_comparison(Context& context, const Rect& view, const BareComparison& shown,
                               Terms& terms) {
  const LessonLook& look = *shown.looks[0];
  terms.spots.clear();
  const BarePress press = look.form == LessonForm::lecture ? draw_lecture_slide(context, view, shown, terms)
                                                           : draw_phone_stack(context, view, shown, terms);
  draw_terms(context, view, look, terms);
  return press;
}

}  // namespace paxoscope::ui
