// libFuzzer target: any bytes as a class list.
// Seeds: tests/fuzz/corpus/class_list. Run: fuzz-class_list -max_len=4096 tests/fuzz/corpus/class_list
#include "grading/class_list.h"

#include <cstdint>
#include <cstdlib>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const auto listed = paxoscope::grading::read_class_list({reinterpret_cast<const char*>(data), size});
  if (!listed && !listed.error().text.ends_with('.')) std::abort();
  if (!listed) return 0;
  size_t line = 0;
  for (const paxoscope::grading::ListedStudent& student : *listed) {
    if (student.name.empty() || student.line <= line || student.ids.empty() != student.number.empty())
      std::abort();
    line = student.line;
  }
  return 0;
}
