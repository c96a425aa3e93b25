import { present, type StorageTuning, sleep, utf8Decode, utf8Encode } from '@moldau/base';
import { Client } from '@moldau/client';
import { decodeGroupRecord, OFFSETS_TOPIC } from '@moldau/coordinators';
import { decodeSnapshot, topicByName } from '@moldau/metadata';
import type { PointEntry, PointStep } from '@moldau/proto';
import { isControl, isTransactional, markerIn, readBatchRecords, splitBatches } from '@moldau/records';
import { onTestFinished, vi } from 'vitest';
import { Bucket } from '../../../src/formats/bucket.ts';
import { TIER_LIMITS_DEFAULT } from '../../../src/formats/limits.ts';
import type { PartitionManifest } from '../../../src/formats/partition-manifest.ts';
import { pointsOf, readPoint } from '../../../src/formats/point-objects.ts';
import { BlobCache } from '../../../src/reads/blob-cache.ts';
import { RemoteLog } from '../../../src/reads/remote-log.ts';
import { Tiering } from '../../../src/tiering.ts';
import { TieredWorld } from '../../support/tiered-world.ts';

type Records = ReturnType<typeof readBatchRecords>[number][];

/** A cluster that makes a restore point each second. */
export class PointWorld extends TieredWorld {
  readonly user = new Client(this.client, { bootstrap: [1, 2, 3].map((id) => `broker-${id}:19100`) });
  readonly admin = this.user.admin();

  static async create(
    seed: string,
    configs: Record<string, string> = {},
    tuning: Partial<StorageTuning> = {},
  ): Promise<PointWorld> {
    const world = new PointWorld(seed, { extentBytes: 20_000, ...tuning });
    await world.begin(configs);
    await world.set({ 'backup.enable': 'true', 'backup.interval.ms': '1000' });
    await world.nextPoint();
    return world;
  }

  /** The saved ones, oldest first. */
  get points(): PointEntry[] {
    return pointsOf(this.#savedEntries ?? []);
  }

  get #savedEntries() {
    return this.coordinatorId < 0
      ? undefined
      : this.node(this.coordinatorId).broker?.storageCoordinator.shards.get(0)?.duties.savedEntries;
  }

  set(configs: Record<string, string>): Promise<unknown> {
    return this.settle(
      this.admin.alterConfigs(
        Object.entries(configs).map(([setting, value]) => ({ type: 'cluster', name: '', setting, value })),
      ),
    );
  }

  /** Waits for the first point from this time on. */
  async nextPoint(fromMs = this.client.clock.wallMs()): Promise<PointEntry> {
    for (let saves = 0; saves < 200; saves++) {
      const [found, entries] = [this.points.find(({ timeMs }) => timeMs >= fromMs), this.#savedEntries];
      if (found !== undefined) return found;
      await this.until(() => this.#savedEntries !== entries);
    }
    throw new Error('no restore point comes');
  }

  /** Runs until the storage coordinator asks for the step. Its requests wait until the returned function is called. */
  async pauseBefore(step: PointStep): Promise<() => void> {
    const { stepPoint } = Tiering.prototype;
    const waiting: (() => void)[] = [];
    const spy = vi.spyOn(Tiering.prototype, 'stepPoint').mockImplementation(async function (this: Tiering, request) {
      if (request.step === step) await new Promise<void>((resume) => waiting.push(resume));
      return stepPoint.call(this, request);
    });
    onTestFinished(() => spy.mockRestore());
    await this.until(() => waiting.length === 3);
    spy.mockRestore();
    return () => {
      for (const resume of waiting) resume();
    };
  }

  /** Repeats the work in the background. */
  repeat(pauseMs: number, work: (turn: number) => Promise<unknown>): void {
    const loop = async (): Promise<void> => {
      for (let turn = 0; ; turn++) {
        await work(turn);
        await sleep(this.client.timers, pauseMs);
      }
    };
    loop().catch((error: unknown) => this.failures.push(error));
  }

  /** Returns what a `read_committed` consumer of the restored point would see. */
  async content(point: PointEntry) {
    const bucket = new Bucket(this.client, present(this.storageOf(this.client, 99), 'the storage'));
    const { manifests, metadata } = await this.settle(readPoint(bucket, point));
    const image = decodeSnapshot(metadata);
    const cache = new BlobCache(this.client, bucket, TIER_LIMITS_DEFAULT);
    const manifestsOf = (topic: string): PartitionManifest[] =>
      manifests.flatMap(({ tierId, manifest }) => (tierId === topicByName(image, topic)?.tierId && manifest) || []);
    const records = async (topic: string): Promise<Records> =>
      (
        await this.settle(Promise.all(manifestsOf(topic).map((manifest) => committed(new RemoteLog(cache, manifest)))))
      ).flat();
    const values = async (topic: string) =>
      (await records(topic)).map(({ value }) => utf8Decode(present(value, 'a value')));
    const groupOffset = async (): Promise<number> => {
      const all = (await records(OFFSETS_TOPIC)).map(({ key, value }) =>
        decodeGroupRecord(present(key, 'a key'), value),
      );
      return all.findLast((each) => each?.kind === 'offset')?.value?.offset ?? 0;
    };
    return { image, manifestsOf, values, groupOffset };
  }
}

export function text(value: string | number): { key: Uint8Array; value: Uint8Array } {
  return { key: utf8Encode('key'), value: utf8Encode(String(value)) };
}

async function committed(remote: RemoteLog): Promise<Records> {
  const { start, truncation } = remote.manifest;
  const [found, open] = [[] as Records, new Map<number, Records>()];
  for await (const extent of remote.extents(start)) {
    const bytes = await remote.batches(extent);
    for (const { header, position } of splitBatches(bytes)) {
      if (header.baseOffset < start || header.baseOffset >= present(truncation?.end, 'a truncation')) continue;
      const [marker, own] = [markerIn(bytes, header, position), open.get(header.producerId) ?? []];
      if (!isControl(header))
        (isTransactional(header) ? own : found).push(...readBatchRecords(bytes, header, position));
      if (marker?.outcome === 'commit') found.push(...own);
      open.set(header.producerId, marker === undefined ? own : []);
    }
  }
  return found;
}
