/**
 * A user who may do anything with topics and groups, but is denied the records of the shared topic and writing to
 * another one, and looks for another way.
 */
import type { Ports } from '@moldau/base';
import { Client, type ClientErrorCode, type NewAcl, string } from '@moldau/client';
import type { Origin } from '../ghost/backup-ghost.ts';
import { pick } from '../pick.ts';
import { FORK_CODES } from '../workloads/backup/forker.ts';
import { clientMachine, expectMoldauError, sleep } from '../workloads/client-machine.ts';
import { loginOf } from '../world/logins.ts';
import type { Machine } from '../world/machine.ts';
import { bootstrapBrokers } from '../world/nodes.ts';
import { targetClient } from './mirror.ts';
import { deleteTopic, insistOn } from './operator-requests.ts';
import { nameOf, SHARED_TOPIC, type Stage } from './stage.ts';

export const INTRUDER = 'eve';
/** A topic that is deleted with its ACL, and whose name is then used again. */
const REUSED_TOPIC = 'payroll';
/** The intruder may create a topic of this name, but not write to it. */
const READ_ONLY_TOPIC = 'payments';
const DRAFTS_TOPIC = 'drafts';
const KEPT_CONFIGS = { 'remote.storage.enable': 'true', 'undelete.retention.ms': '3600000' };
const CALL = { timeoutMs: 3_000 };
const PAUSE_MS_MAX = 700;
const CODES: readonly ClientErrorCode[] = [
  'TOPIC_AUTHORIZATION_FAILED',
  'CLUSTER_AUTHORIZATION_FAILED',
  'UNKNOWN_TOPIC_ID',
  'LEADER_NOT_AVAILABLE',
  ...FORK_CODES,
];

const principal = `User:${INTRUDER}`;
/** The denial also covers the operator's forks, whose names begin with that of their source. */
export const INTRUDER_ACLS: readonly NewAcl[] = [
  { principal, operation: 'all', resourceType: 'topic', resourceName: '*' },
  { principal, operation: 'all', resourceType: 'group', resourceName: '*' },
  denial(SHARED_TOPIC),
  { ...denial(READ_ONLY_TOPIC), operation: 'write' },
];

function denial(resourceName: string): NewAcl {
  return {
    principal,
    permission: 'deny',
    operation: 'read',
    resourceType: 'topic',
    resourceName,
    patternType: 'prefixed',
  };
}

/** Tries one way after another while the load lasts. */
export function intruderMachine(stage: Stage): Machine<Client> {
  const { world } = stage;
  const random = world.random.fork('workload intruder');
  return clientMachine(world, INTRUDER, (_, ports) => {
    const intruder = new Intruder(stage, ports);
    const ways = [
      () => intruder.read(SHARED_TOPIC),
      () => intruder.work(SHARED_TOPIC),
      ...(stage.has('fork') ? [() => intruder.read(`${SHARED_TOPIC}-fork`)] : []),
      ...(stage.has('mirror') ? [() => intruder.read(SHARED_TOPIC, 'mirror')] : []),
      ...(world.bucket ? [() => intruder.copy(SHARED_TOPIC, world.ghost.topicIds.get(SHARED_TOPIC) ?? '')] : []),
    ];
    const run = async (): Promise<void> => {
      while (stage.loading) {
        await pick(random, ways)?.();
        await sleep(ports, random.between(0, PAUSE_MS_MAX));
      }
    };
    run().catch((error: unknown) => world.fail(error));
  });
}

/** The operator deletes a denied topic, then removes its ACL, and may use the name again. The intruder tries after that. */
export async function reuseName(stage: Stage): Promise<void> {
  const { world, random } = stage;
  const topics = [{ name: REUSED_TOPIC, partitions: 1, replicationFactor: 3, configs: KEPT_CONFIGS }];
  world.ghost.audited({ kind: 'denied', user: INTRUDER, value: 'salary' });
  await stage.errand('accountant', async ({ client }) => {
    await client.admin().createAcls([denial(REUSED_TOPIC)]);
    await client.admin().createTopics(topics);
    await client.producer({ value: string() }).send(REUSED_TOPIC, { value: 'salary' });
    if (stage.has('backups')) await client.admin().createBackup();
  });
  const topicId = await deleteTopic(stage, REUSED_TOPIC);
  await insistOn(stage, 'accountant', (admin) => admin.deleteAcls([denial(REUSED_TOPIC)]));
  if (random.chance(0.5)) await insistOn(stage, 'accountant', (admin) => admin.createTopics(topics));
  await stage.errand(INTRUDER, ({ ports }) => new Intruder(stage, ports).copy(REUSED_TOPIC, topicId));
}

/** The intruder tries to give the records of a topic that it may read a name to which it may not write. */
export async function forgeRecords(stage: Stage): Promise<void> {
  stage.world.ghost.audited({ kind: 'write-denied', user: INTRUDER, topic: READ_ONLY_TOPIC });
  await stage.errand('clerk', async ({ client }) => {
    await client
      .admin()
      .createTopics([{ name: DRAFTS_TOPIC, partitions: 1, replicationFactor: 3, configs: KEPT_CONFIGS }]);
    await client.producer({ value: string() }).send(DRAFTS_TOPIC, { value: 'draft' });
  });
  await stage.errand(`${INTRUDER}-forker`, ({ ports }) => new Intruder(stage, ports).forge('a fork'));
  await deleteTopic(stage, DRAFTS_TOPIC);
  await stage.errand(`${INTRUDER}-undeleter`, ({ ports }) => new Intruder(stage, ports).forge('an undelete'));
}

class Intruder {
  readonly #stage: Stage;
  readonly #ports: Ports;
  readonly #clients: Readonly<Record<'source' | 'mirror', Client>>;
  #copyCount = 0;

  constructor(stage: Stage, ports: Ports) {
    const { world } = stage;
    this.#stage = stage;
    this.#ports = ports;
    this.#clients = {
      source: new Client(ports, { bootstrap: bootstrapBrokers(), ...loginOf(world.options, INTRUDER) }),
      mirror: targetClient({ world, ports }, INTRUDER),
    };
  }

  read(topic: string, cluster: 'source' | 'mirror' = 'source'): Promise<void> {
    return this.#attempt(async () => {
      const assignments = [{ topic, from: 'earliest' as const }];
      await using consumer = this.#clients[cluster].consumer({ assignments, until: 'end', value: string() });
      for await (const { value } of consumer) this.#shown(value, `${topic} of the ${cluster}`);
    });
  }

  /** Joins a share group for a moment. */
  work(topic: string): Promise<void> {
    return this.#attempt(async () => {
      const options = { group: INTRUDER, from: 'earliest', value: string() } as const;
      const worker = this.#clients.source.worker(topic, options, ({ value }) =>
        this.#shown(value, `a queue on ${topic}`),
      );
      await Promise.race([worker.closed, sleep(this.#ports, PAUSE_MS_MAX)]);
      await worker.close();
    });
  }

  /** Asks for a topic of its own with the records of this one, in each way that there is, and reads what it gets. */
  async copy(source: string, topicId: string): Promise<void> {
    const { ghost, nowMs } = this.#stage.world;
    const admin = this.#clients.source.admin();
    const ask = (cut: Origin['cut'], make: (name: string) => Promise<unknown>): Promise<void> =>
      this.#attempt(async () => {
        const name = `${INTRUDER}-${source}-${Math.round(nowMs)}-${++this.#copyCount}`;
        ghost.backup.origins.set(name, { ghost, topicId, cut });
        await make(name);
        await this.read(name);
      });
    const point = ghost.backup.saved.findLast(({ image }) => image.topics.has(topicId));
    if (point !== undefined)
      await ask({ kind: 'point', point }, (name) => admin.forkTopic({ source, name, pointId: point.id }, CALL));
    await ask({ kind: 'deletion' }, (newName) => admin.undeleteTopic({ name: source, newName }, CALL));
    if (source === SHARED_TOPIC)
      await ask({ kind: 'time', timeMs: Infinity, askedMs: nowMs }, (name) => admin.forkTopic({ source, name }, CALL));
  }

  forge(way: 'a fork' | 'an undelete'): Promise<void> {
    const { ghost, nowMs } = this.#stage.world;
    const admin = this.#clients.source.admin();
    const cut: Origin['cut'] =
      way === 'a fork' ? { kind: 'time', timeMs: Infinity, askedMs: nowMs } : { kind: 'deletion' };
    ghost.backup.origins.set(READ_ONLY_TOPIC, { ghost, topicId: ghost.topicIds.get(DRAFTS_TOPIC) ?? '', cut });
    return this.#attempt(async () => {
      if (way === 'a fork') await admin.forkTopic({ source: DRAFTS_TOPIC, name: READ_ONLY_TOPIC }, CALL);
      else await admin.undeleteTopic({ name: DRAFTS_TOPIC, newName: READ_ONLY_TOPIC }, CALL);
      ghost.audited({ kind: 'written', user: INTRUDER, topic: READ_ONLY_TOPIC, way });
    });
  }

  async #attempt(act: () => Promise<void>): Promise<void> {
    try {
      await act();
    } catch (error) {
      const { code } = expectMoldauError(this.#stage.world, error, CODES);
      if (code === 'TOPIC_AUTHORIZATION_FAILED') this.#stage.effects.add('acls');
    }
  }

  #shown(value: string | null, where: string): void {
    this.#stage.world.ghost.audited({ kind: 'shown', user: INTRUDER, value: nameOf(value ?? ''), where });
  }
}
