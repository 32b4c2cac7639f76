#include "go/overlay.h"

#include <algorithm>
#include <cctype>
#include <fstream>

#include "base/json_writer.h"
#include "base/text.h"
#include "embedded/embedded_files.h"
#include "process/subprocess.h"

namespace paxoscope::testing {
namespace {

// In these files, $1, $2… stand for names that depend on the solution.

constexpr std::string_view kLabrpcGlue = R"(package $1

import (
	paxoscopeGob "$2"
	paxoscopeIO "io"
	paxoscopeAdapter "$3/paxoscope"
)

func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	return e.paxoscope.(*paxoscopeAdapter.End).Call(method, args, reply)
}

type PaxoscopeSolution = paxoscopeAdapter.Solution

var PaxoscopeWatchApplies, PaxoscopeNoteSnapshot = paxoscopeAdapter.WatchApplies, paxoscopeAdapter.NoteSnapshot

func PaxoscopeRun(s PaxoscopeSolution) {
	s.NewEncoder = func(w paxoscopeIO.Writer) paxoscopeAdapter.Encoder { return paxoscopeGob.NewEncoder(w) }
	s.NewDecoder = func(r paxoscopeIO.Reader) paxoscopeAdapter.Decoder { return paxoscopeGob.NewDecoder(r) }
	s.NewEnd = func(end *paxoscopeAdapter.End) interface{} { return &ClientEnd{paxoscope: end} }
	paxoscopeAdapter.Run(s)
}
)";

constexpr std::string_view kRaftGlue = R"(package $1

import paxoscopeLabrpc "$2"
$3

func PaxoscopeMain() {
	paxoscopeLabrpc.PaxoscopeRun(paxoscopeLabrpc.PaxoscopeSolution{Make: Make, MakePersister: $4, AsksBeforeRestoring: $5})
}
)";

constexpr std::string_view kStoreGlue = R"(package $1

import paxoscopeLabrpc "$2"

func PaxoscopeMain() {
	paxoscopeLabrpc.PaxoscopeRun(paxoscopeLabrpc.PaxoscopeSolution{StartKVServer: StartKVServer, MakeClerk: MakeClerk})
}
)";

constexpr std::string_view kWatchedRaftGlue = R"(package $1

import paxoscopeLabrpc "$2"

var paxoscopeWatchApplies, paxoscopeNoteSnapshot = paxoscopeLabrpc.PaxoscopeWatchApplies, paxoscopeLabrpc.PaxoscopeNoteSnapshot
)";

// These take the place of the course's types, which need its network.
constexpr std::string_view kTesterGlue = R"(package tester

type Clnt struct {
	Paxoscope func(server, method string, args, reply interface{}) bool
}

func (c *Clnt) Call(server, method string, args, reply interface{}) bool { return c.Paxoscope(server, method, args, reply) }

type TesterClnt struct{}
)";

constexpr std::string_view kLoopGlue = R"(package $1

import paxoscopeAdapter "$2/paxoscope"

var paxoscopeLoops = [...]paxoscopeAdapter.Loop{$3}
)";

constexpr std::string_view kMainGlue = R"(package main

import raft "$1"

func main() { raft.PaxoscopeMain() }
)";

std::string filled_glue(std::string_view pattern, const std::vector<std::string>& names) {
  std::string text;
  for (size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] == '$')
      text += names[pattern[++i] - '1'];
    else
      text += pattern[i];
  }
  return text;
}

/// Gives ClientEnd a field for the adapter, and renames its Call method. Everything else stays, because
/// students add to labrpc.
Result<void> connect_labrpc(const LabSolution& solution, GoOverlay& overlay) {
  bool has_type = false, has_call = false;
  std::string gob = "encoding/gob";
  for (const GoFile& file : solution.labrpc) {
    if (const GoImport* import = file.import_ending_in("labgob")) gob = import->path;
    std::string text = file.text;
    for (auto declaration = file.declarations.rbegin(); declaration != file.declarations.rend();
         ++declaration) {
      const std::vector<GoToken>& tokens = declaration->tokens;
      if (declaration->receiver == "ClientEnd" && declaration->declares("Call")) {
        text.insert(tokens[declaration->name_token].offset, "paxoscopeReplaced");
        has_call = true;
      }
      for (size_t i = 0; declaration->keyword == "type" && i + 2 < tokens.size(); ++i) {
        if (tokens[i].text != "ClientEnd" || tokens[i + 1].text != "struct") continue;
        text.insert(tokens[i + 2].offset + 1, " paxoscope interface{};");
        has_type = true;
        break;
      }
    }
    if (text != file.text) overlay[file.path] = text;
  }
  if (!has_type || !has_call)
    return fail("The package \"" + solution.labrpc_import +
                "\" is not the lab's labrpc: it has no struct ClientEnd with a method Call.");

  const std::filesystem::path directory = solution.labrpc[0].path.parent_path();
  const std::string labrpc =
      solution.imports == LabSolution::Imports::relative ? "." : solution.labrpc_import;
  overlay[directory / "paxoscope.go"] = filled_glue(kLabrpcGlue, {solution.labrpc[0].package, gob, labrpc});
  for (const EmbeddedFile& file : embedded_files())
    if (file.directory == "adapter") overlay[directory / "paxoscope" / file.name] = file.text;
  return {};
}

std::string raft_glue(const LabSolution& solution) {
  const bool imported = !solution.persister_import.empty();
  const std::string qualifier = imported ? "paxoscopeTester." : "";
  const std::string persister = solution.has_persister ? qualifier + "Persister" : "struct{}";
  const auto with_make = std::find_if(solution.files.begin(), solution.files.end(),
                                      [](const GoFile& file) { return file.find("Make") != nullptr; });
  return filled_glue(
      kRaftGlue, {with_make == solution.files.end() ? "raft" : with_make->package, solution.labrpc_import,
                  imported ? "import paxoscopeTester \"" + solution.persister_import + "\"" : "",
                  solution.has_make_persister ? qualifier + "MakePersister"
                                              : "func() *" + persister + " { return new(" + persister + ") }",
                  solution.asks_before_restoring ? "true" : "false"});
}

/// Returns the call that tells the adapter of the function's arguments, if it is Raft's Make or Snapshot.
std::string watching_call(const GoDeclaration& function) {
  if (function.keyword != "func" || function.body().empty()) return "";
  const std::vector<std::string> parameters = function.parameters();
  if (std::ranges::count(parameters, "_") != 0) return "";
  if (function.receiver.empty() && function.declares("Make") && parameters.size() >= 4)
    return "paxoscopeWatchApplies(" + parameters[3] + ");";
  if (function.receiver == "Raft" && function.declares("Snapshot") && parameters.size() == 2)
    return "paxoscopeNoteSnapshot(" + parameters[0] + ", " + parameters[1] + ");";
  return "";
}

/// Starts the key/value service, and lets the adapter watch what passes between it and its Raft.
void connect_store(const LabSolution& solution, GoOverlay& overlay) {
  overlay[solution.directory / "paxoscope_glue.go"] =
      filled_glue(kStoreGlue, {solution.files[0].package, solution.labrpc_import});
  for (const GoFile& file : solution.raft) {
    std::string text = file.text;
    for (auto function = file.declarations.rbegin(); function != file.declarations.rend(); ++function)
      if (const std::string call = watching_call(*function); !call.empty())
        text.insert(function->body()[0].offset + 1, call);
    if (text != file.text) overlay[file.path] = text;
    if (const GoImport* labrpc = file.import_ending_in("labrpc"))
      overlay[file.path.parent_path() / "paxoscope_glue.go"] =
          filled_glue(kWatchedRaftGlue, {file.package, labrpc->path});
  }
  for (const GoFile& file : solution.tester)
    if (file.package == "tester") overlay[file.path.parent_path() / "paxoscope_glue.go"] = kTesterGlue;
}

/// Makes the open-ended loops in one of the solution's packages report each turn to the adapter.
void watch_loops(const LabSolution& solution, const std::filesystem::path& directory, GoOverlay& overlay) {
  std::string package, loops;
  int count = 0;
  for (const GoFile& file : read_go_package(directory)) {
    if (std::ranges::count(solution.tester, file.path, &GoFile::path) != 0) continue;
    std::string text = overlay.contains(file.path) ? overlay[file.path] : file.text;
    std::multimap<size_t, std::string> calls;  // By offset.
    for (const GoLoop& loop : open_ended_loops(text)) {
      const auto line = std::count(text.data(), text.data() + loop.body, '\n') + 1;
      const std::string place = concat(file.path.lexically_relative(solution.directory).string(), ":", line);
      loops += concat("{Place: ", json_line(Json(place)), "},");
      calls.emplace(loop.start, concat("paxoscopeLoops[", count, "].Enter();"));
      calls.emplace(loop.body, concat("paxoscopeLoops[", count++, "].Turn();"));
    }
    if (calls.empty()) continue;
    for (auto call = calls.rbegin(); call != calls.rend(); ++call) text.insert(call->first, call->second);
    overlay[file.path] = text;
    package = file.package;
  }
  if (count == 0) return;
  const std::string labrpc =
      solution.imports == LabSolution::Imports::relative
          ? "./" + solution.labrpc[0].path.parent_path().lexically_relative(directory).string()
          : solution.labrpc_import;
  overlay[directory / "paxoscope_loops.go"] = filled_glue(kLoopGlue, {package, labrpc, loops});
}

std::string source_of_tokens(const GoFile& file, std::span<const GoToken> tokens) {
  if (tokens.empty()) return {};
  return file.text.substr(tokens.front().offset,
                          tokens.back().offset + tokens.back().text.size() - tokens.front().offset);
}

/// Returns a tester's file with only the declarations of `names`. Functions that annotate the course's
/// visualization get empty bodies.
std::string reduced_tester_file(const GoFile& file, const std::set<std::string>& names) {
  std::string declarations;
  std::set<std::string> qualifiers;
  for (const GoDeclaration& declaration : file.declarations) {
    const auto is_wanted = [&](const std::string& name) { return names.contains(name); };
    if (declaration.receiver.empty() ? std::ranges::none_of(declaration.names, is_wanted)
                                     : !is_wanted(declaration.receiver))
      continue;
    std::span<const GoToken> tokens = declaration.tokens;
    if (declaration.keyword == "func" && has_text(declaration.names[0], "Annotat")) {
      tokens = tokens.first(tokens.size() - declaration.body().size());
      const size_t results_token = declaration.results_token();
      const std::string result = source_of_tokens(file, tokens.subspan(results_token));
      declarations += source_of_tokens(file, tokens.first(results_token));
      declarations += (result.empty() || result[0] == '(' ? result : "(_ " + result + ")") + " { return }\n";
    } else {
      declarations += source_of_tokens(file, tokens) + "\n";
    }
    for (size_t i = 1; i < tokens.size(); ++i)
      if (tokens[i].text == ".") qualifiers.insert(tokens[i - 1].text);
  }
  std::string text = "package " + file.package + "\n";
  for (const GoImport& import : file.imports) {
    std::string name(import.last_element());
    if (name == "tester1" || name == "kvtest1" || name == "raft1") name.pop_back();
    if (qualifiers.contains(import.alias.empty() ? name : import.alias))
      text += "import " + import.alias + " \"" + import.path + "\"\n";
  }
  return text + declarations;
}

std::string overlay_copy_name(int number, const std::filesystem::path& original) {
  return std::to_string(number) + "-" + original.filename().string();
}

}  // namespace

Result<GoOverlay> solution_overlay(const LabSolution& solution, const std::set<std::string>& tester_names) {
  GoOverlay overlay;
  if (auto connected = connect_labrpc(solution, overlay); !connected)
    return tl::unexpected(connected.error());
  if (solution.clerks == ClerkInterface::none)
    overlay[solution.directory / "paxoscope_glue.go"] = raft_glue(solution);
  else
    connect_store(solution, overlay);
  for (const std::filesystem::path& directory : solution.own_directories)
    watch_loops(solution, directory, overlay);
  overlay[solution.directory / kGoMainDirectory / "main.go"] =
      filled_glue(kMainGlue, {solution.own_import()});
  for (const GoFile& file : solution.tester) overlay[file.path] = reduced_tester_file(file, tester_names);
  for (const std::filesystem::path& go_mod : solution.inner_go_mods) overlay[go_mod] = "";
  return overlay;
}

Result<std::filesystem::path> write_go_overlay(const GoOverlay& overlay,
                                               const std::filesystem::path& directory) {
  std::map<std::string, std::string> replacements;
  int count = 0;
  for (const auto& [path, text] : overlay) {
    const std::filesystem::path copy = directory / overlay_copy_name(++count, path);
    if (auto written = write_build_file(copy, text); !written) return tl::unexpected(written.error());
    replacements[path.string()] = text.empty() ? "" : copy.string();
  }
  std::filesystem::path list = directory / "overlay.json";
  const std::string json = json_indented({{"Replace", replacements}}, 1);
  if (auto written = write_build_file(list, json); !written) return tl::unexpected(written.error());
  return list;
}

std::string with_original_paths(std::string line, const GoOverlay& overlay,
                                const std::filesystem::path& directory, const std::filesystem::path& base) {
  int count = 0;
  for (const auto& [path, text] : overlay) {
    // Go prints a path as absolute or as relative, whichever is shorter, so only its end is known.
    const std::string end = (directory.filename() / overlay_copy_name(++count, path)).string();
    for (size_t at = line.find(end); at != std::string::npos; at = line.find(end)) {
      const size_t start = at < line.find(':') ? line.find_first_not_of('\t') : line.rfind(' ', at) + 1;
      line.replace(start, at + end.size() - start, path.lexically_relative(base).string());
    }
  }
  return line;
}

Result<void> write_build_file(const std::filesystem::path& path, const std::string& text) {
  std::ofstream file(path, std::ios::binary);
  file << text;
  file.close();
  if (!file) return system_call_failure("write " + path.string());
  return {};
}

}  // namespace paxoscope::testing
