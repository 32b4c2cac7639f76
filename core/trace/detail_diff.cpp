#include "trace/detail_diff.h"

#include "trace/trace_writer.h"

namespace paxoscope::traces {
namespace {

/// Returns whether `json` differs from `written`, which it replaces.
bool replace_written(std::string& written, std::string json) {
  written.swap(json);
  return written != json;
}

template <class Item>
std::vector<Item> last_detail_items(const std::vector<Item>& items) {
  return {items.end() - static_cast<std::ptrdiff_t>(std::min(items.size(), kMaxDetailItems)), items.end()};
}

}  // namespace

void DetailDiff::add_server(const ServerView& view, const std::vector<Configuration>& configurations,
                            uint32_t quorum, const TextPool& texts) {
  MembershipReport membership{view.configuration, view.joining, quorum, last_detail_items(configurations),
                              last_detail_items(view.catch_up)};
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
