/** What the live simulator shows about each node. */

import { describeNodesByRole } from '../../src/sim/node-description.ts';
import type { DnsRaceStates } from './protocol.ts';

export const describeNode = describeNodesByRole<DnsRaceStates>({
  planner: ({ plan }) => ({ fields: { 'Latest plan': plan } }),
  enactor: ({ plan, applied }) => ({
    fields: { 'Current plan': plan ?? null, Applied: plan === undefined ? undefined : applied === true },
  }),
  dns: ({ plan, empty }) => ({
    fields: { 'Active plan': plan, 'Record is empty': empty },
  }),
});
