/** Converts the copies of generated questions that earlier versions stored with a daily post. */

import { upgradeRunConfigField } from '@quorum/sim';
import { renameLegacyFields } from '@quorum/util';
import type { Question } from '../../../content/questions/question.ts';

export function upgradeGeneratedQuestion(stored: unknown): unknown {
  const renamed = renameLegacyFields(stored as Question, { shows: 'expectations' });
  const question =
    renamed.kind === 'choice'
      ? {
          ...renamed,
          options: renamed.options.map((option) =>
            renameLegacyFields(option, { right: 'isCorrect', why: 'explanation' }),
          ),
        }
      : renamed;
  return question.moment ? { ...question, moment: upgradeRunConfigField(question.moment) } : question;
}
