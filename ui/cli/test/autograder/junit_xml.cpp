#include <iomanip>
#include <sstream>

#include "base/words.h"
#include "engine/export/xml_text.h"
#include "ui/cli/test/autograder/grade_sheet.h"

namespace paxoscope::command {
namespace {

/// Escapes line by line, because xml_escaped() turns line breaks into spaces.
std::string xml_lines(const std::string& text) {
  std::string escaped;
  for (const std::string& line : split_at(text, '\n')) escaped += xml_escaped(line) + "\n";
  return escaped;
}

void write_junit_totals(std::ostream& xml, const GradeSheet& sheet) {
  using enum GradedCase::Verdict;
  // An unfinished case is an error, because a skipped one would let a timeout pass.
  xml << " tests=\"" << sheet.cases.size() << "\" failures=\"" << sheet.count(failed) << "\" errors=\""
      << sheet.count(error) + sheet.count(unfinished) << "\" time=\"" << sheet.seconds() << "\"";
}

void write_junit_case(std::ostream& xml, const GradedCase& graded) {
  xml << "    <testcase name=\"" << xml_escaped(graded.name) << "\" classname=\"paxoscope\" time=\""
      << graded.seconds << "\">\n";
  const bool passed = graded.verdict == GradedCase::Verdict::passed;
  if (!passed) {
    const char* element = graded.verdict == GradedCase::Verdict::failed ? "failure" : "error";
    xml << "      <" << element << " type=\"" << xml_escaped(graded.check) << "\" message=\""
        << xml_escaped(graded.message) << "\">" << xml_lines(graded.report) << "</" << element << ">\n";
  }
  if (const std::string& output = passed ? graded.report : graded.prints; !output.empty())
    xml << "      <system-out>" << xml_lines(output) << "</system-out>\n";
  xml << "    </testcase>\n";
}

}  // namespace

std::string junit_xml(const GradeSheet& sheet) {
  std::ostringstream xml;
  xml << std::fixed << std::setprecision(3) << "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
      << "<testsuites name=\"paxoscope test\"";
  write_junit_totals(xml, sheet);
  xml << ">\n  <testsuite name=\"" << xml_escaped(sheet.program) << "\"";
  write_junit_totals(xml, sheet);
  xml << " skipped=\"0\">\n";  // Jenkins's schema, junit-10.xsd, allows this count only here.
  for (const GradedCase& graded : sheet.cases) write_junit_case(xml, graded);
  xml << "  </testsuite>\n</testsuites>\n";
  return xml.str();
}

}  // namespace paxoscope::command
