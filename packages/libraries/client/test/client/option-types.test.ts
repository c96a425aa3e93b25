import { expectTypeOf, test } from 'vitest';
import type { Client, ClientOptions, createClient, NodeClientOptions, StandbyOptions } from '../../src/index.ts';

test('option types: programs read the addresses as lists', () => {
  expectTypeOf<(ClientOptions | NodeClientOptions)['bootstrap']>().toEqualTypeOf<readonly string[]>();
  expectTypeOf<(StandbyOptions | NodeClientOptions)['standby']>().toEqualTypeOf<readonly string[] | undefined>();
});

test('option types: a new client takes the addresses as lists or as texts', () => {
  type Texts = { bootstrap: string; standby: string };
  expectTypeOf<Texts | ClientOptions>().toExtend<ConstructorParameters<typeof Client>[1]>();
  expectTypeOf<Texts | NodeClientOptions>().toExtend<Parameters<typeof createClient>[0]>();
});
