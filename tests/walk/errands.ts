/** What members set out to do. Chance alone almost never finishes an activity, so each one needs an errand. */

export interface Errand {
  readonly name: string;
  /**
   * Each step is `wait MINUTES`, `meet` (wait for the booked time), or one of the members A, B and C followed by a
   * command, `say`, `submit`, `follow` (use the newest message) or a pattern for a control's whole label. A missing
   * control is looked for under More, unless the step ends with `?`, and is then skipped.
   * O is the organizer. `submit for channel` and `submit for me` write an answer with that audience.
   */
  readonly steps: readonly string[];
  /** How many team interviews count for A, B and C if nothing interrupts them. */
  readonly credits: readonly number[];
  /** How many answers are posted in a thread and then deleted if nothing interrupts it. */
  readonly withdrawalCount?: number;
}

const defineErrand = (name: string, credits: number[], ...parts: string[]): Errand => ({
  name,
  credits,
  steps: parts.flatMap((part) => part.split(', ')),
});
const repeat = (count: number, steps: string) => Array(count).fill(steps).join(', ');
const swapRoles = (steps: string) => steps.replace(/\b[AB]\b/g, (role) => (role === 'A' ? 'B' : 'A'));
const giveFeedback = (role: string) =>
  `${role} (Give|Leave) feedback, ${role} (Give|Your) feedback?, ${role} submit`;

const setFocus = (role: string) =>
  `${role} (Set|Change) my focus, ${role} (Set|Change) my focus?, ${role} submit`;

const PAIR = 'A /mock start round=design, B Join';
const BOOK = 'A Propose a time, A .*time zone.*?, A Choose a time?, A submit, B Accept';
const TALK = 'A say, wait 6, B say, wait 6, B say';
const STORIES = `B Partner guide, ${TALK}, B Next story, A say`;
const DESIGN = `B Interviewer guide, ${TALK}, ${repeat(11, 'B Next topic|Finish?')}, ${giveFeedback('B')}, A My debrief, C My debrief`;
const SHORT_TURN = `A Start, ${TALK}, A /mock end, A End now?, ${giveFeedback('B')}`;
const ERASE = 'A /privacy export, A /privacy erase, A Erase everything';
const POST_TEAM_QUESTION = 'O /setup questions, O Add a question, O submit, O Post';
const playPost = (role: string) => `${role} [A-E]|Answer?, ${role} submit`;
const sayIt = (role: string) => `${role} Say it in two sentences?, ${role} submit`;

const shareAnswer = (role: string) =>
  `${playPost(role)}, ${role} Say it in two sentences?, ${role} submit for channel`;
const editAnswer = (role: string, audience: string) =>
  `${role} Read the answers?, ${role} Edit mine?, ${role} submit for ${audience}`;

/** All three share an answer, and take these steps once the thread shows them. */
const defineWithdrawal = (name: string, withdrawalCount: number, ...parts: string[]): Errand => ({
  ...defineErrand(name, [0, 0, 0], 'wait 1440', ...['A', 'B', 'C'].map(shareAnswer), 'wait 1440', ...parts),
  withdrawalCount,
});

export const ERRANDS: readonly Errand[] = [
  defineErrand('a pair', [1, 1, 0], PAIR, 'B Prep sheet, A Start', DESIGN),
  defineErrand('a panel', [1, 1, 1], PAIR, 'C Join', SHORT_TURN, giveFeedback('C'), 'A My debrief'),
  defineErrand('a booking', [1, 1, 0], PAIR, BOOK, 'meet', SHORT_TURN),
  defineErrand(
    'Interview each other',
    [2, 2, 0],
    'A Interview each other, B Interview each other',
    SHORT_TURN,
    'B Swap roles?',
    swapRoles(SHORT_TURN),
  ),
  defineErrand(
    'a behavioral round',
    [1, 1, 0],
    `A /mock start round=behavioral, B Join, A Start, ${STORIES}, B Next story, B Finish`,
    `${giveFeedback('B')}, A My debrief`,
  ),
  defineErrand(
    'an Amazon round',
    [1, 1, 0],
    `A /mock start round=amazon, B Join, A Start, ${STORIES}, B Start the design, ${DESIGN}`,
  ),
  defineErrand(
    'a saved story',
    [0, 0, 0],
    'A /mock stories, A Write a story, A Edit, A Practice this story, A Tell it as written',
  ),
  defineErrand(
    'a focus',
    [3, 2, 2],
    `${PAIR}, ${SHORT_TURN}, A My debrief, ${setFocus('A')}`,
    // C takes a seat after the sharing, and then interviews A with no sharing at all.
    `${PAIR}, A Start, A Share my focus, B Interviewer guide, ${TALK}, B Leave, C Join.*interviewer`,
    `C Interviewer guide, C say, A /mock end, A End now?, ${giveFeedback('B')}, ${giveFeedback('C')}`,
    'A My debrief, C More, C Download transcript',
    `A /mock start round=behavioral, C Join, A Start, ${STORIES.replaceAll('B ', 'C ')}, A /mock end, A End now?`,
    giveFeedback('C'),
  ),
  defineErrand(
    'erasure after sharing a focus',
    [0, 2, 0],
    `${PAIR}, ${SHORT_TURN}, A My debrief, ${setFocus('A')}`,
    `A /mock start round=behavioral, B Join, A Start, A Share my focus, ${STORIES}, A /mock end, A End now?`,
    `B Give feedback, ${ERASE}, B Give feedback?`,
  ),
  defineErrand('an abandoned round', [1, 1, 0], 'A /mock start round=behavioral, B Join, A Start', STORIES),
  defineErrand('leaving', [1, 1, 0], PAIR, 'C Join, C Leave.*, A Start', TALK, 'B Leave, A Continue alone'),
  defineErrand('erasure in an interview', [0, 1, 0], PAIR, 'A Start', TALK, ERASE),
  defineErrand('an interviewer’s erasure', [1, 0, 0], PAIR, SHORT_TURN, swapRoles(ERASE), 'A My debrief'),
  defineErrand('erasure after booking', [0, 0, 0], PAIR, BOOK, ERASE),
  defineErrand(
    'weekly pairs',
    [0, 0, 0],
    ...['A', 'B', 'C'].map((role) => `${role} /help, ${role} Pair me every week`),
    `${playPost('A')}, wait 10100, A My pair, A .*local time?, A Propose a time, A submit, B Accept?, C Accept?`,
    'B My pair, B Stop pairing me, C Where to meet?, wait 10100',
    swapRoles(ERASE),
  ),
  defineErrand(
    'a team’s own question',
    [0, 0, 0],
    `${POST_TEAM_QUESTION}, ${shareAnswer('A')}, O Edit, O submit, ${shareAnswer('B')}, O Delete, O Delete question`,
    `${POST_TEAM_QUESTION}, ${shareAnswer('C')}, A /mock start, A A team question, A Choose a question`,
    'B Join, B Prep sheet, wait 1500, O Post, O Edit, O submit',
  ),
  defineErrand('a card that nobody joins', [0, 0, 0], 'A /mock start, wait 5760, B Join?'),
  defineErrand(
    'an onlooker',
    [0, 0, 0],
    'A /mock start, A Start, A say, B Answer?, B submit, A Answer?, A submit, A follow, A follow',
    'A /mock end, A End now?, B More?, B follow',
  ),
  defineErrand(
    'studying',
    [0, 0, 0],
    'A /plan, A Set up study plan?, A submit',
    repeat(3, `A /season, ${repeat(6, 'A follow')}`),
  ),
  defineErrand(
    'a follow-up',
    [0, 0, 0],
    `wait 1440, ${playPost('A')}, ${sayIt('A')}, ${playPost('B')}, ${sayIt('B')}, B follow`,
    `wait 1440, C Read the answers?, A Previous?, A follow, ${ERASE}, B Previous?`,
  ),
  defineErrand(
    'a daily post',
    [0, 0, 0],
    'wait 1440, A [A-E]|Answer?, A submit, B [A-E]|Answer?, B submit, C /help, C Leaderboard?',
    `${ERASE}, C Share with channel?`,
  ),
  defineWithdrawal(
    'answers that their authors take back',
    3,
    `${editAnswer('A', 'channel')}, A Delete mine?`,
    `${editAnswer('B', 'me')}, ${editAnswer('B', 'channel')}`,
    'C /settings public=off, C /settings public=on',
  ),
  defineWithdrawal(
    'a removed answer',
    1,
    'O Read the answers?, O Remove an answer.*?',
    ...['A', 'B', 'C'].map((role) => editAnswer(role, 'channel')),
  ),
  defineWithdrawal(
    'a stopped member',
    1,
    'O Read the answers?, O Remove an answer.*?, O Stop its author from sharing?',
    ...['A', 'B', 'C'].map((role) => editAnswer(role, 'channel')),
    'O Allow sharing again?',
  ),
  defineWithdrawal('an erased answer', 1, ERASE),
];
