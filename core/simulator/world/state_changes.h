// What an event changed at a server, and notes for the changes that the protocol did not explain itself.
//
// A protocol writes notes for its decisions, and scenarios can wait for them. The notes made here cover the
// bookkeeping in between. They are only displayed, so they never affect a run.
#pragma once

#include <map>
#include <span>
#include <vector>

#include "view/line_recorder.h"
#include "view/observation.h"
#include "world/world.h"

namespace paxoscope {

/// Returns a running server's own view of its state, with the end of its log.
ServerView inspect_server(const World::Host& host, const std::vector<std::string>& names = {});

/// Returns the values that differ between two results of inspect_server(). Field::old is empty for a value
/// that has just appeared, and the value of one that has disappeared is empty. Countdowns are left out.
std::vector<Field> changed_fields(const ServerView& before, const ServerView& after);

/// The executed lines and the protocol's own notes of one event.
struct EventTrace {
  const PseudoCode& code;
  std::span<const RuleInfo> rules;
  const std::vector<ExecutedLine>& lines;
  const std::vector<NoteView>& notes;
};

/// Returns one note for each rule that changed a variable and has no note in `event` yet. Other changes, such
/// as counters that only the inspector shows, get a note only if the server would otherwise have none.
std::vector<NoteView> explain_changes(const ServerView& before, const ServerView& after,
                                      const EventTrace& event);

/// Results of inspect_server(), by address.
using InspectedServers = std::map<ServerId, ServerView>;
/// The same for the server at which the last event of `after` happened. `known` has some of the servers of
/// `before`, which spares inspecting them. Unless the event is an action, it then holds for `after`.
std::vector<NoteView> explain_changes(const World& before, const World& after, const EventTrace& event,
                                      const std::vector<std::string>& names, InspectedServers& known);

}  // namespace paxoscope
