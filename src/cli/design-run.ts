/** `quorum design run`, which runs the authors' load simulator. */

import { parseAndCheckDesign } from '../load-simulator/analysis/evaluate.ts';
import { parseDesignFault } from '../load-simulator/analysis/fault-input.ts';
import { formatDesignReport } from '../load-simulator/analysis/report-text.ts';
import { simulateAndBuildDesignView } from '../load-simulator/diagram/figure.ts';
import { EXIT_FAILURE, writeOutput } from './command-line.ts';
import type { OutputOptions } from './design-input.ts';

export async function runAndReport(
  text: string,
  fault: string | undefined,
  { seed, seconds, format, out, light }: OutputOptions & { readonly seed: number; readonly seconds?: number },
): Promise<void> {
  const faults = fault === undefined ? [] : [parseDesignFault(parseAndCheckDesign(text).design, fault)];
  const runConfig = { text, seed, faults, ...(seconds !== undefined && { seconds }) };
  const { view, report } = simulateAndBuildDesignView(runConfig);
  if (format === 'svg' || format === 'png') {
    const { renderDesignSvg } = await import('../load-simulator/diagram/svg.ts');
    const { convertSvgToPng } = await import('../infra/render/render.ts');
    const svg = await renderDesignSvg(view, light ? 'light' : 'dark');
    writeOutput(format === 'svg' ? svg : (await convertSvgToPng(svg)).bytes, out);
  } else if (format === 'json') writeOutput(JSON.stringify([report], null, 1), out);
  else writeOutput(formatDesignReport(report), out);
  if (report.verdict?.isMet === false) process.exitCode = EXIT_FAILURE;
}
