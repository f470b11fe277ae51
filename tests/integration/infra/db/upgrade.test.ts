// @module-tag slow

/** Upgrades used 5.0 and 6.0 databases. Rows are read with the drivers alone, so that no table can be missed. */
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { DAY_MS } from '@quorum/util';
import Database from 'better-sqlite3';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createAppCore } from '../../../../src/app/create-core.ts';
import { startNightlyBackups } from '../../../../src/app/nightly-backups.ts';
import { openStore } from '../../../../src/app/store/index.ts';
import { copyStoreToDatabase } from '../../../../src/app/store/move.ts';
import type { ChatUser } from '../../../../src/chat/index.ts';
import { text, toPlainText } from '../../../../src/chat/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { buildIssuerKeysAndRevocations } from '../../../../src/features/exam/cli.ts';
import { verifyCertificateFile } from '../../../../src/features/exam/rules/certificate/verify.ts';
import type { StoryInventory } from '../../../../src/features/interview/api.ts';
import type { ProgressOverview, UnitCard } from '../../../../src/features/plan/api.ts';
import { updateStudyState } from '../../../../src/features/plan/flows/plan.ts';
import { loadExposure } from '../../../../src/features/season/index.ts';
import { createBackup, restoreBackup } from '../../../../src/infra/backup/index.ts';
import { openDatabase } from '../../../../src/infra/db/open.ts';
import { listTableNames, MIGRATIONS_TABLE } from '../../../../src/infra/db/sql/migrations.ts';
import from2 from '../../../fixtures/upgrade/from-2.0.json' with { type: 'json' };
import played from '../../../fixtures/upgrade/played.json' with { type: 'json' };
import played6 from '../../../fixtures/upgrade/played-6.0.json' with { type: 'json' };
import {
  isPrivatePostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/database/postgres.ts';
import {
  createEmptyDatabase,
  createUsedDatabase,
  PATH,
  query,
  readSchema,
  readTables,
} from '../../../support/database/used-database.ts';
import { TestGroup } from '../../../support/group/index.ts';
import { eraseData, play } from '../../../support/group/steps.ts';
import { runCliAsync } from '../../../support/processes/process.ts';
import { silentLog } from '../../../support/runner/log.ts';

const TOO_OLD = 'git checkout c71354574';
const listUpgradeBackups = (folder: string) => globSync(`${folder}/backups/*-before-upgrade/quorum.db`);
const upgrade = async (url: string) => (await openStore(url)).close();

async function startApp(url: string, time: string) {
  const core = await createAppCore(url, silentLog, {
    now: () => Date.parse(time),
    messenger: () => undefined,
  });
  const { store, workers } = core.services;
  onTestFinished(
    async () => void (await Promise.all([core.cluster.close(), workers.close(), store.close()])),
  );
  return { ...core, store };
}

describe.each(['SQLite', 'Postgres'])('a 5.0 or 6.0 database on %s', (engine) => {
  beforeEach(({ skip }) =>
    skip(engine === 'Postgres' && isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE),
  );

  it.each([
    ['from-2.0', from2],
    ['played', played],
    ['played-6.0', played6],
  ] as const)(
    'shows each member of %s what its version showed, and verifies its certificate',
    async (name, recorded) => {
      const { url } = await createUsedDatabase(engine, name);
      const before = await readTables(url);
      const { bot, store, issuer } = await startApp(url, recorded.stoppedAt);
      for (const member of recorded.members) {
        const user = member.user as ChatUser;
        const channelRef = { platform: user.platform, workspaceId: user.workspaceId, channel: 'general' };
        const call = { endpoint: 'progress/overview', input: {}, id: user.id, user, channelRef };
        const { output } = (await bot.callEndpoint(call)) as { output: ProgressOverview };
        const marks = output.units.flatMap((unit) =>
          unit.marks.flatMap(({ kind, share }) => (share > 0 ? `${unit.number} ${kind} ${share}` : [])),
        );
        const learner = (await store.learners.find(user))!.id;
        const cards = await store.cards.listByLearner(learner);
        const inventory = await bot.callEndpoint({ ...call, endpoint: 'mock/stories' });
        const stories = (inventory as { output: StoryInventory }).output.saved.map(({ title }) => title);
        expect
          .soft({ ...output, marks, cardCount: cards.length, stories }, user.name)
          .toMatchObject(member.shown);
        const exported = JSON.stringify(await store.learners.exportData(learner));
        for (const words of 'written' in member ? member.written : []) expect(exported).toContain(words);
      }

      const after = await readTables(url);
      for (const table of ['cards', 'reviews', 'activity'])
        expect(after[table]).toMatchObject(before[table]!);
      for (const [table, rows] of Object.entries(before))
        if (!/group_questions|written_answers|announcements|_notices|simulation_views/.test(table))
          expect(after[table]!.length, table).toBeGreaterThanOrEqual(rows.length);

      const credential = (await store.certificates.get(String(before.certificates![0]!.code)))!.credential!;
      const published = await buildIssuerKeysAndRevocations(issuer, store.certificates, 0);
      // The older fixture has a certificate from version 0.1, whose private key was not kept.
      const keys = name !== 'from-2.0' ? published.keys : [JSON.parse(credential).issuer.id];
      expect((await verifyCertificateFile(Buffer.from(credential), { ...published, keys })).status).toBe(
        'valid',
      );
    },
  );

  it('keeps the marks and plan tasks that views, a diagnosis and stand-ins earned', async () => {
    const { url } = await createUsedDatabase(engine, 'played');
    const at = Date.parse(played.stoppedAt);
    const standIns = [
      'saga-compensation-order',
      'orchestrator-wakes-up',
      'outbox-dual-write',
      'semantic-lock-pending',
    ];
    await query(
      url,
      `insert into simulation_views values (2, 'quorum', 'sloppy', ${at}), (2, 'cap', 'cp-partition', ${at})`,
      // Ben takes over five old answers, which is shorter than writing every column of five new ones.
      ...[...standIns, 'outbox-warehouse-missing-orders'].map(
        (question, i) => `update reviews set learner = 2, question = '${question}' where id = ${i + 1}`,
      ),
    );
    const group = await TestGroup.open({
      store: await openStore(url),
      platform: 'slack',
      startsAt: played.stoppedAt,
    });
    const ben = group.join('Ben');
    const loadShares = async (unitId: string) =>
      (await ben.callEndpoint<UnitCard>('plan/card', { unitId })).marks.slice(0, 3).map(({ share }) => share);
    expect(await loadShares('quorums-and-hashing')).toEqual([1, 0, 0]);
    expect(await loadShares('data-and-failover')).toEqual([1, 0, 0]);
    expect(await loadShares('sagas')).toEqual([0, 0, 0.2]);
    const { list } = await updateStudyState({ ...group.services, learner: await ben.loadLearner() });
    expect(list.completedTasks.map(({ kind, id }) => `${kind} ${id}`)).toEqual(
      expect.arrayContaining([
        'simulation quorums-and-hashing',
        'simulation data-and-failover_2',
        'quiz sagas',
      ]),
    );
  });

  it('keeps a decision reserved while its post is open, although the prediction has taken its day', async () => {
    const { url } = await createUsedDatabase(engine, 'played');
    await query(url, 'update seasons set "nextSlot" = 4, "postCount" = 4');
    const group = await TestGroup.open({
      store: await openStore(url),
      platform: 'slack',
      startsAt: played.stoppedAt,
    });
    expect(await group.join('Cem').run('/season')).toMatch(/Simulation:.* still to be posted/);
    const { reservedQuestionIds } = await loadExposure({ scope: 'slack:T1' }, group.services, group.now);
    expect(reservedQuestionIds).toContain('breaker-scope-for-profiles');
  });

  it('keeps its members’ questions and their answers only for their authors, and keeps the answers to a follow-up', async () => {
    const { url } = await createUsedDatabase(engine, 'played');
    // The fixture's group is on Slack, so these stand in for the question's post and a private reply in the web chat.
    const blocks = ['Ana asks the group: When is SQS better?', 'Write your answer'].map((line) => ({
      kind: 'text',
      words: [{ tag: 'p', has: [line] }],
    }));
    const body = `'${JSON.stringify({ at: 1, blocks })}'`;
    await query(
      url,
      `insert into web_messages (id, "onlyUserId", rev, channel, thread, author, replies, body) values
        ((select "messageId" from group_questions), null, 1, 'general', '', 'quorum', 0, ${body}),
        ('reply', 'ben', 1, 'general', '', 'quorum', 0, ${body})`,
      `insert into web_change_log (nonce, event, data) values ('', 'message', ${body})`,
    );
    const QUOTED = /is SQS better|order does not matter|message is a job|Write your answer\\/g;
    expect(JSON.stringify(await readTables(url)).match(QUOTED)).toHaveLength(9);
    const store = await openStore(url);
    const rows = JSON.stringify({ ...(await readTables(url)), archived_texts: [] });
    expect(rows).not.toMatch(QUOTED);
    expect(rows).toContain('question is no longer shown');
    const group = await TestGroup.open({ store, platform: 'slack', startsAt: played.stoppedAt });
    expect(await play(group.join('Ben'), '/daily', 'Read the answers')).toMatch(
      /You:.*the daily total.*Ana:.*add headroom.*Only you can read/s,
    );
    // Ana shared her answer before the form mentioned the thread.
    await store.dailyPosts.closeDue('slack', (await store.dailyPosts.get(6))!.closesAt!, 100);
    expect(await store.dailyPosts.get(6)).toHaveProperty('revealedAt');
    expect(await store.discussions.listShared(6, 'slack:T1')).toMatchObject([{ isInThread: false }]);

    const exportArchive = async (name: string) => {
      const member = group.join(name);
      await member.run('/privacy export');
      return JSON.parse(member.readFile('.json')).tables.archivedTexts;
    };
    expect(await exportArchive('Ana')).toMatchObject([
      { kind: 'question to the group', text: 'When is SQS better than Kinesis?', at: 1797873059000 },
      { text: 'When order does not matter.' },
    ]);
    await eraseData(group.join('Ana'));
    expect(JSON.stringify(await readTables(url))).not.toMatch(/is SQS better|order does not matter/);
    expect(await exportArchive('Ben')).toMatchObject([{ text: 'When each message is a job.' }]);
  });

  it('still removes a winner who hides from a season’s ending that had a post of its own', async () => {
    const { url } = await createUsedDatabase(engine, 'played');
    const at = Date.parse(played.stoppedAt);
    const season = { unitId: listUnits()[0]!.id, number: 12, slot: 0, ending: { from: 0, to: at } };
    await query(
      url,
      `insert into daily_posts (schedule, day, at, "leaseExpiresAt", "revealedAt", "messageId", season)
        values (1, '2026-12-01', ${at}, 0, ${at}, 'ending', '${JSON.stringify(season)}')`,
    );
    const store = await openStore(url);
    expect(await store.dailyPosts.findByDay(1, '2026-12-01')).toBeUndefined();
    const group = await TestGroup.open({ store, platform: 'slack', startsAt: played.stoppedAt });
    const ben = group.join('Ben');
    await group.chat.add(ben.channelRef, { blocks: [text('**Winners:** Ben')] }, { messageId: 'ending' });
    await ben.run('/settings public=off');
    await group.advance({ minutes: 1 });
    const ending = toPlainText(ben.messages[0]!.blocks);
    expect(ending).toMatch(/season is complete.*Winners:.*Ana.*My season/s);
    expect(ending).not.toMatch(/Ben|starts now/);
  });

  it('withdraws only the open design exams that began under another judge, and drops the notices of upgrades', async () => {
    const { url } = await createUsedDatabase(engine, 'played');
    const OLD_TASK = `'{"predatesUpgrade":true}'`;
    await query(
      url,
      `insert into exam_design_submissions (learner, at, text, seed, passed, task) values (2, 0, 'api: service', 1, null, null),
        (2, 0, '', 2, null, ${OLD_TASK}), (2, 0, '', 3, 1, null), (2, 0, '', 4, 1, ${OLD_TASK}), (2, 0, '', 5, null, '{}')`,
      `insert into announcements (schedule, kind, occasion, day, at) values (1, 'upgrade', '', '2026-12-01', 0)`,
    );
    await upgrade(url);
    const [attempts, announcements, archived] = await query(
      url,
      'select seed from exam_design_submissions where learner = 2 order by seed',
      `select * from outbox where kind like '%upgrade'`,
      `select text from archived_texts where learner = 2 and kind like 'design%'`,
    );
    expect(attempts!.map(({ seed }) => Number(seed))).toEqual([3, 4, 5]);
    expect(announcements).toEqual([]);
    expect(archived).toEqual([{ text: 'api: service' }]);
  });

  it('goes ahead with a running interview and a booking, on the cards that they had', async () => {
    const store = await openStore((await createUsedDatabase(engine, 'played')).url);
    const group = await TestGroup.open({ store, platform: 'slack', startsAt: played.stoppedAt });
    const [wes, yan] = [group.join('Wes'), group.join('Yan')];
    for (const messageId of ['m164', 'under m170'])
      await group.chat.add(wes.channelRef, { blocks: [] }, { messageId });
    await yan.run('/mock end');
    await group.advance({ hours: 7 });
    await wes.press('Start');
    const cards = wes.messages.filter(({ channelRef }) => !channelRef.thread && !channelRef.isDirect);
    expect(cards.map(({ blocks }) => toPlainText(blocks))).toEqual([
      expect.stringMatching(/Wes.*Xia.*in progress/),
      expect.stringMatching(/Zoe.*interviewed.*Yan/),
    ]);
  });

  it.each([false, true])(
    'sends each pending message once, if 5.0’s post of it arrived: %s',
    async (hasArrived) => {
      const { url } = await createUsedDatabase(engine, 'played');
      const at = Date.parse(played.stoppedAt);
      const wesId = `(select learner from identities where "userId" = 'Wes')`;
      const lobbyId = `(select id from lobbies where learner = ${wesId})`;
      await query(
        url,
        `update schedules set "nextDueAt" = null, "autoPausedAt" = ${at}, "pauseNoticeDueAt" = 0, "pauseNoticeAttemptCount" = 1 where id = 1`,
        `update lobbies set card = '{"isPosting":true,"postCount":1}' where id = ${lobbyId}`,
        `insert into lobby_notices (id, lobby, learner, kind, "attemptCount", "leaseExpiresAt") values (90, ${lobbyId}, ${wesId}, 'reminder', 1, 0)`,
        `insert into exam_notices (id, learner, subject, recipients, "attemptCount")
        values (91, ${wesId}, '{"kind":"revoked","code":"X"}', '[{"platform":"slack","workspaceId":"T1","id":"Wes"}]', 1)`,
      );
      const [[lobby] = []] = await query(url, `select id from lobbies where id = ${lobbyId}`);
      const group = await TestGroup.open({
        store: await openStore(url),
        platform: 'slack',
        startsAt: played.stoppedAt,
      });
      const wes = group.join('Wes');
      const direct = wes.openDirectMessages().channelRef;
      const pending = [
        [wes.channelRef, `pause-1-${at.toString(36)}`, 'I’ve paused them'],
        [wes.channelRef, `lobby-${lobby!.id}-2`, '**Xia** will interview **Wes**'],
        [direct, 'booking 90', 'Reminder: your mock interview'],
        [direct, 'exam 91', 'revoked your certificate'],
      ] as const;
      if (hasArrived)
        for (const [place, dedupeKey, words] of pending)
          await group.chat.add(place, { blocks: [text(words)], dedupeKey });
      await group.advance({ minutes: 5 });
      for (const [, , words] of pending)
        expect(
          wes.read().filter((one) => one.includes(words)),
          words,
        ).toHaveLength(1);
    },
  );

  it('doesn’t repeat a notice that 5.0 posted in the thread for someone who blocks direct messages', async () => {
    const { url } = await createUsedDatabase(engine, 'played');
    await query(
      url,
      `insert into lobby_notices (id, lobby, learner, kind, "attemptCount", "leaseExpiresAt")
        select 90, id, learner, 'reminder', 1, 0 from lobbies where card like '%m164%'`,
    );
    const group = await TestGroup.open({
      store: await openStore(url),
      platform: 'slack',
      startsAt: played.stoppedAt,
    });
    const wes = group.join('Wes');
    group.chat.usersBlockingDms.add('Wes');
    await group.chat.add(wes.channelRef, { blocks: [] }, { messageId: 'm164' });
    await group.chat.add(
      { ...wes.channelRef, thread: 'm164' },
      { blocks: [text('Reminder')], dedupeKey: 'booking 90' },
    );
    await group.advance({ minutes: 5 });
    expect(wes.read().filter((one) => one.includes('Reminder'))).toHaveLength(1);
  });

  it.each(['played', 'played-6.0'] as const)(
    'gets the schema of a new database, even if several bots start together on %s',
    async (name) => {
      const [{ url }, fresh] = [await createUsedDatabase(engine, name), await createEmptyDatabase(engine)];
      await Promise.all([fresh.url, url, ...(engine === 'Postgres' ? [url, url] : [])].map(upgrade));
      const schema = await readSchema(url);
      expect(schema.join()).toContain('daily_posts');
      expect(schema).toEqual(await readSchema(fresh.url));
      if (engine === 'SQLite') {
        expect(schema.filter((sql) => sql.endsWith('WITHOUTROWID'))).toHaveLength(6);
        expect(await query(url, 'pragma foreign_key_check')).toEqual([[]]);
      }
    },
  );

  if (engine === 'Postgres')
    it('is backed up once before its upgrade, or upgraded with a warning', async () => {
      const [{ url, folder }, bare, target] = [
        await createUsedDatabase(engine, 'played'),
        await createUsedDatabase(engine, 'played-6.0'),
        await createEmptyDatabase(engine),
      ];
      const before = await readTables(url);
      const reports: string[] = [];
      const report = (level: string, message: string) => void reports.push(`${level}: ${message}`);
      const cwd = vi.spyOn(process, 'cwd').mockReturnValue(folder);
      onTestFinished(() => cwd.mockRestore());
      await Promise.all([1, 2, 3].map(async () => (await openStore(url, { env: { PATH }, report })).close()));
      const backups = globSync(`${folder}/data/backups/*-before-upgrade`);
      expect(reports).toEqual([expect.stringContaining(`info: Backed up the database to ${backups[0]}`)]);
      await restoreBackup(target.storage, backups[0]!);
      expect(await readTables(target.url)).toEqual(before);

      await startNightlyBackups({ DATABASE_URL: url }, silentLog, () => Date.now() + 8 * DAY_MS)();
      expect(globSync(`${folder}/data/backups/*`)).toEqual([]);
      cwd.mockRestore();

      const { status, stderr } = await runCliAsync(
        'reports',
        [],
        { PATH: '', DATABASE_URL: bare.url },
        folder,
      );
      expect([status, stderr]).toEqual([
        0,
        expect.stringContaining('without a backup. pg_dump is not on the PATH'),
      ]);
    });

  it('is unchanged by an upgrade that is killed, and the next one completes', async () => {
    const [{ url, folder }, control] = [await createUsedDatabase(engine), await createUsedDatabase(engine)];
    const before = await readTables(url);
    const script = `
      import { openDatabase } from './src/infra/db/open.ts';
      import { applyPendingMigrations } from './src/infra/db/sql/migrations.ts';
      await openDatabase(process.argv[1], (database) =>
        applyPendingMigrations({
          ...database,
          transaction: (work) => database.transaction((tx) => work(tx).then(() => process.kill(process.pid, 'SIGKILL'))),
        }));`;
    expect(spawnSync(process.execPath, ['--eval', script, url]).signal).toBe('SIGKILL');
    expect(await readTables(url)).toEqual(before);

    for (const one of [url, url, control.url]) await upgrade(one);
    expect(await readTables(url)).toEqual(await readTables(control.url));
    if (engine === 'SQLite')
      expect(await readTables(`file:${listUpgradeBackups(folder)[0]}`)).toEqual(before);
  });

  it('has the same rows after a backup and a restore, before and after its upgrade', async () => {
    const source = await createUsedDatabase(engine);
    for (const name of ['before', 'after']) {
      const target = await createEmptyDatabase(engine);
      await createBackup(source.storage, join(source.folder, name), 0);
      await restoreBackup(target.storage, join(source.folder, name));
      for (const { url } of [source, target]) await upgrade(url);
      expect(await readTables(target.url)).toEqual(await readTables(source.url));
    }
  });

  it('is upgraded when it is moved', async () => {
    const [source, target] = [await createUsedDatabase('SQLite'), await createEmptyDatabase(engine)];
    expect(await copyStoreToDatabase(source.url, target.url)).toContainEqual(
      expect.objectContaining({ table: 'daily_posts', rowCount: 1 }),
    );
    expect(statSync(listUpgradeBackups(source.folder)[0]!).mode & 0o077).toBe(0);
  });

  it('is not upgraded by a maintenance command while a bot or an MCP server is using it', async () => {
    const [{ url, file, folder }, target] = [
      await createUsedDatabase(engine),
      await createEmptyDatabase(engine),
    ];
    const bot =
      engine === 'SQLite'
        ? new Database(`${file}.lock`).exec('begin; select * from sqlite_schema')
        : await openDatabase(url, async (database) => void (await database.read(listTableNames)));
    onTestFinished(async () => void (await bot.close()));
    await expect(copyStoreToDatabase(url, target.url)).rejects.toThrow('is in use');
    // An idle connection to Postgres would be closed after a while, so only SQLite's lock outlasts a process's start.
    if (engine === 'SQLite')
      expect((await runCliAsync('reports', [], { DATABASE_URL: url }, folder)).stderr).toContain('is in use');
    expect(await readTables(url)).toHaveProperty('daily_posts.0.resultMessageId');
  });

  it('is refused and left untouched if it lacks the last migration of 5.0', async () => {
    const [{ url, file, folder, storage }, target] = [
      await createUsedDatabase(engine),
      await createEmptyDatabase(engine),
    ];
    await query(url, `update ${MIGRATIONS_TABLE} set created_at = created_at - 1`);
    const env = { PATH, DATABASE_URL: url };
    const readContent = async () => (engine === 'SQLite' ? readFileSync(file, 'base64') : readTables(url));
    const before = await readContent();
    await expect(openStore(url)).rejects.toThrow(TOO_OLD);
    await expect(copyStoreToDatabase(url, target.url)).rejects.toThrow(TOO_OLD);
    expect((await runCliAsync('doctor', [], env, folder)).stdout).toContain(TOO_OLD);
    const backup = join(folder, 'backup');
    expect((await runCliAsync('backup', [backup], env, folder)).stderr).toContain(TOO_OLD);
    await createBackup(storage, backup, 0);
    expect(
      await runCliAsync('restore', [backup], { PATH, DATABASE_URL: target.url }, target.folder),
    ).toMatchObject({ status: 2, stderr: expect.stringContaining(TOO_OLD) });
    await expect(restoreBackup(storage, backup)).rejects.toThrow(TOO_OLD);
    expect(await readContent()).toEqual(before);
    expect(await readTables(target.url)).toEqual({});
  });

  it.each([
    ['4.0', 1798855140729, ['c71354574']],
    ['3.0', 1798789252295, ['52b8efd11', 'c71354574']],
    ['1.1', 1798525465776, ['93c149558', '52b8efd11', 'c71354574']],
  ])('is led through each release in between if it is as old as %s', async (_version, time, commits) => {
    const { url } = await createUsedDatabase(engine);
    await query(url, `update ${MIGRATIONS_TABLE} set created_at = ${time}`);
    const message = await openStore(url).then(String, String);
    expect(message.match(/(?<=git checkout )\S+/g)).toEqual(commits.flatMap((commit) => [commit, '-']));
  });

  it('is not replaced by a backup from a newer version', async () => {
    const [source, target] = [await createUsedDatabase(engine), await createUsedDatabase(engine)];
    await query(source.url, `update ${MIGRATIONS_TABLE} set created_at = 2 * created_at`);
    const backup = join(source.folder, 'backup');
    await createBackup(source.storage, backup, 0);
    await expect(restoreBackup(target.storage, backup)).rejects.toThrow('newer version');
  });
});
