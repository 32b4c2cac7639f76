#include "trace/detail_diff.h"

#include "trace/trace_writer.h"
#include "view/fields.h"

namespace paxoscope::traces {
namespace {

/// Returns whether `json` differs from `written`, which it replaces.
bool replace_written(std::string& written, std::string json) {
  written.swap(json);
  return written != json;
}

std::vector<Configuration> last_configurations(const std::vector<Configuration>& items) {
  return {items.end() - static_cast<std::ptrdiff_t>(std::min(items.size(), kMaxDetailItems)), items.end()};
}

/// Joins neighbours until the list fits a report. A joined piece is done once all of it is.
std::vector<CatchUpPiece> joined_pieces(const std::vector<CatchUpPiece>& pieces) {
  const size_t group = (pieces.size() + kMaxDetailItems - 1) / kMaxDetailItems;
  std::vector<CatchUpPiece> joined;
  for (size_t i = 0; i < pieces.size(); ++i) {
    if (i % group == 0) joined.push_back(pieces[i]);
    joined.back().to = pieces[i].to;
    joined.back().done &= pieces[i].done;
    if (joined.back().donor != pieces[i].donor) joined.back().donor = 0;
  }
  return joined;
}

}  // namespace

void DetailDiff::add_server(const ServerView& view, const std::vector<Configuration>& configurations,
                            uint32_t quorum, ServerSet next, const TextPool& texts) {
  const Field* accepted =
      view.shadow_log.next_counter != 0 ? find_field(view.fields, field_id::kAcceptedBallot) : nullptr;
  if (accepted != nullptr && std::exchange(accepted_, accepted->value.epoch) != accepted->value.epoch)
    changes_.accepted = accepted_;
  MembershipReport membership{view.configuration,
                              view.joining,
                              quorum,
                              last_configurations(configurations),
                              joined_pieces(view.catch_up),
                              accepted != nullptr ? next : 0};
  if (replace_written(membership_, detail_json(membership, texts)))
    changes_.membership.emplace(std::move(membership));
  if (view.election && replace_written(election_, detail_json(*view.election, texts)))
    changes_.election.emplace(*view.election);
  if (view.shadow_log.next_counter != 0 && replace_written(shadow_log_, detail_json(view.shadow_log, texts)))
    changes_.shadow_log.emplace(view.shadow_log);
}

void DetailDiff::take(StateReport& state) {
  if (!changes_.empty()) state.details = std::make_shared<DetailReport>(std::exchange(changes_, {}));
}

}  // namespace paxoscope::traces
