import { Empty } from '../parts/states.tsx';

/** The notice that replaces the pages of schemas if no schema registry is configured. */
export function NoRegistry() {
  return (
    <div class="card">
      <Empty title="No schema registry is configured">
        Start one with <code>moldau registry</code>, and give its address to the console:{' '}
        <code>moldau console --registry URL</code>.
      </Empty>
    </div>
  );
}
