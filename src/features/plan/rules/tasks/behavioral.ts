/** The plan's behavioral rounds: which principles each will ask about, and how to prepare for it. */
import type { InterviewLevel } from '../../../../content/problems/index.ts';
import {
  type BehavioralRoundState,
  choosePrinciples,
  EXPECTED_SCOPE,
  listToldStories,
  RETELLING_DAYS,
} from '../../../interview/index.ts';
import { planActions } from '../../actions.ts';
import type { StudyHistory } from '../history.ts';
import type { StudyTask } from '../task.ts';

export const BEHAVIORAL_ROUND: StudyTask = {
  kind: 'behavioral',
  id: '',
  title: 'Behavioral round',
  durationMinutes: 45,
  actionId: planActions.behavioral.id(),
  path: '/interviews?round=behavioral',
};

const STAGES = {
  inventory: {
    label: 'story inventory',
    minutes: 70,
    note: 'First add 10 to 12 projects, incidents, failures and disagreements to My stories, with their numbers, and choose which principles each one shows. Then outline these three, and take a behavioral round to tell them. Make one of them a failure of your own, with what you changed afterward.',
  },
  draft: {
    label: 'new stories',
    minutes: 50,
    note: 'Before you start, make sure that My stories has a STAR story with a measurable result for each principle.',
  },
  mixed: {
    label: 'new and retold stories',
    minutes: 45,
    note: 'Add a STAR story to My stories for each principle that has none, and tell the others more tightly than last time.',
  },
  retelling: {
    label: 'retelling',
    minutes: 35,
    note: 'In My stories, close the gaps that you found last time, and tell each story aloud in about three minutes.',
  },
  variation: {
    label: 'second stories',
    minutes: 45,
    note: 'Interviewers compare notes, so use another one from My stories, such as a failure, or retell your weakest. Have a partner interrupt with questions if you can.',
  },
  last: {
    label: 'last retelling',
    minutes: 30,
    note: 'Tell these aloud once, read through the rest of My stories, and add nothing new.',
  },
};

interface Subject {
  readonly label: string;
  readonly note: string;
  /** A Principal gives a round to the subject once its principle has been told `count` times. */
  readonly focus?: { readonly count: number; readonly label: string };
}

/** From Senior SDE up, interviewers expect these subjects among a candidate's stories. */
const SENIOR_SUBJECTS: Partial<Record<string, Subject>> = {
  'Think Big': {
    label: 'a multiyear strategy',
    note: 'For Think Big, put a multiyear technical strategy that you proposed on one page: its bets, its costs, the boundaries between teams and how you got it funded.',
    focus: { count: 0, label: 'write a multiyear strategy for an organization' },
  },
  'Deliver Results': {
    label: 'a migration and its cost',
    note: 'For Deliver Results, lay out a migration that you led: the vague request it began with, its phases, its rollback plan, and what it cost and saved.',
    focus: { count: 1, label: 'plan a migration from an ambiguous brief' },
  },
  'Dive Deep': {
    label: 'a system you built',
    note: 'For Dive Deep, draw a system that you built, and be ready to defend its numbers, the options you rejected, its worst incident and what you would change.',
    focus: { count: 0, label: 'defend a system you built' },
  },
  'Earn Trust': {
    label: 'influence across teams',
    note: 'For Earn Trust, prepare a change that needed teams you had no authority over: who resisted, and how you won them over.',
  },
};
const FOCUS_NOTE = 'Do that first, and draw on it in the round, which asks its usual questions.';
/** With fewer days left, no later round would draw on an inventory of stories. */
const MIN_INVENTORY_DAYS = 3;
const FULL_INVENTORY_SIZE = 10;
const EXTRA_MINUTES = { subject: 5, focus: 15 };

export const trackBehavioralRounds = ({ storyRounds }: StudyHistory): StudyTask[] =>
  storyRounds.map(({ at }) => ({ ...BEHAVIORAL_ROUND, completedAt: at }));

/** Returns a function that gives the round to take some days before the interview, given the same for the rounds before it. */
export function createBehavioralRounds(
  level: InterviewLevel,
  pastRounds: readonly BehavioralRoundState[],
  savedStoryCount: number,
) {
  const wholeRounds = pastRounds.filter(({ savedStoryId }) => savedStoryId === undefined);
  const needsInventory =
    savedStoryCount < FULL_INVENTORY_SIZE && wholeRounds.flatMap(listToldStories).length === 0;
  return (daysUntilInterview: number, roundsAhead: readonly number[]): StudyTask => {
    const isInterviewTomorrow = daysUntilInterview === 1;
    const chosen = choosePrinciples({ level, pastRounds, daysUntilInterview }, roundsAhead);
    const fewestTellings = Math.min(...chosen.map(({ count }) => count));
    const chooseStage = () => {
      if (needsInventory && roundsAhead.length === 0 && daysUntilInterview >= MIN_INVENTORY_DAYS)
        return STAGES.inventory;
      if (fewestTellings === 0) return chosen.some(({ count }) => count > 0) ? STAGES.mixed : STAGES.draft;
      if (isInterviewTomorrow) return STAGES.last;
      return fewestTellings % 2 === 1 || daysUntilInterview <= RETELLING_DAYS
        ? STAGES.retelling
        : STAGES.variation;
    };
    const stage = chooseStage();
    const [focus] = (level === 5 && !isInterviewTomorrow ? chosen : []).flatMap(({ principle, count }) => {
      const subject = SENIOR_SUBJECTS[principle.name];
      return subject?.focus?.count === count ? { ...subject, ...subject.focus } : [];
    });
    const subjects = chosen.map(({ principle: { name }, count }) => {
      const subject = focus ? undefined : SENIOR_SUBJECTS[name];
      return subject && level >= 4 && count < 2 && stage !== STAGES.last ? subject : undefined;
    });
    const names = chosen.map(({ principle: { name } }, position) =>
      subjects[position] ? `${name} (${subjects[position].label})` : name,
    );
    const advice = subjects.flatMap((subject) => subject?.note ?? []);
    return {
      ...BEHAVIORAL_ROUND,
      ...(stage === STAGES.inventory && { path: '/stories' }),
      title: `${BEHAVIORAL_ROUND.title}, ${(focus ?? stage).label}: ${names.join(' · ')}`,
      durationMinutes:
        stage.minutes + EXTRA_MINUTES.subject * advice.length + (focus ? EXTRA_MINUTES.focus : 0),
      note: [
        ...(focus ? [focus.note, FOCUS_NOTE] : []),
        stage.note,
        ...(fewestTellings === 0 ? [EXPECTED_SCOPE[level]] : []),
        ...advice,
      ].join(' '),
    };
  };
}
