import * as z from 'zod';
import { defineActions, integerArg } from '../../bot/action-id.ts';

const roundArgs = z.object({ roundId: integerArg });
export type RoundArgs = z.output<typeof roundArgs>;

export const roundActions = defineActions('round', {
  start: z.object({ kind: z.string().optional() }),
  /** `index` is the chosen option. In a duel it numbers the select instead, whose value is the chosen fault. */
  vote: roundArgs.extend({ index: integerArg }),
  ask: roundArgs,
  mine: roundArgs,
  leave: roundArgs,
  reveal: roundArgs,
  stop: roundArgs,
});
