// Compares what a step says with what the replicas themselves describe, and with the step's picture.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "analysis/story/step_text.h"
#include "analysis/subjects/describe_subject.h"
#include "engine/run/run.h"
#include "view/fields.h"
#include "view/lookup.h"
#include "view/named_text.h"
#include "world/connectivity.h"

namespace paxoscope::story_test {

inline const LogCell* cell_at(const ServerView& server, LogIndex index) {
  const auto cell = std::find_if(server.cells.begin(), server.cells.end(),
                                 [&](const LogCell& one) { return one.index == index; });
  return cell == server.cells.end() ? nullptr : &*cell;
}

/// Returns whether `seen`, the milestone's event, shows what the milestone's texts claim. The log window of
/// `seen` must include the milestone's index.
inline bool is_borne_out(const Milestone& milestone, const Observation& seen, const World& world) {
  const ServerView* server = server_of(seen, milestone.server);
  const auto all_named = [&](const auto& holds) {
    return milestone.servers != 0 &&
           std::all_of(seen.servers.begin(), seen.servers.end(), [&](const ServerView& one) {
             return !contains(milestone.servers, one.id) || holds(one);
           });
  };
  const auto is_in_epoch = [&](const ServerView& one) { return one.epoch.number == milestone.epoch.number; };
  const auto has_entry = [&](const ServerView& one) {
    const LogCell* cell = cell_at(one, milestone.index());
    if (cell == nullptr) return false;
    // Each attempt of a request is an entry of its own.
    if ((cell->shadow.ballot && cell->attempt_id != milestone.entry().identity) ||
        (cell->content == CellContent::command && world.host(one.id)->storage().at(cell->index) != nullptr &&
         world.host(one.id)->storage().at(cell->index)->identity() != milestone.entry().identity))
      return false;
    if (milestone.entry().kind == EntryName::Kind::change) return cell->state == CellState::stop_sign;
    if (milestone.entry().kind == EntryName::Kind::no_op) return cell->content != CellContent::command;
    return cell->label == milestone.entry().label;
  };
  const auto lacks_entry = [&](const ServerView& one) { return !has_entry(one); };
  const auto has_decided = [&](const ServerView& one) {
    return one.decided_index >= milestone.index() &&
           (world.host(one.id)->storage().facts().gone >= milestone.index() || has_entry(one));
  };
  const auto are_all_holders = [&] {
    return std::all_of(seen.servers.begin(), seen.servers.end(), [&](const ServerView& one) {
      return contains(milestone.servers, one.id) == has_entry(one);
    });
  };
  const auto has_future = [&](FutureState state) {
    return milestone.is_routine() ||
           std::any_of(seen.futures.begin(), seen.futures.end(), [&](const FutureView& future) {
             return future.server == milestone.server && future.state == state &&
                    (future.settled_event == milestone.event || state == FutureState::unknown);
           });
  };
  const auto reply_from = [&](const ServerView& one, ServerId sender) -> const HeartbeatReplyView* {
    for (const HeartbeatReplyView& reply : one.election->open_round)
      if (reply.from == sender) return &reply;
    return nullptr;
  };
  switch (milestone.stage) {
    case Stage::action:
      return seen.event.kind == EventKind::action || seen.event.kind == EventKind::script;
    case Stage::leader_missed:
      return all_named([&](const ServerView& one) { return reply_from(one, milestone.other) == nullptr; });
    case Stage::quorum_lost:
      return all_named([](const ServerView& one) { return !one.election->quorum_connected; });
    case Stage::leader_disconnected:
      return !reply_from(*server, milestone.other)->quorum_connected;
    case Stage::ballots_raised:
      return all_named([](const ServerView& one) { return one.election->ballot >= one.epoch; });
    case Stage::polled:
    case Stage::rival_campaigns:
      return all_named(
          [](const ServerView& one) { return one.role == Role::candidate || one.epoch.owner == one.id; });
    case Stage::campaign:
      return is_in_epoch(*server);
    case Stage::support_refused:
      return all_named([&](const ServerView& one) { return one.id != milestone.other; });
    case Stage::campaign_failed:
    case Stage::stepped_down:
      return server == nullptr || world.host(server->id)->facts.leads != milestone.epoch;
    case Stage::majority_joined:
    case Stage::followers_synchronized:
    case Stage::leader_announced:
      return all_named(is_in_epoch);
    case Stage::caught_up:
      return all_named([&](const ServerView& one) {
        return (one.role == Role::follower || one.role_id == RoleId::learner) &&
               one.decided_index >= milestone.index();
      });
    case Stage::leader_established:
    case Stage::leaders_repeat:
      return server->leads.number == milestone.epoch.number;
    case Stage::proposed:
      return std::any_of(seen.futures.begin(), seen.futures.end(), [&](const FutureView& future) {
        return future.server == milestone.server && future.made_event == milestone.event;
      });
    case Stage::appended:
      return server->leads && has_entry(*server);
    case Stage::entry_stuck:
      return are_all_holders() && server->decided_index < milestone.index();
    case Stage::entry_kept:
      return has_entry(*server);
    case Stage::entry_left_out:
      return are_all_holders() && lacks_entry(*server);
    case Stage::entry_overwritten:
      return all_named(lacks_entry);
    case Stage::entry_displaced:
      return are_all_holders();
    case Stage::chosen:
    case Stage::change_chosen:
      return std::any_of(seen.chosen.begin(), seen.chosen.end(), [&](const ChosenView& one) {
        return one.cell.index == milestone.index() && one.event == milestone.event &&
               one.by.size() == count_of(milestone.servers);
      });
    case Stage::first_decision:
    case Stage::client_served:
    case Stage::decided:
      return has_decided(*server);
    case Stage::decided_everywhere:
      return all_named(has_decided);
    case Stage::future_resolved:
      return has_future(FutureState::resolved);
    case Stage::read_answered:
    case Stage::client_timed_out:
    case Stage::client_answered:
      for (uint64_t at = world.history().length(); at > 0 && world.history().at(at).event == milestone.event;
           --at)
        if (const HistoryEvent& one = world.history().at(at);
            one.server == milestone.server && one.command.label() == milestone.entry().label)
          return true;
      return false;
    case Stage::late_arrival:
      return seen.event.message_id == milestone.as<ArrivalDetail>().message.id &&
             seen.event.server == milestone.server;
    case Stage::future_cancelled:
      return has_future(FutureState::cancelled);
    case Stage::future_lost:
      return has_future(FutureState::unknown);
    case Stage::mark_replicated:
      return std::any_of(seen.servers.begin(), seen.servers.end(), [&](const ServerView& one) {
        const LogCell* cell = cell_at(one, milestone.index());
        return cell != nullptr && cell->shadow.proposer == milestone.other &&
               cell->low_water_mark == milestone.as<MarkDetail>().low_water_mark;
      });
    case Stage::shadow_cleaned:
      return all_named([&](const ServerView& one) {
        return std::any_of(one.shadow_log.marks.begin(), one.shadow_log.marks.end(),
                           [&](const LowWaterMark& mark) {
                             return mark.proposer == milestone.other &&
                                    mark.counter >= milestone.as<MarkDetail>().low_water_mark;
                           });
      });
    case Stage::change_appended:
      return cell_at(*server, milestone.index())->state == CellState::stop_sign;
    case Stage::learners_added:
    case Stage::configuration_begun:
    case Stage::configuration_committed:
      return std::any_of(seen.configurations.begin(), seen.configurations.end(),
                         [&](const ConfigurationView& one) {
                           return one.id == milestone.as<MembersDetail>().configuration;
                         });
    case Stage::fetch_started:
      return all_named(
          [&](const ServerView& one) { return one.joining == milestone.as<MembersDetail>().configuration; });
    case Stage::joined:
      return all_named([&](const ServerView& one) {
        return one.configuration == milestone.as<MembersDetail>().configuration;
      });
    case Stage::change_unheard:
      return all_named([&](const ServerView& one) {
        return one.configuration != milestone.as<MembersDetail>().configuration;
      });
    case Stage::change_learned:
      return milestone.other != milestone.server && server_of(seen, milestone.other) != nullptr &&
             all_named([&](const ServerView& one) {
               std::vector<Configuration> known;
               world.host(one.id)->storage().configurations(known);
               return std::max(world.host(one.id)->facts.joins, known.empty() ? 0 : known.back().id) >=
                      milestone.as<MembersDetail>().configuration;
             });
    case Stage::partition_bridged:
      return std::all_of(seen.servers.begin(), seen.servers.end(), [&](const ServerView& one) {
        return one.id == milestone.server || link_works(world, milestone.server, one.id);
      });
    case Stage::change_abandoned:
      return !server->leads;
    case Stage::future_overwritten:
    case Stage::future_retried:
    case Stage::elections_repeat:
    case Stage::remark:
    case Stage::violation:
    case Stage::rest:
      return true;  // They claim nothing that one instant shows.
    case Stage::ballot_started:
    case Stage::ballot_promised:
    case Stage::ballot_refused:
    case Stage::ballot_stuck:
    case Stage::value_picked:
    case Stage::value_chosen:
    case Stage::value_learned:
    case Stage::proposal_ended:
    case Stage::ballots_repeat:
    case Stage::query_started:
    case Stage::store_started:
    case Stage::value_stored:
    case Stage::operation_stuck:
    case Stage::operation_unanswered:
    case Stage::operation_ended:
      break;  // These have no StageText, and each of their sentences has a claim of its own.
  }
  return false;
}

/// Compares the ballots in a view's rows with those that the replicas give the inspector.
inline void check_rows(const PictureTable& table, const Observation& seen) {
  const std::pair<const char*, const char*> fields[] = {{"Promised", field_id::kPromised},
                                                        {"Accepted in", field_id::kAcceptedBallot},
                                                        {"Own ballot", field_id::kOwnBallot}};
  for (const PictureTable::Row& row : table.rows) {
    for (const ServerId id : servers_in(row.cells.front().front().servers)) {
      for (size_t column = 1; column < table.columns.size(); ++column) {
        for (const auto& named : fields) {
          const Field* field = find_field(*server_of(seen, id), named.second);
          if (table.columns[column].heading == named.first && field != nullptr &&
              field->value.epoch.number > 0)
            CHECK(plain_text(row.cells[column]) == field->value.text);
        }
      }
    }
  }
}

/// Checks the step at the run's current event, which `seen` describes.
inline void check_step(const Run& run, const Story& story, const StoryStep& step, const ToldStep& told,
                       const Observation& seen) {
  INFO("event ", step.event, ": ", told.headline, " ", told.reason);
  CHECK((told.headline + told.reason + step_label(story, step)).find_first_of("{}") == std::string::npos);
  for (const Milestone& milestone : step.milestones) {
    INFO("stage ", static_cast<int>(milestone.stage));
    CHECK(is_borne_out(milestone, milestone.index() == 0 ? seen : run.observe({milestone.index(), 1}),
                       run.world()));
  }
  const Milestone& leading = leading_milestone(story.catalogue(), step);
  if (!told.subject || leading.stage == Stage::rest) return;
  const SubjectPicture picture =
      describe_subject({story.run(), story.catalogue(), seen, *told.subject, &leading});
  check_rows(picture.servers, seen);
  ServerSet shown = 0;
  for (const PictureTable::Row& row : picture.servers.rows) shown |= row.cells.front().front().servers;
  for (const LogMigration& migration : picture.migrations) shown |= server_bit(migration.server);
  // The shadow log's picture is about one proposer, and the cluster beside it shows the others.
  if (picture.shadow.proposer == 0) CHECK((leading.servers & ~shown) == 0);
}

}  // namespace paxoscope::story_test
