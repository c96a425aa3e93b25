import type { Logger } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import {
  type Admin,
  type ClientErrorCode,
  createInternalTopics,
  type InternalTopicSpec,
  MoldauError,
  PartialFailureError,
} from '../../src/index.ts';

type Configs = Readonly<Record<string, string>>;

const COMPACT = { 'cleanup.policy': 'compact' };
const STATE: InternalTopicSpec = {
  name: 'state',
  configs: COMPACT,
  preferredConfigs: { 'segment.bytes': ['16', '50'], 'segment.ms': ['1000'] },
};

interface Policy {
  readonly rejects?: (configs: Configs) => boolean;
  readonly code?: ClientErrorCode;
  readonly validatesNothing?: boolean;
  /** Values that replace the wanted ones. Such a cluster has no topic ids. */
  readonly forced?: Configs;
}

/** A stand-in, because Moldau has no policies. test-e2e/managed has the same cases with Apache Kafka. */
function clusterWith({ rejects, code = 'POLICY_VIOLATION', validatesNothing, forced }: Policy) {
  const topics = new Map<string, Configs>();
  const calls: string[] = [];
  const warnings: unknown[] = [];
  const admin: Pick<Admin, 'createTopics' | 'describeConfigs' | 'describeTopics'> = {
    createTopics(specs, { validateOnly } = {}) {
      calls.push('create');
      const outcomes = specs.map(({ name, configs = {} }) => {
        if (topics.has(name)) return { name, error: new MoldauError('TOPIC_ALREADY_EXISTS', 'exists') };
        if (rejects?.(configs) && !(validateOnly && validatesNothing))
          return { name, error: new MoldauError(code, 'no') };
        if (!validateOnly) topics.set(name, { ...configs, ...forced });
        return { name, error: undefined };
      });
      const first = outcomes.find(({ error }) => error)?.error;
      if (first) return Promise.reject(new PartialFailureError(first, outcomes));
      return Promise.resolve(
        specs.map(({ name }) => ({ name, topicId: forced ? '' : 'id', partitions: 1, replicationFactor: 1 })),
      );
    },
    describeConfigs(targets) {
      calls.push('describe');
      const rest = { source: 'topic', type: '', documentation: '', readOnly: false };
      const entriesOf = (topic: string) =>
        Object.entries(topics.get(topic) ?? {}).map(([name, value]) => ({ name, value, ...rest }));
      return Promise.resolve(targets.map((target) => ({ ...target, entries: entriesOf(target.name) })));
    },
    describeTopics: () => expect.unreachable(),
  };
  const log = (_: string, fields?: unknown): void => void warnings.push(fields);
  const logger: Logger = { debug: log, info: log, warn: log, error: log, child: () => logger };
  const create = (...specs: InternalTopicSpec[]) =>
    createInternalTopics({ admin: () => admin, ports: { logger } }, specs);
  return { topics, calls, warnings, create };
}

describe('internal topics', () => {
  test('a cluster that allows everything gets one request', async () => {
    const { create, topics, calls, warnings } = clusterWith({});
    await create(STATE, { name: 'letters' });
    expect(topics.get('state')).toEqual({ ...COMPACT, 'segment.bytes': '16', 'segment.ms': '1000' });
    expect({ calls, warnings }).toEqual({ calls: ['create'], warnings: [] });
  });

  test.each(['POLICY_VIOLATION', 'INVALID_CONFIG', 'INVALID_REQUEST'] as const)(
    'after %s a topic gets the next value and all other configs, with one warning',
    async (code) => {
      const { create, topics, warnings } = clusterWith({
        code,
        rejects: (configs) => configs['segment.bytes'] === '16',
      });
      await create({ name: 'letters' }, STATE);
      await create(STATE);
      expect(topics.get('state')).toEqual({ ...COMPACT, 'segment.bytes': '50', 'segment.ms': '1000' });
      expect(warnings).toEqual([
        { topic: 'state', wanted: { 'segment.bytes': '16' }, actual: { 'segment.bytes': '50' }, reason: 'no' },
      ]);
    },
  );

  test.each([false, true])(
    'forbidden configs are left out (validation checks nothing: %s)',
    async (validatesNothing) => {
      const { create, topics, warnings } = clusterWith({
        validatesNothing,
        rejects: (all) => Object.keys(all).length > 1,
      });
      await create(STATE);
      expect(topics.get('state')).toEqual(COMPACT);
      expect(warnings).toMatchObject([{ wanted: { 'segment.bytes': '16', 'segment.ms': '1000' } }]);
    },
  );

  test('a necessary config is never left out', async () => {
    const { create, topics } = clusterWith({ rejects: (configs) => 'cleanup.policy' in configs });
    await expect(create(STATE)).rejects.toThrow('refuses to create topic state with cleanup.policy=compact: no');
    expect(topics.size).toBe(0);
  });

  test('an ignored config is an error if it is necessary, and otherwise a warning', async () => {
    await expect(clusterWith({ forced: { 'cleanup.policy': 'delete' } }).create(STATE)).rejects.toThrow(
      'needs cleanup.policy=compact, but the cluster has created it with delete',
    );
    const { create, warnings } = clusterWith({ forced: { 'segment.ms': '9000' } });
    await create(STATE);
    expect(warnings).toMatchObject([{ actual: { 'segment.ms': '9000' } }]);
  });

  test('a missing right is not tried again', async () => {
    const { create, calls } = clusterWith({ code: 'TOPIC_AUTHORIZATION_FAILED', rejects: () => true });
    await expect(create(STATE)).rejects.toMatchObject({ code: 'TOPIC_AUTHORIZATION_FAILED' });
    expect(calls).toEqual(['create']);
  });
});
