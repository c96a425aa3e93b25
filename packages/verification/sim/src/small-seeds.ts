import { SimRandom } from '@moldau/sim-host';
import type { SimOptions } from './options.ts';
import { pick } from './pick.ts';

/** A small seed has at most one of these, if it has drawn it. */
const EXTRAS = [
  'three controllers',
  'loop',
  'assigned group',
  'share group',
  'reassignments',
  'disk moves',
  'ends',
  'config changes',
  'partitions',
  'unclean elections',
] as const;
/** Its phase with faults, the faults themselves and the waits of clients are shorter by this factor. */
const SHORTER = 5;
/** The pauses between faults, administrative operations and garbage collections are shorter by this factor. */
const DENSER = 2;
/** Share of small seeds whose first cluster heals without need. */
const HEALING_SHARE = 0.04;
/** `crash-after-truncation` begins early, and needs this time for its steps. */
const TRUNCATION = { everyMs: 500, phaseMs: 5_000 };

/** Returns a seed that is shorter and has fewer clients, so that thousands of them can end in a restore. */
export function smaller(options: SimOptions): SimOptions {
  const random = new SimRandom(options.seed).fork('extra');
  const extra = pick(random, EXTRAS);
  const { backups, tiering } = options;
  const truncates = options.faultEveryMs.has('crash-after-truncation');
  const atMost = (max: number, ...names: readonly (keyof SimOptions)[]): Partial<SimOptions> =>
    Object.fromEntries(names.map((name) => [name, Math.min(max, Number(options[name]))]));
  return {
    ...options,
    faultPhaseMs: truncates ? TRUNCATION.phaseMs : Math.round(options.faultPhaseMs / SHORTER),
    faultMsMax: Math.round(options.faultMsMax / SHORTER),
    faultEveryMs: new Map(
      [...options.faultEveryMs].map(([kind, ms]) => [kind, truncates ? TRUNCATION.everyMs : ms / DENSER]),
    ),
    adminEveryMs: options.adminEveryMs / DENSER,
    ...atMost(1, 'producers', 'kafkaProducers', 'groups', 'groupMembers'),
    ...atMost(1, 'transactionalProducers', 'transactionalIds', 'kafkaTransactions'),
    ...atMost(extra === 'assigned group' ? 1 : 0, 'assignedMembers'),
    ...atMost(extra === 'share group' ? 1 : 0, 'shareMembers'),
    ...atMost(extra === 'partitions' ? 2 : 1, 'partitionsPerTopic'),
    pace: SHORTER,
    ...(tiering && {
      tiering: {
        ...tiering,
        garbageCollectionMs: Math.round(tiering.garbageCollectionMs / DENSER),
        repackMs: Math.round(tiering.repackMs / DENSER),
      },
    }),
    tombstoneMs:
      options.tombstoneMs > options.faultPhaseMs ? options.tombstoneMs : Math.round(options.tombstoneMs / SHORTER),
    ...(backups && {
      backups: { ...backups, heals: backups.ending === 'drill' || backups.pauses || random.chance(HEALING_SHARE) },
    }),
    largeJobs: false,
    ...(extra !== 'three controllers' && {
      controllers: 1,
      metadataSnapshotEntries: 10 * options.metadataSnapshotEntries,
    }),
    ...(extra !== 'config changes' && { minIsrEveryMs: 0, topicChangeEveryMs: 0 }),
    ...(extra !== 'loop' && { loop: 'none', loopInstances: 0, kafkaLoops: 0 }),
    ...(extra !== 'reassignments' && { reassignEveryMs: 0 }),
    ...(extra !== 'disk moves' && { movesDisks: false, logDirectories: 1 }),
    ...(extra !== 'ends' && { ends: [] }),
    ...(extra !== 'unclean elections' && !truncates && { uncleanEveryMs: 0 }),
  };
}
