import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { initAuthority, lockedNodeSettings } from '@moldau/cli/authority';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Envelope, envelopeOf, moldau } from '../support/command.ts';
import { type LockedCluster, startLockedCluster } from '../support/locked-cluster.ts';
import { LoneNodes } from '../support/lone-nodes.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

const nodes = new LoneNodes();
let cluster: LockedCluster;

beforeAll(async () => {
  cluster = await startLockedCluster({ controllers: 3 });
}, START_TIMEOUT_MS);
afterAll(async () => {
  await nodes.close();
  await cluster.close();
});

async function ask(...argv: string[]): Promise<Envelope> {
  const login = path.join(cluster.directory, 'users/admin/client.properties');
  const options = ['-b', cluster.local.bootstrap.join(), '--command-config', login, '-o', 'json'];
  return envelopeOf(await moldau([...argv, ...options]));
}

/** Returns the directory with which a controller votes. */
async function voteOf(id: number): Promise<unknown> {
  const { items } = await ask('cluster', 'quorum');
  return items.find(({ nodeId, role }) => nodeId === id && role !== 'observer')?.['directoryId'];
}

function quorumFolder(id: number): string {
  return path.join(cluster.local.node(`controller-${id}`).plan.directory, 'quorum');
}

async function startAndAwaitVote(id: number, lost: unknown): Promise<void> {
  cluster.local.start(`controller-${id}`);
  await until(`controller ${id} votes again`, async () => ![undefined, lost].includes(await voteOf(id)));
}

test('emptied controller: all three lose their disks in turn, and the metadata stays', async () => {
  expect((await ask('topic', 'create', 'before')).errors).toEqual([]);
  for (const id of [11, 12, 13]) {
    const lost = await voteOf(id);
    await cluster.local.kill(`controller-${id}`);
    renameSync(quorumFolder(id), path.join(nodes.root, `old-${id}`));
    await startAndAwaitVote(id, lost);
    expect((await ask('topic', 'create', `after-${id}`)).errors).toEqual([]);
  }
  expect((await ask('topic', 'create', 'before')).errors).toMatchObject([{ code: 'TOPIC_ALREADY_EXISTS' }]);
  expect(JSON.stringify(await ask('why'))).toContain('controller 13 votes with its new directory');
});

test('emptied controller: an old disk that returns is reported, and votes only by command', async () => {
  const newer = await voteOf(12);
  await cluster.local.kill('controller-12');
  rmSync(quorumFolder(12), { recursive: true });
  renameSync(path.join(nodes.root, 'old-12'), quorumFolder(12));
  cluster.local.start('controller-12');
  await until('why names it', async () => JSON.stringify(await ask('why')).includes('which was replaced earlier'));
  expect(await voteOf(12)).toBe(newer);
  expect((await ask('cluster', 'quorum', 'replace', '--id', '12', '-y')).errors).toEqual([]);
  expect([undefined, newer]).not.toContain(await voteOf(12));
});

test("emptied controller: a machine with another authority's certificate does not join", async () => {
  const lost = await voteOf(13);
  await cluster.local.kill('controller-13');
  const directory = path.join(nodes.root, 'other-authority');
  await initAuthority({ directory, users: [] });
  const voters = cluster.local.plan.filter(({ role }) => role === 'controller');
  const stranger = nodes.start('stranger', {
    ...Object.fromEntries(lockedNodeSettings(path.join(directory, 'nodes/localhost'))),
    'ssl.truststore.location': bothAuthorities(directory),
    'process.roles': 'controller',
    'node.id': '13',
    'controller.quorum.voters': voters.map(({ id, grpcPort }) => `${id}@127.0.0.1:${grpcPort}`).join(),
    listeners: `CONTROLLER://127.0.0.1:${voters.at(-1)?.grpcPort}`,
  });
  await until('it has tried for long', () => {
    expect(stranger.child.exitCode, stranger.err).toBeNull();
    return `${stranger.out}${stranger.err}`.includes('quorum is not formed yet');
  });
  const { items } = await ask('cluster', 'quorum');
  expect(items.filter(({ nodeId }) => nodeId === 13)).toMatchObject([{ directoryId: lost }]);

  await stranger.kill();
  rmSync(quorumFolder(13), { recursive: true });
  await startAndAwaitVote(13, lost);
});

/** Returns a trust store with which the stranger accepts the cluster, so that the refusal is the cluster's. */
function bothAuthorities(directory: string): string {
  const file = path.join(directory, 'both.pem');
  writeFileSync(file, `${cluster.tls().ca}\n${readFileSync(path.join(directory, 'ca.pem'), 'utf8')}`);
  return file;
}
