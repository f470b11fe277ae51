/** Saves and loads designs by short id for the buttons and forms that refer to one. */
import type { DesignContext } from './services.ts';

type SavedDesignContext = Pick<DesignContext, 'learner'> & {
  readonly store: Pick<DesignContext['store'], 'designs'>;
};

/** Saves a design's text for the current learner and returns its id. */
export const saveDesign = (text: string, { store, learner }: SavedDesignContext): Promise<string> =>
  store.designs.save(text, learner.id);

/** Loads a design that the current learner has saved. Its id alone gives nobody access. */
export async function loadOwnDesign(
  id: string,
  { store, learner }: SavedDesignContext,
): Promise<string | undefined> {
  return (await store.designs.listIds(learner.id)).includes(id) ? store.designs.get(id) : undefined;
}
