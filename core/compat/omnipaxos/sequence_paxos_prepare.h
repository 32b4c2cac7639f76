// Forwards a header path of release 0.4.0.
#pragma once

#include "omnipaxos/sequence_paxos.h"
