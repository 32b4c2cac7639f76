"""The scripts that publish a release, with stand-ins for gh and npm that record their arguments."""

import json
import os
import tarfile
from unittest import mock

from test_configure import ScratchTest
from test_install_script import PACKAGING, VERSION, make_release, write_script

MAC_ARCHIVES = [f"paxoscope-cli-1.2.3-darwin-{processor}.tar.gz" for processor in ("arm64", "x64")]


class StandInTest(ScratchTest):
    def setUp(self):
        super().setUp()
        self.packages = self.directory / "packages"
        (self.packages / "registry").mkdir(parents=True)
        self.log = self.directory / "calls"

    def stand_in(self, name, body):
        """The program fails if its arguments contain $FAILING."""
        start = f'echo "$*" >>"{self.log}"\ncase $* in *"${{FAILING:-nothing fails}}"*) exit 1 ;; esac\n'
        write_script(self.directory / "bin" / name, start + body)

    def run_script(self, name, tag, succeeds, variables):
        self.log.write_text("")
        environment = {"PATH": f"{self.directory}/bin:/usr/bin:/bin"} | variables
        output = self.output(PACKAGING / name, tag, "packages", succeeds=succeeds, env=environment)
        self.calls = self.log.read_text().splitlines()
        return output


class GitHubReleaseTest(StandInTest):
    def setUp(self):
        super().setUp()
        for name in ("install.sh", *MAC_ARCHIVES):
            (self.packages / name).touch()
        (self.packages / "SHA256SUMS").write_text("\n".join(MAC_ARCHIVES))
        self.stand_in("gh", """
            [ "$2" = view ] || exit 0
            [ -n "$RELEASE" ] || { echo 'release not found' >&2; exit 1; }
            printf '%s\\n' $RELEASE""")

    def publish(self, tag="v1.2.3", succeeds=True, **variables):
        variables["PAXOSCOPE_RELEASE_URL"] = "https://example.invalid/files"
        return self.run_script("publish-release.sh", tag, succeeds, variables)

    def changes(self):
        return [call.split()[1] for call in self.calls[1:]]

    def test_a_release_is_a_draft_until_its_files_are_uploaded(self):
        self.assertEqual(self.publish(), "")
        self.assertEqual(self.changes(), ["create", "upload", "upload", "edit"])
        self.assertIn(" --draft ", self.calls[1])
        self.assertIn("https://example.invalid/files/install.sh", self.calls[1])
        self.assertEqual(self.calls[2].split()[3:-1], [f"packages/{name}" for name in ("SHA256SUMS", *MAC_ARCHIVES)])
        self.assertIn("packages/install.sh", self.calls[3])
        self.assertEqual(self.calls[4], "release edit v1.2.3 --draft=false --prerelease=false")

    def test_a_version_with_a_suffix_is_a_prerelease(self):
        self.publish("v1.2.3-rc.1")
        self.assertIn("--prerelease=true", self.calls[-1])

    def test_a_failed_upload_leaves_the_draft(self):
        self.publish(succeeds=False, FAILING="upload")
        self.assertEqual(self.changes(), ["create", "upload"])

    def test_a_failed_lookup_creates_no_second_draft(self):
        self.assertIn("::error::", self.publish(succeeds=False, FAILING="view"))
        self.assertEqual(self.changes(), [])

    def test_a_second_run_finishes_the_draft_without_a_withheld_program(self):
        (self.packages / MAC_ARCHIVES[1]).unlink()
        (self.packages / "SHA256SUMS").write_text(MAC_ARCHIVES[0])
        output = self.publish(RELEASE=f"true install.sh slides.pdf {' '.join(MAC_ARCHIVES)}")
        self.assertIn("::warning::The program for darwin-x64 failed", output)
        self.assertIn("::notice::Skipped writing the notes", output)
        self.assertEqual(self.changes(), ["delete-asset", "upload", "upload", "edit"])
        self.assertIn(MAC_ARCHIVES[1], self.calls[1])

    def test_a_complete_release_is_left_alone(self):
        self.assertIn("::notice::Skipped the upload", self.publish(RELEASE="false SHA256SUMS install.sh"))
        self.assertEqual(self.changes(), [])

    def test_a_release_that_was_published_by_hand_gets_its_files(self):
        self.assertIn("::warning::", self.publish(RELEASE="false"))
        self.assertEqual(self.changes(), ["upload", "upload"])


class NpmTest(StandInTest):
    PROGRAMS = ["paxoscope-darwin-arm64", "paxoscope-linux-x64"]

    def setUp(self):
        super().setUp()
        for version in ("1.2.3", "1.2.3-rc.1"):
            for name in (*self.PROGRAMS, "paxoscope", "registry/paxoscope"):
                (self.packages / f"{name}-{version}.tgz").touch()
        self.stand_in("npm", """
            case $1 in
              config) echo https://example.invalid/ ;;
              view) [ "$2" = "$PUBLISHED" ] && echo 1.2.3 ;;
              publish) cat "${npm_config_userconfig:-/dev/null}" ;;
            esac""")

    def publish(self, tag="v1.2.3", succeeds=True, **variables):
        return self.run_script("publish-npm.sh", tag, succeeds, {"GITHUB_ACTIONS": "true"} | variables)

    def published(self):
        files = [call.split()[-1] for call in self.calls if call.startswith("publish")]
        return [file.removeprefix("./").removesuffix("-1.2.3.tgz") for file in files]

    def test_a_workflow_without_credentials_says_that_it_skips_npm(self):
        self.assertIn("::notice::Skipped publishing to npm", self.publish(NPM_TOKEN="", NPM_TRUSTED_PUBLISHING=""))
        self.assertEqual(self.calls, [])

    def test_trusted_publishing_and_a_login_need_no_token_and_publish_the_programs_first(self):
        for variables in ({"NPM_TRUSTED_PUBLISHING": "true"}, {"GITHUB_ACTIONS": ""}):
            self.assertEqual(self.publish(**variables), "")
            self.assertEqual(self.published(), [*self.PROGRAMS, "registry/paxoscope"])
            self.assertIn("--tag latest", self.calls[-1])

    def test_a_token_works_with_a_warning_and_is_not_written_down(self):
        output = self.publish(NPM_TOKEN="stand-in-token")
        self.assertIn("::warning::", output)
        self.assertEqual(output.count(" //example.invalid/:_authToken=${NPM_TOKEN}"), 3)
        self.assertNotIn("stand-in-token", output + self.log.read_text())

    def test_a_prerelease_does_not_become_the_latest_version(self):
        self.publish("v1.2.3-rc.1", NPM_TRUSTED_PUBLISHING="true")
        self.assertEqual(self.calls[-1], "publish --tag next ./registry/paxoscope-1.2.3-rc.1.tgz")

    def test_a_second_run_says_which_packages_it_skips(self):
        output = self.publish(NPM_TRUSTED_PUBLISHING="true", PUBLISHED="paxoscope-darwin-arm64@1.2.3")
        self.assertIn("::notice::Skipped paxoscope-darwin-arm64@1.2.3", output)
        self.assertEqual(self.published(), ["paxoscope-linux-x64", "registry/paxoscope"])

    def test_a_refused_program_withholds_the_package_that_lists_it(self):
        output = self.publish(succeeds=False, NPM_TRUSTED_PUBLISHING="true", FAILING="./paxoscope-linux-x64")
        self.assertIn("::error::Publishing paxoscope-linux-x64@1.2.3 failed", output)
        self.assertEqual(self.published(), self.PROGRAMS)

    def test_a_wrong_tag_is_an_error(self):
        self.assertIn("Check the tag", self.publish("v1.2.4", succeeds=False, NPM_TRUSTED_PUBLISHING="true"))


class RepositoryTest(ScratchTest):
    def test_each_npm_package_names_the_repository(self):
        with mock.patch.dict(os.environ, PAXOSCOPE_REPOSITORY_URL="https://example.invalid/ada/paxoscope"):
            make_release(self.directory, {"linux-x64": "true"}, "")
        for name in ("paxoscope-linux-x64", "registry/paxoscope"):
            with self.subTest(name), tarfile.open(self.directory / f"{name}-{VERSION}.tgz") as archive:
                repository = json.load(archive.extractfile("package/package.json")).get("repository")
                self.assertEqual(repository, {"type": "git", "url": "git+https://example.invalid/ada/paxoscope.git"})
