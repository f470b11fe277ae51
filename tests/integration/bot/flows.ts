/** Journeys that make the bot show its real buttons, menus and forms, for the security tests to attack. */
import type { MessageBlock } from '../../../src/chat/index.ts';
import { createQuestionBank } from '../../../src/content/questions/bank.ts';
import { createQuestionGeneratorRegistry } from '../../../src/content/questions/generated.ts';
import { VAGUE_ANSWER } from '../../support/app/interviews.ts';
import { sampleBank } from '../../support/app/test-app.ts';
import { qualifyForCertificate } from '../../support/exam/exam.ts';
import { generateStubQuestion } from '../../support/exam/examinees.ts';
import { allScenarios, type Member, type TestGroup } from '../../support/group/index.ts';
import { giveFeedback, play, startInterview } from '../../support/group/steps.ts';

/** A word that appears in everything the members write, so that tests can detect leaks. */
export const PRIVATE_MARKER = 'marzipan';
const writtenAnswer = { words: `The votes are split, says ${PRIVATE_MARKER}.` };

/** The event of a button, of a menu with its first option chosen, or of a form. */
export interface ShownControl {
  readonly action: string;
  readonly kind: 'press' | 'choose' | 'submit';
  readonly values?: readonly string[];
  readonly fields?: object;
}

export const getControlName = ({ action }: ShownControl): string => action.split(':').slice(0, 2).join(':');

export function toShownControls(block: MessageBlock): ShownControl[] {
  if (block.kind === 'buttons') return block.buttons.map(({ action }) => ({ kind: 'press', action }));
  return block.kind === 'select'
    ? [{ kind: 'choose', action: block.action, values: [block.options[0]!.value] }]
    : [];
}

/** Lists every control that these members have ever been shown, and the forms that they open, with the latest last. */
export const listShownControls = (...members: Member[]): ShownControl[] =>
  members
    .flatMap((member) => member.messages.map((message) => ({ member, ...message })))
    .sort((a, b) => a.revision - b.revision)
    .flatMap(({ member, reply, edits }) =>
      [reply, ...edits]
        .flatMap(({ blocks }) => blocks.flatMap(toShownControls))
        .flatMap((control): ShownControl[] => {
          const mode = member.group.bot.getAckMode(member.createEvent(control));
          if (mode.type !== 'form') return [control];
          const fields = mode.form.fields.map((one) => [
            one.name,
            // A refused form is echoed to its sender, so sending the marker would look like reading it.
            (String(one.value).includes(PRIVATE_MARKER) ? undefined : one.value) ??
              ('options' in one ? [one.options[0]!.value] : '1'),
          ]);
          return [control, { kind: 'submit', action: mode.form.action, fields: Object.fromEntries(fields) }];
        }),
    );

/** Ana must be an administrator. */
type Flow = (group: TestGroup, ana: Member, ben: Member) => Promise<void>;

export const studyGroupFlows: Readonly<Record<string, Flow>> = {
  async 'a quiz'(group, ana) {
    await play(ana, '/quiz level=2', 'A', 'Undo', '/quiz level=1', 'I don’t know');
    await ana.fill('Report', { reason: 'wrong', note: PRIVATE_MARKER, future: 'aside' });
    await ana.run('/quiz level=5');
    await ana.fill('Answer', writtenAnswer);
    await ana.fill('Grade my answer');
    await ana.press('Change grade');
    await group.advance({ days: 30 });
    await play(ana, '/review 1', 'Show answer', /^Easy/);
  },
  async 'a design review'(group, ana) {
    const review = sampleBank.get('one-vote')!;
    await group.restart({
      bank: createQuestionBank([...sampleBank.questions, { ...review, id: 'fix', fixFor: review.id }]),
    });
    await play(ana, '/quiz level=2', 'A', 'Which fix do you approve?');
  },
  async 'a question of the day'(group, ana, ben) {
    for (const level of [2, 3, 5, 1]) {
      await play(ana, `/daily post at=23:00 level=${level} runs=0`, '/daily now');
      if (level === 2) await ben.press('A');
      else await ana.press('Post a new one now');
      if (level === 1) await ben.press('Answer', 'in order');
      await group.advance({ days: 1 });
    }
    await ana.run('/daily stop');
  },
  async 'a season'(_group, ana) {
    await play(ana, '/daily post at=23:00 days=thu', '/daily now', 'Dates and units');
    await ana.choose('Choose the next unit', /./);
    await play(ana, 'Cancel', 'Dates and units', 'Restart the season');
    await play(ana.visit({ channel: 'new-season' }), '/daily post at=23:00', 'Move the season here');
  },
  async 'a solo interview'(group, ana) {
    await startInterview(ana, 'checkout');
    await ana.fill('Answer', writtenAnswer);
    await play(ana, 'More', 'Pause', 'Resume');
    // After an outage, the bot offers to restore the lost time.
    group.now += 10 * 60_000;
    await group.advance({ minutes: 1 });
    await play(ana, 'More', 'Next topic', 'Done');
    await ana.fill('Answer', { words: VAGUE_ANSWER });
    await ana.fill('Ask', { question: PRIVATE_MARKER });
    await play(ana, 'Done', 'More', 'Doesn’t apply', 'None of these', 'More', 'Design brief');
    await ana.fill('Write it down');
    await play(ana, 'End interview', 'End now', 'My debrief');
    await ana.choose('Review an answer', /./);
    await ana.press('None of these');
    await play(ana, 'Details', 'Optional quiz');
    await ana.run('/mock history');
  },
  async 'a panel'(group, ana, ben) {
    const cem = group.join('Cem');
    await startInterview(ana, 'ticket-sales', ben, cem);
    await ana.press('More');
    await ana.fill('Answer', writtenAnswer);
    await play(ben, 'Interviewer guide', 'Full guide', 'Missed the rest', 'More', 'End interview', 'End now');
    for (const member of [ben, cem]) await giveFeedback(member, PRIVATE_MARKER);
    await ana.press('More');
  },
  async 'a behavioral round'(_group, ana, ben) {
    await startInterview(ana, 'behavioral');
    await play(ben, 'Join as partner', 'Partner guide');
    await ana.fill('Answer', writtenAnswer);
    await ana.run('/mock end');
    await ben.fill('Give feedback', { feedback: PRIVATE_MARKER });
    await ana.press('My debrief');
    await ana.choose('Review an answer', /./);
    await ana.choose('Tick the points that you made', /./);
    await ana.run('/mock history');
    await ana.press('My stories');
    await ana.choose('Save a story that you told', /./);
    await play(ana, 'Practice this story', 'Delete', 'Keep it');
  },
  async 'a booked interview'(group, ana, ben) {
    await ana.run('/mock start payments');
    await play(ben, 'Join', 'Propose a time');
    await ben.fill('Choose a time');
    await play(ana, 'Accept', 'Start', 'Keep the booking', 'More', 'Cancel');
    await group.advance({ days: 1 });
  },
  async 'a team’s own question'(_group, ana, ben) {
    await play(ana, '/daily add Which one?', 'Write the question');
    await ana.submit({ strong: PRIVATE_MARKER, choices: 'This\nThat', right: 'A' });
    await ana.press('Post');
    await play(ben, 'A', 'Show a strong answer');
    await play(ana, 'Delete', 'Keep it');
  },
  async 'a weekly pair'(group, ana, ben) {
    await ana.run('/daily post at=23:00');
    for (const member of [ana, ben]) await play(member, '/help', 'Pair me every week');
    await group.advance({ hours: 6 });
    await ana.press('My pair');
    await ana.fill('Propose a time', { link: `meet.example/${PRIVATE_MARKER}` });
    await play(ben, 'Accept', 'Where to meet', 'My pair', 'Show our card');
  },
  async 'an exam'(group, ana) {
    await group.restart({ generators: createQuestionGeneratorRegistry(allScenarios, generateStubQuestion) });
    await play(ana, '/assess start', 'Start exam');
    await group.advance({ minutes: 1 });
    await ana.press('I don’t know');
    await group.advance({ minutes: 61 });
    await qualifyForCertificate(group.store, await ana.getLearnerId(), 'slack:T1');
    await play(ana, '/assess start', '/assess certificate');
    const signed = await ana.fill('Enter name', { name: PRIVATE_MARKER });
    await ana.run(`/assess revoke ${/assess verify ([\w-]+)/.exec(signed)![1]}`);
  },
  async 'settings, lessons and a private run'(_group, ana) {
    await play(ana, '/settings remind=08:00', '/settings link', '/privacy erase', '/learn');
    await ana.forge({ kind: 'message', text: '/simulate lock animate=on', private: true });
  },
};
