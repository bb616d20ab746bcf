TrainerResults:
  component: Results.tsx
  start: load
  props: src/site/islands/prepared-props.ts#trainerResults
