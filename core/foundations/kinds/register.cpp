// The kind of the ABD register.
#include "kinds/kinds.h"
#include "replica/replica.h"

namespace paxoscope {
namespace {

constexpr const char* kRegisterInvariants[] = {"facts-hold",  "reads-fresh",       "stamps-unique",
                                               "stamps-grow", "acknowledged-held", "stamps-ordered",
                                               "linearizable"};

/// A read returns the value of the write that it found.
ShortText register_result(const News<Command>& news) {
  return news.value ? ShortText(parse_operation(news.value->label()).value) : ShortText();
}

}  // namespace

constinit const ProtocolKind kRegisterKind{.name = "register",
                                           .has_registers = true,
                                           .built_in_invariants = kRegisterInvariants,
                                           .clients = {.only_put_and_get = true,
                                                       .unique_values = true,
                                                       .result = register_result,
                                                       .waits_for = "a quorum"},
                                           .legend = {.ring = "quorum progress"}};

}  // namespace paxoscope
