/** Takes pasted pictures out of the text of a drawing or of notes, in linear time. */

/**
 * A data URL (RFC 2397) up to its comma. draw.io leaves out `;base64`, and URL-encodes a whole page to copy or compress
 * it. Excalidraw calls a picture of an unknown type `application/octet-stream`.
 */
const PICTURE_START = /data(?::|%3A)(?:image|application)[\w+.;=/\\%-]{1,80}?(?:,|%2C)/gi;
/** The first character that is not Base64, which may be URL-encoded or have JSON's escaped slashes. */
const PICTURE_END = /[^a-z\d+/=%\\]|%(?!2[bf]|3d)|\\(?!\/)/gi;
const COMPRESSED_DRAWIO_PAGE = /<diagram\b[^<>]{0,500}>\s{0,100}[\w+/=]+/g;

/** Empties each data URL. Its start stays, so a text that arrives in parts can be passed again after each part. */
export function removePictures(text: string): string {
  let kept = '';
  let position = 0;
  for (const start of text.matchAll(PICTURE_START)) {
    const dataIndex = start.index + start[0].length;
    if (dataIndex <= position) continue;
    kept += text.slice(position, dataIndex);
    PICTURE_END.lastIndex = dataIndex;
    position = PICTURE_END.exec(text)?.index ?? text.length;
  }
  return kept + text.slice(position);
}

/** Counts the characters of a text, except in compressed pages, whose pictures can't be told apart until they are expanded. */
export const measureUncompressedLength = (text: string): number =>
  text.replace(COMPRESSED_DRAWIO_PAGE, '').length;
