/** The tiers of tests. vitest.config.ts defines the projects, and nightly-parts.ts divides the nightly tier. */
import path from 'node:path';

export interface Tier {
  readonly hasChecks: boolean;
  /** The projects of each run of Vitest, in stages. The runs of one stage go side by side, each with a file for each core. */
  readonly stages: readonly (readonly (readonly string[])[])[];
  /** Runs of the simulator beside the tests, each by its arguments. */
  readonly simulations?: readonly (readonly string[])[];
}

export const TIERS: Readonly<Record<string, Tier>> = {
  quick: { hasChecks: true, stages: [[['unit', 'sim', 'smoke']]] },
  // Tests of real processes wait for about half of their time, and simulated ones use that. More clusters of real processes
  // at once would not: each costs processor time for as long as it lives, and they miss each other's deadlines.
  e2e: { hasChecks: false, stages: [[['process'], ['slow', 'chosen']], [['timed']]], simulations: [['--ci']] },
  kubernetes: { hasChecks: false, stages: [[['kubernetes']]] },
  nightly: { hasChecks: true, stages: [[['unit', 'sim', 'smoke', 'slow', 'process', 'timed', 'kubernetes']]] },
};

/** Files that only the nightly tier loads. `NIGHTLY` does not suit them: most download or start something as they load. */
export const NIGHTLY_FILES: readonly string[] = [
  'scripts/test/site',
  'test-e2e/console/{four-brokers,real-bucket}',
  'test-e2e/console/sso/recipes/keycloak',
  'test-e2e/interop/frameworks/{debezium,flink}',
  'test-e2e/interop/failover/story',
  'test-e2e/interop/go-clients',
  'test-e2e/managed/{bed,client,logins}',
  'test-e2e/manual/{streams,upgrade}',
  'test-e2e/mirrors/move/odd-batches',
  'test-e2e/cluster/overload/*',
  'test-e2e/platforms/*',
  'test-e2e/queues/copies',
].map((name) => `${name}.process.test.ts`);

/** Whether neither of the first two tiers loads this test file. */
export function isNightlyFile(file: string): boolean {
  if (!file.endsWith('.process.test.ts')) return file.endsWith('.kubernetes.test.ts');
  return NIGHTLY_FILES.some((pattern) => path.posix.matchesGlob(file, pattern));
}

/** Whether these arguments of Vitest select only projects and shards. Others may make it skip tests within a file. */
export function selectsWholeFiles(args: readonly string[]): boolean {
  return args.every((argument) => /^--(project|shard)=/.test(argument));
}

/** Flag that allows `apt-get install`. CI=true allows it too. */
export const SYSTEM_PACKAGES_FLAG = '--install-system-packages';

/** Returns the text that tells the user what the projects `process` and `kubernetes` install. */
export function installNotice(mayInstallSystemPackages: boolean): string {
  const system = 'docker.io and iproute2 of Debian, if they are missing and this is root';
  return `The tests download what they need once, into ~/.cache/moldau/downloads or TEST_DOWNLOADS_DIR:
  npm          Kafka clients, NestJS, package managers, bundlers, Jest, Bun, Deno, builds of Node,
               the dependencies of five old versions of Moldau
  PyPI         Kafka clients, pyarrow, fastavro, kubernetes-validate
  Go           Porcupine, sarama, kafka-go
  Maven        Apache Kafka, Keycloak
  conda-forge  PostgreSQL, Helm, Docker Compose, SeaweedFS, Kubernetes, etcd, CoreDNS, Traefik
  Debian       kcat, PostgreSQL, PgBouncer, MariaDB, Redis, Mosquitto, Chromium, Prometheus,
               containerd, runc, CNI plugins, iptables, nftables, Docker, curl, procps,
               Wine, QEMU, exFAT, zsh, fish; unpacked, not installed
${
  mayInstallSystemPackages
    ? `They install on this machine: ${system}.`
    : `They install nothing on this machine. With ${SYSTEM_PACKAGES_FLAG} they install ${system}.`
}
`;
}
