RebuildRisk:
  component: RebuildRisk.tsx
  start: visible
  embed: true
