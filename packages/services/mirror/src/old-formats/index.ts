/** What mirrors have left in a cluster below level 18 of `metadata.version`, and how it becomes today's state. */
export { removeGroupFence } from './closed-groups.ts';
export { finishRecreations } from './topic-templates.ts';
export { markOffsets } from './unmarked-offsets.ts';
