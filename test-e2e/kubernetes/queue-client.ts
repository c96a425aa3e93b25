/**
 * A program with a queue and its worker: `node queue-client.ts OPTIONS_FILE`. It sends each line of its input as a job.
 * When that has run, it answers with the cluster that it is in.
 */
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { createClient, defineQueue, string } from '@moldau/client';
import { eventually } from './cluster/eventually.ts';

const JOBS = defineQueue('jobs', { value: string() });

let cluster = 'first';
await using client = createClient({
  ...JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8')),
  onFailover: ({ to }) => {
    cluster = to;
  },
});
const done = new Set<string>();
client.worker(JOBS, {}, ({ value }) => void done.add(value));
for await (const line of createInterface({ input: process.stdin })) {
  await client.queue(JOBS).send(line);
  await eventually('the job has run', () => done.has(line));
  process.stdout.write(`${cluster}\n`);
}
