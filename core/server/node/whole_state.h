// For states that fit into memory twice: saved and restored in one go.
#pragma once

#include <memory>
#include <string>

#include "node/storage.h"
#include "replica/codec.h"

namespace paxoscope {

/// `value` has `fields` (replica/codec.h), or is a list of such.
template <class V>
std::unique_ptr<Parts> parts_of(const V& value) {
  class Whole final : public Parts {
   public:
    explicit Whole(std::string bytes) : bytes_(std::move(bytes)) {}
    std::string next() override {
      std::string part = bytes_.substr(at_, kMostBytes / 8);
      at_ += part.size();
      return part;
    }

   private:
    std::string bytes_;
    size_t at_ = 0;
  };
  ByteWriter bytes;
  bytes.value(value);
  return std::make_unique<Whole>(bytes.take());
}

/// False: the parts are of something else.
template <class V>
bool read_parts(Parts& parts, V& value) {
  std::string bytes;
  for (std::string part = parts.next(); !part.empty(); part = parts.next()) bytes += part;
  Reader in(bytes);
  in.value(value);
  return in.done();
}

}  // namespace paxoscope
