#include "ui/screens/author/server_line.h"

#include <vector>

#include "base/text.h"
#include "view/named_text.h"

namespace paxoscope::ui {

std::string server_line(const DraftCard& card) {
  std::vector<const std::string*> texts = {&card.title, &card.text, &card.question};
  if (!card.question.empty())
    for (const DraftAnswer& answer : card.answers) texts.push_back(&answer.words);
  ServerSet servers = 0;
  std::string ambiguous;
  std::string articles;
  for (const std::string* text : texts) {
    const MarkedText marked = mark_typed_servers(*text, card.seen);
    servers |= marked.servers;
    for (const std::string& words : marked.ambiguous) append_item(ambiguous, ", ", "“", words, "”");
    for (const std::string& words : marked.articles) append_item(articles, ", ", "“", words, "”");
  }
  std::string others = ambiguous;
  if (!articles.empty()) append_item(others, ", ", articles);
  std::string line = servers == 0 ? "" : concat("Servers: ", name_list(card.seen.names, servers), ".");
  if (!others.empty()) append_item(line, " ", "Not servers: ", others, ".");
  if (!line.empty())
    line += concat(" To change that, type **A** for server ", server_name(card.seen, 1),
                   ", or `A` for plain text.");
  return line;
}

}  // namespace paxoscope::ui
