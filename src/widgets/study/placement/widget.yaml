PlacementTest:
  component: Placement.tsx
  start: load
  props: src/site/islands/prepared-props.ts#placement
  noScript: texts.ts#placementTexts
