// Writes the page of all settings. It is committed, because the messages of nodes refer to it.
import { writeFileSync } from 'node:fs';
import { SETTINGS_PAGE, settingsPage } from '../../site/lists/settings.ts';

writeFileSync(SETTINGS_PAGE, settingsPage());
