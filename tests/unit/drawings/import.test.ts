import { readFileSync } from 'node:fs';
import { parseFlowDesign } from '@quorum/judge/notation';
import { describe, expect, it } from 'vitest';
import { addComponents, formatImportedBox } from '../../../src/drawings/components.ts';
import { importDrawing } from '../../../src/drawings/drawing.ts';
import { recognizeTerm } from '../../../src/drawings/vocabulary.ts';
import {
  BOOKING_DRAWING,
  compressDrawioPage,
  createDrawioFile,
  createDrawioModel,
  createExcalidrawArrow,
  createExcalidrawBox,
  createExcalidrawFile,
} from '../../support/app/drawings.ts';

const createFlowchart = (body: string) => `flowchart LR\n${body}`;

/** Says what becomes of each box, after checking that the judge reads exactly the components that were added. */
function importLines(source: string, pageIndex?: number): string[] {
  const { text, boxes } = addComponents('', importDrawing(source, pageIndex).boxes);
  const { design, errors } = parseFlowDesign(text);
  expect(errors).toEqual([]);
  expect(design.components.map(({ name, type }) => ({ name, type }))).toEqual(
    boxes.filter(({ isAdded, needsFlow }) => isAdded && !needsFlow).map(({ name, type }) => ({ name, type })),
  );
  return boxes.map(formatImportedBox);
}

describe('a standby or a replica', () => {
  const importSettings = (source: string) =>
    addComponents('', importDrawing(source).boxes).text.replace(/ #.*/g, '').trim().split('\n');

  it.each([
    [
      'db[(Orders)] --> a[(Standby)] & b[(Replica)] & c[(Replica)]',
      ['orders: postgres, standby, 2 replicas'],
    ],
    ['a[(Read Replicas x3)]; db[(Main DB)]; c[Redis]', ['main_db: postgres, 3 replicas', 'redis: redis']],
    [
      'a[(East)] -->|sync replication| b[(West)]; a -. WAL .-> c[(Reports)]',
      ['east: postgres, standby, 1 replica'],
    ],
    ['a[(Leader)] --> b[Follower 1] --> c[Replica 2]; a --> d[Follower 3]', ['leader: postgres, 3 replicas']],
    [
      'a[(User DB)]; b[(Order DB)]; c[(Order DB Replica)]',
      ['user_db: postgres', 'order_db: postgres, 1 replica'],
    ],
    ['a[(DB)]; b[Redis] --> c[Replica] & d[Redis Standby]', ['db: postgres', 'redis: redis, 2 replicas']],
    ['a[("Postgres (primary + standby + 2 replicas)")]', ['postgres: postgres, standby, 2 replicas']],
    ['a[Cassandra] --> b[Replica]', ['cassandra: cassandra']],
    [
      'a[(Users DB)]; b[(Followers DB)]; c[API Replicas]',
      ['users_db: postgres', 'followers_db: postgres', 'api: service'],
    ],
    ['a[(Orders)] -->|replication| b[Elasticsearch]', ['orders: postgres', 'elasticsearch: opensearch']],
  ])('in %s', (body, lines) => {
    expect(importSettings(createFlowchart(body))).toEqual(lines);
  });

  it('is recognized by the label of its arrow in the other formats', () => {
    const c4 = 'C4Container\nContainerDb(a, "East")\nContainerDb(b, "West")\nRel(a, b, "replicates to")';
    const cells = ['East', 'West'].map(
      (name, i) =>
        `<mxCell id="${name}" value="${name}" style="shape=cylinder3" vertex="1" parent="1"><mxGeometry x="${300 * i}" width="80" height="80" as="geometry"/></mxCell>`,
    );
    const drawio = `<mxGraphModel><root><mxCell id="0"/><mxCell id="1" parent="0"/>${cells.join('')}<mxCell id="e" value="replication" edge="1" source="East" target="West" parent="1"/></root></mxGraphModel>`;
    const excalidraw = JSON.stringify({
      type: 'excalidraw',
      elements: [
        ...['East', 'West'].flatMap((id, i) => [
          { id, type: 'rectangle', x: 300 * i, y: 0, width: 80, height: 80 },
          { id: `${id} text`, type: 'text', x: 300 * i, y: 0, text: `${id} DB`, containerId: id },
        ]),
        {
          id: 'e',
          type: 'arrow',
          x: 80,
          y: 40,
          startBinding: { elementId: 'East' },
          endBinding: { elementId: 'West' },
        },
        { id: 'label', type: 'text', x: 150, y: 40, text: 'replication', containerId: 'e' },
      ],
    });
    for (const source of [c4, drawio, excalidraw])
      expect(importSettings(source)).toEqual([expect.stringMatching(/^east\w*: postgres, 1 replica$/)]);
  });
});

describe('importing an Excalidraw drawing', () => {
  const createText = (text: string, x: number, y: number, fields: object = {}) => ({
    id: text,
    type: 'text',
    text,
    x,
    y,
    width: 100,
    height: 20,
    ...fields,
  });

  it('keeps the boxes and their positions', () => {
    expect(importLines(BOOKING_DRAWING)).toEqual([
      'Client: left out',
      'API Gateway: left out',
      'Booking Service: service (as api)',
      'Postgres: postgres (as postgres)',
    ]);
    expect(importDrawing(BOOKING_DRAWING).boxes.map(({ center }) => center?.x)).toEqual([80, 320, 560, 800]);
  });

  it('adds only the components that a design lacks, and leaves the rest of it alone', () => {
    const design = 'postgres: postgres, 8 vCPUs\non buy:\n  return ok';
    expect(addComponents(design, importDrawing(BOOKING_DRAWING).boxes).text).toBe(
      `api: service # Booking Service\n${design}`,
    );
  });

  it('writes a service as a comment, once, unless a flow runs in it', () => {
    const { boxes } = importDrawing(createFlowchart('Gateway --> Search & b[Booking API]'));
    const { text } = addComponents('on buy:\n  return ok', boxes);
    expect(text).toContain('\n# booking_api: service');
    expect(addComponents(text, boxes).text).toBe(text);
    expect(addComponents('on buy, in booking_api:\n  return ok', boxes).text).toContain(
      '\nbooking_api: service',
    );
  });

  it('finds the labels of shapes and icons, and takes neither a frame nor other text for a box', () => {
    const drawing = createExcalidrawFile([
      { id: 'frame', type: 'rectangle', x: 280, y: -60, width: 500, height: 200 },
      createText('Backend', 290, -50),
      { id: 'head', type: 'ellipse', x: 0, y: 0, width: 30, height: 30, groupIds: ['icon'] },
      createText('Users', 0, 90, { groupIds: ['icon'] }),
      { id: 'shape', type: 'rectangle', x: 300, y: 0, width: 160, height: 80 },
      createText('Shop API\n3 instances\nin Go', 310, 20),
      ...createExcalidrawBox('Redis', 600),
      { ...createText('Deleted', 0, 300), isDeleted: true },
      createText('Add a CDN later', 0, 400),
      createExcalidrawArrow('head', 'shape'),
      createText('10k QPS at peak', 200, 0, { containerId: 'head to shape' }),
      createExcalidrawArrow('Redis', 'shape', { startArrowhead: 'arrow', endArrowhead: null }),
      createText('lookup, timeout 20 ms', 500, 0, { containerId: 'Redis to shape' }),
    ]);
    expect(importLines(drawing)).toEqual([
      'Users: left out',
      'Shop API: service (as api)',
      'Redis: redis (as redis)',
    ]);
  });

  it('keeps markup and notation in a label from having any effect [INPUT-3]', () => {
    const drawing = createExcalidrawFile([
      ...createExcalidrawBox('<img src=x onerror=alert(1)>Shop DB', 0),
      ...createExcalidrawBox('a: queue; on `buy`\u2028cache', 300),
    ]);
    expect(importLines(drawing)).toEqual([
      'Shop DB: postgres (as shop_db)',
      'a: queue; on buy cache: queue (as a_queue_on_buy_cache)',
    ]);
  });
});

describe('importing a draw.io drawing', () => {
  const geometry = (x: number, width = 100) =>
    `<mxGeometry x="${x}" width="${width}" height="${width}" as="geometry"/>`;
  const MODEL = createDrawioModel(`
    <mxCell id="u" value="Ana" style="shape=umlActor" vertex="1" parent="1">${geometry(0)}</mxCell>
    <mxCell id="g" value="Cloud" style="swimlane" vertex="1" parent="1">${geometry(200, 500)}</mxCell>
    <object id="s" label="&lt;b&gt;Link&amp;nbsp;Service&lt;/b&gt;&lt;script&gt;alert(1)&lt;/script&gt;">
      <mxCell style="html=1" vertex="1" parent="g">${geometry(20)}</mxCell>
    </object>
    <mxCell id="d" value="Links" style="shape=cylinder3" vertex="1" parent="g">${geometry(300)}</mxCell>
    <mxCell id="a" edge="1" parent="1" source="u" target="s"/>
    <mxCell id="l" value="shorten" style="edgeLabel" vertex="1" parent="a"/>
    <mxCell id="b" edge="1" style="dashed=1" parent="1" source="s">
      <mxGeometry as="geometry"><mxPoint x="490" y="50" as="targetPoint"/></mxGeometry>
    </mxCell>`);
  const LINES = ['Ana: left out', 'Link Service: service (as api)', 'Links: postgres (as links)'];

  it.each([
    ['a file', createDrawioFile(MODEL)],
    ['a compressed file', createDrawioFile(compressDrawioPage(MODEL))],
    ['the clipboard', encodeURIComponent(MODEL)],
  ])('reads %s', (_form, source) => expect(importLines(source)).toEqual(LINES));

  it('reads one page, and says that there are others', () => {
    const file = createDrawioFile(createDrawioModel(''), compressDrawioPage(MODEL));
    expect(importLines(file, 1)).toEqual(LINES);
    expect(importDrawing(file, 1).pageNotice).toContain('page 2 of 2');
    expect(() => importDrawing(file, 2)).toThrow('no page 3');
  });

  it.each([
    [
      'a compressed page that expands hugely',
      () => createDrawioFile(compressDrawioPage('a'.repeat(2e7))),
      'expands to more than 5 MB',
    ],
    ['a file of 20 MB', () => createDrawioFile(' '.repeat(2e7)), 'at most 5 MB'],
    ['a file that was cut off', () => createDrawioFile(MODEL).slice(0, 600), 'incomplete or damaged'],
    ['a page that is not compressed data', () => createDrawioFile('?'), 'incomplete or damaged'],
    ['deep nesting', () => createDrawioFile('<a>'.repeat(1e5)), 'incomplete or damaged'],
    ['too many cells', () => createDrawioModel('<mxCell/>'.repeat(4000)), 'at most 3,000 elements'],
    ['an empty page', () => createDrawioModel(''), 'no labeled boxes'],
    ['a PNG image', () => '\ufffdPNG\r\n\u001a\n\0\0\0\rIHDR', 'An image'],
    ['an SVG image', () => '<?xml version="1.0"?><svg content="&lt;mxfile"/>', 'An image'],
    ['Excalidraw that was cut off', () => BOOKING_DRAWING.slice(0, 200), 'incomplete or damaged'],
  ])('refuses %s', (_name, createSource, message) => {
    expect(() => importDrawing(createSource())).toThrow(message);
  });
});

describe('importing an Obsidian note', () => {
  /** These were compressed by lz-string 1.5.0. */
  const readNote = (name: string) =>
    readFileSync(new URL(`../../fixtures/obsidian/${name}.excalidraw.md`, import.meta.url), 'utf8');

  it('reads the scene, whatever its labels hold', () => {
    const note = `# Text Elements\n\`\`\`json ^label\n\n%%\n# Drawing\n\`\`\`json\n${BOOKING_DRAWING}\n\`\`\`\n%%`;
    expect(importDrawing(note.replaceAll('\n', '\r\n'))).toEqual(importDrawing(BOOKING_DRAWING));
  });

  it('decompresses the scene', () => {
    expect(importDrawing(readNote('booking'))).toEqual(
      importDrawing(BOOKING_DRAWING.replaceAll('Client', 'Client 📱')),
    );
  });

  it('ignores spaces at the ends of lines', () => {
    const note = readNote('booking');
    expect(importDrawing(note.replaceAll('\n', '  \n'))).toEqual(importDrawing(note));
  });

  it('refuses a scene that is missing, was cut off or expands hugely', () => {
    for (const length of [60, 400])
      expect(() => importDrawing(readNote('booking').slice(0, length))).toThrow('missing or damaged');
    expect(() => importDrawing(readNote('six-million-spaces'))).toThrow('expands to more than 5 MB');
  });
});

describe('importing a text diagram', () => {
  it('gives every box a name of its own, starting with those that flows run in by default', () => {
    const chart =
      'LB --> A[App 1] & B[App 2]\nA --> C[Cache] & D[Cache] & W[Email Worker] & G[Grafana] & X[数据库]';
    expect(importLines(createFlowchart(chart))).toEqual([
      'LB: left out',
      'App 1: service (as api)',
      'App 2: service (as app_2, commented out until you use it)',
      'Cache: redis (as cache)',
      'Cache 2: redis (as cache_2)',
      'Email Worker: service (as worker)',
      'Grafana: left out',
      '数据库: postgres (as postgres)',
    ]);
  });

  it.each([
    ['subgraph " "\na[Redis]\nb[Redis]\nend', ['Redis: redis (as redis)', 'Redis 2: a node of redis']],
    [
      'a[Redis node 1]; b[Redis node 2]',
      ['Redis node 1: redis (as redis_node_1)', 'Redis node 2: a node of redis_node_1'],
    ],
    [
      'subgraph VPC\na[Cache]; b[Cache]; API\nend',
      ['Cache: redis (as cache)', 'Cache 2: redis (as cache_2)', 'API: service (as api)'],
    ],
  ])('tells the nodes of one component from namesakes in %j', (body, lines) => {
    expect(importLines(createFlowchart(body))).toEqual(lines);
  });

  it('makes a group that names a component one, if an arrow ends at it', () => {
    const chart = createFlowchart('subgraph Kafka\nOrders\nBilling\nend\nAPI --> Kafka');
    expect(importLines(chart)).toContain('Kafka: stream (as kafka)');
  });

  it.each([
    [
      'C4',
      'C4Container\ntitle Shop\nPerson(u, "Buyer")\nContainer(a, "Web App", "Go")\nContainerDb(d, "Orders", "DynamoDB")\nRel(u, a, "")\nRel(a, d, "")',
    ],
    [
      'architecture',
      'architecture-beta\nservice u(internet)[Buyer]\nservice a(server)[Web App]\nservice d(logos:aws-dynamodb)[Orders]\njunction j\nu:R -- L:j\nj:R --> L:a\na:R --> L:d',
    ],
    [
      'a flowchart in a document',
      '# Shop\n```sh\nnpm start\n```\n```mermaid\n---\ntitle: Shop\n---\ngraph LR\nBuyer --> A[Web App] --> D[(Orders<br>DynamoDB)]\n```\nMore text',
    ],
  ])('reads %s', (_format, text) => {
    expect(importLines(text)).toEqual([
      'Buyer: left out',
      'Web App: service (as api)',
      'Orders: dynamodb (as orders)',
    ]);
  });

  it.each([
    ['a sequence diagram', 'sequenceDiagram\nA->>B: hi', 'A Mermaid `sequenceDiagram` cannot be imported'],
    [
      'a syntax error',
      `Text\n\`\`\`mermaid\n${createFlowchart('Users --> API\nAPI --> [broken')}\`\`\``,
      'Line 5: `API --> [broken` is not valid flowchart syntax',
    ],
    ['a box drawing', '+-----+    +----+\n| API |--->| DB |\n+-----+    +----+', 'This is not a drawing'],
    ['a misspelled header', 'flowchat LR\nA --> B', '`flowchart LR`'],
    ['a list', 'Options:\nrelational\ngraph\nkey-value', 'This is not a drawing'],
    ['a design', 'db: postgres\non buy:\n  return ok', 'This is not a drawing'],
    ['an empty diagram', createFlowchart(''), 'no boxes'],
    ['a long diagram', createFlowchart('a --> b\n'.repeat(3000)), 'at most 20,000 characters'],
    ['a long line', createFlowchart('a'.repeat(3000)), 'at most 2,000 characters'],
    [
      'too many arrows',
      createFlowchart(`${'a & '.repeat(30)}a --> ${'b & '.repeat(30)}b`),
      'at most 600 arrows',
    ],
  ])('refuses %s', (_name, text, message) => {
    expect(() => importDrawing(text)).toThrow(message);
  });

  it.each(
    Object.entries({
      'User Service': 'service',
      'User DB': 'postgres',
      'Cache Warmer': 'service',
      'Kafka Consumer': 'service',
      'Redis Session Store': 'redis',
      'Database Server 2': 'postgres',
      'Payment Gateway': 'external',
      'Stripe API': 'external',
      'PostgreSQL - Users': 'postgres',
      'Postgres users': 'postgres',
      'Redis users': 'redis',
      'DynamoDB client': 'client',
      'S3 uploaders': 'client',
      'Kafka users': 'client',
      'User Profiles': undefined,
    }),
  )('takes %s for %s', (name, kind) => {
    expect(recognizeTerm(name)?.kind).toBe(kind);
  });
});
