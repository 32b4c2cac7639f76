"""How the subcommands read their options' values. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import json
import subprocess
import unittest

from test_solve import PROGRAM, paxoscope


class OptionValues(unittest.TestCase):
    def test_a_leading_zero_does_not_make_a_number_octal(self):
        self.assertEqual(len(paxoscope("exam", "--count", "010", "--json").stdout.splitlines()), 10)
        self.assertEqual(len(paxoscope("exam", "--count=09", "--json").stdout.splitlines()), 9)
        for seed, read in (("010", 10), ("0", 0), ("00", 0)):
            report = json.loads(paxoscope("run", "leader-crash", "--seed", seed, "--until", "1ms", "--json").stdout)
            self.assertEqual(int(report["seed"]), read)

    def test_an_endless_line_on_standard_input_is_refused(self):
        for command in ("run --json --link -", "check-trace -", "check-history -", "solve logs -"):
            with self.subTest(command), open("/dev/zero", "rb") as endless:
                result = subprocess.run([PROGRAM, *command.split()], stdin=endless, capture_output=True, timeout=180)
                self.assertEqual(result.returncode, 2)

    def test_a_protocol_may_be_written_in_any_case(self):
        result = paxoscope("run", "leader-crash", "--protocol", "OmniPaxos", "--until", "1ms", "--json")
        self.assertEqual(json.loads(result.stdout)["protocol"], "omnipaxos")
