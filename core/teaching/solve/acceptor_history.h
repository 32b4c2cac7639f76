// Judges acceptors that are typed as steps. Their final state hides the acceptances that they have replaced.
#pragma once

#include "solve/typed_servers.h"

namespace paxoscope::solve::servers {

/// Fails if the acceptor would reject one of its steps, or if only the others are typed as steps.
Result<void> check_steps(const TypedServers& typed, const InitialLog& log);

/// Corrects the answer whether the final state can occur, so that it is about the steps.
void answer_steps(const TypedServers& typed, Answer& answer);

/// Returns the acceptors that have taken the same step.
ServerSet acceptors_with(const TypedServers& typed, uint32_t ballot, std::string_view value);

/// Returns the lowest proposal that a majority has accepted, or null.
const AcceptorStep* first_chosen(const TypedServers& typed);

}  // namespace paxoscope::solve::servers
