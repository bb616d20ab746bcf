SharedExercise:
  component: SharedExercise.tsx
  wrapper: src/site/components/SharedExercise.astro
