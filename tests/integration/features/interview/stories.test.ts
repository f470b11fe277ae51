import { difference, range } from 'es-toolkit';
import { beforeEach, expect, it } from 'vitest';
import { getPrinciples } from '../../../../src/content/behavioral-questions.ts';
import { LEADERSHIP_PRINCIPLES } from '../../../../src/content/problems/index.ts';
import type { SavedStory, StoryInventory } from '../../../../src/features/interview/api.ts';
import type { ProgressOverview, WeakSpots } from '../../../../src/features/plan/api.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { linkAccounts, play, startInterview } from '../../../support/group/steps.ts';
import { connectScriptedModel } from '../../../support/models/llm-server.ts';
import { fill, GUEST_PLATFORMS, press, run } from '../../../support/platforms/guest-bot.ts';

const STORY = {
  title: 'The firewall rule',
  text: 'People in Brazil couldn’t pay. I read the raw logs, and had a rule rolled back.',
  principles: ['Ownership', 'Dive Deep'],
};

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana');
});

async function write(member: Member, story = STORY): Promise<string> {
  await member.run('/mock stories');
  return member.fill('Write a story', story);
}
const loadInventory = () => ana.callEndpoint<StoryInventory>('mock/stories');
const loadStory = () => ana.callEndpoint<SavedStory>('mock/story', { id: 1 });

it('saves a told story once, with its follow-ups and what it lacks, and counts stories told or saved', async () => {
  const listCovered = async () =>
    difference(LEADERSHIP_PRINCIPLES, (await ana.callEndpoint<WeakSpots>('progress/weak-spots')).principles);
  await startInterview(ana, 'behavioral principle=frugality');
  await ana.say('Our logs cost too much.');
  await ana.press('Done');
  await ana.say('They cost $9,000 a month.');
  await play(ana, '/mock end', 'My debrief');
  await ana.choose('Review an answer', /./);
  await ana.choose(/^Tick/, 'situation');
  expect(await listCovered()).toEqual(['Frugality']);

  await ana.choose('Review an answer', /./);
  expect(await ana.press('Save to My stories')).toMatch(
    /too much.*Follow-up: .*\$9,000.*lacked:\*\*\n- The steps/s,
  );
  await ana.fill('Edit', { title: 'Log sampling' });
  await ana.press('Save to My stories');
  expect(await loadInventory()).toMatchObject({ saved: [{ title: 'Log sampling' }], unsaved: [] });
  await write(ana);
  expect(await listCovered()).toHaveLength(3);
  expect(await play(ana, 'Delete', 'Delete story')).toContain('No story yet (15)');
});

it('practices a told story without its follow-ups, and never in place of a whole round', async () => {
  await startInterview(ana, 'behavioral');
  await ana.say('Our logs cost too much.');
  await ana.press('Done');
  await ana.say('They cost $9,000 a month.');
  await ana.run('/mock stories');
  await ana.choose('Save a story that you told', /./);
  await ana.fill('Edit', { text: `${(await loadStory()).text}\n\nI cut the bill by 60%.` });
  await expect(ana.press('Practice this story')).rejects.toThrow('round in progress');
  await play(ana, '/mock end', 'Practice this story');
  expect(await ana.openDirectMessages().press('Tell it as written')).toMatch(/^(?!.*9,000).*too much.*60%/s);
});

it('edits a story that is too long for a form one part at a time, and never overwrites a newer text', async () => {
  const text = getPrinciples()
    .slice(0, 8)
    .flatMap(({ example }) => Object.values(example))
    .join('\n\n');
  await ana.callEndpoint('mock/write-story', { ...STORY, text });
  await ana.run('/mock stories');
  await ana.choose('Open a story', STORY.title);
  await play(ana, 'Next part', 'Edit this part');
  const shown = String(ana.form.fields[1]!.value);
  await ana.submit({ text: 'It saved $$.' });
  const edited = await loadStory();
  expect(edited.text).toBe(text.split(shown).join('It saved $$.'));

  await ana.press('Edit this part');
  await ana.callEndpoint('mock/edit-story', { ...edited, text: 'From the browser.' });
  await expect(ana.submit({ text: 'From chat.' })).rejects.toThrow(/changed somewhere else.*From chat/s);
  await ana.fill('Edit this part', { title: 'Renamed' });
  expect(await loadStory()).toMatchObject({ title: 'Renamed', text: 'From the browser.' });
});

it('practices in private, and shows a model only what is told', async () => {
  const server = await connectScriptedModel(group, () => 'Which logs?');
  await write(ana);
  expect(await ana.press('Practice this story')).toMatch(/language model.*1 of 1: (Ownership|Dive Deep)/s);
  await ana.openDirectMessages().say('I found a fault. May I go on?');
  expect(JSON.stringify(server.requests[0])).not.toMatch(/Brazil|firewall/);

  expect(await play(ana, 'Practice this story', 'Tell it as written')).toContain('Which logs?');
  expect(JSON.stringify(server.requests[1])).toContain('Brazil');
  await expect(ana.press('Tell it as written')).rejects.toThrow('already told');
  await play(ana, 'More', 'Finish', 'My debrief');
  await ana.choose('Review an answer', /./);
  expect(ana.replyText).not.toContain('Save to My stories');
  for (const endpoint of ['mock/find-saved-story', 'mock/save-told-story'])
    expect(await ana.callEndpoint(endpoint, { roundId: 2, page: 0 })).toMatchObject({ id: 1 });
  expect(await ana.choose(/^Tick/, 'situation')).toContain('your saved story');
  expect(await loadInventory()).toMatchObject({
    saved: [{ assessment: { summary: expect.stringContaining('lacked') } }],
    unsaved: [],
  });
  expect(group.join('Ben').read()).toEqual([]);
  expect((await ana.callEndpoint<ProgressOverview>('progress/overview')).percent).toBe(0);
});

it('asks a question that any story for the principle answers', async () => {
  await write(ana, { ...STORY, principles: ['Ownership'] });
  const opening = await ana.press('Practice this story');
  expect(opening).toContain('put this principle into practice: Ownership.');
  expect(opening).not.toContain('Another question');
  await play(ana, 'Tell it as written', 'Done', 'Skip', 'Skip');
  expect(ana.replyText).toContain(getPrinciples()[1]!.probes[0]!.text);
  await play(ana, 'More', 'Finish', 'My debrief');
  expect(await ana.choose('Review an answer', /Ownership/)).toMatch(/into practice: Ownership.*Brazil/s);
});

it('deletes a story’s practice rounds with it, including one of an earlier text and one that is running', async () => {
  const exportData = async () => group.store.learners.exportData(await ana.getLearnerId());
  await write(ana, { ...STORY, text: 'Our logs cost too much.' });
  await play(ana, 'Practice this story', 'Tell it as written');
  await write(ana);
  await play(ana, 'Practice this story', 'Tell it as written');
  await ana.fill('Edit', { text: 'People in Chile couldn’t pay.' });
  await play(ana, 'Practice this story', 'Tell it as written');
  expect(JSON.stringify(await exportData())).toMatch(/Brazil.*Chile/);

  expect(await ana.press('Delete')).toContain('practice rounds');
  await ana.press('Delete story');
  const data = await exportData();
  expect(JSON.stringify(data)).not.toMatch(/Brazil|Chile/);
  expect(data).toMatchObject({ behavioralRounds: [{ id: 1 }], attendance: [{ round: 'behavioral:1' }] });
  expect(data.threads).toBeUndefined();
  await expect(ana.press('Done')).rejects.toThrow('no longer exists');
  await group.advance({ days: 2 });
});

it('also deletes the practice rounds that outlived their story on 5.0', async () => {
  const learner = await ana.getLearnerId();
  await write(ana);
  await play(ana, 'Practice this story', 'Tell it as written');
  const [story] = await group.store.savedStories.listByLearner(learner);
  await group.store.savedStories.delete(story!.id);
  await write(ana, { ...STORY, text: 'Our logs cost too much.' });

  await play(ana, 'Delete', 'Delete story');

  expect(await group.store.behavioralRounds.listByLearner(learner)).toEqual([]);
});

it('merges, exports and erases stories, and keeps them from an assistant', async () => {
  const elsewhere = group.join('Ana', {}, { platform: 'discord' });
  const assistant = group.join('Ana', {}, { platform: 'mcp', channel: 'assistant', isDirect: true });
  await linkAccounts(assistant, ana);
  for (const member of [ana, elsewhere]) await write(member);
  await linkAccounts(elsewhere, ana);
  await expect(assistant.run('/mock stories')).rejects.toThrow('private');
  await expect(
    assistant.press({ ...ana.findControl('Edit'), message: assistant.messages[0]! }),
  ).rejects.toThrow('private');
  await play(ana, 'Practice this story', 'Tell it as written');
  expect(await assistant.run('/mock status')).not.toMatch(/firewall|Brazil/);
  await play(ana, '/mock end');
  await assistant.run('/mock history');
  await expect(assistant.choose('Open a behavioral round', /./)).rejects.toThrow('private');

  const id = await ana.getLearnerId();
  expect((await group.store.learners.exportData(id)).savedStories).toMatchObject([STORY, STORY]);
  await play(ana, '/privacy erase', /^Erase|^Yes/);
  expect(await group.store.savedStories.listByLearner(id)).toEqual([]);
  await expect(ana.press('Edit')).rejects.toThrow('deleted');
});

it('refuses a story when it is full, gives its text back, and keeps every story of two linked accounts', async () => {
  const elsewhere = group.join('Ana', {}, { platform: 'discord' });
  for (const i of range(100)) await ana.callEndpoint('mock/write-story', { ...STORY, title: `Story ${i}` });
  await expect(write(ana)).rejects.toThrow(/up to 100 stories.*Brazil/s);
  await write(elsewhere);
  await linkAccounts(elsewhere, ana);
  await expect(ana.callEndpoint('mock/write-story', STORY)).rejects.toThrow('up to 100 stories');
  expect((await loadInventory()).saved).toHaveLength(101);
});

it('lists a told story however many rounds follow it', { tags: 'slow' }, async () => {
  await startInterview(ana, 'behavioral');
  await ana.say('Our logs cost too much.');
  await ana.run('/mock end');
  await write(ana);
  for (const _ of range(100)) await ana.callEndpoint('mock/practice-story', { id: 1 });
  expect((await loadInventory()).unsaved).toMatchObject([{ title: 'Our logs cost too much.' }]);
});

it.each(GUEST_PLATFORMS)(
  'writes, edits and practices a story in %s',
  { tags: 'slow' },
  async (_name, start) => {
    const { member } = await start(group.services);
    const list = await run(member, '/mock stories', /No story yet \(16\)/);
    const fields = { ...STORY, principles: STORY.principles.join() };
    const saved = await fill(member, list, 'Write a story', fields, /Brazil/);
    const edited = await fill(
      member,
      saved,
      'Edit',
      { text: 'People in Chile couldn’t pay.' },
      /Dive Deep.*Chile/s,
    );
    await press(member, edited, 'Practice this story', /has started/);
    await press(member, edited, 'All stories', /No story yet \(14\)/);
  },
);
