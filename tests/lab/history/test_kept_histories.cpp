// Histories as people keep them: one record for each operation, joined logs, and writes that did not really
// fail.
#include <doctest/doctest.h>

#include <array>
#include <nlohmann/json.hpp>
#include <string>

#include "base/text.h"
#include "tests/lab/calling.h"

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
           {R"({"op":"fetch","output":1,"call":1,"return":2})", "'fetch', which belongs to no"},
           {R"({"op":0,"value":1,"call":1,"return":2})", "must name the operation"}}) {
    const test::Outcome outcome = checked(bad.first);
    CHECK(outcome.exit == 2);
    CHECK_MESSAGE(has(outcome.err, bad.second), outcome.err);
  }
}

/// An operation as Go writes Porcupine's Operation.
std::string go_record(const char* input, const char* output, int call, const char* returned) {
  return concat(R"({"ClientId":0,"Input":)", input, R"(,"Call":)", call, R"(,"Output":)", output,
                R"(,"Return":)", returned, "}\n");
}

TEST_CASE("history records: Go's zero values mean that there is no value") {
  const char* const get = R"({"Op":"get","Value":0})";
  const std::string put = go_record(R"({"Op":"put","Value":7})", "0", 3, "4");
  CHECK(checked(put + go_record(get, "7", 5, "6")).exit == 0);
  CHECK(checked(put + go_record(get, "0", 5, "6")).exit == 1);
  CHECK(checked(put + go_record(get, "0", 1, "2")).exit == 0);
  CHECK(checked(put + go_record(get, "0", 1, "2"), "--initial 1").exit == 1);
  CHECK(checked(put + go_record(R"({"Op":"delete","Value":0})", "0", 5, "6") + go_record(get, "0", 7, "8"))
            .exit == 0);
  const std::string append = go_record(R"({"Op":"append","Key":"k","Value":"a"})", "0", 1, "2");
  CHECK(checked(append + go_record(R"({"Op":"get","Key":"k"})", R"("a")", 3, "4")).exit == 0);
  CHECK(checked(go_record(R"({"Op":"get"})", "{}", 1, "2")).exit == 0);
  CHECK(has(checked(go_record(R"({"Op":2,"Key":"k","Value":""})", "{}", 1, "2")).err, R"("op":"delete")"));
}

TEST_CASE("history records: an operation that never returned has an unknown outcome") {
  const char* const put = R"({"Op":1,"Key":"k","Value":"v"})";
  const char* const get = R"({"Op":0,"Key":"k","Value":""})";
  const char* const empty = R"({"Value":""})";
  const std::string written = go_record(put, empty, 2, "8");
  for (const char* never :
       {"9223372036854775807", "18446744073709551615", "9.223372036854776e18", "0", "-1"}) {
    INFO(std::string(never));
    CHECK(checked(written + go_record(get, "null", 20, never)).exit == 0);
    CHECK(checked(written + go_record(get, empty, 20, never)).exit == 0);
    CHECK(checked(go_record(put, "null", 2, never) + go_record(get, empty, 20, "30")).exit == 0);
  }
  CHECK(checked(written + go_record(get, R"({"Value":"w"})", 20, "9223372036854775807")).exit == 1);
  CHECK(checked(written + go_record(get, empty, 20, "30")).exit == 1);
  CHECK(has(checked(written + go_record(get, "null", 20, "30")).err,
            ":2: this read has returned, but has no result"));
}

TEST_CASE("history records: Porcupine's events are paired by their Id") {
  const auto go_event = [](const char* kind, int id, const char* value) {
    return concat(R"({"ClientId":0,"Kind":)", kind, R"(,"Value":)", value, R"(,"Id":)", id, "}\n");
  };
  const std::string put = go_event("false", 0, R"({"Op":"put","Value":7})"),
                    put_done = go_event("true", 0, "0");
  const std::string get = go_event(R"("call")", 1, R"({"Op":"get","Value":0})");
  const std::string got_zero = go_event(R"("return")", 1, "0");
  CHECK(checked(put + get + put_done + got_zero).exit == 0);
  CHECK(checked(put + get + go_event("true", 1, "7")).exit == 0);
  const test::Outcome stale = checked(put + put_done + get + got_zero);
  CHECK(stale.exit == 1);
  CHECK(has(stale.out, "get 0, lines 3 to 4\n"));
  CHECK(has(checked(put + put).err, ":2: the call on line 1 has the same"));
  CHECK(has(checked(put + got_zero).err, ":2: no pending call"));
  CHECK(has(checked(go_event("2", 0, "0")).err, ":1: \"Kind\" must be"));
}

TEST_CASE("history records: sequential consistency never rests on swapping a client's operations") {
  const std::string put = record(1, "put", "a", 10, 20);
  const test::Outcome swapped = checked(put + record(1, "get", "", 20, 30), "--consistency sequential");
  CHECK(swapped.exit == 2);
  CHECK(has(swapped.err, ":2: this operation overlaps its client's operation on line 1"));
  CHECK(checked(put + record(1, "get", "a", 20, 30), "--consistency sequential").exit == 0);
}

TEST_CASE("history times: they decide the verdict if they contradict the lines") {
  const std::string invoked = event(0, "invoke", "write", "1", 1000),
                    written = event(0, "ok", "write", "1", 2000);
  const auto read_null = [](int from, int to) {
    return event(1, "invoke", "read", "null", from) + event(1, "ok", "read", "null", to);
  };
  CHECK(checked(read_null(5000, 6000) + invoked + written).exit == 1);
  CHECK(checked(invoked + read_null(5000, 6000) + written).exit == 1);
  CHECK(checked(invoked + written + read_null(100, 200)).exit == 0);
  CHECK(checked(invoked + written + read_null(1990, 3000)).exit == 0);
  CHECK(checked(read_null(2000, 3000) + invoked + written).exit == 0);
  // Equal times do not contradict the lines.
  CHECK(checked(invoked + written + read_null(2000, 3000)).exit == 1);
  CHECK(report_on(read_null(5000, 6000) + invoked + written)["failing_prefix"]["line"] == 2);

  for (const auto& times : std::initializer_list<std::array<const char*, 4>>{
           {"1700000000000000003", "1700000000000000004", "1700000000000000001", "1700000000000000002"},
           {"0.3", "0.4", "0.1", "0.2"},
           {R"("0.3")", R"("0.4")", R"("0.1")", R"("0.2")"},
           {R"("10:00:03")", R"("10:00:04")", R"("09:59:59.5")", R"("10:00:02")"},
           {R"("2024-01-02T03:00:00.5Z")", R"("2024-01-02T03:00:01Z")", R"("2024-01-02T04:00:00+01:00")",
            R"("2024-01-02 03:00:00.25")"}}) {
    std::string history =
        read_null(-1, -2) + event(0, "invoke", "write", "1", -3) + event(0, "ok", "write", "1", -4);
    for (size_t i = 0; i < times.size(); ++i)
      history.replace(history.find(concat(":-", i + 1)) + 1, 2, times[i]);
    CHECK_MESSAGE(checked(history).exit == 1, history);
  }
}

TEST_CASE("history times: a text log is checked by its lines, and refused if it may have been joined") {
  const auto is_refused = [](const std::string& log) {
    const test::Outcome outcome = checked(log);
    return outcome.exit == 2 && has(outcome.err, ":3: ") && has(outcome.err, "line 2, so several logs may");
  };
  for (const char* start : {"INFO [10:00:", "n1 | 2024-01-02 10:00:"}) {
    const auto line = [&](const char* seconds, const char* text) {
      return concat(start, seconds, "] jepsen.util - ", text, "\n");
    };
    const std::string write = line("05,100", "0 :invoke :write 1") + line("05,200", "0 :ok :write 1");
    const auto read_nil = [&](const char* from, const char* to) {
      return line(from, "1 :invoke :read nil") + line(to, "1 :ok :read nil");
    };
    CHECK(checked(write + read_nil("05,300", "05,400")).exit == 1);
    CHECK(is_refused(read_nil("05,300", "05,400") + write));
    CHECK(is_refused(write + read_nil("05,010", "05,020")));
    CHECK(is_refused(write + read_nil("05,199", "05,300")));
    // Two logs may both number their processes from 0.
    CHECK(is_refused(line("05,300", "0 :invoke :read nil") + line("05,400", "0 :ok :read 1") + write));
    // The read began after its line was written, however early its thread had taken the time.
    const std::string goes_on = line("06,000", "0 :invoke :read nil");
    CHECK(checked(concat(write, read_nil("05,199", "05,300"), goes_on)).exit == 1);
    CHECK(is_refused(concat(write, read_nil("05,150", "05,300"), goes_on)));
    CHECK(is_refused(concat(write, read_nil("05,198", "05,199"), goes_on)));
    CHECK(checked(line("05,100", "0 :invoke :write 1") + line("05,200", "0 :info :write 1") +
                  read_nil("05,199", "05,300"))
              .exit == 0);
    // An operation that spans the lines shows that one logger's clock was set back.
    CHECK(checked(line("05,000", "2 :invoke :write 2") + write + read_nil("01,000", "01,100") +
                  line("01,200", "2 :info :write 2") + read_nil("01,300", "01,400"))
              .exit == 1);
  }
  const auto stale_read = [](const char* written, const char* read) {
    return concat(written, " 0 :invoke :write 1\n", written, " 0 :ok :write 1\n", read,
                  " 1 :invoke :read nil\n", read, " 1 :ok :read nil\n");
  };
  CHECK(checked(stale_read("[23:59:59]", "[00:00:01]")).exit == 1);
  CHECK(checked(stale_read("[2024-01-02 07:00:00]", "[2024-01-02 20:00:00]")).exit == 1);
  CHECK(is_refused(stale_read("[02:59:59]", "[02:00:01]")));
  CHECK(is_refused(stale_read("[00:00:01]", "[23:59:59]")));
  CHECK(is_refused(stale_read("[07:00:00]", "[20:00:00]")));
  CHECK(is_refused(stale_read("[20:00:00]", "[07:00:00]")));
}

TEST_CASE("history times: if they contradict the lines and give no order, the history is refused") {
  const auto write = [](int process, int from, int to) {
    return event(process, "invoke", "write", "1", from) + event(process, "ok", "write", "1", to);
  };
  for (const auto& bad : std::initializer_list<std::pair<std::string, const char*>>{
           {write(0, 5, 6) + write(0, 1, 2), "earlier than its process's event on line 2"},
           {write(0, 5, 6) + write(1, 1, 2) + R"({"process":2,"type":"invoke","f":"read"})", "has no time"},
           {write(0, 1, 2) + write(0, 2, 3) + write(1, 1, 2) + write(1, 2, 3), "has the same time"}}) {
    const test::Outcome outcome = checked(bad.first);
    CHECK(outcome.exit == 2);
    CHECK_MESSAGE(has(outcome.err, bad.second), outcome.err);
  }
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
