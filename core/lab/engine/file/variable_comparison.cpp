#include "engine/file/variable_comparison.h"

#include "base/text.h"
#include "base/words.h"
#include "view/observation.h"
#include "world/action.h"

namespace paxoscope {
namespace {

// An operator comes before those that are a part of it.
constexpr ComparisonOperator kComparisonOperators[] = {{"==", false, true, false}, {"!=", true, false, true},
                                                       {"<=", true, true, false},  {">=", false, true, true},
                                                       {"<", true, false, false},  {">", false, false, true},
                                                       {"=", false, true, false}};

Result<ComparedWord> parse_compared_word(std::string_view text) {
  const std::vector<std::string_view> words = split_words(text);
  if (words.empty() || words.size() > 2 || text.find_first_of("<>=!") != std::string_view::npos)
    return fail(
        "a comparison has a variable on the left, and a value or a variable on the right, as in 'A "
        "decidedIdx > 1'");
  ComparedWord compared{0, std::string(words.back())};
  // A server's name in a subscript is refused here, so that the caller replaces it with its letter.
  if (const size_t open = compared.word.find('['); open != std::string::npos && compared.word.ends_with(']'))
    if (const auto peer = parse_server(compared.word.substr(open + 1, compared.word.size() - open - 2));
        !peer)
      return fail(peer.error().text);
  if (words.size() == 1) return compared;
  return put(parse_server(words.front()), compared.server).map([&] { return compared; });
}

std::string format_compared_word(const ComparedWord& compared) {
  return compared.server == 0 ? compared.word : concat(server_label(compared.server), " ", compared.word);
}

}  // namespace

std::optional<Result<VariableComparison>> parse_variable_comparison(std::string_view text) {
  for (const ComparisonOperator& comparing : kComparisonOperators) {
    const size_t position = text.find(comparing.symbol);
    if (position == std::string_view::npos) continue;
    VariableComparison comparison{{}, comparing, {}};
    return put(parse_compared_word(text.substr(0, position)), comparison.left)
        .and_then([&] {
          return put(parse_compared_word(text.substr(position + comparing.symbol.size())), comparison.right);
        })
        .map([&] { return comparison; });
  }
  return std::nullopt;
}

std::string format_variable_comparison(const VariableComparison& comparison) {
  return concat(format_compared_word(comparison.left), " ", comparison.comparing.symbol, " ",
                format_compared_word(comparison.right));
}

}  // namespace paxoscope
