import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import * as z from 'zod';
import { projectRoot } from '../../src/infra/content-loader.ts';

/** Each entry of `mutants` starts with a mutant's id, and the rest of it is for the reader. */
const groupsSchema = z
  .array(
    z.strictObject({
      reason: z.string().min(20),
      mutants: z.array(z.string().regex(/^[0-9a-f]{6} /)).min(1),
    }),
  )
  .default([]);

const survivorsSchema = z.strictObject({
  /** Mutants that still meet every requirement of the brief, so the grader must accept them. */
  equivalent: groupsSchema,
  /** Bugs that the grader is known to miss. They count against the kill rate. */
  missed: groupsSchema,
});

/** Reads the ids in `content/exercises/<id>/survivors.yaml`, which explains the mutants that pass the grader. */
export function readExplainedSurvivors(
  exercise: string,
): Record<'equivalent' | 'missed', ReadonlySet<string>> {
  const file = join(projectRoot, 'content/exercises', exercise, 'survivors.yaml');
  const { equivalent, missed } = survivorsSchema.parse(
    existsSync(file) ? parse(readFileSync(file, 'utf8')) : {},
  );
  const listIds = (groups: typeof missed) =>
    new Set(groups.flatMap(({ mutants }) => mutants.map((mutant) => mutant.slice(0, 6))));
  return { equivalent: listIds(equivalent), missed: listIds(missed) };
}
