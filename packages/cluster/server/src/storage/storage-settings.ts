import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type ObjectStorage, type StorageSecret, storageSecret } from '@moldau/base';
import { nodeCrypto } from '@moldau/host';
import type { BucketOptions, CredentialSource } from '@moldau/s3';
import { allOf, BACKUP, ConfigError, demand, type Settings, SSE_ALGORITHMS, STORAGE_CONFIGS } from '@moldau/settings';

const ENABLE = 'remote.log.storage.system.enable';
const LOCATION = 'remote.log.storage.url';
const SECRETS = 'remote.log.storage.secrets';
const S3 = 'remote.log.storage.s3.';
const ENDPOINT = `${S3}endpoint`;
const KEY_ID = `${S3}access.key.id`;
const KEY_SECRET = `${S3}secret.access.key`;
const SOURCE = `${S3}credentials.source`;
const SSE_ALGORITHM = `${S3}sse.algorithm`;
const SSE_KEY = `${S3}sse.kms.key.id`;

/** A key is derived without stretching, so a secret must be too long to guess. */
const SECRET_LENGTH_MIN = 32;
/** Each registration of a broker names all of them. */
const SECRETS_MAX = 32;
const BUCKET_URL = /^(?=.{0,400}$)s3:\/\/([a-z\d][a-z\d.-]{1,61}[a-z\d])((?:\/[\w=-][\w=.-]*)*)\/?$/;

type Place = { readonly location: string } & (
  | { readonly directory: string }
  | { readonly directory?: never; readonly bucket: Omit<BucketOptions, 'timeoutMs'>; readonly prefix: string }
);

/** The object storage of a broker, before its store is opened. */
export type StorageConfig = Place & Pick<ObjectStorage, 'secrets' | 'tuning'> & { readonly timeoutMs: number };

/** Returns undefined without a bucket. No message quotes a value, which may hold a secret. @throws ConfigError */
export function storageConfig(settings: Settings): StorageConfig | undefined {
  if (!settings.flag(ENABLE)) {
    demand(settings.given(BACKUP) === undefined || !settings.flag(BACKUP), `${BACKUP}=true needs ${ENABLE}=true`);
    return undefined;
  }
  const [place, secrets] = allOf(
    () => placeOf(settings),
    () => secretsOf(settings.text(SECRETS) ?? ''),
  );
  const roundMs = settings.integer('remote.log.manager.task.interval.ms');
  return {
    ...place,
    secrets,
    timeoutMs: settings.integer('remote.log.storage.request.timeout.ms'),
    tuning: {
      roundMs,
      saveMs: roundMs,
      cacheBytes: settings.integer('remote.log.storage.cache.bytes'),
      garbageCollectionMs: settings.integer('remote.log.storage.sweep.interval.ms'),
      scrubMs: settings.integer('remote.log.storage.scrub.interval.ms'),
      scrubBytesPerSecond: settings.integer('remote.log.storage.scrub.max.bytes.per.second'),
    },
  };
}

/** Returns the given settings that have no effect, each with what it lacks. */
export function idleStorageSettings(settings: Settings): { setting: string; needs: string }[] {
  const needOf = (name: string): string | undefined => {
    if (!settings.flag(ENABLE)) return name === ENABLE ? undefined : `${ENABLE}=true`;
    if (name.startsWith(S3) && !settings.text(LOCATION)?.startsWith('s3:')) return `s3: in ${LOCATION}`;
    return name === `${S3}path.style.enable` && settings.text(ENDPOINT) === undefined ? ENDPOINT : undefined;
  };
  return STORAGE_CONFIGS.flatMap(({ name }) => {
    const needs = settings.given(name) === undefined ? undefined : needOf(name);
    return needs === undefined ? [] : [{ setting: name, needs }];
  });
}

function placeOf(settings: Settings): Place {
  const text = settings.text(LOCATION) ?? '';
  if (/^file:\/\/\/[^?#]+$/.test(text)) {
    try {
      const directory = path.resolve(fileURLToPath(text));
      return { location: pathToFileURL(directory).href, directory };
    } catch (cause) {
      throw new ConfigError(`${LOCATION} is not a valid file: URL. Write % as %25, and on Windows file:///C:/PATH`, {
        cause,
      });
    }
  }
  const [{ name, folder }, access] = allOf(
    () => bucketIn(text),
    () => accessOf(settings),
  );
  return { location: `s3://${name}${folder}`, prefix: `${folder}/`.slice(1), bucket: { name, ...access } };
}

function bucketIn(location: string): { name: string; folder: string } {
  const [, name, folder = ''] = BUCKET_URL.exec(location) ?? [];
  demand(
    name !== undefined,
    `${LOCATION} must be s3://BUCKET/PREFIX or file:///PATH. A prefix is optional, and has only letters, digits and / . _ = -`,
  );
  return { name, folder };
}

function accessOf(settings: Settings): Omit<BucketOptions, 'name' | 'timeoutMs'> {
  const [url, region, source, encryption] = allOf(
    () => endpointOf(settings),
    () => regionOf(settings),
    () => sourceOf(settings),
    () => encryptionOf(settings),
  );
  const arn = settings.text(`${S3}role.arn`);
  const role = arn === undefined ? undefined : { arn, sessionName: 'moldau', externalId: undefined };
  const isPathStyle = url !== undefined && settings.flag(`${S3}path.style.enable`);
  return { region, url, isPathStyle, credentials: { source, role }, encryption };
}

function endpointOf(settings: Settings): string | undefined {
  const url = settings.text(ENDPOINT);
  // DescribeConfigs shows this setting, so it must not have a password.
  if (url === undefined || (/^https?:\/\/[^@?#]+$/i.test(url) && URL.canParse(url))) return url;
  throw new ConfigError(`${ENDPOINT} must be an https: or http: URL, and the key belongs in ${KEY_ID}`);
}

function regionOf(settings: Settings): string {
  const region = settings.text(`${S3}region`) ?? '';
  demand(/^[\w-]+$/.test(region), `${S3}region must be the name of a region, such as eu-west-1`);
  return region;
}

function encryptionOf(settings: Settings): BucketOptions['encryption'] {
  const kmsKeyId = settings.text(SSE_KEY)?.trim();
  const algorithm = SSE_ALGORITHMS.find((each) => each === settings.text(SSE_ALGORITHM));
  if (kmsKeyId === undefined) return algorithm && { algorithm };
  const [withKey] = allOf(
    () => {
      demand(algorithm !== 'AES256', `${SSE_KEY} needs ${SSE_ALGORITHM}=aws:kms or aws:kms:dsse`);
      return algorithm ?? 'aws:kms';
    },
    () => demand(/^[!-~]+$/.test(kmsKeyId), `${SSE_KEY} must be the id, alias or ARN of a key`),
  );
  return { algorithm: withKey, kmsKeyId };
}

function sourceOf(settings: Settings): BucketOptions['credentials']['source'] {
  // A value from a file often ends with a line break.
  const [id, secret] = [KEY_ID, KEY_SECRET].map((name) => settings.text(name)?.trim());
  if (id === undefined && secret === undefined) return settings.text(SOURCE) as CredentialSource;
  const [accessKeyId, secretAccessKey] = [id ?? '', secret ?? ''];
  allOf(
    () => demand(accessKeyId !== '' && secretAccessKey !== '', `${KEY_ID} and ${KEY_SECRET} need each other`),
    () => demand(/^[!-~]*$/.test(accessKeyId), `${KEY_ID} must be ASCII without spaces`),
    () => demand(!id || settings.given(SOURCE) === undefined, `${KEY_ID} and ${SOURCE} are both set: remove one`),
  );
  return { accessKeyId, secretAccessKey };
}

function secretsOf(list: string): StorageSecret[] {
  const texts = list.split(',').map((text) => text.trim());
  // Two secrets on two lines would otherwise become a third one.
  if (texts.length > SECRETS_MAX || texts.some((text) => text.length < SECRET_LENGTH_MIN || /\s/.test(text))) {
    throw new ConfigError(
      `${SECRETS} must have 1 to ${SECRETS_MAX} secrets, separated by commas, each of at least ${SECRET_LENGTH_MIN} characters without spaces. Make one with: openssl rand -base64 32`,
    );
  }
  const secrets = texts.map((text) => storageSecret(nodeCrypto, text));
  if (new Set(secrets.map(({ id }) => id)).size === secrets.length) return secrets;
  throw new ConfigError(`${SECRETS} has two secrets with the same id: remove the newer one`);
}
