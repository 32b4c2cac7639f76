#include "node/configuration/hocon_include.h"

#include <algorithm>
#include <filesystem>
#include <hocon/config.hpp>
#include <optional>

#include "base/hex.h"
#include "base/percent_decoding.h"
#include "base/typography.h"
#include "base/words.h"

namespace paxoscope::native {

namespace {

constexpr std::string_view kIncludeKeyword = "include";
constexpr std::string_view kIncludeWhitespace = " \t\r\n";

/// Removes leading whitespace and `token` from `text`. Returns false if `token` does not come next.
bool consume_token(std::string_view& text, std::string_view token) {
  text.remove_prefix(std::min(text.find_first_not_of(kIncludeWhitespace), text.size()));
  return take_prefix(text, token);
}

/// Removes a quoted string from `text` and returns its value.
std::optional<std::string> consume_quoted(std::string_view& text) {
  if (!consume_token(text, "\"")) return std::nullopt;
  size_t end = 0;
  if (text.starts_with("\"\"") && (end = text.find(R"(""")", 2)) != std::string_view::npos) {
    std::string value(text.substr(2, end - 2));
    text.remove_prefix(end + 3);
    return value;
  }
  for (end = 0; end < text.size() && text[end] != '"';) end += text[end] == '\\' ? 2 : 1;
  if (end >= text.size()) return std::nullopt;
  const std::string field = "name = " + parseable_string("\"" + std::string(text.substr(0, end + 1)));
  text.remove_prefix(end + 1);
  try {
    return hocon::config::parse_string(field)->get_string("name");
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

/// The path in a `file:` URL without a host, or nothing for any other URL.
std::optional<std::string> path_of_file_url(std::string_view url) {
  if (!consume_token(url, "file:")) return std::nullopt;
  if (url.starts_with("//")) {
    url.remove_prefix(url.starts_with("//localhost/") ? 11 : 2);
    if (!url.starts_with('/')) return std::nullopt;
  }
  return decode_percent(url, StrayPercent::keep);
}

}  // namespace

std::string parseable_string(std::string_view quoted) {
  const auto is_ascii = [](char c) { return static_cast<unsigned char>(c) < 0x80; };
  const bool is_simple = quoted.ends_with('"') && !quoted.starts_with(R"(""")");
  if (!is_simple || std::all_of(quoted.begin(), quoted.end(), is_ascii)) return std::string(quoted);
  if (quoted.find('\\') == std::string_view::npos) return R"("")" + std::string(quoted) + R"("")";
  std::string escaped;
  for (uint32_t code = 0; !quoted.empty();) {
    const std::string_view bytes = take_character(quoted, code);
    // A four-byte character has no escape that the parser decodes correctly, so it is left to be refused.
    escaped += bytes.size() == 1 || bytes.size() == 4 ? std::string(bytes) : "\\u" + to_hex(code, 4);
  }
  return escaped;
}

bool starts_with_include(std::string_view text) {
  if (!text.starts_with(kIncludeKeyword)) return false;
  text.remove_prefix(kIncludeKeyword.size());
  return text.empty() || text.front() == '"' ||
         kIncludeWhitespace.find(text.front()) != std::string_view::npos;
}

Result<HoconInclude> parse_include(std::string_view text) {
  std::string_view rest = text.substr(kIncludeKeyword.size());
  HoconInclude include;
  include.required = consume_token(rest, "required(");
  if (consume_token(rest, "classpath("))
    return fail("include classpath(...) is not supported; include the file by its path instead");
  const bool is_file = consume_token(rest, "file(");
  const bool is_url = !is_file && consume_token(rest, "url(");
  std::optional<std::string> name = consume_quoted(rest);
  if (!name || ((is_file || is_url) && !consume_token(rest, ")")) ||
      (include.required && !consume_token(rest, ")")))
    return fail(R"text(expected include "FILE", include file("FILE") or include required("FILE"))text");
  if (is_url || (!is_file && (name->starts_with("file:") || name->find("://") != std::string::npos))) {
    name = path_of_file_url(*name);
    if (!name) return fail("only local files can be included; use a path or a file: URL");
  }
  if (name->empty() || name->find('\0') != std::string::npos) return fail("include needs a valid file name");
  include.name = *name;
  include.length = text.size() - rest.size();
  return include;
}

Result<std::vector<std::string>> find_included_files(const HoconInclude& include,
                                                     const std::string& including_path) {
  namespace fs = std::filesystem;
  const std::string path = (fs::path(including_path).parent_path() / include.name).string();
  // A file that may exist but cannot be examined counts as present, so that reading it reports the reason.
  const auto present = [](const std::string& candidate) {
    std::error_code error;
    return fs::status(candidate, error).type() != fs::file_type::not_found;
  };
  std::vector<std::string> files;
  if (!path.ends_with(".conf") && !path.ends_with(".json"))
    for (const char* extension : {".json", ".conf"})
      if (present(path + extension)) files.push_back(path + extension);
  if (files.empty() && present(path)) files.push_back(path);
  if (files.empty() && include.required) return fail("the required include " + path + " does not exist");
  for (const std::string& file : files) {
    std::error_code error;
    if (!fs::is_regular_file(file, error))
      return fail("cannot include " + file + ": " + (error ? error.message() : "it is not a regular file"));
  }
  return files;
}

}  // namespace paxoscope::native
