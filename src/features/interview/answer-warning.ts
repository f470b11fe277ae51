/** Appears beside whatever reveals the answer to a judged problem. */
export const ANSWER_WARNING =
  'Seeing the answer counts as help: if the judge accepts your design within a day, it is marked “Solved with help.”';
