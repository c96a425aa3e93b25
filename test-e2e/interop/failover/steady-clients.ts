import path from 'node:path';
import { KAFKA_VERSION } from '@moldau/harness';
import { onTestFailed, onTestFinished } from 'vitest';
import { required } from '../../support/installed.ts';
import { until } from '../../support/until.ts';
import { ClientProcess } from '../client-process.ts';
import { installJars, installPythonClients, javaIn, pythonIn } from '../install.ts';

const packages = [`org.apache.kafka:kafka-clients:${KAFKA_VERSION}`];
const COMMANDS = {
  java: javaIn(required(await installJars({ name: 'kafka-clients', packages }, import.meta.dirname)), 'SteadyClients'),
  librdkafka: {
    ...pythonIn(required(await installPythonClients())),
    first: [path.join(import.meta.dirname, 'steady_clients.py')],
  },
};

export const LIBRARIES = ['java', 'librdkafka'] as const;
/** The members of groups, named after their `group.protocol`. */
export const MEMBERS = ['classic', 'consumer'] as const;
export const CONSUMERS = ['assigned', ...MEMBERS] as const;
type Role = 'idempotent' | 'transactional' | (typeof CONSUMERS)[number];

/** Values that a client must get through before it counts as working. */
const PROGRESS = 10;

/**
 * A process with five clients of one library, which run until the test ends. Two producers count upwards, into the
 * topics LIBRARY and LIBRARY-transactions. Three consumers read the first topic. Only the transactional producer is
 * replaced after a fatal error.
 *
 * The process prints `ROLE ok VALUE`, `ROLE error NAME` and `ROLE fatal NAME`.
 */
export class SteadyClients {
  readonly library: (typeof LIBRARIES)[number];
  readonly #lines: string[] = [];
  readonly #process: ClientProcess;

  constructor(library: (typeof LIBRARIES)[number], bootstrap: string) {
    this.library = library;
    this.#process = new ClientProcess(COMMANDS[library], [bootstrap, library], (line) => this.#lines.push(line));
    onTestFinished(() => this.#process.kill());
    onTestFailed(() => {
      const errors = new Set(this.#lines.filter((line) => !line.includes(' ok ')));
      process.stderr.write(`${library}: ${[...errors].join(', ')}\n${this.#process.complaints.slice(-2_000)}\n`);
    });
  }

  /** Returns the values that were acknowledged or read, or the names of errors. */
  said(role: Role, event: 'ok' | 'error' | 'fatal' = 'ok'): string[] {
    const prefix = `${role} ${event} `;
    return this.#lines.filter((line) => line.startsWith(prefix)).map((line) => line.slice(prefix.length));
  }

  /** Waits until the producers have written more values, and the consumers have read them. */
  async untilProgress(): Promise<void> {
    for (const role of ['idempotent', 'transactional'] as const) {
      const wanted = this.said(role).length + PROGRESS;
      await until(`the ${role} producer of ${this.library} goes on`, () => this.said(role).length >= wanted);
    }
    const last = this.said('idempotent').at(-1) ?? '';
    for (const role of CONSUMERS)
      await until(`the ${role} consumer of ${this.library} has read ${last}`, () => this.said(role).includes(last));
  }
}
