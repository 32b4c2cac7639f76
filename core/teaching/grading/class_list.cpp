#include "grading/class_list.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/ascii.h"
#include "base/decode_text.h"
#include "base/text.h"
#include "base/words.h"
#include "grading/gradebook.h"
#include "grading/row_layout.h"
#include "grading/unicode_folding.h"
#include "notation/normalizer.h"
#include "notation/vocabulary.h"

namespace paxoscope::grading {
namespace {

/// The parts of a name are joined in this order, and of several IDs the first is shown.
enum class Field : uint8_t { name, first_name, last_name, student_number, id, login, other };

constexpr std::pair<Field, std::string_view> kHeadings[] = {
    {Field::name, "name names fullname student students studentname displayname"},
    {Field::first_name, "firstname firstnames first givenname givennames forename forenames vorname"},
    {Field::last_name, "lastname last surname familyname nachname"},
    {Field::student_number,
     "studentnumber studentno studentid idnumber sisuserid orgdefinedid matriculationnumber matrikelnummer"},
    {Field::id, "id number userid"},
    {Field::login, "username login loginid sisloginid"}};
/// Canvas and Moodle add rows that begin with one of these to a class.
constexpr std::string_view kOtherRows =
    "manualposting pointspossible studenttest overallaverage groupaverage";
/// Titles may stand above the headings.
constexpr size_t kMaxTitleRows = 5;
constexpr size_t kMaxListColumns = 2'000;
/// A name that has only these words and numbers is a heading or a total.
constexpr std::string_view kLabelWords =
    "total totals sum average mean count number of participants students class course group section list "
    "roster end";
/// One of these heads a part of a class.
constexpr std::string_view kGroupWords =
    "group section class tutorial lab seminar exercise session team cohort room grupp gruppe groupe grupo "
    "morning afternoon evening";
/// With a letter or a number, so does one of these. Beside a surname, it is a given name.
constexpr std::string_view kWeekdays = "monday tuesday wednesday thursday friday";

struct Row {
  size_t line = 0;
  std::vector<std::string> cells = {};
  bool follows_blank = false;  ///< A blank line separates it from the text above.

  [[nodiscard]] size_t filled() const {
    return static_cast<size_t>(std::count_if(cells.begin(), cells.end(), has_content));
  }
};

tl::unexpected<Error> refuse_row(size_t line, std::string_view cause) {
  return fail(concat("Line ", line, ": ", cause));
}

/// Removes a cell's quotation marks, and the marks with which a spreadsheet keeps a number as text.
std::string cell_text(std::string_view cell) {
  cell = trim_blanks(cell);
  if (cell.starts_with("=\"")) cell.remove_prefix(1);
  const bool is_quoted = cell.size() > 1 && cell.front() == '"' && cell.back() == '"';
  if (is_quoted) cell = cell.substr(1, cell.size() - 2);
  if (cell.size() > 1 && (cell[0] == '\'' || cell[0] == '#') && is_ascii_digit(cell[1]))
    cell.remove_prefix(1);
  std::string text;
  for (size_t at = 0; at < cell.size(); at += is_quoted && cell.substr(at).starts_with("\"\"") ? 2 : 1)
    text += cell[at];
  return clean_name(text);
}

Field field_of(std::string_view heading) {
  // The sign matters in "Student #", but not in "Student ID #".
  for (const char* sign : {heading.size() > 1 && heading.ends_with('#') ? "number" : "", ""})
    for (const auto& [field, headings] : kHeadings)
      if (notation::is_listed(concat(folded(heading), sign), headings)) return field;
  return Field::other;
}

std::vector<Row> rows_of(std::string_view text, char separator) {
  const std::vector<TextRow> table = split_table(text, separator);
  std::vector<Row> rows;
  size_t line = 1, counted = 0, last_filled_line = 0;
  for (const TextRow& typed : table) {
    for (; counted < typed.begin; ++counted)
      line += text[counted] == '\n' || (text[counted] == '\r' && text[counted + 1] != '\n') ? 1 : 0;
    const std::string_view whole = text.substr(typed.begin, typed.end - typed.begin);
    Row row{.line = line, .follows_blank = line > last_filled_line + 1};
    for (const std::string_view cell : typed.cells) row.cells.push_back(cell_text(cell));
    const auto first = std::find_if(row.cells.begin(), row.cells.end(), has_content);
    if (first == row.cells.end()) continue;
    last_filled_line = line;
    if (!whole.starts_with("# ") && !notation::is_file_syntax(whole) &&
        !notation::is_listed(folded(*first), kOtherRows))
      rows.push_back(std::move(row));
  }
  return rows;
}

/// Returns the columns that `row` names, or nothing unless it has a heading for the students' names.
std::vector<Field> headings_in(const Row& row) {
  if (row.cells.size() > kMaxListColumns) return {};
  std::vector<Field> fields;
  fields.reserve(row.cells.size());
  for (const std::string& cell : row.cells) fields.push_back(field_of(cell));
  const auto has = [&](Field field) {
    return std::find(fields.begin(), fields.end(), field) != fields.end();
  };
  if (!has(Field::name) && !has(Field::last_name)) return {};
  // Beside "Name", a column "Student" may hold anything.
  auto names = std::count(fields.begin(), fields.end(), Field::name);
  for (size_t column = fields.size(); column-- > 0 && names > 1;)
    if (fields[column] == Field::name &&
        notation::is_listed(folded(row.cells[column]), "student students displayname")) {
      fields[column] = Field::other;
      --names;
    }
  // "Name" is the last name beside "First name" alone.
  if (has(Field::first_name))
    std::replace(fields.begin(), fields.end(), Field::name,
                 has(Field::last_name) ? Field::other : Field::last_name);
  return fields;
}

/// Splits the text at the separator that gives it headings. Otherwise a name may have a comma, so any other
/// separator that most rows have comes first.
std::vector<Row> best_rows_of(std::string_view text) {
  constexpr char kSeparators[] = {'\t', ';', '|', ','};
  const auto is_split = [](const Row& row) { return row.cells.size() > 1; };
  std::vector<Row> best;
  for (const char separator : kSeparators) {
    std::vector<Row> rows = rows_of(text, separator);
    for (const Row& row : std::span(rows).first(std::min(rows.size(), kMaxTitleRows + 1))) {
      if (is_split(row) && !headings_in(row).empty()) return rows;
      if (row.filled() > 1) break;
    }
    if (2 * std::count_if(best.begin(), best.end(), is_split) <= std::ssize(best)) best = std::move(rows);
  }
  return best;
}

/// The last number of a numbered list.
struct Numbering {
  uint64_t number = 0;
  bool is_bare = false;  ///< It was written "3", not "3.".
};

/// Returns the size of a bullet or of a number such as "3." or "(3)" at the start of `cell`, with its space.
/// A bare number counts if it is the next one, or rises above a bare one before a capital. `last` is updated.
size_t list_mark_size(std::string_view cell, Numbering& last) {
  const std::string_view first_word = cell.substr(0, cell.find(' '));
  if (notation::is_listed(notation::normalize(first_word).text, concat("- * + ", notation::kBullet)))
    return std::min(first_word.size() + 1, cell.size());
  std::string_view rest = cell.substr(cell.starts_with('(') ? 1 : 0);
  const std::string_view digits = rest.substr(0, rest.find_first_not_of("0123456789"));
  rest.remove_prefix(digits.size());
  const std::optional<uint64_t> number = read_number(digits, kMaxStudents);
  const bool has_stop = take_prefix(rest, ".") || take_prefix(rest, ")") || take_prefix(rest, ":");
  const bool has_space = take_prefix(rest, " ");
  const bool may_skip = last.is_bare && !rest.empty() && (rest[0] < 'a' || rest[0] > 'z');
  const bool counts_on =
      number && has_space && (*number == last.number + 1 || (may_skip && *number > last.number));
  if (!number || (!has_stop && !counts_on) || (!has_space && !rest.empty() && is_ascii_digit(rest[0])))
    return 0;
  last = {*number, !has_stop};
  return cell.size() - rest.size();
}

/// Removes the rows' numbering or bullets. A row without one among them is likely to be a heading or a total.
/// Returns whether every row had a number such as "3.".
Result<bool> remove_list_marks(std::span<Row> rows) {
  size_t marked = 0, numbered = 0;
  bool breaks_numbering = false;
  Numbering last;
  const Row* unmarked = nullptr;
  for (Row& row : rows) {
    std::string& cell = row.cells[0];
    const size_t size = list_mark_size(cell, last);
    marked += size != 0 ? 1 : 0;
    numbered += cell.find_first_of(".)") < size ? 1 : 0;
    if (size == 0 && unmarked == nullptr) unmarked = &row;
    const std::string_view first_word = std::string_view(cell).substr(0, cell.find(' '));
    breaks_numbering |=
        size == 0 && last.number != 0 && first_word != cell && read_number(first_word, kMaxStudents);
    cell.erase(0, size);
  }
  if (unmarked == nullptr || (2 * marked <= rows.size() && !breaks_numbering)) return numbered == rows.size();
  return refuse_row(unmarked->line,
                    "This could be a title, a total or a student. Begin a title with '# ', or number the "
                    "line like the others.");
}

/// Returns whether `student` has only words such as "Total" and "Group", and numbers.
bool has_label_words(const ListedStudent& student) {
  const std::vector<std::string>& words = student.name_words;
  const auto is_label_word = [](const std::string& word) { return notation::is_listed(word, kLabelWords); };
  return std::any_of(words.begin(), words.end(), is_label_word) &&
         std::all_of(words.begin(), words.end(),
                     [&](const std::string& word) { return is_label_word(word) || is_ascii_digit(word[0]); });
}

bool is_group_word(const std::string& word) {
  return notation::is_listed(word, kGroupWords);
}

/// Returns whether the name is one such as "Tutorial A", "Lab 2 Monday" or "Friday".
bool names_group(const ListedStudent& student) {
  const auto is_group_or_day = [](const std::string& word) {
    return is_group_word(word) || notation::is_listed(word, kWeekdays);
  };
  return std::any_of(student.name_words.begin(), student.name_words.end(), is_group_or_day) &&
         std::all_of(student.name_words.begin(), student.name_words.end(), [&](const std::string& word) {
           return is_group_or_day(word) || word.size() == 1 ||
                  std::any_of(word.begin(), word.end(), is_ascii_digit);
         });
}

/// Returns whether the name is one such as "Total: 2", "25 enrolled" or "CS101 Fall", but not "Anna Li 2".
bool has_label_signs(const ListedStudent& student, bool has_headings) {
  return student.name.find_first_of(":=") != std::string::npos ||
         (!has_headings && (is_ascii_digit(student.name[0]) ||
                            std::count_if(student.name.begin(), student.name.end(), is_ascii_digit) > 2));
}

/// Returns a student whose row is a heading or a total, because it looks like one and unlike most others; or
/// null.
const ListedStudent* find_label(std::span<const ListedStudent> students, bool has_headings) {
  const auto has_signs = [&](const ListedStudent& one) { return has_label_signs(one, has_headings); };
  const auto has_digit = [&](const ListedStudent& one) {
    return !has_headings && std::any_of(one.name.begin(), one.name.end(), is_ascii_digit);
  };
  const bool are_signs_rare =
      2 * std::count_if(students.begin(), students.end(),
                        [&](const ListedStudent& one) { return has_signs(one) || has_digit(one); }) <
      std::ssize(students);
  const bool are_groups_rare =
      2 * std::count_if(students.begin(), students.end(), names_group) <= std::ssize(students);
  // Most rows of a list of groups have the same label. It is their last word, because numbers sort first.
  std::map<std::string_view, size_t> labels;
  for (const ListedStudent& student : students)
    if (has_label_words(student)) ++labels[student.name_words.back()];
  const auto has_rare_label = [&](const ListedStudent& one) {
    return has_label_words(one) && 2 * labels[one.name_words.back()] <= students.size();
  };
  for (const ListedStudent& student : students) {
    // A title or a total may have a number in the column of the IDs, but then its place or its words show it.
    const bool is_outer = &student == &students.back() || (&student == &students.front() && !has_headings);
    const bool says_total = std::count(student.name_words.begin(), student.name_words.end(), "total") != 0;
    if (!student.number.empty() && !is_outer && !says_total && student.name_words.size() > 1) continue;
    if (has_rare_label(student) || (are_signs_rare && has_signs(student)) ||
        (are_groups_rare && names_group(student) && student.number.empty() && student.name_words.size() > 1))
      return &student;
  }
  return nullptr;
}

/// Returns a student whose line stands out like a title, by blank lines or by its shape, although it may be a
/// name; or null. `rows` has each student's row.
const ListedStudent* find_possible_title(std::span<const ListedStudent> students, std::span<const Row> rows,
                                         bool has_headings) {
  const auto is_one_word = [&](size_t i) { return students[i].name_words.size() == 1; };
  const auto has_digit = [&](size_t i) {
    return std::any_of(students[i].name.begin(), students[i].name.end(), is_ascii_digit);
  };
  const auto lacks_number = [&](size_t i) { return students[i].number.empty(); };
  const auto has_group_word = [&](size_t i) {
    return std::any_of(students[i].name_words.begin(), students[i].name_words.end(), is_group_word);
  };
  const auto has_address = [&](size_t i) {
    return std::any_of(rows[i].cells.begin(), rows[i].cells.end(),
                       [](const std::string& cell) { return cell.find('@') != std::string::npos; });
  };
  const auto begins_block = [&](size_t i) { return i == 0 || i == rows.size() || rows[i].follows_blank; };
  const auto is_set_off = [&](size_t i) { return begins_block(i) && begins_block(i + 1); };
  const auto is_rare = [&](const auto& holds) {
    size_t count = 0;
    for (size_t i = 0; i < students.size(); ++i) count += holds(i) ? 1 : 0;
    return 2 * count < students.size();
  };
  const bool are_single_words_rare = is_rare(is_one_word), are_digits_rare = is_rare(has_digit),
             are_numbers_usual = is_rare(lacks_number), are_group_words_rare = is_rare(has_group_word),
             are_blocks_long = is_rare(is_set_off);
  for (size_t i = 0; i < students.size(); ++i) {
    if (!lacks_number(i) || has_address(i)) continue;
    const bool can_head_others = i + 1 < students.size() && begins_block(i);
    const bool stands_out = are_numbers_usual || (are_digits_rare && has_digit(i)) ||
                            (can_head_others && ((are_blocks_long && is_set_off(i)) ||
                                                 (are_single_words_rare && is_one_word(i))));
    if ((stands_out && !has_headings) || (are_group_words_rare && has_group_word(i))) return &students[i];
  }
  return nullptr;
}

/// Returns whether `word` can be a student's number or login, unlike the 2 of "Anna Li 2" or "Group12".
bool looks_like_id(std::string_view word) {
  const auto digits = std::count_if(word.begin(), word.end(), is_ascii_digit);
  return digits >= 3 || (digits == 2 && word.size() <= 4);
}

struct NameAndId {
  std::string name = {};
  std::string id = {};
};

/// Splits a name such as "Anna Li (ID: 1002)" or "1002 Anna Li", and drops an e-mail address.
NameAndId split_name(std::string_view text, bool takes_ids, bool takes_bare_ids) {
  NameAndId parts;
  while (!text.empty()) {
    const bool is_in_brackets = text.find_first_of("([<") == 0;
    const size_t end = is_in_brackets ? text.find_first_of(")]>") : text.find_first_of(" ([<");
    const std::string_view part = text.substr(
        0, end == std::string_view::npos ? end : std::max<size_t>(end + (is_in_brackets ? 1 : 0), 1));
    text.remove_prefix(part.size());
    std::string_view word = part.substr(0, part.find_last_not_of(")]>,;:") + 1);
    word.remove_prefix(word.find_last_of(" ([<:#") + 1);
    if (part.find('@') != std::string_view::npos) continue;
    if (takes_ids && parts.id.empty() && (is_in_brackets || takes_bare_ids) && looks_like_id(word))
      parts.id = word;
    else
      parts.name += part;
  }
  const size_t first = parts.name.find_first_not_of(" -,;:"), last = parts.name.find_last_not_of(" -,;:");
  parts.name = first == std::string::npos ? "" : clean_name(parts.name.substr(first, last + 1 - first));
  return parts;
}

/// Returns whether the names, split in this way, have IDs that tell the students apart. A year or a course's
/// code does not, and "Team 101" and "Team 102" are whole names. A bare number counts only if most lines have
/// one.
bool has_ids_in_names(const std::vector<ListedStudent>& students, bool takes_bare_ids) {
  std::set<std::string> ids, names;
  for (const ListedStudent& student : students) {
    const NameAndId parts = split_name(student.name, true, takes_bare_ids);
    if (!parts.id.empty() && (!student.number.empty() || !ids.insert(comparable_id(parts.id)).second))
      return false;
    if (comparable_words(parts.name).size() > (students.size() == 1 ? 1 : 0)) names.insert(parts.name);
  }
  return !takes_bare_ids || 2 * std::min(ids.size(), names.size()) > students.size();
}

/// Takes IDs and e-mail addresses out of the names.
void separate_ids(std::vector<ListedStudent>& students) {
  const bool takes_bare_ids = has_ids_in_names(students, true),
             takes_ids = takes_bare_ids || has_ids_in_names(students, false);
  for (ListedStudent& student : students) {
    const NameAndId parts = split_name(student.name, takes_ids, takes_bare_ids);
    if ((parts.id.empty() && student.name.find('@') == std::string::npos) ||
        comparable_words(parts.name).empty())
      continue;
    student.name = parts.name;
    student.name_words = comparable_words(student.name);
    if (parts.id.empty()) continue;
    student.number = parts.id;
    student.ids.push_back(comparable_id(parts.id));
  }
}

/// Without headings, a cell is a name or a part of one, an ID, or an e-mail address.
Result<std::vector<Field>> fields_in(const Row& row) {
  std::vector<Field> fields;
  size_t names = 0;
  for (const std::string& cell : row.cells) {
    // A spreadsheet may group a number's digits with spaces.
    const bool is_one_word =
        cell.find(' ') == std::string::npos || cell.find_first_not_of("0123456789 ") == std::string::npos;
    const bool is_id = is_one_word && std::any_of(cell.begin(), cell.end(), is_ascii_digit);
    const bool is_address =
        cell.find('@') != std::string::npos && cell.find_first_of(" <(", 1) == std::string::npos;
    fields.push_back(!has_content(cell) || is_address ? Field::other : is_id ? Field::id : Field::name);
    names += fields.back() == Field::name ? 1 : 0;
  }
  // Beside a cell with the name alone, "Anna Li <al@example.org>" is just an address.
  const auto has_address = [&](size_t column) { return row.cells[column].find('@') != std::string::npos; };
  for (size_t column = 0; column < fields.size() && names > 1; ++column)
    if (fields[column] == Field::name && has_address(column) &&
        comparable_words(row.cells[column].substr(0, row.cells[column].rfind(' '))).size() > 1) {
      fields[column] = Field::other;
      --names;
    }
  // Text beyond the number is more likely a remark than the rest of the name.
  const auto id = std::find(fields.begin(), fields.end(), Field::id);
  const bool id_splits_name = names == 2 && std::count(fields.begin(), id, Field::name) == 1;
  if (names > 2 || id_splits_name || std::count(fields.begin(), fields.end(), Field::id) > 1)
    return refuse_row(row.line,
                      "It is unclear which cells are the name and the number. Begin the list with headings "
                      "such as Name and ID.");
  return fields;
}

ListedStudent student_in(const Row& row, const std::vector<Field>& fields) {
  ListedStudent student{.line = row.line};
  for (auto field = Field::name; field != Field::other;
       field = static_cast<Field>(static_cast<int>(field) + 1))
    for (size_t column = 0; column < std::min(fields.size(), row.cells.size()); ++column) {
      const std::string& cell = row.cells[column];
      if (fields[column] != field || !has_content(cell)) continue;
      if (field <= Field::last_name) {
        // Beside "Surname", "Name" may be the first name or the whole name.
        const std::vector<std::string> known = comparable_words(student.name), added = comparable_words(cell);
        if (field != Field::last_name || std::count(fields.begin(), fields.end(), Field::name) == 0 ||
            known.size() <= added.size() ||
            !std::includes(known.begin(), known.end(), added.begin(), added.end()))
          append_item(student.name, field == Field::name ? ", " : " ", cell);
        continue;
      }
      if (student.number.empty()) student.number = cell;
      student.ids.push_back(comparable_id(cell));
    }
  student.name_words = comparable_words(student.name);
  return student;
}

/// Returns whether `number` is one such as "2.021E+11", which is how a spreadsheet saves a long number.
bool has_exponent(std::string_view number) {
  return (number.find("E+") != std::string_view::npos || number.find("e+") != std::string_view::npos) &&
         number.find_first_not_of("0123456789.,Ee+") == std::string_view::npos;
}

Result<void> check_distinct(const std::vector<ListedStudent>& students) {
  std::map<std::string, const ListedStudent*> by_number;
  std::map<std::string, const ListedStudent*> by_name;
  for (const ListedStudent& student : students) {
    const ListedStudent* other = by_name.try_emplace(comparable_name(student.name), &student).first->second;
    if (other != &student && (other->number.empty() || student.number.empty()))
      return refuse_row(student.line, concat("The name ", quote(student.name), " is also on line ",
                                             other->line, ". Remove one, or add both students' numbers."));
    other = student.number.empty() ? &student : by_number.try_emplace(student.ids[0], &student).first->second;
    if (other != &student)
      return refuse_row(student.line, concat("The number ", quote(student.number), " is also on line ",
                                             other->line, ". Remove or correct one."));
  }
  return {};
}

std::vector<std::string> folded_words(std::string_view name) {
  std::vector<std::string> words;
  // This makes the apostrophes and hyphens of a word processor plain ones.
  const std::string plain = notation::normalize(name).text;
  for (std::string_view rest = plain; !rest.empty();)
    if (std::string word = folded(take_field(rest, " \t,.-_/:;()")); !word.empty())
      words.push_back(std::move(word));
  return words;
}

}  // namespace

std::vector<std::string> comparable_words(std::string_view name) {
  std::vector<std::string> words = folded_words(name);
  std::sort(words.begin(), words.end());
  return words;
}

std::string comparable_name(std::string_view name) {
  std::string words;
  for (const std::string& word : folded_words(name)) append_item(words, " ", word);
  return words;
}

std::string comparable_id(std::string_view id) {
  if (id.ends_with(".0")) id.remove_suffix(2);
  std::string plain = folded(id);
  while (plain.size() > 1 && plain[0] == '0') plain.erase(0, 1);
  return plain;
}

Result<std::vector<ListedStudent>> read_class_list(std::string_view text) {
  if (text.size() > kMaxPastedBytes) return fail("The class list is longer than the limit of 1 MB.");
  text = without_byte_order_mark(text);
  std::vector<Row> rows = best_rows_of(text);
  for (const Row& row : rows)
    if (row.cells.size() > kMaxListColumns)
      return refuse_row(row.line, concat("The row has more than ", kMaxListColumns, " cells."));
  std::vector<Field> headings;
  size_t first = 0;
  for (size_t at = 0; at < std::min(rows.size(), kMaxTitleRows + 1) && headings.empty(); ++at) {
    headings = headings_in(rows[at]);
    // One heading does not prove that this is a table, so what stands above it may be a student.
    if (at > 0 && rows[at].filled() == 1 && !headings.empty())
      return refuse_row(
          rows[0].line,
          "This could be a title or a student. Begin a title with '# ', or move the line below the heading.");
    const auto columns = [&](Field field) { return std::count(headings.begin(), headings.end(), field); };
    if (std::max({columns(Field::name), columns(Field::first_name), columns(Field::last_name)}) > 1)
      return refuse_row(rows[at].line, "Two columns could hold the names. Remove or rename one.");
    if (columns(Field::last_name) > columns(Field::first_name) + columns(Field::name))
      return refuse_row(rows[at].line,
                        "No column has the first names. Use the headings First name and Last name, or Name.");
    if (!headings.empty()) first = at + 1;
    if (rows[at].filled() > 1) break;
  }

  // Exports that were concatenated repeat their headings.
  const std::vector<std::string> heading_cells =
      first > 0 ? rows[first - 1].cells : std::vector<std::string>();
  rows.erase(rows.begin(), rows.begin() + static_cast<ptrdiff_t>(first));
  std::erase_if(rows, [&](const Row& row) { return row.cells == heading_cells; });
  const bool may_be_numbered = headings.empty() || headings[0] <= Field::last_name;
  const Result<bool> is_numbered = may_be_numbered ? remove_list_marks(rows) : false;
  if (!is_numbered) return tl::unexpected<Error>(is_numbered.error());
  std::vector<ListedStudent> students;
  for (const Row& row : rows) {
    Result<std::vector<Field>> fields = headings.empty() ? fields_in(row) : headings;
    if (!fields) return tl::unexpected<Error>(fields.error());
    if (fields->size() == 1) fields->resize(row.cells.size(), Field::name);  // "Li, Anna" under "Name"
    if (row.cells.size() > fields->size() &&
        std::any_of(row.cells.begin() + std::ssize(*fields), row.cells.end(), has_content))
      return refuse_row(
          row.line,
          "The row has more cells than the headings. Put a name that has a comma in quotation marks.");
    ListedStudent student = student_in(row, *fields);
    if (student.name_words.empty())
      return refuse_row(row.line, headings.empty() && !student.number.empty()
                                      ? concat(quote(student.number),
                                               " has a digit, so it could be an ID without a name. Add the "
                                               "name, or begin the list with the heading Name.")
                                      : "The row has no name. Add it, or remove the row.");
    if (has_exponent(student.number))
      return refuse_row(row.line,
                        concat("The number ", quote(student.number),
                               " may have lost digits in a spreadsheet. Import that column as text, "
                               "and save the list again."));
    if (students.size() == kMaxStudents)
      return fail(concat("A class list can have at most ", kMaxStudents, " students."));
    students.push_back(std::move(student));
  }
  if (students.empty()) return fail("The class list has no students. Give one name on each line.");
  if (headings.empty() && students.size() > 1 && students[0].number.empty() &&
      std::none_of(students.begin() + 1, students.end(),
                   [](const ListedStudent& one) { return one.number.empty(); }))
    return refuse_row(students[0].line,
                      "This could be a heading or a student without a number. Use the headings Name and ID.");
  separate_ids(students);
  const ListedStudent* label = find_label(students, !headings.empty());
  if (label == nullptr && !*is_numbered) label = find_possible_title(students, rows, !headings.empty());
  const bool has_numbers = std::any_of(students.begin(), students.end(),
                                       [](const ListedStudent& one) { return !one.number.empty(); });
  // Numbering below headings is how a teacher says that "Group 1" or "Sum" is a student.
  if (label != nullptr && (headings.empty() || !*is_numbered))
    return refuse_row(
        label->line,
        concat(quote(label->name),
               " could be a title, a total or a student. Begin a title or a total with '# '",
               !headings.empty() ? ", or put the names first and number them '1.', '2.' and so on."
               : has_numbers     ? ", or begin the list with the headings Name and ID."
                                 : ", or begin the list with the heading Name."));
  if (const Result<void> distinct = check_distinct(students); !distinct)
    return tl::unexpected<Error>(distinct.error());
  students[0].heads_list = headings.empty() && !*is_numbered && students[0].number.empty();
  return students;
}

}  // namespace paxoscope::grading
