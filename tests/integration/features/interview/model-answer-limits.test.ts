// @module-tag slow

import { judgeDesign } from '@quorum/judge';
import { expect, it } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import { getDiscordMessageText, toCreateBody } from '../../../../adapters/discord/message.ts';
import { encodeSlackBlocks, packBlocksIntoSlackMessages } from '../../../../adapters/slack/encode.ts';
import { getProblemCatalog } from '../../../../src/content/problems/index.ts';
import { loadJudgedProblem } from '../../../../src/content/problems/judged.ts';
import { judgeJob } from '../../../../src/features/design/jobs.ts';
import { requireListedDesign } from '../../../../src/features/design/views/answers.ts';
import { checkDiscordMessage } from '../../../support/discord/rules.ts';
import { findRequestSchemaErrors } from '../../../support/discord/schema.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';
import { findBlockErrors } from '../../../support/slack/blockkit.ts';

/** The web app adds no welcome to the first page. */
async function openGroup() {
  const group = await openSampleGroup({ platform: 'page' });
  // The Races test takes most of a verdict's time, and `problems.test.ts` shows that the other designs pass it.
  group.workers.stub(judgeJob, async ({ problem, text }) => {
    const { specification, designs } = (await loadJudgedProblem(problem))!;
    const failsRaces = designs
      .filter((one) => one.followUp === 0 && one.text.includes('# Fails Races'))
      .some(({ folder, name }) => requireListedDesign(problem, `${folder}/${name}`).text === text);
    return judgeDesign(failsRaces ? specification : { ...specification, scenarios: [] }, text);
  });
  return group;
}

/** Each platform formats Markdown differently, so only the words are compared. */
const toLetters = (text: string): string => text.replace(/\P{L}/gu, '');

/** Lists a page's lines, except code fences and tables, which chat rewrites. */
const listLines = (markdown: string) => markdown.split('\n').filter((line) => !/^(?:\||```)/.test(line));

it.each(sampleSweep(getProblemCatalog().problems, 6))(
  'fits every page of $id within the limits of Discord and Slack',
  async ({ id, modelAnswer }) => {
    const reader = (await openGroup()).join('Ana');
    await reader.run(`/mock problems ${id}`);
    const pages = Object.values(modelAnswer).flat();
    for (const [i, { above, below, designPath }] of pages.entries()) {
      if (i > 0) await reader.press(/^Next: /);
      const { blocks } = reader.reply!;
      const footer = `page ${i + 1} of ${pages.length}`;

      const discord = encodeDiscordReply(blocks, { extras: 'last' }).parts.map((part) => toCreateBody(part));
      for (const body of discord) {
        expect(findRequestSchemaErrors('POST /channels/{channel_id}/messages', body), footer).toBeUndefined();
        checkDiscordMessage(
          body,
          body.attachments.map(({ filename }) => filename!),
        );
      }
      const verdict = designPath?.startsWith('rejected/')
        ? 'Rejected'
        : designPath?.startsWith('accepted/')
          ? 'Accepted'
          : '';
      const lines = [
        ...listLines(above),
        designPath ? `The judge’s verdict: ${verdict}` : '',
        ...listLines(below),
        footer,
      ];
      expect(toLetters(discord.map(getDiscordMessageText).join('')), footer).toMatch(
        new RegExp(lines.map(toLetters).filter(Boolean).join('.*')),
      );
      // The buttons and the list of sections each take a row of the last message.
      expect(
        discord.at(-1)!.components.filter((row) => 'components' in row),
        footer,
      ).toHaveLength(2);

      const slack = packBlocksIntoSlackMessages(encodeSlackBlocks(blocks, () => 'F0123456789'));
      for (const message of slack)
        expect(
          findBlockErrors(message.blocks, 'message', () => 'ready'),
          footer,
        ).toEqual([]);
    }
  },
);
