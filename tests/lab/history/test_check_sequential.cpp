// paxoscope check-history --consistency sequential
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "tests/lab/calling.h"
#include "tests/lab/history/example_histories.h"

namespace paxoscope::test::check_sequential_test {

constexpr char kLateRead[] =
    "0 :invoke :write \"<b>\"\n0 :ok :write \"<b>\"\n1 :invoke :read nil\n1 :ok :read nil\n";

Outcome check_text(const Folder& folder, const std::string& text, const std::string& flags) {
  return call(folder,
              "check-history --consistency sequential '" + folder.write("history.txt", text) + "' " + flags);
}

TEST_CASE("check-history: a stale read is sequentially consistent, in text, JSON and HTML") {
  const Folder folder;
  const std::string page = folder.write("page.html", "");
  const Outcome text = check_text(folder, kLateRead, "--html '" + page + "'");
  CHECK(text.exit == 0);
  CHECK(
      text.out.ends_with(": sequentially consistent, but not linearizable (register, 2 operations, 1 key)\n"
                         "  One valid order:\n    1. process 1: read null, lines 3 to 4\n    2. process 0: "
                         "write \"<b>\", lines 1 to 2\n"));
  const std::string html = read_file(page);
  CHECK(html.find("<ol>\n<li>process 1: read null") != std::string::npos);
  CHECK(html.find("<b>") == std::string::npos);
  auto json = nlohmann::json::parse(check_text(folder, kLateRead, "--json").out);
  CHECK(json["linearizable"] == false);
  CHECK(json["sequentially_consistent"] == true);
  CHECK(json["sequential_order"][0]["f"] == "read");
}

TEST_CASE("check-history: a violation of sequential consistency across keys, and an inconclusive search") {
  const Folder folder;
  const Outcome text = check_text(folder, kCrossedWritesHistory, "");
  CHECK(text.exit == 1);
  CHECK(text.out.find("NOT sequentially consistent") != std::string::npos);
  auto json = nlohmann::json::parse(check_text(folder, kCrossedWritesHistory, "--json").out);
  CHECK(json["sequential_conflict"]["operations"].size() == 2);
  CHECK(json["sequential_conflict"]["minimal"] == true);
  const Outcome hurried = check_text(folder, kCrossedWritesHistory, "--json --steps 3");
  CHECK(hurried.exit == 2);
  CHECK(hurried.out.find("\"sequentially_consistent\":null") != std::string::npos);
  CHECK(hurried.err.find("Raise --steps") != std::string::npos);
}

}  // namespace paxoscope::test::check_sequential_test
