// The rules of log migration (Omni-Paxos §6.1), as pure functions.
#pragma once

#include <algorithm>
#include <cstdint>

#include "omnipaxos/config/rule_set.h"
#include "omnipaxos/messages/messages.h"

namespace paxoscope::omnipaxos::detail {

/// Returns the first index that a server must fetch. Its undecided entries may differ from the sealed log's
/// (C4).
inline LogIndex first_index_to_fetch(LogIndex length, LogIndex decided, const RuleSet& rules) {
  return (rules.has(Switch::C4_pull) ? std::min(length, decided) : length) + 1;
}

struct DonationInputs {
  SegmentRequest request;
  LogIndex length = 0;
  LogIndex decided = 0;
  LogIndex trimmed_to = 0;
  bool has_state = false;   ///< A snapshot stands for the entries up to `trimmed_to`.
  bool is_removed = false;  ///< The requester is in no newer configuration.
};

struct Donation {
  enum class Kind : uint8_t { entries, snapshot, records, bad_request, trimmed, nothing_decided };
  Kind kind = Kind::bad_request;
  LogIndex end = 0;  ///< The donor can give the requested entries before this index.
};

/// Any server may donate, even one that has not seen the stop-sign, because decided entries are the same
/// everywhere.
inline Donation choose_donation(const DonationInputs& in, const RuleSet& rules) {
  const LogIndex known = rules.has(Switch::C4_donate) ? std::min(in.length, in.decided) : in.length;
  const LogIndex end = std::min(in.request.to, known + 1);
  if (in.request.from == 0 || in.request.from > in.request.to) return {Donation::Kind::bad_request, end};
  if (in.request.from > in.trimmed_to)
    return {in.request.from < end ? Donation::Kind::entries : Donation::Kind::nothing_decided, end};
  if (in.has_state) return {Donation::Kind::snapshot, end};
  // The shadow log's records are of no use to a member, but they settle a removed server's futures (C9).
  return {in.is_removed && rules.has(Switch::C9_records) ? Donation::Kind::records : Donation::Kind::trimmed,
          end};
}

/// What a removed server does if one donor has trimmed the entries that it lacks, and another is silent (C9).
enum class SilentDonors : uint8_t {
  give_up,  ///< It takes the records after two rounds of requests, and so loses entries that a slow donor
            ///< has.
  wait,     ///< It takes the records only once every donor has answered that it lacks the entries.
};

enum class SegmentOutcome : uint8_t {
  stored,
  completes_log,
  needs_entries,   ///< It has only records, and another donor may still have the entries.
  skip_to_newest,  ///< No donor has the entries, so this removed server goes straight to the newest
                   ///< configuration.
  skip_ahead,      ///< Its snapshot reaches past the end of the configuration that is being joined.
  too_new,         ///< Its snapshot reaches past every configuration that this server has heard of.
};

}  // namespace paxoscope::omnipaxos::detail
