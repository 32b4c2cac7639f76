#include "analysis/story/story_claim.h"

#include <iterator>

#include "analysis/metrics/metrics.h"
#include "base/assert.h"
#include "base/text.h"
#include "base/words.h"
#include "view/describe_text.h"
#include "view/named_text.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

/// Returns the value of a placeholder that only a StageText has, or nothing if `key` is another.
std::optional<std::string> stage_value(const Phrases& phrases, const Milestone& milestone,
                                       std::string_view key) {
  if (key == "n") return concat(milestone.as<MarkDetail>().low_water_mark);
  if (key == "c")
    return concat(milestone.stage == Stage::leader_established ? milestone.epoch.configuration
                                                               : milestone.as<MembersDetail>().configuration);
  if (key == "k") return concat("k", milestone.as<RequestDetail>().event.command.client);
  if (key == "m") {
    const std::string_view type = milestone.as<ArrivalDetail>().message.type;
    return type.empty() ? "heartbeat" : std::string(type);
  }
  if (key == "yields") return milestone.as<StepDownDetail>().has_led ? "steps down" : "gives up taking over";
  if (key == "lost") return milestone.as<LossDetail>().is_replaced ? "overwritten" : "deleted";
  if (key == "proposal")
    return (milestone.entry().kind == EntryName::Kind::command ? "the proposal " : "") +
           phrases.entry(milestone.entry());
  return std::nullopt;
}

std::string claim_value(const Phrases& phrases, const StoryClaim& claim, std::string_view key,
                        bool is_capitalized) {
  if (claim.milestone != nullptr)
    if (std::optional<std::string> value = stage_value(phrases, *claim.milestone, key)) return *value;
  if (key == "s") return phrases.name(claim.server);
  if (key == "o") return phrases.name(claim.other);
  if (key == "set") return phrases.list(claim.servers);
  if (key == "others") return phrases.list(claim.others);
  if (key == "b") return ballot_name(phrases.names, claim.epoch);
  if (key == "i") return concat(claim.index);
  if (key == "n") return concat(claim.count);
  if (key == "t") return format_metric(MetricDefinition::Unit::duration, claim.time_us);
  if (key == "e") return phrases.entry(claim.entry, is_capitalized, claim.which);
  if (key == "text") return claim.text;
  if (key == "leader") return phrases.words.leader;
  if (key == "epoch") return phrases.words.epoch;
  if (key == "decide") return phrases.words.decide;
  if (key == "final") return phrases.words.final;
  if (key == "joined") return phrases.words.joined;
  if (key == "promise") return phrases.words.promise;
  if (key == "election") return phrases.election_word;
  if (key == "chosen") return phrases.chosen_word;
  const uint64_t count = take_prefix(key, "#") ? claim.count : count_of(claim.servers);
  const std::string_view singular = take_until(key, '|');
  PAXO_ASSERT(!key.empty());
  const std::string word(count == 1 ? singular : key);
  return is_capitalized ? capital(word) : word;
}

}  // namespace

Join list_join(size_t position, size_t count, Join first) {
  return position == 0 ? first : position + 1 == count ? Join::and_item : Join::comma;
}

std::string claim_text(const Phrases& phrases, const StoryClaim& claim, bool is_capitalized) {
  const ClaimSort sort = claim.kind->sort;
  std::string_view wording = claim.kind->wording;
  if (sort == ClaimSort::stage || sort == ClaimSort::rule) wording = claim.text;
  std::string text;
  while (!wording.empty()) {
    const bool is_first = text.empty();
    text += take_until(wording, '{');
    if (is_first && is_capitalized) text = capital(std::move(text));
    if (wording.empty()) break;
    const std::string_view key = take_until(wording, '}');
    text += claim_value(phrases, claim, key, is_capitalized && text.empty());
    if (key == "e" && claim.entry.index == claim.index && claim.index != 0)
      take_prefix(wording, " at index {i}");
  }
  return text;
}

Sentences& Sentences::add(Join join, const ClaimKind& kind, const ClaimValues& values) {
  claims_.push_back({values, &kind, join});
  return *this;
}

Sentences& Sentences::add(const Sentences& more, Join join) {
  const size_t first = claims_.size();
  claims_.insert(claims_.end(), more.claims_.begin(), more.claims_.end());
  if (!more.empty() && join != Join::sentence) claims_[first].join = join;
  return *this;
}

Sentences& Sentences::quote(const ClaimKind& kind, std::string_view text) {
  PAXO_ASSERT(kind.sort == ClaimSort::rule || kind.sort == ClaimSort::quote);
  return text.empty() ? *this : say(kind).naming(text);
}

Sentences& Sentences::state(const ClaimKind& kind, const Milestone& milestone, std::string_view wording) {
  PAXO_ASSERT(kind.sort == ClaimSort::stage);
  const auto* loss = milestone.find<LossDetail>();
  say(kind, {milestone.server, milestone.other, milestone.servers, 0, milestone.epoch, milestone.index()});
  claims_.back().milestone = &milestone;
  return about(milestone.entry(), loss != nullptr && loss->has_successor ? "earlier " : "").naming(wording);
}

Sentences& Sentences::about(const EntryName& entry, const char* which) {
  claims_.back().entry = entry;
  claims_.back().which = which;
  return *this;
}

Sentences& Sentences::naming(std::string_view text) {
  claims_.back().text = text;
  return *this;
}

void Sentences::remove(const ClaimKind& kind) {
  std::erase_if(claims_, [&](const StoryClaim& claim) { return claim.kind == &kind; });
}

std::string Sentences::text(const Phrases& phrases) const {
  constexpr const char* kJoins[] = {" ",     " But ",  " ",      ", ",          ": ",         "; ",   " (",
                                    " and ", ", and ", ", but ", ", although ", ", because ", ", so "};
  static_assert(std::size(kJoins) == static_cast<size_t>(Join::so) + 1);
  std::string text;
  for (size_t i = 0; i < claims_.size(); ++i) {
    const StoryClaim& claim = claims_[i];
    PAXO_ASSERT(i > 0 || claim.begins_sentence());
    text += kJoins[static_cast<size_t>(claim.join)] + (i == 0 ? 1 : 0);
    text += claim_text(phrases, claim, claim.join == Join::sentence);
    if (claim.join == Join::parenthesis) text += ")";
    const bool is_closed = claim.kind->sort >= ClaimSort::rule && text.find_last_of(".?!") + 1 == text.size();
    if (!is_closed && (i + 1 == claims_.size() || claims_[i + 1].begins_sentence())) text += ".";
  }
  return text;
}

}  // namespace paxoscope
