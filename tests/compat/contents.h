// Lists the values in saved work and in a trace, one named line for each part. record_app.cpp writes these
// lists with a release's code, and tests/ui/release compares them with what a later version reads. The
// released lists cannot change, so a value that a later version adds needs a function of its own.
#pragma once

#include <map>
#include <string>
#include <type_traits>
#include <vector>

#include "analysis/facts/observed_run.h"
#include "base/text.h"
#include "engine/recording/recording.h"
#include "engine/run/journal_text.h"
#include "tests/required.h"
#include "work/run_memo.h"
#include "work/saved_assignment.h"
#include "work/saved_lecture.h"
#include "work/saved_run.h"

namespace paxoscope::compat {

inline std::string value_text(const std::string& text) {
  std::string quoted = "\"";
  for (const char character : text)
    quoted += static_cast<unsigned char>(character) < ' ' ? concat("<", int{character}, ">")
                                                          : std::string(1, character);
  return quoted + '"';
}

template <class Number>
requires std::is_integral_v<Number> || std::is_enum_v<Number> std::string value_text(Number number) {
  return std::to_string(static_cast<uint64_t>(number));
}

inline std::string value_text(const Epoch& ballot) {
  return concat(ballot.configuration, ".", ballot.number, ".", ballot.priority, ".", ballot.owner);
}

inline std::string value_text(const std::vector<JournalEntry>& journal) {
  return value_text(format_journal(journal));
}

template <class Item>
std::string value_text(const std::vector<Item>& items) {
  std::string text;
  for (const Item& item : items) text += (text.empty() ? "" : " ") + value_text(item);
  return "[" + text + "]";
}

template <class... Values>
std::string row(const char* name, const Values&... values) {
  return (std::string(name) + ... + (" " + value_text(values))) + "\n";
}

inline std::string contents_of(const WorkSummary& summary) {
  std::string text = row("item", summary.key, summary.kind, summary.name, summary.protocol, summary.steps,
                         summary.changed_ms, summary.is_handed_out, summary.namesakes);
  for (const auto& server : summary.sketch.servers)
    text += row("server", server.id, server.name, server.leads, server.is_down);
  for (const auto& link : summary.sketch.cut_links) text += row("cut", link.from, link.to);
  return text;
}

inline std::string contents_of(const AssignmentForm& form) {
  const assignment::Assignment& choices = form.choices;
  return row("assignment", choices.title, choices.description, choices.protocol, choices.servers,
             choices.textbook, choices.disabled_rules, choices.permissions, choices.max_crashes,
             choices.has_variants) +
         row("typed", form.logs, form.opening, form.goal, form.max_moves);
}

inline std::string contents_of(const RunMemo& memo) {
  std::string text = row("position", memo.event, memo.branch);
  for (const Branch& branch : memo.branches)
    text += row("branch", branch.name, branch.parent, branch.fork_event, branch.fork_us, branch.journal,
                branch.inherited, branch.event, branch.last_event, branch.switches_off);
  if (!memo.draft) return text;
  text += row("draft", memo.draft->title, memo.draft->summary);
  if (memo.draft->task) text += row("task", memo.draft->task->solved, memo.draft->task_event);
  for (const DraftCard& card : memo.draft->cards) {
    text += row("card", card.event, card.past, card.title, card.text, card.question, card.marks_answer);
    for (const DraftAnswer& answer : card.answers)
      text += row("answer", answer.words, answer.because, answer.meaning.words, answer.meaning.claim,
                  answer.marked);
  }
  return text;
}

/// Lists a run's options and state. State hashes are left out, because they can change between releases.
inline std::string contents_of_side(const Run& run) {
  const RunOptions& options = run.options();
  std::string text =
      row("run", options.protocol, options.seed, options.switches_off, run.event(), run.now_us());
  for (const ServerView& server : run.observe({1, 0}).servers)
    text += row("state", server.id, server.status, server.epoch, server.log_length, server.decided_index);
  return text;
}

/// Lists an experiment, or a lesson unless `draft` is null. It visits every branch, and so moves `run`.
inline std::string contents_of(Run& run, const Draft* draft) {
  std::string text =
      row("scenario", run.scenario().title, run.scenario().duration_us, run.scenario().steps.size());
  text += contents_of(run_memo_of(run, draft)) + contents_of_side(run);
  if (run.beside() != nullptr) text += contents_of_side(*run.beside());
  for (size_t branch = 0; branch < run.branches().size(); ++branch)
    if (run.branches().switch_to(branch)) text += contents_of_side(run);
  return text;
}

/// The samples that 0.6.0 added, in the order of story-work.paxoscope and story-links.txt.
inline constexpr const char* kStorySamples[] = {"story-lesson", "story-comparison-lesson",
                                                "story-comparison"};

/// Lists the state of each side, with the first entries of each log.
inline std::string contents_of_sides(const Run& run) {
  std::string text;
  for (const Run* side : {&run, run.beside()}) {
    if (side == nullptr) continue;
    text += contents_of_side(*side);
    for (const ServerView& server : side->observe({1, 16}).servers) {
      std::vector<std::string> labels;
      labels.reserve(server.cells.size());
      for (const LogCell& cell : server.cells) labels.push_back(cell.label);
      text += row("log", server.id, labels);
    }
  }
  return text;
}

/// Plays `run` to its end. It lists each step that a student sees, if `run` is a lesson, and then how each
/// side ends.
inline std::string playback_of(Run& run) {
  run.run_to_end();
  std::string text = row("played", tells_story(run.scenario()), run.scenario().world.same_commands);
  if (run.scenario().lesson) {
    text += row("lesson", run.scenario().title);
    for (const LessonStep& step : run.lesson()) {
      text += row("step", step.reached, step.title, step.text, step.focus.view);
      if (step.question != nullptr) {
        text += row("question", step.question->words);
        for (const Answer& answer : step.question->answers) text += row("answer", answer.words, answer.right);
      }
      run.seek(step.event);
      text += contents_of_sides(run);
    }
    run.run_to_end();
  }
  return text + contents_of_sides(run);
}

/// The edited experiments that 0.7.0 added, in the order of edited-work.paxoscope and edited-links.txt.
inline constexpr const char* kEditedSamples[] = {"edited-experiment", "edited-demonstration"};

/// Lists a lecture's parts, and plays those that have a scenario of their own.
inline std::string contents_of(const Lecture& lecture) {
  std::string text = row("lecture", lecture.title, lecture.shows_futures);
  for (const LecturePart& part : lecture.parts) {
    text += row("part", part.kind, part.title, part.remark, part.inputs.name, part.is_derived, part.has_vote);
    if (!part.source.empty()) text += playback_of(*required(start_run(part.source, part.inputs)));
  }
  return text;
}

/// Lists what version 3 of the trace format says about a server.
inline std::string contents_of(const ServerView& server) {
  std::string text = row("membership", server.configuration, server.joining);
  for (const CatchUpPiece& piece : server.catch_up)
    text += row("fetching", piece.from, piece.to, piece.donor, piece.done);
  if (const auto& election = server.election) {
    text += row("election", election->round, election->quorum, election->peers, election->ballot,
                election->quorum_connected, election->elected, election->hand_over);
    for (const HeartbeatReplyView& reply : election->last_round)
      text += row("last round", reply.from, reply.ballot, reply.quorum_connected);
    for (const HeartbeatReplyView& reply : election->open_round)
      text += row("open round", reply.from, reply.ballot, reply.quorum_connected);
  }
  text += row("synchronized", server.shadow_log.synchronized);
  for (const LowWaterMark& mark : server.shadow_log.marks)
    text += row("mark", mark.proposer, mark.incarnation, mark.counter);
  for (const LogCell& cell : server.cells)
    text += row("entry", cell.index, cell.label, cell.shadow.proposer, cell.shadow.incarnation,
                cell.shadow.counter, cell.low_water_mark);
  return text;
}

/// Lists the configurations, elections, shadow logs and futures of a recording. Each line has the event at
/// which it begins to hold, and a server's ID or 0.
inline std::string contents_of(Recording& recording) {
  std::string text;
  std::map<ServerId, std::string> before;
  for (uint64_t event = 0; event <= recording.last_event(); ++event) {
    recording.seek(event);
    const Observation seen = recording.observe({1, 16});
    std::map<ServerId, std::string> now;
    for (const ConfigurationView& one : seen.configurations)
      now[0] += row("configuration", one.id, one.members, one.learners, one.sealed, one.sealed_length,
                    one.joint, one.committed);
    for (const FutureView& future : seen.futures)
      now[0] +=
          row("future", future.id, future.command, future.server, future.epoch, future.state, future.index);
    for (const FutureLife& life : seen.lives)
      for (const LifeAttempt& attempt : life.attempts)
        now[0] += row("attempt", life.id, life.rule, attempt.entry.incarnation, attempt.entry.counter,
                      attempt.entry.ballot, attempt.stages.back().kind);
    for (const ServerView& server : seen.servers) now[server.id] = contents_of(server);
    for (const auto& [id, lines] : now)
      for (size_t begin = 0, end = 0; begin < lines.size(); begin = end) {
        end = lines.find('\n', begin) + 1;
        const std::string line = lines.substr(begin, end - begin);
        if (before[id].find(line) == std::string::npos) text += concat(event, " ", id, " ", line);
      }
    before = std::move(now);
  }
  return text;
}

/// Lists what version 4 of the trace format added: each log's accepted ballot, and the members that an
/// accepted stop-sign names. A line has the event at which it begins to hold.
inline std::string accepted_ballots_of(const Recording& recording) {
  std::string text;
  std::map<ServerId, std::string> before;
  for (uint64_t event = 0; event <= recording.last_event(); ++event) {
    const std::unique_ptr<ClusterFacts> facts = ObservedRun(recording).facts_at(event);
    for (const ServerId id : servers_in(facts->servers())) {
      const std::string line = row("accepted", id, facts->server(id).accepted, facts->server(id).disk.next);
      if (std::exchange(before[id], line) != line) text += concat(event, " ", line);
    }
  }
  return text;
}

}  // namespace paxoscope::compat
