#include "node/site/static_site.h"

#include <algorithm>
#include <fstream>
#include <optional>

#include "base/percent_decoding.h"
#include "node/site/request_headers.h"

namespace paxoscope::native {

namespace {

// The same policy as in web/serve.mjs. tests/subcommands compares the two servers' headers.
constexpr const char* kSitePolicy =
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data:; "
    "font-src 'self'; connect-src 'self'; worker-src 'self'; manifest-src 'self'; base-uri 'none'; "
    "form-action 'none'; require-trusted-types-for 'script'; trusted-types paxoscope";
constexpr std::string_view kSitePlainText = "text/plain; charset=utf-8";
constexpr std::string_view kSiteReferenceFiles[] = {"glossary.txt", "sheets.txt", "search-topics.txt"};

constexpr std::pair<std::string_view, std::string_view> kSiteMediaTypes[] = {
    {".html", "text/html; charset=utf-8"},
    {".js", "text/javascript"},
    {".mjs", "text/javascript"},
    {".css", "text/css"},
    {".wasm", "application/wasm"},
    {".svg", "image/svg+xml"},
    {".png", "image/png"},
    {".gif", "image/gif"},
    {".json", "application/json"},
    {".jsonl", "application/jsonl"},
    {".webmanifest", "application/manifest+json"},
    {".xml", "application/xml"},
    {".txt", kSitePlainText},
    {".ts", kSitePlainText},
    {".toml", kSitePlainText},
};

/// Content codings and the suffixes of their precompressed files, the best one first.
constexpr std::pair<std::string_view, const char*> kSiteEncodings[] = {{"br", ".br"}, {"gzip", ".gz"}};

/// Returns an empty string for a file that is not part of a site.
std::string_view site_media_type(const std::filesystem::path& file) {
  for (const auto& [suffix, type] : kSiteMediaTypes)
    if (file.extension() == suffix) return type;
  return {};
}

/// Returns the file that a request path names, relative to the site. Refuses paths that could leave the site.
std::optional<std::filesystem::path> site_relative_path(std::string_view path) {
  std::optional<std::string> name = decode_percent(path.substr(0, path.find('?')));
  if (!path.starts_with('/') || !name || name->find('\0') != std::string::npos) return std::nullopt;
  if (name->ends_with('/')) *name += "index.html";
  std::filesystem::path relative = std::filesystem::path(*name).relative_path();
  for (const std::filesystem::path& part : relative)
    if (part == "..") return std::nullopt;
  return relative;
}

struct SiteFile {
  std::filesystem::path path;
  std::filesystem::file_time_type modified;
  uintmax_t size = 0;
};

/// Returns nothing unless `path` is a regular file.
std::optional<SiteFile> stat_site_file(const std::filesystem::path& path) {
  std::error_code time_error, size_error;
  SiteFile file{path, std::filesystem::last_write_time(path, time_error),
                std::filesystem::file_size(path, size_error)};
  if (time_error || size_error) return std::nullopt;
  return file;
}

SiteResponse site_not_found() {
  return {404, {{"Content-Type", "text/plain"}}, "Not found\n"};
}

}  // namespace

SiteResponse StaticSite::get(const SiteRequest& request) const {
  const auto relative = site_relative_path(request.path);
  const std::string_view type = relative ? site_media_type(*relative) : std::string_view();
  if (type.empty()) return site_not_found();
  auto file = stat_site_file(root_ / *relative);
  if (!file) return site_not_found();

  const auto modified = static_cast<long long>(file->modified.time_since_epoch().count());
  const std::string etag = "W/\"" + std::to_string(modified) + "-" + std::to_string(file->size) + "\"";
  SiteResponse response;
  response.headers = {{"Content-Type", std::string(type)},
                      {"Content-Security-Policy", kSitePolicy},
                      {"X-Content-Type-Options", "nosniff"},
                      {"Referrer-Policy", "no-referrer"},
                      {"Cache-Control", "no-cache"},
                      {"Vary", "accept-encoding"},
                      {"ETag", etag}};
  // A sandboxed iframe fetches the site cross-origin. Plain text that the page does not fetch is left out,
  // because a build directory has text files that name local paths.
  if (type != kSitePlainText || std::ranges::count(kSiteReferenceFiles, relative->filename().string()) != 0)
    response.headers.emplace_back("Access-Control-Allow-Origin", "*");
  if (matches_etag(request.if_none_match, etag)) {
    response.status = 304;
    return response;
  }

  const SiteFile original = *file;
  std::string_view chosen_encoding;
  // A compressed file wins a tie with the original, and loses one with a better compression.
  int weight_to_beat = std::max(encoding_weight(request.accept_encoding, "identity") - 1, 0);
  for (const auto& [encoding, suffix] : kSiteEncodings) {
    const int weight = encoding_weight(request.accept_encoding, encoding);
    if (weight <= weight_to_beat) continue;
    auto compressed = stat_site_file(original.path.string() + suffix);
    if (!compressed || compressed->modified < original.modified) continue;
    file = std::move(compressed);
    chosen_encoding = encoding;
    weight_to_beat = weight;
  }
  if (!chosen_encoding.empty()) response.headers.emplace_back("Content-Encoding", chosen_encoding);
  response.body.resize(file->size);
  std::ifstream stream(file->path, std::ios::binary);
  if (!stream.read(response.body.data(), static_cast<std::streamsize>(file->size))) return site_not_found();
  response.status = 200;
  return response;
}

}  // namespace paxoscope::native
