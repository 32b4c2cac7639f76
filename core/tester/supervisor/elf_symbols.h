// Finds a function in a shared library's file.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace paxoscope::testing::supervisor {

struct FileRange {
  uint64_t offset = 0, size = 0;
};

/// Returns where the code of an exported function lies in a 64-bit ELF file, which may be damaged.
std::optional<FileRange> find_exported_function(const std::string& path, std::string_view name);

}  // namespace paxoscope::testing::supervisor
