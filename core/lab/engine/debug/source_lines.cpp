#include "engine/debug/source_lines.h"

#include <filesystem>
#include <map>

#include "base/text.h"
#include "base/words.h"
#include "engine/debug/condition_finder.h"
#include "engine/run/run.h"

namespace paxoscope {
namespace {

/// Returns the checkout that has `file`: the one that was compiled, or else the one around the working
/// directory.
std::filesystem::path checkout_with(const std::string& file, std::string_view compiled_root) {
  std::error_code error;
  std::filesystem::path root = compiled_root;
  if (std::filesystem::exists(root / file, error)) return root;
  root = std::filesystem::current_path(error);
  while (root.has_relative_path() && !std::filesystem::exists(root / file, error)) root = root.parent_path();
  return root;
}

/// Moves `line` from its hook to the statement that decides it, if there is one.
void point_at_condition(SourceLine& line, std::string_view hook, std::string_view compiled_root) {
  constexpr std::string_view kProtocols = "core/protocols/";
  if (!line.file.starts_with(kProtocols)) return;
  // Each protocol is read once, because its text fits the program only until the user edits it.
  static thread_local std::map<std::string, ConditionFinder> finders;
  const std::string directory = line.file.substr(0, line.file.find('/', kProtocols.size()));
  auto finder = finders.find(directory);
  if (finder == finders.end())
    finder = finders.try_emplace(directory, checkout_with(line.file, compiled_root), directory).first;
  const SourceStatement* statement = finder->second.find(line.file, line.line, hook);
  if (statement == nullptr) return;
  line.file = statement->file;
  line.line = statement->line;
  line.condition = statement->text;
}

struct SourceCollector final : HookListener {
  void reached(HookPlace place, const ExecutedLine& executed) override {
    const std::string_view file = place.file;
    CodePosition position;
    const CodeLine* statement = code->find(executed.id, &position);
    // Some hooks serve only the textbook's listing. Those in line_hooks.h only report a message's fields, and
    // are no part of its handler.
    if (statement == nullptr || file.ends_with("/line_hooks.h")) return;
    const size_t core = file.rfind("/core/");
    const size_t root_length = core == std::string_view::npos ? 0 : core + 1;
    const std::string relative(file.substr(root_length));
    SourceLine line{relative, place.line, relative, place.line, "", statement->rule, statement->text};
    if (executed.condition || !statement->switch_id.empty())
      point_at_condition(line, executed.id, file.substr(0, root_length));
    const std::vector<CodeLine>& handler = code->handlers[position.handler].lines;
    while (++position.line < handler.size() && handler[position.line].kind == CodeLineKind::continuation)
      line.code += " " + handler[position.line].text;
    for (std::string_view values = executed.values; !values.empty();)
      if (const std::string_view part = take_until(values, '\n'); !part.empty())
        append_item(line.values, ", ", part);
    if (executed.condition)
      append_item(line.values, ": ",
                  *executed.condition != statement->negates(executed.id) ? "true" : "false");
    if (executed.disabled) append_item(line.values, " ", "(disabled)");
    lines.push_back(std::move(line));
    if (at_hook) at_hook(lines.size() - 1);
  }

  const PseudoCode* code = nullptr;
  std::function<void(size_t)> at_hook;
  std::vector<SourceLine> lines;
};

}  // namespace

std::vector<SourceLine> source_lines(const Run& run, const std::function<void(size_t)>& at_hook) {
  if (run.event() == 0) return {};
  SourceCollector collector;
  collector.code = &run.code().pseudo_code();
  collector.at_hook = at_hook;
  LineRecorder recorder(run.names());
  recorder.set_listener(&collector);
  RunState state = run.simulation().previous_state();
  state.world.trace_lines(&recorder);
  run.simulation().replay(state);
  return std::move(collector.lines);
}

}  // namespace paxoscope
