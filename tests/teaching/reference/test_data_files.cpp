// The reference's data files, as a teacher may edit them.
#include <doctest/doctest.h>

#include <string>

#include "reference/data_files.h"

namespace paxoscope::reference::data_files_test {

std::string error_of(DataFile file, const std::string& text) {
  const Result<void> checked = check_data_file(file, text);
  return checked ? "" : checked.error().text;
}

TEST_CASE("reference files: the built-in ones name only protocols, rules and scenarios that exist") {
  for (const DataFile file : {DataFile::glossary, DataFile::sheets, DataFile::search_topics})
    CHECK(error_of(file, std::string(embedded_data_file(file))) == "");
}

TEST_CASE("reference files: a mistake is refused with its file and line") {
  const std::string term = "[[term]]\nname = 'Term'\n", sheet = "[[sheet]]\ntitle = 'T'\nsummary = 'S'\n";
  const std::string topic = "[[topic]]\nscenario = 'lab'\n";
  const struct {
    DataFile file;
    std::string text;
    const char* error;
  } cases[] = {
      {DataFile::glossary, "", "glossary.txt, line 1: 'term' is missing"},
      {DataFile::glossary, "<html>Not found</html>", "glossary.txt, line 1: "},
      {DataFile::glossary, term, "glossary.txt, line 1: 'definition' is missing"},
      {DataFile::glossary, term + "definition = ''", "glossary.txt, line 3: 'definition' must not be empty"},
      {DataFile::glossary, term + "definition = 'D.'\nprotocols = 'rafft'",
       "glossary.txt, line 4: 'rafft' is not"},
      {DataFile::glossary, term + "definition = 'D.'\nunderline = 'Term'",
       "glossary.txt, line 4: 'underline' must be"},
      {DataFile::glossary, term + "definition = 'D.'\nunderline = 'term, terms'",
       "glossary.txt, line 4: the words of"},
      {DataFile::glossary, std::string(kMaxDataFileBytes + 1, '#'), "glossary.txt, line 1: "},
      {DataFile::sheets, sheet + "protocol = 'raft'\nrules = [{code = 'R99', title = 'T'}]",
       "sheets.txt, line 5: this protocol has no rule"},
      {DataFile::sheets, sheet + "protocol = 'vr'", "sheets.txt, line 1: this sheet has no title for rule"},
      {DataFile::search_topics, topic + "questions = ['#']", "search-topics.txt, line 3: a question ends"},
      {DataFile::search_topics, topic + "questions = ['#0 Why?']", "search-topics.txt, line 3: '#0' needs"},
      {DataFile::search_topics, "[[topic]]\nscenario = 'nowhere'",
       "search-topics.txt, line 1: there is no built-in scenario"},
  };
  for (const auto& one : cases) {
    const std::string error = error_of(one.file, one.text);
    CHECK_MESSAGE(error.starts_with(one.error), error);
  }
  const std::string twice = std::string(embedded_data_file(DataFile::sheets)) + sheet + "protocol = 'vr'";
  CHECK(error_of(DataFile::sheets, twice).ends_with("'vr' has a sheet already"));
}

}  // namespace paxoscope::reference::data_files_test
