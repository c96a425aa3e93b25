/** What a page gets from its address. */
export interface PageProps {
  /** The name at the first `*` of the route; empty if it has none. */
  readonly name: string;
  readonly query: URLSearchParams;
}
