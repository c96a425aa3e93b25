/** Metadata that this version of Moldau cannot read. The node must not continue, because it would miss changes. */
export class MetadataError extends Error {
  override readonly name = 'MetadataError';
}
