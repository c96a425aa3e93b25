import type { TopicRef } from '../task/topic-ref.ts';
import type { Step } from './graph.ts';

/** Draws steps as a Mermaid flowchart. `checkName` has allowed no character in a name that could end its quotes. */
export function describeSteps(steps: readonly Step[]): string {
  const lines = ['flowchart TD'];
  const ids = new Map<string, string>();
  const shape = (text: string): string => {
    const known = ids.get(text);
    if (known !== undefined) return known;
    const id = `n${ids.size}`;
    ids.set(text, id);
    lines.push(`  ${id}${text}`);
    return id;
  };
  const topicShape = ({ name, isInternal }: TopicRef): string => shape(isInternal ? `[/"${name}"/]` : `[["${name}"]]`);
  for (const [index, { kind, inputs, source, sink, stores = [], globalStore }] of steps.entries()) {
    const id = `s${index}`;
    lines.push(`  ${id}("${kind}")`);
    if (source) lines.push(`  ${topicShape(source.topic)} --> ${id}`);
    for (const input of new Set(inputs)) lines.push(`  s${steps.indexOf(input)} --> ${id}`);
    for (const name of [...stores.map((store) => store.name), ...(globalStore ? [globalStore] : [])]) {
      lines.push(`  ${id} -.- ${shape(`[("${name}")]`)}`);
    }
    if (sink) lines.push(`  ${id} --> ${topicShape(sink)}`);
  }
  return `${lines.join('\n')}\n`;
}
