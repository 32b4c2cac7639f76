// Linking this program shows that the web server of `paxoscope open` needs neither OpenSSL nor the rest of
// core/server/node.
#include "node/http/site_server.h"

int main() {
  using namespace paxoscope::native;
  SiteServer server([](const SiteRequest&) { return SiteResponse{}; });
  return server.listen(0) ? 0 : 1;
}
