#include "node/register/register_settings.h"

#include <filesystem>

namespace paxoscope {

std::string register_directory_for(const std::string& json_file) {
  std::filesystem::path path(json_file);
  const bool default_name =
      path.extension() == ".json" && path.stem().string().starts_with("paxoscope-register-");
  return default_name ? path.replace_extension().string() : json_file + ".d";
}

}  // namespace paxoscope
