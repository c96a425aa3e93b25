/** Runs the init container of a pod, and gives what it wrote to the reader of a node's settings. */
import { readFileSync } from 'node:fs';
import { type NodeConfig, nodeConfig } from '@moldau/server/composition';
import { readSettings } from '@moldau/settings';
import { expect, onTestFinished } from 'vitest';
import { allListeners } from '../../../packages/cluster/server/src/listeners.ts';
import { planShards } from '../../../packages/cluster/server/src/unit/shard-plan.ts';
import { LocalPod, type Surroundings } from './local-pod.ts';
import type { Resources } from './resources.ts';

/** Also checks that the pod declares the ports of the listeners, and leaves time for the hook and the clean stop. */
export async function configOf(resources: Resources, name: string, surroundings?: Surroundings): Promise<NodeConfig> {
  const pod = new LocalPod(resources, name, surroundings);
  onTestFinished(() => pod.close());
  await pod.initialize();
  const file = pod.localized(pod.container.args?.at(-1) ?? '');
  const text = readFileSync(file, 'utf8');
  const { settings, warnings } = readSettings({ file: { path: file, text }, env: pod.variables(), sets: [] });
  expect(warnings).toEqual([]);
  const config = nodeConfig(settings);
  const ports = [
    ...new Set(shardsOf(config).flatMap(({ listeners }) => allListeners(listeners).map(({ listen }) => listen.port))),
  ];
  expect(pod.container.ports?.map(({ containerPort }) => containerPort)).toEqual(ports);
  const stopSeconds =
    Number(pod.container.lifecycle?.preStop.exec.command[4]) +
    settings.integer('controlled.shutdown.timeout.ms') / 1000;
  expect(pod.spec.terminationGracePeriodSeconds).toBeGreaterThan(stopSeconds);
  return config;
}

export function shardsOf(unit: NodeConfig): NodeConfig[] {
  if (unit.shards === 1) return [unit];
  return planShards(unit, Number(unit.shards)).map(({ sets }) => nodeConfig(readSettings({ env: {}, sets }).settings));
}

export const advertised = ({ listeners }: NodeConfig): (string | undefined)[] =>
  listeners.kafka.map((listener) => listener.advertised);
