QuorumExplorer:
  component: QuorumExplorer.tsx
  start: reached
  presets: settings.ts#TOPICS
  embed: true
