// paxoscope-facts: prints a report (tests/scramble/report/report.h) with the usual protocols and narration.
#include <iostream>

#include "tests/scramble/report/report.h"

int main(int argc, char** argv) {
  if (argc != 3) {
    std::cerr << "usage: paxoscope-facts REPORT SOURCE_DIRECTORY/\n";
    return 2;
  }
  const auto unchanged = [](std::string_view text) { return std::string(text); };
  const std::string report = paxoscope::scramble::report(argv[1], {argv[2], unchanged});
  std::cout << report;
  return report.empty() ? 1 : 0;
}
