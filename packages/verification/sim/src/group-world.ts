import type { Ports } from '@moldau/base';
import {
  type Client,
  type Consumer,
  type GroupOptions,
  type GroupProtocolName,
  type PartitionName,
  string,
} from '@moldau/client';
import { drawOptions, type SimOptions } from './options.ts';
import { clientMachine, sleep } from './workloads/client-machine.ts';
import { livenessProblems } from './world/liveness.ts';
import type { Machine } from './world/machine.ts';
import { World } from './world/world.ts';

const TOPIC = 't';
/** Longest wait. The first generation of a group alone waits 3 s for further members. */
const SETTLED_MS_MAX = 60_000;

/** A group member on its own host, and everything that it saw. */
export interface Reader {
  readonly machine: Machine<Client>;
  consumer: Consumer<string, string> | undefined;
  /** Values in the order of delivery, with the time of delivery. */
  readonly seen: { readonly value: string; readonly partition: number; readonly atMs: number }[];
  /** `+t/0`: assigned, `-t/0`: revoked, `!t/0`: lost. */
  readonly events: string[];
  readonly owned: Set<string>;
  readonly errors: unknown[];
  closed: boolean;
  /** Called before the partitions are added to `owned`. */
  onAssigned: (names: readonly string[]) => void;
  /** Processing time per record, in ms. */
  workMs: number;
}

/** A cluster of three controllers and three brokers, with a topic under load and group members. */
export class GroupWorld {
  readonly world: World;
  readonly readers: Reader[] = [];
  readonly produced: string[] = [];
  readonly #groupProtocol: GroupProtocolName;
  #isProducing = false;
  #pending = 0;

  /** @param groupProtocol protocol of the group members */
  constructor(seed: number, groupProtocol: GroupProtocolName = 'classic', options: Partial<SimOptions> = {}) {
    this.#groupProtocol = groupProtocol;
    this.world = new World({
      ...drawOptions(seed, []),
      networkDelayMsMax: 1,
      clockDrift: 0,
      quickGroups: false,
      ...options,
    });
  }

  async open(partitions: number): Promise<void> {
    for (const machine of this.world.machines()) machine.start();
    await this.until(() => livenessProblems(this.world).length === 0, 'the boot');
    await this.asAdmin(async (client) => {
      const configs = { durability: 'flushed' };
      await client.admin().createTopics([{ name: TOPIC, partitions, replicationFactor: 3, configs }]);
    });
  }

  /** Runs one client's work to its end. */
  async asAdmin<T>(work: (client: Client, ports: Ports) => Promise<T>, host?: string): Promise<T> {
    let outcome: { readonly value: T } | undefined;
    let failure: unknown;
    const machine = clientMachine(this.world, host ?? `admin-${this.world.scheduler.eventCount}`, (client, ports) => {
      work(client, ports).then(
        (value) => {
          outcome = { value };
        },
        (error: unknown) => {
          failure = error;
        },
      );
    });
    machine.start();
    await this.until(() => outcome !== undefined || failure !== undefined, 'an administrative client');
    machine.kill();
    if (outcome === undefined) throw failure;
    return outcome.value;
  }

  deleteTopic(name: string): Promise<void> {
    this.world.ghost.markDeletionRequested(name);
    return this.asAdmin((client) => client.admin().deleteTopics([name]));
  }

  /** Deletes the topics that tests have created. Each event inspects all replicas, so they would slow later tests. */
  async deleteOtherTopics(): Promise<void> {
    const names = await this.asAdmin((client) => client.admin().listTopics());
    for (const name of names) if (name !== TOPIC && !name.startsWith('__')) await this.deleteTopic(name);
  }

  /** Writes one record to the partition. */
  async write(topic: string, value: string, partition = 0): Promise<void> {
    await this.asAdmin((client) => client.producer({ value: string() }).send(topic, { value, partition }));
  }

  /** Writes a record every `everyMs`, until {@link stopProducing}. */
  produce(everyMs: number): void {
    this.#isProducing = true;
    clientMachine(this.world, 'producer', (client, ports) => {
      const producer = client.producer({ key: string(), value: string() });
      const run = async (): Promise<void> => {
        for (let number = 0; this.#isProducing; number++) {
          const value = `v${number}`;
          this.#pending++;
          producer.send(TOPIC, { value, key: value }).then(
            () => {
              this.produced.push(value);
              this.#pending--;
            },
            (error: unknown) => this.world.fail(error),
          );
          await sleep(ports, everyMs);
        }
      };
      run().catch((error: unknown) => this.world.fail(error));
    }).start();
  }

  async stopProducing(): Promise<void> {
    this.#isProducing = false;
    await this.until(() => this.#pending === 0, 'all records to be acknowledged');
  }

  /** Starts a member. Its machine can be killed, or its consumer closed. */
  join(host: string, options: Partial<GroupOptions<string, string>> = {}): Reader {
    const reader: Reader = {
      machine: clientMachine(this.world, host, (client, ports) => {
        this.#read(reader, client, ports, options).catch((error: unknown) => reader.errors.push(error));
      }),
      consumer: undefined,
      seen: [],
      events: [],
      owned: new Set(),
      errors: [],
      closed: false,
      onAssigned: () => undefined,
      workMs: 0,
    };
    this.readers.push(reader);
    reader.machine.start();
    return reader;
  }

  async #read(
    reader: Reader,
    client: Client,
    ports: Ports,
    options: Partial<GroupOptions<string, string>>,
  ): Promise<void> {
    const note = (sign: string, partitions: readonly PartitionName[]): void => {
      for (const { topic, partition } of partitions) {
        reader.events.push(`${sign}${topic}/${partition}`);
        if (sign === '+') reader.owned.add(`${topic}/${partition}`);
        else reader.owned.delete(`${topic}/${partition}`);
      }
    };
    reader.owned.clear();
    const consumer = client.consumer<string, string>({
      group: 'g',
      topics: [TOPIC],
      key: string(),
      value: string(),
      // With the protocol `consumer` these are settings of the brokers.
      ...(this.#groupProtocol === 'classic' && { sessionTimeoutMs: 6_000, heartbeatIntervalMs: 1_000 }),
      groupProtocol: this.#groupProtocol,
      autoCommitIntervalMs: 1_000,
      metadataMaxAgeMs: 5_000,
      listener: {
        onAssigned: (partitions) => {
          reader.onAssigned(partitions.map(({ topic, partition }) => `${topic}/${partition}`));
          note('+', partitions);
        },
        onRevoked: (partitions) => note('-', partitions),
        onLost: (partitions) => note('!', partitions),
      },
      ...options,
    });
    reader.consumer = consumer;
    for await (const { value, partition } of consumer) {
      if (reader.workMs > 0) await sleep(ports, reader.workMs);
      reader.seen.push({ value: value ?? '', partition, atMs: this.world.nowMs });
    }
  }

  kill(reader: Reader): void {
    reader.machine.kill();
    reader.owned.clear();
  }

  async close(reader: Reader): Promise<void> {
    let done = false;
    reader.closed = true;
    reader.consumer?.close().then(
      () => {
        done = true;
      },
      (error: unknown) => this.world.fail(error),
    );
    await this.until(() => done, 'a consumer to close');
  }

  /** Waits until these readers together own each partition exactly once. */
  async shared(readers: readonly Reader[], partitions: number): Promise<void> {
    const all = (): string[] => readers.flatMap(({ owned }) => [...owned]).sort();
    const wanted = Array.from({ length: partitions }, (_, index) => `${TOPIC}/${index}`).sort();
    // With the protocol `consumer` the first member has all partitions until the next one gets its share.
    const isFair = (): boolean => {
      const sizes = readers.map(({ owned }) => owned.size);
      return this.#groupProtocol === 'classic' || Math.max(...sizes) - Math.min(...sizes) <= 1;
    };
    const isShared = (): boolean => isFair() && JSON.stringify(all()) === JSON.stringify(wanted);
    await this.until(isShared, 'all partitions to be assigned');
  }

  async allIsSeen(): Promise<void> {
    await this.until(() => this.missing().length === 0, 'all records to be read');
  }

  /** Returns the acknowledged records that no member has processed. */
  missing(): readonly string[] {
    const seen = new Set(this.readers.flatMap((reader) => reader.seen.map(({ value }) => value)));
    return this.produced.filter((value) => !seen.has(value));
  }

  run(ms: number): Promise<void> {
    return this.world.runFor(ms);
  }

  async until(condition: () => boolean, what: string): Promise<void> {
    if (await this.world.runUntil(() => condition() || this.#errors().length > 0, SETTLED_MS_MAX)) {
      const [error] = this.#errors();
      if (error !== undefined && !condition()) throw error;
      return;
    }
    const members = this.readers.map(
      ({ machine, owned, seen }) => `${machine.host} ${[...owned].join()} ${seen.length}`,
    );
    throw new Error(
      `timed out after ${SETTLED_MS_MAX} ms waiting for ${what}; ${members.join('; ')}\n${this.world.ring.lines().slice(-40).join('\n')}`,
    );
  }

  #errors(): readonly unknown[] {
    return this.readers.flatMap(({ errors }) => errors);
  }
}
