/** Words how a group's answers split, for a verdict and for a closed post. */

import { compact, maxBy, sumBy } from 'es-toolkit';
import { footnote, type MessageBlock } from '../../../chat/index.ts';
import { getOptionKeys, OPTION_LETTERS, type Question } from '../../../content/questions/index.ts';
import type { AnswerSplit } from '../rules/split.ts';

interface ShownQuestion {
  readonly question: Question;
  readonly displayOrder: readonly number[];
}

/** Lists the wrong options that anyone is known to have chosen. */
const listWrongChoices = ({ wrongByOption }: AnswerSplit, { question, displayOrder }: ShownQuestion) =>
  displayOrder.flatMap((option, index) => {
    const count = wrongByOption[String(getOptionKeys(question)[option])];
    return count ? { letter: OPTION_LETTERS.charAt(index), count } : [];
  });

export function buildSplitBlocks(split: AnswerSplit | undefined, shown: ShownQuestion): MessageBlock[] {
  if (!split) return [];
  const choices = listWrongChoices(split, shown);
  const otherCount = split.total - split.correct - sumBy(choices, ({ count }) => count);
  const parts = compact([
    `${split.correct} got it`,
    ...choices.map(({ letter, count }) => `${count} chose ${letter}`),
    otherCount > 0 && `${otherCount}${choices.length > 0 ? ' more' : ''} missed it`,
  ]);
  return [footnote(`Of the first ${split.total} players in your group: ${parts.join(' · ')}`)];
}

/** Names only one wrong option, because members can still play a closed post. */
export function describeClosedSplit(split: AnswerSplit, shown: ShownQuestion): string {
  const top = maxBy(listWrongChoices(split, shown), ({ count }) => count);
  const tempting = top
    ? ` The wrong answer that tempted most was ${top.letter}, which ${top.count} chose.`
    : '';
  return `Of the first ${split.total} players, ${split.correct} got it.${tempting}`;
}
