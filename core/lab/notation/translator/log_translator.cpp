#include "notation/translator/log_translator.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/quantity.h"
#include "base/text.h"
#include "notation/translator/log_items.h"
#include "notation/translator/shared_logs.h"

namespace paxoscope::log_syntax {
namespace {

/// Words that begin a row of a copied table, but do not name a server.
constexpr std::string_view kRowLabels =
    "total sum average logs terms ballots note notes committed decided nextindex matchindex lastapplied "
    "index indexes indices slot slots";
/// These are labels too, but a scenario file may have them as names.
constexpr std::string_view kLikelyLabels = "answer example hint result quorum majority faults failures";

/// Gives each listed command the lowest ballot in which a log with the same commands up to it was accepted.
void assign_ballots(std::span<LogDraft> logs) {
  for (LogDraft& log : logs)
    for (const LogDraft& other : logs)
      for (size_t i = 0; log.lists_commands && other.lists_commands &&
                         i < std::min(log.entries.size(), other.entries.size()) &&
                         log.entries[i].command == other.entries[i].command;
           ++i)
        log.entries[i].term =
            std::min(log.entries[i].term == 0 ? UINT32_MAX : log.entries[i].term, other.accepted);
}

/// Returns whether `word` is like "t2", which can be a server's name or a term.
bool is_name_or_term(std::string_view word) {
  return begins_with_letter(word) && is_entry(word);
}

/// Finds where each server's part of a row begins and ends.
class LogTranslator {
 public:
  LogTranslator(const Layout& layout, StateSubject subject, std::set<uint32_t>& understood)
      : layout_(layout), subject_(subject), items_(layout, subject, understood, result_) {}

  LogTranslation translate() {
    Result<void> read;
    for (size_t i = 0; read && i < layout_.logs.size(); ++i) read = read_row(layout_.logs[i]);
    if (!read) result_.error = {place_, read.error().text};
    if (read && layout_.size && layout_.size->first != logs_.size())
      result_.error = {layout_.size->second,
                       concat("the text gives ", quantity(layout_.size->first, "server"), ", but ",
                              quantity(logs_.size(), "log"),
                              "; give every server a line, such as 'E:' if its log is empty")};
    if (first_gap_ && !fills_first_slot_ && !result_.error)
      result_.error = {*first_gap_,
                       "every log begins with a dash or an empty cell, which could be an empty slot; write "
                       "'A: - 2' if it is, and otherwise 'A: 2'"};
    if (std::any_of(logs_.begin(), logs_.end(),
                    [](const LogDraft& log) { return log.lists_commands && !log.entries.empty(); })) {
      assign_ballots(logs_);
      items_.warn("each entry is taken to be from the lowest acceptedRnd of the logs that have it");
    }
    if (read) doubt_terms_like_names();
    if (const std::string unusual = read ? compare_shapes(logs_, result_.doubts) : ""; !unusual.empty())
      items_.warn(unusual);
    if (layout_.first_index > 1) add_line(concat("index: ", layout_.first_index), {});
    for (const LogDraft& log : logs_)
      add_line(concat("\"", log.name, "\":", plain_entries(log.entries), log.state), log.place);
    return std::move(result_);
  }

 private:
  void add_line(std::string line, Place place) {
    result_.lines.push_back(std::move(line));
    result_.places.push_back(place);
  }
  [[nodiscard]] const Word& peek(size_t ahead = 0) const { return words_.peek(ahead); }

  [[nodiscard]] bool has_log(std::string_view name) const {
    return std::any_of(logs_.begin(), logs_.end(), [&](const LogDraft& log) { return log.name == name; });
  }

  /// Reports that `word` was read as a server, or else as a term. One such doubt is enough for a text.
  void doubt_name_or_term(std::string_view word, Place place, bool is_server) {
    if (subject_ == StateSubject::acceptors || std::exchange(doubts_name_or_term_, true)) return;
    const std::string server = concat("'", word, ":' for a server"),
                      term = concat("'", word.substr(1), "' for a term");
    result_.doubts.push_back(
        {place,
         is_server ? concat(word, " could be a server or a term; write ", server, ", or ", term)
                   : concat(word, " could be a term or a server; write ", term, ", or ", server),
         true});
  }

  /// In t1's log, the term t2 could be the next server, unless it is in brackets or t2 has its own log.
  void doubt_terms_like_names() {
    for (const LogDraft& log : logs_) {
      bool is_in_brackets = false;
      for (const Word& word : log.bare_terms) {
        is_in_brackets |= word.bracket != 0;
        if (!is_in_brackets && is_name_or_term(log.name) && word.text[0] == log.name[0] &&
            !has_log(word.text))
          return doubt_name_or_term(word.text, log.place, false);
        is_in_brackets &= !word.closes;
      }
    }
  }

  /// Returns whether the next word, which has no colon, could be a term at the end of the previous log.
  [[nodiscard]] bool may_continue_log() const {
    if (logs_.empty() || !is_name_or_term(peek().text) || peek().has_colon || peek().is_name ||
        has_log(peek().text))
      return false;
    return words_.at == 0 ? peek().bracket == '[' || logs_.back().has_colon
                          : peek().cell[kSemicolon] == words_.previous().cell[kSemicolon];
  }

  Result<void> read_row(const Row& row) {
    words_ = {row.words};
    place_ = row.place;
    is_table_row_ = row.is_table_row;
    if (!row.error.empty()) return fail(row.error);
    if (!row.doubt.empty()) result_.doubts.push_back({place_, row.doubt, true});
    if (subject_ == StateSubject::acceptors && layout_.first_index > 1)
      return fail("an acceptor has no indexes; remove the heading");
    items_.begin_row(row, words_);
    shares_logs_ = !words_.done() && !shared_log(words_.rest()).names.empty();
    for (const size_t first = logs_.size(); !words_.done();) {
      const SharedLog shared = shared_log_here();
      const size_t added = logs_.size();
      if (may_continue_log() && (shared.names.empty() || words_.at != 0))
        doubt_name_or_term(peek().text, peek().place, true);
      if (auto read = shared.names.empty() ? read_log() : read_shared_log(shared); !read) return read;
      if (added == logs_.size()) continue;
      logs_[added].follows_short_name = added > first && is_short_name(logs_[first].name);
      logs_[added].is_among_lists = row.text.find("[]") != std::string_view::npos;
    }
    return {};
  }

  /// In "A: 1, B, C: 2", the commas may only separate three logs.
  [[nodiscard]] SharedLog shared_log_here() const {
    return shares_logs_ || !peek().follows_comma ? shared_log(words_.rest()) : SharedLog{};
  }

  Result<void> read_log() {
    place_ = peek().place;
    const Result<bool> is_new = read_name();
    if (!is_new || !*is_new) return is_new.map([](bool) {});
    LogDraft& log = logs_.back();
    const auto begins_next = [&] {
      return !is_table_row_ && (begins_log() || !shared_log_here().names.empty());
    };
    const std::span<const Word> rest = words_.rest();
    if (!log.has_colon && !rest.empty() && peek().cell[kSemicolon] == words_.previous().cell[kSemicolon] &&
        begins_next() && std::any_of(rest.begin(), rest.end(), [](const Word& word) {
          return word.has_colon || is_entry(word.text);
        }))
      result_.doubts.push_back(
          {place_, concat(log.name, " could be empty, or share the next log; write '", log.name,
                          ":' for an empty log, or 'A, B: 1 1' for a shared one")});
    const bool has_dash = peek().text == "-" && peek().cell == words_.previous().cell;
    const bool has_gap = !log.has_colon && !words_.previous().is_name &&
                         ((has_dash && peek().typed != "-") || peek().empty_cells > 0);
    log.begins_with_dash =
        has_dash && peek().bracket == 0 && !is_table_row_ && (!log.has_colon || peek().spaces == 0);
    while (!words_.done() && (items_.begins_commands() || !begins_next())) {
      place_ = peek().place;
      if (auto read = items_.translate(); !read) return read;
    }
    items_.end_log();
    if (log.lists_commands && !log.entries.empty() && log.accepted == 0)
      return fail(concat("give ", log.name,
                         "'s log the ballot in which it was accepted, as in 'A: [x, y] acceptedRnd 2'"));
    const bool is_pair_or_list = !log.lists_commands && log.entries.size() == 1 && rest[0].bracket == '[';
    if (log.has_omnipaxos_terms && (!log.bare_terms.empty() || is_pair_or_list)) {
      constexpr char kAdvice[] =
          "a log's numbers are its entries' ballots; write commands as words, or after va, as in 'A: va=[4, "
          "7] na=2'";
      if (log.accepted != 0 && log.entries.back().term > log.accepted)
        return fail(concat(log.name, " has an entry above its acceptedRnd, and ", kAdvice));
      if (rest[0].bracket != 0 || (!log.bare_terms.empty() && log.bare_terms[0].bracket != 0))
        result_.doubts.push_back(
            {log.place,
             concat("the numbers in ", log.name, "'s brackets could be ballots or commands; write ballots ",
                    "without brackets, as in 'A: 1 2 acceptedRnd 2', and commands as in 'A: va=[4, 7] na=2'"),
             true});
      else
        items_.warn(kAdvice);
    }
    // In "A – 1 2" and "A,,1,2", the first slot is empty only if another log fills it.
    if (!log.entries.empty() && has_gap && !first_gap_) first_gap_ = log.place;
    fills_first_slot_ |= !log.entries.empty() && !has_gap;
    return {};
  }

  /// Reads what follows the names once for each of them.
  Result<void> read_shared_log(const SharedLog& shared) {
    WordCursor row = words_;
    row.at += shared.length - 1;
    std::vector<Word> own(row.rest().data(), row.rest().data() + row.rest().size());
    own[0].has_colon = true;
    for (const std::string& name : shared.names) {
      own[0].text = name;
      words_ = {own};
      if (auto read = read_log(); !read) return read;
      logs_.back().has_title |= logs_.back().name == name;
    }
    words_ = {row.words, row.at + words_.at};
    return {};
  }

  /// Within a row, only a letter, a name with a colon, or the next name of a series begins another log.
  [[nodiscard]] bool begins_log() const {
    const Word& word = peek();
    if (word.keyword != Keyword::none) return word.keyword == Keyword::server;
    if (!begins_with_letter(word.text)) return word.has_colon && whole_number(logs_.back().name);
    const auto name = numbered_name(word.text), previous = numbered_name(logs_.back().name);
    if (word.bracket != 0 && !word.closes) return false;  // "[a, b]" is a list of commands.
    return word.has_colon || lettered_server(word.text) != 0 || begins_numbered_role() ||
           (name && previous && name->prefix == previous->prefix && !is_item_in_series());
  }

  /// Matches "Follower 1:" and "Follower A:", but not the entry with a command in "Leader 1:x".
  [[nodiscard]] bool begins_numbered_role() const {
    return is_role(peek().text) && !peek().has_colon &&
           (whole_number(peek(1).text) || peek(1).text.size() == 1) && peek(1).has_colon &&
           !is_plain_word(peek(2));
  }

  /// In "P1: p3 a3x" and "T1: t1 t2", a promise or a term looks like the next server.
  [[nodiscard]] bool is_item_in_series() const {
    const LogDraft& log = logs_.back();
    const std::string_view word = peek().text, previous = words_.previous().text;
    if (!(is_entry(word) || (is_acceptor_step(word) && log.entries.empty())) ||
        begins_with_digit(peek(1).text))
      return false;
    const bool follows_item = previous != log.name && begins_with_letter(previous) &&
                              (is_entry(previous) || is_acceptor_step(previous));
    if (word[0] != log.name[0] ||
        (follows_item && ((is_entry(word) && is_entry(previous)) || peek().cell == words_.previous().cell)))
      return true;
    const bool has_more_steps = is_acceptor_step(peek(1).text) && !numbered_name(peek(1).text);
    return (peek(1).keyword == Keyword::none ||
            (is_entry(word) && log.entries.empty() && log.state.empty())) &&
           (log.has_colon || layout_.logs.size() > 1 || has_more_steps);
  }

  /// Returns false after a remark on an earlier server, such as "S5 is down".
  Result<bool> read_name() {
    const bool is_in_column = peek().is_name, is_first_word = words_.at == 0;
    const bool has_title = (peek().keyword == Keyword::server && !peek().has_colon) || begins_numbered_role();
    // In "Server,e1", the title may head a column of its own.
    const bool is_titled = has_title && (peek(1).has_colon || peek(1).cell == peek().cell);
    std::string name(has_title && whole_number(peek(1).text) ? peek().text : "");  // "Server 1" is Server1.
    if (has_title && !peek(1).text.empty()) ++words_.at;
    const Word& word = words_.take();
    const bool is_marked = word.has_colon || is_in_column;
    name += word.text;
    if ((!begins_with_letter(name) && !(is_marked && whole_number(name))) || word.keyword != Keyword::none)
      return fail(subject_ == StateSubject::acceptors
                      ? "a state must begin with its acceptor, as in 'A: promised 5 accepted 3 x'; put '# ' "
                        "before a legend"
                      : "a log must begin with its server, as in 'A: 1 1 2'; put '# ' before a legend");
    if (subject_ == StateSubject::acceptors && peek().text == "->" && is_short_name(peek(1).text) &&
        (peek(1).has_colon || !is_acceptor_step(peek(1).text)))
      result_.doubts.push_back({place_, concat(name,
                                               " could be an acceptor or a sender; write 'A1: prepare(1) "
                                               "accept(1, x)', or in Solve 'Q -> A1, A2: prepare(1)'")});
    const std::string is_label =
        concat(quote(name), " is not a server; remove it, or put '# ' before the line");
    if (is_listed(name, kRowLabels)) return fail(is_label);
    if (is_listed(name, notation::kQuestionLabels) || (is_listed(name, kLikelyLabels) && !has_title))
      result_.doubts.push_back({place_, is_label});
    if (is_down_word(name))
      result_.doubts.push_back({place_, concat("write ", quote(name), " at the end of that server's line")});
    const bool ends_accepted_log =
        !logs_.empty() && logs_.back().accepted != 0 && whole_number(peek().text) && peek(1).text.empty();
    if ((name == "ld" || (is_listed(name, "ld") && (peek().follows_equals || ends_accepted_log))) &&
        !is_first_word && !has_title)
      result_.doubts.push_back({place_,
                                "'ld' could be a server or a decided index; write 'decidedIdx', or give that "
                                "server a line of its own"});
    if (!std::all_of(name.begin(), name.end(), is_name_character) ||
        (!is_short_name(name) && !is_marked && !is_listed(name, "leader primary")))
      return items_.not_understood(name,
                                   logs_.empty() && is_first_word ? ", and begin a title with '# '" : "");
    for (LogDraft& other : logs_)
      if (notation::equal_ignoring_case(other.name, name)) return read_remark_on(other);
    if (logs_.size() == kMaxServers)
      return fail(concat("a cluster can have at most ", kMaxServers, " servers"));
    LogDraft& log = logs_.emplace_back(
        LogDraft{.name = name, .place = place_, .has_equals = peek().follows_equals, .has_title = is_titled});
    items_.begin_log(words_, log);
    log.has_colon = words_.previous().has_colon;
    return true;
  }

  Result<bool> read_remark_on(LogDraft& log) {
    const bool has_verb = words_.skip("is are has have");
    const bool is_down = is_down_word(peek().text);
    if (is_down && peek(1).text.empty()) {
      ++words_.at;
      log.state += " down";
      return false;
    }
    if (const Word& word = peek(is_down ? 1 : 0);
        has_verb || (is_plain_word(word) && !is_acceptor_step(word.text)))
      return fail(concat(quote(word.text), " is not understood; write '", log.name,
                         " is down' for a crash, and anything else in ", log.name, "'s own line"));
    if (!words_.previous().has_colon && words_.at == 2 && is_role(logs_.back().name))
      return fail(concat("this line names the ", ascii_lowercase(logs_.back().name),
                         ", which is not an input; put '# ' before it"));
    const std::string_view name = words_.previous().text;
    return fail(concat("server ", name, " has two logs; remove one, or join the two lines",
                       is_name_or_term(name) ? concat("; if ", quote(name), " is a term here, write it as ",
                                                      quote(name.substr(1)))
                                             : ""));
  }

  const Layout& layout_;
  StateSubject subject_;
  LogTranslation result_;
  ItemTranslator items_;
  std::vector<LogDraft> logs_;
  WordCursor words_;
  Place place_;                     ///< Where the name or item that is being read stands.
  std::optional<Place> first_gap_;  ///< The first log that begins with a long dash or an empty cell.
  bool fills_first_slot_ = false;
  bool is_table_row_ = false;
  bool doubts_name_or_term_ = false;
  bool shares_logs_ = false;  ///< The row begins with several names.
};

}  // namespace

LogTranslation translate_logs(const Layout& layout, StateSubject subject, std::set<uint32_t>& understood) {
  return LogTranslator(layout, subject, understood).translate();
}

}  // namespace paxoscope::log_syntax
