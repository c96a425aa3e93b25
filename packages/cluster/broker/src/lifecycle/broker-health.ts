import { type BrokerEpoch, durationText } from '@moldau/base';
import { RECOVERY_ADVICE } from '@moldau/metadata';
import type { ControllerLink } from '../controller-link/controller-link.ts';
import type { MetadataObserver } from '../controller-link/metadata-observer.ts';
import type { OfflineDirectory } from '../partitions/directories/data-directories.ts';

/** One condition for the readiness of a broker. */
export interface BrokerHealthFact {
  readonly name: 'registration' | 'unfenced' | 'metadata' | 'logs' | 'replicas';
  readonly ok: boolean;
  readonly detail: string;
  /** Set if every running broker lacks replicas, and this one lacks the fewest. */
  readonly isLastResort?: boolean;
}

/** Returns the conditions that must hold before clients are sent to a broker. */
export function brokerHealth(of: {
  /** Undefined while the broker is not registered. */
  readonly brokerEpoch: BrokerEpoch | undefined;
  readonly fenced: boolean;
  /** Whether the broker acts on its metadata. */
  readonly isActive: boolean;
  readonly observer: Pick<MetadataObserver, 'image' | 'lag' | 'rejection'>;
  readonly link: Pick<ControllerLink, 'active' | 'lacksQuorum' | 'refusal'>;
  readonly offlineDirectories: readonly OfflineDirectory[];
  readonly onlineDirectories: readonly { readonly path: string; readonly stalledMs: number | undefined }[];
}): readonly BrokerHealthFact[] {
  const { brokerEpoch, fenced, isActive, offlineDirectories } = of;
  const { image, lag, rejection } = of.observer;
  const registered = brokerEpoch !== undefined;
  const { active, lacksQuorum, refusal } = of.link;
  const state = registered ? `broker epoch ${brokerEpoch}` : 'looking for the controller';
  const troubles = [
    ...offlineDirectories.map(({ directoryId, path, reason }) => `${path || directoryId}: ${reason}`),
    ...of.onlineDirectories.flatMap(({ path, stalledMs }) =>
      stalledMs === undefined ? [] : `${path}: stalled for ${durationText(stalledMs)}`,
    ),
  ];
  return [
    {
      name: 'registration',
      // Records flow without controllers, so a registered broker stays ready if they are absent or have another history.
      // Both hit all brokers at once, and a service that routes by readiness would have none left for new clients.
      ok: registered,
      detail: refusal ?? (lacksQuorum ? `${state}; no controller is active: ${RECOVERY_ADVICE}` : state),
    },
    {
      name: 'unfenced',
      ok: !fenced,
      detail: fenced ? 'fenced by the controller' : 'unfenced',
    },
    {
      name: 'metadata',
      // Without an active controller of its history, the broker misses no metadata.
      ok: isActive && (rejection === undefined || active === undefined),
      detail: rejection ?? `applied up to ${image.offset}, ${lag} behind`,
    },
    {
      name: 'logs',
      // A stall leaves the broker ready: storage that all brokers share would otherwise make all of them unready.
      ok: offlineDirectories.length === 0,
      detail: troubles.join('; ') || 'recovered',
    },
  ];
}
