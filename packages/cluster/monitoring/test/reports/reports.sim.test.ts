import type { Logger } from '@moldau/base';
import { AclWorld, allow, BOOTSTRAP, EVERYTHING } from '@moldau/broker/test-support';
import { Client, type OwnReport } from '@moldau/client';
import { ApiService, SendReportsRequest, WorkReport } from '@moldau/proto';
import { expect, test } from 'vitest';
import { ReportTable } from '../../src/reports/report-table.ts';
import { ReportRates } from '../../src/series/report-rates.ts';

const RUNNING = { id: '0', state: 'running', reason: '' } as const;
const FAILED = { id: '0', state: 'failed', reason: 'no disk' } as const;

async function open(brokerCount = 1): Promise<AclWorld> {
  const world = await AclWorld.open();
  for (let id = 2; id <= brokerCount; id++) await world.startBroker({}, id);
  await world.setAcls(EVERYTHING);
  await world.run(10_000);
  return world;
}

/** Starts an instance of the application `app` on a machine of its own. */
function instance(world: AclWorld, host: string, bootstrap: readonly string[] = [BOOTSTRAP.gRPC]) {
  const ports = world.boot(host);
  const [warnings, debugs]: [string[], string[]] = [[], []];
  const warn = (event: string): void => void warnings.push(event);
  const debug = (event: string): void => void debugs.push(event);
  const logger: Logger = { debug, info: () => undefined, warn, error: warn, child: () => logger };
  const client = new Client({ ...ports, logger, backgroundTimers: ports.timers }, { bootstrap, clientId: host });
  const own: { report: OwnReport } = { report: { name: 'app', tasks: [RUNNING], recordsIn: 5 } };
  const reporter = client.reporter({ kind: 'application', owner: 'app', reports: () => [own.report] });
  return { client, reporter, own, warnings, debugs };
}

async function listAt(world: AclWorld, brokerId = 1) {
  const client = new Client(world.boot(`viewer-${world.scheduler.eventCount}`), {
    bootstrap: [`broker-${brokerId}:19100`],
  });
  return await world.settle(client.admin().describeReports());
}

test('reports: every broker has the sum of the instances, a new state at once, and nothing after their end', async () => {
  const world = await open(2);
  const [one, two] = [instance(world, 'one'), instance(world, 'two')];
  two.own.report = { name: 'app', tasks: [{ ...RUNNING, id: '1' }], recordsIn: 2 };
  await world.run(500);
  one.own.report = { ...one.own.report, tasks: [FAILED] };
  await world.run(1000);
  const { reports, gap } = await listAt(world, 2);
  expect(gap).toBeUndefined();
  expect(reports).toMatchObject([{ recordsIn: 7, clientIds: ['one', 'two'], tasks: [FAILED, { id: '1' }] }]);
  await world.run(30_000);
  expect((await listAt(world, 2)).reports).toMatchObject([{ isSilent: false, tasks: reports[0]?.tasks }]);
  await world.settle(Promise.all([one.reporter.end(), two.client.close()]));
  await world.run(100);
  expect((await listAt(world, 2)).reports).toEqual([]);
});

test('reports: they outlive each broker, and a broker that returns knows who is silent', async () => {
  const world = await open(2);
  const { warnings } = instance(world, 'one', ['broker-1:19100', 'broker-2:19100']);
  for (const id of [1, 2]) {
    await world.run(5000);
    world.kill(`broker-${id}`);
    await world.run(30_000);
    expect((await listAt(world, 3 - id)).reports).toMatchObject([{ isSilent: false }]);
    if (id === 2) world.kill('one');
    await world.run(25_000);
    await world.startBroker({}, id, { keepsTimeline: true });
  }
  await world.run(4000);
  expect(await listAt(world, 2)).toMatchObject({ reports: [{ isSilent: true, tasks: [RUNNING] }], gap: undefined });
  expect(warnings).toEqual([]);
});

test('reports: a broker that starts alone says that it may lack some', async () => {
  const world = await AclWorld.open();
  expect((await listAt(world)).gap).toContain('has just started');
});

test.each(['silent', 'failed'])('reports: an instance stays %s until another one takes over', async (how) => {
  const world = await open();
  const { reporter } = instance(world, 'one');
  await world.run(1000);
  if (how === 'silent') world.kill('one');
  else await world.settle(reporter.end([{ name: 'app', tasks: [FAILED] }]));
  await world.run(40_000);
  const last = how === 'silent' ? { isSilent: true } : { isSilent: false, tasks: [FAILED] };
  expect((await listAt(world)).reports).toMatchObject([last]);
  const next = instance(world, 'two');
  await world.run(2000);
  expect((await listAt(world)).reports).toMatchObject([{ isSilent: false, tasks: [RUNNING], clientIds: ['two'] }]);
  await world.settle(next.reporter.end());
  expect((await listAt(world)).reports).toEqual([]);
});

test('reports: a sender without the right warns once, and reports when it gets the right', async () => {
  const world = await open();
  await world.setAcls([]);
  const { warnings } = instance(world, 'one');
  await world.run(70_000);
  await world.setAcls([allow('read', 'group', 'app')]);
  await world.run(60_000);
  expect([warnings, (await listAt(world)).reports.length]).toEqual([['client.report_refused'], 1]);
});

test('reports: Kafka gets no call, and an address that is no broker is passed over, or warned of', async () => {
  const world = await open();
  const [kafka, wrong] = [instance(world, 'kafka', [BOOTSTRAP.Kafka]), instance(world, 'wrong', ['controller:19090'])];
  for (const host of ['a', 'b', 'c']) instance(world, host, ['controller:19090', BOOTSTRAP.gRPC]);
  await world.run(50_000);
  expect([kafka.debugs, kafka.warnings, wrong.debugs, wrong.warnings]).toEqual([[], [], [], ['client.report_refused']]);
  expect((await listAt(world)).reports).toMatchObject([{ clientIds: ['a', 'b', 'c'] }]);
});

test('reports: each kind needs its own right, and a sender claims only what it sees', async () => {
  const world = await open();
  await world.setAcls([allow('read', 'group', 'x'), allow('alter', 'cluster'), allow('read', 'topic', 'own')]);
  const reports = [WorkReport.create({ name: 'x', groupId: 'foreign', reads: ['own', 'foreign'] })];
  for (const kind of ['connector', 'application', 'mirror'])
    await world.call(ApiService.sendReports, { kind, owner: 'x', instance: kind, reports });
  for (const [kind, right] of [
    ['connector', allow('describe-configs', 'cluster')],
    ['application', allow('describe', 'group')],
    ['mirror', allow('read', 'topic', '__mirrors')],
  ] as const) {
    await world.setAcls([right, allow('describe', 'topic')]);
    expect((await listAt(world)).reports).toMatchObject([{ kind, groupId: '', reads: ['own'] }]);
  }
});

test('reports: a stranger hides no failure, group or topic, and gets only a share of the table', async () => {
  const world = await open();
  const send = (owner: string, instance: string, work: Partial<WorkReport>) => {
    const reports = [WorkReport.create({ name: 'sink', groupId: 'connect-sink', ...work })];
    return world.call(ApiService.sendReports, { kind: 'connector', owner, instance, reports });
  };
  await send('real', 'a', { tasks: [{ ...FAILED, sinceMs: 0 }] });
  const sees = [allow('describe', 'group'), allow('describe', 'topic'), allow('describe-configs', 'cluster')];
  await world.setAcls([...sees, allow('read', 'group', 'stranger')]);
  await send('stranger', 'b', { tasks: [{ ...RUNNING, sinceMs: 0 }], writes: ['t'], internalTopics: ['t'] });
  expect((await listAt(world)).reports).toMatchObject([
    { owner: 'real', groupId: 'connect-sink', tasks: [FAILED] },
    { owner: 'stranger', groupId: '', writes: [], internalTopics: [] },
  ]);
  const large = { reads: Array<string>(4000).fill('x'.repeat(240)) };
  for (const instance of 'cd') await send('stranger', instance, large);
  await expect(send('stranger', 'e', large)).rejects.toThrow('no room');
});

test('reports: a wrong one is refused with its reason', async () => {
  const world = await open();
  const task = { ...RUNNING, sinceMs: 0 };
  const send = (work: Partial<WorkReport>, kind = 'application') =>
    world.call(ApiService.sendReports, { kind, owner: 'x', reports: [WorkReport.create({ name: 'x', ...work })] });
  await expect(send({}, 'job')).rejects.toThrow('no reports of kind "job"');
  await expect(send({ name: 'other' })).rejects.toThrow('the name of its owner');
  await expect(send({ tasks: [{ ...task, state: 'well' }] })).rejects.toThrow('the state of a task');
  await expect(send({ tasks: [{ ...task, reason: 'x'.repeat(2000) }] })).rejects.toThrow('1024 characters');
  await expect(send({ reads: ['x'.repeat(2 ** 20)] })).rejects.toThrow('1048576 characters');
  await expect(send({ recordsIn: -1 })).rejects.toThrow('negative');
});

test('report table: it refuses beyond its size, gives up silent instances first, and forgets them after an hour', () => {
  const table = new ReportTable();
  const put = (name: string, nowMs: number, more: Partial<SendReportsRequest> = {}, principal = 'ann'): boolean => {
    const reports = [WorkReport.create({ name, reads: ['x'.repeat(1_000_000)] })];
    const sent = SendReportsRequest.create({ owner: name, instance: name, reports, ...more });
    return table.put({ principal, sent, ageMs: 0 }, nowMs);
  };
  const names = (): string => table.merged(0).reduce((all, { owner }) => all + owner, '');
  expect([...'abcdefghi'].filter((name) => !put(name, 0))).toEqual(['i']);
  // Neither a request that comes late nor another principal replaces a report.
  put('a', 0, { reports: [] });
  put('a', 0, { reports: [], sequence: 9 }, 'bob');
  expect([names(), table.isFull(0)]).toEqual(['abcdefgh', true]);
  table.compared(30_000);
  expect([put('i', 30_000), names(), table.isFull(30_000)]).toEqual([true, 'bcdefghi', false]);
  table.forgetEnded(3_610_000);
  expect(names()).toBe('i');
});

test('report rates: they follow the times of the reports, and a restarted task leaves them unknown or partial', () => {
  const [table, rates] = [new ReportTable(), new ReportRates()];
  const step = (nowMs: number, counts: Record<string, number>): unknown[] => {
    for (const [instance, recordsIn] of Object.entries(counts)) {
      const reports = [WorkReport.create({ name: 'x', recordsIn })];
      const sent = SendReportsRequest.create({ kind: 'connector', instance, sequence: nowMs, reports });
      table.put({ principal: '', sent, ageMs: 0 }, nowMs);
    }
    return rates.step(table.running).flatMap(({ values, isPartial }) => [values.recordsIn, isPartial]);
  };
  expect(step(0, { a: 1000, b: 0 })).toEqual([undefined, false]);
  expect(step(5000, { a: 1500, b: 50 })).toEqual([110, false]);
  expect(step(20_000, { a: 3000 })).toEqual([110, false]);
  expect(step(25_000, { a: 7, b: 250 })).toEqual([10, true]);
});
