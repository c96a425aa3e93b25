/** The copier of a mirror beside a pipe of two kcat, which keeps neither offsets nor its position. */

import { createClient } from '@moldau/client';
import { commandCost, costOf } from '../cost.ts';
import type { Pass, Row } from '../row.ts';
import { service } from '../services.ts';
import { until } from '../steps.ts';
import { connect, newName, Topic } from '../topics.ts';
import { textValues } from '../values.ts';

const VALUES = textValues(2_000).map(String);
const valueAt = (index: number): string => VALUES[index % VALUES.length] ?? '';

export const ROWS: readonly Row[] = [
  {
    name: 'copy',
    size: 10_000,
    input: 'records of 1 KiB',
    unit: 'record',
    counts: 'copier',
    figures: ['processor'],
    ways: { '': mirroring },
    peers: { 'a pipe of two kcat': piping },
  },
];

async function mirroring(): Promise<Pass> {
  const source = await Topic.create((await connect()).client, { name: `mirrored-${newName()}` });
  const { target, pids } = await service('mirror');
  const client = createClient({ bootstrap: target.bootstrap });
  await until(async () => (await client.admin().listTopics()).includes(source.name), 100);
  const copy = new Topic(client, source.name);
  return (count) => costOf(count, pids, () => copy.growsBy(count, () => source.fill({ count, valueAt })));
}

async function piping(): Promise<Pass> {
  const [{ client, kafka }, { target }, kcat] = [await connect(), await service('mirror'), await service('kcat')];
  const copy = await Topic.create(createClient({ bootstrap: target.bootstrap }));
  return async (count) => {
    const { name } = await Topic.filled(client, { name: `filled-${count}` }, { count, valueAt });
    const pipe = `"$1" -q -C -b ${kafka} -t ${name} -c ${count} | "$1" -P -b ${target.kafka} -t ${copy.name}`;
    return await copy.growsBy(count, () => commandCost(count, pipe, [kcat]));
  };
}
