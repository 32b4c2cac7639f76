// Forwards a header path of release 9676fd3.
#pragma once

#include "history/linearizability.h"
