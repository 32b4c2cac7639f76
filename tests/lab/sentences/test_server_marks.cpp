// How authored text marks its servers, and how text without marks gets them.
#include "base/rng.h"
#include "base/text.h"
#include "engine/file/bare_letters.h"
#include "engine/file/lesson_text.h"
#include "engine/file/server_marks.h"
#include "engine/file/warnings.h"
#include "engine/file/writer.h"
#include "lesson/check.h"
#include "tests/lab/fixture.h"
#include "tests/server_letters.h"

namespace paxoscope::test::server_marks_test {

std::vector<std::string> three_names() {
  return {"S1", "S2", "S3"};
}

MarkedText marked(std::string_view text, std::string_view command = "",
                  std::vector<std::string> names = three_names()) {
  TextSubject subject(std::move(names));
  subject.add_command(command);
  return mark_bare_servers(text, subject);
}

Scenario with_title(const std::string& head, const std::string& title) {
  return load(
      concat("title = 'x'\nduration = '1s'\n", head, "\n[[step]]\nat = '1ms'\nsay = \"", title, "\""));
}

TEST_CASE("server marks: naming changes only what is marked") {
  struct Piece {
    const char* written;
    const char* shown;
  };
  const std::vector<Piece> pieces = {{"**A**", "**S1**"},
                                     {"**C**'s", "**S3**'s"},
                                     {"**B′**", "**S2′**"},
                                     {"`5·B`", "`5·S2`"},
                                     {"C.2#3", "S3.2#3"},
                                     {"`next[B]`", "`next[S2]`"},
                                     {"**only **B** knows**", "**only S2 knows**"},
                                     {"**N**", "**N**"},
                                     {"**AB**", "**AB**"},
                                     {"A", "A"},
                                     {"server B", "server B"},
                                     {"C's", "C's"},
                                     {"Q&A", "Q&A"},
                                     {"C#", "C#"},
                                     {"[B]", "[B]"},
                                     {"`x=B`", "`x=B`"},
                                     {"x·B", "x·B"},
                                     {"S2", "S2"},
                                     {"leads.", "leads."}};
  for (uint64_t seed = 1; seed <= 500; ++seed) {
    Rng rng(seed);
    std::string written;
    std::string shown;
    for (uint64_t count = 1 + rng.below(8); count > 0; --count) {
      const Piece& piece = pieces[rng.below(pieces.size())];
      append_item(written, " ", piece.written);
      append_item(shown, " ", piece.shown);
    }
    REQUIRE(named_text(written, three_names()) == shown);
  }
  CHECK(named_label("**B** tells **all**", three_names()) == "S2 tells **all**");
}

TEST_CASE("server marks: a claim's servers get their names, and its values do not") {
  CHECK(named_claim("holds A,B B", three_names()) == "holds S1,S2 B");
  CHECK(named_claim("ballot C 2·B", three_names()) == "ballot S3 2·S2");
  CHECK(named_claim("left B votes for A", three_names()) == "left S2 votes for S1");
  CHECK(named_claim("only A,B can be chosen", three_names()) == "only A,B can be chosen");
  CHECK(named_action("propose A the-longest-key-there=B", three_names()) ==
        "propose S1 the-longest-key-there=B");
  CHECK(named_action("partition A,B|C", three_names()) == "partition S1,S2|S3");
}

TEST_CASE("server marks: a bare letter is marked only if it must be a server") {
  for (const char* kept : {"A leader fails. A process waits.",
                           "A committed entry stays",
                           "x=B and A=1",
                           "`B`",
                           "a B-tree",
                           "B2, D and Bé",
                           "A `PreVote` round",
                           "A 3-node cluster",
                           "A series of votes",
                           "Q&A on the C++ lab",
                           "C# or B.Sc.",
                           "20 °C",
                           "5 $B or A€",
                           "@B",
                           "B%",
                           "C®",
                           "the U.S.A.",
                           "I/O and N/A",
                           "rule S1",
                           "x=S2",
                           "A crash loses it",
                           "A first attempt",
                           "A reply arrives"}) {
    CHECK(marked(kept).text == kept);
    CHECK_MESSAGE(marked(kept).ambiguous.empty(), std::string(kept));
  }
  for (const char* unclear : {"Appendix B", "Plan B fails", "options A and B", "the C language",
                              "A lost Request", "client C's write"}) {
    CHECK(marked(unclear).text == unclear);
    CHECK_MESSAGE(!marked(unclear).ambiguous.empty(), std::string(unclear));
  }
  CHECK(marked("A leads. A committed entry 3, and **S2** has `2·S3`.").text ==
        "**A** leads. **A** committed entry 3, and **B** has `2·C`.");
  CHECK(marked("A/B, B+C and B#2 at S3.").text == "**A**/**B**, **B**+**C** and B#2 at **C**.");
  CHECK(marked("A⇒B、then C\u202f!").text == "**A**⇒**B**、then **C**\u202f!");
  CHECK(marked("server B learned B from C", "x=B").text == "server **B** learned B from **C**");
  CHECK(marked("It tells A B is down in `next[S2]`").text == "It tells **A** **B** is down in `next[B]`");
  CHECK(marked("**a** sends a write to 2", "", {"a", "2"}).text == "**A** sends a write to 2");
  CHECK(named_label(marked("Only *B* and 2*C").text, three_names()) == "Only *S2* and 2*S3");
}

TEST_CASE("server marks: a name in lower case is a server, unless it is a common word") {
  const std::vector<std::string> names{"fra", "on", "s"};
  CHECK(marked("fra crashes, and s waits on fra's vote", "", names).text ==
        "**A** crashes, and **C** waits on **A**'s vote");
  CHECK(marked("x=fra in `fra`", "", names).text == "x=fra in `fra`");
}

TEST_CASE("server marks: a file with names gets them when it loads, unless it says that it has them") {
  const std::string names = "[cluster]\nnames = 'S1'";
  CHECK(with_title("", "B crashes").steps[0].title == "B crashes");
  CHECK(with_title(names, "B crashes").steps[0].title == "**B** crashes");
  const Scenario doubtful = with_title(names, "A lost S2");
  CHECK(doubtful.ambiguous_letters == std::vector<std::string>{"A lost"});
  CHECK(load(*write_scenario(doubtful)).steps[0].title == doubtful.steps[0].title);
  const Scenario exact = with_title("marks_servers = true\n" + names, "Written in C");
  CHECK(load(*write_scenario(exact)).steps[0].title == "Written in C");

  std::string longest;
  while (longest.size() < 120) longest += "B and ";
  const Scenario converted = with_title(names, longest);
  REQUIRE(converted.steps[0].title.size() > 120);
  CHECK(load(*write_scenario(converted)).steps[0].title == converted.steps[0].title);
  CHECK_FALSE(load_scenario(
      concat("title = 'x'\nduration = '1s'\n[[step]]\nat = '1ms'\nsay = '", longest, "x'"), "x"));
}

TEST_CASE("server marks: a letter after a preposition gets the server's name, with a warning") {
  const std::string names = "[cluster]\nnames = 'S1'";
  const Scenario doubtful = with_title(names, "Written in C, ported to B, kept in C");
  CHECK(doubtful.steps[0].title == "Written in **C**, ported to **B**, kept in **C**");
  CHECK(scenario_warnings(doubtful, "raft") ==
        std::vector<std::string>{"'in C' is shown as 'in S3', and 'to B' as 'to S2'; to keep a letter, set "
                                 "marks_servers = true and mark each server, as in **A**"});
  for (const char* clear :
       {"B crashes", "Written in **C**", "Written in S3", "It is in C's log", "Sent to server B"})
    CHECK_MESSAGE(scenario_warnings(with_title(names, clear), "raft").empty(), std::string(clear));
  for (const std::string& head :
       {"marks_servers = true\n" + names, std::string("[cluster]\nnames = ['X', 'Y', 'C']")})
    CHECK_MESSAGE(scenario_warnings(with_title(head, "Written in C"), "raft").empty(), head);
}

TEST_CASE("server marks: our own scenarios mark all of their servers") {
  std::vector<std::string> names;
  for (ServerId server = 1; server <= kMaxServers; ++server) names.push_back(concat("z", server));
  for (const char* directory : {"", "released/", "broken/"})
    for (const std::string& id : scenario_ids(directory)) {
      CAPTURE(id);
      Scenario scenario = load_file(id);
      Scenario converted = scenario;
      mark_bare_servers(converted);
      CHECK(converted.ambiguous_letters.empty());
      scenario.marks_servers = true;
      CHECK(*write_scenario(converted) == *write_scenario(scenario));
      Scenario named = with_named_texts(scenario, names);
      for_each_text(named, [](std::string& text, TextKind /*kind*/) {
        std::replace(text.begin(), text.end(), 'A',
                     'a');  // The checks above cover it, and it is also the article.
        CHECK_MESSAGE(!has_server_letter(text, 'H'), text);
      });
    }
}

TEST_CASE("server marks: a lesson with a series of names may imagine more servers") {
  Scenario lesson = load_file("raft-one-entry");
  lesson.world.names = three_names();
  lesson.steps[told_steps(lesson)[0]].text = "If D and E joined, nothing would change.";
  CHECK(check_lesson(load(*write_scenario(lesson)), 1).empty());
  lesson.world.names.clear();
  lesson.steps[told_steps(lesson)[0]].text = "**D** has joined.";
  CHECK(check_lesson(load(*write_scenario(lesson)), 1).size() == 1);
}

}  // namespace paxoscope::test::server_marks_test
