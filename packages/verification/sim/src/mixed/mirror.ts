import type { Ports } from '@moldau/base';
import { start as startBroker } from '@moldau/broker';
import { Client, type ClientErrorCode } from '@moldau/client';
import { LinkedAbortController } from '@moldau/client/parts';
import { start as startController } from '@moldau/controller';
import { Copier, createLink, describeLinks, failOver, type NewLink, repairCopies } from '@moldau/mirror';
import { SimDisk } from '@moldau/sim-host';
import { surplus } from '../checkers/mixed/each-audit.ts';
import { JOB_TOPIC } from '../job-plan.ts';
import type { Errand } from '../workloads/backup/errand.ts';
import { clientMachine, sleep } from '../workloads/client-machine.ts';
import { GuaranteeViolation } from '../world/guarantee.ts';
import { accessConfig, loginOf } from '../world/logins.ts';
import { Machine } from '../world/machine.ts';
import { bootstrapKafka } from '../world/nodes.ts';
import { NodeFailure, type World } from '../world/world.ts';
import { auditRead } from './inputs.ts';
import { SHARED_TOPIC, type Stage } from './stage.ts';

const BROKER_ADDRESS = 'mirror-broker:19100';
const CONTROLLER_ADDRESS = 'mirror-controller:19090';
const SOURCE = bootstrapKafka().map((address) => `kafka://${address}`);
const LINK = 'copy';
const CALL = { timeoutMs: 5_000 };
const LOOK_MS = 400;
/** Time for two comparisons of the topics, a report, and a new copy. */
const FINISH_MS_MAX = 30_000;
/** The copy or its new partition does not exist yet, or its start has moved. */
const READ_CODES: readonly ClientErrorCode[] = [
  'UNKNOWN_TOPIC_OR_PARTITION',
  'UNKNOWN_TOPIC_ID',
  'INVALID_ARGUMENT',
  'OFFSET_OUT_OF_RANGE',
];

/** A second cluster of one broker, and the production copier that mirrors the shared topic into it. No ghost watches it. */
export class Mirror {
  readonly machines: readonly Machine<unknown>[];
  readonly #stage: Stage;
  readonly #controller: Machine<unknown>;
  readonly #broker: Machine<unknown>;
  readonly #copier: Machine<unknown>;
  #isRenewed = false;

  constructor(stage: Stage) {
    const { world } = stage;
    this.#stage = stage;
    this.#controller = node(world, 'mirror-controller', bootController);
    this.#broker = node(world, 'mirror-broker', (ports) => bootBroker(ports, world));
    const copy = (client: Client, ports: Ports): void => {
      const copier = new Copier({ source: client, target: targetClient({ world, ports }) }, LINK);
      copier.run(new LinkedAbortController()).catch((error: unknown) => world.fail(error));
      const look = (): void => {
        const isCopying = [...copier.samples()].some(({ name, value }) => name.includes('copied_bytes') && value > 0);
        if (isCopying && stage.loading) stage.effects.add('mirror');
        else ports.timers.after(LOOK_MS, look);
      };
      look();
    };
    this.#copier = clientMachine(world, 'copier', copy, SOURCE);
    stage.copiers.push(this.#copier);
    this.machines = [this.#copier, this.#broker];
  }

  async prepare(): Promise<void> {
    this.#controller.start();
    this.#broker.start();
    const link = { name: LINK, sourceProfile: '', ...scopeOf(this.#stage), bytesPerSecondMax: 0 };
    const wanted = { ...link, sourceAddresses: bootstrapKafka(), copiesAcls: this.#stage.has('acls') };
    await this.#stage.errand('linker', (errand) => {
      const clusters = { source: errand.client, target: targetClient(errand) };
      return errand.insist(() => createLink(clusters, wanted, CALL), ['INVALID_REPLICATION_FACTOR']);
    });
  }

  /** Runs until the copy has the records of its source, and shows them to the checkers. */
  async audit(): Promise<void> {
    const stage = this.#stage;
    const { world } = stage;
    const endMs = world.nowMs + FINISH_MS_MAX;
    await stage.errand('reader-of-copy', async (errand) => {
      const target = targetClient(errand);
      for (; ; await sleep(errand.ports, LOOK_MS)) {
        // One after another, so that no reader waits for the end of a copy that was deleted meanwhile.
        const reads: Awaited<ReturnType<typeof auditRead>>[] = [];
        for (const partition of stage.partitions()) reads.push(await this.#read(errand, target, partition));
        const isEqual = reads.every(
          ({ found, expected }) =>
            found.length === expected.length && surplus({ all: found, others: expected }).length === 0,
        );
        if (!isEqual && world.nowMs < endMs) continue;
        for (const read of reads) world.ghost.audited(read);
        return;
      }
    });
  }

  /** A forced failover gets no answer from the source. */
  async failOver({ isForced }: { readonly isForced: boolean }): Promise<void> {
    if (isForced) this.#copier.kill();
    await this.#stage.errand('failover', (errand) => {
      const { world, ports } = errand;
      const common = {
        name: LINK,
        target: targetClient(errand),
        note: (text: string) => ports.logger.info('note', { text }),
      };
      const source = (): Client => new Client(ports, { bootstrap: SOURCE, ...loginOf(world.options) });
      const way = isForced ? { isForced, source: undefined } : { isForced, source: source() };
      return failOver({ ...common, ...way }, { timeoutMs: FINISH_MS_MAX });
    });
  }

  #read(errand: Errand, target: Client, partition: number): ReturnType<typeof auditRead> {
    return errand.insist(async () => {
      await this.#followAdvice(errand, target);
      return await auditRead(this.#stage, target, { partition, cluster: 'the mirror' });
    }, READ_CODES);
  }

  /** A copier stops when the source has lost records or is another topic. It then asks for a repair, or for the deletion of the copy. */
  async #followAdvice({ client: source }: Errand, target: Client): Promise<void> {
    const { effects, lost } = this.#stage;
    const [status] = await describeLinks(target, LINK, CALL);
    const halt = status?.problems.find(({ message }) => /delete the copy|mirror repair/.test(message));
    if (halt === undefined || this.#isRenewed) return;
    if (lost.length === 0 && !effects.has('undelete'))
      throw new GuaranteeViolation('liveness', `the mirror stops without a cause: ${halt.message}`);
    if (!halt.message.includes('delete the copy')) {
      await repairCopies({ source, target }, { name: LINK, topics: [SHARED_TOPIC] }, CALL);
      return;
    }
    this.#isRenewed = true;
    await target.admin().deleteTopics([SHARED_TOPIC], CALL);
  }
}

/** With declared queues, the mirror also has their topics and all share groups, as a planned failover demands. */
function scopeOf({ world }: Stage): Pick<NewLink, 'topics' | 'groups' | 'copiesQueues'> {
  const [first] = world.options.jobs?.queues ?? [];
  if (first === undefined) return { topics: [SHARED_TOPIC], groups: [] };
  return { topics: [SHARED_TOPIC, JOB_TOPIC, 'dlq.*', `${first.name}.*`], groups: ['*'], copiesQueues: true };
}

export function targetClient({ world, ports }: Pick<Errand, 'world' | 'ports'>, user?: string): Client {
  return new Client(ports, { bootstrap: [BROKER_ADDRESS], attemptTimeoutMs: 3_000, ...loginOf(world.options, user) });
}

function node(world: World, host: string, boot: (ports: Ports) => Promise<unknown>): Machine<unknown> {
  return new Machine<unknown>(
    { ...world.parts, tap: {} },
    {
      host,
      clockRate: 1,
      disk: new SimDisk(world.random.fork(`disk ${host}`)),
      boot,
      stop: async () => undefined,
      onCrash: (_, reason) => world.fail(new NodeFailure(host, reason)),
    },
  );
}

function bootController(ports: Ports): Promise<unknown> {
  return startController(ports, {
    nodeId: 11,
    directory: '/controller',
    listenAddress: CONTROLLER_ADDRESS,
    initialVoters: [{ nodeId: 11, address: CONTROLLER_ADDRESS }],
    initialConfigs: new Map([
      ['default.replication.factor', '1'],
      ['log.cleaner.backoff.ms', '500'],
    ]),
  });
}

function bootBroker(ports: Ports, { options }: World): Promise<unknown> {
  return startBroker(ports, {
    nodeId: 1,
    logDirectories: ['/broker/log'],
    metadataDirectory: '/broker/metadata',
    listenAddress: BROKER_ADDRESS,
    controllers: [CONTROLLER_ADDRESS],
    ...accessConfig(ports, options, 'mirror-broker:9092'),
  });
}
