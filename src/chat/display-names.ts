/** Makes display names distinguishable. Users can choose any name, so no permission depends on one. */
import { createRequire } from 'node:module';
import { splitNameAndLearnerId, truncateAtWord } from '@quorum/util';

let confusables: Readonly<Record<string, string>> | undefined;

/**
 * Maps characters to their prototypes in Unicode's confusables.txt. The data is loaded lazily and used
 * directly, because the package's own function takes 25 ms to compile its pattern.
 */
function replaceConfusables(text: string): string {
  confusables ??= createRequire(import.meta.url)('unhomoglyph/data.json');
  return Array.from(text, (char) => confusables?.[char] ?? char).join('');
}

/** Matches characters that readers overlook: invisible characters, accents and the Braille blank. */
const IGNORED_CHARACTERS = /[\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}\u2800]|[\u0300-\u036f]/gu;

/**
 * Returns a comparison key that is equal for names that look alike. It is the skeleton from Unicode TS 39,
 * section 4, extended to ignore case, accents, spaces and punctuation. It is never displayed.
 */
export function getLookalikeNameKey(name: string): string {
  const normalize = (text: string) =>
    replaceConfusables(text).normalize('NFKD').replace(IGNORED_CHARACTERS, '');
  // Map both before and after lowercasing: Cyrillic Н looks like H, but its lowercase form does not look like
  // h. By then I has become l, so i must become l too.
  return normalize(normalize(normalize(name.normalize('NFD'))).toLowerCase())
    .replaceAll('i', 'l')
    .replace(/[\s\p{P}]/gu, '');
}

/** The bot's names, and the placeholders that it uses instead of a name. */
const RESERVED_NAMES = ['Quorum', 'Quorum bot', 'Quorum app', 'Interviewer', 'you', 'nobody', 'somebody'];
let reservedSkeletons: ReadonlySet<string> | undefined;

export function isReservedName(name: string): boolean {
  reservedSkeletons ??= new Set(RESERVED_NAMES.map(getLookalikeNameKey));
  return reservedSkeletons.has(getLookalikeNameKey(name));
}

/** Removes line breaks, control characters and direction marks, and truncates the name to 80 characters. */
export const sanitizeDisplayName = (name: string): string =>
  [...name.replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ').trim()].slice(0, 80).join('') || 'someone';

interface NamedLearner {
  readonly learner: number;
  readonly name: string;
}

/** The maximum length of a name where space is tight. */
const MAX_SHORT_NAME_LENGTH = 20;
/** The maximum length of a name that is followed by a number. Chart labels always have room for both. */
const MAX_NUMBERED_NAME_LENGTH = 30;
const NUMBER_SIGN = /[#＃﹟♯⌗]\s*(?=\p{N})/gu;

/**
 * Appends the learner's id, as in `Ana #17`. The id is the same everywhere, and earlier learners have lower
 * ids.
 */
export const formatNameWithLearnerId = ({ learner, name }: NamedLearner): string =>
  `${truncateAtWord(sanitizeDisplayName(name).replace(NUMBER_SIGN, ''), MAX_NUMBERED_NAME_LENGTH)} #${learner}`;

export function shortenDisplayName(displayName: string): string {
  const [name, number] = splitNameAndLearnerId(displayName);
  return truncateAtWord(name, MAX_SHORT_NAME_LENGTH - number.length) + number;
}

/**
 * Returns the same people with unambiguous plain-text names. A name gets a number if it resembles another
 * name in `among` (in full or shortened), resembles the bot's, or contains a fake number. A learner may
 * appear more than once.
 */
export function disambiguateNames<T extends NamedLearner>(
  people: readonly T[],
  among: readonly NamedLearner[] = people,
): T[] {
  const getDisplayName = createDisambiguator(among);
  return people.map((person) => ({ ...person, name: getDisplayName(person) }));
}

function createDisambiguator(among: readonly NamedLearner[]): (person: NamedLearner) => string {
  const getSkeletons = (name: string) =>
    [...new Set([name, truncateAtWord(name, MAX_SHORT_NAME_LENGTH)])].map(getLookalikeNameKey);
  const learnersBySkeleton = new Map<string, Set<number>>();
  for (const { learner, name } of among)
    for (const skeleton of getSkeletons(sanitizeDisplayName(name)))
      learnersBySkeleton.set(skeleton, (learnersBySkeleton.get(skeleton) ?? new Set()).add(learner));
  return (person) => {
    const name = sanitizeDisplayName(person.name);
    const isAmbiguous = getSkeletons(name).some(
      (skeleton) =>
        skeleton === '' ||
        [...(learnersBySkeleton.get(skeleton) ?? [])].some((other) => other !== person.learner),
    );
    return isAmbiguous || isReservedName(name) || name.match(NUMBER_SIGN)
      ? formatNameWithLearnerId(person)
      : name;
  };
}

/** Applies `disambiguateNames` to a single learner. */
export const disambiguateName = ({ id, name }: { readonly id: number; readonly name: string }): string =>
  createDisambiguator([])({ learner: id, name });
