StorageLayers:
  component: StorageLayers.tsx
  start: visible
  embed: true
