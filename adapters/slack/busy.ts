import type { Busy } from '../../src/chat/inbox.ts';
import type { Heard } from './decode.ts';
import type { FormResponse } from './listen.ts';
import type { Workspaces } from './workspace.ts';

/** @throws Error where the person cannot be told: unacknowledged, a command shows as failed and an event comes again */
export async function sayBusy(
  busy: Busy,
  heard: Heard,
  workspaces: Workspaces,
  acknowledge: (response?: FormResponse) => Promise<void>,
): Promise<void> {
  const { incoming, surface } = heard;
  // App Home goes on showing what it showed.
  if (incoming.kind === 'home') return acknowledge();
  const [field] = incoming.kind === 'submit' ? Object.keys({ ...incoming.fields, ...surface.files }) : [];
  // The form stays open with all that is in it: https://docs.slack.dev/surfaces/modals#displaying_errors
  if (field !== undefined)
    return acknowledge({
      response_action: 'errors',
      errors: { [field]: `${busy.why} Please send it again in a minute.` },
    });
  // Acknowledged afterwards: nothing is written down, so nothing may be owed.
  const told = await busy.tell(async (words) =>
    (await workspaces.get(incoming.place.space))?.answers.tell(heard, words),
  );
  if (!told) throw new Error('too busy to say so');
  await acknowledge();
}
