// Bindings through which public/slides-dialog.js plans and draws figures for slides.
#include <emscripten/bind.h>

#include "ui/app/slides/slide_export.h"
#include "ui/app/slides/strip_slide.h"
#include "web/app/screen.h"

namespace paxoscope::web {
namespace {

emscripten::val moment_value(const ui::StripMoment& moment) {
  emscripten::val value = emscripten::val::object();
  value.set("branch", static_cast<unsigned>(moment.branch));
  value.set("event", static_cast<unsigned>(moment.event));
  value.set("heading", moment.heading);
  value.set("caption", moment.caption);
  return value;
}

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

  std::string names() const { return slides_->typed_names(); }

  /// Returns an error message, or "".
  std::string rename(const std::string& typed) {
    const Result<void> renamed = slides_->rename_servers(typed);
    return renamed ? "" : renamed.error().text;
  }

  void show(const std::string& kind, bool shown) { slides_->show(kind, shown); }

  /// Returns {limit, branches: [{name, last}], choices: [{branch, event, label}], suggestion: [{branch,
  /// event}]}. The strip must have been prepared.
  emscripten::val moments() const {
    const ui::StripMoments& source = slides_->moments();
    emscripten::val value = emscripten::val::object(), branches = emscripten::val::array(),
                    choices = emscripten::val::array(), suggestion = emscripten::val::array();
    unsigned count = 0;
    for (const ui::StripMoments::Source& branch : source.branches()) {
      emscripten::val item = emscripten::val::object();
      item.set("name", slides_->named(branch.name));
      item.set("last", static_cast<unsigned>(branch.last_event));
      branches.set(count++, item);
    }
    count = 0;
    for (const ui::StripMoments::Choice& choice : source.choices()) {
      emscripten::val item = moment_value(choice.moment);
      item.set("label", slides_->named(choice.label));
      choices.set(count++, item);
    }
    count = 0;
    for (const ui::StripMoment& moment : source.suggestion()) suggestion.set(count++, moment_value(moment));
    value.set("limit", static_cast<unsigned>(ui::kMaxStripMoments));
    value.set("branches", branches);
    value.set("choices", choices);
    value.set("suggestion", suggestion);
    return value;
  }

  /// Returns {branch, event, heading, caption} with the default texts of a moment, which must exist.
  emscripten::val describe(unsigned branch, unsigned event) {
    return moment_value(slides_->described({branch, event}));
  }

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
