// What both modules offer to JavaScript: the Engine class and the lists.
#include <emscripten/bind.h>

#include "scenarios/builtin.h"
#include "engine/run/run.h"
#include "web/engine.h"
#include "web/values.h"

namespace paxoscope::web {
namespace {

using emscripten::val;

/// [{id, toml, released}] in display order; the page fetches the texts that are empty here (public/library.js).
val builtin() {
  return list(all_builtins(), [](const BuiltinScenario& entry) {
    val scenario = val::object();
    scenario.set("id", std::string(entry.id));
    scenario.set("toml", std::string(entry.toml, entry.size));
    if (entry.released != nullptr) scenario.set("released", std::string(entry.released));
    return scenario;
  });
}

val protocol_ids() { return list(known_protocols()); }

}  // namespace

EMSCRIPTEN_BINDINGS(paxoscope) {
  emscripten::class_<Engine>("Engine")
      .constructor<>()
      .function("load", &Engine::load)
      .function("step", &Engine::step)
      .function("stepBack", &Engine::step_back)
      .function("runUntil", &Engine::run_until)
      .function("seek", &Engine::seek)
      .function("runToEnd", &Engine::run_to_end)
      .function("perform", &Engine::perform)
      .function("undo", &Engine::undo)
      .function("observe", &Engine::observe)
      .function("pending", &Engine::pending)
      .function("pseudoCode", &Engine::pseudo_code)
      .function("executedLines", &Engine::executed_lines)
      .function("violations", &Engine::violations)
      .function("warnings", &Engine::warnings)
      .function("lesson", &Engine::lesson)
      .function("summary", &Engine::summary)
      .function("progress", &Engine::progress)
      .function("story", &Engine::story)
      .function("odds", &Engine::odds)
      .function("vary", &Engine::vary)
      .function("metrics", &Engine::metrics)
      .function("script", &Engine::script)
      .function("madeSource", &Engine::made_source)
      .function("position", &Engine::position);
  emscripten::function("builtinScenarios", &builtin);
  emscripten::function("protocols", &protocol_ids);
}

}  // namespace paxoscope::web
