import type { ByteStreams } from './byte-streams.ts';
import type { Checksum } from './checksum.ts';
import type { Clock } from './clock.ts';
import type { Compression } from './compression.ts';
import type { Crypto } from './crypto.ts';
import type { Disk } from './disk.ts';
import type { KeyValueStore } from './key-value-store.ts';
import type { Logger, LogThreshold } from './logger.ts';
import type { Random } from './random.ts';
import type { Rpc } from './rpc.ts';
import type { Timers } from './timers.ts';

/**
 * Everything that a node gets from outside. The `server` package passes real ports to brokers and controllers, the
 * simulator simulated ones.
 */
export interface Ports {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly disk: Disk;
  readonly rpc: Rpc;
  /** For listeners that speak a protocol over TCP or TLS. */
  readonly byteStreams: ByteStreams;
  readonly checksum: Checksum;
  readonly compression: Compression;
  readonly crypto: Crypto;
  readonly logger: Logger;
  readonly logThreshold: LogThreshold;
  /** Writes the audit log, whatever the threshold is. Default: `logger`. */
  readonly auditLogger?: Logger;
  /** Opens the store in this directory, or creates it. */
  readonly openStore: (directory: string) => Promise<KeyValueStore>;
  /**
   * Ends the process at once after a failed assertion or the loss of the metadata disk. Does not return in production.
   */
  readonly stopProcess: (reason: unknown) => void;
}
