// Forwards to future_selection.h.
#pragma once

#include "ui/views/shadow/future_selection.h"
