#include "assignment/ready_made.h"

#include "base/words.h"

namespace paxoscope::assignment {
namespace {

constexpr uint32_t kTimeoutMoves = permission_bits({Permission::drop, Permission::timeout});
constexpr uint32_t kProposalMoves = kTimeoutMoves | permission_bits({Permission::propose});
constexpr uint32_t kFaultMoves =
    kProposalMoves | permission_bits({Permission::crash, Permission::restart, Permission::partition});

/// A task in textbook mode. Its lists have one item on each line.
struct TaskDefinition {
  const char* id;
  Difficulty difficulty;
  const char* protocol;
  const char* title;
  const char* description;
  const char* logs = "";
  const char* election = "";  ///< Opening moves that several tasks share. They are played first.
  const char* opening = "";
  const char* disabled_rules = "";
  uint32_t permissions;
  const char* goal;
  uint32_t max_moves;
  uint32_t servers = 5;
};

constexpr const char* kUnevenLogs = "A: 1 1 2 2\nB: 1 1 2\nC: 1 1\nD: 1\nE: 1 1 2 2 2";
constexpr const char* kEqualLogs = "A: 1\nB: 1\nC: 1\nD: 1\nE: 1";

/// Makes D the OmniPaxos leader, with B and C as its synchronized followers. The other servers restart first,
/// so that they are not candidates and no variant depends on how a tie between ballots is broken.
constexpr const char* kOmniPaxosElection =
    "crash A\nrestart A\n"
    "crash B\nrestart B\n"
    "crash C\nrestart C\n"
    "crash E\nrestart E\n"
    "deliver Heartbeat request D>B\ndeliver Heartbeat reply B>D\n"
    "deliver Heartbeat request D>C\ndeliver Heartbeat reply C>D\n"
    "fire D election\n"
    "deliver Prepare D>B\ndeliver Promise B>D\n"
    "deliver Prepare D>C\ndeliver Promise C>D\n"
    "deliver AcceptSync D>B\ndeliver Accepted B>D\n"
    "deliver AcceptSync D>C\ndeliver Accepted C>D";

constexpr TaskDefinition kTaskDefinitions[] = {
    {.id = "raft-elect",
     .difficulty = Difficulty::easy,
     .protocol = "raft",
     .title = "Elect a server that lags behind",
     .description = "Make {B} the leader. You have too few moves to ask every server, so work out who would "
                    "vote for it.",
     .logs = kUnevenLogs,
     .permissions = kTimeoutMoves,
     .goal = "role B leader",
     .max_moves = 6},
    {.id = "raft-two-leaders",
     .difficulty = Difficulty::easy,
     .protocol = "raft",
     .title = "Have two leaders at once",
     .description =
         "This Raft follows every rule. Even so, {A} and {B} can both act as leader at the same moment.",
     .logs = kUnevenLogs,
     .permissions = kTimeoutMoves,
     .goal = "role A,B leader",
     .max_moves = 14},
    {.id = "raft-double-vote",
     .difficulty = Difficulty::easy,
     .protocol = "raft",
     .title = "Elect two leaders in one term",
     .description = "In this Raft, a server may vote more than once in a term. Server {E} stays down.",
     .logs = kUnevenLogs,
     .opening = "crash E",
     .disabled_rules = "R1.once",
     .permissions = kTimeoutMoves,
     .goal = "violation one-leader",
     .max_moves = 12},
    {.id = "raft-overwrite",
     .difficulty = Difficulty::medium,
     .protocol = "raft",
     .title = "Erase an uncommitted entry",
     .description =
         "This Raft follows every rule. The entry x=1 is on {A} and {B} only. Remove it from both logs.",
     .logs = kEqualLogs,
     .opening =
         "fire A election\ndeliver RequestVote A>B\ndeliver RequestVote A>C\ndeliver RequestVote reply B>A\n"
         "deliver RequestVote reply C>A\npropose A x=1\nfire A heartbeat\ndeliver AppendEntries A>B",
     .permissions = kFaultMoves,
     .goal = "nowhere x=1",
     .max_moves = 20},
    {.id = "raft-stale-leader",
     .difficulty = Difficulty::medium,
     .protocol = "raft",
     .title = "Commit two entries at one index",
     .description = "In this Raft, voters do not compare logs. Server {A} has committed x=1. Commit another "
                    "entry in its place.",
     .logs = kEqualLogs,
     .opening = "crash E\nfire A election\ndeliver RequestVote A>B\ndeliver RequestVote A>C\ndeliver "
                "RequestVote reply B>A\n"
                "deliver RequestVote reply C>A\npropose A x=1\nfire A heartbeat\ndeliver AppendEntries A>B\n"
                "deliver AppendEntries A>C\ndeliver AppendEntries reply B>A\ndeliver AppendEntries reply C>A",
     .disabled_rules = "R2.uptodate",
     .permissions = kProposalMoves,
     .goal = "violation decided-agree",
     .max_moves = 20},
    {.id = "raft-figure-8",
     .difficulty = Difficulty::hard,
     .protocol = "raft",
     .title = "Make a committed entry disappear",
     .description = "This Raft commits any entry that is on a majority, whatever its term. The run starts as "
                    "in Figure 8 (a) "
                    "of the Raft paper. Get an entry committed, and then a different one at the same index.",
     .logs = kEqualLogs,
     .opening =
         "fire A election\ndeliver RequestVote A>B\ndeliver RequestVote A>C\ndeliver RequestVote reply B>A\n"
         "deliver RequestVote reply C>A\npropose A x=1\nfire A heartbeat\ndeliver AppendEntries A>B\ncrash A",
     .disabled_rules = "R5.term",
     .permissions = kFaultMoves,
     .goal = "violation decided-agree",
     .max_moves = 60},
    {.id = "paxos-oldest-value",
     .difficulty = Difficulty::easy,
     .protocol = "paxos",
     .title = "Get the oldest value chosen",
     .description = "Three acceptors have accepted three different values. Get tea chosen, although its "
                    "ballot is the lowest.",
     .logs = "A: promised 3 accepted 1 tea\nB: promised 3 accepted 2 milk\nC: promised 3 accepted 3 "
             "juice\nD: promised 3\nE: promised 3",
     .permissions = kProposalMoves,
     .goal = "chosen tea",
     .max_moves = 10},
    {.id = "paxos-broken-promise",
     .difficulty = Difficulty::medium,
     .protocol = "paxos",
     .title = "Get two values chosen",
     .description = "These acceptors accept a ballot even after promising a higher one. Make two servers "
                    "learn different values.",

     .opening = "crash E\npropose A x=1\ndeliver Prepare A>B",
     .disabled_rules = "S4.lower",
     .permissions = kProposalMoves,
     .goal = "violation decided-agree",
     .max_moves = 24},
    {.id = "multipaxos-fill-gap",
     .difficulty = Difficulty::medium,
     .protocol = "multipaxos",
     .title = "Recover a log with gaps",
     .description = "Earlier leaders left entries scattered over the acceptors. Without a new command, make "
                    "{D} decide four entries.",
     .logs = "A: 1 - 1\nB: 1 - - 2\nC: 1 2\nD:\nE: 1",
     .permissions = kTimeoutMoves,
     .goal = "decided at least 4 at D",
     .max_moves = 28},
    {.id = "omnipaxos-empty-leader",
     .difficulty = Difficulty::medium,
     .protocol = "omnipaxos",
     .title = "Lead with the shortest log",
     .description = "Servers {A} and {E} have just restarted, so they are not candidates. "
                    "Raft would never elect {D}, but OmniPaxos can. Make it the leader, and have it decide "
                    "all five entries.",
     .logs = kUnevenLogs,
     .opening = "crash A\nrestart A\ncrash E\nrestart E",
     .permissions = kTimeoutMoves,
     .goal = "role D leader\ndecided at least 5 at D",
     .max_moves = 24},
    {.id = "omnipaxos-overwrite",
     .difficulty = Difficulty::medium,
     .protocol = "omnipaxos",
     .title = "Erase an accepted entry",
     .description =
         "This OmniPaxos follows every rule. Its leader, {D}, has replicated x=1 to {C} only. Have "
         "another server take over, and remove x=1 from both logs.",
     .logs = kEqualLogs,
     .election = kOmniPaxosElection,
     .opening = "propose D x=1\ndeliver Accept D>C",
     .permissions = kTimeoutMoves,
     .goal = "nowhere x=1",
     .max_moves = 40},
    {.id = "omnipaxos-longest-log",
     .difficulty = Difficulty::hard,
     .protocol = "omnipaxos",
     .title = "Adopt a stale log",
     .description = "In this OmniPaxos, a new leader adopts the longest log, whatever its ballot. Server {D} "
                    "decided two entries and crashed. Elect a leader that loses one of them.",
     .logs = "A: 1 1 1 1\nB: 1 2\nC: 1 2\nD: 1 2\nE: 1",
     .election = kOmniPaxosElection,
     .opening = "crash D",
     .disabled_rules = "P3.order",
     .permissions = kTimeoutMoves,
     .goal = "violation leader-complete",
     .max_moves = 30},
    {.id = "vr-rescue",
     .difficulty = Difficulty::medium,
     .protocol = "vr",
     .title = "Carry a request into a new view",
     .description = "The primary has crashed, and only {C} received x=1. Change the view so that x=1 "
                    "survives and commits.",
     .opening = "propose A x=1\ndeliver Prepare A>C\nisolate A\ncrash A\ncrash E\nfire D election",
     .permissions = kTimeoutMoves,
     .goal = "committed x=1",
     .max_moves = 30,
     .servers = 7},
    {.id = "register-inversion",
     .difficulty = Difficulty::hard,
     .protocol = "register",
     .title = "Read a new value, then an old one",
     .description =
         "These readers skip the write-back, and the writer of x=1 has crashed. To read, right-click or "
         "long-press a server, and propose the command 'get x'.",
     .opening = "propose A x=1\ndeliver Query A>B\ndeliver Query A>C\ndeliver Query reply B>A\ndeliver Query "
                "reply C>A\n"
                "lose Store A>B\nlose Store A>D\ncrash A",
     .disabled_rules = "A1.write_back",
     .permissions = kProposalMoves,
     .goal = "violation linearizable",
     .max_moves = 14},
    {.id = "2pc-impatient",
     .difficulty = Difficulty::easy,
     .protocol = "2pc",
     .title = "Commit and abort one transaction",
     .description = "These participants abort when they time out, even after voting Yes. Make two servers "
                    "disagree on the outcome.",
     .opening = "propose A x=1\ndeliver Prepare A>B\ndeliver Yes B>A\ndeliver Prepare A>C\ndeliver Prepare "
                "A>D\ncrash D",
     .disabled_rules = "T1.alone",
     .permissions = kTimeoutMoves,
     .goal = "violation decided-agree",
     .max_moves = 8},
};

std::vector<std::string> opening_moves(const TaskDefinition& task) {
  std::vector<std::string> moves = split_at(task.election, '\n');
  for (std::string& move : split_at(task.opening, '\n')) moves.push_back(std::move(move));
  return moves;
}

}  // namespace

const char* difficulty_label(Difficulty difficulty) {
  switch (difficulty) {
    case Difficulty::easy:
      return "Easy";
    case Difficulty::medium:
      return "Medium";
    case Difficulty::hard:
      return "Hard";
  }
  return "";
}

std::vector<ReadyMadeTask> ready_made_tasks() {
  std::vector<ReadyMadeTask> tasks;
  for (const TaskDefinition& task : kTaskDefinitions)
    tasks.push_back({task.id,
                     task.difficulty,
                     {.title = task.title,
                      .description = task.description,
                      .protocol = task.protocol,
                      .servers = task.servers,
                      .logs = split_at(task.logs, '\n'),
                      .opening = opening_moves(task),
                      .disabled_rules = split_at(task.disabled_rules, '\n'),
                      .permissions = task.permissions,
                      .goal = split_at(task.goal, '\n'),
                      .max_moves = task.max_moves,
                      .max_crashes = 3}});
  return tasks;
}

}  // namespace paxoscope::assignment
