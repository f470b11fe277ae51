/** Each journey saves what its members find afterward. After a change, run this file with `-u` and read the diff. */
import { expect, it } from 'vitest';
import type { ProgressOverview } from '../../src/features/plan/api.ts';
import { type Member, TestGroup } from '../support/group/index.ts';
import { answerPost, answerQuestion, giveFeedback, play, startInterview } from '../support/group/steps.ts';
import { formatTranscript } from '../support/group/transcript.ts';
import { IS_FULL_SWEEP } from '../support/runner/sweep.ts';

/** The full sweep proves that the minutes which the clock otherwise skips change nothing. */
const openGroup = (platform: 'discord' | 'slack') =>
  TestGroup.open({ platform, ticksEveryMinute: IS_FULL_SWEEP });

type Outcome = readonly [Member, { readonly points: number; readonly interviewCount: number }];

/** Saves the transcripts, and then checks that every place that reports a member's work says the same. */
async function finishJourney(name: string, ...outcomes: Outcome[]): Promise<void> {
  for (const [member] of outcomes)
    await expect(formatTranscript(member)).toMatchFileSnapshot(
      `${name}.${member.user.name.toLowerCase()}.txt`,
    );
  for (const [member, { points, interviewCount }] of outcomes) {
    const readNumber = async (command: string, pattern: RegExp) =>
      Number(pattern.exec(await member.run(command))?.[1] ?? 0);
    const { units, points: inBrowser } = await member.callEndpoint<ProgressOverview>('progress/overview');
    expect(
      {
        board: await readNumber('/leaderboard all', new RegExp(`${member.user.name} · (\\d+)`)),
        progress: await readNumber('/progress', /\*\*(\d+)\*\* total/),
        browser: inBrowser.all,
        marks: units
          .flatMap(({ marks }) => marks)
          .filter(({ kind, share }) => kind === 'interview' && share === 1).length,
        history: (await member.run('/mock history')).match(/^.*\*\*.* completed$/gm)?.length ?? 0,
      },
      member.user.name,
    ).toEqual({
      board: points,
      progress: points,
      browser: points,
      marks: interviewCount,
      history: interviewCount,
    });
  }
}

const SAY = 'Say it in two sentences';
const INTERVIEWED = { points: 30, interviewCount: 1 };

it('plays a season’s week', async () => {
  const group = await openGroup('discord');
  const [mia, ben] = [group.join('Mia', { isManager: true }), group.join('Ben')];
  await mia.run('/setup');
  await mia.submit({ at: '09:00', timezone: 'UTC' });
  await mia.fill('Set the date', { date: 'in 6 weeks' });
  await mia.press('Start the season');
  await group.advance({ hours: 2 });
  for (const day of ['Mon', 'Tue', 'Wed', 'Thu', 'Fri']) {
    await answerPost(mia);
    if (day !== 'Wed') await answerPost(ben, day !== 'Mon');
    // Tuesday's verdict leads back to Monday's miss.
    if (day === 'Tue') {
      await ben.press(/^Review: /);
      await answerQuestion(ben);
      await mia.fill(SAY, { answer: 'Ten times the average, because almost everyone orders at noon.' });
      await ben.fill(SAY, { answer: 'Five times, and I’d scale up an hour before lunch.' });
    }
    if (day === 'Wed') await mia.press('Previous');
    await group.advance({ days: 1 });
  }
  expect(await ben.press('Study this unit')).toContain('4 of 5 answered, 3 right');
  await group.advance({ days: 2 });
  await finishJourney(
    'season-week',
    [mia, { points: 60, interviewCount: 0 }],
    [ben, { points: 52, interviewCount: 0 }],
  );
});

it('plays a pair’s interview on a call', async () => {
  const group = await openGroup('discord');
  const [ana, ben] = [group.join('Ana'), group.join('Ben')];
  await ana.run('/mock start url-shortener @Ben');
  await ana.press('Start');
  await ana.say('I’m in the voice channel.');
  await ben.press('Interviewer guide');
  while (!ben.controls.some(({ label }) => label === 'Finish')) {
    await group.advance({ minutes: 4 });
    await ben.press('Next topic');
  }
  await ben.press('Finish');
  await giveFeedback(ben, 'You compared two ways to generate codes before you chose one.');
  await ana.press('My debrief');
  await finishJourney('pair-on-a-call', [ana, INTERVIEWED], [ben, INTERVIEWED]);
});

it('plays a pair of whom one doesn’t turn up', async () => {
  const group = await openGroup('slack');
  const [ana, ben] = [group.join('Ana'), group.join('Ben')];
  for (const member of [ana, ben]) await play(member, '/season', 'Interview in this channel');
  await ana.press('Propose a time');
  await ana.fill('Choose a time', { day: '2027-03-02', time: '10:00' });
  await ben.press('Accept');
  await group.advance({ hours: 26, minutes: 10 });
  await ben.say('Are you there, Ana?');
  await ben.press('Start alone');
  await ben.run('/mock end');
  await group.advance({ days: 4 });
  const nothing = { points: 0, interviewCount: 0 };
  await finishJourney('no-show', [ana, nothing], [ben, nothing]);
});

it('plays a booked pair', async () => {
  const group = await openGroup('slack');
  const [ana, ben] = [group.join('Ana'), group.join('Ben')];
  await ana.run('/mock start chat');
  await play(ben, 'Join', 'Propose a time');
  await ben.fill('Choose a time', { day: '2027-03-02', time: '10:00' });
  await ana.press('Accept');
  await group.advance({ hours: 26 });
  await ana.press('Start');
  await ana.say('How large can a group chat be?');
  await group.advance({ minutes: 12 });
  await ben.say('I’ve been paged, so let’s stop here.');
  await play(ben, 'More', 'End interview', 'End now');
  // Ben never gives his feedback.
  await group.advance({ days: 2 });
  await finishJourney('booked-pair', [ana, INTERVIEWED], [ben, INTERVIEWED]);
});

it('plays a panel that one interviewer leaves', async () => {
  const group = await openGroup('slack');
  const [ana, ben, eva] = [group.join('Ana'), group.join('Ben'), group.join('Eva')];
  await startInterview(ana, 'payments', ben, eva);
  await ana.say('Can a reader be charged twice?');
  await eva.say('Never.');
  await group.advance({ minutes: 6 });
  await ben.press('Next topic');
  await group.advance({ minutes: 6 });
  await play(eva, 'More', 'Leave');
  await play(ana, 'Next topic', 'More', 'End interview', 'End now');
  await giveFeedback(ben, 'Your estimates were quick.');
  await group.advance({ hours: 4 });
  await eva.run('/mock history');
  await giveFeedback(eva, 'You asked about double charges first.');
  await ana.press('My debrief');
  await finishJourney('panel', [ana, INTERVIEWED], [ben, INTERVIEWED], [eva, INTERVIEWED]);
});

it('plays a pair’s Amazon round', async () => {
  const group = await openGroup('discord');
  const [ana, ben] = [group.join('Ana'), group.join('Ben')];
  await startInterview(ana, 'round=amazon problem=chat', ben);
  await ana.say('A customer asked for faster exports, but what they needed was an alert.');
  await ben.press(/ guide$/);
  await ben.choose('Ask a follow-up', 'situation');
  await group.advance({ minutes: 12 });
  await ben.press('Next story');
  await group.advance({ minutes: 14 });
  await ben.press('Start the design');
  await group.advance({ minutes: 5 });
  await play(ana, 'Next topic', 'More', 'End interview', 'End now');
  await giveFeedback(ben, 'Your own part in each story was clear.');
  await ana.press('My debrief');
  await finishJourney('amazon-pair', [ana, INTERVIEWED], [ben, INTERVIEWED]);
});

it('plays one candidate through five interviews with three partners', async () => {
  const group = await openGroup('discord');
  const [ana, ben, eva, raj] = [group.join('Ana'), group.join('Ben'), group.join('Eva'), group.join('Raj')];
  async function finish(partner: Member, feedback: Record<string, string>) {
    await partner.press(/ guide$/);
    await group.advance({ minutes: 10 });
    await partner.say('Let’s stop there.');
    await ana.run('/mock end');
    await partner.fill('Give feedback', feedback);
    await ana.press('My debrief');
  }
  const waitForNext = () => group.advance({ days: 2 });

  await startInterview(ana, 'payments', ben);
  await finish(ben, { hire: 'no', change: 'You never say what happens when a write times out.' });
  await waitForNext();

  // She has only advice, which she turns into a focus once the interview has started.
  await startInterview(ana, 'chat', eva);
  await ana.fill('Set my focus', { focus: 'For every write, say what happens if it times out.' });
  await ana.press('Share my focus');
  await finish(eva, { focus: 'The same', hire: 'no', change: 'You retried the send, but without a key.' });
  await waitForNext();

  // She keeps it to herself.
  await startInterview(ana, 'url-shortener', raj);
  await finish(raj, { hire: 'yes', worked: 'You covered timeouts before I asked.' });
  await waitForNext();

  await startInterview(ana, 'ticket-sales', ben);
  await ana.press('Share my focus');
  await finish(ben, { focus: 'Better', hire: 'yes', change: 'Give the figure first, and then explain it.' });
  await ana.fill('Change my focus', { focus: 'Lead with the number.' });
  await waitForNext();

  await startInterview(ana, 'round=behavioral', raj);
  await ana.press('Share my focus');
  await finish(raj, { focus: 'Didn’t come up', feedback: 'Say what you did, and not what the team did.' });
  await ana.run('/mock history');
  for (const member of [ana, raj])
    await expect(formatTranscript(member)).toMatchFileSnapshot(
      `five-interviews.${member.user.name.toLowerCase()}.txt`,
    );
});

it('plays a simulation and the leaderboard', async () => {
  const group = await openGroup('discord');
  const [ana, ben] = [group.join('Ana'), group.join('Ben')];
  await ana.run('/simulate cache preset=stampede');
  await play(ben, 'Key moment ⏭', 'Key moment ⏭');
  await ana.press('What if…?');
  await answerQuestion(ana, false);
  await ana.press('Takeaway');
  expect(await ana.run('/season')).toContain('✓ **Simulation');
  await ana.press('Questions');
  await answerQuestion(ana);
  await ben.run('/leaderboard');
  await ana.press('My rank');
  await finishJourney(
    'simulation-and-leaderboard',
    [ana, { points: 2, interviewCount: 0 }],
    [ben, { points: 0, interviewCount: 0 }],
  );
});
