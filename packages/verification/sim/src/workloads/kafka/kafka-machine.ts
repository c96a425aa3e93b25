import { InvariantError, type Ports } from '@moldau/base';
import { SimDisk } from '@moldau/sim-host';
import { InvariantViolation } from '../../checkers/checker.ts';
import { Machine } from '../../world/machine.ts';
import { bootstrapKafka } from '../../world/nodes.ts';
import { NodeFailure, type World } from '../../world/world.ts';
import { KafkaCluster } from './kafka-cluster.ts';

/** Creates a host that runs a program with a Kafka client. When its process is killed, all its state is gone. */
export function kafkaMachine(
  world: World,
  host: string,
  run: (open: () => KafkaCluster, ports: Ports, life: number) => Promise<void> | void,
): Machine<undefined> {
  const machine: Machine<undefined> = new Machine<undefined>(world.parts, {
    host,
    clockRate: 1,
    disk: new SimDisk(world.random.fork(`disk ${host}`)),
    boot: async (ports) => {
      const open = (): KafkaCluster => {
        const cluster = new KafkaCluster(ports, ports.random, bootstrapKafka(), host);
        if (world.options.ends.includes('end of correlation ids'))
          cluster.onCorrelationWrapped = () => world.met.add('end of correlation ids');
        return cluster;
      };
      run(open, ports, machine.lifeNumber)?.catch((error: unknown) => failUnlessPlanted(world, error));
      return undefined;
    },
    stop: async () => undefined,
    onCrash: (_, reason) => {
      // A planted bug may break any assertion. The checkers must name what it violates.
      if (world.hasPlantedBug && reason instanceof InvariantError) machine.start();
      else world.fail(new NodeFailure(host, reason));
    },
  });
  return machine;
}

/** Fails the world, unless a bug is planted: the program may then get any response, and only ends. */
export function failUnlessPlanted(world: World, error: unknown): void {
  if (!world.hasPlantedBug || error instanceof InvariantViolation) world.fail(error);
}
