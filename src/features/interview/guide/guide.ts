/** The private guide, with which someone who has never seen the problem can lead the interview. */

import { capitalize, stripMarkdown, truncateAtWord } from '@quorum/util';
import { chunk } from 'es-toolkit';
import { fitButtonLabel } from '../../../bot/links.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  markChatOnly,
  text,
} from '../../../chat/index.ts';
import { breakLinks } from '../../design/index.ts';
import { findOwnParticipant, requireInterviewProblem } from '../access.ts';
import { mockInterviewActions } from '../actions.ts';
import type { GuideCue, InterviewerGuide } from '../api.ts';
import { formatList, listKeyFacts } from '../conversation/facts.ts';
import { DISMISSAL_TEXTS } from '../conversation/respond.ts';
import { findLatestSubmission, isVerdictHeld } from '../design/task.ts';
import {
  formatPoint,
  getTopic,
  getTopicTitle,
  listAllTopicIds,
  listEstimates,
  listTopicIds,
  SECTIONS,
} from '../preparation/agenda.ts';
import { createSheetButton } from '../preparation/sheet.ts';
import { revealModelAnswer } from '../preparation/sketch.ts';
import { isLastTopic, listChecklist } from '../running/checklist.ts';
import { getDiscussion, getPosition, isInterviewOver } from '../running/interview.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { buildAgendaSelect } from '../views/agenda.ts';
import {
  createDismissButtons,
  createNextButton,
  DISMISSALS,
  formatInterviewTimeLeft,
} from '../views/interview.ts';
import { listCues } from './cues.ts';

/** This many facts fit in one Discord message. */
const FACTS_PER_PAGE = 15;
/** This is Slack's limit for an option's description. */
const MAX_DESCRIPTION_LENGTH = 75;

/**
 * Returns the guide to a topic, by default the current one. It has the strong answers, so it counts as a look at the model
 * answer. Callers must check `interviewerGuidePolicy` first.
 *
 * @throws UserError if the reader is being interviewed on the same problem.
 */
export async function loadInterviewerGuide(
  record: InterviewRecord,
  context: InterviewContext,
  requestedTopic?: string,
): Promise<InterviewerGuide> {
  const { state } = record;
  const topic = listAllTopicIds(state).find((id) => id === requestedTopic) ?? state.topic;
  const problem = requireInterviewProblem(record);
  await revealModelAnswer(problem, context);
  const { section, points, answer } = getTopic(problem, topic);
  const { pushback: dismissal } = getDiscussion(state, topic);
  // The candidate's own ticks are private.
  const { made = [], missed = [] } = state.peerTicks?.[topic] ?? {};
  const held = isVerdictHeld(state) && (await findLatestSubmission(record, context));
  const ids = listTopicIds(state);
  const { question, pushback, hints, trace, facts } = listCues(state, problem, topic);
  const hint = hints.find(({ isPosted }) => !isPosted);
  const role = (await findOwnParticipant(record.id, context))?.role;
  const canTick = role !== 'observer';
  const canLead = canTick && topic === state.topic && !isInterviewOver(state);
  const openTitles = listChecklist(state, problem, { isForInterviewer: true })
    .filter(({ id, status }) => status === 'open' && ids.includes(id))
    .map(({ title }) => truncateAtWord(stripMarkdown(title), MAX_DESCRIPTION_LENGTH));
  return {
    topic,
    title: `${topic === state.deepDives[0] ? 'The central question' : SECTIONS[section].title}${ids.includes(topic) ? ` (${ids.indexOf(topic) + 1} of ${ids.length})` : ''}`,
    ...(held && {
      alert: `**First let them answer the judge’s question in the thread, and then press Show result.** The answer is: ${breakLinks(held.verdict.headline)}`,
    }),
    script: [
      { ...question, title: question.isPosted ? 'Asked' : 'Ask', label: 'Ask this' },
      pushback && {
        ...pushback,
        title: 'Then push back',
        label: 'Ask this pushback',
        dismissals: DISMISSALS,
      },
      hint && { ...hint, title: 'If they’re stuck', label: 'Give this hint' },
      trace && { ...trace, title: 'Once they’ve answered', label: 'Post the trace and answer' },
    ].flatMap((cue) => cue || []),
    points: points.map((point) => ({
      term: capitalize(point.term),
      text: formatPoint(point, state.level),
      isHeard: made.includes(point.id),
      isMissed: missed.includes(point.id),
    })),
    canMissRest:
      topic in state.discussions &&
      points.some(({ id, level }) => level <= state.level && !made.includes(id) && !missed.includes(id)),
    canTick,
    canLead,
    notes: [
      dismissal && DISMISSAL_TEXTS[dismissal],
      topic === 'clarify' &&
        !problem.general &&
        `**Answer when asked, and tell them the rest before you move on:**\n${formatList(listKeyFacts(problem))}`,
      topic === 'estimate' &&
        !problem.general &&
        `**The math:**\n${formatList(listEstimates(problem).map(({ calculation }) => calculation))}`,
      topic === 'hardest' &&
        'The central question is next. If they would rather start with another deep dive, go to that topic.',
      answer && !trace && `**A strong answer:** ${answer}`,
      // These points each bundle several questions or figures.
      (topic === 'clarify' || topic === 'estimate') && 'In this section, any part of a point earns its tick.',
      canTick &&
        'Ticking is optional. An unticked point counts as missed only if you press **Missed the rest**.',
      canLead &&
        isLastTopic(state) &&
        openTitles.length > 0 &&
        `**Still open before you finish:**\n${formatList(openTitles)}`,
    ].flatMap((note) => note || []),
    facts: facts.map((fact) => ({
      ...fact,
      title: capitalize(fact.id.replaceAll('-', ' ')),
      label: 'Tell them',
    })),
    next: { label: createNextButton(record).label, position: getPosition(state) },
  };
}

/** Builds the guide as one private message. Page 0 is the question, and the others list the facts. */
export async function buildInterviewerGuide(
  record: InterviewRecord,
  context: InterviewContext,
  { page = 0, topic = record.state.topic } = {},
): Promise<MessageBlock[]> {
  const guide = await loadInterviewerGuide(record, context, topic);
  const blocks = buildFactsPage(record.id, guide, page) ?? buildQuestionPage(record, guide, context.now());
  // The room has a pane for the guide while the interview runs.
  return isInterviewOver(record.state) ? blocks : blocks.map(markChatOnly);
}

/** Builds the menu that opens any topic's points in private, without moving the interview. It works afterward too. */
export function buildTickTopicSelect(record: InterviewRecord): MessageBlock {
  const problem = requireInterviewProblem(record);
  return {
    kind: 'select',
    action: mockInterviewActions.points.id({ interviewId: record.id }),
    placeholder: 'Tick any topic’s points',
    options: listAllTopicIds(record.state).map((id) => ({
      value: id,
      label: truncateAtWord(stripMarkdown(getTopicTitle(getTopic(problem, id))), MAX_DESCRIPTION_LENGTH),
    })),
  };
}

const createPageButton = (interviewId: number, page: number, label: string): Button => ({
  action: mockInterviewActions.guide.id({ interviewId, page }),
  label,
});

const formatCue = (cue: GuideCue): string => `${cue.isPosted ? '✓ ' : ''}**${cue.title}:** ${cue.text}`;

/** Returns undefined if that page has no facts. */
function buildFactsPage(
  interviewId: number,
  { facts, canLead }: InterviewerGuide,
  page: number,
): MessageBlock[] | undefined {
  const pages = chunk(facts, FACTS_PER_PAGE);
  const shown = pages[page - 1];
  if (!shown) return undefined;
  const untold = shown.filter(({ isPosted }) => canLead && !isPosted);
  const menu: MessageBlock = {
    kind: 'select',
    action: mockInterviewActions.cue.id({ interviewId, page }),
    placeholder: 'Tell them a fact',
    options: untold.map((fact) => ({
      value: fact.id,
      label: fact.title,
      description: truncateAtWord(stripMarkdown(fact.text), MAX_DESCRIPTION_LENGTH),
    })),
  };
  return [
    text(formatList(shown.map(formatCue))),
    ...(untold.length > 0 ? [menu] : []),
    footnote('If the answer isn’t here, ask the candidate to state an assumption.'),
    buttons(
      createPageButton(interviewId, 0, 'Back to the question'),
      ...(page < pages.length ? [createPageButton(interviewId, page + 1, 'More facts')] : []),
    ),
  ];
}

function buildQuestionPage(record: InterviewRecord, guide: InterviewerGuide, now: number): MessageBlock[] {
  const { id: interviewId, state } = record;
  const { topic, title, alert, script, facts, notes, canTick, canLead } = guide;
  if (isInterviewOver(state))
    return [
      heading(title),
      ...script.slice(0, 1).map((cue) => text(cue.text)),
      ...buildPointBlocks(record, guide),
    ];
  const place = topic in state.discussions ? 'has left' : 'hasn’t reached';
  const cueButtons = script.flatMap(({ id: cueId, label, isPosted, dismissals }) => [
    ...(isPosted ? [] : [{ action: mockInterviewActions.cue.id({ interviewId, page: 0, cueId }), label }]),
    ...(dismissals ? createDismissButtons(record, 'guide-dismiss') : []),
  ]);
  return [
    heading(title),
    ...(topic === state.topic
      ? []
      : [text(`**The interview ${place} this topic.** You can still tick its points.`)]),
    ...(alert ? [text(alert)] : []),
    ...script.map(formatCue).map(text),
    ...(canLead && cueButtons.length > 0 ? [buttons(...cueButtons)] : []),
    ...notes.map(text),
    ...buildPointBlocks(record, guide),
    footnote(formatInterviewTimeLeft(state, now)),
    buttons(
      ...(canLead ? [{ ...createNextButton(record, 'advance'), style: 'primary' as const }] : []),
      ...(facts.length > 0 ? [createPageButton(interviewId, 1, 'All facts')] : []),
      createSheetButton({ interviewId }),
      createPageButton(interviewId, 0, 'Current question'),
    ),
    ...(canLead
      ? [buildAgendaSelect(record, requireInterviewProblem(record), { isForInterviewer: true })]
      : []),
    ...(canTick ? [buildTickTopicSelect(record)] : []),
  ];
}

function buildPointBlocks(
  { id, state }: InterviewRecord,
  { topic, points, canTick, canMissRest }: InterviewerGuide,
): MessageBlock[] {
  if (points.length === 0) return [];
  const list = points.map((point, index) => `${index + 1}. ${point.text}`).join('\n');
  if (!canTick) return [text(`**Listen for**\n${list}`)];
  const { tick } = mockInterviewActions;
  const args = { interviewId: id, topic };
  const view = topic === state.topic ? undefined : 'earlier';
  return [
    text(`**Tick what you hear**\n${list}`),
    buttons(
      ...points.map(({ term, isHeard, isMissed }, index) => ({
        action: tick.id({ ...args, mark: isHeard ? 'off' : 'on', index, view }),
        label: fitButtonLabel(`${isHeard ? '✓' : isMissed ? '✗' : '○'} ${index + 1}. ${term}`),
      })),
      ...(canMissRest ? [{ action: tick.id({ ...args, mark: 'off' }), label: 'Missed the rest' }] : []),
    ),
  ];
}
