export type Version = string | number;

/** A client that is connected to the leader. */
export interface Store {
  /** Writes a key that has this version, or is new if that is null. Returns the new version. @throws at a conflict */
  write(key: string, value: Buffer, version: Version | null): Promise<Version | null>;
  /** Reads the value of a key, and returns its version. */
  read(key: string): Promise<Version | undefined>;
}
