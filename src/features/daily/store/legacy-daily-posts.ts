/** Converts the copies of generated questions that earlier versions stored with a daily post. */

import type { Question } from '../../../content/questions/question.ts';
import { renameLegacyFields } from '../../../lib/legacy-fields.ts';
import { upgradeRunConfigField } from '../../../sim/legacy-run-config.ts';

export function upgradeGeneratedQuestion(stored: unknown): unknown {
  const question = renameLegacyFields(stored as Question, { shows: 'expectations' });
  return question.moment ? { ...question, moment: upgradeRunConfigField(question.moment) } : question;
}
