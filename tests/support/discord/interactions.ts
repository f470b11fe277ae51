import { InteractionResponseType, InteractionType, MessageFlags } from 'discord.js';
import type { DiscordJson, OpenInteraction, StoredDiscordMessage } from './entities.ts';
import type { DiscordRestCall, DiscordRouteTuple } from './http.ts';
import { type DiscordMessageWriter, validateRequestBody } from './message-writer.ts';
import { checkModal, createInvalidFormError, createNotFoundError, DiscordRejectionError } from './rules.ts';
import type { FakeDiscordState } from './state.ts';

/** See "Followup messages" in Discord's documentation. */
const TOKEN_LIFETIME_MS = 15 * 60_000;
/** Applies where the bot is not a guild member. See "Create Followup Message" in Discord's documentation. */
const MAX_USER_INSTALL_FOLLOW_UPS = 5;

/**
 * Creates the routes for interaction callbacks and follow-ups:
 * https://docs.discord.com/developers/interactions/receiving-and-responding
 */
export function createInteractionRoutes(
  world: FakeDiscordState,
  { edit, create, announce }: DiscordMessageWriter,
): DiscordRouteTuple[] {
  const getInteractionFields = (interaction: OpenInteraction): DiscordJson => ({
    webhook_id: world.application,
    application_id: world.application,
    interaction_metadata: {
      id: interaction.raw.id,
      type: interaction.raw.type,
      user: world.users.get(interaction.person),
      authorizing_integration_owners: interaction.raw.authorizing_integration_owners,
      ...(interaction.raw.type === InteractionType.MessageComponent
        ? { interacted_message_id: interaction.raw.message.id }
        : {}),
      ...(interaction.raw.type === InteractionType.ModalSubmit
        ? {
            triggering_interaction_metadata: {
              id: interaction.raw.id,
              type: InteractionType.ApplicationCommand,
              user: world.users.get(interaction.person),
              authorizing_integration_owners: {},
            },
          }
        : {}),
    },
  });
  /** Returns whether the app is installed only for the user and not for the guild. */
  const isUserInstall = ({ raw }: OpenInteraction) => raw.authorizing_integration_owners[0] === undefined;
  /**
   * Returns the only user who can see a reply, or undefined if it is public. See USE_EXTERNAL_APPS in
   * https://docs.discord.com/developers/topics/permissions
   */
  const getEphemeralViewer = (interaction: OpenInteraction, flags: unknown) =>
    Number(flags ?? 0) & MessageFlags.Ephemeral ||
    (isUserInstall(interaction) && world.guilds.get(interaction.raw.guild_id ?? '')?.blocksExternalApps)
      ? interaction.person
      : undefined;
  const channelOfInteraction = (interaction: OpenInteraction) =>
    world.channels.get(interaction.raw.channel!.id)!;

  const callback = async (call: DiscordRestCall) => {
    const [id, token] = call.params as [string, string];
    const interaction = world.interactions.get(token);
    if (
      !interaction ||
      interaction.raw.id !== id ||
      (!interaction.acked && Date.now() - interaction.at > world.ackTimeoutMs)
    )
      throw createNotFoundError(10062, 'interaction');
    if (interaction.acked)
      throw new DiscordRejectionError(400, 40060, 'Interaction has already been acknowledged.');
    const body = validateRequestBody(
      'POST /interactions/{interaction_id}/{interaction_token}/callback',
      call,
    );
    const type = Number(body.type) as InteractionResponseType;
    const data = (body.data ?? {}) as DiscordJson;
    if (!isCallbackAllowed(interaction, type)) {
      const message = 'This callback type does not answer this interaction.';
      throw createInvalidFormError({ type: { _errors: [{ code: 'BASE_TYPE_CHOICES', message }] } });
    }
    const only = getEphemeralViewer(interaction, data.flags);
    const channel = channelOfInteraction(interaction);
    if (type === InteractionResponseType.ChannelMessageWithSource) {
      interaction.original = (
        await create(channel, call, data, { only, ...getInteractionFields(interaction) })
      ).id;
      interaction.acked = 'message';
    } else if (type === InteractionResponseType.DeferredChannelMessageWithSource) {
      if (Number(data.flags ?? 0) & ~MessageFlags.Ephemeral) {
        const message = 'A deferred reply accepts only the EPHEMERAL flag.';
        throw createInvalidFormError({ flags: { _errors: [{ code: 'BASE_TYPE_CHOICES', message }] } });
      }
      const flags = MessageFlags.Loading;
      const stored = world.addMessage(
        channel,
        world.bot,
        { flags },
        { only, ...getInteractionFields(interaction) },
      );
      announce('MESSAGE_CREATE', stored);
      interaction.original = stored.message.id;
      interaction.acked = 'loading';
    } else if (type === InteractionResponseType.DeferredMessageUpdate) {
      interaction.original = interaction.raw.message!.id;
      interaction.acked = 'update';
    } else if (type === InteractionResponseType.Modal) {
      checkModal(data);
      interaction.modal = data as unknown as OpenInteraction['modal'];
      interaction.acked = 'modal';
    } else {
      interaction.choices = (data.choices ?? []) as OpenInteraction['choices'];
      interaction.acked = 'choices';
    }
    interaction.onAck?.();
    if (call.query.get('with_response') !== 'true') return {};
    const resource = interaction.original
      ? { type, message: world.messages.get(interaction.original)?.message }
      : { type };
    return {
      body: {
        interaction: { id, type: interaction.raw.type, response_message_id: interaction.original },
        resource,
      },
    };
  };

  const requireInteraction = (call: DiscordRestCall): OpenInteraction => {
    const [application, token] = call.params;
    const interaction = world.interactions.get(token!);
    if (
      application !== world.application ||
      !interaction ||
      interaction.expired ||
      Date.now() - interaction.at > TOKEN_LIFETIME_MS
    )
      throw new DiscordRejectionError(401, 50027, 'Invalid Webhook Token');
    if (!interaction.acked || interaction.acked === 'choices') throw createNotFoundError(10015, 'Webhook');
    return interaction;
  };
  const requireFollowUpMessage = (
    call: DiscordRestCall,
  ): { interaction: OpenInteraction; stored: StoredDiscordMessage } => {
    const interaction = requireInteraction(call);
    const id = call.params[2] === '@original' ? interaction.original : call.params[2];
    const stored = id === undefined ? undefined : world.messages.get(id);
    if (!stored) throw createNotFoundError(10008, 'Message');
    return { interaction, stored };
  };
  const finishLoading = (stored: StoredDiscordMessage, call: DiscordRestCall, body: DiscordJson) => {
    const loading = ((stored.message.flags ?? 0) & MessageFlags.Loading) !== 0;
    const done = edit(stored, call, body, loading);
    return done.then((message) => {
      message.flags = (message.flags ?? 0) & ~MessageFlags.Loading;
      return message;
    });
  };

  const followUp = async (call: DiscordRestCall) => {
    const interaction = requireInteraction(call);
    const body = validateRequestBody('POST /webhooks/{webhook_id}/{webhook_token}', call);
    const original = world.messages.get(interaction.original ?? '');
    // The first follow-up to a deferred reply replaces that reply and keeps its visibility.
    if (interaction.acked === 'loading' && original && (original.message.flags ?? 0) & MessageFlags.Loading)
      return { body: await finishLoading(original, call, body) };
    interaction.followUps = (interaction.followUps ?? 0) + 1;
    if (isUserInstall(interaction) && interaction.followUps > MAX_USER_INSTALL_FOLLOW_UPS)
      throw new DiscordRejectionError(
        400,
        40094,
        'This interaction has hit the maximum number of follow up messages',
      );
    const only = getEphemeralViewer(interaction, body.flags);
    return {
      body: await create(channelOfInteraction(interaction), call, body, {
        only,
        ...getInteractionFields(interaction),
      }),
    };
  };

  return [
    ['POST', '/interactions/{}/{}/callback', callback, true],
    ['POST', '/webhooks/{}/{}', followUp, true],
    ['GET', '/webhooks/{}/{}/messages/{}', (c) => ({ body: requireFollowUpMessage(c).stored.message }), true],
    [
      'PATCH',
      '/webhooks/{}/{}/messages/{}',
      async (c) => {
        const { stored } = requireFollowUpMessage(c);
        const body = validateRequestBody(
          'PATCH /webhooks/{webhook_id}/{webhook_token}/messages/{message_id}',
          c,
        );
        return { body: await finishLoading(stored, c, body) };
      },
      true,
    ],
    [
      'DELETE',
      '/webhooks/{}/{}/messages/{}',
      (c) => {
        const { stored } = requireFollowUpMessage(c);
        world.messages.delete(stored.message.id);
        return {};
      },
      true,
    ],
  ];
}

/** https://docs.discord.com/developers/interactions/receiving-and-responding#interaction-response-object-interaction-callback-type */
function isCallbackAllowed({ raw }: OpenInteraction, type: InteractionResponseType): boolean {
  const isAutocomplete = raw.type === InteractionType.ApplicationCommandAutocomplete;
  switch (type) {
    case InteractionResponseType.ApplicationCommandAutocompleteResult:
      return isAutocomplete;
    case InteractionResponseType.Modal:
      return !isAutocomplete && raw.type !== InteractionType.ModalSubmit;
    case InteractionResponseType.DeferredMessageUpdate:
      return !isAutocomplete && 'message' in raw && raw.message !== undefined;
    case InteractionResponseType.ChannelMessageWithSource:
    case InteractionResponseType.DeferredChannelMessageWithSource:
      return !isAutocomplete;
    default:
      return false;
  }
}
