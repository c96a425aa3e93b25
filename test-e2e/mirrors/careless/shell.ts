/** Runs the real `moldau` command as a simulated process, which can be killed or frozen at any of its requests. */

import { Readable, Writable } from 'node:stream';
import { type CliIo, run } from '@moldau/cli';
import { Client } from '@moldau/client';
import type { Command, Side } from './history.ts';
import type { Ports, Stage } from './stage.ts';

/** A command that was started. */
export interface Job {
  readonly command: Command;
  /** Also resolves after a kill. */
  readonly ended: Promise<Command>;
  /** As `kill -9`: no further code of the command runs. */
  kill(): void;
  freeze(): void;
  thaw(): void;
}

/** Gets the name of each request that a command sends. */
export type OnRequest = (job: Job, request: string) => void;

export function startCommand(stage: Stage, side: Side, line: string, onRequest?: OnRequest): Job {
  const { machine, ports } = stage.start(side, line.startsWith('mirror run') ? 'copier' : 'operator');
  const command: Command = { side, line, startMs: stage.nowMs, endMs: Infinity, code: undefined, out: '', err: '' };
  stage.history.commands.push(command);
  const { promise: ended, resolve } = Promise.withResolvers<Command>();
  const end = (code?: number): void => {
    if (command.endMs !== Infinity) return;
    Object.assign(command, { code, endMs: stage.nowMs });
    machine.kill();
    resolve(command);
  };
  const { process } = machine;
  const job: Job = { command, ended, kill: () => end(), freeze: () => process.pause(), thaw: () => process.resume() };
  const watched = onRequest ? watchRequests(ports, (request) => onRequest(job, request)) : ports;
  run(['-b', stage.world[side].grpc.join(), '--yes', ...line.split(' ')], {
    ...terminalOf(command),
    nowMs: () => ports.clock.nowMs(),
    sleep: (ms) => new Promise((wake) => ports.timers.after(ms, wake)),
    createClient: ({ bootstrap }) => new Client(watched, { bootstrap }),
  }).then(end, (bug: unknown) => {
    ports.stopProcess(bug);
    end();
  });
  return job;
}

/** A command loads its code when it first runs. That takes real time, which would change the course of a seed. */
export async function loadCommands(lines: readonly string[]): Promise<void> {
  const loaded = new Error('the command is loaded');
  for (const line of lines) {
    const printed = { out: '', err: '' };
    const io = { ...terminalOf(printed), nowMs: () => 0, createClient: () => Promise.reject(loaded) };
    const outcome = await run(['-b', 'east-1:19100', '--yes', ...line.split(' ')], io).catch((error: unknown) => error);
    if (outcome !== loaded) throw new Error(`${line} has asked for no client: ${printed.err}`, { cause: outcome });
  }
}

function terminalOf(printed: Pick<Command, 'out' | 'err'>): Omit<CliIo, 'nowMs' | 'createClient'> {
  const into = (stream: 'out' | 'err'): Writable =>
    new Writable({
      write(chunk, _encoding, done) {
        printed[stream] += String(chunk);
        done();
      },
    });
  return {
    stdin: new Readable(),
    stdout: into('out'),
    stderr: into('err'),
    env: {},
    directory: '/nowhere',
    interrupted: () => new AbortController().signal,
  };
}

function watchRequests(ports: Ports, onRequest: (request: string) => void): Ports {
  const { rpc, byteStreams } = ports;
  const connect: Ports['rpc']['connect'] = (address, options) => {
    const channel = rpc.connect(address, options);
    return {
      address,
      close: () => channel.close(),
      call: (method, request, limits) => {
        onRequest(method.path);
        return channel.call(method, request, limits);
      },
      open: (method, events) => {
        const stream = channel.open(method, events);
        const send = stream.send.bind(stream);
        stream.send = (message, sent) => {
          onRequest(method.path);
          return send(message, sent);
        };
        return stream;
      },
    };
  };
  const dial: Ports['byteStreams']['connect'] = (address, events) => {
    const stream = byteStreams.connect(address, events);
    const write = stream.write.bind(stream);
    stream.write = (parts, sent) => {
      onRequest(`Kafka API ${Buffer.concat(parts).readInt16BE(4)}`);
      return write(parts, sent);
    };
    return stream;
  };
  return {
    ...ports,
    rpc: {
      listen: (options) => rpc.listen(options),
      probe: (address, options) => rpc.probe(address, options),
      connect,
    },
    byteStreams: { listen: (options) => byteStreams.listen(options), connect: dial },
  };
}
