import { durationText } from '@moldau/base';
import {
  AffectedTopics,
  aboutBroker,
  DISK_HANG_MS,
  inSyncMinimum,
  meetsMinimum,
  problemOf,
  secondsText,
} from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { BrokerView } from '../broker-view.ts';

/**
 * Returns the data directories of this broker that stall, with the partitions that cannot do without them. A directory
 * is left out if a demotion tells of it and has freed all its partitions, unless it hangs.
 */
export function stalledDiskProblems(
  broker: Pick<BrokerView, 'nodeId' | 'image' | 'directories' | 'disks' | 'witness'>,
): ClusterProblem[] {
  const { nodeId } = broker;
  const image = broker.image();
  return broker.directories.online.flatMap((directory) => {
    const stalledMs = broker.witness.diskStallMs(directory.path);
    if (stalledMs === undefined) return [];
    const waiting = new AffectedTopics();
    for (const { name } of directory.logs()) {
      const topic = image.topics.get(name.topicId);
      const state = topic?.partitions[name.partition];
      if (topic === undefined || !state?.isr.includes(nodeId)) continue;
      const others = state.isr.filter((id) => id !== nodeId);
      if (state.leader === nodeId || !meetsMinimum(others, state, inSyncMinimum(image, topic.name)))
        waiting.add(topic.name, name.partition);
    }
    const topics = waiting.sorted();
    const unansweredMs = broker.disks.unansweredMs(directory.path) ?? 0;
    const hangs = unansweredMs >= DISK_HANG_MS;
    if (!hangs && topics.length === 0 && image.brokers.get(nodeId)?.demotion?.part === 'disk') return [];
    const ifLost =
      broker.directories.online.length > 1
        ? `give it up with \`moldau broker replace-directory ${nodeId} ${directory.path}\``
        : 'stop the broker, and replace the disk';
    return problemOf('disk-stalled', {
      ...aboutBroker(nodeId),
      summary: `a disk of broker ${nodeId} stalls`,
      cause: `its data directory ${directory.path} kept writes or reads waiting for ${secondsText(stalledMs)} or more`,
      ...(hangs && {
        summary: `a disk of broker ${nodeId} hangs`,
        cause: `its data directory ${directory.path} has not answered for ${durationText(unansweredMs)}`,
        nextStep: `check that disk; a drain waits for it too. If it is lost for good, ${ifLost}`,
      }),
      isWarning: topics.length === 0,
      topics,
    });
  });
}
