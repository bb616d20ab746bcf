Assignments:
  component: Assignments.tsx
  start: load
  props: src/site/islands/prepared-props.ts#assignments
  noScript: ../texts.ts#assignmentTexts
