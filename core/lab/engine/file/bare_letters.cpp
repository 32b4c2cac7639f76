#include "engine/file/bare_letters.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/typography.h"
#include "engine/file/server_marks.h"
#include "view/observation.h"

namespace paxoscope {
namespace {

enum class LetterReading : uint8_t { server, ambiguous, article, other };

// Each list begins and ends with a space.
constexpr std::string_view kFunctionWords =
    " and or nor but so to in at as by on for from with without of than then now still also alone again "
    "already "
    "never no not only first itself just finally down up if when while until unless because that after "
    "before "
    "between both either neither once since whether where which what why how even except through via like "
    "yet "
    "although though about against off over into towards meanwhile whatever whenever here therefore instead ";
constexpr std::string_view kPrepositions =
    " to in at as by on for from with without of than after before between except through via like about "
    "against over into towards ";
constexpr std::string_view kCommonVerbs =
    " can cannot could may might must will would should did do had have are were be got sent won led kept "
    "took "
    "began became knew saw told held went gave wrote chose heard cut crash restart isolate pause resume "
    "elect "
    "reach hear let make give tell ask send keep stop follow remove add replace reconnect suspect trust "
    "ran left fell found thought brought get see miss include control play recruit refuse ";
constexpr std::string_view kServerNouns =
    " server node process leader follower candidate learner primary backup replica proposer acceptor "
    "participant coordinator member spare twin traitor configuration chain ";
/// Nouns that a letter often numbers, as in "Appendix B".
constexpr std::string_view kLabelNouns =
    " appendix part plan option choice answer question exercise problem task figure table section chapter "
    "case "
    "scenario variant type class group grade lab step phase point client key value the a an "
    "appendices parts plans options choices questions exercises problems figures sections cases keys values ";
constexpr std::string_view kProtocolNouns =
    " entry value log prefix future proposal request message reply write rule shadow certificate "
    "cluster majority ";

/// Common words that are short enough to be a server's name, and are in no other list.
constexpr std::string_view kShortWords =
    " is it its has was am he she we us you me my our his her him who all any one two six ten new old own "
    "out "
    "log run put set del cas ms yes too few per way now end ";

bool is_word_in(std::string_view word, std::string_view list) {
  return !word.empty() && list.find(concat(" ", word, " ")) != std::string_view::npos;
}

bool is_noun_in(std::string_view word, std::string_view list) {
  return is_word_in(word, list) || (word.ends_with('s') && is_word_in(word.substr(0, word.size() - 1), list));
}

/// Returns whether a word looks like the verb in "B votes" or "B may vote".
bool is_present_verb(std::string_view word) {
  if (is_word_in(word, kCommonVerbs)) return true;
  return word.ends_with('s') && !word.ends_with("ss") && !word.ends_with("us") &&
         !is_word_in(word, " Paxos series means lens ");
}

bool is_participle(std::string_view word) {
  return word.ends_with("ed") || is_word_in(word, " lost read ");
}

/// Returns whether the UTF-8 sequence that begins with `lead` is part of a word. C3 to D5 begin the accented
/// Latin, Greek and Cyrillic letters.
bool is_word_byte(char lead) {
  const auto byte = static_cast<unsigned char>(lead);
  return is_ascii_alphanumeric(lead) || lead == '_' || (byte >= 0xc3 && byte <= 0xd5);
}

bool is_continuation_byte(char c) {
  return (static_cast<unsigned char>(c) & 0xc0) == 0x80;
}

bool begins_with_possessive(std::string_view text) {
  return text.starts_with("'s") || text.starts_with("’s");
}

/// Returns the size of the word that `text` begins with, or 0.
size_t word_size(std::string_view text) {
  size_t size = 0;
  while (size < text.size() && (is_word_byte(text[size]) || (size > 0 && is_continuation_byte(text[size]))))
    ++size;
  return size;
}

/// Returns the word after the space that `text` begins with, or "".
std::string_view word_after(std::string_view text) {
  if (!text.starts_with(' ')) return {};
  text.remove_prefix(1);
  size_t size = word_size(text);
  while (size > 0 && text.substr(size).starts_with('-')) size += 1 + word_size(text.substr(size + 1));
  return text.substr(0, size);
}

/// Returns the word before the space that `text` ends with, or "".
std::string_view word_before(std::string_view text) {
  if (!text.ends_with(' ')) return {};
  size_t begin = text.size() - 1;
  while (begin > 0 && is_ascii_letter(text[begin - 1])) --begin;
  return text.substr(begin, text.size() - 1 - begin);
}

bool begins_sentence(std::string_view before) {
  if (before.ends_with("“") || before.ends_with('"')) return true;
  const size_t last = before.find_last_not_of(" *(");
  return last == std::string_view::npos ||
         std::string_view(".?!:\n").find(before[last]) != std::string_view::npos;
}

/// Reads an "A" that begins a sentence, given the text after it.
LetterReading read_initial_a(std::string_view after) {
  if (after.starts_with(" `") || after.starts_with(" *")) return LetterReading::article;
  const std::string_view word = word_after(after);
  if (word.find('-') != std::string_view::npos && !is_present_verb(word))
    return LetterReading::article;  // "A 3-node"
  if (word.size() < 2 || is_ascii_digit(word[0]))
    return word.empty() ? LetterReading::server : LetterReading::ambiguous;
  const std::string_view rest = after.substr(1 + word.size());
  const std::string_view next = word_after(rest);
  if (is_word_in(word, " crash restart pause cut stop control ")) return LetterReading::article;
  // Compare "A first attempt" and "A badly timed crash" with "A first asks" and "A immediately starts".
  if (word == "first" || (word.ends_with("ly") && word != "reply" && !is_word_in(word, kFunctionWords)))
    return is_present_verb(next) ? LetterReading::server : LetterReading::article;
  if (is_word_in(word, kFunctionWords) || is_present_verb(word)) return LetterReading::server;
  if (!is_participle(word)) return LetterReading::article;
  // A participle is a verb in "A committed entry 3", and an adjective in "A committed entry is never lost".
  if (next.size() < 2 || is_ascii_digit(next[0]) || is_word_in(next, " the an its it "))
    return word == "read" ? LetterReading::ambiguous : LetterReading::server;
  if (is_word_in(next, kProtocolNouns) || is_word_in(next, kServerNouns)) {
    const std::string_view number = word_after(rest.substr(1 + next.size()));
    return !number.empty() && is_ascii_digit(number[0]) ? LetterReading::server : LetterReading::article;
  }
  if (word == "read") return LetterReading::article;
  return is_word_in(next, kFunctionWords) ? LetterReading::server : LetterReading::ambiguous;
}

/// Returns whether `neighbour`, a character that touches a letter, is a symbol such as ° or $. Punctuation
/// and the marks that stand between servers are not.
bool is_symbol(std::string_view neighbour) {
  constexpr std::string_view kOthers = " \n\t.,;:!?'\"()[]{}<>|*-/+&«»′″·\u00a0";
  uint32_t code = 0;
  if (neighbour.empty() || kOthers.find(take_character(neighbour, code)) != std::string_view::npos)
    return false;
  // Unicode's blocks of general punctuation with its spaces, of arrows, and of CJK and full-width
  // punctuation.
  constexpr std::pair<uint32_t, uint32_t> kBlocks[] = {
      {0x2000, 0x202f}, {0x2190, 0x21ff}, {0x27f0, 0x27ff}, {0x3000, 0x301f}, {0xff08, 0xff1f}};
  return std::none_of(std::begin(kBlocks), std::end(kBlocks),
                      [&](const auto& block) { return block.first <= code && code <= block.second; });
}

class ServerMarker {
 public:
  ServerMarker(std::string_view text, const TextSubject& subject) : text_(text), subject_(subject) {}

  MarkedText mark() && {
    bool in_code = false;
    for (size_t at = 0; at < text_.size();) {
      const size_t size = word_size(text_.substr(at));
      const std::string_view word = text_.substr(at, std::max<size_t>(size, 1));
      in_code ^= word == "`";
      const std::string_view before = text_.substr(0, at);
      const std::string_view after = text_.substr(at + word.size());
      const bool is_marked = before.ends_with("**") && (after.starts_with("**") || after.starts_with("′**"));
      const ServerId id = subject_.server_called(word, is_marked);
      if (id != 0 && is_in_server_notation(before, after, in_code))
        result_.text += server_label(id);
      else if (id != 0 && !in_code && (is_marked || subject_.needs_no_mark(word, id)))
        add_candidate(id, is_marked, before, word, after);
      else
        result_.text += word;
      at += word.size();
    }
    return std::move(result_);
  }

 private:
  void add_candidate(ServerId id, bool is_marked, std::string_view before, std::string_view word,
                     std::string_view after) {
    const LetterReading reading = is_marked ? LetterReading::server : read(before, word, after);
    previous_ = reading;
    previous_end_ = before.size() + word.size();
    const std::string_view left = word_before(before);
    if (reading == LetterReading::server) {
      // No rule of grammar tells "stored in C" from "written in C".
      if (word != subject_.name_of(id) && is_word_in(ascii_lowercase(left), kPrepositions) &&
          !begins_with_possessive(after))
        result_.presumed.emplace_back(concat(left, " ", word), concat(left, " ", subject_.name_of(id)));
      result_.text += is_marked ? server_label(id) : concat("**", server_label(id), "**");
      result_.servers |= server_bit(id);
      return;
    }
    result_.text += word;
    if (reading == LetterReading::other) return;
    const std::string_view right = word_after(after);
    (reading == LetterReading::article ? result_.articles : result_.ambiguous)
        .push_back(!left.empty() ? concat(left, " ", word) : concat(word, right.empty() ? "" : " ", right));
  }

  /// Returns whether a symbol makes the letter part of something else: "x=B", "°C", "C#", "Q&A", "C++",
  /// "B.Sc." or "B-tree". A symbol may join two servers, as in "A/B".
  [[nodiscard]] bool is_part_of_term(std::string_view before, std::string_view after) const {
    size_t begin = before.empty() ? 0 : before.size() - 1, end = 1;
    while (begin > 0 && is_continuation_byte(before[begin])) --begin;
    while (end < after.size() && is_continuation_byte(after[end])) ++end;
    if (is_symbol(before.substr(begin)) || is_symbol(after.substr(0, end))) return true;
    const auto joins = [](char c) { return std::string_view("&+/.").find(c) != std::string_view::npos; };
    if (before.size() > 1 && joins(before.back()) && is_ascii_letter(before[before.size() - 2]) &&
        previous_end_ + 1 != before.size())
      return true;
    if (after.empty()) return false;
    const std::string_view joined = after.substr(1, word_size(after.substr(1)));
    if (joined.empty()) return after[0] == '+' && !after.substr(1).starts_with("**");
    if (after[0] == '-') return joined[0] >= 'a' && joined[0] <= 'z';
    return joins(after[0]) && subject_.server_called(joined) == 0 &&
           (after[0] == '.' || !is_ascii_digit(joined[0]));
  }

  [[nodiscard]] LetterReading read(std::string_view before, std::string_view word,
                                   std::string_view after) const {
    if (is_part_of_term(before, after)) return LetterReading::other;
    // The s of "B's" and the t of "can't" are no servers.
    if (word.size() == 1 && word[0] == ascii_lower(word[0]) &&
        (before.ends_with('\'') || before.ends_with("’")))
      return LetterReading::other;
    const bool follows_letter = previous_end_ != 0 && previous_end_ + 1 == before.size();
    const std::string left = follows_letter ? "" : ascii_lowercase(word_before(before));
    if (left == "rule") return LetterReading::other;  // Paxos has rules called S1 to S6.
    // "B and C" belong together, whatever they are.
    if (previous_end_ != 0 && previous_ != LetterReading::server && previous_ != LetterReading::article) {
      const std::string_view between = before.substr(previous_end_);
      if (between == ", " || between == " and " || between == " or " || between.size() == 1)
        return between.size() > 1 ? LetterReading::ambiguous : previous_;
    }
    if (is_noun_in(left, kServerNouns)) return LetterReading::server;
    if (is_word_in(left, kLabelNouns)) return LetterReading::ambiguous;
    if (begins_with_possessive(after)) return LetterReading::server;
    const LetterReading by_grammar = word.size() > 1 ? LetterReading::server
                                     : word == "I"   ? LetterReading::ambiguous
                                     : word == "A" && begins_sentence(before)
                                         ? read_initial_a(after)
                                         : read_by_neighbours(left, word_after(after));
    return subject_.is_value(word) && by_grammar == LetterReading::server ? LetterReading::ambiguous
                                                                          : by_grammar;
  }

  /// After an unknown noun, a letter may be its label, unless it is the subject of a verb.
  static LetterReading read_by_neighbours(std::string_view left, std::string_view right) {
    const bool follows_other_word = left.empty() || is_word_in(left, kFunctionWords) ||
                                    is_present_verb(left) || is_participle(left) || left.ends_with("ing") ||
                                    left.ends_with("ly");
    return follows_other_word || is_present_verb(right) || is_participle(right) ? LetterReading::server
                                                                                : LetterReading::ambiguous;
  }

  std::string_view text_;
  const TextSubject& subject_;
  MarkedText result_;
  LetterReading previous_ = LetterReading::other;  ///< The reading of the last letter or name.
  size_t previous_end_ = 0;                        ///< Where that word ends; 0 if there was none.
};

TextSubject subject_of(const Scenario& scenario) {
  std::vector<std::string> names = narration_names(scenario);
  while (names.size() < scenario.world.servers.back())
    names.push_back(server_label(static_cast<ServerId>(names.size() + 1)));
  TextSubject subject(std::move(names));
  for (const InitialLog& log : scenario.world.initial_logs) subject.add_command(log.value);
  for (const ScenarioStep& step : scenario.steps)
    for (const Action& action : step.actions)
      if (action.kind == ActionKind::propose) subject.add_command(action.text);
  return subject;
}

/// Appends the `items` that `list` lacks, until it has `limit`.
template <class Item>
void append_distinct(std::vector<Item>& list, const std::vector<Item>& items, size_t limit) {
  for (const Item& item : items)
    if (list.size() < limit && std::find(list.begin(), list.end(), item) == list.end()) list.push_back(item);
}

/// `presumed` is as in MarkedText. Returns "" if it is empty.
std::string presumed_letters_warning(const std::vector<std::pair<std::string, std::string>>& presumed) {
  std::string warning;
  for (const auto& [written, shown] : presumed)
    append_item(warning, ", and ", quote(written), warning.empty() ? " is shown as " : " as ", quote(shown));
  if (!warning.empty())
    warning += "; to keep a letter, set marks_servers = true and mark each server, as in **A**";
  return warning;
}

}  // namespace

void TextSubject::add_command(std::string_view command) {
  while (!command.empty()) {
    const std::string_view word = command.substr(0, std::max<size_t>(word_size(command), 1));
    if (server_called(word) != 0 && !is_value(word)) values_.emplace_back(word);
    command.remove_prefix(word.size());
  }
}

ServerId TextSubject::server_called(std::string_view word, bool is_marked) const {
  const bool is_common = is_word_in(word, kShortWords) || is_word_in(word, kFunctionWords) ||
                         is_word_in(word, kCommonVerbs) || is_word_in(word, kLabelNouns);
  const bool can_be_name = !word.empty() && is_ascii_letter(word[0]) && (is_marked || !is_common);
  for (ServerId id = 1; can_be_name && id <= names_.size(); ++id)
    if (word == names_[id - 1] || word == server_label(id)) return id;
  return 0;
}

bool TextSubject::is_value(std::string_view word) const {
  return std::find(values_.begin(), values_.end(), word) != values_.end();
}

MarkedText mark_bare_servers(std::string_view text, const TextSubject& subject) {
  return ServerMarker(text, subject).mark();
}

void mark_bare_servers(Scenario& scenario) {
  constexpr size_t kMaxAmbiguous = 20, kMaxPresumed = 5;
  if (std::exchange(scenario.marks_servers, true) || scenario.world.servers.empty()) return;
  std::vector<std::pair<std::string, std::string>> presumed;
  const TextSubject subject = subject_of(scenario);
  for_each_text(scenario, [&](std::string& text, TextKind /*kind*/) {
    MarkedText marked = mark_bare_servers(text, subject);
    text = std::move(marked.text);
    append_distinct(scenario.ambiguous_letters, marked.ambiguous, kMaxAmbiguous);
    append_distinct(presumed, marked.presumed, kMaxPresumed);
  });
  scenario.letters_warning = presumed_letters_warning(presumed);
}

}  // namespace paxoscope
