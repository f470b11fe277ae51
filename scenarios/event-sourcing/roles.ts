import type { StatesByRole } from '@quorum/sim';
import { accountClientProtocol } from './client.ts';
import { createCommandHandlerProtocol } from './handler.ts';
import { DEFAULT_COMMAND_HANDLER_RULES } from './handler-state.ts';
import { mailerProtocol } from './mutants.ts';
import { createProjectionProtocol } from './projection.ts';
import { DEFAULT_PROJECTION_RULES } from './projection-state.ts';
import {
  createEventStoreProtocol,
  DEFAULT_EVENT_STORE_RULES,
  mailProviderProtocol,
  snapshotCacheProtocol,
} from './store.ts';

export const eventSourcingRoles = {
  handler: createCommandHandlerProtocol(DEFAULT_COMMAND_HANDLER_RULES),
  cache: snapshotCacheProtocol,
  store: createEventStoreProtocol(DEFAULT_EVENT_STORE_RULES),
  projection: createProjectionProtocol(DEFAULT_PROJECTION_RULES),
  mailer: mailerProtocol,
  provider: mailProviderProtocol,
  client: accountClientProtocol,
};

export type EventSourcingStates = StatesByRole<typeof eventSourcingRoles>;
