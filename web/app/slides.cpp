// Bindings through which public/slides-dialog.js plans and draws figures for slides.
#include <emscripten/bind.h>

#include "ui/app/slides/slide_export.h"
#include "web/app/screen.h"

namespace paxoscope::web {
namespace {

/// A copy of the open lesson or run. `kind` is the number of a ui::SlideKind.
class SlideSession {
 public:
  /// Returns an error message, or "" if the other methods may be called.
  std::string open() {
    auto created = ui::SlideExport::create(Screen::instance().app());
    if (!created) return created.error().text;
    slides_ = std::move(*created);
    return "";
  }

  /// Returns {min, max, first, last}: the possible and the suggested range. Null if `kind` is not offered.
  emscripten::val range(int kind) const {
    const auto which = static_cast<ui::SlideKind>(kind);
    if (!slides_->offers(which)) return emscripten::val::null();
    emscripten::val value = emscripten::val::object();
    value.set("min", static_cast<unsigned>(slides_->bounds(which).first));
    value.set("max", static_cast<unsigned>(slides_->bounds(which).last));
    value.set("first", static_cast<unsigned>(slides_->suggestion(which).first));
    value.set("last", static_cast<unsigned>(slides_->suggestion(which).last));
    return value;
  }

  bool prepare(int kind) { return slides_->prepare(static_cast<ui::SlideKind>(kind)); }

  /// Chooses the figure to draw. Returns {frames, frameRate, maxMinutes}, with the frames of each shot, or
  /// {error}.
  emscripten::val plan(int kind, unsigned first, unsigned last, double speed) {
    emscripten::val value = emscripten::val::object(), frames = emscripten::val::array();
    auto planned = slides_->plan(static_cast<ui::SlideKind>(kind), {first, last}, speed);
    if (!planned) {
      value.set("error", planned.error().text);
      return value;
    }
    figure_ = std::move(*planned);
    for (unsigned shot = 0; shot < figure_.shots.size(); ++shot) frames.set(shot, figure_.shots[shot].frames);
    value.set("frames", frames);
    value.set("frameRate", ui::kAnimationFrameRate);
    value.set("maxMinutes", ui::kMaxAnimationMinutes);
    return value;
  }

  std::string draw(unsigned shot, bool captions, bool dark) {
    PAXO_ASSERT(shot < figure_.shots.size());
    const ui::SlideStyle style{captions, dark ? ui::ThemeName::dark : ui::ThemeName::light};
    std::string svg = figure_.draw(figure_.shots[shot], style);
    // Text is measured exactly only once its size and its characters are in the font atlas.
    if (Screen::instance().update_fonts()) svg = figure_.draw(figure_.shots[shot], style);
    return svg;
  }

 private:
  std::unique_ptr<ui::SlideExport> slides_;
  ui::Animation figure_;
};

}  // namespace

EMSCRIPTEN_BINDINGS(paxoscope_slides) {
  emscripten::class_<SlideSession>("SlideSession")
      .constructor<>()
      .function("open", &SlideSession::open)
      .function("range", &SlideSession::range)
      .function("prepare", &SlideSession::prepare)
      .function("plan", &SlideSession::plan)
      .function("draw", &SlideSession::draw);
}

}  // namespace paxoscope::web
