import { MoldauError } from '@moldau/client';

/** The refusal of a Moldau cluster that has no records of mirrors. */
export function tooOldError(which: 'this cluster' | 'the source'): MoldauError {
  const message = `${which} is too old for a mirror: upgrade its nodes, and run moldau cluster metadata-version raise there`;
  return new MoldauError('UNSUPPORTED_VERSION', message);
}
