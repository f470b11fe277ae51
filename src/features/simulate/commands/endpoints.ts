/** Implements `SimulateApi` with the same flows and views as the chat command. */

import * as z from 'zod';
import { allowAll, defineEndpoints } from '../../../bot/command.ts';
import { listRecordingSummaries } from '../../../content/recordings/index.ts';
import { toQuizItemArgs } from '../../practice/index.ts';
import type { SimulateApi } from '../api.ts';
import { SAVED_PREDICTION_TEXT, startPrediction } from '../flows/questions.ts';
import type { SimulateServices } from '../services.ts';
import { loadWebRecording } from '../views/recording.ts';

export const simulateEndpoints = defineEndpoints<SimulateApi, SimulateServices>({
  'simulate/recordings': {
    input: z.object({}),
    policy: allowAll,
    run: (_input, { scenarios }) => listRecordingSummaries(scenarios),
  },
  'simulate/recording': {
    input: z.object({ id: z.string().max(100), theme: z.enum(['light', 'dark']) }),
    policy: allowAll,
    run: loadWebRecording,
  },
  'simulate/predict': {
    input: z.object({ scenarioId: z.string().max(100), preset: z.string().max(100) }),
    policy: allowAll,
    async run(story, context) {
      const item = await startPrediction(story, context);
      if (item) return { item: toQuizItemArgs(item) };
      return context.learning.bank.getPrediction(story) ? { notice: SAVED_PREDICTION_TEXT } : {};
    },
  },
});
