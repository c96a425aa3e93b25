import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type Cluster, startCluster } from '@moldau/testing';
import { onTestFinished } from 'vitest';

type Settings = Readonly<Record<string, string>>;

/** Starts embedded clusters whose bucket is the folder `bucket` of the root. */
export function sharedBucket(): {
  root: string;
  start: (name: string, secret?: string, settings?: Settings) => Promise<Cluster>;
} {
  const root = mkdtempSync(path.join(tmpdir(), 'moldau-backup-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(`${root}/bucket`);
  const start = (name: string, secret = 's', settings: Settings = {}): Promise<Cluster> => {
    const disk = path.join(root, name);
    mkdirSync(disk);
    symlinkSync(`${root}/bucket`, `${disk}/bucket`);
    writeFileSync(`${disk}/bucket.secret`, secret.repeat(32));
    return startCluster({ disk, settings: { 'group.initial.rebalance.delay.ms': 0, ...settings } });
  };
  return { root, start };
}
