// Result codes of both formats, and the gradebook that the teachers' page shows.
#include <doctest/doctest.h>

#include <string>

#include "base/text.h"
#include "exam/result_code.h"
#include "grading/gradebook.h"

namespace paxoscope::grading::grading_test {

/// 94a3fe2 issued this code.
constexpr const char* kFormat1Code = "exam-1.9-12-4~0c020d04-fb6f";

std::string code_of(const std::string& name, uint64_t seed = 1) {
  return submission_code({{{{9}, seed, 2}, 50}, name, {1, 2}});
}

TEST_CASE("grading: an id has an optional pass mark") {
  for (const char* id :
       {"exam-1.9-7-10", "practice-hard-4-1-3", "exam-easy-9.4-7-10-pass60", "exam-9-1-1-pass0"})
    CHECK(assignment_id(read_assignment(id).value()) == id);
  for (const char* id : {"exam-9-1-1-pass", "exam-9-1-1-pass101", "exam-9-1-1-pass5x",
                         "practice-9-1-1-pass50", "exam-9-1-1-pass5-pass5", "-pass50"})
    CHECK_FALSE(read_assignment(id));
}

TEST_CASE("grading: a code keeps a name in any script, and no damaged code is accepted") {
  for (const char* name : {"Zoë O'Neil-Smith", "李明", "نور", "a~b+c%20", "😀", ""})
    CHECK(read_submission(code_of(name)).value().name == name);
  const std::string code = code_of("Zoë");
  for (size_t i = 0; i < code.size(); ++i) {
    std::string changed = code;
    changed[i] = changed[i] == '1' ? '2' : '1';
    CHECK_FALSE(read_submission(changed));
    CHECK_FALSE(read_submission(code.substr(0, i)));
  }
  CHECK(read_submission("PX9~anything").error().text.find("format") != std::string::npos);
}

TEST_CASE("grading: format 2 is stable, because students keep their codes") {
  const Submission submission{{{{1, 9}, 12, 4}, 60}, "Zoë Li", {0x0c, 0x02, 0x0d}};
  const std::string code = "PX2~exam-1.9-12-4-pass60~Zo%C3%AB+Li~0C020D-240DF9";
  CHECK(submission_code(submission) == code);
  CHECK((read_submission(code).value() == submission));
}

TEST_CASE("grading: a name is one line of valid UTF-8") {
  CHECK(clean_name(" a\r\n\tb\x1b[0m ") == "a b [0m");
  CHECK(clean_name("a\xff\xc0\x80") == "a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd");
  CHECK(clean_name(std::string{'a', '\xe2', '\x80', '\xae', 'b'}) == "a b");  // A right-to-left override.
  CHECK(clean_name(std::string(kMaxNameBytes - 1, 'a') + "ë").size() == kMaxNameBytes - 1);
}

TEST_CASE("grading: a code of format 1 is marked as before, and takes its name from its row") {
  Gradebook gradebook;
  const std::string code = kFormat1Code;
  REQUIRE(gradebook.read_codes(concat("\"Li, Na\",", code, "\nHi, it is ", code, "\n", code)).value().added ==
          3);
  while (!gradebook.advance()) continue;
  CHECK(gradebook.students()[0].name == "Li Na");
  CHECK(gradebook.students()[1].name.empty());
  const std::vector<bool> expected = exam::check_result(code).value().right;
  for (size_t i = 0; i < expected.size(); ++i)
    CHECK((gradebook.mark(gradebook.students()[0], i) == Mark::correct) == expected[i]);
}

TEST_CASE("grading: codes are found in mail, and bad lines are reported and kept") {
  const std::string wrapped = code_of("Wrapped");
  const std::string stray = "from another class: " + code_of("Stray", 2);
  const std::string typo = "Typo;" + code_of("Typo").replace(24, 1, "x");
  Gradebook gradebook;
  const ImportReport report =
      gradebook
          .read_codes(concat(stray, "\nSee https://school.example/~course/#v1/exam-9-1-2-pass50\n<",
                             code_of("One"), ">, (", code_of("Two"), ")\r> ", wrapped.substr(0, 30), "\r\n> ",
                             wrapped.substr(30), "\n\n", typo, "\n>> ", code_of("One")))
          .value();
  CHECK(report.added == 3);
  CHECK(report.duplicates == 1);
  CHECK(report.rejected_codes == 2);
  const std::vector<UnmarkedEntry>& entries = gradebook.ledger().entries();
  CHECK(entries.at(0).message().starts_with("Line 1: The result code is for exam-9-2-2-pass50"));
  CHECK(entries.at(1).message() == "Line 2: The text has no result code.");
  CHECK(entries.at(2).message().starts_with("Line 7: The result code is incomplete or has a typo"));
  CHECK(report.rejected_text == concat(stray, "\n", typo, "\n"));
}

TEST_CASE("grading: input past a limit is refused, and the table stays") {
  Gradebook gradebook;
  std::string codes;
  for (size_t i = 0; i <= kMaxStudents; ++i) codes += code_of(concat("Student ", i)) + "\n";
  const ImportReport report = gradebook.read_codes(codes).value();
  CHECK(report.added == kMaxStudents);
  CHECK(report.rejected_text == code_of(concat("Student ", kMaxStudents)) + "\n");
  CHECK_FALSE(gradebook.read_codes(std::string(kMaxPastedBytes + 1, ' ')));
  CHECK(gradebook.students().size() == kMaxStudents);
}

TEST_CASE("grading: names stay text in a spreadsheet") {
  const auto cell_of = [](const std::string& name) {
    Gradebook gradebook;
    REQUIRE(gradebook.read_codes(code_of(name)));
    while (!gradebook.advance()) continue;
    const std::string csv = gradebook.csv();
    const size_t start = csv.find('\n') + 1;
    return csv.substr(start, csv.rfind('"') + 1 - start);
  };
  for (const char* name : {"=SUM(A:A)", "+x", "-x", "@x", "007", "May 5", "TRUE", "＝x"})
    CHECK(cell_of(name) == concat("\"'", name, "\""));
  CHECK(cell_of("\t=x") == "\"'=x\"");
  CHECK(cell_of("Li, \"Na\"") == "\"Li, \"\"Na\"\"\"");
}

}  // namespace paxoscope::grading::grading_test
