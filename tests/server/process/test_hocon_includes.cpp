// HOCON features beyond plain fields: includes, encodings, substitutions and automatic type conversions.
#include <doctest/doctest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "node/configuration/hocon.h"

namespace test_hocon_includes {

using namespace paxoscope;

namespace {

constexpr const char* kIds = "config_id = 1\npid = 1, peers = []\n";
constexpr const char* kTomlIds = "config_id = 1\npid = 1\npeers = []\n";

/// A temporary directory that is never the working directory.
class ConfigDirectory {
 public:
  ConfigDirectory() { std::filesystem::create_directories(root_ / "sub"); }
  ~ConfigDirectory() {
    std::error_code ignored;
    std::filesystem::remove_all(root_, ignored);
  }

  std::string path(const std::string& name) const { return (root_ / name).string(); }
  void write(const std::string& name, const std::string& text) const {
    std::ofstream(path(name), std::ios::binary) << text;
  }

  Result<omnipaxos::Config> load(const std::string& text) const {
    write("main.conf", text);
    return native::with_hocon(path("main.conf"));
  }
  /// The configuration with the required keys and `fields`, which must be valid.
  omnipaxos::Config valid(const std::string& fields) const {
    const auto config = load(kIds + fields);
    REQUIRE_MESSAGE(config.has_value(), fields, ": ", (config ? "" : config.error().text));
    return *config;
  }
  /// The error for the required keys and `fields`, with this directory removed from all paths.
  std::string error(const std::string& fields) const {
    const auto config = load(kIds + fields);
    std::string text = config ? "no error" : config.error().text;
    const std::string prefix = path("");
    for (size_t at = text.find(prefix); at != std::string::npos; at = text.find(prefix))
      text.erase(at, prefix.size());
    return text;
  }

 private:
  std::filesystem::path root_ =
      std::filesystem::temp_directory_path() / ("paxoscope-hocon-" + std::to_string(::getpid()));
};

std::vector<ServerId> two_and_three() {
  return {2, 3};
}

}  // namespace

TEST_SUITE("HOCON") {
  TEST_CASE("every form of include is relative to the including file") {
    const ConfigDirectory directory;
    directory.write("peers.conf", "peers = [2, 3],");
    directory.write("sub/outer.conf", "include \"inner\"");
    directory.write("sub/inner.json", "\xEF\xBB\xBF{\"peers\": [2, 3]}\r\n");
    directory.write("empty.conf", "");
    for (const std::string& statement : std::vector<std::string>{
             R"(include "peers.conf")", R"(include "peers")", R"(include file("peers.conf"))",
             R"(include required("peers.conf"))", R"(include required( file( "peers" ) ))",
             "include\n  \"p\\u0065ers.conf\"", R"(include """peers.conf""")", R"(include "sub/outer.conf")",
             R"(include "sub/../peers.conf" # comment)",
             R"(priority = 1, include "empty", include "peers", max_waiting = 9)",
             R"(include "peers", include "peers")", "include \"" + directory.path("peers.conf") + "\"",
             "include url(\"file://" + directory.path("p%65ers.conf") + "\")"})
      CHECK_MESSAGE(directory.valid(statement).peers == two_and_three(), statement);
  }

  TEST_CASE("included fields override earlier ones, and later ones override them") {
    const ConfigDirectory directory;
    directory.write("common.conf",
                    "{ priority = 5, max_waiting = 50, election_timeout = ${resend_timeout} }");
    const auto config =
        directory.valid("priority = 1\ninclude \"common\"\nmax_waiting = 7\nresend_timeout = 33");
    CHECK(config.priority == 5);
    CHECK(config.max_waiting == 7);
    CHECK(config.election_ticks == 33);
  }

  TEST_CASE("a file included in an object resolves substitutions there first, then at the root") {
    const ConfigDirectory directory;
    directory.write("leader.conf", "pid = 2\nn = ${pid}\npriority = ${config_id}");
    const auto config = directory.valid("peers = [2, 3]\nskip_prepare_use_leader { include \"leader\" }");
    CHECK(config.skip_prepare_use_leader == Ballot{2, 1, 2});
  }

  TEST_CASE("the word include is a statement only in place of a key") {
    const ConfigDirectory directory;
    CHECK(directory.valid("log_file_path = include \"x\"").log_file_path == "include x");
    CHECK(directory.valid("log_file_path = \"\"\"\ninclude required(\"x\") \"\"\"").log_file_path.size() ==
          23);
    CHECK(directory.valid("# include required(\"x\") [[[[[[[[[[[[[[[[[[[[\n// {").peers.empty());
    CHECK(directory.error("included = 1") == "main.conf:3: unknown key 'included'");
  }

  TEST_CASE("a missing include is ignored unless it is required") {
    const ConfigDirectory directory;
    CHECK(directory.valid("include \"absent.conf\"\npeers = [2, 3]").peers == two_and_three());
    CHECK_FALSE(directory.load("config_id = 1, pid = 1\ninclude \"absent.conf\"").value().peers.is_set());
    CHECK(directory.error("include required(\"absent.conf\")") ==
          "main.conf:3: the required include absent.conf does not exist");
    CHECK(directory.error("include \"sub\"") == "main.conf:3: cannot include sub: it is not a regular file");
    CHECK(directory.error("include classpath(\"a\")").find("not supported") != std::string::npos);
    CHECK(directory.error("include url(\"http://localhost/a\")").find("only local files") !=
          std::string::npos);
    CHECK(directory.error("include peers.conf").starts_with("main.conf:3: expected include \"FILE\""));
  }

  TEST_CASE("include cycles are reported with their files") {
    const ConfigDirectory directory;
    CHECK(directory.error("include \"main\"") == "main.conf:3: include cycle: main.conf -> main.conf");
    directory.write("a.conf", "include \"b\"");
    directory.write("b.conf", "\ninclude \"link.conf\"");
    std::filesystem::create_symlink("a.conf", directory.path("link.conf"));
    CHECK(directory.error("include \"a\"") == "b.conf:2: include cycle: a.conf -> b.conf -> link.conf");
  }

  TEST_CASE("an error names the file and line that it comes from") {
    const ConfigDirectory directory;
    const auto error_in = [&](const std::string& text) {
      directory.write("part.conf", text);
      return directory.error("include \"part\"\npriority = -1");
    };
    CHECK(error_in("\n\n\n\n# fine").starts_with("main.conf:4: 'priority' must be between"));
    CHECK(error_in("\npeers = 2").starts_with("part.conf:2: 'peers' must be a list"));
    CHECK(error_in("peers = [2").starts_with("part.conf:1: a bracket is not closed"));
    CHECK(error_in("peers = = 2").starts_with("part.conf"));
    CHECK(error_in("\npeers =\n") == "part.conf:2: 'peers' has no value");
    CHECK(error_in("\nlog_file_path = \"x\n") == "part.conf:2: a string is missing its closing quote");
    CHECK(error_in("\nlog_file_path = \"raw\ttab\"").starts_with("part.conf:2: "));
    CHECK(error_in("\nlog_file_path = \"\xE9\"").find(":2: the text is not UTF-8") != std::string::npos);
    CHECK(error_in("# old Mac\rpeers = [2, 3]\r").find("line endings") != std::string::npos);
    CHECK(error_in("[2, 3]") == "part.conf:1: the file must contain an object, not an array");
    CHECK(error_in(std::string(70'000, ' ')).find("limit of 64 KiB") != std::string::npos);
  }

  TEST_CASE("a byte order mark is whitespace, and other encodings are refused") {
    const std::string bom = "\xEF\xBB\xBF";
    CHECK(native::config_from_hocon(bom + kIds).has_value());
    CHECK(native::config_from_hocon(bom + "{" + kIds + "priority\u00A0=\u00A03 }").has_value());
    CHECK(native::config_from_toml(bom + kTomlIds).has_value());
    const std::string wide("\xFF\xFEp\0i\0d\0", 8);
    CHECK(native::config_from_hocon(wide).error().text.find("save the file as UTF-8") != std::string::npos);
    CHECK(native::config_from_toml(wide).error().text.find("save the file as UTF-8") != std::string::npos);
  }

  TEST_CASE("file names and strings may contain non-ASCII characters") {
    const ConfigDirectory directory;
    directory.write("r\u00E9seau.conf", "log_file_path = \"\u00E0 \U0001F600\"");
    CHECK(directory.valid("include required(\"r\u00E9seau\")").log_file_path == "\u00E0 \U0001F600");
    CHECK(directory.valid("log_file_path = \"\u00E9\\t\u20AC\"").log_file_path == "\u00E9\t\u20AC");
  }

  TEST_CASE("strings convert to booleans and numbers in HOCON, but not in TOML") {
    const ConfigDirectory directory;
    for (const char* word : {"on", "yes", "true", "\"true\""})
      CHECK(directory.valid(std::string("calm_takeover = ") + word).calm_takeover);
    for (const char* word : {"off", "no", "false", "\"off\""})
      CHECK_FALSE(directory.valid(std::string("calm_takeover = ") + word).calm_takeover);
    for (const char* ten : {"\"10\"", "10.0", "1e1", "${pid}0", "${pid}\"0\""})
      CHECK(directory.valid(std::string("priority = ") + ten).priority == 10);
    for (const char* wrong : {"\"\"", "\"1.5\"", "10ms", "\"0x10\"", "nan", "inf", "null", "true", "1e30"})
      CHECK_MESSAGE(
          directory.error(std::string("priority = ") + wrong).starts_with("main.conf:3: 'priority' must be"),
          std::string(wrong));
    CHECK(directory.valid("peers = [\"2\", 3]").peers == two_and_three());
    CHECK(directory.valid("peers.0 = 2\npeers.1 = 3").peers == two_and_three());
    CHECK(directory.valid("log_file_path = 2024").log_file_path == "2024");
    CHECK_FALSE(native::config_from_toml(std::string(kTomlIds) + "calm_takeover = \"on\"").has_value());
  }

  TEST_CASE("substitutions read variables, the environment and earlier values") {
    const ConfigDirectory directory;
    REQUIRE(::setenv("PAXOSCOPE_TEST_PRIORITY", "7", 1) == 0);
    CHECK(directory.valid("priority = ${PAXOSCOPE_TEST_PRIORITY}").priority == 7);
    CHECK(directory.valid("priority = 2\npriority = ${?PAXOSCOPE_TEST_PRIORITY}").priority == 7);
    CHECK(directory.valid("priority = 2\npriority = ${?PAXOSCOPE_TEST_UNSET}").priority == 2);
    CHECK(directory.valid("priority = ${?PAXOSCOPE_TEST_UNSET}").priority == 0);
    CHECK(directory.valid("timing { base = 40 }\nelection_timeout = ${timing.base}").election_ticks == 40);
    CHECK(directory.valid("peers = [2]\npeers = ${peers} [3]").peers == two_and_three());
    CHECK(directory.valid("peers = [2]\npeers += 3").peers == two_and_three());
  }

  TEST_CASE("substitutions that are cyclic or grow exponentially are refused") {
    const ConfigDirectory directory;
    CHECK(directory.error("priority = ${priority}").starts_with("main.conf"));
    CHECK(directory.error("a = ${b}\nb = ${a}\npriority = ${a}").starts_with("main.conf"));
    CHECK(directory.error("a { b = ${a} }").starts_with("main.conf"));
    std::string doubling = "v0 = x\n";
    for (int i = 1; i < 60; ++i) {
      const std::string previous = "${v" + std::to_string(i - 1) + "}";
      doubling.append("v")
          .append(std::to_string(i))
          .append(" = ")
          .append(previous)
          .append(previous)
          .append("\n");
    }
    CHECK(directory.error(doubling).find("too many substitutions") != std::string::npos);
  }
}

}  // namespace test_hocon_includes
