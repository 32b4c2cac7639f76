// What becomes of a server's trace file when the server starts again.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>

#include <fstream>

#include "base/text.h"
#include "node/live/trace_file.h"
#include "tests/files.h"
#include "tests/server/process/processes.h"

namespace paxoscope::native::trace_file_test {

const std::string kWholeLines =
    concat(R"({"trace":1,"incarnation":3)", trace_directory_member(77), "}\n{}\n");

TEST_CASE("trace file: a restart continues the file after its last whole line") {
  const test::Scratch scratch;
  const std::string path = scratch.file("trace");
  CHECK(prepare_trace_file(path, 77, 3, 1000) == 0U);
  std::ofstream(path) << kWholeLines << R"({"k":"se)";
  CHECK(prepare_trace_file(path, 77, 4, 1000) == kWholeLines.size());
  CHECK(read_file(path) == kWholeLines);
}

TEST_CASE("trace file: one that cannot be continued is kept under the next free name") {
  const test::Scratch scratch;
  const std::string path = scratch.file("trace");
  struct Start {
    uint64_t directory;
    uint32_t incarnation;
    uint64_t max_bytes;
  };
  int kept = 0;
  // Another data directory, a copy of an earlier one, too many starts, and a full file.
  for (const Start start : {Start{78, 4, 1000}, Start{77, 3, 1000}, Start{77, 19, 1000}, Start{77, 4, 10}}) {
    std::ofstream(path) << kWholeLines;
    CHECK(prepare_trace_file(path, start.directory, start.incarnation, start.max_bytes) == 0U);
    CHECK(!std::filesystem::exists(path));
    CHECK(read_file(concat(path, ".", ++kept)) == kWholeLines);
  }
}

TEST_CASE("trace file: a file that is not a trace is refused, but a trace that a crash has torn is kept") {
  const test::Scratch scratch;
  const std::string path = scratch.write("server.toml", "id = 1\n");
  CHECK_FALSE(prepare_trace_file(path, 77, 4, 1000).has_value());
  CHECK(read_file(path) == "id = 1\n");
  const std::string event = R"({"s":1,"n":9,"t":5,"k":"stop"})";
  for (const std::string& torn :
       {std::string(R"({"tr)"), std::string(100, '\0'), std::string(4096, '\0') + event, event}) {
    std::ofstream(path) << torn;
    CHECK(prepare_trace_file(path, 77, 4, 1000) == 0U);
  }
}

}  // namespace paxoscope::native::trace_file_test

#endif
