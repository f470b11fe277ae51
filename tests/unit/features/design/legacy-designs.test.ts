import { expect, it } from 'vitest';
import { upgradeDesignRunConfig } from '../../../../src/features/design/store/legacy-designs.ts';
import { designRunConfigSchema } from '../../../../src/load-simulator/model/run-config.ts';

const readStored = (json: string) => designRunConfigSchema.parse(upgradeDesignRunConfig(JSON.parse(json)));

it('reads a run config with faults in its former and its current form', () => {
  const runConfig = readStored(
    '{"seconds":30,"seed":2,"text":"shop: service","trouble":[{"at":1000,"lasts":null,"what":{"component":"shop","do":"slow","factor":10}}]}',
  );
  expect(runConfig).toEqual({
    text: 'shop: service',
    seed: 2,
    seconds: 30,
    faults: [
      {
        atMs: 1000,
        durationMs: Number.POSITIVE_INFINITY,
        effect: { kind: 'slow', component: 'shop', factor: 10 },
      },
    ],
  });
  expect(readStored(JSON.stringify(runConfig))).toEqual(runConfig);
});
