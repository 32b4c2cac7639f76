#include "raft/log/origins.h"

namespace paxoscope::raft {

void OriginLog::append_run(const OriginRun& run) {
  last_ = run;
  runs_.append(run);
}

OriginRuns OriginLog::slice_runs(LogIndex from, LogIndex to) const {
  if (from >= to) return {};
  const LogIndex position = run_of(runs_, from);
  const LogIndex end = run_of(runs_, to - 1) + 1;
  // Nobody proposed what stands before the oldest run.
  if (runs_.at(position).first > from) return {{}, runs_.slice(position, end)};
  return {runs_.at(position), runs_.slice(position + 1, end)};
}

void OriginLog::truncate(LogIndex length) {
  truncate_runs(runs_, length);
  last_ = empty() ? OriginRun{} : runs_.at(runs_.length());
}

void OriginLog::trim(LogIndex index) {
  if (!empty()) runs_.trim(run_of(runs_, index + 1) - 1);
}

void OriginLog::add_to(Hasher& hasher) const {
  for (LogIndex position = runs_.trimmed_to() + 1; position <= runs_.length(); ++position)
    hasher.add(runs_.at(position).first, runs_.at(position).origin);
}

}  // namespace paxoscope::raft
