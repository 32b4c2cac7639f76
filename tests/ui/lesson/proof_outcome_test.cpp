// The end of each practice question's proof shows the answer. Every check reads the picture's accessible
// text, and compares it with the question's key.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "base/text.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"
#include "view/spoken.h"

namespace paxoscope::ui::proof_outcome_test {

using Texts = std::vector<std::string>;

bool has(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

size_t count_in(std::string_view text, std::string_view part) {
  size_t count = 0;
  for (size_t at = text.find(part); at != std::string_view::npos; at = text.find(part, at + 1)) ++count;
  return count;
}

size_t count_with(const Texts& texts, std::string_view part) {
  return std::count_if(texts.begin(), texts.end(), [&](const std::string& text) { return has(text, part); });
}

/// Returns what follows `start`, up to `end` or the end of the text.
std::string between(const std::string& text, std::string_view start, std::string_view end) {
  REQUIRE_MESSAGE(has(text, start), text);
  const size_t from = text.find(start) + start.size();
  return text.substr(from, text.find(end, from) - from);
}

/// A question that has been answered correctly, at the end of its proof.
class Proven {
 public:
  Proven(Shown& shown, const exam::Question& asked) : question(asked), shown_(shown) {
    for (size_t i = 0; i < question.options.size(); ++i) {
      const exam::Option& option = question.options[i];
      if (!option.right) continue;
      key_index = i;
      key = option.words;
      shown.press(question.several ? key + " can win" : "Answer: " + spoken(key));
    }
    shown.press("Check");
    shown.press("See it happen");
    CHECK(layout_faults_of(shown, {}) == "");
  }

  /// Plays one of several proofs to its end.
  void play(size_t proof) {
    if (question.proofs.size() > 1) shown_.press("Show the run: " + question.proofs[proof].words);
  }

  /// Returns "label = value" for each item of the picture whose label has `part`. Each must be in full view.
  Texts read_all(std::string_view part) {
    const Semantics& semantics = shown_.app.semantics();
    const int foot = shown_.find("Replay")->y;
    // The question, the answer and its reason come first, and the navigation bar follows the picture.
    const auto head =
        semantics.items().begin() + (shown_.find(spoken(question.answer)) - semantics.items().data());
    const SemanticItem& reason = head[1];
    Texts texts;
    for (auto item = head + 2; item != semantics.items().end(); ++item) {
      const std::string label = label_of(semantics, *item);
      if (!has(label, part) || label.starts_with("Answer: ") ||
          item->role == static_cast<uint32_t>(SemanticRole::button))
        continue;
      CAPTURE(label);
      CHECK(std::min(item->width, item->height) >= 14);
      CHECK(item->y >= reason.y + reason.height);
      CHECK(item->y + item->height <= foot);
      CHECK(item->x >= 0);
      CHECK(item->x + item->width <= ImGui::GetIO().DisplaySize.x);
      texts.push_back(concat(label, " = ", semantics.text().substr(item->value_at, item->value_length)));
    }
    return texts;
  }

  /// Returns the value of the only such item.
  std::string read(const std::string& part) {
    const Texts texts = read_all(part);
    REQUIRE_MESSAGE(texts.size() == 1, part);
    return between(texts.front(), " = ", "\n");
  }

  std::string conclusion() { return read("Comparison"); }
  std::string log_of(const std::string& server) { return read(server + "'s log"); }
  bool leads(const std::string& server) { return read("Server " + server).starts_with("leader"); }
  /// Returns the server that the question's text emphasizes.
  [[nodiscard]] std::string subject() const { return between(question.text, "**", "**"); }
  [[nodiscard]] const Observation& seen() const { return shown_.app.exam_screen().seen(); }

  const exam::Question& question;
  std::string key;
  size_t key_index = 0;

 private:
  Shown& shown_;
};

void check_election(Proven& proven) {
  for (const exam::Option& option : proven.question.options) {
    proven.play(option.proof);
    CHECK(proven.leads(option.words) == option.right);
  }
}

void check_lost_entry(Proven& proven) {
  const std::string entry = between(proven.question.text, "`", "`");
  const Texts logs = proven.read_all("'s log");
  const bool is_lost = proven.key == "Yes";
  CHECK(proven.leads(proven.question.proofs.front().words.substr(0, 1)) == is_lost);
  CHECK((2 * count_with(logs, entry) < logs.size()) == is_lost);
}

void check_read(Proven& proven) {
  if (proven.key.starts_with("Yes")) {
    CHECK(proven.read(concat("Client at ", proven.subject(), ": get x")) == "got 1");
    return;
  }
  CHECK(count_with(proven.read_all("'s log"), "x=2 committed") > 0);
  CHECK_FALSE(has(proven.log_of(proven.subject()), "x=2"));
}

void check_acceptor_reply(Proven& proven) {
  const std::string acceptor = between(proven.question.text, "In Paxos, ", " ");
  const std::string reply = proven.conclusion(), state = proven.read(acceptor + "'s state"),
                    &key = proven.key;
  CHECK(reply.starts_with(acceptor + " replies with ") == !has(key, "rejects"));
  if (has(key, "nothing is chosen"))
    CHECK(has(reply, "No value is chosen"));
  else if (has(key, " is chosen"))
    CHECK(has(reply, "The chosen value is " + between(key, "; ", " ")));
  else if (key.starts_with("Promise"))
    CHECK(has(state, has(key, "reporting") ? between(key, "reporting ", "\n") : "no value"));
}

void check_chosen_value(Proven& proven) {
  const std::string held = between(proven.question.text, "accepted ", "."),
                    other = between(proven.question.text, "Can ", " ");
  if (has(proven.key, "but not chosen")) {
    proven.play(0);
    CHECK(has(proven.read(between(proven.question.answer, "**", "**") + "'s state"), other));
  }
  proven.play(proven.question.proofs.size() - 1);
  CHECK(proven.conclusion() ==
        concat("The chosen value is ", has(proven.key, "still be chosen") ? other : held, "."));
}

void check_history(Proven& proven) {
  const std::vector<OperationView>& operations = proven.seen().operations;
  for (size_t i = 0; i < operations.size(); ++i)
    CHECK(operations[i].cannot_be_ordered == (i + 1 == proven.key_index));
  const std::string verdict = proven.conclusion();
  if (proven.key != "Yes") {
    CHECK(verdict.starts_with(concat("Not linearizable. Without (", between(proven.key, "(", ")"), ")")));
    CHECK(count_in(verdict, "→") == operations.size() - 2);
    return;
  }
  std::string order;
  for (const char letter : proven.question.order) append_item(order, " → ", std::string(1, letter));
  CHECK(verdict == "Linearization order: " + order);
}

void check_matching_log(Proven& proven) {
  std::string terms;
  for (std::string log = proven.log_of(server_label(proven.question.hidden)); has(log, "term ");
       log.erase(0, log.find("term ") + 1))
    terms += between(log, "term ", " ");
  std::string key = proven.key;
  std::erase_if(key, [](char letter) { return letter < '0' || letter > '9'; });
  CHECK(terms == key);
}

void check_commit_index(Proven& proven) {
  const std::string leader = between(proven.question.text, "leader ", " ");
  const LogIndex before =
      exam::open(proven.question.at)->observe({1, 1}).servers[leader[0] - 'A'].decided_index;
  CHECK(count_in(proven.log_of(leader), "committed") ==
        (has(proven.key, "index ") ? std::stoul(between(proven.key, "index ", "\n")) : before));
}

void check_quorum_sizes(Proven& proven) {
  const bool is_unsafe = has(proven.key, "unsafe");
  CHECK(proven.read(": get x") == (is_unsafe ? "got no value" : "got 1"));
  if (is_unsafe) {
    CHECK(proven.read(": x=1") == "done");
    return;
  }
  const Texts tolerated = {"None", "Any one", "Any two", "Any three"};
  CHECK(tolerated.at(count_with(proven.read_all("Server "), "= down")) == proven.key);
}

void check_partition(Proven& proven) {
  for (size_t group = 0; group < proven.question.proofs.size(); ++group) {
    const exam::Option& option = proven.question.options[group];
    proven.play(group);
    const std::string verdict = proven.conclusion();
    CHECK((has(verdict, " has committed x=2") && has(option.words, verdict.substr(0, 1))) == option.right);
    if (option.right) CHECK(count_with(proven.read_all("'s log"), "index 2: ") > 0);
  }
}

void check_ballot_election(Proven& proven) {
  if (proven.key == "No server") {
    CHECK(count_with(proven.read_all("Row "), "Quorum-connected: No") > 0);
    CHECK(count_with(proven.read_all("Row "), "Quorum-connected: Yes") == 0);
    return;
  }
  const std::string winner = proven.key.substr(0, 1), row = proven.read("Row " + winner);
  CHECK(proven.leads(winner));
  CHECK(has(row, "Quorum-connected: Yes"));
  CHECK(row.ends_with("·" + winner));
}

void check_adopted_log(Proven& proven) {
  const std::string source = proven.key.substr(0, 1), leader = proven.subject();
  CHECK(proven.conclusion().starts_with(
      leader + (source == leader ? " kept its own log" : concat(" adopted ", source, "'s log"))));
}

void check_future(Proven& proven) {
  const char* const states[] = {"resolved", "cancelled", "pending"};
  CHECK(has(proven.conclusion(), concat(proven.subject(), "'s future is ", states[proven.key_index])));
  if (proven.key == "Still unsettled") return;
  const Texts logs = proven.read_all(proven.subject() + "'s log");
  CHECK(std::any_of(logs.begin(), logs.end(), [&](const std::string& log) {
    return has(log, "x=1") && between(log.substr(log.find("x=1")), "future: ", ";") == proven.key;
  }));
}

void check_byzantine_quorums(Proven& proven) {
  const auto commits = [&](size_t proof, const char* request) {
    proven.play(proof);
    return count_with(proven.read_all("'s log"), concat(request, " is committed")) > 0;
  };
  const auto is_safe = [&](size_t proof) { return !commits(proof, "x=1") || !commits(proof, "y=2"); };
  if (has(proven.question.text, "smallest")) {
    CHECK(is_safe(proven.question.proofs.size() - 1));
    CHECK(count_with(proven.read_all("'s log"), concat(" of ", std::stoi(proven.key), " for ")) > 0);
    if (proven.question.proofs.size() > 1) CHECK_FALSE(is_safe(0));
    return;
  }
  CHECK(is_safe(0) == proven.key.starts_with("Safe"));
  CHECK(commits(1, "x=1") == (proven.key == "Safe and live" || proven.key.starts_with("Live")));
}

void check_certificate(Proven& proven) {
  const char* const phases[] = {"pre-prepared", "prepared", "committed"};
  CHECK(proven.log_of(between(proven.question.text, "backup **", "**"))
            .starts_with(concat("x=1 is ", phases[proven.key_index], " ")));
}

void check_new_view(Proven& proven) {
  const size_t index = std::stoul(between(proven.question.text, "index ", "?"));
  std::string log = proven.log_of(proven.subject()) + ",";
  for (size_t i = 1; i < index; ++i) log.erase(0, log.find(',') + 1);
  const std::string view = concat("view ", between(proven.question.text, "view ", " "), " ");
  if (proven.key.starts_with("Nothing")) {
    const Texts sent = proven.read_all("NewView (");
    REQUIRE(!sent.empty());
    CHECK(std::stoul(between(sent.front(), ", ", " ")) < index);
  } else {
    CHECK(between(log, view, ",").starts_with(proven.key == "A null request" ? "no-op" : proven.key));
  }
}

void check_clocks(Proven& proven) {
  const std::string& text = proven.question.text;
  const auto timestamp = [&](const std::string& event) {
    const std::string box = proven.read("Event " + event);
    return has(box, "timestamp ") ? between(box, "timestamp ", ";")
                                  : between(proven.conclusion(), event + ": ", " ");
  };
  if (has(text, "timestamp of ")) {
    CHECK(proven.key.ends_with(timestamp(between(text, "timestamp of ", " "))));
    return;
  }
  const std::string first = timestamp(between(text, "events ", " ")),
                    second = timestamp(between(text, " and ", " "));
  // Every counter has one digit.
  REQUIRE(first.size() == second.size());
  CHECK(std::equal(first.begin(), first.end(), second.begin(), std::less_equal()) == (proven.key_index == 0));
  CHECK(std::equal(first.begin(), first.end(), second.begin(), std::greater_equal()) ==
        (proven.key_index == 1));
}

void check_detectors(Proven& proven) {
  const Texts rows = proven.read_all("'s failure detector");
  const size_t running = rows.size() - count_with(rows, "= crashed");
  const size_t needed = has(proven.question.text, "strong completeness") ? running : 1;
  bool is_complete = true;
  size_t trusted = 0;
  for (const std::string& row : rows) {
    const auto suspects_it = [&](const std::string& other) {
      return has(other, "suspects ") && has(between(other, "suspects ", ";"), row.substr(0, 1));
    };
    const auto suspecting = static_cast<size_t>(std::count_if(rows.begin(), rows.end(), suspects_it));
    if (has(row, "= crashed"))
      is_complete &= suspecting >= needed;
    else if (suspecting == 0)
      ++trusted;
  }
  const bool is_accurate = trusted >= (has(proven.question.text, "strong accuracy") ? running : 1);
  CHECK(is_complete == (proven.key == "Both" || has(proven.key, "completeness")));
  CHECK(is_accurate == (proven.key == "Both" || has(proven.key, "accuracy")));
}

void check_broadcast_order(Proven& proven) {
  const auto messages_in = [](const std::string& text) {
    std::string numbers;
    for (size_t i = 1; i < text.size(); ++i)
      if (text[i - 1] == 'm' && text[i] >= '1' && text[i] <= '9') numbers += text[i];
    return numbers;
  };
  if (!has(proven.question.text, "FIFO")) {
    CHECK(messages_in(proven.log_of("A")) == messages_in(proven.key));
    return;
  }
  // Raft may be unable to deliver this order, but it is the only option that keeps each sender's order.
  const std::string senders = proven.conclusion();
  for (const exam::Option& option : proven.question.options) {
    bool is_fifo = true;
    const std::string_view arrow = " → ";
    for (size_t at = senders.find(arrow); at != std::string::npos; at = senders.find(arrow, at + 1))
      is_fifo &= option.words.find(senders.substr(at - 2, 2)) <
                 option.words.find(senders.substr(at + arrow.size(), 2));
    CHECK(is_fifo == option.right);
  }
}

void check_consistency_models(Proven& proven) {
  CHECK(proven.read("Row Linearizable").starts_with("Yes") == (proven.key == "Both"));
  const std::string sequential = proven.read("Row Sequential");
  CHECK(sequential.starts_with("Yes") == (proven.key != "Neither"));
  if (proven.key == "Neither") return;
  std::string order;
  for (const char letter : between(proven.question.answer, "order is ", "."))
    if (letter >= 'a') append_item(order, " → ", std::string(1, letter));
  CHECK(sequential.ends_with(order));
}

void check_two_generals(Proven& proven) {
  const auto received = [&](size_t proof, const std::string& general) {
    proven.play(proof);
    return count_with(proven.read_all("Event " + general), "receives");
  };
  if (proven.question.proofs.size() == 1) {
    CHECK(received(0, "") == proven.key_index);
    return;
  }
  for (const std::string general : {"A", "B"})
    CHECK((received(0, general) != received(1, general)) ==
          (proven.key == "Both" || proven.key == "Only " + general));
}

void check_termination(Proven& proven) {
  std::map<std::string, Texts> by_verb;
  for (const std::string& row : proven.read_all("'s state: "))
    if (!has(row, "down;"))
      by_verb[has(row, "outcome Commit")  ? "commit"
              : has(row, "outcome Abort") ? "abort"
                                          : "block"]
          .push_back(row.substr(0, 1));
  std::string answer;
  for (const char* verb : {"commit", "abort", "block"})
    if (const Texts& servers = by_verb[verb]; !servers.empty())
      append_item(answer, " ", list_in_words(servers, " and "), " ", verb, servers.size() == 1 ? "s." : ".");
  CHECK(answer == proven.question.answer);
}

void check_surviving_entry(Proven& proven) {
  const std::string entry = between(proven.question.text, "`", "`");
  bool is_kept = false, is_lost = false;
  for (size_t proof = 0; proof < proven.question.proofs.size(); ++proof) {
    proven.play(proof);
    for (const std::string& server : proven.read_all("Server "))
      if (has(server, "= leader"))
        (has(proven.log_of(between(server, "Server ", " ")), entry) ? is_kept : is_lost) = true;
  }
  CHECK(is_kept == !proven.key.starts_with("No"));
  CHECK(is_lost == !proven.key.starts_with("Yes"));
}

void check_cancellation(Proven& proven) {
  CHECK(has(proven.conclusion(), concat(proven.subject(), "'s future is ",
                                        proven.key.starts_with("Yes") ? "cancelled" : "pending")));
  CHECK((count_with(proven.read_all("'s log"), "x=1, decided") > 0) ==
        has(proven.key, "can still be decided"));
}

void check_stop_sign(Proven& proven) {
  const char* const verdicts[] = {"Configuration 1 has decided y=9", "Configuration 2 has decided y=9",
                                  "No configuration"};
  CHECK(proven.conclusion().starts_with(verdicts[proven.key_index]));
  CHECK(!proven.read_all("Row Configuration").empty());
  CHECK((count_with(proven.read_all("'s log"), "y=9, decided") > 0) == (proven.key != "Neither"));
}

void check_joint_configuration(Proven& proven) {
  const auto has_majority = [&](const char* voters) {
    const std::string row = proven.read(concat("Row ", voters));
    return std::stoi(between(row.substr(row.find("Quorum")), "; ", " ")) >=
           std::stoi(between(row, "needs ", ";"));
  };
  for (const exam::Option& option : proven.question.options) {
    proven.play(option.proof);
    CHECK(has(proven.conclusion(), " has committed the joint configuration") == option.right);
    CHECK((has_majority("Old voters") && has_majority("New voters")) == option.right);
  }
}

/// Has a check for each number in exam::kinds().
const std::map<uint32_t, void (*)(Proven&)> kChecks = {{1, check_election},
                                                       {2, check_lost_entry},
                                                       {3, check_read},
                                                       {4, check_acceptor_reply},
                                                       {5, check_chosen_value},
                                                       {6, check_history},
                                                       {7, check_matching_log},
                                                       {8, check_commit_index},
                                                       {9, check_quorum_sizes},
                                                       {10, check_partition},
                                                       {11, check_ballot_election},
                                                       {12, check_adopted_log},
                                                       {13, check_future},
                                                       {14, check_byzantine_quorums},
                                                       {15, check_certificate},
                                                       {16, check_new_view},
                                                       {17, check_clocks},
                                                       {18, check_detectors},
                                                       {19, check_broadcast_order},
                                                       {20, check_consistency_models},
                                                       {21, check_two_generals},
                                                       {22, check_termination},
                                                       {23, check_surviving_entry},
                                                       {24, check_cancellation},
                                                       {25, check_stop_sign},
                                                       {26, check_joint_configuration}};

void check_proof(Shown& shown, const exam::Plan& plan) {
  const std::string id = exam::plan_id(plan);
  CAPTURE(id);
  const exam::Question question = exam::next_question(plan, {});
  for (const auto& [width, height] : {std::pair{1280, 720}, {390, 844}}) {
    const int screen_width = width;  // Clang 14 cannot capture a structured binding.
    CAPTURE(screen_width);
    shown.start(width, height);
    REQUIRE(shown.app.open_exam(id));
    shown.settle();
    CHECK(shown.find("Comparison") == nullptr);
    CHECK(shown.count("Row ") == 0);
    Proven proven(shown, question);
    kChecks.at(question.kind)(proven);
  }
}

TEST_CASE("the end of a proof shows the answer, for every kind of question") {
  for (const exam::Kind& kind : exam::kinds()) {
    SUBCASE(kind.name) {
      REQUIRE_MESSAGE(kChecks.contains(kind.number), "Add a check for this kind to kChecks.");
      Shown shown("quorum-loss", 0, 1280);
      for (const exam::Level level : {exam::Level::medium, exam::Level::hard})
        for (uint64_t seed = 1; seed <= 4; ++seed)
          check_proof(shown, {{kind.number}, seed, 1, true, level, true});
      check_proof(shown, {{kind.number}, 5, 1, true, exam::Level::easy, false});
    }
  }
}

TEST_CASE(
    "the end of a proof shows the answer with ten servers, and where the checker blames another operation") {
  Shown shown("quorum-loss", 0, 1280);
  check_proof(shown, {{14}, 86024, 1, true, exam::Level::hard, true});
  check_proof(shown, {{6}, 66191, 1, true, exam::Level::hard, true});
}

TEST_CASE("a question's picture has only the messages that are in flight at its moment") {
  Shown shown("quorum-loss", 0, 1280);
  for (const exam::Kind& kind : exam::kinds()) {
    const std::string id = exam::plan_id({{kind.number}, 4, 1, true, exam::Level::medium, true});
    CAPTURE(id);
    REQUIRE(shown.app.open_exam(id));
    shown.settle();
    const std::vector<MessageView> in_flight =
        exam::open(shown.app.exam_screen().moment())->observe({}).messages;
    for (const MessageView& drawn : shown.app.exam_screen().seen().messages)
      CHECK(std::any_of(in_flight.begin(), in_flight.end(),
                        [&](const MessageView& message) { return message.id == drawn.id; }));
  }
}

TEST_CASE("a proof that plays ends in time, and where it ends with reduced motion") {
  Shown shown("quorum-loss", 0, 1280);
  const ExamScreen& screen = shown.app.exam_screen();
  for (const exam::Kind& kind : exam::kinds()) {
    const std::string id = exam::plan_id({{kind.number}, 1, 1, true, exam::Level::medium, true});
    CAPTURE(id);
    REQUIRE(shown.app.open_exam(id));
    shown.app.set_reduced_motion(true);
    shown.settle();
    shown.type('1');
    for (const char* label : {"Check", "See it happen"}) shown.press(label);
    const std::string at_end = shown.app.semantics().text();
    const TimeUs end_us = screen.shown_us();

    shown.app.set_reduced_motion(false);
    shown.app.semantics().activate(shown.find("Replay")->id);
    for (int frame = 0; frame < 2; ++frame) shown.app.frame(shown.now += 0.1);
    CHECK(screen.shown_us() <= end_us);
    for (int frame = 0; frame < 80 && screen.shown_us() != end_us; ++frame) shown.app.frame(shown.now += 0.1);
    CHECK(screen.run().event() == screen.moment().event);
    shown.app.set_reduced_motion(true);
    shown.settle();
    CHECK(shown.app.semantics().text() == at_end);
  }
}

}  // namespace paxoscope::ui::proof_outcome_test
