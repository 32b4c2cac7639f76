#include "web/app/screen.h"

#include <emscripten/emscripten.h>
#include <emscripten/html5.h>

#include <algorithm>
#include <utility>

#include "imgui_internal.h"
#include "engine/run/experiment_file.h"
#include "ui/kit/fonts.h"
#include "ui/kit/theme.h"
#include "web/app/glyphs.h"
#include "web/app/renderer.h"
#include "web/app/work.h"

// Implemented by the page (Module.onCopy); without it the text stays inside.
EM_JS(void, paxoscope_copy, (const char* text), {
  if (Module['onCopy']) Module['onCopy'](UTF8ToString(text));
});

// Implemented by the page (Module.onScenario), which fetches texts when they are wanted. 0: nobody takes care of it.
EM_JS(int, paxoscope_open_scenario, (const char* id), {
  if (!Module['onScenario']) return 0;
  Module['onScenario'](UTF8ToString(id));
  return 1;
});

// Implemented by the page (Module.onScenarioText), which needs the text for its links.
EM_JS(void, paxoscope_open_text, (const char* toml), {
  if (Module['onScenarioText']) Module['onScenarioText'](UTF8ToString(toml));
});

EM_JS(double, paxoscope_now_ms, (), { return Date.now(); });

// Implemented by the page (Module.onShare).
EM_JS(void, paxoscope_share, (const char* kind, const char* text, const char* title, const char* stem, double event), {
  if (Module['onShare']) Module['onShare'](UTF8ToString(kind), UTF8ToString(text), {'title': UTF8ToString(title), 'stem': UTF8ToString(stem), 'event': event});
});

// Implemented by the page (Module.onExam), which draws the questions of an exam ahead.
EM_JS(void, paxoscope_exam, (const char* id), {
  if (Module['onExam']) Module['onExam'](UTF8ToString(id));
});

// Implemented by the page (Module.onTextsWanted), which fetches the scenarios' texts for the search.
EM_JS(void, paxoscope_texts_wanted, (), {
  if (Module['onTextsWanted']) Module['onTextsWanted']();
});

namespace paxoscope::web {
namespace {

/// A wake after a long pause must not make anything jump.
constexpr double kLongestFrameMs = 100;
/// The Text view has no window of its own: here nothing needs to be scrolled.
constexpr int kTextWidth = 1600, kTextHeight = 2400;

/// ImGui tells one frame late that it began or stopped to edit text; without that frame the page would miss it.
bool text_input_changes() {
  return (GImGui->WantTextInputNextFrame > 0) != ImGui::GetIO().WantTextInput;
}

}  // namespace

Screen::ImGuiOwner::ImGuiOwner() {
  IMGUI_CHECKVERSION();
  ImGui::CreateContext();
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.LogFilename = nullptr;
  io.BackendFlags |= ImGuiBackendFlags_HasMouseCursors;
  io.BackendPlatformName = "paxoscope_web";
  io.MousePos = {-1e9f, -1e9f};
  io.ConfigInputTextCursorBlink = false;  // a blinking caret would cost a frame every half second
  io.SetClipboardTextFn = [](void*, const char* text) { paxoscope_copy(text); };  // Pastes arrive through App::paste().
  ui::set_glyph_rasterizer(draw_glyph_in_browser);
}

Screen::Screen() {
  ui::Platform& platform = app_.platform();
  platform.edits_text = true;
  platform.open_scenario = [](const std::string& id) { return paxoscope_open_scenario(id.c_str()) != 0; };
  platform.open_text = [](const std::string& toml) { paxoscope_open_text(toml.c_str()); };
  platform.now_ms = [] { return static_cast<uint64_t>(paxoscope_now_ms()); };
  platform.exam_changed = [](const std::string& id) { paxoscope_exam(id.c_str()); };
  platform.fetch_scenario_texts = [] { paxoscope_texts_wanted(); };
  platform.choose_files = [] { paxoscope_share("open", "", "", "", 0); };
  platform.start_search = search_in_worker;
  platform.find_counterexample = find_counterexample_in_worker;
  platform.share = [](const ui::ShareRequest& request) {
    paxoscope_share(ui::share_id(request).c_str(), request.text.c_str(), request.name.c_str(), file_stem(request.name).c_str(),
                    static_cast<double>(request.event));
  };
}

Screen& Screen::instance() {
  static Screen screen;
  return screen;
}

bool Screen::open_canvas(const char* selector) {
  EmscriptenWebGLContextAttributes attributes;
  emscripten_webgl_init_context_attributes(&attributes);
  attributes.majorVersion = 2;
  attributes.enableExtensionsByDefault = EM_FALSE;  // what else it is like, the page said when it opened it
  const auto context = emscripten_webgl_create_context(selector, &attributes);
  if (context <= 0) return false;
  context_ = static_cast<int>(context);
  return context_restored();
}

void Screen::context_lost() {
  drawable_ = fonts_uploaded_ = false;
}

bool Screen::context_restored() {
  if (emscripten_webgl_make_context_current(context_) != EMSCRIPTEN_RESULT_SUCCESS) return false;
  drawable_ = start_renderer();
  app_.wake();
  return drawable_;
}

void Screen::set_size(int width, int height, float scale) {
  width_ = width;
  height_ = height;
  ratio_ = std::clamp(scale, 0.5f, 4.0f);
  scale_ = textual_ ? 1 : ratio_;
  textual_ ? app_.set_size(kTextWidth, kTextHeight, 1) : app_.set_size(width, height, scale_);
}

void Screen::set_textual(bool on) {
  textual_ = on;
  set_size(width_, height_, ratio_);
}

void Screen::rebuild_fonts() {
  ui::set_scale(app_.drawn_scale());
  ui::build_needed_fonts();
  fonts_uploaded_ = false;
}

bool Screen::update_fonts() {
  const bool due = ui::fonts_scale() != app_.drawn_scale() || ui::fonts_due();
  if (due) rebuild_fonts();
  return due;
}

bool Screen::frame(double now_ms) {
  if (!textual_ && (!drawable_ || width_ <= 0 || height_ <= 0)) return false;
  ++frames_;
  ImGuiIO& io = ImGui::GetIO();
  const double passed_ms = last_ms_ > 0 ? std::clamp(now_ms - last_ms_, 1.0, kLongestFrameMs) : 16;
  io.DeltaTime = static_cast<float>(passed_ms / 1000);
  last_ms_ = now_ms;
  if (ui::fonts_scale() == 0) {
    // A frame that is not drawn finds the fonts that the first picture needs, without waiting for the browser's next frame.
    rebuild_fonts();
    app_.frame(now_ms / 1000);
  }
  update_fonts();

  const double began_ms = emscripten_get_now();
  const bool more = app_.frame(now_ms / 1000);
  cost_ms_ = emscripten_get_now() - began_ms;
  const bool unfinished = text_input_changes() || ui::fonts_due();
  if (!textual_ && !ui::fonts_due()) {  // the last picture stays until all letters are there
    if (!std::exchange(fonts_uploaded_, true)) upload_font_atlas();
    draw_frame(ui::ink.bg0);
  }
  if (unfinished) app_.wake();
  return more || unfinished;
}

}  // namespace paxoscope::web
