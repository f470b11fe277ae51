import { createBrief, formatFlowDesign, readFlowDesign } from '@quorum/judge/notation';
import { parseProblem } from '@quorum/judge/problem-text';
import { formatVerdict } from '@quorum/judge/report';
import { describe, expect, it } from 'vitest';
import { judgeSampled } from '../../support/judge/judge.ts';

const PROBLEM = `problem "Searchable notes"

operation add (note): identified by note
operation remove (note): identified by note, only after add
operation find (note): returns a number

always "In the end, the copy has no note that was removed."
  for each find where exists (remove with the same note), in the end: reply = 0
`;
const { specification } = parseProblem(PROBLEM).problem!;

const WITHOUT_DELETES = `table notes in dynamodb, key (note)
table seen in dynamodb, key (note)
table copies in dynamodb, key (note)

on add:
  transaction:
    insert into seen (:note) else return ok
    insert into notes (:note) on conflict do update

on remove:
  delete from notes where note = :note

on change in notes:
  select 1 from notes where note = :note consistent else
    insert into copies (:note, live = 0) on conflict do update
    return
  insert into copies (:note, live = 1) on conflict do nothing

on find:
  select count(*) from copies where note = :note and live = 1 consistent
  return :count
`;
const WITH_DELETES = WITHOUT_DELETES.replace('on change in', 'on change or delete in');

describe('a deleted row', () => {
  it('is withheld from a plain change flow, and the verdict says how to get it', () => {
    const verdict = judgeSampled(specification, WITHOUT_DELETES);
    expect(formatVerdict(verdict)).toContain('write `on change or delete in notes`');
  });

  it('reaches a flow that asks for it', () => {
    expect(judgeSampled(specification, WITH_DELETES).verdict).toBe('accepted');
  });

  it('is still asked for after formatting', () => {
    const { design } = readFlowDesign(createBrief(specification), WITH_DELETES);
    expect(formatFlowDesign(design)).toContain('on change or delete in notes:');
  });

  it('counts toward the load of the flow that gets it', () => {
    const loaded = parseProblem(`${PROBLEM}load 2,000/s of remove, after an earlier add`).problem!;
    const throttled = WITH_DELETES.replace('delete in notes', '$&, at most 100/s');
    expect(judgeSampled(loaded.specification, throttled).causeKind).toBe('stated-limit');
  });
});
