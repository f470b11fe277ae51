/** Exports an interview as a text file. */

import { stripMarkdown, unescapeMarkdown } from '@quorum/util';
import { formatUtcDateTime, toPlainText } from '../../../chat/index.ts';
import { describeDrawing } from '../../../lib/drawing.ts';
import { isInterviewOver } from '../rules/design.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { loadInterview } from '../store/rounds.ts';
import { listFeedbackEntries } from '../views/feedback.ts';
import { loadInterviewDisplayNames } from '../views/names.ts';
import { loadInterviewDrawing } from '../whiteboard/drawing.ts';
import { loadDebrief } from './load.ts';
import { buildDebriefBlocks, buildDetailBlocks } from './view.ts';

export async function exportTranscript(interviewId: number, context: InterviewContext) {
  const interview = await loadInterview(interviewId, context);
  const { at, state } = interview;
  const entries = await listMessageEntries(interview, context);
  const { latest } = state.design;
  if (latest)
    entries.push(`Latest design${latest.isTranslated ? ' (translated from words)' : ''}\n${latest.text}\n`);
  const drawingText = describeDrawing((await loadInterviewDrawing(interview, context)).drawing);
  if (drawingText) entries.push(`Whiteboard\n${drawingText}\n`);
  const feedback = await listFeedbackEntries(interview, context);
  entries.push(...feedback);
  // Other participants can export the transcript too, but the debrief is the candidate's alone.
  if (isInterviewOver(state) && interview.learner === context.learner.id) {
    const debrief = await loadDebrief({ interviewId }, context);
    // The first opinions are the feedback, which the file already has.
    const rest = { ...debrief, opinions: debrief.opinions.slice(feedback.length) };
    const blocks = [...buildDebriefBlocks({ interviewId }, rest), ...buildDetailBlocks(rest)];
    const words = stripMarkdown(toPlainText(blocks.filter(({ kind }) => kind === 'text')));
    entries.push(`Debrief: ${debrief.title}\n${words}\n`);
  }
  return {
    name: `interview-${state.problem}-${formatUtcDateTime(at).slice(0, 10)}.txt`,
    text: entries.join('\n'),
  };
}

async function listMessageEntries(interview: InterviewRecord, context: InterviewContext): Promise<string[]> {
  const { candidate, participants } = await loadInterviewDisplayNames(interview, context, {
    includesFormer: true,
  });
  const names = new Map(participants.map((participant) => [participant.learner, participant.name]));
  const lines = await context.store.interviews.getTranscript(interview.id);
  let messageNumber = 0;
  return lines.map((line) => {
    const speaker =
      line.speaker === 'candidate'
        ? `${candidate}, message ${++messageNumber}`
        : (names.get(line.learner ?? 0) ?? 'Interviewer');
    const isOwnLine = line.speaker !== 'candidate' && !names.has(line.learner ?? 0);
    const words = isOwnLine ? unescapeMarkdown(line.text) : line.text;
    // A line that starts with a bracket is quoted, so that a message cannot impersonate a speaker label.
    return `[${formatUtcDateTime(line.at).slice(11, 16)}] ${speaker}\n${words.replace(/^\[/gm, '> [')}\n`;
  });
}
