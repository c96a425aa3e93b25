/**
 * Tries the outside addresses of brokers. A broker that nobody reaches still follows the others and becomes ready. So
 * a missing DNS record or a wrong certificate would otherwise be rolled out to all brokers.
 */
import { once } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';
import type { BrokerDescription } from '@moldau/client';

const TIMEOUT_MS = 5000;

export class Addresses {
  readonly #certificates: () => tls.SecureContextOptions | undefined;
  /** The runs of brokers that have answered. Each is asked only until then. */
  #proven: ReadonlySet<string> = new Set();

  constructor(certificates: () => tls.SecureContextOptions | undefined) {
    this.#certificates = certificates;
  }

  /** Returns what is wrong with the address of a running broker, by its id. */
  async faults(brokers: readonly BrokerDescription[]): Promise<ReadonlyMap<number, string>> {
    const runOf = ({ brokerId, brokerEpoch }: BrokerDescription): string => `${brokerId}/${brokerEpoch}`;
    const running = brokers.filter(({ fenced }) => !fenced);
    const asked = running.filter((each) => !this.#proven.has(runOf(each)));
    const results = await Promise.allSettled(asked.map(({ grpcAddress }) => this.#dial(grpcAddress)));
    const faults = new Map<number, string>();
    for (const [index, { brokerId, grpcAddress }] of asked.entries()) {
      const result = results[index];
      if (result?.status === 'rejected') faults.set(brokerId, `${grpcAddress} (${result.reason})`);
    }
    this.#proven = new Set(running.filter(({ brokerId }) => !faults.has(brokerId)).map(runOf));
    return faults;
  }

  async #dial(address: string): Promise<void> {
    const url = new URL(`grpc://${address}`);
    const target = { host: url.hostname.replace(/^\[|\]$/g, ''), port: Number(url.port) };
    const certificates = this.#certificates();
    const servername = net.isIP(target.host) === 0 ? target.host : '';
    const socket = certificates
      ? tls.connect({ ...target, ...certificates, servername, allowPartialTrustChain: true, ALPNProtocols: ['h2'] })
      : net.connect(target);
    socket.setTimeout(TIMEOUT_MS, () => socket.destroy(new Error('no answer')));
    try {
      await once(socket, certificates ? 'secureConnect' : 'connect');
    } finally {
      socket.destroy();
    }
  }
}
