import { COPY_CONFIGS, MarkedCopy, pairsOf } from '@moldau/broker/test-support';
import { sampled } from '@moldau/sim-host/test-tier';
import { describe, expect, test } from 'vitest';
import { EVICTING, TieredWorld } from '../support/tiered-world.ts';

// What a forced failover leaves of a copy that it truncates at its mark.

const COMPACTED = {
  'cleanup.policy': 'compact',
  'segment.bytes': '200',
  'min.cleanable.dirty.ratio': '0',
  'max.compaction.lag.ms': '1000',
  'delete.retention.ms': '1000',
};

async function start(configs: Record<string, string>, isTiered: boolean) {
  const world = new TieredWorld('marked copies');
  await world.begin({ ...configs, ...COPY_CONFIGS });
  world.controller.setMetadataVersion(19);
  world.controller.setClusterConfig('log.cleaner.backoff.ms', '200');
  if (isTiered) await world.configure({ 'remote.storage.enable': 'true' });
  await world.run(500);
  const copy = new MarkedCopy(world, world.topicId);
  await copy.alter({ firstMarks: [copy.markAt(0)] });
  return { world, copy };
}

const filler = (key: string, count: number): string[] =>
  Array.from({ length: count }, () => `${key}=${'v'.repeat(200)}`);
const withoutFiller = (pairs: readonly string[]): string[] => pairs.filter((pair) => pair.length < 100);

describe.each([
  ['local', {}, false],
  ['compacted', COMPACTED, false],
  ['tiered', { 'retention.ms': '-1' }, true],
  ['evicted', EVICTING, true],
  ['compacted and evicted', { ...EVICTING, ...COMPACTED }, true],
])('marked copy, %s', (_, configs: Record<string, string>, isTiered) => {
  test.each(sampled(['restarts', 'was down', 'stays'], 1))(
    'a follower that %s has the log of the point',
    async (fate) => {
      const { world, copy } = await start(configs, isTiered);
      const decided = ['7:a=0', '7:commit', '7:a=1', '7:b=1', '7:commit', '8:a=x', '8:abort', ...filler('f', 8)];
      // At the point, the transactions of 8 and 9 are open, and a later one of 7 is committed.
      const undecided = ['8:a=2', '9:c=2', '7:d=2', '7:commit', ...filler('g', 8), '8:b'];
      const tail = ['8:commit', '9:abort', '7:d=3', '7:commit', 'a', ...filler('h', 12)];
      const end = decided.length + undecided.length;
      await copy.append([...decided, ...undecided]);
      await copy.advance({ marks: [copy.markAt(decided.length, end)] });
      await copy.append(tail);
      await world.run(20_000);
      if ('local.retention.bytes' in configs) expect(copy.led.log.startOffset).toBeGreaterThan(end);
      if (fate === 'restarts') await world.restart(2);
      if (fate === 'restarts') await world.run(5000);
      if (fate === 'was down') await world.lose(2);

      await copy.truncate(end);
      if (fate !== 'stays') await world.restart(2);
      await world.until(() => copy.led.isr.length === 3);
      await world.moveLeader(2);
      const { log } = copy.led;
      expect([copy.leaderId, log.endOffset]).toEqual([2, end]);
      expect(log.openTransactions.map(({ producerId }) => producerId).sort()).toEqual([8, 9]);
      const before = 'cleanup.policy' in configs ? ['a=1', 'b=1'] : ['a=0', 'a=1', 'b=1'];
      expect(withoutFiller(await copy.committed())).toEqual(before);

      await copy.promote();
      for (const leader of [2, 1]) {
        await world.moveLeader(leader);
        await world.run(5000);
        expect(withoutFiller(await copy.committed())).toEqual([...before, 'd=2']);
      }
    },
  );
});

test('marked copy: a transaction whose first records are deleted is open again after the truncation', async () => {
  const { world, copy } = await start({ 'segment.bytes': '200' }, false);
  const kept = ['7:a=1', ...filler('f', 4), '7:b=1', ...filler('f', 4)];
  await copy.append([...kept, '7:commit', ...filler('g', 4)]);
  await copy.advance({ marks: [copy.markAt(0, kept.length)] });
  await copy.led.history.deleteBelow(4);
  copy.led.progressed();
  await world.run(5000);
  await world.restart(2);
  await copy.truncate(kept.length);
  await world.restart(3);
  const logs = [1, 2, 3].map((id) => world.broker(id).replica(copy.topicId, 0)?.log);
  expect(logs.map((log) => [log?.startOffset, log?.openTransactions.length])).toEqual(logs.map(() => [4, 1]));
  await copy.promote();
  const consumer = world.consumer(copy.leaderId);
  consumer.subscribe(copy.topicId, { offset: 4, readCommitted: true });
  await world.run(500);
  expect(pairsOf(consumer)).toEqual(filler('f', 5));
});
