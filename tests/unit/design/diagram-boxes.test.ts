import { describe, expect, it } from 'vitest';
import { formatDesign } from '../../../src/design/text/format.ts';
import { parseRunnableDesign } from '../../../src/design/verdict/evaluate.ts';

const importFlowchart = (body: string) => parseRunnableDesign(`flowchart LR\n${body}`);
const listLines = (body: string) => formatDesign(importFlowchart(body).design).split('\n');
const listNames = (body: string) => importFlowchart(body).design.components.map(({ name }) => name);
const repeat = (count: number, write: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => write(index)).join('\n');

describe('the boxes of an imported diagram', () => {
  it.each([
    ['[(Auth Tokens)]', 'Auth Tokens: database'],
    ['[(Cart Service<br>Node.js and Redis)]', 'Cart Service: cache'],
    ['[order_items]', 'order_items: database'],
    ['[Read Model]', 'Read Model: database'],
    ['[Supabase Storage]', 'Supabase Storage: S3'],
  ])('reads %s as storage', (box, line) => {
    expect(listLines(`Users --> API --> X${box}`)).toContain(line);
  });

  it('treats a person and their single-page app as one client', () => {
    expect(listLines('User --> S[React SPA] --> API --> DB')).toContain('React SPA: client');
  });

  it('does not start traffic at a box that a gateway calls', () => {
    expect(listLines('Browser --> Gateway --> Seller --> P[Price Service]')).toContain('Seller: service');
  });

  it('passes through network zones and data, and leaves out notes', () => {
    const body =
      'Users --> DMZ --> API --> E[Signup Event] --> Worker --> DB --> N["Note: 3 x 2 = 6 copies"]';
    expect(listNames(body)).toEqual(['Users', 'API', 'Worker', 'DB']);
  });

  it('keeps the partitions of different topics apart', () => {
    const body = `subgraph "Topic: rides"\nA[Partition 0]\nB[Partition 1]\nend
      subgraph "Topic: tips"\nC[Partition 0]\nend
      Users --> API --> A & B & C`;
    expect(listNames(body)).toEqual(expect.arrayContaining(['Topic - rides', 'Topic - tips']));
  });

  it('keeps the store that holds the locks of a service', () => {
    expect(listNames('Users --> L[Lock Service] --> etcd\nL --> DB')).toContain('etcd');
  });

  it('leaves out a stray service instead of inventing its callers', () => {
    expect(listNames('Users --> API --> DB\nT[Tax Service] --> DB')).toEqual(['Users', 'API', 'DB']);
  });

  it('says that the design is an interpretation', () => {
    expect(importFlowchart('Users --> API --> DB').diagnostics[0]?.message).toMatch(/interpretation.*Check/);
  });

  it.each([
    [
      /separate parts.*`Tax Service`/,
      'Users --> API\nT[Tax Service] --> Kafka --> Worker\nF[Fee Service] --> SQS --> Lambda',
    ],
    [
      /several Regions/,
      repeat(4, (n) => `subgraph Region R${n}\nL${n}[LB] --> A${n}[API] --> D${n}[DB]\nend`),
    ],
    [
      /whole group/,
      `subgraph G\nA[Tax Service]\nB[Fee Service]\nend\nUsers --> G\nG --> DB\nG --> Redis\nG --> S3`,
    ],
  ])('refuses with %s and lists the components', (reason, body) => {
    expect(() => importFlowchart(body)).toThrow(reason);
    expect(() => importFlowchart(body)).toThrow('The components found are');
  });
});
