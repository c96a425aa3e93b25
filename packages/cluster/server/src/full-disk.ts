import type { Ports } from '@moldau/base';
import type { SpaceWaits } from '@moldau/log';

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
