/** Loads incidents from `content/incidents/<id>.md`. `docs/contributing/content.md` describes the format. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { InvalidInputError } from '@quorum/util';
import * as z from 'zod';
import { ContentFileError } from '../../content/body.ts';
import { parseFrontMatter } from '../../content/front-matter.ts';
import { projectRoot } from '../../infra/content-loader.ts';
import { readTextFile } from '../../lib/text-file.ts';
import { designRunConfigSchema } from '../../load-simulator/model/run-config.ts';

const changeSchema = z.strictObject({
  label: z.string().max(100),
  /**
   * For a design, this is the text to find and its replacement. For a scenario, it is a parameter and its
   * value.
   */
  set: z.tuple([z.string(), z.string()]),
  /**
   * Whether the author expects this change to meet the target. Only tests read it, because a round uses the
   * outcome of the run.
   */
  meetsTarget: z.boolean().default(false),
  explanation: z.string().max(200),
});

const headerSchema = z.strictObject({
  /** The alarm describes the symptom and never the cause. */
  alarm: z.string().max(60),
  design: z.string().optional(),
  faults: designRunConfigSchema.shape.faults.default([]),
  run: z
    .strictObject({ scenario: z.string(), preset: z.string(), target: z.string(), system: z.string() })
    .optional(),
  changes: z.array(changeSchema).min(3).max(5),
  sources: z.array(z.string()).min(1),
});

export interface IncidentDefinition extends z.output<typeof headerSchema> {
  readonly id: string;
  /** The root cause in Markdown, shown in the incident review. */
  readonly cause: string;
}

let cache: ReadonlyMap<string, IncidentDefinition> | undefined;

/**
 * Returns all incidents by id, loading them on first use.
 * @throws ContentFileError if a file is invalid.
 */
export function getIncidents(): ReadonlyMap<string, IncidentDefinition> {
  cache ??= new Map(
    readdirSync(join(projectRoot, 'content/incidents'))
      .filter((name) => name.endsWith('.md'))
      .map((name) => readIncident(name.slice(0, -3)))
      .map((one) => [one.id, one]),
  );
  return cache;
}

/**
 * Returns the incident with this id.
 * @throws InvalidInputError that lists the known ids.
 */
export function getIncident(id: string): IncidentDefinition {
  const found = getIncidents().get(id);
  if (found) return found;
  throw new InvalidInputError(
    `Unknown incident \`${id.slice(0, 40)}\`. Available incidents: ${[...getIncidents().keys()].join(', ')}.`,
  );
}

function readIncident(id: string): IncidentDefinition {
  const file = `content/incidents/${id}.md`;
  const { data, lines, endLineIndex, getFieldLine } = parseFrontMatter(
    readTextFile(join(projectRoot, file)),
    file,
    headerSchema,
    'an incident',
  );
  const { design, run, changes } = data;
  if (!design === !run)
    throw new ContentFileError(file, 1, 'an incident needs either `design` or `run`, but not both');
  const ambiguousChange = changes.find(({ set }) => design && design.split(set[0]).length !== 2);
  if (ambiguousChange)
    throw new ContentFileError(
      file,
      getFieldLine('changes'),
      `\`${ambiguousChange.set[0]}\` must appear in the design exactly once`,
    );
  return {
    id,
    ...data,
    cause: lines
      .slice(endLineIndex + 1)
      .join('\n')
      .trim(),
  };
}
