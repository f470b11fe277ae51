import { expect, it } from 'vitest';
import { encodeDiscordForm } from '../../../adapters/discord/form.ts';
import { encodeSlackModal } from '../../../adapters/slack/form.ts';
import type { ChatEvent, Form, Platform } from '../../../src/chat/index.ts';
import { assertFieldsAreComplete, fitFormToPlatform } from '../../../src/pipeline/form-limits.ts';
import { openSampleGroup } from '../../support/group/index.ts';
import { play } from '../../support/group/steps.ts';

/** Returns code whose only error is on its last line, so the reply shows whether all of it arrived. */
const createCode = (length: number) => `//${'x'.repeat(length - 4)}\n)`;

async function openSubmissionForm(platform: Platform) {
  const user = (await openSampleGroup({ platform })).join('Ana');
  await play(user, '/exercise submit leader-election', 'Submit');
  return user;
}

it.each([
  ['discord', 4000, '4,000', encodeDiscordForm],
  ['slack', 3000, '3,000', (form: Form) => encodeSlackModal(form, '{}')],
] as const)(
  '%s states its limit, and code that fills the box is returned instead of graded',
  async (platform, limit, limitText, encode) => {
    const user = await openSubmissionForm(platform);
    const payload = JSON.stringify(encode(user.form));
    expect(payload).toContain(`"max_length":${limit}`);
    expect(payload).toContain(`Up to ${limitText} characters. For anything longer, upload a file.`);

    const refusal = await user.submit({ source: createCode(limit) }).catch((error: Error) => error.message);
    expect(refusal).toMatch(
      new RegExp(`limit of ${limitText} characters, so its end was probably cut off.*upload`),
    );
    expect(refusal).toContain(createCode(limit));
    expect(await user.group.store.exerciseAttempts.listByLearner(await user.getLearnerId())).toEqual([]);
    expect(await user.fill('Back to form', { source: createCode(limit - 1) })).toContain('Line 2: ');
  },
);

it('the web app takes a long solution whole', async () => {
  const user = await openSubmissionForm('page');
  expect(await user.submit({ source: createCode(100_000) })).toContain('Line 2: ');
});

const createForm = (value?: string): Form => ({
  action: 'note:save',
  title: 'Note',
  fields: [{ kind: 'paragraph', name: 'note', label: 'Note', maxLength: 1500, value }],
});
const createSubmission = (note: string) =>
  ({ kind: 'submit', fields: { note }, channelRef: { platform: 'slack' } }) as unknown as Extract<
    ChatEvent,
    { kind: 'submit' }
  >;

it('a field’s own limit is checked by the bot, so that the platform cuts nothing at it', () => {
  const form = fitFormToPlatform(createForm(), 'slack');
  expect(JSON.stringify(encodeSlackModal(form, '{}'))).toMatch(/Up to 1,500 characters.*"max_length":3000/);
  expect(() => assertFieldsAreComplete(createSubmission('x'.repeat(1500)), form)).not.toThrow();
  expect(() => assertFieldsAreComplete(createSubmission('x'.repeat(1501)), form)).toThrow(
    'up to 1,500 characters, but you entered 1,501',
  );
});

it('a full box is recognized after a restart, when the form is no longer known', () => {
  expect(() => assertFieldsAreComplete(createSubmission('x'.repeat(3000)), undefined)).toThrow(
    'probably cut off',
  );
});

it('text that is too long to prefill is left out with a notice, never shown in part', () => {
  const form = createForm('x'.repeat(3500));
  const [field] = fitFormToPlatform(form, 'slack').fields;
  expect(field).not.toHaveProperty('value');
  expect(field).toMatchObject({ limitNotice: expect.stringContaining('too long to show here') });
  expect(fitFormToPlatform(form, 'discord').fields[0]?.value).toHaveLength(3500);
});
