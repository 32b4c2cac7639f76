// A memo is a sequence of values, one per line, with line ends and backslashes escaped. A list begins with
// its length.
#include "ui/app/run_memo.h"

#include <algorithm>

#include "base/text.h"
#include "base/words.h"
#include "scenarios/run/journal_text.h"

namespace paxoscope::ui {
namespace {

constexpr std::string_view kRunMemoFormat = "run memo 1";

class MemoWriter {
 public:
  void text(std::string_view value) {
    for (const char character : value) {
      if (character == '\n' || character == '\\') written += '\\';
      written += character == '\n' ? 'n' : character;
    }
    written += '\n';
  }
  template <class Number>
  void number(Number value) {
    text(std::to_string(value));
  }
  void journal(const std::vector<JournalEntry>& value) { text(format_journal(value)); }
  template <class T>
  const std::vector<T>& list(const std::vector<T>& items) {
    number(items.size());
    return items;
  }
  template <class T>
  bool present(const std::optional<T>& value) {
    number(value ? 1 : 0);
    return value.has_value();
  }
  static bool at_end() { return false; }

  std::string written;
};

/// After the first error, `failed` is set and all values are empty.
class MemoReader {
 public:
  explicit MemoReader(std::string_view memo) : rest_(memo) {}

  void text(std::string& value) {
    const size_t end = rest_.find('\n');
    failed |= end == std::string_view::npos;
    if (failed) return;
    for (size_t i = 0; i < end; ++i) {
      const bool escaped = rest_[i] == '\\' && i + 1 < end;
      if (escaped) ++i;
      value += escaped && rest_[i] == 'n' ? '\n' : rest_[i];
    }
    rest_.remove_prefix(end + 1);
  }
  template <class Number>
  void number(Number& value) {
    const auto read = read_number(line(), INT32_MAX);
    failed |= !read;
    value = static_cast<Number>(read.value_or(0));
  }
  void journal(std::vector<JournalEntry>& value) {
    auto read = parse_journal(line());
    failed |= !read;
    if (read) value = std::move(*read);
  }
  template <class T>
  std::vector<T>& list(std::vector<T>& items) {
    size_t count = 0;
    number(count);
    failed |= count > static_cast<size_t>(std::count(rest_.begin(), rest_.end(), '\n'));
    items.resize(failed ? 0 : count);
    return items;
  }
  template <class T>
  bool present(std::optional<T>& value) {
    int flag = 0;
    number(flag);
    if (flag != 0) value = T{};
    return flag != 0;
  }
  std::string line() {
    std::string value;
    text(value);
    return value;
  }
  [[nodiscard]] bool at_end() const { return rest_.empty(); }

  bool failed = false;

 private:
  std::string_view rest_;
};

/// Visits the values of `memo` in the order of the format.
template <class Archive>
void visit_memo(Archive& archive, RunMemo& memo) {
  archive.number(memo.event);
  archive.number(memo.branch);
  for (auto& branch : archive.list(memo.branches)) {
    archive.text(branch.name);
    archive.number(branch.parent);
    archive.number(branch.fork_event);
    archive.number(branch.fork_us);
    archive.journal(branch.journal);
    archive.number(branch.inherited);
    archive.number(branch.event);
    archive.number(branch.last_event);
    for (auto& rule : archive.list(branch.switches_off)) archive.text(rule);
  }
  if (!archive.present(memo.draft)) return;
  Draft& draft = *memo.draft;
  archive.text(draft.title);
  for (auto& line : archive.list(draft.summary)) archive.text(line);
  if (archive.present(draft.task)) archive.text(draft.task->solved);
  archive.number(draft.task_event);
  for (auto& card : archive.list(draft.cards)) {
    archive.number(card.event);
    archive.journal(card.past);
    archive.text(card.title);
    archive.text(card.text);
    archive.text(card.question);
    for (auto& answer : archive.list(card.answers)) {
      archive.text(answer.words);
      archive.text(answer.because);
      archive.text(answer.meaning.words);
      archive.text(answer.meaning.claim);
    }
  }
  if (archive.at_end()) return;  // A memo of version 0.2.0 ends here.
  for (auto& card : draft.cards) {
    if (card.answers.empty()) continue;
    archive.number(card.marks_answer);
    for (auto& answer : card.answers) archive.number(answer.marked);
  }
}

}  // namespace

std::string write_run_memo(const Run& run, const Draft* draft) {
  RunMemo memo{run.event(), run.branches().all(), run.branches().current(), std::nullopt};
  if (draft != nullptr) memo.draft = *draft;
  MemoWriter writer;
  writer.text(kRunMemoFormat);
  visit_memo(writer, memo);
  return std::move(writer.written);
}

std::optional<RunMemo> read_run_memo(std::string_view text) {
  MemoReader reader(text);
  if (reader.line() != kRunMemoFormat) return std::nullopt;
  RunMemo memo;
  visit_memo(reader, memo);
  if (reader.failed) return std::nullopt;
  return memo;
}

}  // namespace paxoscope::ui
