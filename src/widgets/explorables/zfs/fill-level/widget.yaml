FillLevel:
  component: FillLevel.tsx
  start: reached
  embed: true
