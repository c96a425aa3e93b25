import { cpSync, rmSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { afterAll, beforeEach } from 'vitest';
import { Cluster, OUTPUT, whyNoCluster } from './cluster/cluster.ts';
import type { Hub } from './cluster/hub.ts';
import { keepPodLogs } from './cluster/pod-logs.ts';

/** Shorter than the life of any pod. */
const LINK_INTERVAL_MS = 500;

/**
 * Gives the tests of a file one cluster: the kept one with KUBERNETES_KEPT=true, else a new one. They are skipped where
 * none can run. A test that fails leaves the events and all logs in dist/kubernetes/failures.
 */
export function useCluster(machineCount: number): () => Promise<Cluster> {
  const obstacle = whyNoCluster();
  let opening: Promise<Cluster> | undefined;
  let hub: Hub | undefined;
  const linking = setInterval(() => hub && keepPodLogs(hub), LINK_INTERVAL_MS).unref();
  beforeEach(({ skip, task, onTestFailed }) => {
    skip(obstacle !== undefined, obstacle);
    onTestFailed(() => hub && saveEvidence(hub, task.name));
  });
  afterAll(() => {
    clearInterval(linking);
    return hub?.close();
  });
  const open = async (): Promise<Cluster> => {
    const cluster = process.env['KUBERNETES_KEPT'] === 'true' ? Cluster.kept() : await Cluster.start(machineCount);
    if (cluster === undefined) throw new Error('this checkout keeps no cluster: npm run kubernetes -- up');
    hub = cluster.hub;
    return cluster;
  };
  return () => (opening ??= open());
}

async function saveEvidence(hub: Hub, testName: string): Promise<void> {
  const folder = path.join(OUTPUT, 'failures', testName.replaceAll(/\W+/g, '-'));
  const get = (...argv: string[]): Promise<string> => hub.run(['kubectl', 'get', '--all-namespaces', ...argv]);
  const columns = 'TIME:.lastTimestamp,IN:.metadata.namespace,OF:.involvedObject.name,COUNT:.count,MESSAGE:.message';
  try {
    hub.write('logs/events.txt', await get('events', '--sort-by=.lastTimestamp', `--output=custom-columns=${columns}`));
    hub.write('logs/resources.txt', await get('nodes,all,pvc,pdb', '--output=wide'));
    hub.write('logs/pods.yaml', await get('pods', '--output=yaml'));
  } finally {
    keepPodLogs(hub);
    rmSync(folder, { recursive: true, force: true });
    cpSync(hub.path('logs'), folder, { recursive: true });
    process.stderr.write(`The events and the logs are in ${folder}\n`);
  }
}
