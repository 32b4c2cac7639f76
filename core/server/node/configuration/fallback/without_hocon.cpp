// Replaces the HOCON reader in a build without cpp-hocon. TOML files and the file logger work as usual.
#include "node/configuration/hocon.h"
#include "node/configuration/settings.h"

namespace paxoscope::native {

namespace {

std::string hocon_unavailable(const std::string& name) {
  return name + ": this build cannot read HOCON, because it was built without cpp-hocon; " +
         "write the settings in TOML, in a file whose name ends in .toml";
}

}  // namespace

Result<Setting> settings_from_hocon(const std::string&, const std::string& name, const IsKey&) {
  return fail(hocon_unavailable(name));
}

Result<omnipaxos::Config> config_from_hocon(const std::string&, const std::string& name) {
  return fail(hocon_unavailable(name));
}

}  // namespace paxoscope::native
