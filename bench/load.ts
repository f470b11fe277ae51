import type { Row } from './row.ts';
import { fromTests } from './sources.ts';

type Part = () => Promise<Row[]>;
const figures = () => fromTests<Record<'rate' | 'servers' | 'engines', Part>>('load/figures.ts');

/** The parts of `load`, each of which can be named alone. Linux only. */
export const load: Readonly<Record<string, Part>> = {
  'load-rate': async () => (await figures()).rate(),
  'load-starved': async () => (await fromTests<{ starved: Part }>('load/starved.ts')).starved(),
  'load-servers': async () => (await figures()).servers(),
  'load-engines': async () => [
    ...(await (await figures()).engines()),
    ...(await (await import('./engines.ts')).benchEngines()),
  ],
  'load-posts': async () => (await fromTests<{ posts: Part }>('load/posts.ts')).posts(),
};
