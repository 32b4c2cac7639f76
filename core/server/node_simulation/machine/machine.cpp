#include "node_simulation/machine/machine.h"

#include <utility>

#include "base/text.h"
#include "node_simulation/machine/bandwidth.h"
#include "trace/events.h"

namespace paxoscope::native::sim {

namespace {

MachineClock draw_clock(Rng& random) {
  const int64_t origin_us = random.between(kSecondUs, 1'000 * kSecondUs);
  return {origin_us, random.between(-5'000, 5'000)};
}

}  // namespace

Machine::Machine(const Surroundings& surroundings, MachineId id)
    : surroundings_(surroundings),
      id_(id),
      random_(surroundings.simulation.stream("machine", id)),
      disk_random_(surroundings.simulation.stream("disk latency", id)),
      clock_(draw_clock(random_)),
      disk_(surroundings.simulation, id),
      log_file_bytes_(one_of<uint64_t>(random_, {2'048, 8'192, 65'536})),
      disk_latency_(one_of<TimeUs>(random_, {200, 1'000, 4'000})),
      peer_port_(surroundings.network.add_port(id)),
      client_port_(surroundings.network.add_port(id)),
      library_port_(surroundings.network.add_port(id)) {}

PathCounters Machine::paths() const {
  PathCounters paths = earlier_paths_;
  if (host() != nullptr) paths += host()->paths();
  return paths;
}

// --- Starting

void Machine::start(Launch launch) {
  if (process_) return;
  launch_ = std::move(launch);
  enabled_ = true;
  if (!has_identity_ && !in_wrong_directory_ && surroundings_.recorder != nullptr)
    traced_cluster_ = surroundings_.recorder->cluster();
  start_process();
}

void Machine::start_process() {
  ++restarts_;
  surroundings_.network.power_on(id_);
  ProcessSetup setup{surroundings_.simulation,
                     surroundings_.network,
                     disk_,
                     clock_,
                     surroundings_.protocol,
                     id_,
                     ++processes_};
  setup.launch = launch_;
  setup.application = surroundings_.application;
  if (moved_ || launch_.join.port != 0) setup.at = address();
  if (has_identity_ && random_.chance_permille(500)) {
    surroundings_.simulation.count(FaultEffect::restarted_without_flags);
    setup.launch = {
        .settings = launch_.settings, .restore = launch_.restore, .found_without = launch_.found_without};
  }
  setup.client_port = client_port_;
  setup.library_port = library_port_;
  setup.log_file_bytes = log_file_bytes_;
  setup.draw_disk_latency = [this](size_t bytes) { return draw_disk_latency(bytes); };
  setup.trigger = [this](Trigger trigger) { surroundings_.trigger(id_, trigger); };
  setup.report = [this](Notice::Kind kind) { surroundings_.notify({kind, id_}); };
  setup.on_exit = [this](Exit exit, const std::string& reason) { on_exit(exit, reason); };
  if (surroundings_.recorder != nullptr) {
    setup.log = [this](const std::string& text) { log(text); };
    setup.observe = [this](const Host& host) {
      traced_server_ = host.identity().id;
      log(concat("server ", traced_server_, " is at ", text_of(host.address()), ": ",
                 describe(launch_.settings)));
      if (in_wrong_directory_) return std::make_unique<HostObserver>();
      return surroundings_.recorder->observe(host, traced_cluster_);
    };
  }
  process_ = std::make_unique<ServerProcess>(std::move(setup));
}

TimeUs Machine::draw_disk_latency(size_t bytes) {
  TimeUs latency = disk_random_.between(disk_latency_ / 2, disk_latency_ * 2);
  if (disk_random_.chance_permille(10)) latency *= 10;
  latency += transfer_time(bytes, surroundings_.disk_bytes_per_second);
  return extra_disk_latency_ == 0 ? latency : latency + disk_random_.between(0, extra_disk_latency_);
}

void Machine::restart_after(TimeUs downtime) {
  surroundings_.simulation.after(downtime, [this, restart = ++restarts_] {
    if (restart != restarts_) return;
    surroundings_.network.power_on(id_);
    if (enabled_ && !process_) start_process();
  });
}

void Machine::recover() {
  downtime_after_exit_ = 0;
  if (!process_) restart_after(0);
}

void Machine::change_address() {
  peer_port_ = surroundings_.network.add_port(id_);
  moved_ = true;
}

void Machine::wipe() {
  PAXO_ASSERT(!process_);
  disk_.wipe();
  enabled_ = has_identity_ = other_has_identity_ = in_wrong_directory_ = false;
  traced_server_ = 0;
}

void Machine::switch_directory() {
  PAXO_ASSERT(!process_);
  disk_.switch_directory();
  std::swap(has_identity_, other_has_identity_);
  in_wrong_directory_ = !in_wrong_directory_;
}

// --- Ending

void Machine::terminate(TimeUs downtime) {
  downtime_after_exit_ = downtime;
  if (process_) process_->terminate();
}

void Machine::kill(TimeUs downtime, Rng& random) {
  if (!process_) return;
  process_->kill(random);
  surroundings_.network.end_process(id_);
  remove_process(Exit::crashed, "it was killed");
  restart_after(downtime);
}

void Machine::lose_power(TimeUs downtime, Rng& random) {
  surroundings_.network.power_off(id_);
  if (process_) {
    process_->kill(random);
    remove_process(Exit::crashed, "the machine lost power");
  }
  disk_.lose_power(random);
  restart_after(downtime);
}

void Machine::on_exit(Exit exit, const std::string& reason) {
  surroundings_.network.end_process(id_);
  remove_process(exit, reason);
  if (exit == Exit::stopped)
    restart_after(downtime_after_exit_);
  else if (exit == Exit::disk_fault)
    restart_after(random_.between(50, 400) * kMillisecondUs);
  else
    enabled_ = false;
}

void Machine::remove_process(Exit exit, const std::string& reason) {
  if (surroundings_.recorder != nullptr) {
    log(concat("the process has ended", reason.empty() ? "" : ": ", reason));
    if (host() != nullptr && !in_wrong_directory_)
      trace(traces::stop_event(exit == Exit::crashed ? traces::StopReason::crash : traces::StopReason::exit));
  }
  has_identity_ = has_identity_ || process_->has_written();
  const ServerId server = has_identity_ && host() != nullptr ? host()->identity().id : 0;
  earlier_paths_ = paths();
  paused_ = false;
  process_.reset();
  surroundings_.notify({Notice::Kind::exited, id_, 0, exit, reason, server});
}

void Machine::set_paused(bool paused) {
  if (!process_ || std::exchange(paused_, paused) == paused) return;
  process_->set_paused(paused);
  if (surroundings_.recorder == nullptr || host() == nullptr || in_wrong_directory_) return;
  trace(paused ? traces::stop_event(traces::StopReason::pause)
               : traces::plain_event(traces::LineKind::resume));
}

// --- Recording

void Machine::trace(traces::TraceLine event) const {
  event.server = traced_server_;
  if (traced_server_ != 0) surroundings_.recorder->add(traced_cluster_, std::move(event));
}

void Machine::log(std::string_view text) const {
  if (surroundings_.recorder != nullptr) surroundings_.recorder->add_to_log(id_, text);
}

}  // namespace paxoscope::native::sim
