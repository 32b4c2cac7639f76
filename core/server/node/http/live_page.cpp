#include "node/http/live_page.h"

#include "base/text.h"

namespace paxoscope::native {

namespace {

void insert_after(std::string& text, std::string_view anchor, std::string_view addition) {
  if (const size_t at = text.find(anchor); at != std::string::npos) text.insert(at + anchor.size(), addition);
}

/// The page has its policy both as a header and as a meta element, and browsers enforce both.
SiteResponse live_start_page(const StaticSite& site) {
  // When its own server stops, the page reads the trace from another server on this machine.
  constexpr std::string_view kConnectSources = "connect-src 'self'";
  constexpr std::string_view kOtherServers = " http://127.0.0.1:*/live";
  SiteResponse response = site.get({"/"});
  if (response.status != 200) return response;
  insert_after(response.body, kConnectSources, kOtherServers);
  insert_after(response.body, "<html", " data-live");
  std::erase_if(response.headers, [](const auto& header) {
    return header.first == "ETag" || header.first == "Access-Control-Allow-Origin";
  });
  for (auto& [name, value] : response.headers) {
    if (name != "Content-Security-Policy") continue;
    insert_after(value, kConnectSources, kOtherServers);
    // An embedded page answers its parent's questions, which would reveal the cluster's data to any site.
    value += "; frame-ancestors 'none'";
  }
  return response;
}

}  // namespace

SiteResponse text_response(unsigned status, const std::string& line) {
  return {status,
          {{"Content-Type", "text/plain; charset=utf-8"}, {"X-Content-Type-Options", "nosniff"}},
          line + "\n"};
}

SiteResponse live_page_file(const Result<std::filesystem::path>& directory, const SiteRequest& request) {
  if (!directory)
    return text_response(404,
                         concat("The live view needs the visualizer's files, but ", directory.error().text,
                                ".\nThen restart this program. Meanwhile, /live streams the cluster's trace, "
                                "and /keys/NAME on a server reads and writes keys."));
  const StaticSite site(*directory);
  const std::string_view path = request.path.substr(0, request.path.find('?'));
  return path == "/" || path == "/index.html" ? live_start_page(site) : site.get(request);
}

}  // namespace paxoscope::native
