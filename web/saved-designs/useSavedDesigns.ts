import { isRetiredDraftName } from '../../src/lib/drafts.ts';
import { designApi } from '../design/api.ts';
import { listLocalDraftNames } from '../lib/draft-sync.ts';
import { useUserId } from '../lib/session.ts';

/** Lists the user's read-only designs and drafts, including the drafts that never left this browser. */
export function useSavedDesigns() {
  const query = designApi.useQuery('design/list', {});
  const { saved = [], draftNames = [] } = query.data ?? {};
  const localNames = listLocalDraftNames(useUserId()).filter(isRetiredDraftName);
  return { query, saved, draftNames: [...new Set([...draftNames, ...localNames])].sort() };
}
