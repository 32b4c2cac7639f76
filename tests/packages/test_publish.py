"""Installing a quick build installs the published one. A project without code stands in for the site."""

from test_configure import SOURCE, ScratchTest


class PublishTest(ScratchTest):
    def setUp(self):
        super().setUp()
        (self.directory / "web").mkdir()
        (self.directory / "CMakeLists.txt").write_text("""
            cmake_minimum_required(VERSION 3.25)
            project(site NONE)
            add_subdirectory(web)""")
        (self.directory / "web/CMakeLists.txt").write_text(f"""
            if(PAXOSCOPE_PUBLISHED_BUILD)
              include("{SOURCE}/web/cmake/Publish.cmake")
            else()
              file(WRITE ${{PROJECT_BINARY_DIR}}/url ${{PAXOSCOPE_SITE_URL}})
              install(FILES ${{PROJECT_BINARY_DIR}}/url DESTINATION .)
            endif()""")
        published = f"-DPAXOSCOPE_PUBLISHED_BUILD={self.directory}/published"
        for build in ("a", "b"):
            self.output("cmake", "-G", "Ninja", "-B", build, published, f"-DPAXOSCOPE_SITE_URL=url-of-{build}")

    def installed_url(self, build):
        self.output("cmake", "--install", build, "--prefix", f"site-{build}")
        return (self.directory / f"site-{build}/url").read_text()

    def test_each_build_installs_a_site_with_its_own_settings(self):
        self.assertEqual([self.installed_url(build) for build in ("a", "b")], ["url-of-a", "url-of-b"])

    def test_a_deleted_cache_is_made_again(self):
        self.installed_url("a")
        (self.directory / "published/CMakeCache.txt").unlink()
        self.assertEqual(self.installed_url("a"), "url-of-a")
