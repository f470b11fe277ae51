import { describe, expect, it } from 'vitest';
import { encodeWebBlocks } from '../../../../adapters/web/encode.ts';
import { normalizeUserName } from '../../../../adapters/web/members.ts';
import { normalizeChannelName } from '../../../../adapters/web/register.ts';
import { parseMarkdownToRichText } from '../../../../adapters/web/rich-text.ts';
import type { RichTextNode } from '../../../../adapters/web/wire.ts';
import { text } from '../../../../src/chat/index.ts';

const secret = 'a secret for tests';

describe('text handling in the web app', () => {
  const serializeNodes = (nodes: readonly RichTextNode[]): string =>
    nodes
      .map((node) =>
        typeof node === 'string'
          ? node
          : `<${node.tag}${node.href ? ` ${node.href}` : ''}>${serializeNodes(node.has ?? [])}</>`,
      )
      .join('');

  it.each([
    ['**bold** and *leaning* `x < y`', '<p><strong>bold</> and <em>leaning</> <code>x < y</></>'],
    ['- one\n- two', '<ul><li>one</><li>two</></>'],
    ['3. three', '<ol><li>three</></>'],
    ['> said', '<blockquote><p>said</></>'],
    [
      '[here](https://example.org/a) https://example.org',
      '<p><a https://example.org/a>here</> <a https://example.org>https://example.org</></>',
    ],
    ['two\nlines', '<p>two<br></>lines</>'],
    // None of the following counts as markup.
    ['<b onclick=x>hi</b> <!--', '<p><b onclick=x>hi</b> <!--</>'],
    [
      '[click](javascript:alert(1)) ![pic](https://evil.example/x.png)',
      '<p>[click](javascript:alert(1)) !<a https://evil.example/x.png>pic</></>',
    ],
    ['# not a heading', '<p># not a heading</>'],
    ['node.js and ana@example.org', '<p>node.js and ana@example.org</>'],
    ['\\*not leaning\\*', '<p>*not leaning*</>'],
  ])('parses %s', (source, tree) => {
    expect(serializeNodes(parseMarkdownToRichText(source))).toBe(tree);
  });

  it('gives an image one stable URL per recipient', () => {
    const getImageUrl = (owner?: string, bytes = 'abc') => {
      const [block] = encodeWebBlocks(
        [{ kind: 'image', name: 'a.png', bytes: Buffer.from(bytes), mime: 'image/png', alt: '' }],
        { signingSecret: secret, createdAt: 0, onlyUserId: owner },
      ).blocks;
      return block?.kind === 'image' ? block.url : '';
    };
    expect(getImageUrl()).toBe(getImageUrl());
    expect(
      new Set([getImageUrl(), getImageUrl('ana'), getImageUrl('ben'), getImageUrl(undefined, 'abd')]).size,
    ).toBe(4);
    expect(getImageUrl()).toMatch(/^\/images\/[\w-]{32}$/);
    expect(encodeWebBlocks([text('hi')], { signingSecret: secret, createdAt: 0 }).blocks).toEqual([
      { kind: 'text', words: [{ tag: 'p', has: ['hi'] }] },
    ]);
  });

  it.each([
    ['  Ana   María ', 'Ana María'],
    ['evil\u202eeman', 'evil eman'],
    ['Quorum', undefined],
    ['ＱＵＯＲＵＭ', undefined],
    ['\u200b\u200b', undefined],
    ['x'.repeat(33), undefined],
    ['李雷', '李雷'],
  ])('normalizes or rejects the user name %j', (input, name) => {
    expect(normalizeUserName(input)).toBe(name);
  });

  it.each([
    ['System Design!', 'system-design'],
    ['#raft', 'raft'],
    ['@0123', '0123'],
    ['---', undefined],
    ['Größe', 'größe'],
  ])('normalizes or rejects the channel name %j', (input, name) => {
    expect(normalizeChannelName(input, 32)).toBe(name);
  });
});
