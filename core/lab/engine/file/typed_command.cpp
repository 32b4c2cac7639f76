#include "engine/file/typed_command.h"

#include "base/text.h"
#include "base/words.h"
#include "notation/vocabulary.h"
#include "replica/key_value.h"

namespace paxoscope {
namespace {

/// Returns what `command` really does if it looks like another operation on a key, and otherwise nothing.
std::string unintended_effect(std::string_view command) {
  const Operation operation = parse_operation(command);
  if (operation.kind == OperationKind::none) {
    std::string_view rest = command;
    const bool has_verb =
        notation::is_listed(take_field(rest, " ("), "set put write append add cas del delete get read") &&
        !rest.empty();
    const bool assigns = command.find_first_of("=:") != std::string_view::npos ||
                         command.find("<-") != std::string_view::npos ||
                         command.find("←") != std::string_view::npos;
    return has_verb || assigns ? "is no operation, so it changes and reads no key" : "";
  }
  if (operation.key.find_first_of(" (") != std::string_view::npos || operation.key.ends_with(':'))
    return concat("uses the key ", quote(operation.key));
  // In "x=1 twice" and "x=1,y=2", the rest of the line has become a part of the value.
  const std::string_view value = operation.value;
  const bool has_more = value.find_first_of(" ;") != std::string_view::npos ||
                        value.find('=', value.find(',')) != std::string_view::npos;
  return has_more || value.starts_with('=') ? concat("writes the value ", quote(value)) : "";
}

}  // namespace

Result<void> check_typed_command(std::string_view command, bool is_single_value) {
  for (const std::string_view mark : {" #", "# ", " //"})
    if (const size_t at = command.find(mark); at != std::string_view::npos)
      return fail(concat("the command ", quote(command), " includes its comment; write only ",
                         quote(command.substr(0, at))));
  const std::string effect = is_single_value ? "" : unintended_effect(command);
  if (effect.empty()) return {};
  return fail(concat("the command ", quote(command), " ", effect,
                     "; write it like x=1, x+=a, get x, del x or cas x 1 2"));
}

}  // namespace paxoscope
