/** What a design's queries need, beyond what its text says. */
import { findFilterAfterLimit } from '../notation/aws/reads.ts';
import { listReads } from '../notation/names.ts';
import type { FlowDesign } from '../notation/syntax.ts';
import type { VerdictWarning } from '../verdict/index.ts';

/** Returns one warning for all the DynamoDB queries that fill their limit only by paging, or none. */
export function listPagingWarnings(design: FlowDesign): VerdictWarning[] {
  const trace = listReads(design).flatMap((read) => {
    const column = findFilterAfterLimit(design, read);
    const text = `This query of \`${read.table}\` filters by \`${column}\`, so a page can be empty although an item matches. Follow \`LastEvaluatedKey\`, or put \`${column}\` in the key of an index.`;
    return column ? { line: read.line, text } : [];
  });
  const headline =
    'DynamoDB applies a query’s limit before its filter. The judge assumes that your service keeps paging until the limit is filled.';
  return trace.length > 0 ? [{ kind: 'filtered-limit', headline, trace }] : [];
}
