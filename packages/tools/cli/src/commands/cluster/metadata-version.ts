import { RAISE_LEVEL_COMMAND } from '@moldau/base';
import { METADATA_VERSION } from '@moldau/metadata';
import { CliError, EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';

/** What each level that a cluster can be raised to enables. docs/reference/metadata-versions.md has the details. */
export const LEVELS: ReadonlyMap<number, string> = new Map([
  [
    19,
    'encrypted passwords of connectors, and users and teams that belong to a cluster file; first upgrade Connect workers',
  ],
]);

/** Each row repeats the level in force, because `-o jsonl` prints only rows. */
interface NodeRow {
  readonly nodeId: number;
  readonly role: 'controller' | 'broker';
  readonly level: number;
  /** null: the controller does not answer. */
  readonly minLevel: number | null;
  readonly maxLevel: number | null;
}

interface Levels {
  /** In force. */
  readonly level: number;
  readonly nodes: readonly NodeRow[];
  /** The highest level that all answering nodes support. */
  readonly common: number;
  /** The highest level that any node supports. */
  readonly newest: number;
}

/** Shows the level in force, what each node supports, and what the higher levels enable. */
export async function showLevels(context: Context): Promise<number> {
  const levels = await describeLevels(context);
  const { level, nodes, common, newest } = levels;
  const errors = nodes.filter(({ maxLevel }) => maxLevel === null).map(silenceOf);
  context.note(`${METADATA_VERSION} is at level ${level}`);
  noteEnabled(context, { level, wanted: newest });
  noteOldNodes(context, levels);
  if (common > level && errors.length === 0) context.note(`to raise it to ${common}: ${RAISE_LEVEL_COMMAND}`);
  return await context.show({
    kind: 'MetadataVersionList',
    items: nodes,
    errors,
    columns: [
      { header: 'NODE', value: (node) => node.nodeId, right: true },
      { header: 'ROLE', value: (node) => node.role },
      { header: 'LEVEL', value: (node) => node.level, right: true },
      { header: 'SUPPORTS', value: ({ minLevel, maxLevel }) => (maxLevel === null ? '?' : `${minLevel}-${maxLevel}`) },
    ],
  });
}

/** Raises the level, by default to the highest that all nodes support. @throws CliError, MoldauError */
export async function raiseLevel(context: Context, given: number | undefined): Promise<number> {
  const admin = await context.admin();
  const levels = await describeLevels(context);
  const { level, common, newest } = levels;
  const wanted = given ?? common;
  // The controller refuses a lower level, and names a node that is too old or silent. That comes before the question.
  await admin.updateFeatures(METADATA_VERSION, wanted, { ...context.call, validateOnly: true });
  if (given === undefined) noteOldNodes(context, levels);
  if (given === undefined && wanted === level && newest > level) {
    throw new CliError('FEATURE_UPDATE_FAILED', `${METADATA_VERSION} stays at level ${level}, because of older nodes`, {
      exitCode: EXIT.someFailed,
      hint: 'upgrade them; a broker that is gone for good is unregistered with npx moldau broker remove ID',
    });
  }
  let now = level;
  if (wanted === level) context.note(`${METADATA_VERSION} is already at level ${level}`);
  else {
    noteEnabled(context, { level, wanted });
    const what = `this raises ${METADATA_VERSION} from level ${level} to ${wanted}`;
    if (await context.mayChange(`${what}. There is no way back: it cannot be lowered, and older versions cannot run`)) {
      await admin.updateFeatures(METADATA_VERSION, wanted, context.call);
      now = wanted;
    }
  }
  return await context.show({
    kind: 'MetadataVersionChange',
    items: [{ levelBefore: level, level: now }],
    columns: [
      { header: 'BEFORE', value: (item) => item.levelBefore, right: true },
      { header: 'LEVEL', value: (item) => item.level, right: true },
    ],
  });
}

async function describeLevels(context: Context): Promise<Levels> {
  const described = await (await context.admin()).describeFeatures(context.call);
  const level = described.levels.find(({ name }) => name === METADATA_VERSION)?.level ?? 0;
  const nodes = described.nodes.map(({ nodeId, isController, supported }): NodeRow => {
    const { minLevel = null, maxLevel = null } = supported.find(({ name }) => name === METADATA_VERSION) ?? {};
    return { nodeId, role: isController ? 'controller' : 'broker', level, minLevel, maxLevel };
  });
  nodes.sort((left, right) => right.role.localeCompare(left.role) || left.nodeId - right.nodeId);
  const maxima = nodes.flatMap(({ maxLevel }) => maxLevel ?? []);
  return { level, nodes, common: Math.min(...maxima), newest: Math.max(...maxima) };
}

function noteEnabled(context: Context, { level, wanted }: { readonly level: number; readonly wanted: number }): void {
  for (let next = level + 1; next <= wanted; next++)
    context.note(`level ${next}: ${LEVELS.get(next) ?? 'see the changelog of the version that the nodes run'}`);
}

function noteOldNodes(context: Context, { nodes, newest }: Levels): void {
  const old = nodes.filter(({ maxLevel }) => maxLevel !== null && maxLevel < newest);
  if (old.length > 0)
    context.note(`for level ${newest}, first upgrade ${old.map(({ role, nodeId }) => `${role} ${nodeId}`).join(', ')}`);
}

function silenceOf({ role, nodeId }: NodeRow): JsonError {
  const message = `${role} ${nodeId} does not answer, so it is unknown which levels it supports`;
  return { code: 'FAILED', message, hint: 'start it, or remove it with npx moldau cluster quorum remove' };
}
