import { type ClusterImage, ownGroupTimes } from '@moldau/metadata';
import type { GroupSettings } from '../group-settings.ts';
import type { ModernGroupType } from './modern-records.ts';

/** What a coordinator tells the members of a group, and expects of them. */
export interface MemberTimes {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
}

/** Returns the times in force: the configs of the group, or else the settings of this broker. */
export function memberTimes(
  image: ClusterImage,
  settings: GroupSettings,
  { type, groupId }: { readonly type: ModernGroupType; readonly groupId: string },
): MemberTimes {
  const own = ownGroupTimes(image, groupId, type);
  const sessionTimeoutMs = own.sessionTimeoutMs ?? settings[`${type}SessionTimeoutMs`];
  const heartbeatIntervalMs = own.heartbeatIntervalMs ?? settings[`${type}HeartbeatIntervalMs`];
  // A member must be able to miss a heartbeat, whatever the settings are.
  return { sessionTimeoutMs, heartbeatIntervalMs: Math.min(heartbeatIntervalMs, Math.floor(sessionTimeoutMs / 3)) };
}
