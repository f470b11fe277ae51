import { IMAGE_NOTE, SLOW_REPLY_NOTE } from '../../../adapters/slack/status.ts';
import type { VisibleMessage } from '../platforms/test-chat.ts';
import type { SlackJson } from './blockkit.ts';
import {
  detectImageType,
  type FakeSlackMessage,
  type FakeSlackUser,
  type FakeSlackWorkspace,
} from './workspace.ts';

/** Returns the bot's messages as Slack's client shows them to a user. */

export function listVisibleMessages(world: FakeSlackWorkspace, user: FakeSlackUser): VisibleMessage[] {
  return world.messages
    .filter((m) => {
      const channel = world.channels.get(m.channel)!;
      if (!m.byBot || m.gone || !channel.members.has(user.id)) return false;
      // These private notes depend on timing, so a test that wants them reads the workspace's messages.
      if (m.only !== undefined && [SLOW_REPLY_NOTE, IMAGE_NOTE].includes(m.text)) return false;
      return m.only === undefined || m.only === user.id;
    })
    .map((m) => toVisibleSlackMessage(world, m));
}

export function toVisibleSlackMessage(world: FakeSlackWorkspace, m: FakeSlackMessage): VisibleMessage {
  const pictures = m.blocks
    .filter((b) => b.type === 'image')
    .map((b) => ({
      file: world.files.get(String((b.slack_file as SlackJson).id))!,
      alt: String(b.alt_text),
    }));
  const shared = m.files
    .map((f) => world.files.get(f)!)
    .filter((f) => detectImageType(f.bytes).startsWith('image/'))
    .map((file) => ({ file, alt: file.alt }));
  const selects = m.blocks.flatMap(
    (b) => [b.element, ...((b.elements as SlackJson[] | undefined) ?? [])] as (SlackJson | undefined)[],
  );
  return {
    id: m.ts,
    text: m.blocks.length > 0 ? getBlockText(m.blocks) : renderMrkdwn(m.text),
    private: m.only !== undefined || world.channels.get(m.channel)!.kind === 'im',
    images: [...pictures, ...shared].map(({ file, alt }) => ({
      name: file.name,
      alt,
      bytes: file.bytes ?? new Uint8Array(),
    })),
    buttons: getButtonLabels(m.blocks),
    options: selects.flatMap((e) =>
      ((e?.options as SlackJson[] | undefined) ?? []).map((o) => String((o.text as SlackJson).text)),
    ),
    ...(m.thread && { thread: m.thread }),
    edited: m.edited,
    notified: m.notified,
  };
}

/** Reads a table as one line for each row. */
const toTableLines = (table: SlackJson): SlackJson[] =>
  (table.rows as { text: string }[][]).map((row) => ({
    text: { type: 'plain_text', text: row.flatMap(({ text }) => text.trim() || []).join(' · ') },
  }));

/** Reads rich text with the marks and mentions of `renderMrkdwn`, so that a test needn't know which format was used. */
const toRichTextLines = (block: SlackJson): SlackJson[] =>
  (block.elements as { elements: SlackJson[] }[]).map(({ elements }) => {
    const pieces = elements.map(({ type, text, style = {}, channel_id, timestamp }) => {
      if (text === undefined) return `MENTION(${type === 'date' ? `!date^${timestamp}` : `#${channel_id}`})`;
      const marks = Object.keys(style as object).map((name) => STYLE_MARKS[name]);
      return [...marks, text, ...marks.toReversed()].join('');
    });
    return { text: { type: 'plain_text', text: pieces.join('') } };
  });
const STYLE_MARKS: Record<string, string> = { bold: '*', italic: '_', strike: '~', code: '`' };

export function getBlockText(blocks: readonly SlackJson[]): string {
  return blocks
    .flatMap((b) =>
      b.type === 'table' ? toTableLines(b) : b.type === 'rich_text' ? toRichTextLines(b) : [b],
    )
    .flatMap(
      (b) =>
        [b.text, ...((b.elements as SlackJson[] | undefined) ?? []).filter((e) => e.type !== 'button')] as (
          | SlackJson
          | undefined
        )[],
    )
    .filter((t): t is SlackJson => t?.type === 'mrkdwn' || t?.type === 'plain_text')
    .map((t) => (t.type === 'mrkdwn' ? renderMrkdwn(String(t.text)) : String(t.text)))
    .join('\n');
}

export const getButtonLabels = (blocks: readonly SlackJson[]): string[] =>
  blocks
    .flatMap((b) => (b.type === 'actions' ? (b.elements as SlackJson[]) : []))
    .filter((e) => e.type === 'button')
    .map((e) => String((e.text as SlackJson).text));

/** Renders mrkdwn as the client displays it. A mention becomes `MENTION(…)`. */
function renderMrkdwn(mrkdwn: string): string {
  return mrkdwn
    .replaceAll('\u200b', '')
    .replace(/<([^<>|]*)(?:\|([^<>]*))?>/g, (_, target: string, label?: string) =>
      /^[@#!]/.test(target) ? `MENTION(${target})` : (label ?? target),
    )
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&');
}
