/** A Slack workspace that has installed the bot. Nothing is stored about the user who installed it. */
export interface SlackInstallation {
  readonly workspaceId: string;
  /**
   * The bot token, encrypted by the adapter. The ciphertext differs on every write, so it also serves as the
   * row's version.
   */
  readonly token: string;
  /** Identifies the encryption key without revealing anything about it. */
  readonly keyId: string;
  /** The bot's user id in this workspace. `botId` is its id as the sender of messages. */
  readonly botUserId: string;
  readonly botId: string;
  /** The name used to mention the bot. */
  readonly botName: string;
  /** The granted OAuth scopes, separated by commas. */
  readonly scopes: string;
  /** When the bot was last installed, in epoch milliseconds. */
  readonly at: number;
}

/** The storage that the Slack adapter needs for installations. */
export interface SlackInstallationStore {
  get(workspaceId: string): Promise<SlackInstallation | undefined>;
  /** Saves an installation, replacing the workspace's previous one. */
  put(installation: SlackInstallation): Promise<void>;
  /** Deletes an installation only if it is unchanged since it was read, so that a reinstallation survives. */
  remove(expected: SlackInstallation): Promise<void>;
  /** Replaces tokens in one transaction, skipping rows that have changed since they were read. */
  reencrypt(
    changes: readonly {
      readonly expected: SlackInstallation;
      readonly replacement: Pick<SlackInstallation, 'token' | 'keyId'>;
    }[],
  ): Promise<void>;
  /** Returns the number of tokens that each key has encrypted. */
  countByKeyId(): Promise<ReadonlyMap<string, number>>;
  /** Lists the installations encrypted with one key, ordered by workspace id. */
  list(keyId: string, offset: number, limit: number): Promise<readonly SlackInstallation[]>;
}
