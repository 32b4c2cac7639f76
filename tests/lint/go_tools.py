"""Runs gofmt and go vet, from the directory $PAXOSCOPE_GO_BIN or else from the PATH."""

import json
import os
import subprocess
import tempfile
from pathlib import Path

ADAPTER = Path("core/tester/go/adapter")
RUNTIME_FILE = Path("core/tester/go/runtime/paxoscope.go")


def run(program: str, *arguments: str, directory: Path) -> subprocess.CompletedProcess[str]:
    command = [os.path.join(os.environ.get("PAXOSCOPE_GO_BIN", ""), program), *arguments]
    environment = os.environ | {"GOTOOLCHAIN": "local", "GOPROXY": "off", "CGO_ENABLED": "0"}
    return subprocess.run(
        command, cwd=directory, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    )


def check_format(files: list[str], root: Path) -> str:
    return run("gofmt", "-d", *files, directory=root).stdout


def vet_findings(directory: Path, *arguments: str) -> str:
    result = run("go", "vet", *arguments, directory=directory)
    return (result.stdout or "go vet failed\n") if result.returncode else ""


def vet_exact_adapter(root: Path) -> str:
    """This variant of the adapter calls RUNTIME_FILE, which compiles only as a part of package runtime."""
    goroot = run("go", "env", "GOROOT", directory=root).stdout.strip()
    with tempfile.NamedTemporaryFile("w", suffix=".json") as overlay:
        json.dump({"Replace": {f"{goroot}/src/runtime/{RUNTIME_FILE.name}": str(root / RUNTIME_FILE)}}, overlay)
        overlay.flush()
        return vet_findings(root / ADAPTER, f"-overlay={overlay.name}", "-tags=paxoscope_exact,paxoscope_crypto", ".")


def vet(files: list[str], root: Path) -> str:
    """Vets the whole package of each file."""
    directories = {ADAPTER if Path(file) == RUNTIME_FILE else Path(file).parent for file in files}
    findings = vet_exact_adapter(root) if ADAPTER in directories else ""
    for directory in sorted(directories):
        in_module = any((root / parent / "go.mod").is_file() for parent in (directory, *directory.parents))
        sources = ["."] if in_module else sorted(path.name for path in (root / directory).glob("*.go"))
        findings += vet_findings(root / directory, *sources)
    return findings
