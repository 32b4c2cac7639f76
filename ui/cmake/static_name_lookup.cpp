// Restricts the static program to the two sources of host names that glibc contains. For any other source in
// /etc/nsswitch.conf it would load a library of the system, which may belong to another version of glibc.
#include <nss.h>

namespace {

[[gnu::constructor]] void use_built_in_name_lookup() {
  __nss_configure_lookup("hosts", "files dns");
}

}  // namespace
