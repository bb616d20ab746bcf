PrepareTalk:
  component: Preparation.tsx
  wrapper: src/site/components/PrepareTalk.astro
