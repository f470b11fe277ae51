import { EXIT_FAILURE } from '../../src/cli/command-line.ts';
import { readTextFile } from '../../src/lib/text-file.ts';
import {
  comparePlans,
  isAgreement,
  listInvalidShapes,
  parseShapes,
} from '../../tests/support/servers/compare-plans.ts';

/** @param isCheckOnly Only says which shapes are refused, so that their writer learns nothing about the results. */
export async function evaluateQueryPlans(file: string, isCheckOnly: boolean): Promise<void> {
  const shapes = parseShapes(readTextFile(file));
  const reasons = await listInvalidShapes(shapes);
  if (reasons.length > 0) process.exitCode = EXIT_FAILURE;
  if (reasons.length > 0 || isCheckOnly) {
    console.log(reasons.join('\n') || `All ${shapes.length} shapes are valid.`);
    return;
  }
  const { serverVersion, comparisons } = await comparePlans(shapes);
  for (const one of comparisons) {
    const result = `${isAgreement(one) ? '✓' : '✗'} ${one.grows.server ? 'grows  ' : 'bounded'}`;
    console.log(`${result}  ${one.shape.title}: ${one.details}`);
  }
  console.log(
    `The judge and PostgreSQL ${serverVersion} agree on ${comparisons.filter(isAgreement).length} of ${shapes.length} shapes.`,
  );
}
