terms:
  - term: System design interview
    synonyms: [design interview]
    definition: >-
      A system design interview asks you to turn a vague problem into requirements and an architecture,
      usually in about 45 minutes. It assesses how you reason about trade-offs, scale and failure.
  - term: Functional requirements
    definition: >-
      Functional requirements say what a system does, such as letting a shopper post a review. In an
      interview, agree on about three and state what is out of scope.
  - term: Nonfunctional requirements
    synonyms: [non-functional requirements, NFR]
    definition: >-
      Nonfunctional requirements say how well a system must work, including its scale, latency, availability
      and consistency. They usually decide the architecture, so state them with numbers.
  - term: High-level design
    synonyms: [HLD]
    definition: >-
      A high-level design shows a system's main components and how requests flow between them. It should cover
      every core feature before you go into detail on any one.
  - term: Deep dive
    definition: >-
      The deep dive is the part of a design interview in which you solve one or two hard problems in detail.
      You compare options, choose one and explain what it costs.
  - term: SDE II
    synonyms: [SDE 2, SDE2, L5]
    definition: >-
      SDE II is Amazon's mid-level software engineering role, also called L5. In a design interview, an SDE II
      is expected to produce a complete, working design and explain each component.
  - term: Senior SDE
    synonyms: [SDE III, SDE 3, L6]
    definition: >-
      Senior SDE is the Amazon role that leads the design of a team's systems, also called L6. In a design
      interview, a Senior SDE is expected to drive the conversation and find the hard parts unprompted.
  - term: Principal engineer
    synonyms: [Principal SDE]
    definition: >-
      A Principal engineer sets technical direction across several teams. In a design interview, a Principal
      is also expected to address business goals, ownership boundaries and migration.
  - term: Down-leveling
    definition: >-
      Down-leveling is getting an offer at a lower level than the one that you interviewed for. It often
      happens when your stories have too small a scope or the interviewer had to lead the design.
