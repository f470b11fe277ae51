/**
 * Connecting an AI assistant to the running server. A member's token makes the assistant one more account of their
 * learner. Like a guest, it has a workspace of its own, no shared channels and no administrator rights.
 */
import type { ChannelRef, ChatUser, NamedUser } from './index.ts';

/** The MCP endpoint, relative to the web app's root. */
export const MCP_PATH = 'mcp';

/** Whether a user id belongs to an assistant that connects with a token. Its rights follow from the id alone. */
export const isAssistantId = (id: string): boolean => /^assistant-[0-9a-f]{16}$/.test(id);

export const toAssistantUser = ({ id, name }: NamedUser): ChatUser => ({
  platform: 'mcp',
  workspaceId: `@${id}`,
  id,
  name,
});

export interface AssistantTokens {
  /** The address of the MCP endpoint. It is a loopback address unless `PUBLIC_URL` is set. */
  readonly url: string;
  /** Returns a new token, which replaces the learner's earlier one. Only its hash is kept. */
  create(learner: number, user: ChatUser, channelRef: ChannelRef): Promise<string>;
  /**
   * Resolves to undefined for a token that is forged, replaced or revoked, without saying which. Once an hour, it checks
   * that the owner is still in their workspace, and revokes the token if not.
   */
  authenticateOrRevoke(token: string): Promise<NamedUser | undefined>;
}

/** A request to the MCP endpoint that has passed the web server's checks. */
export interface AssistantRequest {
  readonly request: Request;
  /** The parsed JSON. The request's own body has been consumed. */
  readonly body: object;
  readonly assistant: NamedUser;
  readonly networkId: string;
  /** Checks the token again, for a call that has had to wait for its turn. */
  isAuthorized(): Promise<boolean>;
}

/** Returns one line to paste for each common client. */
export function listClientSetups(url: string, token: string): { label: string; text: string }[] {
  const Authorization = `Bearer ${token}`;
  const server = { url, headers: { Authorization } };
  return [
    {
      label: 'Claude Code (run in a terminal)',
      text: `claude mcp add --transport http quorum ${url} --header "Authorization: ${Authorization}"`,
    },
    { label: 'Cursor (add to mcp.json)', text: JSON.stringify({ mcpServers: { quorum: server } }) },
    {
      label: 'VS Code (add to mcp.json)',
      text: JSON.stringify({ servers: { quorum: { type: 'http', ...server } } }),
    },
  ];
}
