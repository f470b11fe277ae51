/** Validates and reads files that users upload with a form or command. */
import { joinWithOr } from '@quorum/util';
import { decodeText, UnreadableTextError } from '../lib/decode-text.ts';
import { measureUncompressedLength, removePictures } from '../lib/embedded-pictures.ts';
import { UserError } from './user-error.ts';

/** Limits on an uploaded file. They are shown next to the upload field and enforced when the file is read. */
export interface FileConstraints {
  /** The allowed extensions, in lowercase with the dot, such as `.txt`. Discord allows at most ten. */
  readonly endings: readonly string[];
  /** True if the content decides what a file is. The extensions are then only examples, and no picker filters by them. */
  readonly allowsAnyName?: true;
  /** The maximum size in bytes. */
  readonly largest: number;
  /** With this, a text's pasted pictures are dropped and don't count toward `largest`. It limits the download, in bytes. */
  readonly largestWithPictures?: number;
  /** True if the file need not be text. Read it with `readBinaryAttachment`. */
  readonly binary?: true;
}

/** An uploaded file whose content has not been read yet. Use `readTextAttachment` to validate and read it. */
export interface Attachment {
  readonly name: string;
  /**
   * The size in bytes as declared by the sender, or 0 if unknown. Use it to reject a file early, but never to
   * accept one.
   */
  readonly sizeBytes: number;
  /**
   * Reads the whole file, provided that it is no larger than `maxBytes`.
   *
   * @throws AttachmentReadError if the file cannot be read.
   */
  read(maxBytes: number): Promise<Uint8Array>;
}

export interface TextFile {
  readonly name: string;
  /** The content, with no byte order mark and with `\n` line endings. */
  readonly text: string;
}

/**
 * Thrown when an attachment cannot be read. The message is appended to the file's name, as in `is no longer
 * there.`
 */
export class AttachmentReadError extends Error {}

/** Thrown when a file that should be text is binary, or in an encoding that can't be read. */
export class NotTextError extends UserError {}

/** Returns the extensions that a file picker should offer, or undefined if it should offer every file. */
export const listPickerEndings = ({
  endings,
  allowsAnyName,
}: FileConstraints): readonly string[] | undefined => (allowsAnyName ? undefined : endings);

/** Describes the constraints, as in `.txt or .md, up to 80 kB`. */
export const describeAcceptedFiles = ({ endings, largest }: FileConstraints): string =>
  `${joinWithOr(endings)}, up to ${formatKilobytes(largest)}`;

/** Builds the hint that appears below a file upload field. */
export const formatFileHint = ({
  hint,
  accepts,
}: {
  readonly hint?: string;
  readonly accepts: FileConstraints;
}): string => [...(hint ? [hint] : []), describeAcceptedFiles(accepts)].join(' · ');

/**
 * Reads a single uploaded file as text, or resolves to undefined if there is none.
 *
 * @throws UserError that explains what is wrong with the file and what would be accepted.
 */
export async function readTextAttachment(
  files: readonly Attachment[] | undefined,
  accepts: FileConstraints,
): Promise<TextFile | undefined> {
  const file = await readBinaryAttachment(files, accepts);
  if (file === undefined) return undefined;
  const [name, createError] = [quoteFileName(file.name), createFileErrorFactory(accepts)];
  let text: string;
  try {
    text = decodeText(file.bytes, name);
  } catch (error) {
    if (!(error instanceof UnreadableTextError)) throw error;
    throw new NotTextError(
      `${name} is not a UTF-8 or UTF-16 text file: ${error.reason}. You can change the encoding with “Save as” in your editor. ${formatUploadAdvice(accepts)}`,
    );
  }
  if (accepts.largestWithPictures) {
    text = removePictures(text);
    const length = measureUncompressedLength(text);
    if (length > accepts.largest)
      throw createError(`${name} is too large (${formatKilobytes(length)}, not counting any pictures).`);
  }
  if (text.trim() === '') throw createError(`${name} is empty.`);
  return { name: file.name, text };
}

const formatUploadAdvice = (accepts: FileConstraints): string =>
  `Upload one ${accepts.binary ? '' : 'text '}file (${describeAcceptedFiles(accepts)}).`;

const createFileErrorFactory = (accepts: FileConstraints) => (reason: string) =>
  new UserError(`${reason} ${formatUploadAdvice(accepts)}`);

/** Works like `readTextAttachment`, but accepts any content. */
export async function readBinaryAttachment(
  files: readonly Attachment[] | undefined,
  accepts: FileConstraints,
): Promise<{ readonly name: string; readonly bytes: Uint8Array } | undefined> {
  const [file, ...extraFiles] = files ?? [];
  if (file === undefined) return undefined;
  const createError = createFileErrorFactory(accepts);
  if (extraFiles.length > 0) throw createError(`You attached ${extraFiles.length + 1} files.`);
  const name = quoteFileName(file.name);
  const { endings, allowsAnyName, largestWithPictures } = accepts;
  const largest = largestWithPictures ?? accepts.largest;
  if (!allowsAnyName && !endings.some((ending) => file.name.toLowerCase().endsWith(ending)))
    throw createError(`${name} has an unsupported file extension.`);
  const createTooLargeError = (size: number) => {
    const reason = `${name} is too large${size > largest ? ` (${formatKilobytes(size)})` : ''}.`;
    return largestWithPictures
      ? new UserError(
          `${reason} I can download up to ${formatKilobytes(largest)}. If it is a drawing, remove its pasted pictures, and send it again.`,
        )
      : createError(reason);
  };
  if (file.sizeBytes > largest) throw createTooLargeError(file.sizeBytes);
  const bytes = await file.read(largest).catch((error: unknown) => {
    throw error instanceof AttachmentTooLargeError
      ? createTooLargeError(0)
      : error instanceof AttachmentReadError
        ? new UserError(`${name} ${error.message}`)
        : error;
  });
  if (bytes.length > largest) throw createTooLargeError(bytes.length);
  return { name: file.name, bytes };
}

/** Thrown when a file exceeds the size limit while it is being read. */
export class AttachmentTooLargeError extends AttachmentReadError {}

/** Quotes a file name as inline code so that it cannot inject markup. */
const quoteFileName = (name: string): string =>
  `\`${
    name
      .replace(/[`\s]+/g, ' ')
      .trim()
      .slice(0, 80) || 'The file'
  }\``;

const formatKilobytes = (bytes: number): string => `${Math.ceil(bytes / 1000).toLocaleString('en-US')} kB`;
