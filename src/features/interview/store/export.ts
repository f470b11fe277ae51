/** Decides what `/privacy export` shows of interviews, which is nothing that the candidate couldn't see by then anyway. */

import { and, eq, isNotNull } from 'drizzle-orm';
import { pick } from 'es-toolkit/object';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import type { DatabaseConnection } from '../../../infra/db/sql/index.ts';
import { isInterviewOver } from '../rules/design.ts';
import { behavioralTables } from './behavioral-rounds.ts';
import { type InterviewRecord, interviewTables } from './interviews.ts';
import type { RoundPart } from './rounds.ts';

const HIDDEN = 'hidden until this interview ends';

/**
 * Returns a candidate's rows by their names in the export.
 *
 * @param submissions The rows of their design submissions. Read them first, so that none is newer than its interview.
 */
export async function exportInterviews(
  db: DatabaseConnection,
  learner: number,
  submissions: readonly { readonly id?: number }[],
) {
  const { interviews } = interviewTables(db);
  const { behavioralRounds: rounds } = behavioralTables(db);
  const interviewRows = await db
    .select()
    .from(interviews)
    .where(eq(interviews.learner, learner))
    .orderBy(interviews.id);
  const roundRows = await db.select().from(rounds).where(eq(rounds.learner, learner)).orderBy(rounds.id);
  // An earlier submission of the same design would give the held verdict away.
  const held = interviewRows.flatMap(({ state }) =>
    !isInterviewOver(state) && state.design.awaiting.kind === 'prediction' ? state.design.submissions : [],
  );
  return {
    interviews: interviewRows.map((row) =>
      isInterviewOver(row.state) ? omitFocusReaders(row) : redactRunningInterview(row),
    ),
    designSubmissions: submissions.map((row) =>
      held.some(({ id }) => id === row.id)
        ? {
            ...row,
            verdict: 'hidden until the interview shows it',
            recheck: null,
            translation: null,
            isAccepted: null,
          }
        : row,
    ),
    behavioralRounds: roundRows
      .map(omitFocusReaders)
      .map((row) =>
        row.state.isEnded
          ? row
          : { ...row, state: { ...row.state, plan: HIDDEN, otherInterviewers: undefined } },
      ),
    interviewFeedbackReceived: await listReceivedFeedback(db, learner),
  };
}

/** The readers are other people's IDs. */
const omitFocusReaders = <Row extends RoundPart>(row: Row) => ({
  ...row,
  state: { ...(row.state as Row['state']), focus: row.state.focus?.text },
});

/** This lists what is shown, so that a new field is hidden like the agenda, the ticked points and the checked estimates. */
const redactRunningInterview = ({ state, ...row }: InterviewRecord) => ({
  ...pick(row, ['id', 'learner', 'channelRef', 'at']),
  state: {
    ...pick(state, ['problem', 'question', 'level', 'clock', 'messageCount']),
    // A topic's id can name a question that the interviewer has opened but not yet asked.
    answers: Object.values(state.discussions).flatMap(({ answer }) => answer || []),
    design: state.design.latest?.text,
    focus: state.focus?.text,
    rest: HIDDEN,
  },
});

/** Feedback is stored with its author, but it is also personal data about the candidate, who may read it after the end. */
function listReceivedFeedback(db: DatabaseConnection, learner: number) {
  const { interviews, participants } = interviewTables(db);
  const { learners } = learnerTables(db);
  return db
    .select({
      interview: participants.interview,
      author: learners.name,
      role: participants.role,
      feedback: participants.feedback,
    })
    .from(participants)
    .innerJoin(interviews, eq(interviews.id, participants.interview))
    .innerJoin(learners, eq(learners.id, participants.learner))
    .where(
      and(eq(interviews.learner, learner), eq(interviews.isOver, true), isNotNull(participants.feedback)),
    )
    .orderBy(participants.interview, participants.at, participants.learner);
}
