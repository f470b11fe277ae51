import { PermissionFlagsBits } from 'discord.js';
import { expect, it } from 'vitest';
import { decodeDiscordMessage } from '../../../adapters/discord/decode.ts';
import { allowAll } from '../../../src/bot/command.ts';
import { createInbox } from '../../../src/bot/inbox.ts';
import { createBot } from '../../../src/bot/index.ts';
import { toPlainText } from '../../../src/chat/index.ts';
import { createQuestionGeneratorRegistry } from '../../../src/content/questions/generated.ts';
import { createWorkerQuestionGenerator } from '../../../src/content/questions/jobs.ts';
import { createLearningService } from '../../../src/features/practice/learning.ts';
import {
  allCommands,
  createGroupMember,
  type GroupMember,
  getControlName,
  type ShownControl,
  TestStudyGroup,
} from '../../support/group.ts';
import { ana, ben, PRIVATE_MARKER, studyGroupFlows } from '../../support/group-flows.ts';
import { createErrorCollectingLog, silentLog } from '../../support/log.ts';

const CHANNEL_MANAGER = { isManager: true, managesChannelOnly: true } as const;
const bystander = createGroupMember('a member of the channel');
const otherChannelManager = createGroupMember('the manager of another channel', CHANNEL_MANAGER, {
  channel: 'random',
});
const directMessageUser = createGroupMember('a member in a direct message', CHANNEL_MANAGER, {
  channel: 'D1',
  isDirect: true,
});
/** This user has Ana's id and name and a channel with the same name as hers, but is in another workspace. */
const impostor = createGroupMember('Ana', { isManager: true }, { workspaceId: 'T2' });
const outsider = createGroupMember(
  'somebody alone on Discord',
  { isManager: true },
  { platform: 'discord', workspaceId: 'D2', channel: 'D2', isDirect: true },
);
const intruders = [bystander, otherChannelManager, directMessageUser, impostor, outsider];

/**
 * These patterns restate the access rules independently of the action definitions: which actions belong to
 * one user or group, and which of those other channel members may use.
 */
const RESTRICTED_ACTIONS =
  /^(quiz:(?!start|drill|flag)|daily:(?!later|quiet)|assess:(tap|none|writ|rate|reset|revoke)|design:(play|turn|result)$|exercise:trace|mock:(?!(again|lobby|solo|behavioral|amazon|book|section|answers|sketch|sketch-points|sketched|test-sketch|notes|noted|run)$))/;
const DAILY_ACTIONS =
  /^daily:(answer|choose|write|written|order|mine|solution|remind|resume|play|unit|standings)$/;
const CHANNEL_ACTIONS = /^mock:(join|lobby-join|more|star-join|reference|whiteboard)$/;
function isAllowed(user: GroupMember, name: string): boolean {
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
  group: TestStudyGroup,
  controls: readonly ShownControl[],
  attackers = intruders,
): Promise<string[]> {
  const { store, bot } = group.site;
  const ids = [await group.getLearnerId(ana), await group.getLearnerId(ben)];
  const snapshotData = async () =>
    JSON.stringify(await Promise.all(ids.map((id) => store.learners.exportData(id))));
  for (const { user } of [otherChannelManager, directMessageUser]) group.nonMembers.add(user.id);
  const before = await snapshotData();
  const found: string[] = [];
  for (const control of controls)
    for (const attacker of attackers.filter((other) => !isAllowed(other, getControlName(control)))) {
      const plan = bot.getAckMode(group.createEvent(attacker, control));
      const reply = await group.attempt(attacker, control);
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
  const group = await TestStudyGroup.open(commandList);
  const tried = new Set<string>();
  const found: string[] = [];
  const getControlKey = (control: ShownControl) => `${control.kind} ${getControlName(control)}`;
  group.onControlsShown = async (shown) => {
    const fresh = shown.filter(
      (control) => !tried.has(getControlKey(control)) && tried.add(getControlKey(control)),
    );
    // Public controls start sessions of the intruders' own, so they are tried only at the end.
    const restricted = fresh.filter((control) => RESTRICTED_ACTIONS.test(getControlName(control)));
    if (restricted.length > 0) found.push(...(await findBreaches(group, restricted)));
  };
  await studyGroupFlows[flow]!(group);
  const latest = [...new Map(group.controls.map((control) => [getControlKey(control), control])).values()];
  found.push(...(await findBreaches(group, latest, [bystander, impostor])));
  return { group, found };
}

it.each(Object.keys(studyGroupFlows))(
  'lets no unauthorized user read or change anything through the buttons of %s [AUTH-1]',
  { tags: 'slow' },
  async (flow) => {
    const { group, found } = await runFlowWithIntruders(flow);
    expect([...found, ...group.site.errors]).toEqual([]);
  },
);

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
  const group = await TestStudyGroup.open();
  const setupSteps = [
    '/quiz',
    '/daily post at=23:00 runs=0',
    '/daily now',
    '/mock start behavioral',
    'mock:lobby-start',
    '/mock start',
    'mock:lobby-start',
    '/assess start',
    'assess:begin',
  ];
  await studyGroupFlows['a booked interview']!(group);
  for (const step of setupSteps) await group.perform(ana, step);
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
  expect([...(await findBreaches(group, forgedControls)), ...group.site.errors]).toEqual([]);
  const publicControls = actions.flatMap(({ name, may }): ShownControl[] =>
    may === allowAll ? [{ kind: 'submit', action: `${name}:1:0`, fields: {} }] : [],
  );
  expect([
    ...(await findBreaches(group, publicControls, [bystander, impostor])),
    ...group.site.errors,
  ]).toEqual([]);
});

it('denies a command to users without permission however it is invoked, and says in help who may use it [AUTH-7]', {
  tags: 'slow',
}, async () => {
  const group = await TestStudyGroup.open();
  await studyGroupFlows['an exam']!(group);
  await group.perform(ana, '/daily post at=23:00');
  const code = group.controls.find(({ action }) => action.startsWith('assess:revoke'))!.action.split(':')[2];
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
  expect([...lines.map((line) => line.split(' ', 2).join(' ')), '/setup '].sort()).toEqual(guarded.sort());
  for (const line of lines) {
    const [name, ...rest] = line.slice(1).split(' ');
    for (const user of [bystander, otherChannelManager, directMessageUser])
      for (const input of [
        line,
        { kind: 'command', name, argumentText: rest.join(' ') },
        { kind: 'press', action: `type:${line}` },
      ])
        expect(await group.attempt(user, input), line).toMatchObject({ isRejection: true, private: true });
    expect(await group.perform(bystander, `/help ${name}`)).toMatch(
      new RegExp(`/${name} ${rest[0]}.*\n.*\n\\*Only for `),
    );
    await group.perform(createGroupMember('Root', { isManager: true }), line);
  }
  expect(group.site.errors).toEqual([]);
});

it('does not grant one role in an interview or lobby the rights of another [AUTH-9]', async () => {
  const group = await TestStudyGroup.open();
  const getRefusalText = async (user: GroupMember, action: string) =>
    toPlainText((await group.attempt(user, { kind: 'submit', action, fields: { because: 'So.' } }))!.blocks);
  await studyGroupFlows['a booked interview']!(group);
  for (const verb of ['lobby-cancel', 'lobby-start', 'lobby-alone'])
    expect(await getRefusalText(ben, `mock:${verb}:1`)).toContain('Only the candidate can');
  await group.startInterview(ana, '', ben);
  for (const user of [ana, bystander])
    expect(await getRefusalText(user, 'mock:reference:1')).toMatch(
      /Only interviewers and observers|haven’t joined/,
    );
  for (const step of ['mock:more', 'mock:join:1:observer']) await group.perform(bystander, step);
  expect(await getRefusalText(ben, 'mock:feedback-sent:1')).toContain('when the interview ends');
  expect(await getRefusalText(ben, 'mock:said:1')).toContain('Only the candidate can');
  expect(await getRefusalText(bystander, 'mock:end:1')).toContain('can control the timer');
  for (const user of [ana, bystander])
    expect(await group.attempt(user, { kind: 'press', action: 'mock:tick:1:clarify:on:0' })).toMatchObject({
      isRejection: true,
    });
  expect(await getRefusalText(ben, 'mock:assess:1:clarify')).toContain('Only the candidate can');
  await group.perform(ana, 'mock:end');
  await group.perform(ana, 'mock:quit');
  expect(await getRefusalText(ben, 'mock:card:1')).toContain('private to the candidate');
  for (const action of ['colleague:1', 'review:1', 'reassess:1:clarify', 'quiz:1'])
    expect(await getRefusalText(ben, `mock:${action}`)).toContain('someone else’s');
});

const inDirectMessage = (member: GroupMember): GroupMember => ({
  ...member,
  channelRef: directMessageUser.channelRef,
});

/** Each row has a flow or its own steps, a member, and actions that they may use elsewhere only while they are one. */
it.each<[string, string | [GroupMember, string][], GroupMember, string[]]>([
  [
    'an interviewer',
    [
      [ana, '/mock start'],
      [ben, 'mock:lobby-join'],
      [ana, 'mock:lobby-start'],
    ],
    ben,
    [
      'mock:kit:1',
      'mock:more:1',
      'mock:guide:1:0',
      'mock:cue:1:0:clarify.question',
      'mock:tick:1:clarify:on:0',
      'mock:reference:1',
      'mock:transcript:1',
      'mock:next:1',
      'mock:end:1',
      'mock:quit:1',
      'mock:feedback:1',
    ],
  ],
  [
    'a seated partner',
    [
      [ana, '/mock start'],
      [ben, 'mock:lobby-join'],
      [ana, 'mock:lobby-start'],
    ],
    ben,
    ['mock:lobby-sheet:1', 'mock:sheet:1', 'mock:leave:1'],
  ],
  [
    'a candidate',
    [
      [ana, '/mock start'],
      [ben, 'mock:lobby-join'],
      [ana, 'mock:lobby-start'],
    ],
    ana,
    ['mock:said:1', 'mock:next:1', 'mock:alone:1'],
  ],
  [
    'a behavioral partner',
    [
      [ana, '/mock start behavioral'],
      [ben, 'mock:lobby-join'],
      [ana, 'mock:lobby-start'],
    ],
    ben,
    ['mock:star-guide:1', 'mock:star-more:1', 'mock:star-move:1:0:next'],
  ],
  [
    'a player',
    [
      [ana, '/daily post at=23:00 level=2 runs=0'],
      [ana, '/daily now'],
      [ben, 'daily:answer'],
    ],
    ben,
    ['daily:mine:1', 'daily:solution:1', 'daily:remind:1'],
  ],
])(
  'takes away the buttons of %s who has left the channel [AUTH-3]',
  async (_role, setup, member, actionIds) => {
    const group = await TestStudyGroup.open();
    if (typeof setup === 'string') await studyGroupFlows[setup]!(group);
    else for (const [user, step] of setup) await group.perform(user, step);
    const { getChannelAccess } = group.platform;
    for (const id of actionIds) {
      const action = group.controls.findLast((control) => getControlName(control) === id)?.action ?? id;
      const submit = () =>
        group.attempt(inDirectMessage(member), { kind: 'submit', action, fields: { words: 'Hello.' } });
      for (const access of [async () => 'departed' as const, () => Promise.reject(new Error('timeout'))]) {
        group.platform.getChannelAccess = access;
        expect(await submit(), id).toMatchObject({ isRejection: true });
      }
      group.platform.getChannelAccess = getChannelAccess;
      expect((await submit())?.isRejection, id).toBeUndefined();
    }
  },
);

it('does not let a candidate who has left cancel a booked interview, or show other channels’ schedules to members', async () => {
  const group = await TestStudyGroup.open();
  await group.perform(ana, '/daily post at=23:00');
  expect(await group.perform(otherChannelManager, '/daily list')).not.toContain('23:00');
  expect(
    await group.perform({ ...ana, channelRef: otherChannelManager.channelRef }, '/daily list'),
  ).toContain('23:00');
  await studyGroupFlows['a booked interview']!(group);
  await group.perform(inDirectMessage(ana), 'mock:lobby-withdraw');
  group.nonMembers.add(ana.user.id);
  expect(toPlainText((await group.attempt(inDirectMessage(ana), group.controls.at(-1)!))!.blocks)).toContain(
    'no longer have access',
  );
});

/** For each destructive action, a function that makes the bot show Ana the warning. */
const WARNINGS: Record<string, (group: TestStudyGroup) => Promise<() => Promise<unknown>>> = {
  async 'assess:reset'(group) {
    await studyGroupFlows['an exam']!(group);
    await group.perform(ben, '/assess start');
    await group.perform(ben, 'assess:begin');
    return () => group.perform(ana, '/assess reset Ben');
  },
  async 'assess:revoke'(group) {
    await studyGroupFlows['an exam']!(group);
    const code = group.controls
      .findLast((control) => getControlName(control) === 'assess:revoke')!
      .action.split(':')[2];
    return () => group.perform(ana, `/assess revoke ${code}`);
  },
  async 'daily:restarted'(group) {
    for (const step of ['/daily post at=23:00', 'daily:season']) await group.perform(ana, step);
    return () => group.perform(ana, 'daily:restart');
  },
  async 'daily:stopped'(group) {
    await group.perform(ana, '/daily post at=23:00');
    return () => group.perform(ana, 'daily:stop');
  },
  async 'design:deleted'(group) {
    await group.perform(ana, '/design problem\nproblem "Lockers"');
    return () => group.perform(ana, 'design:delete');
  },
  async 'mock:lobby-cancel'(group) {
    await studyGroupFlows['a booked interview']!(group);
    return () => group.perform(ana, 'mock:lobby-withdraw');
  },
  'privacy:erased': async (group) => () => group.perform(ana, '/privacy erase'),
  async 'settings:merge'(group) {
    const code = /\w{4}-\w{4}/.exec(await group.perform(outsider, '/settings link'));
    return async () =>
      expect(await group.perform(ana, `/settings link ${code}`)).toContain(outsider.user.name);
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
    const group = await TestStudyGroup.open();
    const showWarning = await WARNINGS[name]!(group);
    await showWarning();
    const { action } = group.controls.findLast((control) => getControlName(control) === name)!;
    const press = async (user: GroupMember, id: string) =>
      (await group.attempt(user, { kind: 'press', action: id }))!;
    const expectExpired = async (id: string) =>
      expect(toPlainText((await press(ana, id)).blocks)).toContain('This confirmation has expired');

    await expectExpired(action.replace(/:[^:]+$/, ''));
    await expectExpired(action.replace(/:\w+(-\w+)$/, ':zzzzzzzz$1'));
    for (const user of [createGroupMember('Root', { isManager: true }), impostor])
      expect((await press(user, action)).isRejection).toBe(true);
    group.now += 10 * 60_000;
    await expectExpired(action);
    group.now -= 10 * 60_000;
    expect((await press(ana, action)).isRejection).toBeUndefined();
    // A canceled card refuses every press before its confirmation is looked at.
    const subject = name === 'mock:lobby-cancel' ? 'card' : 'confirmation';
    expect(toPlainText((await press(ana, action)).blocks)).toContain(`This ${subject} has expired`);
    expect(group.site.errors).toEqual([]);
  },
);

it('refuses a confirmation that was declined, or whose owner has lost their role', async () => {
  const group = await TestStudyGroup.open();
  for (const step of ['/privacy erase', 'privacy:keep', '/daily post at=23:00', '/daily stop'])
    await group.perform(ana, step);
  for (const name of ['privacy:erased', 'daily:stopped']) {
    const control = group.controls.findLast((one) => getControlName(one) === name)!;
    expect(await group.attempt(createGroupMember('Ana'), control)).toMatchObject({ isRejection: true });
  }
});

it("does not reveal a Discord user's progress to members of another server [AUTH-10]", async () => {
  const group = await TestStudyGroup.open();
  const createDiscordMember = (workspaceId: string, id: string) =>
    createGroupMember(id, {}, { platform: 'discord', workspaceId });
  await group.earnPoints(createDiscordMember('G1', '1001'));
  expect(await group.perform(createDiscordMember('G1', 'Ben'), '/progress member=<@1001>')).toContain(
    '% of the 12 units',
  );
  expect(await group.attempt(createDiscordMember('G2', 'Eve'), '/progress member=<@1001>')).toMatchObject({
    isRejection: true,
  });
});

it('accepts the answer to a question that was moved to a direct message, but only from a current member [AUTH-2]', async () => {
  const group = await TestStudyGroup.open();
  const { services } = group.site;
  const generators = createQuestionGeneratorRegistry(
    services.scenarios,
    createWorkerQuestionGenerator(services.workers),
  );
  Object.assign(services, {
    learning: createLearningService({ ...services, bank: services.learning.bank, generators }),
  });
  await group.perform(ana, '/daily post at=23:00 runs=100');
  await group.perform(ana, '/daily now');
  group.controls.push({ kind: 'press', action: 'daily:mine:1' });
  await group.perform(ben, 'daily:mine');
  const control = group.controls.findLast((one) => DAILY_ACTIONS.test(getControlName(one)))!;
  group.nonMembers.add(directMessageUser.user.id);
  for (const user of [directMessageUser, outsider])
    expect(await group.attempt(user, control)).toMatchObject({ isRejection: true });
  expect(await group.perform({ ...ben, channelRef: directMessageUser.channelRef }, control.action)).toContain(
    'streak is 1 day',
  );
});

it('reopens a rejected form only for its author [AUTH-11]', async () => {
  const group = await TestStudyGroup.open();
  await group.perform(ana, '/settings');
  const { action } = group.controls.find((control) => getControlName(control) === 'settings:save')!;
  const lastBlock = (await group.attempt(ana, {
    kind: 'submit',
    action,
    fields: { timezone: PRIVATE_MARKER },
  }))!.blocks.at(-1)!;
  const press = { kind: 'press', ...(lastBlock.kind === 'buttons' && lastBlock.buttons[0]) };
  expect(
    [ana, ben].map((user) =>
      JSON.stringify(group.site.bot.getAckMode(group.createEvent(user, press))).includes(PRIVATE_MARKER),
    ),
  ).toEqual([true, false]);
});

it('autocompletes without access to any user data [AUTH-11]', async () => {
  const { services } = (await TestStudyGroup.open()).site;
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
  const group = await TestStudyGroup.open();
  const raw = {
    id: '1',
    type: 0,
    guild_id: 'G',
    channel_id: 'C',
    content: '/assess flags',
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
    return (await group.attempt(event!, { id: `${bits}`, text: raw.content, kind: 'message' }))?.isRejection;
  });
  expect(await Promise.all(refused)).toEqual([true, undefined]);
});

it('omits the reply token from exports and deletes it once the reply is sent [DATA-6]', async () => {
  const group = await TestStudyGroup.open();
  const { store, services } = group.site;
  const id = await group.getLearnerId(ana);
  let exported = '';
  const { done } = createInbox({ ...services, log: silentLog }).accept(
    group.createEvent(ana, { kind: 'message', text: 'hello' }),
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
