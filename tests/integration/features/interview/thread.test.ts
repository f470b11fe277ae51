import { expect, it, vi } from 'vitest';
import { clearFormDrafts } from '../../../../src/bot/form-drafts.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import { toPlatformIdentity } from '../../../../src/infra/db/index.ts';
import { type GroupOptions, type Member, TestGroup } from '../../../support/group/index.ts';
import { giveFeedback, play, startInterview } from '../../../support/group/steps.ts';

async function openGroup(options?: GroupOptions) {
  const group = await TestGroup.open(options);
  return { group, ana: group.join('Ana'), ben: group.join('Ben'), eva: group.join('Eva') };
}

const readAll = (member: Member) => member.read().join('\n');
const ADVICE = 'You asked about retries first.';

it.each(['discord', 'slack'] as const)('says everything once on %s', async (platform) => {
  const { group, ana, ben, eva } = await openGroup({ platform });
  await startInterview(ana, 'payments', ben, eva);
  await group.advance({ minutes: 7 });
  const alert = ana.findControl('Add 5 minutes').message;
  expect(alert.notified).toEqual(['Ben', 'Eva']);
  await play(ana, 'Next topic', 'More');
  expect(ana.messages).not.toContain(alert);
  expect(await ana.choose('Go to a topic', 'clarify')).toContain('Back to: **Requirements**');
  await ana.run('/mock end');
  await giveFeedback(ben, ADVICE);
  await group.advance({ hours: 4 });
  await giveFeedback(eva, ADVICE);
  expect(readAll(ana).match(/^\*\*\w+\*\*$|the end of|has arrived|have moved/gm)).toEqual([
    '**Requirements**',
    '**Estimation**',
    'the end of',
    'has arrived',
  ]);
});

it.each(['payments', 'round=behavioral', 'round=amazon'])('ends a solo thread once (%s)', async (options) => {
  const { group, ana } = await openGroup();
  await startInterview(ana, options);
  await group.advance({ days: 2 });
  await ana.say('Sorry, I’m back.');
  const thread = ana.messages.filter(({ channelRef }) => channelRef.thread).flatMap(({ blocks }) => blocks);
  expect(toPlainText(thread).match(/the end of|\bended|is over/g)).toHaveLength(1);
});

it('calls time on a pair’s stories with the controls, and tells the interviewer', async () => {
  const { group, ana, ben } = await openGroup();
  await startInterview(ana, 'round=amazon', ben);
  await group.advance({ minutes: 26 });
  expect(ben.findControl('Next story', 'Time is up').message.notified).toEqual(['Ben']);
  await play(ben, 'Next story', 'Start the design');
  expect(readAll(ben)).not.toContain('Time is up');
});

it('asks for a story once, although the partner joins after the question', async () => {
  const { ana, ben } = await openGroup();
  await startInterview(ana, 'round=behavioral');
  await ben.press('Join as partner');
  expect(ana.findControl('Next story').message.notified).toEqual(['Ana', 'Ben']);
  expect(readAll(ana).match(/Story 1 of/g)).toHaveLength(1);
});

it('puts questions that it couldn’t post at once under their own headings', async () => {
  const { group, ana, ben } = await openGroup();
  await ana.run('/mock start payments @Ben');
  const post = group.chat.post.bind(group.chat);
  // The bot loses its permission just as it posts the first card.
  const postSpy = vi.spyOn(group.chat, 'post').mockImplementation((place, reply) => {
    if (toPlainText(reply.blocks).includes('Requirements'))
      group.chat.blockedChannels.set(place.channel, 'It is locked.');
    return post(place, reply);
  });
  await ana.press('Start');
  expect(await play(ana, '/mock status', 'Next topic')).toMatch(/Estimation.*figures.*the math/s);
  postSpy.mockRestore();
  group.chat.blockedChannels.clear();
  await ana.press('Next topic');
  expect(readAll(ben)).toMatch(
    /\*\*Requirements\*\*\nWhat would.*\*\*Estimation\*\*\n.*figures.*the math.*\*\*API\*\*\nWhat/s,
  );
});

it('deletes an empty card later if the platform refuses at first', async () => {
  const { group, ana, ben } = await openGroup();
  await startInterview(ana, 'payments', ben);
  await group.advance({ minutes: 7 });
  const alert = ana.findControl('Add 5 minutes').message;
  vi.spyOn(group.chat, 'delete').mockRejectedValueOnce(new Error('Service Unavailable'));
  await ana.press('Next topic');
  await group.advance({ minutes: 1 });
  expect(ana.messages).not.toContain(alert);
});

it('opens each panelist’s form with one press, and not the candidate’s', async () => {
  const { ana, ben, eva } = await openGroup();
  await startInterview(ana, 'payments', ben, eva);
  await ana.run('/mock end');
  await eva.press('Give feedback');
  expect(eva.form.about).toContain('The bar');
  await expect(ana.press('Give feedback')).rejects.toThrow('Only the interviewers');
  // A restart empties the memory that the form's text is in.
  await clearFormDrafts([toPlatformIdentity(ben.user)], {});
  expect(await ben.press('Give feedback')).toBe('Your feedback');
});

it('takes the feedback of an interviewer who leaves, and keeps it for the debrief', async () => {
  const { group, ana, ben } = await openGroup();
  await startInterview(ana, 'payments', ben);
  await group.advance({ minutes: 30 });
  await play(ben, 'More', 'Leave');
  await giveFeedback(ben, ADVICE);
  await expect(ben.press('Next topic')).rejects.toThrow('someone else’s');
  await play(ben, 'Join as interviewer');
  await play(ana, 'More', 'Continue alone');
  const exported = await group.store.learners.exportData(await ana.getLearnerId());
  expect(JSON.stringify(exported)).not.toContain(ADVICE);
  expect(await play(ana, '/mock end', 'My debrief')).toContain(ADVICE);
  expect(await ben.run('/mock history')).toMatch(/completed$/m);
});

it.each([
  ['payments', ['Continue alone', '/mock end'], 'My debrief'],
  ['payments', ['/mock end'], 'My debrief'],
  ['round=behavioral', ['/mock end'], 'My debrief'],
  ['round=amazon', ['Skip', 'Skip', '/mock end'], 'My debrief'],
])('tells the candidate of late feedback from someone who left %s (%s)', async (options, steps, debrief) => {
  const { group, ana, ben } = await openGroup();
  await startInterview(ana, options, ben);
  expect(await play(ben, 'More', 'Leave')).toContain('[Give feedback]');
  await play(ana, ...steps);
  await group.advance({ hours: 1 });
  expect(await ben.run('/mock history')).toContain('[Give feedback]');
  const { revision } = group.chat;
  await ben.fill(
    'Give feedback',
    options === 'payments' ? { hire: 'yes', worked: ADVICE } : { feedback: ADVICE },
  );
  expect(ana.messages.filter((one) => one.revision > revision).at(-1)?.notified).toEqual(['Ana']);
  expect(await ana.press(debrief)).toContain(ADVICE);
  expect(await ben.run('/mock history')).not.toContain('feedback');
});

it('takes feedback from a panelist who left during the stories', async () => {
  const { ana, ben, eva } = await openGroup();
  await startInterview(ana, 'round=amazon', ben, eva);
  expect(await play(ben, 'More', 'Leave')).toContain('/mock history');
  await play(ana, 'Next story', 'Start the design');
  await ben.run('/mock history');
  await giveFeedback(ben, ADVICE);
  expect(await play(ana, '/mock end', 'My debrief')).toContain(ADVICE);
});

it.each(['payments', 'round=behavioral'])(
  'offers feedback on %s for a day, in a locked thread too',
  async (options) => {
    const { group, ana, ben } = await openGroup();
    await startInterview(ana, options, ben);
    expect(await ben.run('/mock history')).not.toContain('feedback');
    group.chat.blockedChannels.set(ana.channelRef.channel, 'The thread is locked.');
    await ana.run('/mock end');
    expect(await ben.run('/mock history')).toContain('[Give feedback]');
    await group.advance({ hours: 25 });
    expect(await ben.run('/mock history')).not.toContain('feedback');
  },
);

it('advises only the ways to draw that work, and compares a drawing on paper with the answer', async () => {
  const { group, ana, ben } = await openGroup({ publicUrl: undefined });
  const opening = await startInterview(ana, 'payments', ben);
  expect(opening).toMatch(/share your screen.*photo.*file/);
  expect(opening).not.toMatch(/whiteboard|browser/i);
  await play(ana, '/mock end', 'My debrief', 'Details', 'Compare with the answer');
  expect(ana.reply?.blocks.map(({ kind }) => kind)).toContain('image');

  Object.assign(group.chat, { checkCanListen: async () => ({ reason: 'I can’t read messages here.' }) });
  await startInterview(ana, 'round=amazon problem=chat', ben);
  const design = await play(ana, 'Next story', 'Start the design');
  expect(design).toContain('share your screen');
  expect(design + (await startInterview(ben, 'payments'))).not.toMatch(/paste|Mermaid/i);
});

it('offers the browser only to those whom the room admits', async () => {
  const { ana, ben, eva } = await openGroup();
  expect(await startInterview(ana, 'payments', ben)).toMatch(/whiteboard.*Open in browser/);
  for (const label of ['More', 'Whiteboard']) {
    for (const member of [ana, ben]) expect(await member.press(label)).toContain('[Open in browser]');
    expect(await eva.press(label)).not.toContain('Open in browser');
  }
});

it('offers a partner feedback, and not the candidate’s assessment, on the guide of an expired round', async () => {
  const { group, ana, ben } = await openGroup();
  await startInterview(ana, 'round=behavioral', ben);
  await ana.say('I led the migration.');
  await ben.press(/ guide$/);
  const next = ben.findControl('Next story');
  await group.advance({ days: 2 });
  await ben.press(next);
  expect(ben.buttons.map(({ label }) => label)).toEqual(['Give feedback', 'Continue']);
});
