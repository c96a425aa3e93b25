/**
 * The identity of a history of the metadata. Cluster id, term and offset are not enough: controllers on empty disks, or on
 * old copies, reach the same numbers with other records. So the first batch of each term has a **mark** that no other run
 * of a controller writes. A recovery begins a history that replaces all earlier ones of its cluster.
 *
 * Both are configs of a resource that no request can name. Every version keeps those in its snapshots, so they need no
 * level of `metadata.version`.
 */
import type { MetadataHistory, MetadataRecord, TermMark } from '@moldau/proto';
import { type ClusterImage, type ConfigResource, configResourceKey } from './cluster-image.ts';

/** The first mark and the latest ones. A node that has missed more terms is compared only by the first. */
const MARKS_MAX = 64;
const NO_NOTES: ReadonlyMap<string, string> = new Map();

/** The way on from a lost quorum, as a clause for messages. */
export const RECOVERY_ADVICE =
  'if a majority of the controllers has lost its data, run `moldau cluster quorum recover --config FILE`';

/** `terms`: the marks by term. `recovery`: the last recovery. `unelected`: see history/unelected.ts. */
export type NoteKind = 'terms' | 'recovery' | 'unelected';

export function notesOf({ configs }: ClusterImage, name: NoteKind): ReadonlyMap<string, string> {
  return configs.get(configResourceKey({ type: 'founding', name }))?.values ?? NO_NOTES;
}

/** Whether the resource has notes instead of settings. */
export function isHistoryNote({ type, name }: ConfigResource): boolean {
  return type === 'founding' && name !== '';
}

/** Without a value, the record removes the note. */
export function noteRecord(resourceName: NoteKind, name: string, value?: string): MetadataRecord {
  return { record: { kind: 'config', value: { resourceType: 'founding', resourceName, name, value } } };
}

/** Returns the id of the last recovery, `EPOCH-RANDOM`; empty for none. */
export function recoveryIdOf(image: ClusterImage): string {
  return notesOf(image, 'recovery').get('id') ?? '';
}

/** Returns the term, leader epoch and partition epoch with which a recovery begins; 0 for the empty id. */
export function recoveryEpochOf(recoveryId: string): number {
  return recoveryId === '' ? 0 : Number.parseInt(recoveryId, 10);
}

/** Returns the records that a batch needs if it is the first of its term, and otherwise none. */
export function markRecords(image: ClusterImage, { epoch, offset, id }: TermMark): MetadataRecord[] {
  if (notesOf(image, 'terms').has(String(epoch))) return [];
  const dropped = marksOf(image).slice(1, -(MARKS_MAX - 2));
  return [
    ...dropped.map((mark) => noteRecord('terms', String(mark.epoch))),
    noteRecord('terms', String(epoch), `${offset} ${id}`),
  ];
}

export function historyOf(image: ClusterImage): MetadataHistory {
  const { clusterId, offset, epoch } = image;
  return { clusterId, offset, epoch, recoveryId: recoveryIdOf(image), marks: marksOf(image) };
}

/** Returns as much of the history as {@link compareHistories} needs of its second argument. */
export function briefHistoryOf(image: ClusterImage): MetadataHistory {
  const history = historyOf(image);
  return { ...history, marks: history.marks.filter((_, index, all) => index === 0 || index === all.length - 1) };
}

/**
 * - `includes`: `own` has all that `other` has, or replaces it by a recovery
 * - `behind`: `other` goes further, and nothing shows that they differ
 */
export function compareHistories(own: MetadataHistory, other: MetadataHistory): 'includes' | 'behind' | 'differs' {
  if (other.clusterId === '') return 'includes';
  if (own.clusterId === '') return 'behind';
  if (own.clusterId !== other.clusterId) return 'differs';
  if (own.recoveryId !== other.recoveryId) {
    const ahead = recoveryEpochOf(own.recoveryId) - recoveryEpochOf(other.recoveryId);
    return ahead > 0 ? 'includes' : ahead < 0 ? 'behind' : 'differs';
  }
  if (other.offset <= own.offset) return passesThrough(own, other) ? 'includes' : 'differs';
  const isKnownThere = (other.marks.at(-1)?.offset ?? 0) <= own.offset;
  const mayAgree = isKnownThere ? passesThrough(other, own) : other.epoch >= own.epoch && beginAlike(other, own);
  return mayAgree ? 'behind' : 'differs';
}

/** Says why a broker with this history does not work with a quorum. */
export function historyRefusal({ quorum, broker }: Record<'quorum' | 'broker', MetadataHistory>): string {
  if (quorum.clusterId === broker.clusterId && recoveryEpochOf(quorum.recoveryId) < recoveryEpochOf(broker.recoveryId))
    return 'a recovery has replaced this quorum. Stop its controllers, or let them join with `moldau cluster quorum recover --config FILE`';
  const at = ({ clusterId, offset, epoch }: MetadataHistory) =>
    `cluster ${clusterId} at offset ${offset} of term ${epoch}`;
  return `the controllers have another history (${at(quorum)}) than the broker (${at(broker)}), which keeps its data. Check controller.quorum.voters; ${RECOVERY_ADVICE}`;
}

function passesThrough(longer: MetadataHistory, shorter: MetadataHistory): boolean {
  if (shorter.epoch > longer.epoch || !beginAlike(longer, shorter)) return false;
  if (shorter.offset === longer.offset && shorter.epoch !== longer.epoch) return false;
  const index = longer.marks.findLastIndex(({ offset }) => offset <= shorter.offset);
  const next = longer.marks[index + 1];
  if (next !== undefined && shorter.epoch > next.epoch) return false;
  // A term begins with an empty entry, so the one before a mark is of the mark's term.
  if (next?.offset === shorter.offset + 1 && shorter.epoch !== next.epoch) return false;
  const mayBeDropped = index === 0 && longer.marks.length >= MARKS_MAX;
  return mayBeDropped || longer.marks[index]?.id === shorter.marks.at(-1)?.id;
}

function beginAlike({ marks: [first] }: MetadataHistory, shorter: MetadataHistory): boolean {
  return (first !== undefined && first.offset <= shorter.offset ? first.id : undefined) === shorter.marks[0]?.id;
}

/** Each heartbeat asks for the marks. */
const parsed = new WeakMap<ReadonlyMap<string, string>, readonly TermMark[]>();

function marksOf(image: ClusterImage): readonly TermMark[] {
  const notes = notesOf(image, 'terms');
  const known = parsed.get(notes);
  if (known !== undefined) return known;
  const marks = [...notes].map(([epoch, value]): TermMark => {
    const [offset, id = ''] = value.split(' ');
    return { epoch: Number(epoch), offset: Number(offset), id };
  });
  marks.sort((left, right) => left.epoch - right.epoch);
  parsed.set(notes, marks);
  return marks;
}
