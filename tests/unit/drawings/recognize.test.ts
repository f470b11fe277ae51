/** A drawing gives the same result wherever it is in a text, and however it was typed or saved. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readDrawing } from '../../../src/drawings/board.ts';
import { listPageNames } from '../../../src/drawings/pages.ts';
import { hasDrawing } from '../../../src/drawings/recognize.ts';
import { decodeText } from '../../../src/lib/decode-text.ts';
import { describeDrawing } from '../../../src/lib/drawing.ts';
import {
  addExcalidrawPicture,
  BOOKING_DRAWING,
  compressDrawioPage,
  createDrawioFile,
  createDrawioModel,
  createExcalidrawBox,
  createExcalidrawFile,
} from '../../support/app/drawings.ts';

const CELLS = `
<mxCell id="a" value="Café API" vertex="1" parent="1"><mxGeometry width="80" height="80"/></mxCell>
<mxCell id="b" value="Redis" vertex="1" parent="1"><mxGeometry x="300" width="80" height="80"/></mxCell>
<mxCell id="c" edge="1" parent="1" source="a" target="b"/>
`;
const MODEL = createDrawioModel(CELLS);
const FLOWCHART =
  'flowchart LR\n  web[Browser] -->|get| api["Café API (v2)"]\n  api -- reads --> db[(Links)]';
const DRAWINGS = {
  Excalidraw: JSON.stringify(JSON.parse(BOOKING_DRAWING), null, 2),
  'draw.io': `<?xml version="1.0"?>\n${createDrawioFile(MODEL).replace('>', '><mxAtlasLibraries/>')}`,
  'compressed draw.io': createDrawioFile(compressDrawioPage(MODEL)),
  'draw.io’s clipboard': encodeURIComponent(MODEL),
  'a flowchart': FLOWCHART,
  C4: 'C4Container\nContainer(a, "API, v2")\nContainerDb(b, "Links")\nRel(a, b, "reads")',
  architecture: 'architecture-beta\nservice a(server)[API]\nservice b(database)[Links]\na:R --> L:b',
};
const FENCE = '```';
const fence = (text: string, language = '') => `${FENCE}${language}\n${text}\n${FENCE}`;
const NOTES = `# Links\n${'- A member can shorten a link.\n'.repeat(100)}${fence('{"elements": [1]}', 'json')}\n`;
const SETTINGS: Readonly<Record<string, (text: string) => string>> = {
  'in a code block': (text) => fence(text),
  'in a code block with a language': (text) => fence(text, 'text'),
  'between tildes': (text) => `See:\n~~~\n${text}\n~~~\nDone.`,
  'in a code block as Slack sends it': (text) => `Like this: ${FENCE}${text}${FENCE} It scales.`,
  'between sentences': (text) => `My idea:\n${text}\n\nIt scales (mostly). What do you think?`,
  'above a list': (text) => `${text}\n\nOpen points:\n  - Sharding [1]\n\n---\n`,
  'deep in notes': (text) => `${NOTES}${fence(text)}\n## Next\nMore.`,
  'in a list': (text) => `- Design\n  - Final\n${fence(text).replace(/^/gm, '    ')}`,
  'in a quotation': (text) => `Ana wrote:\n${fence(text).replace(/^/gm, '> ')}`,
  'in a block within a block': (text) => `\`${FENCE}md\n# Design\n${fence(text)}\n\`${FENCE}`,
  'after a stray fence': (text) => `Type ${FENCE} for code.\n${fence(text)}`,
  'from a phone': (text) =>
    text
      .replace(/"([^"]*)"/g, '“$1”')
      .replaceAll('--', '—')
      .replaceAll(' ', '\u00a0'),
};

describe.each(Object.entries(DRAWINGS))('%s', (_format, drawing) => {
  it.each(Object.entries(SETTINGS))('is found and read %s', (_setting, wrap) => {
    expect(hasDrawing(wrap(drawing))).toBe(true);
    expect(readDrawing(wrap(drawing))).toEqual(readDrawing(drawing));
  });
});

it.each([
  ...Object.entries(DRAWINGS),
  ['notes', `${NOTES}${fence(FLOWCHART, 'mermaid')}\n${fence(MODEL)}`],
  [
    'Obsidian',
    readFileSync(new URL('../../fixtures/obsidian/booking.excalidraw.md', import.meta.url), 'utf8'),
  ],
])('reads %s the same when it is saved on Windows', (_format, drawing) => {
  const saved = `\ufeff${drawing.replaceAll('\n', '\r\n')}\r\n`;
  const files = [Buffer.from(saved), Buffer.from(saved, 'utf16le'), Buffer.from(saved, 'utf16le').swap16()];
  for (const text of [saved, ...files.map((bytes) => decodeText(bytes, 'drawing'))])
    expect(readDrawing(text)).toEqual(readDrawing(drawing));
});

it.each([
  'Flowchart lr\nApi[Shop] –> db\napi –.–> Cache',
  '\u200egraph\tLR\napi[Shop] --> db\napi -.-> Cache',
  'Try `graph LR; api[Shop] --> db; api -.-> Cache` first.',
  'Here is my graph LR\napi[Shop] → db\nApi -.-> Cache\nThoughts?',
])('reads what a phone makes of a flowchart: %j', (text) => {
  expect(readDrawing(text)).toEqual(readDrawing('flowchart LR\napi[Shop] --> db\napi -.-> Cache'));
});

it('keeps the dashes in labels', () => {
  const { drawing } = readDrawing('graph LR\nA[Read — heavy] — 1–2 ms —> B');
  expect(describeDrawing(drawing)).toContain('"Read — heavy" -> "B": "1–2 ms"');
});

it('reports a mistyped last statement, and doesn’t take it for a remark', () => {
  expect(() => readDrawing('Mine:\ngraph LR\nA --> B\nB to C')).toThrow('Line 4: `B to C`');
});

it.each([
  'Options:\nrelational\ngraph\nkey-value',
  'Graph LR is the layout that I would use.',
  'The file starts with <mxfile> and is XML.',
  'It returns {"elements": [{"id": 1, "type": "post"}]}.',
  'I would draw it as a flowchart LR\nbut not now.',
  'db: postgres\non buy:\n  return ok',
  NOTES,
])('finds no drawing in words (%#)', (text) => expect(hasDrawing(text)).toBe(false));

describe('a text with several drawings', () => {
  const notes = `## Calls\n${fence('sequenceDiagram\nA->>B: hi', 'mermaid')}\n## First\n${fence(FLOWCHART)}\n${createDrawioFile(MODEL, MODEL)}`;

  it('is read from the first that has boxes, and says which that is', () => {
    expect(readDrawing(notes)).toEqual({
      ...readDrawing(FLOWCHART),
      notice: 'This is diagram 2 of 4.',
      hasOtherPages: true,
    });
    expect(readDrawing(createDrawioFile(createDrawioModel(''), MODEL)).notice).toBe('This is page 2 of 2.');
  });

  it('lets the reader choose', () => {
    expect(listPageNames(notes)).toEqual(['Calls', 'First', 'Page-1', 'Page-2']);
    expect(readDrawing(notes, 3).drawing).toEqual(readDrawing(MODEL).drawing);
    expect(() => readDrawing(notes, 0)).toThrow(/sequenceDiagram.*This is diagram 1 of 4/);
    expect(() => readDrawing(notes, 4)).toThrow('no diagram 5. It has 4.');
  });

  it('doesn’t pass over one with a mistake', () => {
    expect(() => readDrawing(`graph LR\nA --> [\n\n${FLOWCHART}`)).toThrow(/Line 2.*diagram 1 of 2/);
  });

  it('doesn’t count Mermaid in a label', () => {
    const file = createExcalidrawFile(createExcalidrawBox(fence(FLOWCHART, 'mermaid'), 0));
    expect(listPageNames(file)).toHaveLength(1);
  });
});

describe('a pasted picture', () => {
  const createModel = (data: string) =>
    createDrawioModel(
      `${CELLS}<mxCell id="p" style="shape=image;image=data:image/png,${data};" vertex="1"><mxGeometry y="200" width="400" height="300"/></mxCell>`,
    );
  const noise = createHash('shake256', { outputLength: 3000 }).digest('base64');

  it('doesn’t count toward the limit in Excalidraw', () => {
    expect(readDrawing(addExcalidrawPicture(BOOKING_DRAWING, 6e6))).toEqual(readDrawing(BOOKING_DRAWING));
  });

  it.each([
    ['a file', () => createDrawioFile(createModel(noise.repeat(1500)))],
    ['the clipboard', () => encodeURIComponent(createModel(noise.repeat(1500)))],
    ['a compressed page', () => createDrawioFile(compressDrawioPage(createModel(noise.repeat(3000))))],
  ])('doesn’t count toward the limit in %s of draw.io', (_form, createSource) => {
    expect(readDrawing(createSource())).toEqual({ ...readDrawing(MODEL), notice: 'Left out: 1 picture.' });
  });
});

it('names a heading in the middle of an unfenced flowchart, instead of dropping the rest', () => {
  expect(() => readDrawing('flowchart LR\nA[API] --> B[Cache]\n# read path\nB --> C[(DB)]')).toThrow(
    'read path',
  );
});

it('keeps apart two boxes whose IDs differ only by a capital', () => {
  const { drawing } = readDrawing(
    'flowchart LR\nuser[Customer] --> LB\nLB --> User\nUser[User service] --> DB',
  );
  expect(describeDrawing(drawing)).toMatch(/LB.{1,8}User service/);
});
