import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { sql } from 'drizzle-orm';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { PlatformAdapter } from '../../../../src/chat/adapter.ts';
import { getWebEventIdPrefix } from '../../../../src/chat/web-store.ts';
import privacy, {
  createDataExportFileBlock,
} from '../../../../src/features/account/commands/privacy/index.ts';
import settings from '../../../../src/features/account/commands/settings/index.ts';
import leaderboard from '../../../../src/features/leaderboard/commands/index.ts';
import quiz from '../../../../src/features/practice/commands/quiz/index.ts';
import { openDatabase } from '../../../../src/infra/db/open.ts';
import { listTableNames } from '../../../../src/infra/db/sql/migrations.ts';
import { storeOrphanedEvent } from '../../../support/app/orphaned-event.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';
import { openStore, resolveTestDatabaseUrl } from '../../../support/database/engine.ts';
import { startTestWebApp } from '../../../support/web/web-server.ts';

const NOON = Date.UTC(2026, 10, 22, 12);
/** These ids have the format that the web app assigns. */
const [ANA, BEN] = ['a'.repeat(16), 'b'.repeat(16)];
/** A Discord id. It is long, because a short one can occur by chance in a stored hash. */
const DEE = '4'.repeat(18);

let folder: string;
let site: TestApp;
let page: PlatformAdapter;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-privacy-'));
  site = await createTestApp(
    `file:${join(folder, 'q.db')}`,
    [quiz, settings, leaderboard, privacy],
    () => NOON,
    // There is no adapter, as in an MCP server process, which does not serve the web app.
    () => undefined,
  );
  page = await startTestWebApp({ bot: site.bot, store: site.store.webChat });
});
afterEach(async () => {
  await page.close();
  await site.store.close();
  rmSync(folder, { recursive: true, force: true });
  expect(site.errors).toEqual([]);
});

const createUser = (id: string, platform: 'page' | 'discord' = 'page') =>
  new TestUser(() => site, id, platform);

/** Returns every table with a row that refers to the learner or contains one of the strings. */
async function findTablesMentioning(learner: number, needles: readonly string[]): Promise<string[]> {
  const engine = await openDatabase(
    await resolveTestDatabaseUrl(`file:${join(folder, 'q.db')}`),
    async () => {},
  );
  const tables = await engine.read(listTableNames);
  const rows = await engine.read((db) =>
    Promise.all(
      tables.map((table) => db.execute<Record<string, unknown>>(sql`select * from ${sql.identifier(table)}`)),
    ),
  );
  const found = tables.filter((_, i) =>
    rows[i]!.some(
      (row) =>
        // Postgres returns the integers of a raw query as strings.
        [row.learner, row.owner, row.creator].some((id) => String(id) === String(learner)) ||
        Object.values(row).some((value) => needles.some((needle) => String(value).includes(needle))),
    ),
  );
  await engine.close();
  return found;
}

async function createActiveUser(id: string): Promise<TestUser> {
  const user = createUser(id);
  await site.store.deliveries.markHandled(`page:${getWebEventIdPrefix(id)}1`, NOON);
  await user.runCommand('/settings timezone=Europe/Lisbon interview=2027-03-14');
  user.channel = `@${id}`;
  user.direct = true;
  await user.runCommand('/settings remind=08:00 daily=9:00');
  user.channel = 'general';
  user.direct = false;
  await user.answerQuiz(true);
  await user.runCommand('/quiz clocks level=5 count=1');
  await user.fill('Answer', { words: `my secret thought, says ${id}` });
  await user.runCommand('/settings link');
  await site.store.webChat.append({
    channel: 'general',
    from: { id, name: id },
    at: NOON,
    blocks: [{ kind: 'text', html: 'hello' }] as never,
  });
  await site.store.webChat.append({
    channel: 'general',
    from: { id: 'quorum', name: 'Quorum' },
    to: id,
    at: NOON,
    blocks: [],
  });
  return user;
}

describe('/privacy export', () => {
  it("compresses a large export to fit every platform's file limit without blocking the event loop", async () => {
    const row = { question: 'quorum-overlap', given: ['b'], at: 1763800000000, words: 'é'.repeat(300) };
    const exportData = { about: 'all', tables: { reviews: Array(20_000).fill(row), cards: [] }, page: [row] };
    let eventLoopTurns = 0;
    const timer = setInterval(() => eventLoopTurns++, 0);
    const file = await createDataExportFileBlock('all.json', exportData);
    clearInterval(timer);
    expect(eventLoopTurns).toBeGreaterThan(20);
    if (file.kind !== 'file') throw new Error('no file');
    expect(file.name).toBe('all.json.gz');
    expect(file.bytes.length).toBeLessThan(8 * 2 ** 20);
    expect(JSON.parse(gunzipSync(file.bytes).toString())).toEqual(exportData);
  });

  it('privately sends all data as JSON and the cards in Anki format', async () => {
    const ana = await createActiveUser(ANA);
    await createActiveUser(BEN);
    await ana.runCommand('/privacy export');
    expect(ana.reply?.private).toBe(true);
    const exported = JSON.parse(ana.file('.json'));
    expect(Object.keys(exported.tables).sort()).toEqual([
      'activity',
      'cards',
      'identities',
      'learners',
      'linkCodes',
      'nicknames',
      'practiceSessions',
      'reviews',
      'schedules',
      'sessionItems',
    ]);
    expect(exported.tables.sessionItems.at(-1).draft).toContain('my secret thought');
    expect(exported.tables.learners).toMatchObject([
      { timezone: 'Europe/Lisbon', interviewDate: '2027-03-14' },
    ]);
    expect(exported.page).toHaveLength(2);
    expect(ana.file('.json')).not.toContain(BEN);
    const anki = ana.file('.txt').trimEnd().split('\n');
    const headerLines = anki.slice(0, -1);
    // Anki localizes its field names, so a column that names a field is lost in a German installation.
    expect(headerLines.filter((line) => !line.startsWith('#notetype:'))).toEqual([
      '#separator:tab',
      '#html:true',
      '#deck:Quorum',
      '#guid column:1',
      '#tags column:4',
    ]);
    expect(headerLines).toEqual(expect.arrayContaining(['#notetype:Einfach', '#notetype:基本']));
    expect(headerLines.filter((line) => line.startsWith('#notetype:')).at(-1)).toBe('#notetype:Basic');
    const [guid, front, back, tags] = anki.at(-1)!.split('\t');
    expect(guid).toBe('quorum-one-vote');
    expect(front).toMatch(/^How many votes.*<br>• /);
    expect(back).toMatch(/^One \(The vote is remembered on disk\.\)<br>/);
    expect(tags).toMatch(/quorum::topic::consensus quorum::level::2 .*quorum::due::2026-11-2\d/);
  });
});

describe('/privacy erase', () => {
  it('asks for confirmation, then leaves no trace in any table, leaderboard or web app history [DATA-12]', async () => {
    const ana = await createActiveUser(ANA);
    const ben = await createActiveUser(BEN);
    const { id } = await ana.learner();
    await ana.runCommand('/privacy erase');
    expect(ana.replyText).toContain('This can’t be undone.');
    await ana.press('Cancel');
    expect(ana.replyText).toBe('Nothing was erased.');
    expect(await findTablesMentioning(id, [ANA])).toContain('reviews');
    await ana.runCommand('/privacy erase');
    await ana.press('Erase everything');
    expect(ana.replyText).toContain('Your data has been erased.');
    expect(await findTablesMentioning(id, [ANA, `personal ${id}`, 'says aaa'])).toEqual([]);
    expect(await site.store.webChat.exportUserMessages(ANA)).toEqual([]);
    expect(await site.store.webChat.exportUserMessages(BEN)).toHaveLength(2);
    expect(await ben.runCommand('/leaderboard all')).not.toContain(ANA);
    expect(ben.replyText).toContain('1 learner with points');
    const remaining = {
      board: await site.store.leaderboards.list({ scope: 'page:page' }),
    };
    await site.store.answers.rebuildActivity();
    expect(await site.store.leaderboards.list({ scope: 'page:page' })).toEqual(remaining.board);
    expect(await site.store.leaderboards.list({ scope: 'page:page' })).toHaveLength(1);
    // A user who writes again starts as a new learner.
    await ana.runCommand('/settings');
    expect(ana.replyText).toContain('Time zone: **UTC**');
    await ana.runCommand('/privacy export');
    expect(Object.keys(JSON.parse(ana.file('.json')).tables)).toEqual([
      'learners',
      'identities',
      'nicknames',
    ]);
  });

  it('erases every linked identity', async () => {
    const ana = await createActiveUser(ANA);
    const dee = createUser(DEE, 'discord');
    const code = /\*\*([0-9A-Z-]{9})\*\*/.exec(await ana.runCommand('/settings link'))![1];
    await dee.linkAccount(code!);
    const { id } = await ana.learner();
    await dee.runCommand('/privacy erase');
    await dee.press('Erase everything');
    expect(await findTablesMentioning(id, [ANA, DEE])).toEqual([]);
    expect(await site.store.webChat.exportUserMessages(ANA)).toEqual([]);
  });
});

it.each([
  ['page', true],
  ['discord', false],
  ['slack', false],
] as const)('exports the files but not the tokens of pending events on %s', async (platform, exported) => {
  const store = await openStore('file::memory:');
  const user = { platform, workspaceId: 's', id: 'a', name: 'Ana' };
  const { id } = await store.learners.getOrCreate(user, 0);
  const way = { files: 'a file or its address', token: 'a token' };
  await storeOrphanedEvent(
    store,
    {
      kind: 'message',
      id: '1',
      text: 'hello',
      user,
      channelRef: { platform, workspaceId: 's', channel: 'c' },
    },
    way,
  );
  const { inbox } = await store.learners.exportData(id);
  await store.close();
  expect(inbox).toHaveLength(1);
  expect(JSON.stringify(inbox).includes(way.files)).toBe(exported);
  expect(JSON.stringify(inbox)).not.toContain(way.token);
});
