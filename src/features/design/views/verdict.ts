/** A submission's verdict with its counterexample and next steps, and the form that disputes it. */

import { findBug } from '@quorum/judge/bugs';
import { findFailedTest, findHintTopic } from '@quorum/judge/hints';
import { hasLostLineBreaks, hasProse } from '@quorum/judge/notation';
import { canAbridge, describeVerdict, type VerdictTextOptions } from '@quorum/judge/report';
import { isTimeoutVerdict, type NextQuestion, type Verdict } from '@quorum/judge/verdict';
import { escapeMarkdown } from '@quorum/util';
import { compact } from 'es-toolkit';
import { canSender } from '../../../bot/assistant-policy.ts';
import { createBrowserButtons, createContinueButton, crossFeatureActions } from '../../../bot/links.ts';
import {
  type Button,
  buttons,
  code,
  type Form,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { getAnswerSectionIndex, getProblemCatalog } from '../../../content/problems/index.ts';
import { listTutorialIds } from '../../../content/problems/judged.ts';
import { findFlawedDesign } from '../../../content/problems/judged-targets.ts';
import { encodeImage, type ImageWithAltText } from '../../../infra/render/index.ts';
import { buildSequenceView, type SequenceOptions } from '../../../infra/render/judge/sequence.ts';
import { attackActions, judgeActions, stressActions, toActionArgs } from '../actions.ts';
import type { DesignSubmission, JudgeTarget, SubmissionDetails, UntestedSentence } from '../api.ts';
import { sequenceRenderJob } from '../jobs.ts';
import { getShownVerdict, isColleaguesDesign, isNoLongerPassing } from '../rules/submissions.ts';
import { formatTargetTitle, getTargetPath, type ResolvedTarget } from '../rules/targets.ts';
import { isPartlyTested, PARTLY_TESTED_TITLE } from '../rules/translated-words.ts';
import {
  APPLY_SIZES_LABEL,
  BLANK_PAGE_TASK,
  MAX_DISPUTE_NOTE_LENGTH,
  NO_LONGER_PASSES_EXPLANATION,
  ORIGIN_LABELS,
  PROBLEM_STATUS_LABELS,
  PROSE_ADVICE,
  SKETCH_INSTEAD_LABEL,
} from '../rules/wording.ts';
import type { DesignViewContext } from '../services.ts';
import { loadProblemStatus } from './access.ts';
import {
  createAuditButton,
  createBriefButton,
  createDescribeButtons,
  createFirstTutorialButtons,
  createFollowUpButton,
  createScratchButton,
  createWholeVerdictButton,
  EDIT_LABEL,
  NOTATION_BUTTON,
  PROBLEMS_BUTTON,
} from './buttons.ts';
import { createHintButtons } from './hints.ts';
import { buildJudgeText, type WorkerViewServices } from './judging.ts';
import { buildVerdictCaveatBlocks } from './untested.ts';

/** With **Details**, these make the five controls that fit an everyday message. */
const MAX_NEXT_STEPS = 4;

function createNextTutorialButton({ problem, isTutorial }: ResolvedTarget): Button | undefined {
  const ids = listTutorialIds();
  const next = isTutorial && ids[ids.indexOf(problem) + 1];
  return next ? createBriefButton({ problem: next, followUp: 0 }, 'Next tutorial') : undefined;
}

/** Presents a submission's verdict. If it no longer passes, this says so, and gives the later verdict instead. */
export async function buildShownVerdictBlocks(
  submission: DesignSubmission,
  context: DesignViewContext,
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
      untested: submission.translation?.untested,
      restLabel: isBrief ? 'Details' : undefined,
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

/** Points to the exercise or lesson that covers what the judge can't see. */
export function buildSizingOnlyBlocks({ summary: { sizingOnly } }: ResolvedTarget): MessageBlock[] {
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
function buildProseBlocks(target: ResolvedTarget, context: DesignViewContext): MessageBlock[] {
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
    text(PROSE_ADVICE),
    ...(browserButtons.length > 0 ? [text('In the browser, **Menus** can write the notation for you.')] : []),
    ...(options.length + browserButtons.length > 0 ? [buttons(...options, ...browserButtons)] : []),
  ];
}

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

export interface VerdictOptions {
  /** Includes the design, for a submission that the learner has not just written. */
  readonly showsText?: boolean;
  /** Adds a button to play the race. */
  readonly offersAttack?: boolean;
  /** Without it, a person gets only the most useful buttons, a long race's decisive steps, and an accepted design's result. */
  readonly showsDetails?: boolean;
  readonly reward?: string;
}

/** A learner who has fixed a colleague's design is invited to start from scratch. */
export const isFixOfColleaguesDesign = (target: ResolvedTarget, submission: DesignSubmission): boolean =>
  getShownVerdict(submission).verdict === 'accepted' &&
  isColleaguesDesign(submission.text, findFlawedDesign(target));

export async function buildSubmissionReply(
  target: ResolvedTarget,
  submission: DesignSubmission,
  editButton: Button,
  context: DesignViewContext,
  { showsText = false, offersAttack = false, showsDetails = false, reward }: VerdictOptions,
): Promise<Reply> {
  const { id } = submission;
  const verdict = getShownVerdict(submission);
  const { own } = target;
  const isOutdated = submission.problemVersion !== own?.version;
  const status = await loadProblemStatus(target, context);
  const isAccepted = verdict.verdict === 'accepted';
  const hasMistakes = verdict.errors.length > 0;
  const fitsInForm = submission.text.length < PLATFORM_TRAITS[context.channelRef.platform].maxFieldLength;
  const isTranslated = submission.origin === 'translated';
  const isProof = isAccepted && own !== undefined && !isOutdated && target.followUp === 0;
  const isFixed = isFixOfColleaguesDesign(target, submission);
  const bug = findBug(verdict);
  const { nextQuestion } = verdict;
  const followUp = nextQuestion?.followUp ?? target.followUp + 1;
  const onward = compact([
    // The tutorials are one task, and a problem that a member wrote is no part of the course.
    createNextTutorialButton(target) ?? (!own && createContinueButton()),
    isFixed && createScratchButton(target),
    nextQuestion && createQuestionButton(target, id, nextQuestion),
    followUp <= target.followUpNames.length && createFollowUpButton(target, followUp),
  ]);
  const plainEditButton = { action: editButton.action, label: editButton.label };
  const nextSteps: (Button | false | undefined)[] = isAccepted
    ? [
        ...onward.map((button, index): Button => (index === 0 ? { ...button, style: 'primary' } : button)),
        isProof && createAuditButton(target.problem),
        !own && { action: judgeActions.answer.id(toActionArgs(target)), label: 'Accepted designs' },
        plainEditButton,
        own ? createBriefButton(target) : PROBLEMS_BUTTON,
      ]
    : [
        isTimeoutVerdict(verdict) && {
          action: judgeActions.retry.id({ submissionId: id }),
          label: 'Try again',
        },
        ...(isTranslated ? createDescribeButtons(target, context) : []),
        Boolean(verdict.resizedDesign) && {
          action: judgeActions.resize.id({ submissionId: id }),
          label: APPLY_SIZES_LABEL,
          style: 'primary',
        },
        verdict.resizedDesign ? plainEditButton : editButton,
        ...(hasMistakes
          ? await createFirstTutorialButtons(target, context)
          : createHintButtons(target, {
              index: 0,
              topic: findHintTopic(verdict),
              test: findFailedTest(verdict),
            })),
        offersAttack && {
          action: attackActions.attack.id({ submissionId: id }),
          label: 'Try to break it yourself',
        },
        bug && {
          action: crossFeatureActions.learn.open.id({ lessonId: bug.lesson, pageId: bug.section }),
          label: 'Lesson',
        },
        NOTATION_BUTTON,
        createBriefButton(target),
      ];
  const controls = compact<Button | false | undefined>([
    ...nextSteps,
    !hasMistakes && { action: judgeActions.explain.id({ submissionId: id }), label: 'In English' },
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
        ? `${escapeMarkdown(formatTargetTitle(target))} · It doesn’t count toward your progress.`
        : `${formatTargetTitle(target)} · ${PROBLEM_STATUS_LABELS[status]}${submission.isDisputed ? ' · You disputed this verdict.' : ''}`,
    ),
    buttons(
      ...(showsAll ? controls : [...controls.slice(0, MAX_NEXT_STEPS), createWholeVerdictButton(submission)]),
    ),
    ...(reward ? [text(reward)] : []),
  );
}

/** Draws the counterexample in the theme of the current request. Only a race has a diagram. */
async function renderCounterexample(
  verdict: Verdict,
  { workers }: WorkerViewServices,
  options?: SequenceOptions,
): Promise<ImageWithAltText | undefined> {
  const view = buildSequenceView(verdict, options);
  return view && { picture: await workers.run(sequenceRenderJob, view), alt: view.alt };
}

export async function buildCounterexampleBlocks(
  verdict: Verdict,
  services: WorkerViewServices,
  options?: SequenceOptions,
): Promise<MessageBlock[]> {
  const diagram = await renderCounterexample(verdict, services, options);
  if (!diagram) return [];
  const { bytes, mime } = diagram.picture;
  return [{ kind: 'image', name: 'counterexample.png', bytes, mime, alt: diagram.alt }];
}

/** Returns the same diagram for the browser, as a data URL with its size in pixels. */
export async function encodeCounterexample(
  verdict: Verdict,
  context: WorkerViewServices,
  options?: SequenceOptions,
) {
  const image = await renderCounterexample(verdict, context, options);
  return image && { ...encodeImage(image.picture), alt: image.alt };
}

interface VerdictBlockOptions extends VerdictTextOptions {
  /** What a translation left out or altered. */
  readonly untested?: readonly UntestedSentence[] | undefined;
  /** The button that shows all of `untested`, if only the first are to be shown here. */
  readonly restLabel?: string | undefined;
}

/** Presents a verdict in chat, with its sequence diagram if it has one. The caller adds the buttons. */
export async function buildVerdictBlocks(
  verdict: Verdict,
  services: WorkerViewServices,
  { untested, restLabel, ...options }: VerdictBlockOptions = {},
): Promise<MessageBlock[]> {
  const { title, paragraphs, note } = describeVerdict(verdict, { decisiveSteps: 'first', ...options });
  const isAbridged = options.decisiveSteps === 'only' && canAbridge(verdict);
  return [
    heading(isPartlyTested(verdict, untested) ? PARTLY_TESTED_TITLE : title),
    ...paragraphs.map(buildJudgeText),
    ...buildVerdictCaveatBlocks(verdict, untested, restLabel),
    ...(await buildCounterexampleBlocks(verdict, services, { isAbridged })),
    ...(note === undefined ? [] : [footnote(note)]),
  ];
}

export const createDesignFileBlock = (designText: string): MessageBlock => ({
  kind: 'file',
  name: 'design.txt',
  title: 'Design text',
  bytes: new TextEncoder().encode(designText),
});

export const buildDisputeForm = (action: string): Form => ({
  action,
  title: 'Dispute the verdict',
  about:
    'The person who runs this bot will see your design, its verdict and your note. The verdict stays as it is.',
  submit: 'Dispute',
  fields: [
    {
      kind: 'paragraph',
      name: 'note',
      label: 'Why is the verdict wrong?',
      maxLength: MAX_DISPUTE_NOTE_LENGTH,
    },
  ],
});

export async function describeSubmission(
  submission: DesignSubmission,
  context: DesignViewContext,
): Promise<SubmissionDetails> {
  return {
    submission,
    status: await loadProblemStatus(submission, context),
    diagram: await encodeCounterexample(getShownVerdict(submission), context),
  };
}
