ThousandYears:
  component: Years.tsx
  start: visible
  embed: true
