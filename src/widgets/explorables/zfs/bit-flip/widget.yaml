BitFlip:
  component:
    mirror: MirrorFlip.tsx
    tree: TreeFlip.tsx
  start: visible
  embed: true
