/** A topology cannot be built, or does not fit the topics of the cluster. The message says what to change. */
export class TopologyError extends Error {
  override readonly name = 'TopologyError';
}
