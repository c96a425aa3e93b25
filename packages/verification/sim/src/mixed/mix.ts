/** What a mixed seed draws: a subset of the features, and a sequence of operator actions, which all meet on one topic. */
import { SimRandom } from '@moldau/sim-host';
import { BUCKET_FAULT_KINDS, drawOptions, type FaultKind, type SimOptions } from '../options.ts';
import { pick, shuffled } from '../pick.ts';

const FEATURES = [
  'tiering',
  'backups',
  'compaction',
  'transactions',
  'share-groups',
  'acls',
  'mirror',
  'streams',
] as const;

const DRAWN_ACTIONS = [
  'move-replica',
  'replace-disk',
  'add-partitions',
  'change-config',
  'undelete',
  'fork',
  'lose-bucket',
  'unclean-election',
] as const;

const LOSSES = ['empty-controller', 'lose-broker', 'lose-quorum'] as const;

/** A long absence or a loss makes a seed slow, so only {@link mixWithAbsence} and {@link mixWithLoss} draw them. */
export type Action = (typeof DRAWN_ACTIONS)[number] | 'leader-zones' | 'long-absence' | (typeof LOSSES)[number];
const ZONELESS_ACTIONS: readonly Action[] = [...DRAWN_ACTIONS, 'long-absence', ...LOSSES];
export const ACTIONS: readonly Action[] = [...ZONELESS_ACTIONS, 'leader-zones'];
export type MixItem = (typeof FEATURES)[number] | 'queues' | 'keys' | Action;
export const MIX_ITEMS: readonly MixItem[] = [...FEATURES, 'queues', 'keys', ...ACTIONS];
/** What every mixed seed may draw. */
export const DRAWN_ITEMS: readonly MixItem[] = [...FEATURES, 'queues', ...DRAWN_ACTIONS, 'leader-zones'];

/** The features of a seed, and then its actions in their order. */
export type Mix = readonly MixItem[];

/** These need a bucket. Without `tiering`, the disks keep all records all the same. */
const BUCKET_ITEMS: Mix = ['tiering', 'backups', 'undelete', 'fork', 'lose-bucket'];
const FEATURE_SHARE = 0.45;
const ACTION_SHARE = 0.3;
/** Less than other features, because it doubles the time of a seed. */
const QUEUES_SHARE = 0.25;

/**
 * Faults that harm no disk, and leave the clocks right. So only actions cost copies, and a partition can be exempt only
 * after an `unclean-election`.
 */
export const NODE_FAULT_KINDS: readonly FaultKind[] = [
  'kill',
  'power-loss',
  'power-loss-of-all',
  'clean-restart',
  'pause',
  'stall',
  'partition',
  'one-way-partition',
  'slow-link',
  'reset',
  'lossy-link',
  'slow-disk',
  'metadata-lag',
  'late-markers',
];
const BUCKET_FAULT_SHARE = 0.5;
/** That of small tiered seeds. */
const PACE = 5;
/** A time of the disaster that no run reaches. */
const NEVER = 1_000;

/** `delete.retention.ms` of all topics, also the internal ones, in a seed with a long absence. */
export const SHORT_TOMBSTONES_MS = 1_500;
/** Such a seed mostly has the features that write tombstones and markers, and fewer of the other items. */
const ABSENCE_SHARES: Readonly<Partial<Record<MixItem, number>>> = { compaction: 0.9, transactions: 0.8, mirror: 0.4 };
const ABSENCE_OTHER_SHARE = 0.12;
/** Its faults last longer by this factor, so that they also strike after the return. */
const ABSENCE_STRETCH = 4;

export function mixWithAbsence(seed: number): Mix {
  const random = new SimRandom(seed).fork('absence');
  return [...FEATURES, ...shuffled<Action>(random, [...DRAWN_ACTIONS, 'long-absence'])].filter(
    (item) => item === 'long-absence' || random.chance(ABSENCE_SHARES[item] ?? ABSENCE_OTHER_SHARE),
  );
}

/** Seeds take turns at these. */
const LOSS_TURNS: Mix = ['lose-quorum', 'empty-controller', 'lose-quorum', 'lose-broker'];
const LOSS_OTHER_SHARE = 0.2;
const LOSS_STRETCH = 6;

export function mixWithLoss(seed: number): Mix {
  const random = new SimRandom(seed).fork('loss');
  const due = LOSS_TURNS[seed % LOSS_TURNS.length];
  return [
    ...FEATURES.filter(() => random.chance(ACTION_SHARE)),
    ...shuffled(random, ZONELESS_ACTIONS).filter((item) => item === due || random.chance(LOSS_OTHER_SHARE)),
  ];
}

/** A seed that is about queues mostly takes them to another cluster, and has fewer of the other items. */
const QUEUE_SHARES: Readonly<Partial<Record<MixItem, number>>> = { mirror: 0.4, backups: 0.3, streams: 0.08 };
const QUEUE_OTHER_SHARE = 0.18;

export function mixWithQueues(seed: number): Mix {
  const random = new SimRandom(seed).fork('queues');
  const all: Mix = [...FEATURES, 'queues', 'leader-zones', ...shuffled(random, DRAWN_ACTIONS)];
  return all.filter((item) => item === 'queues' || random.chance(QUEUE_SHARES[item] ?? QUEUE_OTHER_SHARE));
}

/** A seed that is about keys mostly has what moves or rebuilds their indexes, and rarely the features that take longest. */
const KEY_SHARES: Readonly<Partial<Record<MixItem, number>>> = {
  'move-replica': 0.35,
  'replace-disk': 0.35,
  tiering: 0.2,
  streams: 0.03,
  queues: 0.03,
  mirror: 0.03,
};
const KEY_OTHER_SHARE = 0.08;

/** No other seed draws `keys`, because tests and planted bugs rely on what those draw. */
export function mixWithKeys(seed: number): Mix {
  const random = new SimRandom(seed).fork('keys');
  const all: Mix = [...FEATURES, 'queues', 'keys', 'leader-zones', ...shuffled(random, DRAWN_ACTIONS)];
  return all.filter((item) => item === 'keys' || random.chance(KEY_SHARES[item] ?? KEY_OTHER_SHARE));
}

export function hasLoss(mix: Mix): boolean {
  return LOSSES.some((item) => mix.includes(item));
}

/** @param chosen replaces the drawn features and actions */
export function mixedOptions(seed: number, only?: readonly FaultKind[], chosen?: Mix): SimOptions {
  const random = new SimRandom(seed).fork('mix');
  const drawn = [
    ...FEATURES.filter(() => random.chance(FEATURE_SHARE)),
    ...(new SimRandom(seed).fork('queues').chance(QUEUES_SHARE) ? (['queues'] as const) : []),
    // It comes first, so that the other actions meet its preferences.
    ...(new SimRandom(seed).fork('zones').chance(ACTION_SHARE) ? (['leader-zones'] as const) : []),
    ...shuffled(random, DRAWN_ACTIONS).filter(() => random.chance(ACTION_SHARE)),
  ];
  const mix = chosen ?? drawn;
  const { tiering, backups, ...usual } = drawOptions(seed, [], true);
  const hasBucket = mix.some((item) => BUCKET_ITEMS.includes(item));
  const kinds = [pick(random, NODE_FAULT_KINDS), pick(random, NODE_FAULT_KINDS)];
  if (random.chance(BUCKET_FAULT_SHARE) && hasBucket) kinds.push(pick(random, BUCKET_FAULT_KINDS));
  const stretch = mix.includes('long-absence') || hasLoss(mix) ? ABSENCE_STRETCH : 1;
  return {
    ...usual,
    mix,
    faultEveryMs: new Map(
      (only ?? kinds.filter((kind) => kind !== undefined)).map((kind) => [
        kind,
        stretch * Math.round(random.between(1_000, 3_000)),
      ]),
    ),
    faultPhaseMs: (hasLoss(mix) ? LOSS_STRETCH : stretch) * Math.round(random.between(2_000, 4_000)),
    faultMsMax: Math.round(random.between(200, 1_200)),
    pace: PACE,
    controllers: hasLoss(mix) ? 3 : 1,
    networkDelayMsMax: Math.min(usual.networkDelayMsMax, 5),
    wrongClockMs: 0,
    metadataSnapshotEntries: 100,
    groups: 1,
    logDirectories: 1,
    reassignEveryMs: 0,
    uncleanEveryMs: 0,
    ends: [],
    // A deposed leader then leaves the ISR before it notices.
    ...(mix.includes('keys') && { slowFollowerMs: 150 }),
    ...(hasBucket && tiering && { tiering }),
    // The run ends with the disaster, since only the last store of the bucket has points.
    ...(mix.includes('backups') &&
      backups && {
        backups: {
          ...backups,
          forks: 0,
          purges: false,
          pauses: false,
          heals: true,
          ending: 'disaster',
          // Queues need a point with unfinished jobs.
          disasterAt: mix.includes('queues') && !mix.includes('lose-bucket') ? backups.disasterAt : NEVER,
        },
      }),
  };
}
