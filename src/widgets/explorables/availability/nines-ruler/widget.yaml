NinesRuler:
  component: NinesRuler.tsx
  start: visible
  embed: true
