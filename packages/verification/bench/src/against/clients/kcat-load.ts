import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { createClient } from '@moldau/client';
import { killOnExit } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { LEAD_IN_MS, producedBytesMax, type Window } from './load-client.ts';

interface KcatLoad {
  readonly program: string;
  readonly bootstrap: readonly string[];
  readonly topic: string;
  readonly partitions: number;
  /** The records, each with a line end. They are sent again and again. */
  readonly lines: Buffer;
  readonly recordBytes: number;
  readonly signal: AbortSignal;
}

/**
 * Produces with `kcat -P` and the defaults of librdkafka, as fast as the cluster accepts. kcat reports nothing, so the
 * progress is that of the topic's end offsets, which count only what all replicas have.
 *
 * @throws DevError
 */
export async function produceWithKcat(load: KcatLoad, window: Window): Promise<void> {
  const { program, bootstrap, topic, partitions, lines, recordBytes, signal } = load;
  const { durationMs, intervalMs } = window;
  await using client = createClient({ bootstrap: bootstrap.map((address) => `kafka://${address}`) });
  const ends = Array.from({ length: partitions }, (_, partition) => ({ topic, partition, at: 'latest' as const }));
  const stored = async (): Promise<{ bytes: number; atMs: number }> => {
    const offsets = await client.admin().listOffsets(ends);
    return {
      bytes: recordBytes * offsets.reduce((sum, { offset }) => sum + Number(offset), 0),
      atMs: performance.now(),
    };
  };
  const kcat = spawn(program, ['-P', '-b', bootstrap.join(), '-t', topic], { stdio: ['pipe', 'ignore', 'inherit'] });
  killOnExit(kcat);
  const ended = once(kcat, 'exit');
  const input = Readable.from(
    Array.from({ length: Math.floor(producedBytesMax(durationMs) / lines.length) }, () => lines),
  );
  // The pipe breaks when kcat ends, which the exit code reports.
  input.pipe(kcat.stdin).on('error', () => input.destroy());
  try {
    await delay(LEAD_IN_MS, undefined, { signal });
    const first = await stored();
    window.onProgress({ bytes: 0, elapsedMs: 0 });
    for (let dueMs = 0; dueMs < durationMs && kcat.exitCode === null; ) {
      dueMs = Math.min(durationMs, dueMs + intervalMs);
      await Promise.race([delay(Math.max(0, first.atMs + dueMs - performance.now()), undefined, { signal }), ended]);
      const { bytes, atMs } = await stored();
      window.onProgress({ bytes: bytes - first.bytes, elapsedMs: atMs - first.atMs });
    }
    if (kcat.exitCode || kcat.signalCode) throw new DevError(`kcat ended with ${kcat.exitCode ?? kcat.signalCode}`);
  } finally {
    kcat.kill('SIGKILL');
    await ended;
  }
}
