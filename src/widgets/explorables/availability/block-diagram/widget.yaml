BlockBuilder:
  component: BlockDiagram.tsx
  start: visible
  embed: true
