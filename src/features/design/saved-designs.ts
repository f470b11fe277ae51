/** Lists what a learner saved before every design belonged to a problem, for chat and the web app. */
import { truncateAtWord } from '@quorum/util';
import { uniqBy } from 'es-toolkit/array';
import { isRetiredDraftName } from '../../lib/drafts.ts';
import type { SavedDesignsApi } from './api.ts';
import type { DesignContext } from './services.ts';

/** A design can have 20,000 characters, so this bounds the memory of a request. `/privacy export` has them all. */
export const MAX_LOADED_RUNS = 500;
/** Slack's limit for the label of a select's option. */
const MAX_TITLE_LENGTH = 75;

export async function listSavedDesigns({
  store,
  learner,
}: DesignContext): Promise<SavedDesignsApi['design/list']['output']> {
  const runs = await store.designs.listRuns(learner.id, MAX_LOADED_RUNS);
  return {
    // Each fault saved the same text under another id.
    saved: uniqBy(runs, ({ text }) => text).map(({ id, text, at }) => ({
      id,
      title: truncateAtWord(/[^\s#].*/.exec(text)?.[0] ?? 'Untitled', MAX_TITLE_LENGTH),
      ranAt: at,
    })),
    draftNames: (await store.drafts.listNames(learner.id)).filter(isRetiredDraftName),
  };
}
