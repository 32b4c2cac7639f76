"""Each step of web/run.sh and tests/run.sh fails with a reason and advice, and can be tried again.

The scripts run in a copy, with a PATH that has only basic utilities and stand-ins. Nothing is installed or downloaded.
"""

import shutil

from test_configure import SOURCE, ScratchTest
from test_install_script import write_script

COPIED = (
    "web/run.sh web/serve.mjs web/check_address.mjs tests/run.sh tests/packages/dependencies.sh tests/tester/go/go.yml "
    "core/cmake/install-packages.sh core/cmake/binaryen.yml environment.yml package-lock.json CMakePresets.json"
)
UTILITIES = "cat cmp cp dirname env find grep mkdir rm sed sh touch"
CMAKE = """
    case $1 in
      --version) echo 'cmake version 3.25.1' ;;
      --preset)
        echo "configuring $*" >>calls
        [ "$FAILING" != configure ] || { echo 'CMake Error: a reason'; exit 1; }
        printf 'CMake Warning at x:\\n  a warning\\n-- Done\\n'
        mkdir -p build/web && touch build/web/build.ninja
        printf '%s\\n' PAXOSCOPE_WERROR_WITH:STRING= PAXOSCOPE_PUBLISHED_BUILD:PATH=x >build/web/CMakeCache.txt ;;
      --build) [ "$FAILING" != build ] || { echo 'clang: Killed'; exit 1; } ;;
    esac"""
# Like micromamba, this prints no error under --quiet, and leaves its settings behind when it fails.
MICROMAMBA = """
    case $* in *--quiet*) exec >/dev/null 2>&1 ;; esac
    while [ "$1" != --prefix ]; do shift; done
    mkdir -p "$2" && touch "$2/.mambarc"
    case $2 in */"$FAILING") echo 'Could not solve for environment specs' >&2; exit 1 ;; esac
    mkdir "$2/conda-meta\""""
# apt explains broken dependencies on its standard output.
APT_GET = """
    case $* in *"${FAILING:-nothing fails}"*) echo 'cmake : Depends: libuv1'; exit 100 ;; esac"""


class SetupTest(ScratchTest):
    def setUp(self) -> None:
        super().setUp()
        for name in COPIED.split():
            (self.directory / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(SOURCE / name, self.directory / name)
        self.bin = self.directory / "bin"
        self.stand_ins(cmake=CMAKE, ninja="", emcmake="", npm="", node="echo v18.0.0", python3="echo Python 3.11.2")
        self.stand_ins(uname="echo Linux x86_64", nproc="echo 2", id="echo 0")
        for name in UTILITIES.split():
            (self.bin / name).symlink_to(str(shutil.which(name)))

    def stand_ins(self, **bodies: str) -> None:
        for name, body in bodies.items():
            write_script(self.bin / name.replace("_", "-"), body)

    def run_command(self, *command: str, succeeds: bool, **variables: str) -> str:
        environment = {"PATH": str(self.bin), "HOME": str(self.directory), **variables}
        return self.output(*command, succeeds=succeeds, env=environment)

    def builds(self, **variables: str) -> str:
        return self.run_command("web/run.sh", "--build", succeeds=True, **variables)

    def fails(self, **variables: str) -> str:
        return self.run_command("web/run.sh", "--build", succeeds=False, **variables)

    def recipe(self, name: str, succeeds: bool, **variables: str) -> str:
        """Runs a function of dependencies.sh as the test runner does."""
        steps = f". core/cmake/install-packages.sh; . tests/packages/dependencies.sh; choose_package_source && {name}"
        return self.run_command("sh", "-c", steps, succeeds=succeeds, **variables)


class ToolsTest(SetupTest):
    def test_every_missing_program_is_named_with_a_remedy(self) -> None:
        for name in ("cmake", "ninja", "python3", "node", "emcmake"):
            (self.bin / name).unlink()
        errors = self.fails(PAXOSCOPE_PACKAGES="none")
        self.assertRegex(errors, "not found: cmake ninja python3 node emcmake .* micromamba.* PAXOSCOPE_PACKAGES=conda")
        self.assertNotIn("emcmake", self.fails(EMSDK="emsdk"))
        self.assertIn("gcc-c++ with dnf", self.run_command("tests/run.sh", succeeds=False))

    def test_settings_that_cannot_work_are_refused(self) -> None:
        self.assertIn("Neither micromamba, mamba nor conda was found", self.fails(PAXOSCOPE_PACKAGES="conda"))
        self.assertIn("has no apt-get", self.fails(PAXOSCOPE_PACKAGES="apt"))
        self.assertIn("must be apt, conda or none", self.fails(PAXOSCOPE_PACKAGES="dnf"))
        self.assertIn("PAXOSCOPE_JOBS is 'all'", self.fails(PAXOSCOPE_JOBS="all"))

    def test_an_old_program_is_named_with_its_path(self) -> None:
        self.stand_ins(python3="echo Python 3.9.2", node="echo v16.20.2", **{"g++": ""})
        errors = self.run_command("tests/run.sh", succeeds=False)
        self.assertIn(f"python3 3.11 or later is needed, but {self.bin}/python3 --version says: Python 3.9.2", errors)
        self.assertRegex(self.fails(), "node 18.0 or later is needed.* v16.20.2 Put a newer one first on the PATH")
        self.stand_ins(cmake="echo cmake version 3.22.1")
        self.assertIn("cmake 3.25 or later is needed", self.fails())

    def test_a_build_directory_that_cannot_be_made_is_reported(self) -> None:
        (self.directory / "build").touch()
        for script in ("web/run.sh", "tests/run.sh"):
            self.assertIn(f"Cannot write to {self.directory}/build. Make", self.run_command(script, succeeds=False))

    def test_npm_fails_and_is_tried_again(self) -> None:
        self.stand_ins(npm='mkdir -p node_modules; echo "npm error $FAILING"; [ -z "$FAILING" ]')
        errors = self.recipe("provide_node_modules", False, FAILING="ENOTFOUND")
        self.assertRegex(errors, "ENOTFOUND npm could not install the test tools.* npm_config_registry")
        self.assertEqual(self.recipe("provide_node_modules", True), "npm error")


class AptTest(SetupTest):
    def setUp(self) -> None:
        super().setUp()
        self.stand_ins(apt_get=APT_GET, dpkg="", dpkg_query="exit 1", getconf="", cut="")

    def test_a_failed_installation_shows_the_reason(self) -> None:
        errors = self.fails(FAILING=" install ")
        self.assertRegex(errors, "Depends: libuv1 apt could not install .*: cmake .* PAXOSCOPE_PACKAGES=conda")
        self.builds()

    def test_a_failed_update_is_reported_and_survived(self) -> None:
        self.assertIn("package lists could not be updated", self.builds(FAILING="update"))

    def test_a_user_without_root_gets_the_command_for_root(self) -> None:
        command = "as root.*: apt-get update && apt-get install --no-install-recommends cmake "
        self.stand_ins(id="echo 1000")
        self.assertRegex(self.fails(), f"no sudo.* {command}")
        self.stand_ins(sudo="echo 'not in the sudoers file' >&2; exit 1")
        self.assertRegex(self.fails(), f"not in the sudoers file.* {command}")


class CondaTest(SetupTest):
    def setUp(self) -> None:
        super().setUp()
        self.stand_ins(micromamba=MICROMAMBA)
        self.environments = self.directory / ".cache/paxoscope/conda"

    def test_each_environment_shows_the_reason_and_is_tried_again(self) -> None:
        for name in ("build", "binaryen"):
            errors = self.fails(FAILING=name)
            self.assertRegex(errors, f"Could not solve .* could not create the environment \\S+/{name} .* try again")
        self.builds()
        errors = self.recipe("provide_go", False, FAILING="go")
        self.assertRegex(errors, "Could not solve .* Go 1.22 or later on the PATH")
        self.recipe("provide_go", True)

    def test_what_an_interrupted_attempt_left_is_replaced_but_other_files_are_not(self) -> None:
        (self.environments / "build").mkdir(parents=True)
        (self.environments / "build/.mambarc").touch()
        (self.environments / "build/notes.txt").touch()
        self.assertIn("is not a conda environment. Move it", self.fails())
        (self.environments / "build/notes.txt").unlink()
        self.builds()

    def test_arm_linux_gets_everything_but_emscripten(self) -> None:
        self.stand_ins(uname="echo Linux aarch64")
        (self.bin / "emcmake").unlink()
        self.assertRegex(self.fails(), "no Emscripten for ARM Linux.* EMSDK")
        self.builds(EMSDK="emsdk")
        packages = (self.environments / "build/paxoscope.yml").read_text()
        self.assertIn("- ninja", packages)
        self.assertNotIn("- emscripten", packages)


class SiteTest(SetupTest):
    def configurations(self) -> list[bool]:
        """Returns, for each time that CMake configured the site, whether it started afresh."""
        return ["--fresh" in call for call in (self.directory / "calls").read_text().splitlines()]

    def test_errors_and_warnings_of_the_configuration_are_shown(self) -> None:
        self.assertRegex(self.fails(FAILING="configure"), "a reason The site could not be configured.* try again")
        self.assertIn("CMake Warning at x: a warning == Building", self.builds())

    def test_a_failed_build_continues_unless_another_emscripten_is_chosen(self) -> None:
        self.assertRegex(self.fails(FAILING="build"), "Killed The site could not be built.* PAXOSCOPE_JOBS=1")
        self.fails(FAILING="build")
        self.assertEqual(self.configurations(), [True])
        self.builds(EMSDK="emsdk")
        self.builds(EMSDK="emsdk")
        self.assertEqual(self.configurations(), [True, True])

    def test_another_copy_of_imgui_takes_effect(self) -> None:
        for directory in ("", "copy", "copy"):
            self.builds(PAXOSCOPE_IMGUI_DIR=directory)
        self.assertEqual(self.configurations(), [True, False])

    def test_an_unusable_address_is_reported_before_the_build(self) -> None:
        node = self.output("node", "-p", "process.execPath")
        self.stand_ins(node=f'exec "{node}" --require ./refuse.cjs "$@"')
        (self.directory / "refuse.cjs").write_text("""
            require('net').Server.prototype.listen = function() {
              this.emit('error', Object.assign(new Error(process.env.FAILING), {code: process.env.FAILING}));
            };""")
        for code, advice in (("EACCES", "0 for any free port"), ("EADDRNOTAVAIL", "Give --host an address")):
            errors = self.run_command("web/run.sh", succeeds=False, FAILING=code)
            self.assertRegex(errors, rf"^web/run.sh: cannot listen on port 8080 of 127.0.0.1 \({code}\).* {advice}")
        self.assertFalse((self.directory / "calls").exists())
