import type { FlowNode } from '@moldau/console';
import { Icon } from '../parts/icon.tsx';
import { queryOf } from '../state/address.ts';

export function flowLink(nodeId: string): string {
  return `#/flow${queryOf({ from: nodeId })}`;
}

/** A link from the page of a topic, a group or a program to its node in the flow graph. */
export function FlowLink({ kind, name }: Pick<FlowNode, 'kind' | 'name'>) {
  return (
    <a class="button" href={flowLink(`${kind}:${name}`)}>
      <Icon name="flow" />
      Show in flow
    </a>
  );
}
