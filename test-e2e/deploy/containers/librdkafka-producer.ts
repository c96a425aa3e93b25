import path from 'node:path';
import process from 'node:process';
import type { LoadProducer } from '@moldau/chaos';
import { MoldauError } from '@moldau/client';
import { ClientProcess, type Command } from '../../interop/client-process.ts';

export interface Librdkafka {
  /** A Python with confluent-kafka. */
  readonly python: Command;
  readonly config: Readonly<Record<string, string>>;
}

/** Starts a producer of librdkafka in a process of its own. */
export function librdkafkaProducer({ python, config }: Librdkafka): LoadProducer {
  const sends: { resolve(place: { partition: number; offset: bigint }): void; reject(error: Error): void }[] = [];
  const argv = [path.join(import.meta.dirname, 'librdkafka-producer.py'), JSON.stringify(config)];
  const program = new ClientProcess(python, argv, (line) => {
    const { index, error, partition, offset } = JSON.parse(line);
    if (error === undefined) sends[index]?.resolve({ partition, offset: BigInt(offset ?? -1) });
    else sends[index]?.reject(new MoldauError('OUTCOME_UNKNOWN', error));
  });
  program.child.stderr?.pipe(process.stderr);
  return {
    send(topic, record) {
      program.mustLive();
      program.write(`${JSON.stringify({ topic, ...record })}\n`);
      return new Promise((resolve, reject) => sends.push({ resolve, reject }));
    },
    flush: () => program.finish(),
    close: () => program.kill(),
  };
}
