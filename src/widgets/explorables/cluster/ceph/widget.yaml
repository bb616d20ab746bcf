CephExplorer:
  component: CephExplorer.tsx
  start: reached
  presets: settings.ts#TOPICS
  embed: true
