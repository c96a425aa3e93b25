/**
 * Detects that the cluster is running on a copy of its disks. Such a copy has the same cluster folder as the original,
 * and its saves and garbage collections would destroy the original's data.
 *
 * The storage coordinator therefore records the place of each data directory: its host, and its creation time or inode.
 * It saves nothing if all recorded directories that it finds are now in other places. Brokers can still be moved one by
 * one, because their new places are recorded while another broker is still in its old one.
 */
import { bytesEqual, DiskError, type NodeId, type Ports, parseAddress, RpcError, utf8Encode } from '@moldau/base';
import { type ClusterImage, clusterConfigValue } from '@moldau/metadata';
import { CoordinationService, type DiskPlace, type PlacesEntry, type Registration } from '@moldau/proto';
import { CLAIM_CONFIG } from '@moldau/settings';
import { ForeignFolder } from '../formats/cluster-manifests.ts';
import { PLACES_ENTRIES } from '../formats/manifest-entries.ts';
import { entryChange } from './coordinator-records.ts';
import type { ActiveCoordinator } from './coordinator-task.ts';
import { Duty } from './duty.ts';

/** How long the storage coordinator waits for a broker to report where its data directories are. */
const ASK_TIMEOUT_MS = 1000;
/**
 * The most data directories whose host and creation time the storage coordinator records to detect copied disks. They
 * take up to 512 KiB in the cluster manifest.
 */
const PLACES_MAX = 1500;
const REFRESH = { msMin: 1000, msMax: 60_000 };
const ENTRY_ID = 'disks';

/** The error for disks that may be a copy, while the original cluster may still be using the cluster folder. */
export class CopiedDisks extends ForeignFolder {
  /** The value of `remote.log.storage.claim` with which the operator confirms that the disks were moved, not copied. */
  readonly claim: string;

  constructor(claim: string) {
    super("the brokers' disks were copied or moved, and the original cluster may still use this folder of the bucket");
    this.claim = claim;
  }
}

/**
 * Detects copied disks during one leader epoch of the storage coordinator. It records the place of each data directory,
 * which is its host and its creation time or inode, and compares it with the place recorded earlier.
 */
export class DiskPlaces {
  readonly #coordinator: ActiveCoordinator;
  readonly #refreshing: Duty;
  #isOriginal = false;
  /** The broker registrations as they were when all brokers last reported where their data directories are. */
  #surveyed: ClusterImage['brokers'] | undefined;

  constructor(coordinator: ActiveCoordinator) {
    this.#coordinator = coordinator;
    this.#refreshing = new Duty(coordinator.context, 'places of the disks', REFRESH);
  }

  /**
   * Checks that the disks are not a copy. It must be called before each save of the cluster manifest.
   *
   * @throws CopiedDisks, RequestError, ObjectStoreError
   */
  async check(): Promise<void> {
    if (this.#isOriginal) return;
    const known = this.#entry;
    if (known === undefined || !(await this.#coordinator.context.ownPlaces()).some((place) => isKnown(place, known)))
      await this.#survey();
    this.#isOriginal = true;
  }

  /** Records again where the data directories are, whenever the brokers' registrations change. */
  runDue(): void {
    const { brokers } = this.#image;
    const isChecked = this.#coordinator.savedEntries !== undefined;
    if (isChecked && (brokers !== this.#surveyed || this.#entry === undefined))
      this.#refreshing.run(() => this.#survey(), REFRESH.msMin);
  }

  get #image(): ClusterImage {
    return this.#coordinator.context.metadata.image();
  }

  get #entry(): PlacesEntry | undefined {
    return this.#coordinator.state.entriesOf(PLACES_ENTRIES).get(ENTRY_ID);
  }

  async #survey(): Promise<void> {
    const { context } = this.#coordinator;
    const { brokers } = this.#image;
    const others = [...brokers.values()].filter(({ brokerId, fenced }) => !fenced && brokerId !== context.nodeId);
    const answers = await Promise.all([context.ownPlaces(), ...others.map(({ brokerId }) => this.#ask(brokerId))]);
    const found = { places: answers.flat(), bucketCreated: (await context.storage?.store.identify?.())?.created ?? '' };
    const known = this.#entry;
    if (!this.#isOriginal && known !== undefined && looksCopied(found, known)) {
      const claims = found.places.map((place) => claimOf(context, place));
      const claimed = clusterConfigValue(this.#image, CLAIM_CONFIG.name);
      if (!claims.includes(claimed)) throw new CopiedDisks(claims[0] ?? '');
      context.logger.info('the operator has confirmed that the disks were moved', { claim: claimed });
    }
    const registered = new Set(
      [...this.#image.brokers.values()].flatMap(({ directories }) => directories.map(({ directoryId }) => directoryId)),
    );
    const all = new Map([...(known?.places ?? []), ...found.places].map((place) => [place.directoryId, place]));
    const places = [...all.values()].filter(({ directoryId }) => registered.has(directoryId)).slice(0, PLACES_MAX);
    const entry = { places, bucketCreated: found.bucketCreated };
    if (known === undefined || !bytesEqual(PLACES_ENTRIES.codec.encode(entry), PLACES_ENTRIES.codec.encode(known)))
      await this.#coordinator.store([entryChange(PLACES_ENTRIES, ENTRY_ID, entry)]);
    this.#isOriginal = true;
    if (answers.every((answer) => answer.length > 0)) this.#surveyed = brokers;
  }

  /**
   * Asks a broker where its data directories are. If it does not answer, the result is empty, and it is asked again
   * later.
   */
  async #ask(brokerId: NodeId): Promise<readonly DiskPlace[]> {
    const { channels, logger, nodeId } = this.#coordinator.context;
    const request = { asker: this.#image.brokers.get(nodeId) };
    try {
      const answer = await channels
        .to(brokerId)
        ?.call(CoordinationService.identify, request, { timeoutMs: ASK_TIMEOUT_MS });
      return answer?.places ?? [];
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      logger.debug('a broker did not answer the check for copied disks', { brokerId, err: error });
      return [];
    }
  }
}

/**
 * Whether this broker's metadata has the asking broker with the same broker epoch and address. A copied cluster knows
 * the addresses of the original's brokers until its own have registered, and the original's brokers must not tell the
 * copy where their data directories are.
 */
export function isOfCluster({ brokers }: ClusterImage, { brokerId, brokerEpoch, grpcAddress }: Registration): boolean {
  const known = brokers.get(brokerId);
  return known?.brokerEpoch === brokerEpoch && known.grpcAddress === grpcAddress;
}

/**
 * Returns the host, creation time and inode of each data directory of this broker. A directory that cannot be read is
 * left out; the broker takes it offline.
 */
export async function placesOf(
  { disk }: Pick<Ports, 'disk'>,
  grpcAddress: string,
  directories: readonly { readonly directoryId: string; readonly path: string }[],
): Promise<DiskPlace[]> {
  const { host } = parseAddress(grpcAddress);
  const places = directories.map(async ({ directoryId, path }) => {
    try {
      return [{ directoryId, host, created: '', inode: '', ...(await disk.identify?.(path)) }];
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      return [];
    }
  });
  return (await Promise.all(places)).flat();
}

/**
 * Whether the disks look like a copy: every known data directory that the brokers have reported now has another host,
 * creation time or inode. New directories are ignored. The result is false if the bucket is a local directory that was
 * copied too, because the copy then cannot harm the original's cluster folder.
 */
function looksCopied(found: PlacesEntry, known: PlacesEntry): boolean {
  const [now, before] = [found.bucketCreated, known.bucketCreated];
  if (now !== '' && before !== '' && now !== before) return false;
  const ids = new Set(known.places.map(({ directoryId }) => directoryId));
  const again = found.places.filter(({ directoryId }) => ids.has(directoryId));
  return again.length > 0 && !again.some((place) => isKnown(place, known));
}

function isKnown({ directoryId, host, created, inode }: DiskPlace, { places }: PlacesEntry): boolean {
  const known = places.find((each) => each.directoryId === directoryId);
  if (known?.host !== host) return false;
  // Compare the creation times if both are known, and the inodes only otherwise. Some file systems change their inode
  // numbers at each mount, and a new file system reuses the same numbers.
  return created !== '' && known.created !== '' ? created === known.created : inode === known.inode;
}

function claimOf({ checksum }: Pick<Ports, 'checksum'>, { directoryId, host, created, inode }: DiskPlace): string {
  const sum = checksum.crc32c(utf8Encode([directoryId, host, created || inode].join()));
  return sum.toString(16).padStart(8, '0');
}
