import { Empty } from '../parts/states.tsx';

/** The notice that replaces the pages of connectors if no Connect worker is configured. */
export function NoConnect() {
  return (
    <div class="card">
      <Empty title="No Connect worker is configured">
        Start one with <code>moldau connect worker</code>, and give its address to the console:{' '}
        <code>moldau console --connect URL</code>.
      </Empty>
    </div>
  );
}
