/**
 * Embeds a credential in a PNG as an uncompressed `iTXt` chunk (Open Badges 3.0, §5.3.1, which calls this
 * baking). Re-encoding the image drops the chunk.
 */
import { crc32 } from 'node:zlib';

const PNG_SIGNATURE = Buffer.from('89504e470d0a1a0a', 'hex');
/** The combined size of the PNG signature and the IHDR chunk. */
const HEADER_BYTES = 33;
/** The chunk type and keyword, followed by empty compression, language and translation fields. */
const CHUNK_PREFIX = Buffer.from('iTXtopenbadgecredential\0\0\0\0\0');

export const isPng = (bytes: Uint8Array): boolean =>
  PNG_SIGNATURE.equals(bytes.subarray(0, PNG_SIGNATURE.length));

export function embedCredentialInPng(png: Uint8Array, credential: string): Uint8Array {
  const body = Buffer.concat([CHUNK_PREFIX, Buffer.from(credential)]);
  const [length, checksum] = [Buffer.alloc(4), Buffer.alloc(4)];
  length.writeUInt32BE(body.length - 4);
  checksum.writeUInt32BE(crc32(body));
  return Buffer.concat([png.subarray(0, HEADER_BYTES), length, body, checksum, png.subarray(HEADER_BYTES)]);
}

export function extractCredentialFromPng(png: Uint8Array): string | undefined {
  const bytes = Buffer.from(png);
  for (
    let offset = PNG_SIGNATURE.length;
    offset + 12 <= bytes.length;
    offset += 12 + bytes.readUInt32BE(offset)
  ) {
    const body = bytes.subarray(offset + 4, offset + 8 + bytes.readUInt32BE(offset));
    if (CHUNK_PREFIX.equals(body.subarray(0, CHUNK_PREFIX.length)))
      return body.subarray(CHUNK_PREFIX.length).toString();
  }
  return undefined;
}
