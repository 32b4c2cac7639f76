#include "ui/cli/open.h"

#include "session/case_store.h"
#include "ui/cli/command.h"

#ifdef PAXOSCOPE_SITE_SERVER

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/json_writer.h"
#include "engine/link/link.h"
#include "engine/recording/opened_files.h"
#include "history/readers/history_reader.h"
#include "node/http/site_server.h"
#include "node/site/access_token.h"
#include "ui/cli/browser.h"
#include "ui/cli/installation.h"
#include "ui/cli/open_run.h"

namespace paxoscope::command {

namespace {

// Browsers keep a learner's progress per port, so this is the port that web/run.sh and the npm package use.
constexpr uint16_t kFirstSitePort = 8080;
constexpr uint16_t kLastSitePort = 8100;

/// Checks a shared link and returns its fragment. The page reports on fragments that do not name a run.
Result<std::string> fragment_of_link(std::string_view link) {
  const std::string_view fragment = link.substr(link.find('#'));
  if (!std::all_of(fragment.begin(), fragment.end(), [](char c) { return c > ' ' && c <= '~'; }))
    return fail("the link contains a space or another character that a URL cannot contain");
  if (fragment.starts_with("#v"))
    if (const auto decoded = decode_link(fragment); !decoded) return tl::unexpected<Error>(decoded.error());
  return std::string(fragment);
}

/// Checks a scenario and returns a fragment that names it if it is built in, and contains it otherwise.
Result<std::string> fragment_of_scenario(const std::string& id_or_file) {
  if (id_or_file.ends_with(".toml") && testing::load_case(id_or_file))
    return fail(
        concat(id_or_file,
               " is a saved test case; open the .jsonl file beside it, or use 'paxoscope test --replay'"));
  AskedRun asked;
  asked.file = id_or_file;
  const auto opened = open_file(asked);
  if (!opened) return tl::unexpected<Error>(opened.error());
  Link link;
  link.name = opened->run->scenario().id;
  link.protocol = opened->run->options().protocol;
  if (builtin_text(link.name) != opened->source) link.source = opened->source;
  return encode_link(link);
}

/// Returns the part of the page's URL from '#' on that shows `target`.
Result<std::string> fragment_of_target(const std::string& target) {
  if (target.empty()) return std::string();
  std::error_code ignored;
  const bool is_link = target.find('#') != std::string::npos && !std::filesystem::exists(target, ignored);
  return is_link ? fragment_of_link(target) : fragment_of_scenario(target);
}

/// Reads the files, and checks them so that an error appears in the terminal. Returns them without their
/// directories.
Result<std::vector<NamedText>> read_recorded_files(const std::vector<std::string>& paths) {
  auto files = read_named_files(paths);
  if (!files) return files;
  if (files->size() == 1 && !Recording::recognizes(files->front().text)) {
    if (!files->front().is_whole)
      return fail(concat(paths.front(), ": a history may have at most ", kMaxTraceBytes >> 20U,
                         " MiB in the visualizer; use paxoscope check-history --html"));
    const auto history = histories::read_history_text(files->front().text, files->front().name, {});
    if (!history) return fail(history.error().text);
  } else if (const auto recording = Recording::open(*files); !recording) {
    return fail(recording.error().text);
  } else if ((*recording)->over_limit()) {
    print_safe_line(stderr, "paxoscope: warning: " + (*recording)->warnings().front());
  }
  for (NamedText& file : *files) file.name = std::filesystem::path(file.name).filename().string();
  return files;
}

native::SiteResponse private_response(unsigned status, const char* type, std::string body) {
  return {status,
          {{"Content-Type", type},
           {"X-Content-Type-Options", "nosniff"},
           {"Cache-Control", "no-store"},
           {"Cross-Origin-Resource-Policy", "same-origin"}},
          std::move(body)};
}

/// Answers the requests of public/files.js: /opened lists the files' names, and /opened/N is one of them.
std::optional<native::SiteResponse> opened_file_response(const std::vector<NamedText>& files,
                                                         const native::AccessToken& token,
                                                         std::string_view target) {
  const std::string_view path = target.substr(0, target.find('?'));
  if (files.empty() || (path != "/opened" && !path.starts_with("/opened/"))) return std::nullopt;
  if (!token.is_in(target))
    return private_response(403, "text/plain", "Open the URL that paxoscope open printed, with its token.\n");
  Json names = Json::array();
  for (size_t i = 0; i < files.size(); ++i) {
    if (path == concat("/opened/", i))
      return private_response(200, "application/octet-stream", files[i].text);
    names.push_back(files[i].name);
  }
  if (path == "/opened") return private_response(200, "application/json", json_line(names));
  return std::nullopt;
}

/// Starts a browser at `url`. If that is private, the caller must keep the returned file while it serves.
std::optional<RedirectFile> show_in_browser(const std::string& url, bool is_private) {
  std::optional<RedirectFile> redirect;
  if (is_private) {
    auto created = RedirectFile::create(url);
    if (!created) {
      print_safe_line(stderr, concat("paxoscope: ", created.error().text, "; open the URL above yourself"));
      return redirect;
    }
    redirect.emplace(std::move(*created));
  }
  if (!launch_browser(redirect ? redirect->path() : url))
    print_safe_line(stderr, "paxoscope: could not start a browser; open the URL above yourself");
  else if (redirect)
    print_safe_line(stderr, "If the browser reports a missing file, open the URL above yourself.");
  return redirect;
}

Result<std::string> listen_for_browser(native::SiteServer& server, std::optional<uint16_t> port) {
  auto url = server.listen(port.value_or(kFirstSitePort));
  for (uint16_t next = kFirstSitePort + 1; !url && !port && next <= kLastSitePort; ++next)
    url = server.listen(next);
  return url;
}

}  // namespace

int open_visualizer(const OpenArguments& arguments) {
  const std::vector<std::string>& targets = arguments.targets;
  const bool recorded = targets.size() > 1 || (targets.size() == 1 && holds_recorded_data(targets.front()));
  const auto files = recorded ? read_recorded_files(targets) : std::vector<NamedText>();
  if (!files) return bad_input(files.error().text);
  const auto fragment =
      recorded ? std::string("#opened") : fragment_of_target(targets.empty() ? "" : targets.front());
  if (!fragment) return bad_input(fragment.error().text);
  const auto directory = find_site();
  if (!directory) return bad_input(directory.error().text);

  const native::StaticSite site(*directory);
  const native::AccessToken token;
  native::SiteServer server([&](native::SiteRequest request) {
    // A service worker would outlast this command, and hide the next program that uses the port.
    if (request.path == "/service-worker.js") request.path = "/retired-worker.js";
    auto response = opened_file_response(*files, token, request.path);
    return response ? std::move(*response) : site.get(request);
  });
  const auto origin = listen_for_browser(server, arguments.port);
  if (!origin) return bad_input(origin.error().text + "; choose another port with --port");

  const std::string location = (recorded ? token.url_query() : "") + *fragment;
  say("Paxoscope is running at ", *origin, location, "   (press Ctrl-C to stop)");
  std::error_code ignored;
  const bool shows_file = recorded || (!targets.empty() && std::filesystem::exists(targets.front(), ignored));
  const auto redirect = arguments.no_browser ? std::nullopt : show_in_browser(*origin + location, shows_file);
  server.run();
  return kHeld;
}

}  // namespace paxoscope::command

#else

int paxoscope::command::open_visualizer(const OpenArguments&) {
  return bad_input(
      "this build cannot serve the site, because Boost's headers were not found; install libboost-dev and "
      "build again");
}

#endif
