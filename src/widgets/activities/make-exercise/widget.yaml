ExerciseMaker:
  component: MakeExercise.tsx
  wrapper: src/site/components/ExerciseMaker.astro
  extends: Terminal
