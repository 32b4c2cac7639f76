// The functions through which public/live.js passes a running cluster's trace to the app.
#include <emscripten/bind.h>

#include <string>
#include <utility>
#include <vector>

#include "web/app/screen.h"

namespace paxoscope::web {
namespace {

/// Calls `change` with the live session, if there is one.
template <class Change>
void change_live_session(Change change) {
  ui::App& app = Screen::instance().app();
  if (ui::LiveSession* session = app.live_session()) change(*session);
  app.wake();
}

/// Returns why the trace cannot be opened, or an empty string.
std::string live_open(const std::string& header) {
  const Result<void> opened = Screen::instance().app().open_live(header);
  return opened ? "" : opened.error().text;
}

/// Returns "closed" if the lab shows something else, and otherwise the name of a LiveSession::Need.
std::string live_need() {
  using Need = ui::LiveSession::Need;
  const ui::LiveSession* session = Screen::instance().app().live_session();
  if (session == nullptr) return "closed";
  return session->need() == Need::events    ? "events"
         : session->need() == Need::nothing ? "nothing"
                                            : "new_recording";
}

void live_append(const std::string& lines) {
  change_live_session([&](ui::LiveSession& session) { session.append(lines); });
}

/// `servers` is an array of objects that have every member read here.
void live_servers(const std::string& clock, const emscripten::val& servers) {
  std::vector<ui::LiveServer> all;
  for (unsigned i = 0; i < servers["length"].as<unsigned>(); ++i) {
    const emscripten::val server = servers[i];
    const auto text = [&](const char* key) { return server[key].as<std::string>(); };
    const auto duration = [&](const char* key) { return static_cast<TimeUs>(server[key].as<double>()); };
    all.push_back({static_cast<ServerId>(server["id"].as<unsigned>()), text("at"), text("role"),
                   duration("lag_us"), duration("disk_write_us"), text("problem")});
  }
  change_live_session([&](ui::LiveSession& session) { session.set_servers(clock, std::move(all)); });
}

void live_reconnecting(const std::string& problem) {
  change_live_session([&](ui::LiveSession& session) { session.set_reconnecting(problem); });
}

void live_end(const std::string& reason) {
  change_live_session([&](ui::LiveSession& session) { session.end(reason); });
}

}  // namespace

EMSCRIPTEN_BINDINGS(paxoscope_live) {
  emscripten::function("liveOpen", &live_open);
  emscripten::function("liveNeed", &live_need);
  emscripten::function("liveAppend", &live_append);
  emscripten::function("liveServers", &live_servers);
  emscripten::function("liveReconnecting", &live_reconnecting);
  emscripten::function("liveEnd", &live_end);
}

}  // namespace paxoscope::web
