#include "go/go_program.h"

#include <algorithm>

#include "go/go_binary.h"
#include "go/go_mod.h"
#include "go/lab_solution.h"
#include "go/overlay.h"
#include "go/runtime_edits.h"
#include "go/toolchain.h"

namespace paxoscope::testing {
namespace {

constexpr size_t kMaxCompilerLines = 30;
constexpr int kFirstGoWithBuildVcs = 18;
constexpr int kFirstGoWithFreshLoopVariables = 22;
constexpr int kCourseGoVersion = 22;  // Assumed for a module without go.mod.

/// Builds a solution. It starts with as little of the course's tree as possible, and adds what the compiler
/// misses.
class SolutionBuilder {
 public:
  SolutionBuilder(const LabSolution& solution, const GoToolchain& go, std::filesystem::path directory)
      : solution_(solution), go_(go), directory_(std::move(directory)), runtime_(edited_go_runtime(go)) {}

  Result<void> build() {
    for (;;) {
      const Result<CommandOutput> output = attempt();
      if (!output) return tl::unexpected(output.error());
      if (output->succeeded) return {};
      if (!drop_runtime_edits(output->text) && !add_requirements(output->text) &&
          !add_tester_names(output->text))
        return fail(describe_errors(output->text));
    }
  }

  [[nodiscard]] std::filesystem::path executable() const { return directory_ / "raft"; }
  /// Returns why the executable does not replay exactly, or an empty string.
  [[nodiscard]] std::string inexact_reason() const { return runtime_ ? "" : runtime_.error().text; }

 private:
  /// Go fetches the go.mod of every required module, used or not, so the first attempt requires none.
  enum class Requirements : uint8_t { none, without_porcupine, all, vendored };

  Result<CommandOutput> attempt() {
    Result<GoOverlay> overlay = solution_overlay(solution_, tester_names_);
    if (!overlay) return tl::unexpected(overlay.error());
    if (runtime_) overlay->insert(runtime_->begin(), runtime_->end());

    std::string tags = "-tags=faketime";
    if (runtime_) tags += ",paxoscope_exact";
    if (solution_.imports_crypto_rand) tags += ",paxoscope_crypto";
    Launch launch{.arguments = {go_.program, "build", tags, "-ldflags=-s -w", "-o", executable().string()},
                  .environment = {kNoGoTelemetryProcess, kPlainGoFlags, "GOTOOLCHAIN=local", "GOWORK=off",
                                  "CGO_ENABLED=0", "GOOS=" + go_.host_os, "GOARCH=" + go_.host_arch,
                                  "GOROOT=" + go_.goroot, "GOTMPDIR=" + directory_.string()}};
    if (go_.number.minor >= kFirstGoWithBuildVcs) launch.arguments.emplace_back("-buildvcs=false");
    if (go_.gocache == "off") launch.environment.push_back("GOCACHE=" + (directory_ / "cache").string());
    if (solution_.imports != LabSolution::Imports::module)
      use_gopath(launch);
    else if (auto written = use_module(launch, *overlay); !written)
      return tl::unexpected(written.error());

    overlay_ = std::move(*overlay);
    const Result<std::filesystem::path> list = write_go_overlay(overlay_, directory_);
    if (!list) return tl::unexpected(list.error());
    launch.arguments.push_back("-overlay=" + list->string());
    launch.arguments.push_back(std::string("./") + kGoMainDirectory);
    return run_in_directory(solution_.directory, launch);
  }

  void use_gopath(Launch& launch) const {
    std::string gopath = go_.gopath;
    if (solution_.imports == LabSolution::Imports::gopath)
      gopath = solution_.root.parent_path().string() + (gopath.empty() ? "" : ":" + gopath);
    else if (gopath.empty() ||
             solution_.directory.string().starts_with(gopath))  // Relative imports are refused there.
      gopath = (directory_ / "gopath").string();
    launch.environment.insert(launch.environment.end(), {"GO111MODULE=off", "GOPATH=" + gopath});
  }

  /// Gives Go copies of go.mod and go.sum, so that it has no reason to write to the solution's.
  Result<void> use_module(Launch& launch, GoOverlay& overlay) const {
    launch.environment.emplace_back("GO111MODULE=on");
    if (requirements_ == Requirements::vendored) {
      launch.arguments.emplace_back("-mod=vendor");
      return {};
    }
    std::string go_mod =
        solution_.go_mod.value_or("module " + solution_.module + "\ngo 1." +
                                  std::to_string(std::min(go_.number.minor, kCourseGoVersion)) + "\n");
    if (!solution_.go_mod) overlay[solution_.root / "go.mod"] = go_mod;
    if (requirements_ == Requirements::without_porcupine) go_mod = go_mod_without_porcupine(go_mod);
    if (requirements_ == Requirements::none) {
      go_mod = go_mod_without_requirements(go_mod);
      launch.environment.emplace_back("GOPROXY=off");
    }
    launch.arguments.insert(launch.arguments.end(),
                            {"-mod=readonly", "-modfile=" + (directory_ / "go.mod").string()});
    if (auto written = write_build_file(directory_ / "go.mod", go_mod); !written) return written;
    return write_build_file(directory_ / "go.sum", read_source_file(solution_.root / "go.sum").value_or(""));
  }

  /// An edit can match a future runtime and still not compile.
  bool drop_runtime_edits(std::string_view errors) {
    const std::vector<std::string_view> lines = text_lines(errors);
    const auto blames_edits = [](std::string_view line) {
      return line == "# runtime" || line == "# sync" || line == "# time" || line == "# os" ||
             line.starts_with("# math/rand") ||
             (line.starts_with("# ") && (line.ends_with("/paxoscope") || line.ends_with(kGoMainDirectory)));
    };
    if (!runtime_ || std::none_of(lines.begin(), lines.end(), blames_edits)) return false;
    runtime_ = fail(unknown_go_runtime(go_));
    return true;
  }

  bool add_requirements(std::string_view errors) {
    const auto signs = {"no required module provides", "cannot find module providing", "is not in std",
                        "is not in GOROOT", "updates to go.mod needed"};
    if (!solution_.go_mod || requirements_ >= Requirements::all ||
        std::none_of(signs.begin(), signs.end(), [&](const char* sign) { return has_text(errors, sign); }))
      return false;
    if (read_source_file(solution_.root / "vendor" / "modules.txt"))
      requirements_ = Requirements::vendored;
    else if (requirements_ == Requirements::none)
      requirements_ = Requirements::without_porcupine;
    else if (has_text(errors, "porcupine") || has_text(errors, "updates to go.mod needed"))
      requirements_ = Requirements::all;
    else
      return false;
    return true;
  }

  bool add_tester_names(std::string_view errors) {
    const size_t known = tester_names_.size();
    for (const std::string_view line : text_lines(errors)) {
      const size_t start = line.find(": undefined: ");
      if (start == std::string_view::npos) continue;
      std::string_view name = line.substr(start + 13);
      name = name.substr(0, name.find(' '));
      name.remove_prefix(name.rfind('.') + 1);
      for (const GoFile& file : solution_.tester)
        if (file.find(name) != nullptr) tester_names_.emplace(name);
    }
    return tester_names_.size() > known;
  }

  [[nodiscard]] std::string describe_errors(std::string_view errors) const {
    std::string text =
        "The solution in " + solution_.directory.string() + " does not compile with " + go_.version + ":";
    size_t count = 0;
    for (std::string_view line : text_lines(errors)) {
      if (line.starts_with("# ") || line.starts_with("go: downloading")) continue;
      if (line.starts_with("./")) line.remove_prefix(2);
      if (++count <= kMaxCompilerLines)
        text += "\n  " + with_original_paths(std::string(line), overlay_, directory_, solution_.directory);
    }
    if (count > kMaxCompilerLines)
      text += "\n  (" + std::to_string(count - kMaxCompilerLines) + " more lines)";
    if (go_.number.minor < kRecommendedGo)
      text += "\nThis Go may be too old for it. " + go_installation_advice();
    if (go_.number.minor > kNewestTestedGo)
      text.append("\nIf these errors are not in your code, this Go is too new for Paxoscope. ")
          .append(kSupportedGoAdvice);
    return text;
  }

  const LabSolution& solution_;
  const GoToolchain& go_;
  std::filesystem::path directory_;
  Result<GoOverlay> runtime_;
  GoOverlay overlay_;  ///< Of the latest attempt.
  Requirements requirements_ = Requirements::none;
  std::set<std::string> tester_names_;
};

/// Returns the solution as the build sees it. A GOPATH tree must be in a directory named src, so one that is
/// not is reached through a link in `temporary`.
Result<LabSolution> solution_to_build(const std::filesystem::path& lab_directory,
                                      const std::filesystem::path& temporary) {
  Result<LabSolution> solution = read_lab_solution(lab_directory);
  if (!solution || solution->imports != LabSolution::Imports::gopath || solution->root.filename() == "src")
    return solution;
  std::error_code error;
  std::filesystem::create_directory_symlink(solution->root, temporary / "src", error);
  if (error) return fail("Cannot create a link in " + temporary.string() + ": " + error.message() + ".");
  return read_lab_solution(temporary / "src" / lab_directory.lexically_relative(solution->root));
}

FrontEnd front_end_for(const LabSolution& solution) {
  return {.restarts = solution.has_persister, .clerks = solution.clerks};
}

}  // namespace

FrontEnd lab_front_end(const std::string& directory) {
  const Result<LabSolution> solution = find_lab_directory(directory).and_then(read_lab_solution);
  return solution ? front_end_for(*solution) : FrontEnd{};
}

Result<GoProgram> build_go_program(const std::string& directory) {
  const Result<std::filesystem::path> lab_directory = find_lab_directory(directory);
  if (!lab_directory) return tl::unexpected(lab_directory.error());
  Result<TemporaryDirectory> temporary = TemporaryDirectory::create();
  if (!temporary) return tl::unexpected(temporary.error());
  const Result<LabSolution> solution = solution_to_build(*lab_directory, temporary->path());
  if (!solution) return tl::unexpected(solution.error());
  const std::string required_version = go_mod_value(solution->go_mod.value_or(""), "go");
  const Result<GoToolchain> go = find_go_toolchain(*lab_directory, required_version);
  if (!go) return tl::unexpected(go.error());

  SolutionBuilder builder(*solution, *go, temporary->path());
  if (auto built = builder.build(); !built) return tl::unexpected(built.error());
  std::string inexact_reason = builder.inexact_reason();
  const bool exact = inexact_reason.empty();
  if (go->number.minor < kFirstGoWithFreshLoopVariables &&
      parse_go_version(required_version).minor >= kFirstGoWithFreshLoopVariables)
    inexact_reason += " The solution's go.mod asks for Go " + required_version +
                      ", whose loop variables behave differently, so confirm any failure with that version.";
  return GoProgram{.directory = lab_directory->string(),
                   .go_version = go->version,
                   .architecture = go->host_arch,
                   .front_end = front_end_for(*solution),
                   .exact = exact,
                   .inexact_reason = std::move(inexact_reason),
                   .replicates = solution->replicates,
                   .persists = solution->persists,
                   .has_snapshots = solution->has_snapshots,
                   .binary = std::make_shared<const GoBinary>(
                       GoBinary{std::move(*temporary), builder.executable(), exact,
                                OwnSources{solution->own_directories}, go->number.minor > kNewestTestedGo})};
}

}  // namespace paxoscope::testing
