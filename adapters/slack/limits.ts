import { MINUTE_MS, trimLoneSurrogate } from '@quorum/util';
import { PLATFORM_TRAITS } from '../../src/chat/platforms.ts';

/**
 * Slack's limits, in characters after escaping unless noted otherwise. Sources without a full URL are
 * relative to https://docs.slack.dev/reference/block-kit/.
 */
export const SLACK_LIMITS = {
  /**
   * The messages per second in one workspace. Slack allows one per second in a channel and “several hundred
   * per minute” overall. See https://docs.slack.dev/apis/web-api/rate-limits.
   */
  perSecond: 4,
  /**
   * The calls per minute for the Tier 3 and Tier 4 methods that active users could exhaust. Slack guarantees
   * these rates and tolerates short bursts. See https://docs.slack.dev/apis/web-api/rate-limits#tier_t3.
   */
  perMinute: {
    'chat.update': 50,
    'chat.delete': 50,
    'files.info': 100,
    'files.getUploadURLExternal': 100,
    'files.completeUploadExternal': 100,
  } as Readonly<Record<string, number | undefined>>,
  /** Our own minimum interval between edits of a progress message. */
  progressIntervalMs: 2500,
  /** The chat.update calls per minute that we reserve for replies rather than progress updates. */
  reservedUpdates: 20,
  /** The chat.delete calls per minute that we reserve for busy indicators, whose removal a reply waits for. */
  reservedDeletes: 20,
  /** The uploads and files.info calls per minute that we reserve for images that someone has asked for. */
  reservedFileCalls: 50,
  /** See blocks/section-block. */
  section: 3000,
  /** See blocks/header-block. */
  header: 150,
  /** See blocks/context-block and composition-objects/text-object. */
  contextText: 3000,
  /** See blocks/table-block. The rows include the header. */
  tableRows: 100,
  tableColumns: 20,
  /** The number of blocks in one message. */
  blocks: 50,
  /** The number of blocks in a modal or on App Home. */
  viewBlocks: 100,
  /**
   * The total text in one message's blocks. This limit is undocumented: Slack returns `msg_blocks_too_long`
   * somewhere between 11,300 and 13,200 characters (https://github.com/slackapi/bolt-js/issues/2867), so we
   * stay well below that.
   */
  messageText: 9000,
  /** The number of elements in one actions block. See blocks/actions-block. */
  buttons: 25,
  /** See block-elements/button-element. */
  buttonText: 75,
  buttonValue: 2000,
  /** This applies to every interactive element. See block-elements. */
  actionId: 255,
  blockId: 255,
  /** The number of options in one menu or group. See block-elements/select-menu-element. */
  options: 100,
  optionGroups: 100,
  /** See composition-objects/option-object. */
  optionText: 75,
  optionValue: 150,
  optionDescription: 75,
  placeholder: 150,
  /** See blocks/image-block. */
  altText: 2000,
  imageTitle: 2000,
  /** https://docs.slack.dev/reference/views/modal-views */
  modalTitle: 24,
  modalButton: 24,
  privateMetadata: 3000,
  callbackId: 255,
  /** See blocks/input-block. */
  label: 2000,
  hint: 2000,
  /** See block-elements/plain-text-input-element. */
  input: PLATFORM_TRAITS.slack.maxFieldLength,
  /**
   * The fallback text for notifications and screen readers. Slack recommends at most 4,000 characters and has
   * been seen to reject more. See https://docs.slack.dev/reference/methods/chat.postMessage#truncating.
   */
  fallback: 3000,
  /**
   * How many times one response_url can be used. See
   * https://docs.slack.dev/interactivity/handling-user-interaction#message_responses.
   */
  responses: 5,
  /** How long a response_url is valid, in milliseconds. */
  responseUrlLifetimeMs: 30 * MINUTE_MS,
  /** How long a trigger_id is valid, in milliseconds. This is also the deadline for every acknowledgment. */
  triggerLifetimeMs: 3000,
  /**
   * The maximum age of a signed request, in seconds. See
   * https://docs.slack.dev/authentication/verifying-requests-from-slack.
   */
  signatureAgeSeconds: 300,
  /** Our own limit on the bytes in an HTTP payload. Slack's largest payloads are far smaller. */
  payloadBytes: 1_000_000,
  /** https://docs.slack.dev/reference/app-manifest */
  usageHint: 1000,
  /**
   * The length of a file's alt text. See https://docs.slack.dev/reference/methods/files.getUploadURLExternal.
   */
  fileAlt: 1000,
  /** Our own timeout for downloading an attachment, in milliseconds. */
  downloadTimeoutMs: 10_000,
} as const;

/**
 * Truncates text with an ellipsis, at a word boundary if one is close. Use it only for titles and labels,
 * because body text must be split instead.
 */
export function truncateLabel(text: string, maxLength: number): string {
  const line = text.trim();
  if (line.length <= maxLength) return line;
  const head = line.slice(0, maxLength - 1);
  const space = head.lastIndexOf(' ');
  return `${(space > maxLength * 0.6 ? head.slice(0, space) : trimLoneSurrogate(head)).trimEnd()}…`;
}
