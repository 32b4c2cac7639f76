"""Serves a directory of packages on loopback while a command runs, both as files and as an npm registry.

Usage: with_server.py DIRECTORY COMMAND…      The command finds the address in $PAXOSCOPE_RELEASE_URL.
"""

import json
import os
import subprocess
import sys
import tarfile
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path


class Handler(SimpleHTTPRequestHandler):
    def do_GET(self):
        tarball = max(Path(self.directory).rglob(f"{Path(self.path).name}-[0-9]*.tgz"), default=None)  # registry/ wins.
        if tarball is None:
            return super().do_GET()
        with tarfile.open(tarball) as package:
            manifest = json.load(package.extractfile("package/package.json"))
        manifest["dist"] = {"tarball": f"{url}/{tarball.relative_to(self.directory)}"}
        version = manifest["version"]
        listing = {"name": manifest["name"], "dist-tags": {"latest": version}, "versions": {version: manifest}}
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(listing).encode())

    def log_message(self, *_):
        pass


server = ThreadingHTTPServer(("127.0.0.1", 0), partial(Handler, directory=sys.argv[1]))
url = f"http://127.0.0.1:{server.server_port}"
threading.Thread(target=server.serve_forever, daemon=True).start()
environment = os.environ | {"PAXOSCOPE_RELEASE_URL": url, "no_proxy": "127.0.0.1", "npm_config_noproxy": "127.0.0.1"}
sys.exit(subprocess.run(sys.argv[2:], env=environment).returncode)
