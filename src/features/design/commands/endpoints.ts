/** Implements `SavedDesignsApi`. */
import { truncateAtWord } from '@quorum/util';
import { uniqBy } from 'es-toolkit/array';
import { z } from 'zod';
import { allowAll } from '../../../bot/command.ts';
import { defineEndpoints } from '../../../bot/endpoints.ts';
import { describeDesignFault } from '../../../design/model/fault-description.ts';
import { isRetiredDraftName } from '../../../lib/drafts.ts';
import type { SavedDesignsApi } from '../api.ts';
import type { DesignServices } from '../services.ts';

/** Older designs still open by their ids, and `/privacy export` has them all. */
const MAX_LISTED_RUNS = 200;
const MAX_TITLE_LENGTH = 80;

export const designEndpoints = defineEndpoints<SavedDesignsApi, DesignServices>({
  'design/open': {
    input: z.object({ id: z.string().max(200) }),
    policy: allowAll,
    async run({ id }, { store }) {
      const saved = await store.designs.get(id);
      return { design: saved && { text: saved.text, faults: saved.faults.map(describeDesignFault) } };
    },
  },
  'design/list': {
    input: z.object({}),
    policy: allowAll,
    async run(_input, { store, learner }) {
      const runs = await store.designs.listRuns(learner.id, MAX_LISTED_RUNS);
      return {
        // Each fault saved the same text under another id.
        saved: uniqBy(runs, ({ text }) => text).map(({ id, text, at }) => ({
          id,
          title: truncateAtWord(/[^\s#].*/.exec(text)?.[0] ?? 'Untitled', MAX_TITLE_LENGTH),
          ranAt: at,
        })),
        draftNames: (await store.drafts.listNames(learner.id)).filter(isRetiredDraftName),
      };
    },
  },
});
