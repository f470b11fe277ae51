/** Names the sentences that a translation doesn't test, below its readback or its verdict. */
import type { Verdict } from '@quorum/judge/verdict';
import { formatCountWithNoun, stripMarkdown } from '@quorum/util';
import { compact, union } from 'es-toolkit';
import { type MessageBlock, text } from '../../../chat/index.ts';
import type { UntestedSentence } from '../api.ts';
import { TEST_SECTION_TITLES } from '../rules/design-test/wording.ts';
import { formatVerdictDoubt, listDoubts } from '../rules/translated-words.ts';
import { buildOverflowBlocks, formatUntestedSentence, MAX_INLINE_LENGTH } from './judging.ts';

/** A second sentence is shown only if both leave room on a phone's screen for the rest of the message. */
const MAX_BRIEF_LENGTH = 400;

/** @param restLabel The button that shows them all. Without one, they are all shown here. */
export function buildUntestedBlocks(
  untested: readonly UntestedSentence[] = [],
  restLabel?: string,
): MessageBlock[] {
  if (untested.length === 0) return [];
  const lines = untested.map((one) => `- ${formatUntestedSentence(one)}`);
  const briefCount = lines.slice(0, 2).join('').length <= MAX_BRIEF_LENGTH ? 2 : 1;
  const shown = restLabel ? lines.slice(0, briefCount) : lines;
  const restCount = lines.length - shown.length;
  const title = `**${TEST_SECTION_TITLES.untested}**`;
  const list = shown.join('\n');
  if (!restLabel && list.length > MAX_INLINE_LENGTH)
    return [text(title), ...buildOverflowBlocks('not-tested.txt', stripMarkdown(list))];
  const rest = restCount > 0 && `- **${restLabel}** has ${formatCountWithNoun(restCount, 'more sentence')}.`;
  return [text(compact([title, list, rest]).join('\n'))];
}

/** Works like `buildUntestedBlocks`, but leads with the sentences that could change a verdict, and says that they could. */
export function buildVerdictCaveatBlocks(
  verdict: Verdict,
  untested: readonly UntestedSentence[] = [],
  restLabel?: string,
): MessageBlock[] {
  const doubt = formatVerdictDoubt(verdict, untested);
  return [
    ...buildUntestedBlocks(union(listDoubts(verdict, untested), untested), restLabel),
    ...(doubt ? [text(doubt)] : []),
  ];
}
