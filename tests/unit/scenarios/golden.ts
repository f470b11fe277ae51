import { parseArgs } from 'node:util';
import type { TraceEvent } from '@quorum/sim';
import {
  createRunConfig,
  formatPropertyResult,
  formatRunConfigLine,
  formatVirtualTime,
  type ScenarioRegistry,
  simulate,
  TraceNarrator,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { tokenizeArguments } from '../../../src/bot/argument-parser.ts';

/**
 * Reruns the commands in a golden file and returns the file with fresh output. The file consists of comments,
 * commands and their output:
 *
 *     # Why this run is worth reading.
 *     simulate raft --preset leader-crash --seed 7 --set nodes=3 --show notes,faults
 *     ----
 *     one line per event
 *
 * Commands use the CLI's syntax. `--show` selects from notes, faults, states, messages and operations; the
 * default is all but messages.
 */
export function replayGoldenFile(source: string, scenarios: ScenarioRegistry): string {
  const out: string[] = [];
  let isSkippingOutput = false;
  for (const line of source.split('\n')) {
    if (line.startsWith('#')) {
      if (isSkippingOutput) out.push('');
      isSkippingOutput = false;
      out.push(line);
    } else if (line.startsWith('simulate ')) {
      if (isSkippingOutput) out.push('');
      out.push(line, '----', ...runGoldenCommand(line.slice(9), scenarios));
      isSkippingOutput = true;
    } else if (!isSkippingOutput && line !== '') out.push(line);
  }
  return `${out.join('\n')}\n`;
}

const EVENT_KINDS: Readonly<Record<string, readonly TraceEvent['kind'][]>> = {
  notes: ['note'],
  faults: ['fault'],
  states: ['state'],
  messages: ['send', 'deliver', 'drop'],
  operations: ['invoke', 'return'],
};

function runGoldenCommand(command: string, scenarios: ScenarioRegistry): string[] {
  const { values, positionals } = parseArgs({
    args: tokenizeArguments(command),
    allowPositionals: true,
    options: {
      preset: { type: 'string' },
      seed: { type: 'string' },
      variant: { type: 'string' },
      set: { type: 'string', multiple: true, default: [] },
      show: { type: 'string', default: 'notes,faults,states,operations' },
    },
  });
  const { preset, seed, variant: mutant, show } = values;
  const settings = Object.fromEntries(
    values.set.map((o) => [o.slice(0, o.indexOf('=')), o.slice(o.indexOf('=') + 1)]),
  );
  const id = positionals[0] ?? '';
  const scenario = scenarios.get(id);
  const run = simulate(
    scenario,
    createRunConfig(scenario, preset, {
      settings,
      ...(seed && { seed: Number(seed) }),
      ...(mutant && { mutant }),
    }),
  );
  const kinds = new Set(
    show
      .split(',')
      .filter(Boolean)
      .flatMap((name) => requireDefined(EVENT_KINDS[name], `the event kind ${name}`)),
  );
  const narrator = new TraceNarrator(run);
  return [
    scenario.presentation.headline(run),
    formatRunConfigLine(run),
    ...run.events
      .filter((e) => kinds.has(e.kind))
      .map((e) => `${formatVirtualTime(e.at).padStart(9)}  ${narrator.describe(e)}`),
    ...run.verdicts.map(formatPropertyResult),
  ];
}
