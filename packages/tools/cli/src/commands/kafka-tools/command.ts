import type { Command } from 'commander';
import { KAFKA_TOOLS } from '../../input/kafka-words.ts';

/** Adds a hidden command for each of Kafka's tools, whose error shows the equivalent of this CLI. */
export function addKafkaTools(program: Command): void {
  for (const [tool, lines] of KAFKA_TOOLS) {
    program
      .command(`${tool} [words...]`, { hidden: true })
      .alias(`${tool}.sh`)
      .helpOption(false)
      .allowUnknownOption()
      .action((_words: string[], _options, command: Command) =>
        command.error(`error: ${tool} is a tool of Kafka, not of Moldau\n  try: npx moldau ${lines}`),
      );
  }
}
