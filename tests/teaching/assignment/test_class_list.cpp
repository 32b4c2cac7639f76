// Class lists: the forms in which they are saved, and the one row that each student gets.
#include "assignment/class_results.h"
#include "tests/lab/calling.h"
#include "tests/teaching/assignment/solutions.h"
#include "tests/text.h"

namespace paxoscope::assignment::test_class_list {

/// Returns "Anna Li=17; Bo Ek=", or the error.
std::string students_in(const std::string& text) {
  const auto listed = grading::read_class_list(text);
  if (!listed) return listed.error().text;
  std::string all;
  for (const grading::ListedStudent& student : *listed)
    append_item(all, "; ", student.name, "=", student.number);
  return all;
}

std::string code_of(const Student& student, bool solves = true) {
  HandIn hand_in = scripted_hand_in(ready_made("raft-elect"), student, solution_script("raft-elect"));
  if (!solves) hand_in.moves.pop_back();
  return format_hand_in(hand_in);
}

TEST_CASE("class list: names and tables are read as spreadsheets and LMSs save them") {
  for (const std::string text :
       {"Name,ID\nAnna Li,17\nBo Ek,18", "Anna Li,17\r\nBo Ek,18\r\n",
        "17\tAnna Li\ta@example.org\n\n18\tBo Ek\tb@example.org",
        "\ufeffsep=;\nWeek 3;;\nSurname;First name;ID "
        "number;Group\nLi;Anna;17;A\nEk;Bo;=\"18\";B\n;;;\nOverall average;;;",
        "Name;Vorname;Matrikelnummer\nLi;Anna;17\nName;Vorname;Matrikelnummer\nEk;Bo;'18",
        "Student,ID,SIS User ID,Lab 1\n,,,Manual Posting\n    Points Possible,,,10\n\"Anna Li\",901,17,\nBo "
        "Ek,902,18,7",
        "Name,Student #,Display name,Section,Overall average\nAnna Li,#17,Anna,CS101 | Fall,5\nBo "
        "Ek,18,Bo,CS101 | Fall,6",
        "Name,Student ID #\nAnna Li,17\nBo Ek,18", "Student,Name,ID\ns1,Anna Li,17\ns2,Bo Ek,18",
        "1.,Anna Li,17\n2.,Bo Ek,18", "1. Anna Li;17\n2. Bo Ek;18",
        "Name,Surname,ID\nAnna,Li,17\nBo Ek,Ek,18",
        "# Class\n| Full name | Student number |\n|---|---|\n| Anna Li | 17 |\n| Bo Ek | 18 |"})
    CHECK_MESSAGE(students_in(text) == "Anna Li=17; Bo Ek=18", text);
  CHECK(students_in("Li, Anna;17\nLast, James;18") == "Li, Anna=17; Last, James=18");
  CHECK(students_in("First name,Last name\nBo Li,Li") == "Bo Li Li=");
  for (const std::string text :
       {"1. Anna Li\n2. Bo Ek", "(1) Anna Li\n(2) Bo Ek", "1 Anna Li\n2 Bo Ek", "Name\n• Anna Li\n• Bo Ek"})
    CHECK_MESSAGE(students_in(text) == "Anna Li=; Bo Ek=", text);
  CHECK(students_in("Name\nCher\nAnna Li\nBo Ek") == "Cher=; Anna Li=; Bo Ek=");
  CHECK(students_in("1 Anna Li\n2 Bo Ek\n4 Cy Do\n5.Di Wu") == "Anna Li=; Bo Ek=; Cy Do=; Di Wu=");
  CHECK(students_in("Name\nGroup 1\nGroup 2") == "Group 1=; Group 2=");
  CHECK(students_in("Name\n1. Group 1\n2. Team Rocket") == "Group 1=; Team Rocket=");
  CHECK(students_in("Name,ID\n1. Anna Li,17\n2. Sum,18\n3. Bo Ek,19") == "Anna Li=17; Sum=18; Bo Ek=19");
  CHECK(students_in("Cher,16\nSum Mean,17\nBo Ek,18") == "Cher=16; Sum Mean=17; Bo Ek=18");
  CHECK(students_in("Group,Name\n-,Anna Li\n-,Bo Ek\nLate,Cy Do") == "Anna Li=; Bo Ek=; Cy Do=");
  CHECK(students_in("Ann Ali\nAnna Li") == "Ann Ali=; Anna Li=");
  CHECK(students_in("Li, Anna\nEk, Bo\nCher") == "Li, Anna=; Ek, Bo=; Cher=");
  CHECK(students_in("Name\nLi, Anna\n\"Ek, \"\"Bo\"\"\"") == "Li, Anna=; Ek, \"Bo\"=");
}

TEST_CASE("class list: a number that a spreadsheet has formatted is not misread") {
  CHECK(students_in("Anna Li;1 017\nBo Ek;1 018") == "Anna Li=1 017; Bo Ek=1 018");
  for (const std::string text :
       {"Name,ID\nAnna Li,2.021E+11", "Bo Ek;18\nAnna Li;2,021E+11", "Name,ID\nAnna Li,2.021e+11"})
    CHECK_MESSAGE(students_in(text).find("may have lost digits") != std::string::npos, text);
}

TEST_CASE("class list: an ID or an address on a student's line is no part of the name") {
  for (const std::string text :
       {"Anna Li (s117)\nBo Ek [s118]", "s117 Anna Li\ns118 Bo Ek", "Name\nAnna Li - s117\nBo Ek - s118",
        "Anna Li <al@example.org>;s117\nBo Ek be@example.org;s118"})
    CHECK_MESSAGE(students_in(text) == "Anna Li=s117; Bo Ek=s118", text);
  CHECK(students_in("Anna Li <al@example.org>\nBo Ek <be@example.org>") == "Anna Li=; Bo Ek=");
  CHECK(students_in("Anna Li(ID: 1001)\nBo Ek<be@example.org>") == "Anna Li=1001; Bo Ek=");
  CHECK(students_in("1001 Anna Li\n1002 Lestari") == "Anna Li=1001; Lestari=1002");
  CHECK(students_in("Anna Li (2024)\nBo Ek (2024)") == "Anna Li (2024)=; Bo Ek (2024)=");
  CHECK(students_in("Anna Li\nBo Ek (1002)") == "Anna Li=; Bo Ek=1002");
  CHECK(students_in("Student 101\nStudent 102") == "Student 101=; Student 102=");
}

TEST_CASE("class list: a line that stands out is refused, and the remedy that the error names works") {
  struct Case {
    const char *text, *error, *remedy, *corrected;
  };
  for (const Case& one : std::initializer_list<Case>{
           {"Lestari\nAnna Li\nBo Ek", "Line 1: 'Lestari' could be", "the heading Name.",
            "Name\nLestari\nAnna Li\nBo Ek"},
           {"Anna Li\nAnna Li 2\nBo Ek", "Line 2: 'Anna Li 2' could be", "the heading Name.",
            "Name\nAnna Li\nAnna Li 2\nBo Ek"},
           {"Distributed Systems\n\nAnna Li\nBo Ek\nCy Do", "Line 1: 'Distributed Systems' could be", "'# '",
            "# Distributed Systems\n\nAnna Li\nBo Ek\nCy Do"},
           {"Anna Li,17\nBo Ek\nCy Do,19", "Line 2: 'Bo Ek' could be", "the headings Name and ID.",
            "Name,ID\nAnna Li,17\nBo Ek\nCy Do,19"},
           {"Name\nMorning Group\nAnna Li\nBo Ek", "Line 2: 'Morning Group' could be", "number them",
            "Name\n1. Morning Group\n2. Anna Li\n3. Bo Ek"},
           {"anna.li\nbo.ek\nbo.ek2", "Line 3: 'bo.ek2' has a digit", "the heading Name.",
            "Name\nanna.li\nbo.ek\nbo.ek2"}}) {
    const std::string error = students_in(one.text);
    CHECK_MESSAGE(error.starts_with(one.error), error);
    CHECK_MESSAGE(error.find(one.remedy) != std::string::npos, error);
    CHECK(required(grading::read_class_list(one.corrected)).size() == 3);
  }
}

TEST_CASE("class list: blank lines, comments and unusual names do not make an ordinary list doubtful") {
  for (const std::string text :
       {"Anna Li\n\nBo Ek\n\nCy Do\n\nDi Wu", "Anna Li\nBo Ek\n\nCy Do\nDi Wu",
        "\nAnna Li\nBo Ek\nCy Do\n\nDi Wu", "# Group A\nAnna Li\n# Group B\nBo Ek\nCy Do\nDi Wu",
        "Name\nAnna Li\nFriday Okafor\nCy Do\nDi Wu",
        "Lestari,l@example.org\nAnna Li,a@example.org\nBo Ek,b@example.org\nCy Do,c@example.org"})
    CHECK_MESSAGE(required(grading::read_class_list(text)).size() == 4, text);
}

TEST_CASE("class list: text that could mean two things is refused with its line") {
  for (const auto& bad : std::initializer_list<std::pair<const char*, const char*>>{
           {"", "The class list has no students"},
           {"Nombre,Clave\nAnna Li,17", "Line 1: This could be a heading"},
           {"Anna Li\nName\nBo Ek", "Line 1: This could be a title"},
           {"Tutorial A\nAnna Li\nCy Do\n\nTutorial B\nBo Ek", "Line 1: 'Tutorial A' could be a title"},
           {"Name\nAnna Li\nLab 2 Monday\nBo Ek", "Line 3: 'Lab 2 Monday' could be a title"},
           {"Distributed Systems 2026\nAnna Li\nBo Ek", "Line 1: 'Distributed Systems 2026' could be"},
           {"Anna Li\nBo Ek\nAntal: 2", "Line 3: 'Antal: 2' could be"},
           {"Name\nAnna Li\nBo Ek\nTotal: 2 enrolled", "Line 4: 'Total: 2 enrolled' could be"},
           {"Total students,2\nAnna Li,17\nBo Ek,18", "Line 1: 'Total students' could be"},
           {"Course,ID2203\nAnna Li,17\nBo Ek,18", "Line 1: 'Course' could be"},
           {"Anna Li,17\nTotal,1\nBo Ek,18", "Line 2: 'Total' could be"},
           {"Group 1\nAnna Li\nGroup 2\nBo Ek\nTotal 2", "Line 1: 'Group 1' could be"},
           {"Group 1\nGroup 2\nTotal 2", "Line 3: 'Total 2' could be"},
           {"1. Anna Li\n2. Bo Ek\n25 enrolled", "Line 3: This could be a title, a total"},
           {"1 Anna Li\n2 Bo Ek\n25 enrolled", "Line 3: This could be a title, a total"},
           {"1. Anna Li\n3 Bo Ek\n4 Cy Do\n5 Di Wu", "Line 2: This could be a title, a total"},
           {"Name,ID\nTotal students,2\nAnna Li,17\nBo Ek,18", "Line 2: 'Total students' could be"},
           {"Name\n- Anna Li\n- Bo Ek\n- Total: 2", "Line 4: 'Total: 2' could be"},
           {"Name\n1 Anna Li\n2 Bo Ek\n3 students", "Line 4: 'students' could be"},
           {"Name,ID\nAnna Li,17\nCount,1\nBo Ek,18", "Line 3: 'Count' could be"},
           {"Name,ID\nAnna Li,17\nTotal,1", "Line 3: 'Total' could be"},
           {"Our class\n1. Anna Li\n2. Bo Ek", "Line 1: This could be a title, a total"},
           {"Anna,Li,Physics", "Line 1: It is unclear which cells"},
           {"Anna Li,17,late\nBo Ek,18,", "Line 1: It is unclear which cells"},
           {"Name,ID\nLi, Anna,17", "Line 2: The row has more cells"},
           {"Name,Name\nAnna Li,Bo Ek", "Line 1: Two columns could hold the names"},
           {"Name,ID\n,17", "Line 2: The row has no name"},
           {"Name,Email\n,bo@example.org", "Line 2: The row has no name"},
           {"Last, James\nLi, Anna", "Line 1: No column has the first names"},
           {"Anna Li\nanna li", "Line 2: The name 'anna li' is also on line 1"},
           {"Anna Li,17\nBo Ek,017", "Line 2: The number '017' is also on line 1"}})
    CHECK_MESSAGE(students_in(bad.first).starts_with(bad.second), students_in(bad.first));
  CHECK(students_in("Name" + std::string(3'000, ',') + "\nAnna Li") ==
        "Line 1: The row has more than 2000 cells.");
  std::string many;
  for (size_t i = 0; i <= grading::kMaxStudents; ++i) many += concat("Student ", i, "\n");
  CHECK(students_in(many) == "A class list can have at most 1000 students.");
}

TEST_CASE("class list: names match by Unicode equivalence, in either case, but accents count") {
  using grading::comparable_name;
  for (const auto& [one, other] :
       std::initializer_list<std::pair<const char*, const char*>>{{"Zoë Müller", "ZOE\u0308 MU\u0308LLER"},
                                                                  {"Việt", "Vie\u0302\u0323t"},
                                                                  {"\u212bsa", "åsa"},
                                                                  {"Łukasz Dvořák", "łukasz DVOŘÁK"},
                                                                  {"Οδυσσέας", "ΟΔΥΣΣΈΑΣ"},
                                                                  {"Андрей", "АНДРЕИ\u0306"},
                                                                  {"김", "\u1100\u1175\u11b7"},
                                                                  {"ゴトウ", "コ\u3099トウ"}})
    CHECK(comparable_name(one) == comparable_name(other));
  CHECK(comparable_name("Zoë") != comparable_name("Zoe"));
}

TEST_CASE("class list: each student gets their best code, and a doubtful code goes to nobody") {
  Markbook book(ready_made("raft-elect"));
  std::string codes;
  for (const std::string& code :
       {code_of({"zoë o’neil"}, false), code_of({"O'Neil, ZOË", "17"}), code_of({"Zoë O'Neil", "17"}, false),
        code_of({"Bobby", "0018"}), code_of({"Al Wu"}), code_of({"Al Wu", "20"}, false),
        code_of({"Bo Ek", "21"}), code_of({"Stranger", "99"})})
    codes += code + "\n";
  REQUIRE(book.read_codes(concat(codes, "Cy Ng: ", code_of({"Cy Ng"}).substr(0, 30), "\nBest wishes")));
  book.advance(SIZE_MAX);
  const ClassResults results = match_class(
      book, required(grading::read_class_list("Zoë O'Neil,17\nBo Ek,18\nAl Wu,19\nAl Wu,20\nCy Ng,21")));
  std::string rows;
  for (const ClassRow& row : results.students)
    append_item(rows, "; ", goal_label(book, row), " ", row.attempts);
  CHECK(rows == "Reached 3; Reached 1; No code 0; Not reached 1; No code 0");
  CHECK(results.students[1].note == "The code has the name 'Bobby'.");
  CHECK(results.students[4].note.starts_with("A hand-in with this name was not marked"));
  REQUIRE(results.unmatched.size() == 3);
  CHECK(results.unmatched[0].note.starts_with("Several students"));
  CHECK(results.unmatched[1].note == "The name is on line 2 of the class list, but the number is on line 5.");
  CHECK(results.unmatched[2].note.starts_with("Nobody"));
  const std::string csv = class_csv(book, results);
  CHECK(std::count(csv.begin(), csv.end(), '\n') == 1 + 5 + 3);
}

TEST_CASE("class list: codes that disagree about their student are not merged") {
  const auto goals = [](const char* list, std::initializer_list<std::string> codes) {
    Markbook book(ready_made("raft-elect"));
    for (const std::string& code : codes) REQUIRE(book.read_codes(code));
    book.advance(SIZE_MAX);
    const ClassResults results = match_class(book, required(grading::read_class_list(list)));
    std::string rows;
    for (const ClassRow& row : results.students) rows += concat(goal_label(book, row), "; ");
    return concat(rows, results.unmatched.size(), " unmatched");
  };
  CHECK(goals("Anna Li,17\nRobert Ek,18", {code_of({"Anna Li", "17"}, false), code_of({"Bob Ek", "17"})}) ==
        "Not reached; No code; 1 unmatched");
  CHECK(goals("Anna Li", {code_of({"Anna Li", "17"}), code_of({"Anna Li", "99"})}) == "No code; 2 unmatched");
  for (const Student& other : {Student{"Anna Li", "71"}, Student{"Cy Do", "17"}})
    CHECK(goals("Anna Li,17", {code_of({"Bob Ek", "17"}), code_of(other, false)}) == "No code; 2 unmatched");
  CHECK(goals("Anna Li,17", {code_of({"Anna M. Li", "17"}), code_of({"Anna Li"}, false)}) ==
        "Reached; 0 unmatched");
  CHECK(goals("Anna Li,17", {code_of({"Cy Do", "17"}), code_of({"Anna Li"}, false)}) ==
        "Not reached; 1 unmatched");
  CHECK(goals("Li Wei\nWei Li", {code_of({"wei li"})}) == "No code; Reached; 0 unmatched");
}

TEST_CASE("class list: a first line without a code gets a note, unless the list shows that it is a student") {
  Markbook book(ready_made("raft-elect"));
  REQUIRE(book.read_codes(code_of({"Anna Li"})));
  book.advance(SIZE_MAX);
  const auto notes = [&](const char* list) {
    std::string all;
    for (const ClassRow& row : match_class(book, required(grading::read_class_list(list))).students)
      if (!row.note.empty()) append_item(all, "; ", row.student.name, ": ", row.note);
    return all;
  };
  CHECK(notes("Distributed Systems\nAnna Li\nBo Ek") ==
        "Distributed Systems: This line begins the class list. If it is a title, put '# ' before it.");
  for (const char* list :
       {"Anna Li\nBo Ek", "Name\nBo Ek\nAnna Li", "1. Bo Ek\n2. Anna Li", "Bo Ek,18\nAnna Li,17"})
    CHECK_MESSAGE(notes(list).find("title") == std::string::npos, std::string(list));
}

TEST_CASE("mark: a class list may lie among the hand-ins, and only a code that matches nobody fails") {
  const test::Folder folder;
  std::filesystem::create_directories(folder.file("in"));
  folder.write("in/class.csv", "Name,ID\nAnna Li,17\n=Bo,18\n");
  folder.write("in/codes.csv", concat("Name,Code\nAnna Li,", code_of({"Anna Li", "17"}), "\nBo,\n"));
  const auto mark = [&](std::string_view flag) {
    return test::call(folder,
                      concat("mark ", flag, " --assignment ", format_assignment(ready_made("raft-elect")),
                             " --class-list ", folder.file("in/class.csv"), " ", folder.file("in")));
  };
  const test::Outcome table = mark("");
  CHECK(table.exit == 0);
  CHECK(table.out.ends_with("1 of 2 students reached the goal. 1 student has no code.\n"));
  CHECK(mark("--csv").out.ends_with("\"'=Bo\",18,,,No code,,,,\r\n"));
  folder.write("in/late.txt", code_of({"Stranger"}));
  const test::Outcome json = mark("--json");
  CHECK(json.exit == 1);
  const auto report = nlohmann::json::parse(json.out);
  CHECK(report.at("students").at(0).at("result") == 0);
  CHECK(report.at("unmatched").at(0).at("name") == "Stranger");
  folder.write("in/class.csv", "Anna Li\nAnna Li\n");
  CHECK(mark("").exit == 2);
}

}  // namespace paxoscope::assignment::test_class_list
