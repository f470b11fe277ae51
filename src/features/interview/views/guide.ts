/** The private guide, with which someone who has never seen the problem can lead the interview. */

import { capitalize, stripMarkdown, truncateAtWord } from '@quorum/util';
import { chunk, compact, uniq } from 'es-toolkit';
import { fitButtonLabel } from '../../../bot/links.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  markChatOnly,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import type { Problem } from '../../../content/problems/index.ts';
import { breakLinks } from '../../design/index.ts';
import { mockInterviewActions } from '../actions.ts';
import type { GuideCue, InterviewerGuide } from '../api.ts';
import {
  formatPoint,
  getTopic,
  getTopicTitle,
  listAllTopicIds,
  listEstimates,
  listTopicIds,
  SECTIONS,
} from '../rules/agenda.ts';
import { findNextTopicId, isTopicOpen, listChecklist } from '../rules/checklist.ts';
import { listCues } from '../rules/cues.ts';
import { getDiscussion, getPosition, type InterviewState, isInterviewOver } from '../rules/design.ts';
import { formatFactSubject, formatList, listKeyFacts } from '../rules/facts.ts';
import { DISMISSAL_TEXTS } from '../rules/scripted-interviewer.ts';
import type { InterviewViewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { findOwnParticipant, requireInterviewProblem } from '../store/rounds.ts';
import { findLatestSubmission, isVerdictHeld } from '../whiteboard/submission.ts';
import {
  buildAgendaSelect,
  createDismissButtons,
  createNextButton,
  DISMISSALS,
  formatInterviewTimeLeft,
} from './design.ts';
import { formatGuideFocus } from './focus.ts';
import { createSheetButton } from './prep-sheet.ts';

/** This many facts fit in one Discord message. */
const FACTS_PER_PAGE = 15;
/** This is Slack's limit for an option's description. */
const MAX_DESCRIPTION_LENGTH = 75;
/** Beyond this many characters of points and pushback, a glance fits a phone only if its pushback is in small type. */
const MAX_LARGE_TEXT_LENGTH = 470;

/** Returns the guide to a topic, by default the current one. It has the strong answers, so show it only through `revealGuide`. */
export async function loadInterviewerGuide(
  record: InterviewRecord,
  context: InterviewViewContext,
  requestedTopic?: string,
): Promise<InterviewerGuide> {
  const { state } = record;
  const topic = listAllTopicIds(state).find((id) => id === requestedTopic) ?? state.topic;
  const problem = requireInterviewProblem(record);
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
  return {
    topic,
    title: `${topic === state.deepDives[0] ? 'The central question' : SECTIONS[section].title}${ids.includes(topic) ? ` (${ids.indexOf(topic) + 1} of ${ids.length})` : ''}`,
    focus: formatGuideFocus(record, context),
    ...(held && {
      alert: `**First let them answer the judge’s question in the thread, and then press Show result.** The answer is: ${breakLinks(held.verdict.headline)}`,
    }),
    script: [
      {
        ...question,
        kind: 'question' as const,
        title: question.isPosted ? 'Asked' : 'Ask',
        label: 'Ask this',
      },
      pushback && {
        ...pushback,
        kind: 'pushback' as const,
        title: 'Pushback',
        label: 'Push back',
        dismissals: DISMISSALS,
      },
      hint && { ...hint, kind: 'hint' as const, title: 'Hint', label: 'Give hint' },
      trace && {
        ...trace,
        kind: 'trace' as const,
        title: 'Once they’ve answered',
        label: 'Post the trace and answer',
      },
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
    essentials: listEssentials(state, problem, topic),
    deepDives:
      topic === 'hardest'
        ? listChecklist(state, problem, { isForInterviewer: true }).filter(({ id }) =>
            state.deepDives.includes(id),
          )
        : [],
    notes: [
      dismissal && DISMISSAL_TEXTS[dismissal],
      topic === 'estimate' &&
        !problem.general &&
        `**The math:**\n${formatList(listEstimates(problem).map(({ calculation }) => calculation))}`,
      answer && !trace && `**A strong answer:** ${answer}`,
      // These points each bundle several questions or figures.
      (topic === 'clarify' || topic === 'estimate') && 'In this section, any part of a point earns its tick.',
      canTick &&
        'Ticking is optional. An unticked point counts as missed only if you press **Missed the rest**.',
    ].flatMap((note) => note || []),
    facts: facts.map((fact) => ({
      ...fact,
      kind: 'fact',
      title: formatFactSubject(fact.id),
      label: 'Tell them',
    })),
    next: {
      label: createNextButton(record).label,
      position: getPosition(state),
      preview: previewNextTopic(state, problem, context.now()),
    },
  };
}

function listEssentials({ level }: InterviewState, problem: Problem, topic: string): string[] {
  const { points, answer } = getTopic(problem, topic);
  // These topics have the same point in every problem, so only the answer says what is right.
  if (answer && (topic === 'design-review' || topic === 'follow-up')) return [`**Listen for:** ${answer}`];
  const expected = points.flatMap((point) => (point.level <= level ? point.text : []));
  return compact([
    expected.length > 0 && `**Listen for**\n${formatList(expected)}`,
    topic === 'clarify' &&
      !problem.general &&
      `**Answer when asked, and tell them the rest before you move on:**\n${formatList(listKeyFacts(problem))}`,
  ]);
}

/** Says what moving on will do, so that the interviewer can pass over a question that has been answered. */
function previewNextTopic(state: InterviewState, problem: Problem, now: number): string {
  if (isVerdictHeld(state)) return '**Next:** The judge’s result, and then back to this topic.';
  const id = findNextTopicId(state, now);
  if (id === undefined) {
    const open = listTopicIds(state)
      .filter((one) => one !== state.topic && isTopicOpen(state, one))
      .map((one) => SECTIONS[getTopic(problem, one).section].title);
    return `**This is the last topic.**${open.length > 0 ? ` Still open: ${uniq(open).join(', ')}.` : ''}`;
  }
  // The colleague's design would fill the screen, and the candidate can't have covered it already.
  const question =
    id === 'design-review' ? 'What goes wrong in a colleague’s design?' : getTopic(problem, id).question;
  return `**${state.bookmarks?.[id] ? 'Next, back to' : 'Next'}:** ${question}`;
}

/** A `topic` selects the full guide to it, and a `page` from 1 on lists the facts. */
export interface GuideView {
  readonly page?: number;
  readonly topic?: string;
}

/** Builds the guide as one private message. By default, it is a glance at the current topic that fits a phone's screen. */
export function buildInterviewerGuide(
  record: InterviewRecord,
  guide: InterviewerGuide,
  { page = 0, topic }: GuideView,
  now: number,
): MessageBlock[] {
  const isGlance = topic === undefined && !isInterviewOver(record.state);
  const blocks =
    buildFactsPage(record.id, guide, page) ??
    (isGlance ? buildGlance(record, guide) : buildFullGuide(record, guide, now));
  // The room has a pane for the guide while the interview runs.
  return isInterviewOver(record.state) ? blocks : blocks.map(markChatOnly);
}

/** An interviewer needs only their latest guide in a thread, whether it is to the stories or to the design. */
export const createGuideReply = (
  { channelRef }: Pick<InterviewRecord, 'channelRef'>,
  ...blocks: readonly MessageBlock[]
): Reply => ({
  ...privateReply(...blocks),
  series: `guide ${channelRef.channel} ${channelRef.thread}`,
});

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

/** The thread has the question just above, and the card has the time, so neither is repeated. */
function buildGlance(record: InterviewRecord, guide: InterviewerGuide): MessageBlock[] {
  const { id: interviewId } = record;
  const { topic, title, alert, script, essentials, deepDives, facts, next, canLead } = guide;
  const findCue = (kind: GuideCue['kind']) => script.find((cue) => cue.kind === kind);
  const [question, pushback, hint] = [findCue('question'), findCue('pushback'), findCue('hint')];
  const nextCue = script.find(({ kind, isPosted }) => kind !== 'hint' && !isPosted);
  const cueButtons = compact(canLead && !alert ? [nextCue, hint] : []).map(({ id: cueId, label }) => ({
    action: mockInterviewActions.cue.id({ interviewId, page: 0, cueId }),
    label,
  }));
  const problem = requireInterviewProblem(record);
  // The menu has to shorten the problem's own questions.
  const own = deepDives.flatMap((one) => (one.id in problem.rubric.agenda.deepDives ? one.title : []));
  const questions = own.length > 0 && `**Then go to the closest deep dive**\n${formatList(own)}`;
  const isLong = [...essentials, ...own, pushback?.text].join('').length > MAX_LARGE_TEXT_LENGTH;
  // The full guide has this button too, so it is left out where a third row wouldn't fit.
  const showsFacts = facts.length > 0 && (topic === 'clarify' || !isLong);
  const body = alert
    ? [text(alert)]
    : compact([
        question && !question.isPosted && text(formatCue(question)),
        ...essentials.map(text),
        questions && (isLong ? footnote : text)(questions),
        pushback && (isLong ? footnote : text)(formatCue(pushback)),
        hint && footnote(formatCue(hint)),
      ]);
  return [
    footnote(`**${title}**`),
    ...compact([guide.focus]).map(footnote),
    ...body,
    ...(deepDives.length > 0 && canLead && !alert
      ? [buildAgendaSelect(record, problem, { isForInterviewer: true, isFirstChoice: true })]
      : []),
    footnote(next.preview),
    buttons(
      ...(canLead ? [{ ...createNextButton(record, 'advance'), style: 'primary' as const }] : []),
      ...cueButtons,
      ...(showsFacts ? [createPageButton(interviewId, 1, 'Facts')] : []),
      { action: mockInterviewActions.guide.id({ interviewId, page: 0, topic }), label: 'Full guide' },
    ),
  ];
}

function buildFullGuide(record: InterviewRecord, guide: InterviewerGuide, now: number): MessageBlock[] {
  const { id: interviewId, state } = record;
  const { topic, title, alert, script, facts, next, notes, canTick, canLead } = guide;
  if (isInterviewOver(state))
    return [
      heading(title),
      ...script.slice(0, 1).map((cue) => text(cue.text)),
      ...buildPointBlocks(record, guide),
    ];
  const place = topic in state.discussions ? 'has left' : 'hasn’t reached';
  const canDismiss = canLead && script.some(({ dismissals }) => dismissals);
  return [
    heading(title),
    ...compact([guide.focus]).map(footnote),
    ...(topic === state.topic
      ? []
      : [text(`**The interview ${place} this topic.** You can still tick its points.`)]),
    ...(alert ? [text(alert)] : []),
    ...script.map(formatCue).map(text),
    ...(canDismiss ? [buttons(...createDismissButtons(record, 'guide-dismiss'))] : []),
    ...notes.map(text),
    ...buildPointBlocks(record, guide),
    ...(canLead ? [footnote(next.preview)] : []),
    footnote(formatInterviewTimeLeft(state, now)),
    buttons(
      ...(canLead ? [{ ...createNextButton(record, 'advance'), style: 'primary' as const }] : []),
      ...(facts.length > 0 ? [createPageButton(interviewId, 1, 'Facts')] : []),
      createSheetButton({ interviewId }),
      createPageButton(interviewId, 0, 'Back to the question'),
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
