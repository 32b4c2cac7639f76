#include "testing/storage/stored_members.h"

#include "base/text.h"

namespace paxoscope::storage_model {
namespace {

/// Adds a value and its members to a list, under one duty and one name.
class MemberLister {
 public:
  MemberLister(std::vector<StoredMember>& list, const char* duty, std::string name)
      : list_(list), duty_(duty), name_(std::move(name)) {}

  template <class T>
  const MemberLister& operator()(const std::string& suffix, const T& value) const {
    MemberLister(list_, duty_, name_ + suffix).add(value);
    return *this;
  }

 private:
  void show(std::string value) const { list_.push_back({duty_, name_, std::move(value)}); }

  void add(uint64_t number) const { show(concat(number)); }
  void add(const std::string& text) const { show(concat("\"", text, "\"")); }
  template <class T>
  void add(const std::shared_ptr<const T>& pointer) const {
    show(pointer ? "set" : "null");
    if (pointer) add(*pointer);
  }
  template <class T>
  void add(const std::vector<T>& elements) const {
    (*this)(".size()", elements.size());
    for (size_t i = 0; i < elements.size(); ++i) (*this)(concat("[", i, "]"), elements[i]);
  }
  void add(const Ballot& ballot) const {
    show(concat("(n = ", ballot.n, ", priority = ", ballot.priority, ", server = ", ballot.server, ")"));
  }
  void add(const raft::Servers& servers) const {
    std::string text;
    for (const ServerId server : servers) append_item(text, ", ", server);
    show(concat("{", text, "}"));
  }
  void add(const ConfigurationOptions& options) const {
    (*this)(".read_quorum", options.read_quorum)(".write_quorum", options.write_quorum);
    (*this)(".metadata", options.metadata);
  }
  void add(const OptionsByConfiguration& all) const {
    (*this)(".size()", all.size());
    for (const auto& [id, options] : all) (*this)("'s key", id)(concat("[", id, "]"), options);
  }
  void add(const StopSign& stop) const {
    (*this)("->next", stop.next)("->members", stop.members)("->named", stop.named);
    (*this)("->metadata", stop.metadata)("->options", stop.options);
  }
  void add(const SealedConfiguration& sealed) const {
    (*this)(".id", sealed.id)(".members", sealed.members)(".sealed_length", sealed.sealed_length);
    (*this)(".named", sealed.named);
  }
  void add(const omnipaxos::Attempt& attempt) const {
    (*this)(".proposer", attempt.proposer)(".incarnation", attempt.incarnation)(".counter", attempt.counter);
    (*this)(".tag", attempt.tag)(".mark", attempt.mark);
  }
  void add(const omnipaxos::AttemptRun& run) const {
    (*this)(".first", run.first)(".count", run.count)(".start", run.start);
  }
  void add(const omnipaxos::ProposerRow& row) const {
    (*this)(".proposer", row.proposer)(".incarnation", row.incarnation)(".tag", row.tag);
    (*this)(".last", row.last)(".mark", row.mark);
  }
  void add(const omnipaxos::Snapshot<detail::NoEntry>& snapshot) const {
    (*this)("->index", snapshot.index)("->from", snapshot.from)("->has_state", snapshot.has_state);
    (*this)("->proposers.rows()", snapshot.proposers.rows())("->proposers.records()",
                                                             snapshot.proposers.records());
    (*this)("->sealed", snapshot.sealed);
  }
  void add(const raft::Membership& membership) const {
    (*this)("->voters", membership.voters)("->outgoing", membership.outgoing)("->learners",
                                                                              membership.learners);
    (*this)("->learners_next", membership.learners_next)("->auto_leave", membership.auto_leave);
    (*this)("->number", membership.number);
  }
  void add(const raft::Mark& mark) const {
    (*this)(".term", mark.term)(".kind", static_cast<uint64_t>(mark.kind))(".membership", mark.membership);
  }
  void add(const Origin& origin) const {
    (*this)(".server", origin.server)(".incarnation", origin.incarnation)(".number", origin.number);
  }
  void add(const raft::Snapshot<detail::NoEntry>& snapshot) const {
    (*this)("->index", snapshot.index)("->term", snapshot.term)("->membership", snapshot.membership);
    (*this)("->membership_index", snapshot.membership_index);
  }

  std::vector<StoredMember>& list_;
  const char* duty_;
  std::string name_;
};

}  // namespace

std::vector<StoredMember> members_of(const detail::PaxosMetadata& stored,
                                     const detail::PaxosMetadata::SnapshotRef& snapshot, LogIndex trimmed_to,
                                     LogIndex length) {
  std::vector<StoredMember> list;
  const auto duty = [&list](const char* name) { return MemberLister(list, name, "PaxosValues::"); };
  const PaxosValues& values = stored.values;
  MemberLister(list, "snapshot", "Storage::")("snapshot", snapshot);
  duty("promise")("promised", values.promised);
  duty("accepted-ballot")("accepted", values.accepted);
  duty("decided-index")("decided", values.decided);
  duty("incarnation")("incarnation", values.incarnation);
  duty("identity")("identity", values.identity);
  duty("membership")("configuration", values.configuration)("members", values.members)("named", values.named);
  duty("membership")("stop", values.stop)("sealed", values.sealed)("options", values.options);
  const MemberLister shadow_log(list, "shadow-log", "the shadow log's ");
  shadow_log("length()", stored.shadow_log.length());
  for (LogIndex index = trimmed_to + 1; index <= length && stored.shadow_log.length() == length; ++index)
    shadow_log(concat("at(", index, ")"), stored.shadow_log.at(index));
  return list;
}

std::vector<StoredMember> members_of(const detail::RaftMetadata& stored,
                                     const detail::RaftMetadata::SnapshotRef& snapshot,
                                     LogIndex /*trimmed_to*/, LogIndex /*length*/) {
  std::vector<StoredMember> list;
  const auto duty = [&list](const char* name) { return MemberLister(list, name, "RaftValues::"); };
  const raft::RaftValues& values = stored.values;
  MemberLister(list, "snapshot", "Storage::")("snapshot", snapshot);
  duty("term")("term", values.term);
  duty("vote")("vote", values.vote);
  duty("incarnation")("incarnation", values.incarnation);
  duty("membership")("initial", values.initial);
  duty("lease")("lease_promise_ticks", values.lease_promise_ticks);
  const raft::MarkLog& log = stored.marks;
  const MemberLister marks(list, "marks", "Storage::marks.");
  marks("base()", log.base())("length()", log.length())("term_at(base())", log.term_at(log.base()));
  for (LogIndex index = log.base() + 1; index <= log.length(); ++index) {
    marks(concat("at(", index, ")"), log.at(index));
    marks(concat("origins()[", index, "]"), log.origins().slice(index, index + 1).head.at(index));
  }
  return list;
}

}  // namespace paxoscope::storage_model
