import { readFileSync } from 'node:fs';
import { errorCodeFromNumber, errorNumber, present, RequestError } from '@moldau/base';
import * as kafka from '@moldau/kafka-protocol';
import * as proto from '@moldau/proto';
import { beforeAll, describe, expect, test } from 'vitest';
import { AclWorld, allow, EVERYTHING } from './acl-world.ts';
import { GRPC_PROBES } from './grpc-probes.ts';
import { KAFKA_PROBES } from './kafka-probes.ts';
import type { Probe, Scene } from './probe.ts';

const PAGE = readFileSync(new URL('../../../../../../docs/reference/permissions.md', import.meta.url), 'utf8');
/** The calls that only `moldau mirror` and `moldau cluster apply` make. They are no public API, so the page leaves them out. */
const OF_COMMANDS = `
| - | MirrorOffsets | Alter on Cluster; Read on Topic; Read on Group |
| - | MirrorQueue | Alter on Cluster; Read on Topic; Read on Group |
| - | ClaimPositions | Alter on Cluster; Read on Topic |
| - | DescribeMirror | nothing |
| - | AlterMirror | Alter on Cluster |
| - | AlterMirrorPoint | Alter on Cluster |
| - | DescribeMirrored | Read on Topic |
| - | TruncateMirrored | Alter on Cluster; Delete on Topic |
| - | AppendMirrored | Alter on Cluster; Write on Topic |
| - | PromoteMirrored | Alter on Cluster; Write on Topic |
| - | ExportUsers | Describe on Cluster |
| - | DeclareLists | Alter on Cluster |
| - | ImportUsers | Alter on Cluster |
`;
const ROWS = [...(PAGE + OF_COMMANDS).matchAll(/^\| (?!Kafka API)(.*) \|$/gm)].map(([, cells = '']) =>
  cells.split(' | '),
);

type Right = Pick<proto.Acl, 'operation' | 'resourceType'>;

let world: AclWorld;
let scenes = 0;

beforeAll(async () => {
  world = await AclWorld.open();
  await world.setAcls(EVERYTHING);
  for (const keyType of [0, 1]) await world.ask(kafka.findCoordinator, 3, { keyType, key: 'first' });
  // It gives the cluster a folder in the bucket.
  await world.settle(world.client('gRPC').admin().listBackups({ allStores: true }));
  await world.run(1000);
});

test('permissions: every Kafka API of the broker has a row', async () => {
  const { apiKeys } = await world.ask(kafka.apiVersions, 0, {});
  const served = apiKeys.map(({ apiKey }) => kafka.APIS.find(({ key }) => key === apiKey)?.name);
  const listed = new Set(ROWS.map(([name]) => name?.split(',')[0]));
  expect(served.filter((name) => !listed.has(name))).toEqual([]);
});

test('permissions: every gRPC method for clients has a row', () => {
  const services = Object.entries(proto).filter(([name]) => name.endsWith('Service'));
  const methods = [...JSON.stringify(services).matchAll(/"\/moldau\.api\.[\w.]+\/(\w+)"/g)].map(([, name]) => name);
  expect(new Set(GRPC_PROBES.map(([row]) => row.split(',')[0]))).toEqual(new Set(methods));
});

test('permissions: a fork and an undelete read the old name, and create the new one', async () => {
  await world.setAcls([allow('all', 'topic', 'mine')]);
  const { forkTopic, undeleteTopic } = proto.BackupApiService;
  for (const [source, name, lack] of [
    ['theirs', 'mine', 'read'],
    ['mine', 'theirs', 'create'],
  ] as const) {
    await expect(world.call(forkTopic, { source, name })).rejects.toThrow(`${lack} on topic theirs`);
    await expect(world.call(undeleteTopic, { name: source, newName: name })).rejects.toThrow(`${lack} on topic theirs`);
  }
});

describe.each([
  ['Kafka', 0, KAFKA_PROBES],
  ['gRPC', 1, GRPC_PROBES],
] as const)('permissions over %s', (_, column, probes) => {
  const rows = new Map(
    ROWS.filter((cells) => cells.length === 3 && cells[column] !== '-').map((cells) => [cells[column], cells[2]]),
  );

  test('every row has a request', () => {
    expect(new Set(probes.map(([row]) => row))).toEqual(new Set(rows.keys()));
  });

  test.each(probes.map((probe) => [probe[0], probe] as const))('%s', async (row, probe) => {
    const needs = needsOf(present(rows.get(row), row));
    const least = needs.map(({ first }) => first);
    const scene = await prepare(probe);
    await expectNothingTold(probe, scene);
    for (const { first, others, isFilter } of needs) {
      // Every other right does not help.
      await world.setAcls([
        ...EVERYTHING,
        ...[first, ...others].map((each) => ({
          ...allow(each.operation, each.resourceType),
          permission: 'deny' as const,
        })),
      ]);
      const before = world.metadataOffset;
      const denied = await respond(probe, scene);
      const code = `${first.resourceType.replace('-', '_').toUpperCase()}_AUTHORIZATION_FAILED`;
      expect(codesIn(denied)).toEqual(isFilter ? [] : [code]);
      if (isFilter) expect(denied).not.toContain(nameOf(first, scene));
      expect(world.metadataOffset).toBe(before);
    }
    const choices = needs.flatMap(({ others }, index) => others.map((other) => least.with(index, other)));
    for (const rights of [least, ...choices]) {
      const fresh = await prepare(probe);
      await world.setAcls(rights.map((each) => allow(each.operation, each.resourceType, nameOf(each, fresh))));
      const served = await respond(probe, fresh);
      expect(codesIn(served), served).toEqual([probe[2]?.gets ?? []].flat());
      for (const { first, isFilter } of needs) if (isFilter) expect(served).toContain(nameOf(first, fresh));
    }
  });
});

/** Without any right, names that exist get the same response as others, and an id does not reveal its name. */
async function expectNothingTold(probe: Probe, scene: Scene): Promise<void> {
  await world.setAcls([]);
  const absent = (text: string): string => text.replaceAll('-real', '-none');
  const { topic, groupId, transactionalId } = scene;
  const other = { ...scene, topic: absent(topic), groupId: absent(groupId), transactionalId: absent(transactionalId) };
  expect(await respond(probe, other)).toBe(absent(await respond(probe, scene)));
}

async function prepare([row, , { after, isNew = false } = {}]: Probe): Promise<Scene> {
  const suffix = `${scenes++}-real`;
  const [topic, groupId, transactionalId] = [`topic-${suffix}`, `group-${suffix}`, `txn-${suffix}`];
  const topicId = isNew ? '' : await world.createTopic(topic);
  await world.setAcls(EVERYTHING);
  const { producerId, producerEpoch } = await world.ask(kafka.initProducerId, 4, {
    transactionalId,
    transactionTimeoutMs: 10_000,
  });
  const scene = { world, topic, topicId, groupId, transactionalId, producer: { producerId, producerEpoch } };
  expect(codesIn(JSON.stringify([await after?.(scene)])), row).toEqual([]);
  return scene;
}

/** Returns the response as JSON. */
async function respond([, send]: Probe, scene: Scene): Promise<string> {
  try {
    // The broker's time differs between any two responses.
    return JSON.stringify(await send(scene), (name, value) => (name === 'wallMs' ? undefined : value));
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return JSON.stringify({ errorCode: errorNumber(error.code), message: error.message });
  }
}

function codesIn(json: string): string[] {
  const numbers = [...json.matchAll(/errorCodes?":\[?(-?[1-9]\d*)/gi)].map(([, number]) => Number(number));
  return [...new Set(numbers)].map(errorCodeFromNumber);
}

function needsOf(cell: string): { readonly first: Right; readonly others: Right[]; readonly isFilter: boolean }[] {
  const dashed = (word = ''): string => word.replace(/\B[A-Z]/g, '-$&').toLowerCase();
  return (cell === 'nothing' ? [] : cell.split('; ')).map((text) => {
    const [first, ...others] = [...text.matchAll(/(\w+) on (\w+)/g)].map(
      ([, operation, type]) => ({ operation: dashed(operation), resourceType: dashed(type) }) as Right,
    );
    return { first: present(first, text), others, isFilter: text.endsWith('(filter)') };
  });
}

function nameOf({ resourceType }: Right, { topic, groupId, transactionalId }: Scene): string {
  return resourceType === 'topic' ? topic : resourceType === 'group' ? groupId : transactionalId;
}
