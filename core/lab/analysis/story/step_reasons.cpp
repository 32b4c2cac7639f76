#include "analysis/story/step_reasons.h"

#include <algorithm>

#include "analysis/story/request_text.h"
#include "analysis/story/standing_text.h"
#include "base/quantity.h"
#include "base/text.h"
#include "view/named_text.h"
#include "view/spoken.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

/// Returns the consequence of an action that can cost a leader its quorum, or null for any other.
const char* rule_of_fault(ActionKind kind) {
  switch (kind) {
    case ActionKind::cut:
    case ActionKind::isolate:
    case ActionKind::partition:
    case ActionKind::only:
      return "Messages on a cut link are lost, and the servers are not told.";
    case ActionKind::crash:
    case ActionKind::wipe:
    case ActionKind::pause:
      return "";
    default:
      return nullptr;
  }
}

/// Writes the reasons that depend on how the cluster stands.
class ReasonWriter {
 public:
  explicit ReasonWriter(const StepMoment& moment)
      : story_(moment.story),
        phrases_(moment.phrases),
        facts_(moment.facts),
        world_(moment.facts.world()),
        event_(moment.event) {}

  [[nodiscard]] std::optional<std::string> headline_for(const Milestone& milestone) const {
    if (milestone.find<RequestDetail>() != nullptr) return request_headline(phrases_, milestone);
    if (milestone.stage == Stage::caught_up && holders_of_leftovers(milestone) != 0)
      return concat(phrases_.subject(milestone.servers, "follows ", "follow "),
                    phrases_.name(milestone.other), " now.");
    if (milestone.stage == Stage::entry_overwritten && has_other_copy(milestone))
      return concat("A copy of ", phrases_.entry(milestone.entry()), " is ",
                    milestone.as<LossDetail>().is_replaced ? "overwritten" : "deleted", " at ",
                    phrases_.list(milestone.servers), ".");
    return std::nullopt;
  }

  [[nodiscard]] std::optional<std::string> reason_for(const Milestone& milestone) const {
    if (milestone.find<RequestDetail>() != nullptr) return request_reason(phrases_, facts_, milestone);
    switch (milestone.stage) {
      case Stage::action:
        return action(milestone);
      case Stage::leader_missed:
        return leader_missed(milestone);
      case Stage::quorum_lost:
        return quorum_lost(milestone);
      case Stage::campaign_failed:
        return campaign_failed(milestone);
      case Stage::majority_joined:
        return majority_joined(milestone);
      case Stage::caught_up:
        return caught_up(milestone);
      case Stage::future_lost:
        return future_lost(milestone);
      case Stage::stepped_down:
        return stepped_down(milestone);
      case Stage::rival_campaigns:
        return rival_campaigns(milestone);
      case Stage::future_cancelled:
      case Stage::future_retried:
        return cancellation(milestone);
      case Stage::entry_stuck:
        return entry_stuck(milestone);
      case Stage::entry_overwritten:
      case Stage::entry_displaced:
        return entry_lost(milestone);
      default:
        return std::nullopt;
    }
  }

  [[nodiscard]] std::string addition_to(const Milestone& milestone) const {
    if (milestone.stage == Stage::campaign) return uncounted_ballot(milestone);
    if (milestone.stage == Stage::configuration_committed) return removed_servers(milestone);
    if (milestone.stage == Stage::appended && milestone.other != 0)
      return concat("The proposal has waited at ", phrases_.name(milestone.other), " during the ",
                    phrases_.words.leader, " change.");
    const ServerId leader = facts_.server(milestone.server).aims.follows.owner;
    if (milestone.stage != Stage::proposed || world_ == nullptr || leader == milestone.server) return "";
    ServerSet unreached = leader != 0 ? server_bit(leader) : 0;
    const std::string obstacle = phrases_.why_unreached(*world_, milestone.server, unreached);
    if (!obstacle.empty()) return "But " + obstacle;
    return leader == 0 || facts_.server(leader).facts.leads
               ? ""
               : concat("But ", phrases_.name(leader), " is not the ", phrases_.words.leader, " now.");
  }

 private:
  [[nodiscard]] std::optional<std::string> majority_joined(const Milestone& milestone) const {
    if (facts_.server(milestone.server).is_running) return std::nullopt;
    return concat("But ", phrases_.name(milestone.server), " is down, and so cannot take over.");
  }

  /// Returns the index of the first undecided entry of server `id` that the leader's log lacks, or 0.
  [[nodiscard]] LogIndex first_leftover(ServerId id, ServerId leader) const {
    const ServerFacts server = facts_.server(id);
    const LogIndex known =
        world_ != nullptr ? facts_.server(leader).disk.gone : facts_.server(leader).disk.length;
    for (LogIndex index = std::max(server.facts.decided, known) + 1; index <= server.disk.length; ++index)
      if (const uint64_t own = facts_.identity(id, index); own != 0 && own != facts_.identity(leader, index))
        return index;
    return 0;
  }

  [[nodiscard]] ServerSet holders_of_leftovers(const Milestone& milestone) const {
    ServerSet holders = 0;
    for (const ServerId id : servers_in(milestone.servers))
      if (first_leftover(id, milestone.other) != 0) holders |= server_bit(id);
    return holders;
  }

  [[nodiscard]] std::string caught_up(const Milestone& milestone) const {
    const std::string name = phrases_.name(milestone.server), leader = phrases_.name(milestone.other);
    const char* decided = phrases_.words.final;
    const auto& repair = milestone.as<RepairDetail>();
    std::string text;
    if (repair.missed > 0)
      text = concat(name, " had missed ", repair.missed, " ", decided,
                    repair.missed > 1 ? " entries." : " entry.");
    if (const std::optional<MessageFacts>& snapshot = repair.snapshot)
      append_sentences(text, concat(text.empty() ? name : "It", " has installed a snapshot from ",
                                    phrases_.name(snapshot->from), ", which has compacted its log."));
    append_sentences(text,
                     concat(text.empty() || repair.snapshot ? name : "It", " now follows ", leader, " in ",
                            phrases_.words.epoch, " ", ballot_name(phrases_.names, milestone.epoch),
                            milestone.index() == 0
                                ? ""
                                : concat(", and knows what is ", decided, " up to index ", milestone.index()),
                            "."));
    if (repair.missed == 0 && milestone.index() > 0)
      append_sentences(text, "Its log was already complete up to there.");
    if (const ServerId holder = first_of(holders_of_leftovers(milestone))) {
      const LogIndex index = first_leftover(holder, milestone.other);
      append_sentences(text, concat("But ",
                                    phrases_.subject(facts_.holders(index, facts_.identity(holder, index)) &
                                                         milestone.servers,
                                                     "still has ", "still have "),
                                    phrases_.entry(facts_.entry(holder, index)), " at index ", index,
                                    ", and ", leader, " does not."));
    }
    return text;
  }

  [[nodiscard]] std::optional<std::string> rival_campaigns(const Milestone& milestone) const {
    std::vector<std::string> terms;
    bool differ = false;
    for (const ServerId id : servers_in(milestone.servers)) {
      const Epoch own = facts_.server(id).facts.promised;
      differ = differ || own.number != milestone.epoch.number;
      terms.push_back(concat(phrases_.name(id), " for ", phrases_.words.epoch, " ", own.number));
    }
    if (!milestone.epoch.is_term || !differ) return std::nullopt;
    return concat("They stand in different ", phrases_.words.epoch, "s: ", list_in_words(terms),
                  ". A candidate gives up when it hears of a higher one.");
  }

  /// A server elects from the replies of its last round, but the table beside the step shows the ballots of
  /// now.
  [[nodiscard]] std::string uncounted_ballot(const Milestone& milestone) const {
    if (!facts_.describe(milestone.server).election) return "";
    Epoch highest = milestone.epoch;
    for (const ServerId id : servers_in(facts_.servers()))
      if (const Epoch own = facts_.server(id).aims.stands; own.configuration == highest.configuration)
        highest = std::max(highest, own);
    if (highest == milestone.epoch) return "";
    return concat(phrases_.name(highest.owner), " has the higher ballot ",
                  ballot_name(phrases_.names, highest), ", but that did not count in ",
                  phrases_.name(milestone.epoch.owner), "'s round.");
  }

  [[nodiscard]] std::string removed_servers(const Milestone& milestone) const {
    const std::vector<Configuration> known = facts_.configurations(milestone.server);
    if (known.size() < 2) return "";
    const Configuration &previous = known[known.size() - 2], &newest = known.back();
    const ServerSet removed = (previous.members | previous.outgoing) & ~newest.members & ~newest.learners;
    return removed == 0 ? ""
                        : phrases_.subject(removed, "is no longer a member", "are no longer members") +
                              ", and can be shut down.";
  }

  /// The event may be about something else, such as a heartbeat, so only the server's own report is a reason.
  /// A protocol with futures explains them itself.
  [[nodiscard]] std::optional<std::string> cancellation(const Milestone& milestone) const {
    if (world_ == nullptr || find_subject(story_.catalogue(), Subject::futures) != nullptr)
      return std::nullopt;
    std::string cause = milestone.as<FutureDetail>().cause;
    if (cause.empty()) return "";
    if (const size_t at = cause.find("{0}"); at != std::string::npos)
      cause.replace(at, 3, ballot_name(phrases_.names, milestone.epoch));
    return concat(phrases_.name(milestone.server), " reports that ", cause,
                  ". So this attempt has no effect, and a retry is safe.");
  }

  /// Returns whether the story tells of the same request at another index, or a log has it there now.
  [[nodiscard]] bool has_other_copy(const Milestone& lost) const {
    const uint64_t request = lost.entry().request;
    if (request == 0) return false;
    for (const StoryStep& step : story_.steps())
      for (const Milestone& other : step.milestones)
        if (other.entry().request == request && other.index() != lost.index() &&
            (other.stage == Stage::appended || other.stage == Stage::first_decision ||
             other.stage == Stage::client_served))
          return true;
    for (const ServerId id : servers_in(facts_.servers()))
      for (LogIndex index = lost.index() + 1; index <= facts_.server(id).disk.length; ++index)
        if (facts_.entry(id, index).request == request) return true;
    return false;
  }

  [[nodiscard]] std::string future_lost(const Milestone& milestone) const {
    constexpr LogIndex kMaxSearched = 256;
    std::string text =
        facts_.server(milestone.server).is_running
            ? "It has stopped waiting for the outcome, and tells its client that the outcome is unknown."
            : "It has crashed, so its client gets no answer.";
    for (const ServerId id : servers_in(facts_.servers())) {
      const DiskFacts disk = facts_.server(id).disk;
      if (world_ == nullptr || disk.gone != 0 || disk.length > kMaxSearched) return text;
      for (LogIndex index = 1; index <= disk.length; ++index)
        if (facts_.entry(id, index).identity == milestone.entry().identity) return text;
    }
    return concat(text, " No log has ", phrases_.entry(milestone.entry()), ".");
  }

  [[nodiscard]] std::optional<std::string> action(const Milestone& milestone) const {
    const char* rule = milestone.action() != nullptr ? rule_of_fault(milestone.action()->kind) : nullptr;
    if (rule == nullptr && plural_fault(milestone) == nullptr) return std::nullopt;
    if (milestone.action()->kind == ActionKind::add_spare)
      return "A spare is no member until a reconfiguration names it.";
    if (milestone.action()->kind == ActionKind::restart)
      return world_->traits().keeps_disks ? "Each has only what is on its disk."
                                          : "They have lost all their state, and must recover it from the "
                                            "others before they can take part.";
    if (rule == nullptr) return "";
    std::string text =
        *rule == 0 && plural_fault(milestone) == nullptr ? first_sentence_of(event_.reasons) : "";
    append_sentences(text, describe_fault(phrases_, facts_, milestone.other));
    append_sentences(text, rule);
    return text;
  }

  [[nodiscard]] std::string leader_missed(const Milestone& milestone) const {
    std::string text;
    if (world_ != nullptr) {
      const bool is_up = world_->host(milestone.other)->status == ServerStatus::up;
      ServerSet unreached = is_up ? milestone.servers : server_bit(milestone.other);
      text = phrases_.why_unreached(*world_, milestone.other, unreached);
    }
    append_sentences(
        text, "In each round, every server asks the others for their ballots. This round is about to end.");
    return text;
  }

  [[nodiscard]] std::string quorum_lost(const Milestone& milestone) const {
    const ServerFacts server = facts_.server(milestone.server);
    const ServerSet others = server.disk.members & ~server_bit(server.id),
                    heard = others & ~server.aims.suspects;
    ServerSet departed = 0;
    for (const ServerId id : servers_in(others & server.aims.suspects))
      if (facts_.newest_configuration(id).id > facts_.newest_configuration(server.id).id)
        departed |= server_bit(id);
    const bool is_outdated = departed == 0 && world_ != nullptr &&
                             Connectivity(*world_, Flapping::as_now).reaches_quorum(server.id);
    return concat(
        phrases_.name(server.id), " heard ", heard == 0 ? "no other server" : "only " + phrases_.list(heard),
        ", and ", phrases_.quorum_size(facts_, server.id, QuorumUse::electing), ". ",
        departed != 0
            ? phrases_.subject(departed, "has", "have") + " left its configuration, which it does not know."
        : is_outdated ? "Its links reach a quorum now, but only the replies within a round count."
                      : "A server that is not quorum-connected can neither elect nor be elected.");
  }

  [[nodiscard]] std::string campaign_failed(const Milestone& milestone) const {
    const ServerId candidate = milestone.server, starter = milestone.other;
    const auto& defeat = milestone.as<DefeatDetail>();
    const Configuration known = facts_.newest_configuration(starter);
    ServerSet missing = (known.members | known.outgoing) & ~milestone.servers & ~defeat.opponents;
    const std::string size = phrases_.quorum_size(facts_, starter, QuorumUse::electing);
    std::string text;
    if (*world_->protocol().info().subjects->request_type == 0) {
      // The members lead in turn, so those that want the change need not include its leader.
      ServerSet joined = 0;
      for (const ServerId id : servers_in(facts_.servers()))
        if (facts_.server(id).facts.promised == milestone.epoch) joined |= server_bit(id);
      const bool are_enough = facts_.quorum_among(starter, QuorumUse::electing, joined) != 0;
      text = concat(are_enough ? "" : "Only ", phrases_.subject(joined, "has", "have"), " moved to it",
                    are_enough ? concat(", but its ", phrases_.words.leader, ", ", phrases_.name(candidate),
                                        ", does not get their logs.")
                               : concat(", and ", size, "."));
      missing = are_enough ? joined & ~milestone.servers : known.members & ~joined;
      if (are_enough && world_->host(candidate)->status != ServerStatus::up) missing = server_bit(candidate);
      append_sentences(text, phrases_.why_unreached(*world_, are_enough ? candidate : starter, missing));
      ServerSet recovering = 0;
      for (const ServerId id : servers_in(missing))
        if (facts_.server(id).facts.standing == Standing::joining) recovering |= server_bit(id);
      if (recovering != 0)
        append_sentences(text, phrases_.subject(recovering, "is", "are") + " still recovering.");
      return text;
    }
    const ServerSet others = milestone.servers & ~server_bit(candidate);
    text = concat("It has only its own ", defeat.is_poll ? "pre-vote" : phrases_.words.promise,
                  others == 0 ? ""
                              : concat(count_of(others) == 1 ? " and that of " : " and those of ",
                                       phrases_.list(others)),
                  ", and ", size, ".");
    if (defeat.opponents != 0)
      append_sentences(text, phrases_.subject(defeat.opponents, "has refused.", "have refused."));
    append_sentences(text, phrases_.why_unreached(*world_, candidate, missing));
    if (missing != 0) append_sentences(text, concat("No answer has come from ", phrases_.list(missing), "."));
    return text;
  }

  [[nodiscard]] std::optional<std::string> stepped_down(const Milestone& milestone) const {
    const ServerFacts server = facts_.server(milestone.server);
    const Epoch higher = std::max(server.facts.promised, server.aims.follows);
    if (!supersedes(higher, milestone.epoch)) return std::nullopt;
    return concat("It was in ", phrases_.words.epoch, " ", ballot_name(phrases_.names, milestone.epoch),
                  ", and has now learned of ", phrases_.words.epoch, " ", ballot_name(phrases_.names, higher),
                  ", which is higher", milestone.other != 0 ? ", from " + phrases_.name(milestone.other) : "",
                  ".");
  }

  [[nodiscard]] std::string entry_stuck(const Milestone& milestone) const {
    const Configuration known = facts_.newest_configuration(milestone.server);
    ServerSet missing = (known.members | known.outgoing) & ~milestone.servers;
    for (const ServerId id : servers_in(milestone.servers))
      if (world_->host(id)->disk.state() == DiskState::full) missing |= server_bit(id);
    std::string text = capital(phrases_.quorum_size(facts_, milestone.server, QuorumUse::accepting)) + ".";
    append_sentences(text, phrases_.why_unreached(*world_, milestone.server, missing));
    if (missing != 0)
      append_sentences(text, concat(phrases_.subject(missing, "has ", "have "), phrases_.words.joined,
                                    " a higher ", phrases_.words.epoch, "."));
    return text;
  }

  [[nodiscard]] std::string entry_lost(const Milestone& milestone) const {
    const ProtocolWords& words = phrases_.words;
    const ServerFacts server = facts_.server(milestone.server);
    const ServerId leader = server.facts.promised.owner;
    const std::string owner = leader == 0 || leader == server.id
                                  ? concat("The new ", words.leader, "'s log")
                                  : concat("The log of the ", words.leader, ", ", phrases_.name(leader), ",");
    const auto& loss = milestone.as<LossDetail>();
    const bool is_copy = has_other_copy(milestone);
    std::string text = facts_.identity(server.id, milestone.index()) != 0
                           ? concat(owner, " has ",
                                    phrases_.entry(facts_.entry(server.id, milestone.index()), false,
                                                   loss.has_successor ? "later " : ""),
                                    " at index ", milestone.index(), " instead.")
                           : concat(owner, " does not have it.");
    ServerSet holders = 0;
    for (const ServerId id : servers_in(facts_.servers()))
      if (facts_.entry(id, milestone.index()) == milestone.entry()) holders |= server_bit(id);
    append_sentences(text,
                     concat("That is safe, because ", is_copy ? "this copy of " : "",
                            phrases_.entry(milestone.entry(), false, loss.has_successor ? "earlier " : ""),
                            " was never ", words.final, "."));
    append_sentences(text, holders == 0
                               ? "No log has it there any more."
                               : concat("Only ", phrases_.subject(holders, "still has it", "still have it"),
                                        is_copy ? " there." : "."));
    if (loss.count > 1)
      append_sentences(text, concat("The same happens to ",
                                    quantity(loss.count - 1, "later entry", "later entries"), "."));
    return text;
  }

  const Story& story_;
  const Phrases& phrases_;
  const ClusterFacts& facts_;
  const World* world_;
  const EventView& event_;
};

}  // namespace

std::optional<std::string> particular_headline(const StepMoment& moment, const Milestone& milestone) {
  return ReasonWriter(moment).headline_for(milestone);
}

std::optional<std::string> particular_reason(const StepMoment& moment, const Milestone& milestone) {
  return ReasonWriter(moment).reason_for(milestone);
}

std::string reason_addition(const StepMoment& moment, const Milestone& milestone) {
  return ReasonWriter(moment).addition_to(milestone);
}

const char* plural_fault(const Milestone& milestone) {
  if (milestone.action() == nullptr || count_of(milestone.servers) < 2) return nullptr;
  switch (milestone.action()->kind) {
    case ActionKind::crash:
      return " crash";
    case ActionKind::restart:
      return " restart";
    case ActionKind::pause:
      return " are paused";
    case ActionKind::resume:
      return " resume";
    case ActionKind::add_spare:
      return " start as spares";
    default:
      return nullptr;
  }
}

}  // namespace paxoscope
