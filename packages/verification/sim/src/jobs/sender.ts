import { type Ports, present, randomInteger } from '@moldau/base';
import type { Client, ClientErrorCode, Producer, Queue } from '@moldau/client';
import type { SimRandom } from '@moldau/sim-host';
import { type Alteration, type Calm, lastingName, placeId, type Send } from '../ghost/job-history.ts';
import { pick } from '../pick.ts';
import { COORDINATOR_CODES, clientMachine, expectMoldauError, sleep } from '../workloads/client-machine.ts';
import type { Machine } from '../world/machine.ts';
import type { World } from '../world/world.ts';
import { type Declarations, declarationsOf, type JobContext, MARKS } from './declarations.ts';

/** Most jobs that are sent at once, so that they share a batch. */
const BURST_MAX = 4;
const DELAY_MS_MAX = 1_500;
/** The delay of a distant job. It outlasts retention and the run, and so needs `runNow`. */
export const DISTANT_MS = 86_400_000;
const DISTANT_SHARE = 0.04;
const KEYLESS_SHARE = 0.15;
/** Share of the jobs with a default id for whose fate the sender asks. */
const ASKED_SHARE = 0.1;
/** On a topic with two queues, the share of jobs without an id that a producer sends to both. */
const BOTH_SHARE = 0.3;
/** All senders draw from the same few ids. One of these is replaced at each interval. */
const IDS = { count: 12, everyMs: 250 };
/** So that a few jobs fill a segment. */
const VALUE_LENGTH = 400;
/** Each phase of a calm time begins with these jobs, which the others must pass, and which its restarts meet. */
const OPENING = [MARKS.long, MARKS.doomed];
/** Errors that the calls of a queue may end with during faults. */
export const QUEUE_CODES: readonly ClientErrorCode[] = [
  'OUTCOME_UNKNOWN',
  'LEADER_NOT_AVAILABLE',
  ...COORDINATOR_CODES,
];

/** Creates a host that sends jobs, and cancels some or runs them at once. */
export function senderMachine(context: JobContext, host: string): Machine<Client> {
  const { world } = context;
  return clientMachine(world, host, (client, ports, life) => {
    const random = world.random.fork(`workload ${host}/${life}`);
    new Sender(context, { ...declarationsOf(context, host), host, client, ports, random })
      .run()
      .catch((error: unknown) => world.fail(error));
  });
}

/** Cancels a job or runs it at once, and records the call. */
export async function alter(
  { ghost }: World,
  queue: Queue<string, string>,
  call: Pick<Alteration, 'action' | 'queue' | 'id'>,
): Promise<void> {
  const answered = ghost.jobs.asked(call);
  answered(await (call.action === 'cancel' ? queue.cancel(call.id) : queue.runNow(call.id)));
}

interface SenderProcess extends Declarations {
  readonly host: string;
  readonly client: Client;
  readonly ports: Ports;
  readonly random: SimRandom;
}

class Sender {
  readonly #context: JobContext;
  readonly #own: SenderProcess;
  #producer: Producer | undefined;
  #calm: Calm | undefined;
  #opening: string[] = [];

  constructor(context: JobContext, own: SenderProcess) {
    this.#context = context;
    this.#own = own;
  }

  async run(): Promise<void> {
    const { world, plan, calls } = this.#context;
    const { host, ports, random } = this.#own;
    const count = (change: number): void => void calls.set(host, (calls.get(host) ?? 0) + change);
    for (calls.set(host, 0); this.#context.loading; await sleep(ports, random.between(0, plan.sendPauseMsMax))) {
      for (let left = random.between(0, BURST_MAX); left > 0; left--) {
        count(1);
        this.#sendOne()
          .catch((error: unknown) => expectMoldauError(world, error, QUEUE_CODES))
          .then(() => count(-1))
          .catch((error: unknown) => world.fail(error));
      }
    }
  }

  async #sendOne(): Promise<void> {
    const { world, plan } = this.#context;
    const { queues, topic, client, ports, random } = this.#own;
    const declared = pick(random, queues) ?? queues[0];
    const queue = client.queue(declared);
    const send = this.#draw(declared.name);
    const { key, id, value, dueMs, wallMs } = send;
    world.ghost.jobs.sends.set(value, send);
    const time = dueMs === wallMs ? {} : random.chance(0.5) ? { at: dueMs } : { delay: dueMs - wallMs };
    const isForBoth = queues.length > 1 && id === undefined && random.chance(BOTH_SHARE);
    const sent = await (isForBoth
      ? this.#plainProducer().send(topic, { key, value }, time)
      : queue.send(value, { key, id, ...time }));
    const place = { partition: sent.partition, offset: Number(sent.offset) };
    world.ghost.jobs.add({ kind: 'answered', send, ...place, duplicate: id === undefined ? false : sent.duplicate });
    if ('id' in sent) world.ghost.jobs.identified(lastingName(declared.name, { ...place, value }), sent.id);
    const asks = 'id' in sent && id === undefined && random.chance(ASKED_SHARE);
    if (!asks && !random.chance(plan.alteredShare)) return;
    // About when the job is due, so that the call races with its delivery.
    await sleep(ports, random.between(0, 1.2 * Math.min(dueMs - wallMs, DELAY_MS_MAX)));
    if (asks) {
      const fate = await queue.job(sent.id);
      const job = present(world.ghost.jobs.at(declared.name, place), 'the job of an answered send');
      return world.ghost.jobs.add({ kind: 'told', job, fate, hasEnded: false, wallMs: world.wallMs });
    }
    const action = random.chance(0.6) ? 'cancel' : 'run';
    await alter(world, queue, { action, queue: declared.name, id: id ?? placeId(place) });
  }

  #plainProducer(): Producer {
    this.#producer ??= this.#own.client.producer();
    return this.#producer;
  }

  #drawMarks(): string[] {
    const { plan } = this.#context;
    const { random, version } = this.#own;
    if (random.chance(plan.longShare)) return [MARKS.long];
    if (random.chance(plan.doomedShare)) return [MARKS.doomed];
    return version === 2 && random.chance(plan.newTypeShare) ? [MARKS.newType] : [];
  }

  #draw(queue: string): Send {
    const { world, plan } = this.#context;
    const { host, random } = this.#own;
    const { wallMs } = world;
    const { size } = world.ghost.jobs.sends;
    if (this.#calm !== world.ghost.jobs.calm) [this.#calm, this.#opening] = [world.ghost.jobs.calm, [...OPENING]];
    const opening = this.#opening.shift();
    const marks = opening === undefined ? this.#drawMarks() : [opening];
    const job = {
      queue,
      wallMs,
      step: world.ghost.jobs.now,
      value: [`${host}.${size}`, ...marks].join(' ').padEnd(VALUE_LENGTH, '.'),
    };
    if (opening !== undefined) return { ...job, key: `${opening}-${host}`, id: undefined, dueMs: wallMs };
    // With a key, it would hold back the later jobs of that key for the whole run.
    if (random.chance(DISTANT_SHARE))
      return { ...job, key: undefined, id: `distant-${size}`, dueMs: wallMs + DISTANT_MS };
    const dueMs = wallMs + (random.chance(plan.delayedShare) ? randomInteger(random, 1, DELAY_MS_MAX) : 0);
    const number = Math.floor(world.nowMs / IDS.everyMs + random.between(0, IDS.count));
    // In an ordered queue, each key has its own ids.
    const key = `key-${number % plan.keys}`;
    if (random.chance(plan.idShare)) return { ...job, dueMs, key, id: `id-${number}` };
    return { ...job, dueMs, key: random.chance(KEYLESS_SHARE) ? undefined : key, id: undefined };
  }
}
