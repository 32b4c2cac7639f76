#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <elf.h>

#include <array>
#include <cstring>
#include <string_view>

#include "supervisor/vdso_image.h"

// The three functions, 128 bytes apart. They are copied to the middle of the page, and never run here.
asm(R"(
  .pushsection .rodata
  .globl paxoscope_vdso_code
  .hidden paxoscope_vdso_code
  .balign 16
paxoscope_vdso_code:
.Lpaxoscope_vdso:
  # Leaves the run's time in rax and the ClockPage in r8, or jumps to the next label 9.
  .macro paxoscope_read_clock
  lea (.Lpaxoscope_vdso + 2048)(%rip), %r8
  decq 24(%r8)
  js 9f
  addq $1000, (%r8)
  mov (%r8), %rax
  .endm
  # Splits rax into seconds (rax) and nanoseconds (rdx).
  .macro paxoscope_split_time
  xor %edx, %edx
  mov $1000000000, %ecx
  div %rcx
  .endm

  # clock_gettime(edi, rsi). The mask has a bit for each clock that counts from 1970.
  paxoscope_read_clock
  mov 16(%r8), %rdx
  cmp $11, %edi
  ja 1f
  mov $0x921, %ecx
  bt %edi, %ecx
  cmovc 8(%r8), %rdx
1:add %rdx, %rax
  paxoscope_split_time
  mov %rax, (%rsi)
  mov %rdx, 8(%rsi)
  xor %eax, %eax
  ret
9:mov $228, %eax
  syscall
  ret

  # gettimeofday(rdi, rsi)
  .org .Lpaxoscope_vdso + 128
  test %rdi, %rdi
  jz 9f
  test %rsi, %rsi
  jnz 9f
  paxoscope_read_clock
  add 8(%r8), %rax
  paxoscope_split_time
  mov %rax, (%rdi)
  mov %edx, %eax
  xor %edx, %edx
  mov $1000, %ecx
  div %ecx
  mov %rax, 8(%rdi)
  xor %eax, %eax
  ret
9:mov $96, %eax
  syscall
  ret

  # time(rdi)
  .org .Lpaxoscope_vdso + 256
  paxoscope_read_clock
  add 8(%r8), %rax
  paxoscope_split_time
  test %rdi, %rdi
  jz 1f
  mov %rax, (%rdi)
1:ret
9:mov $201, %eax
  syscall
  ret

  .org .Lpaxoscope_vdso + 384
  .purgem paxoscope_read_clock
  .purgem paxoscope_split_time
  .popsection
)");

extern "C" const char paxoscope_vdso_code[384];

namespace paxoscope::testing::supervisor {
namespace {

constexpr size_t kVdsoCodeOffset = kPageBytes - 2048;
constexpr size_t kVdsoFunctionBytes = 128;
constexpr std::array<std::string_view, 3> kVdsoFunctions = {"__vdso_clock_gettime", "__vdso_gettimeofday",
                                                            "__vdso_time"};
static_assert(kReadingCost == 1000 && offsetof(ClockPage, readings_left) == 24);

struct VdsoVersion {
  Elf64_Verdef definition;
  Elf64_Verdaux name;
};

/// What glibc, musl and Go need in order to find the functions.
struct VdsoTables {
  Elf64_Ehdr header;
  std::array<Elf64_Phdr, 2> segments;
  std::array<Elf64_Dyn, 10> dynamic;
  std::array<Elf64_Sym, 4> symbols;
  std::array<uint32_t, 7> hash;
  std::array<VdsoVersion, 2> versions;
  std::array<Elf64_Versym, 4> symbol_versions;
  std::array<char, 96> names;
};
static_assert(sizeof(VdsoTables) <= kVdsoCodeOffset);

}  // namespace

void write_vdso_image(char* page) {
  VdsoTables tables = {};
  uint32_t names_end = 1;
  const auto add_name = [&](std::string_view name) {
    const uint32_t start = names_end;
    names_end += static_cast<uint32_t>(name.copy(&tables.names.at(start), name.size())) + 1;
    return start;
  };

  Elf64_Ehdr& header = tables.header;
  std::memcpy(header.e_ident, ELFMAG, SELFMAG);
  header.e_ident[EI_CLASS] = ELFCLASS64;
  header.e_ident[EI_DATA] = ELFDATA2LSB;
  header.e_ident[EI_VERSION] = header.e_version = EV_CURRENT;
  header.e_type = ET_DYN;
  header.e_machine = EM_X86_64;
  header.e_phoff = offsetof(VdsoTables, segments);
  header.e_ehsize = sizeof header;
  header.e_phentsize = sizeof(Elf64_Phdr);
  header.e_phnum = tables.segments.size();

  constexpr size_t kDynamic = offsetof(VdsoTables, dynamic);
  tables.segments = {{{PT_LOAD, PF_R | PF_X, 0, 0, 0, kPageBytes, kPageBytes, kPageBytes},
                      {PT_DYNAMIC, PF_R, kDynamic, kDynamic, kDynamic, sizeof tables.dynamic,
                       sizeof tables.dynamic, alignof(Elf64_Dyn)}}};
  // The first version is the library itself. The long numbers are the ELF hashes of the names.
  const uint32_t library = add_name("linux-vdso.so.1");
  constexpr uint32_t kToName = offsetof(VdsoVersion, name);
  tables.versions = {
      {{{VER_DEF_CURRENT, VER_FLG_BASE, 1, 1, 0xdeebfa1, kToName, sizeof(VdsoVersion)}, {library, 0}},
       {{VER_DEF_CURRENT, 0, 2, 1, 0x3ae75f6, kToName, 0}, {add_name("LINUX_2.6"), 0}}}};
  tables.symbol_versions = {0, 2, 2, 2};
  tables.dynamic = {{{DT_SONAME, {library}},
                     {DT_VERDEF, {offsetof(VdsoTables, versions)}},
                     {DT_VERDEFNUM, {tables.versions.size()}},
                     {DT_VERSYM, {offsetof(VdsoTables, symbol_versions)}},
                     {DT_HASH, {offsetof(VdsoTables, hash)}},
                     {DT_STRTAB, {offsetof(VdsoTables, names)}},
                     {DT_STRSZ, {sizeof tables.names}},
                     {DT_SYMTAB, {offsetof(VdsoTables, symbols)}},
                     {DT_SYMENT, {sizeof(Elf64_Sym)}},
                     {DT_NULL, {0}}}};
  for (size_t index = 0; index < kVdsoFunctions.size(); ++index) {
    Elf64_Sym& symbol = tables.symbols.at(index + 1);
    symbol.st_name = add_name(kVdsoFunctions.at(index));
    symbol.st_info = ELF64_ST_INFO(STB_GLOBAL, STT_FUNC);
    symbol.st_shndx = 1;  // Any section but "undefined" will do.
    symbol.st_value = kVdsoCodeOffset + index * kVdsoFunctionBytes;
    symbol.st_size = kVdsoFunctionBytes;
  }
  tables.hash = {1, 4, 1, 0, 2, 3, 0};  // One bucket and four symbols, of which 1, 2 and 3 form its chain.

  std::memcpy(page, &tables, sizeof tables);
  std::memcpy(page + kVdsoCodeOffset, paxoscope_vdso_code, sizeof paxoscope_vdso_code);
}

}  // namespace paxoscope::testing::supervisor

#endif
