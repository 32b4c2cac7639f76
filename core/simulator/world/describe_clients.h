// What clients see of a world, as an Observation shows it: futures, operations, stores.
#pragma once

#include <vector>

#include "replica/key_value.h"
#include "replica/protocol_info.h"
#include "view/client_history.h"
#include "view/futures.h"
#include "view/observation.h"

namespace paxoscope {

/// So many are described at most: the newest.
inline constexpr size_t kShownFutures = 200;
inline constexpr size_t kShownOperations = 400;

std::vector<FutureView> describe_futures(const FutureTable& futures, const ProtocolInfo& protocol, TimeUs now_us);
std::vector<OperationView> describe_operations(const History& history);
StoreView describe_store(ServerId server, const KeyValues& state, LogIndex applied);
/// Marks the cells behind which a future of this server stands.
void mark_awaited(const FutureTable& futures, ServerView& server);

}  // namespace paxoscope
