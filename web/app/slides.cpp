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

  std::string time(unsigned event) const { return time_label(slides_->time_of(event)); }

  std::string key() const { return slides_->run_key(); }
  std::string names() const { return slides_->typed_names(); }

  /// Returns an error message, or "".
  std::string rename(const std::string& typed) {
    const Result<void> renamed = slides_->rename_servers(typed);
    return renamed ? "" : renamed.error().text;
  }

  void show(const std::string& kind, bool shown) { slides_->show(kind, shown); }

  /// These two return JSON. The strip must have been prepared, and the moment must exist.
  std::string moments() const { return slides_->moments_json(); }
  std::string describe(unsigned branch, unsigned event) { return slides_->description_json({branch, event}); }

  void clear_moments() { slides_->strip().clear(); }
  void add_moment(unsigned branch, unsigned event, const std::string& heading, const std::string& caption) {
    slides_->strip().push_back({branch, event, heading, caption});
  }

  /// Chooses the figure to draw. Returns {frames, frameRate, maxMinutes, title, kinds: [{name, shown}]}, with
  /// the frames of each shot, or {error}.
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
    value.set("title", figure_.title);
    emscripten::val kinds = emscripten::val::array();
    unsigned count = 0;
    for (const std::string& name : slides_->kinds()) {
      emscripten::val item = emscripten::val::object();
      item.set("name", name);
      item.set("shown", slides_->shows(name));
      kinds.set(count++, item);
    }
    value.set("kinds", kinds);
    return value;
  }

  /// An animation ignores `title`, because each of its scenes has its own.
  std::string draw(unsigned shot, bool captions, bool dark, const std::string& title) {
    PAXO_ASSERT(shot < figure_.shots.size());
    ui::SlideStyle style{captions, dark ? ui::ThemeName::dark : ui::ThemeName::light};
    if (!figure_.title.empty()) style.title = title;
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
      .function("time", &SlideSession::time)
      .function("key", &SlideSession::key)
      .function("names", &SlideSession::names)
      .function("rename", &SlideSession::rename)
      .function("show", &SlideSession::show)
      .function("moments", &SlideSession::moments)
      .function("describe", &SlideSession::describe)
      .function("clearMoments", &SlideSession::clear_moments)
      .function("addMoment", &SlideSession::add_moment)
      .function("plan", &SlideSession::plan)
      .function("draw", &SlideSession::draw);
}

}  // namespace paxoscope::web
