import type { Coverage } from './coverage.ts';
import { ENDS, type End } from './ends.ts';
import type { FaultKind, SimOptions } from './options.ts';

/**
 * Options besides kinds of faults: whether a seed drew one, and whether its run met it. `true`: it applies from the
 * start.
 */
const TRAITS = {
  'moving replicas': [({ reassignEveryMs }) => reassignEveryMs > 0, ({ reassignmentsEnded }) => reassignmentsEnded > 0],
  'unclean elections': [({ uncleanEveryMs }) => uncleanEveryMs > 0, ({ uncleanElections }) => uncleanElections > 0],
  'changing min.insync.replicas': [({ minIsrEveryMs }) => minIsrEveryMs > 0, ({ minIsrChanges }) => minIsrChanges > 0],
  'changing retention and durability': [
    ({ topicChangeEveryMs }) => topicChangeEveryMs > 0,
    ({ topicChanges }) => topicChanges > 0,
  ],
  transactions: [
    ({ transactionalProducers }) => transactionalProducers > 0,
    ({ transactionsCommitted }) => transactionsCommitted > 0,
  ],
  'a shared transactional id': [
    ({ transactionalProducers, transactionalIds }) => transactionalIds < transactionalProducers,
    ({ transactionsCommitted }) => transactionsCommitted > 0,
  ],
  'a compacted topic': [({ tombstoneMs }) => tombstoneMs > 0, ({ compactions }) => compactions > 0],
  // Cuts, pauses and machines without power cause them, so every seed counts as having drawn them.
  'dials that hang': [() => true, ({ hungDials }) => hungDials > 0],
  'a wrong clock': [({ wrongClockMs }) => wrongClockMs !== 0, () => true],
  'drifting clocks': [({ clockDrift }) => clockDrift > 0, () => true],
  'several data directories': [({ logDirectories }) => logDirectories > 1, () => true],
  'two groups': [({ groups }) => groups > 1, () => true],
  'cooperative groups': [({ groupProtocol }) => groupProtocol === 'cooperative-sticky', () => true],
  'server-side assignment': [({ assignedMembers }) => assignedMembers > 0, ({ memberEpochs }) => memberEpochs > 0],
  'a share group': [({ shareMembers }) => shareMembers > 0, ({ sharedRecords }) => sharedRecords > 0],
  'a loop of the client': [({ loop }) => loop !== 'none', ({ grpcLoops, kafkaLoops }) => grpcLoops + kafkaLoops > 0],
  'large jobs': [({ largeJobs }) => largeJobs, ({ deadLetters }) => deadLetters > 0],
  'Kafka producers': [({ kafkaProducers }) => kafkaProducers > 0, () => true],
  'a Kafka consumer': [({ kafkaConsumer }) => kafkaConsumer, () => true],
  'a Kafka reader at the end': [({ kafkaFinalReader }) => kafkaFinalReader, () => true],
} satisfies Readonly<Record<string, readonly [(drawn: SimOptions) => boolean, (met: Coverage) => boolean]>>;

/** Number of seeds that drew something, and of those that met it. */
interface Visits {
  drawn: number;
  met: number;
}

/** Counts what seeds drew and met. A kind of fault or an option that no seed met tests nothing. */
export class Places {
  readonly #visits = new Map<string, Visits>();

  constructor(kinds: readonly FaultKind[]) {
    for (const name of [...kinds, ...ENDS, ...Object.keys(TRAITS)]) this.#visits.set(name, { drawn: 0, met: 0 });
  }

  /** @param struck kinds of faults that struck, and ends that were crossed */
  add(options: SimOptions, struck: readonly (FaultKind | End)[], coverage: Coverage): void {
    for (const kind of [...options.faultEveryMs.keys(), ...options.ends]) this.#count(kind, struck.includes(kind));
    for (const [name, [isDrawn, isMet]] of Object.entries(TRAITS))
      if (isDrawn(options)) this.#count(name, isMet(coverage));
  }

  /** Returns `name met/drawn` for each kind, end and option. */
  describe(): string {
    return [...this.#visits].map(([name, { drawn, met }]) => `${name} ${met}/${drawn}`).join(', ');
  }

  /** Returns the number of seeds that met this kind of fault. */
  met(name: FaultKind): number {
    return this.#visits.get(name)?.met ?? 0;
  }

  /** Returns the kinds and options that no seed met. */
  unvisited(): string[] {
    return [...this.#visits].filter(([, { met }]) => met === 0).map(([name]) => name);
  }

  #count(name: string, isMet: boolean): void {
    const visits = this.#visits.get(name);
    if (visits === undefined) return;
    visits.drawn++;
    if (isMet) visits.met++;
  }
}
