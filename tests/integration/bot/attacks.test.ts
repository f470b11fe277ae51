/**
 * Attacks the endpoints and actions with the ids of one victim's real data. The tables say, independently of the
 * policies, whom each one is for. Everything that the victim writes contains `PRIVATE_MARKER`.
 */
import { expect, it } from 'vitest';
import { splitActionId } from '../../../src/bot/action-id.ts';
import { savedReplyCommand } from '../../../src/bot/saved-replies.ts';
import { getExerciseDraftName, getInterviewDraftName, getProblemDraftName } from '../../../src/lib/drafts.ts';
import {
  allCommands,
  createGroupMember,
  type GroupMember,
  getControlName,
  TestStudyGroup,
} from '../../support/group.ts';
import { ana, ben, PRIVATE_MARKER, studyGroupFlows } from '../../support/group-flows.ts';
import { signInAsGuest } from '../../support/guests.ts';
import { createUnlistedDesign } from '../../support/judged-designs.ts';
import { IS_FULL_SWEEP } from '../../support/sweep.ts';
import { skipDesignFixSearch } from '../../support/workers.ts';

/**
 * - `victim`: it concerns the victim's data, so every attacker must be refused.
 * - `channel`: it is for people who can read the victim's channel, so all others must be refused.
 * - `anyone`: it concerns public content or the requester's own data, so it may succeed, but must neither show nor
 *   change the victim's.
 */
const AUDIENCES = ['victim', 'channel', 'anyone'] as const;
type Audience = (typeof AUDIENCES)[number];

const NO_INPUT = {};
const interview = { interviewId: 1 };
const quizItem = { sessionId: 1, position: 0 };
const examItem = { attemptId: 1, questionNumber: 1 };
const problem = { problem: 'payments', isFollowUp: false };
const draft = { name: getInterviewDraftName(1) };
const solution = { exercise: 'bulkhead', language: 'typescript', source: 'export {};' };
const SANDBOX_DESIGN = 'buyers: client, 10/s\nshop: service\nbuyers -> shop';
const figure = { lessonId: 'raft', figureId: 'none', theme: 'light' };

/** Each endpoint's input. A word in angle brackets stands for one of the ids that `createVictim` returns. */
const ENDPOINTS: Record<Audience, Record<string, object>> = {
  victim: {
    'assess/answer': { ...examItem, response: { type: 'skip' } },
    'assess/diagram': { ...examItem, theme: 'light' },
    'assess/rate': { attemptId: 1, stars: 1 },
    'design/dispute': { id: 1, note: 'Forged.' },
    'design/submission': { id: 1 },
    'exercise/replay-attempt': { attemptId: '<attempt>' },
    'mock/kit': interview,
    'mock/submit-design': { ...interview, text: 'db: postgres' },
    'quiz/answer': { ...quizItem, response: { type: 'skip' } },
    'quiz/diagram': { ...quizItem, theme: 'light' },
    'quiz/grade': { ...quizItem, grade: 1 },
    'quiz/hint': quizItem,
    'quiz/next': quizItem,
    'quiz/question': quizItem,
    'quiz/report': { ...quizItem, reason: 'wrong', note: '', isSetAside: true },
    'quiz/summary': quizItem,
    'quiz/undo': quizItem,
  },
  channel: { 'mock/behavioral-room': { roundId: 1 }, 'mock/room': interview },
  anyone: {
    'assess/begin': NO_INPUT,
    'assess/exam': NO_INPUT,
    'assess/progress': NO_INPUT,
    'design/answer': problem,
    'design/hint': { ...problem, index: 0 },
    'design/list': NO_INPUT,
    'design/listed': { problem: 'payments', path: 'accepted/1-outbox' },
    'design/open': { id: '<sandbox>' },
    'design/problem': problem,
    'design/problems': NO_INPUT,
    'design/run': { text: SANDBOX_DESIGN, experiment: { type: 'replay', id: '<sandbox>' } },
    'design/submit': { ...problem, text: 'db: postgres' },
    'exercise/java-support': NO_INPUT,
    'exercise/list': NO_INPUT,
    'exercise/replay-error': { ...solution, stage: 'slots', seed: 1 },
    'exercise/run': solution,
    'exercise/show': { id: 'bulkhead' },
    'exercise/submit': solution,
    'leaderboard/rows': { period: 'all' },
    'learn/design': figure,
    'learn/figure': figure,
    'learn/lesson': { id: 'raft' },
    'learn/outline': NO_INPUT,
    'learn/placement': NO_INPUT,
    'learn/progress': NO_INPUT,
    'learn/read': { lessonId: 'raft', pageId: 'none' },
    'learn/search': { question: '' },
    'learn/start-placement': NO_INPUT,
    'mock/answer-figure': {
      problem: 'payments',
      path: 'problems/payments/figures/states.svg',
      theme: 'light',
    },
    'mock/find-room': NO_INPUT,
    'mock/interviewer': { action: 'resume' },
    'mock/interviews': NO_INPUT,
    'mock/model-answer': { problem: 'payments' },
    'mock/problem': { problem: 'ticket-sales' },
    'mock/problems': NO_INPUT,
    'mock/speech': NO_INPUT,
    'mock/transcribe': { audio: '' },
    'plan/activity': NO_INPUT,
    'plan/all': NO_INPUT,
    'plan/quiz': { lesson: 'raft' },
    'plan/save': { interviewDate: '2027-03-01', level: 4, hoursPerWeek: 5 },
    'plan/today': NO_INPUT,
    'progress/overview': NO_INPUT,
    'quiz/start': NO_INPUT,
    'settings/delete-drafts': NO_INPUT,
    'settings/draft': draft,
    'settings/save-draft': { ...draft, version: 'forged', replaces: ['first'], text: 'Forged.' },
    'simulate/recording': { id: 'none', theme: 'light' },
    'simulate/recordings': NO_INPUT,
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
    ['daily', 'stop stopped setup more', '1'],
    ['design', 'dispute', '1'],
    ['design', 'pasted', 'payments:<design>:<victim>'],
    ['design', 'submission', '=1'],
    ['exercise', 'trace', '<attempt>'],
    ['mock', 'answer said draw drawing drawn hint next reveal pause resume extend forgive end', '1'],
    ['mock', 'begin kit guide advance ballot levels leveled vote voted debrief self selfed', '1'],
    ['mock', 'card share review transcript cannot off here swap again-with', '1'],
    ['mock', 'card star-summary', '=1'],
    ['mock', 'choose', '1:0:A'],
    ['mock', 'confirm', '1:clarify=none'],
    ['mock', 'rate', '1:1'],
    ['mock', 'star-answer star-guide star-refresh star-feedback star-summary star-assess', '1'],
    ['mock', 'star-move star-steer', '1:0:end'],
    ['quiz', 'answer skip order hint show correct undo again next more share back', '1:0'],
    ['quiz', 'write written added think mark marked report reported', '1:0'],
    ['quiz', 'add', '1:0:x:0'],
    ['quiz', 'recall grade', '1:0:1'],
    ['quiz', 'rate', '1:1'],
    ['reply', 'share', '<share>'],
    ['round', 'reveal stop', '1'],
    ['settings', 'merge', 'AAAA-AAAA'],
    ['week', 'design', '1=<victim>'],
  ],
  channel: [
    ['daily', 'answer choose write written order show mine', '1'],
    ['mock', 'brief reference design star-join', '1'],
    ['mock', 'comes', '1:yes'],
    ['mock', 'join', '1:observer'],
    ['quiz', 'read judge judged', '1:0'],
    ['reply', 'details', '<details>'],
    ['round', 'vote ask mine leave', '1:0'],
    ['week', 'results counterexample', '1'],
    ['week', 'consent', '1:hide'],
    ['week', 'entry', '2'],
  ],
  anyone: [
    ['ask', 'form here', ''],
    ['assess', 'status start begin design certificate name verify', ''],
    ['assess', 'hand', '<sandbox>'],
    ['assess', 'rehearse', '<victim>:<sandbox>'],
    ['daily', 'later', ''],
    ['daily', 'messages', 'off'],
    ['daily', 'quiet', 'reminder'],
    ['design', 'open limit text cost assumed break check change against proof', '<sandbox>'],
    ['design', 'beside', '<sandbox>:<sandbox>'],
    ['design', 'correct', '<sandbox>:check'],
    ['design', 'help problem problems notation', ''],
    ['design', 'brief recall answer history', 'payments'],
    ['design', 'hint', 'payments::0'],
    ['design', 'try', 'none:first'],
    ['design', 'write', 'payments::1:draft'],
    ['design', 'write', 'payments::1'],
    ['exercise', 'open list stage hint more java hand run', 'bulkhead'],
    ['exercise', 'break moment clue breakers', 'none'],
    ['exercise', 'move', 'none::1'],
    ['exercise', 'rate', 'bulkhead:1'],
    ['exercise', 'step', '<attempt>:end'],
    ['learn', 'home open topic read run answer related quiz place placed', ''],
    ['learn', 'about', 'raft'],
    ['mock', 'rubric zone hours wait unpair plan planned pair schedule again solo behavioral', ''],
    ['mock', 'run section', 'payments'],
    ['plan', 'setup today save refresh week mock behavioral zone book unbook', ''],
    ['plan', 'edit', '2027-03-01:4:5'],
    ['plan', 'quiz', 'raft'],
    ['plan', 'slot', '2027-01-04:2027-01-08:2027-01-05'],
    ['privacy', 'export erase erased keep', ''],
    ['quiz', 'start drill flag flagged', 'one-vote'],
    ['review', 'start beyond', ''],
    ['round', 'start', 'none'],
    ['settings', 'hour pace show edit save paced back link code linked signout', ''],
    ['settings', 'browser', 'interviews/1'],
    ['settings', 'public', 'on'],
    ['simulate', 'open step list preset seed animate checks recording compare beside typed quiz', '<run>'],
    ['simulate', 'fault fork', '<run>:1'],
  ],
};

const commands = [...allCommands, savedReplyCommand];
const listActionIds = (audience: Audience) =>
  ACTIONS[audience].flatMap(([command, names, args]) =>
    names.split(' ').map((name) => `${command}:${name}:${args}`),
  );

function findAction(id: string) {
  const { command, name, segments } = splitActionId(id.split('=')[0]!);
  return { handler: commands.find((one) => one.name === command)?.actions?.[name], segments };
}

it('has a valid attack for every endpoint and action', () => {
  const endpoints = Object.fromEntries(commands.flatMap(({ endpoints = {} }) => Object.entries(endpoints)));
  const inputs = Object.values(ENDPOINTS).flatMap((rows) => Object.entries(rows));
  expect(inputs.map(([name]) => name).sort()).toEqual(Object.keys(endpoints).sort());
  expect(inputs.filter(([name, input]) => !endpoints[name]!.input.safeParse(input).success)).toEqual([]);

  const ids = AUDIENCES.flatMap(listActionIds);
  expect([...new Set(ids.map((id) => id.split(':', 2).join(':')))].sort()).toEqual(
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

/** She took part in the victim's interview, behavioral round and week, and then lost access to the channel. */
const fay = createGroupMember('Fay');
let requestCount = 0;

const call = (group: TestStudyGroup, caller: GroupMember, endpoint: string, input: object) =>
  group.site.bot.callEndpoint({ ...caller, endpoint, input, id: `call${++requestCount}` });

/** Gives Ana one of everything, and returns the ids that aren't simply 1. */
async function createVictim(group: TestStudyGroup): Promise<Record<string, string>> {
  const { store } = group.site;
  const words = { fields: { words: `I would ask about ${PRIVATE_MARKER}.` } };
  const design = createUnlistedDesign(4, PRIVATE_MARKER);
  const findArgument = (prefix: string, position = 2) =>
    group.controls.findLast(({ action }) => action.startsWith(prefix))!.action.split(':')[position]!;
  const callAsVictim = async (endpoint: string, input: object) =>
    expect(await call(group, ana, endpoint, input), endpoint).toHaveProperty('output');

  await group.perform(ana, '/week start problem=payments');
  await group.perform(fay, '/week');
  await callAsVictim('design/submit', { ...problem, text: design });
  await group.advanceMinutes(7 * 24 * 60);
  await studyGroupFlows['an exam']!(group);
  await group.perform(ana, '/mock schedule payments');
  await group.perform(ana, 'mock:planned', { fields: { day: '2026-12-26', hour: '18' } });
  await callAsVictim('exercise/submit', {
    ...solution,
    source: `export function onClient() { console.log('${PRIVATE_MARKER}'); }\nexport function onMessage() {}`,
  });
  await group.perform(ana, '/help', { text: design });
  await group.perform(ana, '/simulate lock');
  await group.perform(ana, '/simulate lock', { private: true });
  for (const step of ['/daily post at=23:59 runs=0', '/daily now', '/round start next lock', '/quiz level=5'])
    await group.perform(ana, step);
  await group.perform(ana, 'quiz:written', words);
  await group.perform(ana, 'quiz:share');
  await group.perform(ana, '/mock start behavioral');
  await group.perform(fay, 'mock:star-join');
  await group.perform(ana, 'mock:star-answer', words);
  await group.perform(ana, '/mock start pair ticket-sales');
  await group.perform(fay, 'mock:join:1:observer');
  await group.perform(ben, 'mock:join:1:interviewer');
  await group.perform(ana, 'mock:said', words);
  for (const name of [
    draft.name,
    getProblemDraftName(problem),
    getExerciseDraftName('bulkhead', 'typescript'),
  ])
    await callAsVictim('settings/save-draft', { name, version: 'first', replaces: [], text: design });

  // Anyone may open a design with its id, so the one whose buttons are replayed has no marker.
  await group.perform(ana, `/design run ${SANDBOX_DESIGN}`);
  await callAsVictim('design/run', {
    text: `# ${PRIVATE_MARKER}\n${SANDBOX_DESIGN}`,
    experiment: { type: 'run' },
  });
  await callAsVictim('plan/save', ENDPOINTS.anyone['plan/save']!);
  await signInAsGuest(group.site.services, ana.user, ana.channelRef);
  await group.earnPoints(ben);
  // These replies add her own buttons to the attacks, and put her drafts in the cache that forms open from.
  for (const step of [
    '/design submit payments',
    '/exercise show bulkhead',
    '/learn raft',
    '/plan',
    'plan:mock',
    '/settings',
    '/settings link',
    '/privacy erase',
  ])
    await group.perform(ana, step);

  const victim = await group.getLearnerId(ana);
  // The earlier attempts only qualified her for the certificate, and have no saved run.
  const attempt = (await store.exerciseAttempts.listByLearner(victim)).at(-1)!;
  return {
    victim: String(victim),
    attempt: attempt.id,
    certificate: findArgument('assess:revoke'),
    design: findArgument('design:pasted', 3),
    details: findArgument('reply:details'),
    run: findArgument('simulate:step'),
    sandbox: findArgument('design:break'),
    share: findArgument('reply:share'),
  };
}

/** Returns the attackers by description. Only the first two can read the victim's channel. */
async function createAttackers(group: TestStudyGroup): Promise<Record<string, GroupMember>> {
  const member = createGroupMember('Mia');
  const formerMember = createGroupMember('Fay', {}, { channel: 'D1', isDirect: true });
  const outsider = createGroupMember('Ana', { isManager: true }, { workspaceId: 'T2' });
  const assistant = createGroupMember('Fay', {}, { platform: 'mcp', channel: 'assistant', isDirect: true });
  const signIn = ({ user, channelRef }: GroupMember) => signInAsGuest(group.site.services, user, channelRef);
  await group.perform(
    fay,
    `/settings link ${/\w{4}-\w{4}/.exec(await group.perform(assistant, '/settings link'))}`,
  );
  await group.perform(fay, 'settings:merge');
  group.nonMembers.add(fay.user.id);
  return {
    'a member': member,
    'a member’s guest session': await signIn(member),
    'a former member': formerMember,
    'a former member’s guest session': await signIn(formerMember),
    'a former member’s assistant': assistant,
    'another workspace’s administrator': outsider,
    'an outsider’s guest session': await signIn(outsider),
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

/** Uses an action as its control would be used, and returns everything that the user gets to see. */
async function useAction(group: TestStudyGroup, user: GroupMember, id: string) {
  const [action, value] = id.split('=');
  const click = value === undefined ? { kind: 'press', action } : { kind: 'choose', action, values: [value] };
  // If a form's text is not in memory, the first click loads it and the second opens the form.
  const getAckMode = () => group.site.bot.getAckMode(group.createEvent(user, click));
  const replies = getAckMode().type === 'form' ? [] : [await group.attempt(user, click)];
  const ackMode = getAckMode();
  if (findAction(id).handler?.ackMode === 'form')
    replies.push(await group.attempt(user, { kind: 'submit', action, fields: FORM_FIELDS }));
  const files = replies
    .flatMap((reply) => reply?.blocks ?? [])
    .map((block) => block.kind === 'file' && Buffer.from(block.bytes).toString());
  return {
    isRefused: replies.every((reply) => !reply || reply.isRejection) && replies.some(Boolean),
    seen: JSON.stringify([ackMode, replies, files]),
  };
}

async function useEndpoint(group: TestStudyGroup, user: GroupMember, name: string, input: string) {
  const result = await call(group, user, name, JSON.parse(input));
  return { isRefused: 'failure' in result, seen: JSON.stringify(result) };
}

/** These requests show the victim her own data, which proves that the ids are real and a leak would be noticed. */
const PROBES = [
  'mock:transcript:1',
  'design:submission:=1',
  'design/submission',
  'mock/room',
  'exercise:step:<attempt>:end',
  'exercise:trace:<attempt>',
  'exercise/replay-attempt',
  'design/list',
  'design/problem',
  'exercise/show',
  'settings/draft',
  'privacy:export:',
];

/** Returns the latest id of each action for `anyone` that the victim's group was shown, with its real arguments. */
function listShownActionIds({ controls }: TestStudyGroup): string[] {
  const latest = new Map(controls.map((control) => [getControlName(control), control]));
  return [...latest]
    .filter(([name]) => listActionIds('anyone').some((id) => id.startsWith(`${name}:`)))
    .map(([, { action, values = [] }]) => [action, ...values].join('='));
}

it('lets no attacker read or change the victim’s data through any endpoint or action', async () => {
  const group = await TestStudyGroup.open();
  skipDesignFixSearch(group.site.workers);
  // The Java sandbox's self-test takes seconds.
  group.site.services.grading.getJavaUnavailableReason = async () => 'Java is not installed.';
  const ids = await createVictim(group);
  const shownActionIds = listShownActionIds(group);
  const attackers = Object.entries(await createAttackers(group));
  const fillIn = (template: string) => template.replaceAll(/<(\w+)>/g, (_, name) => ids[name]!);
  const exportVictim = () => group.site.store.learners.exportData(Number(ids.victim));
  const listAttacks = (audience: Audience) => [
    ...[...listActionIds(audience), ...(audience === 'anyone' ? shownActionIds : [])].map((id) => ({
      name: id,
      run: (user: GroupMember) => useAction(group, user, fillIn(id)),
    })),
    ...Object.entries(ENDPOINTS[audience]).map(([name, input]) => ({
      name,
      run: (user: GroupMember) => useEndpoint(group, user, name, fillIn(JSON.stringify(input))),
    })),
  ];

  async function expectNoBreach(audience: Audience): Promise<void> {
    const before = await exportVictim();
    const postCount = group.platform.posts.length;
    const breaches: string[] = [];
    // The requests for anyone run simulations and load all the content, so a quick run sends only those that are probes.
    const attacks = listAttacks(audience).filter(
      ({ name }) => audience !== 'anyone' || IS_FULL_SWEEP || PROBES.includes(name),
    );
    for (const [attacker, user] of audience === 'channel' ? attackers.slice(2) : attackers) {
      // Within the workspace, the leaderboard shows names.
      const hiddenNames = user.channelRef.workspaceId === ana.channelRef.workspaceId ? [] : ['Ana', 'Ben'];
      for (const { name, run } of attacks) {
        const { isRefused, seen } = await run(user);
        if (seen.includes(PRIVATE_MARKER)) breaches.push(`${attacker} read ${name}`);
        if (hiddenNames.some((one) => one !== user.user.name && new RegExp(`\\b${one}\\b`).test(seen)))
          breaches.push(`${attacker} learned a member’s name from ${name}`);
        if (!isRefused && audience !== 'anyone') breaches.push(`${attacker} was not refused ${name}`);
      }
    }
    expect([...breaches, ...group.site.errors]).toEqual([]);
    expect(JSON.stringify(group.platform.posts.slice(postCount))).not.toContain(PRIVATE_MARKER);
    expect(await exportVictim()).toEqual(before);
  }

  for (const name of PROBES) {
    const probe = AUDIENCES.flatMap(listAttacks).find((one) => one.name === name);
    expect((await probe!.run(ana)).seen, name).toContain(PRIVATE_MARKER);
  }
  // Submitting her forms would replace her drafts, so these are only opened.
  for (const action of ['design:write:payments::1:draft', 'exercise:run:bulkhead']) {
    const ackMode = group.site.bot.getAckMode(group.createEvent(ana, { kind: 'press', action }));
    expect(JSON.stringify(ackMode), action).toContain(PRIVATE_MARKER);
  }

  for (const audience of AUDIENCES) await expectNoBreach(audience);
  // Ballots, reviews and scorecards open only after the interview.
  await group.perform(ana, 'mock:end');
  for (const audience of ['victim', 'channel'] as const) await expectNoBreach(audience);
});
