import type { Design, DesignCall, DesignSettingValue } from '../model/design.ts';
import { listIneffectiveSettings } from '../model/kinds/index.ts';
import { isCallImplicitlyAsync } from './build.ts';
import { formatCallSettingPhrases } from './call.ts';
import { formatComponentDefinition, listDefaultedSettingPhrases } from './component.ts';
import { parseDesignStatements } from './statements.ts';
import { formatDesignTarget } from './targets.ts';

/**
 * Formats a design so that `parseDesign` reads it back unchanged. Components, calls, targets, comments and
 * unrecognized lines keep their original order.
 */
export function formatDesign(design: Design): string {
  const { title, components, calls, targets, preservedLines = [] } = design;
  const lines: { line: number; rank: number; text: string }[] = [];
  // An item that was added after parsing has no line number, so it follows the last item of its type.
  const add = (rank: number, all: readonly { readonly line?: number; readonly text: string }[]) => {
    const last = Math.max(0, ...lines.map(({ line }) => line), ...all.map(({ line }) => line ?? 0));
    for (const { line, text } of all) lines.push({ line: line ?? last, rank, text });
  };
  add(
    0,
    components.map((c) => ({ line: c.line, text: `${c.name}: ${formatComponentDefinition(c)}` })),
  );
  add(1, formatCallChains(design, calls));
  add(
    2,
    targets.map((target) => ({ line: target.line, text: formatDesignTarget(target) })),
  );
  add(3, preservedLines);
  lines.sort((a, b) => a.line - b.line || a.rank - b.rank);
  return [formatTitleLine(title), ...lines.map(({ text }) => text)].join('\n');
}

/** Marks a title with `#` if it would otherwise be parsed as another statement. */
function formatTitleLine(title: string): string {
  const [first] = parseDesignStatements(title);
  return first?.kind === 'title' && first.title === title ? title : `# ${title}`;
}

/** Returns what follows a call's colon, such as `reads seats, timeout 200 ms`. It may be empty. */
const formatCallPhrases = ({ components }: Design, call: DesignCall): string =>
  [
    ...(call.label === '' ? [] : [call.label]),
    ...formatCallSettingPhrases(call, { async: isCallImplicitlyAsync(call, components) }),
  ].join(', ');

/** Joins the calls that were written on one line into a chain, such as `shoppers -> shop -> seats`. */
function formatCallChains(design: Design, calls: readonly DesignCall[]): { line?: number; text: string }[] {
  const chains: { line?: number; text: string; end: string; isOpen: boolean }[] = [];
  for (const call of calls) {
    const phrases = formatCallPhrases(design, call);
    const previous = chains.at(-1);
    const continuesChain =
      previous?.isOpen &&
      previous.end === call.from &&
      previous.line !== undefined &&
      previous.line === call.line;
    const text = `${continuesChain ? previous.text : call.from} -> ${call.to}${phrases === '' ? '' : `: ${phrases}`}`;
    if (continuesChain) chains.pop();
    chains.push({ line: call.line, text, end: call.to, isOpen: phrases === '' });
  }
  return chains;
}

const isSwitchedOff = (value: DesignSettingValue | undefined): boolean =>
  value === 0 || value === false || (typeof value === 'object' && value.text === 'fixed:0');

/** Lists the defaults that affect the run, with one line per component, such as `shop: concurrency 32`. */
export const describeDefaultedSettings = ({ components }: Design): string[] =>
  components.flatMap((component) => {
    const ineffective = listIneffectiveSettings(component);
    const defaultedSettings = component.defaultedSettings.filter(
      (name) => !isSwitchedOff(component.settings[name]) && !(name in ineffective),
    );
    const phrases = listDefaultedSettingPhrases({ ...component, defaultedSettings }).join(', ');
    return phrases === '' ? [] : [`${component.name}: ${phrases}`];
  });
