Drill:
  component: Drill.tsx
  start: load
  props: src/site/islands/prepared-props.ts#drill
  noScript: texts.ts#drillTexts

DrillList:
  component: DrillList.tsx
  start: load
  props: src/site/islands/prepared-props.ts#drillList
  noScript: texts.ts#drillTexts
