/** Samples generated questions, because their options can contain cues just like handwritten ones. */

import type { ScenarioRegistry } from '@quorum/sim';
import { generateRunQuestion } from '@quorum/sim';
import type { MultipleChoiceItem } from './cues.ts';

/** Not every run contains the event that a generator asks about, so several seeds are tried. */
const MAX_SEEDS = 24;

/**
 * Returns one question from each scenario's generators. The run name is empty because learners do not see it
 * before answering.
 */
export const sampleGeneratedQuestions = (scenarios: ScenarioRegistry): MultipleChoiceItem[] =>
  scenarios.ids.flatMap((scenario) =>
    (scenarios.get(scenario).questionGenerators ?? []).flatMap(({ id }): MultipleChoiceItem[] => {
      for (let seed = 1; seed <= MAX_SEEDS; seed++) {
        const question = generateRunQuestion(scenarios.get(scenario), id, seed);
        if (question)
          return [{ id, kind: 'choice', prompt: question.prompt, run: '', options: question.choices }];
      }
      return [];
    }),
  );
