ModuleQuiz:
  component: Quiz.tsx
  wrapper: src/site/components/ModuleQuiz.astro
