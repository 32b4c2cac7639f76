// Translates what follows a server's name: its entries, the parts of its state, and an acceptor's steps.
#pragma once

#include "notation/translator/log_pairs.h"
#include "notation/translator/log_translator.h"

namespace paxoscope::log_syntax {

class ItemTranslator {
 public:
  /// Doubts and warnings go to `result`. The references must outlive the translator.
  ItemTranslator(const Layout& layout, StateSubject subject, std::set<uint32_t>& understood,
                 LogTranslation& result)
      : first_index_(layout.first_index),
        subject_(subject),
        understood_(understood),
        result_(result),
        pairs_(layout.logs) {}

  /// Takes a numbering such as "term.index" from the start of the row.
  void begin_row(const Row& row, WordCursor& words);
  /// Takes a remark after the name, as in "S1 (leader)".
  void begin_log(WordCursor& words, LogDraft& log);
  /// Takes the next item, and adds it to the log.
  Result<void> translate();
  /// Doubts a remark that could have been the log, unless the log has followed it.
  void end_log();
  /// Returns whether a list such as "[x, y]" begins here, in a row with an accepted ballot.
  [[nodiscard]] bool begins_commands() const;

  void warn(const std::string& warning);
  [[nodiscard]] tl::unexpected<Error> not_understood(std::string_view word, const char* advice = "") const;

 private:
  [[nodiscard]] const Word& peek(size_t ahead = 0) const { return words_->peek(ahead); }
  /// Returns the number of words up to the closing bracket, if they begin with a plain word and have no
  /// keyword; otherwise 0.
  [[nodiscard]] size_t remark_length(size_t ahead) const;
  /// Returns whether the row has a decidedIdx, and so is in OmniPaxos's terms.
  [[nodiscard]] bool has_decided_index() const;
  [[nodiscard]] size_t tuple_here() const;
  void doubt(const std::string& text, bool is_plausible = false) {
    result_.doubts.push_back({words_->previous().place, text, is_plausible});
  }
  void skip_remark_word();
  Result<void> translate_keyword(Keyword keyword);
  Result<void> translate_entry();
  Result<void> translate_commands();
  Result<void> translate_tuple(size_t length);
  bool translate_step();
  Result<void> translate_accepted();
  /// Takes "3", "3.1" or "3·A", and returns it in the plain notation. "none" is "0".
  std::string take_ballot();
  void add_ballot(const char* keyword, const std::string& ballot);
  /// Returns an empty text for "none". `is_announced` says that the word "value" precedes it.
  std::string take_value(bool is_announced);

  uint32_t first_index_;
  StateSubject subject_;
  std::set<uint32_t>& understood_;
  LogTranslation& result_;
  PairStyle pairs_;
  EntryNumbering numbering_ = EntryNumbering::index_term;
  bool is_table_row_ = false;

  // The log that is being translated.
  WordCursor* words_ = nullptr;
  LogDraft* log_ = nullptr;
  size_t state_size_ = 0;           ///< That of the draft's state at its last bare term.
  size_t late_size_ = 0;            ///< That of the steps that were moved to its beginning.
  size_t holes_ = 0;                ///< The empty cells since the last entry. At the end they mean nothing.
  uint32_t promised_ = 0;           ///< The highest ballot so far, in tenths.
  std::string_view remark_or_log_;  ///< The x of "A [x] accepted 2".
  bool has_steps_ = false;
  bool has_value_ = false;
  bool reads_pairs_ = false;
};

}  // namespace paxoscope::log_syntax
