/**
 * Finds the parts of a STAR story (situation, task, action, result) by their wording. It can tell that a part seems to
 * be there, but not whether it is true or any good.
 *
 * The patterns are deliberately generous. Asking for something that was already said is worse than skipping a
 * follow-up, and the summary quotes each match so that the candidate can check it.
 */

/** `metric` is a number in the result, and `scope` is work with people outside the candidate's team. */
export type StarStoryPart =
  | 'situation'
  | 'task'
  | 'action'
  | 'data'
  | 'result'
  | 'metric'
  | 'reflection'
  | 'scope';

/** The sentence in which each part was noticed. */
export type StoryEvidence = { readonly [Part in StarStoryPart]?: string | undefined };

/** Builds a pattern that matches any of the alternatives as whole words. */
const matchAny = (...alternatives: readonly string[]): RegExp =>
  new RegExp(`\\b(?:${alternatives.join('|')})\\b`, 'i');

const PAST_ACTION_VERB =
  '(?:\\w{2,}ed|led|built|rebuilt|wrote|rewrote|ran|took|made|set|put|cut|drew|drove|found|chose|spoke|told|met|sat|held|kept|gave|sent|spent|split|broke|brought|began|dug|dove|went|did|read|taught|sought|shut|undertook|oversaw)';
/** These verbs say where the candidate was or how they felt, not what they did. */
const NON_ACTION_VERB =
  '(?:worked (?:at|on|as|for|in)|joined|wanted|needed|learned|realized|noticed|believed|faced|encountered|received|liked|used to|need)\\b';

const PAST_TENSE = matchAny('was', 'were', 'had', PAST_ACTION_VERB);
const HYPOTHETICAL = matchAny("(?:I|we)(?: would|'d| will|'ll| usually| always| typically| generally| try)");
const TASK = matchAny(
  '(?:my|our|the) (?:\\w+ )?(?:task|job|role|goal|responsibility|objective|challenge|assignment|mandate) (?:\\w+ ){0,4}(?:was|is)',
  '(?:I|we|my team) (?:\\w+ )?(?:had to|needed to|wanted to|owned|volunteered|set out)',
  '(?:was|were) (?:\\w+ )?(?:responsible|tasked|asked|assigned|in charge|leading|the (?:\\w+ )?(?:lead|owner))',
  'asked me',
  'fell to me',
);
const OWN_ACTION = matchAny(
  `I (?:\\w+ly |then |also |first |just |myself )?(?!${NON_ACTION_VERB})${PAST_ACTION_VERB}`,
  'my (?:part|contribution) was',
  'I was the one',
);
const TEAM_ACTION = matchAny(`we (?:\\w+ly |then |also )?(?!${NON_ACTION_VERB})${PAST_ACTION_VERB}`);
/** Notes often leave out the subject, as in "Profiled the service". */
const IMPLIED_OWN_ACTION = new RegExp(`^(?!${NON_ACTION_VERB})${PAST_ACTION_VERB} (?!on |by |with )`, 'i');
const DATA = matchAny(
  'data (?:show|suggest|indicat|reveal|point|support|confirm|prov)\\w*',
  '(?:with|using|used|on|at|gathered|collected|pulled|presented|reviewed|checked) (?:\\w+ ){0,2}data',
  'metrics?|logs?|dashboards?|traces|tracing|telemetry|analytics|statistics|evidence|heap dumps?|flame graphs?',
  '(?:measur|analy[sz]|profil|benchmark|survey|experiment|research|investigat|audit|estimat|calculat|compar)\\w+',
  '(?:A/B|load|stress|user|usability) test\\w*',
  '(?:user|customer|client)s?\\W{0,2}(?:feedback|interviews|complaints|reviews)',
  '(?:gathered|collected|sought|listened to) (?:\\w+ )?feedback',
  'support tickets|query plans?|proof.of.concept|prototype|pilot|showed that',
);
const RESULT_MARKER = matchAny(
  'as a result|in the end|ultimately|eventually|finally|afterwards?|since then|ended up|turned out|over time',
  'within (?:\\w+ ){1,2}(?:days|weeks|months)|(?:is|are) now',
  'result(?:s|ed|ing)?|outcome|paid off|led to|leading to|thanks to',
);
const CHANGE = matchAny(
  '(?:reduc|improv|increas|decreas|sav|boost|lower|doubl|tripl|halv|eliminat|resolv|achiev|exceed)(?:ed|ing)',
  'dropped|fell|rose|grew|cut|cutting|went (?:from|down|up|live)|down (?:to|from)|recovered|stopped|no longer',
  'shipped|launched|delivered|completed|finished|released|adopted|promoted|renewed|approved|agreed|fixed|solved',
  'success\\w*|on time|on schedule|ahead of|able to|managed to|praised|appreciated|thanked|pleased|satisfied|happy',
  'contribut\\w+ to|benefit\\w*|profit\\w*|worked (?:well|out)|went (?:well|smoothly)',
  'became|helped|allowed|enabled|faster|met the|accepted|rejected|won|lost|missed|passed|decided to keep',
);
/** A story often closes with how things stand, as in "Now deploys take minutes" or "So we got the contract". */
const CLOSING = matchAny('now|today|so (?:we|I|they|the|that)|after (?:that|this)|got|could');
const QUANTITY =
  /(?<![a-z\d])(?!(?:19|20)\d\d\b)\d|\b(?:zero|half|halved|twice|doubled?|tripled?|(?:two|three|four|five|six|seven|eight|nine|ten|twelve|twenty|thirty|forty|fifty|hundred|thousand|million|dozen)s?|(?:a|an|one) (?:hour|day|week|month|third|quarter))\b/i;
const REFLECTION = matchAny(
  "(?:I|we)(?:'ve| have| also)? learn(?:ed|t)",
  'taught (?:me|us)|showed me|made me realize|reinforced|lessons?|takeaways?|took away|learnings|learning experience',
  'the (?:importance|value) of',
  'in (?:hindsight|retrospect)|looking back|on reflection|differently|next time|going forward',
  "(?:do|did) (?:it|this|that) (?:again|over)|I (?:should|could|would) have|I'd have|I wish",
  'I now|now,? (?:\\w+ ){0,8}I|since then,? I|from then|from that (?:day|point)|these days|never (?:\\w+ )?(?:repeat|again)',
  'experience (?:\\w+ )?(?:highlighted|underscored|emphasized|showed|demonstrated|helped me)',
);
const SCOPE = matchAny(
  '(?:other|another|several|multiple|partner|both|two|three|four|five|six|\\d+) (?:\\w+ )?(?:teams?|departments?)',
  'teams|cross-\\w+|stakeholders|(?:company|org|organization)-wide|across the (?:company|org\\w*)',
  'directors?|VP|CTO|CEO|executives?|senior (?:leadership|management)',
);

/** Many candidates label the parts themselves, as in "Result: …". */
const SECTION_LABEL =
  /^(situation|task|action|result|outcome|impact|learned|learning|lesson|reflection|[star](?=\s*:))s?(?: learned| taken)?\s*(?::|[-–—](?: |$)|$)\s*/i;
const PART_BY_LABEL: Readonly<Record<string, StarStoryPart>> = {
  s: 'situation',
  t: 'task',
  a: 'action',
  r: 'result',
  situation: 'situation',
  task: 'task',
  action: 'action',
  result: 'result',
  outcome: 'result',
  impact: 'result',
  learned: 'reflection',
  learning: 'reflection',
  lesson: 'reflection',
  reflection: 'reflection',
};

interface StorySentence {
  readonly text: string;
  /** The part under whose label the sentence appears. */
  readonly section: StarStoryPart | undefined;
}

function splitSentences(message: string): StorySentence[] {
  let section: StarStoryPart | undefined;
  const plainText = message.replace(/[*`]/g, '').replaceAll('’', "'");
  return plainText.split(/(?<=[.!?]["”]?) |\n/).flatMap((raw) => {
    const line = raw.replace(/^(?:[\s>#•"“-]|\d\d?[.)](?!\d))+/, '').trim();
    const label = SECTION_LABEL.exec(line);
    if (label?.[1]) section = PART_BY_LABEL[label[1].toLowerCase()];
    const text = line.slice(label?.[0].length ?? 0);
    return /\w/.test(text) ? [{ text, section }] : [];
  });
}

const isReflection = ({ text, section }: StorySentence): boolean =>
  section === 'reflection' || REFLECTION.test(text);

/** Finds each part in the messages of one story, which are in the order in which they were sent. */
export function findStoryEvidence(messages: readonly string[]): StoryEvidence {
  const sentences = messages.flatMap(splitSentences);
  const find = (pattern: RegExp, among = sentences) => among.find(({ text }) => pattern.test(text));
  const listLabeled = (part: StarStoryPart) => sentences.filter(({ section }) => section === part);

  const situation =
    listLabeled('situation')[0] ??
    sentences.find(({ text }) => PAST_TENSE.test(text) && !HYPOTHETICAL.test(text));
  const situationIndex = situation ? sentences.indexOf(situation) : -1;
  const afterSituation = sentences.slice(situationIndex + 1);
  const action =
    find(OWN_ACTION, listLabeled('action')) ??
    find(OWN_ACTION, afterSituation) ??
    find(OWN_ACTION) ??
    find(IMPLIED_OWN_ACTION, afterSituation);
  // "Sales dropped 20%" is the problem at the start of a story, and its result only after someone has acted.
  const firstStep = sentences.findIndex(
    (one, index) => one === action || (index > situationIndex && TEAM_ACTION.test(one.text)),
  );
  const ending = firstStep < 0 ? afterSituation : sentences.slice(firstStep);
  const closing = ending
    .slice(1)
    .filter((one) => one.section !== 'reflection')
    .slice(-2);
  const outcomes = [
    ...listLabeled('result'),
    ...ending.filter(({ text }) => RESULT_MARKER.test(text)),
    ...ending.filter(({ text }) => CHANGE.test(text)).reverse(),
    ...closing.filter(({ text }) => CLOSING.test(text)),
  ]
    .filter(({ text, section }) => section !== 'situation' && section !== 'task' && !HYPOTHETICAL.test(text))
    // A lesson can sound like a result, so it is quoted only as a last resort.
    .sort((a, b) => Number(isReflection(a)) - Number(isReflection(b)));
  const [outcome] = outcomes;
  const metric = outcome && find(QUANTITY, [...outcomes, ...sentences.slice(sentences.indexOf(outcome))]);

  return {
    situation: situation?.text,
    task: (listLabeled('task')[0] ?? find(TASK))?.text,
    action: action?.text,
    data: find(DATA)?.text,
    result: outcome?.text,
    metric: metric?.text,
    reflection: (listLabeled('reflection')[0] ?? find(REFLECTION, [...sentences].reverse()))?.text,
    scope: find(SCOPE)?.text,
  };
}
