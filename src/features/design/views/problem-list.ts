/** The list of problems, with the learner's status in each. */

import { truncateAtWord } from '@quorum/util';
import { partition } from 'es-toolkit';
import { buttons, heading, privateReply, type Reply, type SelectOption, text } from '../../../chat/index.ts';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { isSizingOnly } from '../../../content/problems/judged.ts';
import { listJudgedTitles } from '../../../content/problems/judged-targets.ts';
import { judgeActions } from '../actions.ts';
import type { JudgedProblemSummary, JudgeTarget } from '../api.ts';
import { getRecheckState, isSolved } from '../rules/submissions.ts';
import { formatFollowUp, isSameTarget } from '../rules/targets.ts';
import { formatRecheckState, NO_LONGER_PASSES_LABEL, PROBLEM_STATUS_LABELS } from '../rules/wording.ts';
import type { DesignViewContext, JudgeViewContext } from '../services.ts';
import { getProblemStatus } from './access.ts';
import { createBriefButton, MAX_OPTION_LENGTH, NOTATION_BUTTON, OWN_PROBLEMS_BUTTON } from './buttons.ts';

export async function completeJudgedProblem(query: string): Promise<SelectOption[]> {
  const matchingIds = getProblemCatalog()
    .search(query)
    .map(({ id }) => id);
  return (await listJudgedTitles())
    .filter(
      ({ id, title }) =>
        matchingIds.includes(id) || `${id} ${title}`.toLowerCase().includes(query.toLowerCase()),
    )
    .map(({ id, title }) => ({ value: id, label: title }));
}

/** Lists the tutorials in teaching order, and then the problems by level, with the learner's statuses. */
export async function listJudgedProblems({
  store,
  learner,
}: JudgeViewContext): Promise<JudgedProblemSummary[]> {
  const progress = await store.designSubmissions.listProgress(learner.id);
  const solutions = await store.designSubmissions.listSolutions(learner.id);
  const getState = (target: JudgeTarget) =>
    getRecheckState(solutions.find((one) => isSameTarget(one, target)));
  return (await listJudgedTitles()).map((entry) => ({
    ...entry,
    status: getProblemStatus(progress, { problem: entry.id, followUp: 0 }),
    recheckState: getState({ problem: entry.id, followUp: 0 }),
    startedFollowUps: progress
      .filter(({ problem, followUp }) => problem === entry.id && followUp > 0)
      .map((one) => ({ followUp: one.followUp, status: one.status, recheckState: getState(one) })),
  }));
}

export async function buildProblemListReply(context: DesignViewContext): Promise<Reply> {
  const entries = await listJudgedProblems(context);
  const states = entries
    .flatMap((entry) => [entry, ...entry.startedFollowUps])
    .map((one) => one.recheckState);
  const [tutorials, problems] = partition(entries, ({ isTutorial }) => isTutorial);
  const [sizingOnly, solvable] = partition(problems, ({ id }) => isSizingOnly(id));
  const tutorial = tutorials.find(({ status }) => !isSolved(status));
  const formatList = (title: string, group: readonly JudgedProblemSummary[], note?: string) => {
    const tally = `${group.filter(({ status }) => isSolved(status)).length} of ${group.length} solved`;
    return text([`**${title}** (${note ?? tally})`, ...group.map(formatProblemLine)].join('\n'));
  };
  return privateReply(
    heading('Problems for the judge'),
    text(
      'Write a design, and the judge either accepts it or shows how it fails. The tutorials teach the notation.',
    ),
    ...(states.includes('failing')
      ? [
          text(
            `The judge has changed. A problem that is marked “${NO_LONGER_PASSES_LABEL}” stays solved, and you can open it to see how your solution fails.`,
          ),
        ]
      : []),
    formatList('Tutorials', tutorials),
    formatList('Problems', solvable),
    formatList('Sizing practice', sizingOnly, 'only sizes are tested, so no design is accepted'),
    {
      kind: 'select',
      action: judgeActions.brief.id(),
      placeholder: 'Choose a problem',
      options: entries.map(({ id, title, status }) => ({
        value: id,
        label: truncateAtWord(title, MAX_OPTION_LENGTH),
        description: `${PROBLEM_STATUS_LABELS[status]}${isSizingOnly(id) ? ' · Sizing practice' : ''}`,
      })),
    },
    buttons(
      ...(tutorial
        ? [
            createBriefButton(
              { problem: tutorial.id, followUp: 0 },
              `Start tutorial ${tutorials.indexOf(tutorial) + 1}`,
            ),
          ]
        : []),
      NOTATION_BUTTON,
      OWN_PROBLEMS_BUTTON,
    ),
  );
}

function formatProblemLine(problem: JudgedProblemSummary): string {
  const { id, title, status, recheckState, startedFollowUps } = problem;
  const label = PROBLEM_STATUS_LABELS[status];
  const followUps = startedFollowUps.map(
    (one) =>
      ` (${formatFollowUp(one.followUp)}: ${PROBLEM_STATUS_LABELS[one.status]}${formatRecheckState(one.recheckState)})`,
  );
  return `- ${title} \`${id}\`: ${status === 'not-started' ? label : `**${label}**`}${formatRecheckState(recheckState)}${followUps.join('')}`;
}
