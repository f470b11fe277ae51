/** Measures whether a request in a learner's own words leads to the right story. */
import { getDefaultPreset } from '@quorum/sim';
import { UsageError, writeOutput } from '../../src/cli/command-line.ts';
import { resolveScenario, suggestStories } from '../../src/content/scenario-resolver.ts';
import { loadScenarios } from '../../src/infra/content-loader.ts';
import { readCaseLines } from './cases.ts';

const FORMAT =
  'Expected the tab-separated columns id, request and expect (scenario or scenario/preset IDs separated by |, or none).';

/** Prints each request's outcome, and then the totals. A request that expects `none` is declined if nothing runs. */
export async function evaluateSimulate(file: string): Promise<void> {
  const scenarios = await loadScenarios();
  const counts = { 'ran right': 0, offered: 0, missed: 0, 'ran wrong': 0, declined: 0 };
  for (const { text, where } of readCaseLines(file, FORMAT)) {
    const [id, request, expect = ''] = text.split('\t').map((cell) => cell.trim());
    if (expect === 'expect') continue;
    const expected = expect === 'none' ? [] : expect.split(/\s*\|\s*/);
    if (!request || !expected.every((one) => scenarios.ids.includes(one.replace(/\/.*/, ''))))
      throw new UsageError(`${where} is malformed. ${FORMAT}`);
    const certain = resolveScenario(request, scenarios);
    const shown = (certain ? [certain] : suggestStories(request, scenarios)).map(
      ({ scenario, preset = getDefaultPreset(scenario) }) => `${scenario.id}/${preset}`,
    );
    const isRight = shown.some((story) => expected.some((one) => `${story}/`.startsWith(`${one}/`)));
    let outcome: keyof typeof counts = isRight ? 'offered' : 'missed';
    if (certain) outcome = isRight ? 'ran right' : 'ran wrong';
    else if (expected.length === 0) outcome = 'declined';
    counts[outcome]++;
    writeOutput([id, outcome, request, shown.join(', ')].join('\t'));
  }
  writeOutput(
    Object.entries(counts)
      .map(([outcome, count]) => `${outcome} ${count}`)
      .join(' / '),
  );
}
