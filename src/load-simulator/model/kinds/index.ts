import type { ComponentKind, ComponentSettingDefinitions } from '../kind.ts';
import balancer from './balancer.ts';
import cache from './cache.ts';
import cdn from './cdn.ts';
import client from './client.ts';
import database from './database.ts';
import dns from './dns.ts';
import dynamodb from './dynamodb.ts';
import external from './external.ts';
import gateway from './gateway.ts';
import kafka from './kafka.ts';
import lambda from './lambda.ts';
import processor from './processor.ts';
import queue from './queue.ts';
import s3 from './s3.ts';
import search from './search.ts';
import service from './service.ts';
import stream from './stream.ts';
import websocket from './websocket.ts';

/** Every kind of component that a design can contain. Each has its own file in this folder. */
export const componentKinds = {
  client,
  balancer,
  gateway,
  service,
  cache,
  database,
  dynamodb,
  search,
  s3,
  queue,
  stream,
  kafka,
  processor,
  lambda,
  cdn,
  dns,
  external,
  websocket,
} as const;

export type ComponentKindId = keyof typeof componentKinds;

/** Returns the component's settings that have no effect given its other settings, each with the reason. */
export function listIneffectiveSettings(component: {
  readonly kind: ComponentKindId;
  readonly settings: Readonly<Record<string, unknown>>;
}): Readonly<Partial<Record<string, string>>> {
  // The parser guarantees that the settings match the component's kind.
  const { findIneffectiveSettings } = componentKinds[
    component.kind
  ] as unknown as ComponentKind<ComponentSettingDefinitions>;
  return findIneffectiveSettings?.(component.settings as never) ?? {};
}

/** Returns a sentence for each assumption that the component's kind makes about its settings. */
export function listKindAssumptions(component: {
  readonly name: string;
  readonly kind: ComponentKindId;
  readonly settings: Readonly<Record<string, unknown>>;
}): readonly string[] {
  // The parser guarantees that the settings match the component's kind.
  const { describeAssumptions } = componentKinds[component.kind] as unknown as ComponentKind;
  return describeAssumptions?.(component.name, component.settings) ?? [];
}
