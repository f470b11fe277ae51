import { expect, it, onTestFinished } from 'vitest';
import { openStore } from '../../../../src/app/store/index.ts';
import { createQuestionGeneratorRegistry } from '../../../../src/content/questions/generated.ts';
import { createWorkerQuestionGenerator } from '../../../../src/content/questions/jobs.ts';
import { generateRoundPuzzle } from '../../../../src/features/rounds/make-puzzle.ts';
import { allScenarios, createGroupMember } from '../../../support/group.ts';
import {
  createTestDatabase,
  isPostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/postgres.ts';
import { createFakeWorkers } from '../../../support/workers.ts';

it.for(['SQLite', 'Postgres'])(
  "counts a round's question as seen by its players and their workspace on %s",
  async (engine, { skip }) => {
    skip(engine === 'Postgres' && isPostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
    const database = engine === 'Postgres' ? await createTestDatabase() : undefined;
    const store = await openStore(database?.url ?? 'file::memory:');
    onTestFinished(async () => {
      await store.close();
      await database?.drop();
    });
    const { user, channelRef } = createGroupMember('Ana');
    const { id } = await store.learners.getOrCreate(user, 0);
    const puzzle = generateRoundPuzzle({ kind: 'next', subject: 'lock', seed: 1 }, allScenarios);
    await store.rounds.create({ channelRef, puzzle, event: 'e', at: 10, closesAt: 20 }, id);

    const [seenId] = await store.exams.listSeenQuestions(id, 'slack:elsewhere', 10);
    expect(
      (
        await createQuestionGeneratorRegistry(
          allScenarios,
          createWorkerQuestionGenerator(createFakeWorkers(allScenarios)),
        ).getQuestion(seenId!)
      )?.prompt,
    ).toBe(puzzle.prompt);
    expect(await store.exams.listSeenQuestions(id + 1, 'slack:T1', 10)).toEqual([seenId]);
    expect(await store.exams.listSeenQuestions(id + 1, 'slack:T', 10)).toEqual([]);
    expect(await store.exams.listSeenQuestions(id, 'slack:T1', 11)).toEqual([]);
  },
);
