#include "world/describe_lives.h"

#include <string_view>

#include "base/text.h"
#include "view/describe_text.h"
#include "view/lookup.h"
#include "view/named_text.h"
#include "world/world.h"

namespace paxoscope {

namespace {

bool uses_only_majorities(const World& world) {
  for (const World::Host& host : world.hosts())
    for (ConfigurationId id = host.storage().facts().holds + 1; id > 1; --id)
      if (host.storage().chosen_quorums(id).write != 0) return false;
  return world.config().write_quorum == 0;
}

bool is_switch_id(std::string_view rule) {
  return rule.find('.') != std::string_view::npos;
}

/// Writes the text about one attempt.
class AttemptText {
 public:
  AttemptText(bool by_majorities, const std::vector<std::string>& names, const AttemptRecord& attempt)
      : names_(names),
        attempt_(attempt),
        name_(shadow_entry_name(names, attempt.entry)),
        proposer_(server_name(names_, attempt.entry.proposer)),
        quorum_(by_majorities ? "majority" : "quorum") {}

  LifeAttempt stages() const {
    LifeAttempt view{attempt_.entry, {}};
    for (const StageRecord& stage : attempt_.stages) {
      const bool first = view.stages.empty();
      view.stages.push_back({stage.kind, stage.event, stage.time_us, stage.index, title(stage, first),
                             detail(stage, first), stage.ballot, stage.rule});
    }
    return view;
  }

  /// Fills in the verdict of `life`, whose last attempt this is.
  void explain(const ServerView& proposer, FutureLife& life) const {
    const bool overwritten_afterwards = attempt_.stages.back().kind == LifeStageKind::overwritten;
    const StageRecord& last = attempt_.stages[attempt_.stages.size() - (overwritten_afterwards ? 2 : 1)];
    if (last.kind == LifeStageKind::resolved) {
      explain_resolved(last, life);
    } else if (last.kind == LifeStageKind::cancelled) {
      explain_cancelled(last, life);
    } else if (last.kind == LifeStageKind::lost) {
      life.rule = "F7";
      life.why = concat("Server ", proposer_, " ", lost_verb(last),
                        ", and its futures were lost with it. Another server may hold ", name_,
                        " and decide it, so the client must treat the outcome as unknown.");
    } else {
      explain_waiting(last, proposer, life);
    }
  }

 private:
  static std::string title(const StageRecord& stage, bool first) {
    switch (stage.kind) {
      case LifeStageKind::pending:
        return first ? "Pending" : "Pending again";
      case LifeStageKind::accepted:
        return concat("Accepted at ", stage.index);
      case LifeStageKind::overwritten:
        return "Overwritten";
      case LifeStageKind::resolved:
        return "Resolved";
      case LifeStageKind::cancelled:
        return "Cancelled";
      case LifeStageKind::lost:
        return "Unknown";
    }
    return {};
  }

  std::string detail(const StageRecord& stage, bool first) const {
    const Epoch& sent_in = attempt_.entry.ballot;
    const std::string cause = ballot_name(names_, stage.ballot);
    const std::string_view rule = stage.rule;
    switch (stage.kind) {
      case LifeStageKind::pending:
        if (!first) return "outcome unknown";
        if (!sent_in) return "waiting for a leader";
        return sent_in.owner == attempt_.entry.proposer
                   ? "proposed at the leader"
                   : concat("forwarded to ", server_name(names_, sent_in.owner));
      case LifeStageKind::accepted:
        if (count_of(stage.holders) >= stage.quorum)
          return concat("on ", listed_names(names_, stage.holders));
        return concat("on ", listed_names(names_, stage.holders), " only: a ", quorum_, " is ", stage.quorum);
      case LifeStageKind::overwritten:
        if (!stage.ballot) return "by the sealed log";
        if (stage.ballot.owner == attempt_.entry.proposer) return concat("by the log adopted for ", cause);
        return concat("by ", server_name(names_, stage.ballot.owner), "'s AcceptSync, ballot ", cause);
      case LifeStageKind::resolved:
        return concat("decided at index ", stage.index);
      case LifeStageKind::cancelled:
        if (rule == "F4") return "a later proposal was decided first";
        if (rule == "F5") return concat("ballot ", cause, "'s log was decided without it");
        if (rule == "F9") return concat("a relay reports ", cause, "'s log was decided without it");
        if (rule == "C10") return "the leader has trimmed its log";
        if (rule == "F5b") return "the configuration was sealed without the entry";
        return is_switch_id(rule) ? concat("too early: ", rule, " is disabled") : "for an unknown reason";
      case LifeStageKind::lost:
        return concat("server ", proposer_, " ", lost_verb(stage));
    }
    return {};
  }

  static const char* lost_verb(const StageRecord& stage) {
    return stage.rule == std::string_view(StageRecord::kExited) ? "stopped" : "crashed";
  }

  void explain_resolved(const StageRecord& stage, FutureLife& life) const {
    life.certain = true;
    life.rule = "F3";
    const std::string where = concat(name_, " at index ", stage.index);
    std::string reason =
        concat("a ", quorum_, " has accepted ", where, ", and every later leader must keep it there");
    if (stage.evidence == Evidence::snapshot) {
      reason = concat("the snapshot that ", proposer_, " installed records ", where,
                      ", and snapshots hold only decided entries");
    } else if (stage.evidence == Evidence::relay) {
      life.rule = "F9";
      reason = concat("a relay has reported ", where, " as decided, and relays report only what is certain");
    }
    life.why = capital(reason) + ".";
    life.earlier = concat(
        "Until then, ", proposer_,
        " did not know this, so it could not rule out that a new leader would adopt a log without it.");
  }

  void explain_cancelled(const StageRecord& stage, FutureLife& life) const {
    const std::string cause = ballot_name(names_, stage.ballot);
    life.rule = stage.rule;
    life.certain = true;
    std::string reason;
    std::string risk;
    if (life.rule == "F4") {
      reason = concat("a later proposal by ", proposer_, " was decided in ballot ", cause, " without ", name_,
                      " before it, and no leader may append ", name_, " after it");
      risk = concat(name_, " would be decided first");
    } else if (life.rule == "F5" || life.rule == "F9") {
      reason =
          concat(life.rule == "F9" ? "a relay has reported that a " : "a ", quorum_, " has accepted ballot ",
                 cause, "'s log without ", name_, ", and every later leader must start from that log");
      risk = concat("ballot ", cause, " would fail first, and that a new leader would adopt a log with ",
                    name_, " and decide it");
    } else if (life.rule == "F5b") {
      reason = concat("the stop-sign is decided and the sealed log does not contain ", name_,
                      ", and nothing is decided after a stop-sign");
      risk = concat(name_, " would be decided before the configuration ended");
    } else if (life.rule == "C10") {
      reason = concat("the leader of ballot ", cause, " has trimmed the log that a new member would need");
      risk = concat(name_, " would be appended");
    } else if (!is_switch_id(life.rule)) {
      life.certain = false;
      life.rule = "F5";
      life.why = "The trace names no rule that cancels a future.";
      return;
    } else {
      life.certain = false;
      life.why = concat("With ", life.rule, " disabled, ", proposer_, " cancelled ", name_,
                        " before it knew that a ", quorum_,
                        " had accepted a log without it. A later leader may still decide it.");
      life.rule.resize(life.rule.find('.'));
      return;
    }
    life.why = capital(reason) + ".";
    life.earlier = concat("Until then, ", proposer_, " could not rule out that ", risk, ".");
  }

  void explain_waiting(const StageRecord& stage, const ServerView& proposer, FutureLife& life) const {
    const Epoch& sent_in = attempt_.entry.ballot;
    const std::string promised = ballot_name(names_, proposer.epoch);
    life.rule = "F3";
    if (stage.kind == LifeStageKind::accepted) {
      life.why = concat(name_, " is at index ", stage.index, " in ", proposer_, "'s log, but ", proposer_,
                        " does not know whether this index is decided. Until it does, it cannot settle "
                        "the future.");
    } else if (!sent_in) {
      life.rule = "F1";
      life.why = concat(
          "Server ", proposer_, " has not sent ", name_,
          " yet. The entry gets its ballot when it is sent to a leader, and only that leader may append it.");
    } else if (proposer.epoch <= sent_in) {
      life.why = concat(
          "Server ", proposer_, " has sent ", name_, " to the leader of ballot ",
          ballot_name(names_, sent_in),
          " and has not yet seen it in its own log. It may be lost, or it may be in the leader's log, so a "
          "timeout proves nothing.");
    } else if (!proposer.shadow_log.synchronized) {
      life.rule = "F5";
      life.why = concat("Server ", proposer_, " has promised the higher ballot ", promised,
                        " but does not have that ballot's log yet. That log may contain ", name_, ".");
    } else {
      life.rule = "F6";
      life.why =
          concat("Ballot ", promised, "'s log does not contain ", name_, ", but ", proposer_,
                 " does not know whether a ", quorum_,
                 " has accepted that log. If its leader fails first, a new leader may adopt a log with ",
                 name_, " and decide it.");
    }
  }

  const std::vector<std::string>& names_;
  const AttemptRecord& attempt_;
  std::string name_;
  std::string proposer_;
  const char* quorum_;
};

/// Returns the first disabled rule on which safety depends, or null.
const char* disabled_safety_rule(const World& world) {
  const auto& switches = world.protocol().info().switches;
  for (size_t i = 0; i < switches.size(); ++i)
    if (switches[i].kind == SwitchKind::safety && !world.switches().on(static_cast<uint8_t>(i)))
      return switches[i].id;
  return nullptr;
}

}  // namespace

void describe_stages(const LifeRecord& record, const Observation& seen, bool by_majorities,
                     FutureLife& life) {
  life.server = record.server;
  for (const AttemptRecord& attempt : record.attempts)
    life.attempts.push_back(AttemptText(by_majorities, seen.names, attempt).stages());
  AttemptText(by_majorities, seen.names, record.attempts.back())
      .explain(*server_of(seen, record.server), life);
}

CancellationProof proof_of(const LifeStage& cancellation) {
  if (cancellation.rule == "F4") return CancellationProof::later_proposal_decided;
  return cancellation.rule == "F5" || cancellation.rule == "F9" ? CancellationProof::higher_log_accepted
                                                                : CancellationProof::other;
}

std::vector<FutureLife> describe_lives(const World& world, const Observation& seen) {
  std::vector<FutureLife> lives;
  const char* disabled = disabled_safety_rule(world);
  for (const LifeRecord* record : world.lives().all()) {
    FutureLife& life = lives.emplace_back();
    life.id = operation_id(record->command.client, record->command.number);
    life.command = std::string(record->command.label());
    life.attempt_id = record->command.identity();
    describe_stages(*record, seen, uses_only_majorities(world), life);
    if (life.certain && disabled != nullptr)
      life.earlier = concat("With ", disabled, " disabled, this argument may not hold.");
  }
  return lives;
}

}  // namespace paxoscope
