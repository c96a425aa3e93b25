import { parseIsoTime, present } from '@moldau/base';

export function unixMsOf(isoTime: string): number {
  return present(parseIsoTime(isoTime), isoTime).unixMs;
}
