/** Follows a drawing from the whiteboard or a message to the model, the debrief and the judge. */

import { range } from 'es-toolkit';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import type { InterviewRoom } from '../../../../src/features/interview/api.ts';
import { MAX_INTERVIEW_ANSWER_LENGTH } from '../../../../src/features/interview/flows/design-turn.ts';
import { DRAFT_LIMITS, getInterviewDraftName } from '../../../../src/lib/drafts.ts';
import { DRAWING_LIMITS, type Drawing, describeDrawing } from '../../../../src/lib/drawing.ts';
import { addExcalidrawPicture, BOOKING_DRAWING } from '../../../support/app/drawings.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import {
  chooseOption,
  eraseData,
  linkAccounts,
  play,
  skipToTopic,
  startInterview,
  visitThread,
} from '../../../support/group/steps.ts';
import { connectScriptedModel } from '../../../support/models/llm-server.ts';
import { connectMcpClient, getResultText } from '../../../support/platforms/mcp-client.ts';
import { startTestWebApp } from '../../../support/web/web-server.ts';
import { WebUser } from '../../../support/web/web-user.ts';

let group: TestGroup;
let ana: Member;
let ben: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'page' });
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
});

const ROOM = { interviewId: 1 };
const NOTE = 'Holds expire after ten minutes';
const createBox = (name: string) => ({ id: name, name, shape: 'store' as const, x: 0, y: 0 });
const DRAWING: Drawing = {
  boxes: [createBox('Seats')],
  arrows: [],
  notes: [{ id: 'note', text: NOTE, x: 0, y: 90 }],
};
const MERMAID = 'flowchart LR\n  Shop -->|hold| Orders\n  Shop --> Mailer';

const listVersions = async (name: string) => group.store.drafts.listVersions(await ana.getLearnerId(), name);
async function saveDraft(name: string, content: object) {
  const replaces = (await listVersions(name)).map(({ version }) => version);
  await ana.callEndpoint('settings/save-draft', { name, version: crypto.randomUUID(), replaces, ...content });
}
const draw = (drawing: Drawing, name = getInterviewDraftName(1)) =>
  saveDraft(name, { whiteboard: { positions: [], ...drawing } });
const loadDrawing = async (member = ana) =>
  (await member.callEndpoint<{ drawing: Drawing }>('mock/drawing', ROOM)).drawing;
/** Lists the pictures in the latest message that Ana can see. */
const listImages = () =>
  ana.messages.at(-1)!.blocks.flatMap((block) => (block.kind === 'image' ? block.name : []));

/** Posts a file in the interview's thread, and returns the reply. */
async function attach(member: Member, name: string, content: string | Buffer, text = ''): Promise<string> {
  const reply = await visitThread(member).forge({
    kind: 'message',
    text,
    overheard: true,
    ignoredContent: 'attachment',
    files: { file: [{ name, sizeBytes: 0, read: async () => Buffer.from(content) }] },
  });
  return toPlainText(reply!.blocks);
}

const openSketch = (problemId: string) => ana.run('/mock problems').then(() => chooseOption(ana, problemId));

it('saves the largest drawing over HTTP, and no broken one [API-6]', async () => {
  const page = await startTestWebApp({ bot: group.bot, store: group.store.webChat });
  onTestFinished(page.close);
  const user = await WebUser.join(new URL(page.url).origin, 'Cem');
  const boxes = range(DRAWING_LIMITS.boxes).map((i) => createBox(`b${i}`));
  const arrows = range(DRAWING_LIMITS.arrows).map((i) => ({
    id: `a${i}`,
    from: 'b0',
    to: 'b1',
    label: '字'.repeat(DRAWING_LIMITS.labelLength),
    heads: 'both',
  }));
  const notes = range(DRAFT_LIMITS.notes).map((i) => ({ id: `n${i}`, text: NOTE, x: 0, y: 0 }));
  const positions = range(DRAFT_LIMITS.positions).map((i) => ({ name: `p${i}`, x: 0, y: 0 }));
  const whiteboard = { boxes, arrows, notes, positions };
  const draft = { name: 'sketch/chat', version: 'one', replaces: [], whiteboard };
  await user.call('settings/save-draft', draft);
  for (const broken of [
    { boxes: boxes.slice(1) },
    { boxes: [...boxes, createBox('Extra')] },
    { arrows: [arrows[0], arrows[0]] },
  ])
    await expect(
      ana.callEndpoint('settings/save-draft', { ...draft, whiteboard: { ...whiteboard, ...broken } }),
    ).rejects.toThrow();
  expect(await user.call('settings/draft', { name: draft.name })).toMatchObject({
    versions: [{ whiteboard }],
  });
});

it('keeps the drawing of an abandoned interview for both people, and later saves private', async () => {
  await startInterview(ana, 'ticket-sales @Ben');
  const loadVersion = async () => (await ben.callEndpoint<InterviewRoom>('mock/room', ROOM)).drawingVersion;
  expect(await loadVersion()).toBeUndefined();
  await draw(DRAWING);
  expect(await loadVersion()).toBeDefined();
  expect(await attach(ben, 'mine.mmd', MERMAID)).toContain('Only the candidate’s');
  expect(await loadDrawing(ben)).toEqual(DRAWING);
  await group.advance({ hours: 2 });
  await draw({ ...DRAWING, notes: [] });
  expect(await loadDrawing(ben)).toEqual(DRAWING);
  expect(await play(ben, 'More', 'Whiteboard')).toContain(NOTE);
  await expect(ben.press('My debrief')).rejects.toThrow('private to the candidate');
  expect(await play(ana, 'My debrief', 'Details')).toContain(NOTE);
});

it('gives the candidate, and nobody else, a box that was saved after the end', async () => {
  await startInterview(ana, 'ticket-sales @Ben');
  await draw(DRAWING);
  await ana.run('/mock end');
  await draw({ ...DRAWING, boxes: [...DRAWING.boxes, createBox('Waitlist')] });
  expect((await loadDrawing()).boxes.map(({ name }) => name)).toEqual(['Seats', 'Waitlist']);
  expect(await play(ana, 'My debrief', 'Details')).toContain('Waitlist');
  expect(await loadDrawing(ben)).toEqual(DRAWING);
});

it('refuses a ninth attachment, and keeps the first eight', async () => {
  await ana.run('/mock start chat');
  for (const i of range(8)) await attach(ana, `${i}.png`, '');
  const kept = await group.store.interviews.getDrawingRecord(1);
  const reply = await attach(ana, '8.png', '');
  expect(await group.store.interviews.getDrawingRecord(1)).toEqual(kept);
  expect(reply).toContain('holds 8 attachments');
});

it('shows a team the picture of a file, and says only what applies', async () => {
  await startInterview(ana, 'ticket-sales @Ben');
  expect(await attach(ana, 'one.mmd', MERMAID)).not.toContain('What you drew');
  expect(listImages()).toEqual(['drawing.png']);
  expect(await attach(ana, 'a.excalidraw', '{"elements": [')).not.toContain('I got your');
});

it('merges, exports and erases the final drawing', async () => {
  const other = group.join('Ana', {}, { platform: 'discord' });
  await other.run('/mock history');
  await ana.run('/mock start chat');
  await attach(ana, 'one.mmd', MERMAID);
  await draw(DRAWING);
  await ana.run('/mock end');
  await ana.callEndpoint('settings/delete-drafts', {});
  await linkAccounts(other, ana);
  await other.run('/privacy export');
  expect(other.readFile('.json')).toContain(NOTE);
  expect(other.readFile('.json'), 'a deleted box is not kept').not.toContain('Mailer');
  await eraseData(other);
  expect(await group.store.interviews.getDrawingRecord(1)).toEqual({});
});

it('replaces an earlier file, and keeps what was drawn by hand', async () => {
  await ana.run('/mock start chat');
  expect(await attach(ana, 'one.mmd', MERMAID)).toContain('3 boxes and 2 arrows');
  const first = await loadDrawing();
  const arrows = first.boxes
    .slice(1)
    .map(({ id, name }) => ({ id: name, from: 'Seats', to: id, label: 'mine' }));
  await draw({
    ...DRAWING,
    boxes: [...first.boxes.map((box) => ({ ...box, y: 500 })), ...DRAWING.boxes],
    arrows: [...first.arrows, ...arrows],
  });
  for (const _ of range(2)) await attach(ana, 'message.txt', 'flowchart LR\n  Gateway --> Orders');
  const revised = await loadDrawing();
  expect(revised.boxes.map(({ name }) => name).sort()).toEqual(['Gateway', 'Mailer', 'Orders', 'Seats']);
  expect(describeDrawing(revised).match(/.* -> .*/g)).toEqual([
    '"Seats" -> "Orders": "mine"',
    '"Seats" -> "Mailer": "mine"',
    '"Gateway" -> "Orders"',
  ]);
  expect(revised.notes).toEqual(DRAWING.notes);
  expect(await listVersions(getInterviewDraftName(1))).toHaveLength(1);
});

it('has each box and arrow once after a revision, with the edits that it got by hand', async () => {
  await ana.run('/mock start chat');
  await attach(ana, 'one.mmd', 'flowchart LR\n  Client --> API --> Orders');
  const {
    boxes: [client, api, orders],
    arrows: [request, write],
  } = await loadDrawing();
  await draw({
    boxes: [client!, { ...api!, name: 'Shop' }, { ...orders!, shape: 'store' }, createBox('Seats')],
    arrows: [
      { ...request!, from: api!.id, to: client!.id },
      { ...write!, label: 'insert' },
    ],
    notes: [],
  });
  for (const revision of [
    'Client --> API --> Orders & Cache & Seats',
    'Shop --> Orders & Cache & Seats\nClient --> Shop',
  ]) {
    await attach(ana, 'two.mmd', `flowchart LR\n${revision}`);
    expect(
      describeDrawing(await loadDrawing())
        .match(/^".*/gm)
        ?.sort(),
    ).toEqual([
      '"Cache" (cache)',
      '"Client" (client)',
      '"Orders" (store)',
      '"Seats" (store)',
      '"Shop" (service)',
      '"Shop" -> "Cache"',
      '"Shop" -> "Client"',
      '"Shop" -> "Orders": "insert"',
      '"Shop" -> "Seats"',
    ]);
  }
  await attach(ana, 'three.mmd', 'flowchart LR\n  Client --> Shop');
  expect((await loadDrawing()).boxes.map(({ name }) => name)).toEqual(['Orders', 'Seats', 'Client', 'Shop']);
});

it('keeps the words around pasted Mermaid, and those sent with a file that it can’t read', async () => {
  await ana.run('/mock start chat');
  for (const fence of ['```mermaid\n', '```\n', '```', `${'And so on. '.repeat(200)}\n\`\`\`mermaid\n`])
    expect(await ana.say(`Like this:\n${fence}${MERMAID}\n\`\`\`\nIt scales.`)).toContain(
      '3 boxes and 2 arrows',
    );
  expect(await attach(ana, 'a.excalidraw', '{"elements": [', 'It is sharded.')).toContain(
    'couldn’t put that',
  );
  expect(await attach(ana, 'a.drawio', 'x'.repeat(500_001))).toContain('too large');
  expect(
    await attach(ana, 'a.mmd', 'flowchart LR\nA --> B', 'x'.repeat(MAX_INTERVIEW_ANSWER_LENGTH + 1)),
  ).toContain('didn’t save');
  expect((await loadDrawing()).boxes).toHaveLength(3);
  expect(JSON.stringify(await group.store.interviews.getTranscript(1))).toMatch(/It scales.*It is sharded/);
});

it('draws a diagram that is deep in notes or in a code block, and says which of several it is', async () => {
  await ana.run('/mock start chat');
  const notes = `${'- A requirement.\n'.repeat(200)}~~~mermaid\n${MERMAID}\n~~~\nFinal:\ngraph TD\nA --> B`;
  expect(await attach(ana, 'notes.md', notes)).toMatch(
    /3 boxes and 2 arrows. This is diagram 1 of 2.*send it by itself/s,
  );
  expect(await ana.say(`Here:\n\`\`\`json\n${BOOKING_DRAWING}\n\`\`\`\nIt scales.`)).toContain(
    'with 4 boxes',
  );
});

it('draws a file by its content, whatever its name, pictures or encoding', async () => {
  await ana.run('/mock start chat');
  const file = addExcalidrawPicture(BOOKING_DRAWING, 600_000);
  for (const name of ['Untitled', 'shop.excalidraw (1)', 'shop.bin'])
    expect(await attach(ana, name, Buffer.from(`\ufeff${file}`, 'utf16le'))).toContain('with 4 boxes');
  expect(await attach(ana, 'slides.key', Buffer.of(80, 75, 0))).toContain('I can’t read that attachment');
  expect(await attach(ana, 'shop.excalidraw', Buffer.alloc(20_000_001))).toMatch(
    /too large \(20,001 kB\).*remove its pasted pictures/,
  );
});

it('tests a pasted drawing as its boxes and arrows', async () => {
  const target = { problem: 'payments', followUp: 0 };
  await ana.callEndpoint('design/start-test', { ...target, text: `Mine:\n${BOOKING_DRAWING}\nIt retries.` });
  const { text } = await ana.callEndpoint<{ text: string }>('design/description', target);
  expect(text).toMatch(/^Mine:\nBoxes:\n.*"Booking Service" -> "Postgres"\nIt retries\.$/s);
});

it('gives a model the drawing as data, tells it of a picture, and lets it quote a note', async () => {
  const review = {
    summary: 'Good.',
    points: [],
    errors: [],
    strengths: [{ quote: NOTE, comment: 'Seats come back.' }],
    nextStep: 'Go on.',
  };
  const server = await connectScriptedModel(group, ({ messages }) =>
    messages.at(-1)!.content.includes('write_debrief') ? { write_debrief: review } : 'Go on.',
  );
  await ana.run('/mock start ticket-sales');
  await skipToTopic(ana, 'design');
  await draw(DRAWING);
  await attach(ana, 'photo.png', '', 'What about my note?');
  const { messages } = server.requests[0]!;
  expect(JSON.parse(messages.at(-1)!.content.split('\n').at(-1)!).quorum).toMatchObject({
    drawing: expect.stringContaining(NOTE),
    unseenAttachments: 1,
  });
  expect(messages[0]!.content).not.toContain(NOTE);
  await play(ana, 'Next topic', 'Test my design');
  expect(JSON.parse(server.requests[1]!.messages.at(-1)!.content).candidateMessages[0]).toContain(NOTE);
  expect(await play(ana, '/mock end', 'My debrief')).toContain('Seats come back.');
});

it('gives an assistant the drawing with each message', async () => {
  const { call, adapter } = await connectMcpClient(group.bot);
  onTestFinished(adapter.close);
  await call('interviewer', { action: 'start', problem: 'chat' });
  await call('interviewer', { action: 'record_message', message: MERMAID });
  for (const input of [{ action: 'record_message', message: 'See above.' }, { action: 'resume' }])
    expect(getResultText(await call('interviewer', input))).toMatch(/"drawing":"Boxes.*Mailer/);
});

it('reveals the answer’s diagram only on request, and adds the boxes to an existing draft', async () => {
  await ana.run('/mock start ticket-sales');
  await draw(DRAWING);
  await saveDraft('judge/ticket-sales', { text: '# Mine' });
  expect(await ana.forgePress('mock:compare:1')).toContain('after the interview');
  expect(await ben.forgePress('mock:whiteboard:1')).toContain('someone else’s');
  await play(ana, '/mock end', 'My debrief', 'Details');
  const listViewed = async () => group.store.designSubmissions.listViewedProblems(await ana.getLearnerId());
  expect([listImages(), await listViewed()]).toEqual([['drawing.png'], []]);
  expect(await ana.press('Compare with the answer')).toContain('1. A fan joins');
  expect([listImages(), await listViewed()]).toEqual([['drawing.png', 'figure.png'], ['ticket-sales']]);
  await play(ana, 'Write it in the notation', 'Edit design');
  expect(ana.form.fields[0]?.value).toBe('seats: postgres # Seats\n# Mine');
});

it('shows a sketch with the answer’s diagram, and takes it to the judge', async () => {
  await openSketch('payments');
  await draw(DRAWING, 'sketch/payments');
  await ana.fill('Write notes', { notes: 'An outbox.' });
  await ana.press('Read the answer');
  expect(listImages()).toEqual(['drawing.png', 'figure.png']);
  expect(await ana.press('Write it in the notation')).toContain('Seats: postgres');
});

it('draws the Mermaid in a sketch’s notes, and replaces only that when the notes change', async () => {
  await openSketch('payments');
  await draw(DRAWING, 'sketch/payments');
  const listAdded = async () => {
    const versions = await listVersions('sketch/payments');
    expect(versions).toHaveLength(1);
    return versions[0]!.whiteboard!.boxes!.slice(DRAWING.boxes.length).map(({ name }) => name);
  };
  await ana.fill('Write notes', { notes: 'An outbox.\n```mermaid\nflowchart LR\nAPI --> Outbox\n```' });
  expect([listImages(), await listAdded()]).toEqual([['drawing.png'], ['API', 'Outbox']]);
  await ana.fill('Edit notes', { notes: 'flowchart LR\nAPI --> Ledger' });
  const notes = '```mermaid\nsequenceDiagram\nA->>B: pay\n```';
  expect(await ana.fill('Edit notes', { notes })).toMatch(/saved, but I couldn’t draw.*flowchart/);
  await ana.press('Edit notes');
  expect([ana.form.fields[0]?.value, await listAdded()]).toEqual([notes, ['API', 'Ledger']]);
  await ana.submit({ notes: 'Only words.' });
  expect(await listAdded()).toEqual([]);
});

it('says that the account is full, and gives the text back', async () => {
  await openSketch('chat');
  const { lengthPerLearner, textLength } = DRAFT_LIMITS;
  for (const i of range(lengthPerLearner / textLength))
    await saveDraft(`filler/${i}`, { text: 'x'.repeat(textLength) });
  await expect(ana.fill('Write notes', { notes: NOTE })).rejects.toThrow(/account is full.*Holds expire/s);
  await ana.run('/design submit payments');
  expect(await ana.fill('Edit design', { design: 'mine: postgres' })).toMatch(
    /account is full.*mine: postgres/s,
  );
  await ana.run('/mock start chat');
  expect(await attach(ana, 'one.mmd', MERMAID)).toContain('account is full');
});
