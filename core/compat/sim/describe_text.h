// Forwards a header path of release 9676fd3.
#pragma once

#include "view/describe_text.h"
