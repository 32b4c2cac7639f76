#include "ui/cli/browser.h"

#include <cstdlib>
#include <fstream>
#include <vector>

#include "base/words.h"
#include "engine/export/xml_text.h"
#include "node/platform/private_file.h"
#include "process/spawn.h"

namespace paxoscope::command {

namespace {

using BrowserCommand = std::vector<std::string>;

/// The commands to try, in order. The URL is appended to each.
std::vector<BrowserCommand> browser_commands() {
  std::vector<BrowserCommand> commands;
  // By convention, $BROWSER is a list of programs separated by colons.
  const char* chosen = std::getenv("BROWSER");
  for (const std::string& program : split_at(chosen != nullptr ? chosen : "", ':'))
    commands.push_back({program});
#ifdef __APPLE__
  commands.push_back({"open"});
#else
  if (std::getenv("WSL_DISTRO_NAME") != nullptr) {
    commands.push_back({"wslview"});
    commands.push_back({"rundll32.exe", "url.dll,FileProtocolHandler"});
  }
  // Without a display, xdg-open would start a text-mode browser.
  if (std::getenv("DISPLAY") != nullptr || std::getenv("WAYLAND_DISPLAY") != nullptr)
    commands.push_back({"xdg-open"});
#endif
  return commands;
}

}  // namespace

bool launch_browser(const std::string& url) {
  for (BrowserCommand& command : browser_commands()) {
    command.push_back(url);
    const testing::Launch launch{.arguments = std::move(command),
                                 .descriptors = {-1, -1, -1},
                                 .lifetime = testing::Launch::Lifetime::detached};
    if (testing::spawn_process(launch) >= 0) return true;
  }
  return false;
}

Result<RedirectFile> RedirectFile::create(const std::string& url) {
  auto directory = testing::TemporaryDirectory::create();
  if (!directory) return tl::unexpected<Error>(directory.error());
  RedirectFile file(std::move(*directory));
  if (!native::platform::make_private(file.path())) return fail("cannot create " + file.path());
  std::ofstream out(file.path());
  out << R"(<!doctype html><title>Paxoscope</title><meta http-equiv="refresh" content="0;url=)"
      << xml_escaped(url) << "\">\n";
  if (!out.flush()) return fail("cannot write " + file.path());
  return file;
}

}  // namespace paxoscope::command
