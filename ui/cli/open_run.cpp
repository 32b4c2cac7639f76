#include "ui/cli/open_run.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "base/decode_text.h"
#include "base/text.h"
#include "ui/cli/command.h"
#include "base/words.h"
#include "engine/link/link.h"

namespace paxoscope::command {

Result<std::string> read_scenario_file(const std::string& path) {
  std::error_code ignored;
  const bool is_file = std::filesystem::exists(path, ignored) && !std::filesystem::is_directory(path, ignored);
  if (!is_file && !builtin_text(path).empty()) return std::string(builtin_text(path));
  // libc++ would read a directory as an empty file.
  if (std::filesystem::is_directory(path, ignored)) return fail(concat("cannot read ", path, ": ", std::strerror(EISDIR)));
  std::ifstream file(path, std::ios::binary);
  if (!file && errno == ENOENT && path.find_first_of("./") == std::string::npos)
    return fail(concat("there is no file or built-in scenario named ", quote(path), " (see paxoscope list)"));
  if (!file) return fail(concat("cannot open ", path, ": ", std::strerror(errno)));
  std::string text(kMaxScenarioBytes + 1, '\0');
  file.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (file.bad() || (file.fail() && !file.eof())) return fail(concat("cannot read ", path, ": ", std::strerror(errno)));
  text.resize(static_cast<size_t>(file.gcount()));
  if (text.size() > kMaxScenarioBytes)
    return fail(path + ":1:1: the file is longer than " + std::to_string(kMaxScenarioBytes) + " bytes");
  const auto decoded = decode_text(text);
  if (!decoded) return fail(concat(path, ":", decoded.error().line, ":", decoded.error().column, ": ", decoded.error().text));
  return std::string(*decoded);
}

Result<Opened> open_file(const AskedRun& asked) {
  Opened opened;
  auto text = read_scenario_file(asked.file);
  if (!text) return tl::unexpected<Error>(text.error());
  opened.source = std::move(*text);
  const auto scenario = load_scenario_file(opened.source, asked.file);
  if (!scenario) return tl::unexpected<Error>(scenario.error());
  opened.until_us = scenario->duration_us;
  if (!asked.until.empty()) {
    const auto until = parse_duration(asked.until);
    if (!until) return fail("--until: " + until.error().text);
    opened.until_us = std::min(opened.until_us, *until);
  }
  RunOptions options;
  options.protocol = asked.protocol;
  const auto seed = asked.seed.empty() ? scenario->seed : read_number(asked.seed, UINT64_MAX);
  if (!seed) return fail("--seed: " + quote(asked.seed) + " is not a whole number from 0 to 2^64 - 1");
  options.seed = *seed;
  options.switches_off = asked.without;
  options.uses_names = asked.uses_names;
  auto created = Run::create(*scenario, options);
  if (!created) return tl::unexpected<Error>(created.error());
  opened.run = std::move(*created);
  return opened;
}

Result<Opened> open_linked(std::string_view text, bool uses_names) {
  const auto link = decode_link(text);
  if (!link) return tl::unexpected<Error>(link.error());
  auto run = open_link(*link, uses_names);
  if (!run) return tl::unexpected<Error>(run.error());
  if (link->version < kLinkVersion) print_safe_line(stderr, kOlderLink);
  Opened opened;
  opened.run = std::move(*run);
  opened.source = linked_text(*link);
  opened.until_us = opened.run->end_us();
  opened.at = link->at;
  return opened;
}

void play(Opened& opened) {
  if (opened.at) opened.run->seek(*opened.at);
  else opened.run->run_until(opened.until_us);
}

}  // namespace paxoscope::command
