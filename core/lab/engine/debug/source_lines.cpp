#include "engine/debug/source_lines.h"

#include "base/text.h"
#include "engine/run/run.h"

namespace paxoscope {
namespace {

struct SourceCollector final : HookListener {
  void reached(HookPlace place, const ExecutedLine& executed) override {
    const std::string_view file = place.file;
    CodePosition position;
    const CodeLine* statement = code->find(executed.id, &position);
    // Some hooks serve only the textbook's listing. Those in line_hooks.h only report a message's fields, and
    // are no part of its handler.
    if (statement == nullptr || file.ends_with("/line_hooks.h")) return;
    const size_t core = file.rfind("/core/");
    SourceLine line{std::string(core == std::string_view::npos ? file : file.substr(core + 1)), place.line,
                    statement->rule, statement->text};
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
