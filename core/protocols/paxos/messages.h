// What servers say to each other in Paxos, and what each keeps on its disk.
#pragma once

#include <variant>

#include "base/ballot.h"
#include "replica/codec.h"
#include "replica/command.h"
#include "replica/options.h"

namespace paxoscope::paxos {

/// "What was chosen?"
struct Query {};
struct Decided { Command value; };

/// Phase 1: "promise to take part in nothing below this ballot, and tell what you have accepted."
struct Prepare { Ballot ballot; };
struct Promise {
  Ballot ballot;
  Ballot accepted;  ///< the newest ballot in which it has accepted something; none: never
  Command value;
};
/// Phase 2.
struct Accept { Ballot ballot; Command value; };
/// To the proposer and to all learners.
struct Accepted { Ballot ballot; Command value; };
struct Refused { Ballot ballot; Ballot promised; };

using Body = std::variant<Query, Decided, Prepare, Promise, Accept, Accepted, Refused>;
struct Message {
  ServerId from = 0;
  ServerId to = 0;
  Body body;
};

/// What a crash leaves.
struct Values {
  ServerId id = 0;
  ServerSet members = 0;
  Roles roles;
  uint32_t number = 0;  ///< of the server's own newest ballot (S1)
  Ballot promised;      ///< nothing below it is taken part in (S2)
  Ballot accepted;      ///< none: nothing accepted yet
  Command value;        ///< accepted then
  bool decided = false;
  Command decision;     ///< what it has learnt
  /// The highest ballot number in the scenario's initial state, above which proposers start. It is a constant hint
  /// that safety does not depend on, so it is neither serialized nor hashed.
  uint32_t initial_round = 0;
};

template <class A> void fields(A&, Query&) {}
template <class A> void fields(A& a, Decided& m) { a(m.value); }
template <class A> void fields(A& a, Prepare& m) { a.ballot("Ballot", m.ballot); }
template <class A> void fields(A& a, Promise& m) {
  a.ballot("Ballot", m.ballot);
  a.when(bool(m.accepted)).ballot("Accepted ballot", m.accepted)(m.value);
}
template <class A> void fields(A& a, Accept& m) { a.ballot("Ballot", m.ballot)(m.value); }
template <class A> void fields(A& a, Accepted& m) { a.ballot("Ballot", m.ballot)(m.value); }
template <class A> void fields(A& a, Refused& m) { a.ballot("Ballot", m.ballot).ballot("Promised ballot", m.promised); }
template <class A> void fields(A& a, Message& m) { a.id(m.from).id(m.to)(m.body); }
template <class A> void fields(A& a, Values& v) {
  a(v.id, v.members, v.roles.proposers, v.roles.acceptors, v.roles.learners, v.number, v.promised, v.accepted, v.value, v.decided, v.decision);
}

}  // namespace paxoscope::paxos
