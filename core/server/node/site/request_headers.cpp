#include "node/site/request_headers.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/ascii.h"
#include "base/words.h"

namespace paxoscope::native {

namespace {

constexpr int kFullWeight = 1000;

/// Splits `text` at each `separator`, and removes the white space around each item.
std::vector<std::string_view> header_items(std::string_view text, char separator) {
  std::vector<std::string_view> items;
  for (size_t start = 0; start <= text.size();) {
    const size_t end = std::min(text.find(separator, start), text.size());
    items.push_back(trim_blanks(text.substr(start, end - start)));
    start = end + 1;
  }
  return items;
}

/// Reads "q=0.25" as 250. Returns 0 for anything that is not a weight.
int parse_weight(std::string_view parameter) {
  if (parameter == "q=1") return kFullWeight;
  if (!parameter.starts_with("q=0.") && !parameter.starts_with("q=1.")) return 0;
  int weight = parameter[2] == '1' ? kFullWeight : 0;
  int place = kFullWeight;
  for (const char digit : parameter.substr(4)) {
    place /= 10;
    if (place == 0 || digit < '0' || digit > '9') return 0;
    weight += place * (digit - '0');
  }
  return weight <= kFullWeight ? weight : 0;
}

}  // namespace

int encoding_weight(std::string_view header, std::string_view coding) {
  const std::string lower_case = ascii_lowercase(header);
  int wildcard_weight = 0;
  for (const std::string_view item : header_items(lower_case, ',')) {
    const std::vector<std::string_view> parts = header_items(item, ';');
    const int weight = parts.size() > 1 ? parse_weight(parts[1]) : kFullWeight;
    if (parts[0] == coding) return weight;
    if (parts[0] == "*") wildcard_weight = weight;
  }
  return wildcard_weight;
}

bool matches_etag(std::string_view header, std::string_view etag) {
  const auto opaque = [](std::string_view tag) { return tag.starts_with("W/") ? tag.substr(2) : tag; };
  const std::vector<std::string_view> tags = header_items(header, ',');
  return std::any_of(tags.begin(), tags.end(),
                     [&](std::string_view tag) { return tag == "*" || opaque(tag) == opaque(etag); });
}

}  // namespace paxoscope::native
