/**
 * Loads the bot's identity before any shard connects, and turns Discord's fatal errors into messages for the
 * operator.
 */
import {
  type APIApplication,
  type APIGatewayBotInfo,
  type APIUser,
  ApplicationFlags,
  DiscordAPIError,
  type REST,
  Routes,
} from 'discord.js';

const MESSAGE_CONTENT_FLAGS =
  ApplicationFlags.GatewayMessageContent | ApplicationFlags.GatewayMessageContentLimited;

export interface DiscordApplication {
  readonly id: string;
  readonly botUserId: string;
  readonly botName: string;
  /**
   * Reading ordinary messages requires the privileged Message Content intent. Requesting it without approval
   * closes the connection with code 4014, and it can be revoked while the bot runs. See
   * https://docs.discord.com/developers/events/gateway#privileged-intents.
   */
  readonly messageContentIntent: { canReadMessages: boolean };
  readonly gatewayInformation: APIGatewayBotInfo;
  /** Fetches a fresh copy of the gateway information. */
  fetchGatewayInfo(): Promise<APIGatewayBotInfo>;
}

/** @throws Error with a one-line message if the token is rejected or the API is unreachable. */
export async function fetchDiscordApplication(rest: REST): Promise<DiscordApplication> {
  const fetchGatewayInfo = () => rest.get(Routes.gatewayBot()) as Promise<APIGatewayBotInfo>;
  try {
    const [{ id, flags }, user, gatewayInformation] = await Promise.all([
      rest.get(Routes.currentApplication()) as Promise<APIApplication>,
      rest.get(Routes.user()) as Promise<APIUser>,
      fetchGatewayInfo(),
    ]);
    return {
      id,
      botUserId: user.id,
      botName: user.username,
      messageContentIntent: { canReadMessages: (flags & MESSAGE_CONTENT_FLAGS) !== 0 },
      gatewayInformation,
      fetchGatewayInfo,
    };
  } catch (error) {
    if (error instanceof DiscordAPIError)
      throw error.status === 401 ? getFatalGatewayCloseError(4004) : error;
    const { code, message } = error as NodeJS.ErrnoException;
    throw new Error(`Discord cannot be reached at ${rest.options.api} (${code ?? message}).`, {
      cause: error,
    });
  }
}

/** @throws Error if Discord gives no clear answer. */
export const isDiscordTokenRejected = (rest: REST): Promise<boolean> =>
  rest.get(Routes.user()).then(
    () => false,
    (error: unknown) => (error instanceof DiscordAPIError && error.status === 401) || Promise.reject(error),
  );

/**
 * Checks whether an error from `fetchDiscordApplication` may resolve without a configuration change.
 *
 * @param apiUrl A custom API URL. If nothing is listening there, that counts as a misconfiguration.
 */
export function isDiscordOutage(error: unknown, apiUrl?: string): boolean {
  const cause = (error as Error).cause as NodeJS.ErrnoException | undefined;
  return cause !== undefined && !(apiUrl && /^(?:ECONNREFUSED|ENOTFOUND)$/.test(cause.code ?? ''));
}

/**
 * Returns the error for a fatal gateway close code, or undefined if reconnecting may help. See
 * https://docs.discord.com/developers/topics/opcodes-and-status-codes#gateway-gateway-close-event-codes.
 */
export function getFatalGatewayCloseError(code: number): Error | undefined {
  if (code === 4004)
    return new Error(
      'Discord rejected DISCORD_TOKEN. Get a new token in the developer portal under “Bot” > “Reset Token”.',
    );
  if (code === 4010)
    return new Error('Discord rejected DISCORD_SHARDS. Use `auto` or a range such as `0-3/16`.');
  if (code === 4011)
    return new Error(
      'DISCORD_SHARDS has too few shards. Discord allows 2,500 servers per shard. Stop all processes, then restart with `auto` or a higher total.',
    );
  return code >= 4012 && code <= 4014
    ? new Error(`Discord closed the connection permanently (code ${code}).`)
    : undefined;
}
