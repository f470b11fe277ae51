/** Shows interviewers' feedback, always in full and only in private. */

import { escapeDisplayName } from '../../../chat/display-names.ts';
import type { MessageBlock } from '../../../chat/index.ts';
import { buildJudgeText } from '../../design/index.ts';
import { formatBlockquote } from '../../practice/index.ts';
import { isInterviewOver } from '../running/interview.ts';
import { listReadableFeedback } from '../running/participants.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { loadInterviewDisplayNames } from '../views/display-names.ts';

/** Returns what the requester may read, in plain text. */
async function loadFeedback(record: InterviewRecord, context: InterviewContext) {
  // Feedback from someone who left early could give away the answers.
  if (record.learner === context.learner.id && !isInterviewOver(record.state)) return [];
  const { participants } = await loadInterviewDisplayNames(record, context, { includesFormer: true });
  return listReadableFeedback(participants, { candidate: record.learner, reader: context.learner.id }).map(
    ({ name, role, feedback: { hire, worked, change, comment } }) => ({
      title: `Feedback from ${name}${role === 'observer' ? ' (observer)' : ''}: ${hire ? 'Hire' : 'No hire'}`,
      parts: Object.entries({ 'What worked': worked, 'What to change': change, Comment: comment }).flatMap(
        ([label, words]) => (words ? { label, words } : []),
      ),
    }),
  );
}

export const buildFeedbackBlocks = async (
  record: InterviewRecord,
  context: InterviewContext,
): Promise<MessageBlock[]> =>
  (await loadFeedback(record, context))
    .flatMap(({ title, parts }) => [
      `**${escapeDisplayName(title)}**`,
      ...parts.map(({ label, words }) => `*${label}*\n${formatBlockquote(escapeDisplayName(words))}`),
    ])
    .map(buildJudgeText);

/** Returns one plain-text entry of the transcript for each author. Quoting keeps a line from passing for a speaker's. */
export const listFeedbackEntries = async (
  record: InterviewRecord,
  context: InterviewContext,
): Promise<string[]> =>
  (await loadFeedback(record, context)).map(({ title, parts }) =>
    [title, ...parts.flatMap(({ label, words }) => [label, formatBlockquote(words)]), ''].join('\n'),
  );
