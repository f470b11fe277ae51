/** The flows of browsers and assistants. Nothing replays their requests, whose connections are dropped. */

import { readPuzzle } from '../../src/content/puzzles.ts';
import type { InterviewState } from '../../src/features/interview/rules/design.ts';
import { LOCKER_PROBLEM, RIGHT_LOCKER_DESIGN } from '../support/judge/own-problems.ts';
import type { TestDeployment } from './deployment.ts';
import type { ExportedTables, UserFlow } from './episode.ts';
import {
  expectSubmission,
  hasSubmission,
  submitInBrowser,
  writeRightDesign,
  writeWrongDesign,
} from './judge-flows.ts';
import { signIn } from './web-client.ts';

const countCredits =
  (mode: string) =>
  ({ reviews = [] }: ExportedTables) =>
    reviews.filter((row) => row.mode === mode).length;

/** Finishes a puzzle, writes and proves a problem, answers a question and saves a plan. */
export function createBrowserFlow(deployment: TestDeployment): UserFlow {
  return async function browser(episode, rng) {
    const [user] = episode.people;
    const client = await signIn(deployment, episode, user, rng);
    const { call } = client;
    const act = (endpoint: string, input: object, isSaved: () => Promise<unknown>) =>
      client.actAndDisconnect(endpoint, client.prepareCall(endpoint, input), isSaved);

    const { id, answer } = readPuzzle('shelter-adoption');
    const moves = [
      { kind: 'call', index: answer.requirement },
      { kind: 'move', index: 0 },
      { kind: 'move', index: 1 },
    ];
    for (const [revision, action] of moves.entries())
      await act(
        'design/puzzle-act',
        { id, revision, action },
        async () => (await call('design/puzzle', { id })).revision > revision,
      );
    // Opening a finished puzzle would credit it, so this looks at the list.
    await act(
      'design/puzzle-act',
      { id, revision: moves.length, action: { kind: 'fix', index: answer.fix } },
      async () =>
        (await call('design/puzzles')).puzzles.some(
          ({ status }: { status: string }) => status === 'finished',
        ),
    );
    episode.expectStored(user, 'credits for the puzzle', countCredits('puzzle'));

    const findProblem = async () => (await call('design/own-problems')).problems[0]?.id;
    await act('design/save-problem', { text: LOCKER_PROBLEM }, findProblem);
    episode.expectStored(user, 'problems of their own', ({ ownProblems = [] }) => ownProblems.length);
    await submitInBrowser(episode, user, client, await findProblem(), RIGHT_LOCKER_DESIGN);

    const { item } = await call('quiz/start', { count: 1, from: 'bank' });
    await act(
      'quiz/answer',
      { ...item, response: { type: 'skip' } },
      async () => (await call('quiz/summary', item)).answers.length,
    );
    episode.expectStored(user, 'answers from the browser', countCredits('quiz'));

    await act(
      'plan/save',
      { interviewDate: 'in 4 weeks', level: 4, hoursPerWeek: 7 },
      async () => (await call('plan/today')).goal.hoursPerWeek === 7,
    );
    episode.expectStored(
      user,
      'interview dates',
      ({ learners = [] }) => learners.filter((row) => row.interviewDate).length,
    );
  };
}

/** Has an assistant submit a design, and then end an interview whose verdict has yet to be shown. */
export function createAssistantFlow(deployment: TestDeployment): UserFlow {
  return async function assistant(episode, rng) {
    const [user] = episode.people;
    const client = await signIn(deployment, episode, user, rng);
    const prepareTool = await client.connectAssistant();
    const design = writeRightDesign(rng);
    const tries = await client.actAndDisconnect(
      'a submission',
      prepareTool('design_submit', { problem: 'payments', design }),
      () => hasSubmission(client, 'payments'),
    );
    expectSubmission(episode, user, 'designs from the assistant', design, tries);

    const conduct = (action: string, input: object, isSaved: () => Promise<unknown>) =>
      client.actAndDisconnect(action, prepareTool('interviewer', { action, ...input }), isSaved);
    const findInterview = async () => (await client.call('mock/interviews')).ownInterviews[0]?.roomId;
    await conduct('start', { problem: 'payments' }, findInterview);
    const interviewId = Number(await findInterview());
    const loadRoom = () => client.call('mock/room', { interviewId });
    const answer = prepareTool('interviewer', {
      action: 'record_message',
      message: 'I would keep it simple.',
    });
    const moveOn = prepareTool('interviewer', { action: 'next_question' });
    for (
      let room = await loadRoom();
      ['Requirements', 'Estimation', 'API'].includes(room.section);
      room = await loadRoom()
    )
      await client.actAndDisconnect(
        'the next question',
        async (signal) => (await answer(signal)) && moveOn(signal),
        async () => (await loadRoom()).section !== room.section,
      );
    const text = writeWrongDesign(rng);
    await client.actAndDisconnect(
      'a held verdict',
      client.prepareCall('mock/submit-design', { interviewId, text }),
      async () => (await loadRoom()).isVerdictHeld,
    );
    const debrief = { summary: 'The design has a bug.', points: [], errors: [], nextStep: 'Repair it.' };
    await conduct('end', debrief, async () => !(await loadRoom()).isVerdictHeld);
    expectSubmission(episode, user, 'designs of the interview', text);
    episode.expectStored(
      user,
      'designs that the interview counted',
      ({ interviews = [] }) =>
        interviews.flatMap(({ state }) => (state as InterviewState).design.submissions).length,
    );
  };
}
