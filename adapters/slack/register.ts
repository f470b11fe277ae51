import { getSlackErrorCode, type SlackWebClient } from './api.ts';

/**
 * The OAuth scopes from manifest.yaml, each with its purpose. Slack has no API for registering commands with
 * a bot token, so the manifest does that, and startup checks that it was applied.
 */
export const REQUIRED_SLACK_SCOPES: Readonly<Record<string, string>> = {
  'app_mentions:read': 'respond to mentions, including in threads',
  'channels:history':
    'find the daily question after a crash, and read replies in threads that Quorum started',
  'channels:read': 'check who created a channel and whether Quorum can post in it',
  'chat:write': 'send messages',
  'chat:write.public': 'reply in public channels without being invited',
  commands: 'provide the /quorum command',
  'files:read':
    'read files submitted through forms or sent in interviews, and check when an uploaded image is ready',
  'files:write': 'upload diagrams and charts',
  'groups:history': 'do the same as channels:history in private channels that Quorum is invited to',
  'groups:read': 'do the same as channels:read in private channels that Quorum is invited to',
  'im:history': 'read direct messages sent to Quorum',
  'im:write': 'send direct messages',
  'users:read': 'look up names, time zones, languages, and workspace admins',
};

export const findMissingScopes = (granted: readonly string[]) =>
  Object.keys(REQUIRED_SLACK_SCOPES).filter((scope) => !granted.includes(scope));

export const SUBSCRIBED_SLACK_EVENTS: readonly string[] = [
  'app_home_opened',
  'app_mention',
  'member_joined_channel',
  'message.channels',
  'message.groups',
  'message.im',
  'app_uninstalled',
  'tokens_revoked',
];

/** The bot and workspace that a token belongs to. */
export interface SlackBotIdentity {
  /** The workspace's id. */
  readonly workspaceId: string;
  readonly userId: string;
  readonly botId: string;
  /** The name used to mention the bot. */
  readonly name: string;
  /** The required scopes that the token was not granted. */
  readonly missingScopes: readonly string[];
}

/**
 * Verifies the bot token and returns the bot's identity.
 *
 * @throws Error with a one-line message that names the variable, if the token is rejected.
 */
export async function authenticateSlackBot(client: SlackWebClient): Promise<SlackBotIdentity> {
  try {
    const auth = await client.auth.test();
    const granted = auth.response_metadata?.scopes;
    return {
      workspaceId: auth.team_id ?? '',
      userId: auth.user_id ?? '',
      botId: auth.bot_id ?? '',
      name: auth.user ?? 'quorum',
      missingScopes: granted === undefined ? [] : findMissingScopes(granted),
    };
  } catch (error) {
    const code = getSlackErrorCode(error);
    throw new Error(
      code === undefined
        ? `Could not reach Slack to sign in: ${error instanceof Error ? error.message : String(error)}`
        : `Slack rejected SLACK_BOT_TOKEN (${code}). It must be the installed app's Bot User OAuth Token, which begins with xoxb-`,
      { cause: error },
    );
  }
}

/** Builds the one-line startup error for an app token that could not be verified. */
export function createAppTokenError(error: unknown): Error {
  const code = getSlackErrorCode(error);
  return new Error(
    code === undefined
      ? `Could not connect to Slack in Socket Mode: ${error instanceof Error ? error.message : String(error)}`
      : `Slack rejected SLACK_APP_TOKEN (${code}). It must be an app-level token (xapp-) with the connections:write scope, and the app must have Socket Mode turned on`,
  );
}
