/** Converts the exam attempts that earlier versions stored. */

import { renameLegacyFields } from '@quorum/util';
import { upgradeStoredResponse } from '../../../content/questions/legacy-responses.ts';
import type { PresentedExamItem } from '../records.ts';

function upgradeExamItem(stored: PresentedExamItem): PresentedExamItem {
  const item = renameLegacyFields(stored, {
    doubt: 'difficultyStdDev',
    put: 'instanceId',
    words: 'wordCount',
    varies: 'variesByRun',
    worn: 'isOverexposed',
  });
  if (!item.answer) return item;
  const answer = renameLegacyFields(item.answer, { given: 'response' });
  return { ...item, answer: { ...answer, response: upgradeStoredResponse(answer.response) } };
}

export const upgradeExamItems = (stored: readonly PresentedExamItem[]): readonly PresentedExamItem[] =>
  stored.map(upgradeExamItem);
