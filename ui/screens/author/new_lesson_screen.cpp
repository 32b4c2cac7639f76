#include "ui/screens/author/new_lesson_screen.h"

#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/file/ignored_settings.h"
#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "scenarios/builtin.h"
#include "ui/chrome/lab_menu.h"
#include "ui/views/menus/cluster_sizes.h"
#include "view/server_names.h"

namespace paxoscope::ui {

void NewLessonScreen::choose_protocol(const std::string& id) {
  if (usual_sizes(id) != usual_sizes(protocol_)) servers_ = usual_sizes(id).front();
  protocol_ = id;
}

Result<std::string> NewLessonScreen::scenario_text(std::vector<std::string> names) const {
  const BuiltinScenario* lab = find_builtin(kEmptyLab);
  Result<Scenario> scenario = load_scenario({lab->toml, lab->size}, lab->id);
  if (!scenario) return fail(scenario.error().text);
  scenario->summary.clear();
  scenario->protocols = {protocol_};
  set_cluster_size(scenario->world, servers_, 0);
  scenario->world.names = std::move(names);
  scenario->world = without_ignored_settings(std::move(scenario->world), find_protocol(protocol_)->info());
  return write_loadable_scenario(*scenario);
}

void NewLessonScreen::draw_page(Context& context, const Rect& area) {
  constexpr uint32_t kMinServers = 2, kMaxOffered = 7;
  Form form(context, scroll_, area, 720);
  form.title("Write a lesson");
  form.paragraph(
      "Choose the cluster. In the editor you then play it, inject faults, and add a step wherever students "
      "should stop. The lesson is saved in My work as you go.");
  form.heading("Title");
  form.text_box("Title of the new lesson", title_, {.max_bytes = kMaxWorkNameBytes});
  form.heading("Protocol");
  for (const auto* protocol : protocols())
    if (const ProtocolInfo& info = protocol->info(); form.choice("Protocol", info.name, protocol_ == info.id))
      choose_protocol(info.id);
  form.heading("Servers");
  for (uint32_t size = kMinServers; size <= kMaxOffered; ++size)
    if (form.choice("Cluster", quantity(size, "server"), servers_ == size)) servers_ = size;
  form.heading("Server names (optional)");
  form.text_box("Server names", names_, {.max_bytes = kMaxWorkNameBytes});
  const auto names = parse_server_names(names_, servers_);
  if (!names)
    form.paragraph(concat("These names cannot be used: ", names.error().text, "."), ink.danger);
  else if (names->empty())
    form.paragraph(
        "The servers are called A, B, C and so on. Type S1 for S1, S2, S3, or a name of up to three "
        "characters for each.",
        ink.text2);
  else
    form.paragraph(concat("The servers are called ", format_server_names(*names), "."), ink.text2);
  if (!form.action("Start writing", ButtonStyle::primary, names.has_value())) return;
  const Result<std::string> toml = scenario_text(*names);
  if (!toml) return shell_.notice.show_error(toml.error().text);
  ask(context, cmd::StartLesson{*toml, std::string(trim_spaces(title_))});
  title_.clear();
}

}  // namespace paxoscope::ui
