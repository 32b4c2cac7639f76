// Marking hand-in codes, including damaged and dishonest ones.
#include "assignment/attempt.h"
#include "assignment/goal.h"
#include "assignment/markbook.h"
#include "engine/run/pending.h"
#include "protocols.h"
#include "tests/lab/calling.h"
#include "tests/teaching/assignment/solutions.h"
#include "tests/text.h"

namespace paxoscope::assignment::test_marking {

MarkedCode mark_one(const Assignment& task, const HandIn& hand_in) {
  Markbook book(task);
  REQUIRE(required(book.read_codes(format_hand_in(hand_in))).added == 1);
  REQUIRE(book.advance(SIZE_MAX));
  return book.marked().front();
}

std::string election_code(const Student& student, const std::string& script = solution_script("raft-elect")) {
  return format_hand_in(scripted_hand_in(ready_made("raft-elect"), student, script));
}

TEST_CASE("marking: a forged code with a correct checksum does not pass") {
  Assignment task = ready_made("raft-figure-8");
  const std::string script = solution_script("raft-figure-8");
  HandIn hand_in = scripted_hand_in(task, {"Student 1", "1"}, script);
  const MarkedCode honest = mark_one(task, hand_in);
  REQUIRE(honest.outcome == Outcome::reached);
  CHECK(includes(honest.detail, "The lost entry is x=1."));

  SUBCASE("another student's variant") {
    hand_in.student = {"Student 2", "2"};
    CHECK(mark_one(task, hand_in).outcome == Outcome::invalid);
  }
  SUBCASE("an unfinished run") {
    hand_in.moves.resize(honest.moves - 1);
    CHECK(mark_one(task, hand_in).outcome == Outcome::not_reached);
  }
  SUBCASE("a forbidden or impossible action") {
    for (const char* action :
         {"wipe A", "byzantine A", "duplicate 3", "prepare B 9 x=1", "hold 1s heal all", "deliver 9999",
          "crash P", "fire B nothing", "fire A' election", "isolate k1"}) {
      const Action move = required(parse_action(action));
      HandIn forged = hand_in;
      forged.moves.insert(forged.moves.begin() + 2, move);
      const MarkedCode row = mark_one(task, forged);
      CHECK_MESSAGE(row.outcome == Outcome::invalid, std::string(action));
      CHECK(required(parse_hand_in(replayable_code(row))).moves.size() == 2);
    }
  }
  SUBCASE("a solution to an easier assignment") {
    task.has_variants = false;
    hand_in = scripted_hand_in(task, hand_in.student, script);
    std::vector<Assignment> harder(4, task);
    harder[0].max_moves = honest.moves - 1;
    harder[1].max_crashes = 1;
    harder[2].permissions &= ~permission_bits({Permission::restart});
    harder[3].disabled_rules.clear();
    for (const Assignment& teachers : harder) {
      Markbook book(teachers);
      REQUIRE(book.read_codes(format_hand_in(hand_in)));
      CHECK(includes(book.ledger().entries().at(0).reason, "is for assignment"));
      CHECK(mark_one(teachers, {assignment_id(teachers), hand_in.student, hand_in.moves}).outcome !=
            Outcome::reached);
    }
  }
}

TEST_CASE("marking: drops are free, and stopped timers and endless proposals are refused") {
  const Variant variant = required(make_variant(ready_made("raft-figure-8"), 0));
  const auto repeat = [&](size_t times, const char* action) {
    return judge(variant, std::vector(times, required(parse_action(action))));
  };
  CHECK(required(repeat(1, "lose RequestVote A>D")).used.moves == 0);
  CHECK_FALSE(repeat(1, "fire B heartbeat"));
  CHECK(repeat(kMaxProposals, "propose B x=1"));
  CHECK_FALSE(repeat(kMaxProposals + 1, "propose B x=1"));
}

TEST_CASE("marking: identical solutions are flagged across variants, but not one student's attempts") {
  const std::string other = "fire B election;ask B DC RequestVote";
  Markbook book(ready_made("raft-elect"));
  REQUIRE(book.read_codes(concat(election_code({"=1+1", "1"}), "\n", election_code({"Student 2", "2"}), "\n",
                                 election_code({"Student 3", "3"}, other), "\n",
                                 election_code({"Student 3", "3"}, other + ";fire E election"), "\n",
                                 election_code({"Student 4", "4"}, ""), "\n",
                                 election_code({"Student 5", "5"}, ""))));
  CHECK_FALSE(book.advance(1));
  CHECK(book.marked().empty());
  while (!book.advance(1)) continue;
  std::vector<uint32_t> groups;
  for (const MarkedCode& row : book.marked()) groups.push_back(row.identical_group);
  CHECK(groups == std::vector<uint32_t>{1, 1, 0, 0, 0, 0});
  CHECK(student_label(book.marked()[3]) == "Student 3 (3), attempt 2");
  CHECK(book.marked()[3].moves == 5);
  CHECK(includes(book.csv(), concat("\r\n\"'=1+1\",1,1,", book.marked()[0].variant, ",Reached,5,1,")));
}

TEST_CASE("marking: codes are found in e-mail, and every damaged one is reported") {
  const std::string code = election_code({"学生", "1"});
  Markbook book(ready_made("raft-elect"));
  const auto report = required(
      book.read_codes(concat("Hello,\r\n", code.substr(0, 30), "\r\n> ", code.substr(0, 40), "\r\n> ",
                             code.substr(40), ". Thanks\r\n7;\"", code, "\"\r\nPXA2.a.b")));
  CHECK(report.added == 1);
  CHECK(report.duplicates == 1);
  CHECK(report.rejected_codes == 2);
  CHECK(includes(book.csv(), "Line 2: The hand-in code is incomplete"));
  CHECK(includes(book.ledger().entries().back().reason, "does not recognize"));
  for (size_t i = 0; i < code.size(); ++i) {
    std::string altered = code;
    altered[i] ^= 1;
    CHECK_FALSE(parse_hand_in(altered));
    CHECK_FALSE(parse_hand_in(code.substr(0, i)));
  }
  CHECK_FALSE(book.read_codes(std::string(grading::kMaxPastedBytes + 1, ' ')));
  CHECK_FALSE(parse_hand_in(format_hand_in({.moves = std::vector<Action>(kMaxActions + 1)})));
}

TEST_CASE("assignments: an invalid assignment is refused with its reason") {
  const auto error_after = [](const auto& change) {
    Assignment task = ready_made("raft-elect");
    change(task);
    const auto checked = find_assignment("/task1.html#" + format_assignment(task)).and_then(check_assignment);
    return checked ? std::string() : checked.error().text;
  };
  CHECK(error_after([](Assignment&) {}) == "");
  CHECK(includes(error_after([](Assignment& task) { task.servers = 1000; }), "2 to 7 servers"));
  CHECK(includes(error_after([](Assignment& task) { task.servers = 3; }), "name server D"));
  CHECK(includes(error_after([](Assignment& task) { task.protocol = "zab"; }), "no protocol"));
  CHECK(includes(error_after([](Assignment& task) { task.protocol = "2pc"; }), "Initial logs"));
  CHECK(includes(error_after([](Assignment& task) { task.disabled_rules = {"X"}; }), "no rule"));
  CHECK(includes(error_after([](Assignment& task) { task.goal = {"role A follower"}; }), "already holds"));
  CHECK(includes(error_after([](Assignment& task) { task.goal = {"role G leader"}; }), "names server G"));
  CHECK(includes(error_after([](Assignment& task) { task.goal = {"violation typo"}; }), "not a goal"));
  CHECK(includes(error_after([](Assignment& task) {
                   task.opening = {"crash A", "crash A"};
                 }),
                 "Opening move 2"));
  CHECK(includes(error_after([](Assignment& task) { task.opening = {"client add A"}; }), "cannot use"));
}

TEST_CASE("marking: the replay matches the student's run under random moves in every protocol") {
  Rng rng(1);
  for (const Protocol<Command>* protocol : protocols()) {
    const ProtocolInfo& info = protocol->info();
    CAPTURE(std::string(info.id));
    Assignment task{.title = "Random",
                    .protocol = info.id,
                    .servers = 4,
                    .permissions = (1U << std::size(kPermissions)) - 1,
                    .goal = {"violation"},
                    .max_moves = kMaxMoves};
    for (const bool textbook : {false, true}) {
      task.textbook = textbook;
      const Variant variant = required(make_variant(task, 1 + static_cast<uint32_t>(rng.below(100))));
      const auto run = required(start_attempt(variant));
      for (int i = 0; i < 80; ++i) {
        std::vector<Action> options;
        for (const char* text : {"crash A", "restart A", "propose B x=1", "partition A,B|C,D", "heal all"})
          options.push_back(required(parse_action(text)));
        for (const PendingItem& item : pending_items(run->world())) options.push_back(item.action);
        (void)play_move(variant, *run, options[rng.below(options.size())]);
      }
      const auto referee = required(Referee::create(variant));
      const HandIn hand_in = required(parse_hand_in(format_hand_in({.moves = moves_of(*run)})));
      for (const Action& move : hand_in.moves) REQUIRE(referee->play(move));
      CHECK(hand_in.moves.size() > 20);
      CHECK(referee->world().state_hash() == run->state_hash());
      CHECK(referee->status().reached == run->violated());
    }
    for (const auto& goals : {violation_goals(info), progress_goals(info, task.servers)})
      for (const GoalChoice& goal : goals) CHECK(parse_goal_claim(goal.claim, info, task.servers));
  }
}

// The files are never regenerated: a failure means that codes which students already hold would be misjudged.
TEST_CASE("mark: codes in the first format keep their outcomes") {
  const test::Folder folder;
  size_t files = 0;
  for (const auto& entry :
       std::filesystem::directory_iterator(source_path("tests/teaching/assignment/format-1"))) {
    const std::string file = entry.path().string();
    CAPTURE(file);
    const test::Outcome outcome =
        test::call(folder, concat("mark --json --assignment '", file, "' '", file, "'"));
    REQUIRE(outcome.exit == 0);
    const auto results = nlohmann::json::parse(outcome.out).at("results");
    CHECK(results.at(0).at("outcome") == "reached");
    CHECK(results.at(1).at("outcome") == "reached");
    CHECK(results.at(2).at("outcome") == "not_reached");
    ++files;
  }
  CHECK(files == 6);
}

TEST_CASE("mark: it reads a directory tree and names the files that it cannot mark") {
  const test::Folder folder;
  std::filesystem::create_directories(folder.file("class/b"));
  folder.write("class/a.txt", election_code({"Student\x1b[2J", "1"}));
  folder.write("class/b/code.txt", election_code({"Student 2", "2"}, ""));
  folder.write("class/.hidden", "");
  const std::string command =
      concat("mark --assignment ", format_assignment(ready_made("raft-elect")), " ", folder.file("class"));
  const test::Outcome table = test::call(folder, command);
  CHECK(table.exit == 0);
  CHECK(includes(table.out, "1 of 2 codes reached the goal."));
  CHECK_FALSE(includes(table.out, "\x1b"));
  folder.write("class/essay.pdf", "%PDF");
  std::filesystem::rename(folder.file("class/a.txt"), folder.file("class/a;=B2;.txt"));
  const test::Outcome csv = test::call(folder, command + " --csv");
  CHECK(includes(csv.out, "a;'=B2;.txt"));
  CHECK(csv.exit == 1);
  CHECK(test::lines(csv.out) == 4);
  CHECK(includes(csv.err, "essay.pdf: The file has no hand-in code"));
  CHECK(test::call(folder, command + "/missing").exit == 2);
  CHECK(test::call(folder, "mark --assignment nonsense -").exit == 2);
}

}  // namespace paxoscope::assignment::test_marking
