ClusterView:
  component: ClusterView.tsx
  wrapper: src/site/components/ClusterView.astro
