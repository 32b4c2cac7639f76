// Says whether the supervisor can be compiled. Elsewhere, only virtual_time.cpp contains any code.
#pragma once

#ifndef PAXOSCOPE_HAS_SUPERVISOR
#if defined(__linux__) && defined(__x86_64__) && defined(__LP64__)
#define PAXOSCOPE_HAS_SUPERVISOR 1
#else
#define PAXOSCOPE_HAS_SUPERVISOR 0
#endif
#endif
