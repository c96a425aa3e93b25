import { type Codec, HOUR_MS, present, utf8Encode } from '@moldau/base';
import { parseVersion } from '@moldau/records';
import type { BaseClient } from '../../admin/base-client.ts';
import { createTopicIfMissing } from '../../admin/setup/internal-topics.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { json, string } from '../../core/records/codec.ts';
import type { Deadline } from '../deadline.ts';
import type { KeyAccess } from '../key-access.ts';
import { clusterTooOld } from '../key-reader.ts';
import { Keys } from '../keys.ts';

/** The value of a lease that is held, as JSON. Its key is the name, and a tombstone releases it. */
export interface Claim {
  /** Random for each call of `client.lease`. */
  readonly holder: string;
  readonly durationMs: number;
  /** When the record was sent, on the holder's monotonic clock. It tells the holder which of its attempts was written. */
  readonly sentMs: number;
}

/** Compaction leaves out the open segment, so that must be small. */
const CONFIGS = {
  'key.index': 'last',
  'segment.bytes': String(8 * 1024 * 1024),
  'segment.ms': String(HOUR_MS),
  'delete.retention.ms': String(HOUR_MS),
};
/** Time for each step of the setup. */
const SETUP_MS_MAX = 30_000;

const JSON_CLAIM = json<Claim>();
const CLAIM: Codec<Claim> = {
  encode: (claim) => JSON_CLAIM.encode(claim),
  decode(bytes) {
    const claim = JSON_CLAIM.decode(bytes);
    if (typeof claim?.holder === 'string' && claim.durationMs > 0) return claim;
    throw new Error('it is no lease: give leases a topic of their own');
  },
};

/** Returns the leases of a topic, which it creates if it is missing. @throws MoldauError */
export async function openLeases(
  { client, access }: { readonly client: BaseClient; readonly access: KeyAccess },
  { topic, name }: Readonly<Record<'topic' | 'name', string>>,
  deadline: Deadline,
): Promise<Keys<string, Claim>> {
  const keys = new Keys(access, { name: topic, key: string(), value: CLAIM });
  if (access.reader.knownIndex(topic) === undefined) {
    const call = { signal: deadline.signal, timeoutMs: Math.ceil(Math.min(deadline.leftMs, SETUP_MS_MAX)) };
    await createTopicIfMissing(client, { name: topic, partitions: 1, configs: CONFIGS }, call).catch(
      (error: unknown) => {
        // The cause has the words of the broker.
        const isUnknown =
          error instanceof MoldauError && error.code === 'INVALID_CONFIG' && String(error.cause).includes('key.index');
        throw isUnknown ? clusterTooOld(topic, error) : error;
      },
    );
  }
  if ((await access.indexOf(topic, utf8Encode(name), deadline)) === 'last') return keys;
  const message = `topic ${topic} keeps histories, and would grow with each renewal: give leases a topic with key.index=last`;
  throw new MoldauError('INVALID_REQUEST', message, { topic });
}

/**
 * Returns the fencing token of the record that has acquired a lease. In one log, the leader epoch never falls and the offset
 * rises. A log that has lost records goes on with a higher epoch, which outweighs a loss of up to 2^32 records. The parts are
 * added, so that a larger offset does not wrap.
 */
export function tokenOf(version: string | null): bigint {
  const { offset, leaderEpoch } = present(parseVersion(version ?? ''), 'the version of a lease');
  return (BigInt(leaderEpoch) << 32n) + BigInt(offset);
}
