#include "ui/screens/practice/proof_outcome.h"

#include <algorithm>
#include <optional>

#include "analysis/subjects/describe_subject.h"
#include "analysis/subjects/history_order.h"
#include "analysis/subjects/shadow_picture.h"
#include "analysis/subjects/step_picture.h"
#include "base/text.h"
#include "exam/consistency_models.h"
#include "exam/kind_numbers.h"
#include "history/run_consistency.h"
#include "ui/views/logs/certificates/certificate_layout.h"
#include "ui/views/logs/certificates/certificate_view.h"
#include "ui/views/logs/state_table/state_table.h"
#include "ui/views/logs/state_table/table_layout.h"
#include "ui/views/subjects/focus/lesson_history.h"
#include "ui/views/subjects/subject_view.h"
#include "ui/views/timeline/clocks/clock_picture.h"
#include "view/lookup.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kMaxOutcomeText = 15, kOutcomeGap = 8;

/// Returns the lab's picture of `subject`, in which servers in the same state share a row.
SubjectPicture lab_picture_of(const Run& run, const Observation& seen, Subject subject) {
  const ServerSet everyone[] = {~ServerSet{0}};
  const Simulation& simulation = run.simulation();
  return describe_subject(
      {simulation, *simulation.protocol().info().subjects, seen, subject, nullptr, everyone});
}

/// Returns "B has committed x=2 at index 3."
PictureLine commit_verdict(const Observation& seen, ServerId leader, std::string_view entry, LogIndex index) {
  const bool is_committed = server_of(seen, leader)->decided_index >= index;
  return {{concat(server_name(seen, leader), is_committed ? " has committed " : " has not committed ", entry,
                  " at index ", index, "."),
           is_committed ? PictureSpan::Tone::good : PictureSpan::Tone::bad}};
}

PictureSpan chosen_value_span(const Observation& seen) {
  return {seen.chosen.empty() ? "No value is chosen yet."
                              : concat("The chosen value is ", seen.chosen.front().cell.label, ".")};
}

/// Says how the acceptor has replied, which its state does not tell, and whether a value is chosen.
PictureLine acceptor_reply_line(const ProofMoment& moment) {
  const Observation& seen = moment.seen;
  if (moment.asked.messages.empty()) return {};
  const Timeline& timeline = moment.run.timeline();
  const ArrowRecord& request = *timeline.arrow(moment.asked.messages.front().id);
  if (request.end_event == 0 || request.end_event > seen.event.number) return {};
  std::string reply = " sends no reply.";
  for (const ArrowRecord& arrow : timeline.arrows)
    if (arrow.from == request.to && arrow.to == request.from && arrow.sent_event >= request.end_event &&
        arrow.sent_event <= seen.event.number)
      reply = arrow.traits.reply == ReplyKind::negative ? " refuses the request."
                                                        : concat(" replies with ", arrow.name, ".");
  return {{server_name(seen, request.to) + reply, PictureSpan::Tone::strong}, chosen_value_span(seen)};
}

std::optional<size_t> operation_to_remove(const exam::Question& question) {
  // The first option says that the history is linearizable, and each of the others names an operation.
  for (size_t option = 1; option < question.options.size(); ++option)
    if (question.options[option].right) return option - 1;
  return std::nullopt;
}

bool is_whole_history(const Observation& asked, const Observation& seen) {
  return seen.operations.size() == asked.operations.size() &&
         std::none_of(seen.operations.begin(), seen.operations.end(),
                      [](const OperationView& operation) { return operation.end == OperationEnd::open; });
}

PictureLine linearization_line(const ProofMoment& moment) {
  if (!is_whole_history(moment.asked, moment.seen)) return {};
  PictureLine line{{"Linearization order:", PictureSpan::Tone::good}};
  std::string order;
  for (const char letter : moment.question.order) append_item(order, " → ", std::string(1, letter));
  if (const std::optional<size_t> removed = operation_to_remove(moment.question)) {
    std::vector<OperationView> rest = moment.seen.operations;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(*removed));
    for (const uint32_t position : find_history_order(rest).order)
      append_item(order, " → ", exam::operation_letter(position < *removed ? position : position + 1));
    line = {{"Not linearizable.", PictureSpan::Tone::bad},
            {concat("Without (", exam::operation_letter(*removed), "), one valid order is")}};
  }
  line.push_back({order, PictureSpan::Tone::strong});
  return line;
}

PictureTable consistency_verdicts(const ProofMoment& moment) {
  if (!is_whole_history(moment.asked, moment.seen)) return {};
  // Several orders may be valid. This checker finds the one that the answer names.
  const RunConsistency checked = check_run_consistency(moment.run.world().history());
  PictureTable table =
      models_table(moment.seen, {.is_linearizable = checked.linearizable == ConsistencyVerdict::yes,
                                 .is_sequential = checked.sequential.verdict == ConsistencyVerdict::yes,
                                 .sequential_order = checked.sequential.order,
                                 .sequential_conflict = checked.sequential.conflict,
                                 .client_orders = {}});
  table.rows.pop_back();  // The question does not ask about causal consistency.
  return table;
}

/// Shows the logs, and how far the group has got with its election or its write.
SubjectPicture partition_outcome(const ProofMoment& moment) {
  const Observation& seen = moment.seen;
  SubjectPicture picture = lab_picture_of(moment.run, seen, Subject::logs);
  if (seen.operations.size() > moment.asked.operations.size()) {
    const OperationView& write = seen.operations.back();
    for (const LogCell& cell : server_of(seen, write.server)->cells)
      if (cell.attempt_id == write.attempt_id)
        picture.conclusion = commit_verdict(seen, write.server, cell.label, cell.index);
    return picture;
  }
  for (const ServerView& server : seen.servers)
    if (server.role_id == RoleId::candidate)
      picture.conclusion = {
          {concat(server_name(seen, server.id), " is not elected:"), PictureSpan::Tone::bad},
          {server.support + "."}};
  return picture;
}

/// Says how the future stood when the question was asked, and why. The proof's run may have settled it since.
PictureLine asked_future_line(const Observation& asked) {
  const FutureLife& life = asked.lives.back();
  const SubjectPicture picture = shadow_picture(asked, {.life = &life});
  const char* state = life.waiting()                                      ? "pending"
                      : life.last_stage().kind == LifeStageKind::resolved ? "resolved"
                                                                          : "cancelled";
  PictureLine line{{concat("In the question, ", server_name(asked, life.server), "'s future is ", state, "."),
                    PictureSpan::Tone::strong}};
  line.insert(line.end(), picture.conclusion.begin(), picture.conclusion.end());
  return line;
}

SubjectPicture future_outcome(const ProofMoment& moment) {
  const std::vector<FutureLife>& lives = moment.seen.lives;
  // The question is about the last proposal. Until the replay reaches it, the picture has an earlier one.
  SubjectPicture picture = shadow_picture(moment.seen, {.life = lives.empty() ? nullptr : &lives.back()});
  picture.shadow.futures.clear();
  if (moment.seen.event.number >= moment.asked.event.number)
    picture.conclusion = asked_future_line(moment.asked);
  return picture;
}

SubjectPicture cancellation_outcome(const ProofMoment& moment) {
  SubjectPicture picture = lab_picture_of(moment.run, moment.seen, Subject::logs);
  // The later proposal is the new leader's.
  Observation asked = moment.asked;
  if (asked.lives.size() > 1) asked.lives.pop_back();
  picture.conclusion = asked_future_line(asked);
  return picture;
}

/// Gives the order in which each server has broadcast. That is all that constrains FIFO broadcast, which
/// allows deliveries that no run of Raft can show.
PictureLine sender_order_line(const ProofMoment& moment) {
  std::string senders;
  for (const ServerView& server : moment.seen.servers) {
    std::string sent;
    for (const OperationView& operation : moment.asked.operations)
      if (operation.server == server.id) append_item(sent, " → ", operation.command);
    if (!sent.empty()) append_item(senders, "; ", server_name(moment.seen, server.id), ": ", sent);
  }
  return {{"Each sender's order:", PictureSpan::Tone::faint}, {senders}};
}

SubjectPicture stop_sign_outcome(const ProofMoment& moment) {
  const Observation& seen = moment.seen;
  SubjectPicture picture = lab_picture_of(moment.run, seen, Subject::logs);
  picture.summary = lab_picture_of(moment.run, seen, Subject::reconfiguration).summary;
  picture.conclusion = {{"No configuration has decided another write.", PictureSpan::Tone::bad}};
  if (const OperationView& write = seen.operations.back();
      write.invoked_event > moment.asked.event.number && write.end == OperationEnd::ok)
    picture.conclusion = {{concat("Configuration ", server_of(seen, write.server)->configuration,
                                  " has decided ", write.command, "."),
                           PictureSpan::Tone::good}};
  return picture;
}

/// Shows the two majorities. The leader leaves the joint configuration as soon as it has committed it, so
/// from then on they are counted just before that event.
SubjectPicture joint_outcome(const ProofMoment& moment) {
  const std::vector<ServerView>& servers = moment.asked.servers;
  const ServerView& leader = *std::find_if(servers.begin(), servers.end(),
                                           [](const ServerView& one) { return one.role == Role::leader; });
  const ObservedRun run(moment.run.simulation());
  uint64_t counted = moment.asked.event.number, committed = moment.seen.event.number + 1;
  while (counted + 1 < committed) {
    const uint64_t event = (counted + committed) / 2;
    (run.facts_at(event)->server(leader.id).facts.decided < leader.log_length ? counted : committed) = event;
  }
  SubjectPicture picture;
  picture.summary =
      lab_picture_of(moment.run, run.observe_at(counted, {1, 1}), Subject::reconfiguration).summary;
  picture.conclusion = commit_verdict(moment.seen, leader.id, "the joint configuration", leader.log_length);
  return picture;
}

OutcomeHeights outcome_view_heights(ProofOutcome::View view, const Observation& seen) {
  const auto rows = static_cast<float>(seen.servers.size());
  switch (view) {
    case ProofOutcome::View::none:
      break;
    case ProofOutcome::View::logs:
    case ProofOutcome::View::acceptors:
      return {px(30 + 26 * rows), px(30 + (phone() ? 36 : 52) * rows)};
    case ProofOutcome::View::certificates:
      return {px(26 + 20 * rows), certificates_height(seen, 1)};
    case ProofOutcome::View::state_table:
      return {px(kTableHeaderHeight + 44 + 22 * rows), px(kTableHeaderHeight + 44 + 36 * rows)};
    case ProofOutcome::View::events:
      return {clock_picture_height(seen, 1), clock_picture_height(seen, 1)};
  }
  return {};
}

}  // namespace

ProofOutcome describe_proof_outcome(const ProofMoment& moment) {
  using View = ProofOutcome::View;
  ProofOutcome outcome;
  SubjectPicture& picture = outcome.picture;
  switch (moment.question.kind) {
    case exam::kAcceptorRepliesKind:
      outcome.view = View::acceptors;
      picture.conclusion = acceptor_reply_line(moment);
      break;
    case exam::kChosenValuesKind:
      outcome.view = View::acceptors;
      picture.conclusion = {chosen_value_span(moment.seen)};
      break;
    case exam::kHistoriesKind:
      picture.conclusion = linearization_line(moment);
      break;
    case exam::kPartitionsKind:
      picture = partition_outcome(moment);
      break;
    case exam::kBallotElectionsKind:
      picture.servers = lab_picture_of(moment.run, moment.seen, Subject::election).servers;
      break;
    case exam::kAdoptedLogsKind:
      picture = lab_picture_of(moment.run, moment.seen, Subject::logs);
      picture.conclusion =
          step_picture(moment.run.simulation(), moment.seen, StepView::leader_change, nullptr, false)
              .conclusion;
      break;
    case exam::kFuturesKind:
      picture = future_outcome(moment);
      break;
    case exam::kByzantineQuorumsKind:
    case exam::kCertificatesKind:
      outcome.view = View::certificates;
      break;
    case exam::kBroadcastOrdersKind:
      outcome.view = View::logs;
      picture.conclusion = sender_order_line(moment);
      break;
    case exam::kConsistencyModelsKind:
      picture.summary = consistency_verdicts(moment);
      break;
    case exam::kTwoGeneralsKind:
      outcome.view = View::events;
      break;
    case exam::kTerminationKind:
      outcome.view = View::state_table;
      break;
    case exam::kCancellationsKind:
      picture = cancellation_outcome(moment);
      break;
    case exam::kStopSignsKind:
      picture = stop_sign_outcome(moment);
      break;
    case exam::kJointConsensusKind:
      picture = joint_outcome(moment);
      break;
    default:
      break;
  }
  return outcome;
}

OutcomeHeights outcome_heights(const ProofOutcome& outcome, const Observation& seen, float width) {
  const OutcomeHeights view = outcome_view_heights(outcome.view, seen);
  const float least = subject_picture_height(width, outcome.picture, kMinPictureText);
  const float gap = least > 0 && view.least > 0 ? px(kOutcomeGap) : 0;
  return {view.least + gap + least,
          view.wanted + gap + subject_picture_height(width, outcome.picture, kMaxOutcomeText)};
}

void draw_proof_outcome(Context& context, const Rect& area, LessonLook& look, const Sheet& sheet,
                        const ProofOutcome& outcome) {
  const Frame frame = frame_of(context, look);
  Context of_look = context.with(frame);
  const OutcomeHeights heights = outcome_view_heights(outcome.view, look.seen);
  const float gap = heights.least > 0 ? px(kOutcomeGap) : 0;
  const auto picture_height = [&](float size) {
    const float height = subject_picture_height(area.width(), outcome.picture, size);
    return height > 0 ? height + gap : 0;
  };
  float size = kMaxOutcomeText;
  while (size > kMinPictureText && heights.least + picture_height(size) > area.height()) --size;
  const Rect view{area.min,
                  {area.max.x, std::min(area.min.y + heights.wanted, area.max.y - picture_height(size))}};
  switch (outcome.view) {
    case ProofOutcome::View::none:
      break;
    case ProofOutcome::View::logs:
      draw_exam_logs(context, view, look, sheet);
      break;
    case ProofOutcome::View::acceptors:
      draw_acceptors(context, view, look);
      break;
    case ProofOutcome::View::certificates:
      look.drawn.bits |= draw_certificates(of_look, view, {.index = 1}).bits;
      break;
    case ProofOutcome::View::state_table:
      draw_state_table(of_look, view);
      break;
    case ProofOutcome::View::events:
      draw_clock_picture(of_look, view, {.view = StepView::events}, 1, false);
      break;
  }
  const float top = heights.least > 0 ? view.max.y + gap : area.min.y;
  draw_subject_picture(of_look, {{area.min.x, top}, area.max}, outcome.picture, size);
  if (outcome.picture.logs.servers.empty()) return;
  look.drawn.add_logs(look.seen, false);
  look.drawn.remove(Symbol::decided_line);
}

void mark_operation_to_remove(const exam::Question& question, const Observation& asked, Observation& seen) {
  for (OperationView& operation : seen.operations) operation.cannot_be_ordered = false;
  if (const std::optional<size_t> removed = operation_to_remove(question);
      removed && is_whole_history(asked, seen))
    seen.operations[*removed].cannot_be_ordered = true;
}

}  // namespace paxoscope::ui
