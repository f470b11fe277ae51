/** Tests that each person in an interview is offered few controls, and only ones that they can use. */
import { expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { listControls } from '../../../support/group/chat.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { eraseData, play, startInterview } from '../../../support/group/steps.ts';

async function openPair(platform: 'discord' | 'slack' = 'discord') {
  const group = await TestGroup.open({ platform });
  return [group.join('Ana'), group.join('Ben')] as const;
}

const listLatestLabels = (member: Member) => listControls(member.messages.at(-1)!).map(({ label }) => label);

it.each([
  ['discord', 'hotel-booking', 'Interviewer guide', 9],
  ['slack', 'amazon autocomplete', 'Partner guide', 8],
] as const)(
  'keeps one short guide at the bottom, which has the next question: %s, %s',
  async (platform, options, opener, moves) => {
    const [ana, ben] = await openPair(platform);
    await startInterview(ana, options, ben);
    await ben.press(opener);
    for (let move = 0; move < moves; move++) {
      const guide = ben.messages.at(-1)!;
      expect(
        ben.controls.filter(({ label }) => label === 'Full guide').map(({ message }) => message),
      ).toEqual([guide]);
      expect(listControls(guide).length).toBeLessThanOrEqual(5);
      const [, preview] = /\*\*Next:\*\* (.*)/.exec(toPlainText(guide.blocks))!;
      await ana.say('Here is my answer.');
      await ben.press(/^(Next|Start the design)/, 'Full guide');
      // These two are summarized instead of quoted.
      if (!/colleague’s design|^The system design/.test(preview!))
        expect(ana.read().at(-1)).toContain(preview);
    }
    expect(listLatestLabels(ben)).toContain('Finish');
  },
);

it('gives a candidate who is alone one way to answer and one to move on, and the rest under More', async () => {
  const [ana] = await openPair();
  await startInterview(ana, 'payments');
  for (const way of ['Answer', 'Enter my figures', 'Answer']) {
    expect(
      listLatestLabels(ana)
        .filter((label) => label !== 'Open in browser')
        .sort(),
    ).toEqual([way, 'Done', 'More'].sort());
    await ana.press('Done');
  }
  expect(listLatestLabels(ana)).toEqual(['Done', 'Answer', 'More']);
  expect(await ana.press('More')).toContain('[Next topic] [Hint] [Ask] [Already covered] [Doesn’t apply]');
});

it('asks for an answer if a story’s follow-up is called done without one', async () => {
  const [ana] = await openPair();
  await startInterview(ana, 'behavioral');
  await ana.say('I added a cache.');
  await ana.press('Done');
  expect(listLatestLabels(ana)).toEqual(['Answer', 'Skip', 'More']);
  expect(await ana.say('done')).toContain('Answer it, or press *Skip*');
});

it.each(['payments', 'behavioral'])(
  'refuses someone else’s Answer before they write: %s',
  async (options) => {
    const [ana, ben] = await openPair();
    await startInterview(ana, options);
    await expect(ben.press('Answer')).rejects.toThrow('someone else’s');
    expect(await ana.fill('Answer', { words: 'This is mine.' })).toContain('This is mine.');
  },
);

it.each(['payments', 'behavioral'])(
  'opens the feedback form only for an interviewer: %s',
  async (options) => {
    const [ana, ben] = await openPair();
    await startInterview(ana, options, ben);
    await ana.run('/mock end');
    for (const member of [ana, ana.group.join('Cho')])
      await expect(member.press('Give feedback')).rejects.toThrow(/Only|someone else’s/);
    await ben.press('Give feedback');
    expect(ben.hasOpenForm).toBe(true);
    const button = ben.findControl('Give feedback');
    await eraseData(ben);
    await expect(ben.press(button)).rejects.toThrow(/Only|someone else’s/);
  },
);

it('offers only the candidate to rate an interview that a command ended', async () => {
  const [ana, ben] = await openPair();
  await startInterview(ana, 'payments');
  await ana.run('/mock end');
  expect(ben.controls.filter(({ message }) => !message.channelRef.thread)).toEqual([]);
  await expect(ben.press('More')).rejects.toThrow('someone else’s');
  expect(await play(ana, '5 (great)')).toContain('5 out of 5');
});
