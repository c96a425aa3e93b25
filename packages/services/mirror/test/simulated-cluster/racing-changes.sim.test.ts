import { expect, test } from 'vitest';
import { changeLink } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld } from './mirror-world.ts';

test.each([2, 4])('mirror changes: of %i at once, none undoes another', (count) =>
  MirrorWorld.run({}, async (world) => {
    await world.east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await world.link({});
    for (let round = 1; round <= 6; round++) {
      const changes = [{ state: round % 2 === 1 ? 'paused' : 'active' }, { bytesPerSecondMax: round * 1000 }] as const;
      const racing = [...changes, ...changes].slice(0, count);
      await Promise.all(racing.map((change) => changeLink(world.west.client, LINK, change, CALL)));
      expect((await world.status()).link).toMatchObject({ ...changes[0], ...changes[1] });
    }
  }),
);
