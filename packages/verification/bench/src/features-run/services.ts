/** What loads get from the benchmark's main process. That starts each service at its first use, once for each checkout. */

import { EventEmitter, once } from 'node:events';
import { createRequire } from 'node:module';
import path from 'node:path';
import type { Figures } from './row.ts';

export interface Cluster {
  readonly bootstrap: readonly string[];
  /** `host:port` of a broker's Kafka listener. */
  readonly kafka: string;
  /** The brokers. */
  readonly pids: readonly number[];
}

export interface Server {
  readonly url: string;
  readonly pids: readonly number[];
}

export interface Services {
  /** For the files of loads. */
  readonly folder: string;
  /** The program and the first argument of `moldau`. */
  readonly command: readonly string[];
  /** One broker, which the other services of Moldau use. Its registry is not running until a load asks for it. */
  readonly broker: Cluster & { readonly registryPort: number };
  readonly threeBrokers: Cluster;
  readonly registry: Server;
  readonly gateway: Server;
  readonly worker: Server;
  /** A second cluster, and the copier that mirrors the topics `mirrored-*` into it. */
  readonly mirror: { readonly target: Cluster; readonly pids: readonly number[] };
  /** The project in which the libraries of peers are installed. */
  readonly libraries: string;
  /** The same, after the requests of all Kafka clients have been compared with their stated settings. */
  readonly checkedClients: string;
  readonly kcat: string;
  /** The class path. */
  readonly kafkaStreams: string;
  readonly bareServer: Server;
  /** `programs` and `files` are folders. The server can read the files of the second. */
  readonly postgres: Server & { readonly programs: string; readonly files: string };
  readonly redis: Server;
  readonly etcd: readonly string[];
  readonly nats: readonly string[];
}

export type ServiceName = keyof Services;
export type ToLoad = { readonly size: number } | { readonly name: ServiceName; readonly service: unknown };
export type FromLoad = { readonly figures: Figures } | { readonly name: ServiceName };

const answers = new EventEmitter();

export async function service<Name extends ServiceName>(name: Name): Promise<Services[Name]> {
  process.send?.({ name } satisfies FromLoad);
  const [started] = await once(answers, name);
  return started;
}

/** Passes an answer of the main process to the calls of {@link service} that wait for it. */
export function provide(name: ServiceName, started: unknown): void {
  answers.emit(name, started);
}

/** Loads a library of {@link Services.libraries}. The caller declares the part that it uses. */
export function libraryIn<T>(folder: string, name: string): T {
  return createRequire(path.join(folder, 'package.json'))(name);
}
