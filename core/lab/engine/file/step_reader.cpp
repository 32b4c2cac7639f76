#include "engine/file/step_reader.h"

#include <algorithm>
#include <functional>
#include <numeric>

#include "base/address.h"
#include "base/text.h"
#include "base/words.h"
#include "kinds/kinds.h"
#include "engine/file/answer_claim.h"
#include "engine/file/byzantine_claim.h"
#include "engine/file/compound_condition.h"
#include "engine/file/omnipaxos_claim.h"
#include "engine/file/server_marks.h"
#include "engine/file/timeline_claim.h"
#include "engine/file/typed_command.h"
#include "engine/file/warnings.h"
#include "world/describe_names.h"

namespace paxoscope {

constexpr size_t kMaxQuestionBytes = 240;
constexpr size_t kMaxTopics = 32;

/// Returns the name of the messages that `action` acts on, or nothing.
static std::string_view message_name_in(const Action& action) {
  constexpr ActionKind kKinds[] = {ActionKind::deliver, ActionKind::drop, ActionKind::duplicate, ActionKind::delay,
                                   ActionKind::lie, ActionKind::withhold, ActionKind::send_held};
  return std::find(std::begin(kKinds), std::end(kKinds), action.kind) == std::end(kKinds) ? std::string_view() : action.text;
}

static std::string claim_with_letters(std::string_view text, const WorldConfig& world) {
  return with_server_letters(text, world.names,
                             [](std::string_view claim) { return parse_expectation(claim, 1).has_value(); });
}

// --- servers and switches

void StepReader::check_server(ServerId id, const TomlNode& node) {
  const auto name = [](ServerId server) { return std::string(1, static_cast<char>('A' + server - 1)); };
  if (id == kClientAddressBase) return;  // A standing lie names all clients in this way.
  if (is_client(id)) return check_client(id, node);
  id = identity_of(id);
  if (id == 0 || exists(id)) return;
  std::string names;
  for (ServerId server : scenario_.world.servers) append_item(names, ", ", name(server));
  reader_.report(node,
                 concat("there is no server ", name(id), " in this scenario (its servers are ", names, ")"));
}

void StepReader::check_client(ServerId address, const TomlNode& node) {
  if (!signs_messages())
    return reader_.report(
        node, concat("client ", server_label(address),
                     " sends no messages of its own in this scenario's protocols; only PBFT's clients do"));
  Claim claim;
  claim.client = client_number(address);
  check_claim(claim, node);
}

void StepReader::check_servers(ServerSet set, const TomlNode& node) {
  for (ServerId id : servers_in(set)) check_server(id, node);
}

std::optional<ServerId> StepReader::read_server(const TomlNode& table, std::string_view key) {
  const auto name = reader_.string(table, key);
  if (!name) return std::nullopt;
  const auto id = reader_.take(parse_server(name->text, scenario_.world.names), *name->node);
  if (id) check_server(*id, *name->node);
  return id;
}

std::vector<std::string> StepReader::read_switches(const TomlNode& table, std::string_view key) {
  std::vector<std::string> switches;
  for (const TomlString& id : reader_.strings(table, key, 64)) {
    if (!any_protocol([&](const ProtocolInfo& protocol) { return protocol.has_switch(id.text); }))
      reader_.report(*id.node,
                     concat("unknown switch ", quote(id.text), "; run `paxoscope rules` for a list"));
    switches.emplace_back(id.text);
  }
  return switches;
}

bool StepReader::asks_for_more(const OperationMix& mix) {
  return mix[0] + mix[1] != std::accumulate(mix.begin(), mix.end(), 0);
}

void StepReader::check_registers(const TomlNode& node, const char* what) {
  if (any_protocol([](const ProtocolInfo& p) { return kind_of(p).clients.only_put_and_get; }))
    reader_.report(node, concat("a register supports only writes (x=1) and reads (get x), but ", what));
}

// --- steps

void StepReader::check_message_name(std::string_view name, const TomlNode& node) {
  if (!is_strict_ || name.empty() || any_protocol([&](const ProtocolInfo& protocol) { return may_send(protocol, name); })) return;
  std::vector<std::string_view> known;
  std::string list;
  for (const std::string& id : scenario_.protocols) {
    const Protocol<Command>* protocol = find_protocol(id);
    if (protocol == nullptr) return;  // That error comes first.
    for (const std::string_view message : protocol->info().message_names)
      if (std::find(known.begin(), known.end(), message) == known.end()) append_item(list, ", ", known.emplace_back(message));
  }
  reader_.report(node, concat("no protocol in 'protocols' has a message named ", quote(name), "; their messages are ", list));
}

void StepReader::check_command(std::string_view command, const TomlNode& node) {
  Result<void> clear;
  const auto accepts = [&](const ProtocolInfo& protocol) { return (clear = check_typed_command(command, protocol.traits)).has_value(); };
  if (is_strict_ && !any_protocol(accepts) && !clear) reader_.report(node, clear.error().text);
}

ScenarioStep StepReader::read_step(const TomlNode& table) {
  reader_.check_keys(table, "in [[step]]",
                     {"at",    "after",      "when",  "then",    "do",     "side",      "say",      "text",
                      "shows", "seeds",      "ask",   "answers", "judged", "tells",     "view",     "future",
                      "draws", "introduces", "about", "entry",   "event",  "emphasize", "offscreen", "by",
                      "off",   "after_events"});
  ScenarioStep step;
  if (const auto author = reader_.string(table, "by")) {
    const auto* name = std::find(std::begin(kStepAuthorNames) + 1, std::end(kStepAuthorNames), author->text);
    if (name == std::end(kStepAuthorNames))
      reader_.report(*author->node, "'by' must be \"user\", \"script\" or \"setup\"");
    else
      step.author = static_cast<StepAuthor>(name - std::begin(kStepAuthorNames));
  }
  reader_.boolean(table, "off", step.is_off);
  reader_.integer(table, "after_events", step.after_events, 0, 1'000'000);
  reader_.duration(table, "at", step.at_us, 0, kMaxScenarioDurationUs);
  reader_.duration(table, "after", step.after_us, 0, kMaxScenarioDurationUs);
  reader_.duration(table, "then", step.then_us, 0, kMaxScenarioDurationUs);
  if (step.at_us >= 0 && step.after_us >= 0)
    reader_.report(*table.get("after"), "a step can have 'at' or 'after', but not both");
  if (step.at_us >= 0 && scenario_.duration_us > 0 && step.at_us > scenario_.duration_us)
    reader_.report(*table.get("at"), "'at' is after the end of the scenario; lower it or raise 'duration'");
  if (auto text = reader_.string(table, "when")) read_condition(*text, step.when);
  const std::vector<TomlString> actions = reader_.strings(table, "do", kMaxStepActions);
  // An experiment may be played with fewer servers or another protocol. The run reports what it then cannot do.
  for (const TomlString& text : actions) read_action(text, step.actions, step.author == StepAuthor::none);
  step.side = read_side(table).value_or(Side::both);
  read_narration(table, "say", step.title, kMaxTitleBytes);
  read_narration(table, "text", step.text, kMaxTextBytes, true);
  reader_.integer(table, "seeds", step.seeds, 1, 1000);
  if (!table.contains("at") && !table.contains("after") && !table.contains("when"))
    reader_.report(table, "a step needs 'at', 'after' or 'when'");
  if (table.contains("do") && !table.contains("say") && actions.empty())
    reader_.report(*table.get("do"), "'do' is empty; list at least one action");
  if (!table.contains("say") && table.contains("text"))
    reader_.report(*table.get("text"), "'text' requires 'say'");
  for (const auto& [key, other] :
       {std::pair{"then", "when"}, std::pair{"shows", "say"}, std::pair{"ask", "say"},
        std::pair{"ask", "answers"}, std::pair{"answers", "ask"}, std::pair{"judged", "ask"},
        std::pair{"tells", "ask"}, std::pair{"view", "say"}, std::pair{"future", "say"},
        std::pair{"draws", "say"}, std::pair{"introduces", "say"}, std::pair{"about", "ask"},
        std::pair{"entry", "ask"}, std::pair{"event", "view"}, std::pair{"emphasize", "say"},
        std::pair{"offscreen", "say"}, std::pair{"off", "by"}})
    if (table.contains(key) && !table.contains(other))
      reader_.report(*table.get(key), concat("'", key, "' requires '", other, "'"));
  if (table.contains("side") && step.side < Side::only_left && !table.contains("do"))
    reader_.report(*table.get("side"), "'side' requires 'do'");
  read_focus(table, step);
  step.picture = read_picture(table);
  step.shows = read_expectations(table, "shows");
  step.question = read_question(table);
  size_t marks = 0, claims = 0;
  for (const Answer& answer : step.question.answers) {
    marks += answer.right ? 1 : 0;
    claims += answer.when ? 1 : 0;
  }
  if (marks > 1 || (marks == 1 && claims > 0))
    reader_.report(*table.get("answers"),
                   "either mark exactly one answer as 'right', or give conditions and mark none");
  return step;
}

void StepReader::read_focus(const TomlNode& table, ScenarioStep& step) {
  const bool has_shadow_log = any_protocol([](const ProtocolInfo& p) { return p.traits.has_shadow_log; });
  if (const auto name = reader_.string(table, "view")) {
    const auto* known = std::find(std::begin(kStepViewNames), std::end(kStepViewNames), name->text);
    if (known == std::end(kStepViewNames))
      return reader_.report(
          *name->node,
          "'view' must be \"logs\", \"shadow log\", \"election\", \"configurations\", \"certificates\", "
          "\"events\", \"lamport clocks\", \"vector clocks\", \"suspicions\" or \"history\"");
    step.view = static_cast<StepView>(known - std::begin(kStepViewNames));
    // The story of a comparison shows the election of any protocol.
    const bool compares_stories = scenario_.right && scenario_.lesson && scenario_.lesson->tells_story;
    if ((step.view == StepView::shadow_log || (step.view == StepView::election && !compares_stories) ||
         step.view == StepView::suspicions) &&
        !has_shadow_log)
      reader_.report(*name->node, concat("the view ", quote(name->text), " applies only to OmniPaxos"));
    if (step.view == StepView::certificates &&
        !any_protocol([](const ProtocolInfo& p) { return uses_certificates(kind_of(p)); }))
      reader_.report(*name->node, concat("the view ", quote(name->text), " applies only to PBFT"));
  }
  if (const auto name = reader_.string(table, "event")) {
    step.event = reader_.take(parse_event_name(name->text), *name->node).value_or(EventName{});
    check_server(step.event.server, *name->node);
    if (step.view && !shows_events(*step.view))
      reader_.report(*name->node,
                     "'event' requires the view \"events\", \"lamport clocks\" or \"vector clocks\"");
  }
  if (const auto id = reader_.string(table, "future")) {
    const auto future = reader_.take(parse_future_id(id->text), *id->node);
    if (!future) return;
    check_claim(*future, *id->node);
    if (!has_shadow_log) reader_.report(*id->node, "'future' applies only to OmniPaxos");
    step.future = operation_id(future->client, future->number);
  }
}

Topics StepReader::read_topics(const TomlNode& table, std::string_view key, TopicList list) {
  Topics topics;
  if (table.contains(key)) scenario_.states_topics = true;
  for (const TomlString& name : reader_.strings(table, key, kMaxTopics))
    if (const auto added = add_topic(topics, list, name.text); !added)
      reader_.report(*name.node, added.error().text);
  return topics;
}

StepPicture StepReader::read_picture(const TomlNode& table) {
  StepPicture picture{read_topics(table, "draws", TopicList::drawn)};
  for (const char* key : {"introduces", "emphasize", "offscreen"})
    if (table.contains(key)) scenario_.states_topics = true;
  for (const TomlString& id : reader_.strings(table, "introduces", kMaxTopics)) {
    if (find_protocol(id.text) == nullptr)
      reader_.report(*id.node, concat("unknown protocol ", quote(id.text), "; known: ", protocol_list()));
    picture.introduces.emplace_back(id.text);
  }
  const auto is_subject = [](std::string_view words) { return parse_step_subject(words).has_value(); };
  for (const TomlString& text : reader_.strings(table, "emphasize", kMaxTopics)) {
    const auto subject =
        parse_step_subject(with_server_letters(text.text, scenario_.world.names, is_subject));
    if (!subject) {
      reader_.report(*text.node, subject.error().text);
      break;
    }
    check_servers(subject->servers, *text.node);
    for (const ServerId end : {subject->from, subject->to}) check_server(end, *text.node);
    picture.emphasis.subjects.push_back(*subject);
  }
  for (const TomlString& name : reader_.strings(table, "offscreen", kMaxTopics))
    picture.offscreen.emplace_back(name.text);
  return picture;
}

StepFocus step_focus(const std::vector<ScenarioStep>& steps, size_t position) {
  StepFocus focus;
  for (size_t i = 0; i <= position && i < steps.size(); ++i) {
    if (steps[i].view) focus = {.view = steps[i].view.value_or(StepView::logs), .event = steps[i].event};
    if (!steps[i].future.empty()) focus.future = steps[i].future;
  }
  return focus;
}

std::optional<Side> StepReader::read_side(const TomlNode& table) {
  const auto side = reader_.string(table, "side");
  if (!side) return std::nullopt;
  const auto* name = std::find(std::begin(kSideNames) + 1, std::end(kSideNames), side->text);
  if (name == std::end(kSideNames))
    reader_.report(*side->node,
                   "'side' must be \"left\" or \"right\", or in a step \"only left\" or \"only right\"");
  check_side(*side->node);
  return name == std::end(kSideNames) ? Side::right : static_cast<Side>(name - std::begin(kSideNames));
}

void StepReader::check_side(const TomlNode& node) {
  if (!scenario_.right)
    reader_.report(node, "this scenario has only one side; add a [right] table to compare two runs");
}

void StepReader::read_narration(const TomlNode& table, std::string_view key, std::string& place,
                                size_t max_bytes, bool lines) {
  const auto written = reader_.string(table, key);
  if (written)
    reader_.text(table, key, place, unmarked_size(written->text) <= max_bytes ? SIZE_MAX : max_bytes, lines);
}

Question StepReader::read_question(const TomlNode& table) {
  Question question;
  read_narration(table, "ask", question.words, kMaxQuestionBytes);
  question.about = read_topics(table, "about", TopicList::asked);
  reader_.text(table, "entry", question.entry, Command::kMaxText);
  if (table.contains("entry")) scenario_.states_topics = true;
  if (scenario_.lesson) question.judged = 1;
  reader_.integer(table, "judged", question.judged, 0, kMaxScenarioSteps);
  question.judged_here = table.contains("judged") && question.judged == 0;
  for (const TomlString& text : reader_.strings(table, "answers", kMaxAnswers)) {
    auto answer = read_answer(text);
    if (!answer) return question;
    question.answers.push_back(std::move(*answer));
  }
  if (table.contains("answers") && question.answers.size() < 2)
    reader_.report(*table.get("answers"), concat("'answers' must list 2 to ", kMaxAnswers, " answers"));
  for (const TomlString& phrase : reader_.strings(table, "tells", 16))
    question.tells.emplace_back(phrase.text);
  return question;
}

std::optional<Answer> StepReader::read_answer(const TomlString& text) {
  std::string written(text.text);
  if (const size_t bar = written.find('|'); bar != std::string::npos) {
    const size_t length = written.find('|', bar + 1) - bar - 1;
    written.replace(bar + 1, length,
                    claim_with_letters(trim_spaces(text.text.substr(bar + 1, length)), scenario_.world));
  }
  auto answer = reader_.take(
      parse_answer(scenario_.world.names.empty() ? text.text : written, scenario_.world.election_timeout_us),
      *text.node);
  if (answer && answer->when) check_expectation(*answer->when, *text.node);
  return answer;
}

void StepReader::read_condition(const TomlString& text, Condition& target) {
  const auto is_condition = [](std::string_view words) { return parse_condition(words).has_value(); };
  const auto condition = reader_.take(
      parse_condition(with_server_letters(text.text, scenario_.world.names, is_condition)), *text.node);
  if (!condition) return;
  for (const Condition* simple : simple_conditions(*condition)) {
    for (const ServerId id :
         {simple->server, simple->other, simple->comparison.left.server, simple->comparison.right.server})
      check_server(id, *text.node);
    check_claim(simple->claim, *text.node);
    check_state(simple->state, *text.node);
    if (is_timeline_claim(simple->state.kind))
      reader_.report(*text.node, concat("'when' cannot wait for ", quote(text.text),
                                        "; use 'at' or 'after', and put the claim in 'shows'"));
    if (simple->kind == ConditionKind::message) check_message_name(simple->text, *text.node);
    const bool is_rule = simple->kind == ConditionKind::event_rule;
    if (is_rule && !any_protocol([&](const ProtocolInfo& p) { return p.has_rule(simple->text); }))
      reader_.report(*text.node,
                     concat("unknown rule ", quote(simple->text), "; run `paxoscope rules` for a list"));
  }
  target = *condition;
}

void StepReader::read_action(const TomlString& text, std::vector<Action>& actions, bool must_apply) {
  const auto is_action = [](std::string_view words) { return parse_action(words).has_value(); };
  const auto action = reader_.take(
      parse_action(with_server_letters(text.text, scenario_.world.names, is_action)), *text.node);
  if (!action) return;
  if (action->kind == ActionKind::add_spare) added_spares_.push_back(action->a);
  if (must_apply) {
    check_server(action->a, *text.node);
    check_server(action->b, *text.node);
    for (ServerSet group : action->groups) check_servers(group, *text.node);
    for (ServerSet group : action->twin_groups) check_servers(group, *text.node);
    for (const LinkEnds& link : action->more)
      check_servers(server_bit(link.a) | server_bit(link.b), *text.node);
    check_server(action->lie.in_name_of, *text.node);
    check_message_name(message_name_in(*action), *text.node);
  }
  if (action->kind == ActionKind::propose) check_command(action->text, *text.node);
  if (action->kind == ActionKind::propose && signs_messages())
    ++added_clients_;  // It starts one if none is idle.
  if (action->kind == ActionKind::add_client) {
    ++added_clients_;
    if (asks_for_more(action->mix))
      check_registers(*text.node, "this client's mix includes other operations");
  }
  const OperationKind asked = parse_operation(action->text).kind;
  if (action->kind == ActionKind::propose && asked != OperationKind::put && asked != OperationKind::get)
    check_registers(*text.node, "this step proposes another operation");
  actions.push_back(*action);
}

// --- claims

/// What an operation's client is, must be in the scenario, or be added by a step so far.
void StepReader::check_claim(const Claim& claim, const TomlNode& node) {
  const size_t clients = scenario_.world.clients.size() + added_clients_;
  if (claim.client > clients)
    reader_.report(node,
                   concat("there is no client k", claim.client, " in this scenario, which has ", clients));
}

void StepReader::check_state(const StateClaim& claim, const TomlNode& node) {
  check_servers(named_servers(claim), node);
  if (claim.kind == StateKind::in_flight || claim.kind == StateKind::held) check_message_name(claim.text, node);
  for (const ServerId address : {claim.from, claim.to})
    if (is_client(address)) check_client(address, node);
  if (needs_signatures(claim.kind) && !signs_messages())
    reader_.report(node, quote(claim.written) + " applies only to PBFT");
  if ((is_omnipaxos_claim(claim.kind) || is_detector_claim(claim.kind)) &&
      !any_protocol([](const ProtocolInfo& p) { return p.traits.has_shadow_log; }))
    reader_.report(node, quote(claim.written) + " applies only to OmniPaxos");
  if (claim.kind == StateKind::answer) {
    const AnswerClaim answer = *parse_answer_claim(claim.written);
    if (const auto known = check_claimed_servers(answer, scenario_.world); !known)
      reader_.report(node, known.error().text);
    if (!any_protocol([&](const ProtocolInfo& p) { return applies_to(answer, p); }))
      reader_.report(node, quote(claim.written) + " applies to none of this scenario's protocols");
  }
  const bool leads = claim.kind == StateKind::can_lead, chooses = claim.kind == StateKind::can_choose;
  if (!leads && !chooses) return;
  const auto has = [&](const ProtocolInfo& p) {
    return leads ? p.traits.leader_per_number : p.traits.decides_one_value;
  };
  const std::string name = quote(leads ? "can lead" : "can choose");
  if (!any_protocol(has))
    reader_.report(node, name + (leads ? " applies only to Raft" : " applies only to single-decree Paxos"));
  if (scenario_.world.disk.max_us > 0)
    reader_.report(node, name + " requires instant disk writes; remove 'latency' from [disk]");
  const auto slows_disk = [](const ScenarioStep& step) {
    return std::any_of(step.actions.begin(), step.actions.end(), std::mem_fn(&Action::slows_disk));
  };
  if (std::any_of(scenario_.steps.begin(), scenario_.steps.end(), slows_disk))
    reader_.report(node, name + " requires instant disk writes, so it cannot follow a slow disk");
}

std::vector<Expectation> StepReader::read_expectations(const TomlNode& table, std::string_view key) {
  std::vector<Expectation> expectations;
  for (const TomlString& text : reader_.strings(table, key, kMaxExpectations)) {
    const auto expectation = reader_.take(parse_expectation(claim_with_letters(text.text, scenario_.world),
                                                            scenario_.world.election_timeout_us),
                                          *text.node);
    if (!expectation) break;
    check_expectation(*expectation, *text.node);
    expectations.push_back(*expectation);
  }
  return expectations;
}

void StepReader::check_expectation(const Expectation& expectation, const TomlNode& node) {
  if (expectation.side != Side::both) check_side(node);
  check_server(expectation.server, node);
  check_claim(expectation.claim, node);
  check_state(expectation.state, node);
  if (is_strict_ && !any_protocol([&](const ProtocolInfo& protocol) { return !is_vacuous(expectation, protocol); }))
    reader_.report(node, concat("the expectation ", quote(expectation.text), " checks nothing without a log and a leader; use one such as 'history linearizable'"));
  if (expectation.kind == Expectation::Kind::members_are)
    check_servers(static_cast<ServerSet>(expectation.value), node);
}

}  // namespace paxoscope
