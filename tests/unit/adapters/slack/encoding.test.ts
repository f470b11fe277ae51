import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  createHomeView,
  createSlackBlockEncoder,
  encodeSlackBlocks,
  packBlocksIntoSlackMessages,
} from '../../../../adapters/slack/encode.ts';
import { encodeSlackModal } from '../../../../adapters/slack/form.ts';
import { SLACK_LIMITS } from '../../../../adapters/slack/limits.ts';
import { parseMarkdown } from '../../../../adapters/slack/markdown.ts';
import { decodeSlackText, toCodeFenceChunks, toMrkdwnChunks } from '../../../../adapters/slack/mrkdwn.ts';
import type { Form, MessageBlock } from '../../../../src/chat/index.ts';
import { fitFormToPlatform } from '../../../../src/pipeline/form-limits.ts';
import { countBlockCharacters, findBlockErrors, findViewErrors } from '../../../support/slack/blockkit.ts';

/**
 * Checks the adapter's output against limits that were transcribed independently from Slack's API reference.
 */

const textArbitrary = fc.oneof(
  fc.string({ maxLength: 60 }),
  fc.string({ unit: 'grapheme', maxLength: 60 }),
  fc.constantFrom(
    '',
    '<!channel>',
    '&amp;',
    '**bold** _a_',
    '`',
    '```',
    '- a\n  - b',
    '> q',
    '1. x',
    '[a|b](https://x.y/?a=1&b=2)',
  ),
  fc.string({
    unit: fc.constantFrom('<', '&', '>', 'word ', '\n', '`', '*', '😀'),
    minLength: 2900,
    maxLength: 9000,
  }),
);
const lineArbitrary = fc.string({ maxLength: 400 });
const action = fc.string({ minLength: 1, maxLength: 100 });
const options = fc.uniqueArray(
  fc.record({
    value: fc.string({ minLength: 1, maxLength: 100 }),
    label: lineArbitrary,
    description: fc.option(lineArbitrary, { nil: undefined }),
  }),
  { minLength: 1, maxLength: 160, selector: (o) => o.value },
);
const block: fc.Arbitrary<MessageBlock> = fc.oneof(
  fc.record({ kind: fc.constant('text' as const), markdown: textArbitrary }),
  fc.record({ kind: fc.constant('footnote' as const), markdown: textArbitrary }),
  fc.record({ kind: fc.constant('heading' as const), text: textArbitrary }),
  fc.record({ kind: fc.constant('code' as const), source: textArbitrary }),
  fc.record({
    kind: fc.constant('image' as const),
    name: fc.constant('a.png'),
    bytes: fc.constant(new Uint8Array()),
    mime: fc.constant('image/png' as const),
    alt: textArbitrary,
    title: fc.option(lineArbitrary, { nil: undefined }),
  }),
  fc.record({
    kind: fc.constant('buttons' as const),
    buttons: fc.array(fc.record({ action, label: lineArbitrary, disabled: fc.boolean() }), { maxLength: 60 }),
  }),
  fc.record({
    kind: fc.constant('select' as const),
    action,
    placeholder: lineArbitrary,
    options,
    max: fc.option(fc.integer({ min: 1, max: 5 }), { nil: undefined }),
  }),
);

describe('Slack blocks', () => {
  it('are valid for any reply, with or without its images', { tags: 'slow' }, () => {
    fc.assert(
      fc.property(fc.array(block, { maxLength: 30 }), fc.boolean(), (blocks, hasImages) => {
        for (const message of packBlocksIntoSlackMessages(
          encodeSlackBlocks(blocks, () => (hasImages ? 'F0PICTURE1' : undefined)),
        )) {
          expect(findBlockErrors(message.blocks, 'message', () => 'ready')).toEqual([]);
          expect(countBlockCharacters(message.blocks)).toBeLessThan(11_000);
          expect(message.text.length).toBeGreaterThan(0);
          expect(message.text.length).toBeLessThanOrEqual(4000);
        }
      }),
      { numRuns: 150 },
    );
  });

  it('rewrite known commands to their Slack form and leave other text alone', () => {
    const markdown = '`/quiz`, `/quiz topic=aws`, `/quizzes`, `/payments`, `/quorum quiz`, /quiz';
    expect(
      createSlackBlockEncoder(['quiz', 'daily'])([{ kind: 'footnote', markdown }], () => undefined),
    ).toMatchObject([
      {
        elements: [
          {
            text: '`/quorum quiz`, `/quorum quiz topic=aws`, `/quizzes`, `/payments`, `/quorum quiz`, /quiz',
          },
        ],
      },
    ]);
  });

  it('produce valid App Home views and modals', { tags: 'slow' }, () => {
    const field = fc.oneof(
      fc.record({
        kind: fc.constantFrom('line' as const, 'paragraph' as const),
        name: action,
        label: lineArbitrary,
        value: fc.option(textArbitrary, { nil: undefined }),
      }),
      fc.record({
        kind: fc.constantFrom('one' as const, 'several' as const),
        name: action,
        label: lineArbitrary,
        options,
      }),
    );
    const form: fc.Arbitrary<Form> = fc.record({
      action,
      title: lineArbitrary,
      fields: fc.uniqueArray(field, { minLength: 1, maxLength: 5, selector: (f) => f.name }),
    });
    fc.assert(
      fc.property(form, fc.array(block, { maxLength: 30 }), (generatedForm, blocks) => {
        expect(
          findViewErrors(
            { ...encodeSlackModal(fitFormToPlatform(generatedForm, 'slack'), '{}') },
            () => 'ready',
          ),
        ).toEqual([]);
        expect(
          findViewErrors({ ...createHomeView(encodeSlackBlocks(blocks, () => 'F0PICTURE1')) }, () => 'ready'),
        ).toEqual([]);
      }),
      { numRuns: 60 },
    );
  });

  it('preserve all of a long text and mention nobody', () => {
    const stripWhitespace = (s: string) => s.replace(/[\s\u200b`]/g, '');
    fc.assert(
      fc.property(
        fc.array(fc.constantFrom('alpha', '<!here>', 'a&b', '<b>', '😀', '@here', 'x'.repeat(400)), {
          minLength: 1,
          maxLength: 900,
        }),
        (list) => {
          const fullText = list.join(' ');
          for (const pieces of [toMrkdwnChunks(parseMarkdown(fullText)), toCodeFenceChunks(fullText)]) {
            expect(stripWhitespace(decodeSlackText(pieces.join('')))).toBe(stripWhitespace(fullText));
            for (const piece of pieces) {
              expect(piece.length).toBeLessThanOrEqual(SLACK_LIMITS.section);
              expect(piece).not.toMatch(/<[!@#]|&(?!amp;|lt;|gt;)/);
            }
          }
        },
      ),
      { numRuns: 60 },
    );
  });

  it.each([
    ['**bold**, *italic*, ~~gone~~ and `a<b`', '*bold*, _italic_, ~gone~ and `a&lt;b`'],
    ['the **n**th', 'the *n*\u200bth'],
    ['[a link](https://e.org/?a=1&b=2)', '<https://e.org/?a=1&amp;b=2|a link>'],
    ['see https://e.org/a.', 'see <https://e.org/a>.'],
    ['[click](javascript:alert(1))', '[click](javascript:alert(1))'],
    ['**Title**\n- one\n\nAfter', '*Title*\n• one\n\nAfter'],
    ['- one\n- two\n  - inner', '• one\n• two\n    ◦ inner'],
    ['3. three\n4. four', '3. three\n4. four'],
    ['> said\n> twice', '> said\n> twice'],
    ['one\ntwo\n\nthree', 'one\ntwo\n\nthree'],
    ['# not a heading | no table', '# not a heading | no table'],
    ['&lt;b&gt;', '&amp;lt;b&amp;gt;'],
    ['```ts\nlet a = 1 < 2;\n```', '```\nlet a = 1 &lt; 2;\n```'],
  ])('convert %j to %j', (markdown, expected) => {
    expect(toMrkdwnChunks(parseMarkdown(markdown))).toEqual([expected]);
  });
});

it('shows an image’s title only if the text doesn’t already say it', () => {
  const image = {
    kind: 'image',
    name: 'a.png',
    mime: 'image/png',
    bytes: new Uint8Array(),
    alt: 'a',
    title: 'n1 leads',
  } as const;
  const encodeBelow = (title: string) =>
    encodeSlackBlocks([{ kind: 'heading', text: title }, image], () => 'F1')[1];
  expect(encodeBelow('Raft')).toHaveProperty('title');
  expect(encodeBelow('Raft: n1 leads')).not.toHaveProperty('title');
});
