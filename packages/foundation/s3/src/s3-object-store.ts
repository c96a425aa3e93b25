import {
  type ObjectPage,
  type ObjectStore,
  ObjectStoreError,
  type ObjectStoreErrorKind,
  printable,
} from '@moldau/base';
import { Bucket, type BucketOptions } from './bucket.ts';
import { S3Error } from './s3-error.ts';

/** Concurrent requests of a deletion. Each has one key, because stores disagree about the checksum of DeleteObjects. */
const DELETES_MAX = 16;
/** Twice the largest batch, so above any blob. */
const OBJECT_BYTES_MAX = 64 * 1024 * 1024;

const ADVICE: ReadonlyMap<string | undefined, string> = new Map([
  ['NoSuchBucket', 'The bucket does not exist.'],
  ['InvalidAccessKeyId', 'The object store does not know the access key.'],
  ['SignatureDoesNotMatch', 'The secret of the access key is wrong.'],
  [
    'AccessDenied',
    'The credentials need s3:PutObject, s3:GetObject, s3:DeleteObject and s3:ListBucket, and with a key of KMS also kms:GenerateDataKey and kms:Decrypt. If the policy of the bucket demands an encryption header, set remote.log.storage.s3.sse.algorithm.',
  ],
  ['InvalidObjectState', 'The object was archived. Restore it, and remove the lifecycle rule that archives objects.'],
  ['InvalidRequest', 'A possible cause is Object Lock with a default retention, which is not supported.'],
  ['KMS.NotFoundException', 'The key of KMS does not exist.'],
  ['KMS.DisabledException', 'The key of KMS is disabled.'],
  ['ExpiredToken', 'The credentials have expired.'],
  ['RequestTimeTooSkewed', 'The clock of this machine is wrong.'],
  ['PermanentRedirect', 'The region is wrong.'],
  ['AuthorizationHeaderMalformed', 'The region is wrong.'],
  ['IllegalLocationConstraintException', 'The region is wrong.'],
]);

interface StoreOptions extends BucketOptions {
  /** Called after each put into a bucket that keeps versions, where a delete frees nothing. */
  readonly onVersioned?: () => void;
}

/** Returns the objects of a bucket below a prefix, which is empty or ends with `/`. Loads the SDK, and sends nothing. */
export async function openS3ObjectStore(options: StoreOptions, prefix: string): Promise<ObjectStore> {
  const bucket = await Bucket.open({ ...options, responseBytesMax: OBJECT_BYTES_MAX, isRegionExact: true });
  const fail = (error: unknown): never => {
    throw storeError(error, options);
  };
  const list: ObjectStore['list'] = async (part, after) => {
    const { names, hasMore } = await bucket
      .page({ prefix: prefix + part, ...(after && { after: prefix + after }) })
      .catch(fail);
    return inOrder({ keys: names.map((name) => name.slice(prefix.length)), hasMore }, after || undefined);
  };
  return {
    list,
    async put(key, parts) {
      const { isVersioned } = await bucket.putPlain(prefix + key, parts).catch(fail);
      if (isVersioned) options.onVersioned?.();
    },
    get: (key, range) =>
      bucket.get(prefix + key, range).catch(async (error: unknown) => {
        // Where a policy limits s3:ListBucket to a prefix, stores deny the get of a missing object.
        const isDenied = error instanceof S3Error && error.code === 'AccessDenied';
        if (!isDenied || (await list(key)).keys.includes(key)) return fail(error);
        throw new ObjectStoreError('missing', `The object ${key} does not exist.`, { cause: error });
      }),
    async delete(keys) {
      for (let at = 0; at < keys.length; at += DELETES_MAX) {
        const some = keys.slice(at, at + DELETES_MAX);
        const results = await Promise.allSettled(some.map((key) => bucket.delete(prefix + key)));
        const failure = results.find((result) => result.status === 'rejected');
        if (failure === undefined) continue;
        const failed = some.filter((_, index) => results[index]?.status === 'rejected');
        const { kind, message, cause } = storeError(failure.reason, options);
        throw new ObjectStoreError(kind, message, { cause, undeleted: [...failed, ...keys.slice(at + DELETES_MAX)] });
      }
    },
  };
}

/**
 * Returns a page whose keys rise from `after` on. The last page is put in order. Any other must come in order, because
 * the next one begins after its last key, and would leave out objects.
 */
function inOrder({ keys, hasMore }: ObjectPage, after: string | undefined): ObjectPage {
  const follows = (key: string, before: string | undefined): boolean =>
    before === undefined || byBytes(key, before) > 0;
  if (!hasMore) return { keys: keys.filter((key) => follows(key, after)).sort(byBytes), hasMore };
  if (keys.every((key, index) => follows(key, keys[index - 1] ?? after))) return { keys, hasMore };
  throw new ObjectStoreError(
    'misconfigured',
    'The object store does not list its objects in the order of their names.',
  );
}

function byBytes(left: string, right: string): number {
  return Buffer.compare(Buffer.from(left), Buffer.from(right));
}

function storeError(cause: unknown, { name, region }: BucketOptions): ObjectStoreError {
  if (!(cause instanceof S3Error)) {
    const why = printable(String(cause instanceof AggregateError ? cause.errors[0] : cause));
    return new ObjectStoreError('unavailable', `The request to the bucket ${name} failed (${why}).`, { cause });
  }
  const isElsewhere = cause.region !== undefined && cause.region !== region;
  const advice = isElsewhere ? `Its region is ${cause.region}, not ${region}.` : ADVICE.get(cause.code);
  return new ObjectStoreError(kindOf(cause), `${cause.message} ${advice ?? ''}`.trim(), { cause });
}

function kindOf({ status, code, isTransient }: S3Error): ObjectStoreErrorKind {
  // Not every 404: that of a proxy, or of a missing bucket, says nothing about the object.
  if (code === 'NoSuchKey') return 'missing';
  if (code === 'SlowDown' || status === 429) return 'throttled';
  if (isTransient) return 'unavailable';
  return status === undefined || status === 401 || status === 403 ? 'denied' : 'misconfigured';
}
