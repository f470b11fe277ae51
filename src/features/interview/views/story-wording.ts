/** The text that chat and the browser share. */

export const PRIVATE_READERS_NOTICE = {
  summary: 'No other member can read your stories here.',
  details:
    'They are stored, so whoever runs this Quorum server can. Leave out names and confidential details.',
};

export const STAR_PROMPT =
  'Use STAR: the situation and what was at stake, your task, the actions that you took and why, and the result, with numbers. End with what you would do differently.';

export const FIRST_STORY_ADVICE =
  'Aim for 10 to 12 true stories: projects, incidents, failures and disagreements. One story can show several principles.';

export const DELETION_WARNING =
  'Its practice rounds are deleted too, and this can’t be undone. Interviews in which you told it keep what you said, and so do messages in Discord or Slack.';
