import { Client, MoldauError, string } from '@moldau/client';
import { type Right, SIDES, type Side } from './history.ts';
import type { Stage } from './stage.ts';
import type { Witness } from './witness.ts';

/** Days pass in a seed, and no record may expire. */
export const KEPT = { 'retention.ms': '-1' };
const FIRST_TOPICS = [
  { name: 'app.orders', partitions: 2, configs: KEPT },
  { name: 'app.table', partitions: 1, configs: { ...KEPT, 'cleanup.policy': 'compact' } },
  { name: 'extra', partitions: 1, configs: KEPT },
];
const NEW_TOPIC = 'app.new';
const NEW_TOPICS_MAX = 3;
const PARTITIONS_MAX = 3;
export const CALL = { timeoutMs: 3_000 };
export const RECORDS = { key: string(), value: string(), compression: 'none' } as const;
const RESOURCES = [
  { resourceName: 'app.orders', patternType: 'literal' },
  { resourceName: 'app.', patternType: 'prefixed' },
  { resourceName: '*', patternType: 'literal' },
] as const;

type Place = { readonly topic: string; readonly partition: number };

/** The users of the clusters. One client has `standby`. Each of the two others stays with its side, whatever happens. */
export class Programs {
  readonly #stage: Stage;
  readonly #clients: Record<Side | 'follower', Client>;
  readonly #producers;
  readonly #grants = new Map<Right, ReturnType<typeof aclOf>>();
  readonly #sending = new Set<Promise<unknown>>();
  #newTopics = 0;
  #isOver = false;

  constructor(stage: Stage) {
    const { east, west } = stage.world;
    this.#stage = stage;
    const portsIn = (side: Side) => stage.start(side, 'program').ports;
    const onFailover = (): void => stage.note('a client follows a failover');
    this.#clients = {
      east: new Client(portsIn('east'), { bootstrap: east.grpc }),
      west: new Client(portsIn('west'), { bootstrap: west.grpc }),
      follower: new Client(portsIn(stage.any(SIDES)), { bootstrap: east.grpc, standby: west.grpc, onFailover }),
    };
    const producerOf = (who: Side | 'follower') =>
      this.#clients[who].producer({ ...RECORDS, deliveryTimeoutMs: 5_000 });
    this.#producers = { east: producerOf('east'), west: producerOf('west'), follower: producerOf('follower') };
  }

  /** The side that has accepted the last order. */
  get sideInUse(): Side {
    return this.#stage.history.writes.findLast(({ topic }) => topic === 'app.orders')?.side ?? 'east';
  }

  /** Fills east, before there is a mirror. */
  async prepare(): Promise<void> {
    await this.#clients.east.admin().createTopics(FIRST_TOPICS);
    for (let round = 0; round < 3; round++) await this.sendToAll('east');
    await this.#grant(['east']);
    await this.#grant(this.#stage.any([['east'], SIDES]));
  }

  /** Resolves after {@link stop}. */
  async run(): Promise<void> {
    const stage = this.#stage;
    const repeat = async (everyMs: number, step: () => unknown): Promise<void> => {
      for (await stage.pause(0, everyMs); !this.#isOver; await stage.pause(0, 2 * everyMs)) await step();
    };
    await Promise.all([
      ...SIDES.map((side) => repeat(300, () => this.#sendSomewhere(side, side))),
      repeat(700, () => this.#sendSomewhere('follower', this.sideInUse)),
      repeat(2_500, () => this.change()),
      stage.random.chance(0.3) && repeat(2_000, () => this.#transact()),
    ]);
    await Promise.all(this.#sending);
  }

  stop(): void {
    this.#isOver = true;
  }

  async sendToAll(side: Side): Promise<Place[]> {
    const places = this.#placesIn(side);
    await using producer = this.#clients[side].producer({ ...RECORDS, deliveryTimeoutMs: 5_000 });
    await Promise.all(places.map((place) => this.#send(producer, place)));
    return places;
  }

  /** Changes topics or rights, mostly on the side that is in use. */
  async change(): Promise<void> {
    const stage = this.#stage;
    const side = stage.random.chance(0.8) ? this.sideInUse : stage.any(SIDES);
    const step = stage.any([
      () => this.#createTopic(side),
      () => this.#addPartition(side),
      () => this.#grant([side]),
      () => this.#revoke(this.sideInUse),
    ]);
    await unlessRefused(step);
  }

  async #createTopic(side: Side): Promise<void> {
    if (this.#newTopics === NEW_TOPICS_MAX) return;
    const topic = `${NEW_TOPIC}${this.#newTopics++}`;
    await this.#clients[side].admin().createTopics([{ name: topic, partitions: 1, configs: KEPT }], CALL);
    this.#stage.note('a topic is created', `${topic} in ${side}`);
    await this.#send(this.#producers[side], { topic, partition: 0 });
  }

  async #addPartition(side: Side): Promise<void> {
    const { name, partitions } = this.#stage.any(this.#topicsIn(side));
    // The table is compacted, and would refuse.
    if (partitions === PARTITIONS_MAX || this.#stage.random.chance(0.5) || name === 'app.table') return;
    await this.#clients[side].admin().createPartitions([{ name, partitions: partitions + 1 }], CALL);
    this.#stage.note('a partition is added', `${name}/${partitions} in ${side}`);
    await this.#send(this.#producers[side], { topic: name, partition: partitions });
  }

  async #grant(sides: readonly Side[]): Promise<void> {
    const { rights } = this.#stage.history;
    const right = { user: `User:u${rights.length}`, topic: 'app.orders', allowed: [] };
    const acl = aclOf(right, this.#stage.any(RESOURCES));
    rights.push(right);
    for (const side of sides) await this.#clients[side].admin().createAcls([acl], CALL);
    this.#grants.set(right, acl);
    this.#stage.note('a right is granted', `${right.user} on ${acl.resourceName} in ${sides.join(' and ')}`);
  }

  /** Denies a right, or deletes its ACL. Where that is not there as it was granted, it deletes all ACLs of the user. */
  async #revoke(side: Side): Promise<void> {
    const stage = this.#stage;
    if (this.#grants.size === 0) return;
    const [right, acl] = stage.any([...this.#grants]);
    this.#grants.delete(right);
    const admin = this.#clients[side].admin();
    const startMs = stage.nowMs;
    const found = await admin.describeAcls({ principal: right.user }, CALL);
    if (found.length === 0) return;
    const denies = stage.random.chance(0.25);
    if (denies) await admin.createAcls([{ ...acl, permission: 'deny' }], CALL);
    else await admin.deleteAcls(found.some((each) => each.resourceName === acl.resourceName) ? [acl] : found, CALL);
    right.revoked = { side, startMs, endMs: stage.nowMs };
    stage.note('a right is revoked', `${right.user} in ${side}${denies ? ', by a denial' : ''}`);
  }

  async #transact(): Promise<void> {
    const { witness } = this.#stage;
    const options = { ...RECORDS, transactionalId: 'orders', transactionTimeoutMs: 5_000, deliveryTimeoutMs: 5_000 };
    const values = [witness.newValue(), witness.newValue()];
    await unlessRefused(async () => {
      await using producer = this.#clients[this.sideInUse].producer(options);
      await producer.transaction(async (transaction) => {
        for (const [partition, value] of values.entries())
          await transaction.send('app.orders', { key: value, value, partition });
        await this.#stage.pause(0, 800);
      });
      for (const value of values) witness.acknowledged(value);
      this.#stage.note('a transaction commits');
    });
  }

  #sendSomewhere(who: Side | 'follower', side: Side): void {
    this.#sending.add(this.#send(this.#producers[who], this.#stage.any(this.#placesIn(side))));
  }

  #send(producer: ReturnType<Stage['world']['east']['producer']>, { topic, partition }: Place): Promise<void> {
    const { witness } = this.#stage;
    const value = witness.newValue();
    return unlessRefused(async () => {
      await producer.send(topic, { key: value, value, partition });
      witness.acknowledged(value);
    });
  }

  #topicsIn(side: Side): ReturnType<Witness['topicsOf']> {
    return this.#stage.witness
      .topicsOf(this.#stage.world, side)
      .filter(({ name }) => name.startsWith(NEW_TOPIC) || FIRST_TOPICS.some((topic) => topic.name === name));
  }

  #placesIn(side: Side): Place[] {
    return this.#topicsIn(side).flatMap(({ name: topic, partitions: length }) =>
      Array.from({ length }, (_, partition) => ({ topic, partition })),
    );
  }
}

function aclOf({ user }: Right, resource: (typeof RESOURCES)[number]) {
  return {
    ...resource,
    resourceType: 'topic',
    principal: user,
    host: '*',
    operation: 'read',
    permission: 'allow',
  } as const;
}

/** Programs also try the side that is closed. The history has what succeeded. */
export async function unlessRefused(step: () => Promise<unknown>): Promise<void> {
  try {
    await step();
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
  }
}
