import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { MoldauError, type RecordMetadata } from '@moldau/client';
import { killOnExit } from '@moldau/harness';
import { type ExitVerdict, judgeExit } from '../../exits.ts';
import type { LoadProducer, LoadRecord } from '../load-producer.ts';
import { STOP_MS } from '../pipeline/processor-process.ts';
import { type JavaContext, javaArguments, KAFKA_SENDER } from './java-command.ts';

/** Number, partition and offset. After an error, the number is followed by its text. */
const ACKNOWLEDGED = /^(\d+) (\d+) (-?\d+)$/;

const PROCESS_ENDED = 'the process of Kafka’s producer has ended';

interface PendingSend {
  readonly resolve: (place: Pick<RecordMetadata, 'partition' | 'offset'>) => void;
  readonly reject: (error: MoldauError) => void;
}

/** Kafka's own Java producer in a separate process, as most programs use it. */
export class KafkaProducer implements LoadProducer {
  readonly name = 'sender';
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #waiting = new Map<number, PendingSend>();
  #sent = 0;
  #hasEnded = false;
  #isClosing = false;
  #isOverdue = false;
  #flushed: (() => void) | undefined;

  private constructor(child: ChildProcessByStdio<Writable, Readable, null>, onExit: (verdict: ExitVerdict) => void) {
    this.#child = child;
    createInterface({ input: child.stdout }).on('line', (line) => this.#settle(line));
    // A write fails when the process has ended, which 'close' reports.
    child.stdin.on('error', () => undefined);
    child.on('error', () => undefined);
    child.on('close', (code, signal) => {
      const isOverdue = this.#isOverdue;
      const asked = child.killed && !isOverdue ? 'kill' : this.#isClosing ? 'stop' : 'nothing';
      onExit(judgeExit({ name: this.name, asked, isOverdue, code, signal }));
      this.#hasEnded = true;
      for (const number of this.#waiting.keys()) this.#settle(`${number} ${PROCESS_ENDED}`);
    });
  }

  /** @throws DevError if its jars cannot be installed, or the cluster has no Kafka listeners */
  static async open(context: JavaContext, onExit: (verdict: ExitVerdict) => void): Promise<KafkaProducer> {
    const { topic, signal } = context;
    const argv = await javaArguments(KAFKA_SENDER, [topic], context);
    // Has its own process group, because Ctrl-C goes to this process, which then stops everything in order.
    const child = spawn('java', argv, {
      detached: true,
      stdio: ['pipe', 'pipe', 'inherit'],
      signal,
      killSignal: 'SIGKILL',
    });
    killOnExit(child);
    return new KafkaProducer(child, onExit);
  }

  get pid(): number | undefined {
    return this.#hasEnded ? undefined : this.#child.pid;
  }

  send(_topic: string, { key, value, headers }: LoadRecord): Promise<Pick<RecordMetadata, 'partition' | 'offset'>> {
    if (this.#hasEnded) return Promise.reject(new MoldauError('CLOSED', PROCESS_ENDED));
    const number = this.#sent++;
    this.#child.stdin.write(`${[number, key, headers.sequence, ...(value === null ? [] : [value])].join('\t')}\n`);
    return new Promise((resolve, reject) => this.#waiting.set(number, { resolve, reject }));
  }

  async flush(): Promise<void> {
    if (this.#waiting.size === 0) return;
    await new Promise<void>((resolve) => {
      this.#flushed = resolve;
    });
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    this.#child.stdin.end();
    if (this.#hasEnded) return;
    const timer = setTimeout(() => {
      this.#isOverdue = this.#child.kill('SIGKILL');
    }, STOP_MS);
    await once(this.#child, 'close').finally(() => clearTimeout(timer));
  }

  #settle(line: string): void {
    const [, , partition, offset = ''] = ACKNOWLEDGED.exec(line) ?? [];
    const number = Number.parseInt(line, 10);
    const waiting = this.#waiting.get(number);
    this.#waiting.delete(number);
    if (partition !== undefined) waiting?.resolve({ partition: Number(partition), offset: BigInt(offset) });
    // Kafka's producer reports a missing response and a record that was never sent in the same way.
    else waiting?.reject(new MoldauError('OUTCOME_UNKNOWN', line));
    if (this.#waiting.size === 0) this.#flushed?.();
  }
}
