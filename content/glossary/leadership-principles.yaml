terms:
  - term: Leadership Principles
    synonyms: [Amazon Leadership Principles, LP]
    definition: >-
      The Leadership Principles are 16 statements of how Amazon expects its employees to make decisions.
      Interviewers assess them by asking for true stories from your work.
  - term: STAR method
    synonyms: [STAR, STAR format]
    definition: >-
      The STAR method structures a story as the situation, your task, your actions and the result. Most of the
      time should go to what you personally did and why.
  - term: Behavioral interview
    synonyms: [behavioral question]
    definition: >-
      A behavioral interview asks for specific examples of what you did in the past. The interviewer follows
      up on your role, your reasoning and the outcome.
  - term: Bar Raiser
    definition: >-
      A Bar Raiser is a specially trained Amazon interviewer from outside the hiring team. Their job is to
      keep the hiring standard consistent.
  - term: Interview loop
    definition: >-
      The interview loop is the final series of interviews for a role, usually four to six at Amazon. The
      interviewers then compare their evidence in a debrief.
  - term: Two-way door
    synonyms: [two-way door decision]
    definition: >-
      A two-way door is a decision that is cheap to reverse. You can make it quickly with incomplete
      information.
  - term: One-way door
    synonyms: [one-way door decision]
    definition: >-
      A one-way door is a decision that is hard or impossible to reverse, such as deleting data. It deserves
      more analysis and review than a reversible one.
  - term: Story bank
    definition: >-
      A story bank is a set of real examples that you prepare for behavioral interviews. Each has short STAR
      notes, its numbers and the principles that it shows.
