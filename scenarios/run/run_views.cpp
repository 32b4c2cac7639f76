// What a person sees of the present moment.

#include "base/sort_indexes.h"
#include "base/text.h"
#include "scenarios/run/analysis/log_conflicts.h"
#include "scenarios/run/completeness.h"
#include "scenarios/run/run.h"
#include "view/difference.h"
#include "view/variables.h"
#include "world/describe.h"
#include "world/state_changes.h"

namespace paxoscope {

/// Plays the present event once more, with everything written down.
const Run::Detail& Run::detail() const {
  const uint64_t here = event();
  if (detail_ && detail_->event == here) return *detail_;
  Detail& fresh = detail_.emplace(Detail{here});
  if (here == 0) return fresh;
  fresh.before = previous_ && previous_->world.event() + 1 == here ? *previous_ : state_at(here - 1);
  State after = *fresh.before;
  LineRecorder recorder;
  after.world.trace_lines(&recorder);
  play(after, nullptr, &fresh.parts, nullptr);
  const std::vector<ExecutedLine> lines = locate_lines(pseudo_code(), recorder.take());
  fresh.parts.change_notes =
      explain_changes(fresh.before->world, after.world, {pseudo_code(), protocol_.info().rules, lines, fresh.parts.notes});
  const uint64_t arriving = fresh.parts.info.message_id;
  for (const auto* flight : fresh.before->world.flights())
    if (arriving != 0 && flight->info.id == arriving)
      fresh.parts.arrived = describe(protocol_, flight->info, flight->message);
  name_clients(fresh);
  fresh.parts.chatter = (flags_[here] & kFlagChange) == 0;
  return fresh;
}

/// What clients asked and heard during the event, and which futures were settled.
void Run::name_clients(Detail& detail) const {
  EventParts& parts = detail.parts;
  const History& history = now_.world.history();
  for (uint64_t at = detail.before->world.history().length() + 1; at <= history.length(); ++at) {
    parts.clients.push_back(history.at(at));
    if (parts.info.kind == EventKind::client && !history.at(at).ends()) parts.info.server = history.at(at).server;
  }
  const FutureTable& futures = now_.world.futures();
  if (futures.settled() == detail.before->world.futures().settled()) return;
  for (uint64_t number = futures.first(); number <= futures.made(); ++number)
    if (futures.at(number).settled_event == detail.event) parts.settled.push_back(futures.at(number));
}

/// A timer acts on what was heard before: the newest heartbeat reply of the leader it looked at, else of anyone.
uint64_t Run::cause_of_timer(const EventParts& parts, std::string* text) const {
  if (parts.info.kind != EventKind::timer || parts.notes.empty()) return 0;
  ServerId leader = 0;
  for (const NoteView& note : parts.notes)
    for (const Field& value : note.values)
      if (value.name == "previous leader") leader = value.value.epoch.owner;
  const TimeUs since_us = own_us() - 2 * scenario_.world.election_timeout_us;
  const ArrowRecord* best = nullptr;
  const auto& arrows = timeline().arrows;
  for (size_t i = arrows.size(); i-- > 0 && arrows[i].sent_us >= since_us;) {
    const ArrowRecord& arrow = arrows[i];
    const bool heard = arrow.to == parts.info.server && arrow.fate == MessageFate::delivered &&
                       arrow.end_event != 0 && arrow.end_event < parts.info.number &&
                       arrow.name == "Heartbeat reply";
    if (!heard) continue;
    const bool better = best == nullptr || (best->from != leader && arrow.from == leader) ||
                        ((best->from == leader) == (arrow.from == leader) && best->end_event < arrow.end_event);
    if (better) best = &arrow;
  }
  if (best == nullptr) return 0;
  *text = "heartbeat reply from " + server_label(best->from);
  return best->end_event;
}

/// Where messages start timers anew: the last of its leader, or the candidate it voted for, that started this one.
uint64_t Run::cause_of_restarted_timer(const EventParts& parts, const Observation& before, std::string* text) const {
  const auto server = std::find_if(before.servers.begin(), before.servers.end(),
                                   [&](const ServerView& view) { return view.id == parts.info.server; });
  if (parts.info.kind != EventKind::timer || server == before.servers.end()) return 0;
  const ServerId heard = server->epoch.owner;
  for (const TimerView& timer : server->timers) {
    if (timer.id != parts.info.timer || heard == 0 || heard == server->id) continue;
    const TimeUs started_us = before.time_us - (timer.period_us - timer.remaining_us);
    const auto& arrows = timeline().arrows;
    for (size_t i = arrows.size(); i-- > 0;) {
      const ArrowRecord& arrow = arrows[i];
      const bool started = arrow.to == server->id && arrow.from == heard && arrow.fate == MessageFate::delivered &&
                           std::abs(arrow.end_us - started_us) <= World::kTickUs;
      if (!started) continue;
      *text = concat("last ", arrow.name, " from ", server_label(heard));
      return arrow.end_event;
    }
  }
  return 0;
}

/// Old values of fields and marks on log cells, by comparison with the moment before.
void Run::mark_changes(Observation& seen, const Observation& before) const {
  for (StoreView& store : seen.stores)
    for (const StoreView& old : before.stores)
      for (StoreView::Row& row : store.rows)
        if (old.server == store.server && row.index > old.applied) {
          row.changed = true;
          for (const StoreView::Row& was : old.rows)
            if (was.key == row.key) row.old = was.value;
        }
  for (size_t i = 0; i < seen.servers.size() && i < before.servers.size(); ++i) {
    ServerView& server = seen.servers[i];
    const ServerView& old = before.servers[i];
    for (Field& field : server.fields)
      for (const Field& was : old.fields)
        if (was.name == field.name && !(was.value == field.value)) field.old = was.value;
    mark_changed_details(server, old);
    if (server.status != ServerStatus::down) list_discarded(server, old);
    for (RegisterCell& cell : server.registers)
      cell.changed = std::none_of(old.registers.begin(), old.registers.end(), [&](const RegisterCell& was) {
        return was.key == cell.key && was.stamp == cell.stamp;
      });
    for (LogCell& cell : server.cells) {
      const LogCell* was = cell_at(old, cell.index);
      cell.changed = was == nullptr || was->attempt_id != cell.attempt_id || was->state != cell.state || was->epoch != cell.epoch;
    }
  }
}

/// Lists, for each server that is down, the values that it lost in its crash.
void Run::mark_lost(Observation& seen) const {
  const std::vector<OriginRecord>& origins = timeline().origins;
  const std::vector<TimeUs>& times = timeline().event_times_us;
  for (size_t position = 0; position < seen.servers.size(); ++position) {
    ServerView& server = seen.servers[position];
    if (server.status != ServerStatus::down) continue;
    // Several actions can share a crash's time, so it is the last of them before which the server still ran.
    for (auto span = timeline().downs.rbegin(); span != timeline().downs.rend() && server.discarded.empty(); ++span) {
      if (span->server != server.id || span->paused || span->from_us > own_us()) continue;
      const auto [first, last] = std::equal_range(times.begin(), times.end(), span->from_us);
      const auto earliest = std::max<uint64_t>(static_cast<uint64_t>(first - times.begin()), 1);
      for (uint64_t at = std::min(static_cast<uint64_t>(last - times.begin()) - 1, event()); at >= earliest; --at) {
        if (origins[at].server != server.id || (origins[at].kind != EventKind::action && origins[at].kind != EventKind::script)) continue;
        auto [known, added] = before_crash_.try_emplace(at);
        if (added) known->second = describe(state_at(at - 1).world, {1, 0}).servers[position];
        if (known->second.status == ServerStatus::down) continue;
        list_discarded(server, known->second);
        break;
      }
    }
  }
}

LogIndex Run::first_conflict() const { return first_log_conflict(now_.world); }

Observation Run::observe(const LogWindow& window) const {
  const Detail& known = detail();
  Observation seen = describe(now_.world, window);
  Observation before;
  if (known.before) mark_changes(seen, before = describe(known.before->world, window));
  mark_lost(seen);
  mark_overwritten_entries(seen, now_.checker.violated());
  now_.chosen.describe(now_.world, window, seen);
  drop_dissenting_learners(seen);
  now_.authors.attribute(timeline(), seen);
  seen.protocol = options_.protocol;
  seen.checks = now_.checker.describe();
  if (!seen.has_log) seen.zones = zones_of(seen.operations);
  mark_order(seen.operations, now_.checker.applied(), now_.checker.history(), !seen.has_log);
  seen.event = describe_event(known.parts, seen);
  if (seen.event.cause_event == 0)
    seen.event.cause_event = protocol_.info().traits.timers_restart
                                 ? cause_of_restarted_timer(known.parts, before, &seen.event.cause_text)
                                 : cause_of_timer(known.parts, &seen.event.cause_text);
  return seen;
}

std::vector<LessonStep> Run::lesson() const {
  std::vector<LessonStep> lesson;
  const auto& reached = tip().director.reached();
  LessonStep* current = nullptr;
  const ScenarioStep* told = nullptr;
  lesson.reserve(scenario_.steps.size());
  for (size_t i = 0; i < scenario_.steps.size(); ++i) {
    const ScenarioStep& step = scenario_.steps[i];
    if (step.title.empty()) continue;
    LessonStep view;
    view.title = step.title;
    view.text = step.text;
    view.focus = step_focus(scenario_.steps, i);
    if (!step.question.words.empty()) view.question = &step.question;
    view.reached = i < reached.size();
    if (view.reached) view.event = reached[i];
    const bool done = view.reached && view.event <= event();
    if (done) view.state = LessonState::done;
    lesson.push_back(std::move(view));
    if (done) current = &lesson.back(), told = &step;
  }
  if (current == nullptr) return lesson;
  current->state = LessonState::current;
  const bool acted = !journal_.empty() && journal_.front().after_event < event();
  const auto holds = [&](const Expectation& claim) { return shows(claim); };
  if (acted && !std::all_of(told->shows.begin(), told->shows.end(), holds)) {
    current->text = "Your actions have changed the run, so the description of this step no longer applies.";
    current->question = nullptr;
  }
  return lesson;
}

std::vector<bool> Run::answers_held(size_t step) const {
  const std::vector<ScenarioStep>& steps = scenario_.steps;
  const auto told = [&](size_t from) {
    while (from < steps.size() && steps[from].title.empty()) ++from;
    return from;
  };
  size_t asked = told(0);
  for (size_t i = 0; i < step && asked < steps.size(); ++i) asked = told(asked + 1);
  const auto& reached = tip().director.reached();
  if (asked >= reached.size() || steps[asked].question.words.empty()) return {};
  State trial = state_at(reached[asked]);
  size_t judged = asked;
  for (uint32_t i = 0; i < steps[asked].question.judged; ++i) judged = told(judged + 1);
  if (steps[asked].question.judged == 0) judged = steps[asked].question.judged_here ? asked : steps.size();
  bool ended = false;
  while (!ended && trial.director.reached().size() <= judged) ended = !play(trial, nullptr, nullptr, nullptr);
  // What holds then counts, whatever may come after it.
  RunFacts then = facts_of(trial, true);
  if (!ended) then.now_us = trial.world.now_us();
  std::vector<bool> held;
  for (const Answer& answer : steps[asked].question.answers)
    held.push_back(answer.when && evaluate(*answer.when, scenario_, then).held);
  return held;
}

std::vector<size_t> Run::right_answers(size_t step) const {
  const std::vector<bool> here = answers_held(step), there = beside_ ? beside_->answers_held(step) : here;
  if (here.empty() || there.empty()) return {};
  const std::vector<LessonStep> steps = lesson();
  const std::vector<Answer>& answers = steps[step].question->answers;
  std::vector<size_t> right, otherwise;
  for (size_t i = 0; i < answers.size(); ++i) {
    if (!answers[i].when) otherwise.push_back(i);
    else if (on_sides(answers[i].when->side, here[i], there[i])) right.push_back(i);
  }
  return right.empty() ? otherwise : right;
}

/// A run that is alone does not look at sides.
bool Run::on_sides(Side side, bool here, bool there) const { return beside_ ? holds_on(side, here, there) : here; }

bool Run::shows(const Expectation& claim) const {
  const bool here = evaluate(claim, scenario_, facts_of(now_, false)).held;
  return on_sides(claim.side, here, beside_ && beside_->shows(claim));
}

std::vector<Violation> Run::violations() const {
  std::vector<Violation> violations = now_.checker.violations();
  if (!beside_) return violations;
  const std::vector<Violation>& right = beside_->now_.checker.violations();
  violations.insert(violations.end(), right.begin(), right.end());
  return violations;
}

std::optional<uint64_t> Run::first_event(const std::vector<Expectation>& claims, uint64_t from, uint64_t to) const {
  if (from > to || from > tip_event()) return std::nullopt;
  State state = state_at(from);
  while (true) {
    const RunFacts known = facts_of(state, false);
    const bool all = std::all_of(claims.begin(), claims.end(), [&](const Expectation& claim) {
      return evaluate(claim, scenario_, known).held;
    });
    if (all) return state.world.event();
    if (state.world.event() >= to || !play(state, nullptr, nullptr, nullptr)) return std::nullopt;
  }
}

bool Run::at_end() const {
  if (tip_ || is_cut_short(now_, scenario_)) return false;
  if (ended_) return true;
  State trial = now_;
  return !play(trial, nullptr, nullptr, nullptr);
}

RunFacts Run::facts_of(const State& state, bool at_end) const {
  RunFacts facts;
  facts.at_end = at_end;
  facts.now_us = at_end ? scenario_.duration_us : state.world.now_us();
  facts.state = &state;
  facts.progress = &state.progress;
  facts.violations = &state.checker.violations();
  facts.history = &state.world.history();
  facts.futures = &state.world.futures();
  for (const auto& client : state.world.clients()) {
    facts.clients_open += client.open.size();
    facts.incomplete += client.given_up;
  }
  facts.open = facts.clients_open;
  for (const auto& host : state.world.hosts())
    for (const OpenFuture& future : host.futures) facts.open += future.command.client == 0 && !future.answered ? 1 : 0;
  facts.configurations = describe_configurations(state.world);
  for (size_t i = 0; i < state.world.hosts().size(); ++i) {
    const auto& host = state.world.hosts()[i];
    if (host.status != ServerStatus::up) continue;
    facts.running.push_back(
        {host.id, host.facts.runs, host.facts.waiting,
         state.known[i].lane[2].membership == Membership::retired});
  }
  return facts;
}

/// The scenario's expectations, then whatever the script could not do, then the limits that the run exceeded.
std::vector<ExpectationResult> Run::expectations() const {
  const RunFacts known = facts();
  std::vector<ExpectationResult> results;
  for (const Expectation& expectation : scenario_.expectations)
    results.push_back(evaluate(expectation, scenario_, known));
  for (const std::string& error : now_.director.errors()) results.push_back({error, false, true});
  for (ExpectationResult& limit : exceeded_limits(now_, scenario_)) results.push_back(std::move(limit));
  if (!beside_) return results;
  const std::vector<ExpectationResult> right = beside_->expectations();
  const size_t count = scenario_.expectations.size();
  for (size_t i = 0; i < count; ++i) {
    const Side side = scenario_.expectations[i].side;
    results[i].held = holds_on(side, results[i].held, right[i].held);
    results[i].known = (side == Side::right || results[i].known) && (side == Side::left || right[i].known);
  }
  results.insert(results.end(), right.begin() + static_cast<std::ptrdiff_t>(count), right.end());
  return results;
}

RunSummary Run::summary() const {
  RunSummary summary;
  summary.scenario = scenario_.id;
  summary.protocol = options_.protocol;
  summary.seed = options_.seed;
  summary.events = event();
  summary.time_us = own_us();
  summary.state_hash = state_hash();
  summary.has_log = now_.world.traits().has_log;
  std::vector<HeldValue> held;
  for (const auto& host : now_.world.hosts()) {
    host.storage().registers(held);
    const LogIndex decided = host.server ? host.facts.decided : host.disk.content().facts().decided;
    summary.servers.push_back({host.id, decided, static_cast<uint32_t>(held.size())});
  }
  summary.leader_changes = now_.progress.leader_changes();
  summary.elected_leader_changes = now_.progress.elected_leader_changes();
  summary.cut_short = is_cut_short(now_, scenario_) || (beside_ && is_cut_short(beside_->now_, beside_->scenario_));
  const bool right_lags = beside_ && beside_->now_.director.reached().size() < now_.director.reached().size();
  summary.unreached_steps = unreached_steps(right_lags ? beside_->now_ : now_, scenario_);
  summary.longest_stall_us = now_.progress.longest_stall_us(own_us());
  summary.violations = violations();
  summary.expectations = expectations();
  const FutureTable& futures = now_.world.futures();
  summary.futures = {futures.count(FutureState::resolved), futures.count(FutureState::cancelled),
                     futures.made() - futures.settled(), futures.count(FutureState::unknown)};
  return summary;
}

}  // namespace paxoscope
