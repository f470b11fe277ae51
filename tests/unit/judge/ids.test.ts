import { judgeDesign } from '@quorum/judge';
import { LineForm } from '@quorum/judge/forms';
import { createBrief, formatFlowDesign, parseFlowDesign, readFlowDesign } from '@quorum/judge/notation';
import { getFollowUp, type Scenario, type Specification, succeeds } from '@quorum/judge/problem';
import { createReadback } from '@quorum/judge/readback';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeSampled, searchRaces } from '../../support/judge/judge.ts';

const chat = (await loadJudgedProblem('chat'))!.specification;
const shortener = (await loadJudgedProblem('url-shortener'))!;
const codes = getFollowUp(shortener.specification, 2)!;

const tell = (specification: Specification, text: string) => {
  const { verdict, errors, headline, counterexample } = judgeSampled(specification, text);
  return [
    verdict,
    headline,
    ...errors.map((one) => one.message),
    ...counterexample.map((one) => one.text),
  ].join('\n');
};

const createChat = (send: string, background = '') => `db: postgres, 16 vCPUs, 32 shards, standby
table conversations in db, key (conversation)
table messages in db, key (conversation, seq), unique (conversation, message_id)
on send:
  ${send}
on change in messages:
  call alert
on sync:
  select message_id, text, seq from messages where conversation = :conversation and seq > :cursor order by seq limit 100
  return :message_id, :text, :seq
${background}`;

const store = (id: string) =>
  `insert into messages (:conversation, seq = ${id}, :message_id, :text) else return ok`;
const storeUnderLock = (id: string) =>
  `transaction:\n    insert into conversations (:conversation) on conflict do update\n    ${store(id)}`;

describe('ordered IDs', () => {
  it.each(['nextval()', 'snowflake()', 'uuidv7()'])('%s can commit out of order', (id) => {
    expect(tell(chat, createChat(store(id)))).toMatch(/^rejected\n.*moved its cursor on without message-A\./);
  });

  it('a sequence is in order under a lock, but a clock is not', { tags: 'slow' }, () => {
    expect(tell(chat, createChat(storeUnderLock('nextval()')))).toMatch(/^accepted/);
    expect(tell(chat, createChat(storeUnderLock('snowflake()')))).toContain('clock is 100 ms behind');
  });

  it('two tries at the next position are too few for three senders, which only simulation has', () => {
    const attempt = `select max(seq) as last from messages where conversation = :conversation
  insert into messages (:conversation, seq = coalesce(:last, 0) + 1, :message_id, :text) on conflict do nothing`;
    const text = createChat(`${attempt}\n  if found: return ok\n  ${attempt}`);
    expect(searchRaces(chat, text)?.outcome).toBe('passes');
    expect(judgeDesign(chat, text)).toMatchObject({ verdict: 'rejected', test: 'Races' });
  });

  it('an update can commit its number late too', () => {
    const text = createChat(`${store(':message_id')}
  update messages set position = nextval() where conversation = :conversation and seq = :message_id`).replace(
      /text, seq from.*\n.*/,
      'text, position from messages where conversation = :conversation and position > :cursor order by position limit 100\n  return :message_id, :text, :position',
    );
    const scenarios = chat.scenarios.filter(({ title }) => title.includes('and B syncs'));
    expect(tell({ ...chat, scenarios }, text)).toMatch(
      /^rejected\n.*returned message-B, but .* without message-A/,
    );
  });

  it('SERIAL and identity columns are sequences', () => {
    for (const type of ['BIGSERIAL', 'BIGINT GENERATED ALWAYS AS IDENTITY', "BIGINT DEFAULT nextval('s')"]) {
      const text = createChat(
        'INSERT INTO messages (conversation, message_id, text) VALUES (:conversation, :message_id, :text) ON CONFLICT DO NOTHING;',
      ).replace(
        /table messages.*/,
        `CREATE SEQUENCE s START WITH 1;\nCREATE TABLE messages (conversation TEXT, seq ${type}, message_id TEXT, text TEXT, PRIMARY KEY (conversation, seq), UNIQUE (conversation, message_id));`,
      );
      expect(tell(chat, text)).toContain('moved its cursor on without message-A.');
    }
  });

  it.each(['uuid()', 'snowflake()', 'nextval()', 'random(7)'])(
    'a timer that names %s and finds no work comes to rest',
    (id) => {
      const timer = `every 1 min:\n  select ${id} as batch\n  update conversations set batch = :batch where conversation = 'none'`;
      const text = createChat(storeUnderLock('nextval()'), timer);
      expect(searchRaces({ ...chat, scenarios: chat.scenarios.slice(0, 1) }, text)?.outcome).toBe('passes');
    },
  );

  it('a time-ordered ID is not a time', () => {
    const text = createChat(store('snowflake()')).replace('seq > :cursor', '$& and seq < now - 5 s');
    expect(tell(chat, text)).toContain('cannot be compared with a time');
  });
});

const createShortener = (
  value: string,
  onConflict = 'else return retry',
  name = '1-cache-and-batched-clicks',
) =>
  `${shortener.designs.find((design) => design.name === name)!.text}
on shorten:
  select ${value} as code
  insert into links (:code, :url, :owner, status = 'live') ${onConflict}
  return :code
`;

describe('codes', () => {
  it.each(['snowflake()', 'hash(:url, uuid(), 7)'])('%s: accepted', { tags: 'slow' }, (value) => {
    expect(tell(codes, createShortener(value))).toMatch(/^accepted/);
  });

  it.each([
    ['hash(:url, 7)', '`on shorten` keeps running'],
    ['random(5)', 'has only 916,132,832'],
    ['uuid()', 'takes 22 in base62'],
    ['random()', 'A code has a length of 4 to 64'],
    ['random(99999999)', 'A code has a length of 4 to 64'],
  ])('%s: %s', (value, expected) => {
    expect(tell(codes, createShortener(value))).toContain(expected);
  });

  it('go to an owner who repeats a claim, in every listed answer', { tags: 'slow' }, () => {
    const retry: Scenario = {
      title: 'A repeats a claim.',
      before: [['A', { operation: 'create', as: 'first claim' }]],
      clients: [['A', 'create']],
      rules: [succeeds(['A'], ['create'], 'A retry succeeds.')],
    };
    for (const { followUp, text } of shortener.designs.filter(({ folder }) => !folder.includes('rejected'))) {
      const specification = getFollowUp(shortener.specification, followUp) ?? shortener.specification;
      expect(tell({ ...specification, scenarios: [retry], traffic: [] }, text)).toMatch(/^accepted/);
    }
  });

  it('collide unless they are long enough for the problem’s data', { tags: 'slow' }, () => {
    const { generates: _, ...shorten } = codes.operations.shorten!;
    const anyLength = { ...codes, operations: { ...codes.operations, shorten }, traffic: [] };
    const judgeBlindWrite = (value: string) =>
      tell(anyLength, createShortener(value, 'on conflict do update'));
    expect(judgeBlindWrite('hash(:url, uuid(), 11)')).toContain('Two codes collide.');
    expect(judgeBlindWrite('random(16)')).toMatch(/^accepted/);
  });

  it('a sequence needs a database that survives, and can repeat after a failover to a replica', () => {
    const judgeWith = (database: string, onConflict?: string) =>
      tell(
        { ...codes, scenarios: codes.scenarios.slice(0, 1) },
        `${database}\n${createShortener('nextval()', onConflict, '2-split-counter')}`,
      );
    expect(judgeWith('')).toContain('A sequence lives in PostgreSQL.');
    expect(judgeWith('ids: postgres')).toContain('No other server has its sequence.');
    expect(judgeWith('ids: postgres, 1 replica', '')).toContain('`ids` fails over');
    expect(judgeWith('ids: postgres, standby', '')).toMatch(/^accepted/);
  });

  it('hashes that double are not followed', () => {
    const text = createShortener(`:url as h\n${'  select hash(:h, :h, 7) as h\n'.repeat(50)}  select :h`);
    expect(tell(codes, text)).toMatch(/^not-judged\nThe hashes are nested too deeply/);
  });
});

describe('a select without from', () => {
  const TEXT = `db: postgres
table links in db, key (code)

on shorten:
  select random(7) as code, hash(:url) as digest, now + 5 min as expires
  insert into links (:code, a = nextval('links'), b = snowflake(), c = uuidv7(), d = hash(:url, :owner, 8)) else return retry
  return :code
`;
  const brief = createBrief(codes);

  it('is kept by the formatter, the menus and the readback', () => {
    expect(formatFlowDesign(parseFlowDesign(TEXT).design)).toBe(TEXT);
    const { design, errors } = readFlowDesign(brief, TEXT);
    expect(errors).toEqual([]);
    for (const line of [5, 6]) {
      const text = TEXT.split('\n')[line - 1]!.trim();
      expect(new LineForm({ brief, design, line }, text).complete()).toBe(text);
    }
    expect(JSON.stringify(createReadback(brief, design))).toContain(
      'takes a random code of 7 characters as `code`',
    );
  });

  it.each([
    ['select uuid()', 'names each value'],
    ['select uuid() as id else return retry', 'has no `else`'],
    ['select url as id', '`from`'],
    ['select :url + n as id', 'there is no row here'],
    ['return nextval()', 'name it first'],
  ])('refuses `%s`', (line, message) => {
    expect(tell(codes, TEXT.replace('return :code', line))).toContain(message);
  });

  it('leaves the functions’ names free for columns', () => {
    const text =
      'table hash in redis, key (random)\non open:\n  insert into hash (random = :code, nextval = 1, snowflake = 2) on conflict do update set nextval = snowflake';
    expect(readFlowDesign(brief, text).errors).toEqual([]);
  });

  it('hides neither a threshold nor an age from the judge', { tags: 'slow' }, () => {
    const send = storeUnderLock('nextval()');
    const quota =
      'select count(*) from links where owner = :owner\n  select 500 as most\n  if :count >= :most: return retry';
    const limited = createShortener('random(7)').replace('on shorten:', `$&\n  ${quota}`);
    expect(judgeSampled({ ...codes, traffic: [] }, limited).headline).toContain('the number 500');
    const sweeper = 'every 1 h:\n  select now - 30 days as cutoff\n  delete from messages where at < :cutoff';
    expect(tell(chat, createChat(send.replace(':text)', ':text, at = now)'), sweeper))).toContain(
      'without message-A',
    );
  });
});
