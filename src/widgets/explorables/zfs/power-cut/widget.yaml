PowerCut:
  component:
    stripe: StripeCut.tsx
    txg: TxgCut.tsx
  start: visible
  embed: true
