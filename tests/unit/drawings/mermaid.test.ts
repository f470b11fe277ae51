import { describe, expect, it } from 'vitest';
import { importDrawing } from '../../../src/drawings/drawing.ts';

/** Each entry has a chart in a common style and the type of each of its boxes. */
const CHARTS: Readonly<Record<string, readonly [chart: string, boxes: string]>> = {
  'words give the kind, and the shape only where they say nothing': [
    `graph LR
    U((Users)) --> LB{Load Balancer}
    LB --> API["Order Service"]
    API --> R[(Redis)]
    API --> Q[(Order events)]
    API --> S[(Things)]`,
    `Users: left out
Load Balancer: left out
Order Service: service
Redis: redis
Order events: postgres
Things: postgres`,
  ],
  'chains, lists, classes, labels in every place, and what only changes the looks': [
    `%%{init: {'theme': 'dark'}}%%
flowchart TB;
  classDef hot fill:#f96
  A[Web app]:::hot --> B & C --> D[(orders-db)];
  B[Shop API]; C[Stock API]
  B -- "asks, timeout 200 ms" --> E[Cache]
  B -. publishes .-> F[[Kafka]]
  F ==>|reads| G[Mail worker]
  A ~~~ G
  style A fill:#fff
  linkStyle 0 stroke:red`,
    `Web app: left out
Shop API: service
Stock API: service
orders-db: postgres
Cache: redis
Kafka: stream
Mail worker: service`,
  ],
  'groups and zones, an arrow to a group, lines in a box': [
    `flowchart TB
  subgraph az1 [Zone a]
    api1[API<br/>6 instances<br>8 ms]
  end
  subgraph Data
    db[(Postgres)]
  end
  users[👥 Users] --> az1 --> Mailer
  subgraph Mailer
    m[Mail workers x5]
  end
  api1-->Data`,
    `API: service
Postgres: postgres
Users: left out
Mail workers: service`,
  ],
};

const listBoxes = (text: string) =>
  importDrawing(text).boxes.map(({ label, type }) => `${label}: ${type ?? 'left out'}`);

describe('importing a Mermaid flowchart', () => {
  it.each(Object.entries(CHARTS))('%s', (_name, [chart, boxes]) => {
    expect(listBoxes(chart)).toEqual(boxes.split('\n'));
    expect(listBoxes(`\`\`\`mermaid\n${chart}\n\`\`\``)).toEqual(listBoxes(chart));
  });

  it('takes a web app for a client only if no arrow leads to it', () => {
    expect(listBoxes('flowchart LR\nAPI <-- Website')).toEqual(['API: service', 'Website: left out']);
    expect(listBoxes('flowchart LR\nAPI <-- Website\nCDN --> Website')).toContain('Website: service');
  });
});
