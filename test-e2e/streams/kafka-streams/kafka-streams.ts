import { createInterface } from 'node:readline';
import { ClientProcess } from '../../interop/client-process.ts';
import { javaIn } from '../../interop/install.ts';
import type { Input } from './inputs.ts';

/** One JVM with StreamsRunner.java. */
export class KafkaStreams {
  readonly process: ClientProcess;
  readonly #lines: AsyncIterator<string>;

  /** Starts the application `kafka` with these cases on the cluster. */
  constructor(folder: string, on: { readonly state: string; readonly bootstrap: string }, names: readonly string[]) {
    this.process = new ClientProcess(javaIn(folder, 'StreamsRunner'), [on.state, on.bootstrap, ...names]);
    const { stdout } = this.process.child;
    if (stdout === null) throw new Error('the JVM has no output');
    this.#lines = createInterface({ input: stdout })[Symbol.asyncIterator]();
  }

  /** Returns the outputs of a case in TopologyTestDriver, each as `KEY VALUE TIMESTAMP` with bytes in hex. */
  async drive(name: string, inputs: readonly Input[]): Promise<string[]> {
    this.process.write(`${JSON.stringify({ name, inputs })}\n`);
    const line = await this.#lines.next();
    if (line.done) throw new Error(`Kafka Streams has ended: ${this.process.complaints}`);
    return JSON.parse(line.value);
  }
}
