import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { downloadFolder } from '@moldau/harness';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { cached, required } from '../../support/installed.ts';
import { NIGHTLY } from '../../support/tier.ts';
import { Running, run } from '../../support/user-program.ts';
import { installFromNpm } from '../install.ts';

/* Checks what docs/guide/from-kafkajs.md says about NestJS. The page names these versions. */

const ROOT = path.join(import.meta.dirname, '../../..');
const PACKAGES = [
  '@nestjs/common@12.9.0',
  '@nestjs/core@12.9.0',
  '@nestjs/microservices@12.9.0',
  'kafkajs@2.2.4',
  'reflect-metadata@0.2.2',
  'rxjs@7.8.2',
];
const installed = await cached(downloadFolder('nestjs', PACKAGES), (folder) => installFromNpm(folder, PACKAGES));

/** Compiles the files under `strict` with NestJS's decorators, which Node cannot run, and starts `main.ts`. */
async function startApplication(files: Readonly<Record<string, string>>): Promise<Running> {
  // Below test-e2e, the files find the packages of the workspace too.
  mkdirSync(path.join(ROOT, 'test-e2e/.moldau'), { recursive: true });
  const folder = mkdtempSync(path.join(ROOT, 'test-e2e/.moldau', 'nestjs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  symlinkSync(path.join(required(installed), 'node_modules'), path.join(folder, 'node_modules'), 'junction');
  const compilerOptions = {
    strict: true,
    target: 'ES2023',
    lib: ['ESNext'],
    module: 'NodeNext',
    types: ['node'],
    skipLibCheck: true,
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
  };
  const references = [{ path: path.join(ROOT, 'packages/libraries/client') }];
  const all = { ...files, 'tsconfig.json': JSON.stringify({ compilerOptions, references }) };
  for (const [name, text] of Object.entries(all)) writeFileSync(path.join(folder, name), text);
  await run(process.execPath, [path.join(ROOT, 'node_modules/typescript/bin/tsc'), '-b'], { cwd: folder });
  const application = new Running(process.execPath, ['main.js'], { cwd: folder });
  onTestFinished(() => application.stop());
  return application;
}

test('NestJS: the provider of the page sends and consumes, and at SIGTERM commits and leaves its group', async () => {
  await using cluster = await startCluster({ topics: ['orders'] });
  const page = readFileSync(path.join(ROOT, 'docs/guide/from-kafkajs.md'), 'utf8');
  const [, provider = ''] = /^```typescript\n(.*?)^```$/ms.exec(page) ?? [];
  const application = await startApplication({
    'orders.service.ts': provider.replace('127.0.0.1:19100', cluster.bootstrap.join()),
    'main.ts': `
      import { Module } from '@nestjs/common';
      import { NestFactory } from '@nestjs/core';
      import { OrdersService } from './orders.service.js';

      @Module({ providers: [OrdersService] })
      class AppModule {}

      const app = await NestFactory.createApplicationContext(AppModule);
      app.enableShutdownHooks();
      await app.get(OrdersService).place('tea');`,
  });
  await application.says(/^billing tea$/m);
  await application.stop();
  expect(await cluster.client().admin().describeGroup('billing')).toMatchObject({
    members: [],
    partitions: [{ topic: 'orders', committedOffset: 1n }],
  });
});

test('NestJS: its Kafka transport delivers an event, and the reply to a message', NIGHTLY, async () => {
  await using cluster = await startCluster({ topics: ['placed', 'price', 'price.reply'] });
  const application = await startApplication({
    'main.ts': `
      import { Controller, Module } from '@nestjs/common';
      import { NestFactory } from '@nestjs/core';
      import { ClientKafka, EventPattern, MessagePattern, Payload, Transport } from '@nestjs/microservices';
      import { lastValueFrom } from 'rxjs';

      @Controller()
      class Orders {
        @EventPattern('placed')
        placed(@Payload() order: { item: string }) { console.log('placed', order.item); }

        @MessagePattern('price')
        price(@Payload() order: { count: number }) { return { cents: order.count * 250 }; }
      }

      @Module({ controllers: [Orders] })
      class AppModule {}

      const options = { client: { brokers: ${JSON.stringify(cluster.kafka)} } };
      await (await NestFactory.createMicroservice(AppModule, { transport: Transport.KAFKA, options })).listen();
      const client = new ClientKafka(options);
      client.subscribeToResponseOf('price');
      await client.connect();
      // Both consumers start at the end of their topics, which they look up after they have joined their groups.
      setInterval(async () => {
        await lastValueFrom(client.emit('placed', { item: 'tea' }));
        console.log('reply', await lastValueFrom(client.send('price', { count: 2 })));
      }, 500);`,
  });
  await application.says(/^placed tea$/m);
  await application.says(/^reply \{ cents: 500 \}$/m);
});
