#include "engine/file/lesson_text.h"

#include <algorithm>
#include <set>

#include "base/ascii.h"
#include "base/text.h"
#include "engine/file/timeline_claim.h"
#include "engine/file/word_count.h"
#include "base/words.h"
#include "engine/file/server_marks.h"

namespace paxoscope {

namespace {

constexpr size_t kMaxLastQuestionWords = 40;  ///< it has no picture, and tells its situation itself
constexpr size_t kMaxSteps = 10, kMaxQuestions = 2, kMaxLessonServers = 7;

/// What a protocol's people say, where others have a word of their own.
struct Vocabulary {
  std::string_view protocol;  ///< how its id begins
  std::vector<std::string_view> words;
};

const std::vector<Vocabulary>& vocabularies() {
  static const std::vector<Vocabulary> kAll = {
      {"raft", {"term", "terms", "commit", "commits", "committed"}},
      {"omnipaxos", {"ballot", "ballots", "decided"}},
      {"paxos", {"ballot", "ballots"}},
      {"multipaxos", {"ballot", "ballots"}},
      {"vr", {"commit", "commits", "committed"}},
      {"2pc", {"commit", "commits", "committed"}},
      {"3pc", {"commit", "commits", "committed"}},
      {"pbft", {"commit", "commits", "committed"}},
  };
  return kAll;
}

/// Words of other protocols than those that the lesson runs.
std::set<std::string> foreign_words(const Scenario& scenario) {
  const auto runs = [&](std::string_view family) {
    return std::any_of(scenario.protocols.begin(), scenario.protocols.end(),
                       [&](const std::string& id) { return id.starts_with(family); });
  };
  std::set<std::string> foreign;
  for (const Vocabulary& one : vocabularies())
    if (!runs(one.protocol)) foreign.insert(one.words.begin(), one.words.end());
  for (const Vocabulary& one : vocabularies())
    if (runs(one.protocol))
      for (std::string_view word : one.words) foreign.erase(std::string(word));
  return foreign;
}

/// A text that names a protocol may use that protocol's terms, as in "Raft calls this a term".
bool names_a_protocol(const std::string& text) { return !phrase_in(text, {"Raft", "Paxos", "Viewstamped", "PBFT"}).empty(); }

/// "R5", "R5.term"
bool is_rule_name(const std::string& word) {
  if (word.size() < 2 || word[0] < 'A' || word[0] > 'Z' || !is_ascii_digit(word[1])) return false;
  const size_t end = word.find_first_not_of("0123456789", 1);
  return end == std::string::npos || word[end] == '.';
}

/// Letters, digits and points; a point at the end ends the sentence.
std::vector<std::string> plain_words(const std::string& text) {
  std::vector<std::string> words(1);
  for (char c : text) {
    if (is_ascii_alphanumeric(c) || c == '.' || c == '-' || c == '=') words.back() += c;
    else if (!words.back().empty()) words.emplace_back();
  }
  for (std::string& word : words)
    while (!word.empty() && !is_ascii_alphanumeric(word.back())) word.pop_back();
  return words;
}

/// What a step's claims, condition and actions speak of.
struct Covered {
  std::set<std::string> words;
  uint64_t longest_log = 0;

  void add(const std::string& text) {
    std::string word;
    for (char c : text + " ") {
      if (c != ' ' && c != ',' && c != '>' && c != '-' && c != '|') word += c;
      else if (!word.empty()) words.insert(std::exchange(word, {}));
    }
  }
  void add(const StateClaim& claim) {
    longest_log = std::max<uint64_t>(longest_log, claim.terms.size());
    for (uint64_t term : claim.terms) words.insert(std::to_string(term));
  }
  void add(const ScenarioStep& step) {
    add(format_condition(step.when));
    add(step.when.state);
    for (const Action& action : step.actions) add(format_action(action));
    for (const Expectation& claim : step.shows) {
      add(claim.text);
      add(claim.state);
    }
  }
  /// An entry's place counts as covered by a log that is long enough.
  bool has(const std::string& word) const {
    const auto number = read_number(word, 1'000'000);
    return words.count(word) != 0 || (number && *number >= 1 && *number <= longest_log);
  }
};

/// Durations ("400 ms") and labels ("Figure 8", "phase 2") are numbers that no claim can express.
bool is_duration_or_label(std::string_view before, std::string_view after) {
  for (std::string_view label : {"Figure ", "figure ", "Phase ", "phase "})
    if (before.ends_with(label)) return true;
  const auto is_unit = [&](std::string_view unit) {
    return after.starts_with(unit) && (after.size() == unit.size() || !is_ascii_letter(after[unit.size()]));
  };
  return is_unit(" ms") || is_unit(" s");
}

/// Names (**A**), values (`x=1`) and numbers of a text.
std::vector<std::string> things_in(const std::string& text) {
  std::vector<std::string> things;
  for (size_t i = 0; i < text.size(); ++i) {
    const std::string_view rest = std::string_view(text).substr(i);
    if (rest.starts_with("**")) {
      const size_t end = std::min(rest.find("**", 2), rest.size());
      if (end == 3) things.emplace_back(rest.substr(2, 1));
      i += std::min(end + 1, rest.size() - 1);
    } else if (rest[0] == '`') {
      const size_t end = std::min(rest.find('`', 1), rest.size());
      things.emplace_back(rest.substr(1, end - 1));
      i += std::min(end, rest.size() - 1);
    } else if (is_ascii_digit(rest[0]) && (i == 0 || !is_ascii_letter(text[i - 1]))) {
      const size_t end = std::min(rest.find_first_not_of("0123456789"), rest.size());
      if (!is_duration_or_label(std::string_view(text).substr(0, i), rest.substr(end))) things.emplace_back(rest.substr(0, end));
      i += end - 1;
    }
  }
  return things;
}

class Wording {
 public:
  Wording(const Scenario& scenario, const std::vector<std::set<std::string>>& on_screen)
      : scenario_(scenario), on_screen_(on_screen), foreign_(foreign_words(scenario)), told_(paxoscope::told_steps(scenario)) {}

  std::vector<std::string> check() {
    const Lesson& lesson = *scenario_.lesson;
    read("the title", scenario_.title, kMaxLessonTitleWords);
    read("the summary", scenario_.summary, SIZE_MAX);
    read("'learnt'", lesson.learnt, SIZE_MAX);
    read("'answer'", lesson.answer, kMaxLessonTextWords);
    read("'consequence'", lesson.consequence, kMaxLessonTextWords);
    for (const std::string& line : lesson.summary) read("a line of the lesson's 'summary'", line, kMaxLessonTextWords);
    check_sizes();
    for (size_t i = 0; i < told_.size(); ++i) check_step(i);
    if (lesson.hook) check_hook(*lesson.hook);
    if (lesson.task) read("the task", lesson.task->words, kMaxLessonTextWords);
    if (lesson.task) read("'solved'", lesson.task->solved, kMaxLessonTextWords);
    if (lesson.concept_question) check_question("the concept question", *lesson.concept_question, kMaxLastQuestionWords);
    return std::move(faults_);
  }

 private:
  void say(std::string text) { faults_.push_back(std::move(text)); }

  /// An event's name, such as B2, looks like a rule code. It is allowed if a step's claim names that event. So is a server's name.
  bool is_claimed_event(const std::string& word) const {
    const std::vector<std::string>& servers = scenario_.world.names;
    if (std::find(servers.begin(), servers.end(), word) != servers.end()) return true;
    const Result<EventName> name = parse_event_name(word);
    if (!name) return false;
    for (const ScenarioStep& step : scenario_.steps)
      for (const Expectation& claim : step.shows)
        if (claim.state.event == *name || claim.state.other_event == *name) return true;
    return false;
  }

  void check_sizes() {
    const auto asked =
        std::count_if(told_.begin(), told_.end(), [&](size_t i) { return !scenario_.steps[i].question.words.empty(); });
    if (told_.size() > kMaxSteps) say(concat("the lesson has ", told_.size(), " steps; the limit is ", kMaxSteps));
    if (asked > static_cast<std::ptrdiff_t>(kMaxQuestions))
      say(concat("the lesson asks ", asked, " questions; the limit is ", kMaxQuestions));
    if (scenario_.world.servers.size() > kMaxLessonServers)
      say(concat("the lesson has ", scenario_.world.servers.size(), " servers; the limit is ", kMaxLessonServers));
  }

  void read(const std::string& where, const std::string& text, size_t most) {
    const size_t words = count_text_words(text);
    if (words > most) say(concat(where, " has ", words, " words; the limit is ", most));
    for (const std::string& word : plain_words(text)) {
      if (is_rule_name(word) && !is_claimed_event(word)) say(concat(where, " uses the rule code ", quote(word), "; describe the rule instead"));
      if (foreign_.count(ascii_lowercase(word)) != 0 && !names_a_protocol(text))
        say(concat(where, " uses ", quote(word), ", a term from another protocol; use this protocol's term or name the other one"));
    }
  }

  void cover(const std::string& where, const std::string& text, const Covered& covered) {
    std::set<std::string> told;
    // With a series of names, a text may imagine more servers, as in "If D and E joined".
    const size_t named = narration_names(scenario_).size();
    for (ServerId id = scenario_.world.servers.back() + 1; id <= named; ++id) told.insert(server_label(id));
    for (const std::string& thing : things_in(text))
      if (!covered.has(thing) && told.insert(thing).second)
        say(concat(where, " mentions ", quote(thing), ", which has not appeared on screen or in a 'shows' claim"));
  }

  void check_step(size_t told) {
    const ScenarioStep& step = scenario_.steps[told_[told]];
    const std::string where = step_name(scenario_, told);
    read("the title of " + where, step.title, kMaxLessonTitleWords);
    read(where, step.text, kMaxLessonTextWords);
    if (step.shows.empty()) say(where + " has no 'shows'; add at least one claim about what is on screen");
    for (size_t i = told == 0 ? 0 : told_[told - 1] + 1; i <= told_[told]; ++i) so_far_.add(scenario_.steps[i]);
    if (told < on_screen_.size()) so_far_.words.insert(on_screen_[told].begin(), on_screen_[told].end());
    cover(where, step.text, so_far_);
    if (step.question.words.empty()) return;
    check_question("the question of " + where, step.question, kMaxLessonQuestionWords);
    if (step.question.tells.empty()) say(concat("the question of ", where, " needs 'tells', the phrases that would give away the answer"));
    check_secrets(told);
  }

  void check_question(const std::string& where, const Question& question, size_t most) {
    read(where, question.words, most);
    for (const Answer& answer : question.answers) {
      read(concat("the answer ", quote(answer.words)), answer.words + " " + answer.because, SIZE_MAX);
      if (answer.because.empty()) say(concat("the answer ", quote(answer.words), " has no feedback; add it after a second '|'"));
    }
  }

  /// Whatever can be read before the question is answered. The lesson's title is exempt, because it has to name the topic.
  void check_secrets(size_t asked) {
    const Question& question = scenario_.steps[told_[asked]].question;
    const auto look = [&](const std::string& where, const std::string& text) {
      const std::string phrase = phrase_in(text, question.tells);
      if (!phrase.empty())
        say(concat(where, " contains ", quote(phrase), ", which gives away the answer to the question of ", step_name(scenario_, asked)));
    };
    look("the summary", scenario_.summary);
    look("the question itself", question.words);
    if (scenario_.lesson->hook) look("the hook", scenario_.lesson->hook->text);
    for (size_t i = 0; i <= asked; ++i) {
      const ScenarioStep& step = scenario_.steps[told_[i]];
      look("the title of " + step_name(scenario_, i), step.title);
      look(step_name(scenario_, i), step.text);
    }
  }

  void check_hook(const LessonHook& hook) {
    Covered covered;
    for (const ScenarioStep& step : hook.steps) covered.add(step);
    for (const auto& [where, text] : {std::pair{"the hook", &hook.text}, std::pair{"the hook's answer", &hook.answer}}) {
      read(where, *text, kMaxLessonTextWords);
      cover(where, *text, covered);
    }
  }

  const Scenario& scenario_;
  const std::vector<std::set<std::string>>& on_screen_;
  const std::set<std::string> foreign_;
  const std::vector<size_t> told_;
  Covered so_far_;  ///< What the steps checked so far have claimed or shown; later steps may refer back to it.
  std::vector<std::string> faults_;
};

}  // namespace

std::vector<size_t> told_steps(const Scenario& scenario) {
  std::vector<size_t> told;
  for (size_t i = 0; i < scenario.steps.size(); ++i)
    if (!scenario.steps[i].title.empty()) told.push_back(i);
  return told;
}

std::string step_name(const Scenario& scenario, size_t told) {
  return concat("step ", told + 1, " (", named_label(scenario.steps[told_steps(scenario)[told]].title, {}), ")");
}

std::string without_marks(std::string text) {
  std::erase_if(text, [](char c) { return c == '*' || c == '`'; });
  return text;
}

std::string phrase_in(const std::string& text, const std::vector<std::string>& phrases) {
  const std::string all = ascii_lowercase(named_label(text, {}));
  for (const std::string& phrase : phrases)
    if (!phrase.empty() && all.find(ascii_lowercase(phrase)) != std::string::npos) return phrase;
  return {};
}

std::vector<std::string> check_wording(const Scenario& scenario, const std::vector<std::set<std::string>>& on_screen) {
  // Claims have the servers' letters, so the texts are checked with letters too.
  return Wording(with_named_texts(scenario, {}), on_screen).check();
}

}  // namespace paxoscope
