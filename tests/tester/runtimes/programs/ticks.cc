// A node in C++ whose threads print what could differ between two runs. It refuses every request.
#include <unistd.h>
#include <x86intrin.h>

#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <future>
#include <iostream>
#include <mutex>
#include <random>
#include <string>
#include <thread>

namespace {

std::string field(const std::string& line, const std::string& name) {
  const size_t start = line.find('"' + name + "\":") + name.size() + 3;
  return line.substr(start, line.find_first_of(",}", start) - start);
}

void answer(const std::string& line) {
  const char* type = field(line, "type") == "\"init\"" ? "\"init_ok\"" : "\"error\",\"code\":11";
  std::cout << "{\"src\":" << field(line, "dest") << ",\"dest\":" << field(line, "src")
            << ",\"body\":{\"type\":" << type << ",\"in_reply_to\":" << field(line, "msg_id") << "}}"
            << std::endl;
}

void tick() {
  std::random_device device;
  std::mutex mutex;
  std::condition_variable never;
  std::unique_lock<std::mutex> lock(mutex);
  for (;;) {
    never.wait_for(lock, std::chrono::milliseconds(200 + device() % 100));
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    std::fprintf(stderr, "tick %ld %u %llu %d %p\n", now / std::chrono::milliseconds(1), device(), __rdtsc(),
                 getpid(), static_cast<void*>(&device));
  }
}

}  // namespace

int main() {
  std::thread(tick).detach();
  for (std::string line; std::getline(std::cin, line);) std::async(std::launch::async, answer, line).get();
}
