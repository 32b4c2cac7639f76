// The sentences of a story about registers.
#include <algorithm>

#include "analysis/facts/simulated_facts.h"
#include "analysis/facts/stored_values.h"
#include "analysis/story/leaderless_claims.h"
#include "analysis/story/leaderless_text.h"
#include "base/text.h"

namespace paxoscope {
namespace {

/// Returns what each server holds of `key`, by its ID.
std::array<StampedValue, kMaxServers + 1> copies_of(const ClusterFacts& facts, std::string_view key) {
  std::array<StampedValue, kMaxServers + 1> copies = {};
  std::vector<HeldValue> values;
  for (const ServerId id : servers_in(facts.servers())) {
    facts.world()->host(id)->storage().registers(values);
    for (const HeldValue& held : values)
      if (held.key.view() == key) copies[id] = {stamp_epoch(held.stamp), held.value};
  }
  return copies;
}

/// Says who holds a value. A write that is half finished gets a sentence that says so.
Sentences describe_copies(const ClusterFacts& facts, std::string_view key, const StampedValue& value,
                          bool names_half_write) {
  using namespace claims;
  const auto copies = copies_of(facts, key);
  ServerSet holders = 0, ahead = 0;
  for (const ServerId id : servers_in(facts.servers())) {
    if (copies[id].stamp == value.stamp && copies[id].value == value.value) holders |= server_bit(id);
    if (is_newer_stamp(copies[id].stamp, value.stamp)) ahead |= server_bit(id);
  }
  uint32_t needed = 0;
  for (const World::Host& host : facts.world()->hosts())
    if (host.server) needed = host.server->quorum(0).count;
  const bool is_short = count_of(holders | ahead) < needed;
  const ClaimValues values{.servers = holders, .epoch = value.stamp, .count = needed};
  const std::string written = concat(key, "=", value.value.view());
  Sentences said;
  if (holders != 0 && is_short && names_half_write)
    said.say(kHalfWritten, values).naming(written).add(Join::colon, kOnlyHold, values).naming(written);
  else if (holders != 0)
    said.say(is_short ? kOnlyHold : kHold, values).naming(written);
  if (ahead != 0) said.say(kHoldNewer, {.servers = ahead, .epoch = value.stamp}).naming(key);
  return said;
}

class OperationWriter {
 public:
  OperationWriter(const StepMoment& moment, const Milestone& milestone)
      : facts_(moment.facts),
        milestone_(milestone),
        detail_(milestone.as<OperationDetail>()),
        values_{.server = milestone.server,
                .servers = milestone.servers,
                .epoch = milestone.epoch,
                .count = detail_.needed},
        key_(parse_operation(detail_.command.label()).key),
        is_safe_(keeps_safety_rules(moment)),
        has_quorum_reads_(is_safe_ && !facts_.world()->traits().reads_locally) {}

  MilestoneSentences write() {
    using namespace claims;
    if (milestone_.stage == Stage::query_started) {
      say(said_.headline, is_read(detail_.command) ? kBeginsRead : kBeginsWrite);
      say(said_.reason, kQueries).naming(key_);
    } else if (milestone_.stage == Stage::store_started) {
      store();
    } else if (milestone_.stage == Stage::value_stored) {
      say(said_.headline, kHaveStored);
      say(said_.reason, kQuorumUnnoticed);
      rule(has_quorum_reads_, "Every later query hears from at least one server of this quorum.");
    } else if (milestone_.stage == Stage::operation_stuck) {
      say(said_.headline, kLacksQuorum);
      said_.reason = missing_replies(*facts_.world(), milestone_, detail_.needed, facts_.servers());
      add_copies(!detail_.is_write_back);
    } else {
      answer();
    }
    return std::move(said_);
  }

 private:
  Sentences& say(Sentences& sentences, const ClaimKind& kind, Join join = Join::sentence) const {
    return sentences.add(join, kind, values_)
        .about(name_of_command(detail_.command))
        .naming(concat(key_, "=", detail_.value.view()));
  }
  void rule(bool holds, const char* text) {
    if (holds) said_.reason.quote(claims::kSafetyRule, text);
  }
  void add_copies(bool names_half_write) {
    if (milestone_.epoch)
      said_.reason.add(describe_copies(facts_, key_, {milestone_.epoch, detail_.value}, names_half_write));
  }

  void store() {
    using namespace claims;
    say(said_.headline, !detail_.is_write_back ? kStamps : milestone_.epoch ? kWritesBack : kFindsNothing);
    if (!milestone_.epoch) said_.headline.naming(key_);
    if (milestone_.servers != 0) say(said_.reason, kHasReplies);
    if (detail_.is_write_back) {
      add_copies(false);
      rule(is_safe_ && milestone_.epoch && is_read(detail_.command),
           "A read returns a value only once a quorum holds it, so that no later read returns an older one.");
      return;
    }
    if (detail_.highest && is_safe_)
      said_.reason
          .add(Join::and_clause, *detail_.highest ? kHighestStamp : kNoStamp,
               {.server = milestone_.server, .servers = milestone_.servers, .epoch = *detail_.highest})
          .about(name_of_command(detail_.command));
    say(said_.reason, kStores);
  }

  void answer() {
    using namespace claims;
    const HistoryEvent& answer = detail_.answer;
    const bool reads = is_read(answer.command), is_done = answer.kind == HistoryEventKind::ok;
    if (answer.kind == HistoryEventKind::asked)
      said_.headline.say(kTriesElsewhere, {.server = answer.server, .count = answer.command.client})
          .about(name_of_command(answer.command));
    else if (is_done && !reads)
      say(said_.headline, kAcknowledges);
    else
      said_.headline = answer_to_read(answer);
    if (!reads) {
      if (is_done && detail_.is_write_back) say(said_.reason, kFindsEarlierAttempt);
      if (milestone_.servers != 0) say(said_.reason, kHasAcknowledgements);
      add_copies(!is_done);
      rule(is_safe_ && !is_done && milestone_.epoch,
           "A write without an answer may still take effect, or never.");
    } else if (is_done) {
      if (detail_.is_local) say(said_.reason, kReadsOwnCopy);
      if (const StampedValue& newer = detail_.newer; newer.stamp)
        said_.reason.say(kIsStale, {.epoch = newer.stamp})
            .about(name_of_command(answer.command))
            .naming(concat(key_, "=", newer.value.view()));
      else if (is_safe_)
        say(said_.reason, kIsFresh);
    }
  }

  const ClusterFacts& facts_;
  const Milestone& milestone_;
  const OperationDetail& detail_;
  ClaimValues values_;
  std::string_view key_;
  bool is_safe_;
  bool has_quorum_reads_;
  MilestoneSentences said_;
};

}  // namespace

MilestoneSentences operation_sentences(const StepMoment& moment, const Milestone& milestone) {
  return OperationWriter(moment, milestone).write();
}

Sentences describe_registers_at_rest(const StepMoment& moment) {
  using namespace claims;
  const ClusterFacts& facts = moment.facts;
  const Milestone *latest = nullptr, *read = nullptr;
  for (const StoryStep& step : moment.story.steps()) {
    for (const Milestone& milestone : step.milestones) {
      const auto* detail = milestone.find<OperationDetail>();
      if (detail == nullptr) continue;
      if (latest == nullptr || milestone.epoch) latest = &milestone;
      if (detail->answer.kind == HistoryEventKind::ok && is_read(detail->command) &&
          (read == nullptr || detail->newer.stamp))
        read = &milestone;
    }
  }
  if (latest == nullptr) return Sentences().say(kNoOperation);
  // Of several registers, the result names the one that the story has told of last.
  const std::string_view key = parse_operation(latest->as<OperationDetail>().command.label()).key;
  const auto copies = copies_of(facts, key);
  StampedValue newest;
  ServerSet behind = 0;
  for (const StampedValue& copy : copies)
    if (is_newer_stamp(copy.stamp, newest.stamp)) newest = copy;
  for (const ServerId id : servers_in(facts.servers()))
    if (copies[id].stamp != newest.stamp) behind |= server_bit(id);
  Sentences said = newest.stamp ? describe_copies(facts, key, newest, false)
                                : Sentences().say(kNothingWritten).naming(key);
  if (behind != 0) said.say(kLagBehind, {.servers = behind, .epoch = newest.stamp}).naming(key);
  if (read == nullptr) return said;
  if (const auto& detail = read->as<OperationDetail>(); detail.newer.stamp)
    said.say(kReadWasStale, {read->server}).about(name_of_command(detail.command));
  else if (keeps_safety_rules(moment))
    said.say(kNoReadWasStale);
  return said;
}

}  // namespace paxoscope
