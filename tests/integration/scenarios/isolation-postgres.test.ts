import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import scenario from '../../../scenarios/isolation/scenario.ts';
import {
  createTestDatabase,
  isPostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
  type TestDatabase,
} from '../../support/database/postgres.ts';
import {
  connectToPostgres,
  generateInterleaving,
  getPresetInterleaving,
  observeSimulation,
  POSTGRES_LEVELS,
} from '../../support/simulation/isolation.ts';

/** Seed 5 has a race between two waiters. `npm run bench -- isolation` compares hundreds more. */
const RANDOM_SEEDS = [1, 2, 3, 4, 6, 7, 8];

describe.skipIf(isPostgresUnavailable)(`the isolation scenario (${POSTGRES_REQUIRED_MESSAGE})`, () => {
  let database: TestDatabase;
  let postgres: Awaited<ReturnType<typeof connectToPostgres>>;
  beforeAll(async () => {
    database = await createTestDatabase({ empty: true });
    postgres = await connectToPostgres(database.url);
  });
  afterAll(async () => {
    await postgres?.close();
    await database?.drop();
  });

  it.each(
    POSTGRES_LEVELS.flatMap((level) => [
      ...Object.keys(scenario.presets).map((preset) => getPresetInterleaving(preset, level)),
      ...RANDOM_SEEDS.map((seed) => generateInterleaving(seed, level)),
    ]),
  )('has the same reads, waits and aborts as PostgreSQL: $name at $level', async (interleaving) => {
    const { observation, senders, hasRace } = observeSimulation(interleaving);
    expect(hasRace).toBe(false);
    expect(await postgres.observe(interleaving, senders)).toEqual(observation);
  });

  it('differs at read uncommitted, which PostgreSQL runs as read committed', async () => {
    const dirty = getPresetInterleaving('dirty-read', 'read-uncommitted');
    const { observation, senders } = observeSimulation(dirty);
    const real = await postgres.observe(dirty, senders);
    expect(real).not.toEqual(observation);
    expect(real).toEqual(observeSimulation({ ...dirty, level: 'read-committed' }).observation);
  });
});
