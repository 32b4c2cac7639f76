#include "engine/file/lesson_reader.h"

#include <algorithm>

#include "base/text.h"
#include "base/words.h"
#include "engine/file/lesson_text.h"
#include "engine/file/server_marks.h"
#include "world/disk.h"

namespace paxoscope {

namespace {

constexpr TimeUs kMaxWithinUs = 60'000'000;
constexpr uint32_t kMaxUses = 20;
constexpr size_t kMaxSummaryLines = 3, kMaxSummaryLineBytes = 300;
/// A concept question has no picture, so it needs room to describe its own situation.
constexpr size_t kMaxConceptQuestionBytes = 240;

/// Reads `servers`, or returns 0. The steps that follow are checked against that many servers, until the
/// caller restores them.
uint32_t read_cluster_size(StepReader& from, const TomlNode& table) {
  uint32_t count = 0;
  from.reader().integer(table, "servers", count, 1, kMaxServers);
  if (count == 0) return 0;
  std::vector<ServerId>& servers = from.scenario().world.servers;
  servers.clear();
  for (ServerId id = 1; id <= count; ++id) servers.push_back(id);
  return count;
}

LessonHook read_hook(StepReader& from, const TomlNode& table) {
  TomlReader& reader = from.reader();
  reader.check_keys(table, "in [lesson.hook]",
                    {"text", "answer", "without", "step", "draws", "answer_draws", "servers"});
  for (const char* key : {"text", "answer", "step"}) reader.require(table, "in [lesson.hook]", key);
  LessonHook hook;
  from.read_narration(table, "text", hook.text, kMaxTextBytes, true);
  from.read_narration(table, "answer", hook.answer, kMaxTextBytes);
  hook.draws = from.read_topics(table, "draws", TopicList::drawn);
  hook.answer_draws = from.read_topics(table, "answer_draws", TopicList::drawn);
  hook.switches_off = from.read_switches(table, "without");
  const std::vector<ServerId> servers = from.scenario().world.servers;
  hook.servers = read_cluster_size(from, table);
  for (const TomlNode* step : reader.tables(table, "step", kMaxScenarioSteps))
    hook.steps.push_back(from.read_step(*step));
  from.scenario().world.servers = servers;
  if (hook.steps.empty()) reader.report(table, "[lesson.hook] needs at least one [[lesson.hook.step]]");
  return hook;
}

/// "2 crash", "full disk"; without a count as often as the budget allows.
void read_tool(StepReader& from, const TomlString& text, LessonTask& task) {
  std::string_view name = text.text;
  TaskTool tool;
  const size_t space = name.find(' ');
  if (const auto uses = read_number(name.substr(0, space), kMaxUses);
      uses && space != std::string_view::npos) {
    tool.uses = static_cast<uint32_t>(*uses);
    name.remove_prefix(space + 1);
  }
  const auto known = std::find(std::begin(kToolNames), std::end(kToolNames), name);
  if (known == std::end(kToolNames)) {
    std::string names;
    for (std::string_view one : kToolNames) append_item(names, ", ", one);
    return from.reader().report(*text.node, concat("unknown tool ", quote(name), "; the tools are: ", names));
  }
  tool.kind = static_cast<ToolKind>(known - std::begin(kToolNames));
  task.tools.push_back(tool);
}

/// "wait 45ms", or an action.
void read_move(StepReader& from, const TomlString& text, LessonTask& task) {
  constexpr std::string_view kWait = "wait ";
  TaskMove move;
  if (text.text.starts_with(kWait)) {
    const auto us =
        from.reader().duration(TomlString{text.text.substr(kWait.size()), text.node}, 0, kMaxWithinUs);
    move.wait_us = us.value_or(0);
  } else {
    std::vector<Action> actions;
    from.read_action(text, actions);
    if (actions.empty()) return;
    move.action = actions.front();
  }
  task.solution.push_back(std::move(move));
}

/// Where it begins: at a step, or in a run of its own, whose servers then are those that the task speaks of.
void read_beginning(StepReader& from, const TomlNode& table, LessonTask& task) {
  TomlReader& reader = from.reader();
  reader.integer(table, "from", task.from, 1,
                 static_cast<int64_t>(std::max<size_t>(1, told_steps(from.scenario()).size())));
  task.servers = read_cluster_size(from, table);
  if (auto server = from.read_server(table, "client")) task.client = *server;
  if (table.contains("from") && table.contains("servers"))
    reader.report(*table.get("servers"), "'servers' starts a new run, so it cannot be combined with 'from'");
}

LessonTask read_task(StepReader& from, const TomlNode& table) {
  TomlReader& reader = from.reader();
  reader.check_keys(table, "in [[task]]",
                    {"say", "from", "side", "servers", "client", "tools", "budget", "goal", "stations",
                     "missed", "solved", "within", "solution", "hints", "draws"});
  for (const char* key : {"say", "tools", "budget", "goal", "within", "solution"})
    reader.require(table, "in [[task]]", key);
  LessonTask task;
  const std::vector<ServerId> servers = from.scenario().world.servers;
  from.read_narration(table, "say", task.words, kMaxTextBytes);
  task.draws = from.read_topics(table, "draws", TopicList::drawn);
  read_beginning(from, table, task);
  task.side = from.read_side(table).value_or(Side::left);
  if (task.side >= Side::only_left) reader.report(*table.get("side"), "'side' must be \"left\" or \"right\"");
  reader.integer(table, "budget", task.budget, 1, kMaxUses);
  for (const TomlString& text : reader.strings(table, "tools", std::size(kToolNames)))
    read_tool(from, text, task);
  for (TaskTool& tool : task.tools)
    if (tool.uses == 0) tool.uses = task.budget;
  task.goal = from.read_expectations(table, "goal");
  for (const Expectation& claim : task.goal)
    if (claim.side != Side::both)
      reader.report(*table.get("goal"),
                    "'goal' cannot name a side; a task runs on one side only, chosen with 'side'");
  for (const TomlString& text : reader.strings(table, "stations", 3)) {
    auto station = from.read_answer(text);
    if (!station) break;
    if (!station->when)
      reader.report(
          *text.node,
          "each entry of 'stations' needs a claim after its label, as in \"A leads | role A leader\"");
    task.stations.push_back(std::move(*station));
  }
  for (const TomlString& text : reader.strings(table, "missed", task.goal.size()))
    task.missed.emplace_back(text.text);
  if (table.contains("missed") && task.missed.size() != task.goal.size())
    reader.report(*table.get("missed"), "'missed' needs one message for each claim in 'goal'");
  from.read_narration(table, "solved", task.solved, kMaxTextBytes);
  reader.duration(table, "within", task.within_us, 1000, kMaxWithinUs);
  for (const TomlString& text : reader.strings(table, "solution", 64)) read_move(from, text, task);
  for (const TomlString& text : reader.strings(table, "hints", 3)) task.hints.emplace_back(text.text);
  from.scenario().world.servers = servers;
  return task;
}

Question read_concept(StepReader& from, const TomlNode& table) {
  TomlReader& reader = from.reader();
  reader.check_keys(table, "in [[concept]]", {"ask", "answers"});
  for (const char* key : {"ask", "answers"}) reader.require(table, "in [[concept]]", key);
  Question question;
  from.read_narration(table, "ask", question.words, kMaxConceptQuestionBytes);
  for (const TomlString& text : reader.strings(table, "answers", kMaxAnswers)) {
    auto answer = from.read_answer(text);
    if (!answer) return question;
    question.answers.push_back(std::move(*answer));
  }
  if (table.contains("answers") && question.answers.size() < 2)
    reader.report(*table.get("answers"), concat("'answers' needs 2 to ", kMaxAnswers, " entries"));
  size_t right = 0;
  for (const Answer& answer : question.answers) {
    right += answer.right ? 1 : 0;
    if (answer.when)
      reader.report(*table.get("answers"),
                    "a [[concept]] answer cannot contain a claim; mark the correct answer instead, as in \"2 "
                    "| right\"");
  }
  if (table.contains("answers") && right != 1)
    reader.report(*table.get("answers"), "exactly one answer of a [[concept]] must be marked 'right'");
  return question;
}

std::vector<std::string> read_lesson_summary(TomlReader& reader, const TomlNode& table) {
  const auto is_control = [](unsigned char byte) { return byte < 0x20 || byte == 0x7f; };
  std::vector<std::string> lines;
  for (const TomlString& line : reader.strings(table, "summary", kMaxSummaryLines)) {
    if (line.text.empty() || unmarked_size(line.text) > kMaxSummaryLineBytes)
      reader.report(*line.node,
                    concat("each line of 'summary' must be 1 to ", kMaxSummaryLineBytes, " bytes long"));
    if (std::any_of(line.text.begin(), line.text.end(), is_control))
      reader.report(*line.node, "'summary' contains a control character");
    lines.emplace_back(line.text);
  }
  return lines;
}

}  // namespace

void read_lesson(StepReader& from, const TomlNode& table) {
  TomlReader& reader = from.reader();
  reader.check_keys(table, "in [lesson]",
                    {"track", "minutes", "needs", "learnt", "answer", "summary", "switch", "ends",
                     "consequence", "hook", "answer_draws", "consequence_draws", "story"});
  for (const char* key : {"track", "minutes", "learnt", "answer"}) reader.require(table, "in [lesson]", key);
  for (const auto& [key, other] :
       {std::pair{"switch", "ends"}, std::pair{"ends", "switch"}, std::pair{"consequence", "switch"},
        std::pair{"consequence_draws", "switch"}})
    if (table.contains(key) && !table.contains(other))
      reader.report(*table.get(key), concat("'", key, "' needs '", other, "'"));
  Lesson& lesson = from.scenario().lesson.emplace();
  reader.text(table, "track", lesson.track, kMaxTitleBytes);
  reader.integer(table, "minutes", lesson.minutes, 1, 60);
  reader.boolean(table, "story", lesson.tells_story);
  for (const TomlString& id : reader.strings(table, "needs", 8)) lesson.needs.emplace_back(id.text);
  from.read_narration(table, "learnt", lesson.learnt, kMaxTitleBytes);
  from.read_narration(table, "answer", lesson.answer, kMaxTextBytes);
  lesson.summary = read_lesson_summary(reader, table);
  from.read_narration(table, "consequence", lesson.consequence, kMaxTextBytes);
  lesson.answer_draws = from.read_topics(table, "answer_draws", TopicList::drawn);
  lesson.consequence_draws = from.read_topics(table, "consequence_draws", TopicList::drawn);
  const std::vector<std::string> switches = from.read_switches(table, "switch");
  if (switches.size() > 1) reader.report(*table.get("switch"), "'switch' must name exactly one rule");
  if (!switches.empty()) lesson.rule_switch = switches.front();
  const std::vector<Expectation> ends = from.read_expectations(table, "ends");
  if (!ends.empty()) lesson.ends = ends.front();
  const bool nothing = lesson.ends.kind == Expectation::Kind::no_violation ||
                       (lesson.ends.kind == Expectation::Kind::violated && lesson.ends.name.empty());
  if (table.contains("ends") && (ends.size() != 1 || nothing))
    reader.report(*table.get("ends"),
                  "'ends' must be one claim that holds with the rule disabled, such as \"violation "
                  "decided-agree\" or \"role A follower\"");
  if (const TomlNode* hook = reader.table(table, "hook")) lesson.hook = read_hook(from, *hook);
}

void read_lesson_end(StepReader& from, const TomlNode& root) {
  TomlReader& reader = from.reader();
  std::optional<Lesson>& lesson = from.scenario().lesson;
  for (const char* key : {"task", "concept"})
    if (root.contains(key) && !lesson)
      return reader.report(*root.get(key), concat("[[", key, "]] needs a [lesson]"));
  for (const TomlNode* table : reader.tables(root, "task", 1)) lesson->task = read_task(from, *table);
  for (const TomlNode* table : reader.tables(root, "concept", 1))
    lesson->concept_question = read_concept(from, *table);
}

std::optional<ToolKind> tool_of(const Action& action) {
  switch (action.kind) {
    case ActionKind::cut:
      return action.more.empty() ? std::optional(ToolKind::cut) : std::nullopt;
    case ActionKind::isolate:
      return ToolKind::isolate;
    case ActionKind::crash:
      return ToolKind::crash;
    case ActionKind::fire:
      return ToolKind::fire;
    case ActionKind::propose:
      return ToolKind::propose;
    case ActionKind::drop:
      return ToolKind::lose;
    case ActionKind::delay:
      return action.slows_kind() ? std::nullopt : std::optional(ToolKind::delay);
    case ActionKind::set_disk:
      return action.disk_state() == DiskState::full ? std::optional(ToolKind::full_disk) : std::nullopt;
    case ActionKind::lie:
      return ToolKind::lie;
    case ActionKind::play_as:
      return action.amount != 0 ? std::optional(ToolKind::recruit) : std::nullopt;
    default:
      return std::nullopt;
  }
}

bool costs_nothing(const Action& action) {
  return action.kind == ActionKind::heal || action.kind == ActionKind::heal_all ||
         action.kind == ActionKind::restart || action.kind == ActionKind::resume ||
         action.disk_state() == DiskState::ok || action.kind == ActionKind::send_held ||
         action.kind == ActionKind::withhold;
}

}  // namespace paxoscope
