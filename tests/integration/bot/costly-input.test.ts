/** Checks where untrusted text is read and how much of it. `npm run bench -- stalls` measures how long that takes. */
import { beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../src/chat/index.ts';
import { TextTooComplexError } from '../../../src/infra/workers/errors.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../support/group/index.ts';
import { play } from '../../support/group/steps.ts';

let group: TestGroup;
let eve: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  eve = group.join('Eve', {}, { platform: 'page', workspaceId: 'page' });
});

const DESIGN = 'users: client, 10/s; api: service; users -> api';

it.each([
  [[], '/design submit payments\ndb: postgres', undefined],
  [['/assess design', /^Start/], /design/i, { design: DESIGN }],
  [['/mock start checkout'], 'Answer', { words: 'About 500 requests per second.' }],
  [['/mock start checkout', 'Done', 'Done', 'More', 'Next topic'], 'Write it down', { text: DESIGN }],
])(
  'leaves the reading to the pool, and reports its budget: %j, %s [INPUT-1]',
  async (steps, input, fields) => {
    for (const step of steps) await play(eve, step);
    group.workers.run = () => Promise.reject(new TextTooComplexError(2000));
    const shown = fields ? eve.fill(input, fields) : play(eve, input);
    expect(await shown.catch((error: Error) => error.message)).toContain('too complex to read');
  },
);

it('limits options and fields that declare no limit, even in a list or in a form that it has forgotten [INPUT-2]', async () => {
  const long = 'a'.repeat(50_000);
  const send = async (event: object) => toPlainText((await eve.forge(event))?.blocks.slice(0, 1) ?? []);
  expect(await send({ kind: 'command', name: 'simulate', options: { scenario: long } })).toContain(
    'up to 1,000',
  );
  for (const question of [long, [long]])
    expect(await send({ kind: 'submit', action: 'ask:here', fields: { question } })).toContain('up to 4,000');
});
