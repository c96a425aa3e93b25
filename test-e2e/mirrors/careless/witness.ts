import { batchEndOffset, isControl, isTransactional, splitBatches } from '@moldau/records';
import type {
  MirrorWorld,
  WorldOptions,
} from '../../../packages/services/mirror/test/simulated-cluster/mirror-world.ts';
import { emptyHistory, type History, SIDES, type Side, type Stay, type Write } from './history.ts';

type LogObserver = NonNullable<ReturnType<NonNullable<WorldOptions['brokerConfig']>>['logObserver']>;
type Frame = Parameters<LogObserver['changed']>[1];

/** The value of each record of a seed. Batches are not compressed, so their bytes show it. */
const VALUE = /<record \d+>/g;
const SAVED = /^__\w+\.\d+\./;

/** Writes the history of records and rights, from each change of each replica and from the brokers' metadata. */
export class Witness {
  readonly history: History = emptyHistory();
  readonly #writes = new Map<string, Write>();
  readonly #topicNames = new Map<string, string>();
  #valueCount = 0;

  newValue(): string {
    return `<record ${this.#valueCount++}>`;
  }

  acknowledged(value: string): void {
    const write = this.#writes.get(value);
    if (write === undefined) throw new Error(`${value} is acknowledged, but no broker has appended it`);
    write.isAcknowledged = true;
  }

  /** Each key is unique, so compaction removes no record. No seed has a bucket or a second disk. */
  observer(world: MirrorWorld, host: string): LogObserver {
    const side = host.startsWith('east') ? 'east' : 'west';
    const logs = new Map<string, Map<number, Stay>>();
    const ignore = (): void => undefined;
    const changed: LogObserver['changed'] = ({ directory, name: { topicId, partition } }, frame) => {
      const atMs = world.scheduler.nowMs;
      const stays = logs.get(directory) ?? new Map<number, Stay>();
      logs.set(directory, stays);
      if (frame.kind !== 'append') return endStays(stays, frame, atMs);
      const topic = this.#topicName(world, side, topicId);
      if (topic === undefined || (topic.startsWith('__') && !SAVED.test(topic))) return;
      for (const { id, offset, isMarker, ...kind } of entriesIn(frame.batches)) {
        const value = isMarker ? `${topic.replace(SAVED, '')}/${partition}@${offset} ${id}` : id;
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
    return { changed, opened: ignore, replaced: ignore, compacted: ignore, refilled: ignore, moves: ignore };
  }

  noteRights(world: MirrorWorld): void {
    const { nowMs } = world.scheduler;
    for (const side of SIDES) {
      const { acls } = newestImage(world, side);
      for (const { user, topic, allowed } of this.history.rights) {
        const own = acls.matching('topic', topic).filter(({ principal }) => principal === user);
        const isAllowed = own.length > 0 && own.every(({ permission }) => permission === 'allow');
        const open = allowed.find((each) => each.side === side && each.endMs === Infinity);
        if (isAllowed && open === undefined) allowed.push({ side, startMs: nowMs, endMs: Infinity });
        if (!isAllowed && open !== undefined) open.endMs = nowMs;
      }
    }
  }

  #topicName(world: MirrorWorld, side: Side, topicId: string): string | undefined {
    const name = this.#topicNames.get(topicId) ?? newestImage(world, side).topics.get(topicId)?.name;
    if (name !== undefined) this.#topicNames.set(topicId, name);
    return name;
  }
}

/** Returns the topics of a side that programs use, sorted. */
export function topicsOf(world: MirrorWorld, side: Side): { name: string; partitions: number }[] {
  return [...newestImage(world, side).topics.values()]
    .filter(({ name }) => !name.startsWith('__'))
    .map(({ name, partitions }) => ({ name, partitions: partitions.length }))
    .sort((left, right) => (left.name < right.name ? -1 : 1));
}

function newestImage(world: MirrorWorld, side: Side) {
  return world[side].brokers
    .flatMap(({ node }) => node?.inspect().image ?? [])
    .reduce((newest, image) => (image.offset > newest.offset ? image : newest));
}

function* entriesIn(
  batches: Uint8Array,
): Generator<{ id: string; offset: number; isMarker: boolean; isTransactional: boolean }> {
  for (const { header, position } of splitBatches(batches)) {
    const text = Buffer.from(batches.buffer, batches.byteOffset + position, header.sizeBytes).toString('latin1');
    const isMarker = isControl(header);
    const ids = isMarker ? [`${header.producerId} ${header.maxTimestamp}`] : [...new Set(text.match(VALUE))];
    yield* ids.map((id, index) => ({
      id,
      offset: batchEndOffset(header) - ids.length + index,
      isMarker,
      isTransactional: isTransactional(header),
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

function removes(frame: Frame, offset: number): boolean {
  if (frame.kind === 'truncate') return offset >= frame.endOffset;
  if (frame.kind === 'start') return offset < frame.startOffset;
  return ['reset', 'delete', 'stray'].includes(frame.kind);
}
