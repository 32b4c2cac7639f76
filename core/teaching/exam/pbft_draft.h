// Helpers for the questions about PBFT, whose runs are driven message by message.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "exam/draft.h"
#include "view/observation.h"

namespace paxoscope::exam {

using MessageFilter = std::function<bool(const MessageView&)>;

/// Returns the messages in flight, oldest first.
std::vector<MessageView> messages_in_flight(const Draft& run);
/// Delivers the messages that pass `filter`, including those that are sent in response, until none is left.
void deliver_matching(Draft& run, const MessageFilter& filter);
/// Drops the messages in flight that pass `filter`.
void drop_matching(Draft& run, const MessageFilter& filter);
void drop_everything(Draft& run);

/// Has a client sign `command` without reaching any server, so that a traitor can name it in a lie.
void sign_without_sending(Draft& run, std::string_view command);

/// Returns everything that a view could show of one server.
ServerView view_of_server(const Draft& run, ServerId id);

}  // namespace paxoscope::exam
