Calculator:
  component: Calculator.tsx
  start: visible
  embed: true
