import { expect, it } from 'vitest';
import { renderBlocksAsDiscordTexts } from '../../../adapters/discord/text.ts';
import { encodeToolResult } from '../../../adapters/mcp/encode.ts';
import { encodeSlackBlocks, packBlocksIntoSlackMessages } from '../../../adapters/slack/encode.ts';
import { encodeWebBlocks } from '../../../adapters/web/encode.ts';
import { type MessageBlock, table, toPlainText } from '../../../src/chat/index.ts';
import { findBlockErrors } from '../../support/slack/blockkit.ts';

const columns = [{ title: 'Rank' }, { title: 'Member' }, { title: 'Points', align: 'right' }] as const;
const sample = table(columns, [
  ['1', 'Ana', '160'],
  ['2', '*a|b*\n<@1>', ''],
]);
const encodeForSlack = (...blocks: MessageBlock[]) =>
  packBlocksIntoSlackMessages(encodeSlackBlocks(blocks, () => undefined));

it('shows a table as lines on Discord and in plain text, with no markup from its cells', () => {
  expect(renderBlocksAsDiscordTexts([sample])).toEqual([
    '-# Rank · Member · Points\n**1** · Ana · 160\n**2** · \\*a\\|b\\* \\<@1>',
  ]);
  expect(toPlainText([sample])).toBe('Rank · Member · Points\n1 · Ana · 160\n2 · *a|b* <@1>');
});

it('sends Slack one native table in a message', () => {
  const messages = encodeForSlack(sample, sample);
  expect(messages).toMatchObject([{ blocks: [{ type: 'table' }] }, { blocks: [{ type: 'table' }] }]);
  expect(findBlockErrors(messages[0]!.blocks, 'message', () => 'ready')).toEqual([]);
  expect(messages[0]!.text).toContain('1 · Ana · 160\n2 · *a|b* &lt;@1&gt;');
});

it('sends Slack text instead of a table with too many rows', () => {
  expect(encodeForSlack(table(columns, Array(100).fill(['1', 'Ana', '160'])))).toMatchObject([
    { blocks: [{ type: 'section' }] },
  ]);
});

it('gives an assistant a Markdown table, and the web chat a table element', () => {
  expect(encodeToolResult([{ id: '1', blocks: [sample] }]).content).toMatchObject([
    {
      text: '| Rank | Member | Points |\n| --- | --- | ---: |\n| 1 | Ana | 160 |\n| 2 | \\*a\\|b\\* \\<@1> |  |',
    },
  ]);
  expect(JSON.stringify(encodeWebBlocks([sample], { signingSecret: '', createdAt: 0 }))).toMatch(
    /"table".*"th","has":\["Rank"\].*"td","has":\["Ana"\]/,
  );
});
