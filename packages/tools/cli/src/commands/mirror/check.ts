import { printable } from '@moldau/base';
import { compareClusters, newLink, readLink } from '@moldau/mirror';
import type { MirrorDifference } from '@moldau/proto';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { write } from '../../io.ts';
import { openRegistries } from './registries.ts';
import { DEFAULT_SCOPE, type ScopeOptions, scopeOf } from './scope.ts';
import { openSource, openTarget, reachSource } from './source.ts';

/** Checks a stored mirror, or without a name the one that `mirror create` would make of these options. */
export async function checkMirror(context: Context, name: string | undefined, options: ScopeOptions): Promise<number> {
  const target = await openTarget(context);
  const stored = name === undefined ? undefined : await readLink(target, name, context.call);
  const { client, named } = await openSource(context, options, stored);
  await using source = client;
  const clusters = { source, target, registries: openRegistries(context, target, options) };
  await reachSource(context, source);
  const scope = scopeOf(options);
  const wanted = { name: 'NAME', ...named, ...DEFAULT_SCOPE, ...scope, bytesPerSecondMax: 0 };
  const link = stored === undefined ? await newLink(clusters, wanted, context.call) : { ...stored, ...scope };
  const items = await compareClusters(clusters, link, context.call);
  if (context.options.output !== 'table') await context.show({ kind: 'MirrorDifferenceList', items, columns: [] });
  else if (items.length === 0) context.note('no differences were found');
  else {
    const lines = items.map(({ kind, message, remedy }) => `${kind}: ${printable(message)}\n  ${printable(remedy)}\n`);
    await write(context.io.stdout, lines.join(''));
  }
  return items.length === 0 ? EXIT.done : EXIT.no;
}

export function noteDifferences(context: Context, differences: readonly MirrorDifference[]): void {
  for (const { kind, message } of differences) context.note(`${kind}: ${message}`);
  if (differences.length > 0) context.note('moldau mirror check shows what to do about these differences');
}
