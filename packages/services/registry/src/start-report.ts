import { type Logger, nameSlip, shortened } from '@moldau/base';
import { withheldMetadata } from './core/data-contract.ts';
import type { RegistryState } from './core/registry-state.ts';
import { configWarnings } from './core/settings.ts';
import type { Submissions } from './submissions.ts';

const REASON_LENGTH_MAX = 1_000;

/** Logs what is stored and cannot be used. It parses one schema at a time, so the checks of requests run in between. */
export async function reportStored(
  state: RegistryState,
  submissions: Submissions,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  for (const [subject, config] of state.configs)
    for (const reason of configWarnings(config)) logger.warn('registry.ignored', { subject, reason });
  for (const subject of state.subjects()) {
    const reason = nameSlip('subject', subject);
    if (reason !== undefined) logger.warn('registry.subject_unmatched', { subject, reason });
  }
  const versions = state.subjects().flatMap((subject) => state.versions(subject));
  let unreadable = 0;
  for (const stored of versions) {
    const reasons = [...withheldMetadata(stored), ...(await submissions.gapsOf(stored, signal))];
    if (reasons.length === 0) continue;
    unreadable++;
    const { subject, version, id } = stored;
    const reason = shortened(reasons.join(' '), REASON_LENGTH_MAX);
    logger.warn('registry.schema_unreadable', { subject, version, id, reason });
  }
  logger.info('registry.schemas_checked', { versions: versions.length, unreadable });
}
