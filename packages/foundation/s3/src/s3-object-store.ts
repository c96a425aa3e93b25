import { type ObjectStore, ObjectStoreError, type ObjectStoreErrorKind, printable } from '@moldau/base';
import { Bucket, type BucketOptions } from './bucket.ts';
import { S3Error } from './s3-error.ts';

/** Concurrent requests of a deletion. Each has one key, because stores disagree about the checksum of DeleteObjects. */
const DELETES_MAX = 16;
/** Twice the largest batch, so above any blob. */
const OBJECT_BYTES_MAX = 64 * 1024 * 1024;

const ADVICE: ReadonlyMap<string | undefined, string> = new Map([
  ['NoSuchBucket', 'The bucket does not exist.'],
  ['InvalidAccessKeyId', 'The store does not know the access key.'],
  ['SignatureDoesNotMatch', 'The secret of the access key is wrong.'],
  ['AccessDenied', 'The credentials need s3:PutObject, s3:GetObject, s3:DeleteObject and s3:ListBucket.'],
  ['RequestTimeTooSkewed', 'The clock of this machine is wrong.'],
  ['PermanentRedirect', 'The region is wrong.'],
  ['AuthorizationHeaderMalformed', 'The region is wrong.'],
  ['IllegalLocationConstraintException', 'The region is wrong.'],
]);

/** Returns the objects of a bucket below a prefix, which is empty or ends with `/`. Loads the SDK, and sends nothing. */
export async function openS3ObjectStore(options: BucketOptions, prefix: string): Promise<ObjectStore> {
  const bucket = await Bucket.open({ ...options, responseBytesMax: OBJECT_BYTES_MAX, isRegionExact: true });
  const fail = (error: unknown): never => {
    throw storeError(error, options);
  };
  return {
    put: (key, parts) => bucket.putPlain(prefix + key, parts).catch(fail),
    get: (key, range) => bucket.get(prefix + key, range).catch(fail),
    async list(part, after) {
      const { names, hasMore } = await bucket
        .page({ prefix: prefix + part, ...(after && { after: prefix + after }) })
        .catch(fail);
      return { keys: names.map((name) => name.slice(prefix.length)), hasMore };
    },
    async delete(keys) {
      for (let at = 0; at < keys.length; at += DELETES_MAX)
        await Promise.all(keys.slice(at, at + DELETES_MAX).map((key) => bucket.delete(prefix + key))).catch(fail);
    },
  };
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
