import { mkdirSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import { assert } from '@moldau/base';
import { runTool } from '@moldau/harness';
import { CLIENTS, type Harm, NODES } from '../faults/faults.ts';

const TOOL_DEADLINE_MS = 60_000;
/** Heartbeats are smaller, and records are larger. */
const SMALL_PACKET_BYTES_MAX = 1300;
/** For work that ends by its deadline, or with the namespaces. */
export const NEVER: AbortSignal = new AbortController().signal;

/** The machines of a cluster: each node has a network namespace at one bridge, and a file system on a loop device. */
export class Site {
  readonly #directory: string;
  readonly #frozen = new Set<number>();
  readonly #filtered = new Set<number>();
  /** Calls of fsfreeze take turns, so that no freeze overtakes the last thaw. */
  #diskTurn: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** @throws DevError */
  async build(): Promise<void> {
    // Keeps the names of the network namespaces within this mount namespace.
    await run('mount --mkdir -t tmpfs tmpfs /run/netns');
    await run('ip link set lo up');
    await run('ip link add zones up type bridge');
    await run(`ip address add ${hostOf(CLIENTS)}/24 dev zones`);
    for (const node of NODES) {
      const name = namespaceOf(node);
      await run(`ip netns add ${name}`);
      await run(`ip link add ${name} up master zones type veth peer name eth0 netns ${name}`);
      await run(`ip -n ${name} address add ${hostOf(node)}/24 dev eth0`);
      for (const device of ['lo', 'eth0']) await run(`ip -n ${name} link set ${device} up`);
      const disk = diskOf(this.#directory, node);
      const image = `${disk}.img`;
      mkdirSync(disk, { recursive: true });
      await run('mkfs.ext4 -q', image, '4G');
      await run('mount -o loop', image, disk);
      // The space is then freed with the mount, however the run ends.
      rmSync(image);
    }
  }

  /** Drops packets where they arrive, so that their sender gets no error. @throws DevError */
  async drop({ kind, these, those }: Extract<Harm, { these: unknown }>): Promise<void> {
    const size = kind === 'drop-large' ? `meta length > ${SMALL_PACKET_BYTES_MAX}` : '';
    await Promise.all(
      [...these, ...those].map((node) => {
        const sources = (these.includes(node) ? those : these).map(hostOf).join();
        this.#filtered.add(node);
        return nft(
          node,
          `table ip fault { chain input { type filter hook input priority 0; ip saddr { ${sources} } ${size} drop; }; }`,
        );
      }),
    );
  }

  /** @throws DevError */
  setDisk(node: number, state: 'frozen' | 'thawed'): Promise<void> {
    const change = async (): Promise<void> => {
      const freezes = state === 'frozen' && !this.#isClosed;
      if (freezes === this.#frozen.has(node)) return;
      const disk = diskOf(this.#directory, node);
      // On a plain folder, fsfreeze would stop the file system of the machine.
      assert(statSync(disk).dev !== statSync(this.#directory).dev, 'only a mount of this run is frozen', { disk });
      await run(`fsfreeze ${freezes ? '--freeze' : '--unfreeze'}`, disk);
      if (freezes) this.#frozen.add(node);
      else this.#frozen.delete(node);
    };
    const changed = this.#diskTurn.then(change, change);
    this.#diskTurn = changed;
    return changed;
  }

  /** Ends all faults of disks and links. @throws DevError */
  async heal(): Promise<void> {
    await this.#thaw();
    await Promise.all([...this.#filtered].map((node) => nft(node, 'flush ruleset')));
    this.#filtered.clear();
  }

  /** Thaws all disks for good. @throws DevError */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.#thaw();
  }

  async #thaw(): Promise<void> {
    for (const node of NODES) await this.setDisk(node, 'thawed');
  }
}

export function hostOf(node: number): string {
  return `10.59.0.${node}`;
}

export function namespaceOf(node: number): string {
  return `node-${node}`;
}

export function diskOf(directory: string, node: number): string {
  return path.join(directory, `disk-${node}`);
}

function nft(node: number, commands: string): Promise<void> {
  return run(node === CLIENTS ? 'nft' : `ip netns exec ${namespaceOf(node)} nft`, commands);
}

/** `words` are split at spaces, and the further arguments are not. */
async function run(words: string, ...further: string[]): Promise<void> {
  const [program = '', ...argv] = [...words.split(' '), ...further];
  await runTool({ program, argv, deadlineMs: TOOL_DEADLINE_MS, signal: NEVER });
}
