#include <set>

#include "engine/debug/source_lines.h"
#include "tests/files.h"
#include "tests/lab/availability/faulty_runs.h"

namespace paxoscope::source_lines_test {

TEST_CASE("source lines: every place that an event names is a hook or a report in a handler") {
  std::set<std::pair<std::string, int>> places;
  for (const Protocol<Command>* protocol : protocols()) {
    const auto run = faulty_runs::after(protocol->info().id, {});
    size_t count = 0;
    for (uint64_t event = 1; event < 60 && run->seek(event); ++event)
      for (const SourceLine& line : source_lines(*run, [&](size_t) { ++count; }))
        places.emplace(line.hook_file, line.hook_line);
    CHECK_MESSAGE(count > 0, std::string(protocol->info().id));
  }
  for (const auto& [file, line] : places) {
    std::ifstream source(source_path(file));
    // Compilers differ on which line of a long call is its own.
    std::string nearby, text;
    for (int number = 1; number <= line && std::getline(source, text); ++number)
      if (number + 4 >= line) nearby += text;
    const std::string where = concat(file, ":", line);
    const auto has = [&](const char* part) { return nearby.find(part) != std::string::npos; };
    CHECK_MESSAGE((has("PAXO_") || has("lines") || has(".report(")), where);
    CHECK_MESSAGE(file.find("/explain/") == std::string::npos, where);
  }
}

}  // namespace paxoscope::source_lines_test
