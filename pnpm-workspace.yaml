packages:
  - node
  - packages/*/*
  - scripts
  - test-e2e

# Every version stands once, here. A package of the workspace says "catalog:".
catalog:
  "@aws-sdk/client-s3": ^3.1180.0
  "@aws-sdk/credential-providers": ^3.1180.0
  "@bufbuild/protobuf": ^2.10.0
  "@dagrejs/dagre": ^3.1.5
  "@grpc/grpc-js": ^1.14.0
  "@hono/zod-openapi": ^1.1.0
  "@marcbachmann/cel-js": ^8.0.0
  "@node-rs/crc32": ^1.10.0
  "@peculiar/x509": ^3.0.0
  "@redis/client": ^6.3.0
  "@smithy/core": ^3.43.3
  "@smithy/signature-v4": ^5.7.6
  "@types/node": ^24.0.0
  ajv: ^8.20.0
  avsc: ^5.7.9
  commander: ^14.0.0
  croner: ^11.2.0
  csv-parse: ^7.0.0
  diff: ^9.0.0
  eventsource-parser: ^4.1.0
  fast-check: ^4.10.0
  hono: ^4.12.0
  hyparquet-writer: ^0.17.0
  jose: ^6.1.0
  level: ^10.0.0
  lru-cache: ^11.6.0
  mqtt: ^5.16.0
  mysql2: ^3.24.0
  nanotar: ^0.3.0
  node-forge: ^1.4.3
  openid-client: ^6.8.0
  pg: ^8.23.0
  pino: ^10.4.0
  playwright-core: ^1.65.0
  preact: ^10.27.0
  protobufjs: ^8.8.0
  re2js: ^2.10.0
  reflect-metadata: ^0.2.2
  vitest: ^5.1.0
  yaml: ^2.9.1
  zod: ^4.6.0

# One version of these in the whole workspace. They are peers of Vitest, and pnpm installs it once for each set of peers.
overrides:
  "@opentelemetry/api": 1.9.1
  "@smithy/core": ^3.43.3
  "@smithy/signature-v4": ^5.7.6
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
# pnpm leaves out native packages whose `engines` exclude this version. They run on the pinned Node, not on the host's.
nodeVersion: 24.24.0
# The root's package.json lists only what an installed Moldau needs, because npm reads it in an install from git. So
# these are linked into the root's node_modules: the pinned Node, the tools, and the packages for programs of users.
publicHoistPattern:
  - node-bin-darwin-*
  - node-darwin-*
  - node-linux-*
  - node-win-*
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
