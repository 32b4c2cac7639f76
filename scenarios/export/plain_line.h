#pragma once
#include "base/plain_line.h"
