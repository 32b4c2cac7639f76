// Makes one deliberate mistake, to show that a sanitized test run would report it.
// Usage: sanitizer-canary use-after-free|overflow|data-race
#include <climits>
#include <string_view>
#include <thread>
#include <vector>

namespace {

int use_after_free() {
  std::vector<int> values(1);
  const int* volatile first = values.data();
  values.resize(1000);
  return *first;
}

int overflow() {
  const volatile int largest = INT_MAX;
  return largest + 1;
}

int data_race() {
  volatile int shared = 0;
  std::thread first([&shared] { shared = 1; });
  std::thread second([&shared] { shared = 2; });
  first.join();
  second.join();
  return shared;
}

}  // namespace

int main(int argc, char** argv) {
  const std::string_view mistake = argc == 2 ? argv[1] : "";
  if (mistake == "use-after-free") return use_after_free();
  if (mistake == "overflow") return overflow();
  if (mistake == "data-race") return data_race();
  return 2;
}
