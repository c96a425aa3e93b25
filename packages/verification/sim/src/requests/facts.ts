/** What one generated client believes during a story. Requests are filled from it, and responses change it. */
import { randomInteger, randomUuid } from '@moldau/base';
import { ZERO_UUID } from '@moldau/kafka-protocol';
import type { SimRandom } from '@moldau/sim-host';
import { boundaryInteger, boundaryText, INTERNAL_TOPICS, NAME_PREFIX, oneOf } from './boundaries.ts';
import { type ConfigChoice, drawConfig, drawQuota, type QuotaChoice } from './settings.ts';
import { isMessage, type Message } from './shape.ts';

/** Topics that the stories share. They are created again whenever they are missing. */
export const SHARED_TOPICS: readonly string[] = [0, 1, 2, 3].map((number) => `${NAME_PREFIX}${number}`);
/** Further shared topics, with their `key.index`. */
export const KEYED_TOPICS: ReadonlyMap<string, string> = new Map(
  ['last', 'history'].map((kind) => [`${NAME_PREFIX}${kind}`, kind]),
);
export const SHARED_PARTITIONS = 2;
/** Groups and transactional ids change after this many stories, since a story may leave one blocked for days. */
const STORIES_PER_NAME = 6;

export interface Facts {
  clientId: string;
  clusterId: string;
  brokerId: number;
  topic: string;
  topicId: string;
  partition: number;
  leaderEpoch: number;
  offset: number;
  timeoutMs: number;
  groupId: string;
  memberId: string;
  instanceId: string | null;
  /** The generation of the group, or the epoch of the member. */
  generation: number;
  /** The partitions that the coordinator has assigned, as its response lists them. */
  assigned: readonly unknown[];
  transactionalId: string;
  isTransactional: boolean;
  /** Whether most records have a condition. */
  hasConditions: boolean;
  producerId: number;
  producerEpoch: number;
  sequence: number;
  /** The id of a fetch session or a share session. */
  sessionId: number;
  sessionEpoch: number;
  /** Whether a stream has the subscription. */
  isSubscribed: boolean;
  acquired: { readonly first: number; readonly end: number } | undefined;
  /** The epoch of the stored state of a share partition. */
  stateEpoch: number;
  stateSequence: number;
  config: ConfigChoice;
  quota: QuotaChoice;
  /** Whether a request removes the config, quota, credential or reassignment instead of setting it. */
  isUndoing: boolean;
  user: string;
  tokenId: string;
  hmac: Uint8Array;
  voter: { readonly nodeId: number; readonly directoryId: string };
}

const ODD_TEXTS = [
  'clientId',
  'topic',
  'groupId',
  'groupId',
  'memberId',
  'instanceId',
  'transactionalId',
  'user',
] as const;
const ODD_NUMBERS = ['offset', 'timeoutMs', 'timeoutMs', 'producerId', 'producerEpoch', 'sequence'] as const;

/** @param story number of the story in the run */
export function drawFacts(random: SimRandom, story: number, brokerIds: readonly number[]): Facts {
  const name = `${NAME_PREFIX}${Math.floor(story / STORIES_PER_NAME) + randomInteger(random, 0, 3)}`;
  return {
    clientId: `${NAME_PREFIX}${story % 32}`,
    clusterId: '',
    brokerId: oneOf(random, brokerIds),
    topic: oneOf(random, random.chance(0.02) ? INTERNAL_TOPICS : SHARED_TOPICS),
    topicId: ZERO_UUID,
    partition: randomInteger(random, 0, SHARED_PARTITIONS),
    leaderEpoch: -1,
    offset: 0,
    timeoutMs: oneOf(random, [300, 1_000, 3_000]),
    groupId: name,
    memberId: '',
    instanceId: random.chance(0.25) ? `instance-${randomInteger(random, 0, 2)}` : null,
    generation: -1,
    assigned: [],
    transactionalId: name,
    isTransactional: false,
    hasConditions: false,
    producerId: -1,
    producerEpoch: -1,
    sequence: 0,
    sessionId: 0,
    sessionEpoch: 0,
    isSubscribed: false,
    acquired: undefined,
    stateEpoch: 0,
    stateSequence: 0,
    config: drawConfig(random),
    quota: drawQuota(random),
    isUndoing: false,
    user: `${NAME_PREFIX}${story % 4}`,
    tokenId: '',
    hmac: new Uint8Array(0),
    voter: { nodeId: 99, directoryId: randomUuid(random) },
  };
}

/** Moves one fact to a boundary. Unlike a changed field, it stays there for the following requests. */
export function distort(random: SimRandom, facts: Facts): void {
  if (random.chance(0.5)) {
    const name = oneOf(random, ODD_TEXTS);
    facts[name] = boundaryText(random, facts[name] ?? '');
  } else {
    const name = oneOf(random, ODD_NUMBERS);
    facts[name] = boundaryInteger(random, facts[name]);
  }
}

/** Returns the error codes other than 0 anywhere in a response. */
export function errorsIn(response: unknown): number[] {
  const codes: number[] = [];
  visit(response, (name, value) => {
    if (!/errorCodes?$/i.test(name)) return;
    for (const code of [value].flat()) if (typeof code === 'number' && code !== 0) codes.push(code);
  });
  return codes;
}

/** Takes ids, epochs and offsets from a response, whatever its API. */
export function learn(facts: Facts, response: unknown): void {
  visit(response, (name, value, parent) => {
    if (typeof value === 'number' && value >= 0) learnNumber(facts, name, value, parent);
    else if (typeof value === 'string' && value !== '') {
      if (name === 'memberId' || name === 'tokenId' || name === 'clusterId') facts[name] = value;
    } else if (name === 'hmac' && value instanceof Uint8Array) facts.hmac = value;
    else if (name === 'assignment' && isMessage(value)) {
      const topics = value['topicPartitions'] ?? value['topics'];
      if (Array.isArray(topics)) facts.assigned = topics;
    }
  });
}

function learnNumber(facts: Facts, name: string, value: number, parent: Message): void {
  const { lastOffset, endOffset, deliveryCount, directoryId, replicaDirectoryId } = parent;
  if (name === 'producerId' || name === 'producerEpoch') {
    // Other responses name the producers of aborted transactions, without an epoch.
    if (!('producerEpoch' in parent) || facts[name] === value) return;
    facts[name] = value;
    facts.sequence = 0;
  } else if (['generationId', 'generation', 'memberEpoch'].includes(name)) facts.generation = value;
  else if (['baseOffset', 'offset', 'endOffset'].includes(name)) facts.offset = value;
  else if (name === 'sessionId' || name === 'stateEpoch') facts[name] = value;
  else if (name === 'sequence') facts.stateSequence = value;
  else if (name === 'firstOffset' && deliveryCount !== undefined)
    facts.acquired = { first: value, end: Number(endOffset ?? Number(lastOffset) + 1) };
  else if (name === 'nodeId' || name === 'replicaId') {
    const id = directoryId ?? replicaDirectoryId;
    if (typeof id === 'string' && id !== '' && id !== ZERO_UUID) facts.voter = { nodeId: value, directoryId: id };
  }
}

/** Calls back with every field of a response, the inner ones first. */
function visit(value: unknown, see: (name: string, value: unknown, parent: Message) => void): void {
  if (Array.isArray(value)) for (const each of value) visit(each, see);
  else if (isMessage(value)) {
    for (const name in value) if (typeof value[name] === 'object') visit(value[name], see);
    for (const name in value) see(name, value[name], value);
  }
}
