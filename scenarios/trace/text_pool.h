#pragma once
#include "trace/text_pool.h"
