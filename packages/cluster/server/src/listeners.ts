import { demand, eachOf, type Faults, LISTENER_PREFIX, listenerPrefix, type Settings } from '@moldau/settings';
import { type Address, formatAddress, isWildcard, parseAddress } from './address.ts';

/** Roles of a node. Each has one gRPC listener, for the other processes of Moldau. */
export type Role = 'broker' | 'controller';

const PROTOCOLS = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const;
type SecurityProtocol = (typeof PROTOCOLS)[number];

/** Address to listen on, and the address that other machines connect to. */
export interface ListenerConfig {
  /** In capitals. */
  readonly name: string;
  readonly protocol: SecurityProtocol;
  readonly listen: Address;
  /** Undefined: the address that the server listens on, which for port 0 is known only then. */
  readonly advertised: string | undefined;
}

export interface Listeners {
  readonly roles: ReadonlyMap<Role, ListenerConfig>;
  /** For Kafka clients in different networks (KIP-103), in the order of the setting. It may be empty. */
  readonly kafka: readonly ListenerConfig[];
  readonly admin: ListenerConfig;
}

/** Names of the gRPC listeners. */
const ROLES: ReadonlyMap<string, Role> = new Map([
  ['GRPC', 'broker'],
  ['CONTROLLER', 'controller'],
]);

const ADMIN = 'ADMIN';
/** Stands for an address with a fault, and causes no further one. So the rest of its listener is still checked. */
const HARMLESS: Address = { host: '127.0.0.1', port: 0 };

/** Protocols of listeners that are not in `listener.security.protocol.map`. */
const USUAL_PROTOCOLS: ReadonlyMap<string, SecurityProtocol> = new Map([
  ...PROTOCOLS.map((name) => [name, name] as const),
  ...[...ROLES.keys(), 'KAFKA'].map((name) => [name, 'PLAINTEXT'] as const),
]);

/**
 * Adds a fault for each listener that is missing, has no role, or contradicts another setting. It returns the listeners all the
 * same, for further checks, unless their names or protocols cannot be parsed.
 */
export function readListeners(settings: Settings, roles: ReadonlySet<Role>, faults: Faults): Listeners | undefined {
  const listen = faults.of(() => namedAddresses(settings, 'listeners', faults));
  const advertised = faults.of(() => namedAddresses(settings, 'advertised.listeners', faults));
  const protocols = faults.of(() => protocolMap(settings, faults));
  const admin = faults.of(() => adminListener(settings, faults));
  if (!listen || !advertised || !admin) return undefined;
  for (const name of advertised.keys()) {
    if (!listen.has(name)) faults.add(`advertised.listeners has ${name}, but listeners does not`);
  }
  for (const [name, role] of ROLES) {
    if (roles.has(role) && !listen.has(name)) faults.add(`listeners has no ${name}://host:port: a ${role} needs it`);
  }
  const ofRoles = new Map<Role, ListenerConfig>();
  const kafka: ListenerConfig[] = [];
  for (const [name, address] of listen) {
    const role = ROLES.get(name) ?? 'broker';
    if (!roles.has(role)) {
      faults.add(`listeners has ${name}, but process.roles has no ${role}: add the role or remove the listener`);
      continue;
    }
    if (protocols && !protocols.has(name)) {
      faults.add(
        `listeners has ${name}, but listener.security.protocol.map has no protocol for it: add ${name}:PLAINTEXT there for Kafka clients`,
      );
    }
    const dialled = advertised.get(name);
    if (isWildcard((dialled ?? address).host)) {
      faults.add(
        `advertised.listeners must have an address for ${name}: clients cannot connect to ${(dialled ?? address).host}`,
      );
    }
    const protocol = protocols?.get(name) ?? 'PLAINTEXT';
    const listener = { name, protocol, listen: address, advertised: dialled && formatAddress(dialled) };
    if (ROLES.has(name)) ofRoles.set(role, listener);
    else kafka.push(listener);
  }
  const listeners = { roles: ofRoles, kafka, admin };
  if (hasTls(admin) && listen.has(ADMIN))
    faults.add(`listeners has ${ADMIN}, which is the name of an admin.listener with TLS: choose another name`);
  checkPrefixes(settings, listeners, faults);
  return protocols && listeners;
}

export function allListeners({ admin, roles, kafka }: Listeners): ListenerConfig[] {
  return [admin, ...roles.values(), ...kafka];
}

export function hasTls({ protocol }: ListenerConfig): boolean {
  return protocol === 'SSL' || protocol === 'SASL_SSL';
}

/** Whether a listener of this name needs a role that the node lacks. Nodes of all roles may share their TLS settings. */
export function isOfOtherRole(name: string, { roles }: Listeners): boolean {
  return name !== ADMIN && !roles.has(ROLES.get(name) ?? 'broker');
}

/** Addresses by the name of their listener, in capitals as in Kafka. */
function namedAddresses(settings: Settings, setting: string, faults: Faults): Map<string, Address> {
  const addresses = new Map<string, Address>();
  eachOf(settings.list(setting), (text) => {
    const [, typed, address = ''] = /^([^:/]+):\/\/(.*)$/.exec(text) ?? [];
    demand(typed !== undefined, `${setting} must be a list of NAME://host:port, not ${JSON.stringify(text)}`);
    const name = typed.trim().toUpperCase();
    if (addresses.has(name)) faults.add(`${setting} has ${name} twice`);
    addresses.set(name, faults.of(() => parseAddress(address, setting)) ?? HARMLESS);
  });
  return addresses;
}

function protocolMap(settings: Settings, faults: Faults): ReadonlyMap<string, SecurityProtocol> {
  const setting = 'listener.security.protocol.map';
  const given = new Map<string, SecurityProtocol>();
  eachOf(settings.list(setting), (text) => {
    const [name = '', written, ...more] = text.split(':').map((part) => part.trim().toUpperCase());
    const protocol = PROTOCOLS.find((each) => each === written);
    demand(
      name !== '' && more.length === 0 && protocol !== undefined,
      `${setting} must be a list of NAME:${PROTOCOLS.join('|')}, not ${JSON.stringify(text)}`,
    );
    if (given.has(name)) faults.add(`${setting} has ${name} twice`);
    if (name === 'CONTROLLER' && protocol.startsWith('SASL'))
      faults.add(`${setting} gives CONTROLLER SASL, but nodes authenticate with certificates: use SSL`);
    if (name === 'GRPC' && protocol === 'SASL_PLAINTEXT')
      faults.add(`${setting} gives GRPC SASL_PLAINTEXT, but other nodes need TLS to authenticate there: use SASL_SSL`);
    given.set(name, protocol);
  });
  return new Map([...USUAL_PROTOCOLS, ...given]);
}

function adminListener(settings: Settings, faults: Faults): ListenerConfig {
  const text = settings.text('admin.listener') ?? '';
  const listen = faults.of(() => parseAddress(text.replace(/^https?:\/\//i, ''), 'admin.listener')) ?? HARMLESS;
  return { name: ADMIN, protocol: /^https:\/\//i.test(text) ? 'SSL' : 'PLAINTEXT', listen, advertised: undefined };
}

/** A misspelt prefix would leave a listener with weaker settings than the operator believes. */
function checkPrefixes(settings: Settings, listeners: Listeners, faults: Faults): void {
  const prefixes = allListeners(listeners).map(({ name }) => listenerPrefix(name));
  for (const setting of settings.prefixedNames) {
    const [name = ''] = setting.slice(LISTENER_PREFIX.length).toUpperCase().split('.');
    if (!prefixes.includes(listenerPrefix(name)) && !isOfOtherRole(name, listeners))
      faults.add(`${setting} is for the listener ${name}, but listeners has none of that name`);
  }
}
