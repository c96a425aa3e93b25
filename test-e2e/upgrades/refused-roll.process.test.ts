/** An operator upgrades a cluster of a level below 18 node by node, reads the refusal, and goes back. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createClient, string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { expect, onTestFinished, test, vi } from 'vitest';
import { moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { installOld, LEVEL_17_COMMIT, OLD_COMMIT } from '../support/old-version.ts';
import { sampled } from '../support/tier.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

const REMEDY = /a rolling upgrade needs version 0\.3\.0 at level 18\. Stop all nodes/;

test.for(sampled([OLD_COMMIT, LEVEL_17_COMMIT], 1))(
  'refused roll: new nodes beside those of commit %s say what to do, and the old version can return',
  { timeout: 2 * START_TIMEOUT_MS },
  async (commit, context) => {
    const old = await installOld(commit);
    if (old.missing !== undefined) return context.skip(`commit ${commit} cannot be installed: ${old.missing}`);
    // Nodes of the old version take these variables of the command line for unknown settings.
    for (const name of ['MOLDAU_CONFIG_DIR', 'MOLDAU_PROFILE']) vi.stubEnv(name, undefined);
    const nodes = new LoneNodes();
    onTestFinished(() => nodes.close());
    const port = await freePort(3);
    const bootstrap = [1, 2].map((id) => `127.0.0.1:${port + id}`);
    const logOf = (id: number): string => path.join(nodes.root, String(id), 'log');
    /** Node 1 is also the controller. */
    const start = (id: number, checkout = '') => {
      const settings = {
        ...combined(port, path.dirname(logOf(id))),
        'node.id': String(id),
        'process.roles': id === 1 ? 'broker,controller' : 'broker',
        listeners: `GRPC://${bootstrap[id - 1]}${id === 1 ? `,CONTROLLER://127.0.0.1:${port}` : ''}`,
      };
      return nodes.start(String(id), settings, [], checkout);
    };
    const running = [start(1, old.folder), start(2, old.folder)];
    for (const [index, node] of running.entries()) await nodes.untilReady(String(index + 1), node);
    {
      await using client = createClient({ bootstrap });
      await client.admin().createTopics([{ name: 'kept', partitions: 1, replicationFactor: 2 }]);
      await client.producer({ value: string() }).send('kept', { value: 'one' });
    }

    for (const id of [2, 1]) {
      await running[id - 1]?.kill();
      const files = filesIn(logOf(id));
      const upgraded = start(id);
      await upgraded.untilSaid(id === 1 ? /old version has not run on broker 2 .*Stop all nodes/ : REMEDY);
      upgraded.child.kill('SIGTERM');
      expect(await upgraded.ended, upgraded.err).toBe(0);
      expect(filesIn(logOf(id))).toEqual(files);

      await nodes.untilReady(String(id), start(id, old.folder));
      const read = () => moldau(['-b', bootstrap.join(), 'consume', 'kept', '--until-end']);
      await until('the old version has the record', async () => (await read()).out === 'one\n');
    }
  },
);

function filesIn(folder: string): unknown[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => [parentPath, name, readFileSync(path.join(parentPath, name), 'base64')]);
}
