import type { LearnerRepository } from '../../infra/db/index.ts';

/**
 * Returns the learner's user ids in the web app. They come from the database because an MCP server process
 * does not run the web app.
 */
export async function listWebUserIds(
  learnerId: number,
  store: { readonly learners: LearnerRepository },
): Promise<readonly string[]> {
  const identities = await store.learners.listIdentities(learnerId);
  return identities.filter(({ platform }) => platform === 'page').map(({ userId }) => userId);
}
