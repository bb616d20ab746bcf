SharedBlocks:
  component:
    snapshots: SnapshotBlocks.tsx
    pool: PoolSpace.tsx
  start: visible
  embed: true
