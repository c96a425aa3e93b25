import type { fromEnv } from '@aws-sdk/credential-providers';
import { printable } from '@moldau/base';
import type { RequestHandler } from './request-handler.ts';
import { rejectionOf, S3Error } from './s3-error.ts';

/** `default` tries the others in this order. `web-identity` is IRSA, and `container` is ECS or Pod Identity. */
export const CREDENTIAL_SOURCES = [
  'default',
  'environment',
  'profile',
  'web-identity',
  'container',
  'instance',
] as const;
export type CredentialSource = (typeof CREDENTIAL_SOURCES)[number];

export interface CredentialOptions {
  /** A fixed key, or where this machine has its credentials. */
  readonly source:
    | CredentialSource
    | { readonly accessKeyId: string; readonly secretAccessKey: string; readonly sessionToken?: string };
  /** Default: that of AWS_PROFILE, else `default`. */
  readonly profile?: string | undefined;
  /** A role that is assumed with those credentials. */
  readonly role?:
    | { readonly arn: string; readonly sessionName: string; readonly externalId: string | undefined }
    | undefined;
  /** Default: the region of the bucket. */
  readonly stsRegion?: string | undefined;
}

type Provider = ReturnType<typeof fromEnv>;

/** Returns what gets credentials. The client of the SDK keeps them, and calls it again before they expire. */
export async function credentialProvider(
  { source, profile, role, stsRegion }: CredentialOptions,
  { region, requestHandler }: { readonly region: string; readonly requestHandler: RequestHandler },
): Promise<Provider> {
  const sdk = await import('@aws-sdk/credential-providers');
  const clientConfig = { region: stsRegion ?? region, requestHandler };
  // Tools write new keys into the files of the profiles.
  const options = { clientConfig, ignoreCache: true, ...(profile !== undefined && { profile }) };
  const sources: Record<CredentialSource, () => Provider> = {
    default: () => sdk.fromNodeProviderChain(options),
    environment: () => sdk.fromEnv(),
    profile: () => sdk.fromIni(options),
    'web-identity': () => sdk.fromTokenFile(options),
    container: () => sdk.fromHttp(),
    instance: () => sdk.fromInstanceMetadata(),
  };
  const create = (): Provider => {
    const masterCredentials = typeof source === 'string' ? sources[source]() : async () => ({ ...source });
    if (role === undefined) return masterCredentials;
    const params = { RoleArn: role.arn, RoleSessionName: role.sessionName, ExternalId: role.externalId };
    return sdk.fromTemporaryCredentials({ masterCredentials, params, clientConfig });
  };
  let provider: Provider | undefined;
  return async () => {
    try {
      provider ??= create();
      return await provider();
    } catch (error) {
      const rejection = rejectionOf(error);
      const why = rejection ? `STS answered ${rejection.status} ${rejection.code}` : printable(String(error));
      // A metadata service that is late looks like a machine that has none.
      throw new S3Error(`There are no credentials for S3 (${why}).`, { isTransient: rejection?.isTransient ?? true });
    }
  };
}
