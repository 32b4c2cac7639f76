// Histories as people keep them: one record for each operation, joined logs, and writes that did not really
// fail.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "base/text.h"
#include "tests/scenarios/calling.h"

namespace paxoscope::test_kept_histories {

using Json = nlohmann::json;

test::Outcome checked(const std::string& history, const char* flags = "") {
  const test::Folder folder;
  return test::call(folder, concat("check-history ", flags, " '", folder.write("h", history), "'"));
}

Json report_on(const std::string& history) {
  return Json::parse(checked(history, "--json").out);
}

bool has(const std::string& text, const char* part) {
  return text.find(part) != std::string::npos;
}

std::string record(int client, const char* op, const char* value, int call, int returned) {
  return concat(R"({"client":)", client, R"(,"op":")", op, R"(","key":"x","value":")", value, R"(","call":)",
                call, returned < 0 ? "" : concat(R"(,"return":)", returned), "}\n");
}

std::string event(int process, const char* type, const char* f, const char* value, int time) {
  return concat(R"({"process":)", process, R"(,"type":")", type, R"(","f":")", f, R"(","value":)", value,
                R"(,"time":)", time, "}\n");
}

TEST_CASE("history records: their times order them, and equal times overlap") {
  const test::Outcome stale = checked(record(2, "get", "", 21, 30) + record(1, "put", "a", 10, 20));
  CHECK(stale.exit == 1);
  CHECK(has(stale.out, "process 2: get x \"\", line 1\n"));
  CHECK(checked(record(2, "get", "", 20, 30) + record(1, "put", "a", 10, 20)).exit == 0);
  // One client's operations may overlap, and one without a return may take effect at any time.
  CHECK(checked(record(1, "put", "a", 10, 40) + record(1, "get", "", 20, 30)).exit == 0);
  CHECK(checked(record(1, "put", "a", 10, -1) + record(1, "get", "", 20, 30) + record(1, "get", "a", 40, 50))
            .exit == 0);
  CHECK(checked(record(1, "put", "a", 10, -1) + record(1, "get", "a", 20, 30) + record(1, "get", "", 40, 50))
            .exit == 1);
}

TEST_CASE("history records: Go's field names are read, and whatever could change the verdict is refused") {
  const Json report = report_on(
      R"([{"ClientId":0,"Input":{"Op":1,"Key":"x","Value":"a"},"Call":1,"Output":{"Value":""},"Return":2},)"
      R"({"ClientId":1,"Input":{"Op":2,"Key":"x","Value":"b"},"Call":3,"Output":{"Value":""},"Return":4},)"
      R"({"ClientId":1,"Input":{"Op":0,"Key":"x","Value":""},"Call":5,"Output":{"Value":"ab"},"Return":6}])");
  CHECK(report["linearizable"] == true);
  CHECK(has(report["warnings"].at(0), "get, put and append"));
  for (const auto& bad : std::initializer_list<std::pair<const char*, const char*>>{
           {R"({"op":"write","value":1,"call":1,"return":2,"failed":true})", "'failed' is not understood"},
           {R"({"op":"write","value":1,"call":1,"return":2,"output":false})", "of a write is not understood"},
           {R"({"op":"write","value":1,"call":3,"return":2})", "at least \"call\""},
           {R"({"op":"write","value":1,"call":"noon"})", "must be a number"},
           {R"({"op":"cas","value":[1,2],"call":1,"return":2})", "true or false"},
           {R"({"op":0,"value":1,"call":1,"return":2})", "must name the operation"}}) {
    const test::Outcome outcome = checked(bad.first);
    CHECK(outcome.exit == 2);
    CHECK_MESSAGE(has(outcome.err, bad.second), outcome.err);
  }
}

TEST_CASE("history times: joined logs cause a warning, and slightly early invocations do not") {
  const auto warns = [](int invoked, int completed) {
    return report_on(event(0, "invoke", "write", "1", 1000) + event(0, "ok", "write", "1", 2000) +
                     event(1, "invoke", "read", "null", invoked) + event(1, "ok", "read", "1", completed))
        .contains("warnings");
  };
  CHECK(warns(100, 200));
  CHECK(warns(1500, 2500));
  CHECK_FALSE(warns(1990, 3000));
  CHECK_FALSE(warns(2100, 3000));
}

TEST_CASE("history report: it accuses only what the conflict needs, and points out a failed write") {
  const std::string start = event(0, "invoke", "write", "9", 1) + event(0, "fail", "write", "9", 2) +
                            event(0, "invoke", "write", "1", 3) + event(0, "ok", "write", "1", 4) +
                            event(1, "invoke", "write", "2", 5) + event(2, "invoke", "read", "null", 6) +
                            event(3, "invoke", "read", "null", 7);
  const std::string end = event(2, "ok", "read", "2", 9) + event(1, "ok", "write", "2", 10);
  const Json report = report_on(start + event(3, "ok", "read", "9", 8) + end);
  REQUIRE(report["cannot_be_ordered"].size() == 1);
  CHECK(has(report["hints"].at(0), "line 2 records as failed"));
  CHECK(report["orders"][0]["complete"] == false);
  CHECK(report["orders"][0]["operations"].at(0)["value"] == 1);

  const Json order = report_on(start + event(3, "ok", "read", "1", 8) + end)["orders"].at(0);
  CHECK(order["complete"] == true);
  std::string processes;
  for (const Json& operation : order["operations"]) processes += operation["process"].dump();
  CHECK(processes == "0312");
}

}  // namespace paxoscope::test_kept_histories
