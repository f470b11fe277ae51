import type { Context } from 'hono';
import type { Attachment } from '../../src/chat/attachments.ts';
import type { AttachmentsByField } from '../../src/chat/index.ts';
import { HttpRequestError } from './decode.ts';
import { MAX_JSON_VALUES, MAX_MULTIPART_PARTS, MAX_WEB_ATTACHMENT_BYTES } from './limits.ts';

/**
 * Parses a request body as a JSON object.
 *
 * @throws HttpRequestError if the body is anything else.
 */
export async function readJsonBody<T extends object>(c: Context, maxValues?: number): Promise<T> {
  return parseJsonObject(await c.req.text().catch(() => ''), 'the body', maxValues) as T;
}

function parseJsonObject(json: string, subject: string, maxValues = MAX_JSON_VALUES): object {
  if (countJsonValues(json, maxValues) > maxValues)
    throw new HttpRequestError(400, `Invalid request: ${subject} can have up to ${maxValues} values.`);
  try {
    const parsed: unknown = JSON.parse(json);
    if (typeof parsed === 'object' && parsed !== null) return parsed;
  } catch {
    // Fall through to the error below.
  }
  throw new HttpRequestError(400, `Invalid request: ${subject} must be JSON.`);
}

/** Counts the values without building them. Each but the outermost follows a comma or an opening bracket. */
function countJsonValues(json: string, maxValues: number): number {
  let count = 1;
  let isInString = false;
  for (let i = 0; i < json.length && count <= maxValues; i++) {
    const character = json[i];
    if (character === '\\') i++;
    else if (character === '"') isInString = !isInString;
    else if (!isInString && (character === ',' || character === '[' || character === '{')) count++;
  }
  return count;
}

/**
 * Parses a multipart body.
 *
 * @throws HttpRequestError if it has too many parts.
 */
async function readFormBody(c: Context) {
  // Every part has this header. It is matched at the start of a line, so that a file may still mention it.
  const partCount =
    Buffer.from(await c.req.arrayBuffer())
      .toString('latin1')
      .split(/\r\ncontent-disposition/i, MAX_MULTIPART_PARTS + 2).length - 1;
  if (partCount > MAX_MULTIPART_PARTS)
    throw new HttpRequestError(400, `Invalid request: a form can have up to ${MAX_MULTIPART_PARTS} parts.`);
  return c.req.parseBody({ all: true });
}

/**
 * Reads an event sent either as JSON or as multipart form data, in which attachments use fields named
 * `file:<name>`.
 */
export async function readEventRequest(c: Context): Promise<{ event: unknown; files: AttachmentsByField }> {
  if (!c.req.header('content-type')?.startsWith('multipart/form-data'))
    return { event: await readJsonBody(c), files: {} };
  const { event, ...parts } = await readFormBody(c);
  const files: Record<string, AttachmentsByField[string]> = {};
  for (const [field, part] of Object.entries(parts)) {
    const name = /^file:([a-z][\w-]{0,31})$/.exec(field)?.[1];
    if (!name) continue;
    files[name] = [part].flat().flatMap((file) => {
      if (typeof file === 'string') return [];
      if (file.size > MAX_WEB_ATTACHMENT_BYTES)
        throw new HttpRequestError(
          413,
          `That file is too large. The limit is ${MAX_WEB_ATTACHMENT_BYTES / 1024} KB.`,
        );
      const read = async () => new Uint8Array(await file.arrayBuffer());
      return [{ name: file.name.slice(0, 100), sizeBytes: file.size, read }];
    });
  }
  return { event: parseJsonObject(String(event), '`event`'), files };
}

/** Attachments as stored with their event, so that any process can answer it. */
export type SerializedAttachments = Readonly<Record<string, readonly { name: string; base64: string }[]>>;

export async function serializeAttachments(files: AttachmentsByField): Promise<SerializedAttachments> {
  const serialized: Record<string, SerializedAttachments[string]> = {};
  for (const [field, list] of Object.entries(files))
    serialized[field] = await Promise.all(
      list.map(async ({ name, read }) => ({
        name,
        base64: Buffer.from(await read(MAX_WEB_ATTACHMENT_BYTES)).toString('base64'),
      })),
    );
  return serialized;
}

export const deserializeAttachments = (serialized: SerializedAttachments): AttachmentsByField =>
  Object.fromEntries(
    Object.entries(serialized).map(([field, list]) => [field, list.map(deserializeAttachment)]),
  );

function deserializeAttachment(file: SerializedAttachments[string][number]): Attachment {
  const bytes = Buffer.from(file.base64, 'base64');
  return { name: file.name, sizeBytes: bytes.length, read: async () => bytes };
}
