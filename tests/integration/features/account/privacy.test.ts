import { gunzipSync } from 'node:zlib';
import { sql } from 'drizzle-orm';
import { beforeEach, describe, expect, it } from 'vitest';
import { getWebEventIdPrefix } from '../../../../src/chat/web-store.ts';
import { createDataExportFileBlock } from '../../../../src/features/account/views/data-export.ts';
import { openDatabase } from '../../../../src/infra/db/open.ts';
import { listTableNames } from '../../../../src/infra/db/sql/migrations.ts';
import { storeOrphanedEvent } from '../../../support/app/orphaned-event.ts';
import { resolveTestDatabaseUrl } from '../../../support/database/engine.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { earnPoints, eraseData, linkAccounts } from '../../../support/group/steps.ts';

/** These ids have the format that the web app assigns. */
const [ANA, BEN] = ['a'.repeat(16), 'b'.repeat(16)];
/** A Discord id. It is long, because a short one can occur by chance in a stored hash. */
const DEE = '4'.repeat(18);

let group: TestGroup;
beforeEach(async () => {
  // There is no adapter, as in an MCP server process, which does not serve the web app.
  group = await openSampleGroup({
    platform: 'page',
    startsAt: '2026-11-22T12:00Z',
    timezone: 'UTC',
    isOnDisk: true,
    messenger: () => undefined,
  });
});

/** Returns every table with a row that refers to the learner or contains one of the strings. */
async function findTablesMentioning(learner: number, needles: readonly string[]): Promise<string[]> {
  const engine = await openDatabase(await resolveTestDatabaseUrl(group.databaseUrl), async () => {});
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

async function createActiveUser(id: string): Promise<Member> {
  const user = group.join(id);
  await group.store.deliveries.markHandled(`page:${getWebEventIdPrefix(id)}1`, group.now);
  await user.run('/settings timezone=Europe/Lisbon interview=2027-03-14');
  await user.openDirectMessages().run('/settings remind=08:00 daily=9:00');
  await earnPoints(user);
  await user.run('/quiz clocks level=5 count=1');
  await user.fill('Answer', { words: `my secret thought, says ${id}` });
  await user.run('/settings link');
  await group.store.webChat.append({
    channel: 'general',
    from: { id, name: id },
    at: group.now,
    blocks: [{ kind: 'text', html: 'hello' }] as never,
  });
  await group.store.webChat.append({
    channel: 'general',
    from: { id: 'quorum', name: 'Quorum' },
    to: id,
    at: group.now,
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
    await ana.run('/privacy export');
    expect(ana.reply?.private).toBe(true);
    const exported = JSON.parse(ana.readFile('.json'));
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
    expect(ana.readFile('.json')).not.toContain(BEN);
    const anki = ana.readFile('.txt').trimEnd().split('\n');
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
    const id = await ana.getLearnerId();
    expect(await ana.run('/privacy erase')).toContain('This can’t be undone.');
    expect(await ana.press('Cancel')).toBe('Nothing was erased.');
    expect(await findTablesMentioning(id, [ANA])).toContain('reviews');
    expect(await eraseData(ana)).toContain('Your data has been erased.');
    expect(await findTablesMentioning(id, [ANA, `personal ${id}`, 'says aaa'])).toEqual([]);
    expect(await group.store.webChat.exportUserMessages(ANA)).toEqual([]);
    expect(await group.store.webChat.exportUserMessages(BEN)).toHaveLength(2);
    expect(await ben.run('/leaderboard all')).not.toContain(ANA);
    expect(ben.replyText).toContain('1 learner with points');
    const remaining = {
      board: await group.store.leaderboards.list({ scope: 'page:page' }),
    };
    await group.store.answers.rebuildActivity();
    expect(await group.store.leaderboards.list({ scope: 'page:page' })).toEqual(remaining.board);
    expect(await group.store.leaderboards.list({ scope: 'page:page' })).toHaveLength(1);
    // A user who writes again starts as a new learner.
    expect(await ana.run('/settings')).toContain('Time zone: **UTC**');
    await ana.run('/privacy export');
    expect(Object.keys(JSON.parse(ana.readFile('.json')).tables)).toEqual([
      'learners',
      'identities',
      'nicknames',
    ]);
  });

  it('erases every linked identity', async () => {
    const ana = await createActiveUser(ANA);
    const dee = group.join(DEE, {}, { platform: 'discord' });
    await linkAccounts(ana, dee);
    const id = await ana.getLearnerId();
    await eraseData(dee);
    expect(await findTablesMentioning(id, [ANA, DEE])).toEqual([]);
    expect(await group.store.webChat.exportUserMessages(ANA)).toEqual([]);
  });
});

it.each([
  ['page', true],
  ['discord', false],
  ['slack', false],
] as const)('exports the files but not the tokens of pending events on %s', async (platform, exported) => {
  const { store } = group;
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
  expect(inbox).toHaveLength(1);
  expect(JSON.stringify(inbox).includes(way.files)).toBe(exported);
  expect(JSON.stringify(inbox)).not.toContain(way.token);
});
