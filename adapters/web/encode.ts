import { createHash, createHmac } from 'node:crypto';
import type { MarkGrid, MessageBlock } from '../../src/chat/index.ts';
import type { StoredWebFile } from '../../src/chat/web-store.ts';
import { parseMarkdownToRichText, parseTypedTextToRichText } from './rich-text.ts';
import type { RichTextNode, WebMessageBlock } from './wire.ts';

/** The context for encoding one message's blocks. */
interface BlockEncodingContext {
  /** Collects the images and files that the blocks reference, so that they can be stored. */
  readonly files: StoredWebFile[];
  /** The key that makes file URLs unguessable. */
  readonly signingSecret: string;
  /** If set, only the user with this id may see the files. */
  readonly onlyUserId?: string;
  readonly createdAt: number;
}

type BlockOfKind<K extends MessageBlock['kind']> = Extract<MessageBlock, { kind: K }>;

const BLOCK_ENCODERS: {
  [K in MessageBlock['kind']]: (block: BlockOfKind<K>, context: BlockEncodingContext) => WebMessageBlock;
} = {
  text: (b) => ({
    kind: 'text',
    words: b.grid ? [encodeTable(b.grid, 'th')] : parseMarkdownToRichText(b.markdown),
  }),
  footnote: (b) => ({ kind: 'aside', words: parseMarkdownToRichText(b.markdown) }),
  heading: (b) => ({ kind: 'heading', text: b.text }),
  code: (b) => ({ kind: 'code', source: b.source, ...(b.language && { language: b.language }) }),
  table: ({ columns, rows }) => ({
    kind: 'text',
    words: [encodeTable({ columns: columns.map(({ title }) => title), rows }, 'td')],
  }),
  image: ({ name, bytes, mime, alt, title }, context) => {
    const url = registerFile(name, bytes, mime, context);
    return { kind: 'image', name, url, alt, ...(title && { title }), ...readImageSize(bytes) };
  },
  file: ({ name, bytes, title }, context) => ({
    kind: 'file',
    name,
    url: registerFile(name, bytes, 'application/octet-stream', context),
    size: bytes.length,
    ...(title && { title }),
  }),
  buttons: (b) => ({ ...b }),
  select: (b) => ({ ...b }),
  mention: ({ users }) => ({
    kind: 'text',
    words: users.flatMap(({ name }, i): RichTextNode[] => [
      ...(i === 0 ? [] : [' ']),
      { tag: 'strong', has: [`@${name}`] },
    ]),
  }),
};

function encodeTable({ columns, rows }: MarkGrid, firstCellTag: 'th' | 'td'): RichTextNode {
  const head: RichTextNode = { tag: 'tr', has: columns.map((title) => ({ tag: 'th', has: [title] })) };
  const body = rows.map(
    (cells): RichTextNode => ({
      tag: 'tr',
      has: cells.map((cell, index) => ({
        tag: index === 0 ? firstCellTag : 'td',
        has: [typeof cell === 'string' ? cell : { tag: 'symbol', label: cell.label, has: [cell.symbol] }],
      })),
    }),
  );
  return {
    tag: 'table',
    has: [
      { tag: 'thead', has: [head] },
      { tag: 'tbody', has: body },
    ],
  };
}

export function encodeWebBlocks(
  blocks: readonly MessageBlock[],
  options: Omit<BlockEncodingContext, 'files'>,
) {
  const context: BlockEncodingContext = { ...options, files: [] };
  return {
    blocks: blocks.map((block): WebMessageBlock => {
      const encode = BLOCK_ENCODERS[block.kind] as (
        b: MessageBlock,
        p: BlockEncodingContext,
      ) => WebMessageBlock;
      return { ...encode(block, context), ...(block.role && { role: block.role }) };
    }),
    files: context.files,
  };
}

export const encodeUserText = (text: string): readonly WebMessageBlock[] => [
  { kind: 'text', words: parseTypedTextToRichText(text) },
];

/**
 * Adds a file to the context and returns its URL, which depends on the content and audience and cannot be
 * computed without the secret.
 */
function registerFile(name: string, bytes: Uint8Array, mime: string, context: BlockEncodingContext): string {
  const contentHash = createHash('sha256').update(bytes).digest('hex');
  const key = createHmac('sha256', context.signingSecret)
    .update(`${context.onlyUserId ?? '*'}\n${mime}\n${name}\n${contentHash}`)
    .digest('base64url')
    .slice(0, 32);
  context.files.push({ key, name, mime, bytes, at: context.createdAt, onlyUserId: context.onlyUserId });
  return `/images/${key}`;
}

/**
 * Reads the size in pixels from a PNG's IHDR chunk (PNG 3rd edition, 11.2.2) or a GIF's screen descriptor
 * (GIF89a, 18).
 */
function readImageSize(bytes: Uint8Array): { width: number; height: number } | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (bytes.length >= 24 && view.getUint32(0) === 0x89504e47)
    return { width: view.getUint32(16), height: view.getUint32(20) };
  if (bytes.length >= 10 && view.getUint32(0) === 0x47494638)
    return { width: view.getUint16(6, true), height: view.getUint16(8, true) };
  return undefined;
}
