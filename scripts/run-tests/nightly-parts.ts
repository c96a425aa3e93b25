/** The named parts of the nightly tier. Together they run the checks, every test file, and the simulator. */

/** A part that takes longer fails. Give some of its files a part of their own, or give it more slices. */
export const PART_MINUTES_MAX = 30;

export interface NightlyPart {
  readonly name: string;
  readonly hasChecks?: boolean;
  /** Matches paths of test files. A file belongs to the first pattern that matches it. */
  readonly pattern?: RegExp;
  /** The arguments of a run of the simulator. */
  readonly simulation?: readonly string[];
  /** The share of each `sampled` matrix, or of the planted bugs, such as `2/5`. Other tests run in each slice. */
  readonly slice?: string;
}

/** Leaves time for the seeds that are running when it is over. */
const SEED_MINUTES = '25';

export const NIGHTLY_PARTS: readonly NightlyPart[] = [
  { name: 'kubernetes-failing-pods', pattern: /failing-pods\.kubernetes/ },
  { name: 'kubernetes-operations', pattern: /operations\.kubernetes/ },
  { name: 'kubernetes-operator', pattern: /operator\.kubernetes/ },
  { name: 'kubernetes-platform', pattern: /platform\.kubernetes/ },
  { name: 'kubernetes-sites', pattern: /sites\.kubernetes/ },
  ...slices(2, { name: 'kubernetes-upgrades', pattern: /upgrades\.kubernetes/ }),
  { name: 'kubernetes', pattern: /\.kubernetes\.test/ },
  { name: 'unit', hasChecks: true, pattern: /(?<!\.(sim|slow|process))\.test\.ts$/ },
  { name: 'simulated-clusters', pattern: /\.sim\.test/ },

  ...slices(5, { name: 'failover-seeds', pattern: /\/failover-seeds\./ }),
  ...slices(3, { name: 'careless-operators', pattern: /\/careless-seeds\./ }),
  { name: 'catching-tests', pattern: /\/sim\/test\/planted\// },
  { name: 'memory', pattern: /\/sim\/test\/world\/memory\./ },
  { name: 'streams-judge', pattern: /\/sim\/test\/streams\// },
  { name: 'verification', pattern: /^packages\/verification\// },
  { name: 'libraries', pattern: /^packages\/libraries\// },
  { name: 'services', pattern: /^packages\/(services|tools)\// },
  { name: 'cluster', pattern: /^packages\// },
  { name: 'scripts', pattern: /^scripts\// },

  ...slices(5, { name: 'databases', pattern: /\/connectors\/databases\./ }),
  ...slices(2, { name: 'change-capture', pattern: /\/change-capture\.process/ }),
  ...slices(3, { name: 'install', pattern: /\/install\// }),
  ...slices(4, { name: 'platforms', pattern: /\/platforms\// }),
  { name: 'connectors', pattern: /\/connectors\// },
  { name: 'console-logins', pattern: /\/console\/sso\// },
  { name: 'console', pattern: /\/console\// },
  { name: 'deploy', pattern: /\/deploy\// },
  { name: 'keys', pattern: /^test-e2e\/keys\// },
  { name: 'kafka-clients', pattern: /\/kafka-clients\./ },
  { name: 'frameworks', pattern: /\/(frameworks\/|kafka-streams\.)/ },
  { name: 'disasters', pattern: /\/mirrors\/disaster\./ },
  { name: 'mirrors', pattern: /\/(mirrors|interop\/failover)\// },
  { name: 'interop', pattern: /\/interop\// },
  { name: 'managed', pattern: /\/managed\// },
  { name: 'manual', pattern: /\/manual\// },
  { name: 'overload', pattern: /\/overload\// },
  { name: 'upgrades', pattern: /\/upgrades\// },
  { name: 'storage', pattern: /\/storage\// },
  { name: 'queues-and-streams', pattern: /\/(queues|streams)\// },
  { name: 'system', pattern: /^test-e2e\// },

  { name: 'fixed-seeds', simulation: ['--ci'] },
  { name: 'absences', simulation: ['--absences', '--minutes', SEED_MINUTES] },
  { name: 'losses', simulation: ['--losses', '--minutes', SEED_MINUTES] },
  { name: 'queue-seeds', simulation: ['--queues', '--minutes', SEED_MINUTES] },
  { name: 'key-seeds', simulation: ['--keys', '--minutes', SEED_MINUTES] },
  { name: 'lasting-faults', simulation: ['--lasting', '--minutes', SEED_MINUTES] },
  // The other parts have too few mixed seeds to demand that each pair of features meets.
  { name: 'mixed-seeds', simulation: ['--mixed', '--minutes', SEED_MINUTES] },
  ...slices(4, { name: 'planted-bugs' }).map((part) => ({
    ...part,
    simulation: ['--all-planted', '--slice', part.slice],
  })),
  ...slices(12, { name: 'new-seeds', simulation: ['--nightly', '--minutes', SEED_MINUTES] }),
];

/** The parts that the hosted runners of GitHub can run. Kubernetes and CPU limits need cgroups of version 1. */
export const HOSTED_PART_NAMES: readonly string[] = NIGHTLY_PARTS.map(({ name }) => name).filter(
  (name) => !name.startsWith('kubernetes') && name !== 'overload',
);

/** Returns those of the test files that belong to a part. */
export function filesOfPart({ pattern }: NightlyPart, files: readonly string[]): string[] {
  if (pattern === undefined) return [];
  return files.filter((file) => NIGHTLY_PARTS.find((part) => part.pattern?.test(file))?.pattern === pattern);
}

function slices(count: number, part: NightlyPart): (NightlyPart & { readonly slice: string })[] {
  return Array.from({ length: count }, (_, index) => ({
    ...part,
    name: `${part.name}-${index + 1}`,
    slice: `${index + 1}/${count}`,
  }));
}
