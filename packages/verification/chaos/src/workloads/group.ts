import type { GroupSpec } from '../scenarios/scenario.ts';
import { until } from '../waiting.ts';
import { GroupMember } from './group-member.ts';
import { produce } from './produce.ts';
import type { Workload, WorkloadContext } from './workload.ts';

/** Produces, and runs group members that read and commit everything, and rejoin after errors. */
export async function group(spec: GroupSpec, context: WorkloadContext): Promise<Workload> {
  const { client, topic, signal } = context;
  const produced = await produce(spec, context);
  /** Highest position that any member has reached, by partition. */
  const read = new Map<number, bigint>();
  const onRead = (partition: number, offset: bigint): void => {
    if (offset > (read.get(partition) ?? 0n)) read.set(partition, offset);
  };
  const names = Array.from({ length: spec.members }, (_, index) => `member-${index + 1}`);
  const members = names.map((name) => new GroupMember(name, context, onRead));
  return {
    ...produced,
    finish: async () => {
      await produced.finish();
      const partitions = Array.from({ length: spec.partitions }, (_, partition) => partition);
      const ends = await client
        .admin()
        .listOffsets(partitions.map((partition) => ({ topic, partition, at: 'latest' })));
      const behind = (): number[] =>
        ends.filter(({ partition, offset }) => (read.get(partition) ?? 0n) < offset).map(({ partition }) => partition);
      try {
        await until(
          () => behind().length === 0,
          () => `the group to read partitions ${behind()} of ${topic} to their end`,
          signal,
        );
      } finally {
        await Promise.all(members.map((member) => member.close()));
      }
    },
  };
}
