import type { Logger } from '@moldau/base';
import type { Client } from '@moldau/client';
import type { Membership } from '../cluster/membership.ts';
import type { Plugin } from '../sdk/plugin.ts';
import type { ConfigStore } from '../storage/config-store.ts';
import type { OffsetStore } from '../storage/offset-store.ts';
import type { StatusStore } from '../storage/status-store.ts';
import type { LogLevels } from './loggers.ts';
import type { WorkerSettings } from './worker-settings.ts';

/** What the tasks and the routes of a worker share. */
export interface WorkerParts {
  readonly settings: WorkerSettings;
  readonly plugins: readonly Plugin[];
  readonly client: Client;
  readonly levels: LogLevels;
  /** Takes events of all levels. */
  readonly output: Logger;
  readonly logger: Logger;
  readonly configs: ConfigStore;
  readonly offsets: OffsetStore;
  readonly statuses: StatusStore;
  readonly membership: Membership;
}
