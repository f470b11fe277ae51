/** Words the one message that an interview has in its channel, from the invitation to the end, and what is behind More. */

import { DAY_MS, escapeMarkdown, formatCountWithNoun, joinWithAnd } from '@quorum/util';
import { compact, sortBy } from 'es-toolkit';
import { splitActionId } from '../../../bot/action-id.ts';
import {
  type Button,
  buttons,
  footnote,
  formatTimeTag,
  type MessageBlock,
  text,
} from '../../../chat/index.ts';
import {
  getProblemCatalog,
  INTERVIEW_LEVELS,
  OWN_QUESTION_ID,
  PAST_PROJECT_ID,
} from '../../../content/problems/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { formatQuotation } from '../../practice/index.ts';
import { lobbyActions } from '../actions.ts';
import { LEVEL_NAMES } from '../rules/agenda.ts';
import { nameRound } from '../rules/behavioral.ts';
import { canBookIn, isSharedPlace, type Lobby, listRoundKeys, type RoundSetup } from '../rules/lobby.ts';
import { canAcceptTime, isCandidate, isInterviewer, putFirst } from '../rules/lobby-pairs.ts';
import {
  getClosingTime,
  isLongBeforeBooking,
  isOpenStage,
  listPeople,
  needsProblem,
} from '../rules/lobby-rules.ts';
import { MAX_INTERVIEWERS } from '../rules/participants.ts';
import { ROUND_OPTIONS, ROUNDS, type RoundKind } from '../rules/round-kinds.ts';
import type { InterviewViewServices } from '../services.ts';
import { listInterviewers, loadRoundByKey } from '../store/rounds.ts';
import { highlightFirst } from './controls.ts';
import { buildGeneralNotices } from './general-problems.ts';
import { endWithTitle, formatBoldName, getProblemTitle, loadLearnerNames } from './names.ts';
import { createSheetButton } from './prep-sheet.ts';

export const countSeats = (round: RoundKind): number => (round === 'behavioral' ? 1 : MAX_INTERVIEWERS);

export const hasFreeSeat = ({ setup, interviewers }: Lobby): boolean =>
  interviewers.length < (setup.isMutual ? 1 : countSeats(setup.round));

const STORIES_TITLE = 'Leadership Principles';

/** Returns plain text, which may be the candidate's own. */
export const formatLobbyTitle = (setup: RoundSetup): string =>
  setup.round === 'behavioral' ? (setup.principle ?? STORIES_TITLE) : getProblemTitle(setup);

export const loadPeople = (lobby: Lobby, services: InterviewViewServices, learners = listPeople(lobby)) =>
  loadLearnerNames(learners, lobby.channelRef, services);

const formatTitle = (setup: RoundSetup): string => `*${escapeMarkdown(formatLobbyTitle(setup))}*`;

const formatTurn = (setup: RoundSetup): string =>
  `${formatTitle(setup)}, at the ${LEVEL_NAMES[setup.level]} level`;

export const buildClosedCard = (): MessageBlock[] => [
  footnote('This card has closed. Use `/mock start` to open a new one.'),
];

/** @param reader The learner who gets a private copy, which has only the controls that they may use. */
export async function buildLobbyCard(
  lobby: Lobby,
  services: InterviewViewServices,
  reader?: number,
): Promise<MessageBlock[]> {
  if (lobby.stage === 'started') return buildStartedCard(lobby, services);
  if (!isOpenStage(lobby)) return buildFinalCard(lobby, services);
  const { channelRef, setup, startsAt, proposedAt } = lobby;
  const names = (await loadPeople(lobby, services)).map(formatBoldName);
  const acceptor =
    lobby.proposedBy === 'interviewer' ? names[0] : names.length === 2 ? names[1] : 'An interviewer';
  const times = compact([
    startsAt !== null && `**Booked for** ${formatTimeTag(startsAt)}.`,
    proposedAt !== null &&
      `**Proposed:** ${formatTimeTag(proposedAt)}. ${acceptor} can accept it or propose another time.`,
  ]);
  const notes = compact([
    `${ROUNDS[setup.round].label} round: ${ROUNDS[setup.round].description}.`,
    isSharedPlace(channelRef) &&
      setup.round !== 'design' &&
      'Anyone in this channel can read the stories. For privacy, use `/mock start` in a direct message.',
    `If unused, this card closes ${formatTimeTag(getClosingTime(lobby))}.`,
  ]);
  return [
    text([...describeSeats(lobby, names), ...times].join('\n')),
    ...(setup.nextTurn ? [] : buildProblemNotes(lobby)),
    footnote(notes.join(' ')),
    buttons(
      ...listCardButtons(lobby, services.now()).filter(
        (button) => reader === undefined || canUse(button, lobby, reader),
      ),
      createLobbyButton(lobby, 'more'),
    ),
  ];
}

/** Who on a card can use each of its buttons. Any other is the candidate's. */
const BUTTON_USERS: Readonly<Record<string, typeof isCandidate>> = {
  'lobby-join': () => false,
  'lobby-time': () => true,
  'lobby-place': () => true,
  'lobby-accept': canAcceptTime,
  'lobby-sheet': isInterviewer,
};

const canUse = ({ action }: Button, lobby: Lobby, member: number): boolean =>
  (BUTTON_USERS[splitActionId(action).name] ?? isCandidate)(lobby, member);

function describeSeats(lobby: Lobby, [candidate, ...interviewers]: readonly string[]): string[] {
  const { setup, startsAt, channelRef } = lobby;
  if (setup.nextTurn && interviewers.length > 0) {
    // The order is alphabetical, so that the card stays the same when the other member is put first.
    const turns = sortBy(
      [
        { name: candidate, turn: setup },
        { name: interviewers[0], turn: { ...setup.nextTurn, round: setup.round } },
      ],
      ['name'],
    );
    return [
      `${turns.map(({ name }) => name).join(' and ')} will interview each other.`,
      ...turns.map(({ name, turn }) => `${name} gets ${formatTurn(turn)}.`),
      'Whoever presses *Start* is the first candidate.',
    ];
  }
  const opening = setup.turnCount
    ? 'has the next turn'
    : `${startsAt === null ? 'is setting up' : 'has scheduled'} a mock interview`;
  const seating =
    interviewers.length > 0
      ? `${joinWithAnd(interviewers)} will interview ${candidate}.`
      : setup.isMutual
        ? 'Press *Join* to interview each other.'
        : `Press *Join* to interview ${candidate}, who can also start now with me as the interviewer.`;
  return compact([`${candidate} ${opening}: ${formatTurn(setup)}.`, isSharedPlace(channelRef) && seating]);
}

async function buildStartedCard(lobby: Lobby, services: InterviewViewServices): Promise<MessageBlock[]> {
  const { learner, setup, roundKey } = lobby;
  const round = await loadRoundByKey(roundKey, services);
  const seated = round ? await listInterviewers(round.last, services, { includesFormer: round.isOver }) : [];
  const [candidate, ...interviewers] = (await loadPeople(lobby, services, [learner, ...seated])).map(
    formatBoldName,
  );
  const company = interviewers.length > 0 ? ` with ${joinWithAnd(interviewers)}` : '';
  const kind = round?.stories ? nameRound(round.stories.state).withArticle : 'a mock interview';
  const isPartnerWaiting = setup.nextTurn && !round?.isTeam;
  const controls = compact([isPartnerWaiting && 'split', lobby.place && 'place'] as const);
  return [
    text(
      `${candidate} ${setup.turnCount ? 'took the next turn' : `started ${kind}`}${company}: ${endWithTitle(formatLobbyTitle(setup))} It is in progress.`,
    ),
    ...(controls.length > 0 ? [buttons(...controls.map((name) => createLobbyButton(lobby, name)))] : []),
  ];
}

/** Says who interviewed whom in each of the card's rounds, and on what, but nothing about how it went. */
async function buildFinalCard(lobby: Lobby, services: InterviewViewServices): Promise<MessageBlock[]> {
  const lines: string[] = [];
  for (const key of listRoundKeys(lobby)) {
    const round = await loadRoundByKey(key, services);
    if (!round?.isOver) continue;
    // An erasure finds this card through a seat on it or a record of attendance, so nobody else is named.
    const attendance = await services.store.attendance.listByRound(key);
    const findable = [...listPeople(lobby), ...attendance.map(({ learner }) => learner)];
    const seated = await listInterviewers(round.last, services, { includesFormer: true });
    const people = [round.last.learner, ...seated.filter((learner) => findable.includes(learner))];
    const [candidate, ...interviewers] = (await loadPeople(lobby, services, people)).map(formatBoldName);
    const title = round.design ? getProblemTitle(round.design.state) : STORIES_TITLE;
    const summary =
      interviewers.length > 0
        ? `${joinWithAnd(interviewers)} interviewed ${candidate}`
        : `${candidate} had a mock interview`;
    lines.push(`${summary}: ${endWithTitle(title)}`);
  }
  if (lines.length === 0) return buildClosedCard();
  return [text(lines.join('\n')), ...(lobby.stage === 'closed' ? buildClosedCard() : [])];
}

/** Lists at most four buttons for the current stage. The first is highlighted, unless there is nothing to do but wait. */
function listCardButtons(lobby: Lobby, now: number): Button[] {
  const { id: lobbyId, setup, channelRef, stage, proposedAt, interviewers } = lobby;
  if (needsProblem(lobby)) return listProblemButtons(lobby).slice(0, 4);
  const create = (name: LobbyButtonName) => createLobbyButton(lobby, name);
  const start = create('start');
  const join = isSharedPlace(channelRef) && hasFreeSeat(lobby) && create('join');
  const time = canBookIn(channelRef) && create('time');
  const sheet = createSheetButton({ lobbyId });
  const place = lobby.place !== null && create('place');

  if (interviewers.length > 0 && proposedAt !== null)
    return highlightFirst(createAcceptButton(lobbyId, proposedAt), time, sheet, place);
  if (isLongBeforeBooking(lobby, now))
    return compact([interviewers.length > 0 && sheet, join, time, place || start]);
  if (interviewers.length > 0)
    return highlightFirst(start, sheet, time, place || (stage !== 'called' && join) || create('alone'));
  const problem = setup.round !== 'behavioral' && create('problem');
  return highlightFirst(...(setup.isMutual ? [join, start] : [start, join]), time, place || problem);
}

/** Builds what More shows: the controls that a learner may use, and that the card has no room for. */
export async function buildLobbySettings(
  stored: Lobby,
  learner: number,
  { store, now }: InterviewViewServices,
): Promise<MessageBlock[]> {
  const lobby = { ...stored, ...putFirst(stored, learner) };
  const { id: lobbyId, setup, interviewers } = lobby;
  const create = (name: LobbyButtonName) => createLobbyButton(lobby, name);
  if (interviewers.includes(learner))
    return [
      text('You’re an interviewer. The candidate chooses the round and starts it.'),
      buttons(create('leave')),
    ];
  if (lobby.learner !== learner)
    return hasFreeSeat(lobby)
      ? [text('This interview has a free seat.'), buttons(create('join'))]
      : [text('This interview is full. You can watch once it starts, or use `/mock start` for your own.')];

  const onCard = listCardButtons(lobby, now()).map(({ action }) => action);
  const teamQuestions = await store.teamQuestions.list(getWorkspaceScope(lobby.channelRef));
  const problemButtons = [
    ...listProblemButtons(lobby),
    ...(teamQuestions.length > 0 ? [create('team')] : []),
  ];
  const starts = needsProblem(lobby)
    ? []
    : compact([create('start'), interviewers.length > 0 && create('alone')]);
  return [
    text(`Your interview is ${formatTurn(setup)}.`),
    ...buildProblemNotes(lobby),
    {
      kind: 'select',
      action: lobbyActions['lobby-round'].id({ lobbyId }),
      placeholder: `Round: ${ROUNDS[setup.round].label}`,
      options: ROUND_OPTIONS,
    },
    {
      kind: 'select',
      action: lobbyActions['lobby-level'].id({ lobbyId }),
      placeholder: `Level: ${LEVEL_NAMES[setup.level]}`,
      options: INTERVIEW_LEVELS.map((level) => ({ value: String(level), label: LEVEL_NAMES[level] })),
    },
    ...(setup.round === 'behavioral' ? [] : [buttons(...problemButtons)]),
    buttons(...starts.filter(({ action }) => !onCard.includes(action)), {
      ...create('leave'),
      ...(!setup.nextTurn && { label: 'Cancel' }),
    }),
  ];
}

/** Builds what the card says about its problem, besides the title. */
function buildProblemNotes({ setup, channelRef, activeAt }: Lobby): MessageBlock[] {
  const { round, isUndecided, seenAt, problem, question = '' } = setup;
  if (round === 'behavioral') return [];
  if (isUndecided)
    return [
      text(
        'I have no problem by that name. Choose one of mine, or use your question, with general follow-ups and no vetted answer.',
      ),
    ];
  return [
    ...(question && question.replace(/\.$/, '') !== getProblemTitle(setup)
      ? [text(formatQuotation(question))]
      : []),
    ...buildGeneralNotices(problem, channelRef),
    ...(seenAt === undefined ? [] : [footnote(describeRepeat(activeAt - seenAt))]),
  ];
}

/** Lists the ways to choose another problem, which fit in one row. */
function listProblemButtons(lobby: Lobby): Button[] {
  const { problem, question = '', isUndecided } = lobby.setup;
  const offer = (problemId: string, label: string) => ({
    action: lobbyActions['lobby-pick'].id({ lobbyId: lobby.id, problemId }),
    label,
  });
  const nearest = isUndecided ? getProblemCatalog().listNearest(question) : [];
  return [
    ...(nearest.length > 0
      ? nearest.map(({ id, title }) => offer(id, title))
      : [createLobbyButton(lobby, 'problem')]),
    isUndecided ? offer(OWN_QUESTION_ID, 'Use my question') : createLobbyButton(lobby, 'question'),
    ...(problem === PAST_PROJECT_ID ? [] : [offer(PAST_PROJECT_ID, 'My past project')]),
  ];
}

function describeRepeat(ageMs: number): string {
  const when = ageMs < DAY_MS ? 'less than a day' : formatCountWithNoun(Math.floor(ageMs / DAY_MS), 'day');
  return `No unseen problem is left, so this is the one that the candidate saw longest ago (${when}).`;
}

const BUTTON_LABELS = {
  start: 'Start',
  alone: 'Start alone',
  split: 'Take my turn',
  join: 'Join',
  time: 'Propose a time',
  problem: 'Another problem',
  question: 'Use my question',
  team: 'A team question',
  show: 'Show our card',
  place: 'Where to meet',
  leave: 'Leave',
  withdraw: 'I can’t attend',
  more: 'More',
};
export type LobbyButtonName = keyof typeof BUTTON_LABELS;

export const createLobbyButton = ({ id }: { readonly id: number }, name: LobbyButtonName): Button => ({
  action: lobbyActions[`lobby-${name}`].id({ lobbyId: id }),
  label: BUTTON_LABELS[name],
});

export const createAcceptButton = (lobbyId: number, at: number): Button => ({
  action: lobbyActions['lobby-accept'].id({ lobbyId, at }),
  label: 'Accept',
});
