// What the story of Paxos needs from the protocol.
#pragma once

#include "replica/subjects.h"

namespace paxoscope::paxos {

extern const SubjectCatalogue kSubjects;  ///< For ProtocolInfo::subjects.
/// For SubjectCatalogue::ballot_facts.
BallotFacts ballot_facts(const Durable<Command>& disk, const Replica<Command>* running);

}  // namespace paxoscope::paxos
