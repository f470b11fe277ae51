/** Implements `SavedDesignsApi`. */
import * as z from 'zod';
import { allowAll } from '../../../bot/command.ts';
import { defineEndpoints } from '../../../bot/endpoints.ts';
import { describeDesignFault } from '../../../load-simulator/model/fault-description.ts';
import type { SavedDesignsApi } from '../api.ts';
import { listSavedDesigns } from '../saved-designs.ts';
import type { DesignServices } from '../services.ts';

export const designEndpoints = defineEndpoints<SavedDesignsApi, DesignServices>({
  'design/open': {
    input: z.object({ id: z.string().max(200) }),
    policy: allowAll,
    async run({ id }, { store }) {
      const saved = await store.designs.getRun(id);
      return { design: saved && { text: saved.text, faults: saved.faults.map(describeDesignFault) } };
    },
  },
  'design/list': {
    input: z.object({}),
    policy: allowAll,
    run: (_input, context) => listSavedDesigns(context),
  },
});
