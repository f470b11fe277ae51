import type { App, Context } from '@slack/bolt';
import type { Bot } from '../../src/chat/adapter.ts';
import {
  decodeAction,
  decodeCommand,
  decodeHome,
  decodeMention,
  decodeMessage,
  decodeSubmit,
  type Heard,
} from './decode.ts';
import type { modal } from './form.ts';
import type { Workspaces } from './workspace.ts';

export type FormResponse =
  | { readonly response_action: 'update'; readonly view: ReturnType<typeof modal> }
  | { readonly response_action: 'errors'; readonly errors: Record<string, string> };

export type Take = (
  heard: Heard | undefined,
  ack: (response?: FormResponse) => Promise<void>,
) => Promise<void>;

/**
 * The workspace whose installation a delivery is for, as Bolt has worked it out. In a shared channel the team that an
 * event or a form names may be the other side's (https://github.com/slackapi/bolt-js/issues/687, /1614).
 */
const spaceOf = (context: Context) => context.teamId ?? '';

/**
 * Where two sides of a shared channel have the bot, what is said there is delivered for one of them, whichever was
 * spoken to (https://github.com/slackapi/bolt-js/issues/2008): it may be meant for any that it names.
 */
const sidesOf = (context: Context, body: { readonly team_id: string }, event: object) =>
  new Set([spaceOf(context), body.team_id, ...('team' in event ? [String(event.team)] : [])]);

const WHICH =
  'Several workspaces have Quorum in this channel, and Slack did not say whose you mean. Buttons and `/quorum` always reach the right one.';

/** Every kind of delivery is decoded and handed to `take`. */
export function listen(app: App, bot: Bot, workspaces: Workspaces, take: Take): void {
  acknowledgeLate(app);
  app.command(/^\//, ({ body, ack }) => take(decodeCommand(body), () => ack()));
  app.event('app_mention', async ({ event, body, context }) => {
    for (const space of sidesOf(context, body, event)) {
      const me = (await workspaces.get(space))?.me;
      if (!me || event.user === me.user || !event.text.includes(`<@${me.user}`)) continue;
      const heard = decodeMention(event, space, me.user);
      // It would else overtake what was written before it.
      if (heard?.incoming.place.thread) await bot.listens(heard.incoming.place);
      return take(heard, context.acknowledge);
    }
    const workspace = body.is_ext_shared_channel ? await workspaces.get(spaceOf(context)) : undefined;
    const heard = workspace && !event.bot_id && decodeMention(event, spaceOf(context), workspace.me.user);
    await context.acknowledge();
    if (heard) await workspace.answers.tell(heard, WHICH);
  });
  app.event('message', async ({ event, body, context }) => {
    // Most of what is said in a workspace is none of the bot's business, and costs no look into the store.
    if (event.channel_type !== 'im' && !('thread_ts' in event)) return;
    for (const space of sidesOf(context, body, event)) {
      const me = (await workspaces.get(space))?.me;
      const heard = me && decodeMessage(event, space, me.user);
      if (heard && (!heard.overheard || (await bot.listens(heard.incoming.place))))
        return take(heard, context.acknowledge);
    }
  });
  app.event('app_home_opened', ({ event, body, context }) =>
    take(decodeHome(event, spaceOf(context), body.event_id), context.acknowledge),
  );
  app.action({ type: 'block_actions' }, ({ body, ack, context }) =>
    take(decodeAction(body, spaceOf(context)), () => ack()),
  );
  app.view({ type: 'view_submission' }, ({ body, ack, context }) =>
    take(body.type === 'view_submission' ? decodeSubmit(body, spaceOf(context)) : undefined, (response) =>
      response ? ack(response) : ack(),
    ),
  );
  app.event('app_uninstalled', ({ body }) => workspaces.revoked(body.team_id, body.event_time * 1000));
  app.event('tokens_revoked', async ({ event, body }) => {
    if (event.tokens.bot?.length) await workspaces.revoked(body.team_id, body.event_time * 1000);
  });
}

/** Bolt acknowledges an event before it passes it on; ours is written down first, and comes again where that fails. */
function acknowledgeLate(app: App): void {
  const passOn = app.processEvent.bind(app);
  app.processEvent = async (event) => {
    if (event.body.type !== 'event_callback') return passOn(event);
    let acknowledged: Promise<void> | undefined;
    const acknowledge = () => (acknowledged ??= event.ack());
    const customProperties = { ...event.customProperties, acknowledge };
    await passOn({ ...event, ack: async () => undefined, customProperties });
    // there was nothing to answer
    await acknowledge();
  };
  // The receiver logs it.
  app.error((error) => Promise.reject(error));
}
