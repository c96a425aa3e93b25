import { Empty } from '../parts/states.tsx';

/** Takes the place of the schemas when the console knows no registry. */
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
