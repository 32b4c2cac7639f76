#include "lesson/draft.h"

#include <algorithm>

#include "base/text.h"
#include "base/words.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "engine/file/lesson_text.h"
#include "engine/file/server_marks.h"
#include "engine/file/word_count.h"
#include "engine/file/writer.h"
#include "engine/run/played.h"

namespace paxoscope {

namespace {

constexpr LogWindow kWindow{1, 24};
constexpr size_t kMostValues = 2;  ///< of which answers speak: the newest
constexpr char kTrack[] = "Custom lessons";

bool is_log(const Observation& seen) {
  return seen.has_log && !seen.decides_one_value;
}

/// The newest entries that carry something, the newest first.
std::vector<std::string> values_in(const Observation& seen) {
  std::vector<std::string> values;
  for (auto operation = seen.operations.rbegin(); operation != seen.operations.rend(); ++operation)
    if (values.size() < kMostValues &&
        std::find(values.begin(), values.end(), operation->command) == values.end() &&
        parse_operation(operation->command).kind != OperationKind::get)
      values.push_back(operation->command);
  return values;
}

TextSubject subject_at(const Observation& seen) {
  std::vector<std::string> names;
  for (const ServerView& server : seen.servers)
    while (!is_twin(server.id) && names.size() < server.id)
      names.push_back(server_name(seen, static_cast<ServerId>(names.size() + 1)));
  TextSubject subject(std::move(names), false);  // The author sees only the names.
  for (const OperationView& operation : seen.operations) subject.add_command(operation.command);
  return subject;
}

/// Returns `plain`, a form of a lesson's `text` without marks, if its servers would be found again. Otherwise
/// the author has to see the marks.
std::string as_typed(const std::string& text, std::string plain, const Observation& seen) {
  std::vector<std::string> probes;
  for (ServerId id = 1; id <= kMaxServers; ++id) probes.push_back(concat("<", id, ">"));
  const auto with_probes = [&](const std::string& form) {
    return without_marks(named_label(mark_typed_servers(form, seen).text, probes));
  };
  return with_probes(plain) == with_probes(text) ? plain : text;
}

void describe(DraftCard& card, const Run& run) {
  card.event = run.event();
  card.past.clear();
  for (const JournalEntry& entry : run.journal())
    if (entry.after_event < card.event) card.past.push_back(entry);
  card.seen = run.observe(kWindow);
  card.logs.clear();
  if (!is_log(card.seen)) return;
  for (const ServerView& server : card.seen.servers) {
    const std::string claim = concat("log ", server_label(server.id), " ", log_text(run.world(), server.id));
    if (const auto read = parse_expectation(claim, run.scenario().world.election_timeout_us);
        read && claim_holds(run, *read))
      card.logs.push_back(claim);
  }
}

/// Who holds what the text speaks of.
void claim_values(const std::string& text, const Observation& seen, std::vector<std::string>& claims) {
  for (const std::string& value : values_in(seen)) {
    if (text.find("`" + value + "`") == std::string::npos) continue;
    std::string holders;
    for (const ServerView& server : seen.servers)
      for (const LogCell& cell : server.cells)
        if (cell.label == value) {
          append_item(holders, ",", server_label(server.id));
          break;
        }
    claims.push_back(holders.empty() ? "nowhere " + value : concat("holds ", holders, " ", value));
  }
}

bool is_blank_answer(const DraftAnswer& answer) {
  return trim_spaces(answer.words).empty();
}

Question question_of(const DraftCard& card, TimeUs election_timeout_us) {
  Question question;
  question.words = mark_typed_servers(card.question, card.seen).text;
  question.judged = 1;
  for (const DraftAnswer& answer : card.answers) {
    Answer& made = question.answers.emplace_back();
    // In the file, an answer cannot be blank, and '|' separates its parts.
    made.words = is_blank_answer(answer) ? concat("Answer ", question.answers.size())
                                         : mark_typed_servers(answer.words, card.seen).text;
    std::replace(made.words.begin(), made.words.end(), '|', '/');
    made.because = mark_typed_servers(answer.because, card.seen).text;
    made.right = card.marks_answer && answer.marked;
    if (card.marks_answer || answer.meaning.claim.empty()) continue;
    if (auto when = parse_expectation(answer.meaning.claim, election_timeout_us))
      made.when = std::move(*when);
  }
  return question;
}

ToldMoment told_of(const DraftCard& card, const Run& run) {
  ToldMoment moment{card.event, {}};
  const TimeUs timeout_us = run.scenario().world.election_timeout_us;
  ScenarioStep& step = moment.words;
  step.title = with_marks(card.title, card.seen);
  step.text = with_marks(card.text, card.seen);
  std::vector<std::string> claims = card.logs;
  if (tells_story(run.scenario())) {
    // The editor has no field for a view, so a card takes that of the story's step at or before it.
    // A comparison that follows its story has none.
    const std::vector<ScenarioStep>& steps = run.scenario().steps;
    const bool has_views = std::any_of(steps.begin(), steps.end(), [](const ScenarioStep& one) { return one.view.has_value(); });
    for (const LessonStep& original : run.lesson())
      if (original.reached && original.event <= card.event && has_views) step.view = original.focus.view;
  } else {
    claim_values(step.text, card.seen, claims);
  }
  for (const std::string& claim : claims)
    if (auto read = parse_expectation(claim, timeout_us)) step.shows.push_back(std::move(*read));
  if (!card.question.empty() && card.answers.size() > 1) step.question = question_of(card, timeout_us);
  return moment;
}

}  // namespace

size_t count_draft_words(std::string_view text) {
  return count_text_words(text);
}

MarkedText mark_typed_servers(std::string_view text, const Observation& seen) {
  return mark_bare_servers(text, subject_at(seen));
}

std::string with_marks(std::string_view text, const Observation& seen) {
  const std::vector<std::string> values = values_in(seen);
  std::string marked;
  for (const std::string_view word : split_words(text)) {
    const size_t length = std::min(word.find_last_not_of(".,;:!?)\"") + 1, word.size());
    const std::string_view core = word.substr(0, length), rest = word.substr(length);
    const bool value = core.find('=') != std::string_view::npos ||
                       core.find("\xc2\xb7") != std::string_view::npos ||
                       std::find(values.begin(), values.end(), core) != values.end();
    const char* mark = value && core.size() > 1 && core.find('`') == std::string_view::npos ? "`" : "";
    append_item(marked, " ", mark, core, mark, rest);
  }
  return mark_typed_servers(marked, seen).text;
}

Draft Draft::of(Run& run) {
  Draft draft;
  draft.title = run.scenario().title;
  const uint64_t event = run.event();
  // The steps that the run has not come to yet belong to the draft too.
  const size_t steps = run.scenario().steps.size();
  const bool is_narrated = !run.lesson().empty();
  while (is_narrated && run.simulation().state().director.reached().size() < steps &&
         run.seek(run.event() + 1))
    continue;
  for (const ToldMoment& moment : told_moments(run)) {
    run.seek(moment.event);
    DraftCard& card = draft.cards.emplace_back();
    describe(card, run);
    const auto typed = [&](const std::string& text) {
      return as_typed(text, named_label(text, card.seen.names), card.seen);
    };
    const auto typed_plainly = [&](const std::string& text) {
      return as_typed(text, without_marks(named_label(text, card.seen.names)), card.seen);
    };
    card.title = typed_plainly(moment.words.title);
    card.text = typed_plainly(moment.words.text);
    card.question = typed(moment.words.question.words);
    for (const Answer& answer : moment.words.question.answers) {
      const std::string claim = answer.when ? answer.when->text : "";
      card.answers.push_back({typed(answer.words),
                              typed(answer.because),
                              {claim.empty() ? "none of the others" : claim, claim},
                              answer.right});
      card.marks_answer |= answer.right;
    }
  }
  run.seek(event);
  if (const std::optional<Lesson>& lesson = run.scenario().lesson) {
    draft.summary = lesson->summary;
    const std::vector<LessonStep> steps = run.lesson();
    const size_t from = lesson->task ? lesson->task->from : 0;
    if (from == 0 || (from <= steps.size() && steps[from - 1].reached)) {
      draft.task = lesson->task;
      draft.task_event = from == 0 ? 0 : steps[from - 1].event;
    }
  }
  return draft;
}

void Draft::reattach(Run& run) {
  const uint64_t present = run.event();
  for (DraftCard& card : cards) {
    // Seeking stops at each new violation.
    for (uint64_t before = UINT64_MAX; run.event() != card.event && run.event() != before;) {
      before = run.event();
      run.seek(card.event);
    }
    DraftCard now;
    describe(now, run);
    card.seen = std::move(now.seen);
    card.logs = std::move(now.logs);
  }
  run.seek(present);
  if (!task) return;
  const std::string solved = task->solved;
  task = run.scenario().lesson ? run.scenario().lesson->task : std::nullopt;
  if (task) task->solved = solved;
}

size_t Draft::capture(const Run& run) {
  const auto place = std::find_if(cards.begin(), cards.end(),
                                  [&](const DraftCard& card) { return card.event >= run.event(); });
  const auto at = static_cast<size_t>(place - cards.begin());
  if (place != cards.end() && place->event == run.event()) {
    if (!comes(*place, run)) describe(*place, run);
    return at;
  }
  describe(*cards.emplace(place), run);
  return at;
}

bool Draft::comes(const DraftCard& card, const Run& run) {
  const std::vector<JournalEntry>& journal = run.journal();
  const auto done = std::find_if(journal.begin(), journal.end(),
                                 [&](const JournalEntry& entry) { return entry.after_event >= card.event; });
  return std::equal(journal.begin(), done, card.past.begin(), card.past.end());
}

std::vector<Meaning> Draft::meanings(size_t card) const {
  const Observation& now = cards[card].seen;
  const Observation& then = card + 1 < cards.size() ? cards[card + 1].seen : now;
  std::vector<Meaning> all;
  const ProtocolInfo& protocol = find_protocol(now.protocol)->info();
  for (const std::string& value : values_in(then)) {
    if (now.decides_one_value)
      all.push_back({value + " is chosen", "chosen " + value});
    else if (now.has_log)
      all.push_back({concat(value, " is ", protocol.words.final), "committed " + value});
    if (now.has_log) all.push_back({"no server has " + value, "nowhere " + value});
    for (const ServerView& server : now.servers)
      if (now.servers.size() <= 5)
        all.push_back({concat(server_name(now, server.id), " has ", value),
                       concat("holds ", server_label(server.id), " ", value)});
  }
  for (const OperationView& operation : then.operations)
    if (operation.end == OperationEnd::open || operation.returned_us >= now.time_us)
      all.push_back({concat(operation.command, " has completed"), concat("operation ", operation.id, " ok")});
  for (const ServerView& server : now.servers) {
    const std::string name = server_name(now, server.id), letter = server_label(server.id);
    if (is_log(now) && !kind_of(now).has_fixed_coordinator)
      all.push_back({name + " is the leader", concat("role ", letter, " leader")});
    if (protocol.traits.leader_per_number)
      all.push_back({concat("only ", name, " can win an election"), "can lead " + letter});
  }
  all.push_back({"none of the others", ""});
  return all;
}

std::vector<size_t> Draft::right(size_t card, const Run& run) const {
  const auto scenario = script(run);
  if (!scenario) return {};
  size_t step = 0;
  for (size_t i = 0; i < card; ++i) step += !cards[i].title.empty() && comes(cards[i], run) ? 1 : 0;
  RunOptions options = run.options();
  options.switches_off.clear();  // they are the scenario's now
  options.servers = 0;
  const auto played = Run::create(*scenario, options);
  if (!played) return {};
  (*played)->seek(cards[card].event);
  return right_answers(**played, step);
}

std::optional<DraftGap> Draft::first_omission(const Run& run) const {
  for (size_t i = 0; i < cards.size(); ++i) {
    const DraftCard& card = cards[i];
    if (card.title.empty() && card.text.empty() && card.question.empty()) continue;
    if (!comes(card, run))
      return DraftGap{std::nullopt, concat("Step ", i + 1,
                                           " is no longer reached, because an action has changed the run "
                                           "before it. Undo that action, or remove the step.")};
    if (card.title.empty())
      return DraftGap{i, concat("Step ", i + 1, " needs a title. Type one, or remove the step.")};
  }
  if (!task) return std::nullopt;
  const Result<Scenario> scenario = script(run);
  if (scenario && !scenario->lesson->task && write_loadable_scenario(*scenario))
    return DraftGap{std::nullopt,
                    "The lesson's task needs a step or a side of the run that this lesson lacks. Bring the "
                    "step back with Undo, or choose Summary, then Remove the task."};
  return std::nullopt;
}

std::optional<DraftGap> Draft::first_gap(const Run& run) const {
  if (std::optional<DraftGap> omission = first_omission(run)) return omission;
  for (size_t i = 0; i < cards.size(); ++i) {
    const DraftCard& card = cards[i];
    if (!comes(card, run)) continue;
    const auto gap = [&](const char* what) { return DraftGap{i, concat("Step ", i + 1, " needs ", what)}; };
    if (trim_spaces(card.title).empty()) return gap("a title. Type one, or remove the step.");
    if (card.question.empty()) continue;
    if (std::any_of(card.answers.begin(), card.answers.end(), is_blank_answer))
      return gap("text in each of its answers.");
    const auto settles = [&](const DraftAnswer& answer) {
      return card.marks_answer ? answer.marked : !answer.meaning.claim.empty();
    };
    if (std::none_of(card.answers.begin(), card.answers.end(), settles))
      return gap(card.marks_answer ? "a correct answer. Choose Mark as correct beside it."
                                   : "a condition for its correct answer.");
  }
  return std::nullopt;
}

Lesson custom_lesson(const std::string& title, size_t steps) {
  constexpr size_t kMaxMinutes = 60;
  Lesson lesson;
  lesson.track = kTrack;
  lesson.minutes = static_cast<uint32_t>(std::min((steps * 3 + 3) / 4, kMaxMinutes));
  lesson.learnt = title;
  return lesson;
}

bool is_from_editor(const Scenario& scenario) {
  return scenario.lesson && scenario.lesson->track == kTrack;
}

Result<Scenario> Draft::lesson(const Run& run) const {
  Result<Scenario> scenario = script(run);
  // If the last step has a question, the lesson ends by asking it again, and then shows this answer.
  for (size_t i = cards.size(); scenario && i-- > 0;) {
    if (cards[i].title.empty() || !comes(cards[i], run)) continue;
    if (cards[i].question.empty()) break;
    if (const std::vector<size_t> correct = right(i, run); correct.size() == 1)
      scenario->lesson->answer = mark_typed_servers(cards[i].answers[correct[0]].words, cards[i].seen).text;
    break;
  }
  return scenario;
}

Result<Scenario> Draft::script(const Run& run) const {
  std::vector<ToldMoment> told;
  for (const DraftCard& card : cards)
    if (!card.title.empty() && comes(card, run)) told.push_back(told_of(card, run));
  if (told.empty()) return fail("give at least one step a title first");
  Scenario scenario = scenario_as_played(run, run.beside(), told);
  scenario.id.clear();
  scenario.title = title;
  scenario.summary.clear();
  if (uses_certificates(kind_of(cards.front().seen)))
    for (ScenarioStep& step : scenario.steps)
      if (!step.title.empty()) step.view = StepView::certificates;
  Lesson& lesson = scenario.lesson.emplace(custom_lesson(title, told.size()));
  lesson.tells_story = tells_story(run.scenario());
  for (const std::string& line : summary)
    lesson.summary.push_back(mark_typed_servers(line, cards.back().seen).text);
  lesson.task = task;
  if (task) lesson.task->solved = mark_typed_servers(task->solved, cards.back().seen).text;
  scenario.marks_servers |=
      !task;  // The editor has no fields for most of a task's texts, which may have bare letters.
  infer_topics_from_narration(scenario);  // The editor has no field for them.
  if (task && task->from != 0) {
    // Cards may have been added or removed, so the task's step is found again by its event.
    const auto start = std::find_if(told.begin(), told.end(),
                                    [&](const ToldMoment& moment) { return moment.event == task_event; });
    if (start == told.end())
      lesson.task.reset();
    else
      lesson.task->from = static_cast<uint32_t>(start - told.begin()) + 1;
  }
  // The task may refer to a side or a server that the edited run lacks, which would make the saved file
  // unreadable.
  if (lesson.task && !write_loadable_scenario(scenario)) lesson.task.reset();
  if (!told.back().words.question.words.empty()) lesson.learnt = told.back().words.question.words;
  return scenario;
}

}  // namespace paxoscope
