/** Draws a case from a seed: a topology, its input, and what happens to the application meanwhile. */
import { crc32 } from 'node:zlib';
import { present, utf8Encode } from '@moldau/base';
import { partitionOfKey } from '@moldau/client';
import { SimRandom, WALL_ORIGIN_MS } from '@moldau/sim-host';
import { shuffled } from '../../src/pick.ts';
import type { Input } from './batch-model.ts';
import { KINDS, type Kind, Parts } from './kinds.ts';
import { KEYS, type Plan, stepsOf } from './plan.ts';

/** Their number and that of the kinds have no common divisor, so consecutive seeds go through all pairs. */
export const TROUBLES = [
  'none',
  'disorder',
  'restarts',
  'late records',
  'declared partitioner',
  'skewed producers',
  'kills',
  'wrong clock',
  'pause',
  'undeclared partitioner',
  'pause with losses',
] as const;
export type Trouble = (typeof TROUBLES)[number];

/** As the manual states it. */
const GRACE_MS_DEFAULT = 60_000;
/** Virtual time of the first record. The cluster and the application have started by then. */
const FIRST_SEND_MS = 1_500;
/** Virtual time between two records of live traffic, on average. */
const TICK_MS = 30;
/** The cleaner of a new broker first sleeps for 15 s, of which a third passes before a pause. */
const CLEANER_START_MS = 10_000;
const QUIET_MS = 6_000;
const DAY_MS = 86_400_000;
const PAUSE_MS = 20 * DAY_MS;

/** How each kind of client places a key. */
const PARTITIONERS = {
  murmur2: partitionOfKey,
  crc32: (key: Uint8Array, count: number) => crc32(key) % count,
  fnv1a: (key: Uint8Array, count: number) =>
    Math.abs(key.reduce((hash, byte) => Math.imul(hash ^ byte, 16_777_619), 2_166_136_261) % count),
};

export interface Source {
  readonly topic: string;
  readonly role: 'stream' | 'table' | 'global';
  readonly partitioner: keyof typeof PARTITIONERS;
  readonly isDeclared: boolean;
  /** Whether the time is taken from the value. The broker limits only timestamps. */
  readonly hasTimeInValue: boolean;
  /** Whether the topic has the default retention or compaction. Otherwise it keeps everything. */
  readonly forgets: boolean;
}

export type Action =
  | { readonly act: 'send'; readonly inputs: readonly Input[] }
  | { readonly act: 'wait' | 'skip time' | 'kill broker'; readonly ms: number }
  | { readonly act: 'start' | 'close' | 'kill'; readonly instance: number };

export interface Case {
  readonly seed: number;
  readonly kind: string;
  readonly trouble: Trouble;
  readonly plan: Plan;
  readonly isLive: boolean;
  readonly instanceCount: number;
  readonly partitionCount: number;
  readonly sources: readonly Source[];
  readonly graceMs: number;
  /** Whether the topology names its grace. */
  readonly setsGrace: boolean;
  /** In the order in which they are sent. */
  readonly inputs: readonly Input[];
  /** The inputs that are sent during a pause. */
  readonly unattended: readonly Input[];
  readonly script: readonly Action[];
  /** The option of the application. Default 0. */
  readonly idleWaitMs?: number;
}

type Setting = Omit<Case, 'inputs' | 'unattended' | 'script'> & {
  readonly unitMs: number;
  readonly mayTableLag: boolean;
};

export function drawCase(seed: number): Case {
  const random = new SimRandom(seed).fork('streams');
  const setting = drawSetting(seed, random.fork('setting'));
  const parts = drawInputs(setting, random.fork('inputs'));
  const script = drawScript(setting, parts, random.fork('script'));
  const inputs = script.flatMap((action) => (action.act === 'send' ? action.inputs : []));
  return { ...setting, inputs, unattended: parts.length > 2 ? parts.slice(2).flat() : [], script };
}

/** Returns whether the producers put this input where the topology does not expect it. */
export function isMisplaced({ sources, partitionCount }: Case, { topic, key, partition }: Input): boolean {
  const isDeclared = sources.some((source) => source.topic === topic && source.isDeclared);
  return !isDeclared && partition !== partitionOfKey(utf8Encode(key), partitionCount);
}

/** Returns whether an update of a joined table is sent after a record that should have met it. */
export function hasLaggingTable({ inputs, isLive }: Case): boolean {
  let streamMs = 0;
  for (const { timeMs, isAhead, isJoined } of isLive ? inputs : []) {
    if (!isJoined) streamMs = Math.max(streamMs, isAhead ? 0 : timeMs);
    else if (timeMs <= streamMs) return true;
  }
  return false;
}

function feedsJoinedTable(plan: Plan, topic: string): boolean {
  const steps = stepsOf(plan).flatMap((it) => (it.step === 'joinTable' ? stepsOf(it.table) : []));
  return steps.some((it) => 'topic' in it && it.topic === topic);
}

function drawSetting(seed: number, random: SimRandom): Setting {
  const kind = present(KINDS[seed % KINDS.length], 'a kind');
  const trouble = fitting(present(TROUBLES[seed % TROUBLES.length], 'a trouble'), kind);
  // In a short backlog, no record is late.
  const isLive = random.chance(trouble === 'late records' ? 0.85 : 0.5);
  const unitMs = random.chance(0.5) ? TICK_MS : 4_000;
  const parts = new Parts(random, {
    unitMs,
    isOneToOne: ['late records', 'wrong clock', 'pause with losses'].includes(trouble),
    hasOrder: !(isLive && isUnordered(trouble)),
  });
  const plan = kind.draw(parts);
  const steps = stepsOf(plan);
  const setsGrace = steps.every(({ step }) => step !== 'joinTable') && random.chance(0.5);
  const foreign = trouble.endsWith('partitioner') ? parts.one('crc32', 'fnv1a') : 'murmur2';
  const isAllForeign = steps.some(({ step }) => step === 'joinRows') || random.chance(0.5);
  const topics = shuffled(random, steps).flatMap((step) => ('topic' in step ? step : []));
  const roles = { stream: 'stream', table: 'table', joinGlobal: 'global' } as const;
  const forgetting = parts.one(...topics.filter(({ step }) => step !== 'joinGlobal')).step;
  const sources = topics.map(
    ({ step, topic }, index): Source => ({
      topic,
      role: roles[step],
      partitioner: isAllForeign || index === 0 ? foreign : 'murmur2',
      isDeclared: trouble === 'declared partitioner',
      hasTimeInValue: step === 'stream' && random.chance(0.4),
      forgets: trouble === 'pause with losses' ? step === forgetting : trouble !== 'pause',
    }),
  );
  const streamLags = isLive && trouble === 'skewed producers' && kind.hasRecentRows === true;
  const graceUnits = isUnordered(trouble) ? 10 : parts.one(0, 10);
  return {
    seed,
    kind: kind.name,
    trouble,
    plan,
    isLive: streamLags || (isLive && !(kind.needsOrder && isUnordered(trouble))),
    mayTableLag: !streamLags,
    instanceCount: parts.one(1, 2, 3),
    partitionCount: trouble.endsWith('partitioner') ? parts.one(3, 4) : parts.one(1, 2, 3, 3, 4, 4),
    sources,
    graceMs: setsGrace ? graceUnits * unitMs : GRACE_MS_DEFAULT,
    setsGrace,
    unitMs,
  };
}

function fitting(trouble: Trouble, { mixesInputs }: Kind): Trouble {
  return mixesInputs && trouble === 'late records' ? 'disorder' : trouble;
}

/** Whether records arrive in another order than that of their times. */
function isUnordered(trouble: Trouble): boolean {
  return ['disorder', 'late records', 'skewed producers', 'wrong clock'].includes(trouble);
}

/** Returns the rows of a global table, and then the traffic. A pause divides the traffic into four parts. */
function drawInputs(setting: Setting, random: SimRandom): Input[][] {
  const { sources, trouble, unitMs, graceMs, isLive } = setting;
  const steps = stepsOf(setting.plan);
  // Stream time believes old records only after a thousand in a partition. So many would make a fold too long.
  const isBounded = steps.every((it) => !('fold' in it) || (it.step === 'windows' && it.shape !== 'sessions'));
  const largeCount = isBounded && isUnordered(trouble) ? 2_500 : 300;
  const count = !isLive && random.chance(0.15) ? largeCount : 20 + (random.uint32() % 40);
  const holdsBack = steps.some((it) => it.step === 'suppress' || (it.step === 'joinStream' && it.type !== 'inner'));
  const closingMs = holdsBack ? 2 * graceMs + 30 * unitMs : 0;
  // No record is ahead of the clock. If it fits, live records have the time at which they are sent.
  const isNow = isLive && unitMs === TICK_MS && closingMs < GRACE_MS_DEFAULT;
  const startMs = WALL_ORIGIN_MS + (isNow ? FIRST_SEND_MS : -(2 * count * unitMs + closingMs));
  const parts: Input[][] = trouble.startsWith('pause') ? [[], [], [], []] : [[]];
  const traffic = drawTraffic(setting, random, { startMs, count });
  for (const [index, input] of traffic.entries()) {
    const part = Math.floor((index * parts.length) / traffic.length);
    parts[part]?.push({ ...input, timeMs: input.timeMs + Math.max(0, part - 1) * PAUSE_MS });
  }
  const endMs = Math.max(...parts.flat().map((it) => (it.isAhead ? 0 : it.timeMs))) + closingMs;
  if (holdsBack) {
    // One record in each partition that has any, or in just one, closes all windows. See `withWitness`.
    const used = new Map(traffic.map((input) => [`${input.topic}/${input.partition}`, input]));
    const closing = [...used.values()].filter((input) => roleOf(setting, input) === 'stream');
    for (const { topic, partition, key } of random.chance(0.7) ? closing : closing.slice(0, 1))
      parts.at(-1)?.push({ topic, partition, key, value: 'end', timeMs: endMs });
  }
  const rows = sources
    .filter(({ role }) => role === 'global')
    .flatMap((source) =>
      [...KEYS, ...KEYS.slice(0, 2)].map((key, index) => ({
        ...placed(setting, source, key),
        value: index === KEYS.length ? null : `${source.topic}${index}`,
        timeMs: startMs - 100 + index,
      })),
    );
  return [rows, ...parts];
}

function drawTraffic(setting: Setting, random: SimRandom, { startMs, count }: { startMs: number; count: number }) {
  const { trouble, unitMs, graceMs } = setting;
  const sources = setting.sources.filter(({ role }) => role !== 'global');
  const below = (end: number): number => Math.floor(random.between(0, end));
  // The history of a joined table is that of its times, so it must be in order.
  const isInOrder = (topic: string): boolean => feedsJoinedTable(setting.plan, topic);
  const tableLags = random.chance(0.5) && setting.mayTableLag;
  const disorderMs = Math.min(graceMs, 10 * unitMs);
  // Few keys leave partitions empty. The first key is the busiest, and the last one ends early.
  const keys = shuffled(random, KEYS).slice(0, 2 + below(KEYS.length - 1));
  let nowMs = startMs;
  let followsRow = false;
  const drawn = Array.from({ length: count }, (_, index) => {
    const source = present(sources[index < sources.length ? index : below(sources.length)], 'a source');
    // A record also meets a row of the same millisecond.
    if (!followsRow || isInOrder(source.topic) || random.chance(0.7)) nowMs += 1 + below(2 * unitMs - 1);
    followsRow = isInOrder(source.topic);
    const keyCount = index < count / 3 ? keys.length : keys.length - 1;
    const place = placed(setting, source, keys[Math.min(below(keyCount + 1), below(keyCount + 1)) % keyCount] ?? '');
    const value = source.role === 'table' && random.chance(0.2) ? null : `${source.topic}${index}`;
    const isLate = trouble === 'late records' && random.chance(0.15);
    const ownDelayMs = isLate ? graceMs + below(30 * unitMs) : random.chance(0.5) ? below(disorderMs + 1) : 0;
    const isDisordered = (trouble === 'disorder' || trouble === 'late records') && !isInOrder(source.topic);
    const lag = random.fork(`${place.topic}/${place.partition}`);
    const isSkewed = trouble === 'skewed producers' && (tableLags || !isInOrder(source.topic));
    const lagMs = isSkewed && lag.chance(0.6) ? lag.between(0, disorderMs) : 0;
    const timeMs = nowMs - (isDisordered ? ownDelayMs : 0);
    return { input: { ...place, value, timeMs, isJoined: isInOrder(source.topic) }, sentMs: nowMs + lagMs };
  });
  // Otherwise the order of partitions with the same time is open.
  const distinct = [...new Map(drawn.map((it) => [`${it.input.isJoined} ${it.input.timeMs}`, it])).values()];
  const inputs: Input[] = distinct.sort((left, right) => left.sentMs - right.sentMs).map(({ input }) => input);
  if (trouble !== 'wrong clock') return inputs;
  const victim = shuffled(random, inputs.slice(0, -5)).find(({ topic, value }) => value && !isInOrder(topic));
  const near = random.fork('near');
  if (!setting.isLive && near.chance(0.5)) {
    // Under a minute ahead, and not in the future.
    const timeMs = (victim?.timeMs ?? 0) + Math.floor(near.between(0.5, 1) * Math.min(count * unitMs, 59_000));
    return inputs.map((it) =>
      it === victim && inputs.every((other) => other.timeMs !== timeMs) ? { ...it, timeMs } : it,
    );
  }
  // In a replay, a time can be far ahead of all others, and still be too old for one of the present.
  const pastMs = WALL_ORIGIN_MS - 40_000;
  const isReplay = setting.isLive && unitMs > TICK_MS && pastMs - nowMs > GRACE_MS_DEFAULT;
  if (isReplay && near.chance(0.5))
    return inputs.map((it) => (it === victim ? { ...it, timeMs: pastMs, isAhead: true, isPast: true } : it));
  const isUnchecked = sources.some(({ topic, hasTimeInValue }) => topic === victim?.topic && hasTimeInValue);
  const aheadMs = isUnchecked ? (random.chance(0.5) ? 3_650 : 0.5) * DAY_MS : 50 * 60_000;
  return inputs.map((it) => (it === victim ? { ...it, timeMs: WALL_ORIGIN_MS + aheadMs, isAhead: true } : it));
}

/** Whether a table is compacted during a pause. */
function isCompacted({ trouble, sources }: Setting): boolean {
  return trouble === 'pause with losses' && sources.some(({ role, forgets }) => role === 'table' && forgets);
}

function placed({ partitionCount }: Setting, { topic, partitioner }: Source, key: string) {
  return { topic, key, partition: PARTITIONERS[partitioner](utf8Encode(key), partitionCount) };
}

function roleOf({ sources }: Setting, { topic }: Input): Source['role'] | undefined {
  return sources.find((source) => source.topic === topic)?.role;
}

function drawScript(setting: Setting, [rows = [], first = [], ...later]: Input[][], random: SimRandom): Action[] {
  const { isLive, instanceCount, trouble } = setting;
  const all = (act: 'start' | 'close'): Action[] =>
    Array.from({ length: instanceCount }, (_, instance) => ({ act, instance }));
  const wait = (ms: number): Action => ({ act: 'wait', ms });
  const closing = [...first, ...later.flat()].filter(({ value }) => value === 'end');
  // Nothing tells a single record that is far ahead from one with a wrong clock, so that one is sent twice.
  const withWitness = (it: Input): Input[] => (closing.length === 1 && it === closing[0] ? [it, { ...it }] : [it]);
  const send = (inputs: readonly Input[]): Action => ({ act: 'send', inputs: inputs.flatMap(withWitness) });
  const running: Action[][] = isLive
    ? first.map((input) => [wait(random.between(0, 2 * TICK_MS)), send([input])])
    : Array.from({ length: 30 }, () => [wait(random.between(0, TICK_MS))]);
  // Partitions become quiet meanwhile, and stream time then believes their records.
  if (isLive && (random.chance(0.6) || trouble === 'late records'))
    running[Math.floor(running.length / 4)]?.push(wait(QUIET_MS));
  if (isLive && random.fork('silence').chance(0.5))
    running[first.findIndex(({ isAhead }) => isAhead)]?.push(wait(QUIET_MS), wait(QUIET_MS));
  const isShaken = trouble === 'restarts' || trouble === 'kills';
  for (let count = isShaken ? 1 + (random.uint32() % 3) : Number(random.chance(0.15)); count > 0; count--) {
    const instance = random.uint32() % instanceCount;
    const act = trouble === 'kills' || (!isShaken && random.chance(0.5)) ? 'kill' : 'close';
    running[random.uint32() % running.length]?.push({ act, instance }, wait(random.between(0, 200)), {
      act: 'start',
      instance,
    });
  }
  if (trouble === 'kills' && random.chance(0.3))
    running[random.uint32() % running.length]?.push({ act: 'kill broker', ms: random.between(0, 1_000) });
  // By then, the clock no longer shows that a time was wrong.
  const delay: Action[] = trouble === 'wrong clock' && random.chance(0.3) ? [{ act: 'skip time', ms: DAY_MS }] : [];
  const backlog = first.map((it) =>
    it.isAhead && delay.length > 0 && it.timeMs < WALL_ORIGIN_MS + DAY_MS ? { ...it, isPast: true } : it,
  );
  const script = isLive
    ? [send(rows), ...all('start'), wait(FIRST_SEND_MS), ...running.flat()]
    : [send(rows), send(backlog), ...delay, ...all('start'), ...running.flat()];
  if (later.length === 0) return script;
  // Compaction drops a tombstone in its second pass, and only from a segment that a later record has closed.
  const away = later.flatMap((inputs, index): Action[] => [
    ...(index > 0 ? [{ act: 'skip time', ms: PAUSE_MS } as const, wait(500)] : []),
    send(inputs),
    wait(1_000),
  ]);
  return [
    ...script,
    wait(5_000),
    ...all('close'),
    wait(isCompacted(setting) ? CLEANER_START_MS : 0),
    ...away,
    ...all('start'),
  ];
}
