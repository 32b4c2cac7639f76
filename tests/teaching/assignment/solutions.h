// Solutions to the ready-made tasks. They are kept here so that the page contains none.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <sstream>

#include "assignment/hand_in.h"
#include "assignment/ready_made.h"
#include "assignment/referee.h"
#include "tests/required.h"
#include "world/world.h"

namespace paxoscope::assignment {

/// Returns the steps for variant 0. A step is an action, or "ask A BC Type": for B and then C, deliver A's
/// newest message of that type, and then the newest message in the other direction. "tell" omits the reply.
inline std::string solution_script(std::string_view id) {
  const std::map<std::string_view, const char*> scripts = {
      {"raft-elect", "fire B election;ask B CD RequestVote"},
      {"raft-two-leaders",
       "fire A election;ask A CD RequestVote;fire B election;fire B election;ask B CD RequestVote"},
      {"raft-double-vote", "fire A election;ask A CD RequestVote;fire B election;ask B CD RequestVote"},
      {"raft-overwrite",
       "fire C election;ask C DE RequestVote;propose C x=2;fire C heartbeat;tell C AB AppendEntries"},
      {"raft-stale-leader",
       "fire D election;fire D election;ask D BC RequestVote;propose D x=2;fire D heartbeat;ask D BC "
       "AppendEntries"},
      {"raft-figure-8",
       "fire E election;fire E election;ask E CD RequestVote;propose E x=2;crash E;restart A;"
       "fire A election;fire A election;ask A BC RequestVote;ask A BCC AppendEntries;crash A;restart E;"
       "fire E election;fire E election;ask E CD RequestVote;ask E CCDD AppendEntries"},
      {"paxos-oldest-value", "propose A x=1;ask A DE Prepare;tell A DE Accept"},
      {"paxos-broken-promise",
       "tell B A Promise;ask A D Prepare;propose B x=2;ask B CD Prepare;ask B CD Accept;ask A CD Accept"},
      {"multipaxos-fill-gap", "fire D election;ask D AB Prepare;ask D AAAABBBB Accept"},
      {"omnipaxos-empty-leader",
       "ask D AE Heartbeat request;fire D election;ask D AE Prepare;ask D AE AcceptSync"},
      {"omnipaxos-overwrite",
       "ask B AE Heartbeat request;fire B election;ask B AE Heartbeat request;fire B election;"
       "ask B AE Heartbeat request;fire B election;ask B AE Prepare;ask B CD Prepare;tell B CD AcceptSync"},
      {"omnipaxos-longest-log",
       "ask B AE Heartbeat request;fire B election;ask B AE Heartbeat request;fire B election;"
       "ask B AE Heartbeat request;fire B election;ask B AE Prepare"},
      {"vr-rescue",
       "tell D BCF StartViewChange;tell B CDF StartViewChange;tell C BDF StartViewChange;"
       "tell F BCD StartViewChange;tell F B DoViewChange;tell C B DoViewChange;"
       "tell D B DoViewChange;ask B CDF StartView"},
      {"register-inversion", "tell A C Store;propose C get x;ask C BD Query;propose B get x;ask B DE Query"},
      {"2pc-impatient", "tell C A Yes;tell D A Yes;ask A E Prepare;fire B transaction"}};
  return scripts.at(id);
}

inline Assignment ready_made(std::string_view id) {
  for (const ReadyMadeTask& task : ready_made_tasks())
    if (task.id == id) return task.assignment;
  FAIL("no such task");
  return {};
}

/// Returns the action of the Deliver button for the newest such message. An empty type matches any.
inline Action newest_delivery(const World& world, ServerId from, ServerId to, const std::string& type) {
  Action action{.kind = ActionKind::deliver};
  std::string in_flight;
  for (const World::Flight* flight : world.flights()) {
    if (flight->info.from != from || flight->info.to != to) continue;
    const std::string name(type_of(world.protocol().label(flight->message)));
    in_flight += name + "; ";
    if (type.empty() || name == type) action.message_id = flight->info.id;
  }
  REQUIRE_MESSAGE(action.message_id != 0, "the link has only: ", in_flight);
  return action;
}

/// Translates a script into the moves of `variant`.
inline std::vector<Action> scripted_moves(const Variant& variant, const std::string& script) {
  const auto referee = required(Referee::create(variant));
  std::vector<Action> moves;
  const auto play = [&](const Action& move) {
    moves.push_back(required(referee->play(move).map([&] { return move; })));
  };
  std::istringstream steps(script);
  for (std::string step; std::getline(steps, step, ';');) {
    CAPTURE(step);
    WordReader words(step);
    const bool asks = words.take("ask");
    if (!asks && !words.take("tell")) {
      play(rename_servers(required(parse_action(step)), variant.renaming));
      continue;
    }
    const ServerId from = variant.renaming[required(parse_server(words.take()))];
    for (const char letter : words.take()) {
      const ServerId to = variant.renaming[required(parse_server({&letter, 1}))];
      play(newest_delivery(referee->world(), from, to, words.rest()));
      if (asks) play(newest_delivery(referee->world(), to, from, ""));
    }
  }
  return moves;
}

inline HandIn scripted_hand_in(const Assignment& task, const Student& student, const std::string& script) {
  return {assignment_id(task), student,
          scripted_moves(required(make_variant(task, variant_number(task, student))), script)};
}

}  // namespace paxoscope::assignment
