/** Presents an attack in chat, whether on a puzzle or on the learner's own design. */
import { type AttackView, describeOutcome, findWrongValue } from '@quorum/judge/puzzle-play';
import { formatStep } from '@quorum/judge/report';
import type { CounterexampleStep, RowChange, Verdict } from '@quorum/judge/verdict';
import { isEqual } from 'es-toolkit';
import { buildMovePicker } from '../../../bot/stepper.ts';
import type { MessageBlock } from '../../../chat/index.ts';
import { placeLines, type Section } from './layout.ts';

/** Steps are not a Markdown list, because a chat client may renumber one that doesn't start at 1. */
export const formatSteps = (steps: readonly CounterexampleStep[]): string[] =>
  steps.map((step, index) => formatStep(step, index).replace(/^\d+\./, '**$&**'));

const formatBriefStep = ({ shortText, text, cause }: CounterexampleStep): string =>
  `${shortText ?? text}${cause ? ` **${cause}**` : ''}`;

/** An arrival and work in memory only lead up to what a player chooses a move for. */
const isAction = ({ event }: CounterexampleStep): boolean =>
  event !== undefined && event.kind !== 'request' && event.kind !== 'delivery';

/** Numbers the lines of a design, because steps refer to them. Only the client knows its width, so it wraps them. */
export function buildNotationSection(design: string, place: Section['place']): Section {
  const lines = design.split('\n');
  const width = String(lines.length).length;
  return {
    place,
    language: 'design',
    lines: lines.map((line, index) => `${String(index + 1).padStart(width)} ${line}`),
  };
}

/** Each row is a line of its own, because columns would not fit on a phone. */
function formatRow(
  { table, row, pending }: Omit<RowChange, 'id'>,
  wrongColumns: readonly string[] = [],
): string {
  const values = Object.entries(row ?? {}).map(([column, value]) =>
    wrongColumns.includes(column) ? `❌ **${column}** \`${value}\`` : `${column} \`${value}\``,
  );
  return `\`${table}\`: ${row ? values.join(', ') : 'the row is gone'}${pending ? ` (uncommitted ${pending})` : ''}`;
}

/** Lists every step so far, and what the tables hold. */
export function buildRunDetails({ rows, steps }: AttackView): Section[] {
  const wrong = findWrongValue(steps);
  const lines = rows.map((one) =>
    one.table === wrong?.change.table && isEqual(one.row, wrong.change.row)
      ? `- ${wrong.columns.length === 0 ? '❌ ' : ''}${formatRow(one, wrong.columns)} ← **wrong**`
      : `- ${formatRow(one)}`,
  );
  return [
    placeLines('details', steps.length > 0 ? '**Steps**' : '**Steps:** none yet', ...formatSteps(steps)),
    placeLines('details', rows.length > 0 ? '**Tables now**' : '**Tables now:** empty', ...lines),
  ];
}

/** Shows a broken run's decisive steps, or else those that the player has yet to see, and then what went wrong. */
export function presentBrokenRun({ steps, firstNewStep }: AttackView, verdict: Verdict): Section[] {
  const hasCause = steps.some(({ cause }) => cause);
  const isShown = (step: CounterexampleStep, index: number) =>
    hasCause ? step.isDecisive || step.cause : index >= firstNewStep && isAction(step);
  // The cause refers to other steps by their numbers.
  const lines = steps.flatMap((step, index) =>
    isShown(step, index) ? `**${index + 1}.** ${formatBriefStep(step)}` : [],
  );
  return [placeLines('front', ...lines), placeLines('front', `❌ ${describeOutcome(verdict)}`)];
}

/** Returns the goal, what the last move did, and the moves that can follow. */
export function presentAttack(
  attack: AttackView,
  toMoveAction: (index?: number) => string,
): { sections: Section[]; picker: MessageBlock[] } {
  const { blocks, legend } = buildMovePicker(
    attack.buttons.map(({ kind, label, index }) => ({
      index,
      label,
      style: kind === 'step' ? 'primary' : kind === 'fault' ? 'danger' : undefined,
    })),
    toMoveAction,
  );
  const prompt =
    attack.status === 'held'
      ? '**The design held this time.** Undo a move or start over.'
      : `**Move ${attack.moveCount + 1}: what happens next?**`;
  return {
    sections: [
      placeLines('both', `**Break this:** ${attack.requirement}`, attack.scenario),
      placeLines('front', ...attack.steps.slice(attack.firstNewStep).filter(isAction).map(formatBriefStep)),
      ...buildRunDetails(attack),
      placeLines('both', prompt, ...legend),
    ],
    picker: blocks,
  };
}
