#include "base/text.h"

#include <charconv>

namespace paxoscope {

void append_piece(std::string& out, const char* words) { out += words; }
void append_piece(std::string& out, const std::string& words) { out += words; }
void append_piece(std::string& out, std::string_view words) { out += words; }

void append_separator(std::string& list, const char* separator) {
  if (!list.empty()) list += separator;
}

void append_number(std::string& out, uint64_t number) {
  char digits[20];
  out.append(digits, std::to_chars(digits, digits + sizeof digits, number).ptr);
}

void append_number(std::string& out, int64_t number) {
  char digits[20];
  out.append(digits, std::to_chars(digits, digits + sizeof digits, number).ptr);
}

}  // namespace paxoscope
