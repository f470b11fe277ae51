import { escapeMarkdown, stripMarkdown } from '@quorum/util';
import fc from 'fast-check';
import MarkdownIt from 'markdown-it';
import { describe, expect, it } from 'vitest';
import { renderBlocksAsDiscordTexts } from '../../../adapters/discord/text.ts';
import { encodeToolResult } from '../../../adapters/mcp/encode.ts';
import { encodeSlackBlocks } from '../../../adapters/slack/encode.ts';
import { encodeUserText, encodeWebBlocks } from '../../../adapters/web/encode.ts';
import { footnote, heading, type MessageBlock, text } from '../../../src/chat/index.ts';
import { breakLinks } from '../../../src/features/design/index.ts';
import { formatQuotation } from '../../../src/features/practice/index.ts';
import { readRichText } from '../../support/app/typed-text.ts';
import { TEST_SEED } from '../../support/runner/seed.ts';
import { findBlockErrors } from '../../support/slack/blockkit.ts';

const PIECES = [
  ...'\\*_`~[]()|<>#+-=&@:{}!.1aé😀 ',
  ...['**', '__', '```', '||', '1. ', '-# ', '>>> ', '&amp;', '<b>', '<@1>', '<!here>', '<t:1>', '@everyone'],
  ...[
    'https://a.example/x_y',
    '[a](https://a.example)',
    '<mailto:a@b.c>',
    'mailto:a@example.com',
    'discord.gg/x',
    '`/quiz`',
  ],
  ...['{time:1}', '{channel:C1}', '{channel:1}', '{command:quiz:1}'],
];
const line = fc
  .array(fc.constantFrom(...PIECES), { minLength: 1, maxLength: 8 })
  .map((pieces) => pieces.join('').replace(/ +/g, ' ').trim())
  .filter(Boolean);
const lines = fc.array(line, { minLength: 1, maxLength: 3 }).map((list) => list.join('\n'));

const encodeForSlack = (block: MessageBlock) => encodeSlackBlocks([block], () => undefined);

/** Each returns the characters that a reader sees, and fails if the platform would read any of them as markup. */
const READERS: Record<string, (block: MessageBlock) => string> = {
  Discord(block) {
    const sent = renderBlocksAsDiscordTexts([block])
      .join('')
      .replace(/^(?:-#|###|>) /gm, '')
      .replace(/^\*\*You:\*\*/, 'You:');
    const escaped = /\\([^\w\s]|_)/g;
    expect(sent.replace(escaped, 'x')).not.toMatch(
      /[\\*_`~|[\]]|<\S|^(?:[>#-]|\d+\. )|@everyone|:\/\/|discord\.gg/m,
    );
    return sent.replace(escaped, '$1');
  },
  Slack(block) {
    const blocks = encodeForSlack(block);
    expect(findBlockErrors(blocks, 'message', () => 'ready')).toEqual([]);
    const [{ type, text, elements }] = blocks;
    if (type === 'header') return text.text;
    if (type === 'rich_text') {
      const runs = elements.flatMap((container) => container.elements);
      expect(runs.filter((run) => run.text !== 'You:' && (run.type !== 'text' || run.style))).toEqual([]);
      return runs.map((run) => run.text).join('');
    }
    const mrkdwn = (text ?? elements[0]).text.replace(/^> /gm, '').replace(/^\*You:\*/, 'You:');
    expect(mrkdwn).not.toMatch(/[*~`<>]|(?<![\p{L}\p{N}])_|^&gt;/mu);
    return mrkdwn.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
  },
  'the web app'(block) {
    const [shown] = encodeWebBlocks([block], { signingSecret: 's', createdAt: 0 }).blocks;
    expect(JSON.stringify(shown)).not.toContain('"tag":"a"');
    return shown.text ?? readRichText(shown.words).trim();
  },
  MCP(block) {
    const [sent] = encodeToolResult([{ id: '1', blocks: [block] }]).content;
    const tokens = new MarkdownIt({ html: true }).parse(sent.text, {}).flatMap((one) => one.children ?? []);
    return tokens.map(({ type, content }) => (type === 'softbreak' ? '\n' : content)).join('');
  },
};

describe.each(Object.entries(READERS))('%s', (_, read) => {
  it('shows any text as it was typed', () => {
    const property = fc.property(lines, line, (typed, title) => {
      expect(read(text(escapeMarkdown(typed)))).toBe(typed);
      expect(read(text(`**You:** ${escapeMarkdown(typed)}`))).toBe(`You: ${typed}`);
      expect(read(text(formatQuotation(typed)))).toBe(typed);
      expect(read(footnote(escapeMarkdown(title)))).toBe(title);
      expect(read(heading(title))).toBe(title);
    });
    fc.assert(property, { seed: TEST_SEED, numRuns: 300 });
  });

  it('keeps indentation', () => {
    expect(read(text(escapeMarkdown('if x:\n    pay()')))).toBe(`if x:\n${'\u00a0'.repeat(4)}pay()`);
  });
});

it('leaves no link or tag in the judge’s words, whatever backticks they have', () => {
  const property = fc.property(lines, (markdown) => {
    const sent = JSON.stringify(encodeForSlack(text(breakLinks(markdown))));
    expect(sent).not.toMatch(/"type":"(?:link|date|channel)"|"mrkdwn","text":"[^"]*</);
  });
  fc.assert(property, { seed: TEST_SEED, numRuns: 500, examples: [['see ``[a](https://a.example)` now']] });
});

it('takes any text back out of Markdown', () => {
  const property = fc.property(lines, (typed) => stripMarkdown(`*${escapeMarkdown(typed)}*`) === typed);
  fc.assert(property, { seed: TEST_SEED });
});

it('shows a member’s own message in the web chat as typed, with its code set apart', () => {
  expect(encodeUserText('- 3*4*5 __id__ {time:1}\n```\na\n```')).toEqual([
    {
      kind: 'text',
      words: [
        { tag: 'p', has: ['- 3*4*5 __id__ {time:1}'] },
        { tag: 'pre', has: ['a'] },
      ],
    },
  ]);
});

it('keeps Quorum’s own formatting in Slack beside a member’s marks', () => {
  const markdown = `**Ana:** ${escapeMarkdown('*b* _i_ ~s~')}\n\n1. [Read](https://a.example) \`x\`\n2. {time:5000} {channel:C1}\n\n> Why?`;
  expect(encodeForSlack(text(markdown))).toEqual([
    {
      type: 'rich_text',
      elements: [
        {
          type: 'rich_text_section',
          elements: [
            { type: 'text', text: 'Ana:', style: { bold: true } },
            { type: 'text', text: ' *b* _i_ ~s~\n1. ' },
            { type: 'link', url: 'https://a.example', text: 'Read' },
            { type: 'text', text: ' ' },
            { type: 'text', text: 'x', style: { code: true } },
            { type: 'text', text: '\n2. ' },
            expect.objectContaining({ type: 'date', timestamp: 5 }),
            { type: 'text', text: ' ' },
            { type: 'channel', channel_id: 'C1' },
          ],
        },
        { type: 'rich_text_quote', elements: [{ type: 'text', text: 'Why?' }] },
      ],
    },
  ]);
});

it('splits a long text without losing a character or parting one from its escape', () => {
  const typed = `a${'*😀'.repeat(4000)}`;
  const block = text(escapeMarkdown(typed));
  const slackParts = encodeForSlack(block).map((one) => one.elements[0].elements[0].text);
  const discordParts = renderBlocksAsDiscordTexts([block]).map((page) => page.replaceAll('\\*', '*'));
  for (const parts of [slackParts, discordParts]) {
    expect(parts.join('')).toBe(typed);
    expect(parts.every((part) => part.length <= 4000 && part.isWellFormed())).toBe(true);
  }
});
