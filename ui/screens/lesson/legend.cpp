// The legend of a lesson: only what is on the screen.
#include <algorithm>
#include <functional>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/look.h"

namespace paxoscope::ui {
namespace {

struct Sign {
  std::string words;
  float width;  ///< of the mark, CSS pixels
  std::function<void(const Rect&)> draw;
};

/// Terms, ballots or views that give what is on the screen its colours, oldest first, each as its label and its colour once.
std::vector<Epoch> epochs_of(const LessonLook& look) {
  std::vector<Epoch> epochs, different;
  for (const ServerView& server : look.seen.servers) {
    if (server.epoch) epochs.push_back(server.epoch);
    for (const LogCell& cell : server.cells) epochs.push_back(cell.epoch);
  }
  std::sort(epochs.begin(), epochs.end());
  for (const Epoch& epoch : epochs) {
    const auto alike = [&](const Epoch& other) {
      return epoch_label(other) == epoch_label(epoch) && colours_of(other, look.timeline).stroke == colours_of(epoch, look.timeline).stroke;
    };
    if (std::none_of(different.begin(), different.end(), alike)) different.push_back(epoch);
  }
  return different;
}

std::vector<Sign> signs_of(const LessonLook& look) {
  const Drawn& drawn = look.drawn;
  const EpochColours colours = colours_of({}, look.timeline);  // a sign means the same in every colour
  const ProtocolWords& words = look.seen.words;
  const bool brief = look.form == LessonForm::phone || look.form == LessonForm::small;
  Canvas& list = canvas();
  std::vector<Sign> signs;
  const auto sign = [&](bool there, std::string what, float width, std::function<void(const Rect&)> draw) {
    if (there) signs.push_back({std::move(what), width, std::move(draw)});
  };
  const auto capsule = [&list, colours](ImU32 fill) {
    return [&list, colours, fill](const Rect& r) {
      rounded_rect(list, r, r.height() / 2, fill, colours.stroke, line_width(1.5f));
    };
  };
  const auto cell = [&list](ImU32 fill, ImU32 stroke) {
    return [&list, fill, stroke](const Rect& r) { rounded_rect(list, r, px(4), fill, stroke, line_width(1.5f)); };
  };
  const auto leads = std::find_if(look.seen.servers.begin(), look.seen.servers.end(),
                                  [](const ServerView& server) { return server.role == Role::leader; });
  sign(drawn.leader, leads == look.seen.servers.end() ? "leader" : role_word(*leads), 1.4f, [&list, colours](const Rect& r) {
    crown(list, {r.middle().x, r.middle().y + px(1)}, r.width(), colours.stroke, true);
  });
  sign(drawn.request, drawn.unlabelled_request.empty() ? "message" : drawn.unlabelled_request, 2, capsule(colours.fill));
  sign(drawn.answer, drawn.unlabelled_reply.empty() ? "reply" : drawn.unlabelled_reply, 2, capsule(ink.bg0));
  sign(drawn.final, words.final, 1.9f, [&list, colours](const Rect& r) {
    list.AddRectFilled(r.min, r.max, colours.fill, px(4));
    list.AddRectFilled({r.min.x + px(3), r.max.y - px(3)}, {r.max.x - px(3), r.max.y - px(1)}, colours.stroke);
  });
  sign(drawn.stored, brief || one_value(look.seen) ? words.stored : concat(words.stored, ", not ", words.final), 1.9f, cell(ink.bg0, colours.stroke));
  sign(drawn.replaced, "will be overwritten", 1.9f, [&list, colours](const Rect& r) {
    hatch(list, r, with_alpha(colours.stroke, 0.35f), px(5));
    dashed_rect(list, r, px(4), colours.stroke, line_width(1.5f), px(4), px(3));
  });
  sign(look.form == LessonForm::small && drawn.missing, "missing", 1.9f, cell(0, ink.line2));
  const std::vector<Epoch> epochs = epochs_of(look);
  const float chip = 0.6f * static_cast<float>(epochs.empty() ? 1 : epoch_label(epochs.back()).size()) + 0.5f;
  const auto alike = [](const Epoch& a, const Epoch& b) { return epoch_label(a) == epoch_label(b); };
  const bool shared = std::adjacent_find(epochs.begin(), epochs.end(), alike) != epochs.end();  // by two candidates
  sign(drawn.term && (!brief || signs.size() < 3) && epochs.size() < 9, concat(words.epoch, shared ? " (one colour per candidate)" : ""), (chip + 0.3f) * static_cast<float>(epochs.size()) - 0.3f,
       [&, epochs, chip](const Rect& r) {
         const float size = look.sizes.legend, wide = px(size * chip), middle = r.middle().y;
         float x = r.min.x;
         for (const Epoch& epoch : epochs) {
           const EpochColours own = colours_of(epoch, look.timeline);
           rounded_rect(list, {x, middle - px(size * 0.62f)}, {x + wide, middle + px(size * 0.62f)}, px(4), own.fill, own.stroke, line_width(1));
           text(list, {x + wide / 2, middle}, Align::centre, Font::mono, size, ink.text, epoch_label(epoch));
           x += wide + px(size * 0.3f);
         }
       });
  sign(drawn.boundary && look.form == LessonForm::wide, concat(words.final, " up to here"), 0.3f, [&list](const Rect& r) {
    list.AddRectFilled({r.min.x, r.min.y - px(2)}, {r.min.x + line_width(2), r.max.y + px(2)}, ink.text);
  });
  sign(drawn.cut, "failed link", 2.2f, [&list](const Rect& r) {
    const float y = r.middle().y, x = r.middle().x;
    dashed_line(list, {r.min.x, y}, {x - px(6), y}, ink.danger, line_width(1.5f), px(3), px(4));
    dashed_line(list, {x + px(6), y}, {r.max.x, y}, ink.danger, line_width(1.5f), px(3), px(4));
    for (const float way : {-3.0f, 3.0f}) list.AddLine({x + px(way), r.min.y}, {x + px(way), r.max.y}, ink.danger, line_width(2));
  });
  sign(drawn.down, "down", 1.3f, [&list](const Rect& r) {
    dashed_circle(list, r.middle(), r.width() / 2, ink.line2, line_width(1.5f), px(4), px(3));
  });
  sign(drawn.target, "select one of these", 1.3f, [&list](const Rect& r) {
    dashed_circle(list, r.middle(), r.width() / 2, ink.accent, line_width(1.5f), px(4), px(3));
  });
  return signs;
}

}  // namespace

void draw_lesson_legend(const Rect& row, const LessonLook& look) {
  const float size = look.sizes.legend, gap = px(size * 2), middle = row.middle().y;
  std::vector<Sign> signs = signs_of(look);
  const auto width_of = [&](const Sign& sign) {
    return px(sign.width * size) + px(size * 0.6f) + text_width(Font::regular, size, sign.words);
  };
  const auto total = [&] {
    float sum = -gap;
    for (const Sign& sign : signs) sum += width_of(sign) + gap;
    return sum;
  };
  while (signs.size() > 1 && total() > row.width() - px(24)) signs.pop_back();
  float x = std::round((row.min.x + row.max.x - total()) / 2);
  for (const Sign& sign : signs) {
    const float mark = px(sign.width * size);
    sign.draw(around({std::round(x + mark / 2), std::round(middle)}, std::round(mark / 2), px(size * 0.5f)));
    text({x + mark + px(size * 0.6f), middle}, Font::regular, size, ink.text2, sign.words);
    x += width_of(sign) + gap;
  }
}

}  // namespace paxoscope::ui
