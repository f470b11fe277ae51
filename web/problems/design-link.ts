/** Packs a design into a link's fragment. The compression's checksum reveals a link that was damaged or cut short. */
import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { base64urlnopad } from '@scure/base';
import type { SharedDesign } from '../../src/features/design/api.ts';

/** Deflate expands at most about a thousandfold, so this also limits a compression bomb to about 6 MB. */
const MAX_FRAGMENT_LENGTH = 8000;
/** The version comes last, because a chat app may leave a final `-` or `_` out of a link. */
const SUFFIX = '.v2';

const DAMAGED_MESSAGE =
  'This link is damaged or incomplete. Ask for the whole link again, or for the design as a file.';
const TOO_LARGE_MESSAGE = 'This design is too large for a link. Ask for it as a file.';

const transform = (data: string | Uint8Array<ArrayBuffer>, stream: CompressionStream | DecompressionStream) =>
  new Response(new Blob([data]).stream().pipeThrough(stream));

/** Returns the fragment without its `#`, or undefined if the design is too large for a link. */
export async function encodeDesignLink({
  problem,
  followUp,
  text,
}: SharedDesign): Promise<string | undefined> {
  if (text.length > MAX_DESIGN_LENGTH) return undefined;
  const packed = transform(`${problem} ${followUp}\n${text}`, new CompressionStream('deflate'));
  const fragment = base64urlnopad.encode(new Uint8Array(await packed.arrayBuffer())) + SUFFIX;
  return fragment.length > MAX_FRAGMENT_LENGTH ? undefined : fragment;
}

/**
 * Unpacks a fragment without parsing the design. The problem that it names need not exist.
 *
 * @throws Error with a message for the user, which quotes nothing from the link.
 */
export async function decodeDesignLink(fragment: string): Promise<SharedDesign> {
  if (fragment.length > MAX_FRAGMENT_LENGTH) throw new Error(TOO_LARGE_MESSAGE);
  if (fragment.endsWith('.v1'))
    throw new Error('This link has expired, because the notation has changed. Ask for a new one.');
  const content = await unpack(fragment).catch(() => '');
  const [header, problem, followUp] = /^([a-z\d-]{1,100}) (\d)\n/.exec(content) ?? [];
  if (!header || !problem) throw new Error(DAMAGED_MESSAGE);
  const text = content.slice(header.length);
  if (text.length > MAX_DESIGN_LENGTH) throw new Error(TOO_LARGE_MESSAGE);
  return { problem, followUp: Number(followUp), text };
}

async function unpack(fragment: string): Promise<string> {
  if (!fragment.endsWith(SUFFIX)) return '';
  const bytes = new Uint8Array(base64urlnopad.decode(fragment.slice(0, -SUFFIX.length)));
  return transform(bytes, new DecompressionStream('deflate')).text();
}
