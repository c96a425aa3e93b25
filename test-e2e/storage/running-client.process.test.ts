/** A client checks which cluster and broker has answered. It keeps running here while its addresses get new owners. */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Client, createClient, string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { pinoLogger } from '@moldau/host';
import { HOST } from '@moldau/local-cluster';
import { expect, onTestFinished, test } from 'vitest';
import { type CommandProcess, moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

const SLOW = { timeout: START_TIMEOUT_MS };
const PORT_STEP = 4;
const PARTITIONS = [0, 1];
const GIVE_UP_MS = 3_000;
/** A refusal in the Kafka protocol does not say whether the cluster or the node differs. */
const CAUSE_AND_ADVICE = /leads to another (cluster|node).*restored or replaced, restart the program/;

/** Fixed addresses and a bucket, for one node at a time. */
class Machine {
  readonly #nodes = new LoneNodes();
  readonly #port: number;
  #running: CommandProcess | undefined;

  constructor(port: number) {
    this.#port = port;
    onTestFinished(() => this.#nodes.close());
  }

  /** Stops the running node, and starts the one of the data directory `name`. */
  async start(name: string, shards: number): Promise<void> {
    this.#running?.child.kill('SIGTERM');
    await this.#running?.ended;
    const port = this.#port;
    const settings = {
      ...combined(port + 2, path.join(this.#nodes.root, name)),
      listeners: `GRPC://${HOST}:${port},KAFKA://${HOST}:${port + 1},CONTROLLER://${HOST}:${port + 2}`,
      'broker.shard.port.step': String(PORT_STEP),
      'backup.enable': 'true',
      'remote.log.storage.system.enable': 'true',
      'remote.log.storage.url': pathToFileURL(this.#nodes.root).href,
      'remote.log.storage.secrets': 's'.repeat(32),
    };
    this.#running = this.#nodes.start(name, settings, ['--shards', String(shards)]);
    await this.#nodes.untilReady(name, this.#running);
  }

  async kill(): Promise<void> {
    await this.#running?.kill();
  }

  async moldau(line: string): Promise<string> {
    const said = await moldau(['-b', `${HOST}:${this.#port}`, ...line.split(' ')]);
    expect(said.code, said.err).toBe(0);
    return said.out;
  }

  /** Starts a program for each protocol. */
  programs(): Program[] {
    return [new Program('grpc', `${HOST}:${this.#port}`), new Program('kafka', `kafka://${HOST}:${this.#port + 1}`)];
  }
}

/** Has one producer, and one consumer in a group of its own. */
class Program {
  readonly client: Client;
  readonly received: string[] = [];
  readonly send: (word: string) => Promise<unknown>;
  consumerError: unknown;

  constructor(name: string, bootstrap: string) {
    this.client = createClient({ bootstrap, logger: pinoLogger({ level: 'silent' }) });
    onTestFinished(() => this.client.close());
    const producer = this.client.producer({ value: string() });
    this.send = (value) => Promise.all(PARTITIONS.map((partition) => producer.send('orders', { partition, value })));
    this.client
      .consumer({ group: name, topics: ['orders'], value: string() })
      .run(({ value }) => void this.received.push(String(value)))
      .catch((error: unknown) => {
        this.consumerError = error;
      });
  }
}

/** Each program sends the word to each partition, and receives all these records. */
async function exchange(programs: readonly Program[], word: string): Promise<void> {
  await Promise.all(programs.map(({ send }) => send(word)));
  await until(`all have received "${word}"`, () =>
    programs.every(({ received, consumerError }) => {
      expect(consumerError).toBeUndefined();
      return received.filter((each) => each === word).length === programs.length * PARTITIONS.length;
    }),
  );
}

test('running client: it follows a broker that gains a shard, and restarts', SLOW, async () => {
  const machine = new Machine(await freePort(2 * PORT_STEP));
  await machine.start('unit', 1);
  await machine.moldau('topic create orders -p 2');
  const programs = machine.programs();
  await exchange(programs, 'alone');

  await machine.start('unit', 2);
  await machine.moldau('cluster balance --yes --measure 100ms');
  expect(await machine.moldau('topic describe orders')).toContain('10001');
  await exchange(programs, 'grown');

  await machine.start('unit', 2);
  await exchange(programs, 'restarted');
});

/** Returns programs that have used a cluster of this many shards. It is now restored, with one shard. */
async function restoreBeneathPrograms(
  shards: number,
  end: 'kill' | 'stop',
): Promise<{ machine: Machine; programs: Program[] }> {
  const machine = new Machine(await freePort(2 * PORT_STEP));
  await machine.start('old', shards);
  await machine.moldau('topic create orders -p 2');
  const programs = machine.programs();
  await exchange(programs, 'kept');
  await machine.moldau('backup create');
  // After a kill, the clients still know all brokers and leaders.
  if (end === 'kill') await machine.kill();
  await machine.start('new', 1);
  await machine.moldau('backup restore --yes');
  return { machine, programs };
}

test.for(['kill', 'stop'] as const)(
  'running client: after a %s and a restore it says what to do',
  SLOW,
  async (end) => {
    const { machine, programs } = await restoreBeneathPrograms(1, end);
    const replaced = { code: 'INCONSISTENT_CLUSTER_ID', message: expect.stringMatching(CAUSE_AND_ADVICE) };
    await until('the consumers have failed', () => programs.every(({ consumerError }) => consumerError !== undefined));
    for (const { client, consumerError } of programs) {
      expect(consumerError).toMatchObject(replaced);
      await expect(client.admin().listTopics()).rejects.toMatchObject(replaced);
      const producer = client.producer({ idempotent: false, deliveryTimeoutMs: GIVE_UP_MS });
      await expect(producer.send('orders', { value: null })).rejects.toThrow(CAUSE_AND_ADVICE);
    }
    expect(await machine.moldau('consume orders --until-end')).toBe('kept\n'.repeat(4));
    await exchange(machine.programs(), 'restored');
  },
);

test('running client: the dead address of a former shard does not hide a restore', SLOW, async () => {
  const { programs } = await restoreBeneathPrograms(2, 'kill');
  for (const { client } of programs)
    await expect(client.admin().listTopics({ timeoutMs: GIVE_UP_MS })).rejects.toThrow(CAUSE_AND_ADVICE);
});
