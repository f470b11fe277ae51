/** Converts the copies of generated questions that earlier versions stored with a daily post. */
import type { Question } from '../../../content/questions/question.ts';
import { upgradeRunConfigField } from '../../../sim/legacy-run-config.ts';

export function upgradeGeneratedQuestion(stored: unknown): unknown {
  const question = stored as Question;
  return question.moment ? { ...question, moment: upgradeRunConfigField(question.moment) } : question;
}
