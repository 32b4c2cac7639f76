// Code that serves every protocol asks for a kind or a trait. It never names a protocol or one of its rules.
#include <doctest/doctest.h>

#include <array>
#include <bit>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/text.h"
#include "protocols.h"
#include "tests/places.h"
#include "tests/toy/board/notice_board.h"
#include "tests/toy/ring/token_ring.h"

namespace paxoscope::test_generic_code {
namespace {

/// The beginnings of the paths of files whose job it is to name protocols.
constexpr const char* kMayNameProtocols[] = {
    // The protocols, their tables, and programs that use a particular one.
    "core/protocols/", "core/examples/",
    // OmniPaxos's futures, which are described only for a protocol with a shadow log.
    "core/simulator/world/describe_lives.cpp",
    // Teaching content about particular protocols.
    "core/lab/engine/file/lesson_text.cpp", "core/teaching/exam/",
    "core/lab/analysis/benchmarks/survival.cpp", "ui/screens/course/topic_cards.cpp",
    "ui/chrome/search/search_panel.cpp", "core/teaching/assignment/ready_made.cpp",
    "ui/views/timeline/clocks/clock_example.h", "ui/views/tools/setup/two_proposers_lab.h",
    "public/atlas-views.js", "core/lab/analysis/story/demonstrations.cpp",
    // Traces of other systems' implementations of Raft.
    "core/simulator/trace/etcd_events.cpp", "core/simulator/trace/line_decoder.cpp",
    "core/lab/engine/recording/safety_checks.cpp",
    // The tests of an outside Raft, which name our rules for its bugs and the lab's package.
    "core/tester/checks/", "core/tester/model/trace_export.cpp", "core/tester/go/",
    // A node's report of its Raft state, which has the key "term".
    "core/tester/maelstrom/state_line.cpp",
    // The name of a kind of question, in links and on the command line.
    "core/teaching/solve/solve.h",
    // Defaults.
    "core/foundations/default_protocols.h", "ui/screens/home/demo.cpp"};

/// Returns the pieces of source text that single out a protocol.
std::set<std::string> forbidden_texts() {
  std::set<std::string> texts = {"has_rule(\"", "has_switch(\""};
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

/// Calls `visit` with the path and the text of each line of the product's source.
template <class Visit>
void each_source_line(Visit visit) {
  size_t files = 0;
  for (const char* directory : {"core", "ui", "web", "public"})
    for (const auto& entry : std::filesystem::recursive_directory_iterator(source_path(directory))) {
      const std::filesystem::path extension = entry.path().extension();
      if (extension != ".h" && extension != ".cpp" && extension != ".js") continue;
      ++files;
      const std::string path =
          concat(directory, "/", entry.path().lexically_relative(source_path(directory)).generic_string());
      std::ifstream source(entry.path());
      for (std::string line; std::getline(source, line);) visit(path, line);
    }
  CHECK(files > 400);
}

/// Returns the entry of kMayNameProtocols that covers `path`, or null for generic code.
const char* exemption_of(const std::string& path) {
  for (const char* allowed : kMayNameProtocols)
    if (path.starts_with(allowed)) return allowed;
  return nullptr;
}

/// Returns the traits in which a single protocol, with its variants, differs from all of the others.
std::set<std::string> traits_of_one_protocol(const std::vector<const ProtocolInfo*>& all) {
  std::vector<std::string> names;
  std::ifstream header(source_path("core/foundations/replica/protocol_info.h"));
  for (std::string line; std::getline(header, line) && line != "};";)
    if (line.starts_with("  bool ")) names.push_back(line.substr(7, line.find(" =") - 7));
  REQUIRE(names.size() == sizeof(ProtocolTraits));

  std::set<std::string> found;
  for (size_t i = 0; i < names.size(); ++i) {
    std::array<std::set<std::string>, 2> families;
    for (const ProtocolInfo* info : all) {
      const std::string id = info->id;
      const bool has_trait = std::bit_cast<std::array<bool, sizeof(ProtocolTraits)>>(info->traits)[i];
      families[has_trait ? 1 : 0].insert(id.substr(0, id.find('-')));
    }
    if (families[0].size() == 1 || families[1].size() == 1) found.insert(names[i]);
  }
  return found;
}

}  // namespace

TEST_CASE("the search for protocols' names finds them in code, and not in comments") {
  const std::set<std::string> texts = forbidden_texts();
  for (const char* line : {"if (seen.protocol == \"2pc\") return;", "return note.rule != \"B1\";",
                           "if (id === 'raft') {", "rotates = epoch == \"view\";"})
    CHECK_MESSAGE(!forbidden_text_in(line, texts).empty(), line);
  CHECK(forbidden_text_in("std::string protocol;  ///< \"omnipaxos\"", texts).empty());
  CHECK(forbidden_text_in("title = \"draft\";", texts).empty());
}

TEST_CASE("generic code names no protocol and no rule, and every exemption is needed") {
  const std::set<std::string> texts = forbidden_texts();
  std::set<std::string> unused(std::begin(kMayNameProtocols), std::end(kMayNameProtocols));
  each_source_line([&](const std::string& path, const std::string& line) {
    const char* exemption = exemption_of(path);
    if ((exemption != nullptr && !unused.contains(exemption)) || forbidden_text_in(line, texts).empty())
      return;
    if (exemption != nullptr)
      unused.erase(exemption);
    else
      FAIL_CHECK(concat(path, " must use a kind or a trait instead of a name: ", line));
  });
  for (const std::string& exemption : unused) FAIL_CHECK(concat(exemption, " names no protocol"));
}

// A trait that only one protocol has can stand in for that protocol's name, and gathers meanings unnoticed.
// To read it more widely, add a toy protocol that has this trait and little else in common.
TEST_CASE("few generic files read a trait that only one protocol has") {
  constexpr size_t kMaxReaders = 10;
  std::vector<const ProtocolInfo*> all;
  for (const Protocol<Command>* protocol : protocols()) all.push_back(&protocol->info());
  CHECK(traits_of_one_protocol(all).contains("signs_messages"));
  all.push_back(&token_ring::RingProtocol().info());
  all.push_back(&notice_board::BoardProtocol().info());
  const std::set<std::string> traits = traits_of_one_protocol(all);

  std::map<std::string, std::set<std::string>> readers;
  each_source_line([&](const std::string& path, const std::string& line) {
    if (line.find("traits") == std::string::npos || exemption_of(path) != nullptr) return;
    for (const std::string& trait : traits)
      if (line.find("." + trait) != std::string::npos || line.find("->" + trait) != std::string::npos)
        readers[trait].insert(path);
  });
  CHECK(!readers.empty());
  for (const auto& reader : readers) CHECK_MESSAGE(reader.second.size() <= kMaxReaders, reader.first);
}

}  // namespace paxoscope::test_generic_code
