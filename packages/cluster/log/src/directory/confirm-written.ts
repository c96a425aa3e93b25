import { assert, isMissing } from '@moldau/base';
import type { WrittenFrame } from '../journal/partition-frames.ts';
import { segmentName } from '../segment/segment.ts';
import type { RecoveryPorts } from './log-recovery.ts';
import type { Redo } from './redo.ts';
import { replicaDirectoryName } from './replica-directory.ts';

/**
 * Returns whether a segment holds the bytes that the journal's last flush wrote directly to it. A crash may have
 * interrupted that flush, in which case it was never reported. Complete bytes are written again and synced, since they
 * may have been in the page cache only.
 *
 * @throws DiskError
 */
export async function confirmWritten(ports: RecoveryPorts, redo: Redo, frame: WrittenFrame): Promise<boolean> {
  const log = redo.logs.get(frame.log);
  assert(log !== undefined, 'a written frame names an existing log', { log: frame.log });
  const { generation = 0 } = log.segments.find(({ baseOffset }) => baseOffset === frame.segment) ?? {};
  const name = segmentName({ baseOffset: frame.segment, generation });
  const path = `${ports.directory}/${replicaDirectoryName(log.name)}/${name}.log`;
  try {
    const file = await ports.disk.open(path, { lane: 'journal', mode: 'existing' });
    try {
      const bytes = new Uint8Array(frame.sizeBytes);
      const count = await file.read(frame.positionBytes, bytes);
      if (count < bytes.length || ports.checksum.crc32c(bytes) !== frame.crc) return false;
      await file.write(frame.positionBytes, [bytes]);
      await file.sync();
      return true;
    } finally {
      await file.close();
    }
  } catch (error) {
    if (isMissing(error)) return false;
    throw error;
  }
}
