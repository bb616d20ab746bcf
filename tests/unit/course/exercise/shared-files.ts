/** Small sample exercise files, as a trainer would share them. */
export const SHARED_DRILL = `format: quorate-exercise
version: 1
id: dark-node
kind: drill
start:
  cluster: pair
  setup: |
    @ fault power-off PMX2
    @ advance 30s
steps:
  - id: repair
    solution: |
      @ fault power-on PMX2
    goals:
      - id: quorum
        quorate: PMX1
texts:
  en:
    title: Nothing can be changed
    steps:
      repair:
        title: Restore the quorum
        task: 'PMX1 refuses **every** change. <img src="https://example.org/a.png"> ![b](https://example.org/b.png)'
        hints: [Count the votes.]
`;

export const SHARED_PAPER_LAB = `format: quorate-exercise
version: 1
id: count-votes
kind: lab
steps:
  - id: count
    questions:
      - { id: majority, value: 3 }
texts:
  en:
    title: Count votes
    steps:
      count:
        title: Find the majority
        task: A cluster has five nodes.
        questions:
          majority: { question: How many votes make a quorum? }
  de:
    title: Stimmen zählen
`;
