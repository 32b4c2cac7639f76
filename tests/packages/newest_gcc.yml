# The compiler with which tests/packages/systems.sh tries conda-forge's packages. It has no version, so that the newest is tried.
channels: [conda-forge, nodefaults]
dependencies: [gcc, gxx]
