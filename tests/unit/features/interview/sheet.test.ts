// @module-tag slow

import { expect, it } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import { encodeSlackBlocks, packBlocksIntoSlackMessages } from '../../../../adapters/slack/encode.ts';
import { heading, text } from '../../../../src/chat/index.ts';
import {
  findInterviewProblem,
  getProblemCatalog,
  INTERVIEW_LEVELS,
  OWN_QUESTION_ID,
  PAST_PROJECT_ID,
} from '../../../../src/content/problems/index.ts';
import { countWords } from '../../../../src/content/questions/index.ts';
import { chooseDeepDives } from '../../../../src/features/interview/rules/agenda.ts';
import { createInterviewState } from '../../../../src/features/interview/rules/design.ts';
import { listSheetPages } from '../../../../src/features/interview/views/prep-sheet.ts';

const ids = [...getProblemCatalog().problems.map(({ id }) => id), OWN_QUESTION_ID, PAST_PROJECT_ID];

it.each(ids)('keeps the sheet of %s to five minutes, with one message for each page', (id) => {
  const problem = findInterviewProblem({ problem: id })!;
  const deepDives = chooseDeepDives(problem, []);
  for (const level of INTERVIEW_LEVELS)
    for (const minutes of [45, 30] as const) {
      const pages = listSheetPages(
        createInterviewState({ problem: id, level, deepDives, interviewer: { kind: 'quorum' } }, 0, minutes),
        problem,
      );
      const words = pages.flatMap(({ paragraphs }) => paragraphs).join(' ');
      expect(pages).toHaveLength(problem.general ? 2 : 5);
      expect(countWords(words)).toBeLessThanOrEqual(1250);
      expect(words).not.toMatch(/\bundefined\b/);
      for (const { title, paragraphs } of pages) {
        const blocks = [heading(title), ...paragraphs.map(text)];
        expect(encodeDiscordReply(blocks, { extras: 'last' }).parts).toHaveLength(1);
        expect(packBlocksIntoSlackMessages(encodeSlackBlocks(blocks, () => ''))).toHaveLength(1);
      }
    }
});
