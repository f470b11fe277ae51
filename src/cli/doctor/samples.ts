/** The check behind `quorum doctor --post`, which tries each kind of message on the real service. */
import {
  createHealthOkResult,
  createHealthProblemResult,
  type HealthCheck,
  type SampleChannel,
} from '../../chat/diagnostics.ts';
import {
  buttons,
  code,
  footnote,
  formatChannelTag,
  formatTimeTag,
  heading,
  type MessageBlock,
  mention,
  table,
  text,
} from '../../chat/index.ts';
import { UsageError } from '../command-line.ts';

export interface SampleTarget {
  readonly platformName: 'Discord' | 'Slack';
  readonly channel: string;
  readonly workspaceId?: string;
}

/**
 * Parses a channel's ID or link. A Slack channel may follow its workspace's ID, as in `T0123456/C0123456`.
 *
 * @throws UsageError if it is neither.
 */
export function parseSampleTarget(input: string): SampleTarget {
  const [, discordChannel] = /(?:^|\/channels\/\d+\/)(\d{15,20})\/?$/.exec(input) ?? [];
  if (discordChannel) return { platformName: 'Discord', channel: discordChannel };
  const [, workspaceId, channel] = /(?:^|\/)(?:(T[A-Z\d]+)\/)?([CG][A-Z\d]{6,})\/?$/.exec(input) ?? [];
  if (channel) return { platformName: 'Slack', channel, workspaceId };
  throw new UsageError(
    '--post takes the ID or link of a Discord or Slack channel. To get the link, right-click the channel and copy it.',
  );
}

const SQUARE_PNG =
  'iVBORw0KGgoAAAANSUhEUgAAACAAAAAgAQMAAABJtOi3AAAAA1BMVEUAcrKfHPQOAAAACXBIWXMAAAPoAAAD6AG1e1JrAAAADElEQVQImWNgGNwAAACgAAHlG0+uAAAAAElFTkSuQmCC';
const SQUARE_GIF =
  'R0lGODlhIAAgAIAAAExpcQBysiH5BAUAAAAALAAAAAAgACAAAAIejI+py+0Po5y02ouz3rz7D4biSJbmiabqyrbuC5sFADs=';

const createImage = (format: 'png' | 'gif', base64: string): MessageBlock => ({
  kind: 'image',
  name: `sample.${format}`,
  mime: `image/${format}`,
  bytes: Buffer.from(base64, 'base64'),
  alt: 'A blue square.',
});

function buildSamples({ id, botUserId }: SampleChannel, now: number): Record<string, MessageBlock[]> {
  const options = ['One', 'Two'].map((label) => ({ value: label, label }));
  const menu = { kind: 'select', action: 'doctor:menu', placeholder: 'A menu', options } as const;
  // The type makes sure that a new kind of block gets a sample.
  const blocks: Record<MessageBlock['kind'], MessageBlock> = {
    heading: heading('A heading'),
    text: text(
      `This has **bold text** and a [link](https://example.org). It was posted in ${formatChannelTag(id)} on ${formatTimeTag(now)}.`,
    ),
    code: code('select balance from accounts', 'sql'),
    footnote: footnote('This is a footnote.'),
    mention: mention({ id: botUserId, name: 'Quorum' }),
    table: table(
      [{ title: 'Name' }, { title: 'Points', align: 'right' }],
      [
        ['Ana', '20'],
        ['Ben', ''],
      ],
    ),
    buttons: buttons(
      { action: 'doctor:one', label: 'Primary', style: 'primary' },
      { action: 'doctor:two', label: 'Danger', style: 'danger' },
      { action: 'doctor:three', label: 'Disabled', disabled: true },
    ),
    select: menu,
    image: createImage('png', SQUARE_PNG),
    file: { kind: 'file', name: 'sample.txt', bytes: Buffer.from('This is a sample file.\n') },
  };
  return {
    'formatted text': [blocks.heading, blocks.text, blocks.code, blocks.footnote],
    'a mention': [blocks.mention],
    'a table': [blocks.table],
    'buttons and menus': [blocks.buttons, blocks.select, { ...menu, action: 'doctor:several', max: 2 }],
    'an image': [blocks.image, blocks.text, blocks.buttons],
    'an animation': [createImage('gif', SQUARE_GIF)],
    'a file': [blocks.file],
    'long text': [text('This text is too long for one message. '.repeat(250)), blocks.buttons],
  };
}

/**
 * Posts, edits and deletes each sample, and yields one result for it, or one for each step that failed.
 *
 * @param now Epoch milliseconds.
 * @param signal Stops the check once the current sample has been deleted.
 */
export async function* checkSampleMessages(
  channel: SampleChannel,
  now: number,
  signal?: AbortSignal,
): HealthCheck {
  try {
    for (const [i, [name, blocks]] of Object.entries(buildSamples(channel, now)).entries()) {
      if (signal?.aborted)
        return yield createHealthProblemResult('The check was interrupted before every sample was tried.');
      const problems: string[] = [];
      const attempt = <T>(verb: string, step: () => Promise<T>) =>
        step().catch((error: unknown) => {
          const reason = channel.describeError(error).replace(/\s+/g, ' ');
          problems.push(`Could not ${verb} the sample with ${name}: ${reason}`);
        });
      const buildReply = (opening: string) => ({
        blocks: [text(opening), ...blocks],
        dedupeKey: `doctor-${now}-${i}`,
      });
      const posted = await attempt('post', () => channel.post(buildReply('This is a test message.')));
      if (posted)
        await attempt('edit', () => channel.edit(posted, buildReply('This test message was edited.')));
      for (const remove of channel.deletions.splice(0).reverse()) await attempt('delete', remove);
      if (problems.length === 0)
        yield createHealthOkResult(`Posted, edited and deleted the sample with ${name}.`);
      yield* problems.map(createHealthProblemResult);
    }
  } finally {
    channel.close?.();
  }
}
