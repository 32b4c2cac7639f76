#include "world/traitors.h"

#include <algorithm>
#include <array>
#include <utility>

namespace paxoscope {

namespace {

bool concern_same_messages(const StandingLie& one, const StandingLie& other) {
  return one.from == other.from && one.to == other.to && one.type == other.type;
}

bool has_lower_id(const TrayMessage& message, uint64_t id) {
  return message.info.id < id;
}

void hash_lie(const Lie& lie, Hasher& hasher) {
  hasher.add(lie.kind, lie.request.view(), lie.in_name_of);
}

void hash_standing_lie(const StandingLie& standing, Hasher& hasher) {
  hasher.add(standing.from, standing.to, standing.type.view());
  hash_lie(standing.lie, hasher);
}

/// Whether a sent message has arrived makes no difference to what its sender does next.
void hash_tray_message(const TrayMessage& message, Hasher& hasher) {
  hasher.add(message.info.from, message.info.to, message.digest,
             message.is_held() ? message.state : TrayState::sent, message.by_standing_lie);
  hash_lie(message.told, hasher);
}

}  // namespace

void Traitors::set_played(ServerId server, bool is_played) {
  played_ = is_played ? played_ | server_bit(server) : played_ & ~server_bit(server);
}

bool Traitors::has_room_for(const StandingLie& lie) const {
  return standing_lies_.size() < kMaxStandingLies ||
         std::any_of(standing_lies_.begin(), standing_lies_.end(),
                     [&](const StandingLie& old) { return concern_same_messages(old, lie); });
}

void Traitors::add_standing_lie(const StandingLie& lie) {
  std::erase_if(standing_lies_, [&](const StandingLie& old) { return concern_same_messages(old, lie); });
  standing_lies_.push_back(lie);
}

void Traitors::end_standing_lies(ServerId address) {
  std::erase_if(standing_lies_, [&](const StandingLie& lie) { return lie.from == address; });
}

size_t Traitors::waiting_count() const {
  return static_cast<size_t>(std::count_if(tray_.begin(), tray_.end(), [](const TrayMessage& message) {
    return message.state == TrayState::waiting;
  }));
}

const TrayMessage* Traitors::find(uint64_t message_id) const {
  const auto found = std::lower_bound(tray_.begin(), tray_.end(), message_id, has_lower_id);
  return found != tray_.end() && found->info.id == message_id ? &*found : nullptr;
}

TrayMessage* Traitors::find(uint64_t message_id) {
  return const_cast<TrayMessage*>(std::as_const(*this).find(message_id));
}

const TrayMessage* Traitors::find_same(ServerId from, ServerId to, uint64_t digest) const {
  const auto found = std::find_if(tray_.rbegin(), tray_.rend(), [&](const TrayMessage& message) {
    return message.digest == digest && message.info.from == from && message.info.to == to;
  });
  return found != tray_.rend() ? &*found : nullptr;
}

void Traitors::put(const TrayMessage& message) {
  if (TrayMessage* old = find(message.info.id))
    *old = message;
  else
    tray_.insert(std::lower_bound(tray_.begin(), tray_.end(), message.info.id, has_lower_id), message);
}

void Traitors::trim(Recorder* recorder) {
  std::array<size_t, 3> room = {kMaxSent, kMaxWithheldByStandingLies, kMaxHeld};
  for (size_t position = tray_.size(); position-- > 0;) {
    const TrayMessage& message = tray_[position];
    size_t& left = room[!message.is_held() ? 0 : message.by_standing_lie ? 1 : 2];
    if (left > 0) {
      --left;
      continue;
    }
    if (recorder != nullptr && message.state == TrayState::waiting) recorder->withheld(message.info);
    tray_.erase(tray_.begin() + static_cast<std::ptrdiff_t>(position));
  }
}

void Traitors::note_end(uint64_t message_id, TrayState end) {
  if (TrayMessage* message = find(message_id)) message->state = end;
}

void Traitors::add_to(Hasher& hasher) const {
  hasher.add(played_, standing_lies_.size());
  for (const StandingLie& lie : standing_lies_) hash_standing_lie(lie, hasher);
  for (const TrayMessage& message : tray_) {
    hasher.add(message.info.id);
    hash_tray_message(message, hasher);
  }
}

void Traitors::add_situation_to(ServerId address, Hasher& hasher) const {
  const bool is_played = contains(played_, address);
  hasher.add(is_played ? 2 : 1);
  for (const StandingLie& lie : standing_lies_)
    if (lie.from == address) hash_standing_lie(lie, hasher);
  // A sent message matters only to a played server, which repeats the user's choice for retransmissions.
  for (const TrayMessage& message : tray_)
    if (message.info.from == address && (is_played || message.is_held())) hash_tray_message(message, hasher);
}

}  // namespace paxoscope
