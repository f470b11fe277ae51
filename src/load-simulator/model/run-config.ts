import * as z from 'zod';
import type { DesignFault } from './design.ts';

/**
 * Everything that determines a run of a design. It is stored as JSON instead of the results. `text` is the design
 * as the user wrote it, and `faults` lists the injected faults.
 */
export interface DesignRunConfig {
  readonly text: string;
  readonly seed: number;
  readonly faults: readonly DesignFault[];
  /** The number of seconds to simulate, if the user chose one. */
  readonly seconds?: number;
}

/**
 * The multiples of its own traffic at which a learner can view a figure or a proof. There are only a few, so that the
 * runs can be cached and published with the static demo. Every request is simulated, so the highest is modest.
 */
export const TRAFFIC_FACTORS = [0.5, 1, 1.5, 2, 3] as const;

/** Multiplies the rate of every client for the whole run, including its spikes. */
export function multiplyTraffic(runConfig: DesignRunConfig, factor: number): DesignRunConfig {
  if (factor === 1) return runConfig;
  const surge: DesignFault = {
    atMs: 0,
    durationMs: Number.POSITIVE_INFINITY,
    effect: { kind: 'traffic', factor },
  };
  return { ...runConfig, faults: [...runConfig.faults, surge] };
}

const shareSchema = z.number().min(0).max(1);
const factorSchema = z.number().positive().max(1000);
const componentNameSchema = z.string().max(200);

const faultEffectSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('kill'),
    component: componentNameSchema,
    instances: z.int().positive().optional(),
  }),
  z.object({ kind: z.literal('slow'), component: componentNameSchema, factor: factorSchema }),
  z.object({ kind: z.literal('errors'), component: componentNameSchema, share: shareSchema }),
  z.object({ kind: z.literal('lose-zone'), zone: z.string().max(200) }),
  z.object({ kind: z.literal('traffic'), client: componentNameSchema.optional(), factor: factorSchema }),
  z.object({ kind: z.literal('cold-cache'), component: componentNameSchema }),
  z.object({ kind: z.literal('poison'), component: componentNameSchema }),
]) satisfies z.ZodType<DesignFault['effect']>;

/**
 * Parses a stored run config. JSON has no `Infinity`, so a fault that never ends is stored with
 * `durationMs: null`.
 */
export const designRunConfigSchema = z.object({
  text: z.string().max(20_000),
  seed: z.int().min(0),
  faults: z.array(
    z.object({
      atMs: z.number().min(0),
      durationMs: z
        .number()
        .positive()
        .nullable()
        .transform((ms) => ms ?? Number.POSITIVE_INFINITY),
      effect: faultEffectSchema,
    }),
  ),
  seconds: z.number().positive().optional(),
});
