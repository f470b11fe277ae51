import { PermissionFlagsBits } from 'discord.js';
import { beforeEach, expect, it } from 'vitest';
import { decodeDiscordMessage } from '../../../adapters/discord/decode.ts';
import { allowAll } from '../../../src/bot/command.ts';
import { toPlainText } from '../../../src/chat/index.ts';
import { listUnits } from '../../../src/content/syllabus.ts';
import { createInbox } from '../../../src/pipeline/inbox.ts';
import { createBot } from '../../../src/pipeline/index.ts';
import { allCommands, type Member, openSampleGroup, type TestGroup } from '../../support/group/index.ts';
import { earnPoints, play, startInterview } from '../../support/group/steps.ts';
import { createErrorCollectingLog, silentLog } from '../../support/runner/log.ts';
import {
  getControlName,
  listShownControls,
  PRIVATE_MARKER,
  type ShownControl,
  studyGroupFlows,
} from './flows.ts';

const CHANNEL_MANAGER = { isManager: true, managesChannelOnly: true } as const;
let group: TestGroup;
let ana: Member;
let ben: Member;
let bystander: Member;
let otherChannelManager: Member;
let directMessageUser: Member;
let impostor: Member;
let outsider: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana', { isManager: true });
  ben = group.join('Ben');
  bystander = group.join('a member of the channel');
  otherChannelManager = group.join('the manager of another channel', CHANNEL_MANAGER, {
    channel: 'random',
  });
  directMessageUser = group.join('a member in a direct message', CHANNEL_MANAGER, {
    channel: 'D1',
    isDirect: true,
  });
  // This user has Ana's ID and name, and a channel with the same name as hers, but is in another workspace.
  impostor = group.join('Ana', { isManager: true }, { workspaceId: 'T2' });
  outsider = group.join(
    'somebody alone on Discord',
    { isManager: true },
    { platform: 'discord', workspaceId: 'D2', channel: 'D2', isDirect: true },
  );
});

/**
 * These patterns restate the access rules independently of the action definitions: which actions belong to
 * one user or group, and which of those other channel members may use.
 */
const RESTRICTED_ACTIONS =
  /^(quiz:(?!start|drill|flag)|daily:(?!later|quiet)|assess:(tap|none|writ|rate|reset|revoke)|design:(play|turn|result)$|exercise:trace|mock:(?!(again|lobby|solo|behavioral|amazon|book|section|answer-page|answers|compare-sketch|sketch|sketch-points|sketched|resketched|test-sketch|test-notes|story-list|story-write|notes|noted|focus-saved|run|pool)$))/;
const DAILY_ACTIONS =
  /^daily:(answer|choose|write|written|order|mine|solution|remind|resume|play|previous|ask|say|feedback|answers|answer-page|delete-answer|team-choose)$/;
const CHANNEL_ACTIONS = /^mock:(join|lobby-join|lobby-more|more|star-join|reference|whiteboard|pair-mine)$/;
function isAllowed(user: Member, name: string): boolean {
  // Set up names no schedule, so a manager elsewhere would only set up their own workspace.
  if (user === impostor && name === 'daily:start') return true;
  // These show or add to the questions of the manager's own channel.
  if ([impostor, otherChannelManager].includes(user) && /^daily:team-(list|write)$/.test(name)) return true;
  return user === bystander && (DAILY_ACTIONS.test(name) || CHANNEL_ACTIONS.test(name));
}

const actions = allCommands.flatMap(({ name, actions: all = {} }) =>
  Object.entries(all).map(([verb, { policy, definition, requiresConfirmation }]) => ({
    name: `${name}:${verb}`,
    may: policy,
    definition,
    requiresConfirmation,
  })),
);

/** Has the intruders try the controls, and returns everything they managed to read or change. */
async function findBreaches(
  controls: readonly ShownControl[],
  attackers = [bystander, otherChannelManager, directMessageUser, impostor, outsider],
): Promise<string[]> {
  const { store, bot } = group;
  const ids = [await ana.getLearnerId(), await ben.getLearnerId()];
  const snapshotData = async () =>
    JSON.stringify(await Promise.all(ids.map((id) => store.learners.exportData(id))));
  for (const { user } of [otherChannelManager, directMessageUser]) group.chat.nonMembers.add(user.id);
  const before = await snapshotData();
  const found: string[] = [];
  for (const control of controls)
    for (const attacker of attackers.filter((other) => !isAllowed(other, getControlName(control)))) {
      const plan = bot.getAckMode(attacker.createEvent(control));
      const reply = await attacker.forge(control);
      const files = reply?.blocks.map((block) => (block.kind === 'file' ? Buffer.from(block.bytes) : ''));
      const label = `${attacker.user.name}, ${control.action}`;
      if (`${JSON.stringify(plan)} ${toPlainText(reply?.blocks ?? [])} ${files}`.includes(PRIVATE_MARKER))
        found.push(`${label}: read`);
      if (
        RESTRICTED_ACTIONS.test(getControlName(control)) &&
        plan.type !== 'form' &&
        !(reply?.isRejection && reply.private)
      )
        found.push(`${label}: not refused`);
    }
  return (await snapshotData()) === before
    ? found
    : [...found, `changed by one of ${controls.map(getControlName)}`];
}

/** Tries each kind of control as soon as it first appears, while it can still have an effect. */
async function runFlowWithIntruders(flow: string, commandList = allCommands) {
  await group.restart({ commands: commandList });
  const listShown = () => listShownControls(ana, ben, ana.visit({ channel: 'new-season' }));
  const tried = new Set<string>();
  const found: string[] = [];
  const getControlKey = (control: ShownControl) => `${control.kind} ${getControlName(control)}`;
  group.afterStep = async () => {
    const fresh = listShown().filter(
      (control) => !tried.has(getControlKey(control)) && tried.add(getControlKey(control)),
    );
    // Public controls start sessions of the intruders' own, so they are tried only at the end.
    const restricted = fresh.filter((control) => RESTRICTED_ACTIONS.test(getControlName(control)));
    if (restricted.length > 0) found.push(...(await findBreaches(restricted)));
  };
  await studyGroupFlows[flow]!(group, ana, ben);
  const latest = [...new Map(listShown().map((control) => [getControlKey(control), control])).values()];
  found.push(...(await findBreaches(latest, [bystander, impostor])));
  return { found };
}

it.each(Object.keys(studyGroupFlows))(
  'lets no unauthorized user read or change anything through the buttons of %s [AUTH-1]',
  { tags: 'slow' },
  async (flow) => {
    const { found } = await runFlowWithIntruders(flow);
    expect([...found, ...group.errors]).toEqual([]);
  },
);

it('offers a manager’s command as a button only to managers', async () => {
  expect(await group.join('Max').run('/help setup')).not.toContain('setup schedules]');
  expect(await group.join('Olga', { isManager: true }).run('/help setup')).toContain('setup schedules]');
});

it('detects a breach when one policy is removed [AUTH-1]', { tags: 'slow' }, async () => {
  const mock = allCommands.find(({ name }) => name === 'mock')!;
  const transcript = { ...mock.actions!.transcript!, policy: allowAll };
  const { found } = await runFlowWithIntruders('a panel', [
    { ...mock, actions: { ...mock.actions, transcript } },
  ]);
  expect(found).toContain('somebody alone on Discord, mock:transcript:1: read');
});

it('gives a forged button no more access than a real one [AUTH-2]', { tags: 'slow' }, async () => {
  const guarded = actions.filter(({ may }) => may !== allowAll);
  expect(guarded).toEqual(actions.filter(({ name }) => RESTRICTED_ACTIONS.test(name)));
  const setupSteps = [
    '/quiz',
    '/daily post at=23:00 runs=0',
    '/daily now',
    '/mock start behavioral',
    'Start',
    '/mock start',
    'Start',
    '/assess start',
    'Start exam',
  ];
  await studyGroupFlows['a booked interview']!(group, ana, ben);
  for (const step of setupSteps) await play(ana, step);
  // A malformed id is refused before its rule is checked, so every action also needs a forgery that parses.
  const forgeries = [
    '1:0:1:general',
    'x',
    '1e99:-1',
    '1.5',
    '1',
    '1:0:1:1',
    '1:1',
    '1:yes',
    'post:1:0',
    '1:0:end',
    '1:0:A',
    '1:clarify',
    '1:clarify:on:0',
    '1:covered:clarify',
    '1:shelter-adoption:notation:0',
    '1:shelter-adoption:notation:0:call:0',
  ];
  const neverParsed = guarded.filter(
    ({ definition }) => !forgeries.some((args) => definition.parse(args.split(':'))),
  );
  expect(neverParsed).toEqual([]);
  const forgedControls = [...guarded, { name: 'quiz:constructor' }].flatMap(({ name }) =>
    forgeries.map(
      (forgedArgs): ShownControl => ({ kind: 'submit', action: `${name}:${forgedArgs}`, fields: {} }),
    ),
  );
  expect([...(await findBreaches(forgedControls)), ...group.errors]).toEqual([]);
  const publicControls = actions.flatMap(({ name, may }): ShownControl[] =>
    may === allowAll ? [{ kind: 'submit', action: `${name}:1:0`, fields: {} }] : [],
  );
  expect([...(await findBreaches(publicControls, [bystander, impostor])), ...group.errors]).toEqual([]);
});

it('denies a command to users without permission however it is invoked, and says in help who may use it [AUTH-7]', {
  tags: 'slow',
}, async () => {
  await studyGroupFlows['an exam']!(group, ana, ben);
  await ana.run('/daily post at=23:00');
  const code = listShownControls(ana)
    .find(({ action }) => action.startsWith('assess:revoke'))!
    .action.split(':')[2];
  const lines = [
    '/assess extend Ana 10',
    '/assess flags',
    '/assess reset Ana',
    `/assess revoke ${code}`,
    '/assess satisfaction',
    '/daily pause 2027-01-07 general',
    '/daily post general 08:00',
    '/daily resume general',
    '/daily stop general',
    '/settings home',
  ];
  const guarded = allCommands.flatMap(({ name, subcommands, policy }) =>
    Object.entries(subcommands ?? { '': { policy } }).flatMap(([verb, one]) =>
      one.policy === allowAll ? [] : `/${name} ${verb}`,
    ),
  );
  // The last two are for the organizer of any channel, and have tests of their own.
  expect([...lines.map((line) => line.split(' ', 2).join(' ')), '/daily add', '/setup '].sort()).toEqual(
    guarded.sort(),
  );
  for (const line of lines) {
    const [name, ...rest] = line.slice(1).split(' ');
    for (const user of [bystander, otherChannelManager, directMessageUser])
      for (const input of [
        { kind: 'message', text: line },
        { kind: 'command', name, argumentText: rest.join(' ') },
        { kind: 'press', action: `type:${line}` },
      ])
        expect(await user.forge(input), line).toMatchObject({ isRejection: true, private: true });
    expect(await bystander.run(`/help ${name}`)).toMatch(
      new RegExp(`/${name} ${rest[0]}.*\n.*\n\\*Only for `),
    );
    await group.join('Root', { isManager: true }).run(line);
  }
  expect(group.errors).toEqual([]);
});

it('does not grant one role in an interview or lobby the rights of another [AUTH-9]', async () => {
  const getRefusalText = async (user: Member, action: string) =>
    toPlainText((await user.forge({ kind: 'submit', action, fields: { because: 'So.' } }))!.blocks);
  await studyGroupFlows['a booked interview']!(group, ana, ben);
  for (const verb of ['lobby-cancel', 'lobby-start', 'lobby-alone'])
    expect(await getRefusalText(ben, `mock:${verb}:1`)).toContain('Only the candidate can');
  await startInterview(ana, '', ben);
  for (const user of [ana, bystander])
    expect(await getRefusalText(user, 'mock:reference:1')).toMatch(
      /Only interviewers and observers|haven’t joined/,
    );
  await play(bystander, 'More', 'Join as observer');
  expect(await getRefusalText(ben, 'mock:feedback-sent:1')).toContain('when the interview ends');
  expect(await getRefusalText(ben, 'mock:said:1')).toContain('Only the candidate can');
  expect(await getRefusalText(bystander, 'mock:end:1')).toContain('can control the timer');
  for (const user of [ana, bystander])
    expect(await user.forge({ kind: 'press', action: 'mock:tick:1:clarify:on:0' })).toMatchObject({
      isRejection: true,
    });
  expect(await getRefusalText(ben, 'mock:assess:1:clarify')).toContain('Only the candidate can');
  await play(ana, 'More', 'End interview');
  await ana.press('End now');
  expect(await getRefusalText(ben, 'mock:card:1')).toContain('private to the candidate');
  for (const action of [
    'details:1',
    'ask-about:1',
    'colleague:1',
    'review:1',
    'reassess:1:clarify',
    'quiz:1',
  ])
    expect(await getRefusalText(ben, `mock:${action}`)).toContain('someone else’s');
});

/** Each row has its steps, a member's name, and actions that they may use elsewhere only while they are one. */
it.each<[string, () => Promise<unknown>, string, string[]]>([
  [
    'an interviewer',
    () => startInterview(ana, '', ben),
    'Ben',
    [
      'mock:more:1',
      'mock:guide:1:0',
      'mock:cue:1:0:clarify.question',
      'mock:tick:1:clarify:on:0',
      'mock:reference:1',
      'mock:transcript:1',
      'mock:next:1:0',
      'mock:end:1',
      'mock:quit:1',
      'mock:feedback:1',
    ],
  ],
  [
    'a seated partner',
    () => startInterview(ana, '', ben),
    'Ben',
    ['mock:lobby-sheet:1', 'mock:sheet:1', 'mock:leave:1'],
  ],
  [
    'a candidate',
    () => startInterview(ana, '', ben),
    'Ana',
    ['mock:said:1', 'mock:next:1:0', 'mock:alone:1'],
  ],
  [
    'a behavioral partner',
    () => startInterview(ana, 'behavioral', ben),
    'Ben',
    ['mock:star-guide:1', 'mock:star-more:1', 'mock:star-move:1:0:next'],
  ],
  [
    'a player',
    () => play(ana, '/daily post at=23:00 level=2 runs=0', '/daily now').then(() => ben.press('A')),
    'Ben',
    ['daily:mine:1', 'daily:solution:1', 'daily:remind:1'],
  ],
])(
  'takes away the buttons of %s who has left the channel [AUTH-3]',
  async (_role, setUp, name, actionIds) => {
    await setUp();
    const member = group.join(name);
    const { getChannelAccess } = group.chat;
    for (const id of actionIds) {
      const submit = () =>
        member.openDirectMessages().forge({ kind: 'submit', action: id, fields: { words: 'Hello.' } });
      for (const access of [async () => 'departed' as const, () => Promise.reject(new Error('timeout'))]) {
        group.chat.getChannelAccess = access;
        expect(await submit(), id).toMatchObject({ isRejection: true });
      }
      group.chat.getChannelAccess = getChannelAccess;
      expect((await submit())?.isRejection, id).toBeUndefined();
    }
  },
);

it('does not let a candidate who has left cancel a booked interview, or show other channels’ schedules to members', async () => {
  await ana.run('/daily post at=23:00');
  expect(await otherChannelManager.run('/daily list')).not.toContain('23:00');
  expect(await ana.visit({ channel: 'random' }).run('/daily list')).toContain('23:00');
  await studyGroupFlows['a booked interview']!(group, ana, ben);
  await ana.openDirectMessages().press('I can’t attend');
  group.chat.nonMembers.add(ana.user.id);
  await expect(ana.press('Cancel interview')).rejects.toThrow('no longer have access');
});

/** For each destructive action, a function that makes the bot show Ana the warning. */
const WARNINGS: Record<string, () => Promise<() => Promise<unknown>>> = {
  async 'assess:reset'() {
    await studyGroupFlows['an exam']!(group, ana, ben);
    await ben.run('/assess start');
    await ben.press('Start exam');
    return () => ana.run('/assess reset Ben');
  },
  async 'assess:revoke'() {
    await studyGroupFlows['an exam']!(group, ana, ben);
    const code = listShownControls(ana)
      .findLast((control) => getControlName(control) === 'assess:revoke')!
      .action.split(':')[2];
    return () => ana.run(`/assess revoke ${code}`);
  },
  async 'daily:restarted'() {
    await play(ana, '/daily post at=23:00', '/daily now', '/daily post', 'Dates and units');
    return () => ana.press('Restart the season');
  },
  async 'daily:stopped'() {
    await ana.run('/daily post at=23:00');
    return () => ana.press('Stop');
  },
  async 'daily:team-deleted'() {
    await studyGroupFlows['a team’s own question']!(group, ana, ben);
    return () => ana.press('Delete');
  },
  async 'design:deleted'() {
    await ana.run('/design problem\nproblem "Lockers"');
    return () => ana.press(/^Delete/);
  },
  async 'mock:lobby-cancel'() {
    await studyGroupFlows['a booked interview']!(group, ana, ben);
    return () => ana.press('More').then(() => ana.press('Cancel'));
  },
  async 'mock:story-deleted'() {
    await studyGroupFlows['a behavioral round']!(group, ana, ben);
    return () => ana.press('Delete');
  },
  'privacy:erased': async () => () => ana.run('/privacy erase'),
  async 'settings:merge'() {
    const code = /\w{4}-\w{4}/.exec(await outsider.run('/settings link'));
    return async () => expect(await ana.run(`/settings link ${code}`)).toContain(outsider.user.name);
  },
};

it('has a warning for every action that requires confirmation', () => {
  const destructive = actions
    .filter(({ requiresConfirmation }) => requiresConfirmation)
    .map(({ name }) => name);
  expect(destructive.sort()).toEqual(Object.keys(WARNINGS));
});

it.each(Object.keys(WARNINGS))(
  'runs %s once, in time, and only for the person who saw its warning [AUTH-6]',
  async (name) => {
    const showWarning = await WARNINGS[name]!();
    await showWarning();
    const { action } = listShownControls(ana).findLast((control) => getControlName(control) === name)!;
    const press = async (user: Member, id: string) => (await user.forge({ kind: 'press', action: id }))!;
    const expectExpired = async (id: string) =>
      expect(toPlainText((await press(ana, id)).blocks)).toContain('This confirmation has expired');

    await expectExpired(action.replace(/:[^:]+$/, ''));
    await expectExpired(action.replace(/:\w+(-\w+)$/, ':zzzzzzzz$1'));
    for (const user of [group.join('Root', { isManager: true }), impostor])
      expect((await press(user, action)).isRejection).toBe(true);
    group.now += 10 * 60_000;
    await expectExpired(action);
    group.now -= 10 * 60_000;
    expect((await press(ana, action)).isRejection).toBeUndefined();
    // A canceled card, or a removed story, refuses every press before its confirmation is looked at.
    const refusal = {
      'mock:lobby-cancel': 'This card has expired',
      'mock:story-deleted': 'deleted',
    }[name];
    expect(toPlainText((await press(ana, action)).blocks)).toContain(
      refusal ?? 'This confirmation has expired',
    );
    expect(group.errors).toEqual([]);
  },
);

it('refuses a confirmation that was declined, or whose owner has lost their role', async () => {
  await play(ana, '/privacy erase', 'Cancel', '/daily post at=23:00', '/daily stop');
  for (const name of ['privacy:erased', 'daily:stopped']) {
    const control = listShownControls(ana).findLast((one) => getControlName(one) === name)!;
    expect(await group.join('Ana').forge(control)).toMatchObject({ isRejection: true });
  }
});

it("does not reveal a Discord user's progress to members of another server [AUTH-10]", async () => {
  const createDiscordMember = (workspaceId: string, id: string) =>
    group.join(id, {}, { platform: 'discord', workspaceId });
  await earnPoints(createDiscordMember('G1', '1001'));
  expect(await createDiscordMember('G1', 'Ben').run('/progress member=<@1001>')).toContain(
    `% of the ${listUnits().length} units`,
  );
  expect(await createDiscordMember('G2', 'Eve').forge('/progress member=<@1001>')).toMatchObject({
    isRejection: true,
  });
});

it('accepts the answer to a question that was moved to a direct message, but only from a current member [AUTH-2]', async () => {
  await group.restart({ generators: undefined });
  await ana.run('/daily post at=23:00 runs=100');
  await ana.run('/daily now');
  await ben.run('/daily');
  const control = listShownControls(ben).findLast((one) => DAILY_ACTIONS.test(getControlName(one)))!;
  group.chat.nonMembers.add(directMessageUser.user.id);
  for (const user of [directMessageUser, outsider])
    expect(await user.forge(control)).toMatchObject({ isRejection: true });
  expect(
    await ben
      .openDirectMessages()
      .forge(control)
      .then((reply) => toPlainText(reply!.blocks)),
  ).toContain('You earned');
});

it('reopens a rejected form only for its author [AUTH-11]', async () => {
  await ana.run('/settings');
  const { action } = listShownControls(ana).find((control) => getControlName(control) === 'settings:save')!;
  const lastBlock = (await ana.forge({
    kind: 'submit',
    action,
    fields: { timezone: PRIVATE_MARKER },
  }))!.blocks.at(-1)!;
  const press = { kind: 'press', ...(lastBlock.kind === 'buttons' && lastBlock.buttons[0]) };
  expect(
    [ana, ben].map((user) =>
      JSON.stringify(group.bot.getAckMode(user.createEvent(press))).includes(PRIVATE_MARKER),
    ),
  ).toEqual([true, false]);
});

it('autocompletes without access to any user data [AUTH-11]', async () => {
  const { services } = group;
  const errors: string[] = [];
  const log = createErrorCollectingLog(errors);
  const { bank, generators } = services.learning;
  const content = { ...services, store: {}, learning: { bank, generators } } as typeof services;
  const bot = createBot(allCommands, content, { ...log, warn: log.error });
  for (const { name, subcommands, options } of bot.commands)
    for (const verb of subcommands ?? [{ name: undefined, options }])
      for (const option of verb.options)
        await bot.complete({
          name,
          subcommand: verb.name,
          option: option.name,
          partialValue: '',
          ...impostor,
        });
  expect(errors).toEqual([]);
});

it("does not treat Discord's Manage Channels permission as server-wide administration [AUTH-7]", async () => {
  const raw = {
    id: '1',
    type: 0,
    guild_id: 'G',
    channel_id: 'C',
    content: '<@me> /assess flags',
    author: { id: 'U', username: 'Mia' },
    mentions: [{ id: 'me' }],
    mention_roles: [],
  };
  const refused = [PermissionFlagsBits.ManageChannels, PermissionFlagsBits.ManageGuild].map(async (bits) => {
    const event = await decodeDiscordMessage(raw as never, {
      botUserId: 'me',
      getParentChannel: async () => undefined,
      listAliasRoles: async () => [],
      getPermissions: async () => bits,
    });
    return (await ana.forge({ ...event, id: `${bits}`, kind: 'message' }))?.isRejection;
  });
  expect(await Promise.all(refused)).toEqual([true, undefined]);
});

it('omits the reply token from exports and deletes it once the reply is sent [DATA-6]', async () => {
  const { store, services } = group;
  const id = await ana.getLearnerId();
  let exported = '';
  const { done } = createInbox({ ...services, log: silentLog }).accept(
    ana.createEvent({ kind: 'message', text: 'hello' }),
    { type: 'update' },
    { token: PRIVATE_MARKER },
    async () => {
      exported = JSON.stringify(await store.learners.exportData(id));
    },
  );
  await done;
  expect([exported.includes('hello'), exported.includes(PRIVATE_MARKER)]).toEqual([true, false]);
  expect((await store.learners.exportData(id)).inbox).toBeUndefined();
});
