/** One table of the performance page, and the commands that measure it. */
export interface Section {
  readonly name: string;
  /** The arguments of each run, by its label. The tables of the runs stand side by side, with the labels in the head. */
  readonly runs: Readonly<Record<string, string>>;
  /** Arguments that shorten the first run for a trial. */
  readonly quick: string;
  /** The program, from the root of the checkout. Default: that of `npm run bench`. */
  readonly program?: string;
  /** The options of `page` that it gets, unless a run has its own. Default: `data`. */
  readonly takes?: readonly ('data' | 'chromium')[];
  /** Rows, columns and notes that the page leaves out. The command still prints them. */
  readonly omit?: RegExp;
  /** The page's words for names in the table. */
  readonly words?: Readonly<Record<string, string>>;
}

const WARM = '--seconds 6 --warm-up 20 --first-warm-up 240';
const BESIDE_KAFKA = {
  quick: '--quick --seconds 2 --warm-up 2 --first-warm-up 2',
  omit: /floor|^goal$/,
  words: { 'Moldau, flushed': 'Moldau, sync', 'Kafka, flushed': 'Kafka, sync', 'Kafka, replicated': 'Kafka, no sync' },
};
const KAFKA_ROWS = 'warm,defaults,throughput-lz4,throughput-zstd,history-1,history-groups';
const SHARDS = 'shards --rounds 5 --seconds 3 --warm-up 10';

export const SECTIONS: readonly Section[] = [
  {
    name: 'kafka',
    runs: {
      '': `--against kafka --flushed --kafka-flushed --rows ${KAFKA_ROWS} ${WARM}`,
    },
    ...BESIDE_KAFKA,
    omit: /floor|^goal$|^processor.*(latency|lz4|zstd)/,
  },
  { name: 'start', runs: { '': '--against kafka --flushed --rows start' }, ...BESIDE_KAFKA },
  {
    name: 'tail',
    runs: { Moldau: 'tail . --rounds 3 --seconds 30' },
    quick: '--rounds 1 --seconds 10',
    omit: /^space freed|slowest second/,
  },
  {
    name: 'tls',
    runs: { '': `--against kafka --flushed --tls --rows throughput,history-1 ${WARM}` },
    ...BESIDE_KAFKA,
    omit: /floor|^goal$|^memory/,
  },
  {
    name: 'shards',
    runs: { 'on disk': SHARDS, 'in memory': `${SHARDS} --data /dev/shm` },
    quick: '--rounds 1 --seconds 1 --warm-up 1',
    omit: /^cores that/,
  },
  {
    name: 'partitions',
    runs: { '10,000 partitions': 'partitions --partitions 10000 --seconds 20' },
    quick: '--partitions 100 --seconds 1',
    omit: /^(another record|at rest: the busiest|kill -9 of)|records\/s.*all nodes/,
  },
  {
    name: 'small-requests',
    runs: { 'librdkafka, 10,000 partitions': 'partitions --librdkafka --seconds 1' },
    quick: '--partitions 100',
    omit: /^at rest/,
  },
  {
    name: 'storage',
    runs: { '': 'storage --seconds 4 --runs 3 --warm-up 40' },
    quick: '--megabytes 50 --seconds 1 --runs 1 --warm-up 0',
    omit: /^separate cores|Java's compiler|time of SeaweedFS|: downloads|^of that|until the rest/,
  },
  {
    name: 'bucket',
    program: 'packages/verification/bench/test/storage-cost-run.ts',
    runs: {
      '10 partitions, a record a minute in each': '10 100 60 0',
      '1,000 such partitions': '1000 100 60 0',
      '1,000 partitions, 10 kB/s in each': '1000 600000 21 -2 128',
    },
    quick: '',
    takes: [],
    omit: /^a change of day|^an hour: (lists|deletes|price)/,
  },
  {
    name: 'restore',
    runs: {
      'history of 0.5 GB': 'backup --megabytes 500 --runs 3',
      'history of 5 GB': 'backup --megabytes 5000 --runs 3',
    },
    quick: '--megabytes 10 --runs 1 --interval 1',
    omit: /transfers/,
  },
  {
    name: 'faults',
    runs: { '': 'faults --runs 3 --seconds 45' },
    quick: '--only broker-killed --seconds 3',
    omit: /probe$/,
    words: {
      'moldau, ': 'Moldau: ',
      'kafka, ': 'Kafka: ',
      grpc: 'our client, gRPC',
      'kafka://': 'our client, `kafka://`',
      'broker-killed': 'a broker is killed',
      'broker-frozen': 'a broker is frozen',
      'disk-hangs': "a leader's disk hangs",
      'disk-stutters': 'it stutters',
      'broker-cut-from-brokers': 'a broker reaches no other broker',
      'large-packets-lost': 'only its large packets are lost',
      'link-of-two-zones-cut': 'the link between two zones is cut',
      'zone-of-controller-lost': 'the zone of the active controller is lost',
      'controller-cut-from-brokers': 'the active controller reaches no broker',
      'controller-disk-hangs-broker-killed': 'its disk hangs, and a broker is killed',
    },
  },
  {
    name: 'features',
    runs: { '': 'features' },
    quick: 'cli.start --quick',
    omit: /kafkajs:|^(?!keys).*: (elapsed|resident)/,
  },
  {
    name: 'search',
    runs: { '': 'search --records 5000000' },
    quick: '--records 20000',
    takes: ['data', 'chromium'],
    omit: /events|^seconds|browser|meanwhile|slowest/,
  },
];
