import { Empty } from '../parts/states.tsx';

/** Takes the place of the connectors when the console knows no worker. */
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
