import type { PageRun } from './page-run.ts';

const READY = /kafka (\S+) grpc (\S+)/;
/** How far a local cluster of one broker and one controller has its Kafka port from its first port. */
const KAFKA_PORT_DISTANCE = 4;

/** The addresses of a page, each with the one that the test's cluster has instead. */
export type Addresses = ReadonlyMap<string, string>;

/** Starts the page's block with `--port PORT` on free ports, and makes the page's later blocks use these. */
export async function startOnFreePorts(page: PageRun, port: number): Promise<Addresses> {
  const option = `--port ${port}`;
  const cluster = await page.start(option, { edit: (commands) => commands.replace(option, '--port 0') });
  const [, kafka = '', grpc = ''] = await cluster.says(READY);
  const addresses = new Map([
    [`127.0.0.1:${port}`, grpc],
    [`127.0.0.1:${port + KAFKA_PORT_DISTANCE}`, kafka],
  ]);
  useAddresses(page, addresses);
  return addresses;
}

export function useAddresses(page: PageRun, addresses: Addresses): void {
  for (const [shown, real] of addresses) page.replace(shown, real);
}
