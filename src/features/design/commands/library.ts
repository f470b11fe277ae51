import { formatRequestRate, truncateAtWord } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import {
  buttons,
  code,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  splitCodeBlocks,
  text,
} from '../../../chat/index.ts';
import { adaptMarkdownForChat } from '../../../content/markdown.ts';
import { listJudgedProblemIds } from '../../../content/problems/judged.ts';
import type { DesignLibrary, ReferenceDesignCaseStudy } from '../../../design/examples/library.ts';
import type { DesignRunConfig } from '../../../design/model/run-config.ts';
import { designActions, judgeActions } from '../actions.ts';
import { assertNotInterviewedOn } from '../judge/submissions.ts';
import type { DesignContext } from '../services.ts';

export const buildDesignLibraryReply = ({ references }: DesignLibrary): Reply =>
  privateReply(
    heading('Common system design problems'),
    text(
      references
        .map((one) => `• **${one.title}** \`${one.id}\` (${formatRequestRate(one.peakRate)})`)
        .join('\n'),
    ),
    {
      kind: 'select',
      action: designActions.problem.id(),
      placeholder: 'Choose a problem',
      options: references.map((one) => ({
        value: one.id,
        label: truncateAtWord(one.title, 75),
      })),
    },
    buttons(
      { action: judgeActions.problems.id(), label: 'Submit to the judge' },
      { action: designActions.change.id(), label: 'Write your own' },
      { action: designActions.help.id(), label: 'Notation help' },
    ),
  );

/** Shows a problem's requirements, estimates and first design, with buttons that run its two designs. */
export async function buildReferenceDesignReply(query: string, context: DesignContext): Promise<Reply> {
  const { get, suggestId } = context.designs;
  const reference = get(query);
  if (reference === undefined) {
    const suggestion = suggestId(query);
    throw new UserError(
      `Unknown problem \`${query.slice(0, 60)}\`.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Use \`/design library\` to see all problems.`,
    );
  }
  await assertNotInterviewedOn(reference.id, context);
  return privateReply(
    heading(reference.title),
    text(`*${reference.problem.prompt}*`),
    ...(['Requirements', 'Estimates'] as const).flatMap((section) => [
      heading(section),
      ...reference.problem.modelAnswer[section].flatMap(({ above, below }) =>
        splitCodeBlocks(adaptMarkdownForChat(`${above}\n\n${below}`)),
      ),
    ]),
    heading('First design, in the sandbox'),
    code(reference.first.text),
    text('Predict the bottleneck, then run the design to check.'),
    buildModelAnswerNote(reference),
    buttons(
      {
        action: designActions.try.id({ problemId: reference.id, variant: 'first' }),
        label: 'Run first design',
        style: 'primary',
      },
      {
        action: designActions.try.id({ problemId: reference.id, variant: 'working' }),
        label: 'Run working design',
      },
      ...(listJudgedProblemIds().includes(reference.id)
        ? [{ action: judgeActions.brief.id({ problemId: reference.id }), label: 'Submit to the judge' }]
        : []),
    ),
  );
}

const buildModelAnswerNote = ({ id }: ReferenceDesignCaseStudy): MessageBlock =>
  footnote(`Use \`/mock problems ${id}\` to read the full model answer.`);

/** Explains why an unmodified reference design fails or meets its SLOs. Other runs get no blocks. */
export function buildReferenceExplanationBlocks(
  { text: designText, faults }: DesignRunConfig,
  { references }: DesignLibrary,
): MessageBlock[] {
  const reference = references.find(
    ({ first, working }) => first.text === designText || working.text === designText,
  );
  if (reference === undefined || faults.length > 0) return [];
  return reference.working.text === designText
    ? [text(reference.working.explanation), buildModelAnswerNote(reference)]
    : [
        text(reference.first.explanation),
        buttons({
          action: designActions.try.id({ problemId: reference.id, variant: 'working' }),
          label: 'Run working design',
        }),
      ];
}
