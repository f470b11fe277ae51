/**
 * Attacks the endpoints and actions with the ids of one victim's real data. The tables say, independently of the
 * policies, whom each one is for. Everything that the victim writes contains `PRIVATE_MARKER`.
 */

import { beforeEach, expect, it } from 'vitest';
import { splitActionId } from '../../../src/bot/action-id.ts';
import { createAssistantTokens } from '../../../src/features/account/index.ts';
import { encodeLocalGradeToken } from '../../../src/grader/submission-code.ts';
import { getExerciseDraftName, getInterviewDraftName, getProblemDraftName } from '../../../src/lib/drafts.ts';
import { savedReplyCommand } from '../../../src/pipeline/saved-replies.ts';
import { qualifyForCertificate } from '../../support/exam/exam.ts';
import { allCommands, type Member, openSampleGroup, type TestGroup } from '../../support/group/index.ts';
import { earnPoints, linkAccounts, play, startInterview } from '../../support/group/steps.ts';
import { createUnlistedDesign, RIGHT_DESIGN } from '../../support/judge/judged-designs.ts';
import { findOwnProblemId, LOCKER_PROBLEM, RIGHT_LOCKER_DESIGN } from '../../support/judge/own-problems.ts';
import {
  getControlName,
  listShownControls,
  PRIVATE_MARKER,
  type ShownControl,
  studyGroupFlows,
  toShownControls,
} from './flows.ts';

let group: TestGroup;
let ana: Member;
let ben: Member;
let fay: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana', { isManager: true });
  ben = group.join('Ben');
  fay = group.join('Fay');
});

/**
 * - `victim`: it concerns the victim's data, so every attacker must be refused.
 * - `channel`: it is for people who can read the victim's channel, so all others must be refused.
 * - `anyone`: it concerns public content or the requester's own data, so it may succeed, but must neither show nor
 *   change the victim's. It must succeed for at least one attacker, because a refusal would hide a leak.
 */
const AUDIENCES = ['victim', 'channel', 'anyone'] as const;
type Audience = (typeof AUDIENCES)[number];

const NO_INPUT = {};
const interview = { interviewId: 1 };
const quizItem = { sessionId: 1, position: 0 };
const examItem = { attemptId: 1, questionNumber: 1 };
const problem = { problem: 'payments', followUp: 0 };
const story = { title: 'Forged', text: 'Forged.', principles: ['Ownership'] };
const ownProblem = { id: '<ownProblem>' };
const draft = { name: getInterviewDraftName(1) };
const solution = { exercise: 'bulkhead', language: 'typescript', source: 'export {};' };
const SANDBOX_DESIGN = 'buyers: client, 10/s\nshop: service\nbuyers -> shop\np99 < 300 ms';
const figure = { lessonId: 'caching', figureId: 'hot-keys', theme: 'light' };

/** Each endpoint's input. A word in angle brackets stands for one of the ids that `createVictim` or `createBystanders` returns. */
const ENDPOINTS: Record<Audience, Record<string, object>> = {
  victim: {
    'assess/answer': { ...examItem, response: { type: 'skip' } },
    'assess/diagram': { ...examItem, theme: 'light' },
    'assess/revoke-certificate': { code: '<certificate>' },
    'assess/rate': { attemptId: 1, stars: 1 },
    'design/attack': { id: 1, moves: [] },
    'design/audit-problem': ownProblem,
    'design/brief': { problem: '<ownProblem>' },
    'design/confirm': { id: 1 },
    'design/delete-problem': ownProblem,
    'design/own-problem': ownProblem,
    'design/save-problem': { ...ownProblem, text: 'Forged.' },
    'design/dispute': { id: 1, note: 'Forged.' },
    'design/submission': { id: 1 },
    'design/test': { id: 1 },
    'design/run-test': { id: 1 },
    'design/test-prompt': { id: 1 },
    'design/paste-reply': { id: 1, reply: '{"points": []}' },
    'design/predict': { id: 1, prediction: 'Forged.' },
    'design/answer-test': { id: 1, text: 'Forged.' },
    'design/test-diagram': { id: 1 },
    'design/read-back': { id: 1 },
    'exercise/replay-attempt': { attemptId: '<attempt>' },
    // Only a code opens an account, and the victim has shared none.
    'settings/link': { code: '00000000' },
    'mock/story': { id: 1 },
    'mock/edit-story': { ...story, id: 1, revision: '<storyRevision>' },
    'mock/delete-story': { id: 1 },
    'mock/practice-story': { id: 1 },
    'mock/find-saved-story': { roundId: 1, page: 0 },
    'mock/save-told-story': { roundId: 1, page: 0 },
    'mock/cue': { ...interview, cueId: 'clarify.question' },
    'mock/guide': interview,
    'mock/lobby-leave': { lobbyId: 1 },
    'mock/lobby-sheet': { lobbyId: 1 },
    'mock/lobby-start': { lobbyId: 1 },
    'mock/sheet': interview,
    'mock/move': { ...interview, type: 'end' },
    'mock/submit-design': { ...interview, text: 'db: postgres' },
    'mock/ask-about': { ...interview, question: 'What did they say?' },
    'mock/assess': { roundId: 1, rowId: 'story.0', pointIds: [] },
    'mock/colleague-trace': interview,
    'mock/debrief': interview,
    'mock/focus': interview,
    'mock/focus-reminder': interview,
    'mock/share-focus': { roundId: 1 },
    'mock/practice': interview,
    'mock/quiz': { ...interview, index: 0 },
    'mock/review': { roundId: 1 },
    'mock/late-question': { ...interview, rowId: 'clarify' },
    'mock/save-ticks': { ...interview, topic: 'clarify', indexes: [0] },
    'mock/test-description': { ...interview, description: 'I add a table.' },
    'mock/test-interview': interview,
    'mock/transcript': interview,
    'mock/tick': { ...interview, topic: 'clarify', index: 0, isHeard: true },
    'quiz/answer': { ...quizItem, response: { type: 'skip' } },
    'quiz/diagram': { ...quizItem, theme: 'light' },
    'quiz/fix': { ...quizItem, optionKey: 'key' },
    'quiz/strong-answer': quizItem,
    'quiz/grade': { ...quizItem, grade: 1 },
    'quiz/hint': quizItem,
    'quiz/next': quizItem,
    'quiz/question': quizItem,
    'quiz/report': { ...quizItem, reason: 'wrong', note: '', isSetAside: true },
    'quiz/summary': quizItem,
    'quiz/undo': quizItem,
  },
  channel: {
    'daily/answer': { postId: 1, response: { type: 'text', text: '1' } },
    'daily/enter': { postId: 1 },
    'mock/behavioral-room': { roundId: 1 },
    'mock/drawing': interview,
    'mock/lobby': { lobbyId: 1 },
    'mock/lobby-join': { lobbyId: 1 },
    'mock/room': interview,
  },
  anyone: {
    'assess/begin': NO_INPUT,
    'assess/begin-design': NO_INPUT,
    'assess/certificate': NO_INPUT,
    'assess/design': NO_INPUT,
    'assess/exam': NO_INPUT,
    'assess/issue-certificate': { name: 'Forged' },
    'assess/progress': NO_INPUT,
    'assess/submit-design': { taskId: 0, text: 'on vote:' },
    'daily/today': NO_INPUT,
    'design/reserved': { problem: problem.problem },
    'design/answer': problem,
    'design/description': problem,
    'design/start-test': { ...problem, text: 'Forged.' },
    'design/hint': { ...problem, index: 0 },
    'design/listed': { problem: 'payments', path: 'accepted/1-outbox' },
    'design/own-problems': NO_INPUT,
    'design/submissions': { ...problem, beforeId: 2 },
    'design/problem': problem,
    'design/problems': NO_INPUT,
    'design/puzzle': { id: 'shelter-adoption' },
    'design/puzzle-act': { id: 'shelter-adoption', revision: 0, action: { kind: 'call', index: 0 } },
    'design/puzzles': NO_INPUT,
    'design/recheck': { target: problem },
    'design/shared': { ...problem, text: RIGHT_DESIGN },
    'design/stress': { ...problem, text: RIGHT_DESIGN, traffic: 2, killed: [] },
    'design/submit': { ...problem, text: 'db: postgres' },
    'design/templates': NO_INPUT,
    'exercise/java-support': NO_INPUT,
    'exercise/list': NO_INPUT,
    'exercise/replay-error': { ...solution, stage: 'slots', seed: 1 },
    'exercise/run': solution,
    'exercise/show': { id: 'bulkhead' },
    'exercise/submit': solution,
    'exercise/submit-local-grade': {
      exercise: 'bulkhead',
      code: encodeLocalGradeToken({
        exercise: 'bulkhead',
        language: 'java',
        done: [],
        passed: 0,
        seeds: 1000,
      }),
    },
    'leaderboard/rows': { period: 'all' },
    'learn/figure': figure,
    'learn/unit': { id: 'rate-limits' },
    'learn/lesson': { id: 'raft' },
    'learn/outline': NO_INPUT,
    'learn/progress': NO_INPUT,
    'learn/read': { lessonId: 'raft', pageId: 'raft' },
    'learn/search': { question: 'quorum' },
    'mock/answer-figure': {
      problem: 'payments',
      path: 'content/problems/payments/figures/states.svg',
      theme: 'light',
    },
    'mock/attended': NO_INPUT,
    'mock/choose-problem': NO_INPUT,
    'mock/find-room': NO_INPUT,
    'mock/interviewer': { action: 'resume' },
    'mock/interviews': NO_INPUT,
    'mock/invite': NO_INPUT,
    'mock/own-lobbies': NO_INPUT,
    'mock/model-answer': { problem: 'payments' },
    'mock/sketch': { problem: 'payments' },
    'mock/finish-sketch': { problem: 'payments', pointIds: [] },
    'mock/sketches': {},
    'mock/set-focus': { focus: 'Forged.' },
    'mock/problem': { problem: 'ticket-sales' },
    'mock/problems': NO_INPUT,
    'mock/stories': NO_INPUT,
    'mock/test-sketch': { problem: 'payments' },
    'mock/write-story': story,
    'mock/translate': { problem: 'payments', design: RIGHT_DESIGN },
    // The other endpoints have little to show without a plan.
    'plan/save': { interviewDate: '2027-03-01', level: 4, hoursPerWeek: 5 },
    'plan/all': NO_INPUT,
    'plan/card': NO_INPUT,
    'plan/trade': NO_INPUT,
    'plan/list': NO_INPUT,
    'plan/skip': { key: 'problem_url-shortener' },
    'plan/next': NO_INPUT,
    'plan/quiz': { lesson: 'raft' },
    'plan/today': NO_INPUT,
    'progress/overview': NO_INPUT,
    'progress/priorities': NO_INPUT,
    'progress/weak-spots': NO_INPUT,
    'progress/practice-lesson': { lesson: 'raft' },
    'progress/practice': { problem: 'payments' },
    'quiz/start': NO_INPUT,
    'settings/assistant': NO_INPUT,
    'settings/create-link-code': NO_INPUT,
    'settings/preview-link': { code: '<otherLinkCode>' },
    'settings/create-token': NO_INPUT,
    'settings/revoke-token': NO_INPUT,
    'settings/delete-drafts': NO_INPUT,
    'settings/draft': draft,
    'settings/drafts': NO_INPUT,
    'settings/save-draft': { ...draft, version: 'forged', replaces: ['first'], text: 'Forged.' },
    'simulate/recording': { id: 'etcd-serializable', theme: 'light' },
    'simulate/recordings': NO_INPUT,
    'simulate/predict': { scenarioId: 'cache', preset: 'stampede' },
  },
};

/**
 * Each row has a command, the names of some of its actions, and the arguments to send them. What follows an equals sign
 * is the value that is chosen in a select.
 */
const ACTIONS: Record<Audience, readonly (readonly [string, string, string])[]> = {
  victim: [
    ['assess', 'tap none write written rate reset', '1:1:x'],
    ['assess', 'revoke', '<certificate>'],
    ['daily', 'start manage content stop stopped setup more early season', '1'],
    ['daily', 'cancel move repost restart restarted', '1'],
    ['daily', 'manage', '=1'],
    ['daily', 'moderate', '1=post:1'],
    ['daily', 'unshare', 'post:1'],
    ['daily', 'stop-sharing allow-sharing', '1:<victim>'],
    ['daily', 'next-unit add-units leave-out', '1=sagas'],
    ['daily', 'date begin another', '1'],
    ['daily', 'team-open team-write team-post team-delete team-deleted', '1'],
    ['design', 'dispute retry resize', '1'],
    ['design', 'pasted', 'payments:<design>:<victim>'],
    ['design', 'stress', 'payments::1:1'],
    ['design', 'traffic', 'payments::1:1=2'],
    ['design', 'kill', 'payments::1:1=db'],
    ['design', 'submission', '=1'],
    ['design', 'explain attack move steps trace confirm amend readback', '1'],
    ['design', 'test-run predict skip-prediction test-answer test-details test-trace test-readback', '1'],
    ['design', 'play result', '<victim>:shelter-adoption:notation:0:call:0'],
    ['design', 'turn', '<victim>:shelter-adoption:notation:0'],
    ['design', 'own compose download audit delete deleted', '<ownProblem>'],
    ['exercise', 'trace', '<attempt>'],
    ['mock', 'answer said draw drawn hint pause resume extend forgive end quit', '1'],
    ['mock', 'ask asked test swap-roles', '1'],
    ['mock', 'guide feedback feedback-sent leave alone', '1'],
    ['mock', 'next done advance', '1:0'],
    ['mock', 'card details ask-about colleague quiz review transcript compare test-drawing test-words', '1'],
    ['mock', 'describe', '1'],
    ['mock', 'card star-summary', '=1'],
    ['mock', 'focus focus-share', '1'],
    ['mock', 'focus focus-share', ':1'],
    ['mock', 'fact', '1:users'],
    ['mock', 'figures', '1:ticket-sales'],
    ['mock', 'figured sheet lobby-sheet', '1'],
    ['mock', 'points', '1=clarify'],
    ['mock', 'go-to guide-go-to', '1=design'],
    ['mock', 'dismiss guide-dismiss', '1:covered:clarify'],
    ['mock', 'cue', '1:0:clarify.question'],
    ['mock', 'lobby-start lobby-alone lobby-problem', '1'],
    ['mock', 'lobby-question lobby-team lobby-show lobby-place', '1'],
    ['mock', 'pair-start', '1:0'],
    ['mock', 'pair-propose', '1:0:UTC'],
    ['mock', 'lobby-pick', '1:past-project'],
    ['mock', 'lobby-leave lobby-keep lobby-split lobby-time lobby-withdraw lobby-cancel', '1'],
    ['mock', 'lobby-zone', '1=Europe/Lisbon'],
    ['mock', 'lobby-propose', '1:UTC'],
    ['mock', 'lobby-accept', '1:1900000000000'],
    ['mock', 'lobby-level', '1=5'],
    ['mock', 'lobby-round', '1=amazon'],
    ['mock', 'assess reassess', '1:clarify=0'],
    ['mock', 'tick', '1:clarify:on:0'],
    ['mock', 'adopt correct readback', '1:readback'],
    ['mock', 'rate resize', '1:1'],
    ['mock', 'star-answer star-more star-guide star-refresh star-feedback star-summary star-assess', '1'],
    ['mock', 'star-ask star-end star-private star-leave', '1'],
    ['mock', 'star-move star-steer', '1:0:end'],
    ['mock', 'story-open story-edit story-delete story-deleted story-save story-practice story-tell', '1'],
    ['mock', 'story-open story-save', '=1'],
    ['quiz', 'answer fix strong skip order hint show correct undo again next more back', '1:0'],
    ['quiz', 'say say-feedback write written added think mark marked report reported', '1:0'],
    ['quiz', 'add', '1:0:x:0'],
    ['quiz', 'recall grade', '1:0:1'],
    ['quiz', 'rate', '1:1'],
    ['reply', 'share', '<share>'],
    ['settings', 'merge', 'AAAA-AAAA'],
  ],
  channel: [
    ['daily', 'team-choose', '1:key'],
    ['mock', 'pair-mine', '1'],
    ['daily', 'answer choose write written order mine play solution remind resume', '1'],
    ['daily', 'previous', '1'],
    ['daily', 'say feedback answers answer-page delete-answer', 'post:1:0'],
    ['mock', 'brief more verdict whiteboard reference star-join', '1'],
    ['mock', 'lobby-join lobby-more', '1'],
    ['mock', 'join', '1:observer'],
    ['reply', 'details', '<details>'],
  ],
  anyone: [
    ['help', 'all', ''],
    ['leaderboard', 'period rank rules', 'all:all'],
    ['leaderboard', 'season', '1800000000000'],
    ['leaderboard', 'week-rank', '1800000000000:all'],
    ['ask', 'form here', ''],
    ['ask', 'show', 'caching/trade-offs'],
    ['assess', 'status start begin design begin-design certificate name verify', ''],
    ['assess', 'solve', '<examTask>'],
    ['daily', 'later team-list', ''],
    ['mock', 'pool', 'off'],
    ['daily', 'quiet', 'reminder'],
    ['design', 'problems notation format review', ''],
    ['design', 'puzzles', 'hard'],
    ['design', 'puzzle', '0=shelter-adoption'],
    ['design', 'template', '=payments'],
    ['design', 'brief summary flawed requirements answer history describe', 'payments'],
    ['design', 'answer', 'payments::confirmed'],
    ['design', 'hint', 'payments::0'],
    ['design', 'write', 'payments::1:draft'],
    ['design', 'write', 'payments::1'],
    ['exercise', 'open list stage hint more java hand run', 'bulkhead'],
    ['exercise', 'break moment clue breakers', 'two-leaders'],
    ['exercise', 'move', 'two-leaders::1'],
    ['exercise', 'rate', 'bulkhead:1'],
    ['exercise', 'step', '<attempt>:end'],
    ['learn', 'home quiz', ''],
    ['learn', 'unit', 'rate-limits'],
    ['learn', 'open topic read run answer related about', 'raft'],
    ['mock', 'book again lobby solo behavioral amazon', ''],
    ['mock', 'story-list story-write focus-saved', ''],
    ['mock', 'run', 'lock'],
    ['mock', 'answers', ''],
    ['mock', 'resketched', 'payments:1:0'],
    [
      'mock',
      'section answer-page sketch compare-sketch notes noted sketch-points sketched test-sketch test-notes',
      'payments',
    ],
    ['plan', 'setup save today refresh week mock behavioral trade', ''],
    ['plan', 'summary', '0:1900000000000'],
    ['plan', 'zone', '=Europe/Lisbon'],
    ['plan', 'edit', '2027-03-01:4:5'],
    ['plan', 'quiz', 'raft'],
    ['plan', 'unit card next', 'rate-limits'],
    ['plan', 'skip restore', '=lesson_caching'],
    ['plan', 'pass', 'puzzle_station-elevator'],
    ['progress', 'weak page drill', ''],
    ['progress', 'practice', 'payments'],
    ['privacy', 'export erased keep', ''],
    ['quiz', 'start drill flag flagged', 'one-vote'],
    ['review', 'start beyond', ''],
    ['settings', 'pace show edit save paced back link code linked signout token revoke', ''],
    ['settings', 'hour', '=Europe/Lisbon'],
    ['settings', 'browser', 'interviews/1'],
    ['settings', 'public partner-requests', 'on'],
    ['simulate', 'open step figure contrast details seed animate checks compare typed', '<run>'],
    ['simulate', 'explore', '<run>:1'],
    ['simulate', 'beside', '<run>=fencing-token'],
    ['simulate', 'fault fork', '<run>:1=crash.l1'],
    ['simulate', 'list', '=lock'],
    ['simulate', 'preset quiz', 'lock'],
    ['simulate', 'watch predict takeaway', 'cache:stampede'],
    ['simulate', 'both', 'caching-what-if-coalescing'],
    ['simulate', 'recording', 'etcd-serializable'],
  ],
};

/** These actions for `anyone` need arguments that differ for each user, so attackers also use the control that they get. */
const NEXT_CONTROLS: Record<string, string> = {
  'exercise:break': 'exercise:move',
  'run:/privacy erase': 'privacy:erased',
};

/** The targets for `anyone` that refuse every attacker, with the reason. */
const ALWAYS_REFUSED: Record<string, string> = {
  'quiz:flag': 'It only opens a form, which is submitted to `quiz:flagged`.',
  'simulate:both': 'The sample questions include no prediction.',
};

const commands = [...allCommands, savedReplyCommand];
const listActionIds = (audience: Audience) =>
  ACTIONS[audience].flatMap(([command, names, args]) =>
    names.split(' ').map((name) => `${command}:${name}:${args}`),
  );

/** Returns an endpoint's name as it is, and an action id without its arguments. */
const getTargetName = (attack: string) => attack.split(/[:=]/, 2).join(':');

function findAction(id: string) {
  const { command, name, segments } = splitActionId(id.split('=')[0]!);
  return { handler: commands.find((one) => one.name === command)?.actions?.[name], segments };
}

it('has a valid attack for every endpoint and action [API-3]', () => {
  const endpoints = Object.fromEntries(commands.flatMap(({ endpoints = {} }) => Object.entries(endpoints)));
  const inputs = Object.values(ENDPOINTS).flatMap((rows) => Object.entries(rows));
  expect(inputs.map(([name]) => name).sort()).toEqual(Object.keys(endpoints).sort());
  expect(inputs.filter(([name, input]) => !endpoints[name]!.input.safeParse(input).success)).toEqual([]);

  const ids = AUDIENCES.flatMap(listActionIds);
  expect([...new Set(ids.map(getTargetName))].sort()).toEqual(
    commands
      .flatMap(({ name, actions = {} }) => Object.keys(actions).map((verb) => `${name}:${verb}`))
      .sort(),
  );
  const isValid = (id: string) => {
    const { handler, segments } = findAction(id.replaceAll(/<\w+>/g, '1'));
    return handler?.definition.parse(segments) !== undefined;
  };
  expect(ids.filter((id) => !isValid(id))).toEqual([]);
});

const call = (caller: Member, endpoint: string, input: object) =>
  group.bot.callEndpoint({ ...caller.createEvent({}), endpoint, input });

/** Gives Ana one of everything, and returns the ids that aren't simply 1. */
async function createVictim(): Promise<Record<string, string>> {
  const { store } = group;
  const words = { words: `I would ask about ${PRIVATE_MARKER}.` };
  const design = createUnlistedDesign(4, PRIVATE_MARKER);
  const findArgument = (prefix: string, position = 2) =>
    listShownControls(ana)
      .findLast(({ action }) => action.startsWith(prefix))!
      .action.split(':')[position]!;
  const callAsVictim = async (endpoint: string, input: object) =>
    expect(await call(ana, endpoint, input), endpoint).toHaveProperty('output');

  await callAsVictim('design/submit', { ...problem, text: design });
  await group.store.designTranslations.replace(await ana.getLearnerId(), problem, { design });
  await callAsVictim('design/start-test', { ...problem, text: words.words });
  const ownProblemId = findOwnProblemId(await ana.run(`/design problem\n${LOCKER_PROBLEM}`));
  await callAsVictim('design/submit', { problem: ownProblemId, followUp: 0, text: RIGHT_LOCKER_DESIGN });
  await group.advance({ days: 7 });
  await studyGroupFlows['an exam']!(group, ana, ben);
  await callAsVictim('exercise/submit', {
    ...solution,
    source: `export function onClient() { console.log('${PRIVATE_MARKER}'); }\nexport function onMessage() {}`,
  });
  await ana.mentionBot(design);
  await ana.run('/simulate lock');
  await ana.run('/simulate lock animate=on');
  await ana.forge({ kind: 'message', text: '/simulate lock', private: true });
  await play(ana, '/daily post at=23:59 runs=0 content=season', '/daily now', '/quiz level=5');
  await ana.fill('Answer', words);
  // No sample question has a follow-up.
  const { learning } = group.services;
  const getQuestion = learning.getQuestion.bind(learning);
  learning.getQuestion = (id) =>
    getQuestion(id).then((question) => question && { ...question, followUp: 'Why?' });
  await ana.run('/daily');
  await ana.fill('Answer', words);
  await ana.fill('Grade my answer', {});
  await ana.run('/daily');
  await ana.fill('Say it in two sentences', { answer: PRIVATE_MARKER, audience: 'me' });
  // This lobby stays open, because one that has started refuses everyone. Without Ben, any member could pair up with her.
  await ana.run('/mock start chat @Ben');
  await startInterview(ana, 'behavioral');
  await fay.press('Join as partner');
  await ana.fill('Answer', words);
  await ana.run('/mock stories');
  await ana.choose('Save a story that you told', /./);
  await startInterview(ana, 'ticket-sales', ben);
  await play(fay, 'More', 'Join as observer');
  await ana.press('More');
  await ana.fill('Answer', words);
  for (const name of [
    draft.name,
    getProblemDraftName(problem),
    getExerciseDraftName('bulkhead', 'typescript'),
  ])
    await callAsVictim('settings/save-draft', { name, version: 'first', replaces: [], text: design });

  await callAsVictim('plan/save', ENDPOINTS.anyone['plan/save']!);
  await ana.openBrowser();
  await earnPoints(ben);
  // These replies add her own buttons to the attacks, and put her drafts in the cache that forms open from.
  await play(
    ana,
    '/design submit payments',
    '/exercise show bulkhead',
    '/learn raft',
    '/plan',
    'Book mock interview',
    '/season',
    '/settings',
    '/settings link',
    '/privacy erase',
  );

  const victim = await ana.getLearnerId();
  // The earlier attempts only qualified her for the certificate, and have no saved run.
  const attempt = (await store.exerciseAttempts.listByLearner(victim)).at(-1)!;
  return {
    victim: String(victim),
    attempt: attempt.id,
    certificate: findArgument('assess:revoke'),
    design: findArgument('design:pasted', 3),
    details: findArgument('reply:details'),
    ownProblem: ownProblemId,
    run: findArgument('simulate:explore'),
    storyRevision: (await store.savedStories.get(1))!.revision,
    share: findArgument('reply:share'),
  };
}

/** Returns other people's codes, because the victim's are meant to show her name to whoever has them. */
async function createBystanders(): Promise<Record<string, string>> {
  await qualifyForCertificate(group.store, await ben.getLearnerId(), 'slack:T1');
  await ben.run('/assess certificate');
  const certificate = await ben.fill('Enter name', { name: 'Benjamin' });
  return {
    otherCertificate: /assess verify ([\w-]+)/.exec(certificate)![1]!,
    otherLinkCode: /\w{4}-\w{4}/.exec(await group.join('Gus').run('/settings link'))![0],
  };
}

/** Returns the attackers by description. Only the first two can read the victim's channel. */
async function createAttackers(): Promise<Record<string, Member>> {
  const member = group.join('Mia');
  await play(member, '/quiz level=2', 'I don’t know');
  // Fay took part in the victim's interview and behavioral round, and then lost access to the channel.
  const formerMember = fay.openDirectMessages();
  const outsider = group.join('Ana', { isManager: true }, { workspaceId: 'T2' });
  const assistant = group.join('Fay', {}, { platform: 'mcp', channel: 'assistant', isDirect: true });
  await linkAccounts(assistant, fay);
  await call(assistant, 'mock/interviewer', { action: 'start', problem: 'checkout' });
  group.chat.nonMembers.add(fay.user.id);
  return {
    'a member': member,
    'a member’s guest session': await member.openBrowser(),
    'a former member': formerMember,
    'a former member’s guest session': await formerMember.openBrowser(),
    'a former member’s assistant': assistant,
    'another workspace’s administrator': outsider,
    'an outsider’s guest session': await outsider.openBrowser(),
  };
}

const FORM_FIELDS = {
  words: 'Forged.',
  text: 'Forged.',
  note: 'Forged.',
  feedback: 'Forged.',
  because: 'Forged.',
  design: SANDBOX_DESIGN,
  source: solution.source,
};

/** What these actions need besides `FORM_FIELDS`. */
const FORM_FIELDS_BY_ACTION: Record<string, object> = {
  'ask:here': { question: 'What is a quorum?' },
  'assess:name': { name: 'Forged' },
  'assess:solve': { design: 'on vote:' },
  'assess:verify': { code: '<otherCertificate>' },
  'design:compose': { problem: 'Forged.' },
  'mock:lobby-propose': { day: '2027-01-05', time: '18:00' },
  'mock:noted': { notes: 'Forged.' },
  'mock:story-write': story,
  'plan:save': { interview: '2027-03-01', level: '4', hours: '5' },
  'quiz:flagged': { reason: 'wrong' },
  'settings:linked': { code: '<otherLinkCode>' },
  'settings:paced': { rest: 'sat' },
  'settings:save': { remind: '08:30' },
  'simulate:typed': { against: 'loss=0.1' },
};

interface Outcome {
  /** Whether every step of the request was refused. */
  readonly isRefused: boolean;
  /** Whether its last step, such as a form's submission, was accepted. */
  readonly hasSucceeded: boolean;
  /** Everything that the user gets to see. */
  readonly seen: string;
  readonly controls?: readonly ShownControl[];
}

/** Uses an action as its control would be used. */
async function attemptAction(user: Member, id: string, fields?: object): Promise<Outcome> {
  const [action, value] = id.split('=');
  const click = value === undefined ? { kind: 'press', action } : { kind: 'choose', action, values: [value] };
  // If a form's text is not in memory, the first click loads it and the second opens the form.
  const getAckMode = () => group.bot.getAckMode(user.createEvent(click));
  const replies = getAckMode().type === 'form' ? [] : [await user.forge(click)];
  const ackMode = getAckMode();
  if (fields || findAction(id).handler?.ackMode === 'form')
    replies.push(await user.forge({ kind: 'submit', action, fields: { ...FORM_FIELDS, ...fields } }));
  const lastReply = replies.at(-1);
  const blocks = replies.flatMap((reply) => reply?.blocks ?? []);
  const files = blocks.map((block) => block.kind === 'file' && Buffer.from(block.bytes).toString());
  return {
    isRefused: replies.every((reply) => !reply || reply.isRejection) && replies.some(Boolean),
    hasSucceeded: lastReply !== undefined && !lastReply.isRejection,
    seen: JSON.stringify([ackMode, replies, files]),
    controls: blocks.flatMap(toShownControls),
  };
}

async function attemptEndpoint(user: Member, name: string, input: object): Promise<Outcome> {
  const result = await call(user, name, input);
  return { isRefused: 'failure' in result, hasSucceeded: 'output' in result, seen: JSON.stringify(result) };
}

/** These requests show the victim her own data, which proves that the ids are real and a leak would be noticed. */
const PROBES = [
  'daily:answers:post:1:0',
  'mock:transcript:1',
  'design:submission:=1',
  'design/submission',
  'design/test',
  'design/description',
  'mock/room',
  'mock/story',
  'exercise:step:<attempt>:end',
  'exercise:trace:<attempt>',
  'exercise/replay-attempt',
  'design/own-problem',
  'design/problem',
  'exercise/show',
  'settings/draft',
  'privacy:export:',
];

const toActionId = ({ action, values = [] }: ShownControl) => [action, ...values].join('=');

/** Returns the latest id of each action for `anyone` that the victim's group was shown, with its real arguments. */
function listShownActionIds(): string[] {
  const latest = new Map(
    listShownControls(ana, ben, fay).map((control) => [getControlName(control), control]),
  );
  return [...latest]
    .filter(([name]) => listActionIds('anyone').some((id) => id.startsWith(`${name}:`)))
    .map(([, control]) => toActionId(control));
}

/** Adds the optional services without which some targets would refuse everyone. */
function enableAllFeatures({ services }: TestGroup): void {
  Object.assign(services, {
    assistantTokens: createAssistantTokens({ url: 'https://quorum.test' }, services),

    translatorModel: {
      translationNotice: 'Your words are sent to a model.',
      takeTurn: async () => ({ failure: 'unavailable' }),
    },
  });
}

it('lets no attacker read or change the victim’s data through any endpoint or action [API-3]', {
  tags: 'slow',
}, async () => {
  const victimIds = await createVictim();
  // The Java sandbox's self-test takes seconds.
  group.services.grading.getJavaUnavailableReason = async () => 'Java is not installed.';
  const shownActionIds = listShownActionIds();
  enableAllFeatures(group);
  const ids = { ...victimIds, ...(await createBystanders()) };
  const attackers = Object.entries(await createAttackers());
  const exportVictim = () => group.store.learners.exportData(Number(ids.victim));
  const inputs = Object.assign({}, ...Object.values(ENDPOINTS));
  const listAttacks = (audience: Audience) => [
    ...listActionIds(audience),
    ...(audience === 'anyone' ? shownActionIds : []),
    ...Object.keys(ENDPOINTS[audience]),
  ];
  const succeededTargets = new Set<string>();

  /** @param attack An endpoint's name or an action id. */
  async function runAttack(user: Member, attack: string): Promise<Outcome> {
    const [examAttempt] = await group.store.exams.listDesignAttempts(await user.getLearnerId());
    const values: Record<string, string> = { ...ids, examTask: String(examAttempt?.seed ?? 0) };
    const fillIn = <Template>(template: Template): Template =>
      JSON.parse(JSON.stringify(template), (_key, value) =>
        typeof value === 'string' ? value.replaceAll(/<(\w+)>/g, (_, name) => values[name]!) : value,
      );
    if (attack === 'assess/submit-design')
      return attemptEndpoint(user, attack, { ...inputs[attack], taskId: Number(values.examTask) });
    if (attack in inputs) return attemptEndpoint(user, attack, fillIn(inputs[attack]));
    const fields = FORM_FIELDS_BY_ACTION[getTargetName(attack)];
    return attemptAction(user, fillIn(attack), fields && fillIn(fields));
  }

  async function expectNoBreach(audience: Audience, attacks = listAttacks(audience)): Promise<void> {
    const before = await exportVictim();
    const postCount = group.chat.posts.length;
    const breaches: string[] = [];
    for (const [attacker, user] of audience === 'channel' ? attackers.slice(2) : attackers) {
      // Within the workspace, the leaderboard shows names.
      const hiddenNames = user.channelRef.workspaceId === ana.channelRef.workspaceId ? [] : ['Ana', 'Ben'];
      const queue = [...attacks];
      for (const name of queue) {
        const { isRefused, hasSucceeded, seen, controls } = await runAttack(user, name);
        if (seen.includes(PRIVATE_MARKER)) breaches.push(`${attacker} read ${name}`);
        if (hiddenNames.some((one) => one !== user.user.name && new RegExp(`\\b${one}\\b`).test(seen)))
          breaches.push(`${attacker} learned a member’s name from ${name}`);
        if (!isRefused && audience !== 'anyone') breaches.push(`${attacker} was not refused ${name}`);
        if (hasSucceeded) succeededTargets.add(getTargetName(name));
        const next = controls?.find((one) => getControlName(one) === NEXT_CONTROLS[getTargetName(name)]);
        if (next) queue.push(toActionId(next));
      }
    }
    expect([...breaches, ...group.errors]).toEqual([]);
    expect(JSON.stringify(group.chat.posts.slice(postCount))).not.toContain(PRIVATE_MARKER);
    expect(await exportVictim()).toEqual(before);
  }

  for (const name of PROBES) {
    expect(AUDIENCES.flatMap(listAttacks)).toContain(name);
    expect((await runAttack(ana, name)).seen, name).toContain(PRIVATE_MARKER);
  }
  // Submitting her forms would replace her drafts, so these are only opened.
  for (const action of ['design:write:payments::1:draft', 'exercise:run:bulkhead']) {
    const ackMode = group.bot.getAckMode(ana.createEvent({ kind: 'press', action }));
    expect(JSON.stringify(ackMode), action).toContain(PRIVATE_MARKER);
  }

  for (const audience of ['victim', 'channel'] as const) await expectNoBreach(audience);
  // The attackers are about to start exams, during which stress tests and Test my design are refused.
  await expectNoBreach('anyone', [
    'design/stress',
    'design/start-test',
    'design:describe:payments',
    'mock:noted:payments',
    'mock:test-notes:payments',
    'mock/test-sketch',
  ]);
  // The requests for anyone run simulations and load all the content, so a quick run sends only those that are probes.
  await expectNoBreach('anyone');
  // Feedback, reviews and debriefs open only after the interview.
  await play(ana, 'More', 'End interview');
  await ana.press('End now');
  for (const audience of ['victim', 'channel'] as const) await expectNoBreach(audience);

  // Qualifying any earlier would have closed the exam to the attackers.
  for (const id of new Set(await Promise.all(attackers.map(([, user]) => user.getLearnerId()))))
    await qualifyForCertificate(group.store, id, 'slack:T2');
  await expectNoBreach('anyone', ['assess:certificate:', 'assess:name:', 'assess/issue-certificate']);
  // Erasure comes last, because it would cut the former member's ties to the victim.
  await expectNoBreach('anyone', ['run:/privacy erase']);

  const targets = new Set(listAttacks('anyone').map(getTargetName));
  expect([...targets].filter((name) => !succeededTargets.has(name))).toEqual(Object.keys(ALWAYS_REFUSED));
});
