import type { TraceEventData } from '@quorum/sim';
import { broadcast } from '@quorum/sim';
import type { PbftRules } from './rules.ts';
import type { PbftContext, PbftEffects, PbftMessage } from './state.ts';

/** What a replica's handlers share during one step. They append their effects to `effects`. */
export interface PbftStepContext {
  readonly ctx: PbftContext;
  readonly rules: PbftRules;
  readonly effects: PbftEffects;
}

export const multicastToReplicas = (
  step: PbftStepContext,
  message: PbftMessage,
  label?: string,
  eventData?: TraceEventData,
): void => {
  step.effects.push(...broadcast(step.ctx.peers, message, label, eventData));
};
