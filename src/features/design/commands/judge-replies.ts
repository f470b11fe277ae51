/** The private replies of `/design submit` and its buttons. */

import { findBug } from '@quorum/judge/bugs';
import { findFailedTest, findHintTopic, listProblemHints, listRejectionHints } from '@quorum/judge/hints';
import { hasLostLineBreaks, hasProse } from '@quorum/judge/notation';
import { canAbridge, formatVerdictTitle } from '@quorum/judge/report';
import { isTimeoutVerdict, type NextQuestion, type TestName } from '@quorum/judge/verdict';
import { capitalize, truncateAtWord } from '@quorum/util';
import { compact, partition } from 'es-toolkit';
import { canSender } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import { createBrowserButtons, createContinueButton, crossFeatureActions } from '../../../bot/links.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  type Button,
  buttons,
  code,
  footnote,
  formatTimeTag,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  splitCodeBlocks,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { getAnswerSectionIndex, getProblemCatalog } from '../../../content/problems/index.ts';
import { isSizingOnly, listTutorialIds, omitMenuDirections } from '../../../content/problems/judged.ts';
import { findFlawedDesign } from '../../../content/problems/judged-targets.ts';
import {
  attackActions,
  judgeActions,
  ownProblemActions,
  readbackActions,
  stressActions,
  translationActions,
} from '../actions.ts';
import type { DesignSubmission, JudgedProblemSummary, JudgeTarget, RecheckState } from '../api.ts';
import {
  APPLY_SIZES_LABEL,
  BLANK_PAGE_TASK,
  explainDescribing,
  FLAWED_DESIGN_TASK,
  formatFollowUp,
  formatTargetTitle,
  getRecheckState,
  getShownVerdict,
  getTargetPath,
  isColleaguesDesign,
  isNoLongerPassing,
  isSolved,
  NO_LONGER_PASSES_EXPLANATION,
  NO_LONGER_PASSES_LABEL,
  ORIGIN_LABELS,
  OWN_PROBLEM_EXPLANATION,
  OWN_PROBLEM_STATE_LABELS,
  PROBLEM_STATUS_LABELS,
  SKETCH_INSTEAD_LABEL,
  START_FROM_SCRATCH_LABEL,
} from '../browser.ts';
import {
  createDraftButton,
  createWriteButton,
  EDIT_LABEL,
  findLatestSubmission,
  findOfferedDesign,
  hasDraft,
  NOTATION_BUTTON,
  toActionArgs,
} from '../judge/drafts.ts';
import { recheckSolutions } from '../judge/rechecks.ts';
import { askAboutReservedAnswer, isAnswerReserved } from '../judge/reserved-answers.ts';
import {
  describeJudgedProblem,
  listJudgedProblems,
  loadProblemStatus,
  revealAnswer,
} from '../judge/submissions.ts';
import { type ResolvedTarget, refreshTarget } from '../judge/targets.ts';
import {
  buildBriefBlocks,
  buildBriefSummaryBlocks,
  buildJudgeText,
  buildSectionBlock,
  buildVerdictBlocks,
} from '../judge/verdicts.ts';
import type { DesignContext } from '../services.ts';
import { createDesignFileBlock } from './design-file.ts';

/** Slack's limit for the label of a select's option. */
export const MAX_OPTION_LENGTH = 75;

/** With **Details**, these make the five controls that fit an everyday message. */
const MAX_NEXT_STEPS = 4;

const PROBLEMS_BUTTON: Button = { action: judgeActions.problems.id(), label: 'All problems' };
export const OWN_PROBLEMS_BUTTON: Button = { action: ownProblemActions.own.id(), label: 'Your problems' };

export const createAuditButton = (problemId: string): Button => ({
  action: ownProblemActions.audit.id({ problemId }),
  label: 'Audit the problem',
});

export const createManageButton = (problemId: string): Button => ({
  action: ownProblemActions.own.id({ problemId }),
  label: 'Manage problem',
});

export const createBriefButton = (target: JudgeTarget, label = 'Problem'): Button => ({
  action: judgeActions.brief.id(toActionArgs(target)),
  label,
});

const createWholeVerdictButton = ({ id }: DesignSubmission, label = 'Details'): Button => ({
  action: attackActions.trace.id({ submissionId: id }),
  label,
});

const createFollowUpButton = ({ problem }: JudgeTarget, followUp: number) =>
  createBriefButton({ problem, followUp }, capitalize(formatFollowUp(followUp)));

/** Offers the first tutorial to a person who has solved nothing, and so may never have seen the notation. */
async function createFirstTutorialButtons(
  { problem }: JudgeTarget,
  { store, learner, channelRef }: DesignContext,
): Promise<Button[]> {
  const [first] = listTutorialIds();
  if (!first || problem === first || PLATFORM_TRAITS[channelRef.platform].isReadByModel) return [];
  const progress = await store.designSubmissions.listProgress(learner.id);
  if (progress.some(({ status }) => isSolved(status))) return [];
  return [createBriefButton({ problem: first, followUp: 0 }, 'New here? Try tutorial 1')];
}

function createNextTutorialButton({ problem, isTutorial }: ResolvedTarget): Button | undefined {
  const ids = listTutorialIds();
  const next = isTutorial && ids[ids.indexOf(problem) + 1];
  return next ? createBriefButton({ problem: next, followUp: 0 }, 'Next tutorial') : undefined;
}

/** A hint's place among those for a rejection, or among all of the problem's if there is no `topic` or `test`. */
interface HintRequest {
  readonly index: number;
  readonly topic?: string;
  readonly test?: TestName;
}

const listHints = ({ summary }: ResolvedTarget, { topic, test }: HintRequest): string[] => [
  ...listRejectionHints(topic),
  ...listProblemHints(summary.hints, test),
];

function createHintButtons(target: ResolvedTarget, request: HintRequest = { index: 0 }): Button[] {
  if (request.index >= listHints(target, request).length) return [];
  const label = request.index === 0 ? 'Hint' : 'Next hint';
  return [{ action: judgeActions.hint.id({ ...toActionArgs(target), ...request }), label }];
}

/** An assistant translates for itself, so nothing that comes over MCP is sent to the operator's model. */
export const createDescribeButtons = (
  target: JudgeTarget,
  context: DesignContext,
  step?: 'change',
): Button[] =>
  context.translatorModel && canSender('use-language-model', context)
    ? [
        {
          action: translationActions.describe.id({ ...toActionArgs(target), step }),
          label: step ? 'Describe a change' : 'Describe in words',
        },
      ]
    : [];

export async function buildProblemListReply(context: DesignContext): Promise<Reply> {
  await recheckSolutions(context);
  const entries = await listJudgedProblems(context);
  const states = entries
    .flatMap((entry) => [entry, ...entry.startedFollowUps])
    .map((one) => one.recheckState);
  const [tutorials, problems] = partition(entries, ({ isTutorial }) => isTutorial);
  const [sizingOnly, solvable] = partition(problems, ({ id }) => isSizingOnly(id));
  const tutorial = tutorials.find(({ status }) => !isSolved(status));
  const formatList = (title: string, group: readonly JudgedProblemSummary[]) => {
    const solvedCount = group.filter(({ status }) => isSolved(status)).length;
    return text(
      [`**${title}** (${solvedCount} of ${group.length} solved)`, ...group.map(formatProblemLine)].join('\n'),
    );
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
    text(
      [
        '**Sizing practice** (only sizes are tested, so no design is accepted)',
        ...sizingOnly.map(formatProblemLine),
      ].join('\n'),
    ),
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

const formatRecheckState = (state: RecheckState | undefined): string =>
  state ? ` · ${state === 'failing' ? NO_LONGER_PASSES_LABEL : 'Not yet checked by the new judge'}` : '';

function formatProblemLine(problem: JudgedProblemSummary): string {
  const { id, title, status, recheckState, startedFollowUps } = problem;
  const label = PROBLEM_STATUS_LABELS[status];
  const followUps = startedFollowUps.map(
    (one) =>
      ` (${formatFollowUp(one.followUp)}: ${PROBLEM_STATUS_LABELS[one.status]}${formatRecheckState(one.recheckState)})`,
  );
  return `- ${title} \`${id}\`: ${status === 'not-started' ? label : `**${label}**`}${formatRecheckState(recheckState)}${followUps.join('')}`;
}

/** Presents a submission's verdict. If it no longer passes, this says so, and gives the later verdict instead. */
async function buildShownVerdictBlocks(
  submission: DesignSubmission,
  context: DesignContext,
  showsDetails = false,
): Promise<MessageBlock[]> {
  const verdict = getShownVerdict(submission);
  // An assistant needs every step to explain the verdict, and its arguments can have line breaks.
  const { isReadByModel } = PLATFORM_TRAITS[context.channelRef.platform];
  const isBrief = !showsDetails && !isReadByModel;
  const bug = findBug(verdict);
  return [
    ...(isNoLongerPassing(submission) ? [text(`**${NO_LONGER_PASSES_EXPLANATION}**`)] : []),
    ...(await buildVerdictBlocks(verdict, context, {
      designText: submission.text,
      decisiveSteps: isBrief && canAbridge(verdict) ? 'only' : 'first',
      omitsScope: isBrief && verdict.verdict === 'accepted',
      omitsWarningSteps: isBrief,
    })),
    ...(bug ? [text(`**${bug.name}.** The lesson explains it under “${bug.sectionTitle}.”`)] : []),
    ...(!isReadByModel && verdict.errors.length > 0 && hasLostLineBreaks(submission.text)
      ? [
          text(
            `Press **${EDIT_LABEL}** and paste your design into the form, which keeps line breaks, or upload it as a file.`,
          ),
        ]
      : []),
  ];
}

const buildWholeBriefBlocks = ({ summary: { brief, deepDives } }: ResolvedTarget): MessageBlock[] => [
  ...buildBriefBlocks(brief),
  ...(deepDives ? [buildSectionBlock(deepDives)] : []),
];

/** A person gets the summary first. An assistant gets everything, because it has to know all that is judged. */
const buildProblemBlocks = (target: ResolvedTarget, { channelRef }: DesignContext): MessageBlock[] => [
  ...splitCodeBlocks(omitMenuDirections(target.statement)),
  ...(PLATFORM_TRAITS[channelRef.platform].isReadByModel
    ? buildWholeBriefBlocks(target)
    : buildBriefSummaryBlocks(target.summary.brief, target.statement)),
];

const createDetailsButtons = (target: JudgeTarget, { channelRef }: DesignContext): Button[] =>
  PLATFORM_TRAITS[channelRef.platform].isReadByModel
    ? []
    : [{ action: judgeActions.requirements.id(toActionArgs(target)), label: 'Details' }];

export const buildDetailsReply = (target: ResolvedTarget): Reply =>
  privateReply(heading(`${formatTargetTitle(target)}: details`), ...buildWholeBriefBlocks(target));

/** The draft is replaced only when the form is submitted. */
const createScratchButton = (target: ResolvedTarget, context: DesignContext): Button => ({
  action: createWriteButton(target, undefined, context).action,
  label: START_FROM_SCRATCH_LABEL,
});

/** Opens a problem on a colleague's design, or on its brief if there is none or the learner has a design of their own. */
export async function buildOpeningReply(target: ResolvedTarget, context: DesignContext): Promise<Reply> {
  if (!(await findOfferedDesign(target, context)) || (await findLatestSubmission(target, context)))
    return buildBriefReply(target, context);
  // Creating this button loads the draft that `hasDraft` looks for.
  const editButton = await createDraftButton(target, undefined, context);
  if (hasDraft(target, context)) return buildBriefReply(target, context);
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
      NOTATION_BUTTON,
      createScratchButton(target, context),
    ),
  );
}

export async function buildBriefReply(target: ResolvedTarget, context: DesignContext): Promise<Reply> {
  await recheckSolutions(context, target);
  const { status, followUps, submissions, solution, own } = await describeJudgedProblem(target, context);
  const latestSubmission = await findLatestSubmission(target, context);
  const writeButton = await createDraftButton(target, latestSubmission, context);
  const args = toActionArgs(target);
  return privateReply(
    heading(formatTargetTitle(target)),
    ...buildProblemBlocks(target, context),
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
      ...createDetailsButtons(target, context),
      ...createDescribeButtons(target, context),
      ...(writeButton.label === EDIT_LABEL ? [createScratchButton(target, context)] : []),
      ...createBrowserButtons(getTargetPath(target), context),
      ...createHintButtons(target),
      NOTATION_BUTTON,
      ...(submissions.length > 0 ? [{ action: judgeActions.history.id(args), label: 'Submissions' }] : []),
      ...(target.followUp === 0 && (own || isSolved(status))
        ? followUps.map((one) => createFollowUpButton(target, one.followUp))
        : []),
      ...(own
        ? []
        : [
            {
              action: judgeActions.answer.id(args),
              label: isSolved(status) ? 'Accepted designs' : 'Show answer',
            },
          ]),
      ...(own ? [createManageButton(target.problem)] : []),
      PROBLEMS_BUTTON,
    ),
  );
}

/** Points to the exercise or lesson that covers what the judge can't see. */
function buildSizingOnlyBlocks({ summary: { sizingOnly } }: ResolvedTarget): MessageBlock[] {
  if (!sizingOnly) return [];
  const { exercise, learn } = crossFeatureActions;
  return [
    text(
      'Only the sizes are tested in this problem, so a design is never accepted. You can practice the rest here:',
    ),
    buttons(
      'exercise' in sizingOnly
        ? { action: exercise.open.id({ exerciseId: sizingOnly.exercise }), label: 'Open the exercise' }
        : { action: learn.open.id({ lessonId: sizingOnly.lesson }), label: 'Open the lesson' },
    ),
  ];
}

/** Offers the ways around the notation to a person who submitted sentences. An assistant can translate them itself. */
function buildProseBlocks(target: ResolvedTarget, context: DesignContext): MessageBlock[] {
  if (!canSender('use-language-model', context)) return [];
  const options = [
    ...createDescribeButtons(target, context),
    ...(target.isTutorial || target.own
      ? []
      : [
          {
            action: crossFeatureActions.mock.sketch.id({ problemId: target.problem }),
            label: SKETCH_INSTEAD_LABEL,
          },
        ]),
  ];
  const browserButtons = createBrowserButtons(getTargetPath(target), context);
  return [
    text(explainDescribing(Boolean(context.translatorModel))),
    ...(browserButtons.length > 0 ? [text('In the browser, **Menus** can write the notation for you.')] : []),
    ...(options.length + browserButtons.length > 0 ? [buttons(...options, ...browserButtons)] : []),
  ];
}

export const createStepsButton = (submissionId: number): Button => ({
  action: attackActions.steps.id({ submissionId }),
  label: 'Show the steps',
});

const createStressButton = (target: JudgeTarget, submissionId: number, traffic = 1): Button => ({
  action: stressActions.stress.id({ ...toActionArgs(target), submissionId, traffic, killed: [] }),
  label: traffic === 1 ? 'Stress test' : `Stress test at ${traffic}x`,
});

/** Returns the button that takes up the question, unless that is the one for a follow-up. */
function createQuestionButton(
  target: JudgeTarget,
  submissionId: number,
  { text: question, followUp, traffic }: NextQuestion,
): Button | undefined {
  if (followUp) return undefined;
  if (traffic) return createStressButton(target, submissionId, traffic);
  const { problem: problemId } = target;
  const pages = getProblemCatalog().find(problemId)?.modelAnswer['Deep dives'] ?? [];
  const page = pages.findIndex(({ title }) => title === question);
  if (page === -1) return undefined;
  const index = getAnswerSectionIndex('Deep dives');
  return { action: crossFeatureActions.mock.section.id({ problemId, index, page }), label: 'See an answer' };
}

/**
 * With `showsText`, the reply includes the design, for a submission that the learner has not just written. With
 * `offersAttack`, it has a button to play the race. Without `showsDetails`, a person gets only the most useful buttons,
 * a long race's decisive steps, and an accepted design's result.
 */
export async function buildSubmissionReply(
  submission: DesignSubmission,
  context: DesignContext,
  {
    showsText = false,
    offersAttack = false,
    showsDetails = false,
    reward,
  }: {
    showsText?: boolean;
    offersAttack?: boolean;
    showsDetails?: boolean;
    reward?: string;
  } = {},
): Promise<Reply> {
  const { id } = submission;
  const verdict = getShownVerdict(submission);
  const target = await refreshTarget(submission, context);
  const { own } = target;
  const isOutdated = submission.problemVersion !== own?.version;
  const status = await loadProblemStatus(target, context);
  const isAccepted = verdict.verdict === 'accepted';
  const hasMistakes = verdict.errors.length > 0;
  const fitsInForm = submission.text.length < PLATFORM_TRAITS[context.channelRef.platform].maxFieldLength;
  // A translation doesn't replace the learner's draft.
  const isTranslated = submission.origin === 'translated';
  const editButton = await (showsText || isTranslated ? createWriteButton : createDraftButton)(
    target,
    submission,
    context,
  );
  const isProof = isAccepted && own !== undefined && !isOutdated && target.followUp === 0;
  const isFixed = isAccepted && isColleaguesDesign(submission.text, findFlawedDesign(target));
  const bug = findBug(verdict);
  const { nextQuestion } = verdict;
  const followUp = nextQuestion?.followUp ?? target.followUp + 1;
  const onward = compact([
    // The tutorials are one task, and a problem that a member wrote is no part of the course.
    createNextTutorialButton(target) ?? (!own && createContinueButton()),
    isFixed && createScratchButton(target, context),
    nextQuestion && createQuestionButton(target, id, nextQuestion),
    followUp <= target.followUpNames.length && createFollowUpButton(target, followUp),
  ]);
  const nextSteps = isAccepted
    ? [
        ...onward.map((button, index): Button => (index === 0 ? { ...button, style: 'primary' } : button)),
        ...(isProof ? [createAuditButton(target.problem)] : []),
        ...(own ? [] : [{ action: judgeActions.answer.id(toActionArgs(target)), label: 'Accepted designs' }]),
        { action: editButton.action, label: editButton.label },
        own ? createBriefButton(target) : PROBLEMS_BUTTON,
      ]
    : [
        ...(isTimeoutVerdict(verdict)
          ? [{ action: judgeActions.retry.id({ submissionId: id }), label: 'Try again' }]
          : []),
        ...(isTranslated ? createDescribeButtons(target, context, 'change') : []),
        ...(verdict.resizedDesign
          ? [
              {
                action: judgeActions.resize.id({ submissionId: id }),
                label: APPLY_SIZES_LABEL,
                style: 'primary' as const,
              },
              { action: editButton.action, label: editButton.label },
            ]
          : [editButton]),
        ...(hasMistakes
          ? await createFirstTutorialButtons(target, context)
          : createHintButtons(target, {
              index: 0,
              topic: findHintTopic(verdict),
              test: findFailedTest(verdict),
            })),
        ...(offersAttack
          ? [{ action: attackActions.attack.id({ submissionId: id }), label: 'Try to break it yourself' }]
          : []),
        bug && {
          action: crossFeatureActions.learn.open.id({ lessonId: bug.lesson, pageId: bug.section }),
          label: 'Lesson',
        },
        NOTATION_BUTTON,
        createBriefButton(target),
      ];
  const controls = compact<Button | false | undefined>([
    ...nextSteps,
    !hasMistakes && { action: readbackActions.explain.id({ submissionId: id }), label: 'In English' },
    verdict.passedTests.includes('Paths') && !nextQuestion?.traffic && createStressButton(target, id),
    !submission.isDisputed &&
      !own && { action: judgeActions.dispute.id({ submissionId: id }), label: 'Dispute' },
  ]);
  const showsAll = showsDetails || PLATFORM_TRAITS[context.channelRef.platform].isReadByModel;
  return privateReply(
    ...(await buildShownVerdictBlocks(submission, context, showsDetails)),
    ...(hasProse(verdict.errors) ? buildProseBlocks(target, context) : []),
    ...(verdict.verdict === 'not-judged' && !hasMistakes ? buildSizingOnlyBlocks(target) : []),
    ...(isProof
      ? [text('**Your problem is proven.** Audit it to see what its rules catch and what they miss.')]
      : []),
    ...(isFixed ? [text(BLANK_PAGE_TASK)] : []),
    ...(submission.origin ? [footnote(`${ORIGIN_LABELS[submission.origin]}, so it is never ranked.`)] : []),
    ...(isOutdated ? [text('**The problem has changed since this verdict.**')] : []),
    ...(showsText && fitsInForm ? [code(submission.text)] : []),
    ...(fitsInForm
      ? []
      : [
          text('Your design is too long for a form, so here it is as a file that you can edit and upload.'),
          createDesignFileBlock(submission.text),
        ]),
    footnote(
      own
        ? `${escapeDisplayName(formatTargetTitle(target))} · It doesn’t count toward your progress.`
        : `${formatTargetTitle(target)} · ${PROBLEM_STATUS_LABELS[status]}${submission.isDisputed ? ' · You disputed this verdict.' : ''}`,
    ),
    buttons(
      ...(showsAll ? controls : [...controls.slice(0, MAX_NEXT_STEPS), createWholeVerdictButton(submission)]),
    ),
    ...(reward ? [text(reward)] : []),
  );
}

/** A page must fit in a menu. */
const HISTORY_PAGE_SIZE = 20;

export async function buildHistoryReply(
  target: ResolvedTarget,
  beforeId: number | undefined,
  { store, learner }: DesignContext,
): Promise<Reply> {
  const { submissions, hasEarlierSubmissions } = await store.designSubmissions.listPage(learner.id, target, {
    beforeId,
    size: HISTORY_PAGE_SIZE,
  });
  const oldest = submissions.at(-1);
  if (!oldest)
    return privateReply(
      text('You haven’t submitted a design for this problem.'),
      buttons(createBriefButton(target)),
    );
  const formatEntry = (one: DesignSubmission, index: number) =>
    `${index + 1}. ${formatVerdictTitle(one.verdict)}${isNoLongerPassing(one) ? formatRecheckState('failing') : ''}${one.isDisputed ? ' (disputed)' : ''}`;
  return privateReply(
    heading(`${formatTargetTitle(target)}: your ${beforeId === undefined ? '' : 'earlier '}submissions`),
    text(
      submissions
        .map(
          (one, index) =>
            `${formatEntry(one, index)}, ${formatTimeTag(one.at)}${one.origin ? ` · ${ORIGIN_LABELS[one.origin]}` : ''}`,
        )
        .join('\n'),
    ),
    {
      kind: 'select',
      action: judgeActions.submission.id(),
      placeholder: 'Open a submission',
      options: submissions.map((one, index) => ({ value: String(one.id), label: formatEntry(one, index) })),
    },
    buttons(
      createBriefButton(target),
      ...(hasEarlierSubmissions
        ? [
            {
              action: judgeActions.history.id({ ...toActionArgs(target), beforeId: oldest.id }),
              label: 'Earlier submissions',
            },
          ]
        : []),
    ),
  );
}

export async function buildHintReply(
  target: ResolvedTarget,
  { index, topic, test }: HintRequest,
  context: DesignContext,
): Promise<Reply> {
  const hints = listHints(target, { index, topic, test });
  if (hints[index] === undefined) throw new UserError('This problem has no more hints.');
  return privateReply(
    buildJudgeText(
      `**Hint ${index + 1} of ${hints.length}${topic ? ' for this rejection' : ''}:** ${hints[index]}`,
    ),
    buttons(
      await createDraftButton(target, await findLatestSubmission(target, context), context),
      ...createHintButtons(target, { index: index + 1, topic, test }),
    ),
  );
}

/** Shows the listed designs. If the problem is reserved, it asks first. */
export async function buildAnswerReply(
  target: ResolvedTarget,
  isConfirmed: boolean,
  context: DesignContext,
): Promise<Reply> {
  if (target.answers.length === 0) throw new UserError('This problem has no listed design.');
  if (!isConfirmed && (await isAnswerReserved(target.problem, context)))
    return askAboutReservedAnswer(judgeActions.answer.id({ ...toActionArgs(target), step: 'confirmed' }));
  return privateReply(
    heading(`${formatTargetTitle(target)}: answer`),
    ...(await revealAnswer(target, context)).flatMap((design) => [
      text(`**${design.title}**`),
      code(design.text),
    ]),
    buttons(createBriefButton(target)),
  );
}
