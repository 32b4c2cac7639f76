# A Go with which `paxoscope test` replays exactly, for machines that have none.
name: paxoscope-go
channels:
  - conda-forge
  - nodefaults
dependencies:
  - go-nocgo >=1.22,<1.27
