packages:
  - packages/*/*
  - scripts
  - test-e2e

# Every version stands once, here. A package of the workspace says "catalog:".
catalog:
  "@aws-sdk/client-s3": ^3.1200.0
  "@aws-sdk/credential-providers": ^3.1200.0
  "@bufbuild/protobuf": ^2.17.0
  "@dagrejs/dagre": ^3.1.5
  "@grpc/grpc-js": ^1.14.7
  "@hono/zod-openapi": ^1.7.3
  "@marcbachmann/cel-js": ^8.0.1
  "@node-rs/crc32": ^1.10.8
  "@peculiar/x509": ^3.1.1
  "@redis/client": ^6.4.0
  "@smithy/core": ^3.44.0
  "@smithy/signature-v4": ^5.8.0
  "@types/node": ^26.6.12
  ajv: ^8.21.0
  avsc: ^5.7.9
  commander: ^15.1.0
  croner: ^11.2.2
  csv-parse: ^7.0.3
  diff: ^10.0.1
  eventsource-parser: ^4.1.5
  fast-check: ^5.0.1
  hono: ^5.0.7
  hyparquet-writer: ^0.17.0
  jose: ^6.3.1
  level: ^10.0.0
  lru-cache: ^11.6.9
  mqtt: ^5.18.1
  mysql2: ^3.27.0
  nanotar: ^0.3.0
  node-forge: ^1.7.0
  openid-client: ^6.9.1
  pg: ^8.23.1
  pino: ^10.4.0
  playwright-core: ^1.66.1
  preact: ^11.3.0
  protobufjs: ^8.8.1
  re2js: ^2.13.1
  reflect-metadata: ^0.2.2
  vitest: ^5.1.2
  yaml: ^2.9.1
  zod: ^4.6.7

# One version of these in the whole workspace. They are peers of Vitest, and pnpm installs it once for each set of peers.
overrides:
  "@opentelemetry/api": 1.9.1
  "@smithy/core": ^3.44.0
  "@smithy/signature-v4": ^5.8.0
  "@types/node": "catalog:"

# A package version must be a week old before it is taken: most malicious releases are gone by then.
minimumReleaseAge: 10080

# Tests import packages of higher layers, such as the simulator. Sources have no cycles: scripts/check/layers.ts.
ignoreWorkspaceCycles: true

# No install script runs, neither of a dependency nor of this workspace. So in an install from git pnpm does not run
# `prepare`, and package.json has the same command as `prepublish`, which pnpm does run.
ignoreScripts: true
# Links in node_modules/.bin, not shells: npm puts that folder first on PATH, and a shell between npm and Node swallows
# signals.
preferSymlinkedExecutables: true
# pnpm leaves out native packages whose `engines` exclude this version, whichever Node runs pnpm itself.
nodeVersion: 26.15.1
# The root's package.json lists only what an installed Moldau needs, because npm reads it in an install from git. So
# these are linked into the root's node_modules: the tools, and the packages for programs of users.
publicHoistPattern:
  - "@biomejs/biome"
  - "@moldau/*"
  - "@types/node"
  - "@types/node-forge"
  - "@types/pg"
  - fast-check
  - knip
  - oxlint
  - oxlint-tsgolint
  - typescript
  - vitest
