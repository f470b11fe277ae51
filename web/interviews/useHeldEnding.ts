import { useState, useSyncExternalStore } from 'react';

const hasOpenForm = (): boolean => document.querySelector('dialog[open] :is(input, textarea)') !== null;

function subscribeToDialogs(listener: () => void): () => void {
  const observer = new MutationObserver(listener);
  observer.observe(document.body, { subtree: true, attributeFilter: ['open'] });
  return () => observer.disconnect();
}

/** Returns a room's latest state, but holds back its ending while a form is open, which the next screen would remove. */
export function useHeldEnding<Room>(
  latest: Room | undefined,
  isOver: (room: Room) => boolean,
): Room | undefined {
  const isFormOpen = useSyncExternalStore(subscribeToDialogs, hasOpenForm);
  const [shown, setShown] = useState(latest);
  if (isFormOpen && shown && latest && !isOver(shown) && isOver(latest)) return shown;
  if (shown !== latest) setShown(latest);
  return latest;
}
