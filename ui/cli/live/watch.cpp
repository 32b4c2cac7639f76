// paxoscope watch
#include <algorithm>
#include <csignal>
#include <fstream>
#include <utility>

// Boost 1.74 needs <utility> first.
#include <boost/asio/signal_set.hpp>

#include "base/words.h"
#include "node/http/live_site.h"
#include "node/http/page.h"
#include "node/live/private_trace.h"
#include "node/live/trace.h"
#include "node/live/trace_file.h"
#include "node/platform/file_size_limit.h"
#include "node/platform/output_file.h"
#include "ui/cli/command.h"
#include "ui/cli/installation.h"
#include "ui/cli/serve/live_commands.h"

namespace paxoscope::command {

namespace {

Result<native::WatchOptions> watch_options(const WatchArguments& arguments) {
  native::WatchOptions options;
  for (const std::string& item : split_at(arguments.peers, ',')) {
    const Result<ServerAddress> address =
        item.find('=') == std::string_view::npos
            ? native::parse_address(item)
            : native::parse_addresses(item).map([](const auto& one) { return one.front(); });
    if (!address) return fail("--peers: " + address.error().text);
    if (arguments.tls.empty() && !native::is_loopback(address->host))
      return fail(native::text_of(*address) + " is not a loopback address; use --tls DIR");
    options.servers.push_back(*address);
  }
  if (options.servers.empty() || options.servers.size() > kMaxServers)
    return fail(concat("--peers must name between 1 and ", kMaxServers, " servers"));
  if (arguments.tls.empty()) return options;
  const Result<native::Tls> tls = native::open_tls(arguments.tls);
  if (!tls) return tl::unexpected<Error>(tls.error());
  options.tls = *tls;
  return options;
}

/// Returns an address with port 0 if there is to be no live view.
Result<ServerAddress> live_view_address(const WatchArguments& arguments) {
  const std::string given = arguments.page.value_or(arguments.save.empty() ? "9099" : "off");
  if (given == "off" && arguments.save.empty()) return fail("--page off requires --save");
  if (given == "off") return ServerAddress{};
  Result<ServerAddress> address = native::parse_address(given);
  if (!address) return fail("--page: " + address.error().text);
  if (!native::is_loopback(address->host))
    return fail("--page must be a loopback address, because the HTTP port has no TLS");
  return address;
}

void poll_watcher(boost::asio::io_context& context, native::Watcher& watcher) {
  watcher.poll();
  context.run_for(native::Watcher::kPollInterval);
}

/// Waits until one server has accepted the watcher, or each of the `given` ones has failed.
Result<void> await_first_server(boost::asio::io_context& context, native::Watcher& watcher, size_t given) {
  while (!watcher.started() && watcher.problems().size() < given) poll_watcher(context, watcher);
  if (watcher.started()) return {};
  std::string reasons;
  for (const std::string& problem : watcher.problems())
    reasons += concat(reasons.empty() ? "" : "; ", problem);
  return fail(reasons);
}

/// Writes the trace until `stopping` is set or the file is full. Returns the exit code.
int save_trace(boost::asio::io_context& context, native::Watcher& watcher, std::ofstream& file,
               const std::string& path, const bool& stopping) {
  constexpr size_t kMaxBatchBytes = size_t{4} << 20;
  std::vector<std::string> reported;
  uint64_t saved = 0;
  for (bool last = false; !last;) {
    poll_watcher(context, watcher);
    last = stopping;
    std::string lines;
    last ? watcher.take_rest(lines) : watcher.take(kMaxBatchBytes, lines);
    saved += lines.size();
    if (saved > native::Trace::kMostBytes) {
      say(path, " has reached the limit of 1 GiB");
      break;
    }
    if (!(file << lines << std::flush)) {
      bad_input(concat("--save: cannot write to ", path, ": ", native::platform::describe_file_error(errno)));
      return kNotHeld;
    }
    std::vector<std::string> problems = watcher.problems();
    for (const std::string& problem : problems)
      if (std::ranges::find(reported, problem) == reported.end()) say(problem);
    reported = std::move(problems);
  }
  return kHeld;
}

}  // namespace

int watch_cluster(const WatchArguments& arguments) {
  std::signal(SIGPIPE, SIG_IGN);
  const Result<native::WatchOptions> options = watch_options(arguments);
  if (!options) return bad_input(options.error().text);
  const Result<ServerAddress> address = live_view_address(arguments);
  if (!address) return bad_input(address.error().text);
  if (const auto is_trace = native::check_output_kind(arguments.save, native::OutputKind::server_trace);
      !is_trace)
    return bad_input("--save: " + is_trace.error().text);
  const Result<std::filesystem::path> site = find_site();

  boost::asio::io_context context;
  boost::asio::signal_set signals(context, SIGINT, SIGTERM);
  bool stopping = false;
  signals.async_wait([&](boost::system::error_code, int) { stopping = true; });
  const auto work = boost::asio::make_work_guard(context);
  native::LiveSite live(site, *options);
  native::Page page(context, live);
  if (const auto listening = address->port != 0 ? page.listen(*address) : Result<void>(); !listening)
    return bad_input(listening.error().text + "; choose another port with --page");
  std::optional<native::Watcher> watcher(std::in_place, context, *options);
  if (const auto reached = await_first_server(context, *watcher, options->servers.size()); !reached)
    return bad_input(reached.error().text);
  if (arguments.save.empty()) watcher.reset();  // Each viewer has its own.

  // An earlier trace is set aside only once there is something to write.
  const Result<std::string> earlier = watcher ? native::set_trace_aside(arguments.save) : std::string();
  if (!earlier) return bad_input("--save: " + earlier.error().text);
  if (!earlier->empty()) print_safe_line(stderr, "paxoscope: the earlier trace is kept as " + *earlier);
  const Result<void> created = watcher ? native::create_private_trace(arguments.save) : Result<void>();
  if (!created) return bad_input("--save: " + created.error().text);
  std::ofstream file;
  if (watcher) file.open(arguments.save, std::ios::binary | std::ios::trunc);
  if (watcher && !file) return bad_input("--save: cannot write to " + arguments.save);
  if (address->port != 0)
    say("Live view: http://", native::text_of(*address), "/", live.url_query(), "   (press Ctrl-C to stop)");
  if (address->port != 0 && !site)
    print_safe_line(stderr, "paxoscope: warning: the live view has no page: " + site.error().text);
  if (watcher) {
    say("Saving the trace to ", arguments.save, "   (press Ctrl-C to stop)");
    return save_trace(context, *watcher, file, arguments.save, stopping);
  }
  while (!stopping) context.run_one();
  return kHeld;
}

}  // namespace paxoscope::command
