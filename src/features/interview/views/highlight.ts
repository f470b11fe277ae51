import { compact } from 'es-toolkit';
import type { Button } from '../../../chat/index.ts';

/** Lists the buttons that apply, with the first as the primary one. */
export const highlightFirst = (...list: readonly (Button | false | undefined)[]): Button[] =>
  compact(list).map((button, i) => (i === 0 ? { ...button, style: 'primary' } : button));
