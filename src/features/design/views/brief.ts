/** A problem's opening message, its brief and its details. */

import { listProblemHints } from '@quorum/judge/hints';
import { type Brief, type BriefSection, listBriefSections, summarizeBrief } from '@quorum/judge/notation';
import { TEST_NAMES } from '@quorum/judge/verdict';
import { createBrowserButtons } from '../../../bot/links.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  splitCodeBlocks,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { omitMenuDirections } from '../../../content/problems/judged.ts';
import { judgeActions, toActionArgs } from '../actions.ts';
import type { JudgedProblemDetails } from '../api.ts';
import { OWN_PROBLEM_EXPLANATION, OWN_PROBLEM_STATE_LABELS } from '../rules/own-problems.ts';
import { getRecheckState, isNoLongerPassing, isSolved } from '../rules/submissions.ts';
import { formatTargetTitle, getTargetPath, type ResolvedTarget } from '../rules/targets.ts';
import { FLAWED_DESIGN_TASK, formatRecheckState, PROBLEM_STATUS_LABELS } from '../rules/wording.ts';
import type { DesignViewContext, JudgeViewContext } from '../services.ts';
import { getProblemStatus } from './access.ts';
import {
  createDescribeButtons,
  createFirstTutorialButtons,
  createFollowUpButton,
  createManageButton,
  createScratchButton,
  createWholeVerdictButton,
  EDIT_LABEL,
  NOTATION_BUTTON,
  PROBLEMS_BUTTON,
} from './buttons.ts';
import { createHintButtons } from './hints.ts';
import { buildJudgeText } from './judging.ts';
import { buildShownVerdictBlocks, buildSizingOnlyBlocks } from './verdict.ts';

export async function describeJudgedProblem(
  target: ResolvedTarget,
  { store, learner, translatorModel }: JudgeViewContext,
): Promise<JudgedProblemDetails> {
  const progress = await store.designSubmissions.listProgress(learner.id);
  const { problem, followUp, followUpNames, title, isTutorial, statement } = target;
  const { hints, ...summary } = target.summary;
  const details: JudgedProblemDetails = {
    problem,
    followUp,
    title,
    isTutorial,
    statement,
    ...summary,
    status: getProblemStatus(progress, target),
    hintCount: hints.length,
    hintCountsByTest: Object.fromEntries(
      TEST_NAMES.map((test) => [test, listProblemHints(hints, test).length]),
    ),
    followUps: followUpNames.map((name, i) => ({
      followUp: i + 1,
      name,
      status: getProblemStatus(progress, { problem, followUp: i + 1 }),
    })),
    ...(await store.designSubmissions.listPage(learner.id, target)),
    solution: await store.designSubmissions.findSolution(learner.id, target),
    translationNotice: translatorModel?.translationNotice,
  };
  if (!target.own) return details;
  const isProven = (await store.ownProblems.findProof(target.own)) !== undefined;
  return { ...details, own: { version: target.own.version, isProven } };
}

const buildSectionBlock = ({ title, items }: BriefSection): MessageBlock =>
  buildJudgeText([`**${title}**`, ...items.map((item) => `- ${item}`)].join('\n'));

export const buildBriefBlocks = (brief: Brief): MessageBlock[] =>
  listBriefSections(brief).map(buildSectionBlock);

/** Presents what can be read in two minutes, together with the `introduction` above it. The caller adds a Details button. */
export function buildBriefSummaryBlocks(brief: Brief, introduction?: string): MessageBlock[] {
  const { sections, note } = summarizeBrief(brief, introduction);
  return [...sections.map(buildSectionBlock), footnote(note)];
}

const buildWholeBriefBlocks = ({ summary: { brief, deepDives } }: ResolvedTarget): MessageBlock[] => [
  ...buildBriefBlocks(brief),
  ...(deepDives ? [buildSectionBlock(deepDives)] : []),
];

export const buildDetailsReply = (target: ResolvedTarget): Reply =>
  privateReply(heading(`${formatTargetTitle(target)}: details`), ...buildWholeBriefBlocks(target));

/** Opens a problem on a colleague's design. */
export function buildFlawedDesignReply(
  target: ResolvedTarget,
  editButton: Button,
  [testButton]: readonly Button[],
): Reply {
  const args = toActionArgs(target);
  return privateReply(
    heading(target.title),
    text(target.statement),
    // The design itself would make this message about two screens tall on a phone.
    text(`${FLAWED_DESIGN_TASK} **${EDIT_LABEL}** opens it.`),
    buttons(
      editButton,
      { action: judgeActions.flawed.id(args), label: 'Submit as is' },
      { action: judgeActions.summary.id(args), label: 'Requirements' },
      createScratchButton(target),
      // A phone has room for five, and Requirements leads to the notation too.
      testButton ?? NOTATION_BUTTON,
    ),
  );
}

export async function buildBriefReply(
  target: ResolvedTarget,
  writeButton: Button,
  context: DesignViewContext,
): Promise<Reply> {
  const { status, followUps, submissions, solution, own } = await describeJudgedProblem(target, context);
  const args = toActionArgs(target);
  const { isReadByModel } = PLATFORM_TRAITS[context.channelRef.platform];
  return privateReply(
    heading(formatTargetTitle(target)),
    ...splitCodeBlocks(omitMenuDirections(target.statement)),
    // A person gets the summary first. An assistant gets everything, because it has to know all that is judged.
    ...(isReadByModel
      ? buildWholeBriefBlocks(target)
      : buildBriefSummaryBlocks(target.summary.brief, target.statement)),
    ...buildSizingOnlyBlocks(target),
    ...(solution && isNoLongerPassing(solution)
      ? [
          ...(await buildShownVerdictBlocks(solution, context)),
          buttons(createWholeVerdictButton(solution, 'Whole verdict')),
        ]
      : []),
    footnote(
      own
        ? `${OWN_PROBLEM_STATE_LABELS[own.isProven ? 'proven' : 'unproven']}. ${OWN_PROBLEM_EXPLANATION}`
        : `Status: ${PROBLEM_STATUS_LABELS[status]}${formatRecheckState(getRecheckState(solution))}`,
    ),
    buttons(
      writeButton,
      ...(await createFirstTutorialButtons(target, context)),
      ...(isReadByModel ? [] : [{ action: judgeActions.requirements.id(args), label: 'Details' }]),
      ...createDescribeButtons(target, context),
      ...(writeButton.label === EDIT_LABEL ? [createScratchButton(target)] : []),
      ...createBrowserButtons(getTargetPath(target), context),
      ...createHintButtons(target),
      NOTATION_BUTTON,
      ...(submissions.length > 0 ? [{ action: judgeActions.history.id(args), label: 'Submissions' }] : []),
      ...(target.followUp === 0 && (own || isSolved(status))
        ? followUps.map((one) => createFollowUpButton(target, one.followUp))
        : []),
      own
        ? createManageButton(target.problem)
        : {
            action: judgeActions.answer.id(args),
            label: isSolved(status) ? 'Accepted designs' : 'Show answer',
          },
      PROBLEMS_BUTTON,
    ),
  );
}
