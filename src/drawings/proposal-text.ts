/** Writes a proposed import in the design notation, or as a list for its author to check. */
import { parseCallSettingPhrase } from '../design/text/call.ts';
import { formatComponentKind } from '../design/text/kind-names.ts';
import { looksLikeSetting } from '../design/text/labels.ts';
import { splitSettingPhrases } from '../design/text/statements.ts';
import { listValidSettings } from './boxes.ts';
import {
  describeArrowDoubt,
  describeBoxDoubt,
  type ImportProposal,
  type ProposedArrow,
  type ProposedBox,
} from './proposal.ts';
import type { NumberedLine } from './sketch.ts';

interface ProposedStatement extends NumberedLine {
  /** The text of the box or arrow that the statement cannot hold. */
  readonly comment?: string;
}

const MAX_LABEL_LENGTH = 60;
const MAX_COMMENT_LENGTH = 200;
/** Together with the limit on comments, this keeps notes from using up the length of a design. */
const MAX_NOTES = 40;

/** Lists the statements of the boxes and arrows that are not left out, each with its line in the diagram. */
export function listProposalStatements(proposal: ImportProposal): ProposedStatement[] {
  const { isLiteral } = proposal;
  const boxes = proposal.boxes.filter(({ isLeftOut }) => !isLeftOut);
  const names = new Map(boxes.map(({ id, name }) => [id, name]));
  const calls = proposal.arrows
    .filter(({ from, to, isLeftOut }) => !isLeftOut && names.has(from) && names.has(to))
    .map(({ from, to, label, isDotted, line }) => {
      const phrases = splitSettingPhrases(label);
      const kept = isLiteral ? phrases : phrases.filter(canFollowCall);
      const call = `${names.get(from)} ${isDotted ? '~>' : '->'} ${names.get(to)}`;
      const text = kept.length > 0 ? `${call}: ${kept.join(', ')}` : call;
      return { line, text, comment: kept.length < phrases.length ? label : undefined };
    });
  return [...boxes.map((box) => formatBox(box, isLiteral)), ...calls, ...proposal.notation];
}

function formatBox(
  { name, kind, captions, placement, line }: ProposedBox,
  isLiteral: boolean,
): ProposedStatement {
  const type = formatComponentKind(kind);
  const phrases = captions.flatMap(splitSettingPhrases);
  const settings = isLiteral ? phrases.slice(1) : listValidSettings(kind, phrases);
  const prose = isLiteral ? [] : phrases.filter((phrase) => phrase !== type && !settings.includes(phrase));
  return {
    line,
    text: `${name}: ${[type, ...settings, ...placement].join(', ')}`,
    comment: prose.join(', '),
  };
}

/** Labels in drawings are prose, so a phrase stays on its call only if it is a valid setting or plainly a label. */
function canFollowCall(phrase: string): boolean {
  if (phrase.length > MAX_LABEL_LENGTH || /[^\p{L}\p{N} %&'()+./?_{}-]|\/\//u.test(phrase)) return false;
  // A number on its own counts the steps of a request.
  return 'setting' in parseCallSettingPhrase(phrase) ? !/^[\d.]+$/.test(phrase) : !looksLikeSetting(phrase);
}

const formatComment = (text: string): string =>
  `# ${text.length > MAX_COMMENT_LENGTH ? `${text.slice(0, MAX_COMMENT_LENGTH - 1)}…` : text}`;

/** Formats a proposal in the authors' format. Notes, and labels that are not settings, become comments. */
export function formatProposalAsDesign(proposal: ImportProposal): string {
  const { title = 'Imported drawing', notes } = proposal;
  return [
    formatComment(title.replaceAll(';', ',')),
    ...listProposalStatements(proposal).map(({ text, comment }) =>
      comment ? `${text} ${formatComment(comment)}` : text,
    ),
    ...notes.slice(0, MAX_NOTES).map(({ text }) => formatComment(text.replaceAll('\n', ' '))),
    ...(notes.length > MAX_NOTES ? [`# The drawing has ${notes.length - MAX_NOTES} more notes.`] : []),
  ].join('\n');
}

/**
 * Lists the warnings, the type of every box and the ends of every arrow. The drawing's text is always inline code.
 *
 * @example
 * // ['`Users`: client', '`Shop`: service (the label suggests no type)', '`Users -> Shop`']
 */
export function describeProposal({ boxes, arrows, warnings }: ImportProposal): string[] {
  const names = new Map(boxes.map(({ id, name }) => [id, name]));
  const addDoubt = (text: string, doubt: string | undefined) => (doubt ? `${text} (${doubt})` : text);
  const describeArrow = (arrow: ProposedArrow) =>
    addDoubt(`\`${names.get(arrow.from)} -> ${names.get(arrow.to)}\``, describeArrowDoubt(arrow));
  return [
    ...warnings,
    ...boxes.map((box) =>
      addDoubt(`\`${box.name}\`: ${formatComponentKind(box.kind)}`, describeBoxDoubt(box)),
    ),
    ...arrows.map(describeArrow),
  ];
}
