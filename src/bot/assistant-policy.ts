/**
 * What an AI assistant may do for its member: everything that the member may, except what is listed here. Anything that
 * an assistant reads can steer it, and it can answer in the member's place. How replies are presented to it is a matter
 * for `PLATFORM_TRAITS`.
 */
import { isAssistantId } from '../chat/assistant-tokens.ts';
import { type AuthorizationPolicy, PermissionError, type RequestContext, UserError } from './command.ts';

interface Restriction {
  /** True if an assistant that runs `quorum mcp` is exempt. It has no token, and holds the whole database anyway. */
  readonly isOnlyForTokens?: true;
  readonly message?: string;
}

const RESTRICTIONS = {
  /** Exporting, erasing or linking the account, creating a token, and revoking a certificate. */
  'manage-account': { isOnlyForTokens: true },
  /** Choosing whether others see the member's progress, rank or name. */
  'change-privacy': { isOnlyForTokens: true },
  /** The name on it becomes public, and can be changed only a few times. */
  'issue-certificate': {
    isOnlyForTokens: true,
    message: 'Please enter the name for your certificate in the web app, Discord or Slack.',
  },
  'take-knowledge-exam': {
    isOnlyForTokens: true,
    message: 'The exam counts toward a certificate, so please take it in the web app, Discord or Slack.',
  },
  'take-design-exam': {
    message:
      'The design exam counts toward a certificate, so it takes no design from an assistant. Take it in the web app, Discord or Slack. This didn’t use up your attempt.',
  },
  'answer-channel-question': {
    message:
      'This counts toward your group’s leaderboard, so an assistant can’t send it. Use `/daily` in the channel.',
  },
  /** Reading what teammates wrote for their channel, or writing to them. */
  'join-discussion': {},
  /** Posting a private reply or result under the member's name. */
  'share-in-channel': {},
  /** Having a design or a puzzle count as the member's own work. An assistant's is judged and kept, but marked. */
  compete: {},
  /** A story goes to a model only when its author tells it in a round. */
  'use-saved-stories': {
    message:
      'Your saved stories are private, even from your assistant. Open My stories in the web app, Discord or Slack.',
  },
  /** A focus is in the member's own words, and goes to a model only when they share it with an interview. */
  'use-focus': {
    message: 'Your focus is private until you share it. Set it or share it in the web app, Discord or Slack.',
  },
  /** An assistant writes its own answers and translations. */
  'use-language-model': {},
} satisfies Record<string, Restriction>;

const DEFAULT_MESSAGE =
  'An assistant can’t do this for you. Please use the web app, Discord or Slack instead.';

type RestrictedActivity = keyof typeof RESTRICTIONS;
type Sender = Pick<RequestContext, 'user' | 'channelRef'>;

const isAssistant = ({ channelRef }: Sender): boolean => channelRef.platform === 'mcp';

/** Whether this policy lets the request's sender do something. It never restricts a person. */
export function canSender(activity: RestrictedActivity, sender: Sender): boolean {
  const { isOnlyForTokens }: Restriction = RESTRICTIONS[activity];
  return !(isOnlyForTokens ? isAssistantId(sender.user.id) : isAssistant(sender));
}

/** @throws UserError unless `canSender` allows it. */
export function assertSenderCan(activity: RestrictedActivity, sender: Sender): void {
  const { message = DEFAULT_MESSAGE }: Restriction = RESTRICTIONS[activity];
  if (!canSender(activity, sender)) throw new UserError(message);
}

/** Guards the tools with which an assistant conducts an interview or translates a design. */
export const assistantsOnlyPolicy: AuthorizationPolicy<unknown, unknown> = {
  audienceDescription: 'an MCP assistant',
  check(_input, context) {
    if (!isAssistant(context)) throw new PermissionError('This is available only to an MCP assistant.');
  },
};
