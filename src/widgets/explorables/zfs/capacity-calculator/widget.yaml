VdevBuilder:
  component: CapacityCalculator.tsx
  start: reached
  embed: true
