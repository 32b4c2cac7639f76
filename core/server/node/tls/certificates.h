// Certificates for servers and their clients (NodeOptions::tls), made with an authority of one's own.
#pragma once

#include <string>

#include "base/result.h"

namespace paxoscope::native {

/// `folder` gets ca.pem and ca-key.pem, or has them from an earlier call. `hosts`: one host's names and numbers, with commas between.
/// A new folder in it, called like the first of them, gets what its server needs. The value is that folder.
Result<std::string> make_certificate(const std::string& folder, const std::string& hosts);

/// Like make_certificate(), but the certificate is valid only for a client, so its holder cannot act as a server.
Result<std::string> make_client_certificate(const std::string& folder, const std::string& name);

/// If `folder` holds a CA certificate that an earlier release made, adds the extensions that strict verification requires. The key,
/// name and expiry stay the same, so old and new certificates trust each other. Returns whether ca.pem was replaced.
Result<bool> upgrade_authority(const std::string& folder);

}  // namespace paxoscope::native
