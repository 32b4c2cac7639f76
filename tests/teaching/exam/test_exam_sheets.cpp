// Printed exam sheets, and what questions say about their protocol and their votes.
#include <doctest/doctest.h>

#include <string>
#include <utility>

#include "base/text.h"
#include "exam/exam.h"
#include "exam/kind_numbers.h"
#include "exam/marked_html.h"
#include "exam/new_views.h"
#include "exam/sheets.h"
#include "tests/text.h"

namespace paxoscope::exam {
namespace {

TEST_SUITE("exam") {
  TEST_CASE("the sheets offered during an exam have none of its questions") {
    // Only 50 easy questions about quorum sizes exist, so merely continuing with later seeds would repeat the
    // exam's.
    const Plan plan{{9}, 3, 10, false, Level::easy};
    const std::string own = write_sheets(plan, 1), other = write_other_sheets(plan, 6);
    Drawer drawer(plan);
    while (drawer.asked().size() < plan.count) drawer.draw();
    for (const Question& question : drawer.asked()) {
      CHECK(occurrences(own, question.text) == 1);
      CHECK(occurrences(other, question.text) == 0);
    }
    CHECK(occurrences(other, "How many server failures can it tolerate?") == 60);
    CHECK(occurrences(other.substr(other.find("<h1>Answers")), "<li>") == 60);
    CHECK(occurrences(other, "exam-") == 0);
  }

  TEST_CASE("a kind with two turns does not repeat a question from one sheet on the next") {
    const Plan twice{{9, 9}, 3, 2}, once{{9}, 3, 2};
    CHECK(write_other_sheets(twice, 3) == write_other_sheets(once, 3));
  }

  TEST_CASE("a sheet says so if the exam leaves no other question") {
    const std::string html = write_other_sheets({{9}, 1, kMostQuestions, false, Level::easy}, 1);
    CHECK(occurrences(html, "How many server failures can it tolerate?") == 0);
    CHECK(occurrences(html, "There are no other questions") == 1);
  }

  TEST_CASE("marked text becomes well-formed HTML") {
    CHECK(marked_html("**A** has `x<1` & 2*3") == "<b>A</b> has <code>x&lt;1</code> &amp; 2*3");
    CHECK(marked_html("**open `a**b") == "<b>open <code>a**b</code></b>");
    CHECK(marked_html("caf\xc3\xa9\x01\xef\xbf\xbf") == "caf\xc3\xa9\xef\xbf\xbd");
  }

  TEST_CASE("a question about the commit index mentions thick bars exactly if its picture has one") {
    size_t with_bars = 0, questions = 0;
    for (const bool textbook : {false, true}) {
      for (uint64_t seed = 1; seed <= 12; ++seed) {
        CAPTURE(seed);
        const Question question = make_question(8, seed, Level::medium, textbook);
        bool has_bar = false;
        for (const ServerView& server : open(question.at)->observe({1, 24}).servers)
          has_bar |= server.decided_index > 0;
        CHECK(occurrences(question.detail, has_bar ? "A thick bar marks" : "No server knows") == 1);
        with_bars += has_bar ? 1 : 0;
        ++questions;
      }
    }
    CHECK(with_bars > 0);
    CHECK(with_bars < questions);
    CHECK(occurrences(write_sheets({{8}, 1, 1}, 1), "border-bottom: 5px solid") == 1);
  }

  TEST_CASE("the table of ViewChanges has the certificates that the question's text lists") {
    for (const Level level : kLevels) {
      for (uint64_t seed = 1; seed <= 6; ++seed) {
        const Question question = make_question(kNewViewKind, seed, level);
        std::string listed = detail_beside_picture(question);
        for (const ViewChangeRow& row : view_change_table(*open(question.at))) {
          std::string cells;
          for (size_t i = 0; i < row.by_index.size(); ++i)
            if (const ReportedCertificate& cell = row.by_index[i]; cell.view != 0)
              append_item(cells, ", ", cell.request, " at index ", i + 1, " (view ", cell.view, ")");
          listed += concat(" **", server_label(row.sender), "**: ", cells.empty() ? "none" : cells, ".");
        }
        CHECK(listed == question.detail);
      }
    }
    const std::string html = write_sheets({{kNewViewKind}, 1, 1}, 1);
    CHECK(occurrences(html, "<th>From ") == 3);
    CHECK(occurrences(html, "(view ") == 0);
  }

  TEST_CASE("every question names its protocol") {
    for (const Kind& kind : kinds()) {
      CAPTURE(kind.number);
      // The first letter is left out because it may be lower case within a sentence.
      CHECK(make_question(kind.number, 1).text.find(kind.protocol + 1) != std::string::npos);
    }
  }

  TEST_CASE("an election question shows every server that the election restriction lets vote") {
    const auto last_entry = [](const ServerView& server) {
      return std::pair(server.cells.empty() ? 0 : server.cells.back().epoch.number, server.log_length);
    };
    for (uint64_t seed = 1; seed <= 12; ++seed) {
      CAPTURE(seed);
      const Question question = make_question(1, seed);
      const Observation seen = open(question.at)->observe({1, 64});
      for (const Option& option : question.options) {
        const ServerSet votes = question.proofs[option.proof].votes;
        for (const ServerView& voter : seen.servers) {
          const bool up_to_date = last_entry(seen.servers[option.server - 1]) >= last_entry(voter);
          CHECK(contains(votes, voter.id) == (voter.status == ServerStatus::up && up_to_date));
        }
        CHECK(option.right == (2 * size_t{count_of(votes)} > seen.servers.size()));
      }
    }
  }
}

}  // namespace
}  // namespace paxoscope::exam
