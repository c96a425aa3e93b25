import type { Endpoint } from './sim-connection.ts';
import { type Accept, type DialResult, dial } from './sim-listener.ts';
import type { SimNetwork } from './sim-network.ts';

/**
 * Time after which a channel gives up an unanswered dial, as in the real channels. The next call then starts another
 * one.
 */
export const DIAL_MS_MAX = 5_000;

type Connected = Exclude<DialResult, string>;

/**
 * Opens a connection for calls and streams. It is established when the server has sent its HTTP/2 settings, which needs
 * a running process: the kernel also accepts connections for a stopped one. So a dial may hang before or after the TCP
 * handshake.
 */
export function dialChannel(
  network: SimNetwork,
  client: Endpoint,
  address: string,
  tell: (result: DialResult) => void,
): void {
  let isOver = false;
  const end = (result: DialResult): void => {
    if (isOver) {
      // The server accepted after the caller had given up.
      if (typeof result !== 'string') result.connection.reset();
      return;
    }
    isOver = true;
    timer.cancel();
    if (result === 'silent') network.onHungDial();
    tell(result);
  };
  const timer = client.life.after(network.dialMsMax, 'timer', () => {
    client.life.after(0, 'afterPoll', () => end('silent'), { ordered: true });
  });
  dial(network, client, address, (result) => {
    if (typeof result === 'string') end(result);
    else greet(network, client, result, end);
  });
}

function greet(
  network: SimNetwork,
  client: Endpoint,
  standing: Connected & { readonly accept: Accept },
  end: (result: DialResult) => void,
): void {
  const { serverLife, serverHost } = standing.connection;
  const arrive = (result: DialResult): void => {
    const come = (): void => {
      client.life.after(network.latencyMs(serverHost, client.host), 'io', () => {
        // The connection may have broken while the settings were on their way. Nobody would report that later.
        end(typeof result === 'string' || result.connection.usable ? result : 'lost');
      });
    };
    if (network.isCut(serverHost, client.host)) network.whenHealed(serverHost, client.host, come);
    else come();
  };
  const forget = serverLife.onEnd(() => arrive('lost'));
  serverLife.after(0, 'io', () => {
    forget();
    arrive(standing.connection.usable ? standing : 'lost');
  });
}
