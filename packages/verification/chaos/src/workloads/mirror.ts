import { present } from '@moldau/base';
import { createClient } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { stopForBug } from '@moldau/host/stop-for-bug';
import { moldauCommand, runMoldau } from '../own-cluster/own-cluster.ts';
import type { LoadSpec } from '../scenarios/scenario.ts';
import { until } from '../waiting.ts';
import { OutputWatch } from './pipeline/output-watch.ts';
import { produce } from './produce.ts';
import { startProgram } from './programs.ts';
import { offsetSum, recordAs, TopicReader } from './topic-reader.ts';
import type { Workload, WorkloadContext } from './workload.ts';

/** Produces, runs a mirror of the topic to the second cluster, and reads the copy. */
export async function mirror(spec: LoadSpec, context: WorkloadContext): Promise<Workload> {
  const { history, load, topic, signal } = context;
  const own = present(context.own, 'a mirror needs the run’s own cluster');
  const standby = present(own.standby, 'a run with a mirror has a second cluster');
  const source = [
    '--source',
    own.cluster.kafkaBootstrap.join(),
    ...(own.logins ? ['--source-config', own.logins.user.file] : []),
  ];
  // The second cluster has no authorizer.
  const scope = ['--topics', topic, '--no-acls'];
  await runMoldau(moldauCommand(own, ['mirror', 'create', topic, ...source, ...scope], standby), signal);
  const copier = startProgram('copier', moldauCommand(own, ['mirror', 'run', topic, ...source], standby), context);
  const client = createClient({
    bootstrap: standby.bootstrap,
    clientId: 'chaos',
    logger: pinoLogger({ level: 'error' }),
  });
  signal.addEventListener('abort', () => void client.close({ drain: false }).catch(stopForBug), { once: true });
  const watch = new OutputWatch(
    client,
    { topic, partitions: spec.partitions, signal },
    {
      onVisible: (counts) => history.write({ kind: 'visible', atMs: history.atMs, load, counts }),
      onError: ({ code, message }) => history.write({ kind: 'error', atMs: history.atMs, load, code, message }),
    },
  );
  const copies = new TopicReader({ ...context, client }, spec.retentionMs, recordAs('output', spec, context));
  const produced = await produce(spec, context);
  return {
    ...produced,
    gaps: watch.gaps,
    programs: [copier],
    finish: async () => {
      await produced.finish();
      try {
        const records = await offsetSum(context, 'latest');
        await until(
          () => watch.count >= records,
          () => `the copies of ${records - watch.count} records of ${topic}`,
          signal,
        );
      } finally {
        await Promise.all([copier.stop(), watch.close()]);
      }
    },
    readBack: async () => {
      try {
        await Promise.all([produced.readBack(), copies.finish()]);
      } finally {
        await client.close();
      }
    },
  };
}
