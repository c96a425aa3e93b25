import { defineSource } from '../../src/index.ts';
import { numbers } from './plugins.ts';

/** A source whose tasks have batch ids. */
export const isolating = defineSource({ ...numbers, isolatesOutages: true });
