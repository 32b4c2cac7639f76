#include "engine/file/writer.h"

#include <algorithm>

#include "base/plain_line.h"
#include "base/text.h"
#include "base/toml_writer.h"
#include "base/words.h"
#include "engine/file/setup_reader.h"
#include "engine/file/timeline_claim.h"
#include "swarm/trapped_case.h"
#include "view/describe_text.h"
#include "view/observation.h"
#include "view/server_names.h"
#include "world/describe_names.h"
#include "world/initial_logs.h"

namespace paxoscope {

namespace {

/// The shortest exact form.
std::string duration_text(TimeUs us) {
  if (us != 0 && us % 1'000'000 == 0) return std::to_string(us / 1'000'000) + "s";
  if (us % 1000 == 0) return std::to_string(us / 1000) + "ms";
  return std::to_string(us) + "us";
}

class Writer : TomlWriter {
 public:
  explicit Writer(const Scenario& scenario) : scenario_(scenario) {}

  std::string write() {
    head();
    cluster();
    network();
    options();
    optimizations();
    byzantine();
    for (const Region& region : scenario_.world.regions) write_region(region);
    for (const ServerSettings& settings : scenario_.world.server_settings) write_server(settings);
    for (const ClientConfig& client : scenario_.world.clients) write_client(client);
    if (scenario_.right) write_right(*scenario_.right);
    if (scenario_.lesson) write_lesson(*scenario_.lesson);
    for (const ScenarioStep& step : scenario_.steps) write_step("step", step);
    if (scenario_.lesson && scenario_.lesson->task) write_task(*scenario_.lesson->task);
    if (scenario_.lesson && scenario_.lesson->concept_question) {
      line("\n[[concept]]");
      write_question(*scenario_.lesson->concept_question);
    }
    return take();
  }

 private:
  void duration(const char* name, TimeUs us) { text(name, duration_text(us)); }
  void seed(uint64_t value) { value > INT64_MAX ? text("seed", concat(value)) : key("seed", value); }
  void permille(const char* name, uint32_t value) {
    text(name, std::to_string(value / 10) + (value % 10 == 0 ? "" : "." + std::to_string(value % 10)) + "%");
  }
  void range(const char* name, TimeUs low, TimeUs high) {
    key(name, "[" + json_string_literal(duration_text(low)) + ", " + json_string_literal(duration_text(high)) + "]");
  }
  /// On one line if there is only one.
  void list(const char* name, const std::vector<std::string>& values) {
    if (values.empty()) return;
    if (values.size() == 1) return texts(name, values);
    line(std::string(name) + " = [");
    for (const std::string& value : values) line("  " + json_string_literal(value) + ",");
    line("]");
  }
  /// Inferred topics are left out, because the loader infers them again.
  void topics(const char* name, const Topics& stated) {
    if (scenario_.states_topics) list(name, stated.names());
  }

  void head() {
    text("title", scenario_.title);
    if (!scenario_.topic.empty()) text("topic", scenario_.topic);
    if (!scenario_.summary.empty()) text("summary", scenario_.summary);
    list("protocols", scenario_.protocols);
    duration("duration", scenario_.duration_us);
    if (scenario_.seed != 1) seed(scenario_.seed);
    list("without", scenario_.switches_off);
    claims("expect", scenario_.expectations);
    const bool by_default = !uses_clock_events(scenario_);
    if (scenario_.separate_events != by_default)
      key("separate_events", scenario_.separate_events ? "true" : "false");
    if (scenario_.marks_servers) key("marks_servers", "true");
    if (!scenario_.shows_futures) key("shows_futures", "false");
  }

  static std::string names(const std::vector<ServerId>& servers) {
    std::string text;
    for (ServerId id : servers) text += (text.empty() ? "[\"" : ", \"") + server_label(id) + "\"";
    return text.empty() ? "[]" : text + "]";
  }

  void role(const char* name, ServerSet role) {
    std::vector<ServerId> servers = scenario_.world.servers;
    if (std::erase_if(servers, [&](ServerId id) { return !contains(role, id); }) != 0)
      key(name, names(servers));
  }

  void cluster() {
    const WorldConfig& world = scenario_.world;
    line("\n[cluster]");
    bool counted = true;
    for (size_t i = 0; i < world.servers.size(); ++i) counted = counted && world.servers[i] == i + 1;
    key("servers", counted ? std::to_string(world.servers.size()) : names(world.servers));
    if (const auto given = resize_server_names(world.names, world.servers.back());
        !given.empty() && given != names_in_logs(world))
      text("names", format_server_names(given));
    if (!world.members.empty()) key("members", names(world.members));
    role("proposers", world.roles.proposers);
    role("acceptors", world.roles.acceptors);
    role("learners", world.roles.learners);
    if (world.first_leader != 0) text("first_leader", server_label(world.first_leader));
    duration("election_timeout", world.election_timeout_us);
    if (world.heartbeat_us != 0) duration("heartbeat", world.heartbeat_us);
    duration("resend", world.resend_us);
    std::vector<std::string> logs;
    for (const InitialLog& log : world.initial_logs)
      logs.push_back(format_initial_log(log, world.initial_logs));
    list("logs", logs);
    if (!world.priorities.empty()) {
      std::string numbers;
      for (uint32_t priority : world.priorities) append_item(numbers, ", ", std::to_string(priority));
      key("priorities", "[" + numbers + "]");
    }
    if (world.calm_takeover) key("calm_takeover", "true");
    if (world.delta_after != 0) key("delta_after", std::to_string(world.delta_after));
    if (world.message_entries != 0) key("message_entries", std::to_string(world.message_entries));
    if (world.empty_probes) key("empty_probes", "true");
    if (world.batch_entries > 1) {
      key("batch", std::to_string(world.batch_entries));
      duration("batch_wait", world.batch_wait_us);
    }
    if (world.read_quorum != 0) key("read_quorum", std::to_string(world.read_quorum));
    if (world.write_quorum != 0) key("write_quorum", std::to_string(world.write_quorum));
  }

  void network() {
    const WorldConfig& world = scenario_.world;
    line("\n[network]");
    range("latency", world.latency.min_us, world.latency.max_us);
    if (world.jitter_permille != 0) permille("jitter", world.jitter_permille);
    if (world.topology != Topology::mesh)
      text("topology", std::string(kTopologyNames[static_cast<size_t>(world.topology)]));
    if (world.loss_permille != 0) permille("loss", world.loss_permille);
    if (world.duplication_permille != 0) permille("duplication", world.duplication_permille);
    if (world.datagram) key("datagram", "true");
    if (world.disk.max_us == 0) return;
    line("\n[disk]");
    range("latency", world.disk.min_us, world.disk.max_us);
    if (world.disk.torn) key("torn", "true");
    if (world.disk.values_first) key("values_first", "true");
  }

  void options() {
    const WorldConfig& world = scenario_.world;
    const WorldConfig usual;
    const bool drifts = world.clock_drift_permille != usual.clock_drift_permille;
    if (world.resubmit && world.relay && world.sessions && world.reads == usual.reads && !drifts &&
        !world.buffer && !world.textbook && !world.same_commands)
      return;
    line("\n[options]");
    if (world.textbook) key("textbook", "true");
    if (world.same_commands) key("same_commands", "true");
    if (!world.resubmit) key("resubmit", "false");
    if (!world.relay) key("relay", "false");
    if (!world.sessions) key("sessions", "false");
    if (world.buffer) key("buffer", "true");
    if (world.reads != usual.reads) text("reads", read_path_name(world.reads));
    if (drifts) permille("clock_drift", world.clock_drift_permille);
  }

  void optimizations() {
    if (!scenario_.world.optimizations.empty()) line("\n[optimizations]");
    for (const OptimizationChoice& choice : scenario_.world.optimizations)
      key(choice.id.c_str(), choice.enabled ? "true" : "false");
  }

  void byzantine() {
    const ByzantineOptions& options = scenario_.world.byzantine;
    const ByzantineOptions usual;
    if (options == usual) return;
    line("\n[byzantine]");
    if (options.tolerated != 0) key("tolerated", std::to_string(options.tolerated));
    if (options.checkpoint_interval != usual.checkpoint_interval)
      key("checkpoint_interval", std::to_string(options.checkpoint_interval));
    if (options.window != 2 * options.checkpoint_interval) key("window", std::to_string(options.window));
    if (options.replies != 0) key("replies", std::to_string(options.replies));
  }

  void write_region(const Region& region) {
    line("\n[[region]]");
    text("name", region.name);
    key("servers", region.servers == 0 ? "[]" : names(servers_of(region.servers)));
    std::string latencies;
    for (size_t i = 0; i < region.latency_us.size(); ++i)
      latencies += concat(i == 0 ? "" : ", ", json_string_literal(scenario_.world.regions[i].name), " = ",
                          json_string_literal(duration_text(region.latency_us[i])));
    if (!latencies.empty()) key("latency", "{ " + latencies + " }");
  }

  void write_server(const ServerSettings& settings) {
    if (!settings.disk_latency && settings.election_timeout_us == 0 && !settings.pre_vote &&
        !settings.learner)
      return;
    line("\n[[server]]");
    text("name", server_label(settings.id));
    if (settings.disk_latency)
      range("disk_latency", settings.disk_latency->min_us, settings.disk_latency->max_us);
    if (settings.election_timeout_us != 0) duration("election_timeout", settings.election_timeout_us);
    if (settings.pre_vote) key("pre_vote", *settings.pre_vote ? "true" : "false");
    if (settings.learner) key("learner", "true");
  }

  void write_client(const ClientConfig& client) {
    line("\n[[client]]");
    text("server", server_label(client.server));
    duration("start", client.start_us);
    if (client.every_us == 0) duration("think", client.think_us);
    duration("timeout", client.timeout_us);
    if (client.stay) key("stay", "true");
    if (client.operations != 0) key("operations", std::to_string(client.operations));
    if (client.every_us != 0) {
      text("loop", "open");
      duration("every", client.every_us);
      if (client.most_open != ClientConfig{}.most_open) key("outstanding", std::to_string(client.most_open));
    }
    if (client.tries != 1) key("tries", std::to_string(client.tries));
    if (client.mix != ClientConfig{}.mix) text("mix", format_mix(client.mix));
    if (client.keys != ClientConfig{}.keys) key("keys", std::to_string(client.keys));
  }

  void claims(const char* name, const std::vector<Expectation>& expectations) {
    std::vector<std::string> texts;
    for (const Expectation& expectation : expectations) texts.push_back(expectation.text);
    list(name, texts);
  }

  void write_right(const RightSide& right) {
    line("\n[right]");
    if (!right.protocol.empty()) text("protocol", right.protocol);
    list("without", right.switches_off);
    if (right.seed) seed(*right.seed);
  }
  void side(Side which) { text("side", std::string(kSideNames[static_cast<size_t>(which)])); }

  void write_lesson(const Lesson& lesson) {
    line("\n[lesson]");
    text("track", lesson.track);
    key("minutes", std::to_string(lesson.minutes));
    if (lesson.tells_story) key("story", "true");
    list("needs", lesson.needs);
    text("learnt", lesson.learnt);
    text("answer", lesson.answer);
    topics("answer_draws", lesson.answer_draws);
    // Even an empty list tells the loader not to infer any topics.
    if (scenario_.states_topics && lesson.answer_draws == Topics()) key("answer_draws", "[]");
    list("summary", lesson.summary);
    if (!lesson.rule_switch.empty()) {
      text("switch", lesson.rule_switch);
      text("ends", lesson.ends.text);
      if (!lesson.consequence.empty()) text("consequence", lesson.consequence);
      topics("consequence_draws", lesson.consequence_draws);
    }
    if (!lesson.hook) return;
    line("\n[lesson.hook]");
    text("text", lesson.hook->text);
    text("answer", lesson.hook->answer);
    topics("draws", lesson.hook->draws);
    topics("answer_draws", lesson.hook->answer_draws);
    list("without", lesson.hook->switches_off);
    if (lesson.hook->servers != 0) key("servers", std::to_string(lesson.hook->servers));
    for (const ScenarioStep& step : lesson.hook->steps) write_step("lesson.hook.step", step);
  }

  void write_task(const LessonTask& task) {
    line("\n[[task]]");
    text("say", task.words);
    topics("draws", task.draws);
    if (task.from != 0) key("from", std::to_string(task.from));
    if (task.side != Side::left) side(task.side);
    if (task.servers != 0) key("servers", std::to_string(task.servers));
    if (task.client != 0) text("client", server_label(task.client));
    std::vector<std::string> tools, moves;
    for (const TaskTool& tool : task.tools)
      tools.push_back(concat(tool.uses, " ", kToolNames[static_cast<size_t>(tool.kind)]));
    for (const TaskMove& move : task.solution)
      moves.push_back(move.action ? format_action(*move.action) : "wait " + duration_text(move.wait_us));
    list("tools", tools);
    key("budget", std::to_string(task.budget));
    claims("goal", task.goal);
    list_answers("stations", task.stations);
    list("missed", task.missed);
    if (!task.solved.empty()) text("solved", task.solved);
    duration("within", task.within_us);
    list("hints", task.hints);
    list("solution", moves);
  }

  void write_step(const char* name, const ScenarioStep& step) {
    line(concat("\n[[", name, "]]"));
    if (step.at_us >= 0) duration("at", step.at_us);
    if (step.after_us >= 0) duration("after", step.after_us);
    if (step.when.kind != ConditionKind::none) text("when", format_condition(step.when));
    if (step.then_us >= 0) duration("then", step.then_us);
    if (step.after_events > 0) key("after_events", std::to_string(step.after_events));
    std::vector<std::string> actions;
    for (const Action& action : step.actions) actions.push_back(format_action(action));
    list("do", actions);
    if (step.author != StepAuthor::none) text("by", std::string(kStepAuthorNames[static_cast<size_t>(step.author)]));
    if (step.is_off) key("off", "true");
    if (step.side != Side::both) side(step.side);
    if (!step.title.empty()) text("say", step.title);
    if (!step.text.empty()) text("text", step.text);
    topics("draws", step.picture.draws);
    if (scenario_.states_topics) list("introduces", step.picture.introduces);
    std::vector<std::string> subjects;
    for (const StepSubject& subject : step.picture.emphasis.subjects) subjects.push_back(subject.written);
    list("emphasize", subjects);
    list("offscreen", step.picture.offscreen);
    if (step.view) text("view", std::string(kStepViewNames[static_cast<size_t>(*step.view)]));
    if (!step.future.empty()) text("future", step.future);
    if (step.event.server != 0) text("event", concat(server_label(step.event.server), step.event.ordinal));
    claims("shows", step.shows);
    if (step.seeds != 0) key("seeds", std::to_string(step.seeds));
    write_question(step.question);
  }

  void write_question(const Question& question) {
    if (question.words.empty()) return;
    text("ask", question.words);
    topics("about", question.about);
    if (scenario_.states_topics && !question.entry.empty()) text("entry", question.entry);
    list_answers("answers", question.answers);
    const bool of_run = scenario_.lesson && question.judged == 1;  // what a lesson says by itself
    if ((question.judged != 0 && !of_run) || question.judged_here)
      key("judged", std::to_string(question.judged));
    list("tells", question.tells);
  }

  void list_answers(const char* name, const std::vector<Answer>& all) {
    std::vector<std::string> answers;
    for (const Answer& answer : all) {
      const std::string when = answer.right             ? " | right"
                               : answer.when            ? " | " + answer.when->text
                               : answer.because.empty() ? ""
                                                        : " |";
      answers.push_back(answer.words + when + (answer.because.empty() ? "" : " | " + answer.because));
    }
    list(name, answers);
  }

  const Scenario& scenario_;
};

void expect(Scenario& scenario, const std::string& text) {
  if (auto expectation = parse_expectation(text, scenario.world.election_timeout_us))
    scenario.expectations.push_back(*expectation);
}

/// The failure's sentence, short enough for a summary.
std::string summary_of(const SwarmCase& played, const SwarmFailure& failure) {
  constexpr size_t kMost = 1500;
  std::string text = "Found by fuzzing with seed " + std::to_string(played.seed) + ": " + failure.text;
  if (text.size() > kMost) {
    text.resize(kMost);
    while (!text.empty() && (static_cast<unsigned char>(text.back()) & 0xc0) == 0x80) text.pop_back();
    if (!text.empty() && static_cast<unsigned char>(text.back()) >= 0xc0) text.pop_back();
    text += "...";
  }
  return text;
}

}  // namespace

Result<std::string> write_scenario(const Scenario& scenario) {
  if (scenario.steps.size() > kMaxScenarioSteps)
    return fail("the scenario has " + std::to_string(scenario.steps.size()) +
                " steps, but a scenario file can hold at most " + std::to_string(kMaxScenarioSteps));
  std::string text = Writer(scenario).write();
  if (text.size() > kMaxScenarioBytes)
    return fail(concat("the scenario exceeds the file size limit of ", kMaxScenarioBytes / 1024, " KB"));
  return text;
}

Result<std::string> write_loadable_scenario(const Scenario& scenario) {
  Result<std::string> text = write_scenario(scenario);
  if (!text) return text;
  const Result<Scenario> loaded = load_scenario(*text, "");
  if (loaded) return text;
  const std::string& error = loaded.error().text;
  return fail(
      error.substr(error.find(' ') + 1));  // The user has not seen the text, so its line number is no help.
}

Scenario scenario_of(const SwarmCase& played, const SwarmResult& result, const std::string& protocol,
                     const std::vector<std::string>& without) {
  const SwarmFailure failure = result.failure.value_or(SwarmFailure{});
  Scenario scenario;
  scenario.protocols = {protocol};
  scenario.switches_off = without;
  scenario.world = played.world;
  scenario.title = failure.check;
  for (const std::string& id : without) scenario.title += (&id == &without[0] ? " without " : ", ") + id;
  scenario.summary = summary_of(played, failure);
  scenario.duration_us = std::max<TimeUs>(1000, (failure.at_us / 1000 + 1) * 1000);
  for (const TimedAction& timed : result.actions) {
    const bool joins = !scenario.steps.empty() && scenario.steps.back().at_us == timed.at_us &&
                       scenario.steps.back().actions.size() < kMaxStepActions;
    if (!joins) scenario.steps.emplace_back().at_us = timed.at_us;
    scenario.steps.back().actions.push_back(timed.action);
  }
  if (failure.check == kFailedAssertion) {
    expect(scenario, "no violation");
  } else if (!failure.stall) {
    expect(scenario, "violation " + failure.check);
  } else {
    expect(scenario, "no violation");
    if (failure.check == kStallDecide && result.calm_us >= 0)
      expect(scenario,
             "decides after " + duration_text(result.calm_us + played.world.election_timeout_us * 4));
    else
      expect(scenario, failure.check == kStallClients ? "all operations end" : "all caught up");
  }
  return scenario;
}

}  // namespace paxoscope
