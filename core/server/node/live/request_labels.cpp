#include "node/live/request_labels.h"

#include "base/ascii.h"
#include "base/text.h"
#include "node/live/abbreviation.h"
#include "node/store/command_entry.h"
#include "replica/codec.h"

namespace paxoscope::native {

bool is_plain_set(resp::Words words) {
  return words.size() == 3 && resp::equals_keyword(words[0], "SET");
}

std::string label_of_command(resp::Words words) {
  if (is_plain_set(words)) return concat(abbreviated(words[1]), "=", abbreviated(words[2]));
  std::string label = ascii_lowercase(abbreviated(words[0]));
  if (words.size() > 1) label += " " + abbreviated(words[1]);
  return words.size() > 2 ? label + " …" : label;
}

std::string label_of_request(std::string_view entry) {
  std::string_view command;
  Reader(entry).value(command);
  const Result<CommandEntry> decoded = decode_command_entry(command);
  return decoded && !decoded->words.empty() ? label_of_command(decoded->words) : "entry";
}

}  // namespace paxoscope::native
