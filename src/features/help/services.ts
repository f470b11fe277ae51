import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly } from '../../bot/read-only.ts';
import type { DailyServices } from '../daily/index.ts';
import type { PracticeServices } from '../practice/index.ts';

/** What this feature needs from the rest of the application. `src/app` provides it. */
export type HelpServices = DailyServices & PracticeServices;

export type HelpViewContext = ReadOnly<RequestContext & HelpServices>;
