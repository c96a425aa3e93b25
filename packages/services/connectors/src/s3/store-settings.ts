import { type ConfigField, type ConfigOf, type ConfigProblems, field, type TaskContext } from '@moldau/connect';
import { Bucket, type BucketOptions, type CredentialSource } from '@moldau/s3';
import { checkUrl } from '../services/connection.ts';
import { patternCheck } from '../services/setting-checks.ts';
import { Store } from './store.ts';

const MIB = 1024 * 1024;
const ALGORITHMS = ['', 'AES256', 'aws:kms', 'aws:kms:dsse'] as const;
const ACLS = [
  '',
  'private',
  'public-read',
  'public-read-write',
  'authenticated-read',
  'aws-exec-read',
  'bucket-owner-read',
  'bucket-owner-full-control',
] as const;

type TextName =
  | `s3.${'bucket.name' | 'region' | 'sse.kms.key.id' | 'sse.customer.key'}`
  | `aws.${'access.key.id' | 'secret.access.key' | 'session.token' | 'profile' | 'sts.region'}`
  | `aws.role.${'arn' | 'session.name' | 'external.id'}`
  | 'store.url'
  | 'topics.dir';

type StoreFields = Record<TextName, ConfigField<string>> &
  Record<'rotate.bytes' | 'buffer.bytes' | 'request.timeout.ms', ConfigField<number>> &
  Record<
    's3.path.style.access.enabled' | 'enable.conditional.writes' | 'parquet.debezium.times',
    ConfigField<boolean>
  > & {
    's3.ssea.name': ConfigField<(typeof ALGORITHMS)[number]>;
    's3.acl.canned': ConfigField<(typeof ACLS)[number]>;
  };

export type StoreConfig = ConfigOf<StoreFields>;

/** The check of a credential, which becomes part of a header. */
const CREDENTIAL = patternCheck(/^[!-~]+$/, 'ASCII without spaces');
const REGION = patternCheck(/^[\w-]+$/, 'the name of a region');
const OPTIONAL = { default: '', lenient: true } as const;
const sts = (name: string): string[] => [`s3.credentials.provider.sts.${name}`];

/** The settings that the sink has under both of its names. */
export const STORE_FIELDS: Readonly<StoreFields> = {
  's3.bucket.name': field.string({
    doc: 'The bucket. It must exist.',
    check: patternCheck(/^(?!.*\.\.)[a-z\d][a-z\d.-]{1,61}[a-z\d]$/i, 'the name of a bucket'),
  }),
  's3.region': field.string({ default: 'us-east-1', doc: 'The region of the bucket.', check: REGION }),
  'store.url': field.string({ default: '', doc: 'URL of another store than AWS.', check: checkUrl('https', 'http') }),
  's3.path.style.access.enabled': field.boolean({
    default: true,
    lenient: true,
    doc: 'Whether the name of the bucket goes into the path of `store.url`, and not before its host.',
  }),
  'aws.access.key.id': field.string({
    default: '',
    doc: 'The access key. Default: the credentials of the worker.',
    check: CREDENTIAL,
  }),
  'aws.secret.access.key': field.password({ default: '', doc: 'Its secret.' }),
  'aws.session.token': field.password({ default: '', doc: 'The token of a temporary key.', check: CREDENTIAL }),
  'aws.profile': field.string({ ...OPTIONAL, doc: "A profile in the worker's files of AWS." }),
  'aws.role.arn': field.string({ ...OPTIONAL, aliases: sts('role.arn'), doc: 'A role that the task assumes.' }),
  'aws.role.session.name': field.string({
    default: 'moldau',
    aliases: sts('role.session.name'),
    doc: 'The name of its sessions.',
  }),
  'aws.role.external.id': field.password({
    ...OPTIONAL,
    aliases: sts('role.external.id'),
    doc: 'The id that the role demands.',
  }),
  'aws.sts.region': field.string({
    ...OPTIONAL,
    aliases: sts('region'),
    doc: 'The region of STS. Default: `s3.region`.',
    check: REGION,
  }),
  's3.ssea.name': field.choice(ALGORITHMS, { ...OPTIONAL, doc: 'The encryption that each upload asks for.' }),
  's3.sse.kms.key.id': field.string({ ...OPTIONAL, doc: 'The key of KMS. It implies `aws:kms`.', check: CREDENTIAL }),
  's3.sse.customer.key': field.password({
    ...OPTIONAL,
    doc: 'Your own key for the encryption (SSE-C).',
    check: patternCheck(/^[a-z\d+/]{43}=$/i, '32 bytes in base64'),
  }),
  's3.acl.canned': field.choice(ACLS, { ...OPTIONAL, doc: 'The ACL of the objects.' }),
  'enable.conditional.writes': field.boolean({
    default: true,
    lenient: true,
    doc: 'Whether uploads have `If-None-Match`. Without it the task looks for each name first.',
  }),
  'topics.dir': field.string({
    default: 'topics',
    doc: 'The beginning of the names of all objects.',
    check: patternCheck(
      /^(?=.{0,400}$)([\w=-][\w=.-]*(\/|$))*$/,
      'a relative path of at most 400 letters, digits and the characters . _ = -',
    ),
  }),
  'parquet.debezium.times': field.boolean({
    default: true,
    doc: "Whether Debezium's dates and times get those types of Parquet. Otherwise they stay numbers and text.",
  }),
  'rotate.bytes': field.int({
    default: 16 * MIB,
    min: 1,
    max: 256 * MIB,
    doc: 'Bytes before compression after which an object is uploaded.',
  }),
  'buffer.bytes': field.int({
    default: 32 * MIB,
    min: 1,
    doc: 'Bytes that a task holds for all partitions. Above them it uploads its largest object.',
  }),
  'request.timeout.ms': field.int({ default: 60_000, min: 1, doc: 'Time in ms for one request to S3.' }),
};

/** Rejects settings that lack or contradict one another. */
export function checkStore(config: StoreConfig, source: CredentialSource): ConfigProblems {
  const has = (name: TextName): boolean => config[name] !== '';
  const hasKey = has('aws.access.key.id');
  const algorithm = config['s3.ssea.name'];
  if (hasKey !== has('aws.secret.access.key') || (has('aws.session.token') && !hasKey))
    return { 'aws.access.key.id': 'A key and its secret need each other, and a token needs both.' };
  if (has('aws.profile') && (hasKey || !['default', 'profile'].includes(source)))
    return { 'aws.profile': 'The credentials come from elsewhere, so the profile would have no effect.' };
  if (has('aws.role.external.id') && !has('aws.role.arn')) return { 'aws.role.external.id': 'It needs aws.role.arn.' };
  if (has('s3.sse.customer.key') && (has('s3.sse.kms.key.id') || algorithm.startsWith('aws:kms')))
    return { 's3.sse.customer.key': 'Use either your own key or KMS.' };
  return has('s3.sse.kms.key.id') && algorithm === 'AES256'
    ? { 's3.sse.kms.key.id': 'It needs s3.ssea.name=aws:kms.' }
    : {};
}

/** Opens the bucket of a task. A key in the configuration goes before `source`. */
export async function openStore(context: TaskContext<StoreConfig>, source: CredentialSource): Promise<Store> {
  const { config, signal } = context;
  const given = (name: TextName): string | undefined => config[name] || undefined;
  const {
    'aws.access.key.id': accessKeyId,
    'aws.secret.access.key': secretAccessKey,
    'aws.session.token': sessionToken,
  } = config;
  // Whoever may create connectors would otherwise get the rights of the machine.
  if (accessKeyId === '' && !context.allowsCloudCredentials)
    throw new Error(
      'The connector has no key. Set aws.access.key.id, or start the worker with --allow-cloud-credentials.',
    );
  const { 'aws.role.arn': arn, 'aws.role.session.name': sessionName, 's3.sse.customer.key': customerKey } = config;
  const [url, kmsKeyId, profile] = [given('store.url'), given('s3.sse.kms.key.id'), given('aws.profile')];
  const algorithm = config['s3.ssea.name'] || (kmsKeyId === undefined ? undefined : 'aws:kms');
  // The default chain would pass over a misspelled profile, and take the role of the machine.
  const own = profile === undefined ? source : 'profile';
  const options: BucketOptions = {
    name: config['s3.bucket.name'],
    region: config['s3.region'],
    url,
    isPathStyle: url !== undefined && config['s3.path.style.access.enabled'],
    credentials: {
      source: accessKeyId === '' ? own : { accessKeyId, secretAccessKey, sessionToken },
      profile,
      role: arn === '' ? undefined : { arn, sessionName, externalId: given('aws.role.external.id') },
      stsRegion: given('aws.sts.region'),
    },
    encryption: customerKey === '' ? algorithm && { algorithm, kmsKeyId } : { customerKey },
    acl: config['s3.acl.canned'] || undefined,
    timeoutMs: config['request.timeout.ms'],
    signal,
  };
  return new Store(context, await Bucket.open(options), options);
}
