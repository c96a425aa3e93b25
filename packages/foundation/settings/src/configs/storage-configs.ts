import { type ConfigDefinition, int, long, ofNode } from './config-definition.ts';

const TEXT = { kind: 'text' } as const;
const SECRET = { kind: 'text', secret: true } as const;
const BOOLEAN = { kind: 'boolean' } as const;

/** Values of S3's header `x-amz-server-side-encryption`. */
export const SSE_ALGORITHMS = ['AES256', 'aws:kms', 'aws:kms:dsse'] as const;

/** How a broker uses the bucket of tiered topics. */
export const STORAGE_CONFIGS: readonly ConfigDefinition[] = [
  ofNode(
    'remote.log.storage.system.enable',
    BOOLEAN,
    'false',
    'Whether this broker has a bucket for tiered topics. Needs remote.log.storage.url and remote.log.storage.secrets.',
  ),
  ofNode(
    'remote.log.storage.url',
    TEXT,
    undefined,
    'The bucket as s3://BUCKET/PREFIX, or a directory that all brokers share as file:///PATH. It must exist, and be the same on all brokers.',
  ),
  ofNode(
    'remote.log.storage.secrets',
    SECRET,
    undefined,
    'Random secrets of at least 32 characters, separated by commas, the newest first. The first that all brokers have encrypts new objects. Objects whose secret is lost cannot be read.',
  ),
  ofNode('remote.log.storage.s3.region', TEXT, 'us-east-1', 'The region of the bucket.'),
  ofNode('remote.log.storage.s3.endpoint', TEXT, undefined, 'URL of an object store other than AWS.'),
  ofNode(
    'remote.log.storage.s3.path.style.enable',
    BOOLEAN,
    'true',
    'Whether the name of the bucket goes into the path of remote.log.storage.s3.endpoint, and not before its host.',
  ),
  ofNode(
    'remote.log.storage.s3.access.key.id',
    SECRET,
    undefined,
    'The access key. Unset: the credentials of the machine.',
  ),
  ofNode('remote.log.storage.s3.secret.access.key', SECRET, undefined, 'The secret of the access key.'),
  ofNode(
    'remote.log.storage.s3.credentials.source',
    { kind: 'choice', values: ['default', 'environment', 'profile', 'web-identity', 'container', 'instance'] },
    'default',
    'Where the machine has its credentials. web-identity is IRSA, container is ECS or Pod Identity, and default tries the others in their order.',
  ),
  ofNode('remote.log.storage.s3.role.arn', TEXT, undefined, 'A role that the broker assumes with its credentials.'),
  ofNode(
    'remote.log.storage.s3.sse.algorithm',
    { kind: 'choice', values: SSE_ALGORITHMS },
    undefined,
    'The server-side encryption that each upload asks for, if the policy of the bucket demands that. Brokers encrypt the objects anyway.',
  ),
  ofNode(
    'remote.log.storage.s3.sse.kms.key.id',
    TEXT,
    undefined,
    'The key of KMS for the server-side encryption. It implies aws:kms.',
  ),
  ofNode('remote.log.storage.request.timeout.ms', int(100), '30000', 'Time for one request to the bucket.'),
  ofNode(
    'remote.log.manager.task.interval.ms',
    int(100),
    '60000',
    'Interval at which a broker uploads the new records of all its tiered partitions. It uploads sooner when many wait.',
  ),
  ofNode(
    'remote.log.storage.cache.bytes',
    long(32 * 1024 * 1024),
    '268435456',
    'Most memory for what a broker has downloaded from the bucket.',
  ),
  ofNode(
    'remote.log.storage.sweep.interval.ms',
    int(1000),
    '21600000',
    'Interval at which objects that no topic needs are deleted.',
  ),
  ofNode(
    'remote.log.storage.scrub.interval.ms',
    long(1000),
    '604800000',
    'How often the cluster reads all its records in the bucket again, to find missing and damaged objects.',
  ),
  ofNode(
    'remote.log.storage.scrub.max.bytes.per.second',
    long(65_536),
    '8388608',
    'Most that the scrub of the bucket downloads, in the whole cluster. A request counts as at least 256 KiB.',
  ),
];
