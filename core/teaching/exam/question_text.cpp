#include "exam/question_text.h"

#include <algorithm>
#include <concepts>
#include <limits>
#include <utility>

#include "base/text.h"
#include "base/words.h"
#include "engine/run/journal_text.h"

namespace paxoscope::exam {

namespace {

// What a question consists of, for writing and for reading.

template <typename Archive>
void each_field(Archive& field, Moment& moment) {
  field(moment.source), field(moment.seed), field(moment.journal), field(moment.event);
}
template <typename Archive>
void each_field(Archive& field, Proof& proof) {
  field(proof.words), each_field(field, proof.until), field(proof.votes), field(proof.from);
}
template <typename Archive>
void each_field(Archive& field, Option& option) {
  field(option.words), field(option.right), field(option.server), field(option.proof), field(option.because);
  field(option.also_accepted);
}
template <typename Archive>
void each_field(Archive& field, Question& question) {
  field(question.kind), field(question.seed), field(question.text), field(question.detail), field(question.several);
  field(question.options), field(question.hidden), field(question.answer), field(question.rule);
  each_field(field, question.at), field(question.proofs), field(question.draws), field(question.order), field(question.textbook);
}

/// Each field is "<length>:<text>".
struct Writer {
  std::string text;

  void operator()(const std::string& field) { text += concat(field.size(), ":", field); }
  void operator()(std::integral auto number) { (*this)(std::to_string(number)); }
  void operator()(std::vector<JournalEntry>& journal) { (*this)(format_journal(journal)); }
  template <typename Item>
  void operator()(std::vector<Item>& items) {
    (*this)(items.size());
    for (Item& item : items) each_field(*this, item);
  }
};

struct Reader {
  std::string_view text;
  bool good = true;

  void operator()(std::string& field) {
    const size_t sign = std::min(text.find(':'), text.size());
    const auto length = read_number(text.substr(0, sign), text.size());
    good = good && length && sign + 1 + *length <= text.size();
    if (!good) return;
    field = text.substr(sign + 1, *length);
    text.remove_prefix(sign + 1 + *length);
  }
  template <std::integral Number>
  void operator()(Number& number) {
    std::string digits;
    (*this)(digits);
    const auto read = read_number(digits, static_cast<uint64_t>(std::numeric_limits<Number>::max()));
    good = good && read;
    if (read) number = static_cast<Number>(*read);
  }
  void operator()(std::vector<JournalEntry>& journal) {
    std::string lines;
    (*this)(lines);
    auto read = parse_journal(lines);
    good = good && read;
    if (read) journal = std::move(*read);
  }
  template <typename Item>
  void operator()(std::vector<Item>& items) {
    size_t count = 0;
    (*this)(count);
    for (size_t i = 0; good && i < count; ++i) each_field(*this, items.emplace_back());
  }
};

}  // namespace

std::string write_question(Question question) {
  Writer writer;
  each_field(writer, question);
  return std::move(writer.text);
}

std::optional<Question> read_question(std::string_view text) {
  Reader reader{text};
  Question question;
  each_field(reader, question);
  if (!reader.good || !reader.text.empty()) return {};
  return question;
}

}  // namespace paxoscope::exam
