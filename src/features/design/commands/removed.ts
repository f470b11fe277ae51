/** What answers the subcommands and buttons that ran a design without a problem. */
import type { Command } from '../../../bot/command.ts';

const STRESS = 'Use `/design stress <problem>` to raise the traffic on your design, or to kill a component.';
const SUBMIT = 'Use `/design submit` to choose a problem and have your design judged.';
const SAVED = 'Use `/design saved` to read your earlier designs.';
const HELP = 'Use `/design help` to learn the notation.';

const explainRemoval = (noun: string, replacements: Readonly<Record<string, string>>) =>
  new Map(
    Object.entries(replacements).map(([name, advice]) => [name, `That ${noun} was removed. ${advice}`]),
  );

export const removedDesignInputs: Command['removed'] = {
  subcommands: explainRemoval('command', {
    run: `${STRESS} ${SAVED}`,
    break: STRESS,
    limit: STRESS,
    compare: STRESS,
    check: SUBMIT,
    library: SUBMIT,
  }),
  actions: explainRemoval('button', {
    break: STRESS,
    limit: STRESS,
    cost: STRESS,
    against: STRESS,
    beside: STRESS,
    change: `${SUBMIT} ${SAVED}`,
    check: SUBMIT,
    correct: SUBMIT,
    problem: SUBMIT,
    try: SUBMIT,
    text: SAVED,
    assumed: SAVED,
    help: HELP,
    deep: 'Every verdict now includes random runs with several faults. Submit your design again to get them.',
  }),
};
