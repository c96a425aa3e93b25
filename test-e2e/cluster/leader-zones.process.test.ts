import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { createClient, string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { afterAll, expect, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { valuesOf } from '../support/test-cluster.ts';
import { until } from '../support/until.ts';

const ROUNDS_MAX = 50_000;
const IDS = [1, 2, 3];

const nodes = new LoneNodes();
afterAll(() => nodes.close());

test('leader zones: the preferred zone is drained, killed and brought back under load', async () => {
  const port = await freePort(3 * IDS.length);
  const portOf = (id: number, listener: number): number => port + 3 * (id - 1) + listener;
  const start = (id: number) =>
    nodes.start(`z${id}`, {
      ...combined(portOf(id, 0), path.join(nodes.root, `z${id}`)),
      'node.id': `${id}`,
      'broker.rack': `z${id}`,
      'controller.quorum.voters': IDS.map((each) => `${each}@127.0.0.1:${portOf(each, 0)}`).join(),
      listeners: ['CONTROLLER', 'GRPC', 'PLAINTEXT'].map((name, at) => `${name}://127.0.0.1:${portOf(id, at)}`).join(),
      'default.replication.factor': '3',
      'offsets.topic.num.partitions': '6',
      'leader.imbalance.check.interval.seconds': '5',
    });
  const processes = IDS.map(start);
  const infos = await Promise.all(processes.map((each, at) => nodes.untilReady(`z${at + 1}`, each)));
  const bootstrap = infos.map(({ grpc }) => grpc);
  const run = (line: string, ...rest: string[]) => moldau(['-b', bootstrap.join(), ...line.split(' '), ...rest]);
  const overKafka = (line: string) => moldau(['-b', `kafka://${infos[0]?.kafka}`, ...line.split(' ')]);
  await using client = createClient({ bootstrap });
  const admin = client.admin();
  const leaders = async (...topics: string[]): Promise<number[]> => [
    ...new Set(
      (await admin.describeTopics(topics)).flatMap(({ partitions }) => partitions.map((each) => each.leaderId)),
    ),
  ];
  const untilLeads = (id: number) => until(`broker ${id} leads`, async () => `${await leaders('prices')}` === `${id}`);

  const first = (await admin.describeQuorum()).leaderId;
  const second = (first % IDS.length) + 1;
  await admin.createTopics([
    { name: 'prices', partitions: 6 },
    { name: 'single', assignments: [{ partition: 0, brokerIds: [first] }] },
  ]);
  await using producer = client.producer({ value: string() });
  const sent: string[] = [];
  let isLoaded = true;
  const load = async (): Promise<void> => {
    for (let round = 0; isLoaded && round < ROUNDS_MAX; round++) {
      const values = valuesOf(`round-${round}`, 6);
      await Promise.all(values.map((value, partition) => producer.send('prices', { value, partition })));
      sent.push(...values);
    }
  };
  const maintain = async (): Promise<void> => {
    expect(await run('consume prices --group readers -n 1')).toMatchObject({ code: 0 });
    const file = path.join(nodes.root, 'cluster.json');
    const config = { 'leader.preferred.zones': `z${first},z${second}` };
    writeFileSync(
      file,
      JSON.stringify({ config: { 'leader.preferred.zones': `z${first}` }, topics: [{ name: 'prices', config }] }),
    );
    expect(await run('cluster apply -y', file)).toMatchObject({ code: 0 });
    await until('one zone leads all', async () => `${await leaders('prices', '__consumer_offsets')}` === `${first}`);

    expect(await run('leader drain z9')).toMatchObject({ code: 2, err: expect.stringContaining('z1, z2, z3') });
    expect(await run(`leader drain z${first} --timeout 8s`)).toMatchObject({
      code: 3,
      err: expect.stringContaining('leaders of single: all their replicas are in drained zones'),
    });
    expect(await run(`reassign apply single --brokers ${second} -y --wait`)).toMatchObject({ code: 0 });
    expect(await run(`leader drain z${first}`)).toMatchObject({ code: 0 });
    expect((await admin.describeQuorum()).leaderId).not.toBe(first);
    await untilLeads(second);
    expect(await overKafka('leader elect --all')).toMatchObject({ code: 0 });
    expect(await leaders('prices', 'single', '__consumer_offsets')).not.toContain(first);
    expect((await run('why')).out).toContain(`zone z${first} is drained, and leads no partition`);
    expect(await (await fetch(`http://${infos[0]?.admin}/metrics`)).text()).toMatch(
      /^moldau_controller_drained_zones\S* 1$/m,
    );

    await processes[first - 1]?.kill();
    const count = sent.length;
    await until('records are acknowledged without the zone', async () => sent.length > count + 60);
    await nodes.untilReady(`z${first}`, start(first));
    expect(await run(`leader undrain z${first}`)).toMatchObject({ code: 0 });
    await untilLeads(first);
    expect((await run('why')).out).toContain('they have no replica there');
    await using kafka = createClient({ bootstrap: [`kafka://${infos[0]?.kafka}`] });
    expect((await kafka.admin().describeTopics(['single']))[0]?.leaderZones?.preferred).toEqual([`z${first}`]);
    expect(await overKafka('reassign apply single -y --wait')).toMatchObject({ code: 0 });
    await until('the single replica is back', async () => `${await leaders('single')}` === `${first}`);
  };
  await Promise.all([
    load(),
    maintain().finally(() => {
      isLoaded = false;
    }),
  ]);
  const others = IDS.filter((id) => id !== first).map((id) => `z${id}`);
  const drained = async () => (await admin.describeTopics(['single']))[0]?.leaderZones?.drained.toSorted();
  const drains = await Promise.all(others.map((zone) => run(`leader drain ${zone}`)));
  expect(drains).toMatchObject([{ code: 0 }, { code: 0 }]);
  await until('both zones are drained', async () => `${await drained()}` === `${others}`);
  const ends = await Promise.all(others.map((zone) => overKafka(`leader undrain ${zone}`)));
  expect(ends).toMatchObject([{ code: 0 }, { code: 0 }]);
  await until('no zone is drained', async () => (await drained())?.length === 0);
  expect((await run('consume prices --until-end')).out.trimEnd().split('\n').sort()).toEqual(sent.sort());
}, 240_000);
