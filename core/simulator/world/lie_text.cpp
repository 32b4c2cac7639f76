#include "world/lie_text.h"

#include <algorithm>
#include <iterator>

#include "base/text.h"
#include "view/observation.h"
#include "world/action.h"
#include "world/action_text.h"

namespace paxoscope {

namespace {

struct LieWords {
  const char* name;
  const char* predicate;
  bool takes_request = false;
};

/// In the order of LieKind.
constexpr LieWords kLieWords[] = {
    {"", "is unchanged"},
    {"request", "names", true},
    {"next-view", "names the next view"},
    {"previous-view", "names the previous view"},
    {"next-index", "names the next index"},
    {"previous-index", "names the previous index"},
    {"far-index", "names an index far above the high watermark"},
    {"wrong-reply", "reports a wrong result"},
    {"omit-certificate", "omits a certificate"},
    {"invent-certificate", "claims a certificate for", true},
    {"corrupt-snapshot", "describes a corrupt snapshot"},
    {"forge", "claims to come from", true},
};
static_assert(std::size(kLieWords) == static_cast<size_t>(LieKind::forge) + 1);

const LieWords& words_of(LieKind kind) {
  return kLieWords[static_cast<size_t>(kind)];
}

}  // namespace

const char* lie_name(LieKind kind) {
  return words_of(kind).name;
}

Result<Lie> parse_lie(std::string_view text) {
  const std::string_view name = action_text::take_word(text);
  const auto* words = std::find_if(std::begin(kLieWords) + 1, std::end(kLieWords),
                                   [&](const LieWords& lie) { return name == lie.name; });
  if (words == std::end(kLieWords)) {
    std::string names;
    for (const LieWords& lie : kLieWords) append_item(names, ", ", lie.name);
    return fail(
        concat(name.empty() ? "the lie is missing" : quote(name) + " is not a lie", "; use one of ", names));
  }
  Lie lie{static_cast<LieKind>(words - std::begin(kLieWords))};
  if (lie.kind == LieKind::forge) {
    const Result<ServerId> server = parse_server(action_text::take_word(text));
    if (!server) return fail("forge needs the server whose name is used, as in: lie 42 forge D");
    lie.in_name_of = *server;
  }
  if (text.empty()) return lie;
  if (!words->takes_request) return fail(concat("unexpected ", quote(text), " after the lie ", words->name));
  if (Result<void> valid = action_text::check_command(text); !valid)
    return tl::unexpected<Error>(valid.error());
  lie.request = ShortText(text);
  return lie;
}

std::string format_lie(const Lie& lie) {
  std::string text = lie_name(lie.kind);
  if (lie.kind == LieKind::forge) text += concat(" ", action_text::letter(lie.in_name_of));
  if (!lie.request.view().empty()) text += concat(" ", lie.request.view());
  return text;
}

std::string describe_lie(const Lie& lie, const std::vector<std::string>& names) {
  const LieWords& words = words_of(lie.kind);
  const std::string_view request = lie.request.view();
  if (lie.kind == LieKind::forge)
    return concat(words.predicate, " ", server_name(names, lie.in_name_of),
                  request.empty() ? "" : " and names ", request);
  if (!words.takes_request) return words.predicate;
  return concat(words.predicate, " ", request.empty() ? "another request" : request);
}

}  // namespace paxoscope
