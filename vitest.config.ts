import path from 'node:path';
import { env } from 'node:process';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { NIGHTLY_FILES } from './scripts/run-tests/tiers.ts';

/** Returns the patterns of the test files with this suffix. With braces, Vitest would search all of node_modules. */
const testFiles = (suffix: string): string[] =>
  ['packages/*/*/test', 'scripts/test', 'test-e2e'].map((folder) => `${folder}/**/*${suffix}.test.ts`);

/** An `exclude` replaces Vitest's own. Without this pattern it would follow the links in test-e2e/node_modules. */
const MODULES = '**/node_modules/**';

const setupFiles = ['scripts/run-tests/fixed-seed.ts'];

/** Tests of real processes that are short, and install nothing. */
const SMOKE = ['command-line/command-line', 'cluster/killed-cluster'].map((name) => `test-e2e/${name}.process.test.ts`);

/** Tests of real processes that check a rate or a short deadline. */
const TIMED = [
  'packages/foundation/host/test/grpc/rpc',
  // On a busy machine most of its batches take long enough to meet a heartbeat, which then counts as their work.
  'packages/verification/bench/test/work',
  // It expects a cluster without problems, and on a busy machine brokers rightly report that they are overloaded.
  'packages/services/gateway/test/admin/admin-routes',
  // Beside the nodes of other tests, its containers do not start a cluster in time.
  'test-e2e/deploy/containers/containers',
  // A source that gets too little processor time allows a consistent point only now and then.
  'test-e2e/mirrors/disaster',
  'test-e2e/security/hostile-bytes',
  'test-e2e/cluster/overload/overload',
  'test-e2e/platforms/platforms',
].map((name) => `${name}.process.test.ts`);

const LEFT_OUT = env['TEST_TIER'] === 'nightly' ? [] : NIGHTLY_FILES;

/** The files that the second tier runs once more, as scripts/run-tests/choice.ts has chosen. */
const REPEATED: { files: string[]; propertySeed: number } = JSON.parse(
  env['TEST_REPEATED'] || '{ "files": [], "propertySeed": 1 }',
);

/** One file at a time, after all others: a loaded machine would make their deadlines meaningless. */
const ALONE = { fileParallelism: false, sequence: { groupOrder: 1 } };

/** The files that take longest. Vitest starts large files first, so a project could end with one of these alone. */
const LONG = [
  'install.process',
  'rolling-upgrade.process',
  'stored-releases.process',
  'kafka-clients.process',
  'databases.process',
  'services.process',
  'chaos.process',
  'from-kafka.process',
  'catching-tests.slow',
  'careless-seeds.slow',
  'sick-parts.slow',
  'seeds.slow',
  'judge.slow',
  'group-consumers.slow',
  'consumer-commits.slow',
  'running-jobs.slow',
  // It searches the worker's heap, which is smallest at the start.
  'finished-consumers.slow',
].map((name) => `/${name}.test.ts`);

class LongFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (LONG.some((end) => moduleId.endsWith(end)) ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

// Tests must not use a person's login. An empty value would not do: nodes of old versions refuse this variable.
delete env['MOLDAU_COMMAND_CONFIG'];

/** Vitest's own wait for a condition ends after a second, which a busy machine can lose at any time. */
const expect = { poll: { timeout: 30_000 } };

const REAL_PROCESSES = {
  expect,
  setupFiles,
  globalSetup: 'scripts/run-tests/test-setup.mjs',
  // Node loads the product itself, with its compile cache, in half of Vite's time.
  // Only the console's pages need Vite, for their JSX.
  server: { deps: { external: [/\/packages\/[^/]+\/(?!console-ui\/)[^/]+\/src\//] } },
  // The commands that tests start must not find the profiles or the cluster of the person who runs the tests.
  env: {
    MOLDAU_CONFIG_DIR: path.join(import.meta.dirname, 'node_modules/.cache/no-profiles'),
    MOLDAU_PROFILE: '',
    MOLDAU_BOOTSTRAP_SERVER: '',
  },
  // Above the sum of the waits within a test, so that a wait reports what did not come.
  testTimeout: 180_000,
  hookTimeout: 180_000,
};

const IN_PROCESS = {
  expect,
  setupFiles,
  // Loading the sources anew for each file would take a third of the time.
  isolate: false,
  // Node loads the modules, as in production. Vite's runner compiles them more slowly and makes each import a getter.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  testTimeout: 300_000,
  hookTimeout: 300_000,
};

/** scripts/run-tests/tiers.ts says which command runs which projects. */
export default defineConfig({
  test: {
    // By default Vitest leaves one core idle, which is half of a small build machine.
    maxWorkers: '100%',
    sequence: { sequencer: LongFilesFirst },
    projects: [
      {
        test: {
          ...IN_PROCESS,
          name: 'unit',
          include: testFiles(''),
          exclude: [MODULES, '**/*.{sim,slow,process,kubernetes}.test.ts'],
          testTimeout: 60_000,
          hookTimeout: 60_000,
        },
      },
      { test: { ...IN_PROCESS, name: 'sim', include: testFiles('.sim') } },
      { test: { ...IN_PROCESS, name: 'slow', include: testFiles('.slow') } },
      {
        test: {
          ...IN_PROCESS,
          name: 'chosen',
          include: REPEATED.files,
          env: { TEST_PROPERTY_SEED: String(REPEATED.propertySeed) },
        },
      },
      { test: { ...REAL_PROCESSES, name: 'smoke', include: SMOKE } },
      {
        test: {
          ...REAL_PROCESSES,
          ...ALONE,
          name: 'timed',
          include: TIMED,
          exclude: [...LEFT_OUT],
        },
      },
      {
        test: {
          ...REAL_PROCESSES,
          ...ALONE,
          name: 'kubernetes',
          include: testFiles('.kubernetes'),
          testTimeout: 1_200_000,
          hookTimeout: 1_200_000,
        },
      },
      {
        test: {
          ...REAL_PROCESSES,
          name: 'process',
          // A new worker for each file would spend two seconds on loading and compiling the product.
          isolate: false,
          setupFiles: ['scripts/run-tests/fresh-file.ts', ...setupFiles],
          include: testFiles('.process'),
          exclude: [MODULES, ...SMOKE, ...TIMED, ...LEFT_OUT],
        },
      },
    ],
  },
});
