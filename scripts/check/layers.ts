/**
 * Allowed imports between packages. Imports point in one direction, and brokers, controllers and clients never import
 * one another: they share `proto` and `metadata`. This file is the architecture, so consider each new entry carefully.
 */
export interface Layer {
  /** Packages of the workspace that the sources may import. */
  readonly workspace: readonly string[];
  /** Packages from npm. Each has its reason in docs/decisions/libraries.md. */
  readonly npm: readonly string[];
  /** Packages of the workspace that only the tests may import, besides those of {@link TEST_LAYER}. */
  readonly tests?: readonly string[];
  /** The compiler infers the types of the exports, because they follow from data. */
  readonly inferred?: true;
  /** Compiled with the types of a browser instead of those of Node. */
  readonly browser?: true;
}

/**
 * The folders of `packages/`, from the lowest to the highest. The sources of a package may import packages of its own
 * group and of the groups before it, as far as {@link LAYERS} allows. Tests are not bound to this order.
 *
 * The libraries come after the cluster, because `testing` runs real nodes, and `admin-plans` places replicas with the
 * code of the controllers. The cluster imports no library.
 */
export const GROUPS: readonly string[] = ['foundation', 'cluster', 'libraries', 'services', 'tools', 'verification'];

/** For a package, the packages of later groups that it imports all the same, each with the reason. */
export const GROUP_EXCEPTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  testing: {
    'local-cluster': "a cluster in a user's test gets the same settings as that of `npm start`",
    'sim-host': "its disk and its store in memory reuse the simulator's file tree and key ranges",
  },
  cli: {
    chaos: '`moldau chaos` lets users run the fault tests on their own clusters',
  },
};

/**
 * Packages that may use the real clock, timers, random numbers and I/O. The others must be deterministic, and get
 * those from the ports of `base`. biome.json exempts these packages from its rules, and tidy compares its lists with
 * this one.
 */
export const NON_DETERMINISTIC: readonly string[] = [
  'host',
  's3',
  'client-properties',
  'registry-client',
  'server',
  'connect',
  'connectors',
  'console',
  'console-ui',
  'gateway',
  'http',
  'registry',
  'cli',
  'example',
  'local-cluster',
  'bench',
  'chaos',
  'harness',
];

export const LAYERS: Readonly<Record<string, Layer>> = {
  base: { workspace: [], npm: ['lru-cache'] },
  history: { workspace: ['base', 'client'], npm: [] },
  s3: { workspace: ['base', 'host'], npm: ['@aws-sdk/client-s3', '@aws-sdk/credential-providers'] },
  shapes: { workspace: ['base'], npm: ['zod'] },
  proto: { workspace: ['base'], npm: ['protobufjs'] },
  records: { workspace: ['base'], npm: [] },
  schedules: { workspace: ['base', 'records'], npm: ['croner'] },
  'kafka-protocol': { workspace: ['base'], npm: [], inferred: true },
  settings: { workspace: ['base', 'proto'], npm: [] },
  raft: { workspace: ['base'], npm: [] },
  metadata: { workspace: ['base', 'proto', 'settings'], npm: [] },
  log: { workspace: ['base', 'records'], npm: [] },
  controller: {
    workspace: ['base', 'log', 'metadata', 'proto', 'raft', 'settings'],
    npm: [],
    tests: ['broker', 'client'],
  },
  coordinators: {
    workspace: ['base', 'log', 'metadata', 'proto', 'kafka-protocol', 'records', 'settings'],
    npm: ['re2js'],
  },
  'object-storage': {
    workspace: ['base', 'coordinators', 'log', 'metadata', 'proto', 'records', 'settings'],
    npm: [],
    tests: ['broker', 'client', 'kafka-protocol'],
  },
  monitoring: {
    workspace: ['base', 'coordinators', 'metadata', 'proto'],
    npm: [],
    tests: ['broker', 'client', 'records'],
  },
  queues: {
    workspace: ['base', 'coordinators', 'log', 'metadata', 'monitoring', 'proto', 'records', 'schedules'],
    npm: [],
    tests: ['broker', 'client', 'kafka-protocol'],
  },
  keys: {
    workspace: ['base', 'log', 'metadata', 'proto', 'records'],
    npm: [],
    tests: ['broker', 'kafka-protocol'],
  },
  broker: {
    workspace: [
      'base',
      'coordinators',
      'keys',
      'log',
      'metadata',
      'proto',
      'kafka-protocol',
      'records',
      'settings',
      'monitoring',
      'object-storage',
      'queues',
      'schedules',
    ],
    npm: [],
    tests: ['client', 'controller'],
  },
  client: {
    workspace: ['base', 'host', 'proto', 'kafka-protocol', 'records', 'registry-client', 'schedules'],
    npm: [],
    tests: ['bench', 'local-cluster', 'metadata', 'streams'],
  },
  'client-properties': { workspace: ['client', 'host', 's3'], npm: ['@smithy/core', '@smithy/signature-v4'] },
  mirror: {
    workspace: ['base', 'client', 'metadata', 'proto', 'records', 'settings'],
    npm: [],
    tests: ['broker', 'controller'],
  },
  'admin-plans': { workspace: ['base', 'client', 'metadata', 'records', 'schedules', 'settings'], npm: [] },
  streams: { workspace: ['base', 'client', 'host', 'records'], npm: ['level'] },
  connect: {
    workspace: ['base', 'client', 'host', 'http', 'metadata', 'registry-client', 'schemas', 'settings'],
    npm: ['hono', 're2js'],
  },
  connectors: {
    workspace: ['base', 'client', 'client-properties', 'connect', 'host', 's3'],
    npm: ['@redis/client', 'hyparquet-writer', 'mqtt', 'mysql2', 'pg', 'zod'],
  },
  http: { workspace: ['base', 'client', 'host'], npm: ['hono'] },
  'registry-client': { workspace: ['base', 'host'], npm: [] },
  schemas: { workspace: ['base', 'registry-client'], npm: ['re2js', 'diff'] },
  registry: {
    workspace: ['base', 'client', 'host', 'http', 'registry-client', 'schemas', 'shapes'],
    npm: ['hono', 'zod'],
  },
  gateway: {
    workspace: ['base', 'client', 'host', 'http', 'admin-plans', 'registry-client', 'schemas', 'records', 'settings'],
    npm: ['@hono/zod-openapi', '@marcbachmann/cel-js', 'hono', 're2js', 'zod'],
    inferred: true,
  },
  console: {
    workspace: ['base', 'client', 'gateway', 'host', 'http', 'mirror', 'registry-client', 'streams'],
    npm: ['hono', 'openid-client'],
  },
  'console-ui': {
    workspace: ['console', 'gateway', 'base', 'schemas'],
    npm: ['@dagrejs/dagre', 'eventsource-parser', 'preact'],
    inferred: true,
    browser: true,
  },
  host: { workspace: ['base'], npm: ['@grpc/grpc-js', '@node-rs/crc32', 'jose', 'level', 'node-forge', 'pino'] },
  server: {
    workspace: [
      'base',
      'broker',
      'controller',
      'coordinators',
      'host',
      'log',
      'metadata',
      'proto',
      'registry-client',
      's3',
      'schemas',
      'settings',
    ],
    npm: [],
    tests: ['records'],
  },
  'local-cluster': {
    workspace: ['base', 'host', 'server'],
    npm: ['zod'],
  },
  example: {
    workspace: ['base', 'client', 'connect', 'connectors', 'host', 'local-cluster', 'streams'],
    npm: [],
  },
  harness: { workspace: ['client', 'local-cluster'], npm: [] },
  chaos: {
    workspace: ['base', 'client', 'local-cluster', 'history', 'host', 'harness', 'shapes', 'streams'],
    npm: ['zod'],
  },
  bench: {
    workspace: [
      'base',
      'chaos',
      'client',
      'local-cluster',
      'host',
      'proto',
      'kafka-protocol',
      'records',
      'streams',
      'cli',
      'harness',
      'history',
    ],
    npm: ['@grpc/grpc-js', 'playwright-core'],
    tests: ['broker', 'metadata', 'object-storage'],
  },
  cli: {
    workspace: [
      'base',
      'chaos',
      'client',
      'client-properties',
      'connect',
      'connectors',
      'console',
      'local-cluster',
      'example',
      'gateway',
      'host',
      'http',
      'log',
      'metadata',
      'mirror',
      'admin-plans',
      'proto',
      'records',
      'registry',
      'registry-client',
      'schemas',
      'server',
      'streams',
      'settings',
      'shapes',
    ],
    npm: ['commander', 'csv-parse', 'nanotar', '@peculiar/x509', 'reflect-metadata', 'yaml', 'zod'],
  },
  testing: {
    workspace: [
      'base',
      'broker',
      'client',
      'controller',
      'local-cluster',
      'host',
      'kafka-protocol',
      'server',
      'sim-host',
      'settings',
    ],
    npm: [],
  },
  sim: {
    workspace: [
      'base',
      'broker',
      'client',
      'controller',
      'coordinators',
      'history',
      'log',
      'metadata',
      'mirror',
      'proto',
      'kafka-protocol',
      'raft',
      'records',
      'sim-host',
      'settings',
      'streams',
      'object-storage',
    ],
    npm: [],
  },
  // The conformance suites of the ports are tests that host runs too.
  'sim-host': { workspace: ['base'], npm: ['node-forge', 'vitest'] },
};

/** Additional packages that tests may import. */
export const TEST_LAYER: Layer = {
  workspace: ['host', 'registry', 'sim', 'sim-host', 'testing'],
  npm: ['@bufbuild/protobuf', 'ajv', 'avsc', 'protobufjs', 'fast-check', 'vitest'],
};

/** Imports that are allowed in only one file of a package: the rest of the client does its I/O through ports. */
export const ONLY_IN: Readonly<Record<string, { readonly imports: readonly string[]; readonly file: string }>> = {
  client: { imports: ['@moldau/host', '@moldau/registry-client', '@moldau/host/grpc'], file: 'src/node.ts' },
};

const BROKER_ACCESS = ['access/authentication', 'access/authorization', 'access/audit', 'access/quotas'];

/** Folders of the broker that both of its APIs use. */
const BROKER_SHARED = [
  ...BROKER_ACCESS,
  'requests',
  'partitions',
  'partitions/directories',
  'partitions/disk-moves',
  'controller-link',
];

const CLIENT_BASE = ['core/base', 'core/records', 'core/ports'];
const CLIENT_CLUSTER = [...CLIENT_BASE, 'core/cluster', 'core/cluster/security', 'core/cluster/coordinator'];
/** What each subject of the client's admin may use. */
const ADMIN_SHARED = ['core/**', 'admin/calls'];
const BELOW_JOBS = ['core/**', 'admin/**'];

/**
 * For each folder of a package, the other folders that its sources may import. A subfolder that is not listed counts as
 * part of its parent. `name/**` stands for a folder with all its subfolders. Files directly in src/ are outside the
 * rules, unless the package lists them as the folder `.`.
 */
export const FOLDERS: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  broker: {
    lifecycle: [...BROKER_SHARED, 'kafka', 'grpc', 'partitions/replication', 'sick-parts'],
    metrics: [...BROKER_SHARED, 'kafka', 'partitions/replication'],
    kafka: BROKER_SHARED,
    grpc: BROKER_SHARED,
    requests: [...BROKER_ACCESS, 'partitions', 'partitions/disk-moves', 'controller-link'],
    'access/authentication': ['access/audit', 'access/quotas'],
    'access/authorization': ['access/audit'],
    'access/audit': [],
    'access/quotas': [],
    'controller-link': ['partitions'],
    'sick-parts': [],
    'partitions/replication': ['partitions', 'partitions/directories'],
    'partitions/disk-moves': ['partitions', 'partitions/directories'],
    partitions: ['partitions/directories'],
    'partitions/directories': [],
  },
  client: {
    '.': [...BELOW_JOBS, 'jobs/**', 'keys/**'],

    'keys/table': [...BELOW_JOBS, 'keys'],
    'keys/lease': [...BELOW_JOBS, 'keys'],
    keys: ['core/**'],

    'jobs/outbox': [...BELOW_JOBS, 'jobs/queue', 'jobs/sending'],
    'jobs/queue': [...BELOW_JOBS, 'jobs/worker', 'jobs/requests', 'jobs/schedules', 'jobs/sending'],
    'jobs/worker': [...BELOW_JOBS, 'jobs/requests', 'jobs/schedules', 'jobs/sending'],
    'jobs/requests': BELOW_JOBS,
    'jobs/sending': BELOW_JOBS,
    'jobs/schedules': BELOW_JOBS,
    jobs: [],

    'admin/store': ['core/**', 'admin'],
    'admin/setup': [...ADMIN_SHARED, 'admin'],
    admin: BELOW_JOBS,
    'admin/replicas': [...ADMIN_SHARED, 'admin/cluster', 'admin/topics'],
    'admin/queues': [...ADMIN_SHARED, 'admin/cluster'],
    'admin/cluster': [...ADMIN_SHARED, 'admin/monitoring'],
    'admin/backups': ADMIN_SHARED,
    'admin/groups': ADMIN_SHARED,
    'admin/monitoring': ADMIN_SHARED,
    'admin/reports': ADMIN_SHARED,
    'admin/security': ADMIN_SHARED,
    'admin/topics': ADMIN_SHARED,
    'admin/transactions': ADMIN_SHARED,
    'admin/calls': ['core/**'],

    'core/consumer': [...CLIENT_CLUSTER, 'core/consumer/**', 'core/producer', 'core/transactions', 'core/typed'],
    'core/consumer/group': [...CLIENT_CLUSTER, 'core/consumer/fetch', 'core/transactions'],
    'core/consumer/fetch': CLIENT_CLUSTER,
    'core/producer': [...CLIENT_CLUSTER, 'core/transactions', 'core/typed'],
    'core/transactions': [...CLIENT_CLUSTER, 'core/typed'],
    'core/typed': CLIENT_BASE,
    'core/kafka': [...CLIENT_CLUSTER, 'core/kafka/**'],
    'core/kafka/calls': [...CLIENT_CLUSTER, 'core/kafka/connection'],
    'core/kafka/connection': CLIENT_CLUSTER,
    'core/cluster/coordinator': [...CLIENT_BASE, 'core/cluster'],
    'core/cluster': [...CLIENT_BASE, 'core/cluster/security'],
    'core/cluster/security': CLIENT_BASE,
    'core/ports': ['core/base', 'core/records'],
    'core/records': ['core/base'],
    'core/base': [],
    core: [],
  },
  coordinators: {
    groups: ['runtime'],
    transactions: ['runtime'],
    share: ['runtime'],
    runtime: [],
  },
  keys: {
    appends: ['indexing'],
    reads: ['indexing'],
    indexing: [],
  },
  monitoring: {
    problems: ['series', 'timeline', 'reports', 'lag'],
    series: ['reports', 'lag'],
    timeline: [],
    reports: [],
    lag: [],
  },
  'object-storage': {
    backups: ['scrub', 'uploads', 'coordinator', 'garbage-collection', 'reads', 'formats'],
    scrub: ['coordinator', 'garbage-collection', 'reads', 'formats'],
    refills: ['uploads', 'reads', 'formats'],
    uploads: ['coordinator', 'reads', 'formats'],
    coordinator: ['garbage-collection', 'formats'],
    'garbage-collection': ['reads', 'formats'],
    reads: ['formats'],
    formats: [],
  },
  queues: {
    inspection: ['delivery', 'ids', 'state', 'order', 'delays', 'runs'],
    delivery: ['dead-letters', 'rate', 'state', 'order', 'delays', 'runs'],
    retention: ['ids', 'state', 'order', 'delays', 'runs'],
    'dead-letters': ['retention', 'ids', 'state'],
    schedules: ['state'],
    rate: [],
    ids: ['state'],
    state: ['order', 'delays', 'runs'],
    order: ['delays', 'runs'],
    delays: ['runs'],
    runs: [],
  },
  // The verdict depends only on the history: nothing in report/ accesses a cluster.
  chaos: {
    scenarios: [],
    'history-file': ['scenarios'],
    report: ['history-file', 'scenarios'],
    links: [],
    'own-cluster': ['scenarios'],
    'queue-worker': ['scenarios', 'workloads'],
    workloads: ['history-file', 'own-cluster', 'report', 'scenarios'],
    nodes: [],
    faults: ['links', 'nodes', 'scenarios'],
    failover: ['faults', 'nodes', 'report', 'workloads'],
  },
};

/** Entry points of packages. A package that is not listed has one, `src/index.ts`. */
export const EXPORTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  connectors: { '.': './src/index.ts', './outbox': './src/outbox/index.ts' },
  // The second one is for the tests of the packages that run within a broker. It is not published.
  broker: { '.': './src/index.ts', './test-support': './test/support/index.ts' },
  // The second one is for the packages that make calls of their own, such as the mirror. It is not published.
  client: { '.': './src/index.ts', './parts': './src/parts.ts' },
  // The second one is the certificate authority, for benchmarks and tests.
  cli: { '.': './src/index.ts', './authority': './src/authority/index.ts' },
  // The second one is for the tests of the broker. It is not published.
  controller: { '.': './src/index.ts', './parts': './src/parts.ts' },
  // The second one has only the gates, so that the threads of Connect load nothing else.
  metadata: { '.': './src/index.ts', './features': './src/features.ts' },
  // The second one loads gRPC. The last four load nothing from npm.
  host: {
    '.': './src/index.ts',
    './grpc': './src/grpc/index.ts',
    './http': './src/http/index.ts',
    './limited-thread': './src/limited-thread.ts',
    './platform': './src/platform.ts',
    './stop-for-bug': './src/stop-for-bug.ts',
  },
  // The second and the third one do no I/O, for the client.
  'registry-client': { '.': './src/index.ts', './framing': './src/framing.ts', './patterns': './src/patterns.ts' },
  // The pages of the console import `line-diff`.
  schemas: {
    '.': './src/index.ts',
    './line-diff': './src/line-diff.ts',
    './resolve-source': './src/resolve-source.ts',
  },
  // The supervisor imports only the first one, so that it does not load the code of a node.
  server: { '.': './src/index.ts', './composition': './src/composition.ts' },
  'sim-host': {
    '.': './src/index.ts',
    './suites': './src/suites/index.ts',
    './test-certificate': './src/test-certificate.ts',
    './test-choice': './src/test-choice.ts',
    './test-platform': './src/test-platform.ts',
    './test-tier': './src/test-tier.ts',
    './test-values': './src/test-values.ts',
  },
};
