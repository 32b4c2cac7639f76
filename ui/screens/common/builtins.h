// Lookups in the table of built-in scenarios.
#pragma once

#include "scenarios/builtin.h"
