import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { runScript, wholeNumber } from '@moldau/harness';
import { DevError, DevUsageError } from '@moldau/local-cluster';
import { Cluster, KEPT, OUTPUT, whyNoCluster } from './cluster/cluster.ts';
import { eventually } from './cluster/eventually.ts';
import { LOCKED, Release } from './release.ts';

const USAGE = `usage: npm run kubernetes -- COMMAND

  up [--machines N]                 starts a cluster of 6 machines, and keeps it until Ctrl-C or "down"
  load [--commit C]                 gives the machines the image of this checkout, or of a commit
  deploy [--commit C] [VALUES...]   loads, and installs or upgrades the release moldau in the namespace streams;
                                    the default values are test-e2e/kubernetes/values.yaml
  down                              ends the cluster

dist/kubernetes/kept/enter runs kubectl, helm or any other program in the cluster's network.
`;

const OPTIONS = { machines: { type: 'string', default: '6' }, commit: { type: 'string' } } as const;

await runScript({
  usage: USAGE,
  read: (args) => parseArgs({ args, options: OPTIONS, allowPositionals: true }),
  async run({ positionals: [command, ...files], values: { machines, commit } }) {
    if (command === 'up') await up(wholeNumber('--machines', machines, 1));
    else if (command === 'load') say(`--set-json 'image=${JSON.stringify((await kept().load(commit)).image)}'`);
    else if (command === 'deploy') await deploy(commit, files.length > 0 ? files : [LOCKED]);
    else if (command === 'down') await down();
    else throw new DevUsageError('the command is up, load, deploy or down');
    return 0;
  },
});

async function up(machineCount: number): Promise<void> {
  const obstacle = Cluster.kept() === undefined ? whyNoCluster() : 'this checkout already keeps a cluster';
  if (obstacle !== undefined) throw new DevError(obstacle);
  const { hub } = await Cluster.start(machineCount);
  hub.write('owner.pid', String(process.pid));
  mkdirSync(OUTPUT, { recursive: true });
  rmSync(KEPT, { force: true });
  symlinkSync(hub.directory, KEPT);
  say(`The cluster runs. Try: ${KEPT}/enter kubectl get nodes`);
  await Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  await hub.close();
}

async function deploy(commit: string | undefined, files: readonly string[]): Promise<void> {
  const release = new Release(kept(), 'streams');
  if (!existsSync(release.authority)) await release.prepare();
  say(await release.deploy(await release.cluster.load(commit), ...files));
  await release.settle();
}

async function down(): Promise<void> {
  process.kill(Number(readFileSync(kept().hub.path('owner.pid'), 'utf8')));
  await eventually('the cluster is removed', () => !existsSync(KEPT));
}

function kept(): Cluster {
  const cluster = Cluster.kept();
  if (cluster === undefined) throw new DevError('this checkout keeps no cluster: start one with "up"');
  return cluster;
}

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}
