ThreeWorlds:
  component: ThreeArchitectures.tsx
  wrapper: src/site/components/ThreeWorlds.astro
  embed: true
