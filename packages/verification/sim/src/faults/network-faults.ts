import { pick } from '../pick.ts';
import { brokerAddress, brokerHost } from '../world/names.ts';
import { type Fault, type FaultContext, hosts } from './fault.ts';

/** Share of partitions that cut one host off from all others instead of from one. */
const ISOLATION_SHARE = 0.4;

/** Probability that a message breaks its connection: from an occasional break to connections that hardly live. */
const LOSSES = [0.001, 0.01, 0.1];

/** Two hosts, or one host and all others, cannot reach each other. */
export const partition: Fault = {
  kind: 'partition',
  strike: (context) => cut(context, false),
};

/** Messages are lost in one direction only. */
export const oneWayPartition: Fault = {
  kind: 'one-way-partition',
  strike: (context) => cut(context, true),
};

/** A link with intercontinental latency and low bandwidth. */
export const slowLink: Fault = {
  kind: 'slow-link',
  strike(context) {
    const { world, random, healLater } = context;
    const pair = twoHosts(context);
    if (pair === undefined) return false;
    const startMs = random.between(5, 100);
    const quality = { startMs, endMs: startMs * 2, bytesPerMs: random.between(100, 10_000) };
    world.network.setQuality(...pair, quality);
    healLater(() => world.network.restoreQuality(...pair));
    return true;
  },
};

/** Messages on one link, or on all links of one host, often break their connection. */
export const lossyLink: Fault = {
  kind: 'lossy-link',
  strike(context) {
    const { world, random, healLater } = context;
    const pair = twoHosts(context);
    if (pair === undefined) return false;
    const [one, other] = pair;
    const others = random.chance(ISOLATION_SHARE) ? hosts(context).filter((host) => host !== one) : [other];
    const resetProbability = LOSSES[Math.floor(random.between(0, LOSSES.length))] ?? 0;
    for (const each of others) world.network.setQuality(one, each, { resetProbability });
    healLater(() => {
      for (const each of others) world.network.restoreQuality(one, each);
    });
    return true;
  },
};

/** A broker gets no new metadata, while its heartbeats and calls still work. */
export const metadataLag: Fault = {
  kind: 'metadata-lag',
  strike({ world, random, healLater }) {
    const brokerId = pick(random, world.brokers.keys());
    if (brokerId === undefined) return false;
    healLater(world.feeds.holdBack(brokerId));
    return true;
  },
};

/** Connections between two hosts break. They can reconnect at once. */
export const reset: Fault = {
  kind: 'reset',
  strike(context) {
    const pair = twoHosts(context);
    if (pair === undefined) return false;
    context.world.network.reset(...pair);
    return true;
  },
};

/** The clients lose their connections to a broker, and its gRPC address leads them to another one, or is unknown. */
export const wrongName: Fault = {
  kind: 'wrong-name',
  strike({ world, random, clients, healLater }) {
    const [named, reached] = [pick(random, world.brokers.keys()), pick(random, world.brokers.keys())];
    if (named === undefined || reached === undefined) return false;
    const name = { address: brokerAddress(named), leadsTo: reached === named ? undefined : brokerAddress(reached) };
    for (const { host } of clients) {
      healLater(world.network.misresolve(host, name));
      world.network.reset(host, brokerHost(named));
    }
    return true;
  },
};

function cut(context: FaultContext, oneWay: boolean): boolean {
  const { world, random, healLater } = context;
  const pair = twoHosts(context);
  if (pair === undefined) return false;
  const [one, other] = pair;
  const others = random.chance(ISOLATION_SHARE) ? hosts(context).filter((host) => host !== one) : [other];
  // Picks the direction that a one-way cut drops.
  const isHeard = random.chance(0.5);
  const links = others.map((each): [string, string] => (isHeard ? [one, each] : [each, one]));
  for (const link of links) world.network.partition(...link, { oneWay });
  healLater(() => {
    for (const link of links) world.network.heal(...link, { oneWay });
  });
  return true;
}

function twoHosts(context: FaultContext): [string, string] | undefined {
  const all = hosts(context);
  const one = pick(context.random, all);
  const other = pick(
    context.random,
    all.filter((host) => host !== one),
  );
  return one === undefined || other === undefined ? undefined : [one, other];
}
