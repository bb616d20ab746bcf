MigrationExplorer:
  component: MigrationExplorer.tsx
  start: reached
  embed: true
