"""Tries one kind of system call after another, prints each result and its duration, and then runs store.py."""

import ctypes
import errno
import fcntl
import json
import multiprocessing
import os
import queue
import resource
import runpy
import select
import signal
import socket
import struct
import subprocess
import sys
import threading
import time
from pathlib import Path

libc = ctypes.CDLL(None, use_errno=True)
DELAY = 0.02
probes = []


def probe(function):
    probes.append(function)


def later(action, *arguments):
    threading.Timer(DELAY, action, arguments).start()


def timer_setting(first, interval=0):
    return struct.pack("4q", 0, int(interval * 1e9), 0, int(first * 1e9))


def raise_timeout(number, frame):
    raise TimeoutError


def interrupted(call, *arguments):
    signal.signal(signal.SIGALRM, raise_timeout)
    signal.setitimer(signal.ITIMER_REAL, DELAY)
    try:
        return call(*arguments)
    except TimeoutError:
        return "interrupted"


def with_pipe(wait):
    """Calls wait(descriptor, timeout) on an empty pipe, and again while another thread writes to it."""
    reader, writer = os.pipe()
    nothing = wait(reader, DELAY)
    later(os.write, writer, b"x")
    return [len(nothing), len(wait(reader, 5))]


@probe
def select_on_a_pipe():
    return with_pipe(lambda reader, timeout: select.select([reader], [], [], timeout)[0])


@probe
def poll_on_a_pipe():
    def wait(reader, timeout):
        poller = select.poll()
        poller.register(reader, select.POLLIN)
        return poller.poll(timeout * 1000)

    return with_pipe(wait)


@probe
def epoll_on_a_pipe():
    def wait(reader, timeout):
        with select.epoll() as poller:
            poller.register(reader, select.POLLIN)
            return poller.poll(timeout)

    return with_pipe(wait)


@probe
def eventfd():
    counter = os.eventfd(0)
    later(os.eventfd_write, counter, 7)
    return os.eventfd_read(counter)


@probe
def timerfd():
    timer = libc.timerfd_create(time.CLOCK_MONOTONIC, 0)
    libc.timerfd_settime(timer, 0, timer_setting(DELAY, DELAY), None)
    first = os.eventfd_read(timer)
    time.sleep(2.5 * DELAY)
    missed = os.eventfd_read(timer)
    time.sleep(1.5 * DELAY)
    libc.timerfd_settime(timer, 0, timer_setting(0), None)
    return [first, missed, select.select([timer], [], [], 0)[0]]


@probe
def posix_timer():
    timer = ctypes.c_void_p()
    libc.timer_create(time.CLOCK_REALTIME, None, ctypes.byref(timer))
    signal.signal(signal.SIGALRM, lambda *_: None)
    libc.timer_settime(timer, 0, timer_setting(DELAY), None)
    signal.pause()
    return libc.timer_delete(timer)


@probe
def write_to_a_full_pipe():
    reader, writer = os.pipe()
    sizes = []

    def drain():
        with open(reader, "rb") as file:
            sizes.append(len(file.read()))

    thread = threading.Timer(DELAY, drain)
    thread.start()
    sizes.append(os.write(writer, bytes(300_000)))
    os.close(writer)
    thread.join()
    return sizes


@probe
def socket_pair():
    near, far = socket.socketpair()
    later(far.sendall, b"hello")
    return near.recv(10).decode()


@probe
def file_lock():
    with open("lock", "w") as first, open("lock", "w") as second:
        fcntl.flock(first, fcntl.LOCK_EX)
        later(first.close)
        return fcntl.flock(second, fcntl.LOCK_EX)


@probe
def signal_ends_each_wait():
    reader, _ = os.pipe()
    waits = [
        (time.sleep, 5),
        (os.read, reader, 1),
        (select.select, [reader], [], []),
        (select.epoll().poll,),
        (threading.Event().wait,),
        (threading.Event().wait, 5),
    ]
    return sorted({interrupted(*wait) for wait in waits})


@probe
def ignored_signal_ends_no_wait():
    signal.signal(signal.SIGUSR1, signal.SIG_IGN)
    later(os.kill, os.getpid(), signal.SIGUSR1)
    return libc.usleep(int(2e6 * DELAY))


@probe
def signal_from_a_thread_reaches_the_main_thread():
    signal.signal(signal.SIGUSR1, raise_timeout)
    later(os.kill, os.getpid(), signal.SIGUSR1)
    try:
        return threading.Event().wait(5)
    except TimeoutError:
        return "interrupted"


@probe
def sigtimedwait():
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR2])
    nothing = signal.sigtimedwait([signal.SIGUSR2], DELAY)
    later(signal.pthread_kill, threading.get_ident(), signal.SIGUSR2)
    return [nothing, signal.sigtimedwait([signal.SIGUSR2], 5).si_pid == os.getpid()]


@probe
def child_process():
    script = f"sleep {DELAY} & wait; echo $$ $PPID; exit 3"
    with subprocess.Popen(["sh", "-c", script], stdout=subprocess.PIPE, text=True) as child:
        return [child.stdout.read() == f"{child.pid} {os.getpid()}\n", child.wait()]


@probe
def killed_children():
    results = []
    for number in (signal.SIGTERM, signal.SIGKILL):
        child = subprocess.Popen(["sleep", "5"], start_new_session=True)
        later(os.killpg, child.pid, number)
        results += [os.waitid(os.P_PID, child.pid, os.WEXITED | os.WNOWAIT).si_pid == child.pid, child.wait()]
    return results


@probe
def exec_from_a_thread():
    if (child := os.fork()) == 0:
        later(os.execv, "/bin/sh", ["sh", "-c", "exit 4"])
        time.sleep(5)
        os._exit(1)
    return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])


@probe
def main_thread_ends_first():
    if (child := os.fork()) == 0:
        later(os._exit, 5)
        libc.syscall(60, 0)  # exit, for one thread
    return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])


@probe
def semaphore_between_processes():
    semaphore = multiprocessing.get_context("fork").Semaphore(0)
    if (child := os.fork()) == 0:
        time.sleep(DELAY)
        semaphore.release()
        os._exit(0)
    return [semaphore.acquire(timeout=5), os.waitpid(child, 0)[0] == child]


@probe
def bad_arguments():
    def error(result):
        return errno.errorcode[ctypes.get_errno()] if result == -1 else result

    return [
        error(libc.write(2, None, 1)),
        error(libc.nanosleep(struct.pack("2q", 0, -1), None)),
        error(libc.poll(None, 1, 0)),
        error(libc.read(999, None, 1)),
        error(libc.kill(4_999_999, 0)),
    ]


def busy_until_set(action):
    flag = threading.Event()
    later(flag.set)
    while not flag.is_set():
        action()


@probe
def busy_clock():
    busy_until_set(time.time)


@probe
def busy_poll():
    busy_until_set(lambda: select.select([], [], [], 0))


@probe
def busy_yield():
    busy_until_set(os.sched_yield)


@probe
def busy_sleep():
    busy_until_set(lambda: time.sleep(0))


@probe
def busy_with_a_lock():
    lock, done = threading.Lock(), []

    def finish():
        with lock:
            done.append(True)

    later(finish)
    while not done:
        with lock:
            time.time()


@probe
def busy_pair_of_threads():
    there, back = queue.SimpleQueue(), queue.SimpleQueue()
    threading.Thread(target=lambda: [back.put(item) for item in iter(there.get, None)]).start()
    busy_until_set(lambda: (there.put(1), back.get()))
    there.put(None)


@probe
def cores():
    (allowed,) = (line for line in Path("/proc/self/status").read_text().splitlines() if "Cpus_allowed_list" in line)
    return [sorted(os.sched_getaffinity(0)), allowed.split()[1].isdigit()]


@probe
def noise():
    with open("/dev/urandom", "rb", buffering=0) as device:
        return [device.read(4).hex(), os.times(), time.process_time(), resource.getrusage(resource.RUSAGE_SELF)]


for function in probes if os.path.basename(os.getcwd()) == "n0" else []:
    start = time.monotonic()
    result = function()
    milliseconds = (time.monotonic() - start) * 1000
    print("probe", json.dumps([function.__name__, result, milliseconds]), file=sys.stderr)
runpy.run_path(str(Path(__file__).with_name("store.py")))
