// Importing codes from e-mails, exports and LMS downloads: every row and file is accounted for.
#include <regex>

#include "assignment/markbook.h"
#include "tests/lab/calling.h"
#include "tests/teaching/assignment/solutions.h"
#include "tests/text.h"

namespace paxoscope::assignment::test_importing {

/// The name puts an underscore and a hyphen into the code.
std::string code_of(int student) {
  return format_hand_in({assignment_id(ready_made("raft-elect")), {"Zoë ??? >>>", concat(student)}});
}

std::string result_code_of(const std::string& name) {
  return grading::submission_code({{{{9}, 1, 2}, 50}, name, {1, 2}});
}

/// Replaces $1 to $3 with those students' codes, and $X with a truncated one.
std::string with_codes(std::string text) {
  for (int i = 1; i <= 3; ++i) text = replace_all(text, concat("$", i), code_of(i));
  return replace_all(text, "$X", code_of(9).substr(0, 30));
}

/// Returns what the CSV export says about each row: "1 2 Rejected:Kim" has two results, and one problem.
std::string account_in(const std::string& csv) {
  // Only an assignment's result has a student number, and later a quoted file name.
  static const std::regex row(R"re(\n"'?([^"]*)",(?:(\d+),[^"\n]*"|,+(Rejected|Duplicate)))re");
  std::string account;
  for (std::sregex_iterator match(csv.begin(), csv.end(), row), end; match != end; ++match)
    account += concat(account.empty() ? "" : " ",
                      (*match)[2].matched ? match->str(2) : concat(match->str(3), ":", match->str(1)));
  return account;
}

std::string account_of(const std::string& text, std::string_view file = {}) {
  Markbook book(ready_made("raft-elect"));
  REQUIRE(book.read_codes(with_codes(text), {file}));
  book.advance(SIZE_MAX);
  return account_in(book.csv());
}

TEST_CASE("importing: a code survives whatever is inserted at any of its characters") {
  for (const char* inserted : {"\n",
                               "\r\n> > ",
                               "\r",
                               " ",
                               "=\r\n",
                               "<br />",
                               "<BR>\n",
                               "<wbr>",
                               "</p><p dir=\"ltr\">",
                               "</span><b>",
                               "<o:p></o:p>",
                               "<!-- x -->",
                               "&shy;",
                               "&#8203;",
                               "&nbsp;",
                               "&amp;shy;",
                               "&lt;br&gt;",
                               "\u00ad",
                               "\u200b",
                               "=C2=AD",
                               "<br=\n>",
                               "\\n",
                               "\\u003cwbr\\u003e",
                               "\\\n",
                               "**"}) {
    CAPTURE(std::string(inserted));
    const std::string hand_in = code_of(1), result = result_code_of("Zoë O'Neil-Li");
    std::string hand_ins, results;
    for (size_t i = 1; i < hand_in.size(); ++i) hand_ins += std::string(hand_in).insert(i, inserted) + "\n";
    for (size_t i = 1; i < result.size(); ++i) results += std::string(result).insert(i, inserted) + "\n";
    const auto marked = required(Markbook(ready_made("raft-elect")).read_codes(hand_ins));
    CHECK(marked.added + marked.duplicates == hand_in.size() - 1);
    CHECK(marked.rejected_codes + marked.rejected_rows == 0);
    const auto graded = required(grading::Gradebook().read_codes(results));
    CHECK(graded.added + graded.duplicates == result.size() - 1);
    CHECK(graded.rejected_codes + graded.rejected_rows == 0);
  }
}

TEST_CASE("importing: a code is read with its punctuation escaped") {
  const std::string hand_in = code_of(1), result = result_code_of("Zoë O'Neil-Li");
  REQUIRE(hand_in.find('_') != std::string::npos);
  REQUIRE(hand_in.find('-') != std::string::npos);
  for (const char* format : {"%%%02X", "%%%02x", "%%25%02X", "=%02X", "&#%d;", "&#x%x;", "\\%c", "\\u%04x"}) {
    CAPTURE(std::string(format));
    const auto escaped = [format](const std::string& code) {
      std::string text;
      for (const char c : code) {
        char escape[16];
        std::snprintf(escape, sizeof escape, format, c);
        text += std::isalnum(c) != 0 ? std::string(1, c) : escape;
      }
      return text;
    };
    CHECK(account_of("My code:" + escaped(hand_in)) == "1");
    grading::Gradebook gradebook;
    REQUIRE(required(gradebook.read_codes(escaped(result))).added == 1);
    CHECK(gradebook.students()[0].name == "Zoë O'Neil-Li");
  }
  CHECK(account_of(replace_all(replace_all(hand_in, "-", "\u2011"), ".", "\uff0e")) == "1");
}

TEST_CASE("importing: an empty, a truncated and a copied response are reported in every kind of table") {
  const std::string csv = "Name,Response\nAl,\nBo,$1\nCy,$X\nDi,$1\nEd,$2 $3\nFay,none\n";
  const std::string html = "<table><tr><td>" +
                           replace_all(replace_all(csv, "\n", "</td></tr><TR><td>"), ",", "</td>\n<td>") +
                           "</table>";
  const std::string objects =
      R"({"name":"Al","code":""},{"name":"Bo","code":"$1"},{"name":"Cy","code":"$X"},)"
      R"({"name":"Di","code":"$1"},{"name":"Ed","code":"$2","again":"$3"},{"name":"Fay","code":"none"})";
  for (const std::string& text :
       {csv, replace_all(csv, ",", "\t"), replace_all(csv, ",", ", "), replace_all(csv, "\n", "\r"),
        "\xef\xbb\xbfsep=;\r\nWeek 3;\r\n\r\n" + replace_all(csv, ",", ";") + ";\n",
        "\"" + replace_all(replace_all(csv, ",", "\",\""), "\n", "\"\n\"") + "\"",
        "| " + replace_all(replace_all(csv, ",", " | "), "\n", " |\n|---|---|\n| "), html,
        csv + "Name,Response\n",
        std::string("Response,Name\n,Al\n$1,Bo\n$X,Cy\n$1,Di\n$2 $3,Ed\n,Fay none\n"), csv.substr(14),
        "[[" + objects + "]]", R"({"title":"Week 3","rows":[)" + replace_all(objects, ",", ",\n  ") + "]}",
        replace_all(objects, "},", "}\n"), replace_all(replace_all(objects, "},", "}\n"), "$X\"}", "$X"),
        "[[\"" + replace_all(replace_all(csv, ",", "\",\""), "\n", "\"],[\"") + "\"]]",
        std::string(R"({"Al":"","Bo":"$1","Cy":"$X","Di":"$1","Ed":"$2 $3","Fay":"none"})")}) {
    CAPTURE(text);
    CHECK(account_of(text) == "1 2 3 Rejected:Al Rejected:Cy Duplicate:Di Rejected:Fay none");
  }
}

TEST_CASE("importing: no row is swallowed by its neighbour") {
  const std::string code = code_of(1);
  CHECK(account_of("Al,\"oops\nBo,\nCy,\"$1\"\n") == "1 Rejected:Bo");
  CHECK(account_of("Name,Code\nAl,\"Hello,\n" + code.substr(0, 9) + "\n" + code.substr(9) + "\nAl\"\nBo,") ==
        "1 Rejected:Bo");
  CHECK(account_of("Name,Code\nAl," + code.substr(0, 9) + "\n" + code.substr(9) + "\nBo,\n") ==
        "1 Rejected:Bo");
  CHECK(account_of("Al,$X\n0123456789abcdef0123456789,\nCy,$1") ==
        "1 Rejected:Al Rejected:0123456789abcdef0123456789");
  CHECK(account_of(concat("Al,", code.substr(0, code.size() - 1), "\n", code.substr(code.size() - 1),
                          ",Bo,\n", "Cy,$2"))
            .ends_with(" Bo"));
  CHECK(account_of("<table><tr><td>Name<td>Code<tr><td>Al<td><tr><td>Bo<td>$1") == "1 Rejected:Al");
  CHECK(account_of("s1,sorry\ns2,$1") == "1 Rejected:s1 sorry");
  CHECK(account_of("Al: $1\nBo:\nCy: $2\nDi: $1") == "1 2 Rejected:Bo: Duplicate:Di:");
  CHECK(account_of("# Week 3\nAl:\nBo: $1\nCy: $2\nDi:\nEd:") ==
        "1 2 Rejected:Al: Rejected:Di: Rejected:Ed:");
  CHECK(account_of("Al $1\nBo YQ==\nCy $2") == "1 2 Rejected:Bo YQ==");
  CHECK(account_of("[[Week 3]]\nAl,$1\nBo,\nCy,$1") == "1 Rejected:Bo Duplicate:Cy");
  CHECK(account_of("# Exported\nWeek 3\nResponse\n$1\nnone", "export.CSV") == "1 Rejected:none");
  CHECK(account_of("Hi,\nit is " + code.substr(8) + "\nBye") == "Rejected:it is");
  CHECK(account_of("Al," + result_code_of("Al") + "\nBo,$1") == "1 Rejected:Al");
}

TEST_CASE("importing: no student above the first code is taken for a heading") {
  for (const char* headings :
       {"Name,Code,\n", ",Code\n", "Name,Code\n\n", "#Name,Code\n", "Week 3\nName,Code\n",
        "# Week 3, group 1, late, all\nName,Code\n", "Week 3,\n\nName,Code\n", "Week 3,\nName,Code\n"}) {
    for (const char* line_end : {"\n", "\r\r\n"}) {
      const std::string text =
          replace_all(concat(headings, "Al,\nBo,sorry,ill\nCy,$1\nDi,$2"), "\n", line_end);
      CAPTURE(text);
      CHECK(account_of(text) == "1 2 Rejected:Al Rejected:Bo sorry ill");
    }
  }
  CHECK(account_of("Al,\nBo,sorry\nCy,$1") == "1 Rejected:Al Rejected:Bo sorry");
  CHECK(account_of("Response\n\nnone\n$1", "export.csv") == "1 Rejected:none");
  CHECK(account_of("Week 3,,\nName,Group,Code\nAl,A,\nBo,B,$1") == "1 Rejected:Al A");
}

TEST_CASE("importing: a line of plain text is mentioned, but is not a rejected student") {
  for (const char* rows :
       {"Al $1\nBo $2\n", "Al,$1\nBo,$2\n", "Al, $1\nBo, $2\n", "Name\tCode\nAl\t$1\nBo\t$2\n"})
    for (const char* greeting : {"Thanks, and best wishes", "Best wishes"}) {
      Markbook book(ready_made("raft-elect"));
      REQUIRE(book.read_codes(with_codes(concat(rows, greeting))));
      CHECK_MESSAGE(!book.ledger().has_problems(), concat(rows, greeting));
      CHECK(book.ledger().entries().back().label.ends_with("wishes"));
    }
}

TEST_CASE("importing: a form's fields and a table's averages are not students") {
  const std::string form = "Name:\tAl\nNumber:\t1\nCode:\t$1\nDate:\t1 May\nComments:\tnone\n";
  CHECK(account_of(form) == "1");
  CHECK(account_of(form + "Name:\tBo\nCode:\t").find("Rejected:Name: Bo") != std::string::npos);
  CHECK(account_of("Al:\t$1\nBo:\tnone") == "1 Rejected:Bo: none");
  CHECK(account_of("Name,Grade,Code\nAl,-,$1\n\"Overall average\",-,") == "1");
  Markbook book(ready_made("raft-elect"));
  REQUIRE(book.read_codes(with_codes(replace_all(form, "Code", "Kod")), {.file = "al.txt", .owner = "al"}));
  CHECK_FALSE(book.ledger().has_problems());
}

TEST_CASE("importing: a duplicate names the row that had the code first, which may be the copy") {
  Markbook book(ready_made("raft-elect"));
  REQUIRE(book.read_codes(with_codes("Student,Response\nKim,$1\nLee,$1\n")));
  const grading::UnmarkedEntry& duplicate = book.ledger().entries().back();
  CHECK(duplicate.label == "Lee");
  CHECK(duplicate.reason.starts_with("The code repeats the one from line 2 (the row 'Kim'), which"));
}

TEST_CASE("importing: an e-mail may repeat its own code, but not another e-mail's") {
  const std::string al = "From: al\nHello,\n$1\nThanks\n", bo = "From: bo\nHello,\n$2\nThanks\n";
  CHECK(account_of(al + "> $1\n" + bo) == "1 2");
  CHECK(account_of(al + "Once more: $1\n" + bo) == "1 2");
  CHECK(account_of(al + replace_all(bo, "$2", "$1")) == "1 Duplicate:");
  CHECK(account_of(al + replace_all(bo, "$2", "> $1")) == "1 Duplicate:");
  CHECK(account_of("Hello,\n$1\nAl\n\nHello,\n$1\nBo") == "1 Duplicate:");
}

TEST_CASE("importing: a long row's label keeps both ends") {
  const std::string middle = replace_all(std::string(100, 'e'), "e", "ë");
  const std::string account = account_of(concat("17,", middle, ",Al,$1\n18,", middle, ",Bo Li,"));
  CHECK(account.starts_with("1 Rejected:18 ë"));
  CHECK(account.find("ë ... ë") != std::string::npos);
  CHECK(account.ends_with("ë Bo Li"));
}

TEST_CASE("importing: a code corrects the row that had a remark, and no other row") {
  for (const auto& [first, correction] : {std::pair{"Name,Code\nBo,-\nAl,$1\nBo Li,", "Bo,$2"},
                                          {"Al,$1\nBo,sorry\nBo Li,", "Name,Code\nBo,here it is: $2"}}) {
    const std::string first_import =
        first;  // Clang 14 cannot capture a structured binding, which CAPTURE would do.
    CAPTURE(first_import);
    Markbook book(ready_made("raft-elect"));
    REQUIRE(book.read_codes(with_codes(first)));
    REQUIRE(book.read_codes(with_codes(correction)));
    const std::string account = account_in(book.csv());
    CHECK(account.find("Rejected:Bo Li") == account.rfind("Rejected:"));
    CHECK(account.starts_with("Rejected:Bo Li"));
  }
}

TEST_CASE("importing: the text around a code is no problem") {
  const std::string link = format_assignment(ready_made("raft-elect"));
  for (const std::string& text : std::vector<std::string>{
           "Hello,\nHere it is, $1\nThanks,\nAl", "$1\n\n<p>$1</p>", "Name,Paste your code (PXA1.)\nAl,$1",
           "<p>Hello,&nbsp;</p>\n<p>Code:&nbsp;$1</p>\n<p>Thanks,&nbsp;Al</p>",
           "<a href=\"https://example.org/#$1\">" + code_of(1).substr(0, 20) + "...</a>",
           "<table><tr><th>Name<td>Al<tr><th>Response<td>$1<tr><th>Date<td>Today</table>",
           R"({"name": "Al", "comments": [], "body": "<p>$1<\/p>"})",
           "$1\n> " + link.substr(0, 60) + "\n> " + link.substr(60)}) {
    CAPTURE(text);
    CHECK(account_of(text) == "1");
  }
}

TEST_CASE("importing: a problem stays in the table until a later paste corrects its row") {
  Markbook book(ready_made("raft-elect"));
  const auto paste = [&](const std::string& text) {
    const std::string left = required(book.read_codes(with_codes(text))).rejected_text;
    book.advance(SIZE_MAX);
    return left;
  };
  CHECK(paste("Name,Code\nAl,$1\nBo,\nCy,$X\n") == with_codes("Bo,\nCy,$X\n"));
  paste("Cy,$2");
  CHECK(account_in(book.csv()) == "1 2 Rejected:Bo");
  paste("Name,Code\nAl,$1\nBo,$1\nCy,$2\n");
  CHECK(account_in(book.csv()) == "1 2 Duplicate:Bo");
  paste("Bo,$3");
  CHECK(account_in(book.csv()) == "1 2 3");
}

TEST_CASE("importing: an exam's table accounts for its rows too") {
  grading::Gradebook gradebook;
  const std::string code = result_code_of("Al");
  REQUIRE(gradebook.read_codes(concat("Name,Code\nAl,", code, "\nBo,\nCy,", code, "\nDi,", code_of(1))));
  while (!gradebook.advance()) continue;
  const std::string csv = gradebook.csv();
  CHECK(account_in(csv) == "Rejected:Bo Duplicate:Cy Rejected:Di");
  CHECK(csv.find("Q2,Note\r\n") != std::string::npos);
  CHECK(csv.find("\"Bo\",,,,Rejected,,,\"Line 3: The row has no result code.") != std::string::npos);
  CHECK(csv.find("an assignment's hand-in code") != std::string::npos);
}

/// A download of files in a directory, and what `mark` makes of it.
struct Download {
  test::Folder folder;

  void add(const std::string& name, const std::string& content) const {
    std::filesystem::create_directories(std::filesystem::path(folder.file("in/" + name)).parent_path());
    folder.write("in/" + name, with_codes(content));
  }
  [[nodiscard]] test::Outcome mark(std::string_view flag) const {
    return test::call(folder, concat("mark ", flag, " --assignment ",
                                     format_assignment(ready_made("raft-elect")), " ", folder.file("in")));
  }
  /// Returns the names of the files in one of the JSON report's lists.
  [[nodiscard]] std::vector<std::string> files(const char* list) const {
    const auto report = nlohmann::json::parse(mark("--json").out);
    std::vector<std::string> names;
    for (const auto& entry : report.at(list))
      names.push_back(entry.at("file").get<std::string>().substr(folder.file("in/").size()));
    return names;
  }
};

TEST_CASE("mark: an LMS's own files are ignored, unless they are all that a student has") {
  // The first file has a code, the last is another student's without one, and the others are to be ignored.
  const std::vector<std::vector<std::string>> layouts = {
      {"T_al_attempt_2026-01-02-03-04-05_code.txt", "T_al_attempt_2026-01-02-03-04-05.txt",
       "T_bo_attempt_2026-01-02-03-04-05.txt"},
      {"T_al_poging_2026-01-02-03-04-05.txt", "T_al_poging_2026-01-02-03-04-05_a.png",
       "T_bo_poging_2026-01-02-03-04-05.txt"},
      {"Al_1_assignsubmission_file/code.txt", "Al_1_assignsubmission_onlinetext/onlinetext.html",
       "Bo_2_assignsubmission_file/a.png"},
      {"al_1001_text.html", "al_1001_77001_notes.txt", "bo_LATE_1002_77002_code.txt"},
      {"1001-500 - Al - May 1/code.txt", ".DS_Store", "Thumbs.db", "index.html",
       "1002-500 - Bo - May 1/index.html"},
      {"Li, Al(al)/Submission attachment(s)/code.txt", "Li, Al(al)/timestamp.txt", "grades.csv",
       "Li, Bo(bo)/timestamp.txt"},
      {"al/code.txt", "al/receipt.txt", "bo/receipt.txt"}};
  for (const std::vector<std::string>& files : layouts) {
    CAPTURE(files.front());
    const Download download;
    download.add(files.front(), "$1");
    download.add("cy.txt", "$2");
    const std::vector<std::string> extras(files.begin() + 1, files.end() - 1);
    // Latin-1, a video, and plain text.
    for (const std::string& content :
         {std::string("Zo\xeb"), std::string("\0\0\0 ftypmp42", 12), std::string("Submitted on time")}) {
      for (const std::string& name : extras) download.add(name, content);
      CHECK(download.mark("").exit == 0);
    }
    download.add(files.back(), "Submitted on time");
    CHECK(download.files("rejected") == std::vector{files.back()});
    CHECK(download.files("ignored") == extras);
  }
}

TEST_CASE("mark: only another student's repeat of a code is a problem") {
  const Download download;
  download.add("Al_1_assignsubmission_file/code.txt", "$1");
  download.add("Al_1_assignsubmission_onlinetext/onlinetext.html", "<p>$1</p>");
  download.add("index.html", "<table><tr><td>Al<td>$1<tr><td>Bo<td>$2<tr><td>Cy<td></table>");
  download.add("Bo_2_assignsubmission_file/code.txt", "$2");
  CHECK(download.mark("").exit == 0);
  download.add("export.csv", "Name,Code\nDi,$3\nEd,$3\n");
  const test::Outcome table = download.mark("");
  CHECK(table.exit == 1);
  CHECK(std::regex_search(table.out, std::regex("\nDuplicate +Ed .*export.csv, line 3")));
  const auto rejected = nlohmann::json::parse(download.mark("--json").out).at("rejected");
  REQUIRE(rejected.size() == 1);
  CHECK(rejected[0].at("row") == "Ed");
  CHECK(rejected[0].at("duplicate_of").at("line") == 2);
}

TEST_CASE("mark: names that only resemble an LMS's hide nobody, and neither does an entry that is no file") {
  const Download download;
  download.add("hw_2026_1001_al.txt", "$1");
  download.add("hw_2026_1002_bo.txt", "$2");
  download.add("hw_2026_1003_cy.txt", "Sorry");
  download.add("fay.txt", "I could not upload hand-in.txt");
  download.add("hand-in.txt", code_of(4));
  download.add("zipped.zip", "PK\3\4 $3");
  std::filesystem::create_directory(download.folder.file("in/di"));
  std::filesystem::create_symlink("missing", download.folder.file("in/ed.txt"));
  CHECK(download.files("rejected") ==
        std::vector<std::string>{"di", "ed.txt", "fay.txt", "hw_2026_1003_cy.txt", "zipped.zip"});
}

TEST_CASE("mark: a class whose files look like one student's still has its copies and gaps reported") {
  for (const char* prefix : {"Consensus, week 3 (2026)/", "Raft, part(1)/", "submission_1/",
                             "submission_12345/", "cs_101_2026001_", "cs_2026_1001_"}) {
    CAPTURE(std::string(prefix));
    const auto name = [prefix](const char* student) { return concat(prefix, student, ".txt"); };
    const Download download;
    download.add(name("al"), "$1");
    download.add(name("bo"), "$1");
    download.add(name("hw_cy_2026-01-02"), "Sorry");
    const std::vector<std::string> expected = {name("bo"), name("hw_cy_2026-01-02")};
    CHECK(download.files("rejected") == expected);
    download.add(name("di"), "$2");
    download.add("ed.txt", "$3");
    CHECK(download.files("rejected") == expected);
  }
}

TEST_CASE("mark: a note that names another file is rejected, and so is a directory of system files") {
  const Download download;
  download.add("al.txt", "Sorry, I forgot to attach code.txt");
  download.add("bo/.DS_Store", "");
  download.add("code.txt", "$1");
  download.add("cy/Thumbs.db", "");
  CHECK(download.files("rejected") == std::vector<std::string>{"al.txt", "bo", "cy"});
}

TEST_CASE("mark: a file that is not UTF-8 is rejected, unless the system has made it") {
  const Download download;
  download.add("excel.csv", with_codes("\uFEFFName,Code\r\nAl,$1\r\nZoë,\r\n"));
  CHECK(account_in(download.mark("--csv").out) == "1 Rejected:Zoë");
  download.add("windows.csv", with_codes("Name,Code\r\n\x8aimon,$2\r\n"));
  download.add("desktop.ini", std::string("\xff\xfe[\0", 4));
  CHECK(download.files("ignored") == std::vector<std::string>{"excel.csv", "desktop.ini"});
  CHECK(download.mark("--csv").err.find("windows.csv: On line 2, the text is not UTF-8 (byte 0x8a)") !=
        std::string::npos);
}

TEST_CASE("mark: a file that is not UTF-8 is rejected if it is a student's only one, or a table of codes") {
  const Download download;
  download.add("Al_1_assignsubmission_file/code.txt", "$1");
  download.add("Al_1_assignsubmission_file/copy.txt", "Zo\xeb $1");
  download.add("Bo_2_assignsubmission_file/code.txt", "Zo\xeb $2");
  download.add("grades.csv", "Name,Code\nZo\xeb,$3\n");
  CHECK(download.files("rejected") ==
        std::vector<std::string>{"Bo_2_assignsubmission_file/code.txt", "grades.csv"});
  CHECK(download.files("ignored") == std::vector<std::string>{"Al_1_assignsubmission_file/copy.txt"});
}

TEST_CASE("mark: a file full of damaged codes gives a short report that counts them all") {
  const Download download;
  std::string damaged;
  for (int i = 0; i < 5000; ++i) damaged += "PXA1.a\n";
  download.add("codes.txt", damaged + "$1");
  for (const char* flag : {"", "--csv", "--json"}) {
    const test::Outcome outcome = download.mark(flag);
    CHECK(outcome.out.size() + outcome.err.size() < 40'000);
  }
  CHECK(download.mark("").out.find("0 duplicates, 5000 rejected") != std::string::npos);
}

}  // namespace paxoscope::assignment::test_importing
