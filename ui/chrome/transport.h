#pragma once

#include "ui/chrome/control_bar.h"
