import { setTimeout as sleep } from 'node:timers/promises';
import { present } from '@moldau/base';
import { type Client, createClient } from '@moldau/client';
import { configOf } from '../sdk/parse-config.ts';
import { COMMON_FIELDS } from '../worker/connector-settings.ts';
import { loadPlugins } from '../worker/plugins.ts';
import { findConnector } from '../worker/validation.ts';
import { type Attempt, aborted } from './attempt.ts';
import { ErrorPolicy } from './error-policy.ts';
import type { TaskSpec } from './messages.ts';
import { Pipeline } from './pipeline.ts';
import { isDependencyError, isTransient, retryBackoffMs } from './retries.ts';
import { SinkRun } from './sink-run.ts';
import { SourceRun } from './source-run.ts';
import type { WorkerLink } from './worker-link.ts';

/** A restarted task that has no records to deliver counts as running after this time without a failure. */
const RECOVERY_MS = 5_000;

/** Runs a task until the worker stops it. After a failure that may pass it waits and starts again, without end. */
export async function runTask(spec: TaskSpec, link: WorkerLink): Promise<void> {
  const plugins = await loadPlugins(spec.modules);
  const connector = present(findConnector(plugins, spec.config), 'a validated connector');
  const settings = configOf({ config: COMMON_FIELDS }, spec.config);
  const { stop, logger, notices } = link;
  const context = {
    connector: spec.connector,
    config: configOf(connector, spec.config),
    taskId: spec.task,
    taskCount: spec.taskCount,
    directories: spec.directories,
    allowsCloudCredentials: spec.allowsCloudCredentials,
    logger,
    setNote: notices.setNote.bind(notices),
    setObstacle: notices.setObstacle.bind(notices),
    warn: notices.warn.bind(notices),
    setGauge: notices.setGauge.bind(notices),
  };
  let failures = 0;
  let abort = new AbortController();
  // A connector that waits for its outside system gets the other half of the time to end.
  stop.addEventListener('abort', () => setTimeout(() => abort.abort(), spec.stopMsMax / 2));
  const recovered = (): void => {
    if (failures > 0) link.report('RUNNING');
    failures = 0;
  };

  while (!stop.aborted) {
    abort = new AbortController();
    let recovery: NodeJS.Timeout | undefined;
    let reason = '';
    const client = clientOf(spec, link);
    const attempt: Attempt = {
      spec,
      link,
      client,
      pipeline: new Pipeline(spec.config, settings, plugins, { signal: abort.signal, notices }),
      errors: new ErrorPolicy(spec, settings, link),
      context: { ...context, signal: abort.signal },
      abort: () => abort.abort(),
      started: () => {
        if (failures === 0) link.report('RUNNING');
        else recovery = setTimeout(recovered, RECOVERY_MS);
      },
      progressed: recovered,
    };
    try {
      await notices.during('the cluster to create the topic of dead letters', attempt.errors.createTopic(client));
      await (connector.type === 'source' ? new SourceRun(attempt, connector) : new SinkRun(attempt, connector)).run();
      // A source may have come to its end.
      await aborted(stop);
    } catch (error) {
      // The stop has ended the wait of a converter.
      if (stop.aborted && isDependencyError(error) && error.retriable) return;
      if (stop.aborted || !isTransient(error)) throw error;
      link.counters.restarts++;
      link.report('RESTARTING', link.traceOf(error));
      reason = error instanceof Error ? error.message : String(error);
      failures++;
    } finally {
      clearTimeout(recovery);
      abort.abort();
      await client.close();
      notices.endRun();
    }
    if (stop.aborted) return;
    const delayMs = retryBackoffMs(failures - 1, settings['errors.retry.delay.max.ms']);
    notices.setNote(`waiting ${delayMs / 1000} s before it starts again: ${reason}`);
    await sleep(delayMs, undefined, { signal: stop }).catch(() => aborted(stop));
    notices.setNote(undefined);
  }
}

function clientOf({ client, sasl }: TaskSpec, link: WorkerLink): Client {
  const login = sasl?.mechanism === 'oauthbearer' ? { ...sasl, token: () => link.token() } : sasl;
  return createClient({ ...client, sasl: login, logger: link.logger });
}
