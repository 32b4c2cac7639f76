#include "scenarios/reference/search_topics.h"

#include "scenarios/reference/text_match.h"

namespace paxoscope::reference {
namespace {

// One wording of a question is enough if search_terms() maps the others to it.
constexpr CommonQuestions kCommonQuestions[] = {
    {"what-is-consensus",
     "Where should a beginner start? Where do I start? Why do we need consensus in a distributed system? How "
     "do servers agree on a value? Why is agreement hard? What are the properties of consensus: agreement, "
     "validity and termination? Is there an introduction to the basics?"},
    {"replicated-state-machines",
     "What is the log for? Why replicate data? What if a client sends a write to a follower? Must a client "
     "find the leader? How do replicas stay identical, in sync and consistent? Why must commands be "
     "deterministic? Why apply commands in the same order? How is a key-value store or database built on "
     "consensus? What if two clients write at the same time? Why not use a single server? What is consensus "
     "used for in real systems? Why not let every server accept writes?"},
    {"majorities-and-quorums",
     "Why an odd number of servers? How many servers do I need? How many servers can crash? How many "
     "failures can a cluster of three, five or seven servers tolerate? Are four or six servers better than "
     "three or five? Why are two servers not enough? Why 2f + 1? Why a majority and not all servers? What if "
     "half or most of the servers crash? What if the majority is down? Why does the cluster stop making "
     "progress? Does adding more servers help? Why do quorums overlap? What is the minimum cluster size? "
     "What happens in a network partition? Can the minority side of a partition accept writes? How is split "
     "brain prevented? What happens when a partition heals? Why wait for only a majority? What if the leader "
     "is on the minority side? Do all servers have to agree? Can both sides or halves of a partition elect a "
     "leader?"},
    {"safety-liveness-flp",
     "How do safety and liveness differ? Why is consensus impossible in an asynchronous system? What does "
     "the FLP theorem say? How do Raft and Paxos get around FLP? Is consensus guaranteed to finish or "
     "terminate? What if messages are delayed or late? How do synchronous and asynchronous systems differ?"},
    {"cap-theorem",
     "Can I have both consistency and availability? Is the system available during a partition? Is Raft CP "
     "or AP? What is the trade-off between consistency, availability and partition tolerance?"},
    {"logical-clocks",
     "How are events ordered without synchronized clocks? How do Lamport timestamps work? What is a logical "
     "clock? What does happened-before mean? Why not use physical wall clock time or timestamps to order "
     "events? Which event came first? What is causality?"},
    {"vector-clocks",
     "How can I tell whether two events are concurrent? How do vector clocks differ from Lamport clocks? How "
     "do I compare, merge or update vector timestamps? Did one event cause another? Why are Lamport clocks "
     "not enough?"},
    {"two-generals",
     "Can two parties agree over a lossy, unreliable channel? Why can't two armies coordinate an attack? Why "
     "are more acknowledgements never enough? Can I be sure that my message arrived? What is common "
     "knowledge? Why can't the generals agree?"},
    {"failure-detectors",
     "How do we know that a server has crashed? Is a server dead or just slow? What are completeness and "
     "accuracy? What is an eventually perfect failure detector? What is the eventual leader detector Omega? "
     "What if a live server is wrongly or falsely suspected? How can I tell a slow server from a crashed "
     "one? Is a server still alive? Can a timeout be wrong?"},
    {"total-order-broadcast",
     "How do FIFO, causal and total order differ? Is atomic broadcast the same as consensus? How do all "
     "servers deliver messages in the same order? How is consensus reduced to broadcast? What if messages "
     "arrive out of order? Does the order of messages matter? What if the sender crashes during a "
     "broadcast?"},
    {"raft-one-entry",
     "How does Raft work? When is an entry committed? When is a write safe? How does the leader replicate a "
     "write or data to the followers? What does the leader do? Why have a leader? How do followers learn "
     "that an entry is committed? When is the client told that its write is done? Does the leader wait for "
     "all followers? What if a follower crashes or is slow? How do committed and applied differ? What does a "
     "log entry contain or store? What are the steps of a write?"},
    {"raft-leader-gone",
     "What happens if the leader crashes? How is a new leader chosen? How do the servers choose a leader? "
     "Why are heartbeats needed? How does Raft elect a leader? Who takes over as leader? How do followers "
     "know or detect that the leader has crashed? Is committed data lost when the leader crashes? What "
     "happens when the old leader restarts? What starts or triggers an election? How does a follower become "
     "a candidate and then leader? What if heartbeats stop? How does voting work? How do the other servers "
     "detect that the leader has crashed? Why does the leader send empty messages?"},
    {"raft-two-candidates",
     "What if an election is a tie? What if two servers become candidates and start an election at the same "
     "time? What if nobody wins the election? What if no candidate gets a majority of the votes? Why are "
     "timeouts random? What if every server votes for itself? Can elections go on forever? How is a tie "
     "broken?"},
    {"raft-five-logs",
     "Who can become leader? Can any server win an election? Can a server with a stale log or missing "
     "entries become leader? Which log is more up to date? Does the longest log win an election? Why does a "
     "new leader have all committed entries?"},
    {"raft-log-repair",
     "How does a lagging or slow follower catch up? How does a crashed server catch up after it restarts? "
     "What if a follower has missed entries? How do nextIndex and matchIndex differ? Why does a follower "
     "reject AppendEntries? What if logs do not match?"},
    {"raft-figure-7",
     "What if logs conflict? What if a follower's log differs from the leader's? What happens to uncommitted "
     "entries? Can the leader overwrite or delete a follower's entries?"},
    {"raft-figure-8",
     "Why can't a leader commit entries from old terms? Can a committed entry be lost or overwritten? Why "
     "does a new leader append a no-op? Why only commit entries of the current term by counting replicas?"},
    {"raft-request-vote",
     "When does a server grant or reject a vote? How does a server decide whom to vote for? What happens "
     "when a server sees a higher term? What are term numbers for? What if a message has an old or stale "
     "term?"},
    {"raft-state",
     "What must be saved to disk? What happens when a server restarts? What does a server remember or forget "
     "after a crash? Which state survives a restart? How does a server recover from a crash? What if all "
     "servers crash? Why is commitIndex not persisted? What if the whole cluster or datacenter loses power? "
     "What is written to disk?"},
    {"raft-slow-disk", "Why must votedFor be saved to disk? What if a server forgets its vote?"},
    {"raft-full-disk", "What if the disk is full? Why write the log to disk?"},
    {"raft-timing",
     "How long should the election timeout be? How do I choose or tune a timeout? What if the timeout is too "
     "short, low or high? How often are heartbeats sent? Why do elections keep happening? What if the "
     "network is slow? How long does an election or a failover take? What if the leader is slow? How long "
     "does a follower wait for a heartbeat?"},
    {"raft-read",
     "How do reads work? Can a read return stale or old data? Must reads go through the log? How does a "
     "leader know that it is still the leader? What if the old leader is partitioned and thinks that it "
     "still leads? Why do I read an old value after a write? Does a partitioned leader keep accepting writes "
     "from clients? Why is it not safe to read from the leader?"},
    {"raft-return",
     "What happens when a partitioned server comes back? Why does the term keep increasing? How do we stop a "
     "flaky server from disrupting the cluster?"},
    {"raft-one-way", "When does a leader step down? What if a link works in only one direction?"},
    {"raft-lease",
     "How can reads be faster? How do leader leases work? What if clocks are wrong or out of sync? Does Raft "
     "depend on synchronized clocks?"},
    {"raft-log-full",
     "Does the log grow forever? How do we stop the log from growing? When can old log entries be deleted or "
     "truncated? Why take snapshots? What if a follower is very far behind? What if the log runs out of "
     "space? How do I shrink, compact or shorten the log? How big can the log get?"},
    {"paxos-one-value", "How does Paxos work? What is basic Paxos? When is a value chosen?"},
    {"paxos-three-roles",
     "Why does Paxos need two phases or rounds? What do proposers, acceptors and learners do? How do Prepare "
     "and Accept differ? How does a learner find out the chosen value? How many messages does Paxos need?"},
    {"paxos-second-proposer",
     "What does an acceptor promise? Why are ballots needed, and why are they unique? Why is the prepare "
     "phase needed? Can a chosen value change? What if the proposer crashes?"},
    {"paxos-highest-ballot",
     "Why can't a proposer use its own value? Why choose the highest-numbered accepted proposal?"},
    {"paxos-lost-prepare",
     "What if messages are lost? What if the network drops packets? When does an acceptor reject a "
     "proposal?"},
    {"paxos-three-hold",
     "How do accepted and chosen differ? Can an acceptor change its mind and accept two different values?"},
    {"paxos-duel",
     "What if two proposers compete or propose at the same time? Can Paxos livelock, loop or get stuck? Does "
     "Paxos always terminate? Does Paxos need a leader?"},
    {"paxos-one-prepare",
     "How do Paxos and Multi-Paxos differ? When can the prepare phase be skipped? How does Paxos decide "
     "multiple values? Can the log have holes? How many round trips does a write take?"},
    {"paxos-figure-8", "How do Raft and Paxos differ? Is Raft better than Paxos, or the same?"},
    {"paxos-quorum-sizes", "Must a quorum be a majority? Can quorums be smaller?"},
    {"vr-view-change", "How does VR work? How does VR differ from Raft? What if the primary crashes in VR?"},
    {"omni-sequence-paxos", "How does OmniPaxos work?"},
    {"omni-election", "How does OmniPaxos choose a leader? How does BLE work?"},
    {"omni-silence",
     "What if the OmniPaxos leader crashes? How does a new OmniPaxos leader synchronize logs?"},
    {"omni-links-fail",
     "How do OmniPaxos and Raft differ? Why is OmniPaxos better than Raft? What if only some links fail or "
     "break? What if some servers cannot reach or talk to each other? What is a partial partition? What is "
     "new or special about OmniPaxos? What if servers can talk to each other but not to the leader?"},
    {"members-replace", "How does OmniPaxos add, remove or replace servers and change membership?"},
    {"omni-migration", "How does a new server get the data?"},
    {"register-first",
     "Can we replicate without a leader? How does leaderless replication work? How do read and write quorums "
     "work? Does a shared register need consensus?"},
    {"history-order",
     "What makes a history linearizable? What is strong consistency? How do I check linearizability?"},
    {"sequential-consistency",
     "How do sequential consistency and linearizability differ? Which consistency models are weaker or "
     "stronger? Can a history be sequentially consistent but not linearizable?"},
    {"client-no-answer",
     "What if a client's request times out? Did my write succeed or go through? What if the client gets no "
     "reply, or never gets one? What if the leader crashes in the middle of a write, before committing or "
     "replying?"},
    {"client-again",
     "What if a client sends the same request twice? Is it safe to retry a write? How are duplicate requests "
     "avoided? Can a command or operation be executed twice? Why make requests idempotent? Can a payment be "
     "charged twice?"},
    {"members-three-to-five",
     "How do I add a new server to a running cluster, without downtime? How do I add or remove servers? How "
     "does a server join or leave the cluster? How does cluster membership change? Why not switch "
     "configuration directly? How do I resize or scale a cluster? How do I take a server out of the cluster? "
     "How do I replace a broken server? Can the number of servers change while the cluster is running?"},
    {"members-one-by-one", "Why add only one server at a time?"},
    {"break-votes",
     "Can there be two leaders at the same time? Why only one vote per term? What stops multiple leaders "
     "from being elected? Can a server vote for two candidates?"},
    {"break-disk", "Why flush to disk before replying? What if we skip the disk write?"},
    {"break-quorums",
     "What if quorums do not overlap? Why must R + W be greater than N? What if a quorum is too small?"},
    {"two-phase-commit",
     "What if the coordinator crashes? Why does 2PC block? How does 2PC differ from Paxos or Raft? How do "
     "distributed transactions commit across databases or shards? What if a participant votes no or crashes? "
     "When does a transaction abort? Is 2PC fault tolerant? Is atomic commit the same as consensus?"},
    {"three-phase-commit",
     "How do 2PC and 3PC differ? How does 3PC fix blocking? Why does 3PC fail in a partition? Is there a "
     "non-blocking atomic commit? What is pre-commit for? Why is 3PC not used in practice?"},
    {"fault-model",
     "What if a server lies? How do crash faults and Byzantine faults differ? What kinds of failure are "
     "there? What assumptions do Raft and Paxos make? What is the Byzantine generals problem? What if a "
     "server is buggy or sends corrupt data? What if a server deliberately sends wrong or false "
     "information?"},
    {"byzantine-raft",
     "Can Raft tolerate malicious servers? Is Raft Byzantine fault tolerant or secure? Can a lying server "
     "break Raft?"},
    {"byzantine-quorums",
     "How many traitors can be tolerated? How many servers does Byzantine fault tolerance need? Why four "
     "servers for one traitor, and not three? How many faulty or bad servers can PBFT tolerate?"},
    {"byzantine-equivocation",
     "How does PBFT work? What if the leader or primary lies? What if the leader tells different servers "
     "different things?"},
    {"byzantine-commit", "Why does PBFT need three phases or rounds?"},
    {"byzantine-replies", "How can a client trust a result if servers lie?"},
    {"byzantine-view-change", "How is a bad or lying leader replaced? What if the PBFT primary crashes?"},
    {"follower-read", "Can I read from a follower? Can followers serve reads?"},
    {"transfer", "How does a leader hand over, for example for maintenance?"},
    {"three-regions", "What about latency across data centres, datacenters or regions?"},
};

/// Topics of other courses and chapters. Questions about them share words with ours ("consistent hashing"),
/// so ranking alone would offer something unrelated. Each row has the topic's name, then other words for it.
constexpr std::string_view kUncoveredTopics[] = {
    "blockchains, bitcoin, ethereum, nakamoto, proof of work, proof of stake, cryptocurrency, smart contract",
    "CRDTs, conflict-free, operational transformation",
    "eventual consistency, eventually consistent, Dynamo, DynamoDB, Cassandra, sloppy quorum, hinted handoff",
    "causal consistency",
    "gossip protocols, gossip algorithm, gossip work, is gossip, epidemic, anti-entropy",
    "consistent hashing, hash table, DHT, Chord, Kademlia",
    "sharding, shard a, shard my, shard data",
    "global snapshots, Chandy, distributed snapshot, consistent cut",
    "clock synchronization protocols, NTP, TrueTime, Cristian, Berkeley, hybrid logical",
    "mutual exclusion, mutex, distributed lock, Ricart, token ring, fencing token",
    "bully and ring elections, bully, ring election, ring algorithm",
    "concurrency control, serializability, serializable, two-phase locking, MVCC, isolation level, snapshot "
    "isolation, deadlock detection, detect deadlock",
    "ZooKeeper and Zab, ZooKeeper, Zab",
    "EPaxos, Egalitarian Paxos",
    "Fast Paxos",
    "chain replication",
    "HotStuff",
    "Tendermint",
    "Spanner",
    "Kafka",
    "Kubernetes, k8s",
    "MapReduce, map reduce, Hadoop, Spark",
    "load balancing, load balancer",
    "Merkle trees, Merkle",
    "sagas",
    "message queues, message broker, publish-subscribe, pub-sub",
    "database indexes, database indexing, B-tree",
    "SQL",
    "caching, cache",
    "machine learning, neural network",
};

}  // namespace

std::span<const CommonQuestions> common_questions() {
  return kCommonQuestions;
}

std::string_view uncovered_topic(std::string_view query) {
  const NormalizedText text(query);
  for (const std::string_view row : kUncoveredTopics) {
    const std::vector<std::string_view> names = split_list(row, ',');
    for (const std::string_view name : names)
      if (!text.find(NormalizedText(name), false).empty()) return names.front();
  }
  return {};
}

}  // namespace paxoscope::reference
