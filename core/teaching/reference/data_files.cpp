#include "reference/data_files.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/ascii.h"
#include "base/assert.h"
#include "base/sort_items.h"
#include "base/text.h"
#include "base/words.h"
#include "protocols.h"
#include "reference/glossary.h"
#include "reference/protocol_sheets.h"
#include "reference/search_topics.h"
#include "reference/text_match.h"
#include "scenarios/builtin.h"
#include "world/toml_reader.h"

namespace paxoscope::reference {
namespace {

constexpr size_t kMaxDataRows = 2000;

/// What one file holds. The views point into `document`.
struct DataFileContent {
  TomlDocument document;
  std::vector<GlossaryTerm> terms;
  std::vector<ProtocolSheet> sheets;
  std::vector<CommonQuestions> questions;
  std::vector<std::string_view> uncovered;
};

class DataFileReader {
 public:
  /// Unless `checks_names`, it accepts any protocol, rule and scenario, because a program may have its own.
  DataFileReader(DataFileContent& content, bool checks_names)
      : content_(content), checks_names_(checks_names) {}

  std::optional<TomlError> read(DataFile file) {
    const TomlNode& root = content_.document.root();
    if (file == DataFile::glossary) read_glossary(root);
    if (file == DataFile::sheets) read_sheets(root);
    if (file == DataFile::search_topics) read_search_topics(root);
    return toml_.error();
  }

 private:
  std::string_view optional_text(const TomlNode& table, std::string_view key) {
    const std::optional<TomlString> value = toml_.string(table, key);
    if (!value) return {};
    require_one_line(*value);
    return value->text;
  }

  std::string_view required_text(const TomlNode& table, std::string_view key) {
    toml_.require(table, "here", key);
    const std::string_view text = optional_text(table, key);
    if (text.find_first_not_of(' ') == std::string_view::npos && table.contains(key))
      toml_.report(*table.get(key), concat("'", key, "' must not be empty"));
    return text;
  }

  void require_one_line(const TomlString& value) {
    if (std::any_of(value.text.begin(), value.text.end(),
                    [](char c) { return static_cast<unsigned char>(c) < ' '; }))
      toml_.report(*value.node, "a text must be one line, without tabs");
  }

  /// Returns null unless names are checked and `id` is known.
  const ProtocolInfo* known_protocol(const TomlNode& table, std::string_view key, std::string_view id) {
    if (!checks_names_ || !table.contains(key)) return nullptr;
    const auto* protocol = id.find('-') == std::string_view::npos ? find_protocol(id) : nullptr;
    if (protocol == nullptr) toml_.report(*table.get(key), concat("'", id, "' is not the ID of a protocol"));
    return protocol != nullptr ? &protocol->info() : nullptr;
  }

  void read_glossary(const TomlNode& root) {
    toml_.check_keys(root, "at the top", {"term"});
    toml_.require(root, "at the top", "term");
    for (const TomlNode* row : toml_.tables(root, "term", kMaxDataRows)) {
      toml_.check_keys(*row, "in [[term]]", {"name", "definition", "synonyms", "underline", "protocols"});
      content_.terms.push_back({optional_text(*row, "underline"), optional_text(*row, "protocols"),
                                required_text(*row, "definition"), required_text(*row, "name"),
                                optional_text(*row, "synonyms")});
      const GlossaryTerm& term = content_.terms.back();
      if (term.words != ascii_lowercase(term.words))
        toml_.report(*row->get("underline"), "'underline' must be in lower case");
      if (term.words.find(',') != std::string_view::npos)
        toml_.report(*row->get("underline"), "the words of 'underline' are separated by spaces, not commas");
      for (const std::string_view id : split_words(term.protocols)) known_protocol(*row, "protocols", id);
    }
    sort_items(content_.terms, [](const GlossaryTerm& a, const GlossaryTerm& b) {
      return ascii_lowercase(a.term) < ascii_lowercase(b.term);
    });
  }

  std::vector<SheetEntry> entries(const TomlNode& sheet, std::string_view key) {
    std::vector<SheetEntry> rows;
    for (const TomlNode* row : toml_.tables(sheet, key, kMaxDataRows)) {
      toml_.check_keys(*row, "in this row", {"name", "detail", "text"});
      rows.push_back(
          {required_text(*row, "name"), optional_text(*row, "detail"), required_text(*row, "text")});
    }
    return rows;
  }

  std::vector<RuleTitle> rule_titles(const TomlNode& sheet, const ProtocolInfo* protocol) {
    std::vector<RuleTitle> titles;
    for (const TomlNode* row : toml_.tables(sheet, "rules", kMaxDataRows)) {
      toml_.check_keys(*row, "in this row", {"code", "title", "published_name"});
      titles.push_back(
          {required_text(*row, "code"), required_text(*row, "title"), optional_text(*row, "published_name")});
      const auto has_code = [&](const RuleInfo& rule) { return titles.back().code == rule.id; };
      if (protocol != nullptr && std::none_of(protocol->rules.begin(), protocol->rules.end(), has_code))
        toml_.report(*row, concat("this protocol has no rule '", titles.back().code, "'"));
    }
    for (size_t i = 0; protocol != nullptr && i < protocol->rules.size() && !toml_.error(); ++i) {
      const std::string_view code = protocol->rules[i].id;
      if (std::none_of(titles.begin(), titles.end(),
                       [&](const RuleTitle& title) { return title.code == code; }))
        toml_.report(sheet, concat("this sheet has no title for rule '", code, "'"));
    }
    return titles;
  }

  void read_sheets(const TomlNode& root) {
    toml_.check_keys(root, "at the top", {"sheet"});
    toml_.require(root, "at the top", "sheet");
    for (const TomlNode* row : toml_.tables(root, "sheet", kMaxDataRows)) {
      toml_.check_keys(*row, "in [[sheet]]",
                       {"protocol", "title", "summary", "paper", "message_note", "state", "messages", "rules",
                        "properties"});
      const std::string_view id = required_text(*row, "protocol");
      if (std::any_of(content_.sheets.begin(), content_.sheets.end(),
                      [&](const ProtocolSheet& sheet) { return sheet.protocol == id; }))
        toml_.report(*row, concat("'", id, "' has a sheet already"));
      content_.sheets.push_back(
          {id, required_text(*row, "title"), required_text(*row, "summary"), optional_text(*row, "paper"),
           entries(*row, "state"), optional_text(*row, "message_note"), entries(*row, "messages"),
           rule_titles(*row, known_protocol(*row, "protocol", id)), entries(*row, "properties")});
    }
  }

  CommonQuestion question(const TomlString& value) {
    require_one_line(value);
    CommonQuestion read{value.text};
    if (read.text.size() > 3 && read.text[0] == '#' && read.text[1] >= '0' && read.text[1] <= '9' &&
        read.text[2] == ' ') {
      read.point = static_cast<size_t>(read.text[1] - '0');
      read.text.remove_prefix(3);
    }
    if (read.text.size() < 2 || read.text.starts_with('#') || !read.text.ends_with('?'))
      toml_.report(*value.node,
                   "a question ends with a question mark, and may begin with '#', one digit and a space");
    else
      read.text.remove_suffix(1);
    return read;
  }

  void read_search_topics(const TomlNode& root) {
    toml_.check_keys(root, "at the top", {"uncovered", "topic"});
    toml_.require(root, "at the top", "topic");
    for (const TomlString& row : toml_.strings(root, "uncovered", kMaxDataRows)) {
      require_one_line(row);
      if (split_list(row.text, ',').empty()) toml_.report(*row.node, "a topic needs a name");
      content_.uncovered.push_back(row.text);
    }
    for (const TomlNode* row : toml_.tables(root, "topic", kMaxDataRows)) {
      toml_.check_keys(*row, "in [[topic]]", {"scenario", "questions", "answer", "nearest_to"});
      CommonQuestions topic{required_text(*row, "scenario"),
                            {},
                            optional_text(*row, "answer"),
                            optional_text(*row, "nearest_to")};
      if (checks_names_ && find_builtin(topic.scenario) == nullptr)
        toml_.report(*row, concat("there is no built-in scenario named '", topic.scenario, "'"));
      for (const std::string_view name : split_list(topic.nearest_to, ','))
        if (std::none_of(content_.uncovered.begin(), content_.uncovered.end(),
                         [&](std::string_view names) { return names.substr(0, names.find(',')) == name; }))
          toml_.report(*row, concat("'", name, "' is not the name of an uncovered topic"));
      for (const TomlString& value : toml_.strings(*row, "questions", kMaxDataRows)) {
        topic.questions.push_back(question(value));
        if (topic.questions.back().point == 0U && topic.answer.empty())
          toml_.report(*value.node, "'#0' needs an 'answer' in this [[topic]]");
      }
      content_.questions.push_back(std::move(topic));
    }
  }

  DataFileContent& content_;
  bool checks_names_;
  TomlReader toml_;
};

Result<std::unique_ptr<DataFileContent>> read_data_file(DataFile file, std::string_view text,
                                                        bool checks_names) {
  auto content = std::make_unique<DataFileContent>();
  std::optional<TomlError> error = content->document.parse(text, kMaxDataFileBytes);
  if (!error) error = DataFileReader(*content, checks_names).read(file);
  if (error)
    return fail(
        concat(kDataFileNames[static_cast<size_t>(file)], ", line ", error->place.line, ": ", error->text));
  return content;
}

/// Each is set once, and then never changes.
std::unique_ptr<DataFileContent>& stored_content(DataFile file) {
  static std::array<std::unique_ptr<DataFileContent>, kDataFileNames.size()> contents;
  return contents[static_cast<size_t>(file)];
}

const DataFileContent& content_of_data_file(DataFile file) {
  static const DataFileContent kEmpty;
  return has_data_file(file) ? *stored_content(file) : kEmpty;
}

}  // namespace

Result<void> check_data_file(DataFile file, std::string_view text) {
  if (const auto content = read_data_file(file, text, true); !content)
    return tl::unexpected<Error>(content.error());
  return {};
}

Result<void> supply_data_file(DataFile file, std::string_view text) {
  auto content = read_data_file(file, text, true);
  if (!content) return tl::unexpected<Error>(content.error());
  if (!stored_content(file)) stored_content(file) = std::move(*content);
  return {};
}

void do_without_data_file(DataFile file) {
  if (!stored_content(file)) stored_content(file) = std::make_unique<DataFileContent>();
}

bool has_data_file(DataFile file) {
  if (stored_content(file)) return true;
  const std::string_view text = embedded_data_file(file);
  if (text.empty()) return false;
  auto content = read_data_file(file, text, false);
  PAXO_ASSERT(content.has_value());
  if (content) stored_content(file) = std::move(*content);
  return stored_content(file) != nullptr;
}

bool has_all_data_files() {
  bool all = true;  // Each call may start a download, so none is skipped.
  for (const DataFile file : {DataFile::glossary, DataFile::sheets, DataFile::search_topics})
    all &= has_data_file(file);
  return all;
}

std::span<const ProtocolSheet> protocol_sheets() {
  return content_of_data_file(DataFile::sheets).sheets;
}

std::span<const CommonQuestions> common_questions() {
  return content_of_data_file(DataFile::search_topics).questions;
}

std::span<const std::string_view> uncovered_topics() {
  return content_of_data_file(DataFile::search_topics).uncovered;
}

}  // namespace paxoscope::reference

std::span<const paxoscope::GlossaryTerm> paxoscope::glossary() {
  return reference::content_of_data_file(reference::DataFile::glossary).terms;
}
