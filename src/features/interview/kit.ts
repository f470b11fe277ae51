/** The private guide, with which someone who has never seen the problem can lead the interview. */

import { capitalize } from '@quorum/util';
import { chunk } from 'es-toolkit';
import { fitButtonLabel } from '../../bot/links.ts';
import { type Button, buttons, footnote, heading, type MessageBlock, text } from '../../chat/index.ts';
import { breakLinks } from '../design/index.ts';
import { findOwnParticipant, requireInterviewProblem } from './access.ts';
import { mockInterviewActions } from './actions.ts';
import { formatPoint, getTopic, listEstimates, listHints, listTopicIds, SECTIONS } from './agenda.ts';
import type { InterviewerKit } from './api.ts';
import { formatList, listFactAnswers } from './conversation/facts.ts';
import { findLatestSubmission, isVerdictHeld } from './design/task.ts';
import { getDiscussion, getPosition, isInterviewOver } from './interview.ts';
import type { InterviewContext } from './services.ts';
import type { InterviewRecord } from './store/interviews.ts';
import { createNextButton, formatInterviewTimeLeft } from './views/interview.ts';

/** This many facts fit in one Discord message. */
const FACTS_PER_PAGE = 15;

/** Returns the guide to a topic, by default the current one. Callers must check `interviewerKitPolicy` first. */
export async function buildInterviewerKit(
  record: InterviewRecord,
  context: InterviewContext,
  topic = record.state.topic,
): Promise<InterviewerKit> {
  const { state } = record;
  const problem = requireInterviewProblem(record);
  const { section, question, points, pushback, answer } = getTopic(problem, topic);
  const { assessment } = getDiscussion(state, topic);
  // The candidate's own ticks are private.
  const heardIds = assessment?.assessor === 'peer' ? assessment.made : undefined;
  const held = isVerdictHeld(state) && (await findLatestSubmission(record, context));
  const ids = listTopicIds(state);
  const keyFacts = new Set(['features', ...points.flatMap(({ facts }) => facts)]);
  const [hint] = listHints(points);
  const role = (await findOwnParticipant(record.id, context))?.role;
  return {
    topic,
    title: `${topic === state.deepDives[0] ? 'The central question' : SECTIONS[section].title} (${ids.indexOf(topic) + 1} of ${ids.length})`,
    script: [
      held &&
        `**First let them answer the judge’s question in the thread, and then press Show result.** The answer is: ${breakLinks(held.verdict.headline)}`,
      `**Ask:** ${question}`,
      pushback && `**Then push back:** ${pushback}`,
    ].flatMap((line) => line || []),
    points: points.map((point) => ({
      term: capitalize(point.term),
      text: formatPoint(point, state.level),
      isHeard: heardIds?.includes(point.id) ?? false,
    })),
    isAssessed: heardIds !== undefined,
    canTick: role !== 'observer' && state.clock.status !== 'waiting' && topic in state.discussions,
    notes: [
      topic === 'clarify' &&
        `**Answer when asked, and tell them the rest before you move on:**\n${formatList(listFactAnswers(problem, [...keyFacts]))}`,
      topic === 'estimate' &&
        `**The math:**\n${formatList(listEstimates(problem).map(({ calculation }) => calculation))}`,
      // These points each bundle several questions or figures.
      answer ? `**A strong answer:** ${answer}` : 'In this section, any part of a point earns its tick.',
      hint && `**If they’re stuck:** ${hint}`,
    ].flatMap((note) => note || []),
    facts: problem.factSheet.facts.map(
      ({ id, answer }) => `**${capitalize(id.replaceAll('-', ' '))}:** ${answer}`,
    ),
    next: { label: createNextButton(record).label, position: getPosition(state) },
  };
}

/** Builds the guide as one private message. Page 0 is the question, and the others list the facts. */
export async function buildInterviewerGuide(
  record: InterviewRecord,
  context: InterviewContext,
  { page = 0, topic = record.state.topic } = {},
): Promise<MessageBlock[]> {
  const { id: interviewId, state } = record;
  const { title, script, points, notes, facts, isAssessed, canTick } = await buildInterviewerKit(
    record,
    context,
    topic,
  );
  const createPageButton = (target: number, label: string): Button => ({
    action: mockInterviewActions.guide.id({ interviewId, page: target }),
    label,
  });
  const [shownFacts, moreFacts] = page > 0 ? chunk(facts, FACTS_PER_PAGE).slice(page - 1) : [];
  if (shownFacts)
    return [
      text(formatList(shownFacts)),
      footnote('If the answer isn’t here, ask the candidate to state an assumption.'),
      buttons(
        createPageButton(0, 'Back to the question'),
        ...(moreFacts ? [createPageButton(page + 1, 'More facts')] : []),
      ),
    ];
  const { tick } = mockInterviewActions;
  const ticks = [
    ...points.map(({ term, isHeard }, index) => ({
      action: tick.id({ interviewId, topic, mark: isHeard ? 'off' : 'on', index }),
      label: fitButtonLabel(`${isHeard ? '✓' : '○'} ${index + 1}. ${term}`),
    })),
    ...(isAssessed ? [] : [{ action: tick.id({ interviewId, topic, mark: 'off' }), label: 'None of these' }]),
  ];
  const canAdvance = canTick && topic === state.topic && !isInterviewOver(state);
  return [
    heading(title),
    ...script.map(text),
    ...notes.map(text),
    text(
      [
        `**${canTick ? 'Tick what you hear' : 'Listen for'}**`,
        ...points.map((point, index) => `${index + 1}. ${point.text}`),
      ].join('\n'),
    ),
    ...(canTick ? [buttons(...ticks)] : []),
    footnote(formatInterviewTimeLeft(state, context.now())),
    buttons(
      ...(canAdvance ? [{ ...createNextButton(record, 'advance'), style: 'primary' as const }] : []),
      createPageButton(1, 'All facts'),
      createPageButton(0, 'Current question'),
    ),
  ];
}
