/** Words a member's focus, and the advice that they write it from. */

import { truncateAtWord } from '@quorum/util';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import { breakLinks } from '../../design/index.ts';
import type { RoundAdvice } from '../debrief-api.ts';
import { quoteFeedback } from './feedback.ts';

/** Makes someone's words safe to show within a line of Markdown. */
export const escapeWords = (words: string): string => breakLinks(escapeDisplayName(words));

export const formatFocus = (focus: string, label = 'Your focus'): string =>
  `**${label}**\n${quoteFeedback(focus)}`;

/** Returns the start of a text, on one line. */
export const toExcerpt = (words: string, maxLength: number): string =>
  truncateAtWord(words.replace(/\s+/g, ' '), maxLength);

/** @param maxLength How many characters its authors share. */
export const formatAdvice = ({ title, advice }: RoundAdvice, maxLength: number): string =>
  [
    `**What to change, from ${escapeWords(title)}**`,
    ...advice.map(
      ({ author, text }) =>
        `${quoteFeedback(`${author}: ${toExcerpt(text, Math.floor(maxLength / advice.length))}`)}\n`,
    ),
  ]
    .join('\n')
    .trimEnd();
