import { setTimeout as delay } from 'node:timers/promises';
import type { Rpc } from '@moldau/base';
import { Client, MoldauError } from '@moldau/client';
import { type KeyOperation, keyInPartition, type Race, type RacedKey, Racer } from '@moldau/history';
import {
  NodeRandom,
  NodeTimers,
  nativeChecksum,
  nodeCompression,
  nodeCrypto,
  pinoLogger,
  systemClock,
} from '@moldau/host';
import { GrpcRpc } from '@moldau/host/grpc';
import { ZONES } from '../faults/faults.ts';
import type { RaceOutcome } from '../faults/steps.ts';
import { PARTITIONS, type Period } from './acknowledgements.ts';
import { nowMs } from './senders.ts';
import { hostOf } from './site.ts';
import { connectOver, grpcAddress } from './zone-cluster.ts';

const PAUSE_MS = 100;
/** Racers give up within a fault, and probes outlast it. */
const TIMEOUT_MS = { racer: 1_500, probe: 30_000 };
const PROBED_KINDS = ['get', 'append', 'send'] as const;
/** Makes each record larger than a packet. */
const PADDING_BYTES = 2_000;

/**
 * Clients that race for one key in each partition of two topics with `key.index`. Each broker leads one partition at first,
 * and has a client that reaches no other broker. Beside them, probes repeat one kind of call for keys of their own.
 */
export class KeyRace {
  readonly topics: readonly { readonly name: string; readonly configs: Record<'key.index', string> }[];
  readonly #race: Race;
  readonly #clients: Client[] = [];
  readonly #lanes: Promise<void>[] = [];
  #isOver = false;

  constructor(prefix: string) {
    this.topics = ['last', 'history'].map((kind) => ({ name: `${prefix}-${kind}`, configs: { 'key.index': kind } }));
    const onError = (error: unknown): void => {
      if (!(error instanceof MoldauError)) throw error;
    };
    this.#race = { operations: [], now: nowMs, onError };
  }

  start(): void {
    const free = ['free-1', 'free-2'].map((name) => this.#racer(name, connectOver('grpc'), TIMEOUT_MS.racer));
    const loyal = ZONES.map((zone) => this.#racer(`loyal-${zone}`, loyalClient(zone), TIMEOUT_MS.racer));
    const probe = this.#racer('probe', connectOver('grpc'), TIMEOUT_MS.probe);
    for (const partition of PARTITIONS) {
      for (const racer of [...free, ...loyal.slice(partition, partition + 1)])
        this.#repeat(racer, this.#keys('raced', partition));
      for (const kind of PROBED_KINDS) this.#repeat(probe, this.#keys(kind, partition).slice(0, 1), [kind]);
    }
  }

  /** Called on the healed cluster. Reads each raced key once more. */
  async finish(fault: Period): Promise<RaceOutcome> {
    this.#isOver = true;
    await Promise.all(this.#lanes);
    const last = this.#racer('last', connectOver('grpc'), TIMEOUT_MS.probe);
    for (const key of PARTITIONS.flatMap((partition) => this.#keys('raced', partition)))
      await last.call([key], ['history']);
    await this.close();
    const [get = 0, append = 0, send = 0] = PROBED_KINDS.map((kind) => this.#pauseMs(kind, fault));
    return { operations: this.#race.operations, pauseMs: { get, append, send } };
  }

  async close(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#clients.map((client) => client.close({ drain: false })));
  }

  #pauseMs(kind: KeyOperation['kind'], { startMs, endMs }: Period): number {
    const gapsMs = PARTITIONS.flatMap((partition) => {
      const [probed] = this.#keys(kind, partition);
      const successesMs = this.#race.operations
        .filter((each) => each.kind === kind)
        .filter(({ key, outcome }) => key === `${probed?.topic}/${probed?.key}` && ['ok', 'conflict'].includes(outcome))
        .flatMap(({ returnedAt = 0 }) => (returnedAt > startMs && returnedAt < endMs ? returnedAt : []));
      return [...successesMs, endMs].map((atMs, index) => atMs - (successesMs[index - 1] ?? startMs));
    });
    return Math.round(Math.max(...gapsMs));
  }

  #keys(prefix: string, partition: number): RacedKey[] {
    const key = keyInPartition(prefix, { partition, partitionCount: PARTITIONS.length });
    return this.topics.map(({ name, configs }) => ({
      topic: name,
      key,
      hasHistory: configs['key.index'] === 'history',
    }));
  }

  #racer(name: string, client: Client, timeoutMs: number): Racer {
    this.#clients.push(client);
    return new Racer(client, this.#race, { name, random: new NodeRandom(), timeoutMs, paddingBytes: PADDING_BYTES });
  }

  #repeat(racer: Racer, keys: readonly RacedKey[], kinds?: readonly KeyOperation['kind'][]): void {
    const lane = async (): Promise<void> => {
      for (; !this.#isOver; await delay(PAUSE_MS)) await racer.call(keys, kinds);
    };
    this.#lanes.push(lane());
  }
}

/** Returns a client for which all other brokers refuse connections. So it learns only what its broker knows. */
function loyalClient(broker: number): Client {
  const logger = pinoLogger({ level: 'error' });
  const grpc = new GrpcRpc(systemClock, logger, {});
  const reached = (address: string): string => (address === grpcAddress(broker) ? address : `${hostOf(broker)}:1`);
  const rpc: Rpc = {
    listen: (options) => grpc.listen(options),
    connect: (address, options) => grpc.connect(reached(address), options),
    probe: (address, options) => grpc.probe(reached(address), options),
  };
  const codecs = { checksum: nativeChecksum, compression: nodeCompression, crypto: nodeCrypto };
  const ports = { clock: systemClock, timers: new NodeTimers(systemClock), random: new NodeRandom(), rpc, logger };
  return new Client({ ...ports, ...codecs }, { bootstrap: [grpcAddress(broker)] });
}
