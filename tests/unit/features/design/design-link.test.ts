import { randomBytes } from 'node:crypto';
import { deflateSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { decodeDesignLink, encodeDesignLink } from '../../../../web/problems/design-link.ts';
import { RIGHT_DESIGN } from '../../../support/judge/judged-designs.ts';

const DESIGN = { problem: 'payments', followUp: 1, text: `# Café ☕\n${RIGHT_DESIGN}` };
const fragment = (await encodeDesignLink(DESIGN))!;
const pack = (content: string) => `${deflateSync(content).toString('base64url')}.v2`;

it('carries a design unchanged', async () => {
  expect(await decodeDesignLink(fragment)).toEqual(DESIGN);
});

it('says that a link in an earlier notation has expired', async () => {
  await expect(decodeDesignLink(fragment.replace('.v2', '.v1'))).rejects.toThrow('has expired');
});

it.each([
  ['is empty', ''],
  ['is cut short', fragment.slice(0, -1)],
  ['lacks the end of its data', `${fragment.slice(0, 200)}.v2`],
  [
    'has a changed character',
    fragment.slice(0, 150) + (fragment[150] === 'A' ? 'B' : 'A') + fragment.slice(151),
  ],
  ['is markup', '<b>hello</b>%.v2'],
  ['names a path', pack('../settings 0\n')],
  ['has a negative follow-up', pack('payments -1\n')],
])('refuses a link that %s', async (_name, damaged) => {
  await expect(decodeDesignLink(damaged)).rejects.toThrow('damaged or incomplete');
});

it('refuses a link that is too large, before or after decompression [INPUT-9]', async () => {
  for (const large of ['A'.repeat(1e6), pack(`payments 0\n${'a'.repeat(1e6)}`)])
    await expect(decodeDesignLink(large)).rejects.toThrow('too large');
  for (const text of ['a'.repeat(20_001), randomBytes(9000).toString('hex')])
    expect(await encodeDesignLink({ ...DESIGN, text })).toBeUndefined();
});
