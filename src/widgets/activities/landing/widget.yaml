LandingCluster:
  component: Failover.tsx
  wrapper: src/site/components/LandingCluster.astro
  lazy:
    simulator: [src/simulator/experiments/dual-node.ts, src/widgets/workbench/picture/model/index.ts]
