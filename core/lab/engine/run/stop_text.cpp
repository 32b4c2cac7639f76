// The grammar of a Stop, which run_types.h declares.
#include "base/text.h"
#include "base/words.h"
#include "engine/file/compound_condition.h"
#include "engine/run/run_types.h"
#include "engine/run/watchpoint.h"

namespace paxoscope {
namespace {

struct StopSyntax {
  std::string_view word;
  StepUnit unit;
  bool has_argument = false;
};

constexpr StopSyntax kStopSyntax[] = {
    {"event", StepUnit::event},           {"delivery", StepUnit::delivery},
    {"change", StepUnit::change},         {"decided", StepUnit::decided},
    {"leader", StepUnit::leader},         {"narration", StepUnit::narration},
    {"settled", StepUnit::settled},       {"violation", StepUnit::violation},
    {"breakpoint", StepUnit::breakpoint}, {"message", StepUnit::message, true},
    {"line", StepUnit::line, true},       {"invariant", StepUnit::violation, true},
    {"event", StepUnit::number, true},    {"when", StepUnit::condition, true},
    {"watch", StepUnit::watch, true}};

Result<void> check_stop_condition(std::string_view text) {
  const Result<Condition> condition = parse_condition(text);
  if (!condition) return fail(condition.error().text);
  if (!is_about_one_moment(*condition)) return fail("a breakpoint cannot wait for " + quote(text));
  return {};
}

Result<void> check_stop_argument(const Stop& stop) {
  if (stop.unit == StepUnit::number && !read_number(stop.message, UINT32_MAX))
    return fail("expected an event number after 'event'");
  if (stop.unit == StepUnit::watch && !parse_watch_target(stop.message))
    return fail("after 'watch SERVER', expected a variable, 'entry INDEX' or 'future ID'");
  return stop.unit == StepUnit::condition ? check_stop_condition(stop.message) : Result<void>();
}

}  // namespace

Result<Stop> parse_stop(std::string_view text) {
  if (const size_t position = text.find(" if ");
      position != std::string_view::npos && !text.starts_with("when ")) {
    Result<Stop> stop = parse_stop(trim_blanks(text.substr(0, position)));
    if (stop) stop->guard = trim_blanks(text.substr(position + 4));
    return stop.and_then(
        [](const Stop& guarded) { return check_stop_condition(guarded.guard).map([&] { return guarded; }); });
  }
  std::string_view rest = text, server;
  if (const size_t at = rest.rfind(" at "); at != std::string_view::npos && !rest.starts_with("when ") &&
                                            !rest.starts_with("watch ") && !rest.starts_with("server ")) {
    server = rest.substr(at + 4);
    rest = rest.substr(0, at);
  }
  std::string_view word = take_until(rest, ' ');
  if (word == "watch" || word == "server") server = take_until(rest, ' ');
  if (word == "server" && !server.empty() && rest.empty()) word = "event";
  for (const StopSyntax& syntax : kStopSyntax) {
    if (syntax.word != word || syntax.has_argument == rest.empty()) continue;
    Stop stop(syntax.unit, std::string(rest));
    Result<void> read = check_stop_argument(stop);
    if (read && server.data() != nullptr) read = put(parse_address(server), stop.server);
    if (!read) return fail(read.error().text);
    return stop;
  }
  if (parse_condition(text)) return parse_stop(concat("when ", text));
  return fail(concat("cannot stop at ", quote(text),
                     "; expected event, delivery, change, decided, leader, narration, settled, violation, "
                     "message NAME, line ID, invariant ID, server SERVER, event NUMBER, when CONDITION or "
                     "watch SERVER VARIABLE"));
}

std::string format_stop(const Stop& stop, const std::vector<std::string>& names) {
  if (!stop.guard.empty()) {
    Stop plain = stop;
    plain.guard.clear();
    return concat(format_stop(plain, names), " if ", stop.guard);
  }
  const std::string server = server_name(names, stop.server);
  if (stop.unit == StepUnit::watch) return concat("watch ", server, " ", stop.message);
  if (stop.unit == StepUnit::event && stop.server != 0) return "server " + server;
  std::string text;
  for (const StopSyntax& syntax : kStopSyntax)
    if (syntax.unit == stop.unit && syntax.has_argument != stop.message.empty())
      text = concat(syntax.word, syntax.has_argument ? " " : "", stop.message);
  return stop.server == 0 ? text : concat(text, " at ", server);
}

}  // namespace paxoscope
