import { createScenarioEventHelpers, saveToDisk } from '@quorum/sim';
import * as z from 'zod';
import { CORRECT_SAGA_LEDGER_RULES } from '../../../scenarios/saga/ledger.ts';
import { LAST_SAGA_STEP, type SagaCommand } from '../../../scenarios/saga/plan.ts';
import { createOrchestratedServiceProtocol } from '../../../scenarios/saga/service.ts';
import { withMessageValidation } from '../../../src/grader/service.ts';

const eventHelpers = createScenarioEventHelpers<{ eventType: 'receive'; command: SagaCommand }>();
export const { matchEvent } = eventHelpers;

const logCommand = (command: SagaCommand) =>
  eventHelpers.logEvent(`receives ${command.type} for step ${command.step} of ${command.saga}`, {
    eventType: 'receive',
    command,
  });

const baseService = createOrchestratedServiceProtocol(CORRECT_SAGA_LEDGER_RULES);
const adaptedService: typeof baseService = {
  ...baseService,
  onMessage: {
    Do: (state, command, from, ctx) => [
      ...baseService.onMessage.Do(state, command, from, ctx),
      logCommand(command),
    ],
    Undo: (state, command, from, ctx) => [
      ...baseService.onMessage.Undo(state, command, from, ctx),
      logCommand(command),
    ],
  },
  onTimer: {
    // The `work` time includes the disk write, so the ledger that the audit reads is always durable.
    commit(...args) {
      const [state, ...effects] = baseService.onTimer.commit(...args);
      return [
        state,
        ...effects.map((effect) => (effect.do === 'save-to-disk' ? saveToDisk(effect.disk, 0) : effect)),
      ];
    },
  },
};
const commandSchema = z.object({
  saga: z.string().regex(/^o\d$/, 'expected the order ID from request.key'),
  step: z.int().min(0).max(LAST_SAGA_STEP),
});

/** A service of the saga scenario that also reports each command as it arrives. */
export const sagaServiceProtocol = withMessageValidation(adaptedService, {
  Do: commandSchema,
  Undo: commandSchema,
});
