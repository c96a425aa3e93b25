import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { installPromtool, MONITORING, promtool, type QueryTest, testQueries } from '../support/promtool.ts';

const RULES = path.join(MONITORING, 'rules.yaml');
const AT_MINUTE = 45;
const tool = await installPromtool();

type Series = QueryTest['series'];

const always = (value: number): string => `${value}+0x${AT_MINUTE}`;
/** The value in the last minutes, including the minute of the evaluation. */
const lately = (value: number, minutes: number, before = 0): string =>
  `${before}+0x${AT_MINUTE - minutes} ${value}+0x${minutes - 1}`;
const on = (instance: string, name: string, labels = ''): string =>
  `${name}{job="moldau",instance="${instance}"${labels}}`;
const one = (name: string, values: string, labels = ''): Series => ({ [on('a', name, labels)]: values });

const ACTIVE = 'kafka_controller_kafkacontroller_activecontrollercount';
const NODES = { [on('a', 'moldau_node_info')]: always(1), [on('b', 'moldau_node_info')]: always(1) };

interface Case {
  readonly fires: readonly Series[];
  readonly silent: readonly Series[];
  /** An alert that fires earlier for the same fault. */
  readonly after?: string;
}

/** An alert on one gauge, which is silent at a good value and while the bad one has not lasted. */
function threshold(name: string, values: { good: number; bad: number; minutes: number }, labels = ''): Case {
  const { good, bad, minutes } = values;
  return {
    fires: [one(name, lately(bad, minutes + 1, good), labels)],
    silent: [one(name, always(good), labels), one(name, lately(bad, minutes, good), labels)],
  };
}

/** An alert on a counter that has risen in the last quarter of an hour. */
function increased(name: string): Case {
  return { fires: [one(name, lately(1, 5))], silent: [one(name, lately(1, 20))] };
}

/** An alert on a count that all controllers serve. Only the active one knows that its value is current. */
function ofActiveController(name: string): Case {
  const quorum = { [on('a', ACTIVE)]: always(1), [on('b', ACTIVE)]: always(0) };
  return {
    fires: [{ ...quorum, [on('a', name)]: always(2), [on('b', name)]: always(2) }],
    silent: [{ ...quorum, [on('a', name)]: always(0), [on('b', name)]: always(2) }],
  };
}

/** An alert on problems of these kinds. Two brokers report them, with a pause while a coordinator moves. */
function found(...kinds: string[]): Case {
  const problem = (kind: string, values: string): Series => {
    const labels = `,kind="${kind}",subject="s",name="n",topic="t"`;
    return { [on('a', 'moldau_problem', labels)]: values, [on('b', 'moldau_problem', labels)]: values };
  };
  return {
    fires: kinds.map((kind) => problem(kind, '_x25 1+0x15 stale _ 1+0x2')),
    silent: [
      problem('other', always(1)),
      ...kinds.flatMap((kind) => [problem(kind, '_x43 1+0x2'), problem(kind, '1+0x35 stale')]),
    ],
  };
}

const CASES: Readonly<Record<string, Case>> = {
  MoldauNodeDown: {
    fires: [{ ...one('up', lately(0, 30, 1)), ...one('moldau_node_info', '1+0x15 stale') }],
    silent: [one('up', always(1)), one('up', lately(0, 2, 1))],
  },
  MoldauOperatorDown: {
    fires: [one('moldau_operator_waiting_seconds', '0+0x15 stale')],
    silent: [
      {
        ...one('moldau_operator_waiting_seconds', '0+0x15 stale'),
        [on('b', 'moldau_operator_waiting_seconds')]: always(0),
      },
    ],
  },
  MoldauOperatorWaits: {
    fires: [one('moldau_operator_waiting_seconds', '0+60x45')],
    silent: [one('moldau_operator_waiting_seconds', always(600))],
  },
  MoldauEvictionsHeld: threshold('moldau_operator_budget_held', { good: 0, bad: 1, minutes: 30 }, ',role="broker"'),
  MoldauShardDown: threshold('moldau_shard_up', { good: 1, bad: 0, minutes: 2 }, ',shard="1"'),
  MoldauNoActiveController: {
    fires: [
      one(ACTIVE, always(0)),
      one('moldau_quorum_term', '1+0x15 stale'),
      { [on('a', ACTIVE)]: always(1), [on('b', ACTIVE)]: always(1) },
    ],
    silent: [
      { [on('a', ACTIVE)]: always(1), [on('b', ACTIVE)]: always(0), ...one('moldau_quorum_term', always(1)) },
      one(ACTIVE, lately(0, 1, 1)),
    ],
  },
  MoldauOfflinePartitions: ofActiveController('kafka_controller_kafkacontroller_offlinepartitionscount'),
  MoldauCoordinatorOutOfService: threshold('moldau_broker_coordinators_out_of_service', {
    good: 0,
    bad: 1,
    minutes: 1,
  }),
  MoldauUnderMinIsrPartitions: threshold('kafka_server_replicamanager_underminisrpartitioncount', {
    good: 0,
    bad: 1,
    minutes: 1,
  }),
  MoldauUnderReplicatedPartitions: threshold('kafka_server_replicamanager_underreplicatedpartitions', {
    good: 0,
    bad: 1,
    minutes: 10,
  }),
  MoldauFencedBrokers: ofActiveController('kafka_controller_kafkacontroller_fencedbrokercount'),
  MoldauUncleanLeaderElection: increased('kafka_controller_controllerstats_uncleanleaderelections_total'),
  MoldauOfflineLogDirectory: threshold('kafka_log_logmanager_offlinelogdirectorycount', {
    good: 0,
    bad: 1,
    minutes: 1,
  }),
  MoldauBrokerDemoted: found('broker-demoted'),
  MoldauDiskStalled: found('disk-stalled'),
  MoldauControllerSick: found('voter-stalled'),
  MoldauMemoryFull: found('memory-full'),
  MoldauClockWrong: found('clock-wrong'),
  MoldauQuorumRefused: found('no-active-controller'),
  MoldauStrayReplicas: found('stray-replicas'),
  MoldauBrokerFlapping: found('broker-flapping'),
  MoldauRepairHeld: threshold('moldau_controller_repair_held', { good: 0, bad: 1, minutes: 10 }),
  MoldauRepairPaused: threshold('moldau_controller_repair_paused', { good: 0, bad: 1, minutes: 30 }),
  MoldauDiskFillingUp: found('disk-filling'),
  MoldauDiskFull: threshold('moldau_log_free_bytes', { good: 1, bad: 0, minutes: 1 }),
  MoldauNodeOverloaded: {
    fires: [one('moldau_node_overloaded', lately(1, 5), ',role="broker"')],
    silent: [one('moldau_node_overloaded', lately(1, 2))],
  },
  MoldauEventLoopBlocked: threshold('nodejs_eventloop_lag_max_seconds', { good: 0.9, bad: 1.1, minutes: 2 }),
  // The clock of promtool starts at 0.
  MoldauCertificateExpiring: threshold('moldau_tls_certificate_expiry_time_seconds', {
    good: 8 * 86_400,
    bad: 6 * 86_400,
    minutes: 5,
  }),
  MoldauCertificateReloadFailed: threshold('moldau_tls_reload_failed', { good: 0, bad: 1, minutes: 5 }),
  MoldauMetricsDropped: threshold('moldau_metrics_dropped_series', { good: 0, bad: 1, minutes: 15 }),
  MoldauConsumerGroupBehind: found('group-stalled', 'group-behind'),
  MoldauConsumerGroupLagGrowing: {
    ...found('group-behind'),
    fires: [one('moldau_problem', always(1), ',kind="group-behind",name="n",topic="t"')],
    after: 'MoldauConsumerGroupBehind',
  },
  MoldauConsumerGroupLosingRecords: found('group-lost-records', 'group-at-risk'),
  MoldauQueueAging: found('queue-aging'),
  MoldauQueuePaused: found('queue-paused'),
  MoldauQueueRateLimited: found('queue-rate-limited'),
  MoldauScheduleOverdue: found('schedule-overdue'),
  MoldauJobsFailed: found('jobs-failed'),
  MoldauQueueRefusing: found('queue-refusing'),
  MoldauTransactionHanging: found('transaction-hanging'),
  MoldauWorkStopped: found('task-failed', 'task-waiting', 'worker-silent'),
  MoldauFailoverUnfinished: found('failover-unfinished'),
  MoldauMirrorBehind: found('mirror-behind'),
  MoldauRecordsGivenUp: found('dead-letters-growing', 'late-records-dropped'),
  MoldauStorageUnreadable: found('storage-damaged', 'storage-mismatch', 'storage-adopting', 'catalog-unreadable'),
  MoldauStorageBehind: found(
    'storage-unavailable',
    'storage-behind',
    'storage-short',
    'catalog-not-saved',
    'storage-settings-differ',
  ),
  MoldauStorageNotSwept: found('sweep-stopped'),
  MoldauStorageNotScrubbed: found('scrub-stopped'),
  MoldauBackupBehind: found('backup-behind'),
  MoldauBackupPartial: found('backup-partial'),
  MoldauBackupDamaged: found('backup-damaged'),
  MoldauProblemsUnchecked: threshold('moldau_problems_unchecked', { good: 0, bad: 1, minutes: 15 }),
  MoldauConsumerLagUnknown: threshold('moldau_consumergroup_lag_unknown_offsets', { good: 0, bad: 1, minutes: 15 }),
  MoldauDeadLettersWaiting: threshold('moldau_broker_share_dead_letters_waiting', { good: 0, bad: 1, minutes: 5 }),
  MoldauQueueFull: threshold('moldau_broker_share_full_partitions', { good: 0, bad: 1, minutes: 5 }),
  MoldauJobsOutliveRetention: increased('moldau_broker_share_delays_beyond_retention_total'),
  MoldauJobsDeleted: increased('moldau_broker_share_deleted_records_total'),
};

/** Gives a case its own job, so that one run of promtool can evaluate all of them. */
function inJob(job: string, series: Series): [string, string][] {
  return Object.entries(series).map(([name, values]) => [name.replace('job="moldau"', `job="${job}"`), values]);
}

test('alert rules: each has cases here, and a row in the reference', () => {
  const alerts = [...readFileSync(RULES, 'utf8').matchAll(/- alert: (\w+)/g)].map(([, name]) => name);
  const page = readFileSync(new URL('../../docs/reference/monitoring.md', import.meta.url), 'utf8');
  expect(Object.keys(CASES)).toEqual(alerts);
  expect([...page.matchAll(/^\| `(Moldau\w+)`/gm)].map(([, name]) => name)).toEqual(alerts);
});

test('alert rules: promtool accepts the file', (context) => {
  if (tool.missing !== undefined) return context.skip(tool.missing);
  const { code, said } = promtool(tool.folder, ['check', 'rules', '--lint-fatal', RULES]);
  expect(code, said).toBe(0);
});

test('alert rules: each fires once for its fault, and is silent without it and for the metrics of Kafka', (context) => {
  if (tool.missing !== undefined) return context.skip(tool.missing);
  const series: [string, string][] = [];
  const firing: string[] = [];
  for (const [alert, { fires, silent, after }] of Object.entries(CASES)) {
    for (const [index, each] of fires.entries()) {
      const job = `${alert} fires ${index}`;
      const ofKafka = inJob(`${job} in Kafka`, each).filter(([name]) => !name.startsWith('moldau_'));
      series.push(...inJob(job, { ...NODES, ...each }), ...ofKafka);
      firing.push(`{alertname="${alert}",job="${job}"}`);
      if (after !== undefined) firing.push(`{alertname="${after}",job="${job}"}`);
    }
    for (const [index, each] of silent.entries())
      series.push(...inJob(`${alert} silent ${index}`, { ...NODES, ...each }));
  }
  const expected = { 'count by (alertname, job) (ALERTS{alertstate="firing"})': firing };
  const { code, said } = testQueries(tool.folder, [RULES], {
    series: Object.fromEntries(series),
    atMinute: AT_MINUTE,
    expected,
  });
  expect(code, said).toBe(0);
});
