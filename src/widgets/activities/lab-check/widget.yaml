LabCheck:
  component: LabCheck.tsx
  start: visible
  props: src/site/islands/prepared-props.ts#labCheck
