// A protocol about itself: its names, its rules, and what it promises and needs where protocols differ. Worlds, checks, the
// swarm and the screen ask here instead of knowing names.
#pragma once

#include <span>
#include <string_view>

#include "base/rules.h"
#include "replica/invariant.h"
#include "replica/message_facts.h"
#include "replica/protocol_words.h"
#include "replica/stall_rules.h"

namespace paxoscope {

struct ProtocolKind;  // replica/protocol_kind.h
struct SubjectCatalogue;  // replica/subjects.h
struct TextbookInfo;  // replica/textbook.h

struct ProtocolTraits {
  bool draws_timeouts = false;   ///< its timeouts are random: each start gets a number of its own
  bool timers_restart = false;   ///< a message may start a timer anew, and its clock is more than a timer (leases)
  bool elections_hurry = false;  ///< an election that takes longer than a timeout begins anew
  bool decides_one_value = false;  ///< one entry for good: all other proposals end without effect
  bool decides_once = true;      ///< no proposal is decided twice; otherwise sessions alone keep it from acting twice
  bool tells_outcome = true;     ///< a server learns what became of each of its proposals, as long as it runs
  bool leader_per_number = false;  ///< one leader for each ballot number (a term), whoever else asked for it; votes go by logs
  bool leader_keeps_quorum = false;  ///< a leader that hears no quorum steps down, and nobody votes while it hears one
  bool hub_suffices = true;      ///< one server that is linked to a quorum is enough for progress
  bool removed_must_stop = false;  ///< removed servers disturb the others until somebody stops them
  bool flexible_quorums = true;  ///< read and write quorums may differ (P3.intersect)
  bool seals_logs = true;        ///< a configuration ends with an entry after which its members decide nothing more
  bool reads_beside_log = false;  ///< reads need not be entries: Replica::read
  bool reads_locally = false;    ///< a read promises nothing: it gives what its own server holds
  bool has_gaps = false;         ///< entries are accepted one by one: logs have gaps, and may end with some that are never decided
  bool has_log = true;           ///< Servers apply a log to a state machine. Without a kind, false means registers.
  bool keeps_disks = true;       ///< false: a crash loses all but a count of starts, and who returns needs a majority
  bool reconfigures = true;
  bool compacts = true;
  bool has_shadow_log = false;       ///< Each entry has a shadow entry, and each future ends for certain (OmniPaxos).
  bool has_ballot_election = false;  ///< Leaders come from ballot leader election: ServerView::election.
  bool has_learners = false;  ///< Members can receive the log without a vote: Replica::set_learners.
  bool epochs_are_terms = false;  ///< An epoch is named by its number alone (Epoch::is_term).
  bool rotates_leaders = false;   ///< Members lead in turn, so an epoch's number determines its leader.
  /// It tolerates Byzantine faults: messages are signed, and clients send and receive messages of their own (Protocol::byzantine).
  /// Cluster sizes, checkpoints and certificates come from the protocol's kind, which is kByzantineLogKind unless it names another.
  bool signs_messages = false;
  bool pre_votes = false;  ///< Servers use PreVote, unless their own ReplicaOptions::pre_vote says otherwise.
  /// A correct server may learn of decisions only by asking its peers once per resend interval, and they answer with what they
  /// had at its previous request. It then lags by up to two intervals, even on a healthy network.
  bool catches_up_by_polling = false;
};

/// The settings (ReplicaOptions) and calls that have an effect on a protocol, so that a host can warn about the others.
/// Quorum sizes, membership and disks are covered by ProtocolTraits.
struct SupportedOptions {
  bool roles = false;
  bool first_leader = false;
  bool election_timeout = false;
  bool resend = false;
  bool priorities = false;
  bool calm_takeover = false;
  bool delta_after = false;
  bool batching = false;
  bool message_entries = false;
  bool empty_probes = false;
  bool relay = false;
  bool resubmit = false;
  bool log_reads = false;    ///< Reads can go through the log, or always do.
  bool lease_reads = false;  ///< Includes the allowance for clock drift.
  bool one_at_a_time = false;
  bool reconnect = false;  ///< Replica::reconnected does something.
  bool heartbeat = false;
  bool pre_vote = false;
  bool initial_logs = false;  ///< Protocol::preloaded returns a disk.
  bool initial_votes = false;      ///< Protocol::preloaded uses InitialState::voted_for.
  bool initial_acceptors = false;  ///< Protocol::preloaded takes an acceptor's promise and its one accepted value.
  bool byzantine = false;          ///< ReplicaOptions::byzantine has an effect.
};

struct ProtocolInfo {
  const char* id;    ///< "raft-prevote"
  const char* name;  ///< "Raft + PreVote"
  ProtocolTraits traits;
  ProtocolWords words;
  std::span<const RuleInfo> rules;
  std::span<const SwitchInfo> switches;
  std::span<const char* const> timers;  ///< that a person may fire: "election"
  uint8_t message_kinds;                ///< heartbeats come first
  std::span<const char* const> message_names = {};  ///< Every type_of() a Protocol::label, in the order of the message kinds; or empty.
  SupportedOptions supports = {};
  const char* pseudo_code = "";    ///< In the format of view/pseudo_code.h; read it with pseudo_code_of().
  const char* code_features = "";  ///< Selects this variant's lines of the pseudo-code: "prevote checkquorum".
  /// The problem that it solves. Read it with kind_of() (kinds/kinds.h), which derives a null one from the traits.
  const ProtocolKind* kind = nullptr;
  std::span<const InvariantInfo> invariants = {};  ///< Its own, beyond those of its kind.
  const char* narration = "";  ///< Sentences for its steps, in the format of world/narration.h.
  const char* extension = nullptr;  ///< What a variant adds to the protocol whose ID precedes its "-": "PreVote".
  const TextbookInfo* textbook = nullptr;  ///< How it differs from its paper; null if it cites none.
  /// If ordinary faults can break agreement with every rule enabled, a phrase that says so; otherwise null.
  const char* known_limit = nullptr;
  std::span<const MessageClass> message_classes = {};  ///< Only the types that differ from the defaults.
  const char* short_name = nullptr;  ///< For narrow places; null if `name` is short enough.
  /// Whether a replica may hand its host a message that is addressed to itself. If not, the simulator refuses one as a
  /// failed assertion. CodedReplica delivers such messages itself if its server has kTalksToItself.
  bool sends_to_itself = true;
  /// The IDs of built-in invariants that apply besides those of its kind; see replica/further_invariants.h.
  std::span<const char* const> further_invariants = {};
  /// The rules that turn an obstacle into a stall, with the most specific first. Without them, a stall's cause is unknown.
  std::span<const StallRule> stall_rules = {};
  const SubjectCatalogue* subjects = nullptr;  ///< What its story tells; null if it has no story.

  /// Returns the ID of the protocol that this is a variant of, or else its own: "raft" for "raft-prevote".
  std::string_view family() const { return std::string_view(id).substr(0, std::string_view(id).find('-')); }
  bool has_timer(std::string_view timer) const {
    for (const char* one : timers)
      if (timer == one) return true;
    return false;
  }
  bool has_rule(std::string_view rule) const {
    for (const RuleInfo& one : rules)
      if (rule == one.id) return true;
    return false;
  }
  bool has_switch(std::string_view which) const {
    SwitchSet ignored;
    return turn_off(which, ignored);
  }
  /// False: it has no such switch.
  bool turn_off(std::string_view which, SwitchSet& set) const {
    for (size_t i = 0; i < switches.size(); ++i) {
      if (which != switches[i].id) continue;
      set.turn_off(static_cast<uint8_t>(i));
      return true;
    }
    return false;
  }
};

}  // namespace paxoscope
