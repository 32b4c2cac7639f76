#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <elf.h>
#include <fcntl.h>
#include <unistd.h>

#include <cstring>
#include <vector>

#include "process/subprocess.h"
#include "supervisor/elf_symbols.h"

namespace paxoscope::testing::supervisor {
namespace {

/// Returns the elements in a range of the file, or none if it cannot be read.
template <class T>
std::vector<T> read_elf_table(const Descriptor& file, FileRange range) {
  constexpr uint64_t kMaxTableBytes = uint64_t{16} << 20;
  std::vector<T> table(range.size <= kMaxTableBytes ? range.size / sizeof(T) : 0);
  const size_t size = table.size() * sizeof(T);
  if (pread(file.number(), table.data(), size, static_cast<off_t>(range.offset)) !=
      static_cast<ssize_t>(size))
    table.clear();
  return table;
}

}  // namespace

std::optional<FileRange> find_exported_function(const std::string& path, std::string_view name) {
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  const auto header = read_elf_table<Elf64_Ehdr>(file, {0, sizeof(Elf64_Ehdr)});
  if (header.empty() || std::memcmp(header[0].e_ident, ELFMAG, SELFMAG) != 0) return std::nullopt;
  const auto sections =
      read_elf_table<Elf64_Shdr>(file, {header[0].e_shoff, header[0].e_shnum * sizeof(Elf64_Shdr)});

  for (const Elf64_Shdr& table : sections) {
    if (table.sh_type != SHT_DYNSYM || table.sh_link >= sections.size()) continue;
    const Elf64_Shdr& strings = sections[table.sh_link];
    std::vector<char> names = read_elf_table<char>(file, {strings.sh_offset, strings.sh_size});
    names.push_back('\0');
    for (const Elf64_Sym& symbol : read_elf_table<Elf64_Sym>(file, {table.sh_offset, table.sh_size})) {
      if (symbol.st_shndx == SHN_UNDEF || symbol.st_shndx >= sections.size() ||
          symbol.st_name >= names.size() || &names[symbol.st_name] != name)
        continue;
      const Elf64_Shdr& code = sections[symbol.st_shndx];
      return FileRange{symbol.st_value - code.sh_addr + code.sh_offset, symbol.st_size};
    }
  }
  return std::nullopt;
}

}  // namespace paxoscope::testing::supervisor

#endif
