import { formatPercent } from '@quorum/util';
import { footnote, heading, type MessageBlock, text } from '../../../chat/index.ts';
import { INTERVIEW_STAGE_IDS } from '../../../content/problems/index.ts';
import {
  DESIGN_WEIGHT,
  MIN_REPAIRED_CREDIT,
  REJECTION_PENALTY,
  RUBRIC_DIMENSIONS,
  RUBRIC_LEVEL_NAMES,
} from '../rubric.ts';
import { INTERVIEW_STAGES } from '../stages.ts';

/** Describes how the bot scores an interview, and the levels that people use. */
export const buildRubricBlocks = (): MessageBlock[] => [
  heading('How interviews are scored'),
  text(
    [
      'The score counts only what I can verify:',
      '- **Requirements** that you ask about.',
      '- **Estimates** that follow from the problem’s figures or from assumptions that you state.',
      `- **Your design**, which counts as ${DESIGN_WEIGHT} checks if the judge accepts it, or passes its sizes in a problem that tests only those. Each earlier rejection costs ${formatPercent(REJECTION_PENALTY)} of that, down to ${formatPercent(MIN_REPAIRED_CREDIT)}. Mistakes in the text cost nothing. From your third attempt at a problem, a copied design earns nothing.`,
      '- **Predictions** of how your design behaves. A wrong one is deducted, so guessing gains little. What-ifs don’t score on a rejected design.',
      '- **Multiple-choice checks**, apart from your design. A wrong answer costs a third of a check, so guessing gains nothing. “Not sure” costs nothing extra.',
      '- **A changed requirement**, if your design passes. It can only raise your score.',
      '',
      `The sections are worth: ${INTERVIEW_STAGE_IDS.map((id) => `${INTERVIEW_STAGES[id].title} ${INTERVIEW_STAGES[id].scoreWeight}`).join(', ')}. A section that you skip earns nothing, and each hint reduces a check’s credit by 25%.`,
    ].join('\n'),
  ),
  text(
    'Anything else that you say is shown as “mentioned, not verified,” beside the model answer. You or a peer can confirm it, and a language model judges it if one conducts the interview. Both are shown apart from your score.',
  ),
  ...RUBRIC_DIMENSIONS.map(({ name, anchors }) =>
    text(
      `**${name}**\n${anchors.map((anchor, i) => `${i + 1} *${RUBRIC_LEVEL_NAMES[i + 1]}*: ${anchor}`).join('\n')}`,
    ),
  ),
  footnote(
    'People use these levels when they score a pair or panel interview, and so does your self-assessment.',
  ),
];
