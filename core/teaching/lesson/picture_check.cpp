#include "lesson/picture_check.h"

#include <algorithm>
#include <set>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/file/lesson_text.h"
#include "engine/file/server_marks.h"
#include "engine/run/properties/log_ballots.h"
#include "engine/run/properties/refused_request.h"
#include "lesson/highlighted_entry.h"
#include "lesson/play.h"
#include "lesson/step_observation.h"
#include "protocols.h"
#include "view/fields.h"

namespace paxoscope {
namespace {

using NameSet = std::set<std::string>;

constexpr std::string_view kBallotDot = "\u00b7";

/// Returns "AppendEntries" for both a request and its reply, which a text need not tell apart.
std::string message_stem(std::string_view type) {
  return std::string(take_until(type, ' '));
}

/// Takes a whole span in backticks, or else the next word without its punctuation.
std::string_view take_word_or_code(std::string_view& text) {
  if (take_prefix(text, "`")) return take_until(text, '`');
  const std::string_view word = text.substr(0, std::max<size_t>(text.find_first_of(" \n`*.,:;?!()'\""), 1));
  text.remove_prefix(word.size());
  take_prefix(text, " ");
  return word;
}

void add_epoch_names(const Observation& seen, const Epoch& epoch, NameSet& names) {
  names.insert(concat(seen.words.epoch, " ", epoch.number));
  if (epoch.owner != 0) names.insert(concat(epoch.number, kBallotDot, server_label(epoch.owner)));
}

class PictureChecker {
 public:
  /// `refused` is the request that the picture of a leader change would name, or null.
  PictureChecker(const Scenario& scenario, size_t position, const std::vector<Observation>& sides,
                 const ArrowRecord* refused)
      : step_(scenario.steps[position]),
        picture_(step_.picture),
        view_(step_focus(scenario.steps, position).view),
        states_emphasis_(states_emphasis(scenario)),
        sides_(sides) {
    for (const Observation& seen : sides) {
      collect_entries(seen);
      collect_epochs(seen);
      collect_messages(seen);
    }
    if (view_ == StepView::leader_change && refused != nullptr)
      visible_.messages.insert(message_stem(refused->name));
  }

  std::vector<std::string> check() {
    NamedThings named = things_named_in(named_label(step_.text, {}), sides_);
    for (const std::string& name : picture_.offscreen)
      if (named.entries.erase(name) + named.epochs.erase(name) + named.messages.erase(name) == 0)
        problems_.push_back(concat("'offscreen' lists ", quote(name),
                                   ", which is not an entry, ballot or message in the text"));
    // A diagram of events shows past messages, and no state.
    if (!shows_events(view_)) {
      check_entries(named.entries);
      check_epochs(named.epochs);
      for (const std::string& type : named.messages)
        if (!visible_.messages.contains(type))
          report(type, "draws no such message", "emphasize one in flight");
    }
    for (const StepSubject& subject : picture_.emphasis.subjects) check_subject(subject);
    return std::move(problems_);
  }

 private:
  void report(const std::string& name, const char* lack, const char* remedy) {
    problems_.push_back(concat("the text names ", quote(name), ", but the picture ", lack, "; ", remedy,
                               ", or list it in 'offscreen'"));
  }

  void collect_entries(const Observation& seen) {
    LogIndex guessed = entry_named(seen, step_.question.entry).index;
    if (guessed == 0) guessed = entry_in_question(seen).index;
    const bool has_columns = seen.has_log && !seen.decides_one_value && view_ == StepView::logs;
    for (const ServerView& server : seen.servers) {
      for (const LogCell& cell : server.cells) {
        const bool highlighted =
            states_emphasis_ ? picture_.emphasis.has_cell(server, cell) : cell.index == guessed;
        for (const std::string& name : {cell.label, concat("index ", cell.index)}) {
          visible_.entries.insert(name);
          if (has_columns) in_logs_.insert(name);
          if (highlighted) highlighted_.insert(name);
        }
      }
      for (const RegisterCell& cell : server.registers)
        visible_.entries.insert(concat(cell.key, "=", cell.value));
      // The snapshot's cell and the first empty column are drawn too.
      for (const LogIndex index : {server.snapshot_to, server.trimmed_to, server.log_length + 1})
        visible_.entries.insert(concat("index ", index));
    }
    // The cluster draws only each server's newest request. Other views may list them all.
    const bool draws_clients = picture_.draws.has(Topic::clients) || sides_.size() > 1;
    std::set<ServerId> served;
    for (size_t i = seen.operations.size(); i-- > 0;) {
      const OperationView& operation = seen.operations[i];
      if (view_ != StepView::logs || (draws_clients && served.insert(operation.server).second))
        visible_.entries.insert(operation.command);
    }
  }

  void collect_epochs(const Observation& seen) {
    // The tables of acceptors, of registers and of the election print the ballots themselves.
    const bool printed = picture_.draws.has(Topic::ballots) || seen.decides_one_value || !seen.has_log ||
                         view_ == StepView::election;
    const bool is_whole = accepts_whole_logs(seen);
    for (const ServerView& server : seen.servers) {
      const Epoch* accepted = is_whole ? accepted_ballot(server) : nullptr;
      if (accepted != nullptr) add_epoch_names(seen, *accepted, visible_.epochs);
      if (accepted == nullptr || *accepted != server.epoch)
        add_epoch_names(seen, server.epoch, printed ? visible_.epochs : only_coloured_);
      for (const LogCell& cell : server.cells) {
        if (!is_whole || is_typed(cell))
          add_epoch_names(seen, cell.epoch, visible_.epochs);
        else if (view_ == StepView::shadow_log)
          add_epoch_names(seen, cell.shadow.ballot, visible_.epochs);
      }
      for (const RegisterCell& cell : server.registers) add_epoch_names(seen, cell.stamp, visible_.epochs);
      if (const Field* own = find_field(server, field_id::kOwnBallot);
          own != nullptr && view_ == StepView::election)
        add_epoch_names(seen, own->value.epoch, visible_.epochs);
    }
    visible_.epochs.merge(things_named_in(printed_values(picture_.emphasis, seen), sides_).epochs);
  }

  void collect_messages(const Observation& seen) {
    const Topics& draws = picture_.draws;
    // A comparison's headings name each variant's features, such as PreVote, and certificates their votes.
    if (const Protocol<Command>* protocol = find_protocol(seen.protocol);
        protocol != nullptr && sides_.size() > 1)
      for (const char* type : protocol->info().message_names)
        if (std::string_view(protocol->info().code_features).find(ascii_lowercase(type)) !=
            std::string_view::npos)
          visible_.messages.insert(type);
    if (view_ == StepView::certificates) visible_.messages.insert({"Prepare", "Commit"});
    for (const MessageView& message : seen.messages) {
      const bool is_decision = message.family == MessageFamily::decision && message.slot.phase == 0;
      const bool hidden =
          message.family == MessageFamily::heartbeat
              ? !draws.has(Topic::heartbeats)
              : is_decision && !draws.has(Topic::decisions) && !draws.has_message_type(type_of(message));
      if (hidden && picture_.emphasis.find(message) == nullptr) continue;
      visible_.messages.insert(message_stem(type_of(message)));
      visible_.entries.insert(message.value);
      add_epoch_names(seen, message.epoch, visible_.epochs);
    }
  }

  /// A text may mention further entries in passing, so one highlighted entry is enough.
  void check_entries(const NameSet& names) {
    const bool highlights_one = std::any_of(
        names.begin(), names.end(), [&](const std::string& name) { return highlighted_.contains(name); });
    for (const std::string& name : names) {
      const auto prints_it = [&](const Observation& seen) {
        return has_whole_words(printed_values(picture_.emphasis, seen), name);
      };
      if (!visible_.entries.contains(name) && std::none_of(sides_.begin(), sides_.end(), prints_it))
        report(name, "has no such entry", "draw its client");
      else if (!highlights_one && in_logs_.contains(name))
        report(name, "does not highlight it", "emphasize it");
    }
  }

  void check_epochs(const NameSet& names) {
    for (const std::string& name : names) {
      if (only_coloured_.contains(name))
        report(name, "shows only by colour which servers have it", "add \"ballots\" to 'draws'");
      else if (!visible_.epochs.contains(name))
        report(name, "does not show it", "emphasize a field that holds it");
    }
  }

  void check_subject(const StepSubject& subject) {
    bool found = subject.index != 0 && visible_.entries.contains(concat("index ", subject.index));
    NameSet keys;
    const auto add_keys = [&](const std::vector<Field>& fields) {
      found = true;
      for (const Field& field : fields) keys.insert(field_key(field));
    };
    for (const Observation& seen : sides_) {
      for (const MessageView& message : seen.messages)
        if (subject.matches(message)) add_keys(message.fields);
      for (const ServerView& server : seen.servers) {
        for (const LogCell& cell : server.cells) found |= subject.matches(server, cell);
        if (!contains(subject.servers, server.id)) continue;
        add_keys(server.fields);
        add_keys(server.details);
      }
    }
    if (!found) {
      problems_.push_back(concat("the picture has no ", quote(subject.written), " to emphasize"));
      return;
    }
    std::string known;
    for (const std::string& key : keys) append_item(known, ", ", key);
    for (const std::string& key : subject.fields)
      if (!keys.contains(key))
        problems_.push_back(concat("there is no field ", quote(key), " to print; the fields are: ", known));
  }

  const ScenarioStep& step_;
  const StepPicture& picture_;
  const StepView view_;
  const bool states_emphasis_;
  const std::vector<Observation>& sides_;
  NamedThings visible_;
  NameSet in_logs_;  ///< The entries that the picture could highlight.
  NameSet highlighted_;
  NameSet only_coloured_;  ///< The servers' epochs, unless they are printed.
  std::vector<std::string> problems_;
};

}  // namespace

bool has_whole_words(std::string_view text, std::string_view words) {
  const auto is_boundary = [&](size_t at) { return at >= text.size() || !is_ascii_alphanumeric(text[at]); };
  for (size_t at = text.find(words); at != std::string_view::npos; at = text.find(words, at + 1))
    if ((at == 0 || is_boundary(at - 1)) && is_boundary(at + words.size())) return true;
  return false;
}

NamedThings things_named_in(std::string_view text, const std::vector<Observation>& sides) {
  NameSet types;
  NameSet epoch_words;
  for (const Observation& seen : sides) {
    epoch_words.insert(seen.words.epoch);
    if (const Protocol<Command>* protocol = find_protocol(seen.protocol))
      for (const char* type : protocol->info().message_names) types.insert(message_stem(type));
  }
  NamedThings named;
  std::string previous;
  while (!text.empty()) {
    const bool is_code = text.starts_with('`');
    const std::string word(take_word_or_code(text));
    if (read_number(word, UINT32_MAX).value_or(0) != 0) {
      if (previous == "index" || previous == "slot") named.entries.insert("index " + word);
      if (epoch_words.contains(previous)) named.epochs.insert(concat(previous, " ", word));
    } else if (word.find(kBallotDot) != std::string::npos && is_ascii_digit(word[0])) {
      named.epochs.insert(word);
    } else if (is_code && word.find('=') != std::string::npos) {
      named.entries.insert(word);
    } else if (types.contains(word)) {
      named.messages.insert(word);
    }
    previous = ascii_lowercase(word);
  }
  return named;
}

std::vector<std::string> check_pictures(const Scenario& scenario) {
  constexpr uint32_t kShownEntries = 24;
  std::vector<std::string> problems;
  RunOptions options;
  options.seed = scenario.seed;
  const auto created = LessonPlay::create(scenario, options);
  const std::vector<size_t> told = told_steps(scenario);
  for (size_t step = 0; created && (*created)->go_to(step); ++step) {
    const Run& run = (*created)->run();
    std::vector<Observation> sides;
    for (const Run* side : {&run, run.beside()}) {
      if (side == nullptr) continue;
      sides.push_back(side->observe({1, kShownEntries}, {}));
      add_emphasized(scenario.steps[told[step]].picture.emphasis, *side, sides.back());
    }
    const ArrowRecord* refused = latest_refused_request(run.timeline(), sides[0]);
    for (const std::string& problem : PictureChecker(scenario, told[step], sides, refused).check())
      problems.push_back(concat(step_name(scenario, step), ": ", problem));
  }
  return problems;
}

}  // namespace paxoscope
