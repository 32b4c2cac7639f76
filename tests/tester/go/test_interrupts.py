"""However the command ends, it leaves no process and no file."""

import signal

from command import CommandTest, load_tests, processes_with  # noqa: F401
from layouts import LAB, lab_files


class InterruptTest(CommandTest):
    def interrupt(self, lab, number, child, **variables):
        """Sends a signal to the command alone, once it has a child with this text in its command line."""
        process, temporary = self.start(lab, "--seeds", 1000, "--keep-going", **variables)
        with process:
            try:
                # Each child has the temporary directory among its arguments.
                self.wait_until(lambda: child in "\n".join(processes_with(str(temporary)).values()), "no child began")
            finally:
                process.send_signal(number)
            process.communicate()
        self.assertNotEqual(process.returncode, 0)
        if number != signal.SIGKILL:
            self.assertEqual(list(temporary.iterdir()), [])
        self.wait_until(lambda: not processes_with(str(temporary)), "a child has outlived the command")
        self.assertEqual(list(temporary.iterdir()), [])

    def test_an_endless_loop_does_not_outlive_the_command(self):
        signals = [signal.SIGINT, signal.SIGTERM, signal.SIGKILL]
        self.for_each(signals, lambda number: self.interrupt(LAB, number, "/raft /", bug="loops"))

    def test_a_build_does_not_outlive_the_command(self):
        def check(number):  # With an empty cache, the compiler runs for many seconds.
            self.interrupt(self.new_lab(lab_files(2025)), number, "/compile ", GOCACHE=str(self.new_directory()))

        self.for_each([signal.SIGINT, signal.SIGKILL], check)
