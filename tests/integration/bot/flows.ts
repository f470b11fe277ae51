import { createQuestionBank } from '../../src/content/questions/bank.ts';
import { createQuestionGeneratorRegistry } from '../../src/content/questions/generated.ts';
import { createLearningService } from '../../src/features/practice/learning.ts';
import { qualifyForCertificate } from './exam.ts';
import { generateStubQuestion } from './examinees.ts';
import { createGroupMember, type TestStudyGroup } from './group.ts';
import { VAGUE_ANSWER } from './interviews.ts';
import { sampleBank } from './test-app.ts';

/** The administrator in the flows below, which make the bot show its real buttons, selects and forms. */
export const ana = createGroupMember('Ana', { isManager: true });
export const ben = createGroupMember('Ben');
const cem = createGroupMember('Cem');

/** A word that appears in everything the members write, so that tests can detect leaks. */
export const PRIVATE_MARKER = 'marzipan';
const writtenAnswer = { fields: { words: `The votes are split, says ${PRIVATE_MARKER}.` } };

type Step = string | readonly [string, object];
async function performSteps(group: TestStudyGroup, actor: typeof ana, ...steps: Step[]): Promise<void> {
  for (const step of steps)
    await group.perform(actor, ...((typeof step === 'string' ? [step] : step) as [string, object?]));
}

export const studyGroupFlows: Readonly<Record<string, (group: TestStudyGroup) => Promise<void>>> = {
  async 'a quiz'(group) {
    await performSteps(group, ana, '/quiz level=2', 'quiz:answer', 'quiz:undo', '/quiz level=1', 'quiz:skip');
    await performSteps(group, ana, [
      'quiz:reported',
      { fields: { reason: 'wrong', note: PRIVATE_MARKER, future: 'aside' } },
    ]);
    await performSteps(
      group,
      ana,
      '/quiz level=5',
      ['quiz:written', writtenAnswer],
      'quiz:marked',
      'quiz:correct',
    );
    await group.advanceMinutes(30 * 24 * 60);
    await performSteps(group, ana, '/review 1', 'quiz:show', 'quiz:recall');
  },
  async 'a design review'(group) {
    const review = sampleBank.get('one-vote')!;
    const bank = createQuestionBank([...sampleBank.questions, { ...review, id: 'fix', fixFor: review.id }]);
    Object.assign(group.site.learning, { bank });
    await performSteps(group, ana, '/quiz level=2', 'quiz:answer', 'quiz:fix');
  },
  async 'a question of the day'(group) {
    for (const level of [2, 3, 5, 1]) {
      await performSteps(group, ana, `/daily post at=23:00 level=${level} runs=0`, '/daily now');
      if (level === 2) await performSteps(group, ben, 'daily:answer');
      else await performSteps(group, ana, 'daily:early');
      if (level === 1) await performSteps(group, ben, 'daily:write');
      await group.advanceMinutes(24 * 60);
    }
    await performSteps(group, ana, '/daily stop');
  },
  async 'a season'(group) {
    await performSteps(
      group,
      ana,
      '/daily post at=23:00 days=thu',
      '/daily now',
      'daily:season',
      'daily:next-unit',
      'daily:cancel',
      'daily:restart',
    );
    const anaElsewhere = createGroupMember('Ana', ana.user, { channel: 'new-season' });
    await performSteps(group, anaElsewhere, '/daily post at=23:00', 'daily:move');
  },
  async 'a solo interview'(group) {
    await performSteps(
      group,
      ana,
      '/mock start checkout',
      'mock:lobby-start',
      ['mock:said', writtenAnswer],
      'mock:more',
      'mock:pause',
      'mock:resume',
    );
    await group.advanceMinutes(10);
    await performSteps(
      group,
      ana,
      'mock:next',
      'mock:next',
      ['mock:said', { fields: { words: VAGUE_ANSWER } }],
      ['mock:asked', { fields: { question: PRIVATE_MARKER } }],
      'mock:done',
      'mock:dismiss',
      'mock:assess',
      'mock:more',
      'mock:brief',
      'mock:drawn',
      'mock:end',
      'mock:quit',
      'mock:card',
      'mock:review',
      'mock:reassess',
      'mock:quiz',
      '/mock history',
    );
  },
  async 'a panel'(group) {
    await group.startInterview(ana, 'ticket-sales', ben, cem);
    await performSteps(group, ana, 'mock:more', ['mock:said', writtenAnswer]);
    await performSteps(group, ben, 'mock:kit', 'mock:tick', 'mock:end', 'mock:quit');
    for (const actor of [ben, cem])
      await performSteps(group, actor, 'mock:feedback', [
        'mock:feedback-sent',
        { kind: 'submit', fields: { hire: 'yes', worked: PRIVATE_MARKER } },
      ]);
    await performSteps(group, ana, 'mock:more');
  },
  async 'a behavioral round'(group) {
    await group.startInterview(ana, 'behavioral');
    await performSteps(group, ben, 'mock:star-join', 'mock:star-guide');
    await performSteps(group, ana, ['mock:star-answer', writtenAnswer], '/mock end');
    await performSteps(group, ben, ['mock:star-feedback', { fields: { feedback: PRIVATE_MARKER } }]);
    await performSteps(group, ana, 'mock:star-summary', 'mock:star-assess', '/mock history');
  },
  async 'a booked interview'(group) {
    await performSteps(group, ana, '/mock start payments');
    await performSteps(group, ben, 'mock:lobby-join', 'mock:lobby-time', 'mock:lobby-propose');
    await performSteps(group, ana, 'mock:lobby-accept', 'mock:lobby-withdraw');
    await group.advanceMinutes(24 * 60);
  },
  async 'an exam'(group) {
    const { services, store } = group.site;
    Object.assign(services, {
      learning: createLearningService({
        store,
        bank: sampleBank,
        generators: createQuestionGeneratorRegistry(services.scenarios, generateStubQuestion),
      }),
    });
    await performSteps(group, ana, '/assess start', 'assess:begin');
    await group.advanceMinutes(1);
    await performSteps(group, ana, 'assess:none');
    // Without a heartbeat, the skipped hour is not taken for an outage.
    await store.exams.updateAttempt(1, () => ({ lastReachableAt: null }));
    await group.advanceMinutes(61);
    await qualifyForCertificate(store, await group.getLearnerId(ana), 'slack:T1');
    await performSteps(group, ana, '/assess start', '/assess certificate');
    const signed = await group.perform(ana, 'assess:name', { fields: { name: PRIVATE_MARKER } });
    await performSteps(group, ana, `/assess revoke ${/assess verify ([\w-]+)/.exec(signed)![1]}`);
  },
  async 'settings, lessons and a private run'(group) {
    await performSteps(group, ana, '/settings remind=08:00', '/settings link', '/privacy erase', '/learn');
    await performSteps(group, ana, ['/simulate lock animate=on', { private: true }]);
  },
};
