/**
 * Plain data in QuickJS's own binary format (`JS_WriteObject` in quickjs.c), with one character per byte.
 * This is about twelve times faster than copying in interpreted code, and no object is ever shared between
 * two nodes. The format is that of the pinned version. With any other version, nothing counts as plain data
 * and every test fails.
 */
interface SerializedSandboxValue {
  readonly bytes: string;
  /** The number of primitive values that it contains. */
  readonly valueCount: number;
}

const VERSION = 5;
const TAG = { NULL: 1, FALSE: 3, TRUE: 4, INT: 5, FLOAT: 6, STRING: 7, OBJECT: 8, ARRAY: 9 };
const MAX_DEPTH = 200;

class BinaryJsonReader {
  readonly #bytes: string;
  offset = 1;

  constructor(bytes: string) {
    this.#bytes = bytes;
    // The table of property names comes first.
    for (let n = this.readVarint(); n > 0 && this.offset < bytes.length; n--) this.#skipString();
  }

  /** Reads an unsigned LEB128 integer. */
  readVarint(): number {
    const byte = this.#bytes.charCodeAt(this.offset++);
    return byte < 128 ? byte : this.#readLongVarint(byte & 127);
  }

  #readLongVarint(low: number): number {
    for (let n = low, shift = 7; ; shift += 7) {
      const byte = this.#bytes.charCodeAt(this.offset++);
      n |= (byte & 127) << shift;
      if (!(byte & 128)) return n >>> 0;
    }
  }

  /** A string starts with its length, whose lowest bit marks two-byte characters. */
  #skipString(): void {
    const header = this.readVarint();
    this.offset += (header >>> 1) * (1 + (header & 1));
  }

  #readString(): string {
    const header = this.readVarint();
    const isWide = header & 1;
    const text = this.#readBytes((header >>> 1) * (1 + isWide));
    return text.toString(isWide ? 'utf16le' : 'latin1');
  }

  #readBytes(length: number): Buffer {
    this.offset += length;
    return Buffer.from(this.#bytes.slice(this.offset - length, this.offset), 'latin1');
  }

  /** Decodes the whole value, which must be known to be plain data. */
  decode(): unknown {
    this.offset = 1;
    return this.#readValue(Array.from({ length: this.readVarint() }, () => this.#readString()));
  }

  #readValue(propertyNames: readonly string[]): unknown {
    const tag = this.readVarint();
    switch (tag) {
      case TAG.FALSE:
      case TAG.TRUE:
        return tag === TAG.TRUE;
      case TAG.INT: {
        const zigzag = this.readVarint();
        return (zigzag >>> 1) ^ -(zigzag & 1);
      }
      case TAG.FLOAT:
        return this.#readBytes(8).readDoubleLE();
      case TAG.STRING:
        return this.#readString();
      case TAG.ARRAY:
        return Array.from({ length: this.readVarint() }, () => this.#readValue(propertyNames));
      case TAG.OBJECT:
        return Object.fromEntries(
          Array.from({ length: this.readVarint() }, () => {
            // The lowest bit marks an integer key. Any other key is a position in the table, counted from 1.
            const key = this.readVarint();
            return [key & 1 ? key >>> 1 : propertyNames[(key >>> 1) - 1], this.#readValue(propertyNames)];
          }),
        );
      default:
        return tag === TAG.NULL ? null : undefined;
    }
  }

  /** Counts the primitive values in the next value, or returns NaN if it is not plain data. */
  countValues(depth: number): number {
    const tag = this.readVarint();
    if (tag < TAG.NULL || tag > TAG.ARRAY || depth > MAX_DEPTH) return Number.NaN;
    if (tag === TAG.INT) this.readVarint();
    else if (tag === TAG.FLOAT) this.offset += 8;
    else if (tag === TAG.STRING) this.#skipString();
    if (tag < TAG.OBJECT) return tag === TAG.NULL ? 0 : 1;
    let sum = 0;
    for (let n = this.readVarint(); n > 0 && sum >= 0; n--) {
      if (tag === TAG.OBJECT) this.readVarint();
      sum += this.countValues(depth + 1);
    }
    return sum;
  }
}

/**
 * Returns undefined if the bytes hold anything but plain data, because nothing else may be read back into the
 * sandbox.
 */
export function tryParseSerializedValue(bytes: string): SerializedSandboxValue | undefined {
  const reader = new BinaryJsonReader(bytes);
  const values = reader.countValues(0);
  return bytes.charCodeAt(0) === VERSION && values >= 0 && reader.offset === bytes.length
    ? { bytes, valueCount: values }
    : undefined;
}

/** Decodes plain data for display. Returns undefined if the bytes hold anything else. */
export const tryDeserializeValue = (bytes: string): unknown =>
  tryParseSerializedValue(bytes) && new BinaryJsonReader(bytes).decode();

/** Decodes a serialized value that holds a single string. */
export function deserializeQuickJsString(bytes: string): string {
  const reader = new BinaryJsonReader(bytes);
  reader.readVarint();
  const isWide = reader.readVarint() & 1;
  const text = bytes.slice(reader.offset);
  return isWide ? Buffer.from(text, 'latin1').toString('utf16le') : text;
}

export function serializeQuickJsString(text: string): string {
  const isWide = /[^ -~]/.test(text);
  const header = [VERSION, 0, TAG.STRING];
  let n = text.length * 2 + Number(isWide);
  for (; n > 127; n >>>= 7) header.push((n & 127) | 128);
  return (
    String.fromCharCode(...header, n) + (isWide ? Buffer.from(text, 'utf16le').toString('latin1') : text)
  );
}
