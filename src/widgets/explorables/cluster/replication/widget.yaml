ReplicationExplorer:
  component: ReplicationExplorer.tsx
  start: visible
  embed: true
