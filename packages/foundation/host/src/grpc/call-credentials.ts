import { CallCredentials, Metadata } from '@grpc/grpc-js';
import { authorizationFailure } from '@moldau/base';
import { toTransportError } from './close-reason.ts';

export const AUTHORIZATION_HEADER = 'authorization';

/** Makes grpc-js hold each call back until `authorization` has returned its header. */
export function callCredentials(authorization: () => Promise<string>): CallCredentials {
  return CallCredentials.createFromMetadataGenerator((_, done) => {
    metadataOf(authorization).then(
      (metadata) => done(null, metadata),
      (error: unknown) => done(toTransportError(authorizationFailure(error))),
    );
  });
}

async function metadataOf(authorization: () => Promise<string>): Promise<Metadata> {
  const value = await authorization();
  // The error of grpc-js would contain the secret.
  if (/[^ -~]/.test(value)) throw new Error('they contain a character that is not printable ASCII');
  const metadata = new Metadata();
  metadata.set(AUTHORIZATION_HEADER, value);
  return metadata;
}
