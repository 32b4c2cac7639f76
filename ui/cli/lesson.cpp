// paxoscope lesson
#include <algorithm>
#include <set>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/file/bare_letters.h"
#include "engine/file/lesson_text.h"
#include "lesson/check.h"
#include "lesson/highlighted_entry.h"
#include "lesson/picture_check.h"
#include "ui/cli/command.h"

namespace paxoscope::command {

namespace {

/// Tools are compared with those of the lessons that it needs, as far as they were named before it.
class KnownTools {
 public:
  std::string look_at(const Scenario& scenario) {
    const std::vector<std::string>& needs = scenario.lesson->needs;
    const bool all =
        std::all_of(needs.begin(), needs.end(), [&](const std::string& id) { return seen_.count(id) != 0; });
    const std::string fault = check_new_tools(scenario, tools_);
    if (all) seen_.insert(scenario.id);
    return all ? fault : "";
  }

 private:
  std::set<ToolKind> tools_;
  std::set<std::string> seen_;
};

}  // namespace

int lesson(const LessonArguments& arguments) {
  int worst = kHeld;
  KnownTools tools;
  for (const std::string& file : arguments.files) {
    const auto text = read_scenario_file(file);
    if (!text) return bad_input(text.error().text);
    const auto scenario = load_scenario_file(*text, file);
    if (!scenario) return bad_input(scenario.error().text);
    if (!scenario->lesson) return bad_input(file + " is not a lesson: it has no [lesson] table");
    std::vector<std::string> faults = check_lesson(*scenario, arguments.seeds);
    if (const std::string fault = tools.look_at(*scenario); !fault.empty()) faults.push_back(fault);
    // A lesson without `emphasize` only gets warnings, so that files from earlier releases still pass.
    std::vector<std::string> warnings;
    if (!scenario->letters_warning.empty()) warnings.push_back(scenario->letters_warning);
    const bool is_story = scenario->lesson->tells_story;
    for (const std::string& problem : is_story ? std::vector<std::string>() : check_pictures(*scenario))
      (arguments.strict || states_emphasis(*scenario) ? faults : warnings).push_back(problem);
    say(scenario->id, ": ", scenario->title, ", ", told_steps(*scenario).size(), " steps, ",
        is_story ? concat("seed ", scenario->seed) : concat("seeds 1 to ", arguments.seeds), ": ",
        faults.empty() ? "passed" : quantity(faults.size(), "problem"));
    for (const std::string& fault : faults) say("  ", fault);
    for (const std::string& warning : warnings) say("  warning: ", warning);
    Scenario marked = *scenario;
    mark_bare_servers(marked);  // Loading does so only if the servers have names.
    for (const std::string& words : marked.ambiguous_letters)
      say("  note: the letter in ", quote(words), " may be a server, but will not get the server's name. ",
          "Mark every server as **A**, **B**…, and then set marks_servers = true");
    if (!faults.empty()) worst = kNotHeld;
  }
  return worst;
}

}  // namespace paxoscope::command
