/** What a test sees of a chat, whichever platform it is on. */

import type { PlatformAdapter } from '../../../src/chat/adapter.ts';

/** A chat platform as its users see it. */
export interface TestChat {
  readonly adapter: PlatformAdapter;
  person(name: string): TestChatUser;
  close(): Promise<void>;
}

export interface TestChatUser {
  /** Types a slash command, such as `/echo hello loud=on`, in the main channel. */
  command(line: string): Promise<void>;
  press(message: VisibleMessage, label: string): Promise<void>;
  choose(message: VisibleMessage, values: readonly string[]): Promise<void>;
  /** Returns the form that the user has open, if any. */
  getOpenForm(): Promise<
    { readonly title: string; readonly about: string; readonly fields: readonly string[] } | undefined
  >;
  submit(
    fields: Readonly<Record<string, string>>,
    files?: Readonly<Record<string, TestUpload>>,
  ): Promise<void>;
  /** Mentions the bot, as in `@quorum hint`, in the main channel or the given thread. */
  mention(content: string, thread?: string): Promise<void>;
  /** Writes in a thread without a mention. Absent if the platform does not let the bot read such messages. */
  writeInThread?(content: string, thread: string): Promise<void>;
  /** Answers a confirmation dialog, which only the web app has. */
  confirm?(question: string, label: string): Promise<void>;
  /** Clicks the suggestion with this text in the welcome panel, which only the web app has. */
  pressWelcome?(text: string): Promise<void>;
  /** Delivers the user's last event again, as a platform does when it misses an acknowledgment. */
  redeliver?(): Promise<void>;
  /**
   * Waits up to a minute until `isDone` accepts the bot messages visible to this user, and returns them
   * oldest first.
   *
   * @throws Error that lists what the user sees, if the time runs out.
   */
  waitForMessages(
    isDone: (messages: readonly VisibleMessage[]) => boolean,
  ): Promise<readonly VisibleMessage[]>;
}

/** A file that a test user uploads. */
export interface TestUpload {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** Overrides the size in bytes that the platform reports, to simulate a wrong one. */
  readonly size?: number;
}

export const createUpload = (name: string, content: string | Uint8Array): TestUpload => ({
  name,
  bytes: typeof content === 'string' ? new TextEncoder().encode(content) : content,
});

export interface VisibleMessage {
  readonly id: string;
  /** All text of the message, including headings, code and footnotes. */
  readonly text: string;
  readonly private: boolean;
  readonly images: readonly { readonly name: string; readonly alt: string; readonly bytes: Uint8Array }[];
  readonly buttons: readonly string[];
  readonly options: readonly string[];
  /** The id of the thread that contains the message. */
  readonly thread?: string;
  readonly edited: boolean;
  /** On Discord and Slack, the IDs of the users and roles whom it notified when it was posted. Edits add none. */
  readonly notified?: readonly string[];
}
