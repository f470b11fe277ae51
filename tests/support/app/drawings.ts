/** Builds small Excalidraw and draw.io files. */
import { deflateRawSync } from 'node:zlib';

export const createExcalidrawFile = (elements: readonly object[]): string =>
  JSON.stringify({ type: 'excalidraw', version: 2, elements });

/** Returns a rectangle of 160 by 80 pixels whose id is its label, and the text that is bound to it. */
export const createExcalidrawBox = (label: string, x: number, y = 0): object[] => [
  { id: label, type: 'rectangle', x, y, width: 160, height: 80 },
  { id: `${label} text`, type: 'text', x, y, width: 140, height: 20, text: label, containerId: label },
];

export const createExcalidrawArrow = (from: string, to?: string, fields: object = {}): object => ({
  id: `${from} to ${to}`,
  type: 'arrow',
  startBinding: { elementId: from },
  endBinding: to === undefined ? null : { elementId: to },
  ...fields,
});

/** A chain of four boxes, whose last arrow ends beside `Postgres` without being bound to it. */
export const BOOKING_DRAWING = createExcalidrawFile([
  ...['Client', 'API Gateway', 'Booking Service', 'Postgres'].flatMap((label, i) =>
    createExcalidrawBox(label, 240 * i),
  ),
  createExcalidrawArrow('Client', 'API Gateway'),
  createExcalidrawArrow('API Gateway', 'Booking Service'),
  createExcalidrawArrow('Booking Service', undefined, { x: 640, y: 40, width: 70, height: 0 }),
]);

export const createDrawioModel = (cells: string): string =>
  `<mxGraphModel><root><mxCell id="0"/><mxCell id="1" parent="0"/>${cells}</root></mxGraphModel>`;

export const createDrawioFile = (...pages: string[]): string =>
  `<mxfile>${pages.map((page, i) => `<diagram name="Page-${i + 1}">${page}</diagram>`).join('')}</mxfile>`;

export const compressDrawioPage = (model: string): string =>
  deflateRawSync(encodeURIComponent(model)).toString('base64');

/** Adds a pasted picture with this many characters of Base64 to an Excalidraw file. */
export const addExcalidrawPicture = (file: string, length: number): string =>
  JSON.stringify({
    ...JSON.parse(file),
    files: { shot: { mimeType: 'image/png', dataURL: `data:image/png;base64,${'A'.repeat(length)}` } },
  });
