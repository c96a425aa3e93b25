import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { initAuthority } from '@moldau/dev';
import { afterAll, expect, test } from 'vitest';
import { moldau } from './support/command.ts';
import { combined, freePort, LoneNodes } from './support/lone-nodes.ts';
import { START_TIMEOUT_MS, until } from './support/until.ts';

const PAGE = fileURLToPath(new URL('../docs/reference/metrics.md', import.meta.url));
const TABLE = /^\| metric \| type \|.*\n(?:\|.*\n)+/m;
const HEAD = '| metric | type | labels | meaning |\n|---|---|---|---|\n';
const NAME = 'metrics';

const nodes = new LoneNodes();
afterAll(() => nodes.close());

/** Returns a row for each family of an answer of /metrics. */
function rows(text: string): string[] {
  return [...text.matchAll(/^# HELP (\w+) (.+)\n# TYPE \1 (\w+)\n\1(?:\{(.*)\})? /gm)].map(
    ([, name, help = '', type, labels = '']) => {
      const names = [...labels.matchAll(/(\w+)="/g)].map(([, label]) => `\`${label}\``);
      return `| \`${name}\` | ${type} | ${names.join(', ')} | ${help.replace(/\.$/, '')} |\n`;
    },
  );
}

/** `vitest run PATH -u` writes the table again. */
test(
  'metrics page: its table has every metric of a node that is broker and controller',
  async () => {
    const properties = combined(await freePort(), path.join(nodes.root, NAME));
    const listeners = `${properties['listeners']},KAFKA://127.0.0.1:0,SSL://127.0.0.1:0`;
    const directory = path.join(nodes.root, 'security');
    await initAuthority({ directory });
    const tls = { 'ssl.keystore.location': path.join(directory, 'nodes/localhost/keystore.pem') };
    const { admin, kafka } = await nodes.untilReady(NAME, nodes.start(NAME, { ...properties, ...tls, listeners }));
    const use = (...argv: string[]): ReturnType<typeof moldau> =>
      moldau(['-b', `kafka://${kafka}`, ...argv], { stdin: 'hello\n' });
    // Metrics of topics, of requests and of their errors exist only after the first of these.
    expect(await use('topic', 'create', 'greetings')).toMatchObject({ code: 0 });
    expect(await use('produce', 'greetings')).toMatchObject({ code: 0 });
    expect(await use('topic', 'describe', 'unknown')).toMatchObject({ code: 1 });
    let found: string[] = [];
    await until('a request has failed', async () => {
      found = rows(await (await fetch(`http://${admin}/metrics`)).text());
      return found.some((row) => row.includes('requestmetrics_errors_total'));
    });
    const page = readFileSync(PAGE, 'utf8');
    expect(page).toMatch(TABLE);
    await expect(page.replace(TABLE, () => HEAD + found.join(''))).toMatchFileSnapshot(PAGE);
  },
  START_TIMEOUT_MS,
);
