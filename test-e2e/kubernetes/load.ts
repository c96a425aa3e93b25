import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { createWriteStream } from 'node:fs';
import path from 'node:path';
import { Dialogue } from '../deploy/containers/dialogue.ts';
import type { Round, SteadyOptions } from '../deploy/containers/steady-client.ts';
import { installPythonClients, pythonIn } from '../interop/install.ts';
import { required } from '../support/installed.ts';
import { PASSWORDS, type Release } from './release.ts';

const PROGRAM = path.join(import.meta.dirname, '../deploy/containers/steady-client.ts');

export interface Rounds {
  readonly ours: Round;
  readonly librdkafka: Round;
}

/** Two producers that log in as the user `load`: ours over gRPC, and librdkafka over the Kafka protocol. */
export class Load {
  readonly #programs: ChildProcessWithoutNullStreams[] = [];
  readonly #dialogues: Dialogue[] = [];
  #topicCount = 0;

  static async open(release: Release): Promise<Load> {
    const { hub } = release.cluster;
    const ca = release.certificate('users/admin')['ca.crt'];
    const sasl = { mechanism: 'scram-sha-256', username: 'load', password: PASSWORDS.load } as const;
    const config = {
      'bootstrap.servers': `${release.host}:9092`,
      'security.protocol': 'SASL_SSL',
      'ssl.ca.pem': ca,
      'sasl.mechanism': 'SCRAM-SHA-256',
      'sasl.username': sasl.username,
      'sasl.password': sasl.password,
      'enable.idempotence': 'true',
      // By default it waits 60 s for a machine that has gone silent.
      'socket.timeout.ms': '10000',
    };
    const ours: SteadyOptions = { tls: { ca }, sasl };
    const python = pythonIn(required(await installPythonClients()));
    const load = new Load();
    for (const [name, options] of Object.entries({ ours, librdkafka: { ...ours, librdkafka: { python, config } } })) {
      const id = `load-${release.namespace}-${name}`;
      const program = hub.spawn(['node', PROGRAM, `${release.host}:19100`, hub.write(`${id}.json`, options)]);
      load.#programs.push(program);
      load.#dialogues.push(new Dialogue(program));
      program.stderr.pipe(createWriteStream(hub.path('logs', `${id}.log`)));
    }
    return load;
  }

  /** Produces to new topics while the event takes place. Then reads back the records of all events so far. */
  async during(event: () => Promise<unknown>): Promise<Rounds> {
    await this.#ask(() => `load-${++this.#topicCount}`);
    const [happened] = await Promise.allSettled([event()]);
    const [ended] = await Promise.allSettled([this.#ask(() => 'end')]);
    if (happened.status === 'rejected') throw happened.reason;
    if (ended.status === 'rejected') throw ended.reason;
    const [ours, librdkafka] = ended.value.map((line) => JSON.parse(line));
    return { ours, librdkafka };
  }

  /** During an event: waits until each partition has taken another record of each producer. */
  async progress(): Promise<void> {
    await this.#ask(() => 'progress');
  }

  close(): void {
    for (const { stdin } of this.#programs) stdin.end();
  }

  #ask(line: () => string): Promise<string[]> {
    return Promise.all(this.#dialogues.map((dialogue) => dialogue.ask(line())));
  }
}
