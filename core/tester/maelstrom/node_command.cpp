#include "maelstrom/node_command.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <deque>
#include <fstream>
#include <string_view>
#include <system_error>

#include "base/text.h"
#include "process/subprocess.h"

namespace paxoscope::testing {
namespace {

using std::filesystem::path;

constexpr size_t kMaxLinks = 2000, kMaxSearchedEntries = 500;
constexpr size_t kProgramHeadBytes = 256;

constexpr std::string_view kCodeExtensions[] = {
    ".beam", ".cjs", ".class", ".clj", ".dll", ".dylib", ".ex", ".exs", ".go", ".jar", ".java", ".js",
    ".kts",  ".lua", ".mjs",   ".php", ".pl",  ".py",    ".rb", ".rs",  ".sh", ".so",  ".ts"};
constexpr std::string_view kConfigurationExtensions[] = {".cfg",  ".conf", ".ini",  ".properties",
                                                         ".toml", ".xml",  ".yaml", ".yml"};
constexpr std::string_view kConfigurationNames[] = {
    ".env",        ".node-version", ".python-version", ".ruby-version", ".tool-versions",
    "Cargo.lock",  "Gemfile",       "Gemfile.lock",    "Makefile",      "bb.edn",
    "config.json", "deno.json",     "deps.edn",        "go.mod",        "go.sum",
    "go.work",     "package.json",  "tsconfig.json",   "uv.lock"};

template <size_t N>
bool is_listed(const std::string_view (&list)[N], const path& name) {
  return std::find(list, list + N, name.native()) != list + N;
}

bool is_plain_file(const path& file) {
  std::error_code error;
  return std::filesystem::is_regular_file(file, error);
}

bool is_executable_file(const path& file) {
  return is_plain_file(file) && access(file.c_str(), X_OK) == 0;
}

bool is_code_file(const path& file) {
  // Some file systems mark every file as executable.
  return file.has_extension() ? is_listed(kCodeExtensions, file.extension()) : is_executable_file(file);
}

std::vector<path> directory_entries(const path& directory, size_t max_entries) {
  std::vector<path> entries;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(directory, error), end;
       !error && entry != end && entries.size() < max_entries; entry.increment(error))
    entries.push_back(entry->path());
  return entries;
}

/// Whether `entry` is code, or a directory with code near its top.
bool holds_code(const path& entry) {
  size_t budget = kMaxSearchedEntries;
  for (std::deque<path> queue = {entry}; !queue.empty(); queue.pop_front()) {
    if (is_code_file(queue.front())) return true;
    for (path& inner : directory_entries(queue.front(), budget)) {
      queue.push_back(std::move(inner));
      --budget;
    }
  }
  return false;
}

std::vector<path> entries_to_link(const std::vector<std::string>& command, const path& directory) {
  std::vector<path> entries = directory_entries(directory, kMaxLinks);
  std::erase_if(entries, [&command](const path& entry) {
    const path name = entry.filename();
    const bool is_argument = std::ranges::count(command, name.native()) != 0 && is_plain_file(entry);
    return !is_argument && !is_listed(kConfigurationNames, name) &&
           !is_listed(kConfigurationExtensions, name.extension()) && (name == ".git" || !holds_code(entry));
  });
  std::sort(entries.begin(), entries.end());
  return entries;
}

/// Removes "./", but keeps "..", which a symbolic link before it may redirect.
path resolve_path(const path& directory, const path& relative) {
  path resolved;
  for (const path& part : directory / relative)
    if (part != ".") resolved /= part;
  return resolved;
}

std::optional<path> find_in_path(const std::string& name, const path& directory) {
  const char* variable = std::getenv("PATH");
  const std::string list = variable != nullptr ? variable : "/usr/bin:/bin";
  for (size_t start = 0, end = 0; start <= list.size(); start = end + 1) {
    end = std::min(list.find(':', start), list.size());
    path file = resolve_path(directory, path(list.substr(start, end - start)) / name);
    if (is_executable_file(file)) return file;
  }
  return std::nullopt;
}

/// Returns why the system would refuse to run an executable file, or an empty string.
std::string interpreter_problem(const path& file, const std::string& name) {
  std::string head(kProgramHeadBytes, '\0');
  head.resize(static_cast<size_t>(
      std::ifstream(file, std::ios::binary).read(head.data(), kProgramHeadBytes).gcount()));
  if (access(file.c_str(), R_OK) != 0 || (!head.starts_with("#!") && head.find('\0') != std::string::npos))
    return "";
  if (!head.starts_with("#!"))
    return concat("it does not begin with a #! line. Add one, or name its interpreter, as in 'python3 ", name,
                  "'");
  const std::string line = head.substr(0, head.find('\n'));
  if (line.ends_with('\r'))
    return "its #! line ends with a carriage return. Save the file with Unix line endings";
  const size_t start = std::min(line.find_first_not_of(" \t", 2), line.size());
  const std::string interpreter = line.substr(start, line.find_first_of(" \t", start) - start);
  if (!interpreter.starts_with('/') || is_executable_file(interpreter)) return "";
  return concat("its #! line names ", interpreter, ", which does not exist");
}

/// Finds the program as a shell does. Like Maelstrom's --bin, a bare name may also be in the user's
/// directory.
Result<path> find_program(const std::string& name, const path& directory) {
  const auto refusal = [&name](const std::string& reason) {
    return fail(concat("Cannot start ", name, ": ", reason, "."));
  };
  if (name.empty()) return fail("The name of the program is empty.");
  const bool is_bare = name.find('/') == std::string::npos;
  path file =
      (is_bare ? find_in_path(name, directory) : std::nullopt).value_or(resolve_path(directory, name));
  std::error_code error;
  if (!std::filesystem::exists(file, error)) {
    if (name.find(' ') != std::string::npos)
      return refusal(
          "there is no such program. Give its arguments separately, without quotes around the command");
    return refusal(is_bare ? "there is no such program in PATH or in " + directory.string()
                           : "there is no such file");
  }
  if (!is_plain_file(file)) return refusal("it is a directory, not a program");
  if (!is_executable_file(file))
    return refusal(
        concat("the file is not executable. Run 'chmod +x ", name, "', or name its interpreter before it"));
  if (const std::string problem = interpreter_problem(file, name); !problem.empty()) return refusal(problem);
  return file;
}

}  // namespace

Result<NodeCommand> NodeCommand::prepare(const std::vector<std::string>& command, const path& directory) {
  if (command.empty()) return fail("The node's command line is empty.");
  const Result<path> program = find_program(command.front(), directory);
  if (!program) return tl::unexpected(program.error());
  NodeCommand prepared;
  prepared.arguments_ = {program->string()};
  prepared.linked_ = entries_to_link(command, directory);
  for (auto argument = command.begin() + 1; argument != command.end(); ++argument) {
    const path file = resolve_path(directory, *argument);
    std::error_code error;
    // A bare word may be a module's name, even if a file has that name too.
    const bool is_path = (argument->find_first_of("./") != std::string::npos && is_plain_file(file)) ||
                         (argument->starts_with("..") && std::filesystem::exists(file, error));
    prepared.arguments_.push_back(is_path ? file.string() : *argument);
    if (!is_listed(kCodeExtensions, file.extension()) || argument->starts_with('-') ||
        (!is_path && argument->find_first_of(" :") != std::string::npos))
      continue;
    if (prepared.name_.empty() && is_path) prepared.name_ = file.filename().string();
    if (!is_path && !prepared.missing_script_) prepared.missing_script_ = *argument;
  }
  if (prepared.name_.empty()) prepared.name_ = program->filename().string();
  return prepared;
}

Result<NodeLaunch> NodeCommand::set_up(const path& working_directory) const {
  if (mkdir(working_directory.c_str(), 0700) != 0)
    return system_call_failure("create " + working_directory.string());
  for (const path& entry : linked_)
    if (symlink(entry.c_str(), (working_directory / entry.filename()).c_str()) != 0)
      return system_call_failure("create a link in " + working_directory.string());
  const std::string directory = working_directory.string();
  return NodeLaunch{arguments_, {"PWD=" + directory, "PAXOSCOPE_DATA_DIR=" + directory}, directory};
}

}  // namespace paxoscope::testing
