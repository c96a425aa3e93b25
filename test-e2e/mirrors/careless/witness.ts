import { batchEndOffset, isControl, isTransactional, markerIn, splitBatches } from '@moldau/records';
import type {
  MirrorWorld,
  Site,
  WorldOptions,
} from '../../../packages/services/mirror/test/simulated-cluster/mirror-world.ts';
import { emptyHistory, type History, type Right, SIDES, type Side, type Stay, type Write } from './history.ts';

type LogObserver = NonNullable<ReturnType<NonNullable<WorldOptions['brokerConfig']>>['logObserver']>;
type Image = NonNullable<ReturnType<NonNullable<Site['brokers'][number]['node']>['inspect']>['image']>;
type Frame = Parameters<LogObserver['changed']>[1];

/** The value of each record of a seed. Batches are not compressed, so their bytes show it. */
const VALUE = /<record \d+>/g;
const SAVED = /^__\w+\.\d+\./;

/** Writes the history of records and rights, from each change of each replica and from the brokers' metadata. */
export class Witness {
  readonly history: History = emptyHistory();
  readonly #writes = new Map<string, Write>();
  readonly #topicNames = new Map<string, string>();
  /** The stays in each log of each broker, by their offsets. */
  readonly #logs = new Map<string, Map<string, Map<number, Stay>>>();
  readonly #images: Partial<Record<Side, Image>> = {};
  #valueCount = 0;

  newValue(): string {
    return `<record ${this.#valueCount++}>`;
  }

  acknowledged(value: string): void {
    const write = this.#writes.get(value);
    if (write === undefined) throw new Error(`${value} is acknowledged, but no broker has appended it`);
    write.isAcknowledged = true;
  }

  /** Each record with a value of the witness has a key of its own, so compaction removes none of them. No seed has a bucket or a second disk. */
  observer(world: MirrorWorld, host: string): LogObserver {
    const side = host.startsWith('east') ? 'east' : 'west';
    const logs = this.#logs.getOrInsert(host, new Map());
    const ignore = (): void => undefined;
    const changed: LogObserver['changed'] = ({ directory, name: { topicId, partition } }, frame) => {
      const atMs = world.scheduler.nowMs;
      const stays = logs.get(directory) ?? new Map<number, Stay>();
      logs.set(directory, stays);
      if (frame.kind !== 'append') return endStays(stays, frame, atMs);
      const topic = this.#topicName(world, side, topicId);
      if (topic === undefined || (topic.startsWith('__') && !SAVED.test(topic))) return;
      for (const { id, offset, isMarker, isNamed, ...kind } of entriesIn(frame.batches)) {
        const value = isNamed ? id : `${topic.replace(SAVED, '')}/${partition}@${offset} ${id}`;
        const stay = { side, topic, startMs: atMs, endMs: Infinity } as const;
        stays.set(offset, stay);
        const known = this.#writes.get(value);
        if (known !== undefined && (isMarker || !isSentAgain(known, stay))) {
          known.stays.push(stay);
          continue;
        }
        const write: Write = { side, topic, partition, offset, atMs, ...kind, isAcknowledged: false, stays: [stay] };
        this.#writes.set(value, write);
        this.history[isMarker ? 'markers' : 'writes'].push(write);
        this.noteRights(world);
      }
    };
    const opened: LogObserver['opened'] = (directory) => {
      const ends = new Map([...directory.logs()].map((log) => [log.directory, log.endOffset]));
      for (const [path, stays] of logs) dropUnflushed(stays, ends.get(path) ?? 0, world.scheduler.nowMs);
    };
    return { changed, opened, replaced: ignore, compacted: ignore, refilled: ignore, moves: ignore };
  }

  noteRights(world: MirrorWorld): void {
    const { nowMs } = world.scheduler;
    for (const side of SIDES) {
      const { acls, credentials } = this.#newestImage(world, side);
      const note = (allowed: Right['allowed'], isAllowed: boolean): void => {
        const open = allowed.find((each) => each.side === side && each.endMs === Infinity);
        if (isAllowed && open === undefined) allowed.push({ side, startMs: nowMs, endMs: Infinity });
        if (!isAllowed && open !== undefined) open.endMs = nowMs;
      };
      for (const { user, topic, allowed } of this.history.rights) {
        const own = acls.matching('topic', topic).filter(({ principal }) => principal === user);
        note(allowed, own.length > 0 && own.every(({ permission }) => permission === 'allow'));
      }
      const stored = new Set([...credentials.values()].map(({ iterations }) => iterations));
      for (const { iterations, allowed } of this.history.passwords) note(allowed, stored.has(iterations));
    }
  }

  /** Returns the topics of a side that programs use, sorted. */
  topicsOf(world: MirrorWorld, side: Side): { name: string; partitions: number }[] {
    return [...this.#newestImage(world, side).topics.values()]
      .filter(({ name }) => !name.startsWith('__'))
      .map(({ name, partitions }) => ({ name, partitions: partitions.length }))
      .sort((left, right) => (left.name < right.name ? -1 : 1));
  }

  /** All brokers of the side may be down. */
  #newestImage(world: MirrorWorld, side: Side): Image {
    const newest = [this.#images[side], ...world[side].brokers.map(({ node }) => node?.inspect().image)]
      .filter((image) => image !== undefined)
      .reduce((known, image) => (image.offset > known.offset ? image : known));
    this.#images[side] = newest;
    return newest;
  }

  #topicName(world: MirrorWorld, side: Side, topicId: string): string | undefined {
    const name = this.#topicNames.get(topicId) ?? this.#newestImage(world, side).topics.get(topicId)?.name;
    if (name !== undefined) this.#topicNames.set(topicId, name);
    return name;
  }
}

/** Markers, and the records that libraries write, have no value of the witness. Their batches name them. */
function* entriesIn(
  batches: Uint8Array,
): Generator<
  { id: string; offset: number; isMarker: boolean; isNamed: boolean } & Pick<Write, 'isTransactional' | 'isAbort'>
> {
  for (const { header, position } of splitBatches(batches)) {
    const text = Buffer.from(batches.buffer, batches.byteOffset + position, header.sizeBytes).toString('latin1');
    const isMarker = isControl(header);
    const values = isMarker ? [] : [...new Set(text.match(VALUE))];
    const isNamed = values.length > 0;
    const length = batchEndOffset(header) - header.baseOffset;
    const ids = isNamed ? values : Array.from({ length }, () => `${header.producerId} ${header.maxTimestamp}`);
    yield* ids.map((id, index) => ({
      id,
      offset: batchEndOffset(header) - ids.length + index,
      isMarker,
      isNamed,
      isTransactional: isTransactional(header),
      isAbort: isMarker && markerIn(batches.subarray(position), header)?.outcome === 'abort',
    }));
  }
}

/** Whether a producer repeats a record that an old leader has dropped without an acknowledgement. */
function isSentAgain({ side, topic, isAcknowledged, stays }: Write, next: Stay): boolean {
  return !isAcknowledged && side === next.side && topic === next.topic && stays.every(({ endMs }) => endMs < Infinity);
}

function endStays(stays: Map<number, Stay>, frame: Frame, atMs: number): void {
  for (const [offset, stay] of stays) {
    if (!removes(frame, offset)) continue;
    stay.endMs = atMs;
    stay.isExpired = frame.kind === 'start';
    stays.delete(offset);
  }
}

function dropUnflushed(stays: Map<number, Stay>, endOffset: number, atMs: number): void {
  for (const [offset, stay] of stays) {
    if (offset < endOffset) continue;
    stay.endMs = atMs;
    stays.delete(offset);
  }
}

function removes(frame: Frame, offset: number): boolean {
  if (frame.kind === 'truncate') return offset >= frame.endOffset;
  if (frame.kind === 'start') return offset < frame.startOffset;
  return ['reset', 'delete', 'stray'].includes(frame.kind);
}
