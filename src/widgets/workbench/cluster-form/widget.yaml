Begin:
  component: Begin.tsx
  wrapper: src/site/components/Begin.astro
