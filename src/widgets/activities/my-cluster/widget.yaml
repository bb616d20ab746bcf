MyCluster:
  component: MyCluster.tsx
  start: load
