/** `node --import=preload.ts?bug=NAME` plants the bug before the program loads. */
import { present } from '@moldau/base';
import { plant } from './plant.ts';

plant(present(new URL(import.meta.url).searchParams.get('bug') ?? undefined, 'the name of a bug'));
