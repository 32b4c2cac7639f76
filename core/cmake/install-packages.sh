# Sourced by web/run.sh and tests/run.sh, from the project's root. Installs what is missing with apt or from conda-forge, and says
# so. PAXOSCOPE_PACKAGES chooses the source: apt, conda, or none (use what the machine has).

has_command() {
  command -v "$1" >/dev/null 2>&1
}

# is_recent PROGRAM MAJOR MINOR: whether the program runs, and has at least that version.
is_recent() {
  # shellcheck disable=SC2046
  set -- "$2" "$3" $("$1" --version 2>/dev/null | sed -n '1s/^[^0-9]*\([0-9][0-9]*\)\.\([0-9][0-9]*\).*/\1 \2/p')
  [ $# = 4 ] && [ $(($3 * 1000 + $4)) -ge $(($1 * 1000 + $2)) ]
}

processor_count() {
  nproc 2>/dev/null || getconf _NPROCESSORS_ONLN
}

# report_error LINE…: prints the lines and fails. Several commands share these functions, so advice names environment variables,
# never a command's options.
report_error() {
  printf '%s\n' "$@" >&2
  return 1
}

# quietly COMMAND…: prints the command's output only if it fails. A program's own --quiet may hide its errors too.
quietly() {
  quiet_output=$("$@" 2>&1) || report_error "$quiet_output"
}

# show_usage_if_asked SCRIPT ARGUMENT…: if an argument is --help or -h, prints the comment at the top of the script and exits.
show_usage_if_asked() {
  for argument in "$@"; do
    case $argument in -h | --help) sed -n '1d; /^#/!q; s/^# \{0,1\}//p' "$1" && exit ;; esac
  done
}

# --- apt

as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

# Distributions with glibc 2.36 or later (Debian 12, Ubuntu 24.04) also have a CMake, Python and Emscripten that are new enough.
apt_is_recent() {
  has_command apt-get && has_command dpkg && dpkg --compare-versions "$(getconf GNU_LIBC_VERSION | cut -d ' ' -f 2)" ge 2.36
}

# Prints those of the packages that are not installed, each after a space.
not_installed() {
  for package in "$@"; do
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null || true)" = installed ] || printf ' %s' "$package"
  done
}

apt_offers() {
  LC_ALL=C apt-cache policy "$1" 2>/dev/null | grep -q 'Candidate: [^(]'
}

conda_advice="install micromamba, mamba or conda, and set the environment variable PAXOSCOPE_PACKAGES=conda"

update_package_lists() {
  [ -n "${lists_updated:-}" ] || as_root apt-get -qq update ||
    echo "Some package lists could not be updated; continuing with the existing ones." >&2
  lists_updated=1
}

# install_packages NAME…
install_packages() {
  missing=$(not_installed "$@")
  [ -n "$missing" ] || return 0
  root_command="apt-get update && apt-get install --no-install-recommends$missing"
  if [ "$(id -u)" != 0 ] && ! has_command sudo; then
    report_error "Packages are missing, and there is no sudo. Run this command as root, then try again: $root_command" \
      "Without root, $conda_advice."
    return
  fi
  echo "== Installing:$missing"
  update_package_lists
  # shellcheck disable=SC2086
  quietly as_root env DEBIAN_FRONTEND=noninteractive apt-get -q -o Dpkg::Use-Pty=0 -o Acquire::Retries=3 \
    install --no-install-recommends -y $missing ||
    report_error "apt could not install these packages:$missing" \
      "Correct what apt reports above, and try again. On Ubuntu, many of them need the universe repository." \
      "If sudo has refused, run this command as root: $root_command" \
      "To do without apt or root, $conda_advice."
}

# install_offered_packages NAME…: leaves out, and names, the packages that this distribution does not have.
install_offered_packages() {
  offered=''
  for package in $(not_installed "$@"); do
    if apt_offers "$package"; then offered="$offered $package"; else echo "== This distribution has no package $package"; fi
  done
  # shellcheck disable=SC2086
  install_packages $offered
}

# A Node.js of another source than Debian's is as good, from version 18 on; it brings npm.
missing_node() {
  is_recent node 18 0 || echo nodejs
}
missing_npm() {
  has_command npm || echo npm
}
missing_emscripten() {
  [ -n "${EMSDK:-}" ] || has_command emcmake || echo emscripten
}

# Dear ImGui's source comes packed by xz. Without munkres, fonttools brings SciPy and its compilers along.
build_packages="cmake ninja-build ccache python3 python3-munkres python3-fonttools ca-certificates xz-utils libexpected-dev
  nlohmann-json3-dev python3-markdown fonts-inter fonts-jetbrains-mono fonts-font-awesome"
web_packages="node-qrcode-generator"
native_packages="g++ gcc lld libboost-dev libxxhash-dev libssl-dev zlib1g-dev libcli11-dev libglfw3-dev libgl1-mesa-dev
  libpng-dev libportal-dev"

# --- conda-forge

conda_program() {
  for program in "${MAMBA_EXE:-micromamba}" micromamba mamba "${CONDA_EXE:-conda}" conda; do
    if has_command "$program"; then echo "$program" && return; fi
  done
  return 1
}

# create_conda_environment DIRECTORY FILE: does nothing if the directory was created from a file with the same content.
create_conda_environment() {
  cmp -s "$2" "$1/paxoscope.yml" && return
  conda=$(conda_program) || {
    echo "Neither micromamba, mamba nor conda was found. Install one of them, for example with Miniforge." >&2
    return 1
  }
  # An interrupted attempt for another platform leaves only the environment's settings behind.
  if [ -d "$1" ] && [ ! -d "$1/conda-meta" ] && [ -n "$(find "$1/" -mindepth 1 -maxdepth 1 ! -name .mambarc ! -name .condarc)" ]; then
    echo "$1 exists, but is not a conda environment. Move it, or set PAXOSCOPE_CONDA_DIR to another directory." >&2
    return 1
  fi
  echo "== Creating the conda-forge environment $1"
  rm -rf "$1" && quietly env CONDA_ALWAYS_YES=true MAMBA_ALWAYS_YES=true "$conda" env create --prefix "$1" --file "$2" &&
    cp "$2" "$1/paxoscope.yml" && return
  rm -rf "$1"
  report_error "$conda could not create the environment $1 from $2." \
    "Correct what it reports above, and try again. It needs access to conda-forge, and free space in that directory;" \
    "the environment variable PAXOSCOPE_CONDA_DIR chooses another directory." \
    "To install the tools yourself, see Dependencies in web/docs/installing.md, and set PAXOSCOPE_PACKAGES=none."
}

# The environments are shared by all checkouts, including the temporary one that npm makes for a git URL.
environments=${PAXOSCOPE_CONDA_DIR:-${XDG_CACHE_HOME:-${HOME:-}/.cache}/paxoscope/conda}
case $environments in /*) ;; *) environments=$PWD/$environments ;; esac

conda_has_emscripten() {
  [ "$(uname -sm)" != "Linux aarch64" ]
}

use_conda_environment() {
  if conda_has_emscripten; then
    create_conda_environment "$environments/build" environment.yml || return
    create_conda_environment "$environments/binaryen" core/cmake/binaryen.yml || return
    [ -n "${EMSDK:-}" ] || export EM_BINARYEN_ROOT="$environments/binaryen"
  else
    require_build_directory && sed '/^  - emscripten /d' environment.yml >build/environment.yml &&
      create_conda_environment "$environments/build" build/environment.yml || return
  fi
  export PATH="$environments/build/bin:$PATH"
  export CMAKE_PREFIX_PATH="$environments/build${CMAKE_PREFIX_PATH:+:$CMAKE_PREFIX_PATH}"
}

# provide_zig CONDA_PLATFORM: exports what core/cmake/ZigToolchain.cmake needs to build for that platform.
provide_zig() {
  export PAXOSCOPE_ZIG="$environments/zig/bin/zig" PAXOSCOPE_ZLIB="$environments/zlib-$1"
  create_conda_environment "$environments/zig" core/cmake/packaging/zig.yml &&
    (export CONDA_SUBDIR="$1" CONDA_OVERRIDE_OSX=12.0 && create_conda_environment "$PAXOSCOPE_ZLIB" core/cmake/packaging/zlib.yml)
}

# --- any system

# Sets package_source.
choose_package_source() {
  package_source=${PAXOSCOPE_PACKAGES:-}
  case $package_source in
    apt) has_command apt-get || report_error "PAXOSCOPE_PACKAGES is apt, but this system has no apt-get. Set it to conda or none." ;;
    conda | none) ;;
    '') if apt_is_recent; then package_source=apt; elif conda_program >/dev/null; then package_source=conda; else package_source=none; fi ;;
    *) echo "PAXOSCOPE_PACKAGES is '$package_source', but must be apt, conda or none." >&2 && return 1 ;;
  esac
}

# require_commands NAME…: names all that are missing. CMake does the same for libraries.
require_commands() {
  absent=''
  for program in "$@"; do has_command "$program" || absent="$absent $program"; done
  [ -n "$absent" ] || return 0
  echo "These programs are needed, but were not found:$absent" >&2
  [ "$package_source" = conda ] || [ "$absent" = " g++" ] ||
    echo "To get everything but a C++ compiler from conda-forge, $conda_advice." >&2
  case "$absent " in
    *" g++ "*) echo "Install the system's C++ compiler: g++ with apt, gcc-c++ with dnf, or xcode-select --install on macOS." >&2 ;;
  esac
  case "$absent " in
    *" emcmake "*) conda_has_emscripten ||
      echo "conda-forge has no Emscripten for ARM Linux. Install emsdk, and set the environment variable EMSDK to its directory." >&2 ;;
  esac
  echo "To install them yourself, see Dependencies in web/docs/installing.md." >&2
  return 1
}

# require_version PROGRAM MAJOR MINOR
require_version() {
  is_recent "$@" ||
    report_error "$1 $2.$3 or later is needed, but $(command -v "$1") --version says: $("$1" --version 2>&1 | sed 1q)" \
      "Put a newer one first on the PATH, or $conda_advice."
}

require_build_directory() {
  mkdir -p build && [ -w build ] ||
    report_error "Cannot write to $PWD/build. Make it writable for this user, or copy the checkout to a directory of your own."
}

# provide_site_tools [APT_PACKAGE…]: everything that the site's build needs. With apt, the arguments are installed in the same step.
provide_site_tools() {
  choose_package_source || return
  # shellcheck disable=SC2046,SC2086
  case $package_source in
    apt) install_packages $build_packages $web_packages $(missing_emscripten) $(missing_node) $(missing_npm) "$@" || return ;;
    conda) use_conda_environment || return ;;
  esac
  # shellcheck disable=SC2046
  require_commands cmake ninja python3 node $([ -n "${EMSDK:-}" ] || echo emcmake) &&
    require_version cmake 3 25 && require_version node 18 0
}

# provide_native_tools [APT_PACKAGE…]: the same for the programs' build.
provide_native_tools() {
  choose_package_source || return
  # shellcheck disable=SC2086
  case $package_source in
    apt) install_packages $build_packages $native_packages "$@" || return ;;
    conda) use_conda_environment || return ;;
  esac
  require_commands cmake ninja python3 g++ && require_version cmake 3 25
}
