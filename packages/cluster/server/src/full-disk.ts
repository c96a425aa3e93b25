import type { Ports } from '@moldau/base';
import type { SpaceWaits } from '@moldau/log';

/** The reserve of `metadata.log.dir`. The store may have to write 4 MiB when it opens. */
export const METADATA_RESERVE_BYTES: number = 8 * 1024 * 1024;
/** The reserve of each data directory: as much as a checkpoint usually copies from the journal. */
export const LOG_RESERVE_BYTES: number = 32 * 1024 * 1024;

/** More than the locks and first files of a start take. */
const TEST_BYTES = 256 * 1024;

/**
 * Resolves when the node can write in its own directory. Only a write tells that: the free space leaves out what is kept
 * for root.
 *
 * @throws DiskError when the waits are stopped
 */
export async function awaitSpace({ disk }: Pick<Ports, 'disk'>, directory: string, waits: SpaceWaits): Promise<void> {
  if ((await disk.space(directory)).freeBytes >= TEST_BYTES) return;
  await waits.run(async () => {
    const file = await disk.open(`${directory}/space-test`, { lane: 'bulk', mode: 'createOrOpen' });
    try {
      await file.write(0, [new Uint8Array(TEST_BYTES)]);
    } finally {
      await file.close();
      await disk.removeFile(file.path);
    }
  });
}
