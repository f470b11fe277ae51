/** The design exam's task and verdict, in chat and in the web app. */

import { getCatalog, VCPUS } from '@quorum/judge/catalog';
import { createBrief, createStarter, MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { createUnjudgedVerdict, type Verdict } from '@quorum/judge/verdict';
import { type AwsPriceId, estimateMonthlyCost, HOURS_PER_MONTH } from '@quorum/sim/aws/cost';
import { formatApproximateDuration, formatCountWithNoun, formatDollars, formatThousands } from '@quorum/util';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { getFormDraft } from '../../../bot/form-drafts.ts';
import { createContinueButton } from '../../../bot/links.ts';
import {
  buttons,
  type ChatUser,
  type Form,
  footnote,
  formatTimeTag,
  heading,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { DESIGN_EXAM_DRAFT_NAME } from '../../../lib/drafts.ts';
import { buildBriefBlocks, buildVerdictBlocks } from '../../design/index.ts';
import { examActions } from '../actions.ts';
import type { DesignExam } from '../api.ts';
import { createExamSpecification, DESIGN_EXAM_STATEMENT } from '../rules/design/specification.ts';
import type { DesignTask } from '../rules/design/variants.ts';
import {
  DESIGN_WAITING_PERIOD_MS,
  findCurrentDesignAttempt,
  MAX_FREE_UNDECIDED,
} from '../rules/eligibility.ts';
import type { DesignAttempt } from '../rules/records.ts';
import type { ExamViewContext } from '../services.ts';
import { examStatusButton } from './result.ts';

const formatPrice = (price: AwsPriceId, quantity: number): string =>
  formatDollars(estimateMonthlyCost([{ component: '', price, quantity }]).dollars);

/** Returns the part of the judge's catalog that most designs need, so that a candidate can size one from the task alone. */
function listCatalogFigures(): string[] {
  const catalog = getCatalog();
  return [
    `A service instance has ${VCPUS.service} vCPUs and costs ${formatPrice('ec2.m7g.vcpu', VCPUS.service * HOURS_PER_MONTH)} per month. Each run of a flow takes ${catalog.serviceRunCpuMs} ms of CPU time, besides its calls.`,
    `A PostgreSQL vCPU costs ${formatPrice('rds.postgresql.m6g.vcpu', HOURS_PER_MONTH)} per month, and as much again in each standby or replica. A query takes ${catalog.postgresReadCpuMs} ms of CPU time, and a write ${catalog.postgresWriteCpuMs} ms. A commit keeps its rows locked for ${catalog.postgresCommitMs} ms.`,
    `DynamoDB charges ${formatPrice('dynamodb.writes', 1e9)} per billion writes and ${formatPrice('dynamodb.reads', 1e9)} per billion reads. One partition key takes ${formatThousands(catalog.dynamodbKeyWriteUnits)} writes and ${formatThousands(catalog.dynamodbKeyReadUnits)} reads per second. In a transaction, each counts twice. A read without \`consistent\` counts half, and can be stale.`,
    `A Redis node has one thread, and takes ${catalog.redisCommandCpuMs} ms per command. A \`local\` cache is free, but the judge assumes that it has ${catalog.localCopies} copies, each of which misses separately.`,
    'The judge’s catalog in Quorum’s documentation has the other components.',
  ];
}

const ONE_DESIGN_RULE = `One design is graded, and the judge must accept it. If it doesn’t, you get a new task after ${formatApproximateDuration(DESIGN_WAITING_PERIOD_MS)}. There is no time limit.`;

const RULES = [
  ONE_DESIGN_RULE,
  'A design with a notation mistake, or one that fails the Paths test, is returned to you ungraded.',
  'State the instances of every service. The budget is enough to keep everything about two-thirds busy at the peak.',
];

const INTRODUCTION = [
  'Design the voting system of a talent show, in the notation of the practice problems. You get your own voting rule, load and budget when you start.',
  '',
  `- ${ONE_DESIGN_RULE}`,
  '- Once you start, the practice problems’ stress test and other design aids are off until your design is graded, or for a day at most.',
].join('\n');

/** Returns the learner's current attempt, or an introduction if they have none. */
export async function loadDesignExam(context: ExamViewContext): Promise<DesignExam> {
  assertSenderCan('take-design-exam', context);
  const attempts = await context.store.exams.listDesignAttempts(context.learner.id);
  const attempt = findCurrentDesignAttempt(attempts, context.now());
  return attempt ? describeAttempt(attempt) : { status: 'not-started', introduction: INTRODUCTION };
}

export const describeUngraded = (
  attempt: DesignAttempt,
  text: string,
  verdict: Verdict,
  notice: string,
): DesignExam => ({
  ...describeAttempt(attempt),
  submission: { text, verdict },
  notice,
});

/** The judge's arithmetic is withheld, because it would size the design for the candidate. */
export function describeUndecided(
  attempt: DesignAttempt,
  text: string,
  { headline, notJudged }: Verdict,
): DesignExam {
  const freeCount = MAX_FREE_UNDECIDED - attempt.undecidedCount;
  const warning =
    freeCount > 0
      ? `That can happen ${formatCountWithNoun(freeCount, 'more time')} before it counts as not passed.`
      : 'If that happens again, it counts as not passed.';
  return describeUngraded(
    attempt,
    text,
    createUnjudgedVerdict(headline, notJudged),
    `The judge couldn’t decide, so this didn’t use up your attempt. ${warning}`,
  );
}

export function describeAttempt({ at, task, seed, text, verdict, passed }: DesignAttempt): DesignExam {
  return {
    status: passed === null ? 'open' : passed ? 'passed' : 'failed',
    ...(task && { task: describeTask(seed, task) }),
    ...(verdict && { submission: { text, verdict } }),
    ...(passed === false && {
      notice: `You can try again with a new task after ${formatTimeTag(at + DESIGN_WAITING_PERIOD_MS)}.`,
    }),
  };
}

function describeTask(id: number, task: DesignTask): DesignExam['task'] {
  const brief = createBrief(createExamSpecification(task));
  return {
    id,
    statement: DESIGN_EXAM_STATEMENT,
    rules: RULES,
    brief,
    figures: listCatalogFigures(),
    starter: `api: service, 1 instance\n${createStarter(brief)}`,
  };
}

const formatList = (title: string, items: readonly string[]) =>
  text([`**${title}**`, ...items.map((item) => `- ${item}`)].join('\n'));

export async function buildDesignExamReply(exam: DesignExam, context: ExamViewContext): Promise<Reply> {
  const { status, introduction, task, submission, notice } = exam;
  const verdictBlocks = submission
    ? await buildVerdictBlocks(submission.verdict, context, { designText: submission.text })
    : [];
  const noticeBlocks = notice ? [text(notice)] : [];
  if (introduction)
    return privateReply(
      heading('Design exam'),
      text(introduction),
      ...noticeBlocks,
      buttons(
        { action: examActions['begin-design'].id(), label: 'Start design exam', style: 'primary' },
        examStatusButton,
      ),
    );
  if (status !== 'open' || !task)
    return privateReply(
      heading(`Design exam: ${status === 'passed' ? 'passed' : 'not passed'}`),
      ...verdictBlocks,
      ...noticeBlocks,
      buttons(createContinueButton(), examStatusButton),
    );
  return privateReply(
    ...(submission
      ? verdictBlocks
      : [
          heading('Design exam'),
          text(task.statement),
          formatList('Rules', task.rules),
          ...buildBriefBlocks(task.brief),
          formatList('Speeds and prices', task.figures),
          footnote('`/design help` explains the notation.'),
        ]),
    ...noticeBlocks,
    buttons(
      {
        action: examActions.solve.id({ taskId: task.id }),
        label: getFormDraft(context.user, DESIGN_EXAM_DRAFT_NAME) ? 'Edit design' : 'Write design',
        style: 'primary',
      },
      examStatusButton,
    ),
  );
}

/** Returns `undefined` if the text that it opens with is no longer in memory. */
export function buildDesignForm(taskId: number, user: ChatUser): Form | undefined {
  const draft = getFormDraft(user, DESIGN_EXAM_DRAFT_NAME, examActions.solve.id({ taskId }));
  return (
    draft && {
      action: examActions.solve.id({ taskId, draftHash: draft.hash }),
      title: 'Design exam',
      about:
        'Submitting uses up your attempt, unless the design has a notation mistake or fails the Paths test.',
      submit: 'Submit for grading',
      fields: [
        {
          kind: 'paragraph',
          name: 'design',
          label: 'Design',
          required: true,
          maxLength: MAX_DESIGN_LENGTH,
          value: draft.text,
        },
      ],
    }
  );
}
