packages:
  - packages/*
  - examples/*
  # These install their own frameworks, and the packed `quorate`.
  - "!examples/nest"
  - "!examples/next"
  - test

# The tests of one package already use all cores, and some need the machine to themselves.
workspaceConcurrency: 1

# Which packages may run an install step. `node` unpacks the Node that every script here runs on;
# `classic-level` brings its binaries along, and without an install step needs no compiler.
allowBuilds:
  "@parcel/watcher": false
  classic-level: false
  esbuild: false
  msgpackr-extract: false
  node: true
  protobufjs: false
