import { webApi } from '@slack/bolt';
import type { RefusalPolicy } from '../../src/chat/refusal.ts';
import { getSlackErrorCode, isSlackCallRejected, isSlackImageUnavailable } from './api.ts';
import { type SlackMessage, simplifySlackEdit, simplifySlackMessage } from './encode.ts';

/** These errors are about a message's contents. See https://docs.slack.dev/reference/methods/chat.update#errors. */
export const SLACK_REFUSAL_PATTERN =
  /invalid_(?:blocks\w*|attachments|arguments)|msg_(?:blocks_)?too_long|block_mismatch|only_one_table_allowed|slack_connect_file_link_sharing_blocked/;

const isSlackRefusal = (error: unknown): boolean =>
  SLACK_REFUSAL_PATTERN.test(getSlackErrorCode(error) ?? '');

/** Whether Slack rejected where a message was going, rather than its contents. */
export const isRouteClosed = (error: unknown): boolean =>
  isSlackCallRejected(error) && !isSlackRefusal(error);

/** Adds Slack's code and the paths that it names, such as `/blocks/1/rows`. Its explanations may quote a value. */
export function toSlackErrorLogFields(err: unknown): object {
  if (!(err instanceof webApi.WebAPIPlatformError)) return { err };
  const paths = JSON.stringify(err.data).match(/(?<=\[json-pointer:)[\w/]+(?=\]\\?")/g);
  return { err, code: err.data.error, fields: [...new Set(paths)] };
}

export const SLACK_REFUSAL_POLICY: RefusalPolicy<SlackMessage> = {
  describeRefusal(error, { blocks }) {
    // A response_url may name no field, so the log also says what the message was made of.
    const blockTypes = blocks.map(({ type }) => type);
    // The messenger waits for an image that Slack may still be processing.
    const mayBePending = isSlackImageUnavailable(error) && blockTypes.includes('image');
    return isSlackRefusal(error) && !mayBePending
      ? { ...toSlackErrorLogFields(error), blockTypes }
      : undefined;
  },
  simplify: simplifySlackMessage,
};

export const SLACK_EDIT_REFUSAL_POLICY = { ...SLACK_REFUSAL_POLICY, simplify: simplifySlackEdit };
