/** The installed command `moldau` beside kcat. Each figure includes the start of the command. */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { commandCost } from '../cost.ts';
import type { Load, Row } from '../row.ts';
import { service } from '../services.ts';
import { times } from '../steps.ts';
import { connect, newName, Topic } from '../topics.ts';
import { order } from '../values.ts';

/** Returns the program and its arguments for a topic and a number of records. */
type Command = (topic: string, count: number) => Promise<string[]>;

const STARTS = 3;
const PARTITIONS = 3;
const INPUTS = {
  lines: (count: number) => times(count, (id) => JSON.stringify(order(id))),
  jsonl: (count: number) => times(count, (id) => JSON.stringify({ value: order(id) })),
  csv: (count: number) => [Object.keys(order(0)).join(), ...times(count, (id) => Object.values(order(id)).join())],
};
/** A new process has nothing to warm up but its files and the broker, for which one pass is enough. */
const COMMAND = { counts: 'command', figures: ['processor', 'elapsed'], warmUpMs: 0 } as const;
const LINES = { ...COMMAND, size: 30_000, input: 'lines of 100 B', unit: 'line' };

export const ROWS: readonly Row[] = [
  {
    name: 'start',
    ...COMMAND,
    size: 10,
    input: 'topics',
    unit: 'start',
    ways: { 'topic list': starting(() => moldau('topic', 'list', '--no-headers')) },
    // It prints as many lines.
    peers: {
      'bare Node': starting(async (_, count) => [process.execPath, '-p', `'topic\\n'.repeat(${count}).trim()`]),
    },
  },
  {
    name: 'produce',
    ...LINES,
    ways: {
      lines: producing('lines', (topic) => moldau('produce', topic)),
      JSONL: producing('jsonl', (topic) => moldau('produce', topic, '--input', 'jsonl')),
      CSV: producing('csv', (topic) => moldau('produce', topic, '--input', 'csv')),
    },
    peers: { 'kcat -P': producing('lines', (topic) => kcat('-P', '-t', topic)) },
  },
  {
    name: 'consume',
    ...LINES,
    ways: { '': consuming((topic, count) => moldau('consume', topic, '-n', `${count}`)) },
    peers: { 'kcat -C': consuming((topic, count) => kcat('-C', '-t', topic, '-c', `${count}`)) },
  },
  {
    name: 'consume-json',
    ...LINES,
    ways: { '': consuming((topic, count) => moldau('consume', topic, '-n', `${count}`, '-o', 'jsonl')) },
    peers: { 'kcat -C -J': consuming((topic, count) => kcat('-C', '-J', '-t', topic, '-c', `${count}`)) },
  },
];

async function moldau(...argv: string[]): Promise<string[]> {
  return [...(await service('command')), '-q', '-b', (await service('broker')).bootstrap.join(), ...argv];
}

async function kcat(...argv: string[]): Promise<string[]> {
  return [await service('kcat'), '-q', '-b', (await service('broker')).kafka, ...argv];
}

async function open() {
  return { ...(await connect()), file: path.join(await service('folder'), newName()) };
}

function linesIn(file: string): number {
  return readFileSync(file, 'latin1').split('\n').length - 1;
}

function starting(command: Command): Load {
  return async () => {
    const { client, file } = await open();
    return async (count) => {
      const names = times(count, newName);
      await client.admin().createTopics(names.map((name) => ({ name, partitions: 1 })));
      const script = `for _ in {1..${STARTS}}; do "\${@:2}" >"$1" || exit; done`;
      const cost = await commandCost(STARTS, script, [file, ...(await command('', count))]);
      assert.equal(linesIn(file), count);
      await client.admin().deleteTopics(names);
      return cost;
    };
  };
}

function producing(input: keyof typeof INPUTS, command: Command): Load {
  return async () => {
    const { client, file } = await open();
    const topic = await Topic.create(client, { partitions: PARTITIONS });
    return async (count) => {
      writeFileSync(file, `${INPUTS[input](count).join('\n')}\n`);
      const argv = [file, ...(await command(topic.name, count))];
      return await topic.growsBy(count, () => commandCost(count, `"\${@:2}" <"$1"`, argv));
    };
  };
}

function consuming(command: Command): Load {
  return async () => {
    const { client, file } = await open();
    return async (count) => {
      const { name } = await Topic.filled(client, { name: `filled-${count}`, partitions: PARTITIONS }, { count });
      const cost = await commandCost(count, `"\${@:2}" >"$1"`, [file, ...(await command(name, count))]);
      assert.equal(linesIn(file), count);
      return cost;
    };
  };
}
