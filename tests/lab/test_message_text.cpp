// The summary, detail, brief and stale mark of messages, in real runs of every protocol.
#include <doctest/doctest.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <iterator>
#include <map>
#include <set>
#include <string>

#include "base/words.h"
#include "engine/recording/reported_messages.h"
#include "engine/run/run.h"
#include "tests/files.h"
#include "tests/lab/busy_scenario.h"
#include "tests/places.h"
#include "tests/text.h"
#include "view/message_text.h"
#include "world/describe.h"

namespace paxoscope::message_text_tests {
namespace {

constexpr size_t kMaxSummaryCharacters = 30;
constexpr size_t kUsualSummaryCharacters = 26;

constexpr const char* kSnapshotEverywhere = R"(title = "t"
protocols = ["omnipaxos"]
duration = "500ms"
[cluster]
servers = 3
first_leader = "A"
[[client]]
server = "A"
[[step]]
at = "400ms"
do = "snapshot all"
)";

/// Whether every number follows a word, as in "term 4", or counts one, as in "3 entries".
bool numbers_have_words(const std::string& text) {
  const std::vector<std::string_view> words = split_words(text);
  const auto is_letter = [](char c) { return std::isalpha(static_cast<unsigned char>(c)) != 0; };
  const auto is_digit = [](char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0; };
  for (size_t i = 0; i < words.size(); ++i) {
    if (!is_digit(words[i].front())) continue;
    // A ballot of a later configuration reads "ballot c2 1·A".
    const bool follows_word =
        i > 0 && is_letter(words[i - 1][words[i - 1][0] == '(' ? 1 : 0]) && words[i - 1].back() != ',';
    const bool counts_word = is_digit(words[i].back()) && i + 1 < words.size() && is_letter(words[i + 1][0]);
    if (!follows_word && !counts_word) return false;
  }
  return true;
}

std::vector<Scenario> all_scenarios() {
  std::vector<Scenario> scenarios;
  for (const Protocol<Command>* protocol : protocols())
    scenarios.push_back(busy_scenario(protocol->info()).value());
  scenarios.push_back(load_scenario(kSnapshotEverywhere, "snapshot-everywhere").value());
  for (const char* directory : {"scenarios", "scenarios/lines"})
    for (const auto& entry : std::filesystem::directory_iterator(source_path(directory))) {
      if (entry.path().extension() != ".toml") continue;
      scenarios.push_back(load_scenario(read_file(entry.path()), entry.path().filename().string()).value());
    }
  return scenarios;
}

std::unique_ptr<Run> run_of(const std::string& protocol, const std::string& rest) {
  const std::string toml = concat("title = 't'\nduration = '5s'\nprotocols = ['", protocol, "']\n", rest);
  return Run::create(load_scenario(toml, "test").value(), {}).value();
}

void act(Run& run, std::string_view action) {
  REQUIRE(run.perform(parse_action(action).value()).has_value());
}

/// Plays until a message of this type is in flight from `from`, and returns it.
MessageView next_message(Run& run, std::string_view type, ServerId from) {
  do {
    for (const MessageView& message : run.observe({1, 1}).messages)
      if (type_of(message) == type && message.from == from) return message;
  } while (run.step(StepUnit::event));
  FAIL("no such message: ", std::string(type));
  return {};
}

std::string texts_of(const MessageView& message) {
  return concat(message.summary, " | ", message.detail, " | ", message.brief);
}

TEST_SUITE("message text") {
  TEST_CASE("every message of every protocol has short text in which each number has its word") {
    std::map<std::string, std::set<std::string>> unseen_types;  // By the ID of the protocol's first variant.
    const auto family_of = [](const ProtocolInfo& protocol) {
      const std::string id = protocol.id;
      return id.substr(0, id.find('-'));
    };
    for (const Protocol<Command>* protocol : protocols())
      for (const char* type : protocol->info().message_names)
        unseen_types[family_of(protocol->info())].insert(type);
    std::set<std::string> checked;
    size_t long_summaries = 0;
    for (const Scenario& scenario : all_scenarios()) {
      const std::unique_ptr<Run> run = Run::create(scenario, {}).value();
      uint64_t newest = 0;
      while (run->event() < 3000 && run->step(StepUnit::event))
        for (const World::Flight* flight : run->world().flights()) {
          if (flight->info.id <= newest) continue;
          newest = flight->info.id;
          const Protocol<Command>& protocol = run->world().protocol();
          const MessageView message = describe(protocol, flight->info, flight->message);
          const std::string text = concat(protocol.info().id, " ", message.name, ": ", texts_of(message));
          if (!checked.insert(text).second) continue;
          INFO(scenario.id, ": ", text);
          unseen_types[family_of(protocol.info())].erase(std::string(type_of(message)));
          CHECK(type_of(message) == message.name);  // The IDs are spelled as the released names are.
          for (const std::string* one : {&message.summary, &message.detail, &message.brief})
            CHECK((!one->empty() && numbers_have_words(*one) && one->find('{') == std::string::npos));
          CHECK(character_count(message.summary) <= kMaxSummaryCharacters);
          long_summaries += character_count(message.summary) > kUsualSummaryCharacters ? 1 : 0;
          const ArrowRecord* arrow = run->timeline().arrow(message.id);
          REQUIRE(arrow != nullptr);
          CHECK(brief_text(*arrow) == message.brief);
          CHECK(arrow->traits == message.traits);
          ArrowRecord reported{
              .to = arrow->to, .family = arrow->family, .name = arrow->name, .epoch = arrow->epoch};
          traces::complete_reported_arrow(reported, &protocol.info(), protocol.info().words);
          CHECK(reported.traits.reply == message.traits.reply);
        }
    }
    CHECK(long_summaries * 100 < checked.size());
    for (const auto& family : unseen_types)
      for (const std::string& type : family.second) FAIL_CHECK(family.first, " never sent ", type);
  }

  TEST_CASE("Raft's labels name the term, the entries and the index") {
    const auto run = run_of(
        "raft", "[cluster]\nservers = 3\nlogs = ['A: 1 1', 'B: 1 1', 'C: 1']\n[network]\nlatency = '10ms'\n");
    act(*run, "fire A election");
    CHECK(texts_of(next_message(*run, "RequestVote", 1)) == "term 2 | last entry: index 2, term 1 | term 2");
    CHECK(texts_of(next_message(*run, "RequestVote reply", 2)) == "term 2, granted | vote granted | vote");
    CHECK(texts_of(next_message(*run, "AppendEntries", 1)) ==
          "term 2, entry 3 | entry 3 (no-op, term 2), after index 2 | after 2");
    const MessageView success = next_message(*run, "AppendEntries reply", 2);
    CHECK(texts_of(success) == "term 2, up to index 3 | success, up to index 3 | ok");
    CHECK(success.traits == kAcknowledgement);
    CHECK(success.acknowledged == 3);
    const MessageView refusal = next_message(*run, "AppendEntries reply", 3);
    CHECK(texts_of(refusal) == "term 2, refused | refused: no match at index 2 | no");
    CHECK(refusal.traits == kNegativeReply);
  }

  TEST_CASE(
      "OmniPaxos's labels name the command and its index, and a Promise its accepted ballot and length") {
    const auto run =
        run_of("omnipaxos", "[cluster]\nservers = 3\nfirst_leader = 'A'\n[network]\nlatency = '10ms'\n");
    run->run_until(200'000);
    act(*run, "propose A y=2");
    CHECK(next_message(*run, "Accept", 1).summary == "y=2 at index 1");
    CHECK(next_message(*run, "Accepted", 2).summary == "up to index 1");
    run->run_until(400'000);
    act(*run, "crash A");
    CHECK(next_message(*run, "Promise", 2).summary == "accepted 1·A, length 1");
  }

  TEST_CASE("a Paxos Promise names the accepted value and its ballot") {
    const auto run = run_of("paxos", "[cluster]\nservers = 3\n[network]\nlatency = '10ms'\n");
    act(*run, "isolate C");
    act(*run, "propose A tea");
    CHECK(next_message(*run, "Promise", 2).summary == "ballot 1·A, none accepted");
    next_message(*run, "Accepted", 2);
    act(*run, "isolate B");
    act(*run, "heal A-C");
    act(*run, "propose C milk");
    CHECK(next_message(*run, "Promise", 1).summary == "accepted tea in ballot 1·A");
  }

  TEST_CASE("a message turns stale when its receiver enters a later term") {
    const auto run = run_of("raft", "[cluster]\nservers = 3\n[network]\nlatency = '10ms'\n");
    const auto stale_receivers = [&] {
      std::string receivers;
      for (const MessageView& message : run->observe({1, 1}).messages)
        if (message.stale)
          receivers += concat(server_label(message.from), ">", server_label(message.to), " ");
      return receivers;
    };
    act(*run, "fire A election");
    act(*run, "fire B election");
    CHECK(stale_receivers() == "");  // Two candidates in the same term.
    act(*run, "fire B election");
    CHECK(stale_receivers() == "A>B ");
  }

  TEST_CASE("a long command is shortened at a character boundary") {
    CHECK(short_command("x=12345678") == "x=12345678");
    CHECK(short_command("x=123456789") == "x=1234567…");
    CHECK(short_command("x=123456éé") == "x=123456…");
  }

  TEST_CASE("a recorded message gets the words that its trace allows") {
    const ProtocolWords& words = find_protocol("raft")->info().words;
    const auto summary = [&](MessageFamily family, const char* name, const char* value) {
      ArrowRecord arrow{.family = family, .name = name, .epoch = {1, 4, 0, 0, true}};
      traces::complete_reported_arrow(arrow, nullptr, words);
      MessageView view;
      view.value = value;
      traces::describe_reported_message(arrow, nullptr, words, view);
      return concat(view.summary, " | ", view.brief);
    };
    CHECK(summary(MessageFamily::request, "AppendEntries", "3–5") == "term 4, entries 3–5 | term 4");
    CHECK(summary(MessageFamily::reply, "AppendEntries reply", "4") == "term 4, index 4 | ok");
    CHECK(summary(MessageFamily::refusal, "AppendEntries reply", "no, hint 2") == "term 4, refused | no");
    CHECK(summary(MessageFamily::request, "RequestVote", "4") == "term 4 | term 4");
    CHECK(summary(MessageFamily::request, "SomethingElse", "") == "term 4 | term 4");
  }
}

}  // namespace
}  // namespace paxoscope::message_text_tests
