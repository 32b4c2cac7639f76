// The manual shortens builds with an explicit instantiation of Driver, so every member must compile in one.
#include "library/driver.h"
#include "tests/library/key_value.h"

using test_library::KeyValue;

extern template class paxoscope::omnipaxos::Driver<KeyValue>;
template class paxoscope::omnipaxos::Driver<KeyValue>;
