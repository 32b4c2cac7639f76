#include "node/register/configured_register.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <utility>

#include "base/text.h"
#include "node/platform/private_file.h"

namespace paxoscope::native {

namespace {

/// Release 94a3fe2 ignored the JSON file and counted timestamps from 1 again. A write that it acknowledged is
/// newer than the file's value, although its timestamp may be lower and this server may have missed it. The
/// result is below every real timestamp, because no server has id 0, and keeps the files' values in order.
quorum_register::Stamp below_all_writes(const quorum_register::Stamp& stamp) {
  const quorum_register::Writer& writer = stamp.writer;
  const auto number = static_cast<uint32_t>(std::min<uint64_t>(stamp.number, UINT32_MAX));
  return {
      1, {0, number, writer.server << 25 | (writer.incarnation & 0x1fU) << 20 | (writer.counter & 0xfffffU)}};
}

}  // namespace

Result<std::unique_ptr<ConfiguredRegister>> ConfiguredRegister::open(const RegisterSettings& settings,
                                                                     Warn warn) {
  std::unique_ptr<ConfiguredRegister> protocol(new ConfiguredRegister(settings, std::move(warn)));
  if (const Result<void> read = protocol->read_json_file(); !read) return fail(read.error().text);
  return protocol;
}

ConfiguredRegister::~ConfiguredRegister() {
  if (lock_ >= 0) ::close(lock_);
}

Result<void> ConfiguredRegister::read_json_file() {
  constexpr uintmax_t kMaxFileBytes = uintmax_t{8} << 20;
  const std::string& path = settings_.json_file;
  if (path.empty()) return {};
  lock_ = ::open((path + ".lock").c_str(), O_RDONLY | O_CLOEXEC);
  if (lock_ >= 0 && ::flock(lock_, LOCK_EX | LOCK_NB) != 0)
    return fail(path + " is in use by another server");
  std::error_code error;
  const uintmax_t size = std::filesystem::file_size(path, error);
  if (error == std::errc::no_such_file_or_directory) return {};
  if (error) return fail(concat("cannot read ", path, ": ", error.message()));
  if (size > kMaxFileBytes) return fail(path + " was left unchanged: it is too large to be a register file");
  std::string text(size, '\0');
  if (!std::ifstream(path, std::ios::binary).read(text.data(), static_cast<std::streamsize>(size)))
    return fail("cannot read " + path);
  Result<KeyedRegisterValues> values = parse_register_file(text);
  if (!values) return fail(concat(path, " was left as it is: ", values.error().text));
  imported_ = std::move(*values);
  if (!platform::make_private(path))
    warn_("other users can read " + path + "; ask its owner to run chmod 600 on it");
  return {};
}

std::vector<const Protocol<Payload>*> ConfiguredRegister::replace_in(NodeCore::Protocols protocols) const {
  std::vector<const Protocol<Payload>*> all(protocols.begin(), protocols.end());
  for (const Protocol<Payload>*& protocol : all)
    if (std::string_view(protocol->info().id) == info().id) protocol = this;
  return all;
}

void ConfiguredRegister::configure(NodeOptions& options) const {
  if (settings_.read_quorum != 0) options.read_quorum = settings_.read_quorum;
  if (settings_.write_quorum != 0) options.write_quorum = settings_.write_quorum;
}

Result<std::unique_ptr<Replica<Payload>>> ConfiguredRegister::start(const Start& start,
                                                                    const Durable<Payload>& durable) const {
  auto replica = PayloadRegisterProtocol::start(start, durable);
  if (replica) replica_ = static_cast<const PayloadRegisterReplica*>(replica->get());
  return replica;
}

void ConfiguredRegister::prepare(quorum_register::Config& config, KeyedRegisterValues& values) const {
  if (settings_.read_local) config.reads = quorum_register::Reads::local;
  if (settings_.one_at_a_time) config.max_running = 1;
  if (imported_) import_into(values);
}

/// The import becomes durable with the server's first write, and repeating it changes nothing. A crash at
/// any point therefore loses nothing.
void ConfiguredRegister::import_into(KeyedRegisterValues& values) const {
  if (values.incarnation == 0) {
    values = *imported_;
    return;
  }
  values.incarnation = std::max(values.incarnation, imported_->incarnation);
  const auto* in_file = imported_->find(kRegisterKey);
  if (in_file == nullptr || in_file->written.stamp.number == 0) return;
  const quorum_register::Stamp stamp = below_all_writes(in_file->written.stamp);
  const auto* held = values.find(kRegisterKey);
  if (held == nullptr || held->written.stamp < stamp) {
    (values.at(kRegisterKey) = *in_file).written.stamp = stamp;
  } else if (held->written.stamp.writer.server != 0 && held->written.stamp < in_file->written.stamp) {
    warn_("the value in " + settings_.json_file +
          " is not used, because the data directory has a later write; the file is unchanged");
  }
}

}  // namespace paxoscope::native
