// The grammar of `when`.
#include "base/ascii.h"
#include "base/text.h"
#include "engine/file/compound_condition.h"
#include "engine/file/scenario.h"
#include "base/words.h"
#include "view/observation.h"

namespace paxoscope {

namespace {

constexpr uint64_t kMaxCount = 1'000'000'000;

tl::unexpected<Error> unreadable(std::string_view text) {
  return fail(concat("cannot parse the condition ", quote(text),
                      "; examples: campaign, new leader, rest, leader A, decided A 3, decided 2 more, not quorum-connected C, promised B to A, " "message Prepare from A to B, rule B3 at A, sealed 1 at A, configuration 2 at D, future op#1 cancelled, " "operation k1#3 ends, log A 112|2, holds A,B x=1, committed x=1, in flight RequestVote A>C, A decidedIdx > 1"));
}

bool is_name(std::string_view word) {
  if (word.empty() || word.size() > 32) return false;
  for (char c : word)
    if (!is_ascii_alphanumeric(c) && c != '-' && c != '_') return false;
  return true;
}

/// "A", where a server may be named.
Result<void> read_server(WordReader& words, ServerId& server) {
  return words.done() ? Result<void>() : put(parse_server(words.take()), server);
}

/// "at A", where it may stand.
Result<void> read_server_after(WordReader& words, std::string_view keyword, ServerId& server) {
  if (!words.take(keyword)) return {};
  if (words.done()) return fail(concat("expected a server after '", keyword, "'"));
  return read_server(words, server);
}

/// As read_server_after(), where a twin or a client may be named too.
Result<void> read_address_after(WordReader& words, std::string_view keyword, ServerId& address) {
  if (!words.take(keyword)) return {};
  if (words.done()) return fail(concat("expected a server after '", keyword, "'"));
  return put(parse_address(words.take()), address);
}

Result<void> read_decided(WordReader& words, Condition& condition) {
  if (!words.peek(1).empty() && words.peek(1) != "more")
    if (const auto done = read_server(words, condition.server); !done) return done;
  const std::string_view word = words.take();
  const auto count = read_number(word, kMaxCount);
  if (!count || *count == 0) return fail(quote(word) + " is not a valid entry count; use a positive integer");
  condition.value = *count;
  if (condition.server == 0 && words.take("more")) condition.kind = ConditionKind::decided_more;
  return {};
}

Result<void> read_name(WordReader& words, Condition& condition) {
  if (!is_name(words.peek())) return fail(concat("expected a name after '", words.last(), "'"));
  condition.text = words.take();
  return {};
}

/// "AppendEntries reply": up to `from` or `to`.
Result<void> read_message_name(WordReader& words, Condition& condition) {
  Result<void> done = read_name(words, condition);
  while (done && !words.done() && words.peek() != "from" && words.peek() != "to") {
    const std::string_view word = words.take();
    if (!is_name(word)) return fail(quote(word) + " is not valid in a message name");
    condition.text.append(" ").append(word);
  }
  return done;
}

Result<void> read_configuration(WordReader& words, Condition& condition) {
  const std::string_view word = words.take();
  const auto number = read_number(word, kMaxCount);
  if (!number || *number == 0) return fail(quote(word) + " is not a configuration number; use a positive integer");
  condition.value = *number;
  return read_server_after(words, "at", condition.server);
}

Result<void> read_words(WordReader& words, Condition& condition) {
  const auto is = [&](std::string_view start, ConditionKind kind) {
    if (!words.take(start)) return false;
    condition.kind = kind;
    return true;
  };
  Result<void> done;
  if (is("leader", ConditionKind::leader) || is("not quorum-connected", ConditionKind::not_quorum_connected))
    return read_server(words, condition.server);
  if (is("rest", ConditionKind::rest)) return {};
  if (is("campaign", ConditionKind::campaign) || is("new leader", ConditionKind::new_leader)) {
    condition.value = words.done() ? 1 : read_number(words.take(), kMaxCount).value_or(0);
    return condition.value != 0 ? Result<void>() : fail("expected a positive integer, such as 2 for the second one");
  }
  if (is("decided", ConditionKind::decided)) return read_decided(words, condition);
  if (is("promised", ConditionKind::promised)) {
    if (words.peek() != "to") done = read_server(words, condition.server);
    return done ? read_server_after(words, "to", condition.other) : done;
  }
  if (is("message", ConditionKind::message)) {
    done = read_message_name(words, condition);
    if (done) done = read_address_after(words, "from", condition.server);
    return done ? read_address_after(words, "to", condition.other) : done;
  }
  if (is("sealed", ConditionKind::sealed) || is("configuration", ConditionKind::configuration))
    return read_configuration(words, condition);
  if (is("future", ConditionKind::claim)) return put(parse_claim(true, words), condition.claim);
  if (is("operation", ConditionKind::claim)) return put(parse_claim(false, words), condition.claim);
  if (is("rule", ConditionKind::event_rule)) {
    done = read_name(words, condition);
    return done ? read_server_after(words, "at", condition.server) : done;
  }
  if (is("event", ConditionKind::event)) {
    const auto number = read_number(words.take(), kMaxCount);
    if (!number) return fail("expected an event number after 'event'");
    condition.value = *number;
    return {};
  }
  if (!begins_state_claim(words)) return {};
  condition.kind = ConditionKind::state;
  return put(parse_state_claim(words), condition.state);
}

Result<Condition> parse_keyword_condition(std::string_view text) {
  WordReader words(text);
  if (words.done()) return fail("the condition is empty");
  Condition condition;
  const auto done = read_words(words, condition);
  if (!done) return tl::unexpected<Error>(Error{concat(done.error().text, ", in the condition ", quote(text))});
  if (!words.done()) return unreadable(text);
  return condition;
}

}  // namespace

Result<Condition> parse_condition(std::string_view text) {
  if (text.size() > 200) return fail("the condition is longer than 200 bytes");
  text = trim_blanks(text);
  std::optional<Result<Condition>> joined = parse_joined_condition(text);
  if (joined && *joined) return std::move(*joined);
  // An entry's text may contain "and" or an operator, and some conditions begin with "not".
  Result<Condition> condition = parse_keyword_condition(text);
  const bool names_message = condition && (condition->kind == ConditionKind::message || condition->state.kind == StateKind::in_flight ||
                                           condition->state.kind == StateKind::held);
  if (joined && (!condition || names_message)) return std::move(*joined);
  if (condition) return condition;
  if (text.starts_with("not ") || text.starts_with("not(")) return parse_negated_condition(text.substr(3));
  const std::optional<Result<VariableComparison>> comparison = parse_variable_comparison(text);
  // "cut A>Z" and "holds x=1" are faulty claims.
  const bool is_claim = begins_state_claim(WordReader(text)) && text.find(" >") == std::string_view::npos &&
                        text.find(" <") == std::string_view::npos && text.find("==") == std::string_view::npos &&
                        text.find("!=") == std::string_view::npos && text.find(" = ") == std::string_view::npos;
  if (!comparison || is_claim) return condition;
  if (!*comparison) return fail(concat(comparison->error().text, ", in the condition ", quote(text)));
  Condition compared;
  compared.kind = ConditionKind::comparison;
  compared.comparison = **comparison;
  return compared;
}

std::string format_condition(const Condition& when) {
  const auto with = [](std::string text, const char* word, ServerId server) {
    return server == 0 ? text : text + " " + word + (*word == '\0' ? "" : " ") + server_label(server);
  };
  switch (when.kind) {
    case ConditionKind::none: return "";
    case ConditionKind::leader: return with("leader", "", when.server);
    case ConditionKind::decided: return with("decided", "", when.server) + " " + std::to_string(when.value);
    case ConditionKind::decided_more: return "decided " + std::to_string(when.value) + " more";
    case ConditionKind::not_quorum_connected: return with("not quorum-connected", "", when.server);
    case ConditionKind::promised: return with(with("promised", "", when.server), "to", when.other);
    case ConditionKind::message: return with(with("message " + when.text, "from", when.server), "to", when.other);
    case ConditionKind::event_rule: return with("rule " + when.text, "at", when.server);
    case ConditionKind::sealed: return with("sealed " + std::to_string(when.value), "at", when.server);
    case ConditionKind::claim: return format_claim(when.claim);
    case ConditionKind::configuration: return with("configuration " + std::to_string(when.value), "at", when.server);
    case ConditionKind::state: return when.state.written;
    case ConditionKind::event: return concat("event ", when.value);
    case ConditionKind::comparison: return format_variable_comparison(when.comparison);
    case ConditionKind::campaign: return when.value == 1 ? "campaign" : concat("campaign ", when.value);
    case ConditionKind::new_leader: return when.value == 1 ? "new leader" : concat("new leader ", when.value);
    case ConditionKind::rest: return "rest";
    case ConditionKind::all_of:
    case ConditionKind::any_of:
    case ConditionKind::negation: return format_compound_condition(when);
  }
  return "";
}

}  // namespace paxoscope
