#include "analysis/story/phrases.h"

#include "base/text.h"
#include "view/named_text.h"

namespace paxoscope {

std::string Phrases::list(ServerSet servers) const {
  return listed_names(names, servers);
}

std::string Phrases::entry(const EntryName& entry, bool begins_sentence, const char* which) const {
  const char* article = begins_sentence ? "The " : "the ";
  if (entry.kind == EntryName::Kind::change) return concat(article, which, change_word);
  if (entry.kind == EntryName::Kind::no_op) return concat(article, "no-op");
  if (entry.index != 0)
    return concat(begins_sentence ? "Entry " : "entry ", entry.index,
                  entry.term != 0 ? concat(" (", words.epoch, " ", entry.term, ")") : "");
  return entry.label.empty() ? concat(article, "entry") : entry.label;
}

void append_sentences(std::string& text, const std::string& sentences) {
  if (!sentences.empty()) append_item(text, " ", sentences);
}

std::string first_sentence_of(const std::string& text) {
  const size_t end = text.find(". ");
  return end == std::string::npos ? text : text.substr(0, end + 1);
}

}  // namespace paxoscope
