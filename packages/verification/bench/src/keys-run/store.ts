/** The servers of a rival, and the folder in which its client is installed. */
export interface RivalServer {
  readonly kind: 'etcd' | 'nats';
  readonly addresses: readonly string[];
  readonly folder: string;
}

export interface MoldauServer {
  readonly kind: 'moldau';
  readonly bootstrap: readonly string[];
  readonly partitions: number;
}

export type Server = RivalServer | MoldauServer;

/** The argument of the application's process. */
export interface Setup {
  readonly server: Server;
  readonly durationMs: number;
}

export type Version = string | number;

/** A client that is connected to the leader. */
export interface Store {
  /** Writes a key that has this version, or is new if that is null. Returns the new version. @throws at a conflict */
  write(key: string, value: Buffer, version: Version | null): Promise<Version | null>;
  /** Reads the value of a key, and returns its version. */
  read(key: string): Promise<Version | undefined>;
}
