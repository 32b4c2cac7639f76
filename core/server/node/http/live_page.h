// The visualizer's files as the live view serves them.
#pragma once

#include <filesystem>

#include "base/result.h"
#include "node/site/static_site.h"

namespace paxoscope::native {

/// Answers like StaticSite, but marks the start page so that it opens /live. If `directory` is an error, the
/// response explains how to get a site.
SiteResponse live_page_file(const Result<std::filesystem::path>& directory, const SiteRequest& request);

/// Returns a plain-text response with one line.
SiteResponse text_response(unsigned status, const std::string& line);

}  // namespace paxoscope::native
