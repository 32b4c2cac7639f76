#include "engine/run/variable_conditions.h"

#include <algorithm>
#include <functional>

#include "base/ascii.h"
#include "base/text.h"
#include "engine/file/compound_condition.h"
#include "engine/run/watchpoint.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "view/roles.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

using FindValue = std::function<Result<FieldValue>(const ComparedWord&)>;

bool is_number_kind(FieldKind kind) {
  return kind == FieldKind::index || kind == FieldKind::count;
}

bool has_order(FieldKind kind) {
  return is_number_kind(kind) || kind == FieldKind::epoch || kind == FieldKind::duration;
}

/// Turns "nextIndex[B]" into "nextIndex[SERVER]".
std::string with_any_subscript(const std::string& variable) {
  return variable.ends_with(']') ? variable.substr(0, variable.find('[')) + "[SERVER]" : variable;
}

/// Returns a role's label as one lower-case word, such as "old-leader".
std::string role_word(std::string_view label) {
  std::string word = ascii_lowercase(label);
  std::replace(word.begin(), word.end(), ' ', '-');
  return word;
}

bool is_role_word(std::string_view word) {
  std::string label(word);
  if (label != role_word(word)) return false;
  label[0] = static_cast<char>(label[0] - 'a' + 'A');
  if (parse_role_key(label) != RoleId::unknown) return true;
  std::replace(label.begin(), label.end(), '-', ' ');
  return parse_role_key(label) != RoleId::unknown;
}

/// Reads "2·C" or "2.C" as a ballot in the configuration and with the priority of `model`.
Result<FieldValue> parse_ballot_value(std::string_view word, Epoch model,
                                      const std::vector<std::string>& names) {
  const size_t digits = std::min(word.find_first_not_of("0123456789"), word.size());
  std::string_view owner = word.substr(digits);
  const std::optional<uint64_t> number = read_number(word.substr(0, digits), INT64_MAX);
  if (!number || model.is_term || (!take_prefix(owner, "·") && !take_prefix(owner, ".")))
    return fail(quote(word) +
                (model.is_term ? " is not a term" : " is not a round number, or a ballot such as 2.C"));
  model.number = *number;
  return put(parse_server(owner, names), model.owner).map([&] { return epoch_value(model); });
}

/// Reads the right side as what `left` can be compared with.
Result<FieldValue> right_value(const ComparedWord& right, const FieldValue& left, const FindValue& find,
                               const std::vector<std::string>& names) {
  const std::string& word = right.word;
  if (right.server != 0) return find(right);
  if (left.kind == FieldKind::text) return text_value(word);
  if (left.kind == FieldKind::boolean) {
    if (word == "true" || word == "yes") return boolean_value(true);
    if (word == "false" || word == "no") return boolean_value(false);
    return fail(quote(word) + " is neither true nor false");
  }
  if (left.kind == FieldKind::server)
    return word == "none" ? server_value(0) : parse_server(word, names).map(server_value);
  if (left.kind == FieldKind::servers) {
    ServerSet servers = 0;
    for (const std::string& name : split_at(word == "none" ? "" : word, ',')) {
      const Result<ServerId> id = parse_server(name, names);
      if (!id) return fail(id.error().text);
      servers |= server_bit(*id);
    }
    return servers_value(servers_of(servers));
  }
  if (word == "none") return count_value(0);
  if (!is_ascii_digit(word.front())) return find(right);
  if (left.kind == FieldKind::duration) return parse_duration(word).map(duration_value);
  if (const std::optional<uint64_t> number = read_number(word, INT64_MAX))
    return count_value(static_cast<int64_t>(*number));
  if (left.kind == FieldKind::epoch) return parse_ballot_value(word, left.epoch, names);
  return fail(quote(word) + " is not a whole number");
}

Result<bool> compare_values(const VariableComparison& comparison, const FindValue& find,
                            const std::vector<std::string>& names) {
  const Result<FieldValue> left = find(comparison.left);
  if (!left) return fail(left.error().text);
  const ComparisonOperator& comparing = comparison.comparing;
  if (comparing.needs_order() && !has_order(left->kind))
    return fail(concat(quote(comparison.left.word), " has values such as ", quote(left->text),
                       ", so only == and != apply"));
  const Result<FieldValue> right = right_value(comparison.right, *left, find, names);
  if (!right) return fail(right.error().text);
  // A number stands for a term or a round.
  const auto number_of = [](const FieldValue& value) {
    return value.kind == FieldKind::epoch ? static_cast<int64_t>(value.epoch.number) : value.number;
  };
  const auto is_countable = [](FieldKind kind) { return is_number_kind(kind) || kind == FieldKind::epoch; };
  if (left->kind == FieldKind::epoch && right->kind == FieldKind::epoch && !left->epoch.is_term)
    return comparing.accepts(left->epoch <=> right->epoch);
  if (is_countable(left->kind) && is_countable(right->kind))
    return comparing.accepts(number_of(*left) <=> number_of(*right));
  if (left->kind != right->kind)
    return fail(concat(quote(comparison.left.word), " and ", quote(comparison.right.word),
                       " have different kinds of values"));
  if (left->kind == FieldKind::text) return comparing.accepts(left->text.compare(right->text) <=> 0);
  if (left->kind == FieldKind::server || left->kind == FieldKind::servers)
    return comparing.accepts(set_of(left->servers) <=> set_of(right->servers));
  return comparing.accepts(left->number <=> right->number);
}

/// A comparison takes the log as its length, and a role as its word.
FieldValue compared_value(const Field& field, LogIndex log_length) {
  if (field.id == field_id::kRole) return text_value(role_word(field.value.text));
  return field.id == field_id::kLog ? index_value(log_length) : field.value;
}

}  // namespace

bool holds(const VariableComparison& comparison, const World& world, ServerId subject) {
  const auto find = [&](const ComparedWord& variable) -> Result<FieldValue> {
    const ServerId named = variable.server != 0 ? variable.server : comparison.left.server;
    const World::Host* host = world.host(named != 0 ? named : subject);
    for (const Field& field : host != nullptr ? watchable_fields(*host) : std::vector<Field>())
      if (watch_name(field) == variable.word && !is_placeholder(field.value))
        return compared_value(field, host->storage().facts().length);
    return fail("");
  };
  return compare_values(comparison, find, world.config().names).value_or(false);
}

std::vector<Field> example_variables(const Simulation& simulation) {
  constexpr int kEventsAhead = 500;
  constexpr TimeUs kHealthyTimeouts = 10;
  std::vector<Field> examples;
  const auto add = [&](Field field) {
    const std::string name = with_any_subscript(watch_name(field));
    const auto known = std::find_if(examples.begin(), examples.end(), [&](const Field& example) {
      return with_any_subscript(watch_name(example)) == name;
    });
    if (known == examples.end())
      examples.push_back(std::move(field));
    else if (is_placeholder(known->value))
      *known = std::move(field);
  };
  const auto look_ahead = [&](const Simulation& from) {
    RunState state = from.state();
    for (int ahead = 0; ahead == 0 || (ahead < kEventsAhead && from.replay(state)); ++ahead)
      for (const World::Host& host : state.world.hosts())
        if (ahead == 0 || host.id == state.world.touched())
          for (Field& field : watchable_fields(host)) add(std::move(field));
  };
  look_ahead(simulation);
  Scenario healthy = simulation.scenario();
  healthy.steps.clear();
  healthy.duration_us = std::max(healthy.duration_us, kHealthyTimeouts * healthy.world.election_timeout_us);
  healthy.world.loss_permille = 0;
  healthy.world.initial_logs.clear();
  look_ahead(Simulation(simulation.protocol(), std::move(healthy), simulation.options()));
  return examples;
}

Result<Field> find_example_variable(const std::vector<Field>& examples, const std::string& name,
                                    const World& world) {
  bool has_peer = false;
  for (const ServerId peer : world.config().servers)
    has_peer |= name.ends_with(concat("[", server_label(peer), "]"));
  std::string choices;
  for (const Field& example : examples) {
    const std::string choice = with_any_subscript(watch_name(example));
    if (has_peer ? choice == with_any_subscript(name) : example.peer == 0 && choice == name) return example;
    append_item(choices, ", ", choice);
  }
  return fail(concat(world.protocol().info().name, " has no variable named ",
                     quote(has_peer ? with_any_subscript(name) : name), "; expected one of: ", choices));
}

Result<void> check_comparisons(const std::vector<const Condition*>& conditions,
                               const Simulation& simulation) {
  std::vector<Field> examples;
  const World& world = simulation.state().world;
  const auto find = [&](const ComparedWord& variable) {
    if (examples.empty()) examples = example_variables(simulation);
    return find_example_variable(examples, variable.word, world).map([](const Field& field) {
      return compared_value(field, 0);
    });
  };
  const auto check = [&](const VariableComparison& comparison) -> Result<bool> {
    const ComparedWord& right = comparison.right;
    if (comparison.left.word == field_id::kRole && right.server == 0 && !is_role_word(right.word))
      return fail(quote(right.word) +
                  " is not a role; write one that State shows, in lower case and with hyphens");
    return compare_values(comparison, find, world.config().names);
  };
  for (const Condition* condition : conditions)
    for (const Condition* simple : simple_conditions(*condition))
      if (const Result<bool> checked =
              simple->kind == ConditionKind::comparison ? check(simple->comparison) : true;
          !checked)
        return fail(
            concat("in the condition ", quote(format_condition(*simple)), ", ", checked.error().text));
  return {};
}

}  // namespace paxoscope
