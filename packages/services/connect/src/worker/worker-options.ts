import type { LogLevel } from '@moldau/base';
import type { NodeClientOptions } from '@moldau/client';
import type { ServerTls } from '@moldau/http';
import type { RawConfig } from '../sdk/config.ts';

/** What `${env:NAME}` and `${file:PATH:KEY}` in a configuration may read. */
export interface ConfigProviders {
  /** Names of environment variables. A name that ends in `*` is a prefix. */
  readonly env?: readonly string[] | undefined;
  /** Folders. */
  readonly file?: readonly string[] | undefined;
}

export interface WorkerOptions {
  /** The cluster. Each task gets a client of its own. `logger` also receives the events of the worker and its tasks. */
  readonly client: NodeClientOptions;
  /** Workers with the same id share their connectors. It starts the names of their topics. Default `moldau-connect`. */
  readonly groupId?: string | undefined;
  /** Modules that export connectors, converters, transforms or predicates: `file:` URLs or paths. */
  readonly plugins: readonly (string | URL)[];
  /** `host:port` of the REST API; port 0 selects a free one. Default `127.0.0.1:8083`. */
  readonly listen?: string | undefined;
  /** Certificate with its chain, and key, of the REST API, as PEM. An address other than loopback needs them. */
  readonly tls?: ServerTls | undefined;
  /** Passwords by user, for HTTP Basic authentication. Default: the logins and rights of the cluster apply. */
  readonly users?: Readonly<Record<string, string>> | undefined;
  /** One of `users`, who may only read `/metrics`. Default: none. */
  readonly metricsUser?: string | undefined;
  /** Allows any address without `tls` and logins. Default false. */
  readonly insecure?: boolean | undefined;
  /**
   * Random texts of at least 32 characters, the same for all workers of a group. The first encrypts the passwords in
   * stored configurations, and all decrypt. Without one, a worker that logs in to its cluster accepts only references.
   */
  readonly secretKeys?: readonly string[] | undefined;
  /** Folders in which connectors may use files. Default: none. */
  readonly directories?: readonly string[] | undefined;
  /** Whether connectors may act with the role, profiles and keys that this machine has for AWS. Default: false. */
  readonly allowsCloudCredentials?: boolean | undefined;
  /** Default: none may be read. */
  readonly configProviders?: ConfigProviders | undefined;
  /** Settings of connectors that do not have their own, such as `value.converter`. */
  readonly connectorDefaults?: RawConfig | undefined;
  /**
   * Replication factor of the topics that the worker creates for itself. Default: the cluster's
   * `default.replication.factor`.
   */
  readonly replicationFactor?: number | undefined;
  /** Time after which other workers take the tasks of a silent one, in ms; default 10,000. Brokers allow 6,000 and more. */
  readonly sessionTimeoutMs?: number | undefined;
  /** Limit of a task's heap, and of its buffers, with their garbage; from 128 MiB, default 512 MiB. */
  readonly taskMemoryBytesMax?: number | undefined;
  /** Time for which a task may block its thread, in ms; default 60,000. */
  readonly taskBlockMsMax?: number | undefined;
  /** Time that a task gets to stop by itself, in ms; default 10,000. */
  readonly taskStopMsMax?: number | undefined;
  /** First level of the log, which `/admin/loggers` changes. Default `info`. */
  readonly logLevel?: LogLevel | undefined;
  /** The release that `GET /` reports. */
  readonly version?: string | undefined;
}

/** A running worker. Close it with `close()` or `await using`. */
export interface ConnectWorker extends AsyncDisposable {
  /** The URL of the REST API, such as `http://127.0.0.1:8083`. */
  readonly url: string;
  /** Resolves after `close()`. Rejects if the worker had to stop, for example because it may not use its group. */
  readonly closed: Promise<void>;
  /** Stops the tasks, which commit their offsets, and leaves the group. */
  close(): Promise<void>;
}
