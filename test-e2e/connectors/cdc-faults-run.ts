import { parseArgs } from 'node:util';
import { runScript, wholeNumber } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { DatabaseServer, installPostgres } from '../support/databases.ts';
import { runFaults } from './cdc-faults.ts';

const DOWN_MS = 1000;

const say = (line: string): void => void process.stdout.write(`${line}\n`);

await runScript({
  usage: `Usage: npm run program -- test-e2e/connectors/cdc-faults-run.ts [--seconds 120] [--rate 10000]

Inserts --rate rows a second into PostgreSQL, and captures them with a worker on three brokers. In each 40 s it kills the
worker, a broker and the database. Ends with 0 if the topic has every row once.
`,
  read(args) {
    const options = {
      seconds: { type: 'string', default: '120' },
      rate: { type: 'string', default: '10000' },
    } as const;
    const { seconds, rate } = parseArgs({ args, options }).values;
    return { seconds: wholeNumber('--seconds', seconds, 1), rate: wholeNumber('--rate', rate, 1) };
  },
  async run(options) {
    const installed = await installPostgres();
    if (installed.missing !== undefined) throw new DevError(`PostgreSQL cannot be installed: ${installed.missing}`);
    await using postgres = await DatabaseServer.postgres(installed.folder);
    const result = await runFaults(postgres, { ...options, downMs: DOWN_MS, say });
    const { rows, missing, surplus, lagsMs } = result;
    const lag = (share: number): number | undefined => lagsMs[Math.floor((lagsMs.length - 1) * share)];
    const isExact = missing === 0 && surplus === 0;
    say(
      `rows a second: ${Math.round(result.insertedPerSecond)} inserted, ${Math.round(result.deliveredPerSecond)} delivered`,
    );
    say(`lag from commit to consumer, faults included: median ${lag(0.5)} ms, p99 ${lag(0.99)} ms, most ${lag(1)} ms`);
    say(
      `${rows} rows, ${missing} missing, ${surplus} duplicated: ${isExact ? 'every row is in the topic once' : 'FAILED'}`,
    );
    return isExact ? 0 : 1;
  },
});
