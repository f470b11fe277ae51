/** Shows interviewers' feedback, always in full and only in private. */

import { escapeMarkdown } from '@quorum/util';
import { compact } from 'es-toolkit';
import { type MessageBlock, text } from '../../../chat/index.ts';
import { formatBlockquote, formatQuotation } from '../../practice/index.ts';
import type { Opinion } from '../api.ts';
import { isInterviewOver } from '../rules/design.ts';
import { listReadableFeedback } from '../rules/participants.ts';
import type { InterviewViewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { loadInterviewDisplayNames } from './names.ts';

export const PRAISE_LABEL = 'What worked';

/** Returns what the requester may read, in plain text. */
async function loadFeedback(record: InterviewRecord, context: InterviewViewContext) {
  // Feedback from someone who left early could give away the answers.
  if (record.learner === context.learner.id && !isInterviewOver(record.state)) return [];
  const { participants } = await loadInterviewDisplayNames(record, context, { includesFormer: true });
  return listReadableFeedback(participants, { candidate: record.learner, reader: context.learner.id }).map(
    ({ name, role, feedback: { hire, worked, change } }) => ({
      title: `Feedback from ${name}${role === 'observer' ? ' (observer)' : ''}: ${hire ? 'Hire' : 'No hire'}`,
      parts: Object.entries({ [PRAISE_LABEL]: worked, 'What to change': change }).flatMap(([label, words]) =>
        words ? { label, words } : [],
      ),
    }),
  );
}

export const listFeedbackOpinions = async (
  record: InterviewRecord,
  context: InterviewViewContext,
): Promise<Opinion[]> =>
  (await loadFeedback(record, context)).map(({ title, parts }) => ({
    title,
    passages: parts.map(({ label, words }) => ({ label, text: formatQuotation(words) })),
  }));

export const buildOpinionBlocks = ({ title, summary, passages, corrections }: Opinion): MessageBlock[] => [
  text(compact([`**${escapeMarkdown(title)}**`, summary]).join('\n')),
  ...compact([...passages, corrections]).map((passage) => text(`*${passage.label}*\n${passage.text}`)),
];

/** Returns one plain-text entry of the transcript for each author. Quoting keeps a line from passing for a speaker's. */
export const listFeedbackEntries = async (
  record: InterviewRecord,
  context: InterviewViewContext,
): Promise<string[]> =>
  (await loadFeedback(record, context)).map(({ title, parts }) =>
    [title, ...parts.flatMap(({ label, words }) => [label, formatBlockquote(words)]), ''].join('\n'),
  );
