/** Entry of a thread that validates records. Only it loads the libraries of the formats. */
import { parentPort, workerData } from 'node:worker_threads';
import type { Turn } from '../validation/turn.ts';
import { TurnRunner } from './turn-runner.ts';

const runner = new TurnRunner(workerData);
parentPort?.on('message', (turn: Turn) => parentPort?.postMessage(runner.run(turn)));
