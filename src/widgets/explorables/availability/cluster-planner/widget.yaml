ClusterPlanner:
  component: ClusterPlanner.tsx
  start: load
  props: plug-runs.ts#plugRuns
  embed: true

ArchitectureChooser:
  component: ClusterPlanner.tsx
  start: visible
  presets: settings.ts#PRESETS
  embed: true
