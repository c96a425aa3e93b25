import { CLIENT } from './client.ts';

export const SECURITY_CONTEXTS: Readonly<Record<string, string>> = {
  'guide/security': `${CLIENT}
    import { readFileSync } from 'node:fs';`,
};
