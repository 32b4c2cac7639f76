#include "solve/server_doubts.h"

#include <algorithm>

#include "base/text.h"
#include "base/words.h"
#include "notation/tokens.h"
#include "notation/vocabulary.h"

namespace paxoscope::solve::servers {
namespace {

class ClusterReview {
 public:
  ClusterReview(TypedServers& typed, std::string_view text, std::span<const size_t> lines)
      : typed_(typed), text_(text), lines_(lines) {}

  void run() {
    check_missing_server();
    check_ignored_state();
    if (!typed_.messages().empty()) return;
    check_unknown_states();
    check_interruption();
    if (typed_.protocol->traits.has_gaps) doubt_repeated_commands(typed_.logs(), lines_, typed_.reading);
  }

 private:
  void doubt(size_t position, std::string text) {
    typed_.reading.doubts.push_back({static_cast<uint32_t>(position + 1), std::move(text)});
  }

  /// A short gap in a series, as in S1, S2 and S4, suggests a server whose line was left out.
  void check_missing_server() {
    const ServerSet present = set_of(typed_.scenario.world.servers);
    const std::vector<InitialLog>& logs = typed_.logs();
    if (logs.size() == 1)
      return append_item(typed_.warning, "; ", typed_.names(present),
                         " was read as the whole cluster, which shows whether its own state can occur; for "
                         "the other questions, add a line for every server");
    // The letters need not begin at A, as with K, L and M.
    const bool skips_start = first_of(present) > count_of(present) && logs[0].name.empty();
    const ServerId missing = first_of(~(present | (skips_start ? server_bit(first_of(present)) - 1 : 0)));
    const bool has_names =
        std::any_of(logs.begin(), logs.end(), [](const InitialLog& log) { return !log.name.empty(); });
    const std::string name = has_names ? name_in_series(logs, missing) : typed_.name(missing);
    if (present <= server_bit(missing) || name.empty() || !typed_.messages().empty()) return;
    const ServerId next = first_of(present & ~(server_bit(missing) - 1));
    const std::string text =
        concat(name, " has no line, so it does not count; add '", name, ":' if it exists and is empty");
    if (next > missing + 2 && (!has_names || missing < first_of(present)))
      return append_item(typed_.warning, "; ", text);
    for (size_t i = 0; i < logs.size(); ++i)
      if (logs[i].server == next) doubt(lines_[i], text + ", or rename the servers so that none is left out");
  }

  /// A part of the state that the protocol lacks suggests that another protocol was meant.
  void check_ignored_state() {
    WorldConfig world = typed_.scenario.world;
    const std::string ignored = ignored_initial_state(world, *typed_.protocol);
    if (ignored.empty()) return;
    // The line at fault is the first one after whose correction the message changes.
    for (size_t i = 0; i < world.initial_logs.size(); ++i) {
      world.initial_logs[i].voted_for.reset();
      world.initial_logs[i].accepted = 0;
      if (ignored_initial_state(world, *typed_.protocol) != ignored)
        return doubt(lines_[i], without_letters(ignored, typed_) + "; remove it, or check the protocol");
    }
  }

  /// "S3: down" says nothing about what S3 has stored, and the answers depend on that.
  void check_unknown_states() {
    for (const notation::Line& line : notation::tokenize(text_))
      for (size_t i = 0; i < typed_.logs().size(); ++i) {
        const InitialLog& log = typed_.logs()[i];
        if (lines_[i] + 1 != line.number || !log.is_down || !log.terms.empty() || log.term) continue;
        const std::string name = typed_.name(log.server);
        if (has_only_down(line))
          doubt(lines_[i], concat(name, " is down, but the answers depend on what it has stored; type that ",
                                  "before 'down', or write '", name, ": empty down'"));
      }
  }

  /// Returns whether a word such as "down" directly follows a name, as in "S3: down" or "S3 is down".
  static bool has_only_down(const notation::Line& line) {
    for (size_t at = 1; at < line.tokens.size(); ++at) {
      size_t before = at - 1;
      while (before > 0 && line[before].is("( is are has have")) --before;
      if (line[at].is(notation::kDownWords) && (before == 0 || line[before].is(": ="))) return true;
    }
    return false;
  }

  void check_interruption() {
    for (const notation::SkippedText& skipped : typed_.reading.skipped)
      if (const size_t line = skipped.line - 1; lines_.front() < line && line < lines_.back() &&
                                                std::count(lines_.begin(), lines_.end(), line) == 0)
        return doubt(line,
                     "the servers above and below this line could be one cluster or two; type one question "
                     "at a time, or put '# ' before the line");
  }

  TypedServers& typed_;
  std::string_view text_;
  std::span<const size_t> lines_;
};

}  // namespace

void review_cluster(TypedServers& typed, std::string_view text, std::span<const size_t> lines) {
  ClusterReview(typed, text, lines).run();
}

}  // namespace paxoscope::solve::servers
