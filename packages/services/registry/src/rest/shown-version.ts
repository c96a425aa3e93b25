import { contextOf, qualified, type SchemaVersion } from '@moldau/registry-client';
import { withheldMetadata } from '../core/data-contract.ts';
import type { Version } from '../core/registry-state.ts';
import type { Call } from './route.ts';

/** Returns what the API shows of a version. */
export function shownVersion({ request }: Call, version: Version): SchemaVersion {
  const { isForeign: _isForeign, encrypted: _encrypted, ...shown } = version;
  request.warn(...withheldMetadata(version));
  request.warnOfSlip(version.subject);
  return shown;
}

/** Like {@link shownVersion}, in the `format` and the `referenceFormat` of the request. */
export async function formatVersion(call: Call, version: Version): Promise<SchemaVersion> {
  const { request, submissions, signal } = call;
  const format = request.choice('format', ['serialized', 'resolved']);
  const context = request.choice('referenceFormat', ['qualified']) && contextOf(version.subject);
  return {
    ...shownVersion(call, version),
    schema: format ? await submissions.formatted(version, format, signal) : version.schema,
    references: version.references.map((each) =>
      context ? { ...each, subject: qualified(each.subject, context) } : each,
    ),
  };
}
