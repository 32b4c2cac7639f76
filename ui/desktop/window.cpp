#include "ui/desktop/window.h"

// GLFW includes OpenGL's header, whose path differs between systems. macOS marks all of OpenGL as deprecated.
#define GL_SILENCE_DEPRECATION
#include <GLFW/glfw3.h>

#include <chrono>
#include <cmath>
#include <cstdio>
#include <ctime>
#include <filesystem>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "base/plain_line.h"
#include "imgui.h"
#include "imgui_impl_glfw.h"
#include "imgui_impl_opengl3.h"
#include "imgui_internal.h"
#include "node/platform/output_file.h"
#include "engine/debug/source_lines.h"
#include "engine/run/search.h"
#include "work/work_directory.h"
#include "ui/app/app.h"
#include "ui/desktop/command_line.h"
#include "ui/desktop/edit_loop.h"
#include "ui/desktop/editor.h"
#include "ui/desktop/files.h"
#include "ui/desktop/following.h"
#include "ui/desktop/full_screen.h"
#include "ui/desktop/keyboard_focus.h"
#include "ui/desktop/live_url.h"
#include "ui/desktop/menu_bar.h"
#include "ui/desktop/opening.h"
#include "ui/desktop/png_encoder.h"
#include "ui/desktop/quit_prompt.h"
#include "ui/desktop/recent_files.h"
#include "ui/desktop/sharing.h"
#include "ui/desktop/trap.h"
#include "ui/desktop/window_icon.h"
#include "ui/kit/fonts.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

/// Size and scale of what is drawn, in device pixels.
struct Surface {
  int width = 0, height = 0;
  float scale = 1;
  int bar_height = 0;  ///< The menu bar takes this much of `height`.
};

GLFWwindow* open_window(const DesktopOptions& options) {
  glfwWindowHint(GLFW_CONTEXT_VERSION_MAJOR, 3);
  glfwWindowHint(GLFW_CONTEXT_VERSION_MINOR, 3);
  glfwWindowHint(GLFW_OPENGL_PROFILE, GLFW_OPENGL_CORE_PROFILE);
  glfwWindowHint(GLFW_OPENGL_FORWARD_COMPAT, GLFW_TRUE);
  const bool picture = !(options.screenshot + options.film).empty();
  glfwWindowHint(GLFW_VISIBLE, picture ? GLFW_FALSE : GLFW_TRUE);
  if (!picture) glfwWindowHint(GLFW_SCALE_TO_MONITOR, GLFW_TRUE);
  const float factor = picture ? options.scale : 1;
  const auto size = [&](int css) { return static_cast<int>(std::lround(static_cast<float>(css) * factor)); };
  glfwWindowHint(GLFW_AUTO_ICONIFY, GLFW_FALSE);  // A lecture stays on the projector while the laptop has the focus.
#ifdef GLFW_WAYLAND_APP_ID
  glfwWindowHintString(GLFW_WAYLAND_APP_ID, "paxoscope-desktop");  // The name of the .desktop file, which has the icon.
#endif
  GLFWwindow* window = glfwCreateWindow(size(options.width), size(options.height + (picture ? 0 : MenuBar::kCssHeight)), "Paxoscope", nullptr, nullptr);
  if (window == nullptr) return nullptr;
  std::vector<unsigned char> pixels = draw_window_icon();
  const GLFWimage icon{kIconSize, kIconSize, pixels.data()};
  // Wayland and macOS have no window icons, which is not worth an error message.
  const GLFWerrorfun report = glfwSetErrorCallback(nullptr);
  glfwSetWindowIcon(window, 1, &icon);
  glfwSetErrorCallback(report);
  return window;
}

/// What `open_window` would be asked for to get this one again.
std::pair<int, int> css_size_of(GLFWwindow* window) {
  int width = 0, height = 0;
  float scale = 1, other = 1;
  glfwGetFramebufferSize(window, &width, &height);
  glfwGetWindowContentScale(window, &scale, &other);
  const auto css = [&](int pixels) { return static_cast<int>(std::lround(static_cast<float>(pixels) / scale)); };
  return {css(width), css(height) - MenuBar::kCssHeight};
}

Surface surface_of(GLFWwindow* window, const DesktopOptions& options) {
  Surface surface;
  glfwGetFramebufferSize(window, &surface.width, &surface.height);
  float other = 1;
  glfwGetWindowContentScale(window, &surface.scale, &other);
  if (options.scale > 0) surface.scale = options.scale;
  return surface;
}

/// Rebuilds the atlas and its texture when the scale changed or a frame lacked a glyph; outside a frame.
void fit_fonts(const App& app) {
  if (fonts_scale() == app.drawn_scale() && !fonts_due()) return;
  if (fonts_scale() > 0) ImGui_ImplOpenGL3_DestroyFontsTexture();
  set_scale(app.drawn_scale());
  build_fonts();
  ImGui_ImplOpenGL3_CreateFontsTexture();
}

/// Converts the pointer's new positions from the window's points to the app's pixels. Those before `first_id` have been converted.
void convert_pointer_events(GLFWwindow* window, const Surface& surface, ImU32& first_id) {
  int width = 0, height = 0;
  glfwGetWindowSize(window, &width, &height);
  const float factor = width > 0 ? static_cast<float>(surface.width) / static_cast<float>(width) : 1;
  for (ImGuiInputEvent& event : GImGui->InputEventsQueue)
    if (auto& to = event.MousePos; event.Type == ImGuiInputEventType_MousePos && event.EventId >= first_id && to.PosX != -FLT_MAX)
      to.PosX *= factor, to.PosY = to.PosY * factor - static_cast<float>(surface.bar_height);
  first_id = GImGui->InputEventsNextEventId;
}

/// `unconverted_id` is null for a picture, whose pointer is not the real one.
bool draw(App& app, GLFWwindow* window, const Surface& surface, double now_s, ImU32* unconverted_id = nullptr) {
  fit_fonts(app);
  ImGui_ImplOpenGL3_NewFrame();
  ImGui_ImplGlfw_NewFrame();
  ImGuiIO& io = ImGui::GetIO();
  if (unconverted_id != nullptr) convert_pointer_events(window, surface, *unconverted_id);
  io.DisplayFramebufferScale = {1, 1};
  const bool more = app.frame(now_s);
  glViewport(0, 0, surface.width, surface.height);
  glClearColor(0, 0, 0, 1);
  glClear(GL_COLOR_BUFFER_BIT);
  ImGui_ImplOpenGL3_RenderDrawData(ImGui::GetDrawData());
  return more || fonts_due();
}

/// Fills the App as the options say. Returns false with a line on stderr.
bool open_what_is_asked(App& app, Sharing& sharing, Following& following, EditLoop& edits, const DesktopOptions& options, const Fixtures& fixtures) {
  if (options.theme) app.set_theme(*options.theme);
  if (!options.fixture.empty()) {
    std::optional<App::Fixed> fixture = fixtures ? fixtures(options.fixture) : std::nullopt;
    if (!fixture) {
      std::fprintf(stderr, "paxoscope-desktop: this build has no fixture named %s\n", options.fixture.c_str());
      return false;
    }
    app.show_fixed(std::move(*fixture));
    if (options.select != 0) app.select_server(options.select);
    return true;
  }
  // Options that name a moment need a run, so they apply to the first lesson.
  const bool debugs = !options.breakpoints.empty() || !options.debug_event.empty();
  const bool needs_run = options.step > 0 || options.at_event >= 0 || options.at_us >= 0 || options.select != 0 || debugs;
  if (options.scenario.empty() && !needs_run && !options.resumes) return true;
  if (names_live_view(options.scenario)) return open_live_argument(app, following, options);
  if (names_recorded_files(options)) return open_recorded_arguments(app, following, options);
  if (const auto opened = options.resumes ? edits.resume() : sharing.open(options.scenario.empty() ? "raft-one-entry" : options.scenario, options.seed); !opened) {
    std::fprintf(stderr, "paxoscope-desktop: %s\n", opened.error().text.c_str());
    app.show_error(opened.error().text);
    return false;
  }
  if (options.step > 0 && !app.lesson_screen().go_to(static_cast<size_t>(options.step))) {
    std::fprintf(stderr, "paxoscope-desktop: --step: %s is not a lesson, or has fewer steps\n", options.scenario.c_str());
    return false;
  }
  if ((options.at_event >= 0 || options.at_us >= 0 || debugs) && app.lesson_screen().in_front()) app.open_lab();
  if (!add_breakpoints(app, options)) return false;
  if (app.run() == nullptr) return true;  // an exam, or imported progress
  if (options.at_event >= 0) app.run()->seek(static_cast<uint64_t>(options.at_event));
  if (options.at_us >= 0) app.run()->seek_time(options.at_us);
  if (!app.lesson_screen().in_front()) app.run_changed();
  if (options.select != 0) app.select_server(options.select);
  return true;
}

/// A picture of a live cluster needs its first report. Returns false with a line on stderr.
bool await_cluster(App& app, Following& following) {
  const auto is_connecting = [&] {
    const LiveSession* session = app.live_session();
    return !following.connecting_to().empty() || (session != nullptr && session->view().state == LiveState::live && session->view().servers.empty());
  };
  while (is_connecting()) {
    glfwWaitEvents();
    if (const Result<void> updated = following.update(); !updated) return report_error(app, updated.error().text), false;
  }
  return true;
}

/// Carries out --debug-event. Returns false with a line on stderr.
bool debug_what_is_asked(App& app, EditLoop& edits, const DesktopOptions& options) {
  if (options.debug_event.empty()) return true;
  Run* run = app.run();
  const bool wants_violation = options.debug_event == "violation";
  if (run != nullptr && wants_violation) {
    run->seek(0);
    run->seek(run->find(StepUnit::violation, false).value_or(0));
  }
  if (run == nullptr || (wants_violation ? !run->violated() : run->event() != static_cast<uint64_t>(options.at_event))) {
    std::fprintf(stderr, "paxoscope-desktop: --debug-event: %s\n",
                 run == nullptr ? "this is not a simulated run" : wants_violation ? "the run violates no invariant" : "the run ends before that event");
    return false;
  }
  app.run_changed();
  app.lab_screen().apply(cmd::ShowPanel{PanelId::source});
  edits.save(true);
  if (const Result<void> stopped = debug_event(*run, 0); !stopped) {
    std::fprintf(stderr, "paxoscope-desktop: %s\n", stopped.error().text.c_str());
    app.show_error(stopped.error().text);
  }
  return true;
}

void use_source_line(App& app, BackgroundJobs& jobs, const cmd::UseSourceLine& command, const std::string& program) {
  const std::vector<SourceLine> lines = source_lines(*app.run());
  if (command.position >= lines.size()) return;  // Another command of the same frame has moved the run.
  const SourceLine& line = lines[command.position];
  if (!command.debugs)
    return jobs.start([&app, line, program] {
      return [&app, done = open_in_editor(line.file, line.line, program)] {
        if (!done) app.show_error(done.error().text);
      };
    });
  if (const Result<void> done = debug_event(*app.run(), command.position); !done) app.show_error(done.error().text);
}

/// Draws a few frames, so that what reacts to the frame before has settled. The last one stays in the back
/// buffer. Returns whether the app wants another.
bool draw_some(App& app, GLFWwindow* window, const Surface& surface, double& now_s) {
  bool wants_frame = false;
  for (int i = 0; i < 5; ++i) {
    if (i > 0) glfwSwapBuffers(window);
    glfwPollEvents();
    wants_frame = draw(app, window, surface, now_s += 0.2);
  }
  return wants_frame;
}

/// Draws until the app has finished what it computes over many frames, such as a story or a verdict. The
/// clock is paused meanwhile, so that no notice expires. It does not wait for a run that is playing.
void draw_until_at_rest(App& app, GLFWwindow* window, const Surface& surface, double& now_s) {
  constexpr int kMaxFrames = 2000;
  bool is_working = draw_some(app, window, surface, now_s);
  for (int i = 0; is_working && !app.playing(); ++i) {
    if (i == kMaxFrames) {
      std::fprintf(stderr, "paxoscope-desktop: the screen is still changing after %d frames\n", kMaxFrames);
      return;
    }
    glfwSwapBuffers(window);
    is_working = draw(app, window, surface, now_s);
  }
}

/// Presses the item with this accessible name. Returns whether there is one.
bool press(App& app, const std::string& name) {
  Semantics& semantics = app.semantics();
  for (const SemanticItem& item : semantics.items()) {
    if (semantics.text().substr(item.label_at, item.label_length) != name) continue;
    semantics.activate(item.id);
    return true;
  }
  std::fprintf(stderr, "paxoscope-desktop: --press: no control on the screen is named %s\n", name.c_str());
  return false;
}

/// What was drawn last, before it is shown.
std::string read_picture(const Surface& surface) {
  std::vector<unsigned char> pixels(static_cast<size_t>(surface.width) * static_cast<size_t>(surface.height) *
                                    3);
  glPixelStorei(GL_PACK_ALIGNMENT, 1);
  glReadPixels(0, 0, surface.width, surface.height, GL_RGB, GL_UNSIGNED_BYTE, pixels.data());
  return encode_png(surface.width, surface.height, pixels);
}

/// Returns whether the picture was saved, and says why on stderr if it was not.
bool save_picture(const char* flag, const std::string& path, const Surface& surface, const DesktopOptions& options) {
  const Result<void> saved =
      native::OutputFile::claim(flag, path, native::OutputKind::screenshot, {options.scenario})
          .and_then([&](const native::OutputFile& file) { return file.write(read_picture(surface)); });
  if (!saved) std::fprintf(stderr, "paxoscope-desktop: %s\n", saved.error().text.c_str());
  return saved.has_value();
}

int take_picture(App& app, GLFWwindow* window, const Surface& surface, const DesktopOptions& options) {
  app.set_reduced_motion(true);
  double now_s = 0;
  draw_until_at_rest(app, window, surface, now_s);
  for (const std::string& name : options.press) {
    if (!press(app, name)) return 2;
    draw_until_at_rest(app, window, surface, now_s);
  }
  for (const auto& [x, y] : options.drag) {
    ImGui::GetIO().AddMousePosEvent(x * options.scale, y * options.scale);
    ImGui::GetIO().AddMouseButtonEvent(0, true);
    for (int i = 0; i < 2; ++i) {
      glfwSwapBuffers(window);
      draw(app, window, surface, now_s += 0.2);
    }
  }
  return save_picture("--screenshot", options.screenshot, surface, options) ? 0 : 1;
}

/// What moves after each press, up to where it rests.
int take_film(App& app, GLFWwindow* window, const Surface& surface, const DesktopOptions& options) {
  constexpr double kPerSecond = 12;
  constexpr int kMost = 2000;
  double now_s = 0;
  int number = 0;
  const auto save = [&](bool moves) {
    char name[32];
    std::snprintf(name, sizeof name, "/%04d%s.png", ++number, moves ? "" : "-still");
    return save_picture("--film", options.film + name, surface, options);
  };
  draw_some(app, window, surface, now_s);
  bool saved = save(false);
  for (const std::string& name : options.press) {
    if (!press(app, name)) return 2;
    app.wake();
    for (bool moves = true; moves && saved && number < kMost; saved = save(moves)) {
      glfwSwapBuffers(window);
      glfwPollEvents();
      moves = draw(app, window, surface, now_s += 1 / kPerSecond);
    }
  }
  return saved ? 0 : 1;
}

/// A file or a link that was dropped onto the window is opened.
void accept_drops(GLFWwindow* window, Sharing& sharing) {
  glfwSetWindowUserPointer(window, &sharing);
  glfwSetDropCallback(window, [](GLFWwindow* onto, int count, const char** paths) {
    static_cast<Sharing*>(glfwGetWindowUserPointer(onto))->show_files({paths, paths + count});
  });
}

/// Does what only the window can do of what a person wanted to take along. After a frame was drawn.
void finish_sharing(GLFWwindow* window, Sharing& sharing, Surface surface) {
  surface.height -= surface.bar_height;
  if (sharing.picture_due()) sharing.save("png", read_picture(surface));
  if (const std::string text = sharing.take_copy(); !text.empty()) glfwSetClipboardString(window, text.c_str());
}

/// Names the open file, or else the scenario or recording.
std::string window_title(App& app, const Sharing& sharing) {
  const RunSource* recorded = app.lab_screen().player().source();
  const std::string file = std::filesystem::path(sharing.scenario_file()).filename();
  const std::string name = !file.empty() ? file : app.run() != nullptr ? app.run()->scenario().title : recorded != nullptr ? recorded->scenario().title : "";
  return name.empty() ? "Paxoscope" : plain_line(name) + " – Paxoscope";
}

/// Merges the settings file with this window's changes. It is called whenever the window rests, because it may end without notice.
class SettingsSaver {
 public:
  void save(App& app, GLFWwindow* window) {
    const std::optional<Settings> stored = read_settings_file();
    std::optional<Settings> merged = app.sync_settings(stored);
    // A monitor's size is not the window's.
    if (const std::pair<int, int> size = css_size_of(window); glfwGetWindowMonitor(window) == nullptr && std::exchange(size_, size) != size) {
      if (!merged) merged = stored.value_or(app.settings());
      std::tie(merged->width, merged->height) = size;
    }
    if (!merged || (failed_text_ && *failed_text_ == write_settings(*merged))) return;
    if (write_settings_file(*merged)) {
      failed_text_.reset();
      has_warned_ = false;
      return app.note_settings_stored();
    }
    failed_text_ = write_settings(*merged);
    if ((merged->progress.done.empty() && merged->progress.reviews.empty()) || std::exchange(has_warned_, true)) return;
    app.show_error("Your progress could not be saved in the settings file. To keep it, open the course and choose Export progress.");
    glfwPostEmptyEvent();
  }

 private:
  std::pair<int, int> size_;
  std::optional<std::string> failed_text_;  ///< It is not tried again, so that stderr does not fill with one error.
  bool has_warned_ = false;
};

/// Days since 1970 by the clock on the wall.
uint32_t today() {
  std::time_t now = std::time(nullptr);
  const std::tm here = *std::localtime(&now);
  return static_cast<uint32_t>((now + here.tm_gmtoff) / 86'400);
}

constexpr ShareKind kWebOnlyShares[] = {ShareKind::embed_code,  ShareKind::qr_code,      ShareKind::text_view,         ShareKind::figure_png,
                                        ShareKind::lms_package, ShareKind::task_package, ShareKind::assignment_package};

/// How the program starts again after a rebuild.
enum class Restart : uint8_t { none, resumed, afresh };

Restart run_window(App& app, GLFWwindow* window, Sharing& sharing, Following& following, EditLoop& edits, WorkDirectory& work, BackgroundJobs& jobs, const DesktopOptions& options) {
  bool more = true, rebuilt = false;
  std::string title;
  SettingsSaver settings;
  FullScreen full_screen(window);
  MenuBar menu(app, sharing, following);
  QuitPrompt quit(app);
  KeyboardFocus focus(app.semantics());
  Surface surface;
  ImU32 unconverted_id = 0;
  app.platform().draw_controls = [&](Context& context) {
    focus.update(context);  // The menus come later, because they have keys of their own.
    menu.draw(context, static_cast<float>(surface.bar_height));
    quit.draw(context);
  };
  const auto store_work = [&] {
    app.save_work();
    app.work().retry();
    work.store_changes(app.work());
  };
  app.platform().unavailable_shares = kWebOnlyShares;
  accept_drops(window, sharing);
  while (!quit.is_confirmed() && (!rebuilt || app.has_unsaved_work())) {
    if (more || menu.wants_quit) {
      glfwPollEvents();
    } else {
      settings.save(app, window);
      edits.save(false);
      glfwWaitEvents();
      work.load_changes(app.work());
      if (!following.is_streaming()) app.wake();
    }
    jobs.complete();
    if (std::exchange(menu.wants_quit, false) || glfwWindowShouldClose(window) != 0) {
      glfwSetWindowShouldClose(window, GLFW_FALSE);
      store_work();  // If that fails, the prompt opens.
      quit.request();
      if (quit.is_confirmed()) break;
      if (glfwGetWindowAttrib(window, GLFW_ICONIFIED) != 0) glfwRestoreWindow(window);
    }
    if (const Result<void> updated = following.update(); !updated) report_error(app, updated.error().text);
    if (edits.update()) {
      rebuilt = true;
      menu.status = "Rebuilt. The app restarts once nothing is unsaved.";
    }
    surface = surface_of(window, options);
    if (!app.presenting()) surface.bar_height = static_cast<int>(std::lround(surface.scale * MenuBar::kCssHeight));
    if (surface.width < 1 || surface.height <= surface.bar_height) {
      more = false;
      continue;
    }
    app.set_size(surface.width, surface.height - surface.bar_height, surface.scale);
    app.set_today(today());
    focus.take_press();
    more = draw(app, window, surface, glfwGetTime(), &unconverted_id);
    finish_sharing(window, sharing, surface);
    if (const std::string now = window_title(app, sharing); std::exchange(title, now) != now) {
      glfwSetWindowTitle(window, title.c_str());
      menu.status.clear();
    }
    if (const std::string news = sharing.take_news(); !news.empty()) menu.status = capital(plain_line(news)), more = true;
    if (work.store_changes(app.work()) && !app.work().error().empty()) more = true;  // The next frame shows the error.
    glfwSwapBuffers(window);
    full_screen.set(app.presenting() || menu.wants_full_screen);
  }
  app.platform().draw_controls = nullptr;
  settings.save(app, window);
  const bool can_resume = edits.save(true);
  store_work();
  if (app.work().failed_count() > 0) std::fprintf(stderr, "paxoscope-desktop: your latest work was not saved. %s\n", app.work().error().c_str());
  return quit.is_confirmed() ? Restart::none : can_resume ? Restart::resumed : Restart::afresh;
}

int run(DesktopOptions options, const Fixtures& fixtures, Restart& restart) {
  // A picture shows what its options say, whatever anyone chose before.
  const Settings kept = (options.screenshot + options.film).empty() ? read_settings_file().value_or(Settings()) : Settings();
  if (kept.width > 0 && !options.sized) options.width = kept.width, options.height = kept.height;
  GLFWwindow* window = open_window(options);
  if (window == nullptr) {
    std::fprintf(stderr, "paxoscope-desktop: cannot open a window; a display with OpenGL 3.3 is required\n");
    return 1;
  }
  glfwMakeContextCurrent(window);
  glfwSwapInterval(1);
  ImGui::CreateContext();
  ImGui::GetIO().IniFilename = nullptr;
  ImGui_ImplGlfw_InitForOpenGL(window, true);
  ImGui_ImplOpenGL3_Init("#version 330 core");
  int result = 0;
  {
    App app;
    const bool is_interactive = (options.screenshot + options.film).empty();
    BackgroundJobs jobs(glfwPostEmptyEvent);
    Following following(app, glfwPostEmptyEvent);
    Sharing sharing(app, following, is_interactive ? &jobs : nullptr);
    EditLoop edits(app, sharing, options, glfwPostEmptyEvent);
    app.platform().open_scenario = [&](const std::string& id) { return sharing.show(id), true; };
    app.platform().open_text = [&](const std::string& toml) { sharing.show_text(toml); };
    app.platform().now_ms = [] { return static_cast<uint64_t>(std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1)); };
    app.platform().share = [&](const ShareRequest& request) { sharing.share(request); };
    app.platform().choose_files = [&] { sharing.choose_files(); };
    app.platform().spread = spread_over(0);
    // Quitting the debugger kills the program, so the run is stored before each stop.
    app.platform().trap = [&](const std::string& reason) {
      edits.save(true);
      trap_into_debugger(reason);
    };
    app.platform().use_source_line = [&](const cmd::UseSourceLine& command) {
      edits.save(true);
      use_source_line(app, jobs, command, options.program);
    };
    app.use(kept);
    if (is_interactive) app.platform().work_directory = work_directory_path();
    WorkDirectory work(app.platform().work_directory);
    work.load_changes(app.work());
    const Surface surface = surface_of(window, options);
    app.set_size(surface.width, surface.height, surface.scale);
    const Result<void> own_reference = use_own_reference_files();
    const bool opened = open_what_is_asked(app, sharing, following, edits, options, fixtures) && (is_interactive || await_cluster(app, following)) &&
                        debug_what_is_asked(app, edits, options);
    if (opened && is_interactive && options.more_files.empty()) add_recent_file(options.scenario);
    if (opened && !own_reference) app.show_error(own_reference.error().text);
    if (!options.film.empty()) {
      result = opened ? take_film(app, window, surface, options) : 2;
    } else if (!opened && (!options.breakpoints.empty() || !options.debug_event.empty())) {
      result = 2;  // Otherwise a debugger would wait for a breakpoint that is not set.
    } else if (options.screenshot.empty()) {
      restart = run_window(app, window, sharing, following, edits, work, jobs, options);
    } else {
      result = opened ? take_picture(app, window, surface, options) : 2;
    }
  }
  ImGui_ImplOpenGL3_Shutdown();
  ImGui_ImplGlfw_Shutdown();
  ImGui::DestroyContext();
  glfwDestroyWindow(window);
  return result;
}

}  // namespace

int run_desktop(int count, char** arguments, const Fixtures& fixtures) {
  DesktopOptions options;
  if (const std::optional<int> exit_code = read_command_line(count, arguments, options)) return *exit_code;
  glfwSetErrorCallback([](int, const char* text) { std::fprintf(stderr, "paxoscope-desktop: %s\n", text); });
  if (glfwInit() == GLFW_FALSE) return 1;
  Restart restart = Restart::none;
  const int result = run(options, fixtures, restart);
  glfwTerminate();
  if (restart == Restart::none) return result;
  restart_program(options, restart == Restart::afresh ? arguments : nullptr);
  return 1;
}

}  // namespace paxoscope::ui
