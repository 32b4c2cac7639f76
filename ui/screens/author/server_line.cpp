#include "ui/screens/author/server_line.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "view/named_text.h"

namespace paxoscope::ui {

std::string server_line(const DraftCard& card) {
  std::vector<const std::string*> texts = {&card.title, &card.text, &card.question};
  if (!card.question.empty())
    for (const DraftAnswer& answer : card.answers) texts.push_back(&answer.words);
  ServerSet servers = 0;
  std::vector<std::string> others;
  for (const std::string* text : texts) {
    const MarkedText marked = mark_typed_servers(*text, card.seen);
    servers |= marked.servers;
    for (const std::vector<std::string>* found : {&marked.ambiguous, &marked.articles})
      for (const std::string& words : *found)
        if (std::find(others.begin(), others.end(), words) == others.end()) others.push_back(words);
  }
  std::string line = servers == 0 ? "" : concat("Servers: ", name_list(card.seen.names, servers), ".");
  for (size_t i = 0; i < others.size(); ++i)
    append_item(line, " ", i == 0 ? "Not servers: “" : "“", others[i], i + 1 < others.size() ? "”," : "”.");
  if (!line.empty()) line += " Double asterisks around a name make it a server, and backticks make it text.";
  return line;
}

}  // namespace paxoscope::ui
