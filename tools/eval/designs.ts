import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatDesign } from '../../src/design/text/format.ts';
import { DESIGN_FILE_EXTENSIONS, parseDesign } from '../../src/design/text/parse.ts';
import { formatDesignIssue, parseRunnableDesign } from '../../src/design/verdict/evaluate.ts';
import { summarizeDesignTrial } from '../../src/design/verdict/summary.ts';
import { runMultiSeedDesignTrial } from '../../src/design/verdict/trial.ts';
import { InvalidInputError } from '../../src/lib/errors.ts';

const SIMULATED_SECONDS = 20;
const MIN_HEALTHY_SUCCESS_RATE = 0.99;

type Outcome = 'ran' | 'flawed' | 'refused';

/**
 * Prints each file's interpretation, assumptions and the headline of a short run, or its refusal. The last line
 * has the counts. A run without flaws is not necessarily a faithful one, so a person has to read the output.
 */
export function evaluateDesigns(folder: string): void {
  const files = readdirSync(folder).filter((name) =>
    DESIGN_FILE_EXTENSIONS.some((ending) => name.endsWith(ending)),
  );
  const counts: Record<Outcome, number> = { ran: 0, flawed: 0, refused: 0 };
  for (const file of files.sort()) {
    console.log(`=== ${file}`);
    try {
      counts[evaluateDesign(readFileSync(join(folder, file), 'utf8'))]++;
    } catch (error) {
      if (!(error instanceof InvalidInputError)) throw error;
      console.log(`Refused: ${error.message}`);
      counts.refused++;
    }
    console.log();
  }
  console.log(
    `${files.length} files: ${counts.ran + counts.flawed} ran (${counts.flawed} with a flaw that is detected automatically) and ${counts.refused} were refused. Whether a run matches its diagram is not checked: compare them by reading.`,
  );
}

function evaluateDesign(text: string): Outcome {
  const { design, diagnostics, problems } = parseRunnableDesign(text);
  const notation = formatDesign(design);
  console.log(notation);
  for (const issue of [...diagnostics, ...problems]) console.log(`  ${formatDesignIssue(issue)}`);
  const trial = runMultiSeedDesignTrial(design, { seed: 1, seedCount: 1, seconds: SIMULATED_SECONDS });
  console.log(`Run: ${summarizeDesignTrial(trial).headline}`);
  const [{ clients, components }] = trial.runs;
  const reparsed = parseDesign(notation).design;
  const flaws = [
    ...components
      .filter(({ requestCount }) => requestCount === 0)
      .map(({ name }) => `No traffic reached ${name}.`),
    ...clients
      .filter(({ sent, succeeded }) => succeeded < sent * MIN_HEALTHY_SUCCESS_RATE)
      .map(({ name }) => `Requests from ${name} failed.`),
    ...(reparsed && formatDesign(reparsed) === notation
      ? []
      : ['The printed design does not parse to the same design.']),
  ];
  for (const flaw of flaws) console.log(`Flaw: ${flaw}`);
  return flaws.length === 0 ? 'ran' : 'flawed';
}
