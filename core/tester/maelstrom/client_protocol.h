// The bodies of Maelstrom's `init` and of its lin-kv workload.
#pragma once

#include <cstdint>

#include "base/json_parser.h"
#include "base/json_writer.h"
#include "base/result.h"
#include "model/transcript.h"

namespace paxoscope::testing {

/// The client that sends `init`. The clients of operations count from 1.
inline constexpr uint32_t kInitClient = 0;

Json init_body(ServerId server, uint32_t servers);
/// An error says what is wrong with the reply, as a sentence without its subject.
Result<void> check_init_reply(const JsonValue& body);

Json request_body(const Operation& operation);
/// An error is a sentence without its subject.
Result<Answer> read_answer(const Operation& operation, const JsonValue& body);

}  // namespace paxoscope::testing
