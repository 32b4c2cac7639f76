#include "go/lab_solution.h"

#include <algorithm>
#include <map>

#include "go/go_mod.h"

namespace paxoscope::testing {
namespace {

namespace fs = std::filesystem;

constexpr int kMaxSearchDepth = 4;
constexpr int kMaxSearchedDirectories = 5000;

bool is_existing_directory(const fs::path& path) {
  std::error_code error;
  return fs::is_directory(path, error);
}

bool any_go_file_mentions(const std::vector<GoFile>& files, std::string_view identifier) {
  return std::ranges::any_of(files, [&](const GoFile& file) { return file.mentions(identifier); });
}

bool go_package_declares(const std::vector<GoFile>& files, std::string_view name) {
  return std::ranges::any_of(files, [&](const GoFile& file) { return file.find(name) != nullptr; });
}

/// Returns whether `matches(name, owner)` holds for any `owner.name` in the body of a function.
template <class Predicate>
bool any_body_has(const std::vector<GoFile>& files, Predicate matches) {
  for (const GoFile& file : files)
    for (const GoDeclaration& function : file.declarations) {
      const std::span<const GoToken> body =
          function.keyword == "func" ? function.body() : std::span<const GoToken>();
      for (size_t i = 2; i < body.size(); ++i)
        if (body[i - 1].text == "." && matches(body[i].text, body[i - 2].text)) return true;
    }
  return false;
}

/// The skeleton has each method of the lab, with a body that ignores its parameters.
bool implements_method(const std::vector<GoFile>& files, std::string_view name, size_t parameter_count) {
  for (const GoFile& file : files)
    for (const GoDeclaration& method : file.declarations) {
      if (method.receiver.empty() || !method.declares(name)) continue;
      const std::vector<std::string> parameters = method.parameters();
      if (parameters.size() == parameter_count && parameters.back() != "_" &&
          has_go_token(method.body(), parameters.back()))
        return true;
    }
  return false;
}

/// Goes by content, because a student may have a config.go or server.go of their own.
bool is_tester_file(const GoFile& file) {
  for (const char* own : {"Make", "StartKVServer", "MakeClerk", "MakeRSM"})
    if (file.find(own) != nullptr) return false;
  const std::string name = file.path.filename().string();
  const bool course_name = name == "config.go" || name == "test.go";
  return (course_name && file.import_ending_in("testing") != nullptr) ||
         file.find("make_config") != nullptr || file.find("rfsrv") != nullptr ||
         file.find("Rfproxy") != nullptr || file.find("rsmSrv") != nullptr ||
         file.find("RSMproxy") != nullptr;
}

bool declares_raft(const std::vector<GoFile>& files) {
  return std::ranges::any_of(files, [](const GoFile& file) {
    const GoDeclaration* make = file.find("Make");
    return make != nullptr && has_go_token(make->tokens, "ClientEnd");
  });
}

/// Returns which operations the package's Clerk has, if it is a key/value service.
ClerkInterface clerk_interface_of(const std::vector<GoFile>& files) {
  if (!go_package_declares(files, "StartKVServer") || !go_package_declares(files, "MakeClerk"))
    return ClerkInterface::none;
  for (const GoFile& file : files)
    for (const GoDeclaration& method : file.declarations)
      if (method.receiver == "Clerk" && method.declares("Put") && method.parameters().size() == 3)
        return ClerkInterface::versions;
  return ClerkInterface::appends;
}

bool is_sharded_lab(const std::vector<GoFile>& files) {
  const auto names_shards = [](const GoFile& file) { return has_text(file.package, "shard"); };
  return std::ranges::any_of(files, names_shards) && !declares_raft(files);
}

/// Returns the student's files if `directory` holds a Raft, and none otherwise.
std::vector<GoFile> read_raft_package(const fs::path& directory) {
  std::vector<GoFile> files = read_go_package(directory);
  std::erase_if(files, is_tester_file);
  return declares_raft(files) ? files : std::vector<GoFile>();
}

/// Searches breadth first, so that the limit on directories cuts off the deepest.
std::vector<fs::path> raft_directories_below(const fs::path& top) {
  std::vector<fs::path> found;
  std::vector<std::pair<fs::path, int>> queue = {{top, 0}};
  for (size_t next = 0; next < queue.size() && next < kMaxSearchedDirectories; ++next) {
    const fs::path directory = queue[next].first;
    const int depth = queue[next].second;
    if (!read_raft_package(directory).empty()) {
      found.push_back(directory);
      continue;
    }
    std::error_code error, ignored;
    for (fs::directory_iterator entry(directory, error), end;
         depth < kMaxSearchDepth && !error && entry != end; entry.increment(error)) {
      const std::string name = entry->path().filename().string();
      if (!entry->is_symlink(ignored) && entry->is_directory(ignored) && name[0] != '.' && name != "vendor" &&
          name != "node_modules")
        queue.emplace_back(entry->path(), depth + 1);
    }
  }
  std::sort(found.begin(), found.end());
  return found;
}

/// Returns the directory of a package that belongs to the solution's tree.
std::optional<fs::path> imported_directory(const LabSolution& solution, const fs::path& importer,
                                           const std::string& path) {
  fs::path directory;
  if (path.starts_with("./") || path.starts_with("../"))
    directory = (importer / path).lexically_normal();
  else if (solution.imports == LabSolution::Imports::gopath)
    directory = solution.root / path;
  else if (solution.imports == LabSolution::Imports::module && path.starts_with(solution.module + "/"))
    directory = solution.root / path.substr(solution.module.size() + 1);
  if (directory.empty() || !is_existing_directory(directory)) return std::nullopt;
  return directory;
}

/// Sets `imports`, `root`, `module` and `go_mod` so that `labrpc_import` leads to a directory.
bool detect_import_style(LabSolution& solution) {
  const std::string& labrpc = solution.labrpc_import;
  const auto works_with = [&](LabSolution::Imports imports, const fs::path& root, const std::string& module) {
    solution.imports = imports;
    solution.root = root;
    solution.module = module;
    return imported_directory(solution, solution.directory, labrpc).has_value();
  };
  if (labrpc.starts_with("."))
    return works_with(LabSolution::Imports::relative, solution.directory.parent_path(), "");

  std::vector<fs::path> ancestors = {solution.directory};
  while (ancestors.back().has_relative_path()) ancestors.push_back(ancestors.back().parent_path());
  for (const fs::path& root : ancestors) {
    solution.go_mod = read_source_file(root / "go.mod");
    if (solution.go_mod &&
        works_with(LabSolution::Imports::module, root, go_mod_value(*solution.go_mod, "module")))
      return true;
  }
  solution.go_mod.reset();
  // A solution that was copied without its go.mod still names the module in its imports.
  const size_t slash = labrpc.rfind('/');
  for (const fs::path& root : ancestors)
    if (slash != std::string::npos ? works_with(LabSolution::Imports::module, root, labrpc.substr(0, slash))
                                   : works_with(LabSolution::Imports::gopath, root, ""))
      return true;
  return false;
}

/// Reads the packages of the solution's tree that the Raft imports, directly or not.
void read_imported_packages(LabSolution& solution) {
  std::map<fs::path, std::vector<GoFile>> packages = {{solution.directory, solution.files}};
  std::vector<fs::path> queue = {solution.directory};
  solution.own_directories = queue;
  solution.has_make_persister = go_package_declares(solution.files, "MakePersister");
  const bool persister_is_imported = !go_package_declares(solution.files, "Persister");
  for (size_t next = 0; next < queue.size(); ++next) {
    const fs::path importer = queue[next];
    for (const GoFile& file : packages[importer])
      for (const GoImport& import : file.imports) {
        solution.imports_crypto_rand |= import.path == "crypto/rand";
        const std::optional<fs::path> directory = imported_directory(solution, importer, import.path);
        if (!directory || packages.contains(*directory)) continue;
        std::vector<GoFile> files = read_go_package(*directory);
        if (next == 0 && persister_is_imported && go_package_declares(files, "Persister")) {
          solution.persister_import = import.path;
          solution.has_make_persister = go_package_declares(files, "MakePersister");
        }
        const bool is_course =
            !files.empty() && (files[0].package == "tester" || files[0].package == "kvtest");
        const bool is_lab = declares_raft(files) || go_package_declares(files, "MakeRSM");
        const auto is_tester = [&](const GoFile& member) {
          return is_course ? member.find("Persister") == nullptr : is_lab && is_tester_file(member);
        };
        std::copy_if(files.begin(), files.end(), std::back_inserter(solution.tester), is_tester);
        std::erase_if(files, is_tester);
        if (!is_course && import.last_element() != "labrpc" && import.last_element() != "labgob")
          solution.own_directories.push_back(*directory);
        if (solution.raft.empty() && declares_raft(files)) solution.raft = files;
        packages[*directory] = std::move(files);
        queue.push_back(*directory);
      }
  }

  for (const auto& [directory, files] : packages)
    if (!solution.go_mod && directory != solution.root && read_source_file(directory / "go.mod"))
      solution.inner_go_mods.push_back(directory / "go.mod");
  solution.has_persister = std::ranges::none_of(solution.files, [](const GoFile& file) {
    const GoDeclaration* make = file.find("Make");
    return make != nullptr && make->parameters().size() == 3;
  });
  if (!solution.has_persister) {
    solution.persister_import.clear();
    solution.has_make_persister = false;
  }

  std::vector<GoFile> own_files;
  for (const fs::path& directory : solution.own_directories)
    std::copy_if(
        packages[directory].begin(), packages[directory].end(), std::back_inserter(own_files),
        [](const GoFile& file) { return file.find("Persister") == nullptr || file.find("Make") != nullptr; });
  const auto mentions = [&](std::string_view identifier) {
    return any_go_file_mentions(own_files, identifier);
  };
  solution.replicates = implements_method(solution.files, "Start", 1);
  const auto saves = [](const std::string& name, const std::string& owner) {
    return owner == "persister" && has_text(name, "Save");
  };
  solution.persists =
      solution.has_persister && (any_body_has(own_files, saves) || mentions("Save") ||
                                 mentions("SaveRaftState") || mentions("SaveStateAndSnapshot"));
  // Before 2021, ApplyMsg had no such field, and each student designed their own snapshots.
  solution.has_snapshots = implements_method(solution.files, "Snapshot", 2) && mentions("SnapshotValid");
  if (solution.clerks == ClerkInterface::none) return;
  solution.replicates = solution.imports_crypto_rand = true;  // A library of UUIDs may use it.
  // A service takes snapshots if it watches the size of Raft's state, or reads one.
  std::erase_if(own_files, [&](const GoFile& file) {
    return !solution.raft.empty() && file.path.parent_path() == solution.raft[0].path.parent_path();
  });
  solution.has_snapshots = any_body_has(own_files, [](const std::string& name, const std::string& /*owner*/) {
    return name == "PersistBytes" || name == "ReadSnapshot" || has_text(name, "StateSize");
  });
}

}  // namespace

std::string LabSolution::own_import() const {
  if (imports == Imports::relative) return "..";
  std::string path = directory.lexically_relative(root).string();
  if (imports == Imports::gopath) return path;
  return path == "." ? module : module + "/" + path;
}

Result<fs::path> find_lab_directory(const std::string& path) {
  std::error_code error;
  fs::path top = fs::canonical(path, error);
  if (error) return fail("Cannot open " + path + ": " + error.message() + ".");
  if (top.extension() == ".go" && !is_existing_directory(top)) top = top.parent_path();
  const std::vector<GoFile> package = read_go_package(top);
  if (is_sharded_lab(package))
    return fail(path +
                " is the sharded key/value lab, which is not supported. You can test the Raft and the "
                "key/value service that it builds on.");
  if (clerk_interface_of(package) != ClerkInterface::none) return top;
  std::vector<fs::path> found = raft_directories_below(top);
  if (found.empty())
    return fail("No Raft was found in " + path +
                ". Name a directory such as src/raft1 or src/kvraft1, in the layout of MIT's 6.824/6.5840 or "
                "a course that copies it: "
                "Go files with the function Make(peers, me, persister, applyCh) or Make(peers, me, applyCh), "
                "over labrpc.\n"
                "Other interfaces, such as TinyKV's or CMU 15-440's, are not supported. A Raft in any "
                "language can be tested as a "
                "Maelstrom node instead: paxoscope test -- COMMAND");
  // A repository may also hold an untouched skeleton.
  const auto is_skeleton = [](const fs::path& directory) {
    return !implements_method(read_raft_package(directory), "Start", 1);
  };
  if (!std::all_of(found.begin(), found.end(), is_skeleton)) std::erase_if(found, is_skeleton);
  if (found.size() == 1) return found[0];
  std::string text = path + " contains more than one Raft. Name the one to test:";
  for (const fs::path& directory : found)
    text += "\n  " + (path / directory.lexically_relative(top)).lexically_normal().string();
  return fail(text);
}

Result<LabSolution> read_lab_solution(const fs::path& lab_directory) {
  LabSolution solution{.directory = lab_directory};
  for (GoFile& file : read_go_package(lab_directory)) {
    if (is_tester_file(file)) {
      solution.tester.push_back(std::move(file));
      continue;
    }
    if (const GoImport* import = file.import_ending_in("labrpc")) solution.labrpc_import = import->path;
    solution.files.push_back(std::move(file));
  }
  solution.clerks = clerk_interface_of(solution.files);
  if (solution.labrpc_import.empty())
    return fail("The solution in " + lab_directory.string() +
                " does not import the lab's labrpc package, through which its servers are connected.");
  if (!detect_import_style(solution))
    return fail("The solution in " + lab_directory.string() + " imports \"" + solution.labrpc_import +
                "\", which was not found. Keep the lab's labrpc and labgob directories beside it.");
  solution.labrpc =
      read_go_package(imported_directory(solution, lab_directory, solution.labrpc_import).value_or(""));
  solution.asks_before_restoring =
      solution.tester.empty() || any_go_file_mentions(solution.tester, "CondInstallSnapshot");
  read_imported_packages(solution);
  if (solution.clerks != ClerkInterface::none && solution.raft.empty())
    return fail("The key/value service in " + lab_directory.string() +
                " imports no Raft from its own tree. The lab with a single server is not supported; name "
                "src/kvraft1 or src/kvraft.");
  return solution;
}

}  // namespace paxoscope::testing
