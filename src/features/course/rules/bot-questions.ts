/**
 * Recognizes questions about the bot itself. The lessons also mention schedules, leaderboards and deleting data, so each
 * pattern needs a phrase that only a user of the bot would write.
 */

const MANAGE =
  '(?:set ?up|set|configure|schedule|change|move|enable|disable|turn|pause|resume|stop|cancel|start|add|post)';
const DAILY =
  '(?:daily (?:question|puzzle|post|quiz)s?|(?:question|puzzle) of the day|questions? (?:every|each|a) (?:day|morning)|the daily$)';
const askHowItWorks = (feature: string) =>
  `^how (?:do|does|is|are) (?:the |your )?(?:${feature}) (?:work|calculated|scored|graded)(?: here)?$`;

/** The phrases that point to each command. The first command with a match wins. */
const PHRASES_BY_COMMAND = {
  settings: [
    'my (?:time ?zone|reminders?|settings|interview date|days off)',
    '(?:change|set) (?:the )?time ?zone$',
    '(?:remind|dm|ping|messag)ing me|remind me (?:every|daily|at|to (?:study|practice|review))',
    `${MANAGE} (?:(?:off|on|the|a|daily|your) )*(?:reminders?|notifications|dms)(?: off| on)?$`,
    '(?:link|connect) my (?:\\w+ ){0,3}accounts?|hide (?:me|myself|my name)|opt out of the leaderboard',
  ],
  setup: [
    `${MANAGE} .*${DAILY}`,
    `${DAILY} .*${MANAGE}`,
    'home channel',
    '(?:set ?up|configure) (?:you|(?:the|this) bot)|set you up',
  ],
  daily: [DAILY],
  privacy: [
    '(?:delete|erase|export|download|remove|wipe) (?:all )?(?:of )?my (?:data|account|history|answers)(?: from (?:you|here|quorum|\\w+ bot))?$',
    '(?:store|keep|know|collect|have) (?:about|on) me|forget me|your privacy',
  ],
  assess: [
    '(?:take|retake|start|pass) (?:the|your) (?:exam|assessment)',
    '(?:get|earn) (?:a|the|my) certificate$',
    askHowItWorks('exam'),
  ],
  leaderboard: [
    '(?:i|we|to) (?:earn|get) (?:more )?points|my (?:points|rank)$|(?:see|reset|(?:i|me)(?: not)? on|where is) the leaderboard$',
    '^how does the leaderboard work',
    askHowItWorks('points|scoring'),
  ],
  progress: ['my (?:progress|streak|stats|score|readiness)', askHowItWorks('streaks?')],
  mock: [
    'an? (?:\\w+ )?mock|interview me',
    '(?:end|stop|cancel|pause) (?:the|my) interview$',
    askHowItWorks('mock interviews?'),
  ],
  design: ['submit (?:a|my) design', askHowItWorks('judge')],
  simulate: [
    '(?:what|which) (?:\\w+ )?can (?:you|i) simulate|(?:what|which|list) simulations|(?:run|start) a simulation$',
    askHowItWorks('simulations?|simulator'),
  ],
  quiz: ['(?:start|take) a quiz', askHowItWorks('quiz|quizzes')],
  review: ['my (?:reviews|flashcards)', askHowItWorks('reviews|spaced repetition')],
  learn: ['(?:what|which) (?:lessons|topics) (?:do you|are there)'],
  help: [
    askHowItWorks('you|this|it|(?:this |our )?group|seasons?'),
    '(?:new here|just joined) .*(?:this|it|all|things|everything) works?$',
    'this bot|(?:use|invite|add|remove|install|mute|can|does|is) the bot',
    '^(?:who|what) (?:are|made|built) you$|^are you (?:an? )?(?:bot|ai|llm|human|chatgpt|free)',
    '(?:use|invite|add|install) you|^help$|^what (?:else )?(?:do|can) you (?:do|help(?: me)? with)$',
    '(?:your|slash|list of|available) commands|^(?:what|which) commands (?:are|do you|can i)',
  ],
};

const PATTERNS = Object.entries(PHRASES_BY_COMMAND).map(([command, phrases]) => ({
  command,
  pattern: new RegExp(`\\b(?:${phrases.join('|')})\\b`),
}));

/** Returns the name of the command that a question is about. `words` is in lowercase, without punctuation. */
export const findAskedCommand = (words: string): string | undefined =>
  PATTERNS.find(({ pattern }) => pattern.test(words))?.command;

/** What users call each feature. These count only in a question that has no technical subject. */
const TOPICS_BY_COMMAND = {
  setup:
    '(?:this|our|another|different|which) channel|(?:our|my) (?:study )?group|you (?:\\w+ )?post(?:ing)?|questions? (?:\\w+ )?posted',
  privacy: 'my (?:account|answers|personal \\w+)|you (?:\\w+ ){1,3}my (?:data|messages|dms)',
  settings: 'reminders?|time ?zone|dms?|(?:ping|notify|message|sending) me|unsubscribe|vacation|days? off',
  assess: 'exams|(?:the|an|my|your) exam|my certificate|(?:get|earn|for) the certificate',
  mock: 'mocks?(?! interviewer)',
  progress: 'streaks?|how (?:well )?am i doing|weak(?:est)? (?:topics?|areas?|spots?)',
  leaderboard: '(?:the|our) leaderboard|(?:many|my|no|any|lose|are|zero) points(?! of | per )',
  daily: '(?:todays|yesterdays|tomorrows) question',
  quiz: 'quiz(?:zes)?|(?:harder|easier) questions|questions (?:harder|easier)',
  review: 'flashcards?|i got wrong',
  puzzle: 'puzzles?',
  exercise: 'exercises?',
  design: 'the judge',
  simulate: 'simulations|the simulator',
  learn: 'lessons|the course',
  help: 'the bot|^(?:why )?(?:are|arent|didnt) you|^do you (?:work|cost|speak|support)|your (?:answers|source code|features)|(?:report|found) a (?:bug|mistake|typo|wrong)|is this free',
};
const DESIGN_WORDS =
  /\b(?:design(?:ing)? an?|build\w*|implement\w*|handle|scal\w+|users?|players?|millions?|service|system|would|should|explain|means?|vs|tls|ssl)\b/;

/**
 * Finds a feature that a question names, in any wording. `rest` is the question without that name, and the caller must
 * check it for a technical subject.
 */
export function findNamedFeature(words: string): { command: string; rest: string } | undefined {
  if (DESIGN_WORDS.test(words)) return undefined;
  for (const [command, topics] of Object.entries(TOPICS_BY_COMMAND)) {
    const rest = words.replace(new RegExp(`\\b(?:${topics})\\b`, 'g'), '');
    if (rest !== words) return { command, rest };
  }
  return undefined;
}

const WHEN = '(?: (?:right now|now|today|so far|currently|this week|next week|this season|here|please))*';

/** These must be the whole question, because "who wins a Raft election?" and "what is a capacity unit?" are for the lessons. */
const GROUP_QUESTIONS = {
  leaderboard: [
    '(?:who is|whos) (?:currently )?(?:winning|leading|ahead|first|(?:on |at the )?top|in (?:the lead|first(?: place)?)|number (?:one|1))(?: (?:in |on |of )?(?:the|our) (?:season|leaderboard|group))?',
    'who (?:has|got|earned) the most points|who won (?:the|our|this) season|am i winning|what place am i in|where do i (?:stand|rank)',
    '(?:(?:what are|what is|whats) )?(?:the |our )?(?:seasons? |current )?(?:standings|rankings|scoreboard)|(?:the |our )?seasons? leaderboard',
  ],
  season: [
    '(?:what|which) (?:unit|week|topic)(?: of the season)? (?:(?:are we|am i|is (?:the|our) group)(?: currently)? (?:on|in|at|doing|studying)|is (?:it|next)|comes next)|(?:what|which) unit is(?: this)?',
    '(?:(?:what is|whats|when is|when does) )?(?:the |our |my )?(?:(?:current|next|todays) unit|(?:this|next) weeks (?:unit|topic)|seasons? (?:schedule|calendar|plan)|syllabus)(?: start)?',
    'what are we (?:studying|learning|covering)|(?:where are we|what is next|whats next|how far are we) (?:in|into) (?:the|our) (?:season|course)',
    'when does (?:the|our|this) (?:season|unit) end|(?:the|our) season',
  ],
};

const GROUP_PATTERNS = (['leaderboard', 'season'] as const).map((command) => ({
  command,
  pattern: new RegExp(
    `^(?:(?:so|please|can|could|you|show|tell|me|us) )*(?:${GROUP_QUESTIONS[command].join('|')})${WHEN}$`,
  ),
}));

/** Returns the command whose own reply answers a question about the group. `words` is as for `findAskedCommand`. */
export const findGroupCommand = (words: string) =>
  GROUP_PATTERNS.find(({ pattern }) => pattern.test(words))?.command;
