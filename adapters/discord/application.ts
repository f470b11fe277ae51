/** Who the bot is to Discord, asked before any shard connects, and Discord's refusals in words for who starts it. */
import {
  type APIApplication,
  type APIGatewayBotInfo,
  type APIUser,
  ApplicationFlags,
  DiscordAPIError,
  type REST,
  Routes,
} from 'discord.js';

const GRANTED = ApplicationFlags.GatewayMessageContent | ApplicationFlags.GatewayMessageContentLimited;

export interface Application {
  readonly id: string;
  /** the bot's own user id */
  readonly me: string;
  /**
   * Plain messages can be read only with the privileged Message Content intent. Asking for it where it is not granted ends the
   * connection (4014), and it can be withdrawn while the bot runs:
   * https://docs.discord.com/developers/events/gateway#privileged-intents
   */
  readonly intent: { reads: boolean };
  readonly gatewayInformation: APIGatewayBotInfo;
  /** the same, asked anew */
  information(): Promise<APIGatewayBotInfo>;
}

/** @throws Error in one line that names the token or the address */
export async function applicationOf(rest: REST): Promise<Application> {
  const information = () => rest.get(Routes.gatewayBot()) as Promise<APIGatewayBotInfo>;
  try {
    const [{ id, flags }, user, gatewayInformation] = await Promise.all([
      rest.get(Routes.currentApplication()) as Promise<APIApplication>,
      rest.get(Routes.user()) as Promise<APIUser>,
      information(),
    ]);
    return { id, me: user.id, intent: { reads: (flags & GRANTED) !== 0 }, gatewayInformation, information };
  } catch (error) {
    if (error instanceof DiscordAPIError) throw error.status === 401 ? refusal(4004) : error;
    const { code, message } = error as NodeJS.ErrnoException;
    throw new Error(`Discord cannot be reached at ${rest.options.api} (${code ?? message}).`, {
      cause: error,
    });
  }
}

/**
 * Whether what `applicationOf` threw may go by without anybody changing a setting.
 * @param apiUrl where one was set and nothing is there, it is taken for a mistake
 */
export function isOutage(error: unknown, apiUrl?: string): boolean {
  const cause = (error as Error).cause as NodeJS.ErrnoException | undefined;
  return cause !== undefined && !(apiUrl && /^(?:ECONNREFUSED|ENOTFOUND)$/.test(cause.code ?? ''));
}

/**
 * Undefined where connecting again may help:
 * https://docs.discord.com/developers/topics/opcodes-and-status-codes#gateway-gateway-close-event-codes
 */
export function refusal(code: number): Error | undefined {
  if (code === 4004)
    return new Error(
      'DISCORD_TOKEN is not accepted by Discord. Copy it again from your application, page “Bot”, “Reset Token”.',
    );
  if (code === 4010)
    return new Error('DISCORD_SHARDS is not accepted by Discord: give `auto`, or shards such as `0-3/16`.');
  if (code === 4011)
    return new Error(
      'DISCORD_SHARDS counts too few: Discord allows 2,500 servers a shard. Stop all processes, then start with `auto` or a higher total.',
    );
  return code >= 4012 && code <= 4014
    ? new Error(`Discord closed the connection for good (code ${code}).`)
    : undefined;
}
