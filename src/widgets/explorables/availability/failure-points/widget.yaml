FailurePoints:
  component: FailurePoints.tsx
  start: visible
  presets: settings.ts#TOPICS
  embed: true
