import { present } from '@moldau/base';
import { expect, test } from 'vitest';
import { objectKey } from '../../../src/formats/object-key.ts';
import { DamagedRange } from '../../../src/reads/remote-log.ts';
import { inWorld } from '../../support/tree-world.ts';

test.for([
  ['root', 0],
  ['page', 10],
  ['extent', 11],
] as const)(
  'truncation: a damaged %s stops it, or becomes a lost entry that commits no open transaction',
  ([kind, base]) =>
    inWorld({}, async (world) => {
      world.hasCopies = false;
      await world.fill(2);
      world.append(['open=1'], { producerId: 7 });
      await world.fill(12);
      const { manifest, remote } = world;
      const at = {
        root: manifest.root,
        page: (await remote.root()).entries[1]?.at,
        extent: (await remote.firstExtent(11))?.at,
      };
      world.store.objects.delete(objectKey(present(at[kind], kind)));
      world.forget();
      await expect(world.truncation({ end: 12 })).rejects.toThrow(DamagedRange);
      await world.truncation({ end: 12 }, (lost) => world.damages.push(lost));
      expect([world.damages, world.manifest]).toMatchObject([[{ base, end: 12 }], { start: 0, stableEnd: 13 }]);
      await world.collectGarbage();
      const read = (from: number, withAborted: boolean) =>
        world.remote.read(from, { maxBytes: 1, end: 13, minOneBatch: true, withAborted });
      for (let offset = 0; offset < base; offset++)
        expect((await read(offset, offset < 2)).nextOffset).toBe(offset + 1);
      await expect(read(2, true)).rejects.toThrow(DamagedRange);
      await expect(read(11, false)).rejects.toThrow(DamagedRange);
    }),
);
