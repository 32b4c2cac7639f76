#include "notation/translator/log_layout.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "notation/normalizer.h"
#include "notation/translator/log_table.h"
#include "world/initial_logs.h"

namespace paxoscope::log_syntax {
namespace {

bool is_caption_word(std::string_view word) {
  return is_listed(word,
                   "figure fig. table question exercise problem example slide exam midterm quiz homework "
                   "sheet page title logs servers "
                   "nodes acceptors state states");
}

/// Removes a bullet, or the "1.", "(a)" or "Logs:" before a log that has a name of its own. Returns its
/// Word::id, or 0.
uint32_t remove_list_marker(Row& line) {
  std::vector<Word>& words = line.words;
  if (words.size() < 2) return 0;
  const Word marker = words[0], next = words[1];
  const bool is_word = begins_with_letter(next.text) && !is_entry(next.text);
  const bool is_name = is_word && (next.keyword == Keyword::none || next.keyword == Keyword::server);
  const bool is_counter = marker.closes || marker.text.ends_with('.');
  const std::string_view counter = marker.text.substr(0, marker.text.size() - (marker.closes ? 0 : 1));
  bool is_marker = is_name && is_counter && !marker.has_colon &&
                   (whole_number(counter) || (next.has_colon && lettered_server(counter) != 0));
  is_marker |= is_name && marker.has_colon && is_caption_word(marker.text) &&
               (lettered_server(next.text) != 0 || next.has_colon || next.keyword == Keyword::server) &&
               std::any_of(words.begin(), words.end(), [](const Word& one) { return is_entry(one.text); });
  // Word's second-level bullet is copied as the letter o.
  is_marker |= is_name && marker.text == "o" && !marker.has_colon && next.has_colon;
  is_marker |=
      is_listed(marker.text, "- * +") && ((is_word && next.keyword != Keyword::nothing) || next.has_colon);
  if (!is_marker && marker.text != notation::kBullet && marker.text != "->") return 0;
  words.erase(words.begin());
  for (Word& word : words) word.cell[kTab] -= next.cell[kTab];
  return marker.id;
}

/// Returns whether `line` is like "Figure 7: The logs" or "Sheet1", apart from what follows the number.
bool is_caption(const Row& line) {
  const Word& first = line.words[0];
  if (line.words.size() > 1)
    return is_caption_word(first.text) && !first.has_colon && begins_with_digit(line.words[1].text) &&
           line.words[1].cell == first.cell;
  const auto numbered = numbered_name(first.text);
  return numbered && !first.has_colon && is_caption_word(numbered->prefix);
}

/// Returns whether a caption is like "Question 3 (10 points)", whose other numbers are no entries.
bool is_exam_heading(const Row& caption) {
  return is_listed(caption.words[0].text, notation::kQuestionLabels) &&
         std::none_of(caption.words.begin(), caption.words.end(),
                      [](const Word& word) { return is_state(word.keyword) || is_short_name(word.text); });
}

/// A doubtful title, such as a single word, could be a log or a heading. It is a title only above a heading.
enum class Title : uint8_t { none, doubtful, certain };

Title title_of(const Row& line) {
  const std::vector<Word>& words = line.words;
  const Word& first = words[0];
  const bool has_number = is_caption(line);
  if (!has_number && (is_short_name(first.text) || numbering_named(first.text))) return Title::none;
  bool is_doubtful =
      first.keyword == Keyword::server || (words.size() == 1 && !has_number && !is_caption_word(first.text));
  for (size_t i = has_number ? 2 : 0; i < words.size(); ++i) {
    const Word& word = words[i];
    const bool is_year = whole_number(word.text.substr(0, 4)) > kMaxInitialTerm && i > 1;
    if (is_state(word.keyword) || (is_entry(word.text) && !is_year) || is_acceptor_step(word.text) ||
        (is_short_name(word.text) && (word.has_colon || (i == 1 && first.keyword == Keyword::server))))
      return Title::none;
    // A comma before a space belongs to a sentence.
    const bool begins_cell = i > 0 && word.cell != words[i - 1].cell &&
                             (word.spaces == 0 || word.cell[kComma] == words[i - 1].cell[kComma]);
    is_doubtful |= begins_cell || (word.keyword == Keyword::nothing && i == 1) ||
                   (word.has_colon && !has_number && !is_caption_word(word.text));
  }
  return is_doubtful ? Title::doubtful : Title::certain;
}

/// Returns whether `line` is like "Leader:", "Node X:", "Leader (old):" or "Leader empty".
bool is_empty_log(const Row& line) {
  const std::vector<Word>& words = line.words;
  size_t length = words.size();
  while (length > 1 && words[length - 1].keyword == Keyword::nothing) --length;
  return (length < words.size() || words.back().has_colon) &&
         (length == 1 || words[1].bracket != 0 || (length == 2 && words[0].keyword == Keyword::server));
}

/// Returns the number of words in the entry that begins `words`: "2", "-", "2:x" or "(2, set x)"; or 0.
size_t entry_length(std::span<const Word> words) {
  const Word& first = words[0];
  if (!is_entry(first.text) && first.keyword != Keyword::nothing) return 0;
  if (first.bracket == 0 && !first.has_colon) return 1;
  if (words.size() < 2 || !is_plain_word(words[1]) || first.closes) return 0;
  size_t length = 2;
  while (first.bracket != 0 && length < words.size() && !words[length - 1].closes) ++length;
  return length;
}

/// Returns the first word of each entry of `line` that only spaces separate, up to the first that is not one.
std::vector<Word> spaced_entries(const Row& line) {
  std::span<const Word> rest = line.words;
  if (line.is_table_row || rest.empty() || rest.back().cell != Word().cell) return {};
  while (!rest.empty() && entry_length(rest) == 0) {
    if (is_state(rest[0].keyword) || (rest[0].bracket != 0 && is_entry(rest[0].text))) return {};
    rest = rest.subspan(1);
  }
  std::vector<Word> entries;
  while (!rest.empty() && entries.size() < kMaxInitialEntries && entry_length(rest) != 0) {
    entries.push_back(rest[0]);
    entries.back().column -= rest[0].bracket != 0 ? 1 : 0;
    rest = rest.subspan(entry_length(rest));
  }
  return line.has_delimiter && std::none_of(entries.begin(), entries.end(),
                                            [](const Word& entry) { return entry.bracket != 0; })
             ? std::vector<Word>()
             : entries;
}

/// `word` must be a copy of one of the row's words.
Word& original_of(const Word& word, Row& row) {
  return *std::find_if(row.words.begin(), row.words.end(),
                       [&](const Word& one) { return one.id == word.id; });
}

/// Returns the position in `ruler` with which each of `entries` lines up, as far as the ruler goes. The
/// result is empty unless all line up, and spaces stand at the positions that they skip.
std::vector<size_t> aligned_positions(std::span<const Word> entries, std::span<const Word> ruler) {
  std::vector<size_t> positions;
  size_t next = 0;
  for (const Word& entry : entries) {
    if (ruler.empty() || entry.column > ruler.back().column + 1) break;
    while (next < ruler.size() && ruler[next].column != entry.column &&
           ruler[next].column + ruler[next].text.size() != entry.column + entry.text.size()) {
      if (ruler[next].column + entry.spaces <= entry.column) return {};
      ++next;
    }
    if (next == ruler.size()) return {};
    positions.push_back(next++);
  }
  return positions;
}

/// Scenario files have always been allowed a gap before an entry with a command, so that is only a doubt.
void report_gap(Row& log, const Word& entry, size_t index) {
  (entry.bracket != 0 || entry.has_colon ? log.doubt : log.error) =
      concat("the gap at index ", index,
             " could be an empty slot; write '-' there, remove the extra spaces, or write 'term' "
             "before a current term");
}

/// A gap under another line's entry may or may not be an empty slot. Only a heading casts doubt on the spaces
/// after a colon.
void refuse_gap(Row& log, std::span<const Word> ruler, bool is_heading) {
  const std::vector<Word> entries = spaced_entries(log);
  // Lines with different spacing line up only by chance.
  if (ruler.size() < 2 ||
      (entries.size() > 1 && ruler[0].text.size() == ruler[1].text.size() &&
       (entries[1].column - entries[0].column) % (ruler[1].column - ruler[0].column) != 0))
    return;
  const std::vector<size_t> positions = aligned_positions(entries, ruler);
  if (positions.empty()) return;
  const Word* first = &original_of(entries[0], log);
  const bool follows_colon = first != log.words.data() && (first - 1)->has_colon;
  const size_t start = follows_colon && !is_heading ? positions[0] : 0;
  for (size_t i = 0; i < positions.size() && entries[i].index == 0 && log.error.empty() && log.doubt.empty();
       ++i)
    if (positions[i] != start + i) report_gap(log, entries[i], i + 1);
}

/// A heading whose indexes are spread out shows which slots are empty. "index 1 2 3" may line up by chance.
void number_by_heading(Row& log, std::span<const Word> ruler) {
  const std::vector<Word> entries = spaced_entries(log);
  // "index 1 2 4" labels every entry and skips a slot, whereas "index 1 5 10" is a scale.
  if (ruler.size() > 2 && ruler[1].text == "2" && entries.size() == ruler.size())
    for (size_t i = 2; i < ruler.size(); ++i)
      if (whole_number(ruler[i].text) > i + 1)
        original_of(entries[i], log).index_above = *whole_number(ruler[i].text);
  if (ruler.size() < 2 || ruler[1].spaces < 2) return refuse_gap(log, ruler, true);
  const std::vector<size_t> positions = aligned_positions(entries, ruler);
  for (size_t i = 0; i < positions.size(); ++i)
    if (positions[i] != i)
      original_of(entries[i], log).index = whole_number(ruler[positions[i]].text).value_or(0);
  // In a proportional font, the entries stand only near their indexes.
  for (size_t i = 0; positions.empty() && i < entries.size() && i + 1 < ruler.size(); ++i)
    if (ruler[i].column + entries[i].spaces > entries[i].column &&
        entries[i].column + 1 >= ruler[i + 1].column)
      return report_gap(log, entries[i], i + 1);
}

/// Returns whether `line` has entries that no tab separates, so that its tabs only align it.
bool is_padded(const Row& line) {
  for (size_t i = 1; i < line.words.size(); ++i) {
    const Word &word = line.words[i], &previous = line.words[i - 1];
    const bool is_name = i == 1 || (i == 2 && line.words[0].keyword == Keyword::server);
    if (!is_name && word.tabs == 0 && is_entry(word.text) && is_entry(previous.text) &&
        !(previous.bracket != 0 && word.closes))
      return true;
  }
  return false;
}

/// Returns the position of the first word that follows a tab, or the number of words.
size_t first_tab(const Row& line) {
  size_t at = 1;
  while (at < line.words.size() && line.words[at].tabs == 0) ++at;
  return at;
}

/// Returns whether `line` is typed like "A:  1 1", with several tabs after the name.
bool is_aligned(const Row& line) {
  const size_t at = first_tab(line);
  return at < line.words.size() && line.words[at].tabs > 1 &&
         (line.words[at - 1].has_colon || is_padded(line));
}

/// Returns whether `log` has a name or an empty cell that is typical of a spreadsheet.
bool is_from_spreadsheet(const Row& log) {
  for (size_t i = first_tab(log) + 1; i < log.words.size(); ++i)
    if (log.words[i].empty_cells > 0) return true;
  return !log.words.empty() && log.words[0].is_name;
}

/// People align logs with tabs, more of them after a short name. Those tabs are not empty cells.
void discount_padding(std::span<Row> logs) {
  const bool has_padding = std::any_of(logs.begin(), logs.end(), is_padded);
  const bool has_cells = !has_padding && std::any_of(logs.begin(), logs.end(), is_from_spreadsheet);
  const auto tab_stop = [](const Word& name) {
    return (name.column + name.text.size() + (name.has_colon ? 1 : 0)) / 4;
  };
  for (Row& log : logs) {
    const size_t at = first_tab(log);
    if (log.is_table_row || at >= log.words.size()) continue;
    if (is_padded(log)) {
      for (Word& word : log.words)
        if (word.tabs == word.empty_cells + 1) word.empty_cells = 0;
      continue;
    }
    const Word& name = log.words[at - 1];
    Word& first = log.words[at];
    if (first.empty_cells == 0 || first.tabs != first.empty_cells + 1 ||
        (at > 1 && is_entry(name.text) && log.words[at - 2].keyword != Keyword::server))
      continue;
    first.empty_cells = 0;
    const bool is_typed = name.has_colon || has_padding;
    for (const Row& other : logs) {
      const size_t next = first_tab(other);
      if (next >= other.words.size()) continue;
      const size_t stop = tab_stop(other.words[next - 1]);
      if (stop == tab_stop(name) || (stop < tab_stop(name) && !is_typed))
        first.empty_cells =
            std::max(first.empty_cells, first.tabs - std::min(first.tabs, other.words[next].tabs));
    }
    if (has_cells && !is_typed && first.empty_cells + 1 != first.tabs) report_gap(log, Word(), 1);
  }
}

class LogFinder {
 public:
  explicit LogFinder(std::vector<Row> lines) : lines_(std::move(lines)) {}

  Layout find() {
    bool follows_entries = false;
    for (Row& line : lines_) {
      // Below the logs, "Question: D: 1 1" asks about a log that no server has.
      if (!follows_entries || line.words.empty() || !is_listed(line.words[0].text, notation::kQuestionLabels))
        framing_words_.push_back(remove_list_marker(line));
      follows_entries |= line.words.size() > 1 && !line.is_comment && !is_caption(line) &&
                         (is_short_name(line.words[0].text) || line.words[0].keyword == Keyword::server ||
                          line.text.find(':') != std::string_view::npos) &&
                         std::any_of(line.words.begin(), line.words.end(), [](const Word& word) {
                           return is_entry(word.text) || word.keyword == Keyword::nothing;
                         });
    }
    remove_captions();
    is_aligned_ = std::any_of(lines_.begin(), lines_.end(), is_aligned);
    for (at_ = 0; at_ < lines_.size(); ++at_)
      if (!is_blank(lines_[at_])) read_line(lines_[at_]);
    // Text without any log gets the parser's explanation.
    if (logs_.empty() && first_title_ != nullptr) logs_.push_back(*first_title_);
    if (logs_.empty() && heading_ && heading_->delimiter < kDelimiters.size())
      logs_.push_back({.place = lines_.back().place, .error = "this table has only a heading; add its rows"});
    discount_padding(logs_);
    const std::span<Row> logs = std::span(logs_).first(std::min<size_t>(logs_.size(), kMaxServers + 1));
    for (Row& log : logs)
      for (Row& other : logs) refuse_gap(log, spaced_entries(other), false);
    return {std::move(logs_), std::move(framing_words_), first_index_};
  }

 private:
  /// Comments and numbered captions can stand anywhere. "# 1 2 3" and "# | A | B" head a table.
  void remove_captions() {
    std::erase_if(lines_, [](const Row& line) {
      if (line.words.empty()) return false;
      const bool is_heading = line.words.size() > 2 && line.words[0].text == "#" &&
                              (line.words[1].cell != line.words[0].cell || line.words[1].text == "1");
      return line.is_comment
                 ? !is_heading || (line.words[1].text == "1" && line.words[2].text != "2")
                 : is_caption(line) && (title_of(line) == Title::certain || is_exam_heading(line));
    });
  }

  void read_line(Row& line) {
    if (!line.error.empty() || numbering_named(line.words[0].text)) {
      has_logs_ |= line.words.size() > 1;
      doubtful_titles_ = 0;
      return logs_.push_back(line);
    }
    if (!has_logs_ && read_transposed()) return;
    if (auto heading = read_heading(lines_, at_, heading_ ? &*heading_ : nullptr, has_logs_)) {
      remove_titles(heading->begins_with_index);
      if (has_logs_ && heading->first_index != first_index_)
        heading->error = "all logs must begin at the same index; put one heading above them";
      if (!heading->error.empty()) logs_.push_back({.place = line.place, .error = heading->error});
      adopt(*heading);
      if (first_title_ == nullptr && begins_with_digit(line.words[0].text)) first_title_ = &line;
      if (is_aligned_ && heading->delimiter == kTab && has_only_entries(*heading))
        heading->delimiter = kDelimiters.size();
      heading_ = std::move(heading);
      ruler_ = spaced_entries(line);
      below_heading_ = at_ + 1;
      return;
    }
    const Title title = has_logs_ ? Title::none : title_of(line);
    if (title == Title::certain && !heading_) {
      if (first_title_ == nullptr) first_title_ = &line;
      return;
    }
    if (title == Title::doubtful && !heading_) {
      ++doubtful_titles_;
      return logs_.push_back(line);
    }
    Row log = heading_ ? read_table_row(*heading_, line) : line;
    if (log.error.empty() && !log.is_table_row) {
      if (!logs_.empty() && lacks_server(log)) return continue_log(log);
      number_by_heading(log, ruler_);
      mark_name(log);
    }
    logs_.push_back(std::move(log));
    has_logs_ = true;
    doubtful_titles_ = 0;
    is_block_ = false;
  }

  void adopt(const Heading& heading) {
    first_index_ = heading.first_index;
    for (const Column& column : heading.columns)
      for (const Word& word : column.words) framing_words_.push_back(word.id);
  }

  /// Removes the doubtful titles above a heading. An empty log can stand only above a line of indexes.
  void remove_titles(bool allows_logs) {
    const auto titles = logs_.end() - static_cast<ptrdiff_t>(std::exchange(doubtful_titles_, 0));
    for (auto log = titles; !allows_logs && log != logs_.end(); ++log)
      log->error =
          concat(quote(log->words[0].typed),
                 " could be a title or a server; begin a title with '# ', or move it into the table");
    logs_.erase(std::remove_if(titles, logs_.end(), [](const Row& line) { return !is_empty_log(line); }),
                logs_.end());
  }

  bool read_transposed() {
    TransposedTable table = read_transposed_table(std::span(lines_).subspan(at_));
    if (table.logs.empty()) return false;
    remove_titles(false);
    adopt(table.heading);
    for (Row& log : table.logs) logs_.push_back(std::move(log));
    at_ = lines_.size();
    return true;
  }

  /// In "Leader,1,1,2" the delimiter shows where the name ends, as a colon does.
  void mark_name(Row& log) const {
    std::vector<Word>& words = log.words;
    if (words.size() < 2 || words[0].has_colon || words[0].keyword != Keyword::none ||
        !begins_with_letter(words[0].text) || is_short_name(words[0].text) ||
        words[1].cell == words[0].cell || !is_entry(words[1].text))
      return;
    words[0].is_name = true;
    for (size_t i = 1; i < words.size(); ++i)
      if (whole_number(words[i].text) != i) return;
    if (!has_logs_ && !heading_ && words.size() > 2)
      log.error =
          concat(quote(words[0].typed), " could be a heading or a server; write 'Server' for a heading, ",
                 "or put a colon after a server's name");
  }

  /// Returns whether `line` begins with something that belongs inside a log.
  [[nodiscard]] bool lacks_server(const Row& line) const {
    const std::vector<Word>& previous = logs_.back().words;
    if (previous.empty() || (previous.size() == 1 && numbering_named(previous[0].text))) return false;
    const Word& first = line.words[0];
    if (first.keyword != Keyword::none) return first.keyword != Keyword::server;
    if (first.has_colon)
      return is_entry(first.text) && line.words.size() > 1 && is_plain_word(line.words[1]) &&
             !is_acceptor_step(line.words[1].text);
    if (is_state(previous.back().keyword) || is_listed(previous.back().text, "for")) return true;
    // "t2" and "p5" are names only in a series of their own.
    const bool is_item = is_entry(first.text) || is_acceptor_step(first.text);
    if (is_item && numbered_name(first.text) && begins_with_letter(first.text))
      return previous[0].text[0] != first.text[0] &&
             std::any_of(previous.begin() + 1, previous.end(), [&](const Word& word) {
               return begins_with_letter(word.text) && (is_entry(word.text) || is_acceptor_step(word.text));
             });
    return is_item || (line.place.line > 1 && !is_short_name(first.text) && !line.has_delimiter);
  }

  /// Returns whether the first word labels several slots, as in "Term 1 1 2" but not in "term 3: 1 1".
  static bool lists_terms(std::span<const Word> words) {
    return words.size() > 2 && !words[1].has_colon && words[2].bracket == 0 &&
           (is_entry(words[2].text) || words[2].keyword == Keyword::nothing) &&
           (is_entry(words[1].text) || words[1].keyword == Keyword::nothing);
  }

  /// A line without a server could also be a page number, or a row whose name is missing. It continues a log
  /// only if something shows that the log was wrapped.
  void continue_log(Row& line) {
    Row& log = logs_.back();
    Word& first = line.words[0];
    const bool is_only_name = std::none_of(log.words.begin(), log.words.end(), [&](const Word& word) {
      const bool is_name = &word == log.words.data() || (&word - 1)->keyword == Keyword::server;
      return !is_name &&
             (is_entry(word.text) || is_acceptor_step(word.text) || word.keyword > Keyword::filler);
    });
    const bool is_numbered =
        begins_with_digit(first.text) &&
        (first.bracket == '(' || first.bracket == '<' || first.text.find('.') != std::string_view::npos);
    const bool is_wrapped =
        (line.place.line > 1 && line.place.text == log.words.back().place.text) || log.is_unfinished ||
        is_numbered || (is_only_name && first.text != "-") ||
        (is_block_ && first.keyword != Keyword::none && first.keyword != Keyword::nothing);
    // An indented line is no row of a table, unless the log before it has tabs too.
    auto cell = first.cell;
    if (log.words.back().cell[kTab] == log.words[0].cell[kTab]) cell[kTab] = 0;
    if (!is_wrapped || log.is_table_row || cell != decltype(cell){}) {
      line.error =
          "a log must begin with its server, as in 'A: 1 1 2'; if this line continues the previous "
          "one, join them, and otherwise put '# ' before it";
      return logs_.push_back(line);
    }
    if (first.keyword == Keyword::term && (at_ == below_heading_ || lists_terms(line.words))) {
      line.error = concat(quote(first.typed), " could label the entries or the current term; write a log as ",
                          "'A: 1 1 2 term 3'");
      return logs_.push_back(line);
    }
    first.empty_cells = 0;
    is_block_ |= is_only_name;
    has_logs_ = true;
    doubtful_titles_ = 0;
    log.is_unfinished = line.is_unfinished;
    log.has_delimiter = true;  // A wrapped log does not line up with the others.
    log.words.insert(log.words.end(), line.words.begin(), line.words.end());
  }

  std::vector<Row> lines_;
  size_t at_ = 0;
  size_t below_heading_ = 0;  ///< The position of the line after the last heading, or 0.
  std::vector<Row> logs_;
  std::vector<uint32_t> framing_words_;
  uint32_t first_index_ = 1;
  std::optional<Heading> heading_;
  std::vector<Word> ruler_;           ///< The heading's indexes, if only spaces separate them.
  const Row* first_title_ = nullptr;  ///< The first title, or the first heading that is only numbers.
  size_t doubtful_titles_ = 0;        ///< How many of the last `logs_` are titles if a heading follows.
  bool has_logs_ = false;
  bool is_aligned_ = false;  ///< Tabs align the logs, so a heading's tabs define no columns.
  bool is_block_ = false;    ///< The last log has its name on a line of its own.
};

}  // namespace

std::optional<EntryNumbering> numbering_named(std::string_view word) {
  const auto* name = std::find(std::begin(kNumberingNames), std::end(kNumberingNames), ascii_lowercase(word));
  if (name == std::end(kNumberingNames)) return std::nullopt;
  return static_cast<EntryNumbering>(name - std::begin(kNumberingNames));
}

Layout find_logs(std::vector<Row> lines) {
  return LogFinder(std::move(lines)).find();
}

}  // namespace paxoscope::log_syntax
