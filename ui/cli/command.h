// The subcommands of `paxoscope`. Each returns the exit code: 0 held, 1 not held, 2 bad input.
#pragma once

#include <cstdio>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/text.h"
#include "default_protocols.h"
#include "ui/cli/serve/serve_arguments.h"
#include "ui/cli/reports/terminal.h"

namespace paxoscope::command {

inline constexpr int kHeld = 0;
inline constexpr int kNotHeld = 1;
inline constexpr int kBadInput = 2;
inline constexpr int kBounded = 3;  ///< a search has reached its bounds

struct RunArguments {
  std::string file;
  std::string link;  ///< in place of a file; "-": links on standard input, one per line
  std::string protocol;
  std::string seed;  ///< empty: the scenario's
  std::string until;
  std::vector<std::string> without;
  bool json = false;
  bool print_link = false;
  std::string trace;
  std::string trace_format = "paxoscope";
  std::string metrics;  ///< The CSV file to write. The options below apply only to it.
  std::string window = "500ms";
  uint32_t seeds = 1;
  std::string compare;  ///< A second protocol.
  bool answers = false;
  bool story = false;
  bool odds = false;
};
int run(const RunArguments& arguments);

struct FuzzArguments {
  std::string protocol = kDefaultProtocol;
  uint64_t seeds = 1000;
  uint64_t first_seed = 1;
  std::string profile = "default";
  std::vector<std::string> without;
  bool keep_going = false;
  bool violations_only = false;
  std::string out = ".";
  bool json = false;
  uint32_t jobs = 0;  ///< Number of threads. 0: one per core.
  bool textbook = false;
  std::vector<std::string> optimizations;  ///< "no_op=on"
  std::string target = "protocol";         ///< Or "server".
  bool names_protocol = false;             ///< --protocol was given.
  std::optional<std::string> replay;       ///< A case that --target server has saved.
  uint32_t servers = 0;                    ///< 0: each seed draws a number.
  std::optional<std::string> liars;        ///< "2", "f" or "f+1"
};
int fuzz(const FuzzArguments& arguments);
/// `fuzz --target server`: tests whole servers in the simulator, or replays one saved case.
int fuzz_server(const FuzzArguments& arguments);

struct ExploreArguments {
  std::string file, link, protocol;
  std::string seed;  ///< empty: the scenario's
  std::string until;                ///< the search goes on from there; empty: from the beginning
  std::vector<std::string> without;
  std::vector<std::string> goals;
  std::vector<std::string> wishes;  ///< "A x=1"
  uint64_t situations = 1'000'000;
  uint32_t timers = 3;
  uint32_t crashes = 1;
  uint32_t repeats = 0;
  uint32_t lies = 1;
  uint32_t threads = 0;             ///< 0: one for each processor
  bool json = false;
};
/// kHeld: there is such a run; kNotHeld: there is none; kBounded: none so far.
int explore(const ExploreArguments& arguments);

struct ExamArguments {
  uint32_t kind = 0;  ///< 0: all in turn
  std::optional<uint64_t> seed;  ///< The first question's. Unset: a random one for sheets, and otherwise 1.
  uint64_t count = 10;
  std::string level = "medium";
  bool json = false;
  std::string sheet;   ///< write them to this file, to be printed
  uint32_t copies = 1; ///< of the sheet, each with other questions
  std::string check;   ///< a result's code
  std::vector<uint32_t> skipped;  ///< The kinds to leave out.
  bool all_kinds = false;         ///< The kinds that were added after 0.4.0 take their turns too.
};
/// Questions made from real runs, with their answers.
int exam(const ExamArguments& arguments);

struct TableArguments {
  std::string scenario;  ///< A file, a built-in scenario or a link. Empty: the nine scripts of failing links.
  bool has_seeds = false;  ///< `seeds` was given, and so replaces the default of a scenario or of the atlas.
  std::optional<std::string> vary;  ///< "election_timeout=25ms,50ms"
  bool atlas = false;
  bool csv = false;
  std::string protocol;  ///< empty: all that replicate a log
  uint64_t seeds = 200;
  uint64_t first_seed = 1;
  bool json = false;
  std::string shard = "1/1";  ///< "I/N": compute only the I-th of N consecutive parts of the table.
  uint32_t jobs = 0;          ///< Number of threads. 0: one per core.
};
/// Who survives partial connectivity?
int table(const TableArguments& arguments);

struct RulesArguments {
  std::string protocol;
  std::string pages;  ///< a folder: writes a page per protocol there instead
  bool json = false;
};
int rules(const RulesArguments& arguments);

struct BenchArguments {
  bool json = false;
  std::string files;  ///< a folder: also with each replica's writes synced to a file there
  bool quick = false;  ///< Do one hundredth of the work.
};
int bench(const BenchArguments& arguments);

struct LessonArguments {
  std::vector<std::string> files;  ///< in the order in which they are taught
  uint64_t seeds = 20;
  bool strict = false;
};
/// Does each keep the rules for lessons?
int lesson(const LessonArguments& arguments);

struct CheckHistoryArguments {
  std::vector<std::string> files;
  std::string model;              ///< Empty: detect it.
  std::optional<uint64_t> steps;  ///< Unset: a limit that grows with the history.
  bool json = false;
  std::optional<uint64_t> memory_mib;  ///< Unset: a limit that grows with the history.
  std::optional<std::string> initial;
  std::string independent = "auto";
  std::string null_reads = "absent";
  std::string failed_cas = "ignore";
  std::string html;  ///< The file to draw the history in.
  std::string consistency = "linearizable";
};
int check_history(const CheckHistoryArguments& arguments);

struct CheckTraceArguments {
  std::vector<std::string> files;  ///< The traces of one cluster; "-" is standard input.
  bool json = false;
};
/// Returns kNotHeld if the events prove that an invariant was violated, and kHeld otherwise.
int check_trace(const CheckTraceArguments& arguments);

/// Serves until SIGINT, SIGTERM or SIGHUP; kNotHeld: its disk failed or is damaged.
int serve(const ServeArguments& arguments);

struct CertificatesArguments {
  std::string folder;
  std::vector<std::string> hosts;
  std::vector<std::string> clients;  ///< Names for client certificates, which cannot act as servers.
};
int certificates(const CertificatesArguments& arguments);

/// The file's text, or the built-in scenario with this id if there is no such file. Reads no more than the loader would take.
Result<std::string> read_scenario_file(const std::string& path);
/// Prints one line on standard error, with control characters escaped. Returns kBadInput.
int bad_input(const std::string& text);
/// Says that this build lacks the subcommand `what`, and where to get it. Returns kBadInput.
int refuse_without_servers(std::string_view what);

}  // namespace paxoscope::command
