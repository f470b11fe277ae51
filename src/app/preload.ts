import { getProblemCatalog } from '../content/problems/index.ts';
import { listPuzzles } from '../content/puzzles.ts';
import { listUnits } from '../content/syllabus.ts';
import { getGlossary } from '../features/course/index.ts';
import { listBreakItTasks } from '../grader/break-tasks.ts';
import { loadCities } from '../lib/time/places.ts';
import type { AppServices } from './services.ts';

/**
 * Loads the content that would block the main thread for too long if a request were the first to need it. Everything
 * else loads on first use in small steps, such as one rubric or ten passages of the search index.
 */
export function preloadContent(services: AppServices): void {
  getGlossary(services);
  listBreakItTasks(services.scenarios);
  listPuzzles();
  listUnits();
  loadCities();
  // The first rubric takes twice as long as the others, because it also compiles their parser.
  void getProblemCatalog().problems[0]?.rubric;
}
