// An App that is looked at through its semantic layer and its vertices.
#pragma once

#include <doctest/doctest.h>

#include <string>
#include <utility>

#include "tests/required.h"
#include "tests/ui/fixture/fixture.h"
#include "tests/ui/screen.h"
#include "ui/app/app.h"

namespace paxoscope::ui {

inline std::string label_of(const Semantics& semantics, const SemanticItem& item) {
  return semantics.text().substr(item.label_at, item.label_length);
}

struct Shown {
  Screen screen;
  App app;
  double now = 1;

  explicit Shown(App::Fixed fixed, int width = 1440, int height = 900) {
    start(width, height);
    app.show_fixed(std::move(fixed));
    settle();
  }
  explicit Shown(const char* toml) {
    start();
    const Scenario scenario = required(load_scenario(toml, "test"));
    app.load(required(Run::create(scenario, {})));
    settle();
  }
  /// A built-in scenario after this many steps of its lesson.
  Shown(const char* id, int steps, int width) {
    start(width, width < 600 ? 844 : 900);
    REQUIRE(app.load_scenario_by_id(id));
    settle();
    for (int i = 0; i < steps; ++i) find("Next step") != nullptr ? press("Next step") : type('n');
  }
  void start(int width = 1440, int height = 900) {
    app.set_size(width, height, 1);
    app.set_reduced_motion(true);
  }
  void settle() {
    for (int i = 0; i < 100 && app.frame(now += 0.02); ++i) continue;
  }
  /// Shows the run again after the test has changed it directly.
  void refresh() {
    app.run_changed();
    settle();
  }
  void to(TimeUs time_us) {
    app.run()->seek_time(time_us);
    refresh();
  }
  const SemanticItem* find(std::string_view label) {
    for (const SemanticItem& item : app.semantics().items())
      if (label_of(app.semantics(), item) == label) return &item;
    return nullptr;
  }
  std::string value(std::string_view label) {
    const SemanticItem* item = find(label);
    return item == nullptr ? "nothing" : app.semantics().text().substr(item->value_at, item->value_length);
  }
  /// The first label that begins so.
  std::string beginning(std::string_view start) {
    for (const SemanticItem& item : app.semantics().items())
      if (label_of(app.semantics(), item).compare(0, start.size(), start) == 0) return label_of(app.semantics(), item);
    return "nothing";
  }
  void press(std::string_view label) {
    const std::string wanted(label);
    CAPTURE(wanted);
    const SemanticItem* item = find(label);
    REQUIRE(item != nullptr);
    app.semantics().activate(item->id);
    settle();
  }
  /// Like find(), but ignores headings and texts, which may have a tool's name too.
  const SemanticItem* find_control(std::string_view label) {
    for (const SemanticItem& item : app.semantics().items()) {
      const auto role = static_cast<SemanticRole>(item.role);
      const bool presses = role == SemanticRole::button || role == SemanticRole::tab || role == SemanticRole::toggle;
      if (presses && label_of(app.semantics(), item) == label) return &item;
    }
    return nullptr;
  }
  /// Opens one of the lab's tools by its tab, or else through the More menu.
  void open_tool(std::string_view name) {
    if (find("More tools") == nullptr) press("Tools");
    if (find_control(name) == nullptr) press("More tools");
    const SemanticItem* item = find_control(name);
    REQUIRE_MESSAGE(item != nullptr, std::string(name));
    app.semantics().activate(item->id);
    settle();
  }
  /// Returns whether the lab has a tab or a More entry for this tool.
  bool offers_tool(std::string_view name) {
    if (find("More tools") == nullptr) press("Tools");
    press("More tools");
    const bool offered = find_control(name) != nullptr;
    press("More tools");
    return offered;
  }
  /// Chooses an entry of the top bar's Menu.
  void choose(std::string_view entry) {
    press("Menu");
    press(entry);
  }
  /// Goes from the lab to the course map.
  void open_course() {
    press("Scenario");
    press("Lessons and experiments\u2026");
  }
  void type(char character) {
    ImGui::GetIO().AddInputCharacter(static_cast<unsigned char>(character));
    settle();
  }
  int count(std::string_view start) {
    int found = 0;
    for (const SemanticItem& item : app.semantics().items())
      found += label_of(app.semantics(), item).compare(0, start.size(), start) == 0;
    return found;
  }
  /// Puts the pointer there; `wheel` turns as many notches.
  void point(ImVec2 at, float wheel = 0) {
    ImGui::GetIO().MousePos = at;
    ImGui::GetIO().MouseWheel = wheel;
    app.frame(now += 0.02);
    ImGui::GetIO().MouseWheel = 0;
    settle();
  }
  void point(std::string_view label) {
    const std::string wanted(label);
    CAPTURE(wanted);
    const SemanticItem* item = find(label);
    REQUIRE(item != nullptr);
    point({static_cast<float>(item->x) + static_cast<float>(item->width) / 2,
           static_cast<float>(item->y) + static_cast<float>(item->height) / 2});
  }
  /// Vertices of exactly this colour.
  int drawn(ImU32 colour) const {
    int count = 0;
    const ImDrawData* data = ImGui::GetDrawData();
    for (int i = 0; i < data->CmdListsCount; ++i)
      for (const ImDrawVert& vertex : data->CmdLists[i]->VtxBuffer) count += vertex.col == colour;
    return count;
  }
};

}  // namespace paxoscope::ui
