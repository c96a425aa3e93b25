/**
 * In an outage, an operator lowers a minimum so that writes continue. The file still has the old one, and a pipeline or
 * the chart may apply it at any time.
 */
import { shortened } from '@moldau/base';
import type { Admin, PartitionDescription } from '@moldau/client';
import { zonesOf } from '@moldau/metadata';
import { CliError, EXIT } from '../../../cli-error.ts';
import type { Context } from '../../../context.ts';
import type { Declaration } from '../../../input/declaration.ts';
import type { Change } from './cluster-plan.ts';

const MINIMUMS = ['min.insync.replicas', 'min.insync.zones'] as const;

/** @throws CliError if a partition that lacks replicas meets its present minimum, but not the declared one */
export async function checkMinimums(
  { call }: Context,
  admin: Admin,
  declared: Declaration,
  changes: readonly Change[],
): Promise<void> {
  for (const setting of MINIMUMS) {
    if (!changes.some((change) => change.kind === 'set-config' && setting in change.config)) continue;
    const racks = new Map((await admin.describeCluster(call)).brokers.map(({ brokerId, rack }) => [brokerId, rack]));
    const inSync = ({ isr }: PartitionDescription): number =>
      setting === 'min.insync.zones' ? Math.max(zonesOf(isr, (id) => racks.get(id) ?? '').length, 1) : isr.length;
    const own = new Map(declared.topics.map(({ name, config }) => [name, config[setting]]));
    const short = (await admin.describeTopics([], call)).flatMap(({ name, partitions }) => {
      const wanted = Number(own.get(name) ?? declared.config[setting] ?? 0);
      const below = partitions.filter((each) => lacksReplicas(each) && inSync(each) < wanted);
      return below.length === 0 ? [] : { type: 'topic' as const, name, below };
    });
    const configs = short.length === 0 ? [] : await admin.describeConfigs(short, call);
    const stopped = short.flatMap(({ name, below }, index) => {
      const present = configs[index]?.entries.find((each) => each.name === setting);
      if (present === undefined || (present.source === 'topic' && own.get(name) === undefined)) return [];
      return below.filter((each) => inSync(each) >= Number(present.value)).map((each) => `${name}/${each.partition}`);
    });
    if (stopped.length === 0) continue;
    throw new CliError(
      'FAILED',
      `replicas are missing, so a higher ${setting} would stop the writes to ${shortened(stopped.join(', '))}: nothing was changed`,
      {
        exitCode: EXIT.no,
        hint: 'declare the present value until they are in sync. To stop the writes, raise it with npx moldau cluster config set, or topic config set',
      },
    );
  }
}

function lacksReplicas({ leaderId, replicas, isr, addingReplicas }: PartitionDescription): boolean {
  return leaderId >= 0 && replicas.some((id) => !isr.includes(id) && !addingReplicas.includes(id));
}
