import { env } from 'node:process';
import { expect, test } from 'vitest';
import { streams, string } from '../../src/index.ts';
import { LEFT, OUT } from '../dsl/scenario.ts';
import { CASES, drawing, END, END_MS, type Input, inputsOf, timely } from './cases.ts';
import { World } from './world.ts';

const SEEDS = Number(env['MOLDAU_STREAMS_SEEDS'] ?? 12);
const { encode, decode } = string();

test.each(Object.entries(CASES))(
  'event time: %s equals a model, with any partitions, instances, restarts and moves',
  (_name, each) => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      const draw = drawing(seed);
      const [partitionCount, instanceCount] = [1 + draw(4), 1 + draw(3)];
      const builder = streams();
      each.define(builder);
      const world = new World(builder.build(), draw, { partitionCount, instanceCount });
      const inputs = inputsOf(each, draw, partitionCount);
      const produce = ({ topic, partition, value, timestamp }: Input): void =>
        world.produce(topic, partition, { key: encode(`${partition}`), value: encode(value), timestamp, headers: [] });
      // A record that is out of order is also late if its partition was quiet, so such input is no live one here.
      const isLive = seed % 2 === 0 && !each.hasDisorder;
      for (const input of inputs) {
        produce(input);
        for (let steps = isLive ? draw(15) : 0; steps > 0; steps--) world.step();
      }
      for (let steps = 0; steps < 400; steps++) world.step();
      produce({ topic: LEFT.name, partition: 0, value: END, timestamp: END_MS });
      world.settle();
      const lines = world
        .committedIn(OUT.name)
        .map(({ key, value }) => `${key && decode(key)}=${value && decode(value)}`);
      expect(lines.sort(), `seed ${seed}`).toEqual(each.expected(inputs).sort());
      expect(world.lateCount, `seed ${seed}`).toBe(each.hasDisorder ? inputs.length - timely(inputs).length : 0);
    }
  },
);
