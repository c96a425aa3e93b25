import { isSystem } from '../../packages/verification/sim-host/src/test-platform.ts';

/** A skip that does not fail a run in CI. */
export interface AllowedSkip {
  /** End of the test file's path. */
  readonly file: string;
  /** Matches the note that the test gives for its skip. */
  readonly note: RegExp;
  readonly reason: string;
}

/** Returns the skips that are allowed on a platform. A test that needs a system must run on that system. */
export function allowedSkips(platform: string): readonly AllowedSkip[] {
  const missing = (['Linux', 'POSIX'] as const).filter((system) => !isSystem(system, platform));
  return [
    ...OF_THE_MACHINE,
    ...missing.map((system) => ({ file: '', note: RegExp(`^needs ${system}: .`), reason: `this is not ${system}` })),
  ];
}

/** Only limits of the machine belong here. A download that failed is no reason: it would hide whole suites. */
const OF_THE_MACHINE: readonly AllowedSkip[] = [
  {
    file: 'containers.process.test.ts',
    note: /^there is no Docker engine: (?!apt-get|docker compose is not installed)/,
    reason: 'a build machine may forbid containers; the faults then run in network namespaces',
  },
  {
    file: 'containers.process.test.ts',
    note: /^there are no network namespaces/,
    reason: 'a build machine may forbid namespaces',
  },
  {
    file: 'troubles.process.test.ts',
    note: /^there are no mount namespaces/,
    reason: 'a build machine may forbid namespaces',
  },
  {
    file: 'platforms.process.test.ts',
    note: /^(a mount needs root|the platforms are imitated on x64)/,
    reason: 'a build machine may forbid mounts, or have another processor',
  },
  {
    file: 'bench-faults.process.test.ts',
    note: /^the benchmark of faults needs/,
    reason: 'a build machine may forbid namespaces or loop devices, or lack nftables',
  },
  {
    file: 'key-faults.process.test.ts',
    note: /^the benchmark of faults needs/,
    reason: 'a build machine may forbid namespaces or loop devices',
  },
  {
    file: 'overload.process.test.ts',
    note: /^CPU limits need/,
    reason: 'a build machine may forbid cgroups, or have only version 2',
  },
  {
    file: 'systemd.process.test.ts',
    note: /^the machine has no systemd-analyze/,
    reason: 'a build machine may run without systemd, and the tests do not install an init system',
  },
];
