/** Discovers the recordings in `content/recordings/`, whose README describes the format. */

import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type ScenarioRegistry, stringifyRunSettings } from '@quorum/sim';
import { memoize } from 'es-toolkit';
import * as z from 'zod';
import { projectRoot } from '../../infra/content-loader.ts';
import { diskCache } from '../../infra/disk-cache.ts';
import { readTextFile } from '../../lib/text-file.ts';
import { parseYamlContent, readYamlFile } from '../yaml.ts';
import type { RecordingSummary } from './api.ts';

const variantSchema = z.strictObject({
  name: z.string().regex(/^[a-z0-9-]{1,30}$/),
  title: z.string().max(100),
  check: z.strictObject({
    model: z.string(),
    isolation: z.string().exactOptional(),
    initial: z.string().exactOptional(),
  }),
  simulation: z.strictObject({
    scenario: z.string(),
    preset: z.string(),
    seed: z.int().exactOptional(),
    settings: z.record(z.string(), z.string()).exactOptional(),
  }),
});
const experimentSchema = z.strictObject({ variants: z.array(variantSchema).min(1).max(5) });
const firstLineSchema = z.object({
  metadata: z.object({ product: z.string(), version: z.string(), date: z.iso.date() }),
});

/** One recorded variant of an experiment, without its operations. */
export interface ShippedRecording extends z.output<typeof variantSchema> {
  /** The file's name without its extension, which is `<experiment>-<variant>`. */
  readonly id: string;
  readonly experiment: string;
  readonly product: string;
}

const FOLDER = 'content/recordings';

interface RecordingLibrary {
  /** An experiment's variants are in the order of its file. */
  readonly recordings: ShippedRecording[];
  /** Says why each invalid experiment was skipped. */
  readonly loadErrors: string[];
}

/** Lists the recordings on first use. It parses only the first line of each, so that startup stays fast. */
export const loadRecordingLibrary = memoize((): RecordingLibrary => {
  const library: RecordingLibrary = { recordings: [], loadErrors: [] };
  for (const name of readdirSync(join(projectRoot, FOLDER)).sort())
    try {
      if (name.endsWith('.yaml')) library.recordings.push(...readExperiment(basename(name, '.yaml')));
    } catch (error) {
      library.loadErrors.push(`${FOLDER}/${name} was skipped: ${(error as Error).message}`);
    }
  return library;
});

export const readRecordingText = (id: string): string =>
  readTextFile(join(projectRoot, FOLDER, `${id}.jsonl`));

function readExperiment(experiment: string): ShippedRecording[] {
  const { variants } = readYamlFile(join(projectRoot, FOLDER, `${experiment}.yaml`), experimentSchema);
  return variants.map((variant) => {
    const id = `${experiment}-${variant.name}`;
    const [firstLine = ''] = readRecordingText(id).split('\n', 1);
    const file = `${FOLDER}/${id}.jsonl`;
    // JSON is also YAML, and this leaves the history parsers and checkers out of the main thread.
    const { metadata } = diskCache.getOrCompute(file, firstLine, () =>
      parseYamlContent(firstLine, firstLineSchema, file),
    );
    return { ...variant, id, experiment, product: metadata.product };
  });
}

/** Lists the recordings whose scenario is installed, with the simulation that each one matches. */
export function listRecordingSummaries(scenarios: ScenarioRegistry): RecordingSummary[] {
  return loadRecordingLibrary()
    .recordings.filter(({ simulation }) => scenarios.ids.includes(simulation.scenario))
    .map(({ id, experiment, title, product, simulation: { scenario, preset, settings = {} } }) => {
      const { presets, params } = scenarios.get(scenario);
      const presetSettings = stringifyRunSettings(presets[preset]?.settings);
      const changes = Object.entries(settings).filter(
        ([name, value]) => value !== (presetSettings[name] ?? params[name]?.default),
      );
      return { id, experiment, title, product, scenario, preset, settings: Object.fromEntries(changes) };
    });
}
