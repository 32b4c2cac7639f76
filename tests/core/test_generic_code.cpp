// Code that serves every protocol asks for a kind or a trait. It never names a protocol or one of its rules.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <set>
#include <string>
#include <vector>

#include "base/text.h"
#include "protocols.h"
#include "tests/places.h"

namespace paxoscope::test_generic_code {
namespace {

/// The beginnings of the paths of files whose job it is to name protocols.
constexpr const char* kMayNameProtocols[] = {
    // The protocols, their tables, and programs that use a particular one.
    "core/omnipaxos/", "core/raft/", "core/paxos/", "core/multipaxos/", "core/vr/", "core/quorum_register/",
    "core/two_phase_commit/", "core/pbft/", "core/protocols.cpp", "core/server_protocols.cpp",
    "core/examples/",
    // OmniPaxos's futures, which are described only for a protocol with a shadow log.
    "core/world/describe_lives.cpp",
    // Teaching content about particular protocols.
    "scenarios/reference/sheet_omnipaxos.cpp", "scenarios/reference/sheet_raft.cpp",
    "scenarios/reference/sheet_paxos.cpp", "scenarios/reference/sheet_multipaxos.cpp",
    "scenarios/reference/sheet_vr.cpp", "scenarios/reference/sheet_register.cpp",
    "scenarios/reference/sheet_two_phase_commit.cpp", "scenarios/reference/sheet_three_phase_commit.cpp",
    "scenarios/reference/sheet_pbft.cpp", "scenarios/file/glossary.cpp", "scenarios/file/lesson_text.cpp",
    "scenarios/exam/", "scenarios/measure/survival.cpp", "ui/screens/course/topic_cards.cpp",
    "ui/chrome/search/search_panel.cpp", "scenarios/assignment/ready_made.cpp",
    // Traces of other systems' implementations of Raft.
    "core/trace/etcd_events.cpp", "core/trace/line_decoder.cpp", "scenarios/recording/safety_checks.cpp",
    // The tests of an outside Raft, which name our rules for its bugs and the lab's package.
    "core/tester/checks/", "core/tester/model/trace_export.cpp", "core/tester/go/",
    // A node's report of its Raft state, which has the key "term".
    "core/tester/maelstrom/state_line.cpp",
    // Defaults.
    "core/default_protocols.h", "ui/screens/home/demo.cpp",
    // A released function.
    "core/check/atomic_commit.h"};

/// Returns the pieces of source text that single out a protocol.
std::set<std::string> forbidden_texts() {
  std::set<std::string> texts = {"has_rule(\"", "has_switch(\"", "is_atomic_commit("};
  for (const Protocol<Command>* protocol : protocols()) {
    const ProtocolInfo& info = protocol->info();
    std::vector<std::string> names = {info.id};
    for (const RuleInfo& rule : info.rules) names.emplace_back(rule.id);
    for (const SwitchInfo& rule_switch : info.switches) names.emplace_back(rule_switch.id);
    for (const std::string& name : names) texts.insert({concat("\"", name, "\""), concat("'", name, "'")});
    for (const char* comparison : {"== \"", "!= \""})
      texts.insert(concat(comparison, info.words.epoch, "\""));
  }
  // "register" is also an ordinary noun, so only a comparison with it counts.
  texts.erase("\"register\"");
  texts.insert({"== \"register\"", "!= \"register\""});
  return texts;
}

/// Returns the first forbidden text in the code of `line`, or an empty string. Comments may name anything.
std::string forbidden_text_in(std::string_view line, const std::set<std::string>& texts) {
  const size_t start = line.find_first_not_of(' ');
  if (start == std::string_view::npos || line[start] == '*' || line.substr(start, 2) == "/*") return "";
  const std::string_view code = line.substr(0, line.find("//"));
  if (code.find_first_of("\"'") == std::string_view::npos && code.find("is_atomic") == std::string_view::npos)
    return "";
  for (const std::string& text : texts)
    if (code.find(text) != std::string_view::npos) return text;
  return "";
}

bool is_generic_source(const std::filesystem::path& file, const std::string& relative) {
  if (file.extension() != ".h" && file.extension() != ".cpp" && file.extension() != ".js") return false;
  for (const char* allowed : kMayNameProtocols)
    if (relative.starts_with(allowed)) return false;
  return true;
}

}  // namespace

TEST_CASE("the search for protocols' names finds them in code, and not in comments") {
  const std::set<std::string> texts = forbidden_texts();
  for (const char* line :
       {"if (seen.protocol == \"2pc\") return;", "return note.rule != \"B1\";", "if (id === 'raft') {",
        "rotates = epoch == \"view\";", "if (is_atomic_commit(info)) return;"})
    CHECK_MESSAGE(!forbidden_text_in(line, texts).empty(), line);
  CHECK(forbidden_text_in("std::string protocol;  ///< \"omnipaxos\"", texts).empty());
  CHECK(forbidden_text_in("title = \"draft\";", texts).empty());
}

TEST_CASE("generic code names no protocol and no rule") {
  const std::set<std::string> texts = forbidden_texts();
  size_t files = 0;
  for (const std::string directory : {"core", "scenarios", "ui", "web", "public"}) {
    const std::filesystem::path root = source_path(directory);
    for (const auto& entry : std::filesystem::recursive_directory_iterator(root)) {
      const std::string relative =
          concat(directory, "/", entry.path().lexically_relative(root).generic_string());
      if (!is_generic_source(entry.path(), relative)) continue;
      ++files;
      std::ifstream source(entry.path());
      size_t number = 1;
      for (std::string line; std::getline(source, line); ++number)
        if (const std::string text = forbidden_text_in(line, texts); !text.empty())
          FAIL_CHECK(concat(relative, ":", number, " contains ", text, "; use a kind or a trait instead"));
    }
  }
  CHECK(files > 400);
}

TEST_CASE("every path that may name protocols exists") {
  for (const std::string allowed : kMayNameProtocols)
    CHECK_MESSAGE(std::filesystem::exists(source_path(allowed)), allowed);
}

}  // namespace paxoscope::test_generic_code
