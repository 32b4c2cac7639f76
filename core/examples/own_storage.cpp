// An own storage: each write is a file of its own, in a folder. A server waits here for its disk, which the usual storage
// (node/file_storage.h) never does. Type a line in any of three terminals: ./own_storage 1, and likewise 2 and 3.
#include <filesystem>
#include <iostream>
#include <set>
#include <thread>

#include <fcntl.h>
#include <unistd.h>

#include <paxoscope/node/node.h>
#include <paxoscope/protocols.h>

class FolderOfWrites final : public paxoscope::Storage {
 public:
  explicit FolderOfWrites(std::filesystem::path folder) : folder_(std::move(folder)) { std::filesystem::create_directories(folder_); }

  paxoscope::Result<void, paxoscope::StorageError> load(
      const std::function<paxoscope::Result<void>(std::string_view bytes, bool everything)>& visit) override {
    for (const auto& file : std::filesystem::directory_iterator(folder_))
      if (file.path().extension() != ".new") files_.insert(file.path());
    for (const auto& file : files_) {
      std::string bytes(std::filesystem::file_size(file), '\0');
      const int descriptor = ::open(file.c_str(), O_RDONLY);
      const bool whole = ::read(descriptor, bytes.data(), bytes.size()) == static_cast<ssize_t>(bytes.size());
      ::close(descriptor);
      if (!whole || !visit(bytes, file.extension() == ".all")) return tl::unexpected<paxoscope::StorageError>({file.string() + " is damaged"});
    }
    return {};
  }
  void begin(std::string everything, Done done) override {
    const std::set<std::filesystem::path> older = files_;
    done(save(everything, ".all"));
    for (const auto& file : older) std::filesystem::remove(file), files_.erase(file);
  }
  void write(std::string changes, Done done) override { done(save(changes, ".more")); }
  void rest(Done done) override { done({}); }
  size_t room() const override { return files_.size() < 1'000 ? SIZE_MAX : 0; }

 private:
  /// It counts once it has its name.
  paxoscope::Result<void, paxoscope::StorageError> save(const std::string& bytes, const char* ending) {
    const uint64_t last = files_.empty() ? 1'000'000'000 : std::stoull(files_.rbegin()->stem());
    const std::filesystem::path file = folder_ / (std::to_string(last + 1) + ending);
    const int descriptor = ::open((folder_ / "writing.new").c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0600);
    const bool written = ::write(descriptor, bytes.data(), bytes.size()) == static_cast<ssize_t>(bytes.size()) && ::fsync(descriptor) == 0;
    ::close(descriptor);
    const int names = ::open(folder_.c_str(), O_RDONLY);
    const bool named = written && ::rename((folder_ / "writing.new").c_str(), file.c_str()) == 0 && ::fsync(names) == 0;
    ::close(names);
    if (!named) return tl::unexpected<paxoscope::StorageError>({file.string() + " cannot be written"});
    files_.insert(file);
    return {};
  }

  std::filesystem::path folder_;
  std::set<std::filesystem::path> files_;  ///< in the order in which they were written
};

/// The state is how many lines there were.
struct Lines final : paxoscope::StateMachine<std::string> {
  std::string apply(paxoscope::LogIndex, const std::string& line) override { return std::to_string(++count) + " " + line; }
  std::unique_ptr<paxoscope::Parts> snapshot() override { return paxoscope::parts_of(count); }
  paxoscope::Result<void> restore(paxoscope::Parts& parts) override {
    return paxoscope::read_parts(parts, count) ? paxoscope::Result<void>() : paxoscope::fail("the snapshot does not contain a number");
  }
  uint64_t count = 0;
};

int main(int count, char** arguments) {
  if (count != 2) return 2;
  paxoscope::NodeOptions options;
  options.id = static_cast<paxoscope::ServerId>(std::atoi(arguments[1]));
  options.servers = {{1, "127.0.0.1", 7401}, {2, "127.0.0.1", 7402}, {3, "127.0.0.1", 7403}};
  Lines lines;
  const auto node = paxoscope::Node<std::string>::open(paxoscope::server_protocols(), options, lines,
                                                       std::make_unique<FolderOfWrites>(std::string("lines-") + arguments[1]));
  if (!node) return std::cerr << node.error().text << std::endl, 1;
  std::thread([&] {
    for (std::string line; std::getline(std::cin, line);)
      (*node)->post([&, line] { (*node)->propose(line, [](const paxoscope::Ending& ending) { std::cout << ending.text << std::endl; }); });
    (*node)->stop();
  }).detach();
  return (*node)->run() ? 0 : 1;
}
