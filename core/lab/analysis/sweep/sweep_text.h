// Puts a sweep's setup and results into words, for the screen, slides and the command line.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "analysis/sweep/sweep_plan.h"
#include "analysis/sweep/sweep_row.h"

namespace paxoscope {

/// In JSON and CSV, it stands for the worst outcome of a row without a rank.
inline constexpr char kIncompleteOutcomeId[] = "incomplete";

struct SweepSetting {
  const char* name;
  std::string text;
};
/// Returns the faults first, and then the workload and whatever else the results depend on.
std::vector<SweepSetting> describe_sweep(const SweepPlan& plan);

/// Returns "2 actions that concerned messages, …".
std::string omitted_actions_text(const SweepPlan& plan);

/// Spells out a variant's name: "Raft + PreVote and CheckQuorum".
std::string full_protocol_name(const ProtocolInfo& protocol);
/// Returns "2 of 8 protocols recover on every seed".
std::string sweep_headline(std::span<const SweepRow> rows);
/// Says whether all runs were safe, and which protocols could not play the whole script.
std::string sweep_remarks(std::span<const SweepRow> rows);
/// Returns the share of the worst outcome: "4 of 20 seeds; 16 recover".
std::string worst_share_text(const SweepRow& row);
/// Says which runs are not ranked, and what did not happen in them. It is empty if all are ranked.
std::string incomplete_text(const SweepRow& row);
/// Returns "240 ms" or "still down".
std::string downtime_text(const SeedResult& run);
/// Returns "1" or "1–8".
std::string leader_changes_text(const SweepRow& row);
/// These two return a line of sweep_csv(), with its line break.
std::string sweep_csv_header();
std::string sweep_csv_line(const SweepRow& row);
/// Returns one line for each protocol, under a header.
std::string sweep_csv(std::span<const SweepRow> rows);

}  // namespace paxoscope
