// What a story asserts, as typed values. Its text is made from these, and from nothing else.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/story/phrases.h"
#include "analysis/subjects/milestone.h"

namespace paxoscope {

enum class ClaimSort : uint8_t {
  fact,    ///< It holds in the simulator's global state.
  belief,  ///< It is about what a server has heard or believes, which may be wrong, and its wording says so.
  stage,   ///< It is a sentence of a milestone's StageText.
  rule,    ///< It is general, and so names no server and no number.
  quote,   ///< It repeats the protocol's report of the event, or the script.
};

/// One thing that can be asserted. A kind is a constant, and is identified by its address. The test of random
/// users fails on a kind for which it has no check.
struct ClaimKind {
  /// A clause, without a capital or a full stop. It may use the placeholders of ClaimValues, {e} and {text}
  /// (see Sentences), and the protocol's words: {leader}, {epoch}, {decide}, {final}, {joined}, {promise},
  /// {election} and {chosen}. "{one|many}" depends on the size of {set}, and "{#one|many}" on {n}.
  const char* wording;
  ClaimSort sort = ClaimSort::fact;
};

struct ClaimValues {
  ServerId server = 0;    ///< {s}
  ServerId other = 0;     ///< {o}
  ServerSet servers = 0;  ///< {set}
  ServerSet others = 0;   ///< {others}
  Epoch epoch = {};       ///< {b}
  LogIndex index = 0;     ///< {i}
  uint64_t count = 0;     ///< {n}
  TimeUs time_us = 0;     ///< {t}, a duration.
};

/// How a claim is attached to the one before it.
enum class Join : uint8_t {
  sentence,      ///< It begins a new sentence.
  but_sentence,  ///< It begins one with "But".
  space,
  comma,
  colon,
  semicolon,
  parenthesis,
  and_item,  ///< " and "
  and_clause,
  but,
  although,
  because,
  so,
};

/// Returns the join for the item at `position` of a list of `count`, whose first item follows `first`.
Join list_join(size_t position, size_t count, Join first);

struct StoryClaim : ClaimValues {
  const ClaimKind* kind = nullptr;
  Join join = Join::sentence;
  EntryName entry = {};    ///< {e}
  const char* which = "";  ///< It tells two changes of the members apart: "earlier ".
  /// {text}: a name, a value or a quotation. For ClaimSort::stage and ClaimSort::rule, it is the wording.
  std::string text = {};
  const Milestone* milestone = nullptr;  ///< For ClaimSort::stage. It belongs to the story.

  [[nodiscard]] bool begins_sentence() const { return join <= Join::but_sentence; }
};

/// Each sentence consists of one or more claims. There is no other way to add words.
class Sentences {
 public:
  /// Begins a sentence.
  Sentences& say(const ClaimKind& kind, const ClaimValues& values = {}) {
    return add(Join::sentence, kind, values);
  }
  Sentences& add(Join join, const ClaimKind& kind, const ClaimValues& values = {});
  /// Appends `more`, whose first claim is attached with `join`.
  Sentences& add(const Sentences& more, Join join = Join::sentence);
  /// Adds whole sentences as they are, unless `text` is empty. `kind` must be a rule or a quote.
  Sentences& quote(const ClaimKind& kind, std::string_view text);
  /// Adds one sentence of a StageText, whose placeholders refer to `milestone`.
  Sentences& state(const ClaimKind& kind, const Milestone& milestone, std::string_view wording);

  // These complete the latest claim.
  Sentences& about(const EntryName& entry, const char* which = "");
  Sentences& naming(std::string_view text);

  /// Removes the claims of this kind, which must be whole sentences.
  void remove(const ClaimKind& kind);

  [[nodiscard]] bool empty() const { return claims_.empty(); }
  [[nodiscard]] std::span<const StoryClaim> claims() const { return claims_; }
  [[nodiscard]] std::string text(const Phrases& phrases) const;

 private:
  std::vector<StoryClaim> claims_;
};

/// Returns the words of one claim, without its join and without a full stop of its own.
std::string claim_text(const Phrases& phrases, const StoryClaim& claim, bool is_capitalized);

}  // namespace paxoscope
