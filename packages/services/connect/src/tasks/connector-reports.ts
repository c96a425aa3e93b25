import { getOrCreate } from '@moldau/base';
import type { OwnReport } from '@moldau/client';
import { parseConfig } from '../sdk/parse-config.ts';
import { COMMON_FIELDS, SINK_FIELDS } from '../worker/connector-settings.ts';
import { sinkGroup } from '../worker/validation.ts';
import type { WorkerParts } from '../worker/worker-parts.ts';
import type { LocalTask } from './local-tasks.ts';
import type { Counters } from './messages.ts';

/** Returns what a worker tells the brokers about its tasks. A stopped connector has none, so the leader reports it. */
export function connectorReports(parts: WorkerParts, local: readonly LocalTask[]): OwnReport[] {
  const { configs, membership, settings, statuses } = parts;
  const byConnector = new Map<string, LocalTask[]>();
  for (const task of local) getOrCreate(byConnector, task.connector, () => []).push(task);
  return configs.names().flatMap((name) => {
    const record = configs.get(name);
    const tasks = byConnector.get(name) ?? [];
    const isStopped = record.state === 'STOPPED';
    if (isStopped ? !membership.isLeader : tasks.length === 0) return [];
    // References to providers stay as they are: their values are secrets.
    const config = { ...settings.connectorDefaults, ...record.config };
    const deadLetterTopic = parseConfig(COMMON_FIELDS, config).values['errors.deadletterqueue.topic.name'];
    const named = parseConfig(SINK_FIELDS, config).values.topics ?? [];
    const reads = named.length > 0 && named.every(isLiteral) ? named : statuses.topicsOf(name);
    const sum = (counter: keyof Counters): number => tasks.reduce((all, it) => all + (it.counters?.[counter] ?? 0), 0);
    return {
      name,
      ...(record.type === 'sink' ? { groupId: sinkGroup(name, config), reads } : { writes: statuses.topicsOf(name) }),
      deadLetterTopics: deadLetterTopic && isLiteral(deadLetterTopic) ? [deadLetterTopic] : [],
      tasks: isStopped ? [{ id: 'all', state: 'paused', reason: 'the connector is stopped' }] : tasks.map(taskReport),
      isCollecting: tasks.some(({ state, isCollecting }) => state === 'RUNNING' && isCollecting),
      recordsIn: sum('records_read'),
      recordsOut: sum('records_written'),
      deadLetters: sum('dead_letters'),
    };
  });
}

function isLiteral(value: string): boolean {
  return !value.includes('${');
}

function taskReport({ task, state, trace, note, wait }: LocalTask): OwnReport['tasks'][number] {
  const id = String(task);
  const messages = trace?.split('\n').filter((line) => !line.startsWith('    at '));
  const reason = messages?.map((line) => line.replace(/^(Caused by: )?(Error: )?/, '')).join(': ') ?? note ?? '';
  if (state === 'FAILED') return { id, state: 'failed', reason };
  if (state === 'PAUSED') return { id, state: 'paused', reason };
  if (state === 'RUNNING' && wait !== 'held-up' && wait !== 'blocked')
    return { id, state: 'running', reason: wait === 'idle' ? '' : reason };
  return { id, state: 'waiting', reason: reason || 'it is starting' };
}
