import { present } from '@moldau/base';
import { recordBatches } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import {
  dumpSegment,
  type LogConfig,
  type LogDirectory,
  type LogDirectoryConfig,
  type PartitionLog,
} from '../src/index.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { appended, batchOf, LogWorld, readAll, SMALL, SMALL_LOG, TOPIC } from './log-world.ts';
import { committed, endTransaction, send } from './transactions/transaction-world.ts';

const CONFIG: LogConfig = { ...SMALL_LOG, segmentBytesMax: 1_000_000 };
const PARTITIONS = [0, 1, 2];
const HOUR_MS = 3_600_000;
const BATCH_BYTES = batchOf(['0/0']).length;

/** Three logs in a directory that may use the shared file. The value of a record is `partition/offset`. */
class Shop {
  readonly world: LogWorld;
  #directory: LogDirectory | undefined;

  constructor(seed: number, limits: Partial<LogDirectoryConfig>) {
    this.world = new LogWorld(seed);
    this.world.hasSharedFile = true;
    this.world.config = { ...SMALL, checkpointBytes: 1_000_000, scrubMs: 1_000 * HOUR_MS, ...limits };
  }

  /** @param rounds number of checkpoints, each after one record in each log */
  static async filled(rounds: number, limits: Partial<LogDirectoryConfig> = {}, config = CONFIG): Promise<Shop> {
    const shop = new Shop(rounds, limits);
    await shop.open();
    for (const partition of PARTITIONS) {
      const log = await shop.world.settle(shop.directory.create({ topicId: TOPIC, partition, incarnation: 1, config }));
      log.beginEpoch(0);
    }
    // The first scrub comes within two minutes, and would join the extents.
    await shop.world.pass(130_000);
    for (let round = 0; round < rounds; round++) {
      for (const partition of PARTITIONS) shop.append(partition);
      await shop.checkpoint();
    }
    return shop;
  }

  get directory(): LogDirectory {
    return present(this.#directory, 'the directory');
  }

  async open(): Promise<void> {
    this.#directory = await this.world.open();
  }

  async stop(): Promise<void> {
    await this.world.settle(this.directory.close({ clean: true }));
    this.world.crash();
  }

  log(partition: number): PartitionLog {
    return present(this.directory.get(TOPIC, partition), 'the log');
  }

  append(partition: number, count = 1): void {
    const log = this.log(partition);
    for (let left = count; left > 0; left--)
      appended(log, batchOf([`${partition}/${log.endOffset}`], { timestampMs: -1 }));
    log.setHighWatermark(log.endOffset);
  }

  checkpoint(): Promise<void> {
    return this.world.pass(SMALL.checkpointMs + 1_000);
  }

  /** Returns the number of records in each log, after a check of their values. */
  async counts(partitions = PARTITIONS): Promise<number[]> {
    const counts: number[] = [];
    for (const partition of partitions) {
      const records = await readAll(this.world, this.log(partition));
      expect(records.map(({ value }) => value)).toEqual(records.map(({ offset }) => `${partition}/${offset}`));
      counts.push(records.length);
    }
    return counts;
  }

  get sharing(): number[] {
    return [...this.directory.logs()]
      .filter((log) => hosted(log).isSharing)
      .map(({ name }) => name.partition)
      .sort();
  }

  files(part: string): { readonly path: string; readonly size: number }[] {
    return this.world.disk.files().filter(({ path }) => path.includes(part));
  }

  get shared(): { readonly path: string; readonly size: number } {
    const files = this.files('/shared-');
    expect(files).toHaveLength(1);
    return present(files[0], 'the shared file');
  }
}

describe('shared file', () => {
  test('small logs have no files of their own, after any kind of stop', async () => {
    const shop = await Shop.filled(2);
    for (const [index, how] of ['kill', 'power', 'clean'].entries()) {
      for (const partition of PARTITIONS) shop.append(partition);
      await shop.world.pass(50);
      if (how === 'clean') await shop.stop();
      else if (how === 'kill') shop.world.kill();
      else shop.world.crash();
      await shop.open();
      expect(await shop.counts()).toEqual(PARTITIONS.map(() => 3 + index));
    }
    expect([shop.files(TOPIC), shop.shared.size, shop.log(0).highWatermark]).toEqual([[], 15 * BATCH_BYTES, 5]);
    const visit = (): Promise<void> => Promise.resolve();
    const dump = dumpSegment(present(shop.world.running, 'the ports'), shop.shared.path, visit, { isMixed: true });
    expect((await shop.world.settle(dump)).faults).toEqual([]);
  });

  test('a stop with few logs writes them all to segments', async () => {
    const shop = await Shop.filled(1, { stopLogsMax: 3 });
    await shop.stop();
    expect([shop.files('/shared-'), shop.files('.log').length, shop.files('.state').length]).toEqual([[], 3, 3]);
  });

  test('a log leaves at its size, frees its memory, and comes back with later appends', async () => {
    const shop = await Shop.filled(1, { sharedLogBytesMax: 2_000 });
    shop.append(1, 3);
    await shop.checkpoint();
    expect([shop.sharing, hosted(shop.log(1)).segmentCount, hosted(shop.log(1)).memoryBytes]).toEqual([[0, 2], 1, 0]);
    shop.append(1);
    await shop.stop();
    await shop.open();
    expect([shop.sharing, await shop.counts()]).toEqual([PARTITIONS, [1, 5, 1]]);
  });

  test('above the budget the largest log leaves, even if it is idle', async () => {
    const shop = await Shop.filled(1, { sharedBytesMax: 7 * (BATCH_BYTES + 512) });
    shop.append(2, 3);
    await shop.checkpoint();
    expect(shop.sharing).toEqual(PARTITIONS);
    shop.append(0, 2);
    await shop.checkpoint();
    expect([shop.sharing, await shop.counts()]).toEqual([
      [0, 1],
      [3, 1, 4],
    ]);
  });

  describe('with many logs above the budget', () => {
    const MANY = Array.from({ length: 200 }, (_, partition) => partition);
    /** Returns when a checkpoint has begun to move logs to segments. */
    async function evicting(fittingCount: number): Promise<Shop> {
      const sharedBytesMax = fittingCount * (BATCH_BYTES + 2 + 512);
      const shop = await Shop.filled(0, { sharedBytesMax, evictedLogsMax: 10 });
      for (const partition of MANY.slice(PARTITIONS.length)) {
        const replica = { topicId: TOPIC, partition, incarnation: 1, config: CONFIG };
        (await shop.world.settle(shop.directory.create(replica))).beginEpoch(0);
      }
      await shop.checkpoint();
      for (const partition of MANY) shop.append(partition);
      for (let ms = 0; ms <= SMALL.checkpointMs && shop.sharing.length === 0; ms++) await shop.world.pass(1);
      return shop;
    }

    test('a stop waits for only a few of them', async () => {
      const shop = await evicting(110);
      await shop.stop();
      await shop.open();
      expect([shop.directory.verdict, shop.sharing.length]).toEqual(['clean', 190]);
      expect(await shop.counts(MANY)).toEqual(MANY.map(() => 1));
    });

    test('checkpoints go on without further appends, until the others fit', async () => {
      const shop = await evicting(110);
      await shop.checkpoint();
      expect(shop.sharing).toHaveLength(110);
    });

    test('a stop moves none for the records that have come since', async () => {
      const shop = await evicting(50);
      for (const partition of shop.sharing.slice(0, 40)) shop.append(partition);
      await shop.stop();
      await shop.open();
      expect(shop.sharing).toHaveLength(100);
    });

    test('one checkpoint brings them down to twice the budget', async () => {
      expect((await evicting(50)).sharing).toHaveLength(100);
    });
  });

  test('its logs leave the memory of the tails to the others', async () => {
    const shop = await Shop.filled(1, { tailBytesMax: 5_000, sharedLogBytesMax: 20_000 });
    shop.append(0, 30);
    for (let round = 0; round < 2; round++) {
      shop.append(1, 100);
      await shop.checkpoint();
    }
    expect(shop.sharing).toEqual([0, 2]);
    expect(hosted(shop.log(1)).memoryBytes).toBeGreaterThan(4_000);
    expect(hosted(shop.log(1)).memoryBytes).toBeLessThanOrEqual(5_000);
  });

  test('keeps producers, transactions, epochs with gaps and times over a stop', async () => {
    const shop = await Shop.filled(0);
    const [left, right] = [7, 8].map((producerId) => ({ producerId, producerEpoch: 0 }));
    if (left === undefined || right === undefined) throw new Error('there are two producers');
    const before = shop.log(0);
    send(before, left, 0, 'aborted');
    endTransaction(before, left, 'abort');
    appended(before, batchOf(['plain'], { producerId: 9, timestampMs: 1e13 }));
    await shop.checkpoint();
    send(before, right, 0, 'open');
    before.setHighWatermark(4);
    const mirrored = batchOf(['after a gap']);
    new DataView(mirrored.buffer).setBigInt64(0, 10n);
    shop.log(1).beginEpoch(3);
    shop.log(1).appendMirrored(recordBatches(mirrored), 3);
    await shop.stop();
    await shop.open();
    const log = shop.log(0);
    expect([shop.sharing, log.lastStableOffset, await committed(shop.world, log)]).toEqual([[0, 1], 3, ['plain']]);
    const again = log.appendAsLeader(recordBatches(batchOf(['plain'], { producerId: 9 })), 0);
    expect(again).toEqual({ kind: 'duplicate', baseOffset: 2, endOffset: 3 });
    expect(await shop.world.settle(log.offsetForTimestamp(1e13))).toMatchObject({ record: { offset: 2 } });
    expect(shop.log(1).epochs.entries).toEqual([{ epoch: 3, startOffset: 0 }]);
  });

  test('a stray takes its batches along', async () => {
    const shop = await Shop.filled(2);
    await shop.world.settle(shop.directory.moveToStray([shop.log(1).name]));
    const segments = shop.files('/stray/').filter(({ path }) => path.endsWith('.log'));
    expect([segments.map(({ size }) => size), shop.sharing]).toEqual([[2 * BATCH_BYTES], [0, 2]]);
  });

  test('a loss of power after any event of a checkpoint that appends to it or renews it loses nothing', async () => {
    for (const isRenewed of [false, true]) {
      let isComplete = false;
      for (let events = 0; !isComplete; events++) {
        const shop = await Shop.filled(2, { sharedLogBytesMax: 2_000 });
        const before = shop.shared;
        for (const partition of PARTITIONS) shop.append(partition, isRenewed && partition > 0 ? 2 : 1);
        await shop.world.pass(50);
        const checkpoints = (): unknown =>
          [...shop.directory.samples()].find(({ name }) => name.includes('checkpoints'))?.value;
        const count = checkpoints();
        shop.directory.continueFrom(Number.MAX_SAFE_INTEGER);
        const lastEvent = shop.world.scheduler.eventCount + events;
        await shop.world.scheduler.run({ until: () => shop.world.scheduler.eventCount >= lastEvent });
        isComplete = checkpoints() !== count;
        shop.world.crash();
        await shop.open();
        expect(shop.directory.verdict).toBe('crashed-intact');
        expect(await shop.counts()).toEqual(isRenewed ? [3, 4, 4] : [3, 3, 3]);
        expect([shop.shared.path !== before.path, shop.shared.size]).toEqual([
          isRenewed,
          (isRenewed ? 3 : 9) * BATCH_BYTES,
        ]);
      }
    }
  });
});

describe('space in the shared file', () => {
  test('that of a deleted log is freed within an hour, and at once when it is most of the file', async () => {
    const shop = await Shop.filled(2);
    shop.directory.applyRetention();
    await shop.world.pass(100);
    await shop.world.settle(shop.directory.delete(TOPIC, 0));
    await shop.world.pass(HOUR_MS);
    expect(shop.shared.size).toBe(6 * BATCH_BYTES);
    shop.directory.applyRetention();
    await shop.checkpoint();
    expect(shop.shared.size).toBe(4 * BATCH_BYTES);
    for (const partition of [1, 2]) await shop.world.settle(shop.directory.delete(TOPIC, partition));
    await shop.checkpoint();
    expect(shop.files('/shared-')).toEqual([]);
  });

  test('retention deletes the records of an idle log at most a tenth of its time late, also after a restart', async () => {
    const config = { ...CONFIG, retentionMs: 10 * HOUR_MS };
    const shop = await Shop.filled(1, {}, config);
    const passHours = async (hours: number): Promise<void> => {
      for (let left = hours * 10; left > 0; left--) {
        await shop.world.pass(HOUR_MS / 10);
        shop.directory.applyRetention();
      }
      await shop.checkpoint();
    };
    await passHours(0.5);
    await shop.stop();
    await shop.open();
    for (const partition of PARTITIONS) shop.log(partition).setConfig(config);
    await passHours(0.4);
    expect(shop.sharing).toEqual(PARTITIONS);
    await passHours(0.2);
    expect([shop.sharing, shop.files('/shared-')]).toEqual([[], []]);
    await passHours(9.3);
    expect(await shop.counts()).toEqual([1, 1, 1]);
    await passHours(0.3);
    expect([await shop.counts(), shop.files('.log')]).toEqual([[0, 0, 0], []]);
  });

  test('a shorter retention and a deletion of records take effect', async () => {
    const shop = await Shop.filled(2);
    shop.log(0).setConfig({ ...CONFIG, retentionMs: 1_000 });
    shop.log(1).advanceStartOffset(2);
    for (let round = 0; round < 2; round++) {
      shop.directory.applyRetention();
      await shop.checkpoint();
    }
    expect([await shop.counts(), shop.files('.log'), shop.shared.size]).toEqual([[0, 0, 2], [], 2 * BATCH_BYTES]);
  });

  test('one check of retention deletes the expired records of a log in the shared file', async () => {
    const shop = await Shop.filled(0);
    appended(shop.log(0), batchOf(['0/0'], { timestampMs: 1_000 }));
    shop.log(0).setHighWatermark(1);
    await shop.checkpoint();
    expect(shop.sharing).toEqual([0]);
    shop.log(0).setConfig({ ...CONFIG, retentionMs: 1_000 });
    shop.directory.applyRetention();
    await shop.checkpoint();
    expect(shop.log(0).startOffset).toBe(1);
  });
});

describe('a damaged shared file', () => {
  // Each checkpoint appends the logs in their order, so extent 4 is the second one of log 1.
  test.each([0, 4, 8])(
    'a flipped bit in extent %i damages its log alone, which keeps what lies before',
    async (extent) => {
      const shop = await Shop.filled(3);
      await shop.stop();
      // The first bytes are the base offset, which the checksum of a batch does not cover.
      shop.world.disk.flipBit(shop.shared.path, extent * BATCH_BYTES + 7);
      const [victim, intact] = [extent % 3, Math.floor(extent / 3)];
      for (const verdict of ['damaged', 'crashed-intact']) {
        await shop.open();
        expect([shop.directory.verdict, shop.directory.damaged]).toEqual([verdict, [shop.log(victim).name]]);
        expect(shop.log(victim).damagedAt).toBe(intact);
        expect(await shop.counts()).toEqual(PARTITIONS.map((each) => (each === victim ? intact : 3)));
        expect(shop.files('.log.damaged').map(({ size }) => size)).toEqual([(3 - intact) * BATCH_BYTES]);
        shop.world.crash();
      }
    },
  );

  test('later records in the journal are kept aside, and the log takes records again when the damage is dropped', async () => {
    const shop = await Shop.filled(2);
    shop.append(0);
    await shop.world.pass(50);
    shop.world.crash();
    shop.world.disk.flipBit(shop.shared.path, 3 * BATCH_BYTES + 30);
    await shop.open();
    expect(shop.files('.log.damaged').map(({ size }) => size)).toEqual([2 * BATCH_BYTES]);
    await shop.world.settle(shop.log(0).dropDamage());
    shop.append(0, 2);
    await shop.stop();
    await shop.open();
    expect([shop.directory.damaged, await shop.counts()]).toEqual([[], [3, 2, 2]]);
  });

  test('damage in truncated records concerns no log', async () => {
    const shop = await Shop.filled(2);
    await shop.world.settle(shop.log(0).truncateTo(1));
    shop.world.crash();
    shop.world.disk.flipBit(shop.shared.path, 3 * BATCH_BYTES + 30);
    await shop.open();
    expect([shop.directory.verdict, await shop.counts()]).toEqual(['crashed-intact', [1, 2, 2]]);
  });

  test('a missing file damages the logs that were in it, and no other', async () => {
    const shop = await Shop.filled(1, { sharedLogBytesMax: 2_000 });
    shop.append(1, 5);
    await shop.stop();
    await shop.world.settle(shop.world.ports().disk.removeFile(shop.shared.path));
    shop.world.kill();
    await shop.open();
    expect(shop.directory.verdict).toBe('damaged');
    expect(shop.directory.damaged.map(({ partition }) => partition).sort()).toEqual([0, 2]);
    expect(await shop.counts()).toEqual([0, 6, 0]);
  });

  test('the scrub writes it again from memory', async () => {
    const shop = await Shop.filled(2, { scrubMs: HOUR_MS });
    shop.world.disk.flipBit(shop.shared.path, 30);
    await shop.world.pass(HOUR_MS);
    shop.world.crash();
    await shop.open();
    expect([shop.directory.verdict, await shop.counts()]).toEqual(['crashed-intact', [2, 2, 2]]);
  });

  test('a failed write takes the directory offline, and the journal keeps the records', async () => {
    const shop = await Shop.filled(1);
    shop.world.disk.inject({ operation: 'write', pathPart: 'shared-', code: 'ENOSPC', count: 2 });
    shop.append(0);
    await shop.checkpoint();
    expect(shop.directory.isOffline).toBe(true);
    shop.world.crash();
    await shop.open();
    expect([shop.directory.verdict, await shop.counts()]).toEqual(['crashed-intact', [2, 1, 1]]);
  });
});
